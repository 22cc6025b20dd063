"""Starts the programs of a desktop for a test, and waits for them."""

import subprocess
import time
from contextlib import contextmanager

LIMIT_S = 120
"""This limit only ends a test that hangs."""


def wait_for(check):
    """Call a function until its assertions hold, and return its result."""
    deadline = time.monotonic() + LIMIT_S
    while True:
        try:
            return check()
        except AssertionError:
            if time.monotonic() > deadline:
                raise
        time.sleep(0.1)


@contextmanager
def running(*command, **options):
    """Run a program until the end of the block."""
    with subprocess.Popen(command, text=True, **options) as process:
        try:
            yield process
        finally:
            process.terminate()
            try:
                process.wait(LIMIT_S)
            finally:
                process.kill()


@contextmanager
def virtual_display(size):
    """Run Xvfb with a screen of a size such as "800x600", and yield the value for DISPLAY."""
    command = f"Xvfb -displayfd 1 -screen 0 {size}x24 -nolisten tcp -noreset -r"
    with running(*command.split(), stdout=subprocess.PIPE) as xvfb:
        yield f":{int(xvfb.stdout.readline())}"
