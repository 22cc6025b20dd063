"""Tests that a variant makes only the mistake that its description names."""

from collections.abc import Callable
from itertools import permutations
from typing import Any

import attrs
import pytest

from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import IDLE
from raftviz.raft.variants import VARIANTS, variant_named, with_variant
from tests.raft.builders import append, entries, leader, server, with_snapshot

FOLLOWER = server(1, (1, 1), commit=2)
COMPACTED = with_snapshot(FOLLOWER, 2)


def rule(variant: str) -> Callable[..., Any]:
    return VARIANTS[variant].replacement


def test_a_follower_never_commits_more_than_the_leader() -> None:
    assert rule("commit_min_log_len")(append(1, commit=1), FOLLOWER.log, 0) == 1


def test_a_leader_that_commits_old_entries_never_decreases_its_commit_index() -> None:
    assert [rule("commit_any_term")(FOLLOWER.log, stored, 2, 1) for stored in (0, 2)] == [1, 2]


@pytest.mark.parametrize(("votes", "wins"), [({1}, False), ({1, 2}, True)])
def test_less_than_half_of_the_votes_does_not_win(votes: set[int], wins: bool) -> None:
    assert rule("half_of_votes_wins")(votes, Configuration((1, 2, 3, 4))) is wins


@pytest.mark.parametrize(("heard", "leads"), [({1}, False), ({1, 2}, True)])
def test_a_leader_without_any_response_steps_down(heard: set[int], leads: bool) -> None:
    assert rule("one_follower_is_enough")(heard, Configuration((1, 2, 3, 4, 5))) is leads


def test_a_server_that_does_not_store_its_vote_stores_its_entries() -> None:
    assert rule("vote_not_persisted")(
        FOLLOWER, FOLLOWER.with_log(FOLLOWER.log.append(entries(3, [1])))
    )


@pytest.mark.parametrize("change", [{"voted_for": 2}, {"snapshot": COMPACTED.snapshot}])
def test_a_follower_that_does_not_store_its_entries_stores_the_rest(change: dict) -> None:
    assert rule("log_not_persisted")(FOLLOWER, attrs.evolve(FOLLOWER, **change))


def test_a_snapshot_that_is_too_early_ends_at_the_requested_entry() -> None:
    assert rule("compact_uncommitted")(FOLLOWER, 1) == 1


def test_a_leader_that_does_not_wait_for_responses_uses_its_own_round() -> None:
    assert rule("read_unconfirmed")({1: 3, 2: 0}, Configuration((1, 2, 3))) == 3


def test_a_lease_that_never_ends_must_still_begin() -> None:
    assert [rule("lease_never_ends")(9, until) for until in (0, 1)] == [False, True]


def test_a_follower_that_deletes_too_much_keeps_its_snapshot() -> None:
    assert rule("unconditional_truncate")(COMPACTED.log, entries(2, [1])) is COMPACTED.log


def test_a_candidate_that_asks_one_by_one_asks_the_first_server_without_a_response() -> None:
    assert rule("votes_one_by_one")((2, 3, 4), frozenset({2})) == (3,)


def test_heartbeats_end_at_the_first_follower_that_has_not_responded() -> None:
    waiting = leader(1, (1,), of=4, flow={3: attrs.evolve(IDLE, in_flight=(1,))})
    assert rule("heartbeats_one_by_one")(waiting.role, (2, 3, 4)) == (2, 3)


def test_only_the_term_at_the_end_of_the_snapshot_is_lost() -> None:
    log = Log.of_terms(1, 1, 1).compact(1)
    assert [rule("boundary_term_lost")(log, first) for first in (2, 3)] == [0, 1]


def test_two_bugs_exclude_each_other_only_if_they_change_the_same_rule() -> None:
    for variant, other in permutations(VARIANTS, 2):
        if VARIANTS[variant].rule == VARIANTS[other].rule:
            with pytest.raises(ValueError, match=variant):
                with_variant((variant,), other)
        else:
            assert set(with_variant((variant,), other)) == {variant, other}


@pytest.mark.parametrize(
    ("variant", "situation"),
    [
        ("timer_reset_by_anyone", "Voting no"),
        ("same_timeout_again", "starts an election"),
        ("one_follower_is_enough", "CheckQuorum"),
        ("pipeline_unchecked", "previous entry"),
        ("heartbeats_one_by_one", "unacknowledged entries"),
        ("vote_reset_in_term", "leader"),
        ("one_copy_of_own_term", "majority"),
        ("more_votes_than_refusals", "response"),
    ],
)
def test_a_title_names_the_situation_that_the_mistake_needs(variant: str, situation: str) -> None:
    assert situation in variant_named(variant).title
