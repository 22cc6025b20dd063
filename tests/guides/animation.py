"""The animations of the README: a pointer operates the real window.

Each click is a mouse event for the widget below the pointer, and the window's clock advances by one frame
for each picture. Only the pointer is painted afterwards, because a screenshot does not contain it.
"""

from collections.abc import Callable, Iterator

import numpy as np
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QColor, QImage, QPainter, QPen, QPolygonF
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QWidget

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.targets import leader_of
from raftviz.ui.screenshot import image_of
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.teaching.export.gif_encoder import GifEncoder
from tests.ui.user import ManualClock, Person

FRAME_MS = 70

TALLY_MS = 900
"""How long the animation rests when a tally changes during playback."""

READING_MS = 2_800
"""How long the animation shows the sentence of a step."""

ELECTION_STEPS = 3
"""The timeout, the votes and the win."""

SIZE = (1280, 720)

START = """raft 1
cluster 5 seed=4 latency=10..15ms machine=seats
until leader within 2s
run 40ms
request "book Ann" to leader
run 130ms
"""

ARROW = QPolygonF(
    [QPointF(*at) for at in ((0, 0), (0, 24), (6, 19), (10, 28), (14, 26), (10, 17), (18, 17))]
)

LEFT = Qt.MouseButton.LeftButton


class Recorder:
    """Moves a pointer over a window, and keeps a picture of each frame."""

    def __init__(self, window: MainWindow) -> None:
        self.window = window
        self.person = Person(window, ManualClock())
        window.controller.clock = self.person.clock
        window.stage.motion.source = window.controller
        self.encoder = GifEncoder()
        self.has_seen_motion = False
        self.pointer = window.rect().center()
        self.is_pressed = False

    def frame(self, duration_ms: int = FRAME_MS) -> None:
        self.person.wait(FRAME_MS / 1_000, frames=4)
        self.window.stage._show_frame()  # While the run is paused, only a real timer would paint this frame.
        self.has_seen_motion |= self.window.stage.motion.is_busy
        self.keep_picture(duration_ms)

    def keep_picture(self, duration_ms: int) -> None:
        image = image_of(self.window).toImage().convertToFormat(QImage.Format.Format_RGB32)
        with QPainter(image) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.translate(self.pointer)
            if self.is_pressed:
                painter.setPen(Qt.PenStyle.NoPen)
                painter.setBrush(QColor(255, 200, 0, 150))
                painter.drawEllipse(QPoint(), 20, 20)
            painter.setPen(QPen(Qt.GlobalColor.white, 2))
            painter.setBrush(Qt.GlobalColor.black)
            painter.drawPolygon(ARROW)
        pixels = np.frombuffer(image.constBits(), np.uint32) & np.uint32(0xFFFFFF)
        self.encoder.add(pixels.reshape(image.height(), image.width()), duration_ms)

    def rest(self) -> None:
        """Let the motion of a click end, and leave time to read."""
        for _ in range(12):
            self.frame()
        self.keep_picture(READING_MS)

    def play_until(self, condition: Callable[[], object]) -> None:
        for _ in range(300):
            if condition():
                return
            before = empty_slots(self.window)
            self.frame()
            if empty_slots(self.window) not in (before, []):
                self.keep_picture(TALLY_MS)
        raise AssertionError("The run did not reach the next scene.")

    def glide(self, end: QPoint, frames: int) -> Iterator[None]:
        """Move the pointer, slowly at both ends. Yield before each frame."""
        start = self.pointer
        for number in range(1, frames + 1):
            part = number / frames
            self.pointer = start + (end - start) * (part * part * (3 - 2 * part))
            yield
            self.frame()

    def move_to(self, widget: QWidget, at: QPoint | None = None) -> None:
        for _ in self.glide(widget.mapTo(self.window, at or widget.rect().center()), 8):
            pass

    def press(self) -> QWidget:
        widget = self.window.childAt(self.pointer)
        self.is_pressed = True
        QTest.mousePress(widget, LEFT, pos=widget.mapFrom(self.window, self.pointer))
        return widget

    def release(self, widget: QWidget) -> None:
        QTest.mouseRelease(widget, LEFT, pos=widget.mapFrom(self.window, self.pointer))
        self.is_pressed = False

    def click(self) -> None:
        widget = self.press()
        self.frame(250)
        self.release(widget)

    def drag_to(self, end: QPoint, frames: int = 22) -> None:
        widget = self.press()
        for _ in self.glide(end, frames):
            QTest.mouseMove(widget, widget.mapFrom(self.window, self.pointer))
        self.release(widget)


