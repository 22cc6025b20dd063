"""Finds and describes what the cards show, for clicks, tooltips and screen readers."""

from collections.abc import Callable
from functools import partial

import attrs
from PySide6.QtCore import QPointF
from PySide6.QtGui import QAccessible

from raftviz.core.session.selection import (
    Picked,
    PickedCommit,
    PickedEntry,
    PickedMachine,
    PickedServer,
    server_of,
)
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.session.picture_input import PictureInput
from raftviz.ui.stage.logs import layout
from raftviz.ui.stage.logs.grid import LogGrid
from raftviz.ui.stage.logs.marks import box_of, commit_boxes
from raftviz.ui.stage.logs.words import cell_words, commit_words, row_words
from raftviz.ui.stage.model.cards.table import LogRow, LogsTable
from raftviz.ui.stage.model.cards.tooltips import card_details, cell_details, copies_words
from raftviz.ui.stage.model.state import StageState


@attrs.frozen(eq=False)
class CardContents:
    """The servers, entries and state machines of one picture, at their places in the grid."""

    state: StageState
    table: LogsTable
    grid: LogGrid
    answers: PictureInput
    only_answers: bool
    """Whether a click can only answer a question. A state machine is then no target."""

    def picked_at(self, position: QPointF) -> Picked | None:
        """Return the entry, state machine or server at a position."""
        if (at := self.grid.row_at(position.y())) is None:
            tiles = commit_boxes(self.table, self.grid).items()
            return next((it for it, box in tiles if box.contains(position.x(), position.y())), None)
        machine = PickedMachine(self.table.rows[at].server)
        box = None if self.only_answers else box_of(machine, self.table, self.grid)
        if box and box.contains(position.x(), position.y()):
            return machine
        return self._item(self.table.rows[at], self.grid.index_at(position.x()))

    def _item(self, row: LogRow, index: int) -> PickedEntry | PickedServer:
        """Return the entry at an index, which can also be one that a question expects there."""
        entries = (picked for picked in self.answers.marks if isinstance(picked, PickedEntry))
        asked = (entry for entry in entries if (entry.server, entry.index) == (row.server, index))
        return next(asked, None) or layout.item_in_row(row, index)

    def things(self, choose: Callable[[Picked], None]) -> list[Thing]:
        """Return the visible servers and entries for screen readers, which can ``choose`` them."""
        table, grid = self.table, self.grid
        things = []
        for at in grid.places.visible:
            row = table.rows[at]
            pick = partial(choose, PickedServer(row.server))
            about = row_words(table, row, card_details(self.state, row))
            thing = Thing((row.server, 0), about, grid.head(at), pick)
            things.append(self.answers.thing(thing, PickedServer(row.server)))
            for index in grid.indexes:
                words = cell_words(table, row, index, cell_details(self.state, row, index))
                if words and (box := grid.cell(index, at, is_crashed=row.head.is_crashed)):
                    item = self._item(row, index)
                    words, role = f"{row.head.name}: {words}", QAccessible.Role.Cell
                    thing = Thing((row.server, index), words, box, partial(choose, item), role=role)
                    things.append(self.answers.thing(thing, item))
        for commit, box in commit_boxes(table, grid).items():
            words, pick = commit_words(table, commit), partial(choose, commit)
            things.append(Thing(commit, words, box, pick, role=QAccessible.Role.Cell))
        return things

    def words_at(self, position: QPointF) -> str:
        """Return the tooltip for a position, or an empty text."""
        table, grid, x = self.table, self.grid, position.x()
        state, at = self.state, grid.row_at(position.y())
        column = next(
            (column for column in grid.shape.columns if column.x <= x < column.x + column.w), None
        )
        row = None if at is None else table.rows[at]
        if isinstance(picked := self.picked_at(position), PickedCommit):
            words = commit_words(table, picked)
        elif column is None:
            words = row_words(table, row, card_details(state, row)) if row else ""
        elif row is None:
            words = "\n".join(copies_words(state, column.first))
        elif column.is_fold and column.first > row.body.log.snapshot_index:
            words = f"Entries {column.first} to {column.last} are collapsed. Scroll to see them."
        else:
            words = cell_words(table, row, column.first, cell_details(state, row, column.first))
        return self.answers.words(picked, words)


def key_of(picked: Picked) -> tuple[int | None, int]:
    """Return the key under which screen readers know an entry."""
    return server_of(picked), picked.index if isinstance(picked, PickedEntry) else 0
