"""Arranges and draws the line above the band: the seat map with its tickets, and the clients' other results."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Literal, NamedTuple

from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.primitives import Drawing, Figure, Typeface, polygon, round_stroke
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.logs.grid import MARGIN, LogGrid
from raftviz.ui.stage.logs.pieces import CapsuleLook, Piece, PlaneLook, TextLook
from raftviz.ui.stage.model.cards.promises import Promise, Promises
from raftviz.ui.stage.motion.piece_id import PieceId

SEAT_MAP_LABEL, _TOLD = ("tickets", "passengers hold"), "clients were told"

_NOSE, _TAIL, _LONGEST_NAME = 2.2, 3.6, 7
"""These and the following lengths are multiples of the text size."""

_TWO_LINES, _TICKET, _LOW_TICKET = 2.9, 2.4, 1.45
"""The least height of a plane whose tickets have two lines, and the heights of tickets."""

_GAP, _LEAST_SEATS = 2, 4


class _Place(NamedTuple):
    """A ticket, a result or an empty seat, before it has a position."""

    look: CapsuleLook
    width: int
    id: PieceId | None = None
    half: Literal["", "upper", "lower"] = ""
    """Two tickets for one seat share its place, one above the other."""


def promises_width(promises: Promises, size: int) -> float:
    """Return the width that a slide keeps for the red and the newest promises, as a multiple of the text size."""
    places = _kept([_ticket(it, size, is_low=False) for it in promises.tickets], 13 * size)
    plane = (_NOSE + _TAIL + 1) * size + text_width(SEAT_MAP_LABEL[0], size) if places else 0
    results = _kept([_result(it, size) for it in promises.results], 20 * size)
    return (plane + _width([*places, *results]) + 2 * MARGIN) / size


def promise_pieces(grid: LogGrid, promises: Promises) -> Iterator[Piece]:
    """Yield the plane and the results. They begin above the servers' names, so they don't look like a log."""
    line, size, needs = grid.promise_line, grid.shape.small, grid.room.needs
    results = [_result(it, size) for it in promises.results]
    x, high = line.x, min(line.h, grid.places.line)
    y = line.y + (line.h - high) // 2
    if promises.tickets or (promises.has_seats and not (needs and needs.headings < 3)):
        latest = [it for it in results if it.look.kind == "harm"] or results[-1:]
        plane = [*_seat_map(line._replace(w=line.w - _width(latest)), promises.tickets, size)]
        yield from plane
        x += plane[0].box.w
    elif results and (wide := text_width(_TOLD, size) + _GAP) + _width(results[-2:]) <= line.w:
        yield Piece(TextLook(_TOLD, size, align=-1), Box(x, y, wide, high))
        x += wide
    yield from _in_a_row(_kept(results, line.x + line.w - x), Box(x, y, 0, high))


def _seat_map(line: Box, tickets: Sequence[Promise], size: int) -> Iterator[Piece]:
    """Yield the plane and its seats. Spare seats give way first, then the label, the next seat and old tickets."""
    is_low, ends = line.h < _TWO_LINES * size, round((_NOSE + _TAIL) * size)
    sold = [_ticket(it, size, is_low=is_low) for it in tickets]
    if not is_low:
        sold = _stacked(tickets, sold, size)
    label: tuple[str, ...] = (
        SEAT_MAP_LABEL if line.h >= _TICKET * size else (" ".join(SEAT_MAP_LABEL),)
    )
    words = round(max(text_width(text, size) for text in label)) + size
    seats = _with_empty_seats(tickets, sold, size, is_low=is_low)
    if ends + _width([*sold[-_LEAST_SEATS:], seats[-1]]) + words > line.w:
        label, words = SEAT_MAP_LABEL[:1], round(text_width(SEAT_MAP_LABEL[0], size)) + size
    if (
        ends + _width([it for it in sold if it.look.kind == "harm"][-_LEAST_SEATS:]) + words
        > line.w
    ):
        label, words = (), 0
    free = line.w - ends - words
    while seats and seats[-1].id is None and _width(seats) > free:
        seats.pop()
    if _width(seats) > free:
        seats = _kept(sold, free)
    high = min(round((_LOW_TICKET if is_low else _TICKET) * size), line.h - 4)
    plane = line._replace(w=ends + _width(seats) + words)
    yield Piece(PlaneLook(size, high + 4, words, label), plane)
    yield from _in_a_row(seats, Box(line.x + _NOSE * size, line.y + (line.h - high) / 2, 0, high))


def _stacked(tickets: Sequence[Promise], sold: list[_Place], size: int) -> list[_Place]:
    """Put two red tickets for one seat in one place. Side by side, both passengers would seem to fit."""
    places = [*sold]
    for at, pair in enumerate(pairwise(tickets)):
        if (
            pair[0].seat
            and all(it.is_broken and it.seat == pair[0].seat for it in pair)
            and not places[at].half
        ):
            upper, lower = (_ticket(it, size, is_low=True) for it in pair)
            wide = max(upper.width, lower.width, sold[at].width)
            places[at] = upper._replace(width=wide, half="upper")
            places[at + 1] = lower._replace(width=wide, half="lower")
    return places


def _with_empty_seats(
    tickets: Sequence[Promise], sold: list[_Place], size: int, *, is_low: bool
) -> list[_Place]:
    """Add the first few seats that nobody has a ticket for, and the next one, so the plane doesn't look full."""
    seats = [(ticket.seat, place) for ticket, place in zip(tickets, sold, strict=True)]
    taken = {ticket.seat for ticket in tickets}
    first = range(1, _LEAST_SEATS + 1) if min(taken, default=1) <= _LEAST_SEATS else ()
    empty = {*first, max(taken, default=0) + 1} - taken
    wide = round((2 if is_low else 4) * size)
    seats += [(seat, _Place(CapsuleLook((str(seat),), "seat", size), wide)) for seat in empty]
    return [place for _, place in sorted(seats, key=lambda seat: seat[0])]


