"""Find the archived lesson for a slide that only links to it.

The slide can name an edition, as in ``{stops} edition 4``. ``{stops} current`` means one from the sixth to the fourteenth.
With neither, numbered stops belong to the second edition and named stops to the fifth. Homework gets the first.
``{stops} installed`` means the installed lesson, as long as it has the steps that the slide names.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import attrs

from raftviz.compat import archived_lessons as archives
from raftviz.core.scenario.typed_text import keyword
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.outline import lesson_summary, shipped_summaries
from raftviz.teaching.slides.stop_choices import INSTALLED, read_choices

_EDITION = re.compile(r" ?edition ([2-5])$")
_CURRENT = "current"
_OF_NUMBERED_STOPS = 2


def resolve_link(
    link: str, stops: Directive | None, points: int, *, has_copy: bool
) -> dict[str, Any]:
    """Return a ``Slide``'s fields for the archived texts its link stands for, and its stops without an edition."""
    heading, fields = keyword(stops.rest) if stops else "", dict[str, Any]()
    if stops:
        words = (word for word in _EDITION.sub("", heading).split() if word != _CURRENT)
        fields["stops"] = stops = attrs.evolve(stops, rest=" ".join(words))
    name, _, step = link.partition("#")
    if not name:
        return fields
    if points:
        fields["default_homework"] = first = archives.first_edition(name, step)
        in_last = archives.archived_text(archives.editions_since(1)[0], name)
        fields["was_shipped"] = bool(in_last or (first and first[0] == name))
    with suppress(ScriptError):  # The slide reports broken stops when it's shown.
        if not has_copy:
            fields["lesson_versions"] = _versions(name, step, heading, read_choices(stops).names)
    return fields


def _versions(name: str, step: str, heading: str, stops: Collection[str]) -> tuple[str, ...]:
    """Return the value of ``Slide.lesson_versions``."""
    is_installed = INSTALLED in heading.split()
    if stops and not is_installed and _CURRENT not in heading.split():
        return (_text_of_stops(name, step, heading, stops),)
    if weekly_bug.day_of_week(name):
        return ("",)
    if stops and not is_installed:
        editions = archives.editions_since(6, archives.LAST_WITHOUT_COPIES)
        return *dict.fromkeys(text for text, _ in _with_step(name, step, editions)), ""
    steps = [step] if step or not stops else sorted({stop.partition(" ")[0] for stop in stops})
    return *dict.fromkeys(filter(None, (_text_of_replaced_step(name, id_) for id_ in steps))), ""


def _with_step(name: str, step: str, editions: Iterable[str]) -> Iterator[tuple[str, LessonIds]]:
    """Yield the text and ids of each archived version of a lesson that has the step, the latest first."""
    for edition in editions:
        if found := archives.linked_lesson(edition, name, step):
            ids = lesson_summary(Path(found[0]), found[1]).ids
            if not step or ids.step_index(step) is not None:
                yield found[1], ids


def _text_of_replaced_step(name: str, step: str) -> str:
    """Return the latest text with the linked step or lesson, or "" if the installed course still has it."""
    installed = {summary.name: summary.ids for summary in shipped_summaries()}
    if name in installed and (not step or step in installed[name].steps):
        return ""
    found = _with_step(name, step, archives.editions_since(12))
    # An edition with the step itself comes before a later one that only inherited its id.
    for text, ids in sorted(found, key=lambda edition: step not in edition[1].steps):
        heir = installed.get(ids.name)
        if heir is None or (step and ids.former_steps.get(step, step) not in heir.steps):
            return text
    return ""


def _text_of_stops(name: str, step: str, heading: str, stops: Collection[str]) -> str:
    """Return the text of the lesson in editions 2 to 5 that has these stops, or an empty text."""
    named = _EDITION.search(heading)
    has_numbers = any(stop.partition(" ")[2].isdigit() for stop in stops)
    guessed = _OF_NUMBERED_STOPS if has_numbers else len(archives.ARCHIVED)
    edition = int(named[1]) if named else guessed
    likeliest = archives.archived_text(archives.ARCHIVED[edition - 1], name)
    _, last = archives.linked_lesson(archives.ARCHIVED[-1], name, step) or ("", "")
    steps = {stop.partition(" ")[0] for stop in stops}
    # One mistyped step must not change the pictures of all others, unless the edition is only a guess.
    needed = len(steps) if edition == _OF_NUMBERED_STOPS else 1
    for text, least in ((likeliest, needed), (last, 1)):
        ids = lesson_summary(Path(name), text).ids if text else LessonIds(name)
        if len(steps & {*ids.steps}) >= least and (not step or ids.step_index(step) is not None):
            return text
    return ""
