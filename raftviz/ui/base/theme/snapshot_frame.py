"""The frame of a snapshot, on cards and at the ends of a diagram's lanes."""

from itertools import product
from typing import NamedTuple

import msgspec

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Drawing, Figure, Stroke, Typeface, rounded
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import Theme

_TITLE = "snapshot"

_LINE, _LEAST_LINE, _PADDING = 1.3, 1.1, 0.35
"""In text sizes: the usual and the least height of a line, and the room beside a text."""

_FRAME_PER_LINE = 1.15
"""The height that a frame needs for each line, in text sizes. It includes a share of the outline."""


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
    room = box.grown(-pad, -2)
    most_lines = max(1, int(box.h / (_FRAME_PER_LINE * size)))
    last = f"#{look.index}" + (f", {short_terms(f't{look.term}')}" if look.term else "")
    tags = {text: typeface.width(text, size) + 2 * pad for text in (f"up to {last}", last)}
    title = typeface.width(_TITLE, size) + pad
    for tag, wide in tags.items():
        if title + wide > room.w:
            continue
        first, *others = _lines(room, min(most_lines, 2 if look.parts else 1), size)
        gap = first._replace(x=first.x + title + pad, w=first.w - title - wide - 2 * pad)
        yield typeface.in_box(_TITLE, first, size, theme.text, align=-1)
        place = first._replace(x=first.x + first.w - wide, w=wide)
        yield from _tag(tag, place, look, theme, typeface)
        yield from _parts(look, [*others, gap], theme, typeface)
        return
    # In a narrow frame, the last entry matters most, because elections and requests compare it.
    room = box.grown(-2, -2)
    has_title = most_lines > 1 and title - pad <= room.w
    lines = _lines(room, min(most_lines, (2 if has_title else 1) + (1 if look.parts else 0)), size)
    if has_title:
        yield typeface.in_box(_TITLE, lines.pop(0), size, theme.text)
    fitting = (text for text, wide in tags.items() if wide - 2 * pad <= room.w)
    tag = next(fitting, f"#{look.index}")
    place = lines.pop(0).grown(min(0, (typeface.width(tag, size) - room.w) / 2 + pad), 0)
    yield from _tag(tag, place, look, theme, typeface)
    yield from _parts(look, [line.grown(2 - pad, 0) for line in lines], theme, typeface)


def _lines(room: Box, count: int, size: float) -> list[Box]:
    """Return the places of lines in the middle of a room. They exceed a low room, so that no letters overlap."""
    high = min(_LINE * size, max(_LEAST_LINE * size, room.h / count))
    top = room.y + (room.h - count * high) / 2
    return [room._replace(y=top + at * high, h=high) for at in range(count)]


def _tag(text: str, box: Box, look: SnapshotLook, theme: Theme, typeface: Typeface) -> Drawing:
    colors = theme.term(look.term)
    yield Figure(rounded(box, box.h / 3), fill=colors.solid if look.term else theme.muted)
    yield typeface.in_box(text, box.grown(1, 0), look.size, colors.on_solid)


def _parts(look: SnapshotLook, lines: list[Box], theme: Theme, typeface: Typeface) -> Drawing:
    """Draw each part in its longest wording that fits into the rest of a line.

    The first part gives up its name before its content.
    """
    size = look.size
    for part in look.parts:
        names = (part.name, "") if part is look.parts[0] else (part.name,)
        indents = {
            name: typeface.width(name, size) + _PADDING * size if name else 0 for name in names
        }
        places = (
            (name, text, at, wide)
            for name, text in (*product(names, part.wordings), (part.name, "…"))
            for at, line in enumerate(lines)
            if (wide := indents[name] + typeface.width(text, size, bold=True)) <= line.w
        )
        if place := next(places, None):
            name, text, at, wide = place
            line, indent = lines[at], indents[name]
            if name:
                yield typeface.in_box(name, line._replace(w=indent), size, theme.muted, align=-1)
            rest = line._replace(x=line.x + indent, w=wide - indent + 1)
            yield typeface.in_box(text, rest, size, theme.text, bold=True, align=-1)
            lines[at] = line._replace(x=line.x + wide + size, w=line.w - wide - size)
