"""Chooses between the two forms of the logs: beside the ring, or as the whiteboard."""

from raftviz.core.explain.subject import SentenceSubject
from raftviz.ui.stage.logs.layout import LogGrid, LogsRoom, grid_for
from raftviz.ui.stage.logs.model import LogsTable, logs_table
from raftviz.ui.stage.logs.pieces import Piece
from raftviz.ui.stage.logs.scene import LogsScene, logs_pieces, logs_scene
from raftviz.ui.stage.logs.whiteboard.layout import whiteboard_grid
from raftviz.ui.stage.logs.whiteboard.model import WhiteboardTable, whiteboard_table
from raftviz.ui.stage.logs.whiteboard.scene import whiteboard_scene
from raftviz.ui.stage.logs.whiteboard.seen_table import seen_table
from raftviz.ui.stage.model.state import StageState


def table_of(
    state: StageState,
    subject: SentenceSubject,
    selected: int = 0,
    previous: LogsTable | None = None,
) -> LogsTable:
    """Return what the logs show. The arguments are those of ``logs_table``."""
    if state.is_whiteboard:
        return (
            seen_table(state)
            if state.moment.secrecy.viewpoint
            else whiteboard_table(state, subject)
        )
    return logs_table(state, subject, selected, previous)


def grid_of(
    table: LogsTable, room: LogsRoom, reach: int = 0, scroll: tuple[int | None, int] = (None, 0)
) -> LogGrid:
    """Return the positions of rows and columns. The arguments are those of ``grid_for``."""
    if isinstance(table, WhiteboardTable):
        return whiteboard_grid(table, room, reach, scroll)
    return grid_for(table, room, reach, scroll)


def key_bottom(table: LogsTable, grid: LogGrid) -> float:
    """Return the y coordinate at which the key below the logs ends, or 0 if there is none."""
    places = grid.places
    if isinstance(table, WhiteboardTable):
        return places.bottom + places.line
    return places.bottom + (1 + len(places.key)) * places.line + 2 if places.key else 0


def scene_of(table: LogsTable, grid: LogGrid) -> LogsScene:
    """Return the parts of the picture."""
    if isinstance(table, WhiteboardTable):
        return whiteboard_scene(table, grid)
    return logs_scene(table, grid)


def pieces_of(table: LogsTable, grid: LogGrid) -> list[Piece]:
    """Return the visible pieces in the order in which they are painted."""
    return logs_pieces(table, grid, scene_of(table, grid))
