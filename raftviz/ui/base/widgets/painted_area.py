"""Base class of widgets that paint their contents in a scroll area."""

from PySide6.QtCore import QEvent, QPoint, QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QColor, QContextMenuEvent, QFocusEvent, QKeyEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QAbstractScrollArea, QScrollBar, QWidget

from raftviz.ui.base.qt.hover import show_tooltip
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import pen
from raftviz.ui.base.theme.theme import LIGHT, Theme

_Reason, _Key = Qt.FocusReason, Qt.Key
_BY_KEYS = (_Reason.TabFocusReason, _Reason.BacktabFocusReason, _Reason.ShortcutFocusReason)
_NAVIGATION = (_Key.Key_Tab, _Key.Key_Backtab, _Key.Key_Up, _Key.Key_Down)


class PaintedArea(QAbstractScrollArea):
    """A scroll area that paints its contents and shows tooltips and context menus for them."""

    SIZE, LEAST_SIZE = (600, 140), (240, 120)
    """The preferred width and height, and the smallest useful width and height."""

    PAINTS_BACKGROUND = False
    """Whether ``_paint`` covers the whole area, so that the background need not be painted first."""

    context_wanted = Signal(object, QPoint)
    """Emitted when the user opens a context menu.

    The arguments are the object at this position and the position on the screen.
    """

    def __init__(self) -> None:
        super().__init__()
        self._theme = LIGHT
        self._uses_keys = False  # Panels and lessons get the focus without any input.
        self.setFrameShape(QAbstractScrollArea.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        # For a viewport that Qt has created, PySide6 would load all its classes of widgets.
        self.setViewport(QWidget())
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.viewport().setMouseTracking(True)

    def words_at(self, at: QPointF) -> str:
        """Return the tooltip for a position in the viewport, or an empty text."""
        raise NotImplementedError

    def _restyle(self) -> None:
        """Update sizes and colors after a change of the theme or the font."""
        raise NotImplementedError

    def _paint(self, painter: QPainter, area: QRectF) -> None:
        """Paint the contents. ``area`` is the visible part, whose background is already painted."""
        raise NotImplementedError

    def _context_at(self, at: QPointF | None) -> tuple[object, QPointF]:
        """Return the object at a position and the place of its context menu.

        If ``at`` is None, the user has pressed the menu key. If there is no object, return None as the
        first value. There is then no context menu.
        """
        return None, at or QPointF()

    @guarded
    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Open the context menu of the object at the mouse position, or of the selected object."""
        by_key = event.reason() is QContextMenuEvent.Reason.Keyboard
        found, at = self._context_at(None if by_key else QPointF(event.pos()))
        if found is not None:
            self.context_wanted.emit(found, self.viewport().mapToGlobal(at.toPoint()))

    def sizeHint(self) -> QSize:
        """Return the preferred size."""
        return QSize(*self.SIZE)

    def minimumSizeHint(self) -> QSize:
        """Return the smallest useful size."""
        return QSize(*self.LEAST_SIZE)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._theme = theme
        self._restyle()
        self.viewport().update()

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange:
            self._restyle()
            self.viewport().update()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        area = QRectF(self.viewport().rect())
        with QPainter(self.viewport()) as painter:
            if not self.PAINTS_BACKGROUND:
                painter.fillRect(area, QColor(self._theme.surface))
            self._paint(painter, area)
            if self._uses_keys and self.hasFocus():
                painter.setPen(pen(self._theme.accent, 2.0))
                painter.setBrush(Qt.BrushStyle.NoBrush)
                painter.drawRect(area.adjusted(1, 1, -1, -1))

    @guarded
    def scrollContentsBy(self, dx: int, dy: int) -> None:  # noqa: ARG002
        """Paint everything again, because some parts of the contents do not scroll."""
        self.viewport().update()

    def note_input(self, *, by_keys: bool) -> None:
        """Show the focus frame only to those who navigate with the keyboard."""
        self._uses_keys = by_keys
        self.viewport().update()

    @guarded
    def keyReleaseEvent(self, event: QKeyEvent) -> None:
        super().keyReleaseEvent(event)
        if event.key() in _NAVIGATION:
            self.note_input(by_keys=True)

    @guarded
    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        if event.reason() in (*_BY_KEYS, _Reason.MouseFocusReason):
            self._uses_keys = event.reason() in _BY_KEYS
        self.viewport().update()

    @guarded
    def focusOutEvent(self, event: QFocusEvent) -> None:
        super().focusOutEvent(event)
        self.viewport().update()

    @guarded(default=False)
    def viewportEvent(self, event: QEvent) -> bool:
        if event.type() == QEvent.Type.MouseButtonPress:
            self.note_input(by_keys=False)
        return show_tooltip(self, event, self.words_at) or super().viewportEvent(event)


def set_scroll_range(bar: QScrollBar, page: float, step: float, most: int) -> None:
    """Set the range of a scroll bar. ``page`` is the visible length, and ``step`` a row or column."""
    bar.setPageStep(max(1, int(page)))
    bar.setSingleStep(int(step))
    bar.setRange(0, most)
