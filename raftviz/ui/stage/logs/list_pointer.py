"""The pointer with which a card shows the list of members that its server uses."""

from collections.abc import Iterable

from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.primitives import Drawing, Figure, Typeface, polygon, rounded
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.logs.grid import LogGrid
from raftviz.ui.stage.logs.pieces import ListPointerLook, Piece
from raftviz.ui.stage.model.cards.used_lists import UsedList
from raftviz.ui.stage.motion.piece_id import PieceId

_NAMED = 3.6
"""A narrower tile has no room for its lists, so the pointer names them. In text sizes."""

_SHADE = 0.16

_TIP = 0.45
"""The height of the tip, and half its width, as a multiple of the text size."""


def list_pointer(facts: Iterable[str], grid: LogGrid) -> Piece | None:
    """Return the pointer in the first line below a log, if a list is among the facts and the line has room."""
    used = next((fact for fact in facts if isinstance(fact, UsedList)), None)
    if used is None or not grid.places.lines:
        return None
    line, size = grid.facts, grid.shape.small
    column = grid.shape.column_of(used.entry_index) if used.entry_index else None
    middle = column.x + column.w / 2 if column and not column.is_fold else 0
    has_names = middle and column and column.w >= _NAMED * size
    text = used.at_tile if has_names else used.alone
    wide = round(text_width(text, size) + size)
    x = max(line.x, min(middle - wide / 2, line.x + line.w - wide))
    look = ListPointerLook(str(used), text, size, middle - x if middle else None)
    box = Box(x, line.y - _TIP * size, wide, line.h + _TIP * size)
    return Piece(look, box, id=PieceId("members")) if wide <= line.w else None


def draw_list_pointer(look: ListPointerLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a pill, whose tip touches the tile above it."""
    half = _TIP * look.size
    pill = box._replace(y=box.y + half, h=box.h - half)
    if look.tip is not None:
        x, y = box.x + look.tip, pill.y
        yield Figure(polygon(((x - half, y), (x, y - half), (x + half, y))), fill=theme.text)
    yield Figure(rounded(pill, pill.h / 2), fill=blend(theme.surface, theme.text, _SHADE))
    yield typeface.in_box(look.text, pill, look.size, theme.text)
