"""Measure the time from the start of raftviz until its window appears."""

import os
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator

from raftviz.benchmarks.workload import Figures
from raftviz.system.platforms.python_command import python_command

_REPEATS = 9
"""How often to measure the start of raftviz. The first start is slower, so it is not counted."""

_EMPTY_WINDOW = """
import os, time
from PySide6.QtWidgets import QApplication, QWidget
app = QApplication([])
window = QWidget()
window.resize(1600, 1000)
window.show()
while not window.windowHandle().isExposed():
    app.processEvents()
app.processEvents()
print(time.monotonic(), flush=True)
os._exit(0)
"""

_HOME_PAGE = """
import os, pathlib, sys, time
from raftviz.cli.entry_point import relax_gc
relax_gc()
from raftviz.ui import startup
from PySide6.QtCore import QSettings
startup.data_folder = lambda: pathlib.Path(sys.argv[1])
startup.saved_settings = lambda: QSettings(sys.argv[1] + "/settings", QSettings.Format.IniFormat)
app = startup.application(screen=False)
startup.MainWindow.restore_place = lambda _: None  # as large as the empty window
window = startup.show_home_page()
print(time.monotonic())
startup.start_home_cluster(window)
app.processEvents()
cluster = window.findChild(startup.HomePage).cluster
cluster.crash.click()
app.processEvents()
assert cluster.restart.isVisible()
print(time.monotonic())
startup.build_behind_home_page(window)
app.processEvents()
print(time.monotonic(), flush=True)
os._exit(0)
"""
"""Python code that starts raftviz with new settings.

It prints when the home page is painted, when its cluster has painted the effect of a click, and when the rest
of the window is built.
"""


def measure() -> Figures:
    """Measure how many seconds raftviz needs to show its window, and to respond to clicks.

    As a baseline, also measure how many seconds an empty window needs.
    """
    runs = [(*_times_s(_HOME_PAGE), *_times_s(_EMPTY_WINDOW)) for _ in range(_REPEATS + 1)]
    medians = map(statistics.median, zip(*runs[1:], strict=True))
    names = "first_frame_s", "usable_s", "built_s", "empty_window_s"
    return dict(zip(names, medians, strict=True))


def _times_s(source: str) -> list[float]:
    """Run code in a new process. Return the times that it prints, in seconds after its start."""
    environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen"}
    # Allow Python to store compiled modules, as in a normal start.
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    with tempfile.TemporaryDirectory() as folder:
        started = time.monotonic()
        done = subprocess.run(
            python_command("-c", source, folder),
            check=True,
            env=environment,
            stdout=subprocess.PIPE,
            text=True,
        )
    return [float(line) - started for line in done.stdout.split()]


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as a line of text."""
    first, usable, built = (
        f"{figures[name]:.2f} seconds ({figures[name] / figures['empty_window_s']:.1f})"
        for name in ("first_frame_s", "usable_s", "built_s")
    )
    yield (
        f"startup (ratio to an empty window in parentheses): first frame after {first}, cluster responds after "
        f"{usable}, all tools ready after {built}"
    )
