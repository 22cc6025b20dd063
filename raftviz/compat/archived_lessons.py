"""The lessons of earlier releases, whose files store the name of a lesson instead of its text.

The archives are in ``compat/archive``. They never change.
"""

from functools import cache, lru_cache
from pathlib import Path

from raftviz.compat import ARCHIVE
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.parsing.outline import lesson_summary, name_of

_EDITIONS = {
    1: "first",
    2: "second",
    3: "third",
    4: "fourth",
    5: "fifth",
    6: "sixth",
    8: "eighth",
    9: "ninth",
    10: "tenth",
    11: "eleventh",
    12: "twelfth",
    13: "thirteenth",
    14: "fourteenth",
    15: "fifteenth",
}

LAST_WITHOUT_COPIES = 14
"""After this edition, a saved plan contains its lessons, and each copy names its original."""


def editions_since(first: int, last: int = max(_EDITIONS)) -> tuple[str, ...]:
    """Return the archives from this edition on, the latest first."""
    return tuple(name for number, name in reversed(_EDITIONS.items()) if first <= number <= last)


ARCHIVED = tuple(name for number, name in _EDITIONS.items() if number <= 5)
"""The editions that stored files name, the oldest first."""


def first_edition(name: str, step: str = "") -> tuple[str, str] | None:
    """Return the name and the text of the lesson for which a link in an assignment stands, or None."""
    return linked_lesson(ARCHIVED[0], name, step)


@lru_cache(maxsize=64)
def linked_lesson(edition: str, name: str, step: str) -> tuple[str, str] | None:
    """Return the name and text of a linked lesson in an archived edition, or None.

    The parts of a split lesson share an earlier name. Then ``step`` chooses the part.
    """
    if day := weekly_bug.day_of_week(name):
        files = _files("weekly-bugs", edition)
        return weekly_bug.name_of_week(day), weekly_bug.weekly_lesson(day, files)
    if not archived_text(edition, name):
        parts = (ids for ids in archived_ids(edition) if name in ids.former_names)
        name = min(parts, key=lambda ids: ids.step_index(step) is None, default=LessonIds("")).name
    return (name, archived_text(edition, name)) if name else None


@cache
def archived_ids(edition: str) -> tuple[LessonIds, ...]:
    """Return the ids of the lessons of an edition and of their steps, in the order of the course."""
    files = _files("lessons", edition).items()
    summaries = (lesson_summary(Path(file), text) for file, text in files)
    return tuple(
        summary.ids
        for summary in sorted(summaries, key=lambda summary: (summary.order, summary.name))
    )


def texts_with_own_clients() -> list[str]:
    """Return the archived lessons whose stored copies give each passenger a client of its own."""
    editions = editions_since(10, LAST_WITHOUT_COPIES)
    return [text for edition in editions for text in _files("lessons", edition).values()]


@cache
def archived_text(edition: str, name: str) -> str:
    """Return the text of a lesson in an archived edition, or an empty text."""
    files = _files("lessons", edition).items()
    return next((text for file, text in files if name_of(Path(file)) == name), "")


@cache
def _files(folder: str, edition: str) -> dict[str, str]:
    """Return the texts in a folder of an archived edition, by the names of their files."""
    import zipfile  # noqa: PLC0415 - slow to import

    with zipfile.ZipFile(ARCHIVE / f"{edition}-edition.zip") as archive:
        files = zipfile.Path(archive, f"{folder}/").iterdir()
        return {file.name: file.read_text(encoding="utf-8") for file in files}
