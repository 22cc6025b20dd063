"""Tests of copying and saving a diagram where it stands."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QImage
from PySide6.QtWidgets import QApplication, QFileDialog, QToolButton
from pytestqt.qtbot import QtBot

from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.sizes import SLIDE_FONT_PX
from raftviz.ui.stage.diagram.widgets.view import DiagramView
from raftviz.ui.teaching.export.export_form import DiagramForm
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.long


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


@pytest.fixture
def views(person: Person) -> Iterator[list[DiagramView]]:
    """A narrow and a wide diagram of an election."""
    person.elect()
    views = [DiagramView(LIGHT), DiagramView(LIGHT)]
    for view, area in zip(views, ((0, 0, 700, 300), (0, 300, 1000, 300)), strict=True):
        view.setParent(person.window)
        view.setGeometry(*area)
        view.show_scopes([DiagramScope(person.session.moment)])
        view.show()
    yield views
    for view in views:
        view.hide()
        view.deleteLater()


def button(view: DiagramView, command: str) -> QToolButton:
    view.grab()
    return view.findChild(QToolButton, command)


def copied(view: DiagramView) -> QImage:
    button(view, "copy-diagram").click()
    return QApplication.clipboard().image()


def saved(qtbot: QtBot, view: DiagramView, path: Path) -> bytes:
    button(view, "save-diagram").click()
    (dialog,) = filter(QFileDialog.isVisible, view.window().findChildren(QFileDialog))
    dialog.fileSelected.emit(str(path))
    dialog.close()
    qtbot.waitUntil(path.exists)
    return path.read_bytes()


def test_each_button_copies_its_own_diagram(views: list[DiagramView]) -> None:
    narrow, wide = map(copied, views)
    assert 0 < narrow.width() < wide.width()


@pytest.mark.parametrize(
    ("suffix", "start"), [("png", b"\x89PNG"), ("svg", b"<?xml"), ("pdf", b"%PDF")]
)
def test_a_diagram_is_saved_in_each_format(
    qtbot: QtBot, views: list[DiagramView], tmp_path: Path, suffix: str, start: bytes
) -> None:
    assert saved(qtbot, views[0], tmp_path / f"election.{suffix}").startswith(start)


def test_a_copied_diagram_has_the_resolution_of_a_saved_one(
    qtbot: QtBot, views: list[DiagramView], tmp_path: Path
) -> None:
    copy, file = copied(views[0]), QImage.fromData(saved(qtbot, views[0], tmp_path / "a.png"))
    assert copy.dotsPerMeterX() == copy.dotsPerMeterY() == file.dotsPerMeterX()


def test_a_growing_diagram_is_exported_without_its_future(
    qtbot: QtBot, person: Person, views: list[DiagramView], tmp_path: Path
) -> None:
    view, end = views[0], person.session.moment
    whole = copied(view)
    view.show_scopes([DiagramScope(end)], moment_after(end, 2))
    assert copied(view) != whole
    description = f"<desc>{sheet_description(view.sheet, view.present)}</desc>"
    assert description in saved(qtbot, view, tmp_path / "start.svg").decode()


def test_an_empty_diagram_has_no_buttons(views: list[DiagramView]) -> None:
    views[0].show_scopes([])
    assert [button(view, "copy-diagram").isVisible() for view in views] == [False, True]


def test_the_buttons_cover_a_lane_only_under_the_pointer(views: list[DiagramView]) -> None:
    views[1].resize(1000, 120)
    for is_pointed in (False, True):
        views[1].setAttribute(Qt.WidgetAttribute.WA_UnderMouse, is_pointed)
        assert button(views[1], "copy-diagram").isVisible() == is_pointed


def test_a_slide_has_no_buttons(views: list[DiagramView]) -> None:
    views[1].font_px = SLIDE_FONT_PX
    assert not button(views[1], "copy-diagram").isVisible()


def test_without_a_visible_diagram_the_command_asks_for_a_period(person: Person) -> None:
    person.window.command_actions["save-diagram"].trigger()
    form = person.window.findChild(DiagramForm)
    assert form.isVisible()
    form.window().close()
