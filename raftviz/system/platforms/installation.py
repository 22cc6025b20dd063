"""What differs between systems when raftviz installs its dependencies and starts again."""

import os
import signal
import subprocess
import sys
from collections.abc import Sequence
from typing import BinaryIO

from raftviz.system.platforms import IS_MACOS, IS_WINDOWS

VENV_PYTHON = "Scripts/python.exe" if IS_WINDOWS else "bin/python"
"""The path of the interpreter in a virtual environment."""

_DARWIN_OF_MACOS_13 = 22


def is_root() -> bool:
    """Return whether this process may install system packages."""
    return hasattr(os, "geteuid") and os.geteuid() == 0


def usable_cpus() -> int:
    """Return the number of processor cores that this process may use."""
    if hasattr(os, "sched_getaffinity"):
        return len(os.sched_getaffinity(0))
    return os.cpu_count() or 1  # noqa: TID251


def is_too_old_for_qt() -> bool:
    """Return whether this is a macOS before version 13, for which PySide6 has no package."""
    import platform  # noqa: PLC0415 - needed only after a failure

    # Ask for the version of the kernel, because macOS tells older programs that it is version 10.16.
    return IS_MACOS and int(platform.release().partition(".")[0]) < _DARWIN_OF_MACOS_13


def inherited(file: BinaryIO) -> tuple[int, ...]:
    """Return the ``pass_fds`` with which a child process keeps a file open. Windows cannot do this."""
    return () if IS_WINDOWS else (file.fileno(),)


def become(command: Sequence[str]) -> int:
    """Replace this process with a command. On Windows, run the command and return its exit code."""
    sys.stdout.flush()
    sys.stderr.flush()
    if not IS_WINDOWS:
        os.execv(command[0], list(command))
    # Both processes receive Ctrl+C and Ctrl+Break. Only the child decides how to end.
    for number in (signal.SIGINT, getattr(signal, "SIGBREAK", signal.SIGINT)):
        signal.signal(number, lambda *_: None)
    code = subprocess.run(command, check=False).returncode
    # The codes of crashes have 32 bits, but ``sys.exit`` needs a signed number.
    return code - (1 << 32) if code >= 1 << 31 else code
