"""Paints large logs with only the term in each entry, like a figure of the Raft paper."""

from collections.abc import Iterator, Sequence

import attrs
from PySide6.QtCore import QRectF
from PySide6.QtGui import QFont, QPainter

from raftviz.core.sim.history import Moment
from raftviz.system.immutable import replace
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.pixmap_cache import NoCache
from raftviz.ui.stage.logs.columns import Column
from raftviz.ui.stage.logs.layout import LogGrid, LogsRoom, RowPlaces, RowShape
from raftviz.ui.stage.logs.model import LogsTable, logs_table
from raftviz.ui.stage.logs.painter import paint_pieces
from raftviz.ui.stage.logs.pieces import Piece, TextLook
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.teaching.share.slide_text_column import TextColumn

_SIZE, _SMALL, _LINE = 18, 13, 22
_NAMES, _PITCH, _TILE = 72, 40, 34
_LABEL = 28
_ROLE = 60
"""The width of the word after a row. All sizes are in pixels, before the figure is enlarged."""

_MOST_COLUMNS = 16


def paint_figure_and_texts(
    painter: QPainter,
    area: QRectF,
    moment: Moment,
    columns: int,
    labels: Sequence[str],
    texts: TextColumn,
) -> None:
    """Paint a figure with room for ``columns`` entries. The texts are beside it, or below it in a narrow area."""
    columns = max(1, columns, *(host.server.log.last_index for host in moment.state.hosts.values()))
    (width, height), unit = _figure_size(moment, columns), area.height() / 600
    width += _LABEL * bool(labels)
    if area.width() < 1.4 * area.height():
        figure = area.adjusted(0, 0, 0, -0.24 * area.height())
        rest = area.adjusted(0, figure.height(), 0, 0)
    else:
        wide = min(area.height() * width / height, 0.62 * area.width())
        figure = QRectF(area.x(), area.y(), wide, area.height())
        rest = area.adjusted(wide + 24 * unit, 0, 0, 0)
    _paint_figure(painter, figure, moment, columns, labels, texts.theme)
    texts.paint(painter, rest, round(38 * unit))


def _column_width(columns: int) -> int:
    return _PITCH if columns <= 8 else 30


def _figure_size(moment: Moment, columns: int) -> tuple[int, int]:
    """Return the width and the height of a figure with room for this number of entries in each log."""
    width = _NAMES + _column_width(columns) * min(columns, _MOST_COLUMNS) + _ROLE
    return width, 2 * _LINE + _PITCH * len(moment.state.hosts)


def _paint_figure(
    painter: QPainter,
    area: QRectF,
    moment: Moment,
    columns: int,
    labels: Sequence[str],
    theme: Theme,
) -> None:
    table, (width, height) = logs_table(still_frame(moment).state), _figure_size(moment, columns)
    rows = sorted(table.rows, key=lambda row: row.server)
    # The figure shows no messages and no network.
    rows = [
        attrs.evolve(row, body=attrs.evolve(row.body, expected=()), arrivals=()) for row in rows
    ]
    table = attrs.evolve(table, rows=tuple(rows), groups=(), regrouping=None)
    grid = _grid(table, columns, width, height)
    pieces = [*map(_blank_tile, logs_pieces(table, grid)), *_roles(table, grid)]
    pieces += [
        Piece(TextLook(label, _SIZE - 2, align=-1), Box(-_LABEL, y, _LABEL + 4, _TILE))
        for label, y in zip(labels, grid.places.tops, strict=False)
    ]
    margin = _LABEL * bool(labels)
    zoom = min(area.width() / (width + margin), area.height() / height)
    painter.save()
    painter.translate(area.center())
    painter.scale(zoom, zoom)
    painter.translate((margin - width) / 2, -height / 2)
    paint_pieces(painter, pieces, Style.of(theme, QFont()), NoCache())
    for piece in pieces:
        if isinstance(look := piece.look, TileLook):
            _write_term(painter, piece.box, look, theme)
    painter.restore()


def _grid(table: LogsTable, longest: int, width: int, height: int) -> LogGrid:
    count, wide, rows = min(longest, _MOST_COLUMNS), _column_width(longest), range(len(table.rows))
    folded = table.last_index - count + 1 if table.last_index > count else 0
    columns = [Column(1, folded, _NAMES, wide, is_fold=True)] if folded else []
    for index in range(folded + 1, folded + 1 + count - len(columns)):
        columns.append(Column(index, index, _NAMES + wide * len(columns), wide))
    tops = tuple(_LINE + (_PITCH - _TILE) / 2 + _PITCH * at for at in rows)
    places = RowPlaces(tops, rows, _PITCH, _LINE, height - _LINE, _LINE, (), has_deleted_line=False)
    shape = RowShape(tuple(columns), _NAMES, _TILE, _SIZE, _SMALL)
    return LogGrid(LogsRoom(width, height), shape, places, 0, count)


def _blank_tile(piece: Piece) -> Piece:
    """Remove the small texts, stripes and dashes from a tile. The logs of crashed servers keep their colors."""
    if isinstance(look := piece.look, TileLook):
        return replace(piece, look=TileLook(look.term, has_term=False))
    return piece


def _write_term(painter: QPainter, box: Box, look: TileLook, theme: Theme) -> None:
    size, color = _SIZE + 2 if look.term < 10 else _SMALL, theme.term(look.term).on_fill
    label = QtTypeface(QFont().family()).in_box(str(look.term), box, size, color, bold=True)
    paint_primitives(painter, [label])


def _roles(table: LogsTable, grid: LogGrid) -> Iterator[Piece]:
    """Yield the words that explain the signs beside the names, and the numbers above the columns."""
    yield Piece(TextLook("index", _SMALL, align=-1), Box(_NAMES - 45, 1, 45, _LINE))
    if table.rows[-1].band_end < table.commit.index:  # Then the band has no room for its word.
        box = Box(_NAMES, grid.places.bottom, grid.room.width - _NAMES, _LINE)
        yield Piece(TextLook("on gray: committed", _SMALL, align=-1), box)
    for row, y in zip(table.rows, grid.places.tops, strict=True):
        if sign := row.head.sign:
            look = TextLook("leader" if sign == "crown" else sign, _SMALL, align=-1)
            yield Piece(look, Box(grid.shape.end_of(row.body.log.last_index) + 7, y, _ROLE, _TILE))
