"""The motions of tiles: entries are appended, checked, deleted and committed, and columns fold."""

from collections.abc import Iterator

from msgspec.structs import replace

from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.logs import motion_shapes as shapes
from raftviz.ui.stage.logs.card_picture import CardPicture, head_of, row_of, seen_from
from raftviz.ui.stage.logs.pieces import Piece
from raftviz.ui.stage.model.cards.consistency_checks import ConsistencyCheck
from raftviz.ui.stage.motion import gestures
from raftviz.ui.stage.motion.actors import Actor, Motion
from raftviz.ui.stage.motion.piece_id import PieceId

_LONGEST_SLIDE = 1.5
"""How far a tile slides into its place, in its own widths."""

_GAP = 4
"""The distance between two tiles in pixels. A tile that shakes uses half of it."""


def staggered(place: int, count: int) -> float:
    """Return the delay of one among several tiles that follow each other."""
    return place * min(gestures.STAGGER_MS, gestures.MOST_STAGGER_MS / count)


def rewritten(old: CardPicture, new: CardPicture, server: int, kept_index: int) -> Iterator[Motion]:
    """Yield the motion in which the tiles after an index fall, and only then the new ones slide in."""
    gone = {name: it for name, it in old.of(server, "tile").items() if name.column > kept_index}
    come = {name: it for name, it in new.of(server, "tile").items() if name.column > kept_index}
    struck = [name._replace(kind="struck") for name in gone]
    actors = [actor for tile in gone.values() for actor in _deleted(new, tile)]
    wait_ms = gestures.duration_ms(gestures.FALL) if actors else 0
    waiting = [name._replace(kind="outline") for name in come] + [PieceId("slot", owner=server)]
    if come:
        actors += _appended(new, come, wait_ms)
    if actors:
        actors += [Actor(name, gestures.WAIT, delay_ms=wait_ms) for name in waiting]
        yield Motion((row_of(server), *come, *struck, *waiting), tuple(actors))


def _appended(new: CardPicture, come: dict[PieceId, Piece], wait_ms: float) -> Iterator[Actor]:
    """Slide tiles in along the empty end of their row. If the row is full, they pop up."""
    name, last = max(come.items(), key=lambda item: item[0].column)
    end = last.box.x + last.box.w
    lane = last.box._replace(x=end, w=min(_LONGEST_SLIDE * last.box.w, new.grid.right - end))
    walls = new.obstacles(lane.grown(0, -_GAP), [PieceId("slot", owner=name.owner)])
    way = min([lane.w, *[wall.x - end for wall in walls]]) - _GAP
    gesture = gestures.SLIDE if way > 2 * _GAP else gestures.POP
    for place, tile in enumerate(come):
        yield Actor(tile, gesture, way=(way, 0), delay_ms=wait_ms + staggered(place, len(come)))


def _deleted(new: CardPicture, tile: Piece) -> Iterator[Actor]:
    """Strike a tile through. It falls to where the card keeps it, or else out of its place."""
    assert tile.id is not None
    assert isinstance(tile.look, TileLook)
    head, name = head_of(tile.id.owner), tile.id._replace(kind="struck")
    box, kept = new.cell(name.owner, name.column), new.by_id.get(name)
    if box is None:
        return
    struck = Piece(replace(tile.look, is_struck=True, commit="hidden", is_in_memory=False), box)
    yield new.ghost(head, replace(tile, box=box), gestures.STRIKE.old)
    if kept is None:
        yield replace(new.ghost(head, struck, gestures.FALL), way=(0, box.h))
    elif kept.box.y == box.y:
        yield Actor(name, gestures.STRIKE.new)
    else:
        yield new.ghost(head, struck, gestures.LET_GO)
        yield Actor(name, gestures.LAND, way=(0, box.y - kept.box.y))


