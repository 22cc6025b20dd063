"""Tests of the questions whether a property is violated in a range of events."""

import pytest

from raftviz.core.properties.client_operations import ResponseReader
from raftviz.core.properties.properties import LINEARIZABILITY
from tests.core.properties.client_requests import request
from tests.core.properties.forged_records import WatchedWorld, watched_with_leader


@pytest.fixture(scope="module")
def it() -> WatchedWorld:
    """A cluster in which a client has received a wrong result."""
    it = watched_with_leader()
    request(it, "get x", "9")
    return it


@pytest.mark.parametrize(("first", "end", "is_in"), [(-1, 0, False), (0, 1, True), (1, 2, False)])
def test_a_violation_counts_only_in_a_range_that_contains_its_event(
    it: WatchedWorld, first: int, end: int, is_in: bool
) -> None:
    at = it.first(LINEARIZABILITY).event
    name, branch = LINEARIZABILITY.name, it.world.branch
    assert it.checker.is_violated(name, branch, at + first, at + end) is is_in


def test_the_reader_of_responses_finds_the_same_event_as_the_checker(it: WatchedWorld) -> None:
    at = it.first(LINEARIZABILITY).event
    reader = ResponseReader(it.world.history, it.world.branch)
    assert [reader.is_violated(count) for count in (at, at + 1, at)] == [False, True, False]
