"""The chapters of the course, the student's progress in them, and the lesson to do next.

The first frame shows these data, so this module reads only the outlines of the lessons.
"""

from collections.abc import Callable
from contextlib import suppress
from math import ceil
from pathlib import Path
from typing import NamedTuple

from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.editions import edition_of
from raftviz.teaching.lessons.final_test import numbers as tests
from raftviz.teaching.lessons.parsing.outline import (
    LessonIds,
    LessonSummary,
    lesson_numbers,
    lesson_summary,
    shipped_summaries,
)
from raftviz.teaching.lessons.progress.student_progress import ProgressStore

TOPICS = {
    "Elections": "Terms, votes, timeouts",
    "The log": "Replication, partitions, repair",
    "Safety": "Commits, disks, the proof",
    "Raft in real systems": "Clients, reads, snapshots",
    "Find the bug": "Typical mistakes in code",
    "Think further": "Histories, leases, luck",
}
"""The topics of the chapters, by the setting ``part`` of their lessons."""


class CourseItem(NamedTuple):
    """A lesson or a test with the student's progress. ``name`` opens it.

    ``done`` counts the finished steps, and ``step`` is the index of the step at which the lesson resumes.
    """

    name: str
    title: str
    minutes: int
    ids: LessonIds
    done: int
    step: int
    best: int

    @property
    def is_finished(self) -> bool:
        """Whether the student has finished all steps, or solved the challenge."""
        return self.done >= len(self.ids.steps) or self.best > 0

    @property
    def state(self) -> str:
        """The progress in words, such as “Step 4 of 10 · about 7 minutes left”."""
        steps = len(self.ids.steps)
        if self.is_finished:
            return f"Your best: {counted(self.best, 'action')}" if self.best else "Finished"
        minutes = counted(ceil(self.minutes * (steps - self.step) / steps), "minute")
        if self.done:
            return f"Step {self.step + 1} of {steps} · about {minutes} left"
        return f"About {minutes}"


def course_item(
    store: ProgressStore,
    ids: LessonIds,
    title: str,
    minutes: int,
    name: str = "",
    data: Callable[[], bytes] = bytes,
) -> CourseItem:
    """Return a lesson with the progress of the current student. ``data`` returns the lesson's file."""
    progress = store.standing(ids)
    step = next((at for at, id_ in enumerate(ids.steps) if id_ not in progress.steps), 0)
    # A run of another edition cannot continue.
    if shown := store.shown_steps(ids):
        with suppress(KeyError, ValueError, OSError, ScriptError):
            step = ids.steps.index(shown[edition_of(data())])
    done = len(progress.steps)
    return CourseItem(name or ids.name, title, minutes, ids, done, step, progress.best)


def final_test_item(store: ProgressStore, number: int) -> CourseItem:
    """Return the final test with this number."""
    return course_item(store, tests.ids_of_test(number), tests.title_of_test(number), tests.MINUTES)


class Course:
    """The lessons that come with raftviz, with the progress of the current student."""

    def __init__(self, store: ProgressStore) -> None:
        self._store = store
        self.chapters: dict[str, list[CourseItem]] = {}
        self._by_file: dict[str, CourseItem] = {}
        self.lessons: list[CourseItem] = []
        """The numbered lessons. All others are optional."""
        self.challenges: list[CourseItem] = []
        numbers = lesson_numbers()
        for summary in shipped_summaries():
            number = numbers.get(summary.name)
            title = f"{number} · {summary.title}" if number else summary.title
            item = course_item(
                store, summary.ids, title, summary.minutes, data=summary.path.read_bytes
            )
            self.chapters.setdefault(summary.part, []).append(item)
            self._by_file[summary.path.name] = item
            if number:
                self.lessons.append(item)
            elif summary.is_challenge:
                self.challenges.append(item)

    def suggestion(self, last_opened: str) -> CourseItem:
        """Return the lesson for the main button: the last one if it is unfinished, or else the next one.

        If the student has opened something else since, prefer a lesson that the student has begun.
        """
        items, last = [*self._by_file.values()], self._item_of(last_opened)
        if last is None:
            first = [item for item in items if item.done]
        else:
            later = items[items.index(last) :] if last in items else []
            is_in_course = last in self.lessons or last in self.challenges
            first = [last, *(item for item in later if item in self.lessons or not is_in_course)]
        wanted = *first, *self.lessons, *items
        return next((item for item in wanted if not item.is_finished), items[0])

    def _item_of(self, file: str) -> CourseItem | None:
        """Return the lesson or the test that the setting ``last_opened`` names, or None."""
        path = Path(file)
        if own := _own_lesson(path) if path.name not in self._by_file else None:
            return course_item(
                self._store, own.ids, own.title, own.minutes, name=file, data=path.read_bytes
            )
        # Settings of earlier releases name a test by a path that does not exist.
        if number := tests.number_of_test(path.stem):
            return final_test_item(self._store, number)
        return self._by_file.get(path.name)


def _own_lesson(path: Path) -> LessonSummary | None:
    """Return the outline of the lesson in a file. If the file is no valid lesson, return None."""
    if path.suffix != ".md":
        return None
    from raftviz.files.document_kind import DocumentKind, kind_of_file  # noqa: PLC0415 - rarely needed

    try:
        if path.is_file() and kind_of_file(path) is DocumentKind.LESSON:
            return lesson_summary(path, path.read_text(encoding="utf-8-sig"))
    except (OSError, ValueError, ScriptError):
        pass  # The file stays among the recent files. Opening it reports the error.
    return None
