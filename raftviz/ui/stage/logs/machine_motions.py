"""The motion of a state machine: a small copy of each applied entry travels to its seat."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.logs import motion_shapes as shapes
from raftviz.ui.stage.logs.card_glyphs import Chip, machine_chips
from raftviz.ui.stage.logs.card_picture import CardPicture
from raftviz.ui.stage.logs.pieces import MachineLook, Piece
from raftviz.ui.stage.motion import gestures
from raftviz.ui.stage.motion.actors import Actor, Motion
from raftviz.ui.stage.motion.piece_id import PieceId

_AFTER_COMMIT_MS = 90

_BELOW_TILES = "note", "facts", "struck", "sessions", "members", "read flag"


def applied(
    old: CardPicture, new: CardPicture, server: int, indexes: Sequence[int]
) -> Iterator[Motion]:
    """Yield the motion for the entries that a server has applied. Older values make room for the new ones."""
    name = PieceId("machine", owner=server)
    piece = new.by_id.get(name)
    if piece is None or not isinstance(piece.look, MachineLook) or piece == old.by_id.get(name):
        return
    before, chips = _chips(old, name), _chips(new, name)
    arriving = [chip for value, chip in chips.items() if value not in before]
    if not arriving:
        return
    size, staying = piece.look.size, [value for value in chips if value in before]

    def actor(chip: Chip, gesture: gestures.Gesture) -> Actor:
        return new.extra(name, shapes.chip(chip, size), chip.box, gesture)

    # Values that change their order would pass over each other.
    ways = {round(before[value].box.x - chips[value].box.x) for value in staying}
    way = ways.pop() if len(ways) == 1 else 0
    actors = [Actor(name, gestures.STAY, shapes.omission(piece.look, piece.box))]
    actors += [replace(actor(chips[it], gestures.MAKE_ROOM), way=(way, 0)) for it in staying]
    actors += [
        actor(chip, gestures.TAKE_SEAT.old)
        for value, chip in before.items()
        if value not in chips and not staying
    ]
    actors += [actor(chip, gestures.TAKE_SEAT.new) for chip in arriving]
    tiles = [new.by_id.get(PieceId("tile", index, server)) for index in indexes]
    copies = [*_copies(new, name, [tile for tile in tiles if tile and _has_effect(tile)], arriving)]
    is_sliding = any(tile and tile.id not in old.by_id for tile in tiles)
    delay_ms = gestures.duration_ms(gestures.SLIDE) if is_sliding else _AFTER_COMMIT_MS
    yield Motion((name,), tuple(replace(it, delay_ms=delay_ms) for it in actors))
    if copies:
        yield Motion((_lane_of(server),), tuple(replace(it, delay_ms=delay_ms) for it in copies))


def lanes_taken(old: CardPicture, new: CardPicture) -> Iterator[Motion]:
    """End the travels of copies on the cards where something has appeared below the tiles."""
    arrived = new.by_id.keys() - old.by_id.keys()
    if servers := {name.owner for name in arrived if name.kind in _BELOW_TILES}:
        yield Motion(tuple(map(_lane_of, sorted(servers))))


def _lane_of(server: int) -> PieceId:
    return PieceId("lane", owner=server)


def _chips(picture: CardPicture, name: PieceId) -> dict[tuple[str, str], Chip]:
    piece = picture.by_id.get(name)
    if piece is None or not isinstance(piece.look, MachineLook):
        return {}
    chips = machine_chips(piece.look, piece.box, picture.typeface)
    return {(chip.value.seat, chip.value.text): chip for chip in chips}


def _has_effect(tile: Piece) -> bool:
    is_skipped = isinstance(tile.look, TileLook) and tile.look.is_skipped
    return bool(tile.entry and tile.entry.command) and not is_skipped


def _copies(
    new: CardPicture, machine: PieceId, tiles: list[Piece], seats: list[Chip]
) -> Iterator[Actor]:
    """Send a copy of each tile to its seat. If the two don't pair up, it's unclear which entry made which value."""
    if len(tiles) != len(seats) or len({seat.box.y for seat in seats}) > 1:
        return
    lane = _free_lane(new, tiles[0].box, seats[-1].box)
    for tile, seat in zip(tiles, seats, strict=True) if lane else ():
        assert lane is not None
        assert isinstance(tile.look, TileLook)
        wide = round(min(tile.box.w, seat.box.w, 3.5 * lane.h)) - 2
        box = Box.around(seat.box.at(0.5, 0)[0], lane.at(0, 0.5)[1], wide / 2, lane.h / 2)
        copy = new.extra(machine, shapes.small_copy(tile.look, box), box, gestures.CARRY)
        yield replace(copy, way=(tile.box.at(0.5, 0)[0] - box.at(0.5, 0)[0], 0))


def _free_lane(new: CardPicture, tile: Box, seat: Box) -> Box | None:
    """Return a lane that crosses no tile and no text: below the row, or else the thin one above it."""
    places, wide = new.grid.places, seat.x + seat.w - tile.x
    high = min(round(1.25 * new.grid.shape.small), places.gap + places.padding - 3)
    below = Box(tile.x, tile.y + tile.h + 2, wide, high)
    above = Box(tile.x, tile.y - places.padding - 2, wide, places.padding + 1)
    return next((lane for lane in (below, above) if lane.h >= 4 and not new.obstacles(lane)), None)
