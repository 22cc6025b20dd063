"""A double-click on a chart zooms out, and leaves the displayed time as it was."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from tests.ui.user import SharedWindow


@pytest.mark.long
@pytest.mark.usefixtures("shared_plots")
@pytest.mark.parametrize(
    ("panel", "part"), [("timeline", ""), ("plots", "canvas"), ("clients", "chart")]
)
def test_a_double_click_stays_between_two_events_of_the_same_time(
    shared_window: SharedWindow, panel: str, part: str
) -> None:
    session = Session.of_settings(Settings(seed=4, requests_us=ms(60)))
    session.advance_to(ms(1_000))
    session.dispatch(Crash(2))
    before = session.count, session.time_us
    session.dispatch(Crash(3))
    window = shared_window.open(session).window
    window.controller.seek_event(before[0] - 1)
    window.context.show_panel(panel)
    viewport = (getattr(window.panels[panel].view, part) if part else window.timeline).viewport()
    QApplication.processEvents()
    at = QPoint(viewport.width() // 3, viewport.height() // 2 if panel == "plots" else 5)

    QTest.mouseClick(viewport, Qt.MouseButton.LeftButton, pos=at)
    assert session.time_us < before[1]
    QTest.mouseDClick(viewport, Qt.MouseButton.LeftButton, pos=at)
    assert (session.count, session.time_us) == before
