"""After an update, a student skips no question and no task that lay ahead in the edition that the student began."""

from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

from raftviz.compat.archived_lessons import archived_text, editions_since
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.progress.carried_places import following_step
from raftviz.teaching.lessons.progress.course import course_item
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.course import shipped_lessons
from tests.teaching.lessons.progress.skipped_work import skipped_work

TODAY = {found.name: found.lesson for found in shipped_lessons()}


@cache
def parsed(name: str, text: str) -> Lesson:
    return LessonText(Path(f"{name}.md"), text.encode()).parse()


def editions_of(lesson: Lesson) -> Iterator[Lesson]:
    for name in (lesson.name, *lesson.former_names):
        texts = {archived_text(edition, name) for edition in editions_since(1)}
        yield from (parsed(name, text) for text in sorted(texts) if text)


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize("name", TODAY)
class TestEachStepOfEachArchive:
    @pytest.mark.parametrize("is_done", [False, True])
    def test_a_place_skips_nothing(self, name: str, is_done: bool) -> None:
        lesson = TODAY[name]
        for former in editions_of(lesson):
            for at, step in enumerate(former.steps):
                if (left := lesson.ids.step_index(step.id)) is not None:
                    done = former.steps[: at + 1] if is_done else ()
                    following = following_step(lesson, former.ids.steps, step.id, done)
                    opened = left if following is None else following
                    assert not skipped_work(lesson, opened, former, at, done), step.id

    def test_finished_steps_without_a_place_skip_nothing(self, name: str) -> None:
        lesson = TODAY[name]
        for former in editions_of(lesson):
            store = ProgressStore()
            for at, step in enumerate(former.steps[:-1], 1):
                store.step_done(former.name, step.id)
                opened = store.first_unfinished_step(lesson.ids)
                assert {*lesson.ids.steps[:opened]} <= {*former.ids.steps[:at]}, step.id


@pytest.mark.parametrize(
    ("steps", "former_steps", "is_rebuilt"),
    [
        pytest.param("ABCD", {"a": "A", "b": "B", "c": "C", "d": "D"}, False, id="new ids"),
        pytest.param("aBD", {"b": "B", "c": "B", "d": "D"}, False, id="merged after the opening"),
        pytest.param("ABD", {"a": "A", "b": "B", "c": "B", "d": "D"}, True, id="another story"),
        pytest.param("DCBA", {"a": "A", "b": "B", "c": "C", "d": "D"}, True, id="another order"),
        pytest.param("aXYZ", {}, True, id="other steps"),
    ],
)
def test_which_changes_rebuild_a_lesson(steps, former_steps, is_rebuilt) -> None:
    ids = LessonIds("own", steps=tuple(steps), former_steps=former_steps)
    assert ids.is_rebuilt_from("abcd") == is_rebuilt


class TestFinishedStepThatWasRemoved:
    LESSON = LessonIds("own", steps=("first", "heir", "last"), former_steps={"removed": "heir"})

    @pytest.fixture
    def store(self) -> ProgressStore:
        store = ProgressStore()
        store.step_done("own", "first")
        store.step_done("own", "removed")
        return store

    def test_the_course_offers_its_heir(self, store: ProgressStore) -> None:
        assert course_item(store, self.LESSON, "A title", 10).step == 1

    def test_a_finished_lesson_stays_finished(self, store: ProgressStore) -> None:
        store.step_done("own", "last")
        assert course_item(store, self.LESSON, "A title", 10).is_finished
