"""A row of buttons or fields that continues on the next line if a panel is too narrow."""

from math import ceil

from PySide6.QtCore import QEvent, QRect, QSize
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.ui.base.qt.qt_guard import guarded

_LINE_GAP_PX = 4
_UNLIMITED_PX = 100_000


class FlowRow(QWidget):
    """Places widgets from left to right, like the words of a paragraph."""

    cell_letters = 0
    """If this is not 0, the widgets fill the cells of a grid. A cell has room for about so many letters."""

    def __init__(self, *widgets: QWidget, spacing: int = 6) -> None:
        super().__init__()
        self._widgets, self._spacing = widgets, spacing
        for widget in widgets:
            widget.setParent(self)
        policy = QSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)

    def _slots(self) -> list[tuple[QWidget, QSize]]:
        """Return the widgets that take room, in their order and with their sizes."""
        return [(widget, widget.sizeHint()) for widget in self._widgets if not widget.isHidden()]

    def _places(self, width: int) -> dict[QWidget, QRect]:
        slots = self._slots()
        high = max((size.height() for _, size in slots), default=0)
        places, x, y = {}, 0, 0
        pitch = self._pitch(width)
        for widget, size in slots:
            wide = ceil((size.width() + self._spacing) / pitch) * pitch - self._spacing
            if x and x + wide > width:
                x, y = 0, y + high + _LINE_GAP_PX
            places[widget] = QRect(x, y, min(wide, width), high)
            x += wide + self._spacing
        return places

    def _pitch(self, width: int) -> int:
        """Return the distance in pixels from one column of the grid to the next. Without a grid, it is 1."""
        if not self.cell_letters:
            return 1
        least = self.cell_letters * self.fontMetrics().horizontalAdvance("0") + self._spacing
        room = width + self._spacing
        return max(1, room // max(1, room // least))

    def _size(self, width: int) -> QSize:
        whole = QRect(0, 0, 0, 0)
        for place in self._places(width).values():
            whole = whole.united(place)
        return whole.size()

    @guarded(default=0)
    def heightForWidth(self, width: int) -> int:
        return self._size(width).height()

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return self._size(_UNLIMITED_PX)

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        widths = (place.width() for place in self._places(_UNLIMITED_PX).values())
        return QSize(max(widths, default=0), self.sizeHint().height())

    def _arrange(self) -> None:
        for widget, place in self._places(self.width()).items():
            widget.setGeometry(place)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._arrange()

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Arrange the widgets again if one of them has changed its size, or was shown or hidden."""
        if event.type() in (QEvent.Type.LayoutRequest, QEvent.Type.Show):
            self.updateGeometry()
            self._arrange()
        return super().event(event)


class SteadyRow(FlowRow):
    """A row in which no button slides under the pointer.

    While the pointer is in the row, a button that goes leaves a gap, and one that comes stands at the end.
    """

    _held: tuple[tuple[QWidget, QSize], ...] = ()
    """The slots while the pointer is in the row. If a widget has several, all but its last are gaps."""
    _held_width = 0
    """The row's width when the pointer entered. A scroll bar that appears later mustn't rewrap the lines."""

    def close_gaps(self) -> None:
        """Put the visible widgets into their usual places."""
        self._held = ()
        self._held_width = self.width()
        self.updateGeometry()
        self._arrange()

    def _slots(self) -> list[tuple[QWidget, QSize]]:
        slots = [*self._held]
        positions = {widget: position for position, (widget, _) in enumerate(slots)}
        for widget, size in super()._slots():
            position = positions.get(widget)
            if position is not None and widget.underMouse():  # Growing moves only later widgets.
                slots[position] = widget, size.expandedTo(slots[position][1])
            elif position is None or size.width() > slots[position][1].width():
                slots.append((widget, size))
        return slots

    def _places(self, width: int) -> dict[QWidget, QRect]:
        is_held = self.underMouse() and width != _UNLIMITED_PX
        return super()._places(self._held_width if is_held else width)

    def _arrange(self) -> None:
        self._held = tuple(self._slots()) if self.underMouse() else ()
        super()._arrange()

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Hold the places from when the pointer enters the row until it leaves."""
        if event.type() in (QEvent.Type.Enter, QEvent.Type.Leave):
            self.close_gaps()
        return super().event(event)
