"""Finds the motions that lead from one picture of the cards to the next.

They're made only of pieces that these two pictures draw, so they can't show what the cards hide.
"""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.logs import motion_shapes as shapes
from raftviz.ui.stage.logs import tile_motions
from raftviz.ui.stage.logs.card_picture import CardPicture, head_of, row_of, seen_from
from raftviz.ui.stage.logs.grid import SYMBOL
from raftviz.ui.stage.logs.machine_motions import applied, lanes_taken
from raftviz.ui.stage.logs.pieces import HeadLook, Piece
from raftviz.ui.stage.motion import gestures
from raftviz.ui.stage.motion.actors import Actor, Motion
from raftviz.ui.stage.motion.cues import Cue
from raftviz.ui.stage.motion.piece_id import PieceId

_SWAPS = {
    "disk tile": gestures.DRAIN,
    "sessions": gestures.DRAIN,
    "duplicate": gestures.WIPE,
    "read pole": gestures.REFILL,
    "read flag": gestures.WIPE,
    "applied": gestures.WIPE,
    "members": gestures.WIPE,
}
"""How these pieces appear and change. A saved entry comes down onto the disk, and a flag unfurls from its pole."""

_LOST_IN_CRASH = "card", "tile", "struck", "machine", "sessions"


def card_motions(old: CardPicture, new: CardPicture, cues: Sequence[Cue]) -> Iterator[Motion]:
    """Yield the motions for the events between two pictures."""
    ways = tile_motions.column_ways(old, new) if cues else {}
    yield from lanes_taken(old, new)
    if ways:
        yield from tile_motions.folded(old, new, ways)
    elif cues:
        yield from _headings(old, new)
    for server in dict.fromkeys(cue.part for cue in cues):
        if head_of(server) in old.by_id and head_of(server) in new.by_id:
            own = [cue for cue in cues if cue.part == server]
            yield from _card(old.in_line_with(new, server), new, own, is_folding=bool(ways))


def _headings(old: CardPicture, new: CardPicture) -> Iterator[Motion]:
    """Let the band grow, and new tickets pop up."""
    before = old.by_id
    for name, piece in new.by_id.items():
        if name not in before and name.kind.startswith("promise"):
            yield Motion((name,), (Actor(name, gestures.POP),))
        elif name.kind == "band" and (name not in before or before[name].box.w < piece.box.w):
            yield _grown(old, new, name)


def _grown(old: CardPicture, new: CardPicture, band: PieceId) -> Motion:
    """Uncover the new end of the band. It covers the plain indexes."""
    box, earlier, swap = new.by_id[band].box, old.by_id.get(band), gestures.GROW
    start = earlier.box.x + earlier.box.w - 2 if earlier else box.x - 2
    window = box._replace(x=start, w=box.x + box.w + 2 - start).grown(0, 2)
    come = [name for name in new.of(band.owner, "committed") if name not in old.by_id]
    actors = [
        Actor(name, swap.new, window=seen_from(new.by_id[name].box, window))
        for name in (band, *come)
    ]
    for index in filter(None, (old.by_id.get(name._replace(kind="index")) for name in come)):
        ghost = new.ghost(band, index, swap.old)
        actors.append(replace(ghost, window=seen_from(index.box, window)))
    return Motion((row_of(0), band, *come), tuple(actors))


