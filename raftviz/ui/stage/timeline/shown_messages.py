"""Decides which messages the timeline shows: all of them if they can be told apart, or those that matter.

A message matters if an action changed it, or if its arrival is a milestone. Milestones are
calculated only for the visible messages, because reading a long branch would take twice as long.
"""

from enum import Enum, auto

import numpy as np

from raftviz.core.session.int_columns import Ints
from raftviz.core.session.milestones import MilestoneKind, Weight, milestone_at
from raftviz.core.sim.actions.types import MessageAction
from raftviz.core.sim.events import Acted, Delivered, Lost
from raftviz.ui.base.theme.event_codes import Kind
from raftviz.ui.base.theme.message_symbols import SHAPES, shape_of
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.stage.timeline.index import TimelineIndex

_ALL_BELOW_US_PER_PX = 280.0
"""The zoom from which all messages are shown. A message of 10 ms is then 36 pixels long."""

_PX_PER_MESSAGE = 2.0
_MOST_SEARCHED = 1_500
"""Among more messages than this, even those that matter are too short to read."""

_DECISIVE = frozenset({
    MilestoneKind.WIN, MilestoneKind.TIE, MilestoneKind.STEP_DOWN, MilestoneKind.COMMIT, MilestoneKind.CATCH_UP, MilestoneKind.OVERWRITE,
    MilestoneKind.DETOUR, MilestoneKind.RESPONSE, MilestoneKind.OTHER,
})  # fmt: skip


class Shown(Enum):
    """Which messages the timeline shows."""

    NONE = auto()
    DECISIVE = auto()
    ALL = auto()


def shown_at(scale: TimeScale, legs: int, *, can_zoom: bool = True) -> Shown:
    """Return which messages to show in a time range that has this number of messages."""
    is_near = scale.us_per_px <= _ALL_BELOW_US_PER_PX or not can_zoom
    if is_near and legs * _PX_PER_MESSAGE <= scale.width:
        return Shown.ALL
    return Shown.DECISIVE if legs <= _MOST_SEARCHED else Shown.NONE


def shown_rows(index: TimelineIndex, rows: Ints, shown: Shown, known_count: int) -> Ints:
    """Return those of these rows of ``legs`` that are shown. No event after ``known_count`` counts."""
    if shown is not Shown.DECISIVE:
        return rows if shown is Shown.ALL else rows[:0]
    begun, ended = (index.legs.column(field)[rows] for field in ("event", "ended"))
    is_known = ended < min(known_count, len(index))
    kept = np.zeros(len(rows), dtype=bool)
    kept[is_known] = [_is_decisive(index, number) for number in ended[is_known].tolist()]
    for at in np.flatnonzero(np.isin(begun, index.marks.column("event"))).tolist():
        kept[at] |= _changes_message(index, int(begun[at]))
    return rows[kept]


def _changes_message(index: TimelineIndex, number: int) -> bool:
    event = index.branch[number].event
    return type(event) is Acted and isinstance(event.act, MessageAction)


def _is_decisive(index: TimelineIndex, number: int) -> bool:
    """Return whether the event that ended a leg matters."""
    if number not in index.decisive:
        index.decisive[number] = _changes_message(index, number) or _is_milestone(index, number)
    return index.decisive[number]


def _is_milestone(index: TimelineIndex, number: int) -> bool:
    milestone = milestone_at(index.history, index.branch, number)
    event = index.branch[number].event
    if milestone is None or milestone.weight is Weight.BACKGROUND:
        return False
    if type(event) is not Delivered:
        return type(event) is Lost and milestone.kind is MilestoneKind.ACTION
    if milestone.kind is MilestoneKind.REPAIR:
        return SHAPES[shape_of(event.flight.message)] is Kind.ENTRIES_REFUSED
    return milestone.kind in _DECISIVE or (
        milestone.kind is MilestoneKind.APPEND and milestone.is_own
    )
