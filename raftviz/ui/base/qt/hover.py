"""Tooltips and mouse pointers for widgets that paint their own contents."""

from collections.abc import Callable

from PySide6.QtCore import QEvent, QPoint, QPointF, QRectF, Qt
from PySide6.QtGui import QFontMetrics, QHelpEvent
from PySide6.QtWidgets import QToolTip, QWidget

_TIP_MARGINS = 44
"""In pixels: the distance at which Qt shows a tooltip below its position, plus the tooltip's padding."""


def show_tooltip(
    widget: QWidget,
    event: QEvent,
    words_at: Callable[[QPointF], str],
    kept_clear_at: Callable[[QPointF], QRectF | None] | None = None,
) -> bool:
    """If this event requests a tooltip, show the tooltip and return True. Otherwise return False.

    ``words_at`` returns the tooltip for a position. If this text is empty, show the tooltip of the
    whole widget. ``kept_clear_at`` returns an area that the tooltip of a position must not cover.
    """
    if event.type() != QEvent.Type.ToolTip or not isinstance(event, QHelpEvent):
        return False
    words = words_at(QPointF(event.pos())) or widget.toolTip()
    position = event.globalPos()
    if kept_clear_at and (area := kept_clear_at(QPointF(event.pos()))):
        position += QPoint(0, round(_tip_y(event.y(), words, area)) - event.y())
    QToolTip.showText(position, words, widget)
    return True


def _tip_y(mouse_y: float, words: str, area: QRectF) -> float:
    """Return the position near the mouse at which a tooltip stays above or below an area."""
    height = QFontMetrics(QToolTip.font()).size(0, words).height() + _TIP_MARGINS
    if mouse_y >= area.top():
        return max(mouse_y, area.bottom())
    return mouse_y if mouse_y + height <= area.top() else mouse_y - height


def show_clickable(widget: QWidget, clickable: bool) -> None:  # noqa: FBT001 - the function name explains the argument
    """Set the mouse pointer: a hand over objects that the user can click, an arrow elsewhere."""
    shape = Qt.CursorShape.PointingHandCursor if clickable else Qt.CursorShape.ArrowCursor
    if widget.cursor().shape() != shape:
        widget.setCursor(shape)
