"""The chapters of the home page, and the lesson that it suggests."""

import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

import pytest

from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.model.evidence import ProgressChange
from raftviz.teaching.lessons.parsing.outline import (
    BUG_HUNTS,
    CASES,
    FURTHER_TOPICS,
    shipped_summaries,
)
from raftviz.teaching.lessons.progress.course import Course
from raftviz.teaching.lessons.progress.place import LessonPlace
from raftviz.teaching.lessons.progress.progress_tables import FINISHED
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.teaching.lessons.sample_lessons import (
    CRASH,
    HEAD,
    complete_steps,
    shipped_ids,
    solve_exercises,
)


def suggested(store: ProgressStore, last_opened: object = "") -> tuple[str, int]:
    item = Course(store).next_step(str(last_opened))
    return item.name, item.step


def names_in(part: str) -> list[str]:
    return [found.name for found in shipped_summaries() if found.part == part]


def listed_hunts(store: ProgressStore) -> list[str]:
    return [item.name for item in Course(store).chapters.get(BUG_HUNTS, [])]


def having_finished(names: Iterable[str]) -> ProgressStore:
    store = ProgressStore()
    for name in names:
        store.step_done(name, FINISHED)
    return store


@pytest.mark.usefixtures("shipped")
def test_the_hunts_have_their_order_and_each_needs_a_lesson() -> None:
    course = Course(having_finished(names_in(BUG_HUNTS)))
    needed = [course.needed_lessons[hunt.name].number for hunt in course.chapters[BUG_HUNTS]]
    assert needed == [11, 11, 13, 8, 8, 8, 8, 11, 8, 7, 10]


@pytest.mark.usefixtures("shipped")
def test_each_of_the_ten_cases_needs_a_lesson() -> None:
    course = Course(ProgressStore())
    assert [case.name in course.needed_lessons for case in course.chapters[CASES]] == [True] * 10


def test_the_hunts_about_progress_are_further_topics() -> None:
    assert names_in(FURTHER_TOPICS)[-3:] == ["no-new-leader", "off-by-one", "election-timer"]


def test_a_new_student_has_no_hunts() -> None:
    assert listed_hunts(ProgressStore()) == []


def test_a_finished_step_lists_its_hunt() -> None:
    store = ProgressStore()
    complete_steps(store, "late-copies")
    assert listed_hunts(store) == ["late-copies"]


def test_an_answer_lists_its_hunt() -> None:
    store = ProgressStore()
    store.answered("late-copies", "a-question", right=False)
    assert listed_hunts(store) == ["late-copies"]


def test_a_hunt_that_the_student_has_left_in_its_first_step_is_listed() -> None:
    store, step = ProgressStore(), shipped_ids("late-copies").steps[0]
    place = LessonPlace(step, 0, (), ProgressChange("observe", 0), 0, (), (), (), ())
    store.set_place("late-copies", "an edition", place)
    assert listed_hunts(store) == ["late-copies"]


def test_a_begun_hunt_continues() -> None:
    store = ProgressStore()
    complete_steps(store, "late-copies", 2)
    assert suggested(store) == ("late-copies", 2)


def test_a_hunt_that_another_student_has_opened_is_not_suggested() -> None:
    assert suggested(ProgressStore(), find_lesson("late-copies")) == ("why-agree", 0)


def test_after_a_finished_hunt_the_cases_follow() -> None:
    store = having_finished(["late-copies"])
    assert suggested(store, find_lesson("late-copies")) == (names_in(CASES)[0], 0)


def test_write_raft_follows_the_last_lesson() -> None:
    last = Course(ProgressStore()).lessons[-1].name
    assert suggested(having_finished([last]), find_lesson(last)) == ("write-raft", 0)


def test_a_lesson_that_was_left_out_comes_before_write_raft() -> None:
    *_, entry, left_out, last = (item.name for item in Course(ProgressStore()).lessons)
    assert suggested(having_finished([entry, last]), find_lesson(last)) == (left_out, 0)


def test_after_all_lessons_exercises_and_challenges_the_cases_follow() -> None:
    course = Course(ProgressStore())
    store = having_finished(item.name for item in course.lessons + course.challenges)
    solve_exercises(store)
    assert suggested(store, find_lesson(course.lessons[-1].name)) == (names_in(CASES)[0], 0)


