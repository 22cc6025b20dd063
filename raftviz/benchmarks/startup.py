"""Measure the time from the start of raftviz until its window appears."""

import os
import statistics
import subprocess
import time
from collections.abc import Iterator

from raftviz.benchmarks.workload import Figures
from raftviz.system.platforms.python_command import python_command

_REPEATS = 9
"""How often to measure the start of raftviz. The first start is slower, so it is not counted."""

_EMPTY_WINDOW = """
from PySide6.QtWidgets import QApplication, QWidget
app = QApplication([])
window = QWidget()
window.resize(1600, 1000)
window.show()
"""

_RUNNING_CLUSTER = """
from raftviz.system.garbage_collection import relax_gc
relax_gc()
from raftviz.ui.base.qt.faster_imports import make_imports_faster
make_imports_faster()
from raftviz.ui.qapplication import application
from raftviz.files.startup_document import open_session
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.shell.main_window import MainWindow
app = application(screen=False)
window = MainWindow(SessionController(open_session(None)))
window.resize(1600, 1000)
window.show()
window.controller.play()
"""
"""Python code that opens the window with default settings and starts playback."""

_UNTIL_PAINTED = """
import os, sys, time
while not window.windowHandle().isExposed():
    app.processEvents()
app.processEvents()
print(time.monotonic())
sys.stdout.flush()
os._exit(0)
"""
"""Python code that waits until the window is painted, and then prints the current time."""


def measure() -> Figures:
    """Measure how many seconds raftviz needs to show its window.

    As a baseline, also measure how many seconds an empty window needs.
    """
    first, empty = [], []
    for _ in range(_REPEATS + 1):
        first.append(_first_frame_s(_RUNNING_CLUSTER))
        empty.append(_first_frame_s(_EMPTY_WINDOW))
    return {
        "first_frame_s": statistics.median(first[1:]),
        "empty_window_s": statistics.median(empty[1:]),
    }


def _first_frame_s(source: str) -> float:
    """Start a process that opens a window. Return the time in seconds until the window appears."""
    environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen"}
    # Allow Python to store compiled modules, as in a normal start.
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    started = time.monotonic()
    done = subprocess.run(
        python_command("-c", source + _UNTIL_PAINTED),
        check=True,
        env=environment,
        stdout=subprocess.PIPE,
        text=True,
    )
    return float(done.stdout) - started


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as a line of text."""
    ratio = figures["first_frame_s"] / figures["empty_window_s"]
    yield (
        f"startup: first frame after {figures['first_frame_s']:.2f} seconds, {ratio:.1f} times "
        "as long as an empty window"
    )
