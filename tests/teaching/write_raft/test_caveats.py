"""A solution that follows the paper literally, or that's right elsewhere, is told why it's wrong here."""

from itertools import product

import pytest

from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.rules import commit_index_from
from raftviz.teaching.write_raft.caveats import CAVEATS, caveat_for
from raftviz.teaching.write_raft.exercises import wrong_example
from tests.teaching.write_raft.correct_solutions import CORRECT_SOLUTIONS
from tests.teaching.write_raft.typical_mistakes import TYPICAL_MISTAKES, copies_figure_2


def test_each_solution_with_a_caveat_is_wrong_and_gets_its_own():
    for rule, caveats in CAVEATS.items():
        for solution, caveat in caveats.items():
            assert wrong_example(rule, solution)
            assert caveat_for(rule, solution) == caveat


def test_no_correct_solution_gets_a_caveat():
    assert not any(caveat_for(code.rule, code.function) for code in CORRECT_SOLUTIONS)


@pytest.mark.parametrize(
    ("name", "has_caveat"),
    [
        ("copies_figure_2", True),
        ("commits_up_to_the_end_of_the_log", True),
        ("keeps_the_vote_in_a_higher_term", True),
        ("always_deletes_the_end_of_the_log", True),
        ("matches_up_to_the_next_index", True),
        ("accepts_all_entries", False),
        ("never_commits", False),
    ],
)
def test_only_a_mistake_with_an_excuse_gets_a_caveat(name, has_caveat):
    (mistake,) = (code for code in TYPICAL_MISTAKES if code.name == name)
    assert bool(caveat_for(mistake.rule, mistake.function)) == has_caveat


def test_figure_2_is_wrong_exactly_when_the_caveat_says():
    log = Log.of_terms(1, 1, 1)
    for end, leader_commit, commit_index in product(range(4), repeat=3):
        request = AppendEntriesRequest(1, 2, end, log.term_at(end), (), leader_commit)
        literal = copies_figure_2(request, log, commit_index)
        assert (literal < commit_index) == (end < commit_index < leader_commit)
        assert max(literal, commit_index) == commit_index_from(request, log, commit_index)
