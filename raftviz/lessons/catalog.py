"""Find and read lesson files: those that come with raftviz, and those in other folders."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import date
from functools import lru_cache
from itertools import islice
from pathlib import Path

import attrs

from raftviz.files.document_kind import LESSONS, DocumentKind, kind_of_file
from raftviz.files.scenario_files import LESSON_SUFFIX
from raftviz.lessons import class_plan, weekly_bug
from raftviz.lessons.checker import LessonFault, check_lesson, check_plan
from raftviz.lessons.final_test.numbers import name_of_test, number_of_test
from raftviz.lessons.model import Lesson
from raftviz.lessons.outline import name_of
from raftviz.lessons.parser import MAX_SIZE, decode_lesson
from raftviz.lessons.pictures import with_pictures
from raftviz.resources import lesson_path
from raftviz.scenario.errors import ScriptError, did_you_mean

MAX_FILES = 200
"""The maximum number of lessons that are read from a folder."""


class LessonNotFoundError(ValueError):
    """A lesson that does not exist or cannot be read. The message names the file and the problem."""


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


def is_bundled(path: Path) -> bool:
    """Return whether a lesson comes with raftviz and must not be changed."""
    return path.resolve().is_relative_to(shipped_folder().resolve())


def final_test_path(number: int) -> Path:
    """Return the path of a final test.

    No file with this path exists, because ``read_bytes`` generates the text of the test.
    """
    return shipped_folder() / f"{name_of_test(number)}{LESSON_SUFFIX}"


def _number_of(path: Path) -> int:
    """Return the number of the final test with this path, or 0 if the path belongs to another lesson."""
    number = number_of_test(name_of(path))
    return number if path == final_test_path(number) else 0


@lru_cache(maxsize=4)
def _generate_test(number: int) -> bytes:
    from raftviz.lessons.final_test.generator import final_test  # noqa: PLC0415 - rarely needed

    return final_test(number).encode()


def weekly_bug_path(day: date) -> Path:
    """Return the path of the bug of the week that contains this day. ``read_bytes`` generates its text."""
    return shipped_folder() / f"{weekly_bug.name_of_week(day)}{LESSON_SUFFIX}"


def _day_of(path: Path) -> date | None:
    """Return the Monday of the week whose bug has this path, or None for the path of another lesson."""
    day = weekly_bug.day_of_week(name_of(path))
    return day if day and path == weekly_bug_path(day) else None


def lessons_in(folder: Path) -> Iterator[Path]:
    """Return the lesson files in a folder, sorted by name."""
    return _files_in(folder, DocumentKind.LESSON)


def plans_in(folder: Path) -> Iterator[Path]:
    """Return the class plans in a folder, sorted by name."""
    return _files_in(folder, DocumentKind.CLASS_PLAN)


def _files_in(folder: Path, kind: DocumentKind) -> Iterator[Path]:
    try:
        found = sorted(folder.glob(f"*{LESSON_SUFFIX}"))
    except (OSError, ValueError):  # the folder was deleted, or cannot be read
        return
    files = (path for path in found if path.is_file() and path.stem.lower() != "readme")
    yield from (path for path in islice(files, MAX_FILES) if kind_of_file(path) is kind)


def read_file(path: Path) -> Lesson:
    """Read a lesson from a file. Raises LessonNotFoundError."""
    return parse_lesson_bytes(path, read_bytes(path))


def read_with_pictures(path: Path) -> Lesson:
    """Read a lesson and its pictures from files. Raises LessonNotFoundError."""
    with errors_of(path):
        return with_pictures(read_file(path))


@contextmanager
def errors_of(path: Path) -> Iterator[None]:
    """Convert a ScriptError to a LessonNotFoundError with a message of the form ``FILE:LINE: message``."""
    try:
        yield
    except ScriptError as error:
        raise LessonNotFoundError(f"{path}:{max(1, error.line)}: {error.message}") from error


def read_bytes(path: Path, max_size: int = MAX_SIZE) -> bytes:
    """Return the contents of a lesson's file, up to ``max_size`` + 1 bytes. Raises LessonNotFoundError."""
    if number := _number_of(path):
        return _generate_test(number)
    if day := _day_of(path):
        return weekly_bug.weekly_lesson(day).encode()
    try:
        # Read only regular files, because reading from a named pipe could take forever.
        if path.is_file():
            with path.open("rb") as file:
                return file.read(max_size + 1)
    except (OSError, ValueError) as error:
        reason = error.strerror if isinstance(error, OSError) and error.strerror else error
        raise LessonNotFoundError(f"{path} cannot be read: {reason}") from error
    raise LessonNotFoundError(f"{path} cannot be read: this is not a regular file")


