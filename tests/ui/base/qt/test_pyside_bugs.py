"""Reproduces bugs of PySide that this project works around."""

import subprocess
import sys
from pathlib import Path

import pytest
from PySide6.QtGui import QPaintEvent, QStandardItemModel
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from raftviz.ui.base.qt.qt_guard import guarded


class Faulty(QWidget):
    """A widget that raises an exception when it is painted."""

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        raise ValueError("no paint today")


@pytest.mark.skipif(
    sys.version_info >= (3, 12), reason="None is immortal, so its number of references is constant"
)
def test_qt_calls_leave_the_references_to_none_flat(qtbot: QtBot) -> None:
    # PYSIDE-3474: each call released one reference too many to None, until Python crashed.
    model = QStandardItemModel(1, 1)
    index = model.index(0, 0)
    widget = QWidget()
    qtbot.addWidget(widget)
    before = sys.getrefcount(None)

    for turn in range(1_000):
        model.setData(index, None)
        model.data(index)
        widget.setToolTip("")
        widget.resize(turn, 1)
        widget.parent()

    assert abs(sys.getrefcount(None) - before) < 100


def test_an_exception_while_painting_reaches_the_excepthook(qtbot: QtBot) -> None:
    widget = Faulty()
    qtbot.addWidget(widget)

    with qtbot.capture_exceptions() as exceptions:
        widget.grab()

    assert [str(value) for _, value, _ in exceptions] == ["no paint today"]


@pytest.mark.slow
def test_an_exception_while_painting_does_not_end_the_process(clone: Path) -> None:
    script = f"""
import sys
from PySide6.QtWidgets import QApplication
from {__name__} import Faulty
sys.excepthook = lambda kind, value, traceback: print("told of:", value)
application = QApplication([])
widget = Faulty()
for _ in range(100):
    widget.grab()
print("alive")
"""
    done = subprocess.run(
        [sys.executable, "-c", script],
        cwd=clone,
        capture_output=True,
        text=True,
        check=False,
        timeout=300,
    )

    assert done.returncode == 0, done.stderr
    assert set(done.stdout.splitlines()) == {"told of: no paint today", "alive"}


def test_a_guarded_override_returns_its_normal_result() -> None:
    class Model:
        @guarded(default=-1)
        def row_count(self, rows: int, *, more: int = 0) -> int:
            """Return the number of rows."""
            return 100 // rows + more

    assert Model().row_count(10, more=1) == 11
    assert Model.row_count.__doc__ == "Return the number of rows."


def test_a_guarded_override_that_fails_returns_its_default(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    told: list[BaseException] = []
    monkeypatch.setattr(sys, "excepthook", lambda kind, value, traceback: told.append(value))

    class Model:
        @guarded(default=-1)
        def row_count(self) -> int:
            raise KeyboardInterrupt

    assert Model().row_count() == -1
    assert [type(value) for value in told] == [KeyboardInterrupt]