def checked(new: CardPicture, check: ConsistencyCheck) -> Iterator[Motion]:
    """Yield the verdict on the tile at prevLogIndex. If the check fails, the tile or its empty place shakes."""
    box, head = new.cell(check.follower, check.index), head_of(check.follower)
    if box is None:
        return
    tile, way = PieceId("tile", check.index, check.follower), (_GAP / 2, 0)
    outline = tile._replace(kind="outline")
    if not check.matches:
        shaking = tile, outline, tile._replace(kind="gap")
        actors = [Actor(name, gestures.SHAKE, way=way) for name in shaking]
        if not new.obstacles(box.grown(-_GAP, -_GAP)):
            hollow = new.extra(head, shapes.hollow(box), box, gestures.HOLLOW)
            actors.append(replace(hollow, way=way))
        yield Motion((row_of(check.follower), *shaking), tuple(actors))
    radius = round(0.6 * new.grid.shape.small)
    sign, place = shapes.verdict(radius, matches=check.matches), Box(*box.at(0.5, 1), 0, 0)
    topmost = next(name for name in (outline, tile, head) if name in new.by_id)
    badge = new.extra(topmost, sign, place, gestures.VERDICT)
    yield Motion((PieceId("verdict", owner=check.follower),), (badge,))


def filled(old: CardPicture, new: CardPicture, server: int) -> Iterator[Motion]:
    """Yield the motions in which color fills the newly committed tiles, and their padlocks shut."""
    changes = [
        (name, before.look, tile.look, tile.box)
        for name, tile in new.of(server, "tile").items()
        if (before := old.by_id.get(name)) and before.entry == tile.entry
        if isinstance(before.look, TileLook) and isinstance(tile.look, TileLook)
        if (before.look.commit, tile.look.commit) == ("open", "known")
    ]
    for place, (name, _, look, box) in enumerate(changes):
        shackle = shapes.lock_part(look, box, is_shackle=True)
        actors = (
            Actor(name, gestures.FILL.old, shapes.whole(replace(look, commit="open"), box)),
            Actor(name, gestures.FILL.new, shapes.lock_part(look, box, is_shackle=False)),
            Actor(name, gestures.SHUT, shackle, way=(0, -0.25 * look.sizes[1])),
        )
        delay_ms = staggered(place, len(changes))
        yield Motion((name,), tuple(replace(it, delay_ms=delay_ms) for it in actors), yields=True)


def column_ways(old: CardPicture, new: CardPicture) -> dict[int, float]:
    """Return how far to the right each column has stood, if the log folds. Otherwise, tiles could collide."""
    before = {column.first: column for column in old.grid.shape.columns if not column.is_fold}
    if before.keys() <= set(new.grid.indexes):
        return {}
    ways: dict[int, float] = {}
    way = 0.0
    for column in new.grid.shape.columns:
        if column.is_fold:  # The columns before it would pass over its label.
            ways, way = {}, 0.0
            continue
        if earlier := before.get(column.first):
            way = earlier.x + earlier.w / 2 - column.x - column.w / 2
            if way < 0 or column.w > earlier.w:
                return {}
        elif column.first < max(before, default=0):
            return {}
        if way:
            ways[column.first] = way
    return ways


def folded(old: CardPicture, new: CardPicture, ways: dict[int, float]) -> Iterator[Motion]:
    """Yield a motion for each row, in which its columns glide to the left, and some disappear in the fold."""
    first, shape = min(ways), new.grid.shape
    column, indexes = shape.column_of(first), new.grid.indexes
    assert column is not None
    right = max(shape.right, old.grid.shape.right)
    window = Box(column.x - 1, 0, right + 2 - column.x, new.grid.room.height)
    heads = [name for name in new.by_id if name.kind == "head" and name in old.by_id]
    resting = max([index for index in indexes if index < first], default=0)
    for owner in (0, *[head.owner for head in heads]) if heads else ():
        slot, anchor = PieceId("slot", owner=owner), head_of(owner) if owner else heads[0]
        moving = [name for name in new.by_id if name.owner == owner and name.column in ways]
        actors = [Actor(slot, gestures.WAIT)]
        for name in moving:
            seen = seen_from(new.by_id[name].box, window)
            actors.append(Actor(name, gestures.GLIDE, way=(ways[name.column], 0), window=seen))
        for name, piece in old.by_id.items():
            if name.owner == owner and resting < name.column < first:
                box = piece.box.moved(-ways[first], 0)
                ghost = old.ghost(anchor, replace(piece, box=box), gestures.GLIDE)
                actors.append(replace(ghost, way=(ways[first], 0), window=seen_from(box, window)))
        yield Motion((row_of(owner), slot, *moving), tuple(actors))
