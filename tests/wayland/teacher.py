"""A teacher who uses raftviz on a Wayland desktop, and looks at its outputs."""

import json
import os
import select
import subprocess
import sys
from contextlib import contextmanager, suppress
from pathlib import Path

import numpy as np
import pytest
from PIL import Image

import raftviz
from tests.desktop_programs import LIMIT_S, running, wait_for
from tests.wayland.desktop import open_desktop

_DIFFERENT_PIXELS = 1000
"""The pointer and a clock cover fewer pixels than this."""


class Teacher:
    def __init__(self, desktop, process, folder):
        self.desktop, self._process, self._folder = desktop, process, folder

    def _state(self):
        with suppress(BrokenPipeError):
            os.write(self._process.stdin.fileno(), b"\n")
        if not select.select([self._process.stdout], [], [], LIMIT_S)[0]:
            pytest.fail("raftviz does not respond.")
        if not (line := self._process.stdout.readline()):
            pytest.fail(f"raftviz has ended with the status {self._process.wait()}.")
        return json.loads(line)

    def expect(self, pictures=None, **facts):
        """Wait until the facts are true and raftviz has the keyboard. Return all facts.

        ``pictures`` says for each output whether it shows "slide", "notes" or "black".
        """
        facts["has_keyboard"] = True

        def check():
            state = self._state()
            assert {name: state[name] for name in facts} == facts
            for output, picture in (pictures or {}).items():
                self._compare(output, picture)
            return state

        return wait_for(check)

    def _compare(self, output, picture):
        screenshot, path = self.desktop.screenshot(output), self._folder / f"{output}.bmp"
        screenshot.save(path)
        painted = Image.new("RGB", screenshot.size)
        if picture != "black":
            with Image.open(self._folder / f"{picture}.bmp") as image:
                painted = image.convert("RGB")
            assert painted.getbbox(), f"The picture “{picture}” is black."
        assert screenshot.size == painted.size, f"“{picture}” does not fill {path}."
        different = (np.asarray(screenshot) != np.asarray(painted)).any(axis=2).sum()
        assert different < _DIFFERENT_PIXELS, f"{path} does not show “{picture}”."


@contextmanager
def open_raftviz(file, folder):
    """Start a desktop, and open a file in raftviz. The folder gets the settings and the screenshots."""
    with open_desktop() as desktop:
        environment = desktop.environment | {
            "PYTHONPATH": str(Path(raftviz.__file__).parent.parent),
            "XDG_CONFIG_HOME": str(folder),
            "XDG_DATA_HOME": str(folder),
        }
        command = sys.executable, Path(__file__).with_name("observed_app.py"), file
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        with running(*command, env=environment, cwd=folder, **pipes) as process:
            yield Teacher(desktop, process, folder)
