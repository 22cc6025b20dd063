"""A lesson resumes where the student has left it, and the points stay the same."""

from pathlib import Path

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.model.evidence import ProgressChange
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.progress.course import Course
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.teaching.lessons.cards.recap_card import SKIPPED
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from raftviz.ui.teaching.lessons.control.controller import (
    LESSON_IS_REBUILT,
    LINKED_STEP_IS_GONE,
    PLACE_IS_GONE,
    STEP_BEGINS_AGAIN,
    LessonController,
)
from tests.teaching.lessons.sample_lessons import CRASH, HEAD, PREDICTION
from tests.ui.teaching.lessons.lesson_panel import crash_leader, earned, reopen, words
from tests.ui.user import SharedWindow

pytestmark = pytest.mark.slow

TEXT = HEAD + CRASH + PREDICTION

CHANGED_PREDICTION = PREDICTION.replace("```{predict}", "```{do}\nheal\n```\n\n```{predict}", 1)


@pytest.fixture
def path(tmp_path: Path) -> Path:
    (tmp_path / "own.md").write_text(TEXT, encoding="utf-8")
    return tmp_path / "own.md"


@pytest.fixture
def lessons(shared_window: SharedWindow, path: Path) -> LessonController:
    lessons = shared_window.open(Session.of_settings(Settings(seed=4))).window.lessons
    lessons.progress.store = ProgressStore()
    lessons.resume(str(path))
    return lessons


@pytest.fixture
def in_step_2(lessons: LessonController) -> LessonController:
    crash_leader(lessons)
    lessons.steps.next()
    return lessons


@pytest.mark.long
def test_the_run_has_the_actions_and_the_displayed_time(lessons) -> None:
    session = lessons.run.session
    session.dispatch(Crash(3))
    session.advance_to(session.time_us + 40_000)
    resumed = reopen(lessons).session
    assert (resumed.count, resumed.time_us) == (session.count, session.time_us)
    assert not resumed.moment.state.hosts[3].is_up
    assert resumed.branch_names() == session.branch_names()


def test_the_store_knows_the_lesson_and_the_step_before_the_lesson_closes(in_step_2) -> None:
    store, ids = in_step_2.progress.store, in_step_2.run.lesson.ids
    assert [*store.shown_steps(ids).values()] == [ids.steps[1]]


def test_finished_steps_stay_the_students_own(in_step_2) -> None:
    run = reopen(in_step_2)
    assert (run.number, run.steps[0].is_solved_by_lesson, earned(in_step_2)) == (1, False, 1)


def test_a_step_that_the_lesson_has_solved_earns_nothing(lessons) -> None:
    lessons.steps.begin_at(1)
    reopen(lessons)
    lessons.steps.back()
    assert earned(lessons) == 0


def test_going_back_keeps_the_later_steps(in_step_2) -> None:
    in_step_2.steps.back()
    run = reopen(in_step_2)
    assert (run.number, [*run.steps]) == (0, [0, 1])


def test_another_student_begins_at_the_start(in_step_2, path) -> None:
    in_step_2.close()
    in_step_2.progress.store.student = "Bea"
    in_step_2.resume(str(path))
    assert in_step_2.run.number == 0


def test_a_finished_lesson_opens_at_its_start(in_step_2) -> None:
    in_step_2.run.solve(in_step_2.run.current.step)
    in_step_2.active.update()
    assert reopen(in_step_2).number == 0


@pytest.mark.long
def test_starting_again_keeps_the_points(in_step_2) -> None:
    in_step_2.start_again()
    assert (reopen(in_step_2).number, earned(in_step_2)) == (0, 1)


def test_a_preview_does_not_resume(in_step_2, path) -> None:
    in_step_2.open(str(path))
    assert in_step_2.run.number == 0


def test_a_change_in_another_step_keeps_the_answer_and_gives_no_points(in_step_2, path) -> None:
    in_step_2.steps.answer(1)
    path.write_text(TEXT + CRASH.replace("# ", "# Again: ", 1), encoding="utf-8")
    (answer,) = reopen(in_step_2).current.answers.values()
    assert (answer.value, answer.is_own, earned(in_step_2)) == (1, True, 0)


def test_a_changed_step_begins_again(in_step_2, path) -> None:
    path.write_text(HEAD + CRASH + CHANGED_PREDICTION, encoding="utf-8")
    run = reopen(in_step_2)
    assert (run.number, run.steps[0].is_skipped) == (1, True)


def test_a_step_with_a_new_last_task_keeps_its_answer(in_step_2, path) -> None:
    in_step_2.steps.answer(1)
    path.write_text(TEXT + CRASH.replace("# ", "", 1), encoding="utf-8")
    (answer,) = reopen(in_step_2).current.answers.values()
    assert (answer.value, answer.is_own, shown_notice(in_step_2)) == (1, True, "")


def test_changes_that_do_not_fit_lead_to_the_start_of_their_step(in_step_2, path) -> None:
    store, edition = in_step_2.progress.store, edition_of(path.read_bytes())
    in_step_2.close()
    store.set_place(
        "own", edition, store.places("own")[edition]._replace(changes=(ProgressChange("next", 9),))
    )
    in_step_2.resume(str(path))
    assert in_step_2.run.number == 1


