"""Start a command, and measure and end it together with all processes that it starts.

On Windows, the processes are in a Job Object. Elsewhere, they are in a process group with a small shell,
which kills the group when its input closes. So they end even if raftviz is killed.
"""

import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from raftviz.system.platforms import IS_LINUX, IS_MACOS, IS_WINDOWS
from raftviz.system.platforms.other_programs import without_app_folders
from raftviz.system.platforms.processes import MACOS_LIBRARY, memory_of, processor_time_on_macos
from raftviz.system.platforms.python_command import OWN_CONSOLE

if IS_WINDOWS:
    from raftviz.system.platforms import windows_processes

_GUARD = ("/bin/sh", "-c", "trap '' HUP INT TERM; read line; kill -s KILL 0")
_CREATE_SUSPENDED = 0x4


class ProcessorUse(NamedTuple):
    """How long processes have run, and how long they have waited for a processor. Only Linux knows the latter."""

    running_s: float = 0.0
    waiting_s: float = 0.0
    is_runnable: bool = False
    """Whether a thread runs or waits for a processor at this moment. Only Linux knows this."""


class ProcessTree:
    """A command with three unbuffered pipes, and its descendants. Raises OSError if it cannot start."""

    def __init__(
        self, command: Sequence[str], folder: Path | None, environment: Mapping[str, str] | None
    ) -> None:
        self._job = 0
        self._guard: subprocess.Popen[bytes] | None = None
        self._is_ended = False
        pipe, nothing = subprocess.PIPE, subprocess.DEVNULL
        environment = without_app_folders(os.environ if environment is None else environment)
        options: dict[str, Any] = {"cwd": folder, "env": environment, "bufsize": 0}
        if IS_WINDOWS:
            command = [_program_on_windows(command[0], folder), *command[1:]]
            # The process must be in the job before it can start another one.
            options["creationflags"] = OWN_CONSOLE | _CREATE_SUSPENDED
            self._job = windows_processes.create_job()
        else:
            self._guard = subprocess.Popen(
                _GUARD, stdin=pipe, stdout=nothing, stderr=nothing, process_group=0
            )
            options["process_group"] = self._guard.pid
        try:
            self.root = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, **options)
        except BaseException:
            self._end_group()
            raise
        if IS_WINDOWS:
            with suppress(OSError):  # some sandboxes forbid further jobs
                windows_processes.assign_to_job(self._job, self.root.pid)
            windows_processes.set_paused(self.root.pid, is_paused=False)

    def processor_use(self) -> ProcessorUse:
        """Return the use of the processors so far. Processes and threads that have ended can be missing."""
        if IS_WINDOWS:
            with suppress(OSError):
                if not self._is_ended:
                    return ProcessorUse(windows_processes.processor_time_of_job(self._job))
            return ProcessorUse()
        if IS_MACOS:
            return ProcessorUse(sum(map(processor_time_on_macos, self._pids())))
        running_ns, waiting_ns, is_runnable = 0, 0, False
        for thread in (thread for pid in self._pids() for thread in _threads_of(pid)):
            with suppress(OSError, ValueError):
                is_runnable |= _read(f"{thread}/stat").rpartition(b") ")[2][:1] == b"R"
                running, waiting, _ = map(int, _read(f"{thread}/schedstat").split())
                running_ns, waiting_ns = running_ns + running, waiting_ns + waiting
        return ProcessorUse(running_ns / 1e9, waiting_ns / 1e9, is_runnable)

    def memory(self) -> int:
        """Return the memory that the processes use, in bytes."""
        if IS_WINDOWS and not self._is_ended:
            with suppress(OSError):
                if peak := windows_processes.peak_memory_of_job(self._job):
                    return peak
        return sum(map(memory_of, self._pids()))

    def end(self) -> None:
        """Kill all processes. A second call does nothing."""
        if self._is_ended:
            return
        pids = self._pids()
        self._is_ended = True
        if sys.platform != "win32":
            # Programs such as ``timeout`` leave the process group.
            for pid in pids[1:]:
                with suppress(OSError):
                    os.kill(pid, signal.SIGKILL)
        self._end_group()
        with suppress(OSError):
            self.root.kill()
        self.root.wait()

    def _end_group(self) -> None:
        if sys.platform == "win32":
            with suppress(OSError):
                windows_processes.end_job(self._job)
        elif self._guard is not None:
            with self._guard, suppress(OSError):
                os.killpg(self._guard.pid, signal.SIGKILL)

    def _pids(self) -> list[int]:
        pids = [self.root.pid] if self.root.poll() is None else []
        for pid in pids:
            pids.extend(_children_of(pid))
        return pids


def unread_bytes(pipe: int) -> int:
    """Return how many bytes wait in a pipe, given its end for writing. On Windows, return 0."""
    count = os.fstat(pipe).st_size if IS_MACOS else 0
    if sys.platform == "linux":
        import fcntl  # noqa: PLC0415 - missing on Windows
        import termios  # noqa: PLC0415

        count = int.from_bytes(fcntl.ioctl(pipe, termios.FIONREAD, bytes(4)), sys.byteorder)
    return count


def _program_on_windows(name: str, folder: Path | None) -> str:
    """Windows itself would search the folder of raftviz instead of ``folder``, and find no ``.bat`` file."""
    return shutil.which(str((folder or Path()).absolute() / name)) or shutil.which(name) or name


def _read(path: str) -> bytes:
    with open(path, "rb", buffering=0) as file:  # noqa: PTH123 - a Path would double the time
        return file.read(1 << 16)


def _threads_of(pid: int) -> list[str]:
    with suppress(OSError):
        return [f"/proc/{pid}/task/{name}" for name in os.listdir(f"/proc/{pid}/task")]  # noqa: PTH208
    return []


def _children_of(pid: int) -> list[int]:
    children: list[int] = []
    if IS_LINUX:
        for thread in _threads_of(pid):
            with suppress(OSError):
                children += map(int, _read(f"{thread}/children").split())
    elif IS_MACOS:
        import ctypes  # noqa: PLC0415 - slow to import

        found = (ctypes.c_int * 1024)()
        library = ctypes.CDLL(MACOS_LIBRARY)
        library.proc_listchildpids(pid, found, ctypes.sizeof(found))
        children += filter(None, found)
    return children
