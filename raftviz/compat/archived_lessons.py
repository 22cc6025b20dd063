"""The lessons of earlier releases, whose files store the name of a lesson instead of its text.

The archives are in ``assets/progress``. They never change.
"""

from collections.abc import Set
from functools import cache, lru_cache
from pathlib import Path

from raftviz.resources import asset_path
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.parsing.outline import lesson_summary, name_of

ARCHIVED = ("first", "second", "third", "fourth", "fifth")
"""The editions that stored files name, the oldest first."""

UNNAMED_EDITIONS = (
    "fourteenth",
    "thirteenth",
    "twelfth",
    "eleventh",
    "tenth",
    "ninth",
    "eighth",
    "sixth",
)
"""The archives for ``{stops} current`` and for places without the text of their lesson, the latest first."""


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


def was_finished_across_editions(lesson: LessonIds, done: Set[str], stored: Set[str]) -> bool:
    """Return whether a student has finished a lesson, apart from steps that an update inserted.

    A student who resumes after an update never sees the steps that were inserted before the resumed
    step. Releases up to 0ecc9d418 did not store such steps as finished.
    ``done`` has the current ids of the finished steps. ``stored`` has the ids as they were saved.
    """
    missing = {*lesson.steps} - done
    return lesson.steps[-1] in done and any(
        stored >= {*order[:at]} and missing <= {*lesson.steps_passed_over(order[at], order)}
        for name in (lesson.name, *lesson.former_names)
        for order in archived_step_ids(name)
        for at in range(1, len(order))
    )


@cache
def archived_step_ids(name: str) -> tuple[tuple[str, ...], ...]:
    """Return the ids of a lesson's steps in each archived edition, the latest first.

    The first edition is omitted, because it did not save where a student had stopped.
    """
    editions = *UNNAMED_EDITIONS, *reversed(ARCHIVED[1:])
    texts = dict.fromkeys(archived_text(edition, name) for edition in editions)
    return tuple(lesson_summary(Path(name), text).ids.steps for text in texts if text)


def texts_with_own_clients() -> list[str]:
    """Return the archived lessons whose stored copies give each passenger a client of its own."""
    editions = "tenth", "eleventh", "twelfth", "thirteenth", "fourteenth"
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

    with zipfile.ZipFile(asset_path("progress", f"{edition}-edition.zip")) as archive:
        files = zipfile.Path(archive, f"{folder}/").iterdir()
        return {file.name: file.read_text(encoding="utf-8") for file in files}
