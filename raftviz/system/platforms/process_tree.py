"""Start a command, and measure and end it together with all processes that it starts.

On Windows, the processes are in a Job Object. Elsewhere, they are in a process group with a small shell,
which kills the group when its input closes. So they end even if raftviz is killed, which psutil cannot ensure.
"""

import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from raftviz.system.platforms import IS_LINUX, IS_MACOS, IS_WINDOWS
from raftviz.system.platforms.other_programs import without_app_folders
from raftviz.system.platforms.processes import memory_of, set_paused
from raftviz.system.platforms.python_command import OWN_CONSOLE

if TYPE_CHECKING:
    import psutil

if IS_WINDOWS:
    from raftviz.system.platforms import windows_processes

# Some modules do not exist on all systems, and psutil is slow to import.
# ruff: noqa: PLC0415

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
            set_paused(self.root.pid, is_paused=False)

    def processor_use(self) -> ProcessorUse:
        """Return the use of the processors so far. Processes and threads that have ended can be missing."""
        if IS_WINDOWS:
            with suppress(OSError):
                if not self._is_ended:
                    return ProcessorUse(windows_processes.processor_time_of_job(self._job))
            return ProcessorUse()
        if IS_LINUX:
            is_running = self.root.poll() is None
            return _processor_use_on_linux(self.root.pid) if is_running else ProcessorUse()
        return ProcessorUse(sum(map(_processor_time_of, self._processes())))

    def memory(self) -> int:
        """Return the memory that the processes use, in bytes."""
        if IS_WINDOWS and not self._is_ended:
            with suppress(OSError):
                if peak := windows_processes.peak_memory_of_job(self._job):
                    return peak
        return sum(memory_of(process.pid) for process in self._processes())

    def end(self) -> None:
        """Kill all processes. A second call does nothing."""
        if self._is_ended:
            return
        import psutil

        descendants = self._processes()[1:]
        self._is_ended = True
        # Programs such as ``timeout`` leave the process group.
        for process in descendants:
            with suppress(psutil.Error, OSError):
                process.kill()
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

    def _processes(self) -> "list[psutil.Process]":
        """Return the command and then its descendants, or nothing if the command has ended."""
        import psutil

        processes = []
        if self.root.poll() is None:
            with suppress(psutil.Error, OSError):
                processes.append(psutil.Process(self.root.pid))
                processes += processes[0].children(recursive=True)
        return processes


def unread_bytes(pipe: int) -> int:
    """Return how many bytes wait in a pipe, given its end for writing. On Windows, return 0."""
    count = os.fstat(pipe).st_size if IS_MACOS else 0
    if sys.platform == "linux":
        import fcntl
        import termios

        count = int.from_bytes(fcntl.ioctl(pipe, termios.FIONREAD, bytes(4)), sys.byteorder)
    return count


def _program_on_windows(name: str, folder: Path | None) -> str:
    """Windows itself would search the folder of raftviz instead of ``folder``, and find no ``.bat`` file."""
    return shutil.which(str((folder or Path()).absolute() / name)) or shutil.which(name) or name


def _processor_time_of(process: "psutil.Process") -> float:
    import psutil

    with suppress(psutil.Error, OSError):
        times = process.cpu_times()
        return times.user + times.system
    return 0.0


def _processor_use_on_linux(root: int) -> ProcessorUse:
    """Add up all threads of a process and of its descendants.

    psutil knows neither the state of a thread nor its waiting time. And it finds children by reading all
    processes of the computer, which is too slow for the many measurements during a check.
    """
    running_ns, waiting_ns, is_runnable = 0, 0, False
    threads = _threads_of(root)
    for thread in threads:
        with suppress(OSError):
            for child in _read(f"{thread}/children").split():
                threads.extend(_threads_of(int(child)))
        with suppress(OSError, ValueError):
            is_runnable |= _read(f"{thread}/stat").rpartition(b") ")[2][:1] == b"R"
            running, waiting, _ = map(int, _read(f"{thread}/schedstat").split())
            running_ns, waiting_ns = running_ns + running, waiting_ns + waiting
    return ProcessorUse(running_ns / 1e9, waiting_ns / 1e9, is_runnable)


def _read(path: str) -> bytes:
    with open(path, "rb", buffering=0) as file:  # noqa: PTH123 - a Path would double the time
        return file.read(1 << 16)


def _threads_of(pid: int) -> list[str]:
    with suppress(OSError):
        return [f"/proc/{pid}/task/{name}" for name in os.listdir(f"/proc/{pid}/task")]  # noqa: PTH208
    return []
