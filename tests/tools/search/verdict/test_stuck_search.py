"""Tests of the search for healthy clusters that are stuck."""

import pytest

from raftviz.system.generators import result_of
from raftviz.tools.search.verdict.exploration import SearchLimits
from raftviz.tools.search.verdict.story import StoryScript
from raftviz.tools.search.verdict.stuck_search import find_stuck

NO_LEADER, NO_COMMIT, PANIC = "no server wins", "never gets", "stops with an error"


@pytest.mark.long
@pytest.mark.parametrize(
    ("change", "servers", "ending"),
    [
        ("up_to_date: lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex", 3, NO_LEADER),
        ("wins: votes == servers", 3, NO_LEADER),
        ("wins: votes >= servers - 1 and votes > servers / 2", 5, NO_LEADER),
        ("follows: term > currentTerm", 3, NO_COMMIT),
        ("matches: false", 3, NO_COMMIT),
        ("commits: entryTerm < currentTerm", 3, NO_COMMIT),
        ("vote_never_reset", 3, NO_LEADER),
        ("election_repeated_in_term", 3, NO_LEADER),
        ("single_node_no_win", 1, NO_LEADER),
        ("conflict_term_of_leader", 3, NO_COMMIT),
        ("next_index_is_len", 3, PANIC),
    ],
)
def test_a_cluster_is_stuck_after_moves_after_which_raft_continues(change, servers, ending):
    told = result_of(find_stuck((change,)))
    assert StoryScript.of(told.story).settings.servers == servers
    assert ending in told.ending
    assert len(told.story.moves) <= 14


@pytest.mark.long
@pytest.mark.parametrize("changes", [(), ("heartbeats_one_by_one",)])
def test_a_cluster_that_commits_when_the_clock_runs_is_not_stuck(changes):
    assert isinstance(result_of(find_stuck(changes)), SearchLimits)
