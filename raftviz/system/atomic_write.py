"""Write a file completely or not at all."""

import contextlib
import errno
import os
import re
import stat
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO

from raftviz.system.platforms.files import BINARY, copy_access, replace, sync_file, sync_folder

_TEMPORARY = re.compile(r"\.raftviz-[0-9a-f]{32}\.tmp")

_STALE_S = 3600
"""If a temporary file is older than this many seconds, it was left over from an interrupted save."""


def write_atomically(path: Path, data: bytes, *, is_private: bool = False) -> None:
    """Write ``data`` to the file ``path`` completely, or leave the file unchanged. Raises OSError."""
    with atomic_file(path, is_private=is_private) as file:
        file.write(data)


@contextlib.contextmanager
def atomic_file(path: Path, *, is_private: bool = False) -> Iterator[BinaryIO]:
    """Yield a file to write. If the block ends without an error, this file replaces ``path``. Raises OSError.

    The data is first written to a temporary file in the same folder. That file then replaces the old
    file in a single step, so the file is intact even after a power failure. Symbolic links and file
    permissions are preserved, and so are the owner and the group where the system allows it.
    If ``is_private`` is true, only the user can read a new file.
    """
    target = Path(os.path.realpath(path))
    check_replaceable(target)
    temporary = temporary_beside(target)
    # Until the temporary file has the permissions of the old file, other users must not open it.
    mode = 0o600 if is_private or target.exists() else 0o666
    try:
        flags = os.O_WRONLY | os.O_CREAT | os.O_EXCL | BINARY
        with os.fdopen(os.open(temporary, flags, mode), "wb") as file:
            yield file
            file.flush()
            copy_access(target, file.fileno())
            sync_file(file.fileno())
        replace(temporary, target)
    except BaseException:
        with contextlib.suppress(OSError):
            temporary.unlink()
        raise
    sync_folder(target.parent)
    _remove_abandoned(target)


def temporary_beside(path: Path) -> Path:
    """Return the path of a new temporary file in the same folder as the file ``path``."""
    return path.with_name(f".raftviz-{uuid.uuid4().hex}.tmp")


def _remove_abandoned(written: Path) -> None:
    """Delete temporary files of interrupted saves from the folder of the file ``written``.

    ``written`` was just saved. Its modification time is used as the current time, because the clock of
    a file server can differ from the clock of this computer.
    """
    with contextlib.suppress(OSError):
        now_s = written.stat().st_mtime
        for path in written.parent.iterdir():
            if _TEMPORARY.fullmatch(path.name):
                _remove_if_stale(path, now_s)


def _remove_if_stale(path: Path, now_s: float) -> None:
    with contextlib.suppress(OSError):
        status = path.lstat()
        if stat.S_ISREG(status.st_mode) and now_s - status.st_mtime > _STALE_S:
            path.unlink()


def check_replaceable(target: Path) -> None:
    """Raise OSError if a file must not be replaced."""
    try:
        status = target.stat()
    except FileNotFoundError:
        return
    if not stat.S_ISREG(status.st_mode):
        raise OSError(errno.EINVAL, "it isn't a regular file")
    # The system lets an administrator write to all files, so also look at the permissions.
    if not (status.st_mode & 0o222 and os.access(target, os.W_OK)):
        raise PermissionError(errno.EACCES, "the file is read-only")