def _ticket(ticket: Promise, size: int, *, is_low: bool) -> _Place:
    seat = f"seat {ticket.seat}" if ticket.seat else "seat"
    lines = (f"{ticket.seat or ''} {ticket.text}".strip(),) if is_low else (seat, ticket.text)
    name = min(text_width(lines[-1], size, bold=True), _LONGEST_NAME * size)
    wide = max(name, 0 if is_low else text_width(seat, size)) + 0.7 * size
    look = CapsuleLook(lines, "harm" if ticket.is_broken else "receipt", size, ticket.words)
    return _Place(look, round(wide), PieceId(f"promise {ticket.number}"))


def _result(result: Promise, size: int) -> _Place:
    look = CapsuleLook((result.text,), result.kind, size, result.words)
    wide = min(text_width(result.text, size, bold=result.is_broken), 2 * _LONGEST_NAME * size)
    return _Place(look, round(wide + 0.6 * size), PieceId(f"promise {result.number}"))


def _width(places: Sequence[_Place]) -> int:
    return sum([place.width + _GAP for place in places if place.half != "upper"])


def _kept(places: Sequence[_Place], free: float) -> list[_Place]:
    """Return the places that fit, in their order. The red ones stay first, and then the last ones."""
    kept: list[_Place] = []
    for place in sorted(places, key=lambda place: place.look.kind == "harm")[::-1]:
        if _width([*kept, place]) > free:
            break
        kept.append(place)
    return [place for place in places if place in kept]


def _in_a_row(places: Sequence[_Place], start: Box) -> Iterator[Piece]:
    x = round(start.x)
    for place in places:
        box = start._replace(x=x, w=place.width)
        if place.half:
            high = _LOW_TICKET * place.look.size
            box = box._replace(y=box.y + box.h / 2 - (high if place.half == "upper" else 0), h=high)
        yield Piece(place.look, box, id=place.id)
        x += _width([place])


def draw_plane(look: PlaneLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a plane from above, with its nose on the left and its label behind it."""
    size, (left, y), half = look.size, box.at(0, 0.5), look.cabin / 2
    right = box.x + box.w - look.label_width
    nose, tail, reach = left + _NOSE * size, right - _TAIL * size, box.h / 2
    edge = round_stroke(blend(theme.surface, theme.muted, 0.8), theme.stroke)
    wing, fin = (nose + (tail - nose) / 5, 5 * size, half), (right - 2.4 * size, 1.3 * size, 0)
    for (x, wide, root), tip in ((wing, reach), (fin, min(reach, 1.15 * half))):
        upper = (x, -root), (x + 0.75 * wide, -tip), (x + 1.2 * wide, -tip), (x + wide, -root)
        points = *upper, *[(across, -down) for across, down in reversed(upper)]
        yield Figure(polygon(points, at=(0, y)), edge, blend(theme.surface, theme.muted, 0.35))
    body = (
        ("move", nose, y - half),
        ("line", tail, y - half),
        ("quad", tail + size, y - half, right, y),
        ("quad", tail + size, y + half, tail, y + half),
        ("line", nose, y + half),
        ("arc", left, y - half, 2 * _NOSE * size, 2 * half, 270, -180),
        ("close",),
    )
    yield Figure(body, edge, theme.surface)
    x, down = left + 1.3 * size, 0.45 * half
    window = ("move", x, y - down), ("quad", x - size, y, x, y + down)
    yield Figure(window, round_stroke(edge.color, 0.22 * size))
    for at, text in enumerate(look.label):
        top = y + (at - len(look.label) / 2) * 1.2 * size
        line = Box(right + size / 2, top, look.label_width - size / 2, 1.2 * size)
        yield typeface.in_box(text, line, size, theme.muted, align=-1)
