"""The explanation of a repeated request lists the attempts of its client."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.request_attempts import MOST_ATTEMPTS
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.pages.page_builder import build_page
from raftviz.core.session.selection import PickedEntry, PickedEvent
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from tests.as_text import as_text
from tests.core.sim.worlds import do, led_by, run


def retried(*lines, wait_ms=0):
    """Return a run in which the isolated leader S1 got a request, and the events that sent it."""
    world = led_by(1)
    do(world, "partition S1 S2 | S3 S4 S5", *lines, "request b=1 to S1")
    if wait_ms:
        run(world, wait_ms)
        do(world, "restart S3")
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
    return as_text(build_page(causality, moment, subject)).causes


@pytest.mark.parametrize("about", ["append", "response"])
def test_the_causes_begin_with_each_attempt_in_order(about) -> None:
    world, sent = retried()
    assert 2 < len(sent) <= MOST_ATTEMPTS
    targets = [link.target for link in causes(world, about)]
    assert targets[: len(sent)] == [*map(PickedEvent, sent)]
    assert len(set(targets)) == len(targets)


def test_one_line_counts_the_middle_of_many_attempts() -> None:
    world, sent = retried("crash S3", wait_ms=5_000)
    links = causes(world, "append")[:MOST_ATTEMPTS]
    assert (links[0].target, links[-1].target) == (PickedEvent(sent[0]), PickedEvent(sent[-1]))
    (gap,) = (link for link in links if link.target is None)
    assert str(len(sent) - MOST_ATTEMPTS + 1) in gap.words
