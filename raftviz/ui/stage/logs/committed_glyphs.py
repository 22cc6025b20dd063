"""Draws the label of the committed log, and its tiles."""

from raftviz.ui.base.theme.entry_tile import member_lists, tile_line
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Drawing, Figure, Stroke, Typeface, rounded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.theme.tile_shape import corner_of
from raftviz.ui.stage.logs.card_glyphs import first_fitting
from raftviz.ui.stage.logs.pieces import BandLook, CommittedLook

_TWO_LINES, _SHORTENED = 2.0, 2.2
"""The least height of two lines, and the least width of a shortened command, as multiples of the text size."""


def draw_band(look: BandLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw the label of the committed log. A low row has it in one line."""
    size, (title, rest) = look.size, look.label
    indent = round(0.6 * size)
    room = box._replace(x=box.x + indent, w=look.head - indent + 2)
    is_bold = True
    if rest and box.h >= _TWO_LINES * size:
        first, second = _two_lines(room, size)
    else:
        is_bold = (
            typeface.width(f"{title} ", size, bold=True) + typeface.width(rest, size) <= room.w
        )
        wide = typeface.width(f"{title} ", size, bold=is_bold)
        first, second = room._replace(w=wide), room._replace(x=room.x + wide, w=room.w - wide)
    yield typeface.in_box(title, first, size, theme.text, bold=is_bold, align=-1)
    if typeface.width(rest, size) <= second.w:
        yield typeface.in_box(rest, second, size, theme.muted, align=-1)


def draw_committed(look: CommittedLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a solid tile in the color of its term. Rivals are red, so that neither looks like the right one."""
    colors, size = theme.term(look.term), look.size
    fill, line, ink = colors.solid, colors.line, colors.on_solid
    if look.is_disputed:
        fill, line, ink = theme.surface, theme.broken, theme.broken
    elif not look.term:
        fill, ink = theme.muted, theme.surface
    inner, room = box.grown(-theme.stroke / 2, -theme.stroke / 2), box.grown(-0.5, 0)
    yield Figure(rounded(inner, corner_of(inner)), Stroke(line, theme.stroke), fill)
    number = str(look.index)
    indexes = f"#{number}", number, f"…{number[-3:]}", number[-2:]
    index = first_fitting(indexes, size, room.w, typeface)
    if box.h < _TWO_LINES * size:
        text = _one_line(look, index, room.w, typeface)
        yield from tile_line(text, room, size, ink, typeface, has_padlock=not look.is_disputed)
        return
    lists = [
        *member_lists(
            index,
            look.lists,
            room.grown(0, 1),
            size,
            ink,
            typeface,
            is_joint=look.is_joint,
            has_padlock=not look.is_disputed,
        )
    ]
    if lists:
        yield from lists
        return
    first, second = _two_lines(room, size)
    text = _text(look, room.w, typeface)
    is_command = look.is_command and text == look.text
    is_bold = is_command and typeface.width(text, size, bold=True) <= room.w - 2
    yield from tile_line(index, first, size, ink, typeface, has_padlock=not look.is_disputed)
    yield typeface.in_box(text, second, size, ink, bold=is_bold)


def _two_lines(room: Box, size: int) -> tuple[Box, Box]:
    high = min(1.3 * size, room.h / 2 - 0.5)
    first = room._replace(y=room.y + room.h / 2 - high, h=high)
    return first, first.moved(0, high)


def _text(look: CommittedLook, width: float, typeface: Typeface) -> str:
    """Return the command, or the term if the command has no room. Only a user's command can be shortened."""
    if look.is_command and width >= _SHORTENED * look.size:
        return look.text
    if look.is_command and look.short_text and not look.is_disputed:
        # A few short names among the terms would look like another kind of entry.
        return first_fitting((look.short_text,), look.size, width, typeface)
    return first_fitting((look.text, *look.shorter, look.short_text), look.size, width, typeface)


def _one_line(look: CommittedLook, index: str, width: float, typeface: Typeface) -> str:
    """Return index and command. In a narrow tile, a rival keeps its command, and other entries their index."""
    forms = (look.text,) if look.is_disputed else (look.text, *look.shorter)
    texts = tuple(f"{index} {text}" for text in forms)
    if text := first_fitting(texts, look.size, width - 1, typeface):
        return text
    if look.is_disputed:
        return _text(look, width, typeface)
    rest = width - typeface.width(f"{index} ", look.size)
    if look.is_command and rest >= _SHORTENED * look.size:
        return f"{index} {typeface.without_middle(look.text, look.size, rest - 1)}"
    return index
