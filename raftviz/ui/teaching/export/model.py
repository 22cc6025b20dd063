"""Calculates which simulated time each frame of an animation shows."""

from collections.abc import Iterator

from raftviz.core.session.auto_speed import frame_times
from raftviz.core.session.session import Session
from raftviz.core.sim.units import US_PER_MS, ms

FRAME_MS = 80
"""The duration of a frame in ms: a multiple of 10, because GIF files store hundredths of a second."""

LAST_FRAME_MS = 2_000
"""The duration of the last frame in ms, before the animation starts again."""

LONGEST_MS = 120_000
"""The maximum length of an animation in ms. Longer animations need too much memory."""

_SUGGESTED_MS = 1_000
"""The dialog suggests exporting this many ms of simulated time.

The animation then takes about ten seconds.
"""

_BEFORE_ACTION_MS = 50
"""The suggested animation begins this many simulated ms before an action, such as a crash."""


class AnimationError(ValueError):
    """Raised if an animation cannot be created. The message explains the reason."""


def suggested_range_ms(session: Session) -> tuple[float, float]:
    """Return the start and the end of the time range that the dialog suggests, in ms.

    The range covers the last 1,000 ms before the displayed time. If an action, such as a crash,
    happened in this time, the range begins shortly before the first action.
    """
    branch = session.branch
    end_us = session.time_us or session.end_of(branch)
    start_us = max(0, end_us - ms(_SUGGESTED_MS))
    actions = list(branch.acts(branch.count_at(start_us), branch.count_at(end_us)))
    if actions:
        start_us = max(start_us, actions[-1].time_us - ms(_BEFORE_ACTION_MS))
    return start_us / US_PER_MS, end_us / US_PER_MS


def animation_times(session: Session, from_ms: float, to_ms: float) -> list[float]:
    """Return all results of ``each_frame_time``. Raises AnimationError."""
    return list(each_frame_time(session, from_ms, to_ms))


def each_frame_time(session: Session, from_ms: float, to_ms: float) -> Iterator[float]:
    """Yield the simulated times, in µs, that the frames of the animation show.

    Raises AnimationError if nothing happens in this time range, or if the animation would be too
    long.
    """
    branch = session.branch
    start_us = max(ms(from_ms), branch.time_at(min(1, len(branch))))
    end_us = min(ms(to_ms), session.end_of(branch))
    if start_us >= end_us:
        raise AnimationError(
            f"nothing happens between {from_ms:g} ms and {to_ms:g} ms; choose a different time range"
        )
    for number, time_us in enumerate(frame_times(session, start_us, end_us, FRAME_MS / 1_000)):
        if number == LONGEST_MS // FRAME_MS:
            raise AnimationError(
                f"an animation from {from_ms:g} ms to {to_ms:g} ms would take more than {LONGEST_MS // 60000} "
                "minutes to play; choose a shorter time range"
            )
        yield time_us


def duration_ms(times: list[float]) -> int:
    """Return how long an animation takes in ms, including the last frame, which is shown longer."""
    return (len(times) - 1) * FRAME_MS + LAST_FRAME_MS
