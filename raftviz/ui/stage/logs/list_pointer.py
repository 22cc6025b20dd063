"""The pointer with which a card shows the list of members that its server uses."""

from collections.abc import Iterable

from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.primitives import Drawing, Figure, Stroke, Typeface, polygon, rounded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.logs.grid import LogGrid
from raftviz.ui.stage.logs.pieces import ListPointerLook, Piece
from raftviz.ui.stage.model.cards.used_lists import UsedList

_TIP = 0.4
"""The height of the tip, and half its width, as a multiple of the text size."""


def list_pointer(facts: Iterable[str], grid: LogGrid) -> Piece | None:
    """Return the pointer in the first line below a log, if a list is among the facts and the line has room."""
    used = next((fact for fact in facts if isinstance(fact, UsedList)), None)
    if used is None or not grid.places.lines:
        return None
    line, size = grid.facts, grid.shape.small
    column = grid.shape.column_of(used.entry_index) if used.entry_index else None
    middle = column.x + column.w / 2 if column and not column.is_fold else 0
    text = used.at_tile if middle else used.alone
    wide = round(text_width(text, size) + size)
    x = max(line.x, min(middle - wide / 2, line.x + line.w - wide))
    look = ListPointerLook(used, text, size, middle - x if middle else None)
    return Piece(look, line._replace(x=x, w=wide)) if wide <= line.w else None


def draw_list_pointer(look: ListPointerLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a pill, whose tip touches the tile above it."""
    pill, half = box.grown(-0.5, -0.5), _TIP * look.size
    pill = pill._replace(y=pill.y + half / 2, h=pill.h - half / 2)
    if look.tip is not None:
        x, y = box.x + look.tip, pill.y + 1
        yield Figure(
            polygon(((x - half, y), (x, box.y - half / 2), (x + half, y))), fill=theme.text
        )
    yield Figure(rounded(pill, pill.h / 2), Stroke(theme.text, theme.stroke), theme.surface)
    yield typeface.in_box(look.text, pill.moved(0, -0.5), look.size, theme.text)
