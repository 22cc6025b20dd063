"""Stores the motions of the stage for a shared page, which plays them with ``ui/teaching/export/web/motion.js``."""

from collections.abc import Hashable, Iterable
from functools import lru_cache

from raftviz.ui.stage.motion.actors import Actor, Motion
from raftviz.ui.stage.motion.piece_id import PieceId
from raftviz.ui.teaching.export.drawings import Table
from raftviz.ui.teaching.export.shape_symbols import ShapeSymbols


@lru_cache(maxsize=512)
def page_id(name: PieceId) -> str:
    """Return the identity of a piece as the script writes it."""
    return f"{name.kind} {name.column} {name.owner}"


class MotionTrack:
    """Collects the motions of one picture: the ring, or the cards."""

    def __init__(self, symbols: ShapeSymbols) -> None:
        self._symbols, self._gestures = symbols, Table()
        self._cuts: dict[int, bool] = {}
        self._by_count: dict[int, list[Hashable]] = {}

    @property
    def data(self) -> dict[str, object]:
        """The gestures, and after each number of events whether all motions end, and which start."""
        return {"gestures": self._gestures.rows, "cuts": self._cuts, "starts": self._by_count}

    def end_all(self, count: int) -> None:
        """End the earlier motions after a number of events, because they'd miss their places."""
        self._cuts[count] = True

    def observe(self, count: int, motions: Iterable[Motion]) -> None:
        """Add the motions that start after a number of events."""
        for motion in motions:
            claims, actors = (
                tuple(map(page_id, motion.claims)),
                tuple(map(self._row, motion.actors)),
            )
            row = claims, actors, round(motion.duration_ms), motion.yields
            self._by_count.setdefault(count, []).append(row)

    def _row(self, actor: Actor) -> Hashable:
        numbers = actor.delay_ms, *actor.at, *actor.way, *actor.aside, *(actor.window or ())
        return (
            page_id(actor.anchor),
            self._gestures.number(actor.gesture),
            self._symbols.number(actor.shape) if actor.shape else 0,
            *[(number and round(number, 1)) or 0 for number in numbers],
        )
