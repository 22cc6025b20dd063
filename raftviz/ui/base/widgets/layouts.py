"""Functions that create layouts, and containers that scroll or have a fixed height."""

from functools import partial
from itertools import pairwise
from typing import TypeVar

from PySide6 import QtWidgets
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QResizeEvent

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import without_reader_events

Margins = int | tuple[int, int, int, int]
"""Margins in pixels: left, top, right and bottom, or one number for all sides."""

Item = QtWidgets.QWidget | QtWidgets.QLayout | int | None
"""A part of a layout. A number is an empty space in pixels, and None takes all remaining room."""

StretchedItem = tuple[Item, int] | tuple[QtWidgets.QWidget, int, Qt.AlignmentFlag]
"""A part of a layout with its stretch factor, and perhaps its alignment."""

Layout = TypeVar("Layout", QtWidgets.QVBoxLayout, QtWidgets.QHBoxLayout)


def _layout(
    kind: type[Layout],
    widget: QtWidgets.QWidget | None = None,
    *items: Item | StretchedItem,
    margins: Margins | None = None,
    spacing: int | None = None,
) -> Layout:
    """Return the layout of ``widget`` with these items.

    An item can have a stretch factor, such as ``(page, 1)``. If ``margins`` or ``spacing`` is None,
    use Qt's default.
    """
    layout = kind()
    if widget is not None:
        widget.setLayout(layout)
    if margins is not None:
        layout.setContentsMargins(*((margins,) * 4 if isinstance(margins, int) else margins))
    if spacing is not None:
        layout.setSpacing(spacing)
    add_items(layout, *items)
    return layout


def add_items(layout: QtWidgets.QBoxLayout, *items: Item | StretchedItem) -> None:
    """Add items to the end of a layout, as in ``_layout``."""
    for item in items:
        part, stretch, *alignment = item if isinstance(item, tuple) else (item, 0)
        if isinstance(part, QtWidgets.QWidget):
            layout.addWidget(part, stretch, *alignment)
        elif isinstance(part, QtWidgets.QLayout):
            layout.addLayout(part, stretch)
        elif part is None:
            layout.addStretch(1)
        else:
            layout.addSpacing(part)


column_layout = partial(_layout, QtWidgets.QVBoxLayout)
"""A function that returns a layout, which places its items from top to bottom. See ``_layout``."""
row_layout = partial(_layout, QtWidgets.QHBoxLayout)
"""A function that returns a layout, which places its items from left to right. See ``_layout``."""


def order_focus(parent: QtWidgets.QWidget) -> None:
    """Let the Tab key follow the tree of widgets. By default, a new widget is the last one of its window."""
    widgets = parent.findChildren(QtWidgets.QWidget)
    stops = (widget for widget in widgets if widget.focusPolicy() & Qt.FocusPolicy.TabFocus)
    for before, after in pairwise(stops):
        QtWidgets.QWidget.setTabOrder(before, after)


def movable_parts(*parts: QtWidgets.QWidget, heights: tuple[int, ...]) -> QtWidgets.QSplitter:
    """Place widgets below each other. The user can move the lines between them.

    The space is divided in proportion to ``heights``.
    """
    split = QtWidgets.QSplitter(Qt.Orientation.Vertical)
    split.setChildrenCollapsible(False)
    for part in parts:
        split.addWidget(part)
    split.setSizes(heights)
    return split


class PageArea(QtWidgets.QScrollArea):
    """An area that shows a page. If the page is too high, the user can scroll it vertically."""

    def __init__(self) -> None:
        super().__init__()
        self.setWidgetResizable(True)
        self.setFrameShape(QtWidgets.QFrame.Shape.NoFrame)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)


class StretchingPageArea(PageArea):
    """An area that takes all room that other widgets leave, and shows one page after the other.

    If a panel is too low, Qt shrinks only this area.
    """

    def __init__(self) -> None:
        super().__init__()
        policy = QtWidgets.QSizePolicy.Policy
        self.setSizePolicy(policy.Expanding, policy.Ignored)

    @without_reader_events()
    def show_page(self, page: QtWidgets.QWidget) -> None:
        """Show another page, and delete the previous page."""
        before = self.takeWidget()
        if before is not None:
            # Delete the page later, because one of its buttons may still be handling a key.
            before.hide()
            before.deleteLater()
        self.setWidget(page)


class FixedHeightContainer(QtWidgets.QWidget):
    """Holds a widget with a fixed height whose text changes often.

    By default, Qt calculates the layout of the whole window again for each new text. This container
    prevents that.
    """

    def __init__(self, widget: QtWidgets.QWidget) -> None:
        super().__init__()
        self._widget = widget
        widget.setParent(self)
        self.setFixedHeight(widget.minimumHeight())

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """If the fixed height of the widget has changed, give the container the same height."""
        if event.type() == QEvent.Type.LayoutRequest:
            self.setFixedHeight(self._widget.minimumHeight())
        return super().event(event)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Make the widget as large as the container."""
        self._widget.setGeometry(self.rect())
        super().resizeEvent(event)