def _card(
    old: CardPicture, new: CardPicture, cues: list[Cue], *, is_folding: bool
) -> Iterator[Motion]:
    server = cues[0].part
    before, head = old.by_id[head_of(server)].look, new.by_id[head_of(server)]
    assert isinstance(before, HeadLook)
    assert isinstance(head.look, HeadLook)
    if any(cue.sender for cue in cues):
        card = PieceId("card", owner=server)
        glow = Actor(card, gestures.GLOW, shapes.glow(head.look.head.term, new.by_id[card].box))
        yield Motion((card._replace(kind="glow"),), (glow,), yields=True)
    if before.head.is_crashed != head.look.head.is_crashed:
        swap = gestures.DRAIN if head.look.head.is_crashed else gestures.REFILL
        yield _new_symbol(before, head, swap)
        yield from () if is_folding else _crashed_or_restarted(old, new, server, swap)
        return
    if (before.head.form, before.head.term) != (head.look.head.form, head.look.head.term):
        yield _new_symbol(before, head, gestures.WIPE)
    if not is_folding:
        yield from _log(old, new, cues)
    indexes = [] if is_folding else [index for cue in cues for index in cue.applied]
    yield from applied(old, new, server, indexes)
    for name, piece in new.of(server, *_SWAPS).items():
        if (earlier := old.by_id.get(name)) is None or earlier.look != piece.look:
            yield _swapped(new, piece, [earlier] if earlier else [], _SWAPS[name.kind])


def _log(old: CardPicture, new: CardPicture, cues: list[Cue]) -> Iterator[Motion]:
    server, checks = cues[0].part, [cue.check for cue in cues if cue.check]
    if checks:
        yield from tile_motions.checked(new, checks[-1])
    snapshot = new.by_id.get(PieceId("snapshot", owner=server))
    if snapshot and snapshot.id and snapshot != old.by_id.get(snapshot.id):
        # Its frame widens over the tiles that it replaces.
        replaced = [*old.of(server, "snapshot", "tile").values()]
        yield _swapped(new, snapshot, replaced, gestures.WIPE)
    else:
        yield from tile_motions.rewritten(old, new, server, min(cue.kept_index for cue in cues))
    yield from tile_motions.filled(old, new, server)
    for name, tile in new.of(server, "tile").items():
        if (earlier := old.by_id.get(name)) and _marks(earlier) != _marks(tile):
            yield _swapped(new, tile, [earlier], gestures.WIPE)


def _marks(tile: Piece) -> tuple[bool, ...]:
    """Return whether a tile is hatched, and whether it's marked as a duplicate."""
    look = tile.look
    return (look.is_in_memory, look.is_skipped) if isinstance(look, TileLook) else ()


def _new_symbol(before: HeadLook, head: Piece, swap: gestures.Swap) -> Motion:
    """Uncover a card's new symbol. The words beside it change at once."""
    assert head.id is not None
    window = seen_from(head.box, head.box._replace(w=SYMBOL * before.size).grown(2, 2))
    old = Actor(head.id, swap.old, shapes.symbol(before, head.box), window=window)
    return Motion((head.id._replace(kind="symbol"),), (old,))


def _crashed_or_restarted(
    old: CardPicture, new: CardPicture, server: int, swap: gestures.Swap
) -> Iterator[Motion]:
    """Let the color drain from a whole card, or rise in it. With two shelves, that copies the disk up."""
    card = PieceId("card", owner=server)
    window, pieces = new.by_id[card].box.grown(2, 2), new.of(server, *_LOST_IN_CRASH)
    actors = [
        Actor(name, swap.new, window=seen_from(it.box, window)) for name, it in pieces.items()
    ]
    if old.grid.shape == new.grid.shape and old.by_id[card].box == new.by_id[card].box:
        actors += [
            replace(new.ghost(card, piece, swap.old), window=seen_from(piece.box, window))
            for piece in old.of(server, *_LOST_IN_CRASH).values()
        ]
        yield Motion((row_of(server), *pieces), tuple(actors))


def _swapped(new: CardPicture, piece: Piece, earlier: list[Piece], swap: gestures.Swap) -> Motion:
    """Uncover a piece. It takes over from those of the ``earlier`` pieces that lie within its box."""
    assert piece.id is not None
    window = piece.box.grown(2, 2)
    ghosts = [
        replace(new.ghost(piece.id, ghost, swap.old), window=seen_from(ghost.box, window))
        for ghost in earlier
        if _is_within(ghost.box, window)
    ]
    return Motion((piece.id,), (*ghosts, Actor(piece.id, swap.new)), yields=True)


def _is_within(box: Box, outer: Box) -> bool:
    return outer.contains(*box.at(0, 0)) and outer.contains(*box.at(1, 1))
