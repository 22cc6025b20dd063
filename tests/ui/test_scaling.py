"""Tests the window on screens with scale factors such as 125 %."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QImage
from PySide6.QtWidgets import QApplication, QWidget

from tests.ui.user import SharedWindow, quiet_session

pytestmark = pytest.mark.slow


def unpainted_pixels(window: QWidget, ratio: float) -> int:
    """Return the number of pixels through which the previous picture would show."""
    QApplication.processEvents()
    image = QImage(window.size() * ratio, QImage.Format.Format_RGBA8888_Premultiplied)
    image.setDevicePixelRatio(ratio)
    image.fill(Qt.GlobalColor.transparent)
    window.render(image)
    alphas = bytes(image.constBits())[3::4]
    return len(alphas) - alphas.count(255)


def test_each_pixel_is_painted_while_a_leader_is_replaced(shared_window: SharedWindow) -> None:
    person = shared_window.open(quiet_session())
    ratio = person.window.devicePixelRatioF()
    assert ratio == float(os.environ.get("QT_SCALE_FACTOR", "1"))
    leader = person.leader().id
    person.click_server(leader)
    assert person.selected_server() == leader
    for extra, key in enumerate(("K", "Space", "Alt+T", "Space", "Ctrl+9", "Ctrl+Shift+H")):
        person.window.resize(1100 + extra, 700 + extra)
        person.press(key)
        person.wait(1, frames=2)
        assert unpainted_pixels(person.window, ratio) == 0, key


@pytest.mark.long
@pytest.mark.parametrize("factor", ["1.25", "1.5"])
def test_journeys_pass_with_a_scale_factor(factor: str, tmp_path: Path) -> None:
    """Qt reads the factor only when it starts, so the journeys need another process."""
    journeys = [
        "tests/ui/test_scaling.py::test_each_pixel_is_painted_while_a_leader_is_replaced",
        "tests/ui/test_keyboards.py::test_on_macos_the_keys_of_the_guide_give_a_talk",
        "tests/ui/test_workflow_by_keyboard.py",
    ]
    result = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", f"--basetemp={tmp_path}", *journeys],
        cwd=Path(__file__).parents[2],
        env={**os.environ, "QT_SCALE_FACTOR": factor},
        capture_output=True,
        check=False,
    )
    assert result.returncode == 0, (result.stdout + result.stderr).decode(errors="replace")
