"""The parts of the cluster diagram, each with its size and the function that paints it.

The window paints each shape once into an image, and a shared page contains it as a drawing. So both show
the same symbols.
"""

from collections.abc import Callable, Hashable, Iterator
from functools import lru_cache
from math import cos, pi, sin
from typing import NamedTuple, TypeVar

from PySide6.QtCore import QRectF
from PySide6.QtGui import QColor, QPainter

from raftviz.ui.base.theme.answer_mark import BADGE, AnswerMark, answer_ring
from raftviz.ui.base.theme.chart_style import colored, paint_selection
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import paint_primitives
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring import glyphs, message_glyphs, symbol_data
from raftviz.ui.stage.ring.glyphs import CENTER, pen
from raftviz.ui.stage.ring.layout_types import rim_room
from raftviz.ui.stage.ring.message_data import LaneSign, MessageFace
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.symbol_data import ServerFace, ServerSign, Sign

Symbol = TypeVar("Symbol")


class Shape(NamedTuple):
    """A symbol around the point (0, 0). Shapes with the same ``key`` look the same.

    ``paint`` receives the painter, the theme and the family of the font. ``about`` describes it in words.
    """

    key: Hashable
    wide: float
    high: float
    paint: Callable[[QPainter, Theme, str], None]
    about: str = ""


Placed = tuple[Shape, float, float]
"""A shape and the position of its center."""


def paint_placed(p: QPainter, placed: Placed, theme: Theme, family: str) -> None:
    """Paint a shape at its position with lines and texts, so that it stays sharp at every size."""
    shape, x, y = placed
    p.save()
    p.translate(x, y)
    shape.paint(p, theme, family)
    p.restore()


@lru_cache(maxsize=256)
def _disc(face: ServerFace) -> Shape:
    side = 2 * (face.radius + (rim_room(face.radius) if face.votes else 0) + 4)
    return Shape(face, side, side, lambda p, *look: glyphs.server(p, face, *look))


def server(sign: ServerSign) -> Placed:
    """Return a server without its timer and its crown."""
    return _disc(sign.face), sign.x, sign.y


def crown(sign: ServerSign) -> Placed:
    """Return the crown of a leader."""
    face, side = sign.face, 1.4 * glyphs.crown_size(sign.face)
    key = "crown", face.color, side, face.has_crown_inside
    shape = Shape(key, side, side, lambda p, theme, _: glyphs.crown(p, face, theme))
    return shape, sign.x + sign.crown[0], sign.y + sign.crown[1] + face.crown_y


def timer(face: ServerFace, left: float = 1.0) -> tuple[float, Shape, Shape]:
    """Return the radius of a server's timer, its arc, and the round end of the arc. ``left`` is from 1 to 0."""
    radius, thick = face.radius, max(1.4, 0.065 * face.radius)

    def arc(p: QPainter, theme: Theme, _: str) -> None:
        colored(p, pen(theme.term(face.color).line, thick * min(theme.stroke, 1.3)))
        # Qt counts angles in sixteenths of a degree.
        p.drawArc(QRectF(-radius, -radius, 2 * radius, 2 * radius), 90 * 16, -round(5760 * left))

    def knob(p: QPainter, theme: Theme, _: str) -> None:
        colored(p, None, theme.term(face.color).line).drawEllipse(CENTER, 0.9 * thick, 0.9 * thick)

    outer, small, key = 2 * (radius + thick + 1), 2.9 * thick + 2, (face.color, radius)
    return (
        radius,
        Shape(("timer", *key, left), outer, outer, arc),
        Shape(("knob", *key), small, small, knob),
    )


@lru_cache(maxsize=1024)
def message(face: MessageFace) -> Shape:
    """Return a capsule or a token."""
    size = 2 * face.half_w + 5, 2 * face.half_h + 5
    return Shape(face, *size, lambda p, *look: message_glyphs.message(p, face, *look), face.words)


def halo(sign: Sign) -> Placed:
    """Return the soft area behind the subject."""
    is_round = isinstance(sign, ServerSign)
    more = rim_room(sign.half[0]) + 4 if is_round else 8.0
    wide, high = (half + more for half in sign.half)

    def paint(p: QPainter, theme: Theme, _: str) -> None:
        color = QColor(theme.accent)
        color.setAlphaF(0.1 if theme.dark else 0.055)
        for less in (0.0, 2.5, 5.0):
            corner = (high if is_round else 16) - less
            box = QRectF(-wide, -high, 2 * wide, 2 * high).adjusted(less, less, -less, -less)
            colored(p, None, color).drawRoundedRect(box, corner, corner)

    return Shape(("halo", wide, high, is_round), 2 * wide + 2, 2 * high + 2, paint), sign.x, sign.y


def frame(sign: Sign, *, is_selected: bool) -> Placed:
    """Return the ring around a selected object, or the thin ring around the object under the mouse pointer."""
    is_round = isinstance(sign, ServerSign | symbol_data.VoteSign)
    wide, high = (sign.reach - 1,) * 2 if isinstance(sign, ServerSign) else sign.half
    box = QRectF(-wide, -high, 2 * wide, 2 * high)

    def paint(p: QPainter, theme: Theme, _: str) -> None:
        if is_selected:
            paint_selection(p, box, theme, round_ends=is_round)
        else:
            corner = high + 4 if is_round else 8
            colored(p, pen(theme.faint, 1.5 * theme.stroke))
            p.drawRoundedRect(box.adjusted(-3.5, -3.5, 3.5, 3.5), corner, corner)

    key = "frame", wide, high, is_round, is_selected
    return Shape(key, 2 * wide + 12, 2 * high + 12, paint), sign.x, sign.y


