"""The frame of a snapshot, on cards and at the ends of a diagram's lanes."""

from typing import NamedTuple

import msgspec

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Drawing, Figure, Stroke, Typeface, rounded
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import Theme

_TITLE = "snapshot"

_LINE, _TWO_LINES, _PADDING = 1.3, 2.3, 0.35
"""In text sizes: the usual height of a line, the least height for two lines, and the room beside a text."""


class SnapshotPart(NamedTuple):
    """One thing that a snapshot stores, such as its seats. The longest of its ``wordings`` is first."""

    name: str
    wordings: tuple[str, ...]


class SnapshotLook(msgspec.Struct, frozen=True, gc=False):
    """A snapshot whose last entry has this ``index`` and ``term``. A hidden term is 0."""

    index: int
    term: int
    size: float
    parts: tuple[SnapshotPart, ...] = ()


def snapshot_frame(box: Box, look: SnapshotLook, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a neutral frame with a tag for its last entry. The parts take the room that is left."""
    size, pad = look.size, _PADDING * look.size
    outline = Stroke(theme.muted, 1.5 * theme.stroke)
    yield Figure(rounded(box.grown(-1, -1), 3), outline, theme.surface)
    has_two = box.h >= _TWO_LINES * size
    high = min(_LINE * size, (box.h - 4) / (1 + has_two))
    whole = Box.around(*box.at(0.5, 0.5), box.w / 2 - pad, high / 2)
    upper, lower = (whole.moved(0, has_two * side * high / 2) for side in (-1, 1))
    last = f"#{look.index}" + f", {short_terms(f't{look.term}')}" * bool(look.term)
    tags = {text: typeface.width(text, size) + 2 * pad for text in (f"to {last}", last)}
    title = typeface.width(_TITLE, size) + pad
    if tag := next((text for text, wide in tags.items() if title + wide <= whole.w), ""):
        first = upper if look.parts else whole
        gap = first._replace(x=first.x + title + pad, w=first.w - title - tags[tag] - 2 * pad)
        yield typeface.in_box(_TITLE, first, size, theme.text, align=-1)
        place = first._replace(x=first.x + first.w - tags[tag], w=tags[tag])
        yield from _tag(tag, place, look, theme, typeface)
        yield from _parts(look, [lower, gap] if has_two else [gap], theme, typeface)
        return
    # In a narrow frame, the last entry matters most, because elections and requests compare it.
    upper, lower = upper.grown(pad - 2, 0), lower.grown(pad - 2, 0)
    if has_two:
        word = _TITLE if title - pad <= upper.w else "snap."
        yield typeface.in_box(word, upper, size, theme.text)
    fitting = (text for text, wide in tags.items() if wide - 2 * pad <= lower.w)
    tag = next(fitting, f"#{look.index}")
    place = lower.grown(min(0, (typeface.width(tag, size) - lower.w) / 2 + pad), 0)
    yield from _tag(tag, place, look, theme, typeface)


def _tag(text: str, box: Box, look: SnapshotLook, theme: Theme, typeface: Typeface) -> Drawing:
    colors = theme.term(look.term)
    yield Figure(rounded(box, box.h / 3), fill=colors.solid if look.term else theme.muted)
    yield typeface.in_box(text, box.grown(1, 0), look.size, colors.on_solid)


def _parts(look: SnapshotLook, lines: list[Box], theme: Theme, typeface: Typeface) -> Drawing:
    """Draw each part in its longest wording that fits into the rest of a line."""
    size = look.size
    for name, wordings in look.parts:
        indent = typeface.width(name, size) + _PADDING * size
        places = (
            (text, at, wide)
            for text in (*wordings, "…")
            for at, line in enumerate(lines)
            if (wide := indent + typeface.width(text, size, bold=True)) <= line.w
        )
        if place := next(places, None):
            text, at, wide = place
            line = lines[at]
            yield typeface.in_box(name, line._replace(w=indent), size, theme.muted, align=-1)
            rest = line._replace(x=line.x + indent, w=wide - indent + 1)
            yield typeface.in_box(text, rest, size, theme.text, bold=True, align=-1)
            lines[at] = line._replace(x=line.x + wide + size, w=line.w - wide - size)
