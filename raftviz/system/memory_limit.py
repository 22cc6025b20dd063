"""Limit the memory of a process that runs code or reads files from other people."""

import contextlib


def limit_memory(maximum: int) -> None:
    """Let this process fail if it needs more than this number of bytes, where the system supports this.

    Windows has no such limit, and macOS can refuse it. Then the process runs without this limit.
    """
    with contextlib.suppress(ImportError, ValueError, OSError):
        import resource  # noqa: PLC0415 - does not exist on Windows

        resource.setrlimit(resource.RLIMIT_AS, (maximum, maximum))
