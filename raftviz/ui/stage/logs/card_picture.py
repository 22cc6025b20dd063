"""One picture of the cards, in which motions look up pieces by their identity."""

from collections import defaultdict
from collections.abc import Collection
from functools import cached_property

import attrs
from msgspec.structs import replace

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Typeface
from raftviz.ui.base.theme.shape import Shape
from raftviz.ui.stage.logs import motion_shapes
from raftviz.ui.stage.logs.grid import LogGrid
from raftviz.ui.stage.logs.pieces import AnswerLook, CardLook, OutlineLook, Piece
from raftviz.ui.stage.motion.actors import Actor
from raftviz.ui.stage.motion.gestures import Gesture
from raftviz.ui.stage.motion.piece_id import PieceId

_SURROUNDING = CardLook, OutlineLook, AnswerLook
"""These looks lie around other pieces, so they're in nobody's way."""


@attrs.frozen(eq=False, slots=False)
class CardPicture:
    """The pieces of the cards, in the order in which they're painted."""

    pieces: list[Piece]
    grid: LogGrid
    typeface: Typeface

    @cached_property
    def by_id(self) -> dict[PieceId, Piece]:
        """The pieces that have an identity."""
        return {piece.id: piece for piece in self.pieces if piece.id}

    @cached_property
    def _by_owner(self) -> dict[int, dict[PieceId, Piece]]:
        owned: dict[int, dict[PieceId, Piece]] = defaultdict(dict)
        for name, piece in self.by_id.items():
            owned[name.owner][name] = piece
        return owned

    def of(self, owner: int, *kinds: str) -> dict[PieceId, Piece]:
        """Return a server's pieces of some kinds. Those above the cards belong to 0."""
        return {name: piece for name, piece in self._by_owner[owner].items() if name.kind in kinds}

    def in_line_with(self, other: "CardPicture", server: int) -> "CardPicture":
        """Return a picture in which a server's card has the height that it has in another picture."""
        down = other.by_id[head_of(server)].box.y - self.by_id[head_of(server)].box.y
        if not down:
            return self
        own = self._by_owner[server].values()
        return attrs.evolve(self, pieces=[replace(it, box=it.box.moved(0, down)) for it in own])

    def cell(self, server: int, index: int) -> Box | None:
        """Return the place of a server's tile, even an empty one, or None if it's folded."""
        column, places = self.grid.shape.column_of(index), self.grid.places
        top = self.by_id[PieceId("card", owner=server)].box.y + places.padding + places.title
        return self.grid.shape.tile(column, top) if column and not column.is_fold else None

    def obstacles(self, lane: Box, but: Collection[PieceId] = ()) -> list[Box]:
        """Return the boxes of the pieces that something would cross in a lane."""
        return [
            piece.box
            for piece in self.pieces
            if piece.box.touches(lane) and type(piece.look) not in _SURROUNDING
            if piece.id is None or piece.id not in but
        ]

    def extra(self, anchor: PieceId, shape: Shape, box: Box, gesture: Gesture) -> Actor:
        """Return an actor that isn't a piece of this picture, and rests in a box."""
        (x, y), (anchor_x, anchor_y) = box.at(0.5, 0.5), self.by_id[anchor].box.at(0.5, 0.5)
        return Actor(anchor, gesture, shape, (x - anchor_x, y - anchor_y))

    def ghost(self, anchor: PieceId, piece: Piece, gesture: Gesture) -> Actor:
        """Return an actor for a piece of an earlier picture."""
        return self.extra(anchor, motion_shapes.whole(piece.look, piece.box), piece.box, gesture)


def seen_from(box: Box, window: Box) -> Box:
    """Return a window relative to the center of an actor's box."""
    x, y = box.at(0.5, 0.5)
    return window.moved(-x, -y)


def head_of(server: int) -> PieceId:
    """Return the piece that each card has, and that stays beside its tiles."""
    return PieceId("head", owner=server)


def row_of(owner: int) -> PieceId:
    """Return the claim of each motion that moves tiles along a row. Two of them could collide."""
    return PieceId("row", owner=owner)
