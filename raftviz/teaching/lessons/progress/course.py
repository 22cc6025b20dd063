"""The chapters of the course, the student's progress in them, and the next step.

The first frame shows these data, so this module reads only the outlines of the lessons.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import chain, dropwhile
from math import ceil, inf
from pathlib import Path
from typing import NamedTuple

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.system.text_file import MAX_SIZE, decode_text, read_start
from raftviz.teaching.lessons.model.final_test_numbers import (
    MINUTES,
    ids_of_test,
    number_of_test,
    title_of_test,
)
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.model.parts import part_number, part_with, parts_from
from raftviz.teaching.lessons.parsing.editions import archived_edition, edition_of
from raftviz.teaching.lessons.parsing.outline import (
    BUG_HUNTS,
    CASES,
    FURTHER_TOPICS,
    LessonSummary,
    lesson_numbers,
    lesson_summary,
    main_path,
    name_of,
    shipped_files,
    shipped_summaries,
    shipped_summary,
)
from raftviz.teaching.lessons.progress.student_progress import LessonProgress, ProgressStore
from raftviz.teaching.write_raft.chapter import CHAPTER_NAME, CHAPTER_TITLE, SHORT_TITLES
from raftviz.teaching.write_raft.solved import solved_exercises


class CourseItem(NamedTuple):
    """A lesson or a test with the student's progress. ``name`` opens it.

    ``step`` is the index of the step at which the lesson resumes. Only the lessons of the course have a ``number``.
    If such a lesson is optional, ``best_after`` is the number of an unfinished lesson that should come first.
    """

    name: str
    title: str
    minutes: int
    ids: LessonIds
    progress: LessonProgress
    step: int
    number: int = 0
    is_challenge: bool = False
    counts_moves: bool = False
    is_optional: bool = False
    best_after: int = 0
    part_starts: tuple[int, ...] = ()

    @property
    def numbered_title(self) -> str:
        """The title after the number, if the lesson has one."""
        return f"{self.number} · {self.title}" if self.number else self.title

    @property
    def done(self) -> int:
        """The number of finished steps."""
        return len(self.progress.steps)

    @property
    def is_finished(self) -> bool:
        """Whether the student has finished all steps, or solved the challenge."""
        return self.done >= len(self.ids.steps) or self.progress.best > 0

    @property
    def has_reached_end(self) -> bool:
        """Whether the student has finished the last step, even after skipping others."""
        return self.is_finished or self.ids.steps[-1] in self.progress.steps

    def _place(self, separator: str) -> str:
        """Return where the lesson resumes, such as “step 4 of 10” or “part 2, step 1 of 6”."""
        parts = parts_from(self.part_starts, len(self.ids.steps))
        part = part_with(parts, self.step)
        step = f"step {self.step - part.start + 1} of {len(part)}"
        return (
            f"part {part_number(parts, self.step)}{separator}{step}" if self.part_starts else step
        )

    def _with_parts(self, length: str, separator: str) -> str:
        """Put the number of parts before a length, if the lesson has several."""
        return (
            f"{len(self.part_starts) + 1} parts{separator}{length}" if self.part_starts else length
        )

    @property
    def result(self) -> str:
        """The progress in a few characters, such as “finished” or “6 moves”."""
        progress = self.progress
        if progress.best:
            return counted(progress.best, "move" if self.counts_moves else "action")
        if self.is_challenge:
            return ""
        if self.is_finished:
            return "finished"
        if self.done:
            return self._place(",\n")
        if self.best_after:
            return f"optional; do\nlesson {self.best_after} first"
        return "optional" if self.is_optional else self._with_parts(f"{self.minutes} min", ",\n")

    @property
    def state(self) -> str:
        """The progress in words, such as “Step 4 of 10 · about 7 minutes left”."""
        steps = len(self.ids.steps)
        if self.progress.best:
            return f"Your best: {self.result}"
        if self.is_finished:
            right, asked = self.progress.correct_answers, self.progress.answered_questions
            return f"Finished · {right} of {asked} right on the first try" if right else "Finished"
        minutes = counted(ceil(self.minutes * (steps - self.step) / steps), "minute")
        if self.done:
            return f"{self._place(', ').capitalize()} · about {minutes} left"
        if self.best_after:
            return f"Optional; do lesson {self.best_after} first · about {minutes}"
        length = self._with_parts(f"about {minutes}", " · ")
        return f"Optional · {length}" if self.is_optional else length.capitalize()

    @property
    def is_begun(self) -> bool:
        """Whether the student is in the middle of the lesson."""
        return bool(self.done or self.step) and not self.is_finished


class LastChapter(CourseItem):
    """*Write Raft* as a step of the course. Its steps are the exercises, by the names of their rules."""

    @property
    def state(self) -> str:
        """The progress in words, such as “2 of 15 exercises solved”."""
        return f"{self.done} of {counted(len(self.ids.steps), 'exercise')} solved"


def course_item(
    store: ProgressStore,
    ids: LessonIds,
    title: str,
    minutes: int,
    name: str = "",
    data: Callable[[], bytes] = bytes,
) -> CourseItem:
    """Return a lesson with the progress of the current student. ``data`` returns the lesson's file."""
    progress = store.progress_in(ids)
    if ids.guesses:
        answers = store.counted_answers(ids)
        right, asked = sum(answers.values()), len(answers)
        progress = attrs.evolve(progress, correct_answers=right, answered_questions=asked)
    step = store.first_unfinished_step(ids) if progress.steps else 0
    if shown := store.shown_steps(ids):
        with suppress(ValueError, OSError, ScriptError):
            own = shown.get(edition_of(data()))
            left = ids.step_index(own or next(iter(shown.values())))
            if left is not None and (own or not _is_rebuilt(store, ids)):
                step = left
    return CourseItem(name or ids.name, title, minutes, ids, progress, step)


