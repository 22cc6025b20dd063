"""Tell the editions of a lesson apart, so that a changed lesson never changes the points of homework.

A student's moves have a meaning only for the text on which the student made them. So progress stores them under
the name and the *edition* of the lesson, which is a hash of this text. An assignment contains its lessons.
"""

import re
from collections.abc import Iterator
from functools import cache, lru_cache
from hashlib import blake2b
from typing import TYPE_CHECKING

from raftviz.compat.archived_lessons import (
    archived_text,
    editions_since,
    first_edition,
    texts_with_own_clients,
)
from raftviz.system.text_file import decode_text
from raftviz.teaching.lessons.markup.fences import WAS
from raftviz.teaching.lessons.markup.window_marks import in_window
from raftviz.teaching.lessons.model.final_test_numbers import is_frozen_test, number_of_test

if TYPE_CHECKING:  # The first frame of the window imports this module.
    from raftviz.teaching.lessons.model.lesson import Lesson

_EXPLANATION = re.compile(r"^(?:because|believes):.*| `(?:because|believes): [^`]*`", re.MULTILINE)
_CAUSE = re.compile(r"^cause:.*", re.MULTILINE)
_DIRECTIVE = re.compile(r"\s*(`{3,}|~{3,})\s*\{\s*([\w-]+)\s*\}(.*)")
_HEADING = re.compile(r"#(?:\s|$)")
_END_OF_SETTINGS = re.compile(r"(?:-{3,}|-*[–—][-–—]*)\s*")
_SETTING_FOR_LISTS = re.compile(
    r"(?:title|about|part|order|minutes|goals|former_names|former_links|copy_of|needs|show|hide):"
)
_ONLY_SHOWN = (
    "hint",
    "notes",
    "proof",
    "claim",
    "chain",
    "attempt",
    "labels",
    "idea",
    "rules",
    "part",
)
_QUESTIONS = ("predict", "point", "decide")
_SHOW = re.compile(r"^show:.*\n", re.MULTILINE)
_DIAGRAM = re.compile(r"^(?:diagram|lanes|follow):.*\n", re.MULTILINE)
_WATCH = re.compile(r"^(```\{watch\}\r?\n)((?:[^`\n]*\n)*?)(```\r?$)", re.MULTILINE)

COPY_OF_EDITIONS = "# copy of editions: "
"""Comes before the ``edition_changes`` of a students' copy, whose text lacks notes and comments."""

_CHANGES = re.compile(rf"^{COPY_OF_EDITIONS}(.*)", re.MULTILINE)

OWN_LESSON = "homework-"
"""The beginning of the names of the lessons and questions that an assignment contains."""

UNSTORED = "series/part"
"""The name of each lesson of a series. No file has this name, and no progress is stored under it."""

COPY_OF = "copy_of: "
"""Begins the setting in which a copy of a shipped lesson records the original, as ``NAME@EDITION``."""

WorkKeys = tuple[str, ...]
"""The names under which the progress has a student's work on one edition. New work gets the first name."""


@lru_cache(maxsize=64)
def edition_of(data: bytes, *, with_questions: bool = True) -> str:
    """Return a hash of what affects the replay of a lesson. Other prose, shown details and rewordings keep it.

    Progress and handed-in files contain this hash. So the result for a text must never change.
    Without ``with_questions``, only the places of questions affect the hash.
    """
    text = _WATCH.sub(_without_show, as_first_worded(data))
    lines = _replayed_lines(_CHANGES.sub("", text), () if with_questions else ("predict", "point"))
    words = in_window(" ".join(lines)).split()
    edition = blake2b(" ".join(words).encode(), digest_size=8).hexdigest()
    original = re.search(rf"{edition}=(\w+)", " ".join(_CHANGES.findall(text)))
    return original[1] if original else edition


def edition_changes(copy: bytes, original: bytes) -> str:
    """Return words such as ``COPY=ORIGINAL`` for each stored hash that differs between two texts of a lesson."""
    pairs = dict(zip(_stored_hashes(copy), _stored_hashes(original), strict=True))
    return " ".join(f"{own}={other}" for own, other in pairs.items() if own != other)


def with_edition_changes(text: str, changes: str) -> str:
    """Return a copy of a lesson that has the original's edition, until someone changes its run."""
    first, _, rest = text.lstrip().partition("\n")
    return f"{first}\n{COPY_OF_EDITIONS}{changes}\n{rest}"


def _stored_hashes(data: bytes) -> Iterator[str]:
    yield from (edition_of(text, with_questions=False) for text in (data, evenly_spaced(data)))
    yield edition_of(data)  # The last one counts if two are equal in only one of the texts.


