"""Read and parse the text of a lesson, which comes from a file or is generated."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from datetime import date
from functools import lru_cache, partial
from pathlib import Path

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import read_start
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.model.final_test_numbers import name_of_test, number_of_test
from raftviz.teaching.lessons.model.lesson import Lesson, LessonHead
from raftviz.teaching.lessons.parsing.outline import name_of
from raftviz.teaching.lessons.parsing.parser import MAX_SIZE, decode_head, decode_lesson
from raftviz.teaching.lessons.parsing.pictures import with_pictures

_CACHED_LESSONS = 400
"""The number of parsed lessons that stay in memory. The list of lessons needs all of them."""


class LessonNotFoundError(ValueError):
    """A lesson that does not exist or cannot be read. The message names the file and the problem."""


class UnreadableLessonError(LessonNotFoundError):
    """A file of a lesson that cannot be read. ``problem`` is the message without the name of the file."""

    def __init__(self, path: Path, reason: object) -> None:
        super().__init__(path, reason)
        self.path, self.reason = path, reason
        self.problem = f"can't read this file: {reason}"

    def __str__(self) -> str:
        return f"can't read {self.path}: {self.reason}"


@attrs.frozen
class GeneratedLesson:
    """A lesson without a file, such as a final test. Its name determines its text."""

    name: str
    generate: Callable[[], str] = attrs.field(eq=False)
    pictures: Mapping[str, bytes] = attrs.field(factory=dict, hash=False, repr=False)
    """The contents of the lesson's pictures, by their names in the text."""
    embedded_name: str = ""
    """For a lesson of raftviz in an assignment, the name under which progress of version 5 has its work."""
    has_cluster: bool = True
    """See ``Lesson.has_cluster``."""

    def __str__(self) -> str:
        return self.name


LessonSource = Path | GeneratedLesson
"""Where the text of a lesson comes from. ``catalog.find_lesson`` finds ``str(source)`` again."""


def final_test_source(number: int, title: str = "") -> GeneratedLesson:
    """Return the test with this number."""
    return GeneratedLesson(name_of_test(number), partial(_generate_test, number, title))


@lru_cache(maxsize=4)
def _generate_test(number: int, title: str) -> str:
    from raftviz.teaching.lessons.final_test.generator import final_test  # noqa: PLC0415 - rarely needed

    return final_test(number, title)


def weekly_bug_source(day: date) -> GeneratedLesson:
    """Return the bug of the week that contains this day."""
    return GeneratedLesson(weekly_bug.name_of_week(day), partial(weekly_bug.weekly_lesson, day))


def generated_lesson(name: str) -> GeneratedLesson | None:
    """Return the generated lesson with this name, or None.

    The names are such as ``final-test-12``, ``bug-of-the-week`` and ``bug-of-the-week-2027-05``.
    """
    if number := number_of_test(name):
        return final_test_source(number)
    day = weekly_bug.today() if name == weekly_bug.NAME else weekly_bug.day_of_week(name)
    return weekly_bug_source(day) if day else None


def read_bytes(source: LessonSource, max_size: int = MAX_SIZE) -> bytes:
    """Return the text of a lesson, up to ``max_size`` + 1 bytes of a file. Raises LessonNotFoundError."""
    if isinstance(source, GeneratedLesson):
        return source.generate().encode()
    try:
        return read_start(source, max_size + 1)
    except (OSError, ValueError) as error:
        reason = error.strerror if isinstance(error, OSError) and error.strerror else error
        raise UnreadableLessonError(source, reason) from error


@contextmanager
def errors_of(source: LessonSource) -> Iterator[None]:
    """Convert a ScriptError to a LessonNotFoundError with a message of the form ``FILE:LINE: message``."""
    try:
        yield
    except ScriptError as error:
        raise LessonNotFoundError(f"{source}:{max(1, error.line)}: {error.message}") from error


@attrs.frozen
class LessonText:
    """The text of a lesson at the time when it was read.

    ``draw`` determines the bug that the lesson hides, if any. Except for ``decode``, the methods
    raise LessonNotFoundError.
    """

    source: LessonSource
    data: bytes
    draw: int = 0

    @classmethod
    def read(cls, source: LessonSource, draw: int = 0) -> "LessonText":
        """Read or generate the text."""
        return cls(source, read_bytes(source), draw)

    @property
    def name(self) -> str:
        """The name of the lesson, under which the progress is stored."""
        return name_of(self.source) if isinstance(self.source, Path) else self.source.name

    @property
    def path(self) -> Path | None:
        """The lesson's file, or None if the lesson is generated."""
        return self.source if isinstance(self.source, Path) else None

    @property
    def has_pointers(self) -> bool:
        """Whether the lesson has a pointer or a fact, with any of its hidden bugs."""
        draws = range(len(self.parse().candidates) or 1)
        return any(attrs.evolve(self, draw=draw).parse().has_pointers for draw in draws)

    def with_draw(self, choose: Callable[[LessonHead], int]) -> "LessonText":
        """Return a copy with the draw that ``choose`` returns. This reads only the front matter."""
        with errors_of(self.source):
            head = decode_head(self.data, self.name)
        return attrs.evolve(self, draw=choose(head))

    def decode(self, seed: int | None = None, draw: int = 0) -> Lesson:
        """Parse the text with another seed or draw, without the cache. Raises ScriptError."""
        if isinstance(self.source, Path):
            lesson = decode_lesson(self.data, self.name, str(self.source.parent), seed, draw)
            return attrs.evolve(lesson, data=self.data)
        return attrs.evolve(
            decode_lesson(self.data, self.name, "", seed, draw),
            data=self.data,
            embedded_pictures=self.source.pictures,
            embedded_name=self.source.embedded_name,
            has_cluster=self.source.has_cluster,
        )

    def parse(self) -> Lesson:
        """Return the lesson without its pictures. The same text is parsed only once."""
        return (_parse_test if number_of_test(self.name) else _parse_lesson)(self)

    def parse_with_pictures(self) -> Lesson:
        """Return the lesson, and read its pictures from their files."""
        with errors_of(self.source):
            return with_pictures(self.parse())


def _parse(text: LessonText) -> Lesson:
    with errors_of(text.source):
        return text.decode(draw=text.draw)


_parse_lesson = lru_cache(maxsize=_CACHED_LESSONS)(_parse)
# Each student has another test, and a parsed test keeps its last run. So grading would fill a large cache.
_parse_test = lru_cache(maxsize=4)(_parse)
