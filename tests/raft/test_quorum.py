"""Tests of majorities, with and without joint consensus (§5.2, §6)."""

from collections.abc import Iterator
from functools import cache
from itertools import combinations, pairwise

import pytest

from raftviz.raft.extensions.rules import next_configuration
from raftviz.raft.quorum import (
    Configuration,
    is_quorum,
    majorities_overlap,
    majority,
    majority_text,
    quorum_index,
)


@pytest.mark.parametrize(
    ("size", "more_than_half"), [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (7, 4), (9, 5)]
)
def test_a_majority_is_more_than_half(size: int, more_than_half: int) -> None:
    assert majority(size) == more_than_half


@pytest.mark.parametrize("size", range(1, 8))
def test_any_two_majorities_share_a_server(size: int) -> None:
    voters = tuple(range(1, size + 1))
    configuration = Configuration(voters)
    quorums = [
        {*servers}
        for count in range(size + 1)
        for servers in combinations(voters, count)
        if is_quorum(servers, configuration)
    ]
    assert all(quorum & two for quorum in quorums for two in quorums)


def test_servers_outside_the_configuration_do_not_count() -> None:
    assert not is_quorum({1, 8, 9}, Configuration((1, 2, 3)))


def test_joint_consensus_needs_a_majority_of_both_configurations() -> None:
    joint = Configuration((1, 2, 3), (3, 4, 5))
    assert not is_quorum({1, 2}, joint)
    assert not is_quorum({1, 2, 3}, joint)
    assert is_quorum({1, 3, 4}, joint)
    assert joint.members == (1, 2, 3, 4, 5)


@pytest.mark.parametrize("size", range(1, 8))
def test_the_quorum_index_is_the_highest_index_stored_on_a_majority(size: int) -> None:
    voters = tuple(range(1, size + 1))
    configuration = Configuration(voters)
    match = {voter: (voter * 7) % 5 for voter in voters}
    reached = max(
        index
        for index in range(6)
        if is_quorum({v for v in voters if match[v] >= index}, configuration)
    )
    assert quorum_index(match, configuration) == reached


def test_an_unknown_match_index_counts_as_zero() -> None:
    assert quorum_index({1: 9}, Configuration((1, 2, 3))) == 0
    assert quorum_index({1: 9, 2: 4}, Configuration((1, 2, 3))) == 4


def test_a_configuration_without_voters_has_no_quorum_index() -> None:
    assert quorum_index({}, Configuration(())) is None


def test_the_text_of_a_majority_names_both_sets_of_voters() -> None:
    assert majority_text(Configuration((1, 2, 3))) == "2"
    joint = Configuration(voters=(2, 3, 4, 5), outgoing=(1, 2, 3))
    assert majority_text(joint) == "2 of 3 old and 3 of 4 new"


SERVERS = range(1, 6)
SETS_OF_VOTERS = [voters for size in SERVERS for voters in combinations(SERVERS, size)]


@cache
def quorums(configuration: Configuration) -> frozenset[frozenset[int]]:
    """Return all sets of servers that are a majority of a configuration."""
    return frozenset(
        frozenset(servers) for servers in SETS_OF_VOTERS if is_quorum(servers, configuration)
    )


@cache
def overlap(configuration: Configuration, other: Configuration) -> bool:
    """Return whether each majority of one configuration shares a server with each of the other.

    If not, all servers outside some majority are a majority of the other configuration.
    """
    return not any(
        frozenset(SERVERS) - servers in quorums(other) for servers in quorums(configuration)
    )


def steps(old: tuple[int, ...], new: tuple[int, ...]) -> Iterator[Configuration]:
    """Yield all configurations that a leader uses while it changes the voters from old to new."""
    current = Configuration(old)
    yield current
    while current != Configuration(new):
        current = next_configuration(current, new)
        yield current


def test_majorities_overlap_if_no_two_of_them_are_separate() -> None:
    for old in SETS_OF_VOTERS:
        for new in SETS_OF_VOTERS:
            configuration, other = Configuration(old), Configuration(new)
            assert majorities_overlap(configuration, other) is overlap(configuration, other)


@pytest.mark.parametrize("old", SETS_OF_VOTERS, ids=str)
def test_majorities_overlap_in_each_step_of_each_change(old: tuple[int, ...]) -> None:
    """Dissertation §4.1 and §4.3: so no two leaders can be elected in the same term."""
    for new in SETS_OF_VOTERS:
        used = [*steps(old, new)]
        assert all(overlap(configuration, other) for configuration, other in pairwise(used))


def test_only_changes_of_several_servers_need_joint_consensus() -> None:
    """Dissertation §4.1: one server joins or leaves; §4.3: any other change."""
    for old in SETS_OF_VOTERS:
        for new in SETS_OF_VOTERS:
            changed = len({*old} ^ {*new})
            assert len([*steps(old, new)]) == (1 + changed if changed < 2 else 3)


def test_a_direct_switch_of_several_servers_can_have_separate_majorities() -> None:
    """Figure 10 of the paper: a cluster grows from three to five servers in one step."""
    assert not overlap(Configuration((1, 2, 3)), Configuration((1, 2, 3, 4, 5)))