def _is_rebuilt(store: ProgressStore, ids: LessonIds) -> bool:
    """Return whether a lesson has been rebuilt since the student last left it."""
    for edition, place in store.places(store.name_of_places(ids)).items():
        if text := place.text or archived_edition(ids.name, edition).decode():
            return ids.is_rebuilt_from(lesson_summary(Path(ids.name), text).ids.steps)
    return False


def knows_timers(store: ProgressStore) -> bool:
    """Return whether the current student has finished lesson 3, which explains election timers."""
    files = (path for path in shipped_files() if name_of(path) == "a-leader-falls")
    lessons = (shipped_summary(path).ids for path in files)
    return any(len(store.progress_in(ids).steps) == len(ids.steps) for ids in lessons)


def final_test_item(store: ProgressStore, number: int) -> CourseItem:
    """Return the final test with this number."""
    return course_item(store, ids_of_test(number), title_of_test(number), MINUTES)


def unlisted_hunts(store: ProgressStore, summaries: Iterable[LessonSummary]) -> set[str]:
    """Return the names of the hunts that the student has not begun. They open only by name."""
    return {
        hunt.name
        for hunt in summaries
        if hunt.part == BUG_HUNTS
        and store.progress_in(hunt.ids) == LessonProgress()
        and not store.shown_steps(hunt.ids)
    }


