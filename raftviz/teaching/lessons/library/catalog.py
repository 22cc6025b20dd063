"""Find and list lessons: those that come with raftviz, and those in other folders."""

from collections.abc import Iterable, Iterator
from itertools import islice
from pathlib import Path

import attrs

from raftviz.files.document_kind import LESSONS, DocumentKind, kind_of_file
from raftviz.files.scenario_files import LESSON_SUFFIX
from raftviz.resources import lesson_path
from raftviz.system.input_errors import did_you_mean
from raftviz.teaching.lessons.library.source import (
    LessonNotFoundError,
    LessonSource,
    LessonText,
    generated_lesson,
)
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.outline import (
    ListPlace,
    name_of,
    place_in_list,
    shipped_files,
    shipped_summaries,
)

MAX_FILES = 200
"""The maximum number of lessons that are read from a folder."""


@attrs.frozen
class LessonFile:
    """A file and its lesson. If the file has an error, ``lesson`` is None and ``fault`` describes it."""

    name: str
    path: Path
    lesson: Lesson | None
    fault: str = ""


def shipped_folder() -> Path:
    """Return the folder of the lessons that come with raftviz."""
    return lesson_path()


def classes_folder() -> Path:
    """Return the folder of the ready-made classes and their figures."""
    return lesson_path("classes")


def is_bundled(path: Path) -> bool:
    """Return whether a lesson comes with raftviz and must not be changed."""
    return path.resolve().is_relative_to(shipped_folder().resolve())


def own_file(source: LessonSource | None) -> Path | None:
    """Return the file of a lesson that the user can change. For all other lessons, return None."""
    return source if isinstance(source, Path) and not is_bundled(source) else None


def is_plan(source: LessonSource) -> bool:
    """Return whether this is the file of a class plan."""
    return isinstance(source, Path) and kind_of_file(source) is DocumentKind.CLASS_PLAN


def lessons_in(folder: Path) -> Iterator[Path]:
    """Return the lesson files in a folder, sorted by name. Only raftviz's own folder has subfolders."""
    if folder.resolve() == shipped_folder().resolve():
        return iter(shipped_files())
    return _files_in(folder, DocumentKind.LESSON)


def plans_in(folder: Path) -> Iterator[Path]:
    """Return the class plans in a folder, sorted by name."""
    if folder.resolve() == shipped_folder().resolve():
        folder = classes_folder()
    return _files_in(folder, DocumentKind.CLASS_PLAN)


def _files_in(folder: Path, kind: DocumentKind) -> Iterator[Path]:
    try:
        found = sorted(folder.glob(f"*{LESSON_SUFFIX}"))
    except (OSError, ValueError):  # the folder was deleted, or cannot be read
        return
    files = (path for path in found if path.is_file() and path.stem.lower() != "readme")
    yield from (path for path in islice(files, MAX_FILES) if kind_of_file(path) is kind)


def read_file(source: LessonSource) -> Lesson:
    """Read a lesson without its pictures. Raises LessonNotFoundError."""
    return LessonText.read(source).parse()


def read_with_pictures(source: LessonSource) -> Lesson:
    """Read a lesson and its pictures. Raises LessonNotFoundError."""
    return LessonText.read(source).parse_with_pictures()


def read_listed_file(path: Path) -> LessonFile:
    """Read a lesson's file. Errors are not raised, but stored in ``fault``."""
    try:
        return LessonFile(name_of(path), path, read_file(path))
    except LessonNotFoundError as error:
        return LessonFile(name_of(path), path, None, str(error))


def all_lessons(folders: Iterable[Path] = ()) -> list[LessonFile]:
    """Return all lessons that come with raftviz or are in ``folders``, sorted by their ``order``.

    The first call parses every built-in lesson, which takes long. Their ``shipped_summaries`` are quicker.
    """
    return sorted([*map(read_listed_file, shipped_files()), *own_lessons(folders)], key=_place_of)


