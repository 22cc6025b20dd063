"""The panel that measures how long a cluster has no leader, for different election timeouts."""

from collections.abc import Iterable

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QColor, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import (
    QAbstractItemView,
    QHeaderView,
    QTableWidget,
    QTableWidgetItem,
    QWidget,
)

from raftviz.core.session.session import Session
from raftviz.system.plurals import counted
from raftviz.tools.futures import paper as failover
from raftviz.tools.futures.paper_trial import FailoverTrial
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.background_job import BackgroundJob, JobPanel
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import PageArea, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.tools.experiments.chart import FailoverChart
from raftviz.ui.tools.experiments.model import cell_text

_COLUMNS = ("Timeout", *(statistic.capitalize() for statistic in failover.STATISTICS))

_CHART_CAPTION = "Diamonds and triangles mark results from the Raft paper."

_TABLE_CAPTION = "Times are in ms. Numbers in parentheses are from the Raft paper."

_CHOICES = (100, failover.TRIALS, 1_000)
"""The numbers of elections that the user can choose. The paper measured 1,000."""


class ResultTable(QTableWidget):
    """A table of the measured times, with one row for each range of election timeouts.

    A click on a time opens the simulation in which this time was measured.
    """

    trial_picked = Signal(object)
    """Emitted with the ``FailoverTrial`` that the user clicked, or on which the user pressed Enter."""

    def __init__(self) -> None:
        super().__init__(0, len(_COLUMNS))
        self._results: list[failover.Elections] = []
        self.setHorizontalHeaderLabels(_COLUMNS)
        self.setAccessibleName("Results")
        self.setAccessibleDescription("Select a time and press Enter to open the run it came from.")
        self.setToolTip("Click a time under “Median” or “Longest” to open the run it came from.")
        self.verticalHeader().hide()
        self.setShowGrid(False)
        self.setTextElideMode(Qt.TextElideMode.ElideNone)
        self.setWordWrap(False)
        self.setIconSize(QSize(10, 10))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setTabKeyNavigation(False)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setEditTriggers(QAbstractItemView.EditTrigger.NoEditTriggers)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        header = self.horizontalHeader()
        header.setDefaultAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        header.setHighlightSections(False)
        header.setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
        header.setStyleSheet("QHeaderView::section { padding: 1px 3px; }")
        header.setStretchLastSection(True)
        self.cellClicked.connect(self._pick)

    def show_results(self, results: list[failover.Elections], colors: Iterable[str]) -> None:
        """Show the times that have been measured so far."""
        self._results = list(results)
        self.setRowCount(len(results))
        for row, (series, color) in enumerate(zip(results, colors, strict=True)):
            self._cell(row, 0).setData(Qt.ItemDataRole.DecorationRole, QColor(color))
            self._cell(row, 0).setText(series.timeouts.numbers)
            for column in range(len(_COLUMNS)):
                trial = series.longest if column == len(_COLUMNS) - 1 else series.median
                self._cell(row, column).setData(Qt.ItemDataRole.UserRole, trial)
        self._fit()

    def _write_times(self, separator: str) -> None:
        for row, series in enumerate(self._results):
            for column, statistic in enumerate(failover.STATISTICS, 1):
                self._cell(row, column).setText(cell_text(series, statistic, separator))

    def _fit(self) -> None:
        """Make the table as high as its rows. In a narrow table, the paper's results get their own line."""
        self._write_times(" ")
        header = self.horizontalHeader()
        widths = (
            max(self.sizeHintForColumn(at), header.sectionSizeHint(at))
            for at in range(len(_COLUMNS))
        )
        if sum(widths) > self.viewport().width():
            self._write_times("\n")
        self.resizeColumnsToContents()
        self.resizeRowsToContents()
        self.setFixedHeight(header.sizeHint().height() + self.verticalHeader().length() + 6)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if event.size().width() != event.oldSize().width():
            self._fit()

    def _cell(self, row: int, column: int) -> QTableWidgetItem:
        cell = self.item(row, column)
        if cell is None:
            cell = QTableWidgetItem()
            self.setItem(row, column, cell)
        return cell

    def _pick(self, row: int, column: int) -> None:
        """If the cell shows the longest or the median election, open this election."""
        trial = self._cell(row, column).data(Qt.ItemDataRole.UserRole)
        if trial is not None:
            self.trial_picked.emit(trial)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """If the user presses Enter, open the simulation to which the selected cell belongs."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and self.currentRow() >= 0:
            self._pick(self.currentRow(), self.currentColumn())
        else:
            super().keyPressEvent(event)


class FailoverView(JobPanel):
    """The panel that measures simulated elections: settings, a chart and a table."""

    open_wanted = Signal(object)
    """Emitted with a ``FailoverTrial``, a simulated election, when the user wants to watch this election.
    """
    measured = Signal(str)
    """Emitted with the title of a graph when all its elections have been simulated."""

    def __init__(self, job: BackgroundJob) -> None:
        super().__init__(job, "Measurement progress")
        job.ended.connect(self._report_end)
        self.results = {timeouts: failover.Elections(timeouts) for timeouts in failover.RANGES}
        self.graphs = ComboBox(
            "Election timeouts", [(graph.title, graph) for graph in failover.GRAPHS]
        )
        self.graphs.currentIndexChanged.connect(self._show_results)
        numbers = [(f"{number:,} elections", number) for number in _CHOICES]
        self.trials = ComboBox("Elections per curve", numbers, failover.TRIALS)
        self.chart = FailoverChart()
        self.table = ResultTable()
        self.chart.run_picked.connect(self.open_wanted)
        self.table.trial_picked.connect(self.open_wanted)
        self._lay_out()
        self._show_state()
        self._show_results()

    def _lay_out(self) -> None:
        """Show the chart beside the controls and the table, which scroll."""
        page, area = QWidget(), PageArea()
        row = FlowRow(self.graphs, self.trials, self.button, spacing=8)
        captions = _TABLE_CAPTION, _CHART_CAPTION, failover.PARAMETERS
        notes = (text_label(text, tone="muted") for text in captions)
        parts = row, self.bar, self.told, self.table, *notes, None
        column_layout(page, *parts, margins=(0, 0, 6, 0), spacing=6)
        area.setWidget(page)
        row_layout(self, (area, 1), (self.chart, 1), margins=(12, 8, 6, 8), spacing=8)
        self.setFocusProxy(self.button)

    # Display

    @property
    def graph(self) -> failover.Graph:
        """The graph that the user selected. It is one of the two graphs in Figure 16 of the paper."""
        return failover.GRAPHS[self.graphs.currentIndex()]

    def show_session(self, session: Session) -> None:
        """Do nothing, because the experiment does not depend on the open session."""

    def set_theme(self, theme: Theme) -> None:
        """Apply the colors of ``theme``."""
        super().set_theme(theme)
        self.chart.set_theme(theme)
        self._show_results()

    def _show_state(self) -> None:
        """Update the buttons and the progress bar when a measurement starts or ends."""
        runs = self.job.runs
        self.graphs.setEnabled(not runs)
        self.trials.setEnabled(not runs)
        self.bar.setVisible(runs)
        self.button.setText("Stop" if runs else "Start")
        set_style_property(self.button, "primary", "false" if runs else "true")

    def _show_results(self) -> None:
        results = [self.results[timeouts] for timeouts in self.graph.ranges]
        self.chart.show_results(self.graph, results)
        self.table.show_results(results, map(self.chart.curve_color, range(len(results))))
        if not self.job.runs:
            self.told.setText(_explanation(results))

    # Start and stop the measurement

    def cancel(self) -> None:
        """Stop the measurement, but keep its results."""
        self.job.stop()
        self._end("")

    def begin(self) -> None:
        """Start the measurement."""
        ranges, trials = self.graph.ranges, int(self.trials.currentData())
        self.results |= {timeouts: failover.Elections(timeouts) for timeouts in ranges}
        self.bar.setRange(0, sum(failover.trials_of(timeouts, trials) for timeouts in ranges))
        self.bar.setValue(0)
        self.told.setText("Simulating elections…")
        self.job.begin((ranges, trials))
        self._show_state()
        self._show_results()

    def measure(self, title: str) -> None:
        """Select the graph with this title, and start its measurement unless it is already running."""
        if not self.job.runs or self.graph.title != title:
            self.graphs.setCurrentText(title)
            self.begin()

    def _report_end(self, error: str) -> None:
        if not error:
            self.measured.emit(self.graph.title)

    def _show_progress(self, trials: list[FailoverTrial]) -> None:
        for timeouts in {trial.timeouts for trial in trials}:
            self.results[timeouts].add(trial for trial in trials if trial.timeouts == timeouts)
        self.bar.setValue(self.bar.value() + len(trials))
        self._show_results()

    def _end(self, error: str) -> None:
        self._show_state()
        self._show_results()
        if error:
            self.told.setText(with_full_stop(f"The measurement failed: {error}"))
        self.said.emit(self.told.text())


def _explanation(results: Iterable[failover.Elections]) -> str:
    """Return a sentence that says what the user can do next."""
    trials = sum(len(series.trials) for series in results)
    if not trials:
        return "Press Start to simulate the elections."
    return (
        f"raftviz simulated {counted(trials, 'election')}. To watch one, click a point on a curve or a time in "
        "the table."
    )