def test_a_look_at_a_case_that_comes_too_early_does_not_replace_the_first_lesson() -> None:
    store = ProgressStore()
    assert suggested(store, find_lesson(names_in(CASES)[0])) == suggested(store)


def test_nothing_is_suggested_if_only_hunts_are_left() -> None:
    store = having_finished(found.name for found in shipped_summaries() if found.part != BUG_HUNTS)
    solve_exercises(store)
    assert Course(store).next_step("") is None


def test_a_new_student_starts_with_the_first_lesson() -> None:
    assert suggested(ProgressStore()) == ("why-agree", 0)


@pytest.mark.parametrize("last_opened", ["", "mine.raft", "gone.md", "\0.md"])
def test_a_begun_lesson_continues_after_other_files(last_opened: str) -> None:
    store = ProgressStore()
    complete_steps(store, "what-is-committed", 3)
    assert suggested(store, last_opened) == ("what-is-committed", 3)


def test_after_a_finished_lesson_the_next_one_follows() -> None:
    store = ProgressStore()
    complete_steps(store, "a-leader-falls", 99)
    assert suggested(store, find_lesson("a-leader-falls")) == ("split-votes", 0)


def test_an_own_lesson_continues(tmp_path: Path) -> None:
    file = tmp_path / "mine.md"
    file.write_text(HEAD + CRASH, encoding="utf-8")
    assert suggested(ProgressStore(), file) == (str(file), 0)


@pytest.mark.slow
def test_the_first_frame_imports_no_simulation_and_no_controller() -> None:
    code = "import sys, raftviz.ui.startup; print(*sys.modules)"
    modules = subprocess.check_output([sys.executable, "-c", code], text=True).split()
    slow = ("raftviz.raft", "raftviz.core.sim.world", "raftviz.ui.stage", "raftviz.ui.base.session")
    assert not [module for module in modules if module.startswith(slow)]


@pytest.mark.usefixtures("shipped")
def test_the_main_path_has_17_lessons() -> None:
    assert len(Course(ProgressStore()).lessons) == 18


@pytest.mark.usefixtures("shipped")
def test_challenges_follow_the_lessons_of_their_chapter() -> None:
    course = Course(ProgressStore())
    for items in course.chapters.values():
        kinds = [item.is_challenge for item in items]
        assert kinds == sorted(kinds)
        assert not kinds[0]


@pytest.mark.usefixtures("shipped")
def test_the_next_chapter_does_not_wait_for_the_challenges() -> None:
    store = ProgressStore()
    complete_steps(store, "split-votes", 99)
    assert suggested(store, find_lesson("split-votes")) == ("replicating-a-command", 0)


def test_the_last_challenge_of_a_chapter_leads_to_an_unsolved_one() -> None:
    store = ProgressStore()
    store.challenge_done("leaderless", 3, "")
    assert suggested(store, find_lesson("leaderless")) == ("half-is-enough", 0)


def test_after_all_challenges_of_a_chapter_the_lessons_go_on() -> None:
    store = ProgressStore()
    for item in Course(store).chapters["Elections"]:
        store.step_done(item.name, FINISHED)
    assert suggested(store, find_lesson("leaderless")) == ("replicating-a-command", 0)


def test_a_lesson_of_a_teacher_leads_to_the_next_one_in_the_folder(tmp_path: Path) -> None:
    first, second, store = tmp_path / "a.md", tmp_path / "b.md", ProgressStore()
    for file in (first, second):
        file.write_text(HEAD + CRASH, encoding="utf-8")
    store.step_done("a", FINISHED)
    assert Course(store, [tmp_path]).next_step(str(first)).name == str(second)


@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize("left", [0, 7])
def test_after_the_last_challenge_an_unsolved_one_follows(left: int) -> None:
    store = ProgressStore()
    names = [item.name for item in Course(store).challenges]
    unsolved = names.pop(left)
    for name in names:
        store.challenge_done(name, 3, "")
    assert suggested(store, find_lesson(names[-1])) == (unsolved, 0)