def own_lessons(folders: Iterable[Path]) -> list[LessonFile]:
    """Return the lessons in ``folders`` that don't come with raftviz, sorted by their ``order``.

    The student's progress is stored under the name of the lesson. So if two files have the same
    name, the second one has a ``fault`` and cannot be opened.
    """
    first_paths = {name_of(path): path for path in shipped_files()}
    found = []
    for path in dict.fromkeys(path for folder in folders for path in lessons_in(folder)):
        name = name_of(path)
        if is_bundled(path):
            continue
        if first_paths.setdefault(name, path) == path:
            found.append(read_listed_file(path))
        else:
            fault = f"{path}:1: another lesson is already named “{name}”; rename this file"
            found.append(LessonFile(name, path, None, fault))
    return sorted(found, key=_place_of)


def _place_of(file: LessonFile) -> ListPlace:
    if (lesson := file.lesson) is None:
        return place_in_list(10_000, file.path)
    counts_moves = lesson.rules is not None and lesson.rules.counts_moves
    return place_in_list(
        lesson.order, file.path, is_challenge=lesson.is_challenge, counts_moves=counts_moves
    )


def find_lesson(name: str, folders: Iterable[Path] = (), step: str = "") -> LessonSource:
    """Return the file of a lesson, or a generated lesson. Raises LessonNotFoundError.

    ``name`` is a path, the name of a lesson, or an earlier name of the lesson. The function
    searches the lessons that come with raftviz and the lessons in ``folders``. If a path does not
    exist, its file name counts as the name of a lesson.

    The parts of a split lesson share an earlier name. Then the result is the part with the step
    that has the id ``step``, or else the first part. A link to a moved step follows this step.
    """
    path = Path(name)
    try:
        if kind_of_file(name) in LESSONS and path.exists():
            return path
    except (OSError, ValueError):
        pass  # this text cannot be a path, so it can only be the name of a lesson
    if generated := generated_lesson(name):
        return generated
    wanted = name_of(path) if name.endswith(LESSON_SUFFIX) else name
    for summary in shipped_summaries() if step else ():
        if f"{wanted}#{step}" in summary.former_links:
            return summary.path
    known = {name_of(found): found for found in shipped_files()}
    for folder in () if wanted in known else folders:
        for found in lessons_in(folder):
            known.setdefault(name_of(found), found)
    if found_by_name := known.get(wanted):
        return found_by_name
    ids = {summary.path: summary.ids for summary in shipped_summaries()}
    ids |= {file.path: file.lesson.ids for file in own_lessons(folders) if file.lesson}
    parts = [part for part in ids if wanted in ids[part].former_names]
    if parts:
        return min(parts, key=lambda part: ids[part].step_index(step) is None)
    raise LessonNotFoundError(
        f"lesson “{name}” not found" + did_you_mean(name, [*known, weekly_bug.NAME])
    )


def names_of(lessons: Iterable[LessonFile]) -> set[str]:
    """Return all names to which a link can lead, such as ``split-votes`` and ``split-votes#summary``.

    These are the names of lessons, and the names of lessons with one of their steps. Earlier names
    of a lesson and former ids of its steps are included.
    """
    return _links_to(file.lesson.ids if file.lesson else LessonIds(file.name) for file in lessons)


def linkable_names(paths: Iterable[Path]) -> set[str]:
    """Return the ``names_of`` the lessons in these files, and of those that come with raftviz."""
    shipped = _links_to(summary.ids for summary in shipped_summaries())
    return shipped | names_of(map(read_listed_file, paths))


def _links_to(lessons: Iterable[LessonIds]) -> set[str]:
    found = set()
    for ids in lessons:
        steps = (*ids.steps, *ids.former_steps)
        for name in (ids.name, *ids.former_names):
            found |= {name, *(f"{name}#{step}" for step in steps)}
    return found
