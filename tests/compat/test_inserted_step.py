"""A step that's inserted into a released lesson needs no archive: stored progress keeps its meaning."""

from pathlib import Path

import attrs
import pytest

from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.progress.carried_places import left_step
from raftviz.teaching.lessons.progress.course import course_item
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.compat.stored_editions import unpacked
from tests.compat.stored_meaning import resumed_work

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

STEP = b"\n# Inserted\n\nA text.\n\n```{predict} Is this new?\n- [x] Yes\n- [ ] No\n```\n"


@pytest.fixture
def path(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return unpacked(14, "work", tmp_path_factory) / "progress.sqlite"


@pytest.fixture
def released() -> LessonText:
    return LessonText.read(find_lesson("why-agree"))


@pytest.fixture(params=[1, -1], ids=["before the place", "after the place"])
def longer(released: LessonText, request: pytest.FixtureRequest) -> LessonText:
    head, *steps = released.data.split(b"\n# ")
    steps = [b"\n# " + step for step in steps]
    steps.insert(request.param, STEP)
    text = attrs.evolve(released, data=head + b"".join(steps))
    assert "inserted" in text.parse().ids.steps
    return text


def test_a_student_continues_at_the_same_step(path, released, longer):
    store = ProgressStore(path, "Ned")
    before, after = (
        text.parse().ids.steps[left_step(store, text).number] for text in (released, longer)
    )
    assert after == before


def test_the_work_in_that_step_stays(path, released, longer):
    store = ProgressStore(path, "Ned")
    before, after = resumed_work(store, released), resumed_work(store, longer)
    assert after["step"] == before["step"]
    assert after["answers"].items() >= before["answers"].items()


def test_finished_steps_stay_finished(path, released, longer):
    store = ProgressStore(path, "Ned")
    before, after = (store.progress_in(text.parse().ids).steps for text in (released, longer))
    assert after == before != set()


def test_a_finished_lesson_stays_finished(path, longer):
    assert course_item(ProgressStore(path, "Dan"), longer.parse().ids, "A title", 10).is_finished
