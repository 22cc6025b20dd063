"""The tests from which each student gets one. An assignment stores them in the directive ``{pool}``.

The first line of the directive names the link for which the tests were drawn. Each other line is the text of one
test, compressed with zlib and written in Base64.
"""

from contextlib import suppress
from functools import partial
from hashlib import blake2b

import attrs

from raftviz.system.packed_files import pack_base64, unpack_base64
from raftviz.teaching.lessons.final_test.links import link_of, read_link
from raftviz.teaching.lessons.library.source import (
    GeneratedLesson,
    LessonNotFoundError,
    final_test_source,
)
from raftviz.teaching.lessons.model.final_test_numbers import (
    MAX_NUMBER,
    PERSONAL_TEST,
    is_frozen_test,
    name_of_test,
)
from raftviz.teaching.lessons.parsing.parser import MAX_SIZE
from raftviz.teaching.slides.class_plan import Slide

POOL_SIZE = 50
"""How many tests a new pool gets. Two students then have the same test with a probability of 2%."""

_LARGEST_POOL = 1_000


@attrs.frozen(cache_hash=True)
class QuizPool:
    """The numbers of some tests, and the ``lines`` that store them. Without lines, the tests are generated."""

    numbers: range
    lines: tuple[str, ...] = attrs.field(default=(), repr=False)

    def source(self, number: int) -> GeneratedLesson:
        """Return one of the tests."""
        if self.lines:
            line = self.lines[self.numbers.index(number)]
            return GeneratedLesson(name_of_test(number), partial(_unpacked, line))
        # With the number from the title, a student could open the same test outside of the homework.
        return final_test_source(number, PERSONAL_TEST if number <= MAX_NUMBER else "")


def pool_of(slide: Slide, assignment_id: str) -> QuizPool | None:
    """Return the tests that a slide fixes, or None if they are not drawn yet. Raises ScriptError."""
    chosen, numbers = read_link(slide.activity, slide.line)
    if is_frozen_test(numbers[0]):
        return QuizPool(numbers)
    if slide.pool is None or slide.pool.rest != link_of(chosen):
        return None
    lines = tuple(slide.pool.text.split())
    if not 0 < len(lines) <= _LARGEST_POOL:
        raise slide.pool.error(f"a pool needs between 1 and {_LARGEST_POOL} tests")
    return QuizPool(numbers_in_pool(numbers, assignment_id)[: len(lines)], lines)


def numbers_in_pool(numbers: range, assignment_id: str) -> range:
    """Return the numbers for an assignment's tests. The first ``numbers`` are left for examples."""
    digest = blake2b(assignment_id.encode(), digest_size=8).digest()
    first = _LARGEST_POOL + int.from_bytes(digest) % (len(numbers) - 2 * _LARGEST_POOL)
    return numbers[first : first + _LARGEST_POOL]


def pool_line(text: str) -> str:
    """Return the line that stores a test."""
    return pack_base64(text.encode(), level=9)


def _unpacked(line: str) -> str:
    """Return the test in a line. It never takes more memory than a lesson. Raises LessonNotFoundError."""
    with suppress(ValueError):
        return unpack_base64(line, MAX_SIZE).decode()
    raise LessonNotFoundError(
        "one of the tests in this assignment is damaged; get a new copy of the file"
    )
