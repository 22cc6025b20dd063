"""The window gives no points for solutions that the student has seen."""

from pathlib import Path

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.teaching.lessons.column.step_navigation import StepIndicator
from raftviz.ui.teaching.lessons.control.controller import LessonController
from tests.teaching.lessons.final_test.sample_questions import QUESTION
from tests.teaching.lessons.sample_lessons import CRASH, HEAD, PREDICTION
from tests.ui.teaching.lessons.lesson_panel import crash_leader, earned, panel
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow

ASKS = QUESTION.format(id="one", lesson="split-votes")
CHALLENGE = HEAD.replace("title:", "challenge: true\ntitle:") + CRASH


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    user = shared_window.open(Session.of_settings(Settings(seed=4)))
    user.window.lessons.progress.store = ProgressStore()
    return user


@pytest.fixture
def opened(person: Person, tmp_path: Path):
    def open_lesson(text: str) -> LessonController:
        (tmp_path / "own.md").write_text(text, encoding="utf-8")
        person.window.lessons.load(str(tmp_path / "own.md"))
        return person.window.lessons

    return open_lesson


@pytest.mark.long
@pytest.mark.parametrize(
    ("detour", "points"),
    [
        (lambda steps: steps.reset(), 1),
        (lambda steps: (steps.show_me(), steps.reset()), 0),
        (lambda steps: steps.go(1), 1),
        (lambda steps: steps.begin_at(1), 1),
        (lambda steps: (steps.begin_at(1), steps.back()), 1),
    ],
    ids=["restart", "show me", "skip", "open at a step", "open at a step and go back"],
)
def test_a_task_counts_unless_the_student_saw_its_solution(opened, detour, points: int) -> None:
    detour(opened(HEAD + CRASH + PREDICTION).steps)
    lessons = opened(HEAD + CRASH + PREDICTION)
    crash_leader(lessons)
    assert earned(lessons) == points


def test_a_skipped_step_starts_over_and_counts(person: Person, opened) -> None:
    lessons = opened(HEAD + CRASH + PREDICTION)
    lessons.steps.go(1)
    lessons.steps.go(0)
    assert not lessons.run.current.done_tasks
    crash_leader(lessons)
    assert earned(lessons) == 1


def test_a_skipped_step_is_not_marked_as_done(person: Person, opened) -> None:
    opened(HEAD + CRASH + PREDICTION).steps.go(1)
    assert not panel(person).findChild(StepIndicator)._done


def test_a_challenge_has_no_best_solution_after_show_me(person: Person, opened) -> None:
    lessons = opened(CHALLENGE)
    lessons.steps.show_me()
    person.answer("show-solution")
    lessons.steps.reset()
    crash_leader(lessons)
    assert lessons.run.is_finished
    assert (earned(lessons), lessons.progress.store.progress_in(lessons.run.lesson.ids).best) == (
        0,
        0,
    )


def test_a_test_has_no_show_me(person: Person, opened) -> None:
    lessons = opened(HEAD + ASKS)
    assert panel(person).buttons.show_me.isHidden()
    lessons.steps.show_me()
    assert lessons.run.current.question is not None


def test_the_code_of_a_correct_rule_is_stored(person: Person) -> None:
    progress = person.window.lessons.progress
    progress.save_code({"may_vote"}, "def may_vote(): ...")
    assert progress.store.evidence.code("may_vote") == "def may_vote(): ..."
