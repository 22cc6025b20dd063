"""raftviz finds typical mistakes in a few runs, and never calls a correct solution wrong."""

from collections import Counter
from collections.abc import Iterable

import pytest

from raftviz.teaching.write_raft.exercises import EXERCISES, wrong_example
from raftviz.teaching.write_raft.rule_file import RuleError
from raftviz.tools.search.random.run_generator import generate_run
from raftviz.tools.search.random.search import search_randomly
from tests.random_runs import runs
from tests.teaching.write_raft.correct_solutions import CORRECT_SOLUTIONS
from tests.teaching.write_raft.student_code import StudentCode
from tests.teaching.write_raft.typical_mistakes import TYPICAL_MISTAKES
from tests.tools.search.search_runner import run_to_end, stopped_clock

ENOUGH_RUNS = 160
"""The number of runs in which each mistake must be found. They take about a second."""

HARMLESS = ("does_not_repeat_the_vote", "accepts_only_the_same_term", "ignores_the_match_index")
"""Mistakes that usually have no effect in the simulated cluster. The examples show them."""

NEED_A_LASTING_FAULT = (
    "ignores_the_term_of_responses",
    "restarts_on_every_vote_request",
    "restarts_only_after_a_yes",
    "restarts_for_a_stale_leader",
)
"""Mistakes that random runs miss. The examples show them, and so does ``test_timed_attacks.py``."""

NEED_AN_ATTACK = (
    "forgets_the_vote_only_in_the_next_term",
    "keeps_the_vote_as_a_follower",
    "skips_a_term_that_it_does_not_have",
)
"""Mistakes that random runs miss, and that ``test_attacks.py`` covers."""

LATE_MESSAGE = "always_deletes_the_end_of_the_log"
"""A mistake that has an effect if a message arrives late."""


KNOWN_SEEDS = {
    "accepts_a_longer_log_with_a_lower_term": 42,
    "accepts_half_of_the_servers": 9,
    "assumes_three_servers": 9,
    "commits_all_new_entries": 35,
    "compares_only_the_first_entry": 10,
    "compares_only_the_terms": 19,
    "compares_the_length_first": 42,
    "copies_figure_2": 10,
    "needs_both_a_higher_term_and_a_higher_index": 15,
    "prefers_the_longer_log": 42,
    "rounds_half_of_the_servers_down": 9,
}
"""The first runs that find some mistakes. If a run no longer finds its mistake, the test is only slower."""


def is_found(code: StudentCode, seeds: Iterable[int]) -> bool:
    goal = code.goal()
    try:
        return any(generate_run(seed, goal) for seed in seeds)
    except RuleError:
        return True


@pytest.mark.long
@pytest.mark.parametrize(
    "mistake",
    [it for it in TYPICAL_MISTAKES if it.name not in NEED_AN_ATTACK],
    ids=lambda mistake: mistake.name,
)
def test_a_typical_mistake_is_found_in_a_few_runs(mistake: StudentCode) -> None:
    if mistake.name in (*HARMLESS, *NEED_A_LASTING_FAULT):
        assert wrong_example(mistake.rule, mistake.function)
    else:
        known = KNOWN_SEEDS.get(mistake.name, 0)
        assert is_found(mistake, (known, *range(ENOUGH_RUNS)))


@pytest.mark.long
@pytest.mark.parametrize("solution", CORRECT_SOLUTIONS, ids=lambda solution: solution.name)
def test_a_correct_solution_violates_no_property(solution: StudentCode) -> None:
    assert not wrong_example(solution.rule, solution.function)
    assert not is_found(solution, range(runs(4, 500)))


@pytest.mark.long
def test_the_search_prefers_a_counterexample_with_few_actions_and_servers() -> None:
    # The first violation that this search finds needs many more actions, even in its shortest version.
    mistake = next(code for code in TYPICAL_MISTAKES if code.name == LATE_MESSAGE)
    finding, _ = run_to_end(search_randomly(mistake.goal(), seed=3, clock=stopped_clock))
    assert finding.acts <= 6
    assert finding.servers <= 3


def test_each_exercise_has_at_least_three_typical_mistakes() -> None:
    counts = Counter(mistake.rule for mistake in TYPICAL_MISTAKES)
    assert counts.keys() == EXERCISES.keys()
    assert min(counts.values()) >= 3


def test_each_exercise_has_a_correct_solution() -> None:
    assert {solution.rule for solution in CORRECT_SOLUTIONS} == EXERCISES.keys()
