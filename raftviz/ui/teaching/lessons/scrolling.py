"""Scroll the page of a lesson step to the part that the student needs next."""

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QScrollArea, QWidget

from raftviz.ui.base.widgets.layouts import StretchingPageArea
from raftviz.ui.teaching.lessons.cards import TaskCard
from raftviz.ui.teaching.lessons.question_card import PredictCard

_MARGIN = 8
"""The space in pixels that stays visible above and below the part to which the page scrolls."""


class StepArea(StretchingPageArea):
    """Shows the page of a step. A new step begins so that its task or its answers are visible."""

    def __init__(self) -> None:
        super().__init__()
        self._wanted: QWidget | None = None
        bar = self.verticalScrollBar()
        # The panel gets its final size only later, and so does the page.
        bar.rangeChanged.connect(self._follow)
        bar.actionTriggered.connect(lambda: self.keep_in_view(None))

    def show_page(self, page: QWidget) -> None:
        """Show another page, and delete the previous page."""
        self._wanted = None
        super().show_page(page)

    def keep_in_view(self, card: QWidget | None) -> None:
        """Scroll as little as possible to a task or a question, until the user scrolls."""
        self._wanted = card
        self._follow()

    def _follow(self) -> None:
        card = self._wanted
        if card is None or not self.isVisible():
            return
        _lay_out(self)
        last = card.choices[-1] if isinstance(card, PredictCard) and card.choices else card
        lowest = _bottom(self, last) - self.viewport().height()
        self.verticalScrollBar().setValue(min(lowest, _top(self, card)))


def next_to_do(widgets: list[QWidget]) -> QWidget | None:
    """Return the first card with an unfinished task or question, or None."""
    cards = (widget for widget in widgets if isinstance(widget, TaskCard | PredictCard))
    return next((card for card in cards if not card.is_finished), None)


def scroll_to_question(area: QScrollArea, card: PredictCard) -> None:
    """Show the end of a question. If there is not enough space, keep its marked answers visible."""
    _lay_out(area)
    first = _first_of_result(area, card)
    lowest = _bottom(area, card) - area.viewport().height()
    area.verticalScrollBar().setValue(min(lowest, _top(area, first)))


def scroll_past(area: QScrollArea, card: QWidget, following: list[QWidget]) -> None:
    """After a task or a question is finished, scroll down to the next one.

    If there is not enough space, keep the marked answers and their explanation visible instead.
    """
    _lay_out(area)
    first = following[0] if following else card
    if isinstance(card, PredictCard):
        first = _first_of_result(area, card)
    tasks = (widget for widget in following if isinstance(widget, TaskCard | PredictCard))
    last = next(tasks, following[-1] if following else card)
    bar, lowest = area.verticalScrollBar(), _bottom(area, last) - area.viewport().height()
    bar.setValue(min(max(bar.value(), lowest), _top(area, first)))


def _first_of_result(area: QScrollArea, card: PredictCard) -> QWidget:
    """Return the first marked answer. If it does not fit on the screen with the rest, hide other answers."""
    if not card.marked:
        return card.verdict
    first = card.marked[0]
    if _bottom(area, card.verdict) - _top(area, first) > area.viewport().height():
        card.hide_other_choices()
        _lay_out(area)
    return first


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


def _bottom(area: QScrollArea, widget: QWidget) -> int:
    return _top(area, widget) + widget.height() + 2 * _MARGIN
