"""Base class of charts with a time axis. A click moves the time cursor, the mouse wheel zooms."""

from PySide6.QtCore import QPointF, Qt, QTimer, Signal
from PySide6.QtGui import QMouseEvent, QResizeEvent, QWheelEvent

from raftviz.core.sim.history import Moment
from raftviz.ui.base.qt.hover import show_clickable
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.wheel import NOTCH, is_momentum, is_sideways, main_angle
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.time_axis import FIRST_US_PER_PX, VisibleTimeRange
from raftviz.ui.base.widgets.painted_area import PaintedArea

_EDGE_PX = 24
"""If the user drags the time cursor closer to an edge than this distance in pixels, the chart scrolls."""

_EDGE_MS = 40
"""The time in ms between two scroll steps while the user holds the time cursor at an edge."""

_ZOOM_PER_NOTCH, _PAN_PER_NOTCH = 1.25, 0.12
DRAG_PX = 3.0
"""The distance in pixels that the mouse can move during a click. A longer movement is a drag."""


class TimeChart(PaintedArea):
    """A chart with a time axis, and with a column of names on the left."""

    seek_wanted = Signal("qlonglong")  # type: ignore[arg-type]  # a time in µs needs 64 bits
    """Emitted when the user chooses a time, with this time in µs."""
    return_wanted = Signal(object)
    """Emitted with the ``Moment`` before a double-click, whose first click has changed the time."""

    def __init__(
        self, first_us_per_px: float = FIRST_US_PER_PX, first_span_us: float = 0.0
    ) -> None:
        super().__init__()
        self._first_zoom = first_us_per_px, first_span_us
        self._style = Style.of(self._theme, self.font())
        self._window = VisibleTimeRange(1000.0, *self._first_zoom)
        self._moment: Moment | None = None
        self._moment_before_click: Moment | None = None
        self._pressed: QPointF | None = None
        """The position where the left button was pressed, or None."""
        self._scrubbed = QPointF()
        self._edge = QTimer(self, interval=_EDGE_MS)
        self._edge.timeout.connect(self._scroll_on)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)

    def _is_free(self, at: QPointF) -> bool:
        """Return True if there is no clickable object at this position.

        A click at a free position moves the time cursor.
        """
        raise NotImplementedError

    def _click(self, at: QPointF) -> None:
        """Handle a click on an object."""
        raise NotImplementedError

    def _window_changed(self) -> None:
        """Update the chart after the user changed the visible time range."""
        self.viewport().update()

    def fit_all(self) -> None:
        """Show the whole time range, from the start to the last simulated event."""
        self._window.fit()
        self._window_changed()

    def _fit_after_double_click(self) -> None:
        """Take back what the first click did to the time, and show the whole time range."""
        if self._moment_before_click is not None:
            self.return_wanted.emit(self._moment_before_click)
            self._moment_before_click = None
        self.fit_all()

    def _reset_window(self) -> None:
        self._window = VisibleTimeRange(self._window.scale.width, *self._first_zoom)

    def _time_at(self, at: QPointF) -> int:
        """Return the simulated time at a position."""
        return self._window.time_at(at.x() - self._style.gutter)

    def _restyle(self) -> None:
        self._style = Style.of(self._theme, self.font())
        self._window.resize(self.viewport().width() - self._style.gutter)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._window.resize(self.viewport().width() - self._style.gutter)

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """If the mouse is not over an object, move the time cursor to the mouse position."""
        if event.button() == Qt.MouseButton.LeftButton:
            self._pressed, self._moment_before_click = event.position(), self._moment
            if self._is_free(event.position()):
                self._scrub_to(event.position())

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Drag the time cursor, or change the mouse pointer over objects."""
        at = event.position()
        if self._pressed is None:
            self._point_at(at)
        elif self._window.is_dragged or abs(at.x() - self._pressed.x()) > DRAG_PX:
            self._scrub_to(at)

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        if self._pressed is not None and event.button() == Qt.MouseButton.LeftButton:
            clicked = not self._window.is_dragged
            self._release()
            if clicked:
                self._click(event.position())

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        turn_wheel(self._window, event, event.position().x() - self._style.gutter)
        self._window_changed()

    def _release(self) -> None:
        self._edge.stop()
        self._pressed, self._window.is_dragged = None, False

    def _scrub_to(self, at: QPointF) -> None:
        """Move the time cursor to a position. If the user drags it to an edge, scroll the chart."""
        self._window.is_dragged, self._scrubbed = True, at
        is_moved = self._pressed is not None and abs(at.x() - self._pressed.x()) > DRAG_PX
        scrolls = is_moved and bool(self._beyond_edge())
        if scrolls != self._edge.isActive():
            self._edge.start() if scrolls else self._edge.stop()
        x = min(max(at.x(), self._style.gutter), self.viewport().width())
        self.seek_wanted.emit(self._time_at(QPointF(x, at.y())))

    def _beyond_edge(self) -> float:
        """Return how far the time cursor is dragged into the area at an edge, in pixels.

        At the left edge, the result is negative. Between these areas, it is 0.
        """
        x, right = self._scrubbed.x(), self.viewport().width() - _EDGE_PX
        return x - min(max(x, self._style.gutter + _EDGE_PX), right)

    @guarded
    def _scroll_on(self) -> None:
        self._window.pan_to_end(self._beyond_edge())
        self._window_changed()
        self._scrub_to(self._scrubbed)

    def _point_at(self, at: QPointF) -> None:
        """Show a hand as the mouse pointer over clickable objects."""
        show_clickable(self.viewport(), not self._is_free(at))


def turn_wheel(window: VisibleTimeRange, event: QWheelEvent, x: float) -> None:
    """Zoom in or out when the mouse wheel is turned. The time at ``x`` does not move.

    If the wheel is turned sideways or Shift is pressed, scroll along the time axis instead.
    """
    notches = main_angle(event) / NOTCH
    if is_sideways(event) or event.modifiers() & Qt.KeyboardModifier.ShiftModifier:
        window.pan(-notches * _PAN_PER_NOTCH * window.scale.width)
    elif notches and not is_momentum(event):
        window.zoom(_ZOOM_PER_NOTCH**notches, x)
    event.accept()
