"""Tests of the input fields for numbers."""

from collections.abc import Iterator

import pytest
from PySide6.QtCore import QLocale, QPoint, Qt
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.widgets.number_input import NumberInput, SpinBox
from raftviz.ui.panels.cluster_settings.new_cluster_dialog import NewCluster
from tests.ui.user import open_window


@pytest.mark.slow
def test_the_arrows_of_a_spin_box_are_visible_and_change_the_number(qtbot: QtBot) -> None:
    with open_window(qtbot, Session.of_settings(Settings())) as person:
        person.press("Ctrl+N")
        (dialog,) = person.window.findChildren(NewCluster)
        dialog.more.click()
        box = next(c for c in person.window.findChildren(SpinBox) if c.maximum() == 9)
        before = box.value()
        for y, after in ((box.height() // 4, before + 1), (3 * box.height() // 4, before)):
            place = QPoint(box.width() - 12, y)
            QTest.mouseClick(box, Qt.MouseButton.LeftButton, pos=place)
            assert box.value() == after
            around = box.grab().toImage().copy(place.x() - 6, y - 6, 12, 12)
            colors = {around.pixel(x, y) for x in range(12) for y in range(12)}
            assert len(colors) > 2
        QTest.keyClick(box.window(), Qt.Key.Key_Escape)


def test_typing_replaces_the_number_after_a_click(qtbot: QtBot) -> None:
    box = SpinBox(0, 5_000, 0)
    qtbot.addWidget(box)
    with qtbot.waitActive(box):
        box.show()
        box.activateWindow()
    box.clearFocus()
    QTest.mouseClick(box.lineEdit(), Qt.MouseButton.LeftButton, pos=QPoint(2, 8))
    qtbot.waitUntil(box.lineEdit().hasSelectedText)
    QTest.keyClicks(box, "100")
    assert box.value() == 100


@pytest.mark.parametrize(("typed", "kept"), [("+", ""), ("1,2", "12"), ("-1", "1"), ("1.", "1")])
def test_number_fields_refuse_characters_that_they_cannot_read(
    qtbot: QtBot, typed: str, kept: str
) -> None:
    box, field = SpinBox(0, 5_000, 0), NumberInput(5_000)
    for widget, line in ((box, box.lineEdit()), (field, field)):
        qtbot.addWidget(widget)
        line.clear()
        QTest.keyClicks(line, typed)
        assert line.text() == kept, widget


@pytest.fixture(params=["en_US", "de_DE", "ar_EG"])
def country(request: pytest.FixtureRequest) -> Iterator[None]:
    """Use the number format of a country."""
    before = QLocale()
    QLocale.setDefault(QLocale(request.param))
    yield
    QLocale.setDefault(before)


@pytest.mark.usefixtures("country")
@pytest.mark.parametrize(
    ("typed", "number"), [("1,234", 1234), ("1 234", 1234), ("１２", 12), ("1,5", 0), ("1.234", 0)]
)
def test_a_pasted_number_has_the_same_value_in_each_country(
    qtbot: QtBot, typed: str, number: int
) -> None:
    field, box = NumberInput(9_999), SpinBox(0, 9_999, 0)
    box.setSuffix(" ms")
    for widget, line in ((field, field), (box, box.lineEdit())):
        qtbot.addWidget(widget)
        line.selectAll()
        line.insert(typed)
        assert widget.value() == number
