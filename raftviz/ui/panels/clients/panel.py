"""The chart of the clients' operations, with mouse and keyboard input."""

from functools import partial

import attrs
from PySide6.QtCore import QPointF, QRectF, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter, QResizeEvent, QWheelEvent
from PySide6.QtWidgets import QListWidget, QListWidgetItem, QSizePolicy, QWidget

from raftviz.core.compare.write_words import writes_summary
from raftviz.core.properties.linearizability import ResponseVerdict
from raftviz.core.session.branch_index import Indexes
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.time_display import SINCE_START
from raftviz.raft.addresses import STANDARD_NAMING, Address
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.wheel import WheelScroller
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.indexed_panel import IndexedPage
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.painted_area import set_scroll_range
from raftviz.ui.base.widgets.time_chart import TimeChart
from raftviz.ui.panels.clients.layout import (
    OperationsLayout,
    bar_at,
    chart,
    load_rows_of,
    next_operation,
    operation_words,
    steps,
)
from raftviz.ui.panels.clients.model import ChartOperation, Operations, verdict_words
from raftviz.ui.panels.clients.moments import moments_of
from raftviz.ui.panels.clients.painter import Rows, paint_chart

HINT = (
    "Each bar is one client operation, from request to response.\n▸ marks a retry. A dashed bar means there's "
    "no response yet.\nClick a bar to list its events. Drag to move through time. Scroll to zoom."
)

WRITES_HINT = (
    "A write failed if servers rejected every attempt, so it can never happen. Its result is unknown if an "
    "attempt got no response by the deadline.\nDuring a stall, clients are waiting and no write succeeds.\n"
    "Under a load, the chart has a tick wherever a write ended."
)

_MOMENTS_KEY = " ● marks when an operation could have taken effect."

_REACH_PX = 4.0
_FIRST_SPAN_US = 660_000
"""A narrow chart shows this much time, so that a history of a few operations is visible at once."""

_SPAN_STEP_US = 100_000
"""The time axis of a whole history grows in such steps, so that its bars rarely move."""


