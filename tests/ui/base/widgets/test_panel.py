"""Tests of panels that are created when they are first shown."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.core.reference.panel_titles import PANEL_TITLES
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.trace_files import open_recording
from raftviz.resources import asset_path
from raftviz.ui.base.theme.theme import DARK, THEMES
from raftviz.ui.base.widgets.panel import LazyPanel, View
from raftviz.ui.shell.panel_table import PANELS
from tests.ui.stray_windows import new_windows
from tests.ui.user import Person, open_window

LATER = [row.id for row in PANELS if row.create is not None]


@pytest.fixture
def person(qtbot: QtBot) -> Iterator[Person]:
    session = Session.of_settings(Settings(seed=4, requests_us=ms(100)))
    with open_window(qtbot, session) as user:
        yield user


@pytest.mark.long
def test_panels_open_inside_the_window(person: Person) -> None:
    for panel in LATER:
        with new_windows() as shown:
            person.window.context.show_panel(panel)
        view = person.window.panels[panel].view

        assert not shown, panel
        assert view is not None, panel
        assert view.isVisible(), panel
        focus = QApplication.focusWidget()
        assert focus is not None, panel
        assert person.window.isAncestorOf(focus), panel


@pytest.mark.long
def test_panels_can_be_painted_in_every_theme(person: Person) -> None:
    person.session.advance_to(ms(500))
    for panel in LATER:
        person.window.context.show_panel(panel)
        person.press("Alt+Shift+Right")
    for theme in THEMES.values():
        person.window.set_theme(theme)
        for panel in LATER:
            person.window.context.show_panel(panel)
            assert not person.window.panels[panel].grab().isNull(), panel


def test_every_panel_but_the_cluster_and_its_logs_has_a_place(person: Person) -> None:
    assert set(person.window.context.panel_widgets) == set(PANEL_TITLES) - {
        "cluster",
        "logs",
    }


@pytest.mark.slow
def test_panels_are_not_created_before_they_are_shown(person: Person) -> None:
    created = {name for name, later in person.window.panels.items() if later.view is not None}
    assert created == {"inspector", "story"}
    assert person.window.panels["story"].isVisible()


def test_a_panel_behind_another_tab_is_not_updated(qtbot: QtBot) -> None:
    told: list[str] = []

    class Listening(View):
        def show_session(self, session: Session) -> None:
            told.append("session")

        def set_theme(self, theme: object) -> None:
            told.append("theme")

    place = LazyPanel("Somewhere", Listening)
    qtbot.addWidget(place)
    session = Session.of_settings(Settings())
    place.show_session(session)
    place.set_theme(DARK)
    assert told == []
    place.set_seen(True)
    assert told == ["theme", "session"]
    place.set_seen(False)
    place.show_session(session)
    assert told == ["theme", "session"]
    place.set_seen(True)
    assert told == ["theme", "session", "session"]


@pytest.mark.long
def test_the_first_frame_is_painted_without_importing_the_libraries_of_panels(clone: Path) -> None:
    """Use a separate process, because other tests may have imported the libraries."""
    code = (
        "import sys; from raftviz.ui.qapplication import application; application(screen=False);"
        "from raftviz.ui.shell.main_window import MainWindow; from raftviz.ui.base.session.controller import SessionController;"
        "from raftviz.core.session.session import Session; from raftviz.core.sim.settings import Settings;"
        "w = MainWindow(SessionController(Session.of_settings(Settings()))); w.show(); w.grab();"
        "print([m for m in ('pyqtgraph', 'pygments', 'PIL', 'PySide6.QtSvg', 'regex', 'psutil') if m in sys.modules])"
    )
    done = subprocess.run(
        [sys.executable, "-c", code], capture_output=True, text=True, check=True, cwd=clone
    )

    assert done.stdout.strip() == "[]"


@pytest.mark.long
def test_panels_show_every_event_of_a_recording(qtbot: QtBot) -> None:
    session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
    with open_window(qtbot, session) as person:
        for panel in LATER:
            person.window.panels[panel].open()
        for _ in range(len(session.branch)):
            person.press("Alt+Shift+Right")
        assert session.at_end
        for panel in LATER:
            person.window.context.show_panel(panel)
            assert not person.window.panels[panel].grab().isNull(), panel
