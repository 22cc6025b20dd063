"""The text of a slide fits its room."""

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.teaching.lessons.cards.page_zoom import PageZoom


def test_choices_that_were_fitted_while_hidden_fit_when_they_appear(qtbot: QtBot):
    page, room = QWidget(), QSize(250, 300)
    qtbot.addWidget(page)
    column_layout(page, text_label("Why?"), WrappingButton("a long choice " * 10))
    PageZoom(page).fit(room, 4)
    page.setFixedSize(room)
    page.show()
    assert page.heightForWidth(room.width()) <= room.height()
