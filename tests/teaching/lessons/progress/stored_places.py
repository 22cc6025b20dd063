"""Lists the lessons that students of all releases have left half done, and resumes them without a window."""

import zipfile
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.progress.carried_places import (
    LeftStep,
    find_place,
    first_step,
    left_step,
)
from raftviz.teaching.lessons.progress.resuming import resumed_run
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.course import shipped_lessons

FILES = Path(__file__).parents[3] / "data"
LESSONS = {found.name: found.lesson.ids for found in shipped_lessons()}


class StoredPlace(NamedTuple):
    """``release`` is a folder such as ``homework-11``. ``step`` is the index that the stored step has today."""

    release: str
    student: str
    lesson: str
    step: int | None

    def __str__(self) -> str:
        return f"{self.release}-{self.student}-{self.lesson}"


def stored_progress(release: str, folder: str | Path, student: str = "") -> ProgressStore:
    """Return a copy of a release's progress."""
    (path,) = [*(FILES / release).glob("progress*.zip")] or [FILES / release / "work.zip"]
    with zipfile.ZipFile(path) as archive:
        return ProgressStore(Path(archive.extract("progress.sqlite", folder)), student)


def _stored_places() -> Iterator[StoredPlace]:
    """Early releases stored only a lesson's finished steps, and no place."""
    releases = (folder.name for folder in FILES.glob("homework-*"))
    for release in sorted(releases, key=lambda name: (int(name.split("-")[1]), name)):
        with TemporaryDirectory() as folder, (store := stored_progress(release, folder)).reading():
            for student in store.students():
                store.student = student
                for name, ids in LESSONS.items():
                    if shown := [*store.shown_steps(ids).values()]:
                        yield StoredPlace(release, student, name, ids.step_index(shown[0]))
                    elif 0 < len(store.progress_in(ids).steps) < len(ids.steps):
                        yield StoredPlace(release, student, name, store.first_unfinished_step(ids))


PLACES = [*_stored_places()]
"""The oldest release comes first."""


class Resumed(NamedTuple):
    """``passed_over`` has the ids of the steps that count as finished because an update has inserted them."""

    lesson: Lesson
    step: int
    passed_over: set[str]
    left: LeftStep | None


def resumed(store: ProgressStore, name: str) -> Resumed:
    """Return where the current student continues a lesson."""
    text = LessonText.read(find_lesson(name))
    left = left_step(store, text)
    text = text.with_draw(lambda _: left.draw if left else 0)
    lesson, place = text.parse(), find_place(store, text)
    run = place and place.step in lesson.ids.steps and resumed_run(lesson, place)
    step = run.number if run else first_step(store, lesson, left)
    passed_over = {*(left.passed_over if left else ())} & {*lesson.ids.steps[:step]}
    return Resumed(lesson, step, passed_over, left)
