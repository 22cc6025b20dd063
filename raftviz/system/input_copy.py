"""Temporary copies of input that can be read only once, such as a pipe or pasted text."""

import contextlib
import errno
import os
import re
import shutil
import sys
import tempfile
import weakref
from collections.abc import Iterable
from pathlib import Path

MAX_COPY = 2_000_000_000
"""The maximum number of bytes that are copied from a pipe."""

STANDARD_INPUT = "standard input"

_DESCRIPTOR = re.compile(r"/dev/stdin|/dev/fd/\d+|/proc/self/fd/\d+")
"""These names can mean a regular file, but another file in each process."""

_AT_A_TIME = 1 << 20


class SelfDeletingFolder:
    """A folder that is deleted when this object is no longer used, or when raftviz ends."""

    def __init__(self) -> None:
        self.path = Path(tempfile.mkdtemp(prefix="raftviz-"))
        weakref.finalize(self, shutil.rmtree, self.path, ignore_errors=True)


class InputCopy:
    """A temporary file. ``Path(copy)`` is its path, and ``str(copy)`` is the name that the user knows."""

    def __init__(self, name: str, chunks: Iterable[bytes]) -> None:
        """Write the file. Raises OSError."""
        self._name, self._folder = name, SelfDeletingFolder()
        with Path(self).open("wb") as file:
            for chunk in chunks:
                if file.tell() + len(chunk) > MAX_COPY:
                    limit = f"piped input is limited to {MAX_COPY:,} bytes. Save the data to a file first"
                    raise OSError(errno.EFBIG, limit, name)
                file.write(chunk)

    def __fspath__(self) -> str:
        return os.fspath(self._folder.path / "input")

    def __str__(self) -> str:
        return self._name


InputName = str | InputCopy
"""The name of a file or a folder, or the copy of a pipe."""


def is_stream(name: str) -> bool:
    """Return whether a name means the standard input or a pipe."""
    with contextlib.suppress(OSError, ValueError):
        return name == "-" or bool(_DESCRIPTOR.fullmatch(name)) or Path(name).is_fifo()
    return False


def copied_if_stream(name: str) -> InputName:
    """Return a copy of the standard input or of a pipe. Return other names unchanged. Raises OSError."""
    if not is_stream(name):
        return name
    if name == "-":
        if sys.stdin is None:
            raise OSError(errno.EBADF, "standard input is closed", name)
        return InputCopy(STANDARD_INPUT, iter(lambda: sys.stdin.buffer.read(_AT_A_TIME), b""))
    with Path(name).open("rb") as stream:
        shown = STANDARD_INPUT if name == "/dev/stdin" else name
        return InputCopy(shown, iter(lambda: stream.read(_AT_A_TIME), b""))
