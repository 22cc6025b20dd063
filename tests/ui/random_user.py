"""A random user at the real window: commands, keys, mouse, files, resizing and text size.

    python -m tests.ui.random_user [--seeds 20] [--first 0] [--actions 5000] [--jobs 2]

Each seed is a process of its own with its own home folder. An exception, a warning of Qt, or an action
that keeps the window busy for more than a second ends it, with the last actions printed. The same seed
does the same actions.
"""

import argparse
import os
import random
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import traceback
from collections import deque
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

from raftviz.system.platforms.installation import usable_cpus

if TYPE_CHECKING:
    from PySide6.QtCore import QPoint
    from PySide6.QtWidgets import QFileDialog, QWidget

HANG_S = 180
"""The time in seconds after which a hanging action is reported with its stack."""

FREEZE_S = 1.0
"""The maximum processor time of an action in seconds. Other programs do not count."""

QUITS = {"quit"}
SILENT = ("propagateSizeHints", "does not support raise", "grabbing the")
"""Messages that the offscreen platform prints for each window."""

ROOT = Path(__file__).resolve().parents[2]


class FoundError(Exception):
    """A problem that the random user found."""


class Watch(threading.Thread):
    """Records the stack of the main thread during long actions, and ends a hanging process."""

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self._began = 0.0
        self._stacks: list[str] = []
        self.start()

    def begin(self) -> None:
        """Record the start of an action."""
        self._stacks, self._began = [], time.monotonic()

    def end(self) -> str:
        """Return the stack from the middle of the action."""
        self._began = 0.0
        return self._stacks[len(self._stacks) // 2] if self._stacks else ""

    @property
    def is_long(self) -> bool:
        """Return whether the current action is taking too long."""
        return bool(self._began) and time.monotonic() - self._began > 0.4

    def run(self) -> None:
        """Check the action four times per second."""
        main = threading.main_thread().ident
        while True:
            time.sleep(0.25)
            began = self._began
            if not began or main is None:
                continue
            stack = traceback.format_stack(sys._current_frames()[main])
            self._stacks.append("".join(stack[-12:]))
            if time.monotonic() - began > HANG_S:
                print(f"an action does not end:\n{''.join(stack)}", flush=True)  # noqa: T201
                os._exit(1)


class BusyClock:
    """A clock that advances while the window works and while the user waits."""

    def __init__(self) -> None:
        self.waited_s = 0.0

    def __call__(self) -> float:
        return self.waited_s + time.thread_time()


class RandomUser:
    """Chooses random actions from a seed and performs them in the window."""

    def __init__(self, seed: int, folder: Path) -> None:
        from PySide6.QtCore import QSettings, QTimer

        from raftviz.core.session.session import Session
        from raftviz.core.sim.settings import Settings
        from raftviz.teaching.lessons.progress.student_progress import ProgressStore
        from raftviz.ui.base.files.autosave import AutosaveController
        from raftviz.ui.base.preferences import Preferences
        from raftviz.ui.base.session.controller import SessionController
        from raftviz.ui.shell.main_window import MainWindow

        self.random = random.Random(seed)
        self.folder = folder
        self.clock = BusyClock()
        self.done: deque[str] = deque(maxlen=25)
        self.problems: list[str] = []
        self.count = 0
        self.watch = Watch()
        self.longest_s = self._beat_s = 0.0
        session = Session.of_settings(Settings(seed=seed, servers=self.random.choice((3, 5, 7))))
        self.window = MainWindow(
            SessionController(session, clock=self.clock),
            preferences=Preferences(QSettings()),
            progress=ProgressStore(folder / "progress.sqlite", ""),
        )
        filing = self.window.filing
        filing.autosave = AutosaveController(
            self.window.context, filing, self.window.opener, folder / "copies"
        )
        self.window.show()
        self.files = self._files()
        # Some of Qt's menus and dialogs must be closed before the click that opened them returns.
        self._heart = QTimer(interval=0)
        self._heart.timeout.connect(self.beat)
        self._heart.start()
        self._closer = QTimer(interval=500)
        self._closer.timeout.connect(self._close_menu)
        self._closer.start()

    def _close_menu(self) -> None:
        from PySide6.QtWidgets import QApplication

        blocking = QApplication.activePopupWidget() or QApplication.activeModalWidget()
        if blocking is not None and self.watch.is_long:
            blocking.close()

    def _files(self) -> list[str]:
        """Return copies of valid files of all kinds, and some damaged files."""
        shipped = [
            *ROOT.glob("assets/scenarios/*.raft"),
            *ROOT.glob("assets/traces/*.jsonl"),
            *ROOT.glob("lessons/*/*.md"),
            *ROOT.glob("tests/data/*/*.raft"),
        ]
        damaged = []
        for path in sorted(shipped)[::5]:
            text = path.read_text(encoding="utf-8")
            broken = self.folder / f"damaged-{path.name}"
            broken.write_text(text[: len(text) // 2] + "<b>?\n" + text[-200:], encoding="utf-8")
            damaged.append(broken)
        copies = [Path(shutil.copy(path, self.folder)) for path in sorted(shipped)]
        return [str(path) for path in (*copies, *damaged)]

    # Actions

    def act(self) -> None:
        """Perform one random action and process its events.

        Raises FoundError.
        """
        actions: tuple[tuple[Callable[[], str], int], ...] = (
            (self.run_command, 30),
            (self.press_key, 14),
            (self.type_letters, 4),
            (self.click, 25),
            (self.drag, 6),
            (self.turn_wheel, 4),
            (self.wait, 15),
            (self.resize, 3),
            (self.open_file, 1),
            (self.answer_dialog, 12),
        )
        action = self.random.choices([a for a, _ in actions], [w for _, w in actions])[0]
        self.watch.begin()
        self.beat(restart=True)
        self.count += 1
        self.done.append(action.__name__)
        self.done[-1] = action()
        self.settle()
        self.beat()
        stacks = self.watch.end()
        if self.longest_s > FREEZE_S:
            self.problems.append(
                f"the window froze for {self.longest_s:.1f} s, for example in\n{stacks}"
            )
        session = self.window.controller.session
        if session.branch not in session.history.branches:
            self.problems.append("the window shows a branch of another session")
        if self.problems:
            raise FoundError("\n".join(self.problems))

    def beat(self, *, restart: bool = False) -> None:
        """Record how long the window did not react."""
        now = time.thread_time()
        self.longest_s = 0.0 if restart else max(self.longest_s, now - self._beat_s)
        self._beat_s = now

    def settle(self) -> None:
        """Process the events of an action. Show the window again if it was closed."""
        from PySide6.QtWidgets import QApplication

        for _ in range(3):
            QApplication.processEvents()
        if not self.window.isVisible():
            self.window.show()

    def run_command(self) -> str:
        """Run an enabled command."""
        from PySide6.QtWidgets import QApplication

        if QApplication.activeModalWidget() or QApplication.activePopupWidget():
            return "no command: a dialog or a menu is open"
        able = [
            action
            for name, action in sorted(self.window.command_actions.items())
            if action.isEnabled() and name not in QUITS
        ]
        action = self.random.choice(able)
        action.trigger()
        return f"command {action.objectName()}"

    def press_key(self) -> str:
        """Press the shortcut of a command, or a navigation key."""
        from PySide6.QtTest import QTest
        from PySide6.QtWidgets import QApplication, QFileDialog

        keys = [k.toString() for a in self.window.command_actions.values() for k in a.shortcuts()]
        plain = ["Tab", "Shift+Tab", "Return", "Esc", "Up", "Down", "Left", "Right", "Space"]
        key = self.random.choice([*keys, *plain * 4])
        if key != "Ctrl+Q" and not isinstance(QApplication.activeModalWidget(), QFileDialog):
            QTest.keySequence(self._target(), key)
        return f"key {key}"

    def type_letters(self) -> str:
        """Type letters into the focused widget."""
        from PySide6.QtTest import QTest

        text = "".join(self.random.choices("abxyS1234 =|<>&é\"'", k=4))
        for letter in text:
            if letter.isascii():
                QTest.keyClicks(self._target(), letter)
        return f"type {text!r}"

    def _target(self) -> "QWidget":
        """Return the widget that receives the keys."""
        from PySide6.QtWidgets import QApplication

        return (
            QApplication.activePopupWidget()
            or QApplication.focusWidget()
            or QApplication.activeWindow()
            or self.window
        )

    def _place(self) -> "tuple[QWidget, QPoint]":
        """Return a visible widget that accepts mouse events, and a point in it."""
        from PySide6.QtCore import QPoint
        from PySide6.QtWidgets import QApplication, QFileDialog, QWidget

        modal = QApplication.activeModalWidget()
        if isinstance(modal, QFileDialog):
            modal.reject()
            modal = None
        top = (
            QApplication.activePopupWidget()
            or modal
            or self.random.choice(
                [w for w in QApplication.topLevelWidgets() if w.isVisible()] or [self.window]
            )
        )
        # Keep the widgets: PySide invalidates a child's wrapper when its parent's wrapper is
        # deleted.
        self._widgets = [top, *top.findChildren(QWidget)]
        inner = [w for w in self._widgets[1:] if w.isVisible() and w.isEnabled()]
        big = [w for w in inner if w.width() * w.height() > 40_000]
        chosen = self.random.choice(big if big and self.random.random() < 0.4 else inner or [top])
        x = self.random.randrange(max(1, chosen.width()))
        return chosen, QPoint(x, self.random.randrange(max(1, chosen.height())))

    def click(self) -> str:
        """Click at a random position, once or twice, with a random button."""
        from PySide6.QtCore import Qt
        from PySide6.QtTest import QTest

        widget, at = self._place()
        name = f"{type(widget).__name__} {widget.objectName()} at {at.x()}, {at.y()}"
        buttons = Qt.MouseButton
        button = self.random.choice((*[buttons.LeftButton] * 5, buttons.RightButton))
        keys = Qt.KeyboardModifier
        modifier = self.random.choice((*[keys.NoModifier] * 6, keys.ShiftModifier))
        self.done[-1] = f"{button.name} on {name}"
        QTest.mouseMove(widget, at)
        if self.random.random() < 0.12:
            QTest.mouseDClick(widget, button, modifier, at)
        else:
            QTest.mouseClick(widget, button, modifier, at)
        return f"{button.name} on {name}"

    def drag(self) -> str:
        """Drag the mouse between two random positions."""
        from PySide6.QtCore import QPoint, Qt
        from PySide6.QtTest import QTest

        widget, start = self._place()
        path = [start, *(start + QPoint(*self._shift()) for _ in range(4))]
        self.done[-1] = f"drag in {type(widget).__name__} {widget.objectName()}"
        left, none = Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier
        with self._still_there(widget):
            QTest.mousePress(widget, left, none, path[0])
            for to in path[1:]:
                QTest.mouseMove(widget, to)
            QTest.mouseRelease(widget, left, none, path[-1])
        return self.done[-1]

    def _shift(self) -> tuple[int, int]:
        return self.random.randint(-150, 150), self.random.randint(-60, 60)

    @staticmethod
    @contextmanager
    def _still_there(widget: "QWidget") -> Iterator[None]:
        """Ignore errors after an action that deleted the widget."""
        from shiboken6 import Shiboken

        try:
            yield
        except RuntimeError:
            if Shiboken.isValid(widget):
                raise

    def turn_wheel(self) -> str:
        """Turn the mouse wheel, sometimes with a modifier key."""
        from PySide6.QtCore import QPoint, QPointF, Qt
        from PySide6.QtGui import QWheelEvent
        from PySide6.QtWidgets import QApplication

        widget, at = self._place()
        turn = QPoint(0, self.random.choice((-240, -120, 120, 240)))
        keys = self.random.choice(
            (Qt.KeyboardModifier.NoModifier, Qt.KeyboardModifier.ControlModifier)
        )
        event = QWheelEvent(
            QPointF(at),
            QPointF(widget.mapToGlobal(at)),
            QPoint(),
            turn,
            Qt.MouseButton.NoButton,
            keys,
            Qt.ScrollPhase.NoScrollPhase,
            False,
        )
        QApplication.sendEvent(widget, event)
        return f"wheel on {type(widget).__name__}"

    def wait(self) -> str:
        """Wait for some frames of playback."""
        seconds = self.random.choice((0.02, 0.2, 1.0))
        frames = max(1, round(seconds * 20))
        for _ in range(frames):
            self.clock.waited_s += seconds / frames
            self.window.controller.tick()
        return f"wait {seconds} s"

    def resize(self) -> str:
        """Resize the window."""
        width, height = self.random.randint(300, 2000), self.random.randint(200, 1300)
        self.window.resize(width, height)
        return f"resize to {width}×{height}"

    def open_file(self) -> str:
        """Open a valid or a damaged file."""
        path = self.random.choice(self.files)
        self.window.opener.open_path(path)
        return f"open {Path(path).name}"

    def answer_dialog(self) -> str:
        """Click a button of the open dialog or menu."""
        from PySide6.QtCore import Qt
        from PySide6.QtTest import QTest
        from PySide6.QtWidgets import QAbstractButton, QApplication, QFileDialog

        popup, modal = QApplication.activePopupWidget(), QApplication.activeModalWidget()
        if popup is not None:
            popup.close()
            return "close the menu"
        if modal is None:
            return "no question to answer"
        if isinstance(modal, QFileDialog):
            return self._choose_file(modal)
        buttons = [
            b for b in modal.findChildren(QAbstractButton) if b.isVisible() and b.isEnabled()
        ]
        if not buttons or self.random.random() < 0.3:
            modal.close()
            return f"close {type(modal).__name__}"
        button = self.random.choice(buttons)
        self.done[-1] = f"answer {button.text()!r} in {type(modal).__name__}"
        QTest.mouseClick(button, Qt.MouseButton.LeftButton)
        return self.done[-1]

    def _choose_file(self, dialog: "QFileDialog") -> str:
        """Choose a file in the test folder.

        Random clicks in this dialog could overwrite other files.
        """
        name = Path(self.random.choice(self.files)).name
        if self.random.random() < 0.3:
            dialog.reject()
            return "cancel the file dialog"
        dialog.close()
        dialog.fileSelected.emit(str(self.folder / name))
        return f"choose {name}"


def play(seed: int, actions: int, folder: Path) -> int:
    """Run one seed in this process and return the exit status."""
    from PySide6.QtCore import QMessageLogContext, QTimer, QtMsgType, qInstallMessageHandler
    from PySide6.QtGui import QDesktopServices
    from PySide6.QtWidgets import QFileDialog

    from raftviz.ui.qapplication import application

    qt = application(screen=False)
    user = RandomUser(seed, folder)

    def chosen(*_: object, **__: object) -> tuple[str, str]:
        return user.random.choice(("", str(folder / "chosen.png"), *user.files)), ""

    QFileDialog.getOpenFileName = chosen
    QDesktopServices.openUrl = lambda *_: True  # noqa: TID251

    def warned(kind: QtMsgType, _: QMessageLogContext, text: str) -> None:
        if not any(silent in text for silent in SILENT):
            stack = "".join(traceback.format_stack(limit=12))
            user.problems.append(f"Qt {kind.name}: {text}\n{stack}")

    qInstallMessageHandler(warned)
    sys.excepthook = lambda *error: user.problems.append(
        "".join(traceback.format_exception(*error))
    )
    try:
        for _ in range(actions):
            user.act()
    except FoundError as found:
        return _report(seed, user, str(found))
    except Exception:  # noqa: BLE001 - whatever it is, it is what we look for
        return _report(seed, user, traceback.format_exc())
    user.window.filing.let_go()
    user.window.close()
    QTimer.singleShot(0, qt.exit)  # An open question about unsaved work would prevent ``quit``.
    qt.exec()  # ends the process in the same way as raftviz
    print(f"seed {seed}: {actions:,} actions, no problem", flush=True)  # noqa: T201 - a command
    return 0


def _report(seed: int, user: RandomUser, what: str) -> int:
    steps = "\n    ".join(user.done)
    text = f"seed {seed}, action {user.count}:\n  {what.strip()}\n  after\n    {steps}\n"
    print(text, flush=True)  # noqa: T201 - a command
    os._exit(1)  # The window may ask about unsaved changes instead of closing.


def _in_own_process(seed: int, actions: int) -> bool:
    with tempfile.TemporaryDirectory() as home:
        folders = dict.fromkeys(
            ("HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"), home
        )
        environment = {**os.environ, **folders, "QT_QPA_PLATFORM": "offscreen"}
        environment["PYTHONPATH"] = str(ROOT)
        # Compiling the sources at each import would take longer than many an action.
        environment.pop("PYTHONDONTWRITEBYTECODE", None)
        command = [sys.executable, "-X", "faulthandler", "-m", "tests.ui.random_user"]
        command += ["--play", str(seed), "--actions", str(actions)]
        done = subprocess.run(command, cwd=home, env=environment, check=False)
        if done.returncode not in (0, 1):
            print(f"seed {seed}: the process ended with {done.returncode}", flush=True)  # noqa: T201
        return done.returncode == 0


def main() -> int:
    """Run all seeds. Return 1 if one of them found a problem."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--seeds", type=int, default=20)
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--actions", type=int, default=5_000)
    parser.add_argument("--jobs", type=int, default=usable_cpus())
    parser.add_argument("--play", type=int, help=argparse.SUPPRESS)
    given = parser.parse_args()
    if given.play is not None:
        home = Path(os.environ["HOME"]) / "files"
        home.mkdir(exist_ok=True)
        return play(given.play, given.actions, home)
    with ThreadPoolExecutor(given.jobs) as pool:
        seeds = range(given.first, given.first + given.seeds)
        fine = list(pool.map(lambda seed: _in_own_process(seed, given.actions), seeds))
    print(f"{sum(fine)} of {len(fine)} seeds without a problem")  # noqa: T201 - a command
    return 0 if all(fine) else 1


if __name__ == "__main__":
    sys.exit(main())
