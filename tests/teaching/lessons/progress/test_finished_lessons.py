"""A finished lesson stays finished, also if an earlier release has stored no mark for it."""

import sqlite3
from collections.abc import Iterable
from contextlib import closing
from pathlib import Path

import attrs
import pytest

from raftviz.compat.archived_lessons import archived_text
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.parsing.outline import lesson_summary
from raftviz.teaching.lessons.progress.course import course_item
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.course import shipped_lessons
from tests.teaching.lessons.sample_lessons import make_version_4

pytestmark = pytest.mark.usefixtures("shipped")

TODAY = {found.name: found.lesson.ids for found in shipped_lessons()}

WHY_AGREE = (
    "three-servers-one-table",
    "does-anybody-notice",
    "back-again",
    "two-at-the-same-time",
    "one-list-one-order",
    "how-many-may-fail",
    "what-you-have-seen",
)
"""The steps of the first lesson in the release 49356ddc, which stored no marks."""

READS = (
    "do-you-remember",
    "a-stale-read",
    "what-clients-expect",
    "readindex",
    "leases",
    "can-a-lease-fail",
    "clocks-that-drift",
    "summary",
)
"""The steps of a lesson of the same release that has been split."""

each_edition = pytest.mark.parametrize(
    ("edition", "version"),
    [("first", 5), ("second", 9), ("third", 11), ("fourth", 11), ("fifth", 11)],
)


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "progress.sqlite"


def earlier_store(path: Path, done: dict[str, Iterable[str]], version: int = 4) -> ProgressStore:
    """Return the progress in a file of this version, in which Ada has these steps, but no marks."""
    ProgressStore(path).add_student("Ada")
    if version == 4:
        make_version_4(path)
    with closing(sqlite3.connect(path)) as base, base:
        rows = ((name, step) for name, steps in done.items() for step in steps)
        base.executemany("INSERT INTO step VALUES ('Ada', ?, ?)", rows)
        if version == 5:
            for column in ("chosen", "right", "forfeit"):
                base.execute(f"ALTER TABLE attempt DROP COLUMN {column}")
        base.execute(f"PRAGMA user_version = {version}")
    return ProgressStore(path, "Ada")


def archived_steps(edition: str) -> dict[str, tuple[str, ...]]:
    texts = {name: archived_text(edition, name) for name in TODAY}
    return {
        name: lesson_summary(Path(name), text).ids.steps for name, text in texts.items() if text
    }


def is_finished(store: ProgressStore, lesson: LessonIds) -> bool:
    return course_item(store, lesson, "A title", 10).is_finished


def with_another_step(lesson: LessonIds) -> LessonIds:
    return attrs.evolve(lesson, steps=(*lesson.steps, "a-later-step"))


class TestLessonOfAnEarlyRelease:
    def test_the_course_shows_it_as_finished(self, path: Path) -> None:
        assert is_finished(earlier_store(path, {"why-agree": WHY_AGREE}), TODAY["why-agree"])

    def test_the_export_has_all_its_steps(self, path: Path) -> None:
        lesson = TODAY["why-agree"]
        table = earlier_store(path, {"why-agree": WHY_AGREE}).as_csv([lesson])
        assert table.splitlines()[1:] == [f"Ada,why-agree,{len(lesson.steps)},0,0,"]

    def test_reading_leaves_the_file_unchanged(self, path: Path) -> None:
        store = earlier_store(path, {"why-agree": WHY_AGREE})
        before = path.read_bytes()
        store.as_csv(TODAY.values())
        assert path.read_bytes() == before

    def test_it_stays_finished_after_other_work(self, path: Path) -> None:
        earlier_store(path, {"why-agree": WHY_AGREE}).step_done("another", "step")
        assert is_finished(ProgressStore(path, "Ada"), TODAY["why-agree"])

    def test_it_is_finished_in_a_file_that_a_later_release_has_converted(self, path: Path) -> None:
        assert is_finished(earlier_store(path, {"why-agree": WHY_AGREE}, 11), TODAY["why-agree"])

    def test_it_is_not_finished_for_another_student(self, path: Path) -> None:
        earlier_store(path, {"why-agree": WHY_AGREE})
        assert not is_finished(ProgressStore(path, "Ben"), TODAY["why-agree"])

    def test_it_can_be_reset(self, path: Path) -> None:
        store = earlier_store(path, {"why-agree": WHY_AGREE})
        store.forget(TODAY["why-agree"])
        assert not store.progress_in(TODAY["why-agree"]).steps

    def test_both_parts_of_a_split_lesson_are_finished(self, path: Path) -> None:
        store = earlier_store(path, {"reads": READS})
        finished = {name for name, lesson in TODAY.items() if is_finished(store, lesson)}
        assert finished == {"reads-with-read-index", "reads-with-leases"}


