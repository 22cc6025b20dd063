"""Places the captions of messages, which say in words what each message is.

A caption rides on its message, but stops before it would cover a server. If it would cover another
caption, it moves aside. If there is no room, the less important message stays a dot, and a dot waits
beside a caption that would hide it. The script of shared pages repeats ``placed`` and ``uncovered``.
"""

from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import groupby, product
from math import ceil, hypot
from operator import itemgetter

from raftviz.core.explain.message_words import MessageWords
from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box, Line, text_width
from raftviz.ui.base.theme.message_symbols import Shape
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.stage.ring.layout_types import Layout
from raftviz.ui.stage.ring.message_data import Caption, CaptionFace, CaptionSign, Messages
from raftviz.ui.stage.ring.symbol_data import TIMER_REACH

MOST_CAPTIONS = 10
"""The maximum number of messages with a caption. More captions would hide the links."""

MOST_TRIED = 80
"""The number of other places that are tried for a caption, beginning at its message."""

MOST_UNCOVERED = 40
"""Among more messages than these, a single dot that a caption hides does not matter."""

DOT_ROOM, DOT_STEPS = 5.0, 24
"""The distance in pixels between a dot and a caption, and the number of places that are tried for it."""

GAP = 2.0
"""The minimum distance in pixels between two captions."""

PADDING, TAG, TILE = 0.55, 0.72, 3.7
"""The space beside the words, the text size of the term and the width of a tile, in text sizes."""

_MOST_TILES = 2

_STEPS = 12
"""The number of places that are tried along a link."""

_DETOUR = 80.0

_MOST_COVERED = 0.6
"""A caption that would cover more than this part of its link stands beside it."""

Point = tuple[float, float]

_Edges = tuple[float, float, float, float]
"""The left, top, right and bottom edge of a rectangle."""

Spot = tuple[float, float, float]
"""A free place, and by how many pixels it counts as farther from the message than it is."""


def caption_face(
    words: MessageWords, shape: Shape, term: int, font: float, committed: int = 0, ends: str = ""
) -> CaptionFace:
    """Return the appearance of a caption. Entries up to the index ``committed`` are committed."""
    tiles = tuple((entry, entry.index <= committed) for entry in words.entries[:_MOST_TILES])
    has_more = len(words.entries) > _MOST_TILES
    wide = text_width(words.text, font) + 2 * PADDING * font + tag_width(term, ends, font)
    wide += len(tiles) * TILE * font + (font if has_more else 0.0)
    high = (2.3 if tiles else 2.0 if term and ends else 1.7) * font
    return CaptionFace(shape, words.text, term, font, wide / 2, high / 2, tiles, has_more, ends)


def tag_lines(term: int, ends: str) -> list[str]:
    """Return the small lines at the beginning of a caption. Messages of clients have no term."""
    return [line for line in (ends, short_terms(f"t{term}") if term else "") if line]


@lru_cache(maxsize=256)
def tag_width(term: int, ends: str, font: float) -> float:
    """Return the width of the small lines at the beginning of a caption."""
    return max(
        [text_width(one, TAG * font) + 0.2 * font for one in tag_lines(term, ends)], default=0.0
    )


def caption(
    plan: Layout, source: Address, target: Address, face: CaptionFace, rank: int
) -> Caption | None:
    """Return a caption with the places where it covers no server or client, or None if there are none."""
    ends = min(source, target), max(source, target)
    places = _places(
        plan, *ends, 4 * ceil(face.half_w / 4), ceil(face.half_h), roams=bool(face.ends)
    )
    if places is None:
        return None
    # Of two equally important captions, the one on an outer link comes first, because it has less room.
    lane, spots, is_outer = places
    return Caption(face, 2 * rank - is_outer, lane, spots)


