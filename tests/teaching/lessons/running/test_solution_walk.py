"""The parts in which slides, handouts and pages read the solution of a lesson."""

import pytest

from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk
from tests.teaching.lessons import sample_fixes
from tests.teaching.lessons.sample_lessons import HEAD

QUESTION = """
# Crashes

Look.

```{predict} Is S2 down?
- Yes `if crashed(S2)`
- No `if not crashed(S2)`
within: 10ms
```
"""

TASKS = """
```{until} Crash S2.
crashed(S2)
```

S2 is down.

```{until} Crash S3.
crashed(S3)
```

S3 is down.
"""

SOLUTION = "\n```{solution}\ncrash S2\nrun 1ms\ncrash S3\n```\n"


EXPLAINED_BUG = "\n# The bug\n\nS3 [forgot its vote](variant:vote_reset_in_term).\n"


def run_of(steps: str) -> LessonRun:
    return LessonRun(read_lesson(HEAD + steps, "own"))


def test_a_part_ends_with_what_the_lesson_waits_for() -> None:
    parts = walk(run_of(QUESTION + TASKS + SOLUTION), range(1))
    kinds = [[type(block).__name__ for block in part.blocks] for part in parts]
    assert kinds == [["Prose", "Question"], ["Task"], ["Prose", "Task"], ["Prose", "Solution"]]


def test_a_part_is_simulated_only_when_it_is_needed() -> None:
    run = run_of(QUESTION + TASKS + SOLUTION)
    next(walk(run, range(1)))
    assert run.session.moment.state.hosts[2].is_up


def test_only_facts_are_visible_where_a_question_is_asked() -> None:
    asking, last = walk(run_of(QUESTION), range(1))
    assert asking.start.moment.secrecy.hides_explanations
    assert not last.start.moment.secrecy.hides_explanations


def test_the_walk_ends_at_a_step_without_a_solution() -> None:
    parts = walk(run_of(f"\n# Tasks\n{TASKS}{QUESTION}"), range(2))
    assert [(part.start.state.number, part.is_last) for part in parts] == [(0, True)]


@pytest.mark.slow
def test_no_part_names_a_bug_that_was_hidden_at_its_start() -> None:
    lesson = read_lesson(sample_fixes.HEAD + sample_fixes.ATTACK + EXPLAINED_BUG, "test")
    run, hidden = LessonRun(lesson), set[str]()
    for part in walk(run, range(len(lesson.steps))):
        hidden |= (at_start := hidden_variants(lesson, part.start.state.steps))
        assert at_start <= run.session.history.hidden_variants
    assert hidden
