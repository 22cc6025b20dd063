"""Places and draws the flag of a read: a pole after its read index, a banner, and the bar of applied entries."""

from collections.abc import Iterator, Sequence
from typing import get_args

from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    circle,
    polygon,
    polylines,
    round_stroke,
    rounded,
    segment,
)
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.logs.card_glyphs import first_fitting
from raftviz.ui.stage.logs.grid import TEXT_LINE, LogGrid, RowShape
from raftviz.ui.stage.logs.pieces import AppliedLook, FlagLook, Piece, PointerLook
from raftviz.ui.stage.model.cards.read_flags import ConditionState, ReadCondition, ReadFlag
from raftviz.ui.stage.motion.piece_id import PieceId

_SIGN, _NOTCH, _AROUND_TITLE = 1.4, 0.7, 0.7
"""The widths of a condition's sign, of the banner's notch, and around the title, in text sizes."""

_THIN_BAR = 3
"""The height in pixels of a bar that leaves the first line to other things."""

_SIGNS = {"met": ((-1, 0.1), (-0.3, 0.8), (1, -0.8)), "skipped": ((-1, 0), (1, 0))}


def flag_pieces(
    flag: ReadFlag, grid: LogGrid, room: Box | None, *, is_alone: bool
) -> Iterator[Piece]:
    """Yield the parts of a flag. Its banner stays in the ``room``. If it ``is_alone``, its bar has a label."""
    shape, size = grid.shape, grid.shape.small
    pole = None if flag.index is None else _end(shape, flag.index)
    end = shape.left if flag.applied is None else _end(shape, flag.applied)
    banner = room and _banner_box(flag, room, pole, size) if grid.places.lines else room
    if end > shape.left:
        bar = Box(shape.left + 2, shape.high + 1, end - shape.left - 4, _THIN_BAR)
        thick = bar._replace(y=shape.high + 3, h=round(1.15 * size))
        is_free = is_alone and grid.places.lines and not (banner and banner.touches(thick))
        look = AppliedLook(flag.applied or 0, size)
        yield Piece(look, thick if is_free else bar, id=PieceId("applied"))
    if banner and banner.w > 2 * size:
        yield Piece(FlagLook(flag, size), banner, id=PieceId("read flag"))
    if pole is not None:
        bottom: float = shape.high + _THIN_BAR
        if banner and grid.places.lines and banner.x >= pole:
            bottom = banner.y + banner.h
        box = Box(pole - 3, -3, 6, bottom + 3)
        yield Piece(PointerLook("read_index"), box, id=PieceId("read pole"))


def _end(shape: RowShape, index: int) -> float:
    """Return where the column of an index ends, even if it is a fold."""
    column = shape.column_of(index)
    return column.x + column.w if column else shape.end_of(index)


def _banner_box(flag: ReadFlag, room: Box, pole: float | None, size: int) -> Box:
    """Return the place of a banner: after its pole if the shortest words fit there, or else before it."""
    is_high = room.h >= 2 * size and bool(flag.conditions)
    title = max(text_width(it, size, bold=True) for it in _title_lines(flag, is_high=is_high))
    least, most = (
        title
        + _AROUND_TITLE * size
        + max(
            [
                text_width(it.wordings[at], size, bold=it.state != "met") + (_SIGN + _NOTCH) * size
                for it in flag.conditions
            ],
            default=0,
        )
        for at in (-1, 0)
    )
    right, x = room.x + room.w, max(room.x, pole or room.x)
    if pole is None or right - x < least:
        x = max(room.x, min(pole or right, right) - most)
    high = room.h if is_high else min(room.h, round(TEXT_LINE * size) + 2)
    return Box(x, room.y, min(most, right - x), high)


def _title_lines(flag: ReadFlag, *, is_high: bool) -> Sequence[str]:
    return flag.title if is_high else (" ".join(flag.title),)


