"""The legend panel."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QImage
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.theme.theme import THEMES, Theme
from raftviz.ui.base.widgets.row_list import ROW
from raftviz.ui.help import legend_samples
from raftviz.ui.help.legend_model import LEGEND, LegendRow
from raftviz.ui.help.legend_panel import LegendView, SamplePainter
from tests.ui.user import Person, SharedWindow

ROWS = [row for row in LEGEND if isinstance(row, LegendRow)]


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()))


def view(person: Person) -> LegendView:
    found = person.window.panels["legend"].view
    assert isinstance(found, LegendView)
    return found


@pytest.mark.slow
def test_a_key_opens_the_legend_and_gives_it_the_focus(person: Person) -> None:
    person.press("F8")
    QApplication.processEvents()

    assert view(person).list.isVisible()
    assert view(person).list.model().rowCount() > len(ROWS)


@pytest.mark.slow
def test_arrow_keys_select_symbols(person: Person) -> None:
    person.press("F8")
    QTest.keyClick(view(person).list, Qt.Key.Key_Down)
    QTest.keyClick(view(person).list, Qt.Key.Key_Down)

    assert isinstance(view(person).list.currentIndex().data(ROW), LegendRow)


def test_each_symbol_has_an_accessible_description(person: Person) -> None:
    person.press("F8")
    model = view(person).list.model()
    for at in range(model.rowCount()):
        row, text = (
            model.index(at, 0).data(role) for role in (ROW, Qt.ItemDataRole.AccessibleTextRole)
        )
        assert isinstance(row, str) or (row.title in text and row.words in text)
    assert view(person).list.accessibleName()


@pytest.mark.parametrize("theme", THEMES.values(), ids=THEMES)
def test_no_two_symbols_look_the_same(qtbot: QtBot, theme: Theme) -> None:
    del qtbot
    painter = SamplePainter(theme, QApplication.font(), 1.0)
    seen: dict[bytes, str] = {}
    for row in ROWS:
        image = painter.pixmap(row.sample).toImage()
        blank = QImage(image)
        blank.fill(image.pixelColor(0, 0))
        assert image != blank, f"nothing is painted for {row.kinds}"
        bits = image.convertToFormat(QImage.Format.Format_RGB32).bits()
        assert bits is not None
        key = bytes(bits)
        assert key not in seen, f"{row.kinds} looks like {seen[key]}"
        seen[key] = row.title


def test_samples_have_one_size(qtbot: QtBot) -> None:
    del qtbot
    painter = SamplePainter(THEMES["light"], QApplication.font(), 2.0)
    sizes = {(p.width(), p.height()) for row in ROWS for p in [painter.pixmap(row.sample)]}

    assert sizes == {(round(2 * legend_samples.WIDTH), round(2 * legend_samples.HEIGHT))}
