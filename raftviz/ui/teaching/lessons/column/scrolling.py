"""Keep the open task or question in view if a passage is too long for the column."""

from PySide6.QtCore import QEvent, QObject, QPoint, QSize, Qt, Signal
from PySide6.QtGui import QCursor, QFocusEvent, QKeyEvent, QPalette, QResizeEvent
from PySide6.QtWidgets import QLabel, QScrollArea, QWidget

from raftviz.ui.base.qt.key_events import held_modifiers
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.layouts import StretchingPageArea
from raftviz.ui.teaching.lessons.cards.boxes import QuestionCard, TaskCard

_MARGIN = 8
"""The space in pixels that stays visible above and below the part to which the page scrolls."""


_LEAST_LINES = 16
"""A card is pinned only if this number of lines remains for the text above it."""

_PAGE_KEYS: dict[int, int] = {Qt.Key.Key_PageDown: 1, Qt.Key.Key_PageUp: -1}


class StepArea(StretchingPageArea):
    """Shows the page of a step. The open task or question stays at the lower edge until the text reaches it."""

    focus_changed = Signal()
    resized = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.pinned: QWidget | None = None
        self._clicked: tuple[QLabel, int] | None = None
        """The text whose link was followed, and the link's y in it. A link can open a panel below this area."""
        self._is_resizing = self._is_crowded = False
        self._unlimited = self.maximumHeight()
        self._cover = QWidget(self.viewport())
        """Keeps the text at a distance from the pinned card."""
        self._cover.setAutoFillBackground(True)
        self._cover.setBackgroundRole(QPalette.ColorRole.Base)
        self._cover.hide()
        self.more = tool_button("More ↓", tip="Scroll down")
        """Shows that the text continues below the visible part."""
        self.more.setParent(self)
        self.more.setProperty("compact", "true")
        self.more.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.more.clicked.connect(lambda: self._turn(1))
        self.more.hide()
        self.verticalScrollBar().valueChanged.connect(self._arrange)
        self.verticalScrollBar().rangeChanged.connect(self._arrange)

    def show_page(self, page: QWidget) -> None:
        """Show another page from its top, and delete the previous page."""
        self.pinned = self._clicked = None
        self._cover.hide()
        self._cover.setParent(page)
        super().show_page(page)
        for label in page.findChildren(QLabel):
            label.linkActivated.connect(self._note_link)

    def _note_link(self) -> None:
        label = self.sender()
        assert isinstance(label, QLabel)
        point = label.mapFromGlobal(QCursor.pos())
        self._clicked = label, point.y() if label.rect().contains(point) else 0
        self._show_clicked()

    def _show_clicked(self) -> None:
        if self._clicked is not None:
            label, y = self._clicked
            end = _top(self, label) + y + 3 * label.fontMetrics().height()
            bar = self.verticalScrollBar()
            bar.setValue(max(bar.value(), end - self._text_height))

    def pin(self, card: QWidget | None) -> None:
        """Keep a card of the page visible, however long the text before it is."""
        self.pinned = card
        if card is not None:
            _lay_out(self)
        self._arrange()
        self._show_task()

    def scroll_to(self, first: QWidget, last: QWidget | None = None) -> None:
        """Show the end of a widget, or of those from ``first`` to ``last``, but keep the beginning in view."""
        _lay_out(self)
        bar, top, last = self.verticalScrollBar(), _top(self, first), last or first
        lowest = _top(self, last) + last.height() + 2 * _MARGIN - self.viewport().height()
        bar.setValue(min(max(bar.value(), lowest), top))

    def scroll_down_to(self, widget: QWidget) -> None:
        """Show as much as possible of a widget and of what follows it. Never scroll up."""
        _lay_out(self)
        bar = self.verticalScrollBar()
        bar.setValue(max(bar.value(), _top(self, widget)))

    def has_room_for(self, first: QWidget, last: QWidget) -> bool:
        """Return whether the widgets from ``first`` to ``last`` can be in view together."""
        return _top(self, last) + last.height() - _top(self, first) <= self.viewport().height()

    @property
    def task_height(self) -> int:
        """The height in pixels that this area needs to show the whole open task or question."""
        if self.pinned is None:
            return 0
        width = self.width() - self.verticalScrollBar().sizeHint().width() - _MARGIN
        card = max(self.pinned.heightForWidth(width), self.pinned.height())
        return card + self.more.sizeHint().height() + 2 * _MARGIN

    def height_for(self, widget: QWidget, height: int) -> int:
        """Return the height that this area needs to show all above a widget, and this much of the widget."""
        return _top(self, widget) + height + self.more.sizeHint().height() + 2 * _MARGIN

    def room_for(self, widget: QWidget | None) -> QSize:
        """Return the largest size that a widget of the page can have without making anything scroll.

        For None, return the room that all widgets leave.
        """
        layout = page.layout() if (page := self.widget()) else None
        assert layout is not None
        room = self.contentsRect().size().shrunkBy(layout.contentsMargins())
        # The result must not depend on whether the scroll bar is shown, or both would alternate.
        width = room.width() - self.verticalScrollBar().sizeHint().width()
        height = room.height() - _MARGIN
        for item in filter(None, map(layout.itemAt, range(layout.count()))):
            if item.widget() is widget or item.isEmpty():
                continue
            if item.hasHeightForWidth():
                height -= item.heightForWidth(width)
            else:
                height -= item.sizeHint().height()
            height -= layout.spacing()
        return QSize(width, height)

    def set_crowded(self, *, crowded: bool) -> None:
        """Set whether a card that the student has opened takes room. Then the task matters more than the text."""
        self._is_crowded = crowded

    def limit_height(self, height: int | None) -> None:
        """Leave the room below this height to others, with the task in view. None ends the limit."""
        self.setMaximumHeight(self._unlimited if height is None else height)

    def _show_task(self) -> None:
        is_short = self._is_crowded or self.maximumHeight() < self._unlimited
        if is_short and self.pinned is not None and self._cover.isHidden():
            bar, card = self.verticalScrollBar(), self.pinned.geometry()
            lowest = card.bottom() + 1 - self.viewport().height()
            bar.setValue(min(max(bar.value(), lowest), card.top()))

    def scroll_with(self, event: QKeyEvent) -> bool:
        """Scroll if the key is PgUp or PgDown. Return whether it is one of them."""
        if event.key() not in _PAGE_KEYS or held_modifiers(event):
            return False
        self._turn(_PAGE_KEYS[event.key()])
        return True

    def _turn(self, pages: int) -> None:
        bar = self.verticalScrollBar()
        bar.setValue(bar.value() + pages * max(_MARGIN, self._text_height - 2 * self.more.height()))

    @property
    def _text_height(self) -> int:
        """The height of the visible part of the page above the pinned card."""
        return self.viewport().height() - (0 if self._cover.isHidden() else self._cover.height())

    def _arrange(self) -> None:
        bar, more = self.verticalScrollBar(), self.more
        more.adjustSize()
        # The button has its own row below the page, so that it covers nothing.
        # A change of this row resizes the page, so the row must not depend on the scroll bar.
        page = self.widget()
        wanted = more.height() if page and page.height() - self.height() > 2 * _MARGIN else 0
        if wanted != self.viewportMargins().bottom() and not self._is_resizing:
            self._is_resizing = True
            self.setViewportMargins(0, 0, 0, wanted)
            self._is_resizing = False
        self._place_pinned()
        more.move(self.viewport().width() - more.width(), self.viewport().height())
        more.setVisible(bool(wanted) and bar.maximum() - bar.value() > 2 * _MARGIN)

    def _place_pinned(self) -> None:
        card, page = self.pinned, self.widget()
        layout = page.layout() if page else None
        if card is None or layout is None:
            return
        item = layout.itemAt(layout.indexOf(card) - 1) if layout.indexOf(card) > 0 else None
        if item is None:
            return
        own = item.geometry().bottom() + 1 + layout.spacing()
        room = self.viewport().height() - card.height()
        has_room = room >= _LEAST_LINES * self.fontMetrics().height()
        top = min(own, self.verticalScrollBar().value() + room) if has_room else own
        card.move(card.x(), top)
        self._cover.setGeometry(0, top - _MARGIN, card.width(), card.height() + _MARGIN)
        self._cover.setVisible(top < own)
        if top < own:
            self._cover.raise_()
            card.raise_()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Pin the card again after the layout has moved it."""
        if event.type() in (QEvent.Type.Resize, QEvent.Type.LayoutRequest, QEvent.Type.Show):
            self._arrange()
        return super().eventFilter(watched, event)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Move the pinned card to the new lower edge, and keep the clicked line above it."""
        super().resizeEvent(event)
        self.resized.emit()
        self._arrange()
        self._show_clicked()
        self._show_task()

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if not self.scroll_with(event):
            super().keyPressEvent(event)

    @guarded
    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        self.focus_changed.emit()

    @guarded
    def focusOutEvent(self, event: QFocusEvent) -> None:
        super().focusOutEvent(event)
        self.focus_changed.emit()


def tab_stops(parent: QWidget) -> list[QWidget]:
    """Return the widgets in ``parent`` at which Tab can stop, in the order of their creation."""
    every = parent.findChildren(QWidget)
    return [w for w in every if w.focusPolicy() & Qt.FocusPolicy.TabFocus and not w.focusProxy()]


def next_to_do(widgets: list[QWidget]) -> QWidget | None:
    """Return the first card with an unfinished task or question, or None."""
    cards = (widget for widget in widgets if isinstance(widget, TaskCard | QuestionCard))
    return next((card for card in cards if not card.is_finished), None)


def _lay_out(area: QScrollArea) -> None:
    """Give the page its final size now. Qt would do this only after the next events."""
    page = area.widget()
    assert page is not None
    width = area.viewport().width()
    page.resize(width, max(area.viewport().height(), page.heightForWidth(width)))
    if layout := page.layout():
        layout.activate()


def _top(area: QScrollArea, widget: QWidget) -> int:
    page = area.widget()
    assert page is not None
    return widget.mapTo(page, QPoint()).y() - _MARGIN