@lru_cache(maxsize=2 * MAX_FILES)
def parse_lesson_bytes(path: Path, data: bytes, draw: int = 0) -> Lesson:
    """Parse the contents of a lesson's file. ``draw`` determines the bug that the lesson hides, if any.

    Raises LessonNotFoundError.
    """
    with errors_of(path):
        return decode_lesson(data, name_of(path), str(path.parent), draw=draw)


def read_listed_file(path: Path) -> LessonFile:
    """Read a lesson's file. Errors are not raised, but stored in ``fault``."""
    try:
        return LessonFile(name_of(path), path, read_file(path))
    except LessonNotFoundError as error:
        return LessonFile(name_of(path), path, None, str(error))


def all_lessons(folders: Iterable[Path] = ()) -> list[LessonFile]:
    """Return all lessons that come with raftviz or are in ``folders``, sorted by their ``order``.

    The student's progress is stored under the name of the lesson. So if two files have the same
    name, the second one has a ``fault`` and cannot be opened.
    """
    found: dict[str, LessonFile] = {}
    twice: list[LessonFile] = []
    for folder in (shipped_folder(), *folders):
        for path in lessons_in(folder):
            one = read_listed_file(path)
            first = found.setdefault(one.name, one)
            if first.path != path:
                fault = f"{path}:1: another lesson has the name “{one.name}”; rename this file"
                twice.append(LessonFile(one.name, path, None, fault))
    return sorted(
        [*found.values(), *twice],
        key=lambda one: (one.lesson.order if one.lesson else 10_000, one.name),
    )


def find_lesson(name: str, folders: Iterable[Path] = ()) -> Path:
    """Return the file of a lesson. Raises LessonNotFoundError.

    ``name`` is a path, the name of a lesson, or an earlier name of the lesson. The function
    searches the lessons that come with raftviz and the lessons in ``folders``. It also knows the
    names of final tests, such as ``final-test-12``, and ``bug-of-the-week`` with or without a week,
    such as ``bug-of-the-week-2027-05``.
    """
    path = Path(name)
    try:
        if kind_of_file(name) in LESSONS and path.exists():
            return path
    except (OSError, ValueError):
        pass  # this text cannot be a path, so it can only be the name of a lesson
    if number := number_of_test(name) or _number_of(path):
        return final_test_path(number)
    day = weekly_bug.today() if name == weekly_bug.NAME else weekly_bug.day_of_week(name)
    if day := day or _day_of(path):
        return weekly_bug_path(day)
    known: dict[str, Path] = {}
    for folder in (shipped_folder(), *folders):
        for found in lessons_in(folder):
            known.setdefault(name_of(found), found)
    found_by_name = known.get(name_of(path) if name.endswith(LESSON_SUFFIX) else name)
    if found_by_name is not None:
        return found_by_name
    for one in all_lessons(folders):
        if one.lesson is not None and name in one.lesson.former_names:
            return one.path
    raise LessonNotFoundError(
        f"lesson “{name}” not found" + did_you_mean(name, [*known, weekly_bug.NAME])
    )


def names_of(lessons: Iterable[LessonFile]) -> set[str]:
    """Return all names to which a link can lead, such as ``split-votes`` and ``split-votes#summary``.

    These are the names of lessons, and the names of lessons with one of their steps. Earlier names
    of a lesson are included.
    """
    found = set()
    for one in lessons:
        names = {one.name, *(one.lesson.former_names if one.lesson else ())}
        steps = one.lesson.steps if one.lesson else ()
        found |= names | {f"{name}#{step.id}" for name in names for step in steps}
    return found


def check_file(path: Path, names: set[str], runs: int = 0) -> list[LessonFault]:
    """Return all errors in a lesson or a class plan.

    Links may lead only to the lessons in ``names``, and those of a plan also to the lessons in its folder.
    ``runs`` says how often the lesson is tested. If it is 0, the default is used.
    """
    is_plan = kind_of_file(path) is DocumentKind.CLASS_PLAN
    try:
        data = read_bytes(path, class_plan.MAX_SIZE if is_plan else MAX_SIZE)
    except LessonNotFoundError as error:
        return [LessonFault(0, str(error).removeprefix(f"{path} "))]
    if is_plan:
        beside = names_of(map(read_listed_file, lessons_in(path.parent)))
        return check_plan(data, names | beside, path.parent)

    def read(seed: int | None, draw: int = 0) -> Lesson:
        return decode_lesson(data, name_of(path), str(path.parent), seed, draw)

    return check_lesson(read, names, runs)