class Course:
    """The lessons that come with raftviz, with the progress of the current student.

    The lessons in a teacher's ``folders`` belong to no chapter, but they can be the next step.
    The course has only those hunts that the student has begun.
    """

    def __init__(self, store: ProgressStore, folders: Sequence[Path] = ()) -> None:
        self._store, self._folders = store, folders
        summaries = shipped_summaries()
        self._unlisted = unlisted_hunts(store, summaries)
        self._shipped = [found for found in summaries if found.name not in self._unlisted]
        self._numbers = lesson_numbers(self._shipped)
        self._main = main_path(self._shipped)
        self.lessons = [self._item(found) for found in self._shipped if found.name in self._main]
        """The numbered lessons that are not optional."""

    @property
    def numbered_lessons(self) -> list[CourseItem]:
        """All lessons with a number, including the optional ones."""
        return [self._item(found) for found in self._shipped if found.name in self._numbers]

    @property
    def challenges(self) -> list[CourseItem]:
        """The challenges of all chapters."""
        return [self._item(found) for found in self._shipped if found.is_challenge]

    @property
    def last_chapter(self) -> LastChapter:
        """*Write Raft*, with the exercises that the student has solved."""
        ids = LessonIds(CHAPTER_NAME, steps=tuple(SHORT_TITLES))
        progress = LessonProgress(solved_exercises(self._store).intersection(ids.steps))
        return LastChapter(
            CHAPTER_NAME, CHAPTER_TITLE, minutes=0, ids=ids, progress=progress, step=0
        )

    @property
    def chapters(self) -> dict[str, list[CourseItem]]:
        """The lessons and challenges, by their setting ``part``."""
        chapters: dict[str, list[CourseItem]] = {}
        for summary in self._shipped:
            chapters.setdefault(summary.part, []).append(self._item(summary))
        return chapters

    @property
    def needed_lessons(self) -> dict[str, CourseItem]:
        """The lesson that each case or hunt needs, by the name of the case or hunt."""
        lessons = {item.ids.name: item for item in self.lessons}
        return {
            found.name: lessons[found.needs] for found in self._shipped if found.needs in lessons
        }

    def optional_after(self, name: str) -> list[CourseItem]:
        """Return the unfinished optional lessons that are offered after the lesson ``name``."""
        items = (self._item(found) for found in self._shipped if found.optional_after == name)
        return [item for item in items if not item.is_finished]

    def skipped_after(self, name: str) -> list[CourseItem]:
        """Return the optional lesson with the number after that of ``name``, unless it is finished."""
        number = self._numbers.get(name, -1) + 1
        items = (self._item(it) for it in self._shipped if self._numbers.get(it.name) == number)
        return [item for item in items if item.best_after > number and not item.is_finished]

    def next_step(self, last_opened: str, *, is_leaving: bool = False) -> CourseItem | None:
        """Return what the student should do next, or None if nothing is left.

        This is the lesson ``last_opened``, until the student reaches its end or ``is_leaving`` it.
        If the student has opened something else since, prefer a lesson that the student has begun.
        A lesson that the student has left out comes before a new one with a higher number.
        *Write Raft* follows the last lesson. A look at a case that comes too early changes nothing.
        """
        last = self._item_of(last_opened)
        if last is not None and last.ids.name in self._unlisted:
            last = None
        if last is not None and not (is_leaving or last.has_reached_end):
            needed = self.needed_lessons.get(last.ids.name)
            if needed is None or needed.has_reached_end or last.is_begun:
                return self._without_gap(last)
            last = None
        name = last.ids.name if last else ""
        first = map(self._item, self._successors(name)) if last else self._begun()
        rest = sorted(self._shipped, key=lambda found: found.part == FURTHER_TOPICS)
        chapter = [self.last_chapter]
        is_at_end = name in self._main[-1:]
        required = chapter + self.lessons if is_at_end else self.lessons + chapter
        wanted = chain(first, required, map(self._item, rest))
        left = (item for item in wanted if not item.is_finished and item.ids.name != name)
        return next(map(self._without_gap, left), None)

    def _without_gap(self, item: CourseItem) -> CourseItem:
        """Return the first lesson left out before a new ``item``. A student may enter the course anywhere."""
        since_entry = dropwhile(lambda lesson: not lesson.has_reached_end, self.lessons)
        number = inf if isinstance(item, LastChapter) else item.number
        gaps = (
            lesson
            for lesson in since_entry
            if lesson.number < number and not lesson.has_reached_end
        )
        return item if item.is_begun else next(gaps, item)

    def _begun(self) -> Iterator[CourseItem]:
        optional = (
            self._item(found)
            for found in self._shipped
            if not found.is_challenge and found.name not in self._main
        )
        return (item for item in chain(self.lessons, optional) if item.done)

    def _successors(self, name: str) -> Iterable[LessonSummary]:
        """Return what can be offered after the lesson or challenge ``name``, in order.

        Later lessons follow a lesson. Other challenges follow a challenge, first those of its
        chapter. If the student has finished the lesson before the challenge, later lessons come
        before the challenges of other chapters. An optional lesson with a number has no successors,
        so the student continues with the first unfinished lesson.
        """
        listed = [
            found for found in all_summaries(self._folders) if found.name not in self._unlisted
        ]
        shipped = {found.name for found in self._shipped}
        own = [found for found in listed if found.name not in shipped]
        at = next((at for at, found in enumerate(listed) if found.name == name), None)
        if at is None:
            return ()
        last, later = listed[at], listed[at + 1 :]
        lessons = [found for found in later if not found.is_challenge]
        if last.is_challenge:
            challenges = [found for found in (*later, *listed[:at]) if found.is_challenge]
            chapter = [found for found in challenges if found.part == last.part]
            if last in own:
                return chapter + lessons + challenges
            earlier = [found for found in listed[:at] if found.name in self._main]
            follows_course = earlier and self._item(earlier[-1]).has_reached_end
            coming = [found for found in lessons if follows_course and found.name in self._main]
            return chapter + coming + challenges
        if last.part == BUG_HUNTS and last not in own:
            return (found for found in lessons if found.part in (BUG_HUNTS, CASES))
        if name in self._main:
            return (found for found in lessons if found.name in self._main or found in own)
        return () if name in self._numbers else lessons

    def _item(self, summary: LessonSummary) -> CourseItem:
        path = summary.path
        name = summary.name if summary in self._shipped else str(path)
        item = course_item(
            self._store, summary.ids, summary.title, summary.minutes, name, path.read_bytes
        )
        is_optional = name in self._numbers and name not in self._main
        earlier = (found for found in self._shipped if found.name == summary.optional_after)
        first = self._item(next(earlier)) if is_optional else None
        return item._replace(
            number=self._numbers.get(name, 0),
            is_challenge=summary.is_challenge,
            counts_moves=summary.counts_moves,
            is_optional=is_optional,
            part_starts=summary.part_starts,
            best_after=first.number if first and not first.is_finished else 0,
        )

    def _item_of(self, file: str) -> CourseItem | None:
        """Return the lesson or the test that the setting ``last_opened`` names, or None."""
        path = Path(file)
        shipped = next((found for found in self._shipped if found.path.name == path.name), None)
        if summary := shipped or _own_lesson(path):
            return self._item(summary)
        number = number_of_test(file)
        return final_test_item(self._store, number) if number else None


def all_summaries(folders: Sequence[Path]) -> list[LessonSummary]:
    """Return the lessons that come with raftviz or are in ``folders``, in order and each name once."""
    named = {found.name: found for found in shipped_summaries()}
    files = (path for folder in folders for path in sorted(folder.glob("*.md")))
    for found in filter(None, map(_own_lesson, files)):
        named.setdefault(found.name, found)
    return sorted(named.values(), key=lambda found: found.place)


def _own_lesson(path: Path) -> LessonSummary | None:
    """Return the outline of the lesson in a file. If the file is no valid lesson, return None."""
    if path.suffix != ".md":
        return None
    from raftviz.files.document_kind import DocumentKind, kind_of_file  # noqa: PLC0415 - rarely needed

    try:
        if path.is_file() and kind_of_file(path) is DocumentKind.LESSON:
            return lesson_summary(path, decode_text(read_start(path, MAX_SIZE + 1)))
    except (OSError, ValueError, ScriptError):
        pass  # The file stays among the recent files. Opening it reports the error.
    return None
