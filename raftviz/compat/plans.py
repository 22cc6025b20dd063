"""Find the lesson for which a plan of an earlier release has chosen its stops.

Such a plan only links to the lesson. It names an edition, as in ``{stops} edition 4``. Otherwise, numbered stops
belong to the second edition, and named stops to the fifth. ``{stops} current`` can belong to a later one.
"""

import re
from collections.abc import Collection, Iterator
from pathlib import Path

from raftviz.compat.archived_lessons import ARCHIVED, UNNAMED_EDITIONS, archived_text, linked_lesson
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.parsing.outline import lesson_summary

_EDITION = re.compile(r" ?edition ([2-5])$")
_OF_NUMBERED_STOPS = 2


def without_edition(heading: str) -> str:
    """Return the words after ``{stops}`` without the edition."""
    return _EDITION.sub("", heading)


def texts_of_current_stops(link: str) -> Iterator[str]:
    """Yield the archived texts of a linked lesson that have the linked step, the latest first."""
    name, _, step = link.partition("#")
    for edition in UNNAMED_EDITIONS:
        _, text = linked_lesson(edition, name, step) or ("", "")
        if text and (not step or lesson_summary(Path(name), text).ids.step_index(step) is not None):
            yield text


def text_of_replaced_step(link: str, installed: LessonIds) -> str:
    """Return the archived text of a linked lesson if an update has replaced the linked step.

    The text is the latest one that has the step. If the step was not replaced, return "".
    """
    name, _, step = link.partition("#")
    if not step or step in installed.steps:
        return ""
    for edition in ("fourteenth", "thirteenth", "twelfth"):
        _, text = linked_lesson(edition, name, step) or ("", "")
        former = lesson_summary(Path(name), text).ids if text else LessonIds(name)
        at = former.step_index(step)
        if at is not None and former.steps[at] not in installed.steps:
            return text
    return ""


def text_of_stops(link: str, heading: str, stops: Collection[str]) -> str:
    """Return the text of the archived lesson that has these stops, or an empty text.

    ``link`` is such as ``split-votes#summary``, and ``heading`` has the words after ``{stops}``.
    """
    name, _, step = link.partition("#")
    named = _EDITION.search(heading)
    has_numbers = any(stop.partition(" ")[2].isdigit() for stop in stops)
    guessed = _OF_NUMBERED_STOPS if has_numbers else len(ARCHIVED)
    edition = int(named[1]) if named else guessed
    _, last = linked_lesson(ARCHIVED[-1], name, step) or ("", "")
    steps = {stop.partition(" ")[0] for stop in stops}
    # One mistyped step must not change the pictures of all others, unless the edition is only a guess.
    needed = len(steps) if edition == _OF_NUMBERED_STOPS else 1
    for text, least in ((archived_text(ARCHIVED[edition - 1], name), needed), (last, 1)):
        ids = lesson_summary(Path(name), text).ids if text else LessonIds(name)
        if len(steps & {*ids.steps}) >= least and (not step or ids.step_index(step) is not None):
            return text
    return ""
