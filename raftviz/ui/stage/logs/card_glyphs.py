"""Draws the parts of a card around its log: the tint, the two lines and the state machine.

If a text has too little room, a shorter wording replaces it, or whole parts are left out. Only what a user
wrote ends in an ellipsis.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    round_stroke,
    rounded,
)
from raftviz.ui.base.theme.sizes import CARD_CORNER_PX
from raftviz.ui.base.theme.theme import CONTRAST, Theme, blend
from raftviz.ui.stage.logs.grid import TEXT_LINE
from raftviz.ui.stage.logs.pieces import CardLook, FactsLook, MachineLook, NoteLook
from raftviz.ui.stage.model.cards.facts import CommitFact, fact_wordings
from raftviz.ui.stage.model.cards.notes import wordings
from raftviz.ui.stage.model.cards.state_machines import ValueChip

_SEPARATOR = " · "

_SEAT_HEIGHT, _CHIP_LINE, _CHIP_GAP = 2.3, 1.45, 0.2
"""In a state machine: the least heights of a seat with two lines and of a row of values, and the gap between values.

They are multiples of the text size.
"""

_TIGHT_LINE = 1.05
"""The least height of a row in a list of five or six seats, which needs a third row to be complete."""

_PlacedText = tuple[int, str, int, float]
"""The number of a part, some of its text, and the line and the x coordinate at which this text begins."""


def first_fitting(
    texts: Iterable[str], size: int, width: float, typeface: Typeface, *, bold: bool = False
) -> str:
    """Return the first text that fits into a width, or ""."""
    return next((text for text in texts if typeface.width(text, size, bold=bold) <= width), "")


def card_corner(box: Box) -> float:
    """Return the radius of the corners of a card."""
    return min(box.h / 4, CARD_CORNER_PX)


def draw_card(look: CardLook, box: Box, theme: Theme) -> Drawing:
    """Draw the tint of a card. Only a leader and a crashed server have a border, except at high contrast."""
    stroke = Stroke(theme.edge, 1) if theme.name == CONTRAST.name else None
    if look.is_crashed and not look.is_excluded:
        stroke = round_stroke(theme.muted, 1.4 * theme.stroke, 0.1, 3)
    elif look.term:
        stroke = Stroke(theme.term(look.term).line, 1.6 * theme.stroke)
    tint = theme.surface if look.is_crashed or look.is_excluded else theme.raised
    inset = stroke.width / 2 if stroke else 0
    contour = rounded(box.grown(-inset, -inset), card_corner(box) - inset)
    yield Figure(contour, stroke, theme.side(look.side) if look.side else tint)


def stripes(words: Box, theme: Theme) -> Drawing:
    """Draw the stripes behind words whose value is not on disk yet."""
    contour = rounded(words.grown(2, 0), 3)
    yield Figure(contour, fill=blend(theme.surface, theme.muted, 0.24), has_stripes=True)
    yield Figure(contour, Stroke(theme.muted, theme.stroke))


def draw_facts(look: FactsLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw as many facts as fit."""
    for parts in fact_wordings(look.facts):
        if placed := _wrapped(parts, (), box, look.size, typeface):
            for _, text, room in _rooms(placed, box, look.size, 0.5 if look.is_beside else 0.0):
                yield typeface.in_box(text, room, look.size, getattr(theme, look.ink), align=-1)
            return


