"""The edges of a scrolling area cut no line in half."""

from PySide6.QtCore import QRect
from PySide6.QtWidgets import QPushButton, QWidget
from pytestqt.qtbot import QtBot

from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.whole_lines import WholeLinesArea, lines_of, without_cut_lines


def test_both_edges_move_to_the_nearest_whole_line() -> None:
    lines = lines_of(QRect(0, -5, 100, 200), 20)
    assert without_cut_lines(QRect(0, 0, 100, 100), lines) == QRect(0, 15, 100, 80)


def test_a_line_that_fills_most_of_the_area_stays() -> None:
    area = QRect(0, 0, 100, 100)
    assert without_cut_lines(area, [range(10, 120)]) == area


def test_an_area_shows_only_whole_buttons_after_scrolling(qtbot: QtBot) -> None:
    area, page, buttons = WholeLinesArea(), QWidget(), [QPushButton() for _ in range(10)]
    qtbot.addWidget(area)
    for button in buttons:
        button.setFixedHeight(40)
    column_layout(page, *buttons, margins=0, spacing=0)
    area.setWidget(page)
    area.resize(200, 150)
    area.show()
    area.verticalScrollBar().setValue(25)
    shown = area.viewport().mask().boundingRect()
    assert (shown.top(), shown.height()) == (15, 120)
