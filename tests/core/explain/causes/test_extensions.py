"""Explanations of PreVote, leadership transfer, changes of the members and fast reads."""

from functools import cache

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.event_words.event_text import event_sentence
from raftviz.core.explain.events.outcomes import headline
from raftviz.core.session.selection import PickedEvent, PickedMessage, PickedVote
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.cluster import READS, Options
from raftviz.raft.extensions import reasons as why
from raftviz.raft.messages import PreVoteRequest
from raftviz.raft.reasons import Reason
from tests.as_text import as_text
from tests.core.explain.answer_texts import answer_lines, ask_why, cited_events, event_page
from tests.core.explain.event_ids import event_id
from tests.core.sim.worlds import do, run, wait
from tests.ui.stage.descriptions import item_lines


@cache
def eventful(reads: str = "index") -> World:
    """Return a run in which each extension takes effect."""
    options = Options(pre_vote=True, check_quorum=True, reads=reads, sessions=2)
    world = World.at(new_history(Settings(servers=5, members=3, options=options)))
    do(world, "timeout S1")
    wait(world, "leader == S1 and S1.commit_index == 1")
    do(world, "request x=1 to S1", "request get x to S2")
    run(world, 100)
    do(world, "members S2 S3 S4 S5", "request get x to S1")
    wait(world, "leaders == 0")
    wait(world, "leader and messages == 0")
    successor = 4 if world.hosts[4].server.leader_id else 5  # a leader knows no other leader
    do(world, f"transfer S{successor}")
    wait(world, f"leader == S{successor}")
    do(world, f"partition S{successor}")
    run(world, 600)
    do(world, "heal")
    run(world, 300)
    return world


def causality_of(world: World) -> CausalityIndex:
    causality = CausalityIndex(world.history, world.branch)
    causality.extend()
    return causality


def moment_of(world: World, count: int | None = None) -> Moment:
    count = len(world.branch) if count is None else count
    return Moment(world.history, world.branch, count, world.branch.time_at(count))


def first(world: World, reason: Reason) -> int:
    """Return the first event with a reason."""
    return next(
        number
        for number, record in enumerate(world.branch.records())
        if any(because.reason is reason for because in record.because)
    )


def causes(world: World, reason: Reason) -> list[str]:
    """Return the ids of the causes of the first event with a reason."""
    page = event_page(causality_of(world), first(world, reason))
    return [event_id(world.branch[event]) for event in cited_events(page)]


@pytest.mark.long
@pytest.mark.parametrize("reads", READS)
def test_every_event_and_message_can_be_explained(reads: str) -> None:
    world = eventful(reads)
    causality, moment = causality_of(world), moment_of(world)
    for number, record in enumerate(world.branch.records()):
        page = as_text(ask_why(causality, moment, PickedEvent(number)))
        assert page is not None
        assert "{" not in "".join(answer_lines(page))
        assert 10 < len(headline(record, STANDARD_NAMING).sentence) < 120
        for flight in record.flights:
            assert event_of(causality, moment, PickedMessage(flight.id)) is not None
            assert item_lines(
                moment_of(world, number + 1), record.time_us, PickedMessage(flight.id)
            )


def test_an_election_of_the_next_leader_is_caused_by_the_transfer() -> None:
    world = eventful()
    page = event_page(causality_of(world), first(world, why.TAKE_OVER))
    assert world.branch[first(world, why.START_TRANSFER)].part in page.sentences[0].text.servers


def test_an_action_names_the_next_leader_and_not_the_old_one() -> None:
    world = eventful()
    started = world.branch[first(world, why.START_TRANSFER)]
    successor = started.because[0].values["other"]
    assert f"S{successor}" in str(event_sentence(started, STANDARD_NAMING))
    assert f"S{started.part}" not in str(event_sentence(started, STANDARD_NAMING))


def test_a_leader_that_is_cut_off_steps_down_because_of_lost_messages() -> None:
    assert any(cause.endswith("link_cut") for cause in causes(eventful(), why.LOSE_QUORUM))


def test_a_pre_vote_leads_to_the_decision_of_the_voter() -> None:
    world = eventful()
    asked = first(world, why.GRANT_PRE_VOTE)
    event = world.branch[asked].event
    assert isinstance(event, Delivered)
    message = event.flight.message
    assert isinstance(message, PreVoteRequest)
    vote = PickedVote(message.candidate_id, event.flight.target, message.term, is_pre_vote=True)
    assert event_of(causality_of(world), moment_of(world, asked + 1), vote) == asked
