"""The window continues a stored lesson at the right step, and stores it as finished in the end.

``tests/teaching/lessons/progress/test_stored_places.py`` checks every place. Here, one stands for all at its step.
"""

from collections.abc import Iterator

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.model.parts import steps_text
from raftviz.teaching.lessons.progress.course import course_item
from raftviz.ui.teaching.lessons.control.controller import UNTRIED_FIX, LessonController
from tests.teaching.lessons.progress.stored_places import LESSONS, PLACES, resumed, stored_progress

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

LATEST = [*{(place.lesson, place.step): place for place in PLACES}.values()]
"""For each step, the place that is most likely to keep its moves."""
OLDEST = [*{place.lesson: place for place in reversed(PLACES)}.values()]
"""For each lesson, the place after which it has changed most."""


def with_places(places: list) -> pytest.MarkDecorator:
    cases = [
        pytest.param(place, marks=() if place.lesson == "why-agree" else pytest.mark.long)
        for place in places
    ]
    return pytest.mark.parametrize("place", cases, ids=str)


def do_step(lessons: LessonController) -> None:
    """Do an open step as its solution does, but as the student's own work."""
    run = lessons.run
    if not run.current.is_done:
        run.reset(is_exact=True)
        scripted = len(run.blocks.lesson_events)
        for _ in run._solver.solving(run.current.step, 0, {}):
            if run.lesson.is_challenge:  # A challenge counts only the student's actions.
                del run.blocks.lesson_events[scripted:], run.blocks.solution_events[:]
    lessons.active.update()


def do_offered_fixes(lessons: LessonController) -> None:
    """Go back to each "Fix it" that the notice offers, do it, and return to the place."""
    run, notice = lessons.run, lessons.active.notice
    place = run.number
    for number, step in enumerate(run.lesson.steps[:place]):
        if (
            UNTRIED_FIX.format(step=steps_text(run.lesson.parts, [number]), title=step.title)
            in notice
        ):
            lessons.steps.go(number)
            do_step(lessons)
            lessons.steps.go(place)


def play_to_end(lessons: LessonController) -> None:
    run = lessons.run
    for _ in run.lesson.steps:
        do_step(lessons)
        if run.is_finished:
            lessons.go_forward()
            return
        lessons.steps.next()
    raise AssertionError(f"step {run.number + 1} does not end")


@pytest.fixture
def lessons(shared_window, monkeypatch) -> Iterator[LessonController]:
    window = shared_window.open(Session.of_settings(Settings())).window
    monkeypatch.setattr(window.students, "is_chosen", True)
    yield window.lessons
    window.lessons.close()


def resume(lessons: LessonController, place, folder) -> None:
    store = lessons.progress.store = stored_progress(place.release, folder, place.student)
    expected = resumed(store, place.lesson).step
    assert lessons.resume(place.lesson)
    assert lessons.run.number == expected
    do_offered_fixes(lessons)


@with_places(LATEST)
def test_the_resumed_step_can_be_done_and_leaves_no_gap(lessons, tmp_path, place) -> None:
    resume(lessons, place, tmp_path)
    do_step(lessons)
    ids, store = LESSONS[place.lesson], lessons.progress.store
    for later in ids.steps[lessons.run.number + 1 :]:
        store.step_done(place.lesson, later)
    assert store.progress_in(ids).steps == {*ids.steps}


@with_places(OLDEST)
def test_the_course_shows_a_lesson_as_finished_at_its_end(lessons, tmp_path, place) -> None:
    resume(lessons, place, tmp_path)
    play_to_end(lessons)
    item = course_item(lessons.progress.store, LESSONS[place.lesson], "A title", 10)
    assert item.state.startswith(("Finished", "Your best"))
