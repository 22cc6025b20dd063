"""Tests of the work that the window does for its panels while the user does nothing."""

import gc
import subprocess
import sys
from itertools import takewhile

import pytest
from PySide6.QtWidgets import QDialog
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library import catalog, source
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.shell import panel_preparation
from raftviz.ui.shell.panel_preparation import PanelPreparation


@pytest.fixture
def controller(monkeypatch: pytest.MonkeyPatch) -> SessionController:
    monkeypatch.setattr(panel_preparation, "_PAUSE_MS", 0)
    return SessionController(Session.of_settings(Settings()))


def test_all_lessons_are_read_while_the_user_does_nothing(
    qtbot: QtBot, controller: SessionController
) -> None:
    preparation = PanelPreparation(controller)
    qtbot.waitUntil(lambda: not preparation._timer.isActive(), timeout=60_000)
    read = source._parse_lesson.cache_info().misses
    catalog.all_lessons()
    assert source._parse_lesson.cache_info().misses == read
    controller.deleteLater()


def test_nothing_is_prepared_during_playback(
    qtbot: QtBot, controller: SessionController, monkeypatch: pytest.MonkeyPatch
) -> None:
    controller.session.playback.playing = True
    preparation = PanelPreparation(controller)
    preparation._steps = iter(["a step"])
    preparation._work()
    assert list(preparation._steps) == ["a step"]
    controller.deleteLater()


def test_nothing_is_prepared_while_a_dialog_is_open(
    qtbot: QtBot, controller: SessionController
) -> None:
    qtbot.addWidget(dialog := QDialog())
    dialog.open()
    preparation = PanelPreparation(controller)
    preparation._steps = iter(["a step"])
    preparation._work()
    assert list(preparation._steps) == ["a step"]
    controller.deleteLater()


def test_the_next_garbage_collection_skips_the_objects_of_the_start() -> None:
    of_start: list[object] = []
    next(panel_preparation._steps(bool))
    assert any(old is of_start for old in gc.get_objects(generation=2))


def test_the_first_lesson_is_read_before_other_tools_are_imported() -> None:
    steps = panel_preparation._steps(bool)
    assert "why-agree" in takewhile(lambda step: step not in panel_preparation._MODULES, steps)


@pytest.mark.long
def test_the_preparation_imports_the_rules_but_not_pyqtgraph() -> None:
    code = (
        "import sys; from raftviz.ui.shell.panel_preparation import _steps;"
        "list(_steps(bool)); print(*sys.modules)"
    )
    loaded = subprocess.check_output([sys.executable, "-c", code], text=True).split()
    rules = "raftviz.ui.panels.rules.panel"
    assert {rules, "pyqtgraph"}.intersection(loaded) == {rules}