def draw_note(look: NoteLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw the longest wording that fits. If there is room, its first part is bold."""
    size, note = look.size, look.note
    titles, ink = max(1, note.harm_lines), theme.broken if note.harm_lines else theme.text
    # To make room for facts, a note can become shorter, but it loses none of its parts.
    whole = [parts for parts in wordings(note.lines) if len(parts) == len(note.lines)]
    # If it shrank to one word, such as “deleted”, that word would seem to be about the facts.
    whole[1:] = [parts for parts in whole[1:] if len(parts[-1].split()) > 1]
    lead = tuple(fact for fact in look.facts if isinstance(fact, CommitFact))
    others = [fact for fact in look.facts if fact not in lead]
    endings = [facts for facts in fact_wordings(tuple(others)) if facts] if others else []
    choices = [(lead, parts + facts) for parts in whole for facts in endings]
    if lead:
        choices += [(lead, parts) for parts in (whole if note.harm_lines else wordings(note.lines))]
    for start, rest in (*choices, *(((), parts) for parts in wordings(note.lines))):
        parts, title = start + rest, range(len(start), len(start) + titles)
        for bold in (title, ()):
            if placed := _wrapped(parts, bold, box, size, typeface):
                for at, text, room in _rooms(placed, box, size, 0.5 if look.is_beside else 1):
                    plain = theme.text if at < len(start) else theme.muted
                    color = ink if at in title else plain
                    yield typeface.in_box(text, room, size, color, bold=at in bold, align=-1)
                return
    if note.harm_lines and box.w >= 14 * size:  # Only a user's words make a note of harm this long.
        yield typeface.in_box(note.lines[0], box, size, ink, align=-1)


def _wrapped(
    parts: Sequence[str], bold: Sequence[int], box: Box, size: int, typeface: Typeface
) -> list[_PlacedText]:
    """Break parts into the lines of a box, or return nothing if they do not fit. ``bold`` has the places of the bold ones."""
    placed: list[_PlacedText] = []
    line, x = -1, box.w
    for at, part in [
        (at, part) for at, whole in enumerate(parts) for part in whole.split(_SEPARATOR)
    ]:
        if x + (wide := typeface.width(_SEPARATOR + part, size, bold=at in bold)) <= box.w:
            placed.append((at, _SEPARATOR.lstrip() + part, line, x + typeface.width(" ", size)))
            x += wide
            continue
        rest = " ".join(part.split())
        while words := typeface.line_parts(rest):
            starts = ("".join(words[:count]).rstrip() for count in range(len(words), 0, -1))
            text, line = first_fitting(starts, size, box.w, typeface, bold=at in bold), line + 1
            if not text or (line and (line + 1) * TEXT_LINE * size > box.h + 2):
                return []
            placed.append((at, text, line, 0))
            rest, x = rest[len(text) :].lstrip(), typeface.width(text, size, bold=at in bold)
    return placed


def _rooms(
    placed: list[_PlacedText], box: Box, size: int, down: float
) -> Iterator[tuple[int, str, Box]]:
    """Yield the texts with their boxes. ``down`` is the part of the spare height that lies above them."""
    high = TEXT_LINE * size
    top = box.y + down * (box.h - (placed[-1][2] + 1) * high)
    for at, text, line, x in placed:
        yield at, text, Box(box.x + x, top + line * high, box.w - x + 1, high)


class Chip(NamedTuple):
    """A value of a state machine, with its two lines and its place."""

    value: ValueChip
    title: str
    text: str
    box: Box


def draw_machine(look: MachineLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw the newest values that fit."""
    yield from draw_omission(look, box, theme, typeface)
    for chip in machine_chips(look, box, typeface):
        yield from draw_chip(chip, look.size, theme, typeface)


def draw_omission(look: MachineLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw what stands for the values that a state machine doesn't show."""
    machine, size, chips = look.machine, look.size, machine_chips(look, box, typeface)
    dots, room = _dots_and_room(look, box, typeface)
    if machine.is_unknown:
        yield typeface.in_box("unknown", box, size, theme.muted)
    elif (
        machine.values and not chips
    ):  # A lagging server has none of the seats that the other cards show.
        yield typeface.in_box(f"{machine.count} sold", room, size, theme.muted, align=-1)
    elif chips and len(chips) < machine.count:
        first = chips[0].box
        yield typeface.in_box("…", dots._replace(y=first.y, h=first.h), size, theme.muted, align=-1)


def draw_chip(chip: Chip, size: int, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw one value. With a border, it would look like an entry that is not known as committed."""
    value, title, text, box = chip
    tint = 0.2 if theme.dark else 0.0
    stroke, fill, ink = None, blend(theme.surface, theme.muted, tint), theme.text
    if value.is_harmed:
        stroke, fill, ink = Stroke(theme.broken, 2 * theme.stroke), theme.surface, theme.broken
    yield Figure(rounded(box.grown(0, -1), min(box.h / 3, 0.7 * size)), stroke, fill)
    line, half = box.grown(-2, 0), min(0.68 * size, 0.22 * box.h) if title else 0.0
    if title:
        yield typeface.in_box(title, line.moved(0, -half), size, theme.muted)
    yield typeface.in_box(text, line.moved(0, half), size, ink, bold=True)


def _dots_and_room(look: MachineLook, box: Box, typeface: Typeface) -> tuple[Box, Box]:
    dots = box._replace(w=typeface.width("…", look.size) + 0.5)
    return dots, box._replace(x=box.x + dots.w, w=box.w - dots.w)


def machine_chips(look: MachineLook, box: Box, typeface: Typeface) -> Sequence[Chip]:
    """Return the newest values that fit into a state machine. Seats shrink to one line if all of them then fit."""
    values, (_, room) = look.machine.values, _dots_and_room(look, box, typeface)
    is_high = box.h >= _SEAT_HEIGHT * look.size and any(value.seat for value in values)
    fullest = MachineLook(look.ahead or look.machine, look.size)
    if is_high and len(_chips(fullest, room, typeface, is_high=True)) < fullest.machine.count:
        is_high = len(_chips(fullest, room, typeface, is_high=False)) < fullest.machine.count
    chips = _chips(look, room, typeface, is_high=is_high)
    if is_high and len(chips) < sum(value.is_named for value in values):
        return max(chips, _chips(look, room, typeface, is_high=False), key=len)
    return chips


def _chips(look: MachineLook, box: Box, typeface: Typeface, *, is_high: bool) -> list[Chip]:
    """Return the values that fit into a box, in one row of high chips or in several rows of low ones."""
    size, values = look.size, [*look.machine.values]
    if look.ahead:
        others = _chips(MachineLook(look.ahead, size), box, typeface, is_high=is_high)
        # An older seat below the newest one would look like a disagreement.
        seats = {chip.value.seat for chip in others}
        values = [
            value for value in values if value.seat in seats or value.is_named or value.is_harmed
        ]
    fullest = look.ahead or look.machine
    is_long_list = any(value.seat for value in values) and len(fullest.values) == fullest.count > 4
    rows = (
        1
        if is_high
        else max(1, int(box.h / ((_TIGHT_LINE if is_long_list else _CHIP_LINE) * size)))
    )
    high = box.h if is_high else min(box.h / rows, 1.8 * size)
    while True:
        chips, x, row = [], 0.0, 0
        for value in values:
            title, text = "", value.text
            if value.seat:
                title, text = (
                    (f"seat {value.seat}", text) if is_high else ("", f"{value.seat}: {text}")
                )
            wide = max(typeface.width(title, size), typeface.width(text, size, bold=True))
            wide = min(wide + 0.5 * size, box.w)
            if x + wide > box.w:
                x, row = 0, row + 1
            chips.append(Chip(value, title, text, Box(box.x + x, box.y + row * high, wide, high)))
            x += wide + _CHIP_GAP * size
        if row < rows:
            down = (box.h - rows * high) / 2
            return [chip._replace(box=chip.box.moved(0, down)) for chip in chips]
        values.remove(min(values, key=lambda value: value.is_named))
