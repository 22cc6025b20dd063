"""Tooltips and mouse pointers for widgets that paint their own contents."""

from collections.abc import Callable

from PySide6.QtCore import QEvent, QPointF, Qt
from PySide6.QtGui import QHelpEvent
from PySide6.QtWidgets import QToolTip, QWidget


def show_tooltip(widget: QWidget, event: QEvent, words_at: Callable[[QPointF], str]) -> bool:
    """If this event requests a tooltip, show the tooltip and return True. Otherwise return False.

    ``words_at`` returns the tooltip for a position. If this text is empty, show the tooltip of the
    whole widget.
    """
    if event.type() != QEvent.Type.ToolTip or not isinstance(event, QHelpEvent):
        return False
    words = words_at(QPointF(event.pos())) or widget.toolTip()
    QToolTip.showText(event.globalPos(), words, widget)
    return True


def show_clickable(widget: QWidget, clickable: bool) -> None:  # noqa: FBT001 - the function name explains the argument
    """Set the mouse pointer: a hand over objects that the user can click, an arrow elsewhere."""
    shape = Qt.CursorShape.PointingHandCursor if clickable else Qt.CursorShape.ArrowCursor
    if widget.cursor().shape() != shape:
        widget.setCursor(shape)
