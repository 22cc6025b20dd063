"""The panel “What happened”, which tells what the logs of a cluster say."""

import attrs
from PySide6.QtCore import QModelIndex, QRect, QSize, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QPainter
from PySide6.QtWidgets import QStyleOptionViewItem

from raftviz.files.log_files import MAX_SHOWN
from raftviz.imports.conclusions.evidence import Statement
from raftviz.imports.log_report import LogReport, marked
from raftviz.reference.panel_titles import panel_title
from raftviz.session.selection import PickedServer
from raftviz.session.session import Session
from raftviz.ui.common.panel import View
from raftviz.ui.common.qt_guard import guarded
from raftviz.ui.common.theme import Theme
from raftviz.ui.log_report.controller import LogController
from raftviz.ui.widgets.buttons import CheckBox, link_button
from raftviz.ui.widgets.labels import text_label
from raftviz.ui.widgets.layouts import column_layout, row_layout
from raftviz.ui.widgets.row_list import ROW, AnyIndex, RowDelegate, RowList, RowModel

EMPTY = (
    "Open the logs of a Raft cluster, such as etcd or Consul: choose File › Open…, or drop all log files on the "
    "window. Then this panel says what happened in the cluster."
)
TOO_LONG = (
    f"These logs contain more than {MAX_SHOWN:,} lines about Raft, so the window shows only this report. To see "
    "the events, open a shorter part of the logs."
)


@attrs.frozen
class ReportRow:
    """A row of the list. ``sentence`` is None if the row is not about one moment."""

    text: str
    time: str = ""
    sentence: Statement | None = None
    is_strong: bool = False


def rows_of(report: LogReport, *, has_events: bool) -> list[ReportRow]:
    """Return the summary, what happened, and what could not be checked."""
    return [
        *(ReportRow(marked(one), sentence=one, is_strong=True) for one in report.headlines()),
        *(ReportRow(marked(one), sentence=one) for one in report.problems()),
        *([] if has_events else [ReportRow(TOO_LONG)]),
        *(ReportRow(marked(one), report.time_of(one), one) for one in report.sentences()),
        *map(ReportRow, (*report.summary(), report.unchecked(), *report.advice())),
    ]


class _Model(RowModel):
    def row_data(self, row: ReportRow, role: int) -> object:
        if role in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.AccessibleTextRole):
            return f"{row.time} {row.text}".strip()
        return None

    @guarded(default=Qt.ItemFlag.NoItemFlags)
    def flags(self, index: AnyIndex) -> Qt.ItemFlag:
        row = index.data(ROW)
        selectable = Qt.ItemFlag.ItemIsSelectable
        return super().flags(index) if row and row.sentence else super().flags(index) & ~selectable


class _Delegate(RowDelegate):
    """Paints the time of a sentence, and the sentence below it."""

    def _font(self, row: ReportRow) -> QFont:
        font = QFont(self._list.font())
        font.setBold(row.is_strong)
        return font

    def _text_area(self, rect: QRect, row: ReportRow) -> QRect:
        line = QFontMetrics(self._list.font()).lineSpacing()
        return rect.adjusted(16, 6 + (line if row.time else 0), -14, 0)

    @guarded(default=QSize(100, 40))
    def sizeHint(self, option: QStyleOptionViewItem, index: AnyIndex) -> QSize:  # noqa: ARG002
        width, row = self._list.viewport().width(), index.data(ROW)
        area = self._text_area(QRect(0, 0, width, 10_000), row)
        text = QFontMetrics(self._font(row)).boundingRect(area, Qt.TextFlag.TextWordWrap, row.text)
        return QSize(width, area.top() + text.height() + 7)

    @guarded
    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: AnyIndex) -> None:
        row, rect, theme = index.data(ROW), option.rect, self.theme
        is_violation = row.sentence is not None and row.sentence.is_violation
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if row.sentence is not None:
            self._paint_selection(painter, rect, option.state)
        painter.setFont(self._font(row))
        painter.setPen(QColor(theme.broken if is_violation else theme.muted))
        mark = "✕ " if is_violation else ""
        painter.drawText(rect.adjusted(16, 6, -14, 0), 0, f"{mark}{row.time}")
        painter.setPen(QColor(theme.broken if is_violation else theme.text))
        painter.drawText(self._text_area(rect, row), Qt.TextFlag.TextWordWrap, row.text)
        painter.restore()


class LogReportView(View):
    """Shows the report about the open logs. A click on a sentence goes to its moment."""

    def __init__(self, logs: LogController) -> None:
        super().__init__()
        self._logs = logs
        self._report: LogReport | None = None
        self._session: Session | None = None
        self._rows: list[ReportRow] = []
        self._empty = text_label(EMPTY, tone="muted")
        self._empty.setContentsMargins(16, 14, 16, 0)
        self.list = RowList(panel_title("what-happened"), _Model())
        self.list.setItemDelegate(_Delegate(self.list))
        self.list.clicked.connect(self._go)
        self.list.activated.connect(self._go)
        self.switch = CheckBox("Follow")
        self.switch.setToolTip("Read the files again when they grow, and show the new events.")
        self.switch.clicked.connect(lambda on: logs.follow(follows=on))
        self.change = link_button(
            "Change pattern…",
            logs.change_pattern,
            tip="See which lines raftviz recognizes, and change what they mean.",
        )
        foot = row_layout(None, self.switch, None, self.change, margins=(16, 4, 10, 6))
        column_layout(self, self._empty, (self.list, 1), foot, margins=0, spacing=0)
        self.setFocusProxy(self.list)

    def show_session(self, session: Session) -> None:
        """Show the report about a session, and select the last sentence before the displayed time."""
        self._session, report = session, self._logs.report_of(session)
        if report is not self._report:
            self._report = report
            has_events = len(session.branch) > 0
            self._rows = rows_of(report, has_events=has_events) if report else []
            model = self.list.model()
            assert isinstance(model, _Model)
            model.set_rows(self._rows)
        self._empty.setVisible(report is None)
        self.list.setVisible(report is not None)
        self.switch.setVisible(report is not None)
        self.change.setVisible(report is not None)
        self.switch.setChecked(self._logs.follows)
        if report is not None:
            self._select_until(session.time_us + report.story.zero_us)

    def _select_until(self, time_us: int) -> None:
        """Select the last sentence until a time. If several have this time, keep the choice of the user."""
        model, current = self.list.model(), self.list.currentIndex().data(ROW)
        at, last = -1, None
        for number, row in enumerate(self._rows):
            if row.sentence is not None and row.sentence.time_us <= time_us:
                at, last = number, row.sentence
        if last is None or current is None or current.sentence.time_us != last.time_us:
            self.list.setCurrentIndex(model.index(at, 0))

    def _go(self, index: QModelIndex) -> None:
        """Go to the moment of a sentence, and select its server."""
        sentence = index.data(ROW).sentence
        if sentence is None or self._report is None or self._session is None:
            return
        time_us, branch = sentence.time_us - self._report.story.zero_us, self._session.branch
        first, last = branch.count_at(time_us - 1), branch.count_at(time_us)
        # Several servers can write lines at the same time. Explain the line of this server.
        own = [
            number
            for number, record in enumerate(branch.records(first, last), first)
            if record.part == sentence.server
        ]
        if own:
            self.event_wanted.emit(own[-1])
        else:
            self.seek_wanted.emit(time_us)
        if sentence.server:
            self.picked.emit(PickedServer(sentence.server))

    def let_go(self) -> None:
        """Stop to follow the files."""
        self._logs.follow(follows=False)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.list.set_theme(theme)
