"""Compare the processor time of free play at *Auto* with that of a plain widget with eight moving dots.

Usage: python -m tests.ui.playing_load

Both have the same size, and take turns in one process without a screen. The cluster has five servers and
begins at time 0, so its first election counts. The dots have 60 frames a second.
"""

# ruff: noqa: T201 - this script prints its result

import math
import os
import tempfile
import time
from pathlib import Path
from statistics import fmean

from PySide6.QtCore import QEventLoop, QPointF, Qt, QTimer
from PySide6.QtGui import QColor, QPainter
from PySide6.QtWidgets import QWidget

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from tests.ui.clicks import User

ROUNDS, ROUND_S = 4, 8


class Dots(QWidget):
    def paintEvent(self, _event):
        with QPainter(self) as p:
            p.fillRect(self.rect(), QColor("white"))
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.setPen(Qt.PenStyle.NoPen)
            p.setBrush(QColor("teal"))
            p.translate(self.rect().center())
            for number in range(8):
                angle = time.monotonic() + number * math.tau / 8
                p.drawEllipse(QPointF(250 * math.cos(angle), 250 * math.sin(angle)), 8, 8)


def load(seconds):
    """Run the event loop, and return the percentage of one core that the process took."""
    loop, began, wall = QEventLoop(), time.process_time(), time.monotonic()
    QTimer.singleShot(round(seconds * 1000), loop.quit)
    loop.exec()
    return 100 * (time.process_time() - began) / (time.monotonic() - wall)


def load_of_dots(size):
    dots = Dots()
    dots.resize(size)
    dots.show()
    timer = QTimer(dots, interval=16, timerType=Qt.TimerType.PreciseTimer, timeout=dots.update)
    timer.start()
    load(0.3)
    result = load(ROUND_S / 2)
    timer.stop()
    dots.close()
    return result


def measure(window):
    controller, plain, played = window.controller, [], []
    window.home.page.cluster.tools.click()
    controller.open(Session.of_settings(Settings(seed=1)))
    for _ in range(20):  # The work after the start is not a part of playing.
        if load(1) < 2:
            break
    for _ in range(ROUNDS):
        plain.append(load_of_dots(window.size()))
        controller.play()
        played.append(load(ROUND_S))
        controller.pause()
    dots, play = fmean(plain), fmean(played)
    print(
        f"dots {dots:.1f} %, free play {play:.1f} % of a core, ratio {play / dots:.2f}", flush=True
    )


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        measure(User(Path(folder), profile=None).window)
    os._exit(0)
