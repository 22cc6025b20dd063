"""Reads the table of the logs only if an event can have changed it."""

from raftviz.core.sim.history import Moment
from raftviz.ui.stage.logs.model import LogsTable, is_unchanged_by, table_at

_MOST_SKIPPED = 40
"""After more events than this, reading the table is faster than checking whether they changed it."""


class TableReader:
    """Returns the same table object until the logs, the selection or the secrets change."""

    def __init__(self) -> None:
        self._table = LogsTable((), 0, 0, 0)
        self._count = 0
        self._context: tuple[object, ...] = ()

    def read(self, moment: Moment, selected: int) -> LogsTable:
        """Return the table of a moment. ``selected`` is the selected server, or 0."""
        branch, history, table = moment.branch, moment.history, self._table
        context = branch, selected, moment.secrecy, history.hidden_variants, history.own_rules
        events = range(self._count, moment.count)
        if not (
            context == self._context
            and 0 <= moment.count - self._count <= _MOST_SKIPPED
            and all(is_unchanged_by(table, branch[number]) for number in events)
        ):
            fresh = table_at(moment, selected)
            self._table = (
                table if context == self._context and fresh == table and table.last_index else fresh
            )
        self._count, self._context = moment.count, context
        return self._table
