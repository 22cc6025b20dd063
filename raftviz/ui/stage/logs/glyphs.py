"""Draws the pieces of the logs. A symbol needs a look in ``pieces.py``, and a case in ``draw_look``."""

from itertools import starmap

from raftviz.ui.base.theme.answer_mark import BADGE, answer_ring
from raftviz.ui.base.theme.entry_tile import TileLook, not_durable, tile
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    circle,
    oval,
    polygon,
    polylines,
    rounded,
    rounded_from_top,
)
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.logs.pieces import (
    AnswerLook,
    ArrowLook,
    BandLook,
    BlockLook,
    CapsuleLook,
    CommitLook,
    FrameLook,
    Look,
    ServerLook,
    SignLook,
    TextLook,
)
from raftviz.ui.stage.logs.whiteboard.glyphs import CROWN, draw_arrow, draw_capsule, draw_server

_CORNER = 7.0

_OUTLINES = {
    "next_index": ((0.5, 0), (1, 1), (0, 1)),
    "read_index": ((0.5, 0), (1, 0.5), (0.5, 1), (0, 0.5)),
    "crown": CROWN,
}
_STROKES = {
    "match": (((0.27, 0.52), (0.44, 0.69), (0.74, 0.33)),),
    "mismatch": (((0.3, 0.3), (0.7, 0.7)), ((0.3, 0.7), (0.7, 0.3))),
    "paused": (((0.3, 0.1), (0.3, 0.9)), ((0.7, 0.1), (0.7, 0.9))),
}
"""The outlines and the lines of signs, in parts of their width and height."""


def band_color(theme: Theme) -> str:
    """Return the color of the band of committed entries."""
    return blend(theme.surface, theme.muted, 0.42 if theme.dark else 0.36)


def draw_look(look: Look, box: Box, theme: Theme, typeface: Typeface) -> Drawing:  # noqa: C901 - one case for each look
    """Draw one piece in a box."""
    match look:
        case TileLook():
            yield from tile(box, look, theme, typeface)
        case TextLook(text, size, ink, align, bold):
            yield typeface.in_box(text, box, size, getattr(theme, ink), bold=bold, align=align)
        case FrameLook(ink, line):
            yield Figure(rounded(box, _CORNER), Stroke(getattr(theme, ink), line * theme.stroke))
        case AnswerLook(mark, is_dashed):
            inset = BADGE + 0.65 * theme.stroke  # The ring covers the outline of the tile.
            inner = box.grown(-inset, -inset)
            yield from answer_ring(
                inner, mark, theme, min(inner.w, inner.h) / 7, is_dashed=is_dashed
            )
        case BandLook():
            outline = Stroke(theme.muted, 1.25 * theme.stroke) if theme.stroke > 1 else None
            yield Figure(rounded(box, box.h / 6), outline, band_color(theme))
        case CommitLook():
            yield from _commit_bar(look, box, theme, typeface)
        case BlockLook():
            yield from _block(look, box, theme, typeface)
        case SignLook():
            yield from _sign(look, box, theme)
        case ServerLook():
            yield from draw_server(look, box, theme, typeface)
        case CapsuleLook():
            yield from draw_capsule(look, box, theme, typeface)
        case ArrowLook():
            yield from draw_arrow(look, box, theme)


def _commit_bar(look: CommitLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    colors = theme.term(look.term)
    yield Figure(rounded(box.grown(-0.5, -0.5), 3), Stroke(colors.line, theme.stroke), colors.fill)
    yield typeface.in_box(look.text, box, look.size, colors.on_fill)


def _block(look: BlockLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    line = (1.0 if look.is_fold else 1.5) * theme.stroke
    outline = Stroke(theme.faint if look.is_fold else theme.muted, line, (3, 2) * look.is_dashed)
    yield Figure(rounded_from_top(box.grown(-1, -1), min(box.h, box.w) / 7), outline, theme.surface)
    (x, y), high = box.at(0.5, 0.5), 1.2 * look.size
    for at, text in enumerate(look.lines):
        room = Box(box.x + 2, y + (at - len(look.lines) / 2) * high, box.w - 4, high)
        is_last = at == len(look.lines) - 1 and not look.is_fold
        yield typeface.in_box(text, room, look.size, theme.text if is_last else theme.muted)
    if not look.lines:
        step = min(0.45 * look.size, box.w / 4.5)
        for at in (-1, 0, 1):
            yield Figure(circle(x + at * step, y, step / 4), fill=theme.muted)


def _sign(look: SignLook, box: Box, theme: Theme) -> Drawing:  # noqa: C901 - one case for each sign
    shape, line, edge, ink = look.shape, 1.3 * theme.stroke, Stroke(theme.surface), theme.text
    match shape:
        case "halo" | "row":
            color = blend(theme.accent_soft, theme.accent, 0.16 if shape == "halo" else 0.02)
            yield Figure(rounded(box, 10), fill=color)
        case "entry_halo":  # A filled halo would hide the band, or look like one.
            outline = Stroke(blend(theme.accent_soft, theme.accent, 0.65), 1.5 * theme.stroke)
            yield Figure(rounded(box.grown(-0.75, -0.75), min(box.w, box.h) / 6), outline)
        case "bar":
            yield Figure(rounded(box, box.w / 2), fill=theme.term(look.term).line)
        case "slot":
            dots = Stroke(theme.term(look.term).line, line, (1, 2.2))
            yield Figure(rounded_from_top(box.grown(-1, -1), min(box.w, box.h) / 7), dots)
        case "border":
            yield Figure(
                polylines((box.at(0, 0.5), box.at(1, 0.5))), Stroke(theme.faint, line, (4, 3))
            )
        case "crashed":
            yield Figure(oval(box), Stroke(theme.muted, 1.2 * line, (1, 1.2)))
        case "memory":
            yield not_durable(box.at(1, 0), box.w, theme)
        case "match_index" | "match":
            yield Figure(oval(box), edge, ink)
        case "mismatch":
            yield Figure(rounded(box, 2), edge, ink)
        case "crown" | "next_index" | "read_index":
            colors = (None, theme.term(look.term).line) if look.term else (edge, ink)
            yield Figure(polygon(starmap(box.at, _OUTLINES[shape])), *colors)
    ink = theme.surface if shape in ("match", "mismatch") else ink
    for points in _STROKES.get(shape, ()):
        yield Figure(polylines(starmap(box.at, points)), Stroke(ink, 2.0 * min(theme.stroke, 1.3)))