def draw_pole(box: Box, theme: Theme) -> Drawing:
    """Draw the pole of a flag. In the key, it has a small banner of its own."""
    is_sample = box.w > box.h / 2
    top, bottom = (box.at(0.1 if is_sample else 0.5, down) for down in (0, 1))
    yield Figure(segment(top, bottom), Stroke(theme.text, 2 * theme.stroke))
    if is_sample:
        corners = (0.1, 0), (1, 0), (0.75, 0.33), (1, 0.66), (0.1, 0.66)
        yield Figure(polygon(box.at(*corner) for corner in corners), fill=theme.text)
    else:
        yield Figure(circle(top[0], top[1] + box.w / 2, box.w / 2), fill=theme.text)


def draw_applied(look: AppliedLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw the bar that ends at the last applied entry."""
    tip = 1 - min(0.5, 0.45 * box.h / box.w)
    corners = (0, 0), (tip, 0), (1, 0.5), (tip, 1), (0, 1)
    yield Figure(polygon(box.at(*corner) for corner in corners), fill=theme.muted)
    words = box._replace(x=box.x + 4, w=tip * box.w - 4)
    if box.h >= look.size and first_fitting(("applied",), look.size, words.w, typeface):
        yield typeface.in_box("applied", words, look.size, theme.surface, align=-1)


def draw_flag(look: FlagLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a banner. If room is short, it shows the condition that matters most."""
    flag, size, is_high = look.flag, look.size, box.h >= 2 * look.size
    conditions, lines = flag.conditions, _title_lines(flag, is_high=is_high)
    wide = max(typeface.width(line, size, bold=True) for line in lines) + _AROUND_TITLE * size
    tab, body = box._replace(w=min(wide, box.w)), box._replace(x=box.x + wide, w=box.w - wide)
    widths = [typeface.width(it.wordings[-1], size, bold=True) for it in conditions]
    is_narrow = max(widths, default=0) + (_SIGN + 0.5) * size > body.w
    if conditions and (is_narrow or not is_high):
        conditions = (min(conditions, key=lambda it: get_args(ConditionState).index(it.state)),)
        if is_high:  # The title moves above this condition.
            tab, lines = box._replace(h=box.h / 2), _title_lines(flag, is_high=False)
            body = tab.moved(0, tab.h)
    if conditions and body.w > (_SIGN + _NOTCH) * size:
        edge, notch = body.grown(0, -0.5), 1 - 0.5 * size / body.w
        corners = (0, 0), (1, 0), (notch, 0.5), (1, 1), (0, 1)
        outline = polygon(edge.at(*corner) for corner in corners)
        yield Figure(outline, Stroke(theme.text, theme.stroke), theme.surface)
        high = (body.h - 3) / len(conditions)
        for at, condition in enumerate(conditions):
            line = Box(body.x, body.y + 1 + at * high, body.w - 0.5 * size, high)
            yield from _condition(condition, line, size, theme, typeface)
    yield Figure(rounded(tab, 1), fill=theme.text)
    for at, text in enumerate(lines):
        y = tab.y + tab.h / 2 + (at - len(lines) / 2) * 1.1 * size
        yield typeface.in_box(text, tab._replace(y=y, h=1.1 * size), size, theme.surface, bold=True)


def _condition(it: ReadCondition, box: Box, size: int, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a tick for a met condition, a ring for a waiting one, and a dash for a skipped one."""
    center, half = (box.x + 0.55 * _SIGN * size, box.y + box.h / 2), 0.32 * size
    sign = (
        polylines(_SIGNS[it.state], size=half, at=center)
        if it.state in _SIGNS
        else circle(*center, half)
    )
    yield Figure(sign, round_stroke(theme.good if it.state == "met" else theme.text, 0.14 * size))
    room = box._replace(x=box.x + _SIGN * size, w=box.w - _SIGN * size)
    for bold in (it.state != "met", False):
        if text := first_fitting(it.wordings, size, room.w, typeface, bold=bold):
            yield typeface.in_box(text, room, size, theme.text, bold=bold, align=-1)
            return
