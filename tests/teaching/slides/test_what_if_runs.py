"""Raft makes up for a lost message, and a fresh cluster has a leader."""

import attrs
import pytest

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.detour import Detour
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import Wake
from raftviz.core.sim.events import Lost
from raftviz.core.sim.history import Moment, State
from raftviz.core.sim.settings import Settings
from raftviz.raft.reasons import REJECT_MISSING
from raftviz.teaching.slides.what_if.fresh_cluster import fresh_cluster, size_sentence
from raftviz.teaching.slides.what_if.sent_messages import losable_messages
from tests.teaching.slides.lost_messages import dropped, final_state

BOARD = "whiteboard on\nelect S1 with S2\n"
CLOCK = "timeout S1\nrun 40ms\n"
BOOKING = 'request "book Bob" to S1 from C1\n'

ANN = 'request "book Ann" to S1'

with_both = pytest.mark.parametrize(
    "start",
    [f"{BOARD}{ANN}\ncopy S1 -> S2 S3", f"{CLOCK}{ANN}\nrun 60ms", f"{CLOCK}{ANN} wait\nrun 60ms"],
    ids=["whiteboard", "clock", "waiting"],
)


def end_of(statements: str, settings: str = "") -> Moment:
    session = Session.of_scenario(
        parse_scenario(f"raft 1\ncluster 3 machine=seats no_op=off {settings}\n{statements}")
    )
    session.go_to_end()
    return session.moment


def lose(now: Moment, title: str) -> Detour:
    return dropped(next(sent for sent in losable_messages(now, 0, now) if sent.title == title))


def first_and_last(loss: Detour) -> tuple[State, State]:
    return loss.moment.state, final_state(loss)


@with_both
def test_a_lost_entry_arrives_with_the_retry(start: str) -> None:
    loss = lose(end_of(start), "AppendEntries S1 → S2")
    assert [state.hosts[2].server.log.last_index for state in first_and_last(loss)] == [0, 1]


@with_both
def test_after_a_lost_response_the_leader_learns_of_the_copy(start: str) -> None:
    loss = lose(end_of(start), "Response S2 → S1")
    leaders = (state.hosts[1].server.as_leader for state in first_and_last(loss))
    assert [leader.match_index[2] for leader in leaders] == [0, 1]


@with_both
@pytest.mark.parametrize("title", ["Request Ann → S1", "Ticket S1 → Ann"])
def test_a_client_asks_again_and_is_served_once(start: str, title: str) -> None:
    loss = lose(end_of(start), title)
    if " wait" in start:
        assert not final_state(loss).clients[-1].answered
        loss.dispatch(Wake(1, 1))
    assert final_state(loss).clients[-1].answered == 1
    assert not loss.violations


def test_a_candidate_that_needs_the_lost_vote_wins_with_the_retry() -> None:
    loss = lose(end_of(BOARD), "Vote response S2 → S1")
    assert [bool(leader_of(state.hosts)) for state in first_and_last(loss)] == [False, True]


@pytest.mark.parametrize(
    ("title", "has_gap"), [("AppendEntries S1 → S2", True), ("Response S2 → S1", False)]
)
def test_in_a_pipeline_the_next_message_reveals_or_replaces_the_lost_one(
    title: str, has_gap: bool
) -> None:
    start, settings = (
        f'{CLOCK}request "book Ann" to S1 from C3\nrun 100ms\n',
        "pipeline=8 latency=10ms",
    )
    now = end_of(start, settings)
    end = end_of(f'{start}{BOOKING}run 3ms\nrequest "book Cy" to S1 from C2\nrun 60ms', settings)
    loss = dropped(
        next(sent for sent in losable_messages(now, now.count, end) if sent.title == title)
    )
    leader = final_state(loss).hosts[1].server
    assert leader.as_leader.match_index[2] == leader.log.last_index
    assert any(record.has(REJECT_MISSING) for record in loss.branch.records(now.count)) == has_gap


def test_a_request_lost_in_a_minority_is_answered_by_the_next_leader() -> None:
    loss = lose(end_of(f"{BOARD}partition S1\n{BOOKING}"), "Request Bob → S1")
    assert final_state(loss).clients[-1].leader == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    "statements",
    [
        BOARD,
        f"{BOARD}{BOOKING}copy S1 -> S2 but hold response\ncrash S1",
        f"{BOARD}{BOOKING}copy S1 -> S2 S3\ntransfer S2",
        f"{CLOCK}{BOOKING}run 18ms\nwhiteboard on",
        f"{CLOCK}{BOOKING}run 18ms\npartition S1\nrun 400ms",
        f"{CLOCK}pause S2\nrun 100ms\ncrash S3\nresume S2",
        f'{CLOCK}transfer S2\nrequest "get" to S3\nrun 100ms',
    ],
)
def test_each_offered_message_is_lost_and_only_in_a_copy(statements: str) -> None:
    now = end_of(statements)
    offered = losable_messages(now, 0, now)
    assert offered
    for sent in offered:
        loss = dropped(sent)
        events = (record.event for record in loss.branch.records(loss.first_count))
        assert sent.flight.id in [event.flight.id for event in events if isinstance(event, Lost)]
    assert [len(branch) for branch in now.history.branches] == [now.count]


@pytest.mark.parametrize("is_whiteboard", [False, True])
@pytest.mark.parametrize("servers", [1, 4, 9])
def test_all_servers_of_a_fresh_cluster_know_the_leader(servers: int, is_whiteboard: bool) -> None:
    settings = attrs.evolve(Settings(), members=3)
    hosts = fresh_cluster(settings, servers, is_whiteboard=is_whiteboard).state.hosts
    assert [host.server.leader_id for host in hosts.values()] == [1] * servers


def test_the_sentence_gives_the_majority_and_the_tolerated_failures() -> None:
    assert "4 out of 6, so the cluster can tolerate 2 failures" in size_sentence(6)


def test_no_write_is_invented_to_have_a_message_to_lose() -> None:
    now = end_of(BOARD)
    assert {sent.kind for sent in losable_messages(now, 0, now)} == {
        "RequestVote",
        "RequestVoteResponse",
    }
