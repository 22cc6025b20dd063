"""A lesson that a student has left in any release is finished when the student plays it to its end."""

import zipfile
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.parts import steps_text
from raftviz.teaching.lessons.parsing.editions import archived_edition
from raftviz.teaching.lessons.progress.course import course_item
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.teaching.lessons.control.controller import UNTRIED_FIX, LessonController
from tests.course import shipped_lessons
from tests.teaching.lessons.progress.skipped_work import skipped_work

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parents[4] / "data"
LESSONS = {found.name: found.lesson.ids for found in shipped_lessons()}


def stored_progress(release: str, folder: str | Path, student: str = "") -> ProgressStore:
    """Return a copy of the progress in a folder such as ``homework-11``."""
    (path,) = [*(FILES / release).glob("progress*.zip")] or [FILES / release / "work.zip"]
    with zipfile.ZipFile(path) as archive:
        return ProgressStore(Path(archive.extract("progress.sqlite", folder)), student)


def stored_places() -> Iterator:
    """Yield each half-done lesson. Early releases stored only its finished steps, and no place."""
    for release in sorted(folder.name for folder in FILES.glob("homework-*")):
        with TemporaryDirectory() as folder, (store := stored_progress(release, folder)).reading():
            for student in store.students():
                store.student = student
                for name, ids in LESSONS.items():
                    done = len(store.progress_in(ids).steps)
                    if store.shown_steps(ids) or 0 < done < len(ids.steps):
                        marks = () if name == "why-agree" else pytest.mark.long
                        yield pytest.param(release, student, name, marks=marks)


PLACES = [*stored_places()]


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


@pytest.mark.parametrize(("release", "student", "lesson"), PLACES)
def test_the_course_shows_it_as_finished(lessons, tmp_path, release, student, lesson) -> None:
    store = lessons.progress.store = stored_progress(release, tmp_path, student)
    assert lessons.resume(lesson)
    do_offered_fixes(lessons)
    play_to_end(lessons)
    assert course_item(store, LESSONS[lesson], "A title", 10).state.startswith(
        ("Finished", "Your best")
    )


@pytest.mark.parametrize(("release", "student", "lesson"), PLACES)
def test_it_skips_no_work_that_lay_ahead(lessons, tmp_path, release, student, lesson) -> None:
    store = lessons.progress.store = stored_progress(release, tmp_path, student)
    name = store.name_of_places(LESSONS[lesson])
    edition, place = next(iter(store.places(name).items()), ("", None))
    rows = store.file.execute("SELECT id FROM step WHERE student = ?", student)
    finished = {id_ for (id_,) in rows}
    assert lessons.resume(lesson)
    today, opened = lessons.run.lesson, lessons.run.number
    if place is None:
        assert finished >= {*today.ids.steps[:opened]}
        return
    data = place.text.encode() or archived_edition(name, edition)
    former = LessonText(Path(f"{name}.md"), data, place.draw).parse()
    done = [step for step in former.steps if step.id in finished]
    assert not skipped_work(today, opened, former, former.ids.steps.index(place.step), done)


def test_each_release_with_places_is_tested() -> None:
    assert {f"homework-{number}" for number in range(2, 13)} <= {row.values[0] for row in PLACES}
