"""Keep a student's code from changing files outside a folder, starting programs and using the network.

Python reports these operations to an audit hook, which refuses them. This is no sandbox: code that is
written to get around the hook can do so. So the user must still agree before such code runs.
"""

import os
import sys
import tempfile
from pathlib import Path
from typing import Any

_WRITING_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_APPEND | os.O_CREAT | os.O_TRUNC

_REFUSED = (
    "_winapi.Create",
    "ctypes.",
    "os.chdir",
    "os.chflags",
    "os.chmod",
    "os.chown",
    "os.exec",
    "os.fork",
    "os.kill",
    "os.link",
    "os.mkdir",
    "os.posix_spawn",
    "os.remove",
    "os.rename",
    "os.rmdir",
    "os.setxattr",
    "os.spawn",
    "os.startfile",
    "os.symlink",
    "os.system",
    "os.truncate",
    "os.utime",
    "shutil.",
    "socket.",
    "sqlite3.connect",
    "subprocess.",
    "winreg.",
)
"""The beginnings of the names of audit events. No rule of Raft needs these operations."""


def confine_to(folder: str) -> None:
    """Let this process write only in ``folder``, which becomes its current folder. This cannot be undone."""
    inside = Path(folder).resolve()
    os.chdir(inside)
    tempfile.tempdir = str(inside)
    sys.dont_write_bytecode = True

    def check(event: str, arguments: tuple[Any, ...]) -> None:
        if event.startswith(_REFUSED):
            raise PermissionError(f"homework code isn't allowed to use {event}")
        if event == "open" and not isinstance(arguments[0], int) and arguments[2] & _WRITING_FLAGS:
            path = Path(os.fsdecode(arguments[0])).resolve()
            if not path.is_relative_to(inside):
                raise PermissionError(f"homework code isn't allowed to write to {path}")

    sys.addaudithook(check)