class ClientsChart(TimeChart):
    """A chart with one row per client and one bar per operation."""

    event_wanted = Signal(int)
    """Emitted with the number of the event to which the user wants to go."""
    selected = Signal(object)
    """Emitted with the selected ``ChartOperation``, or with None if no operation is selected."""

    fills_stage = False
    """Whether the chart always shows the whole history, and spreads its rows over its height."""

    def __init__(self) -> None:
        super().__init__(first_span_us=_FIRST_SPAN_US)
        self._operations: Operations | None = None
        self.naming = STANDARD_NAMING
        self._chart: OperationsLayout | None = None
        self._made_of: tuple[object, ...] = ()
        self._wheel = WheelScroller()
        self.chosen: ChartOperation | None = None
        self.moments: list[tuple[Address, int]] = []
        self.setAccessibleName("Client operations")
        self.setToolTip(HINT)
        self.setAccessibleDescription(
            native_keys(
                "Press Up or Down to select an operation. Press Enter to go to its request, or Shift+Enter to "
                "go to its response."
            )
        )

    # Update the displayed data

    def show_operations(
        self, operations: Operations, moment: Moment, *, is_new_history: bool
    ) -> None:
        """Show the operations of clients on a branch. The time cursor is at ``moment``."""
        if is_new_history:
            self._reset_window()
            self._choose(None)
        if self.chosen is not None and operations is not self._operations:
            self._choose(_same(operations, self.chosen))
        self._operations, self._moment, self.naming = operations, moment, moment.naming
        is_hidden = moment.secrecy.hides_conclusions
        self.moments = [] if is_hidden else moments_of(operations, moment.count, moment.time_us)
        head = max(moment.branch.time_at(len(moment.branch)), moment.time_us)
        self._window.begins_us = moment.branch.begins_us
        self._window.show(moment.time_us, head)
        self._fit_rows()
        self.viewport().update()

    def _restyle(self) -> None:
        super()._restyle()
        self._fit_rows()

    def _seen(self) -> OperationsLayout:
        """Return the layout of the visible bars.

        If nothing has changed, return the previous layout.
        """
        operations = self._operations
        assert operations is not None
        scale, head = self._window.scale, self._window.head_us
        waiting, clients = operations.is_waiting, self._clients()
        made_of = (operations, operations.changes, scale, head if waiting else 0, clients)
        if self._chart is None or made_of != self._made_of:
            self._made_of = made_of
            self._chart = chart(operations, scale, clients, head)
            self._fit_scroll_bar(len(clients))
        return self._chart

    def _clients(self) -> list[Address]:
        """Return the clients that have a row. If not all rows fit, omit those without a visible bar."""
        operations, rows = self._operations, self._rows()
        if operations is None:
            return []
        clients, span = operations.clients, (rows.scale.start_us, rows.scale.end_us)
        if int(len(clients) * rows.pitch) <= rows.lanes.height:
            return clients
        chosen = self.chosen.client if self.chosen else None
        shown = [
            client for client in clients if client == chosen or operations.between(client, *span)
        ]
        return shown or clients

    def _rows(self) -> Rows:
        scroll = self.verticalScrollBar().value()
        times = self._moment.history.times if self._moment else SINCE_START
        spread = 0
        if self.fills_stage and self._operations:
            spread = len(self._operations.clients) + len(load_rows_of(self._operations))
        return Rows(
            self._style, self._window.scale, self.viewport().height(), scroll, times, spread
        )

    def _fit_rows(self) -> None:
        if self.fills_stage:
            end_us = (self._window.head_us // _SPAN_STEP_US + 1.5) * _SPAN_STEP_US
            self._window.look_at(self._window.begins_us, end_us)
        self._fit_scroll_bar(len(self._clients()))

    def _fit_scroll_bar(self, count: int) -> None:
        rows, bar = self._rows(), self.verticalScrollBar()
        height = rows.lanes.height
        count += len(load_rows_of(self._operations)) if self._operations else 0
        set_scroll_range(bar, height, rows.pitch, max(0, int(count * rows.pitch - height)))

    # Handle Qt events

    def _paint(self, painter: QPainter, area: QRectF) -> None:
        if self._operations is not None and self._moment is not None:
            times = {"head_us": self._window.head_us, "cursor_us": self._moment.time_us}
            seen = attrs.evolve(self._seen(), moments=self.moments)
            paint_chart(painter, area, seen, self._rows(), self.chosen, self.naming, **times)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Fit the rows to the new height."""
        super().resizeEvent(event)
        self._fit_rows()

    # Handle mouse and keyboard input

    def operation_at(self, at: QPointF) -> ChartOperation | None:
        """Return the operation at a position in the widget, or None."""
        if self._operations is None or at.x() < self._style.gutter:
            return None
        row = self._rows().row_at(at.y())
        return bar_at(self._seen(), at.x() - self._style.gutter, row, _REACH_PX)

    def _is_free(self, at: QPointF) -> bool:
        return self.operation_at(at) is None

    def _click(self, at: QPointF) -> None:
        self._choose(self.operation_at(at))

    @guarded
    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Go to the event at which the client sent the request under the mouse.

        If there is no request at this position, show the whole branch.
        """
        operation = self.operation_at(event.position())
        if operation is None:
            self._fit_after_double_click()
        else:
            self.event_wanted.emit(operation.call)

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll vertically if Ctrl is pressed. Otherwise, zoom or scroll the time axis."""
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            bar = self.verticalScrollBar()
            self._wheel.scroll(bar, event, bar.singleStep())
        else:
            super().wheelEvent(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Select an operation with Up or Down.

        Enter goes to the request of the selected operation, and Shift+Enter to the response.
        """
        if event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down):
            self.choose_next(1 if event.key() == Qt.Key.Key_Down else -1)
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self._go(to_answer=bool(event.modifiers() & Qt.KeyboardModifier.ShiftModifier))
        else:
            super().keyPressEvent(event)

    def words_at(self, at: QPointF) -> str:
        """Describe the operation at a position in the widget. Return "" if there is no operation."""
        operation = self.operation_at(at)
        return (
            operation_words(operation, self._window.head_us, self.naming)
            if operation is not None
            else ""
        )

    def choose_next(self, step: int) -> None:
        """If ``step`` is 1, select the next operation.

        If ``step`` is -1, select the previous operation.
        """
        if self._operations is None or self._moment is None:
            return
        found = next_operation(self._operations, self.chosen, self._moment.count, step)
        if found is not None:
            self._choose(found)
            self._window.bring(found.call_us)
            rows, bar = self._rows(), self.verticalScrollBar()
            top = round(self._seen().clients.index(found.client) * rows.pitch)
            bar.setValue(min(max(bar.value(), top + int(rows.pitch - rows.lanes.height)), top))

    def _go(self, *, to_answer: bool) -> None:
        chosen = self.chosen
        if chosen is None:
            return
        event = chosen.answer if to_answer else chosen.call
        if event is not None:
            self.event_wanted.emit(event)

    def _choose(self, operation: ChartOperation | None) -> None:
        if operation is not self.chosen:
            self.chosen = operation
            self.selected.emit(operation)
            self.viewport().update()


def _same(operations: Operations, chosen: ChartOperation) -> ChartOperation | None:
    """Find the operation on another branch that is the same as the selected one.

    Return None if the branches diverged before this operation began.
    """
    known = operations.all
    there = known[chosen.number] if chosen.number < len(known) else None
    same = there is not None and (there.call, there.client) == (chosen.call, chosen.client)
    return there if same else None


