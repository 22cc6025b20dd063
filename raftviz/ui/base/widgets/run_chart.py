"""The base class of charts with the results of many runs. A click on a result opens its run."""

import pyqtgraph as pg
from PySide6.QtCore import QEvent, QPointF, Qt, Signal
from PySide6.QtGui import QColor, QMouseEvent, QResizeEvent, QWheelEvent

from raftviz.ui.base.qt.hover import show_clickable, show_tooltip
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import LIGHT, Theme

# Qt deletes the chart together with the window. pyqtgraph must not delete it again at exit.
pg.setConfigOptions(exitCleanup=False)


class RunChart(pg.GraphicsLayoutWidget):
    """A chart with two axes. Row 0 of its layout is free."""

    run_picked = Signal(object)
    """Emitted with the result of ``run_at`` when the user clicks a run."""

    def __init__(self, name: str) -> None:
        super().__init__()
        self._theme: Theme = LIGHT
        self.setAccessibleName(name)
        # Users cannot operate the chart with the keyboard, but the panel opens runs in other ways, too.
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setMouseTracking(True)
        self.box = pg.ViewBox(enableMenu=False, enableMouse=False)
        self.box.setDefaultPadding(0)
        self._heights = pg.AxisItem("left", linkView=self.box)
        self._times = pg.AxisItem("bottom", linkView=self.box)
        self._times.enableAutoSIPrefix(enable=False)
        self.ci.setSpacing(0)
        self.ci.setContentsMargins(0, 0, 20, 0)  # Leave room for the last number of the time axis.
        for item, row, column in ((self._heights, 1, 0), (self.box, 1, 1), (self._times, 2, 1)):
            self.ci.addItem(item, row=row, col=column)

    def set_theme(self, theme: Theme) -> None:
        """Draw in the colors of ``theme``."""
        self._theme = theme
        self.setBackground(QColor(theme.surface))
        for axis in (self._heights, self._times):
            axis.setPen(pg.mkPen(theme.link))
            axis.setTextPen(pg.mkPen(theme.muted))
            axis.setStyle(tickLength=-4, tickTextOffset=4, hideOverlappingLabels=30)
        self._draw()

    def _draw(self) -> None:
        """Draw the results."""
        raise NotImplementedError

    def run_at(self, at: QPointF) -> object | None:
        """Return the run at this position, or None."""
        raise NotImplementedError

    def words_at(self, at: QPointF) -> str:
        """Return the tooltip for this position."""
        raise NotImplementedError

    def _point(self, at: QPointF) -> QPointF:
        """Return a position in the units of the two axes."""
        return QPointF(self.box.mapSceneToView(self.mapToScene(at.toPoint())))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Draw the chart in its new size."""
        super().resizeEvent(event)
        # The constructor of pyqtgraph calls this method before the axes exist.
        if "_times" in vars(self):
            self._draw()

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """If the user clicks a run, open this run."""
        run = self.run_at(event.position())
        if run is not None and event.button() is Qt.MouseButton.LeftButton:
            self.run_picked.emit(run)

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Show a hand as the mouse pointer if a click opens a run."""
        show_clickable(self.viewport(), self.run_at(event.position()) is not None)

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Do nothing. By default, pyqtgraph would move the chart."""

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Let the panel scroll. By default, pyqtgraph would zoom the chart."""
        event.ignore()

    @guarded(default=False)
    def viewportEvent(self, event: QEvent) -> bool:
        """Show the tooltip for the mouse position."""
        return show_tooltip(self, event, self.words_at) or bool(super().viewportEvent(event))
