"""Scroll the page of a lesson step to the part that the student needs next."""

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QScrollArea, QWidget

from raftviz.ui.lessons.cards import TaskCard
from raftviz.ui.lessons.question_card import PredictCard

_MARGIN = 8
"""The space in pixels that stays visible above and below the part to which the page scrolls."""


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
