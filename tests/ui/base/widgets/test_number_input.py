"""Tests of the input fields for numbers."""

from collections.abc import Iterator

import pytest
from PySide6.QtCore import QLocale, QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialog, QPushButton, QToolTip
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.widgets.input_guard import check_fields
from raftviz.ui.base.widgets.number_input import OUT_OF_RANGE, NumberInput, SpinBox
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


@pytest.fixture(params=["spin box", "plain"])
def field(request: pytest.FixtureRequest, qtbot: QtBot) -> Iterator[SpinBox | NumberInput]:
    """Return a field for numbers from 1 to 50 that contains a 7 and has the focus, in a dialog."""
    dialog = QDialog()
    field = SpinBox(1, 50, 7) if request.param == "spin box" else NumberInput(50, least=1)
    field.setValue(7)
    QPushButton(dialog, default=True).clicked.connect(dialog.accept)
    field.setParent(dialog)
    qtbot.addWidget(dialog)
    with qtbot.waitActive(dialog):
        dialog.show()
        dialog.activateWindow()
    field.setFocus()
    field.selectAll()
    yield field
    QToolTip.hideText()


UNACCEPTABLE = pytest.mark.parametrize("typed", ["51", "0", "2.5", "1,2", "-1", "+", "1h3"])


@UNACCEPTABLE
def test_a_field_keeps_an_unacceptable_text_and_names_its_limits(field, typed: str) -> None:
    QTest.keyClicks(field, typed)
    assert (field.text(), QToolTip.text()) == (typed, OUT_OF_RANGE.format(1, 50))


@pytest.mark.parametrize(("typed", "accepts"), [("51", False), ("2.5", False), ("50", True)])
def test_enter_only_closes_a_dialog_with_an_acceptable_number(field, typed, accepts) -> None:
    QTest.keyClicks(field, typed)
    QTest.keyClick(field, Qt.Key.Key_Return)
    assert field.window().isHidden() == accepts


@UNACCEPTABLE
def test_an_unacceptable_text_stays_when_the_user_leaves_it(field, typed: str) -> None:
    QTest.keyClicks(field, typed)
    field.clearFocus()
    assert (field.text(), field.property("wrong")) == (typed, True)
    assert not check_fields(field.window())


@pytest.mark.parametrize("field", ["spin box"], indirect=True)
def test_the_beginning_of_an_unacceptable_text_is_not_taken_as_the_value(field) -> None:
    QTest.keyClicks(field, "51")
    field.clearFocus()
    assert field.value() == 7


def test_a_number_can_be_typed_with_separators(qtbot: QtBot) -> None:
    for field in (SpinBox(0, 2_000_000, 0), NumberInput(2_000_000)):
        qtbot.addWidget(field)
        field.selectAll()
        QTest.keyClicks(field, "1,234,567")
        assert field.value() == 1_234_567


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
