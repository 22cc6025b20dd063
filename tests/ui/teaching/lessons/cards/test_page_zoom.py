"""The text of a slide fits its room."""

import pytest
from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.teaching.lessons.cards.page_zoom import PageZoom, keep_small


def test_choices_that_were_fitted_while_hidden_fit_when_they_appear(qtbot: QtBot):
    page, room = QWidget(), QSize(250, 300)
    qtbot.addWidget(page)
    column_layout(page, text_label("Why?"), WrappingButton("a long choice " * 10))
    PageZoom(page).fit(room, 4)
    page.setFixedSize(room)
    page.show()
    assert page.heightForWidth(room.width()) <= room.height()


@pytest.mark.parametrize(("share", "scale", "expected"), [(0, 3, 1), (0.5, 3, 1.5), (0.5, 1.5, 1)])
def test_a_small_text_grows_only_to_its_share_of_the_page(qtbot, share, scale, expected):
    qtbot.addWidget(page := QWidget())
    column_layout(page, note := text_label("48 of 117"))
    normal = note.font().pointSizeF()
    keep_small(note, share=share)
    PageZoom(page).set_scale(scale)
    assert note.font().pointSizeF() == pytest.approx(expected * normal)
