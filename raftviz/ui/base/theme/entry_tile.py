"""Draws a log entry as a tile. A text that does not fit gets the size of the term, and is then shortened."""

from functools import lru_cache
from typing import Literal

import msgspec

from raftviz.raft.addresses import standard_name
from raftviz.raft.log import Entry
from raftviz.raft.quorum import Configuration
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import for_display
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    circle,
    rounded,
    segment,
)
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import Theme, blend

_MOST_DOTS = 12
"""An entry that changes the members shows a dot for each server, up to this number of servers."""

_LONGEST_TEXT = 40

NO_OP, _AGAIN = "no-op", "again"

Commitment = Literal["known", "open", "hidden"]
"""Whether a server knows that an entry is committed. Such tiles are solid, pale and neutral."""


class TileLook(msgspec.Struct, frozen=True, gc=False):
    """How an entry looks. ``sizes`` are those of its text and of its term, in pixels.

    A ``serial`` follows the term, or takes its place.
    """

    term: int
    text: str = ""
    sizes: tuple[int, int] = (12, 12)
    members: Configuration | None = None
    has_term: bool = True
    is_no_op: bool = False
    commit: Commitment = "hidden"
    is_struck: bool = False
    is_in_memory: bool = False
    serial: str = ""
    is_repeated: bool = False
    is_harmed: bool = False
    is_previous: bool = False
    """Whether a request only names the entry. Then its term is bold, and its text is small."""


def tile_text(entry: Entry) -> str:
    """Return the text on the tile of an entry. A no-op has none."""
    if entry.configuration is not None:
        return "joint" if entry.configuration.outgoing else "config"
    return _shown(entry.command.text) if entry.command else ""


def serial_text(entry: Entry) -> str:
    """Return the client and the serial number of an entry's command, such as “C1·2”, if it has them."""
    command = entry.command
    return f"{standard_name(command.client)}·{command.serial}" if command and command.client else ""


@lru_cache(maxsize=64)
def _shown(command: str) -> str:
    return for_display((passenger_of(command) or command)[:_LONGEST_TEXT])


def corner_of(box: Box) -> float:
    """Return the radius of the corners of a tile."""
    return min(box.w, box.h) / 6


def tile(box: Box, look: TileLook, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw an entry in the colors of its term. It is hatched while it is not on disk."""
    colors, width = theme.term(look.term), theme.stroke
    fill, line, ink = colors.fill, colors.line, colors.on_fill
    if look.commit == "known":
        fill, ink = colors.solid if look.term else theme.muted, colors.on_solid
    elif look.commit == "hidden":
        fill, ink, width = theme.surface, theme.text, (1 if look.is_struck else 2) * width
    if look.is_harmed:
        line, width = theme.broken, max(3.0, box.h / 16)
    inner = box.grown(-width / 2, -width / 2)
    contour = rounded(inner, corner_of(inner))
    yield Figure(contour, fill=fill)
    if look.is_in_memory:
        hatching = theme.surface if look.commit == "known" else colors.line
        yield Figure(contour, fill=blend(fill, hatching, 0.25), stripes=1)
    if look.is_harmed and look.commit == "known":  # Red alone is too similar to some terms.
        yield Figure(contour, Stroke(theme.surface, width + 3))
    yield Figure(contour, Stroke(line, width))
    if look.is_struck:
        # The texts are painted over the line, so that they stay readable.
        ends = inner.grown(-2, -2)
        yield Figure(segment(ends.at(0, 1), ends.at(1, 0)), Stroke(theme.muted, theme.stroke))
    yield from _content(box.grown(-1, -1), look, typeface, ink)


def _upper_text(room: Box, look: TileLook, typeface: Typeface) -> str:
    """Return the term or the serial number. If there is room, a repeated command says so."""
    text, size = short_terms(f"t{look.term}") if look.has_term else "", look.sizes[1]
    if look.serial and look.text:
        both = f"{text} {look.serial}".strip()
        has_room = room.h >= 2.2 * size and typeface.width(both, size) <= room.w
        text = both if has_room else look.serial
    elif typeface.width(text, size) > room.w:
        text = text[1:]
    if look.is_repeated and room.h >= 2.2 * size:
        longer = f"{text} {_AGAIN}".strip()
        return longer if typeface.width(longer, size) <= room.w - 4 else text
    return text


def _content(room: Box, look: TileLook, typeface: Typeface, ink: str) -> Drawing:
    (size, small), members = look.sizes, look.members
    term, text = _upper_text(room, look, typeface), look.text
    beside = typeface.width(term, small) + 4 if term and room.h < 2.2 * small else 0
    if look.is_no_op and typeface.width(NO_OP, small) <= room.w - beside:
        text, size = NO_OP, small
    elif beside and room.w - beside < min(typeface.width(text, small), 3 * small):
        text = ""
    if term and not text:
        yield typeface.in_box(term, room, small, ink)
        return
    if beside:
        yield typeface.in_box(
            term, Box(room.x + 1, room.y, room.w - 1, room.h), small, ink, align=-1
        )
        yield typeface.in_box(
            text, Box(room.x + beside, room.y, room.w - beside, room.h), small, ink
        )
        return
    if look.is_previous and term:
        term, text = text, term
    spacing = min(1.35, max(1.1, 0.8 * room.h / (size + small)))
    heights = [spacing * small * bool(term), spacing * size, 0.0]
    if members and members.members[-1] <= _MOST_DOTS and room.h >= sum(heights) + 7:
        heights[2] = min(0.9 * size, room.h - sum(heights))
    top = room.y + room.h / 2 - sum(heights) / 2
    upper, middle, lower = (
        Box(room.x, top + sum(heights[:at]), room.w, high) for at, high in enumerate(heights)
    )
    yield typeface.in_box(term, upper, small, ink)
    if typeface.width(text, size, bold=True) > room.w - 4:
        size = min(size, small)
    is_bold = typeface.width(text, size, bold=True) <= room.w - 2
    yield typeface.in_box(text, middle, size, ink, bold=is_bold)
    if members and heights[2]:
        yield from _members(members, lower, ink)


def _members(members: Configuration, room: Box, ink: str) -> Drawing:
    """Draw a dot for each voter, a ring for each learner, and a tiny dot for each other server.

    During joint consensus, the old voters are above the new voters.
    """
    rows = [members.outgoing, members.voters] if members.outgoing else [members.voters]
    count = members.members[-1]
    pitch = min((room.w - 4) / count, 0.7 * room.h)
    size = min(0.38 * pitch, 0.42 * room.h / len(rows))
    left = room.x + room.w / 2 - pitch * (count - 1) / 2
    for at, voters in enumerate(rows):
        y = room.y + room.h * (at + 0.5) / len(rows)
        for server in range(1, count + 1):
            is_learner = server in members.learners
            colors = (Stroke(ink, 1.1), None) if is_learner else (None, ink)
            radius = size if server in voters or is_learner else 0.3 * size
            yield Figure(circle(left + pitch * (server - 1), y, radius), *colors)
