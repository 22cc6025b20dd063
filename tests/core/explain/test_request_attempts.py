"""The explanation of a repeated request tells the first and the last attempt of its client."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.session.selection import PickedEntry, PickedEvent
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from tests.core.explain.answer_texts import ask_why, cited_events
from tests.core.sim.worlds import do, led_by


def retried():
    """Return a run in which the isolated leader S1 got a request, and the events that sent it."""
    world = led_by(1)
    do(world, "partition S1 S2 | S3 S4 S5", "request b=1 to S1")
    while world.clients[-1].operation is not None:
        world.step()
    records = enumerate(world.branch.records())
    return world, [number for number, record in records if record.part == -1 and record.flights]


def causes(world, about):
    causality = CausalityIndex(world.history, world.branch)
    causality.extend()
    moment = Moment(world.history, world.branch, len(world.branch), world.time_us)
    leader = leader_of(world.hosts)
    entry = PickedEntry(leader.id, leader.server.log.last_index, leader.server.current_term)
    subject = {
        "append": PickedEvent(event_of(causality, moment, entry)),
        "response": PickedEvent(len(world.branch) - 1),
    }[about]
    return cited_events(ask_why(causality, moment, subject))


@pytest.mark.parametrize("about", ["append", "response"])
def test_an_answer_tells_the_first_and_the_last_attempt(about) -> None:
    world, sent = retried()
    assert len(sent) > 2
    assert [event for event in causes(world, about) if event in sent] == [sent[0], sent[-1]]