@lru_cache(maxsize=2048)
def _places(
    plan: Layout, source: Address, target: Address, half_w: float, half_h: float, *, roams: bool
) -> tuple[Line, tuple[Spot, ...], bool] | None:
    """Return a link's longest free stretch, the free places near it, and whether it is an outer link.

    A caption that names its sender and its receiver ``roams``: at last, it can stand anywhere.
    """
    link = Line(*plan.spot(source)[:2], *plan.spot(target)[:2])
    (ux, uy), reach = link.direction, TIMER_REACH * plan.radius
    # At this distance, the caption touches the link with its edge.
    aside = abs(uy) * half_w + abs(ux) * half_h
    clients = [box.grown(half_w + GAP, half_h + GAP) for box in plan.client_boxes]

    def place(x: float, y: float) -> Point | None:
        x = min(max(x, half_w + 1), plan.width - half_w - 1)
        if not half_h < y < plan.footer.y - half_h or any(box.contains(x, y) for box in clients):
            return None
        for spot in plan.servers.values():
            dx, dy = abs(x - spot.x) - half_w, abs(y - spot.y) - half_h
            if dx < reach and dy < reach and hypot(max(dx, 0.0), max(dy, 0.0)) < reach:
                return None
        return x, y

    lane, spots = None, list[Spot]()
    out = _outer_side(plan, link)
    shifts = [0.0, *(side * far for far in (0.55, 1.1, 1.8) for side in (out or 1, -out or -1))]
    covered = 2 / max(abs(ux) / half_w, abs(uy) / half_h, 1e-9)
    if covered > _MOST_COVERED * (hypot(link.x2 - link.x1, link.y2 - link.y1) - 2 * reach):
        # On the link, the caption would hide the direction of the arrow.
        shifts.sort(key=lambda shift: (-abs(shift), -shift * out))
    for shift in shifts:
        points = (link.at(step / _STEPS) for step in range(1, _STEPS))
        row = [place(x - uy * shift * aside, y + ux * shift * aside) for x, y in points]
        runs = [[*filter(None, run)] for is_free, run in groupby(row, bool) if is_free]
        # Inside of the ring, a caption of an outer link would seem to belong to another link.
        detour = _DETOUR if shift * out < -1 else 0.0
        spots += [(*at, detour) for at in (row[::2] if shift else row) if at]
        if lane is None and runs:
            longest = max(runs, key=len)
            # At the ends, the caption would hide the head of the arrow.
            longest = longest[1:-1] or longest
            lane = Line(*longest[0], *longest[-1])
    # Between close servers, only the middle of the ring has room.
    inward = Line(*link.at(0.5), plan.ring.x, plan.ring.y)
    spots += [(*at, _DETOUR) for part in (0.4, 0.6, 0.8, 1.0) if (at := place(*inward.at(part)))]
    for x, y in (
        product((0.1, 0.3, 0.5, 0.7, 0.9), (0.07, 0.2, 0.35, 0.5, 0.65, 0.8)) if roams else ()
    ):
        if at := place(x * plan.width, y * plan.height):
            spots.append((*at, 2 * _DETOUR))
    return (lane or Line(*spots[0][:2], *spots[0][:2]), tuple(spots), out != 0) if spots else None


def _outer_side(plan: Layout, link: Line) -> int:
    """Return 1 or -1 for a link's side without servers, or 0 if both sides are alike."""
    ux, uy = link.direction
    sides = [(spot.y - link.y1) * ux - (spot.x - link.x1) * uy for spot in plan.servers.values()]
    return (min(sides) < -1) - (max(sides) > 1)


def placed(
    wanted: Iterable[tuple[int, Caption, float, float]], keep_free: Sequence[Box]
) -> tuple[CaptionSign, ...]:
    """Return the captions that have room. They cover neither each other nor ``keep_free``.

    ``wanted`` has the id, the caption and the position of each message, the most important first.
    """
    taken = [(x - GAP, y - GAP, x + w + GAP, y + h + GAP) for x, y, w, h in keep_free]
    signs = []
    for flight_id, one, x, y in wanted:
        wide, high = one.face.half_w, one.face.half_h
        at = _first_free((one.lane.nearest(x, y),), wide, high, taken)
        if at is None:
            others = sorted([(hypot(a - x, b - y) + more, a, b) for a, b, more in one.spots])
            at = _first_free(map(itemgetter(1, 2), others[:MOST_TRIED]), wide, high, taken)
        if at is not None:
            taken.append(_edges(*at, wide + GAP, high + GAP))
            signs.append(CaptionSign(flight_id, one.face, *at, x, y))
    return tuple(signs)


def uncovered(messages: Messages, signs: Sequence[CaptionSign]) -> Messages:
    """Move each message without a caption along its link, to the nearest place that no caption hides."""
    if not len(signs) < len(messages) <= MOST_UNCOVERED:
        return messages
    taken = [_edges(one.x, one.y, one.face.half_w, one.face.half_h) for one in signs]
    captioned, xs, ys = {one.flight_id for one in signs}, [*messages.xs], [*messages.ys]
    for at, (way, x, y) in enumerate(zip(messages.ways, xs, ys, strict=True)):
        if way.flight_id in captioned or _first_free([(x, y)], DOT_ROOM, DOT_ROOM, taken):
            continue
        x1, y1, x2, y2 = line = way.line
        part = hypot(x - x1, y - y1) / (hypot(x2 - x1, y2 - y1) or 1.0)
        nearest = _dot_places(line, int(2 * DOT_STEPS * part))
        xs[at], ys[at] = _first_free(nearest, DOT_ROOM, DOT_ROOM, taken) or (x, y)
    return Messages(messages.ways, xs, ys, messages.tail)


@lru_cache(maxsize=2048)
def _dot_places(line: Line, half_steps: int) -> list[Point]:
    """Return the places on a line, the nearest first, for a dot that has passed ``half_steps`` half steps."""
    steps = sorted(range(DOT_STEPS + 1), key=lambda step: abs(2 * step - half_steps - 0.5))
    return [line.at(step / DOT_STEPS) for step in steps]


def _edges(x: float, y: float, half_w: float, half_h: float) -> _Edges:
    return x - half_w, y - half_h, x + half_w, y + half_h


def _first_free(
    places: Iterable[Point], wide: float, high: float, taken: list[_Edges]
) -> Point | None:
    # Each frame runs this loop hundreds of times, so it only compares numbers.
    for x, y in places:
        above, below = y - high, y + high
        for left, top, right, bottom in taken:
            if above < bottom and top < below and x - wide < right and left < x + wide:
                break
        else:
            return x, y
    return None
