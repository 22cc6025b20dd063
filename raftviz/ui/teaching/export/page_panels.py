"""Prepares the panels of a lesson's step for a page, such as the chart of the clients' operations.

A panel is a tree of elements, as a text is (``page_html.text_tree``). It contains nothing from after its moment.
"""

from collections.abc import Iterator, Sequence
from functools import partial

from PySide6.QtCore import QRectF
from PySide6.QtGui import QPainter

from raftviz.core.reference.panel_titles import PANEL_TITLES, PanelId
from raftviz.core.session.branch_index import Indexes
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.selection import Picked, PickedMessage, PickedServer
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.viewpoint import as_seen
from raftviz.core.sim.units import NEVER
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.panels.clients.layout import chart, load_rows_of, operation_words
from raftviz.ui.panels.clients.model import Operations
from raftviz.ui.panels.clients.painter import Rows, paint_chart
from raftviz.ui.panels.selection.inspection import shown_inspection
from raftviz.ui.panels.selection.model import inspect
from raftviz.ui.panels.state_machines import model as machines
from raftviz.ui.teaching.export.chart_tracks import ChartSymbols, still_timeline

Tree = tuple[object, ...]
"""The name of an element, and its contents."""

_WIDTH, _ROW_PX = 720, 28
_SPAN_US = 200_000
"""The time axis grows in steps of this length, so that the bars rarely move."""
_RECENT_OPERATIONS = 16


class PagePanels:
    """Returns the panels with these ids. It is fastest if the moments of a branch come in order."""

    def __init__(self, charts: ChartSymbols, cursor: HistoryCursor, ids: Sequence[str]) -> None:
        self._charts, self._cursor, self._ids = charts, cursor, ids
        self._applications = Indexes(machines.applications)
        self._operations: Operations | None = None
        self._chart: Tree = ()
        self._painted: object = None

    def at(self, moment: Moment, *, is_at_rest: bool = True) -> Tree:
        """Return the panels of a moment. Unless it ``is_at_rest``, the chart only follows the clients' events."""
        contents = {
            "clients": partial(self._clients, moment, is_at_rest=is_at_rest),
            "state-machines": partial(self._machines, moment),
            "timeline": partial(self._timeline, moment),
            PanelId.SELECTION: partial(_selection, moment),
        }
        # A student who decides for a server sees only what this server knows.
        shown = [
            id_ for id_ in self._ids if id_ == PanelId.SELECTION or not moment.secrecy.hides_cluster
        ]
        return tuple(("div.panel", contents[id_]()) for id_ in shown)

    def _clients(self, moment: Moment, *, is_at_rest: bool) -> Tree:
        operations = self._operations_until(moment)
        state = operations, operations.changes
        if is_at_rest or state != self._painted:
            self._painted, self._chart = state, self._bars(operations, moment)
        return self._chart

    def _operations_until(self, moment: Moment) -> Operations:
        """Return an index that has read no event after the moment."""
        branch, operations = moment.branch, self._operations
        while branch.parent is not None and branch.fork > moment.count:
            branch = branch.parent
        if operations is None or operations.branch is not branch or operations.read > moment.count:
            operations = Indexes(partial(Operations, moment.history)).of(branch, moment.count)
        operations.extend(moment.count - operations.read)
        self._operations = operations
        return operations

    def _bars(self, operations: Operations, moment: Moment) -> Tree:
        style, now_us, naming = self._charts.style, moment.time_us, moment.naming
        recent, clients = operations.all[-_RECENT_OPERATIONS:], operations.clients
        first_us = recent[0].call_us if recent else 0 if operations.writes.has_load else now_us
        # The room on the right is for the words of the last bar.
        span_us = (1.2 * (now_us - first_us) // _SPAN_US + 1) * _SPAN_US
        wide, high = (
            _WIDTH - style.gutter,
            10 + _ROW_PX * max(1, len(clients) + len(load_rows_of(operations))) + style.axis,
        )
        scale = TimeScale(max(0, first_us - span_us / 50), span_us / wide, wide)
        layout, box = chart(operations, scale, clients, now_us), Box(0, 0, _WIDTH, high)

        def paint(painter: QPainter, style: Style) -> None:
            rows, area = Rows(style, scale, high, 0, moment.history.times), QRectF(*box)
            paint_chart(painter, area, layout, rows, None, naming, head_us=now_us, cursor_us=-NEVER)

        words = "\n".join(operation_words(operation, now_us, naming) for operation in recent)
        return "chart", words, self._charts.number(paint, box, paint)

    def _machines(self, moment: Moment) -> Tree:
        table = machines.machines_table(moment, self._applications.of(moment.branch, moment.count))
        titles = PANEL_TITLES["state-machines"], *table.names, "applied"
        rows = (("tr", *_machine_cells(row, table.names)) for row in table.rows)
        return "table", ("tr", *(("th", title) for title in titles)), *rows

    def _timeline(self, moment: Moment) -> Tree:
        symbols = still_timeline(self._charts, self._cursor, moment, _WIDTH)
        return "chart", PANEL_TITLES["timeline"], *symbols


def _machine_cells(row: machines.MachineRow, names: Sequence[str]) -> Iterator[Tree]:
    yield "td", ("b", row.naming.name(row.server)), f" {machines.standing_words(row)}"
    for name in names:
        words = machines.value_words(row, name)
        yield ("td.broken", f"≠ {words}") if name in row.wrong else ("td", words)
    yield "td", str(row.last_applied)


def _selection(moment: Moment) -> Tree:
    """Return the values of each message and server, because a page has no selection."""
    seen = as_seen(moment)
    objects: list[Picked] = [*map(PickedMessage, seen.state.flights)]
    if not moment.secrecy.hides_cluster:
        objects += map(PickedServer, seen.state.hosts)
    lines = (_inspected(seen, picked) for picked in objects)
    return "details", ("summary", PANEL_TITLES[PanelId.SELECTION]), *lines


def _inspected(moment: Moment, picked: Picked) -> Tree:
    inspection = shown_inspection(inspect(moment, picked), moment)
    values = [row.line for row in inspection.rows]
    for follower in inspection.followers:
        values += (
            f"{row.title}[{follower.name}]: {row.text}"
            for row in (follower.next_index, follower.match_index)
        )
    return "p", ("b", str(inspection.title)), f" {inspection.subtitle}", ("br",), " · ".join(values)
