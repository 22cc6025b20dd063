"""Applies a new style sheet to the visible widgets at once, and to large hidden ones when they appear."""

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtWidgets import QApplication, QWidget

from raftviz.ui.base.qt.qt_guard import guarded

_MAY_WAIT = "style_may_wait"
_DIRECT = Qt.FindChildOption.FindDirectChildrenOnly


class _WaitingStyle(QObject):
    """Knows whether ``restyle`` has skipped its parent, and catches up when the parent appears."""

    is_stale = False

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Show and isinstance(watched, QWidget):
            restyle_if_stale(watched)
        return False


def let_style_wait(*widgets: QWidget) -> None:
    """Let ``restyle`` skip these widgets while they're hidden. Their fonts are stale until they appear."""
    for widget in widgets:
        widget.setProperty(_MAY_WAIT, True)  # noqa: FBT003 - a method of Qt


def restyle(window: QWidget) -> None:
    """Give a window and its contents the application's style sheet and their parents' fonts."""
    _restyle(window, window)


def restyle_if_stale(widget: QWidget | None) -> None:
    """Catch up with ``restyle`` before a widget is measured or filled, even if it's still hidden."""
    if widget is not None:
        restyle_if_stale(widget.parentWidget())
        waiting = widget.property(_MAY_WAIT) and widget.findChild(_WaitingStyle, options=_DIRECT)
        if waiting and waiting.is_stale:
            _restyle(widget, widget.window())


def _restyle(widget: QWidget, window: QWidget) -> None:
    if widget.property(_MAY_WAIT):
        _set_stale(widget, is_stale=False)
    # A widget with its own sheet can have its own style, which Qt deletes behind PySide's back.
    if widget is not window and (own_sheet := widget.styleSheet()):
        widget.setStyleSheet(own_sheet)  # This includes the contents.
        return
    window.style().polish(widget)
    QApplication.sendEvent(widget, QEvent(QEvent.Type.StyleChange))
    for child in widget.findChildren(QWidget, options=_DIRECT):
        if child.isHidden() and child.property(_MAY_WAIT) and window.isVisible():
            _set_stale(child, is_stale=True)
        else:
            _restyle(child, window)


def _set_stale(widget: QWidget, *, is_stale: bool) -> None:
    waiting = widget.findChild(_WaitingStyle, options=_DIRECT) or _WaitingStyle(widget)
    waiting.is_stale = is_stale
    (widget.installEventFilter if is_stale else widget.removeEventFilter)(waiting)
