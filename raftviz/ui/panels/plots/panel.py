"""The panel with one to three chosen plots, and the export of plots to a file."""

from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QMenu, QToolButton, QWidget

from raftviz.core.session.branch_index import Indexes
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.system.atomic_write import write_atomically
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.image_file import save_png
from raftviz.ui.base.qt.svg_file import svg_bytes
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.indexed_panel import IndexedPage
from raftviz.ui.base.widgets.save_dialog import SaveDialog
from raftviz.ui.panels.plots.data_series import PLOTS, Measures, Plot, csv, summary, toggled
from raftviz.ui.panels.plots.plot_grid import PlotGrid

_FRAMES_PER_REDRAW = 8
"""During playback, the lines are redrawn once in this many frames, because redrawing is slow."""

_FILTERS = ("PNG image (*.png)", "SVG drawing (*.svg)", "CSV table (*.csv)")


class PlotsView(IndexedPage[Measures]):
    """The panel with one to three chosen plots, and a button that saves the plots in a file."""

    follows_time = True

    EMPTY = (
        "Nothing has happened yet. Press Space to start the simulation, and the plots will show terms, "
        "commits, and messages over time."
    )

    file_saved = Signal(Path)
    """Emitted when the plots were saved. The argument is the path of the file."""

    def __init__(self) -> None:
        super().__init__(lambda history: Indexes(partial(Measures, history)))
        self._playing, self._frame = False, 0
        self._server = 0
        buttons = QWidget()
        self.canvas = PlotGrid(buttons)
        self.canvas.seek_wanted.connect(self.seek_wanted)
        self.canvas.return_wanted.connect(self.return_wanted)
        tip = native_keys("Save the plots as an image or a CSV table   Shift+F6")
        self.button = tool_button("Export…", tip=tip, name="Export the plots")
        self.button.setProperty("compact", "true")
        self.button.clicked.connect(self.ask_export)
        self._chosen: tuple[Plot, ...] = PLOTS[:2]
        self._hides_terms = False
        chooser = tool_button("Choose plots ▾", tip="Show up to three plots.", name="Choose plots")
        chooser.setProperty("compact", "true")
        chooser.setObjectName("choose-plots")
        menu = QMenu(chooser)
        chooser.setMenu(menu)
        chooser.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        self.choices = {plot: menu.addAction(plot.title) for plot in PLOTS}
        for action in self.choices.values():
            action.setCheckable(True)
        menu.triggered.connect(self._toggle)
        row = QHBoxLayout(buttons)
        row.setContentsMargins(0, 0, 8, 4)
        row.addWidget(chooser)
        row.addWidget(self.button)
        page = QWidget()
        grid = QGridLayout(page)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.addWidget(self.canvas, 0, 0)
        grid.addWidget(buttons, 0, 0, Qt.AlignmentFlag.AlignBottom | Qt.AlignmentFlag.AlignRight)
        self._lay_out(page)
        self.setFocusProxy(self.canvas)
        self._show_choice()

    # Choose plots

    def choose(self, plots: tuple[Plot, ...]) -> None:
        """Show these plots."""
        self._chosen = plots
        self._show_choice()

    def _toggle(self, clicked: QAction) -> None:
        plot = next(plot for plot, action in self.choices.items() if action is clicked)
        self.choose(toggled(self._visible_plots(), plot))

    def _is_offered(self, plot: Plot) -> bool:
        return not self._hides_terms or plot.measure != "term"

    def _visible_plots(self) -> tuple[Plot, ...]:
        return tuple(filter(self._is_offered, self._chosen)) or PLOTS[1:2]

    def _show_choice(self) -> None:
        plots = self._visible_plots()
        self.canvas.show_plots(plots)
        for plot, action in self.choices.items():
            action.setChecked(plot in plots)
            action.setVisible(self._is_offered(plot))

    # Update the displayed data

    def show_session(self, session: Session) -> None:
        """Show the plots at the current time. During playback, do not redraw the lines in each frame."""
        self._playing = session.playback.playing
        self._frame += 1
        super().show_session(session)

    def show_selected(self, server: int) -> None:
        """Highlight the lines of the selected server. If no server is selected, ``server`` is 0."""
        self._server = server
        self._renew()

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self.canvas.set_theme(theme)

    def _reset(self) -> None:
        self.canvas.reset_time_range()

    def _show_moment(self, moment: Moment, measures: Measures) -> None:
        self._hides_terms = hides_terms = moment.secrecy.precedes_terms
        self._show_choice()
        self._show_page(filled=bool(len(moment.branch)))
        if not len(moment.branch):
            return
        cursor_only = self._playing and self._frame % _FRAMES_PER_REDRAW != 0
        self.canvas.show_measures(measures, moment, self._server, cursor_only=cursor_only)
        if not self._playing:
            self.canvas.setAccessibleDescription(
                summary(measures, moment.time_us, hides_terms=hides_terms)
            )

    # Export

    def ask_export(self) -> None:
        """Ask for a file name and save the plots."""
        kinds = dict.fromkeys(_FILTERS, self.export)
        SaveDialog(self, "Export the plots", kinds).open(Path.cwd() / "plots.png")

    def export(self, path: Path) -> None:
        """Save the plots as PNG, SVG or CSV, depending on the extension of the file name."""
        writers = {".svg": self._write_svg, ".csv": self._write_csv}
        write = writers.get(path.suffix.lower(), self._write_png)
        try:
            write(path)
        except OSError as error:
            self.said.emit(f"Couldn't save the plots to {path}: {error.strerror}.")
            return
        self.file_saved.emit(path)

    def _write_csv(self, path: Path) -> None:
        if self._moment is None:
            return
        moment = self._without_hidden_events(self._moment)
        measures = self._indexes.of(moment.branch)
        until = max(moment.time_us, moment.branch.time_at(len(moment.branch)))
        write_atomically(path, csv(measures, until).encode())

    def _write_png(self, path: Path) -> None:
        save_png(self.canvas.grab(), path)

    def _write_svg(self, path: Path) -> None:
        size = self.canvas.viewport().size()
        write_atomically(path, svg_bytes(size, self.canvas.render, "raftviz"))
