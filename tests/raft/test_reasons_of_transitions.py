"""Tests that the reason of a transition says what happened, and names an exception only if there is one."""

import attrs
import pytest

from raftviz.raft import reasons as why
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster
from raftviz.raft.inputs import Persisted
from raftviz.raft.reasons import Explanation, Reason
from raftviz.raft.server import Follower
from raftviz.raft.transition import Transition
from tests.core.properties.forged_records import rules_with
from tests.raft.builders import (
    FIVE,
    THREE,
    append,
    append_success,
    candidate,
    compact,
    leader,
    reasons,
    receive,
    request,
    server,
    vote,
)


def told(transition: Transition, reason: Reason) -> Explanation:
    (because,) = (explanation for explanation in transition.because if explanation.reason is reason)
    return because


def is_exception(transition: Transition, reason: Reason) -> bool:
    return told(transition, reason).form != "usual"


def with_rule(cluster: Cluster, **rule: object) -> Cluster:
    return attrs.evolve(cluster, rules=rules_with(**rule))


@pytest.mark.parametrize(("cluster", "reason"), [(THREE, why.WIN_ELECTION), (FIVE, why.COUNT_VOTE)])
def test_a_vote_of_the_current_term_is_no_exception(cluster: Cluster, reason: Reason) -> None:
    assert not is_exception(receive(cluster, candidate(2), 2, vote(2)), reason)


def test_counting_a_vote_of_an_earlier_term_is_an_exception() -> None:
    cluster = with_rule(FIVE, accepts_term=lambda current, their: True)
    assert is_exception(receive(cluster, candidate(2), 2, vote(1)), why.COUNT_VOTE)


def test_a_commit_of_the_current_term_with_a_majority_is_no_exception() -> None:
    committed = receive(THREE, leader(2, (1, 2)), 2, append_success(2, 2))
    assert told(committed, why.LEADER_COMMITS).values["holders"] == {1, 2}
    assert not is_exception(committed, why.LEADER_COMMITS)


def test_a_commit_of_an_earlier_term_is_an_exception() -> None:
    cluster = with_rule(THREE, leader_commit_index=lambda log, replicated, term, known: replicated)
    committed = receive(cluster, leader(2, (1,)), 2, append_success(2, 1))
    assert is_exception(committed, why.LEADER_COMMITS)


def test_a_commit_that_must_wait_names_the_term_of_the_entry() -> None:
    held = receive(THREE, leader(2, (1,)), 2, append_success(2, 1))
    assert told(held, why.HOLD_COMMIT).values["entry_term"] == 1


def test_no_commit_waits_while_the_entry_lacks_a_majority() -> None:
    assert reasons(receive(FIVE, leader(1, (1,), of=5), 2, append_success(1, 1))) == [
        why.COUNT_COPY
    ]


def test_an_entry_that_the_leader_sends_at_once_is_no_exception() -> None:
    assert not is_exception(receive(THREE, leader(), -1, request()), why.LEADER_APPENDS)


def test_a_snapshot_of_all_applied_entries_is_no_exception() -> None:
    assert not is_exception(compact(THREE, server(1, (1,), commit=1)), why.COMPACT)


def test_a_follower_that_only_applies_an_entry_does_not_commit_it_again() -> None:
    behind = attrs.evolve(server(1, (1,), Follower(2), commit=1), last_applied=0)
    assert why.FOLLOWER_COMMITS not in reasons(
        receive(THREE, behind, 2, append(1, (1, 1), commit=1))
    )


@pytest.mark.parametrize(("term", "last_index"), [(1, 3), (2, 2), (2, 1)])
def test_a_leader_ignores_a_disk_write_that_is_old_or_adds_nothing(
    term: int, last_index: int
) -> None:
    before = leader(2, (1, 2, 2), match={1: 2})
    assert step(THREE, before, Persisted(term, last_index)).server is before
