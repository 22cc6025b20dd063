"""Lock, synchronize and replace files, and name them for SQLite."""

import contextlib
import errno
import os
import stat
import sys
import time
from pathlib import Path, PurePath
from typing import BinaryIO

from raftviz.system.platforms import IS_WINDOWS

if sys.platform == "win32":
    import msvcrt
else:
    import fcntl

BINARY: int = getattr(os, "O_BINARY", 0)
"""The flag for ``os.open`` that prevents Windows from converting the ends of lines."""

_ACCESS_LIST = "system.posix_acl_access"
"""The attribute in which Linux stores the permissions of further users and groups."""

_REPLACE_S = 1.0
"""How long ``replace`` waits for other programs that have opened a file."""


def lock(file: BinaryIO) -> None:
    """Lock a file until it is closed.

    Raises BlockingIOError if another process has locked it, and OSError for other problems.
    """
    if sys.platform == "win32":
        try:
            msvcrt.locking(file.fileno(), msvcrt.LK_NBLCK, 1)
        except PermissionError:
            raise BlockingIOError(errno.EAGAIN, "another process has locked the file") from None
    else:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)


def replace(source: Path, target: Path) -> None:
    """Rename a file or folder to ``target``, and replace an existing file in the same step. Raises OSError.

    Windows refuses this while a program has opened one of the files, or a file in the folder. Virus scanners and
    other processes of raftviz do this for a moment, so try again for some time.
    """
    end_s = time.monotonic() + _REPLACE_S
    while True:
        try:
            source.replace(target)
        except PermissionError as error:
            if time.monotonic() < end_s:
                time.sleep(0.01)
                continue
            if IS_WINDOWS:
                error.strerror = (
                    "it's open in another program, or you don't have permission to change it"
                )
            raise
        return


def copy_access(old: Path, file: int) -> None:
    """Give an open file the permissions of the file ``old``, if that file exists. Raises OSError.

    Where the system allows it, also copy the group, the owner and the access control list. On Windows,
    the open file keeps the permissions that it has inherited from its folder.
    """
    if sys.platform != "win32":
        try:
            status = old.stat()
        except FileNotFoundError:
            return
        # Each member of a group can choose this group, but only an administrator can choose the owner.
        with contextlib.suppress(OSError):
            os.fchown(file, -1, status.st_gid)
        if sys.platform == "linux":
            # A new file inherits the default list of its folder, which can allow more than the old file did.
            with contextlib.suppress(OSError):
                os.removexattr(file, _ACCESS_LIST)
            with contextlib.suppress(OSError):
                os.setxattr(file, _ACCESS_LIST, os.getxattr(old, _ACCESS_LIST))
        os.fchmod(file, stat.S_IMODE(status.st_mode))
        with contextlib.suppress(OSError):
            os.fchown(file, status.st_uid, -1)


def sync_file(file: int) -> None:
    """Write the data of a file to the disk, so that the data survives a power failure. Raises OSError.

    ``file`` is the descriptor of the open file. On macOS, ``os.fsync`` can leave the data in the cache of the disk.
    """
    if sys.platform == "darwin":
        # Some file systems, such as those of file servers, do not support this.
        with contextlib.suppress(OSError):
            fcntl.fcntl(file, fcntl.F_FULLFSYNC)
            return
    os.fsync(file)


def sync_folder(folder: Path) -> None:
    """Write the folder to the disk, so that the names of new files survive a power failure.

    Windows cannot open a folder, so this function does nothing there.
    """
    with contextlib.suppress(OSError):
        opened = os.open(folder, os.O_RDONLY)
        try:
            sync_file(opened)
        finally:
            os.close(opened)


def sqlite_address(path: PurePath) -> str:
    """Return the URI with which SQLite opens the file at an absolute path.

    For a network folder of Windows, ``as_uri`` makes the file server the host of the URI, and SQLite refuses hosts.
    """
    from urllib.parse import quote  # noqa: PLC0415 - most commands start faster without it

    text = quote(os.fsencode(path.as_posix()), safe="/:")
    return f"file://{text}" if text.startswith("/") else f"file:///{text}"
