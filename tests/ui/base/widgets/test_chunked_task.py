"""Tests of tasks that run in short steps."""

from collections.abc import Generator
from itertools import count

from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from raftviz.ui.base.widgets.chunked_task import ChunkedTask


def test_an_unfinished_task_releases_its_resources_before_raftviz_exits(qtbot: QtBot) -> None:
    released = []

    def endless_steps() -> Generator[None, None, None]:
        try:
            while True:
                yield
        finally:
            released.append(True)

    window, steps = QWidget(), endless_steps()
    qtbot.addWidget(window)
    task = ChunkedTask(
        "Working …",
        steps,
        done=lambda: None,
        failed=lambda _: None,
        cancelled=lambda: None,
        failures=(),
        progress=None,
        clock=count().__next__,
        parent=window,
    )
    task.begin()
    assert not released

    QApplication.instance().aboutToQuit.emit()

    assert released
    task.cancel()
