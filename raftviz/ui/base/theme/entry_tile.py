"""Draws a log entry as a tile. A text that does not fit gets the size of the term, and is then shortened."""

from functools import lru_cache, partial
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from raftviz.core.explain.findings.member_changes import JOINT, SOME_CHANGE, MemberChange
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry
from raftviz.raft.state_machine import passenger_of, session_limit
from raftviz.system.text_rules import for_display
from raftviz.ui.base.theme.cluster_symbols import padlock
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    circle,
    polylines,
    round_stroke,
    rounded,
    segment,
)
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.base.theme.tile_shape import Commitment, corner_of, fill_and_ink

_LONGEST_TEXT, _SMALLEST_PX = 40, 12

NO_OP, REPEAT, _REPEAT_SIGN = "no-op", "duplicate", "↺"

THREE_LINES = 3.3
"""The least height of a tile that has the word “duplicate” in its own line, as a multiple of the text size."""


class TileLook(msgspec.Struct, frozen=True, gc=False):
    """How an entry looks. ``sizes`` are those of its text and of its term, in pixels.

    A ``serial`` follows the term, or takes its place.
    """

    term: int
    text: str = ""
    sizes: tuple[int, int] = (12, 12)
    has_term: bool = True
    is_no_op: bool = False
    commit: Commitment = "hidden"
    is_struck: bool = False
    is_in_memory: bool = False
    serial: str = ""
    is_skipped: bool = False
    """Whether the tile reads “repeat”. A small tile has a sign for this word."""
    is_configuration: bool = False
    is_harmed: bool = False
    is_previous: bool = False
    """Whether a request only names the entry. Then its term is bold, and its text is small."""
    shorter: tuple[str, ...] = ()
    """The texts that replace the text of a change of the members if the tile is too narrow."""
    lists: tuple[str, ...] = ()
    """The members in a change: the voters, the new ones if it ``is_joint``, and the learners."""
    is_joint: bool = False
    is_sample: bool = False
    """Whether the tile stands in the key. It has the colors of a tile, but no text."""
    is_crashed: bool = False
    """Whether its server has crashed. It's then gray and dotted, like that server."""
    differs: bool = False
    """Whether another entry is committed at its index. It's then dimmed, and marked with “≠”."""


def tile_text(entry: Entry) -> str:
    """Return the text on the tile of an entry. A no-op has none, and ``with_change`` names new members."""
    if entry.configuration is not None:
        return JOINT if entry.configuration.outgoing else SOME_CHANGE
    return _shown(entry.command.text) if entry.command else ""


def with_change(look: TileLook, change: MemberChange | None) -> TileLook:
    """Return a tile that names the members in its entry. Other tiles stay as they are."""
    if change is None or not look.text:
        return look
    text, *shorter = map(for_display, change.labels)
    look = replace(look, lists=tuple(map(for_display, change.lines)), is_joint=change.is_joint)
    return replace(look, text=text, shorter=tuple(shorter), is_configuration=True)


def serial_text(entry: Entry, naming: Naming, *, is_numbered: bool = True) -> str:
    """Return the client and the serial number of an entry's command, such as “C1·2”, if it has them.

    Without numbers, only a registration names its client, because all registrations have the same text.
    """
    command = entry.command
    if not (command and command.client):
        return ""
    if is_numbered:
        return f"{naming.name(command.client)}·{command.serial}"
    return naming.name(command.client) if session_limit(command.text) else ""


@lru_cache(maxsize=64)
def _shown(command: str) -> str:
    if session_limit(command):  # The limit would look like the number of the session.
        return "register"
    return for_display((passenger_of(command) or command)[:_LONGEST_TEXT])


