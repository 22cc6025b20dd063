"""The pace at which a slide plays the moves of the whiteboard, or a played story, up to its next stop.

*Auto* speed takes a second for each message, and rests after each move, so that a student can read about it.
A class reads only one text for all these moves, and should not wait for it.
"""

import attrs

from raftviz.core.session.auto_speed import MOVE_SPEED
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Branch
from raftviz.core.sim.units import US_PER_S
from raftviz.core.sim.whiteboard import MESSAGE_US, REST_US

_WANTED_S = 2.5
"""The real time in which playback should reach a stop."""

_MOST_HASTE = 6.0
"""The eye cannot follow faster messages, so very many moves take longer than ``_WANTED_S``."""

_MOST_DIAGRAM_HASTE = 2.0
"""In a diagram, each arrow gets half a second, so that a class can read its label."""

_REST_HASTE = 4.0
"""How many times faster than the messages the rest between two moves passes."""

_APPROACH_S = 0.4
"""With the clock, playback is always fast enough to reach its stop in this real time. So it slows down."""


@attrs.frozen
class StopPace:
    """Playback is ``haste`` times faster than *Auto* speed. After ``end_us``, nothing is left to see."""

    stop: Cursor
    end_us: float
    haste: float

    @classmethod
    def between(cls, start: Cursor, stop: Cursor, *, is_diagram: bool = False) -> "StopPace":
        """Return the pace from a position to a later stop."""
        branch = stop.branch
        last_us = max(start.time_us, branch.time_at(stop.count))
        end_us = min(stop.time_us, last_us + MESSAGE_US / 2)
        length_us = end_us - last_us
        for count in range(start.count, stop.count):
            gap_us = branch.time_at(count + 1) - max(start.time_us, branch.time_at(count))
            length_us += gap_us / _rest_haste(branch, count)
        most = _MOST_DIAGRAM_HASTE if is_diagram else _MOST_HASTE
        return cls(stop, end_us, min(max(1.0, length_us / MOVE_SPEED / _WANTED_S), most))

    def haste_at(self, count: int) -> float:
        """Return how many times faster than *Auto* speed playback is after this number of events."""
        return self.haste * (_rest_haste(self.stop.branch, count) if count < self.stop.count else 1)


def clock_haste(left_us: float, auto_speed: float) -> float:
    """Return how many times faster than ``auto_speed`` a story with the clock plays, this long before a stop."""
    return max(1.0, left_us / US_PER_S / _APPROACH_S / auto_speed)


def _rest_haste(branch: Branch, count: int) -> float:
    return _REST_HASTE if branch.time_at(count + 1) - branch.time_at(count) >= REST_US else 1.0
