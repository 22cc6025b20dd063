"""Arranges the logs of a question as the rows of the stage. They show only terms, and no commits."""

from collections.abc import Mapping, Sequence

from raftviz.raft.log import Log
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import Piece
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.heads import RowHead
from raftviz.ui.stage.model.cards.table import LogRow, LogsTable, RowBody, extent_of

_WIDTH, _HEADINGS, _ROW = 400, 84, 22
"""The room in which the longest log is not folded, in pixels."""


def printed_rows(logs: Mapping[RowHead, Log]) -> list[Piece]:
    """Return the pieces of a row for each log, below the indexes."""
    rows = [LogRow(at, head, RowBody(log)) for at, (head, log) in enumerate(logs.items(), 1)]
    table = LogsTable(tuple(rows), extent_of([*logs.values()]), has_commands=False)
    return logs_pieces(table, grid_for(table, LogsRoom(_WIDTH, _HEADINGS + _ROW * len(rows))))


def printed_tiles(terms: Sequence[int]) -> list[Piece]:
    """Return only the tiles of entries with these terms."""
    return [piece for piece in printed_rows({RowHead(""): Log.of_terms(*terms)}) if piece.entry]