def tile(box: Box, look: TileLook, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw an entry in the colors of its term. It is hatched while it is not on disk."""
    if look.is_sample:
        yield from _sample(box.grown(-0.5, -0.5), look, theme)
        return
    colors, (fill, line, ink, width) = theme.term(look.term), _tile_style(look, box, theme)
    inner = box.grown(-width / 2, -width / 2)
    contour = rounded(inner, corner_of(inner))
    yield Figure(contour, fill=fill)
    if look.is_in_memory:
        hatching = theme.surface if look.commit == "known" else colors.line
        yield Figure(contour, fill=blend(fill, hatching, 0.25), has_stripes=True)
    if look.is_harmed and look.commit == "known":  # Red alone is too similar to some terms.
        yield Figure(contour, Stroke(theme.surface, width + 2))
    is_dotted = look.is_crashed and not look.is_harmed
    yield Figure(contour, round_stroke(line, width, 0.1, 2) if is_dotted else Stroke(line, width))
    if look.is_struck:
        # The texts are painted over the line, so that they stay readable.
        ends = inner.grown(-2, -2)
        yield Figure(segment(ends.at(0, 1), ends.at(1, 0)), Stroke(theme.muted, theme.stroke))
    room, small = box.grown(-0.5, -1), look.sizes[1]
    numbered = f"{look.text}·"
    if look.serial.startswith(numbered) and typeface.width(look.serial, small) <= room.w - 2:
        look = replace(look, text=look.serial, serial="")  # A booking names its client only once.
    if look.is_skipped and box.h >= THREE_LINES * small and typeface.width(REPEAT, small) <= room.w:
        word = room._replace(y=room.y + room.h - 1.2 * small, h=1.1 * small)
        yield typeface.in_box(REPEAT, word, small, ink)
        room, look = (
            room._replace(h=max(2.2 * small, room.h - word.h)),
            replace(look, is_skipped=False),
        )
    term = _upper_text(room, look, typeface) if look.lists else ""
    lists = [
        *_member_lists(
            term,
            look.lists,
            room,
            small,
            ink,
            typeface,
            is_joint=look.is_joint,
            has_padlock=look.commit == "known",
        )
    ]
    yield from lists or _content(room, look, typeface, ink)
    if look.differs:
        radius = min(0.52 * small, 0.26 * box.h)
        yield from _unequal(box.x + box.w + 1.5 - radius, box.y - 1.5 + radius, radius, theme)


class _TileStyle(NamedTuple):
    fill: str
    line: str
    ink: str
    line_width: float


def _tile_style(look: TileLook, box: Box, theme: Theme) -> _TileStyle:
    fill, ink = fill_and_ink(look.term, look.commit, theme)
    line, width = theme.term(look.term).line, theme.stroke
    if look.commit == "hidden" and not look.is_struck:
        width *= 2
    if look.is_crashed:
        fill = blend(theme.surface, theme.muted, 0.06 if theme.dark else 0.18)
    if look.differs and look.commit != "known":
        fill, line = blend(fill, theme.surface, 0.6), blend(line, theme.surface, 0.5)
        ink = theme.muted
    if look.is_harmed:
        line, width = theme.broken, max(3.0, box.h / 16)
    return _TileStyle(fill, line, ink, width)


def _unequal(x: float, y: float, radius: float, theme: Theme) -> Drawing:
    """Draw “≠” on a disc."""
    lines = ((-5, -2), (5, -2)), ((-5, 2), (5, 2)), ((-2.5, 6), (2.5, -6))
    yield Figure(circle(x, y, radius), fill=theme.text)
    sign = polylines(*lines, size=radius / 10, at=(x, y))
    yield Figure(sign, round_stroke(theme.surface, radius / 5.5))


def _sample(box: Box, look: TileLook, theme: Theme) -> Drawing:
    if look.differs:
        yield from _unequal(*box.at(0.5, 0.5), 0.45 * box.h, theme)
        return
    contour, is_known = rounded(box, corner_of(box)), look.commit == "known"
    fill, ink = fill_and_ink(look.term, look.commit, theme)
    if look.commit == "hidden":
        yield Figure(contour, Stroke(theme.muted, 2 * theme.stroke), theme.surface)
    else:
        yield Figure(contour, Stroke(theme.term(look.term).line, theme.stroke), fill)
    if look.is_in_memory:
        yield Figure(contour, fill=theme.faint, has_stripes=True)
    if is_known:
        yield from padlock(box.at(0.5, 0.5), 0.58 * box.h, ink if look.term else theme.surface)


def _tile_line(
    text: str,
    line: Box,
    size: int,
    ink: str,
    typeface: Typeface,
    *,
    has_padlock: bool,
    bold: bool = False,
) -> Drawing:
    """Write a line of a tile, and perhaps a padlock after it. In a narrow tile, only the text has room."""
    wide, height = typeface.width(text, size, bold=bold), 0.72 * size
    room = (1.15 if text else 0.85) * height
    if not has_padlock or wide + room + 3 > line.w:
        yield typeface.in_box(text, line, size, ink, bold=bold)
        return
    yield typeface.in_box(text, line.moved(-room / 2, 0), size, ink, bold=bold)
    x, y = line.at(0.5, 0.5)
    yield from padlock((x + (wide + room) / 2 - 0.42 * height, y + 0.04 * size), height, ink)


def _member_lists(
    title: str,
    lists: tuple[str, ...],
    room: Box,
    size: int,
    ink: str,
    typeface: Typeface,
    *,
    is_joint: bool,
    has_padlock: bool,
) -> Drawing:
    """Write the members below a title, in one line or in several. Write nothing if they do not fit."""
    title = f"{title} {JOINT}".strip() if is_joint else title
    for px in range(size, min(size, max(_SMALLEST_PX, round(0.7 * size))) - 1, -1) if lists else ():
        for below in ((" ".join(lists),), lists):
            lines = [*filter(None, (title, *below))]
            high = min(1.35 * px, (room.h - 2) / len(lines))
            if high >= 1.05 * px and all(typeface.width(text, px) <= room.w - 2 for text in lines):
                for at, text in enumerate(lines):
                    line = room._replace(
                        y=room.y + room.h / 2 + (at - len(lines) / 2) * high, h=high
                    )
                    yield from _tile_line(
                        text, line, px, ink, typeface, has_padlock=has_padlock and not at
                    )
                return


def _upper_text(room: Box, look: TileLook, typeface: Typeface) -> str:
    """Return the term or the serial number, and the sign of a repeat."""
    if look.is_skipped:
        plain = replace(look, is_skipped=False)
        worded = f"{_upper_text(room, replace(plain, serial=''), typeface)} {REPEAT}".strip()
        if room.h >= 2.2 * look.sizes[1] and typeface.width(worded, look.sizes[1]) <= room.w - 2:
            return worded
        rest = room._replace(w=room.w - typeface.width(f" {_REPEAT_SIGN}", look.sizes[1]))
        text = _upper_text(rest, plain, typeface) or _upper_text(
            rest, replace(plain, serial=""), typeface
        )
        return f"{text} {_REPEAT_SIGN}".strip()
    text, size = short_terms(f"t{look.term}") if look.has_term else "", look.sizes[1]
    if look.serial and look.text:
        both = f"{text} {look.serial}".strip()
        has_room = room.h >= 2.2 * size and typeface.width(f" {both} ", size) <= room.w
        text = both if has_room else look.serial
        if typeface.width(text, size) > room.w:  # A booking has its client's name in the next line.
            text = text.removeprefix(look.text)
    elif typeface.width(text, size) > room.w:
        text = text[1:]
    return text if typeface.width(text, size) <= room.w else ""


def _content(room: Box, look: TileLook, typeface: Typeface, ink: str) -> Drawing:
    (size, small), is_known = look.sizes, look.commit == "known"
    write = partial(_tile_line, ink=ink, typeface=typeface)
    term, text = _upper_text(room, look, typeface), NO_OP if look.is_no_op else look.text
    beside = typeface.width(term, small) + 4 if term and room.h < 2.2 * small else 0
    for shorter in look.shorter:
        if typeface.width(text, small) > room.w - beside:
            text = shorter
    needed = typeface.width(text, small)
    is_own_word = look.is_no_op or look.is_configuration
    if is_own_word and not term:  # Otherwise the tile would be blank.
        while needed > room.w and small > _SMALLEST_PX:
            size = small = small - 1
            needed = typeface.width(text, small)
    if not (is_own_word or look.is_previous):  # Only a user's command can be shortened.
        needed = min(needed, (3 if beside else 2.2) * small) if term else 0
    if not text or room.w - beside < needed:
        yield from write(term, room, small, has_padlock=is_known)
        return
    if beside:
        yield typeface.in_box(term, room.grown(-2, 0), small, ink, align=-1)
        rest = room._replace(x=room.x + beside, w=room.w - beside)
        yield from write(text, rest, small, has_padlock=is_known)
        return
    if look.is_previous and term:
        term, text = text, term
    spacing = min(1.35, max(1.1, 0.8 * room.h / (size + small)))
    above, below = spacing * small if term else 0.0, spacing * size
    top = room.y + (room.h - above - below) / 2
    yield from write(
        term, room._replace(y=top, h=above), small, has_padlock=is_known and bool(term)
    )
    if typeface.width(text, size, bold=True) > room.w - 4:
        size = min(size, small)
    is_bold = (
        not (is_own_word or look.is_skipped) and typeface.width(text, size, bold=True) <= room.w - 2
    )
    line = room._replace(y=top + above, h=below)
    yield from write(text, line, size, has_padlock=is_known and not term, bold=is_bold)