class TestChangedLesson:
    @pytest.fixture
    def changed(self, in_step_2, path) -> LessonController:
        """The student returns to a lesson with a new first step, in which the student's step begins differently."""
        added = "# Added\n\nA text.\n\n"
        path.write_text(HEAD + added + CRASH + CHANGED_PREDICTION, encoding="utf-8")
        reopen(in_step_2)
        return in_step_2

    def test_it_opens_at_the_students_step(self, changed) -> None:
        assert changed.run.number == 2

    def test_the_added_step_before_it_counts_as_finished(self, changed) -> None:
        assert "added" in changed.progress.store.progress_in(changed.run.lesson.ids).steps

    def test_a_step_that_the_student_has_skipped_stays_open(self, lessons, path) -> None:
        lessons.steps.go(1)
        path.write_text(HEAD + "# Added\n\nA text.\n\n" + CRASH + PREDICTION, encoding="utf-8")
        ids = reopen(lessons).lesson.ids
        assert lessons.progress.store.progress_in(ids).steps == {"added"}

    def test_the_panel_says_that_it_has_changed(self, changed) -> None:
        assert shown_notice(changed) == STEP_BEGINS_AGAIN

    def test_the_notice_ends_with_the_step(self, changed) -> None:
        changed.steps.back()
        assert not shown_notice(changed)

    def test_the_notice_appears_once(self, changed) -> None:
        assert (reopen(changed).number, shown_notice(changed)) == (2, "")

    def test_a_finished_step_stays_finished(self, lessons, path) -> None:
        crash_leader(lessons)
        changed = CRASH.replace("```{until}", "```{do}\nheal\n```\n\n```{until}", 1)
        path.write_text(HEAD + changed + PREDICTION, encoding="utf-8")
        run = reopen(lessons)
        assert (run.steps[0].is_done, run.number, shown_notice(lessons)) == (True, 1, PLACE_IS_GONE)

    def test_a_removed_step_gets_a_notice(self, in_step_2, path) -> None:
        path.write_text(HEAD + CRASH + "# Other\n\nA text.\n", encoding="utf-8")
        assert (reopen(in_step_2).number, shown_notice(in_step_2)) == (1, PLACE_IS_GONE)

    def test_a_step_that_replaces_a_finished_step_is_not_skipped(self, lessons, path) -> None:
        crash_leader(lessons)
        heir = f"# Heir {{#heir #{lessons.run.current.step.id}}}\n\nA text.\n\n"
        question = "```{predict} Really?\n- [x] Yes\n- [ ] No\n```\n"
        path.write_text(HEAD + heir + question + PREDICTION, encoding="utf-8")
        assert reopen(lessons).number == 0

    @pytest.mark.parametrize(("step", "notice"), [("removed", LINKED_STEP_IS_GONE), ("own", "")])
    def test_a_link_to_a_removed_step_gets_a_notice(self, lessons, path, step, notice) -> None:
        other = path.with_name("other.md")
        other.write_text(TEXT + "# Other {#own #removed}\n\nA text.\n", encoding="utf-8")
        lessons.resume(str(other), step)
        assert (lessons.run.number, shown_notice(lessons)) == (2, notice)


class TestRebuiltLesson:
    """The student's step is unchanged, but most of the steps around it are new."""

    @pytest.fixture
    def rebuilt(self, in_step_2, path) -> LessonController:
        in_step_2.close()
        added = "".join(f"\n# Added {number}\n\nA text.\n" for number in range(5))
        path.write_text(HEAD + CRASH + added + PREDICTION, encoding="utf-8")
        return in_step_2

    def test_it_opens_at_the_first_new_step_and_says_why(self, rebuilt, path) -> None:
        rebuilt.resume(str(path))
        assert (rebuilt.run.number, shown_notice(rebuilt)) == (1, LESSON_IS_REBUILT)

    def test_the_home_page_offers_the_same_step(self, rebuilt, path) -> None:
        assert Course(rebuilt.progress.store).next_step(str(path)).step == 1

    def test_the_notice_appears_once(self, rebuilt, path) -> None:
        rebuilt.resume(str(path))
        assert (reopen(rebuilt).number, shown_notice(rebuilt)) == (1, "")

    def test_a_link_to_the_students_step_finishes_no_new_step(self, rebuilt, path) -> None:
        rebuilt.resume(str(path), "who-will-lead")
        assert rebuilt.progress.store.progress_in(rebuilt.run.lesson.ids).steps == {"crash-it"}


class TestClosingScreen:
    def closing_words(self, lessons: LessonController) -> str:
        lessons.run.solve(lessons.run.current.step)
        lessons.active.update()
        while not lessons.is_closing:
            lessons.go_forward()
        return words(lessons.parent().findChild(LessonPanel))

    def test_it_names_a_skipped_step(self, lessons) -> None:
        lessons.steps.go(1)
        assert SKIPPED.format(steps="step 1") in self.closing_words(lessons)

    def test_it_calls_a_whole_lesson_finished(self, in_step_2) -> None:
        assert "You've finished" in self.closing_words(in_step_2)


def shown_notice(lessons: LessonController) -> str:
    label = lessons.parent().findChild(LessonPanel).notice
    return label.text() if label.isVisible() else ""


def test_a_link_to_an_unknown_step_says_so_and_keeps_the_place(in_step_2, path) -> None:
    in_step_2.follow_link(f"lesson:{path}#no-such-step")
    assert (in_step_2.run.number, "“no-such-step”" in shown_notice(in_step_2)) == (1, True)


def test_a_hunt_keeps_its_bug_and_hides_it(lessons, monkeypatch) -> None:
    monkeypatch.setattr(lessons.progress, "draw_number", lambda _: 1)
    lessons.resume("told-too-early")
    bug = lessons.run.lesson.hidden_variant
    monkeypatch.setattr(lessons.progress, "draw_number", lambda _: 0)
    assert bug in reopen(lessons).session.history.hidden_variants
    assert lessons.run.lesson.hidden_variant == bug


def test_an_answer_stays_and_counts_once(in_step_2) -> None:
    in_step_2.steps.answer(1)
    points = earned(in_step_2)
    (answer,) = reopen(in_step_2).current.answers.values()
    assert (answer.value, answer.is_own, earned(in_step_2)) == (1, True, points)
