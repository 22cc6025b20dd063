"""The panel “What happened”, which tells what the logs of a cluster say."""

from bisect import bisect_left

from PySide6.QtCore import QModelIndex, QRect, QSize, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QPainter
from PySide6.QtWidgets import QStyleOptionViewItem

from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
from raftviz.extras.report.log_report import LogReport
from raftviz.extras.report.window.controller import LogController
from raftviz.extras.report.window.rows import ReportRow, ReportRows
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import CheckBox, link_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.row_list import ROW, AnyIndex, RowDelegate, RowList, RowModel

EMPTY = (
    "Open the logs from a Raft cluster, such as etcd or Consul, and this panel will tell you what happened. "
    "Choose File › Open…, or drop all the log files on the window."
)

LINES = "Supporting log lines"


class _Model(RowModel):
    def row_data(self, row: ReportRow | str, role: int) -> object:
        if role in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.AccessibleTextRole):
            return row if isinstance(row, str) else f"{row.caption} {row.text}".strip()
        return None

    @guarded(default=Qt.ItemFlag.NoItemFlags)
    def flags(self, index: AnyIndex) -> Qt.ItemFlag:
        row, flags = index.data(ROW), super().flags(index)
        leads = isinstance(row, ReportRow) and row.leads_somewhere
        return flags if leads else flags & ~Qt.ItemFlag.ItemIsSelectable


class _Delegate(RowDelegate):
    """Paints a title, or the caption of a row and its text below. Guesses are in italics."""

    def __init__(self, view: RowList, scale: float = 1.0) -> None:
        super().__init__(view)
        self._scale = scale

    def _font(self, row: ReportRow) -> QFont:
        font = changed_font(self._list.font(), self._scale, bold=row.is_strong)
        font.setItalic(row.sentence is not None and row.sentence.basis == "guess")
        return font

    def _text_area(self, rect: QRect, row: ReportRow) -> QRect:
        line = QFontMetrics(self._font(row)).lineSpacing()
        return rect.adjusted(16, 6 + (line if row.caption else 0), -14, 0)

    @guarded(default=QSize(100, 40))
    def sizeHint(self, option: QStyleOptionViewItem, index: AnyIndex) -> QSize:  # noqa: ARG002
        width, row = self._list.viewport().width(), index.data(ROW)
        if isinstance(row, str):
            return QSize(width, 2 * self._list.fontMetrics().lineSpacing())
        area = self._text_area(QRect(0, 0, width, 10_000), row)
        text = QFontMetrics(self._font(row)).boundingRect(area, _wrapping(row), row.text)
        return QSize(width, area.top() + text.height() + 7)

    @guarded
    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: AnyIndex) -> None:
        row, rect, theme = index.data(ROW), option.rect, self.theme
        painter.save()
        if isinstance(row, str):
            self._paint_title(painter, rect, row, 16)
        else:
            is_violation = row.sentence is not None and row.sentence.is_violation
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            if row.leads_somewhere:
                self._paint_selection(painter, rect, option.state)
            painter.setFont(self._font(row))
            painter.setPen(QColor(theme.muted))
            painter.drawText(rect.adjusted(16, 6, -14, 0), 0, row.caption)
            painter.setPen(QColor(theme.broken if is_violation else theme.text))
            painter.drawText(self._text_area(rect, row), _wrapping(row), row.text)
        painter.restore()


def _wrapping(row: ReportRow) -> Qt.TextFlag:
    """The lines of logs can be long without a space."""
    return Qt.TextFlag.TextWrapAnywhere if row.is_quote else Qt.TextFlag.TextWordWrap


class LogReportView(View):
    """Shows the report about the open logs. A click on a statement goes to its moment, and shows its lines."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        logs = context.get(LogController)
        self._logs = logs
        self._report: LogReport | None = None
        self._maker: ReportRows | None = None
        self._rows: list[ReportRow | str] = []
        self._history: list[tuple[int, int]] = []
        """The numbers of the events in the history, each with its row."""
        self._chosen: ReportRow | None = None
        """The statement whose lines are shown."""
        self._count = 0
        self._empty = text_label(EMPTY, tone="muted")
        self._empty.setContentsMargins(16, 14, 16, 0)
        self._model, self._line_model = _Model(), _Model()
        self.list = RowList(panel_title("what-happened"), self._model)
        self.lines = RowList(LINES, self._line_model)
        for rows, scale in ((self.list, 1.0), (self.lines, 0.85)):
            rows.setItemDelegate(_Delegate(rows, scale))
            rows.clicked.connect(self._go)
            rows.activated.connect(self._go)
        self.switch = CheckBox("Follow")
        self.switch.setToolTip("Reload the files as they grow and show the new events.")
        self.switch.clicked.connect(lambda on: logs.follow(follows=on))
        self.change = link_button(
            "Change pattern…",
            logs.change_pattern,
            tip="See which lines raftviz recognizes and change what they mean.",
        )
        foot = row_layout(None, self.switch, None, self.change, margins=(16, 4, 10, 6))
        column_layout(
            self, self._empty, (self.list, 2), (self.lines, 1), foot, margins=0, spacing=0
        )
        self.setFocusProxy(self.list)

    def show_session(self, session: Session) -> None:
        """Show the report about a session, and select the last statement before the displayed event."""
        report = self._logs.report_of(session)
        is_new = report is not self._report
        if is_new:
            self._report, self._chosen = report, None
            self._maker = ReportRows(report, session.branch) if report else None
            self._rows = [*self._maker.statements()] if self._maker else []
            self._history = sorted(
                (row.event, at)
                for at, row in enumerate(self._rows)
                if isinstance(row, ReportRow) and row.is_history and row.event is not None
            )
            self._model.set_rows(self._rows)
        self._empty.setVisible(report is None)
        self.list.setVisible(report is not None)
        self.switch.setVisible(report is not None)
        self.change.setVisible(report is not None)
        self.switch.setChecked(self._logs.follows)
        events = [row.event for row in self._line_model.rows if isinstance(row, ReportRow)]
        if self._chosen is None or session.count - 1 not in events:
            self._chosen = None
            self.lines.hide()
            self._select_until(session.count, scrolls=not is_new and session.count != self._count)
        self._count = session.count

    def _select_until(self, count: int, *, scrolls: bool) -> None:
        """Select the last statement of the history among the first ``count`` events."""
        before = bisect_left(self._history, (count, 0))
        self.list.setAutoScroll(scrolls)
        self.list.setCurrentIndex(
            self._model.index(self._history[before - 1][1] if before else -1, 0)
        )
        self.list.setAutoScroll(True)

    def _go(self, index: QModelIndex) -> None:
        """Go to the moment of a statement or of a line. For a statement, also show its lines and its server."""
        row = index.data(ROW)
        if not isinstance(row, ReportRow) or self._maker is None:
            return
        if row.sentence is not None:
            self._chosen = row
            self._line_model.set_rows([LINES, *self._maker.lines(row.sentence)])
            self.lines.show()
        if row.event is not None:
            self.event_wanted.emit(row.event)
            if row.sentence is not None and row.sentence.server:
                self.picked.emit(PickedServer(row.sentence.server))

    def let_go(self) -> None:
        """Stop to follow the files."""
        self._logs.follow(follows=False)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.list.set_theme(theme)
        self.lines.set_theme(theme)
