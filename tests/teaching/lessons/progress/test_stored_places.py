"""A student who has left a lesson in any release can finish it, and skips no work."""

from pathlib import Path

import pytest

from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.parsing.editions import archived_edition
from tests.teaching.lessons.progress.skipped_work import skipped_work
from tests.teaching.lessons.progress.stored_places import PLACES, Resumed, resumed, stored_progress

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]


def assert_skips_no_work(store, opened: Resumed) -> None:
    today, name = opened.lesson, store.name_of_places(opened.lesson.ids)
    edition, place = next(iter(store.places(name).items()), ("", None))
    rows = store.file.execute("SELECT id FROM step WHERE student = ?", store.student)
    finished = {id_ for (id_,) in rows}
    if place is None:
        assert finished >= {*today.ids.steps[: opened.step]}
        return
    data = place.text.encode() or archived_edition(name, edition)
    former = LessonText(Path(f"{name}.md"), data, place.draw).parse()
    done = [step for step in former.steps if step.id in finished]
    assert not skipped_work(today, opened.step, former, former.ids.steps.index(place.step), done)


def assert_rest_finishes_it(store, opened: Resumed) -> None:
    """The window also offers each earlier “Fix it” that isn't done."""
    lesson = opened.lesson
    for number, step in enumerate(lesson.steps):
        if number >= opened.step or step.fix or step.id in opened.passed_over:
            store.step_done(lesson.name, step.id)
    assert store.progress_in(lesson.ids).steps == {*lesson.ids.steps}


@pytest.mark.parametrize(
    "place",
    [pytest.param(it, marks=() if it.lesson == "why-agree" else pytest.mark.long) for it in PLACES],
    ids=str,
)
def test_the_steps_ahead_have_all_open_work_and_finish_the_lesson(tmp_path, place) -> None:
    store = stored_progress(place.release, tmp_path, place.student)
    opened = resumed(store, place.lesson)
    if opened.left and opened.left.number is not None:
        assert opened.step in (opened.left.number, opened.left.following)
    assert_skips_no_work(store, opened)
    assert_rest_finishes_it(store, opened)


def test_each_release_with_places_is_tested() -> None:
    assert {f"homework-{number}" for number in range(2, 17)} <= {it.release for it in PLACES}