def answer_mark(sign: Sign, mark: AnswerMark) -> Placed:
    """Return the ring around an object that can answer a question."""
    is_round = isinstance(sign, ServerSign)
    wide, high = (half + 4 for half in ((sign.reach,) * 2 if is_round else sign.half))
    box, corner = Box.around(0, 0, wide, high), high if is_round else min(high, 10)

    def paint(p: QPainter, theme: Theme, _: str) -> None:
        paint_primitives(p, answer_ring(box, mark, theme, corner))

    size = 2 * (wide + BADGE), 2 * (high + BADGE)
    return Shape(("answer", wide, high, corner, mark), *size, paint), sign.x, sign.y


def client(sign: symbol_data.ClientSign) -> Placed:
    """Return a client."""
    name, command = sign.client.name, sign.client.command
    about = f"Client {name}{f' waits for {command}' if command else ''}"
    return _placed(
        sign.box.grown(2, 2),
        (name, command, sign.client.asked, sign.half, sign.font),
        sign,
        glyphs.client,
        about,
    )


def note(sign: symbol_data.NoteSign) -> Placed:
    """Return the note of a server."""
    about = " ".join([line.text for line in sign.lines])
    return _placed(sign.box.grown(2, 0), (sign.lines, sign.font), sign, glyphs.note, about)


def ground(picture: ClusterPicture) -> Iterator[Placed]:
    """Yield the islands, the links and the badge of bugs."""
    for island in picture.islands:
        verdict = {None: "", True: ", can commit", False: ", cannot commit"}[
            island.island.can_commit
        ]
        about = island.island.size_words + verdict
        yield _placed(island.box.grown(2, 2), island, island, glyphs.island, about)
    for link in picture.links:
        box = link.lane.box.grown(3 * link.size, 3 * link.size)
        yield _in_place(box, link, link, message_glyphs.link)
    if rules := picture.rules:
        yield _placed(rules.box.grown(2, 2), rules, rules, glyphs.rules_mark, rules.words)


def arrowhead(sign: LaneSign) -> Placed:
    """Return the arrowhead of a lane."""
    box = Box.around(*sign.lane[4:], 2 * sign.size, 2 * sign.size)
    key = "head", sign.lane, sign.face.color, sign.face.is_routine, sign.is_cut
    return _in_place(box, key, sign, message_glyphs.arrowhead)


def _lane(sign: LaneSign, passed: float) -> Placed:
    def paint(p: QPainter, sign: LaneSign, theme: Theme) -> None:
        message_glyphs.lane_ahead(p, sign, theme)
        p.strokePath(
            message_glyphs.curve(sign.lane.until(passed)), message_glyphs.lane_pens(sign, theme)[0]
        )

    return _in_place(sign.lane.box.grown(sign.size, sign.size), (sign, passed), sign, paint)


def halos(picture: ClusterPicture) -> Iterator[Placed]:
    """Yield the halos of the subject and of highlighted objects."""
    signs = map(picture.sign, picture.halos)
    return (halo(sign) for sign in signs if sign and not isinstance(sign, symbol_data.VoteSign))


def frames(picture: ClusterPicture) -> list[Placed]:
    """Return the rings around the selected object and around the object under the mouse pointer."""
    marks = picture.marks
    rings = (
        [frame(sign, is_selected=True) for sign in picture.selected_signs] if marks.selected else []
    )
    if marks.hovered != marks.selected and (hovered := picture.sign(marks.hovered)):
        rings.append(frame(hovered, is_selected=False))
    answers = ((picture.sign(picked), mark) for picked, mark in marks.answers)
    return rings + [answer_mark(sign, mark) for sign, mark in answers if sign]


def whole(picture: ClusterPicture) -> Iterator[Placed]:
    """Yield all parts of a diagram that does not move, from the bottom to the top."""
    yield from ground(picture)
    yield from halos(picture)
    yield from map(_lane, picture.lanes, picture.passed)
    for sign in picture.servers:
        yield server(sign)
        if sign.face.has_crown:
            yield crown(sign)
        if sign.timer is not None:
            (radius, arc, knob), turn = timer(sign.face, sign.timer), 2 * pi * sign.timer
            yield arc, sign.x, sign.y
            yield knob, sign.x + radius * sin(turn), sign.y - radius * cos(turn)
    yield from map(client, picture.clients)
    yield from ((message(sign.face), sign.x, sign.y) for sign in picture.tokens)
    yield from map(note, picture.notes)
    yield from ((message(sign.face), sign.x, sign.y) for sign in reversed(picture.capsules))
    yield from frames(picture)


def paint_diagram(p: QPainter, picture: ClusterPicture, theme: Theme, family: str) -> None:
    """Paint a still diagram with lines and texts only. The window copies stored images, which is faster."""
    p.save()
    p.setRenderHint(QPainter.RenderHint.Antialiasing)
    for placed in whole(picture):
        paint_placed(p, placed, theme, family)
    p.restore()


def _placed(
    box: Box,
    key: Hashable,
    symbol: Symbol,
    draw: Callable[[QPainter, Symbol, Theme, str], None],
    about: str = "",
) -> Placed:
    shape = Shape(key, box.w, box.h, lambda p, *look: draw(p, symbol, *look), about)
    return shape, box.x + box.w / 2, box.y + box.h / 2


def _in_place(
    box: Box, key: Hashable, symbol: Symbol, draw: Callable[[QPainter, Symbol, Theme], None]
) -> Placed:
    """Return a shape for a function that draws at the coordinates of the diagram."""

    def moved(p: QPainter, symbol: Symbol, theme: Theme, _: str) -> None:
        p.translate(-box.x - box.w / 2, -box.y - box.h / 2)
        draw(p, symbol, theme)

    return _placed(box, key, symbol, moved)
