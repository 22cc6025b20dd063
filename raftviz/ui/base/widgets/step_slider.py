"""A slider that chooses one of a few values."""

from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QMouseEvent, QWheelEvent
from PySide6.QtWidgets import QSlider, QStyle

from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded

_Key = Qt.Key
_KEYS = (_Key.Key_Left, _Key.Key_Right, _Key.Key_Up, _Key.Key_Down, _Key.Key_Home, _Key.Key_End)

_HANDLE_PX = 20
"""The width of a slider's handle in the style sheet."""


class StepSlider(QSlider):
    """A slider whose handle jumps to the mouse. For “off” and “on”, it is a switch that each click toggles."""

    def __init__(self, steps: int, *, is_switch: bool = False) -> None:
        super().__init__(Qt.Orientation.Horizontal)
        self._is_switch = is_switch
        self.setObjectName("setting")
        self.setProperty("switch", is_switch)
        self.setRange(0, steps - 1)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Keep the keys of a slider from the window's shortcuts."""
        return keep_keys(event, _KEYS) or super().event(event)

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        if self._is_switch and event.button() is Qt.MouseButton.LeftButton:
            self.setValue(1 - self.value())
        self.mouseMoveEvent(event)

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        if event.buttons() & Qt.MouseButton.LeftButton and not self._is_switch:
            x, span = round(event.position().x() - _HANDLE_PX / 2), self.width() - _HANDLE_PX
            self.setValue(QStyle.sliderValueFromPosition(0, self.maximum(), x, span))

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Let the page scroll, and keep the value."""
        event.ignore()
