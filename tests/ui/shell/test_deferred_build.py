"""Using the home page while the window is built behind it."""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication
from pytestqt.qtbot import QtBot

from raftviz.ui import startup
from raftviz.ui.home.page import HomePage
from raftviz.ui.shell import deferred_build
from raftviz.ui.shell.main_window import MainWindow

pytestmark = pytest.mark.slow

Start = Callable[[Callable[[HomePage], object]], MainWindow]


@pytest.fixture
def start(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Iterator[Start]:
    """Return a function that builds the window, and calls a function during the first import."""
    monkeypatch.setattr(startup, "dead_display_sentence", lambda: None)
    monkeypatch.setattr(startup, "data_folder", lambda: tmp_path)
    window = startup.show_home_page()
    startup.start_home_cluster(window)

    def build(use: Callable[[HomePage], object]) -> MainWindow:
        def import_module(module: str) -> None:
            if module == deferred_build.MODULES[0]:
                use(window.findChild(HomePage))

        monkeypatch.setattr(deferred_build, "import_module", import_module)
        startup.build_behind_home_page(window)
        return window

    yield build
    window.filing.let_go()
    window.close()
    window.deleteLater()


def test_the_cluster_keeps_an_early_crash(start: Start) -> None:
    window = start(lambda page: page.cluster.crash.click())
    assert window.home.page.cluster.restart.isVisible()


def test_an_early_click_is_performed(start: Start) -> None:
    window = start(lambda page: page.findChild(QAbstractButton, "teach").click())
    assert window.home.page.sheet.id == "teach"


def test_the_run_can_be_opened_early(start: Start) -> None:
    window = start(lambda page: page.cluster.tools.click())
    assert not window.home.is_shown
    assert window.controller.session.count


def test_an_early_shortcut_is_performed(start: Start, qtbot: QtBot) -> None:
    def press(page: HomePage) -> None:
        qtbot.waitUntil(page.isActiveWindow)
        QTest.keySequence(page.window().focusWidget(), "Ctrl+N")

    start(press)
    assert QApplication.activeModalWidget() is not None
    QApplication.activeModalWidget().reject()


def test_the_window_can_be_closed_early(start: Start) -> None:
    assert start(lambda page: page.window().close()).isHidden()
