"""The state of playback: its speed, and whether it is running."""

from bisect import bisect
from fractions import Fraction
from itertools import pairwise
from math import sqrt

import attrs

from raftviz.core.sim.units import US_PER_S

SPEEDS = (
    *(Fraction(1, slow) for slow in (1000, 500, 200, 100, 50, 20, 10, 5, 2)),
    *(Fraction(fast) for fast in (1, 2, 5, 10, 20, 50, 100)),
)
"""The available speeds, in simulated seconds per real second. The slowest speed comes first."""

LONGEST_TICK_S = 0.25
"""The maximum real time in seconds by which playback advances in one frame.

The window can be busy for a longer time. Then playback continues from the same position and skips
no events.
"""


def speed_text(speed: Fraction | None) -> str:
    """Return a speed as text, such as ``1/50×`` or ``20×``. If the speed is None, return ``Auto``."""
    if speed is None:
        return "Auto"
    return f"{speed.numerator}×" if speed.denominator == 1 else f"1/{speed.denominator}×"


def nearest_speed(speed: float) -> Fraction:
    """Return the speed in ``SPEEDS`` that is closest to ``speed``."""
    return SPEEDS[bisect(_BETWEEN_SPEEDS, speed)]


_BETWEEN_SPEEDS = [sqrt(slow * fast) for slow, fast in pairwise(SPEEDS)]


@attrs.frozen
class PlaybackGoal:
    """A time at which playback pauses, the speed up to there, and what the user is told on arrival."""

    time_us: int
    speed: float
    outcome: str


@attrs.define
class Playback:
    """Whether playback is running, and at which speed."""

    playing: bool = False
    speed: Fraction | None = None
    """The speed that a user or a lesson has chosen. None means *Auto*."""
    auto_speed: float = 0.1
    """The latest speed that *Auto* has computed, in simulated seconds per real second."""
    haste: float = 1.0
    """The factor by which a slide accelerates *Auto* speed on the way to its next stop."""
    words_to_read: int = 0
    """The number of words that the window shows for the current auto-pause. They decide its length."""
    goal: PlaybackGoal | None = None
    """Where playback is heading, without auto-pauses. Any pause gives it up."""

    @property
    def current_speed(self) -> Fraction:
        """The current playback speed. If it is *Auto*, the closest speed in ``SPEEDS``."""
        return nearest_speed(self.auto_speed) if self.speed is None else self.speed

    def elapsed_us(self, wall_s: float) -> float:
        """Return how far playback advances in ``wall_s`` real seconds, in simulated µs.

        If playback is paused, return 0.
        """
        if not self.playing:
            return 0.0
        speed = self.auto_speed * self.haste if self.speed is None else float(self.speed)
        speed = self.goal.speed if self.goal else speed
        return min(wall_s, LONGEST_TICK_S) * US_PER_S * speed

    def change_speed(self, steps: int) -> None:
        """Make playback faster by this number of steps in ``SPEEDS``.

        If the number is negative, make playback slower.
        """
        at = SPEEDS.index(self.current_speed) + steps
        self.speed = SPEEDS[min(max(at, 0), len(SPEEDS) - 1)]
