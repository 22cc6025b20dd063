"""Tests of the checks of PreVote, CheckQuorum, leadership transfers and reads."""

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.properties.properties import (
    CURRENT_READS,
    LEADER_KEEPS_A_MAJORITY,
    PRE_VOTE_BEFORE_ELECTION,
    SUCCESSOR_HAS_ALL_ENTRIES,
)
from raftviz.core.sim.events import Delivered
from raftviz.raft.cluster import Options
from raftviz.raft.messages import ClientResponse, PreVoteResponse
from raftviz.raft.server import Candidate, PreCandidate
from tests.core.properties.forged_records import rules_with, watched, watched_with_leader
from tests.core.sim.worlds import do, flights, run

NEVER_STEPS_DOWN = rules_with(keeps_leading=lambda heard, configuration: True)


@pytest.mark.parametrize("granted", [False, True])
def test_only_a_granted_pre_vote_allows_an_election(granted: bool) -> None:
    it = watched(3, options=Options(pre_vote=True))
    it.forge(1, role=PreCandidate(frozenset({1})))
    it.say(2, 1, PreVoteResponse(0, granted))
    (flight,), host = flights(it.world, PreVoteResponse), it.world.hosts[1]
    candidate = attrs.evolve(host.server, current_term=1, role=Candidate(frozenset({1})))
    it.world.record(Delivered(flight), -1, 1, replace(host, server=candidate), ())

    assert (PRE_VOTE_BEFORE_ELECTION.name in it.violated) is not granted


def test_a_leader_gets_new_time_for_responses_after_a_pause() -> None:
    it = watched_with_leader(3, NEVER_STEPS_DOWN, options=Options(check_quorum=True))
    do(it.world, "crash S2", "crash S3", "pause S1")
    run(it.world, 2_000)
    do(it.world, "resume S1")
    run(it.world, 100)
    assert LEADER_KEEPS_A_MAJORITY.name not in it.violated

    run(it.world, 2_000)
    assert LEADER_KEEPS_A_MAJORITY.name in it.violated


def test_a_successor_without_the_last_entry_is_reported() -> None:
    it = watched_with_leader()
    do(it.world, "cut S1 -> S2", "request y=2 to S1")
    run(it.world, 50)
    do(it.world, "transfer S2")
    leader = it.world.hosts[1].server
    tasks = leader.role.tasks
    asked = attrs.evolve(tasks, transfer=attrs.evolve(tasks.transfer, is_asked=True))
    it.forge(1, role=leader.with_tasks(asked).role)
    assert it.first(SUCCESSOR_HAS_ALL_ENTRIES).servers == {1, 2}


def test_a_stale_read_is_found_behind_another_response_of_the_same_event() -> None:
    it = watched_with_leader(options=Options(reads="index"))
    do(it.world, "cut S1 -> S3", "request x=2 to S1")
    run(it.world, 100)
    do(it.world, "request get x to S3 from C5")
    it.world.send(3, -1, ClientResponse(1, "ok"))
    it.say(3, -5, ClientResponse(1, "1"))
    assert it.first(CURRENT_READS).servers == {1, 3}


def test_the_time_for_responses_starts_again_in_a_new_term() -> None:
    it = watched_with_leader(3, NEVER_STEPS_DOWN, options=Options(check_quorum=True))
    do(it.world, "crash S2", "crash S3")
    for term in range(2, 8):
        run(it.world, it.world.settings.quorum_timeout_us // 1_000)
        it.forge(1, current_term=term)
    assert LEADER_KEEPS_A_MAJORITY.name not in it.violated
