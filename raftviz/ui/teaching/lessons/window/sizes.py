"""Divides the window among the stage, the text and the panels of a lesson. This module does not need Qt.

The stage keeps its size from step to step. If a lesson needs the drawer in at least half of its steps, room
below the stage is reserved for the whole lesson. Otherwise, the drawer appears below the text. *What if?*
leaves so little of the stage that no room is reserved for it.
"""

from collections.abc import Iterable

from raftviz.core.sim.needs import Need
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.model.step_needs import panels_of

_PAGES = frozenset({"try-a-setting", "futures", "rules", "guides", "ten-pictures", "legend"})
_ROWS = frozenset({"diagram", "timeline", "state-machines", "clients", "plots"})
_STAGE = frozenset({"cluster", "logs", "lessons"})

_FOR_ROWS, FOR_CHART = 0.26, 0.41
"""The room below the stage, as a fraction of the window's height."""

BELOW_TEXT, OPENED_BELOW_TEXT = 0.32, 0.48
"""The same for a panel below the text, with the buttons: if a step names the panel, and if the student opens it."""

_LEAST_WIDTH, _ENOUGH, _MOST_WIDTH = 380, 442, 560
"""The least width of the text, one that suffices for prose, and the most, in pixels at the normal text size."""

_FOR_PROSE, _FOR_CODE, _MOST_SHARE = 0.345, 0.41, 0.46
"""The width of the text as a fraction of the window's width: without code, with code, and with large text."""

_IN_LARGE_WINDOW = 0.27
"""Prose gets more than enough width only if this fraction of the window's width is more."""

_ALONE = 720
"""The width of a question without a stage, in pixels at the normal text size."""


def text_column_width(lesson: Lesson, window_width: int, text_scale: float = 1.0) -> int:
    """Return the width of the panel with the text of a lesson, in pixels."""
    if not lesson.has_cluster:
        return round(min(_ALONE * text_scale, window_width))
    has_code = any(
        question.about_bug == "code" for step in lesson.steps for question in step.predictions
    )
    prose = min(_FOR_PROSE * window_width, max(_ENOUGH, _IN_LARGE_WINDOW * window_width))
    width = _FOR_CODE * window_width if has_code else prose
    width = min(max(_LEAST_WIDTH, width), _MOST_WIDTH) * text_scale
    return round(min(width, _MOST_SHARE * window_width))


def reserved_room(lesson: Lesson) -> float:
    """Return the fraction of the window's height that a lesson reserves below the stage."""
    named = [panels_of(step) - {"timeline"} for step in lesson.steps]
    return _FOR_ROWS if 2 * sum(bool(panels & _ROWS) for panels in named) >= len(named) else 0.0


def panels_below_stage(lesson: Lesson) -> frozenset[str]:
    """Return the ids of the panels that appear over or below the stage. All others appear below the text."""
    return _PAGES | _ROWS if reserved_room(lesson) else _PAGES


def shown_panels(lesson: Lesson, step: LessonStep, named: Iterable[str]) -> tuple[str, ...]:
    """Return which of the named panels appear. The slider replaces the timeline, unless the step needs both."""
    has_timeline = reserved_room(lesson) or Need("timeline") in step.needs
    return tuple(p for p in named if p not in _STAGE and (has_timeline or p != "timeline"))