@lru_cache(maxsize=8)
def as_first_worded(data: bytes) -> str:
    """Return the text of a lesson as if it had never been reworded."""
    text = decode_text(data, len(data), "lesson")
    if not WAS.search(text):
        return text
    from raftviz.teaching.lessons.parsing.rewording import first_text  # noqa: PLC0415 - slow to import

    return first_text(text)


@lru_cache(maxsize=8)
def evenly_spaced(data: bytes) -> bytes:
    """Return a lesson without indentation and with single spaces, for a hash that no spacing changes."""
    lines = as_first_worded(data).splitlines()
    return "".join(f"{' '.join(line.split())}\n" for line in lines).encode()


def without_explanations(text: str, directive: str) -> str:
    """Return lines of a directive without the parts that don't affect which answer is correct."""
    if directive in ("decide", "point"):  # Elsewhere, such a line is part of stored hashes.
        text = _CAUSE.sub("", text)
    return _EXPLANATION.sub("", text)


def _without_show(watch: re.Match[str]) -> str:
    """Return a ``{watch}`` without its diagram and its line ``show``, or nothing if ``show`` was all the rest."""
    rest, found = _SHOW.subn("", _DIAGRAM.sub("", watch[2]))
    return "" if found and not rest.strip() else watch[1] + rest + watch[3]


def _replayed_lines(text: str, emptied: tuple[str, ...]) -> Iterator[str]:
    """Yield the settings, a mark for each step, and the directives without their sentences."""
    fence, name, is_kept, marks, is_skill = "", "", True, 0, False
    for line in text.splitlines():
        if marks < 2:
            if _END_OF_SETTINGS.fullmatch(line):
                marks += 1
            is_skill = line.startswith("skill:") or (is_skill and line.startswith(" "))
            yield "" if is_skill or _SETTING_FOR_LISTS.match(line) else line
        elif fence and line.strip().startswith(fence) and not line.strip().strip(fence[0]):
            fence = ""
        elif fence:
            is_view = name in _QUESTIONS and line.startswith(("stop_at:", "guess:"))
            is_replayed = is_kept and not is_view and name not in emptied
            yield without_explanations(line, name) if is_replayed else ""
        elif found := _DIRECTIVE.match(line):
            fence, name = found[1], found[2].lower()
            is_kept, rest = name not in _ONLY_SHOWN, found[3]
            if name == "fix":  # Its rules run beside the lesson, so only its place matters.
                is_kept = False
                yield "{fix}"
            if name in ("predict", "point", "decide", "case", "until", "play", "sliders"):
                rest = ""
            yield f"{{{name}}} {rest}" if is_kept else ""
        elif _HEADING.match(line):
            yield "#"


def archived_edition(name: str, edition: str) -> bytes:
    """Return the text of this edition of a lesson, or an empty text if the archives lack it."""
    texts = (archived_text(archive, name).encode() for archive in editions_since(1))
    return next((data for data in texts if edition_of(data) == edition), b"")


def marked_as_copy(name: str, text: str) -> str:
    """Return a shipped lesson with the setting ``copy_of``, which doesn't change its edition."""
    return text.replace("\n", f"\n{COPY_OF}{name}@{edition_of(text.encode())}\n", 1)


def is_shipped_copy(data: bytes) -> bool:
    """Return whether a lesson has the same run as the shipped lesson it was copied from."""
    if not data:  # The question of a slide has no text, and reading the archives is slow.
        return False
    edition = edition_of(data)
    is_marked = re.search(rf"^{COPY_OF}\S+@{edition}".encode(), data, re.MULTILINE)
    return bool(is_marked) or edition in _unmarked_editions()


@cache
def _unmarked_editions() -> frozenset[str]:
    return frozenset(edition_of(text.encode()) for text in texts_with_own_clients())


def work_keys(lesson: "Lesson") -> WorkKeys:
    """Return the names under which the work on this edition of a lesson is stored.

    Progress before version 6 names no edition. For a lesson of raftviz, such work is on the first edition.
    """
    if number := number_of_test(lesson.name):
        suffix = "" if is_frozen_test(number) else f"@{edition_of(lesson.data)}"
        return (lesson.name + suffix,)
    edition, first = edition_of(lesson.data), first_edition(lesson.name)
    is_first = first is None or edition == edition_of(first[1].encode())
    earlier = (lesson.name, *lesson.former_names) if is_first else ()
    return f"{lesson.name}@{edition}", *earlier, *filter(None, [lesson.embedded_name])
