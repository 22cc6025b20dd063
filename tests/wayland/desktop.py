"""A Wayland desktop with two outputs: Weston, which shows each output as a window of Xvfb."""

import ctypes
import os
import subprocess
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from PIL import ImageGrab

from tests.desktop_programs import running, virtual_display, wait_for

LAPTOP, PROJECTOR = "X1", "X2"

_BOXES = {LAPTOP: (0, 0, 1280, 768), PROJECTOR: (1280, 0, 2080, 600)}
"""The left, top, right and bottom edges of the outputs on the screen of Xvfb."""

# A busy machine can report the release of a key late, so keys must not repeat.
_CONFIGURATION = """
[core]
idle-time=0
[keyboard]
repeat-rate=0
[input-method]
path=
[shell]
startup-animation=none
close-animation=none
background-color=0xff008000
""" + "".join(
    f"[output]\nname={name}\nmode={right - left}x{bottom - top}\n"
    for name, (left, top, right, bottom) in _BOXES.items()
)


class _ClientMessage(ctypes.Structure):
    """Xlib's ``XClientMessageEvent``, padded to at least the size of ``XEvent``."""

    TYPE = 33
    _fields_ = (
        ("type", ctypes.c_int),
        ("serial", ctypes.c_ulong),
        ("send_event", ctypes.c_int),
        ("display", ctypes.c_void_p),
        ("window", ctypes.c_ulong),
        ("message_type", ctypes.c_ulong),
        ("format", ctypes.c_int),
        ("data", ctypes.c_long * 24),
    )


class Desktop:
    """The keyboard, the outputs and their cables. ``environment`` lets a program use this desktop."""

    def __init__(self, environment):
        self.environment = environment
        self._display = environment["DISPLAY"]
        self._windows = wait_for(self._find_windows)
        for name, window in self._windows.items():
            self._xdotool("windowmove", window, *_BOXES[name][:2])
        self._xdotool("windowfocus", self._windows[LAPTOP], "mousemove", 2, 400)

    def _xdotool(self, *arguments):
        command = ["xdotool", *map(str, arguments)]
        result = subprocess.run(
            command, env=self.environment, capture_output=True, text=True, check=False
        )
        assert result.returncode == 0, f"{command} failed. {result.stderr}"
        return result.stdout

    def _find_windows(self):
        assert Path(self.environment["XDG_RUNTIME_DIR"], "weston").exists()
        windows = self._xdotool("search", "--onlyvisible", "--class", "Weston").split()
        return {
            self._xdotool("getwindowname", window).split()[-1]: int(window) for window in windows
        }

    def press(self, key):
        self._xdotool("key", key)

    def hold(self, key):
        self._xdotool("keydown", key)

    def screenshot(self, output):
        return ImageGrab.grab(_BOXES[output], xdisplay=self._display)

    def unplug(self, output):
        """Close the window of an output as a window manager would. Weston then removes the output."""
        xlib = ctypes.CDLL("libX11.so.6")
        xlib.XOpenDisplay.restype = ctypes.c_void_p
        display = ctypes.c_void_p(xlib.XOpenDisplay(self._display.encode()))
        assert display
        window = ctypes.c_ulong(self._windows[output])
        message = _ClientMessage(type=_ClientMessage.TYPE, window=window, format=32)
        message.message_type = xlib.XInternAtom(display, b"WM_PROTOCOLS", 0)
        message.data[0] = xlib.XInternAtom(display, b"WM_DELETE_WINDOW", 0)
        xlib.XSendEvent(display, window, 0, ctypes.c_long(0), ctypes.byref(message))
        xlib.XCloseDisplay(display)


@contextmanager
def open_desktop():
    """Start Xvfb on a free display, and Weston in it."""
    with ExitStack() as stack:
        # The folders of pytest can be too long for the path of a socket.
        folder = stack.enter_context(TemporaryDirectory())
        Path(folder, "weston.ini").write_text(_CONFIGURATION, encoding="utf-8")
        environment = os.environ | {
            "DISPLAY": stack.enter_context(virtual_display("2080x768")),
            "WAYLAND_DISPLAY": "weston",
            "XDG_RUNTIME_DIR": folder,
            "QT_QPA_PLATFORM": "wayland",
        }
        command = "weston --backend=x11-backend.so --use-pixman --output-count=2 --socket=weston"
        stack.enter_context(
            running(*command.split(), f"--config={folder}/weston.ini", env=environment)
        )
        yield Desktop(environment)
