"""In a narrow side panel, each panel has at most one scroll bar and cuts off nothing."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QScrollArea, QScrollBar, QWidget

from raftviz.core.session.selection import PickedServer
from raftviz.tools.futures.paper import GRAPHS
from raftviz.ui.base.session.arrangement import PAGES, Place
from raftviz.ui.shell.panel_table import PANELS
from tests.ui.tools.futures.waiting import finish
from tests.ui.user import Person

pytestmark = pytest.mark.slow

SIDE_PANELS = [row.id for row in PANELS if row.place not in (*PAGES, Place.DRAWER)]


def show_narrow(person: Person, panel: str) -> QWidget:
    window = person.window
    window.resize(1280, 720)
    window.context.show_panel(panel)
    width = max(310, window.fontMetrics().horizontalAdvance("0") * 40)
    window.places.across.set_second_size(width)
    for _ in range(4):
        QApplication.processEvents()
    return window.places.frame_of(panel)


def assert_calm(frame: QWidget) -> None:
    bars = [bar.orientation() for bar in frame.findChildren(QScrollBar) if bar.isVisible()]
    assert bars in ([], [Qt.Orientation.Vertical]), frame.accessibleName()
    areas = [area for area in frame.findChildren(QScrollArea) if area.isVisible()]
    assert not any(area.horizontalScrollBar().maximum() for area in areas), frame.accessibleName()


@pytest.mark.long
@pytest.mark.parametrize("panel", SIDE_PANELS)
def test_a_panel_has_one_scroll_bar_and_is_not_too_wide(person: Person, panel: str) -> None:
    person.window.controller.select(PickedServer(person.elect()))
    assert_calm(show_narrow(person, panel))


@pytest.mark.parametrize("width", [420, 800])
def test_the_table_of_outcomes_fits(person_with_own_window: Person, width: int) -> None:
    person = person_with_own_window
    frame = show_narrow(person, "futures")
    view = person.window.panels["futures"].view
    view.form.runs.setItemData(0, 1)
    view.measure(GRAPHS[1].title)
    finish(view)
    view.setFixedWidth(width)
    for _ in range(4):
        QApplication.processEvents()
    assert_calm(frame)
    assert all(strip.geometry().right() < width for strip in view.table.strips)


def test_the_values_of_a_leader_are_not_wrapped(person: Person) -> None:
    person.window.controller.select(PickedServer(person.elect()))
    show_narrow(person, "inspector")
    inspector = person.inspector
    rows = (*inspector.values.rows, *inspector.followers.rows)
    labels = [label for row in rows for label in row if label.isVisible()]
    assert sum(row[0].isVisible() for row in inspector.followers.rows) == 4
    for label in labels:
        assert label.fontMetrics().horizontalAdvance(label.text()) <= label.width(), label.text()
