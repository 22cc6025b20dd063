"""Motions as plain values, which the window, animations and shared pages all play."""

import msgspec

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.base.theme.shape import Shape
from raftviz.ui.stage.motion.gestures import Gesture, duration_ms
from raftviz.ui.stage.motion.piece_id import PieceId


class Actor(msgspec.Struct, frozen=True, gc=False):
    """A shape that makes a gesture. It's painted right after its ``anchor``, and only while that piece exists.

    Without a ``shape``, it looks as its anchor does now. So the picture can change while it moves.
    """

    anchor: PieceId
    gesture: Gesture
    shape: Shape | None = None
    at: Point = (0, 0)
    """Where its center rests, relative to the anchor's center."""
    way: Point = (0, 0)
    aside: Point = (0, 0)
    delay_ms: float = 0
    window: Box | None = None
    """The box within which a pose cuts it off, relative to its resting center. The default is its own box."""


class Motion(msgspec.Struct, frozen=True, gc=False):
    """Actors that stand in for the pieces that the motion ``claims``.

    A new motion ends those that share a claim with it, unless it ``yields``: then it doesn't start.
    So a claim that no piece has, such as a row, keeps two motions from getting in each other's way.
    """

    claims: tuple[PieceId, ...]
    actors: tuple[Actor, ...] = ()
    yields: bool = False

    @property
    def duration_ms(self) -> float:
        """The time until the last actor has finished."""
        ends = (actor.delay_ms + duration_ms(actor.gesture) for actor in self.actors)
        return max(ends, default=0)