@pytest.mark.slow
@each_edition
def test_a_finished_lesson_can_gain_a_step(path: Path, edition: str, version: int) -> None:
    done = archived_steps(edition)
    store = earlier_store(path, done, version)
    assert [name for name in done if not is_finished(store, with_another_step(TODAY[name]))] == []


@pytest.mark.slow
@each_edition
def test_a_lesson_without_its_last_step_gets_no_mark(
    path: Path, edition: str, version: int
) -> None:
    done = {
        name: steps[:-1]
        for name, steps in archived_steps(edition).items()
        # In some lessons, an earlier step leads to today's last one.
        if len(TODAY[name].steps) - 1 not in map(TODAY[name].step_index, steps[:-1])
    }
    assert "why-agree" in done
    store = earlier_store(path, done, version)
    assert [name for name in done if is_finished(store, with_another_step(TODAY[name]))] == []


def test_the_steps_of_an_edition_do_not_finish_a_later_one_with_more_steps(path: Path) -> None:
    lesson = with_another_step(TODAY["why-raft-is-safe"])
    done = {lesson.name: archived_steps("second")[lesson.name]}
    assert not is_finished(earlier_store(path, done, 11), lesson)


def test_a_new_student_must_do_a_step_that_a_lesson_has_gained() -> None:
    store, lesson = ProgressStore(), with_another_step(TODAY["off-by-one"])
    for step in lesson.steps[:-1]:
        store.step_done(lesson.name, step)
        store.settle(lesson)
    assert not is_finished(store, lesson)


class TestLessonThatWasContinuedInALaterRelease:
    """The release 0ecc9d418 added steps to lesson 1, and did not store them for a student who was past them."""

    LESSON = TODAY["why-agree"]

    @pytest.fixture
    def seen(self) -> list[str]:
        former = {*map(self.LESSON.step_index, archived_steps("eleventh")["why-agree"])}
        stored = archived_steps("fifteenth")["why-agree"]
        return [step for step in stored if self.LESSON.step_index(step) in former]

    def test_it_is_finished(self, path: Path, seen: list[str]) -> None:
        assert is_finished(earlier_store(path, {"why-agree": seen}, 13), self.LESSON)

    @pytest.mark.parametrize("skipped", [0, 3, -1])
    def test_a_skipped_step_keeps_it_open(self, path: Path, seen: list[str], skipped: int) -> None:
        del seen[skipped]
        assert not is_finished(earlier_store(path, {"why-agree": seen}, 13), self.LESSON)

    def test_it_can_gain_a_step(self, path: Path, seen: list[str]) -> None:
        store = earlier_store(path, {"why-agree": seen}, 13)
        assert is_finished(store, with_another_step(self.LESSON))

    def test_it_can_be_finished_after_the_conversion(self, path: Path, seen: list[str]) -> None:
        store = earlier_store(path, {"why-agree": seen[:-1]}, 13)
        store.step_done("why-agree", seen[-1])
        assert is_finished(store, self.LESSON)

    def test_after_a_reset_all_steps_are_needed(self, path: Path, seen: list[str]) -> None:
        store = earlier_store(path, {"why-agree": seen}, 13)
        store.forget(self.LESSON)
        for step in seen:
            store.step_done("why-agree", step)
        assert not is_finished(store, self.LESSON)
