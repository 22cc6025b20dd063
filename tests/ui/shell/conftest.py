"""Fixtures for the tests of the main window."""

from collections.abc import Iterator

import pytest
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.layout_names import EXPLORE
from raftviz.ui.base.theme.theme import LIGHT
from tests.ui.user import Person, SharedWindow, open_window


@pytest.fixture
def session() -> Session:
    return Session.of_settings(Settings(seed=4))


@pytest.fixture
def person(shared_window: SharedWindow, session: Session) -> Person:
    """Return the user of a shared window with the default settings and layouts."""
    user = shared_window.open(session)
    window = user.window
    preferences = window.context.preferences
    preferences.reset()
    preferences.theme = LIGHT.name
    if (window.theme, window.layouts.text_scale) != (LIGHT, 1.0):
        window.looks.wear(LIGHT)
    window.controller.set_speed(None)
    if window.layouts.name != EXPLORE:
        window.layouts.choose(EXPLORE)
    window.layouts.reset()
    return user


@pytest.fixture
def person_with_own_window(qtbot: QtBot, session: Session) -> Iterator[Person]:
    """Return the user of a new window.

    Tests that open panels with plots need such a window, because pyqtgraph creates menus that are not
    deleted before the panel.
    """
    with open_window(qtbot, session) as user:
        yield user
