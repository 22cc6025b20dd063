"""An X11 desktop with its own D-Bus, on which another process reads the window of raftviz."""

import json
import os
import subprocess
import sys
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

import raftviz
from tests.desktop_programs import LIMIT_S, running, virtual_display, wait_for

PROGRAM_VARIABLE = "RAFTVIZ_TESTED_PROGRAM"
"""This environment variable can name the program of a built app, to test it instead of the clone."""

_WALKER = "/usr/bin/python3", "-I", Path(__file__).with_name("walker.py")

_ENABLE_SCREEN_READER = (
    "dbus-send --session --print-reply --dest=org.a11y.Bus /org/a11y/bus "
    "org.freedesktop.DBus.Properties.Set "
    "string:org.a11y.Status string:ScreenReaderEnabled variant:boolean:true"
)


def _run(command, environment):
    result = subprocess.run(
        command, env=environment, capture_output=True, text=True, check=False, timeout=3 * LIMIT_S
    )
    assert result.returncode == 0, f"{command} failed. {result.stderr}"
    return result.stdout


def _claims_focus(event):
    return event["kind"] == "StateChanged:focused" and event["number"] == 1


class ScreenReader:
    """Reads and operates a running raftviz. If raftviz ends, the test fails at once."""

    def __init__(self, environment, process, event_file):
        self._environment = environment
        self._process = process
        self._event_file = event_file

    def _run(self, *command):
        try:
            return _run(command, self._environment)
        finally:
            if (status := self._process.poll()) is not None:
                pytest.fail(f"raftviz ended with the status {status}.")

    def walk(self):
        """Read the whole tree, and return the names of the visible objects."""
        tree = json.loads(wait_for(lambda: self._run(*_WALKER, "tree")))
        return [item["name"] for item in tree if item["is_visible"]]

    def expect(self, name):
        """Wait until the name of a visible object starts with ``name``, and return all visible names."""

        def check():
            names = json.loads(self._run(*_WALKER, "names"))
            assert any(text.startswith(name) for text in names), f"No “{name}” in {names}"
            return names

        return wait_for(check)

    def act(self, name, action):
        """Run an action of the object whose name starts with ``name``, as soon as it is offered."""
        wait_for(lambda: self._run(*_WALKER, "act", name, action))

    def events(self):
        """Return all events since the start of raftviz."""
        _, *lines, _ = self._event_file.read_text(encoding="utf-8").split("\n")
        return [*map(json.loads, lines)]

    def expect_at_focus(self, text):
        """Wait until the object that has last claimed the focus has this text in its description."""

        def check():
            claims = [event for event in self.events() if _claims_focus(event)]
            assert claims
            assert text in self._run(*_WALKER, "description", *claims[-1]["address"])

        wait_for(check)

    def press(self, *keys, window="raftviz"):
        # Without a window manager, no window gets the focus by itself.
        search = "search", "--sync", "--onlyvisible", "--name", window
        self._run("xdotool", *search, "windowfocus", "--sync")
        self._run("xdotool", "key", *keys)


@contextmanager
def open_desktop():
    """Start Xvfb and D-Bus, and yield the environment for programs on this desktop."""
    with ExitStack() as stack:
        # The folders of pytest can be too long for the path of a socket.
        folder = stack.enter_context(TemporaryDirectory())
        # Other variables could lead to the desktop or the settings of the user.
        environment = {
            "PATH": os.environ["PATH"],
            "LANG": "C.UTF-8",
            "HOME": folder,
            "XDG_RUNTIME_DIR": folder,
            "GSETTINGS_BACKEND": "memory",
            "DISPLAY": stack.enter_context(virtual_display("1280x800")),
        }
        command = "dbus-daemon", "--session", "--print-address", f"--address=unix:path={folder}/bus"
        bus = stack.enter_context(running(*command, env=environment, stdout=subprocess.PIPE))
        environment["DBUS_SESSION_BUS_ADDRESS"] = bus.stdout.readline().strip()
        # D-Bus now starts the services of at-spi2-core. They end together with D-Bus.
        wait_for(lambda: _run(_ENABLE_SCREEN_READER.split(), environment))
        yield environment


@contextmanager
def recording_events(environment, events):
    """Yield a file that receives the events of all programs on a desktop."""
    path = Path(environment["HOME"], "events.jsonl")

    def check_start():
        assert path.stat().st_size

    with (
        path.open("wb") as file,
        running(*_WALKER, "listen", *events, env=environment, stdout=file),
    ):
        wait_for(check_start)
        yield path


@contextmanager
def open_raftviz(*arguments, events=("object:",)):
    """Start raftviz on a new desktop, and yield a screen reader that registers for these events."""
    program = os.environ.get(PROGRAM_VARIABLE)
    command = [program] if program else [sys.executable, "-X", "faulthandler", "-m", "raftviz"]
    clone = Path(raftviz.__file__).parent.parent
    with (
        open_desktop() as environment,
        recording_events(environment, events) as event_file,
        running(*command, *arguments, env=environment, cwd=clone) as process,
    ):
        try:
            yield ScreenReader(environment, process, event_file)
        finally:
            process.kill()
