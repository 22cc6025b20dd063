"""Tests that the garbage collector can free a closed session."""

import gc
import weakref

import pytest
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.session.controller import SessionController


@pytest.mark.slow
def test_opening_a_session_frees_the_history_of_the_previous_session(qtbot: QtBot) -> None:
    controller = SessionController(Session.of_settings(Settings(seed=1)))
    last = weakref.ref(controller.session.history)
    gc.collect()
    controller.open(Session.of_settings(Settings(seed=2)))
    gc.collect()
    assert last() is None
