"""Plays the session that the window shows."""

import time
from collections.abc import Callable
from fractions import Fraction
from pathlib import Path

from PySide6.QtCore import QObject, Qt, QTimer, Signal
from PySide6.QtWidgets import QWidget
from shiboken6 import isValid

from raftviz.core.session.playback import Playback, nearest_speed
from raftviz.core.session.session import Session

FRAME_MS = 16
"""The interval between two frames in ms: about 60 frames per second."""

CALM_FRAME_MS = 33
"""The interval while only heartbeats and timers move: about 30 frames per second."""

_WAITING_MS = 200
"""While no window shows the session, the playback checks at this interval whether it can continue."""


def _is_out_of_sight(window: QWidget) -> bool:
    """Return whether a window is minimized. Wayland only reports that such a window is not exposed.

    An active window is in use even if it is not exposed: a screen reader works with the screen off.
    """
    if window.isMinimized():
        return True
    return window.isVisible() and not (window.isActiveWindow() or window.windowHandle().isExposed())


class SessionPlayer(QObject):
    """Plays a session.

    ``clock`` is a function that returns the real time in seconds.
    """

    playback_changed = Signal()
    """Emitted when the playback was started or paused, or when its speed has changed."""
    speed_changed = Signal(Playback)
    """Emitted when the playback automatically becomes slower or faster.

    This happens only if the speed is set to *Auto*.
    """
    said = Signal(str)
    """Emitted with a sentence for the status bar."""
    open_failed = Signal(str)
    """Emitted with a sentence that says why a file was not opened."""
    file_saved = Signal(str)
    """Emitted when a file was saved that other programs can open.

    The argument is the path of the file.
    """

    def __init__(self, session: Session, clock: Callable[[], float] = time.monotonic) -> None:
        super().__init__()
        self.session = session
        self.clock = clock
        self._last_s = 0.0
        self._chosen_speed: Fraction | None = None
        self._timer = QTimer(self, interval=FRAME_MS, timerType=Qt.TimerType.PreciseTimer)
        self._idle = QTimer(self, interval=0)
        self._idle.timeout.connect(self._work)
        self._work_left: Callable[[], object] | None = None
        self._views: list[QWidget] = []
        self.is_view_calm: Callable[[], bool] = lambda: False
        """Returns whether only heartbeats and timers move in the window."""

    def add_view(self, view: QWidget) -> None:
        """Note that the window of this widget shows the session, until the widget is deleted."""
        self._views = [*filter(isValid, self._views), view]

    @property
    def waits_for_window(self) -> bool:
        """Whether the playback waits, because all its windows are minimized. Real servers cannot wait."""
        if self.session.history.is_live:
            return False
        windows = [view.window() for view in self._views if isValid(view)]
        return bool(windows) and all(map(_is_out_of_sight, windows))

    def _skip_unseen_time(self) -> bool:
        """If the playback has waited since the last frame, discard this time and return True."""
        waits, has_waited = self.waits_for_window, self._timer.interval() == _WAITING_MS
        if not (waits or has_waited):
            return False
        self._timer.setInterval(_WAITING_MS if waits else FRAME_MS)
        self._last_s = max(self._last_s, self.clock())  # ``hold`` can have set a later time.
        return True

    @property
    def has_calm_frames(self) -> bool:
        """Whether only heartbeats and timers moved in the last frame."""
        return self._timer.interval() == CALM_FRAME_MS

    def _choose_frame_rate(self) -> None:
        """Halve the frame rate in calm free play at *Auto*. Elsewhere, a heartbeat can be the topic."""
        session = self.session
        is_prepared = session.spoilers.is_prepared
        is_calm = session.plays_with_auto_pauses and not is_prepared and self.is_view_calm()
        interval = CALM_FRAME_MS if is_calm else FRAME_MS
        if interval != self._timer.interval():  # Setting the interval restarts the timer.
            self._timer.setInterval(interval)

    def show_status(self, text: str) -> None:
        """Show a sentence in the status bar."""
        self.said.emit(text)

    def show_open_failure(self, text: str) -> None:
        """Say in a dialog and in the status bar why a file was not opened."""
        self.show_status(text)
        self.open_failed.emit(text)

    def show_saved_file(self, path: Path, warning: str = "") -> None:
        """Show the name of a saved file in the status bar, with a warning or with buttons that open it."""
        if warning:
            self.show_status(f"Saved {path.name}. {warning}")
        else:
            self.file_saved.emit(str(path))

    def play(self) -> None:
        """Start the playback."""
        self.session.playback.playing = True
        self.session.leave_rest()
        self._last_s = self.clock()
        self._timer.start(FRAME_MS)
        self.playback_changed.emit()

    def hold(self, seconds: float) -> None:
        """Interrupt the playback for some seconds."""
        self._last_s = self.clock() + seconds

    def pause(self) -> None:
        """Pause the playback."""
        self.session.playback.playing, self.session.playback.goal = False, None
        self._timer.stop()
        self.playback_changed.emit()

    def toggle(self) -> None:
        """If the playback is running, pause the playback. Otherwise, start the playback."""
        (self.pause if self.session.playback.playing else self.play)()

    def while_idle(self, work: Callable[[], object]) -> None:
        """Call ``work`` once, as soon as the window has nothing else to do."""
        self._work_left = work
        self._idle.start()

    def _work(self) -> None:
        self._idle.stop()
        work, self._work_left = self._work_left, None
        if work is not None:
            work()

    def rest(self) -> None:
        """Pause the playback, and cancel the work that was passed to ``while_idle``."""
        self.pause()
        self._work_left = None
        self._idle.stop()

    def set_speed(self, speed: Fraction | None) -> None:
        """Set the playback speed that the user chose. None means *Auto*.

        Sessions that are opened later use the same speed.
        """
        self._chosen_speed = speed
        self.session.playback.speed = speed
        self.playback_changed.emit()

    def suggest_speed(self, speed: Fraction | None) -> None:
        """Set the playback speed that a lesson recommends. None means *Auto*.

        If the user has already chosen a speed, do nothing.
        """
        if self._chosen_speed is None:
            self.session.playback.speed = None if speed is None else nearest_speed(float(speed))
            self.playback_changed.emit()

    def change_speed(self, steps: int) -> None:
        """Increase the playback speed by this number of steps.

        If ``steps`` is negative, reduce the speed.
        """
        self.session.playback.change_speed(steps)
        self.set_speed(self.session.playback.speed)
