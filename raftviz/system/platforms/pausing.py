"""Pause child processes, and decide which processes Ctrl+C stops."""

import signal
import subprocess
import sys
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from raftviz.system.platforms.processes import end_with_this_process, set_paused
from raftviz.system.platforms.python_command import console_flags

if sys.platform == "win32":
    STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGBREAK)

    def own_group() -> dict[str, Any]:
        """Return the options of ``Popen`` for a child that does not receive the Ctrl+C of the terminal."""
        return {"creationflags": subprocess.CREATE_NEW_PROCESS_GROUP | console_flags()}

    class PauseSwitch:
        """Pauses and resumes a child process that runs Python.

        In a virtual environment, the child is only a launcher, which runs Python in another process. ``find_pid``
        returns the id of this process.
        """

        def __init__(self, process: subprocess.Popen[str], find_pid: Callable[[], int]) -> None:
            self._process = process
            self._find_pid = find_pid
            self._paused_pid = 0

        def pause(self) -> None:
            """Pause the process. Raises OSError."""
            # Windows counts the pauses, so a second one would need a second call of ``resume``.
            if self._paused_pid or self._process.poll() is not None:
                return
            pid = self._find_pid()
            end_with_this_process(pid)  # a paused child cannot notice that its parent was killed
            set_paused(pid, is_paused=True)
            self._paused_pid = pid

        def resume(self) -> None:
            """Let the process continue if it is paused."""
            pid, self._paused_pid = self._paused_pid, 0
            if pid and self._process.poll() is None:
                with suppress(OSError):  # the process has just ended
                    set_paused(pid, is_paused=False)

else:
    STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM)
    """The signals with which a user asks a program to stop."""

    def own_group() -> dict[str, Any]:
        """Return the options of ``Popen`` for a child that does not receive the Ctrl+C of the terminal."""
        return {"process_group": 0, "creationflags": console_flags()}

    class PauseSwitch:
        """Pauses and resumes a child process. Only Windows needs the second argument."""

        def __init__(self, process: subprocess.Popen[str], _: Callable[[], int]) -> None:
            self._process = process

        def pause(self) -> None:
            """Pause the process."""
            self._process.send_signal(signal.SIGSTOP)

        def resume(self) -> None:
            """Let the process continue if it is paused."""
            self._process.send_signal(signal.SIGCONT)
