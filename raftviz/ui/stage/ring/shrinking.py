"""Shrinks the tokens that the sentence is not about while many messages are in flight.

Which tokens are small depends only on the moment and its sentence. But both can change again before a token has
finished shrinking, so each token moves from the size that it had in the previous frame.
"""

from collections.abc import Sequence, Set
from functools import lru_cache

from msgspec.structs import replace

from raftviz.ui.stage.motion.gestures import SHRINK_MS
from raftviz.ui.stage.ring.message_data import MessageFace, Trajectory

MOST_WITH_WORDS = 8
"""Among more tokens, only those of the sentence keep their words."""

_SIZES = 24
"""The number of steps between a token with words and a small one. Each size needs an image."""


def small_tokens(trajectories: Sequence[Trajectory], kept: Set[int]) -> set[int]:
    """Return the ids of the messages that give up their words."""
    if sum(trajectory.look.has_nose for trajectory in trajectories) <= MOST_WITH_WORDS:
        return set()
    return {trajectory.flight_id for trajectory in trajectories if trajectory.look.small} - kept


class TokenSizes:
    """Remembers how far each token has shrunk, from 0 (with words) to 1 (small)."""

    def __init__(self) -> None:
        self._shrunk: dict[int, float] = {}
        self._real_ms: float | None = None
        self._step = 1.0
        self.is_changing = False
        """Whether a token has not reached its size yet."""

    def advance(self, real_ms: float | None) -> None:
        """Go to the real time of a frame. With None, each token gets its size at once."""
        before, self._real_ms = self._real_ms, real_ms
        if real_ms is None or before is None:
            self._step = 1.0
        else:  # A change begins with this frame, however long ago the last one was.
            self._step = (real_ms - before) / SHRINK_MS if self.is_changing else 0.0

    def faces(self, trajectories: Sequence[Trajectory], small: Set[int]) -> dict[int, MessageFace]:
        """Return the faces of the tokens that lack their full size in the present frame, by their ids."""
        step = self._step
        old, self._shrunk, self.is_changing, faces = self._shrunk, {}, False, {}
        for trajectory in trajectories:
            goal = float(trajectory.flight_id in small)
            last = old.get(trajectory.flight_id, goal)
            shrunk = self._shrunk[trajectory.flight_id] = min(max(goal, last - step), last + step)
            self.is_changing |= shrunk != goal
            if shrunk and trajectory.look.small:
                faces[trajectory.flight_id] = _between(
                    trajectory.look.token, trajectory.look.small, round(shrunk * _SIZES)
                )
        return faces


@lru_cache(maxsize=1024)
def _between(full: MessageFace, small: MessageFace, step: int) -> MessageFace:
    """Return a token on its way to the small one. Its words shrink with it, until the mark replaces them."""
    if step in (0, _SIZES):
        return small if step else full
    wide = full.half_w + (small.half_w - full.half_w) * step / _SIZES
    high = full.half_h + (small.half_h - full.half_h) * step / _SIZES
    if step > _SIZES / 2:
        return replace(small, half_w=wide, half_h=high)
    return replace(full, half_w=wide, half_h=high, font=full.font * wide / full.half_w)