def empty_slots(window: MainWindow) -> list[int]:
    """Return the number of empty slots in each drawn tally."""
    return [sign.tally.rows[0].empty for sign in window.canvas.picture.tallies]


def commit_indexes(session: Session) -> list[int]:
    return [host.server.commit_index for host in session.moment.state.hosts.values()]


def first_steps(window: MainWindow) -> Recorder:
    """Commit a booking, crash the leader, step through the election, and go back in time."""
    # With this seed, a single candidate follows the crash.
    scenario = parse_scenario(START.replace("seed=4", "seed=1"))
    recorder, session = Recorder(window), Session.of_scenario(scenario)
    window.resize(*SIZE)
    window.controller.open(session)
    window.controller.end()
    play, slider = window.play_bar.buttons["play"], window.play_bar.slider
    window.controller.play()

    recorder.move_to(window.toolbar.button("request"))
    recorder.click()
    index = max(commit_indexes(session)) + 1
    recorder.play_until(lambda: min(commit_indexes(session)) == index)
    committed_us = session.time_us

    recorder.move_to(play)
    recorder.click()
    recorder.move_to(window.toolbar.button("crash-leader"))
    recorder.click()
    recorder.rest()

    recorder.move_to(window.play_bar.buttons["step"])
    for _ in range(ELECTION_STEPS):
        recorder.click()
        recorder.rest()
    assert leader_of(session.moment.state.hosts)
    elected_us = session.time_us

    def on_slider(time_us: int) -> QPoint:
        return QPoint(round(slider.x_of(time_us)), slider.height() // 2)

    recorder.move_to(slider, on_slider(session.time_us))
    recorder.drag_to(slider.mapTo(window, on_slider(committed_us)))
    recorder.frame(2_500)
    assert session.time_us < elected_us
    assert recorder.has_seen_motion
    return recorder


def pipelining(window: MainWindow) -> Recorder:
    """Keep the run without pipelining for comparison, and drag the slider to its end."""
    recorder = Recorder(window)
    window.resize(*SIZE)
    window.command_actions["try-a-setting"].trigger()
    sheet = window.panels["try-a-setting"].view.sheet
    slider = sheet.sliders.sliders[0]
    recorder.frame(1_500)
    recorder.move_to(sheet.view.keep_button)
    recorder.click()
    recorder.frame(700)

    middle = slider.height() // 2
    recorder.move_to(slider, QPoint(middle, middle))
    recorder.drag_to(slider.mapTo(window, QPoint(slider.width() - middle, middle)), frames=70)
    recorder.frame(3_000)
    assert sheet.controller.result.positions[0] == slider.maximum()
    return recorder


def figure_2(window: MainWindow) -> Recorder:
    """Open *Trace* after the leader has crashed, and step through the election."""
    scenario = parse_scenario(START.replace("seed=4", "seed=1") + "crash leader\n")
    recorder, session = Recorder(window), Session.of_scenario(scenario)
    window.resize(*SIZE)
    window.controller.open(session)
    window.controller.end()
    recorder.move_to(window.toolbar.button("trace"))
    recorder.click()
    recorder.move_to(window.play_bar.buttons["step"])
    for _ in range(ELECTION_STEPS):
        recorder.click()
        recorder.rest()
        recorder.keep_picture(READING_MS)  # The lines take longer to read than a sentence.
    assert leader_of(session.moment.state.hosts)
    return recorder


ANIMATIONS = {"first-steps": first_steps, "figure-2": figure_2, "pipelining": pipelining}
"""The animations by the name of their file."""
