"""The calls of the Windows API for processes that psutil lacks. They raise OSError if Windows refuses them.

A Job Object is a group of processes with common limits. It also knows the processes whose parent has ended,
and ends its processes if raftviz is killed.
"""

import ctypes
from ctypes import byref, c_size_t, c_uint32, c_uint64, c_void_p, sizeof
from functools import cache
from typing import Any

_LIMIT_JOB_MEMORY = 0x200
_LIMIT_KILL_ON_JOB_CLOSE = 0x2000
_BASIC_ACCOUNTING_INFORMATION = 1
_EXTENDED_LIMIT_INFORMATION = 9
_TERMINATE_AND_SET_QUOTA = 0x101
_NO_ERROR_DIALOGS = 0x3
_TICKS_PER_S = 10_000_000
_PIPE_SIZE = 1 << 16


class _JobLimits(ctypes.Structure):
    """JOBOBJECT_EXTENDED_LIMIT_INFORMATION."""

    _fields_ = (
        ("user_times", c_uint64 * 2),
        ("flags", c_uint32),
        ("working_set", c_size_t * 2),
        ("active_processes", c_uint32),
        ("affinity", c_size_t),
        ("priorities", c_uint32 * 2),
        ("io_counters", c_uint64 * 6),
        ("process_memory", c_size_t),
        ("job_memory", c_size_t),
        ("peaks", c_size_t * 2),
    )


@cache
def _kernel32() -> Any:
    library = ctypes.WinDLL("kernel32", use_last_error=True)  # type: ignore[attr-defined]
    library.CreateJobObjectW.restype = library.OpenProcess.restype = c_void_p
    return library


def _call(name: str, *arguments: object) -> int:
    """Call a function that returns 0 if it fails."""
    if not (result := getattr(_kernel32(), name)(*arguments)):
        raise ctypes.WinError(ctypes.get_last_error())  # type: ignore[attr-defined]
    return int(result)


def create_job(memory: int = 0) -> int:
    """Return a Job Object whose processes end with this process. If ``memory`` is 0, it has no limit."""
    job = c_void_p(_call("CreateJobObjectW", None, None))
    flags = _LIMIT_KILL_ON_JOB_CLOSE | (_LIMIT_JOB_MEMORY if memory else 0)
    limits = _JobLimits(flags=flags, job_memory=memory)
    _call(
        "SetInformationJobObject", job, _EXTENDED_LIMIT_INFORMATION, byref(limits), sizeof(limits)
    )
    return job.value or 0


_shared_job = cache(create_job)


def assign_to_job(job: int, pid: int) -> None:
    """Put a process, and the processes that it will start, into a Job Object."""
    process = c_void_p(_call("OpenProcess", _TERMINATE_AND_SET_QUOTA, 0, pid))
    try:
        _call("AssignProcessToJobObject", c_void_p(job), process)
    finally:
        _call("CloseHandle", process)


def add_to_job(pid: int, memory: int = 0) -> None:
    """Let a process end with this process, and optionally limit its memory to a number of bytes."""
    assign_to_job(_shared_job(memory), pid)


def end_job(job: int) -> None:
    """Kill the processes of a Job Object, and close it."""
    try:
        _call("TerminateJobObject", c_void_p(job), 1)
    finally:
        _call("CloseHandle", c_void_p(job))


def processor_time_of_job(job: int) -> float:
    """Return the processor time of all processes of a Job Object in seconds. Wine returns 0."""
    times = (c_uint64 * 6)()  # JOBOBJECT_BASIC_ACCOUNTING_INFORMATION begins with the two times
    _query_job(job, _BASIC_ACCOUNTING_INFORMATION, times)
    return int(times[0] + times[1]) / _TICKS_PER_S


def peak_memory_of_job(job: int) -> int:
    """Return the most memory that the processes of a Job Object have used, in bytes. Wine returns 0."""
    limits = _JobLimits()
    _query_job(job, _EXTENDED_LIMIT_INFORMATION, limits)
    return int(limits.peaks[1])


def _query_job(job: int, kind: int, result: Any) -> None:
    _call("QueryInformationJobObject", c_void_p(job), kind, byref(result), sizeof(result), None)


def disable_error_dialogs() -> None:
    """If this process crashes, let it end without a dialog."""
    _kernel32().SetErrorMode(_NO_ERROR_DIALOGS)


def create_pipe() -> tuple[int, int]:
    """Return the handles for reading and for writing of a new pipe that transmits plain bytes."""
    reader, writer = c_void_p(), c_void_p()
    _call("CreatePipe", byref(reader), byref(writer), None, _PIPE_SIZE)
    return reader.value or 0, writer.value or 0


def read_waiting(pipe: int) -> bytes:
    """Return the bytes that are in a pipe, without waiting for more."""
    size = c_uint32()
    _call("PeekNamedPipe", c_void_p(pipe), None, 0, None, byref(size), None)
    buffer = ctypes.create_string_buffer(size.value)
    if size.value:
        _call("ReadFile", c_void_p(pipe), buffer, size.value, byref(size), None)
    return buffer.raw[: size.value]