_LOWEST_CHART = 68
"""The minimum height of the chart in pixels, with room for one client and the time axis."""


class ClientsView(IndexedPage[Operations]):
    """The chart, the result of the linearizability check, and the selected operation's events."""

    follows_time = True

    EMPTY = native_keys(
        "There haven't been any reads or writes yet. Press C to write one value, or Ctrl+R to start periodic "
        "writes. Each write appears as a bar that ends when the response arrives."
    )

    def __init__(self) -> None:
        super().__init__(lambda history: Indexes(partial(Operations, history)))
        self._is_new_history = True
        self._told: tuple[ChartOperation | None, list[tuple[int, str]]] = (None, [])
        self.chart = ClientsChart()
        self.steps = QListWidget()
        self.writes = text_label(bold=True)
        self.verdict = text_label()
        self._fill()
        self.chart.seek_wanted.connect(self.seek_wanted)
        self.chart.return_wanted.connect(self.return_wanted)
        self.chart.event_wanted.connect(self.event_wanted)
        self.chart.selected.connect(self._show_steps)
        self.steps.itemActivated.connect(self._go)
        self.steps.itemClicked.connect(self._go)

    def _fill(self) -> None:
        self.verdict.setAccessibleName("Linearizability")
        self.steps.setAccessibleName("Events in the selected operation")
        self.steps.setFixedWidth(36 * self.fontMetrics().averageCharWidth())
        self.steps.setStyleSheet("QListView { border: none; }")
        self.steps.hide()
        page = QWidget()
        # Allow a smaller height than the preferred one. Otherwise, a small panel would show only a
        # part of the chart.
        page.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Ignored)
        page.setMinimumHeight(_LOWEST_CHART)
        row_layout(page, (self.chart, 1), self.steps, margins=0, spacing=0)
        self.writes.setObjectName("writes")
        self.writes.setToolTip(WRITES_HINT)
        self.writes.hide()
        heading = QWidget()
        column_layout(heading, self.writes, self.verdict, margins=0, spacing=0)
        self._lay_out(page, above=heading)
        self.setFocusProxy(self.chart)

    # Update the displayed data

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self.chart.set_theme(theme)

    def _current_moment(self, session: Session) -> Moment:
        """A lesson simulates ahead of its picture. Where it rests, omit the responses that are still to come."""
        moment = super()._current_moment(session)
        if not (session.spoilers.has_author and session.is_at_rest):
            return moment
        return attrs.evolve(moment, secrecy=moment.secrecy.known_until())

    def _reset(self) -> None:
        self._is_new_history = True

    def _show_moment(self, moment: Moment, operations: Operations) -> None:
        self._show_page(filled=bool(operations.all) or operations.writes.has_load)
        self.chart.show_operations(operations, moment, is_new_history=self._is_new_history)
        self._is_new_history = False
        self._count(operations, moment)
        self._judge(operations, moment)
        self._show_steps(self.chart.chosen)

    def _count(self, operations: Operations, moment: Moment) -> None:
        counts = operations.writes.counts(moment.time_us)
        # Lessons and slides hold messages on purpose, so their stalls say nothing about the cluster.
        is_told = (
            counts.has_load or not moment.staging.is_prepared
        ) and not moment.secrecy.hides_clients
        self.writes.setText(writes_summary(counts, moment) if is_told else "")
        self.writes.setVisible(bool(self.writes.text()))

    def _judge(self, operations: Operations, moment: Moment) -> None:
        verdict, _ = operations.verdict_at(moment.count)
        is_told = (operations.all or operations.writes.has_load) and not moment.secrecy.hides_harm
        key = _MOMENTS_KEY if self.chart.moments else ""
        self.verdict.setText(verdict_words(operations, moment.count) + key if is_told else "")
        tone = "broken" if verdict is ResponseVerdict.BROKEN else "text"
        set_style_property(self.verdict, "tone", tone)

    # User input

    def _show_steps(self, operation: ChartOperation | None) -> None:
        told = (operation, steps(operation, self.chart.naming) if operation is not None else [])
        if told == self._told:
            return
        self._told = told
        self.steps.setVisible(operation is not None)
        self.steps.clear()
        if operation is None:
            return
        title = QListWidgetItem(f"{self.chart.naming.name(operation.client)}: {operation.text}")
        title.setFont(changed_font(title.font(), bold=True))
        title.setFlags(Qt.ItemFlag.ItemIsEnabled)
        self.steps.addItem(title)
        for event, words in told[1]:
            item = QListWidgetItem(words)
            item.setData(Qt.ItemDataRole.UserRole, event)
            item.setToolTip(f"Go to event {event + 1:,}")
            self.steps.addItem(item)

    def _go(self, item: QListWidgetItem) -> None:
        event = item.data(Qt.ItemDataRole.UserRole)
        if event is not None:
            self.event_wanted.emit(event)
