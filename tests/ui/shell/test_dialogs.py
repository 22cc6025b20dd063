"""Tests that all dialogs fit on the screen."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QApplication, QDialog, QPushButton
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.panels.cluster_settings.new_cluster_dialog import NewCluster
from raftviz.ui.shell.main_window import MainWindow

COMMANDS = (
    "new", "new-live", "export-dialog", "share", "export-animation", "act", "go-to", "until", "describe-branch", "bookmark",
    "final-test", "students", "forget-lessons", "class-report", "set-homework", "exam", "palette", "keys", "settings", "about",
)  # fmt: skip
"""The commands that open a dialog."""


@pytest.fixture
def window(qtbot: QtBot, tmp_path: Path) -> Iterator[MainWindow]:
    """Open a window on the smaller of the two screens, with a text size of 150 %."""
    session = Session.of_settings(Settings(seed=4))
    for _ in range(40):
        session.step()
    progress = ProgressStore(tmp_path / "progress.sqlite")
    window = MainWindow(SessionController(session), progress=progress)
    qtbot.addWidget(window)
    window.setGeometry(-1000, -250, 900, 650)
    window.looks.choose_text_scale(1.5)
    with qtbot.waitExposed(window):
        window.show()
    yield window
    window.filing.let_go()
    window.close()


def opened_dialog(window: MainWindow, command: str) -> QDialog:
    window.update_actions()
    window.command_actions[command].trigger()
    QApplication.processEvents()
    (dialog,) = (dialog for dialog in window.findChildren(QDialog) if dialog.isVisible())
    return dialog


def is_on_screen(dialog: QDialog) -> bool:
    """Return whether the dialog and all its buttons are completely visible."""
    small = QGuiApplication.screens()[1].availableGeometry()
    buttons = [button for button in dialog.findChildren(QPushButton) if button.isVisible()]
    shown = all(
        button.visibleRegion().boundingRect() == button.rect()
        and dialog.rect().contains(button.mapTo(dialog, QPoint()))
        for button in buttons
    )
    return shown and small.contains(dialog.frameGeometry())


@pytest.mark.long
def test_dialogs_and_their_buttons_fit_on_a_small_screen_with_large_text(
    window: MainWindow,
) -> None:
    misfits = []
    for command in COMMANDS:
        dialog = opened_dialog(window, command)
        if not is_on_screen(dialog):
            misfits.append(command)
        dialog.close()
    assert misfits == []


@pytest.mark.slow
def test_a_dialog_that_grows_stays_on_the_screen(window: MainWindow) -> None:
    dialog = opened_dialog(window, "new")
    assert isinstance(dialog, NewCluster)
    before = dialog.size()
    dialog.more.click()
    QApplication.processEvents()
    assert dialog.height() > before.height()
    assert dialog.create_button.visibleRegion().boundingRect() == dialog.create_button.rect()
    assert QGuiApplication.screens()[1].availableGeometry().contains(dialog.frameGeometry())
    dialog.more.click()
    QApplication.processEvents()
    assert dialog.size() == before
    dialog.close()


def test_all_dialogs_use_the_base_class_that_fits_them_to_the_screen(clone: Path) -> None:
    files = (clone / "raftviz").rglob("*.py")
    assert [file.name for file in files if "(QDialog)" in file.read_text("utf-8")] == ["dialog.py"]
