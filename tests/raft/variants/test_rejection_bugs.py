"""Tests of the bugs with which a server mishandles a rejection of entries."""

from msgspec.structs import replace

from raftviz.raft.cluster import Cluster
from raftviz.raft.rules import RULES
from raftviz.raft.server import Candidate, Follower, Server
from raftviz.raft.transition import FOLLOW, KEEP
from raftviz.raft.variants import VARIANTS, variant_rules
from tests.raft.builders import THREE, append, receive, server

STAYING = Cluster.of_size(3, rules=variant_rules("candidate_stays_after_rejection"))
IMPATIENT = Cluster.of_size(3, rules=variant_rules("rejection_keeps_timer"))
MISMATCH = append(4, (3, 3))


def candidate() -> Server:
    return replace(server(4, (1, 1)), voted_for=1, role=Candidate(frozenset({1})))


def test_in_raft_a_candidate_follows_a_leader_whose_entries_it_rejects() -> None:
    assert receive(THREE, candidate(), 2, MISMATCH).server.role == Follower(2)


def test_with_the_bug_the_candidate_keeps_its_role_and_its_timer() -> None:
    done = receive(STAYING, candidate(), 2, MISMATCH)

    assert (done.server, done.timer) == (candidate(), KEEP)


def test_the_rejection_of_a_candidate_does_not_extend_a_lease() -> None:
    ((_, response),) = receive(STAYING, candidate(), 2, replace(MISMATCH, round=7)).messages

    assert (response.success, response.round) == (False, 0)


def test_with_the_bug_a_candidate_follows_if_the_logs_match() -> None:
    assert receive(STAYING, candidate(), 2, append(4, (2, 1))).server.role == Follower(2)


def test_with_the_bug_a_candidate_follows_the_leader_of_a_higher_term() -> None:
    assert receive(STAYING, candidate(), 2, append(5, (3, 3))).server.role == Follower(2)


def test_only_a_repeated_rejection_has_another_result_with_the_bug() -> None:
    rules = RULES.next_index_after_rejection, VARIANTS["rejection_counted_twice"].replacement

    assert [(rule(5, 0, 3), rule(3, 0, 3)) for rule in rules] == [(3, 3), (3, 2)]


def test_with_the_bug_the_next_index_stays_after_the_confirmed_entries() -> None:
    assert VARIANTS["rejection_counted_twice"].replacement(3, 2, 3) == 3


def test_only_with_the_bug_a_rejection_leaves_the_timer_running() -> None:
    timers = [receive(it, server(4, (1, 1)), 2, MISMATCH).timer for it in (THREE, IMPATIENT)]

    assert timers == [FOLLOW, KEEP]


def test_with_the_bug_a_matching_request_still_resets_the_timer() -> None:
    assert receive(IMPATIENT, server(4, (1, 1)), 2, append(4, (2, 1))).timer is FOLLOW


def test_a_rejection_that_leaves_the_timer_running_does_not_extend_a_lease() -> None:
    done = receive(IMPATIENT, server(4, (1, 1)), 2, replace(MISMATCH, round=7))

    assert [response.round for _, response in done.messages] == [0]
