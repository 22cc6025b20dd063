"""Limit and end the processes that run code or read files from other people.

A process sets its own limits. But macOS can refuse a limit on memory, Wine ignores it, and Windows has no
timer for processor time. So the parent process also measures the process with a ``Watchdog``.
"""

import faulthandler
import os
import signal
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from raftviz.system.platforms import IS_MACOS, IS_WINDOWS

if TYPE_CHECKING:
    from multiprocessing.connection import Connection

if IS_WINDOWS:
    from raftviz.system.platforms import windows_processes

# Some modules do not exist on all systems, and others are slow to import.
# ruff: noqa: PLC0415

MAX_WORKERS = 61 if IS_WINDOWS else sys.maxsize
"""The maximum number of processes in a ``ProcessPoolExecutor``."""

_LOOK_S = 0.05


def limit_memory(maximum: int) -> None:
    """Let this process fail if it needs more than this number of bytes, unless the system refuses this."""
    with suppress(ValueError, OSError):
        if IS_WINDOWS:
            windows_processes.add_to_job(os.getpid(), maximum)
        else:
            import resource

            resource.setrlimit(resource.RLIMIT_AS, (maximum, maximum))


def limit_processor_time(seconds: float) -> None:
    """End this process after this much more processor time. On Windows, only a ``Watchdog`` can do this."""
    if not IS_WINDOWS:
        signal.setitimer(signal.ITIMER_PROF, seconds)


def disable_crash_reports() -> None:
    """If this process crashes, let it end without a core file, and without a dialog of Windows."""
    if IS_WINDOWS:
        windows_processes.disable_error_dialogs()
    else:
        import resource

        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


def end_with_this_process(pid: int) -> None:
    """Let Windows end a child process when this process ends. On other systems, the child must notice this."""
    if IS_WINDOWS:
        with suppress(OSError):  # the child has already ended
            windows_processes.add_to_job(pid)


def start_resource_tracker() -> None:
    """Start the process with which ``multiprocessing`` cleans up its locks. Windows needs none."""
    if not IS_WINDOWS:
        from multiprocessing import resource_tracker

        resource_tracker.ensure_running()


def set_paused(pid: int, *, is_paused: bool) -> None:
    """Pause or resume all threads of a process. Raises OSError."""
    import psutil

    try:
        process = psutil.Process(pid)
        (process.suspend if is_paused else process.resume)()
    except psutil.Error as error:
        raise OSError(str(error)) from error


def memory_of(pid: int) -> int:
    """Return the memory that a process uses, in bytes. Return 0 if the process has ended."""
    import psutil

    with suppress(psutil.Error, OSError):
        if IS_MACOS:
            return _footprint_on_macos(pid)
        memory = psutil.Process(pid).memory_info()
        return memory.vms if IS_WINDOWS else memory.rss  # On Windows, ``vms`` is private memory.
    return 0


def _footprint_on_macos(pid: int) -> int:
    """Return the memory including its compressed part, which psutil omits. macOS compresses large processes."""
    import ctypes

    usage = (ctypes.c_uint64 * 12)()  # ``rusage_info_v0`` has a UUID and ten numbers
    failed = ctypes.CDLL("/usr/lib/libSystem.B.dylib").proc_pid_rusage(pid, 0, usage)
    return 0 if failed else int(usage[9])  # ``ri_phys_footprint``


def _processor_time_of(pid: int, thread_id: int) -> float:
    """Return the processor time of a thread in seconds, or 0 where ``limit_processor_time`` works.

    Wine cannot measure another process as a whole.
    """
    if IS_WINDOWS and thread_id:
        import psutil

        with suppress(psutil.Error, OSError):
            threads = psutil.Process(pid).threads()
            return sum(
                thread.user_time + thread.system_time
                for thread in threads
                if thread.id == thread_id
            )
    return 0.0


class Watchdog:
    """A thread that ends a child process if it exceeds its limits. Call ``stop`` before closing the child.

    ``child`` has the methods ``terminate`` and ``kill``. ``pid`` is the process that does the work, which
    can be a child of ``child``. ``memory`` is in bytes. From now on, the thread with the native ID
    ``thread_id`` can use ``processor_s`` seconds of processor time.
    """

    def __init__(
        self,
        child: Any,
        pid: int,
        memory: int,
        thread_id: int = 0,
        processor_s: float = float("inf"),
    ) -> None:
        self.exceeded_memory = False
        """Whether the process was ended because of its memory."""
        until_s = _processor_time_of(pid, thread_id) + processor_s
        self._is_stopped = threading.Event()

        def watch() -> None:
            # The first signal lets the process report its current line, but the process can ignore it.
            end: Callable[[], object] = child.terminate
            while not self._is_stopped.wait(_LOOK_S):
                self.exceeded_memory |= memory_of(pid) > memory
                if self.exceeded_memory or _processor_time_of(pid, thread_id) > until_s:
                    end()
                    end = child.kill

        self._thread = threading.Thread(target=watch, daemon=True)
        self._thread.start()

    def stop(self) -> None:
        """Stop measuring the process."""
        self._is_stopped.set()
        self._thread.join()


def crash_pipe() -> "tuple[Connection, Connection]":
    """Return a pipe's ends for ``read_crash_pipe`` and for ``report_crashes``.

    ``multiprocessing`` can pass them to a new process. On Windows, ``faulthandler`` cannot write to the
    usual pipes of ``multiprocessing``, because they are asynchronous.
    """
    from multiprocessing import connection

    if not IS_WINDOWS:
        return connection.Pipe(duplex=False)
    end = connection.PipeConnection  # type: ignore[attr-defined]
    reader, writer = windows_processes.create_pipe()
    return end(reader, writable=False), end(writer, readable=False)


def report_crashes(writer: "Connection") -> int:
    """If this process crashes or is terminated, write its current lines to a ``crash_pipe``.

    Return the file descriptor of the pipe. Windows terminates a process without this report.
    """
    pipe = writer.fileno()
    if IS_WINDOWS:
        import msvcrt

        pipe = msvcrt.open_osfhandle(pipe, os.O_WRONLY)  # type: ignore[attr-defined]
    else:
        faulthandler.register(signal.SIGTERM, pipe, chain=True)
    faulthandler.enable(pipe)
    return pipe


def read_crash_pipe(reader: "Connection") -> str:
    """Return the text that is in a ``crash_pipe``, without waiting for more."""
    text = b""
    with suppress(OSError):  # On Windows, an empty pipe without a writer is broken.
        if IS_WINDOWS:
            text = windows_processes.read_waiting(reader.fileno())
        else:
            while reader.poll() and (part := os.read(reader.fileno(), 1 << 16)):
                text += part
    return text.decode(errors="replace")
