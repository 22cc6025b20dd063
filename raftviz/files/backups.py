"""Backups: automatic copies of sessions with unsaved changes.

Each open session has a folder with a copy and a locked file. The operating system releases the lock
when raftviz ends, even after a crash. So a copy without a lock belongs to a session that is not open
in any window. These copies stay until the user saves or discards them. The folder can also contain a
*draft*: the unsaved edits of a story. If no file can store the session, the draft is alone.
"""

import contextlib
import json
import math
import os
import re
import uuid
from collections.abc import Iterator
from io import BufferedWriter
from pathlib import Path

import attrs

from raftviz.system.atomic_write import write_atomically
from raftviz.system.platforms.files import lock
from raftviz.system.plurals import counted

FILE_IS_GONE = "The file {} no longer exists, or raftviz can't read it."

_COPY, _LOCK, _CLOSED, _DRAFT = "session.raft", "lock", "closed", "draft.json"

_ORIGIN = re.compile(r'^# of (?P<path>".*")$', re.MULTILINE)
"""Finds the comment in a backup that contains the path of the session's own file."""

_TITLE = re.compile(r'^title "(?P<title>.*)"$', re.MULTILINE)

_SERVERS = re.compile(r"^cluster (?P<servers>\d{1,3})\b", re.MULTILINE)

_UNITS = (("day", 86_400), ("hour", 3_600), ("minute", 60), ("second", 1))
"""The units of ``_duration_text``, with their length in seconds."""


class SessionBackup:
    """The backup of one open session, in a folder of its own. ``parent`` contains all these folders.

    The folder is locked until the backup is closed or deleted, or until raftviz ends.
    """

    def __init__(self, parent: Path) -> None:
        self._parent = parent
        self._folder = parent
        self._lock: BufferedWriter | None = None

    def lock_folder(self, folder: Path) -> None:
        """Use the backup in this folder. Raises OSError if another window uses it."""
        with contextlib.ExitStack() as stack:
            file = stack.enter_context((folder / _LOCK).open("ab"))
            lock(file)
            # Another process can have deleted the lock file before this process locked it.
            if not os.path.samestat(os.fstat(file.fileno()), (folder / _LOCK).stat()):
                raise BlockingIOError
            stack.pop_all()  # keep the file open
        self._folder, self._lock = folder, file

    def _create_folder(self) -> None:
        for _ in range(3):  # try again if another window deletes the new folder before it is locked
            folder = self._parent / uuid.uuid4().hex
            folder.mkdir(parents=True)
            with contextlib.suppress(BlockingIOError, FileNotFoundError):
                self.lock_folder(folder)
                return
        raise OSError(f"can't create a backup folder in {self._parent}")

    def keep(self, text: str, origin: Path | None, draft: str = "") -> None:
        """Write a new backup, which replaces the previous one.

        ``origin`` is the file of the session, or None. An empty text gets no file. Raises OSError.
        """
        if self._lock is None:
            self._create_folder()
        first, _, rest = text.partition("\n")
        note = f"# of {json.dumps(str(origin))}\n" if origin else ""
        for name, contents in ((_COPY, text and f"{first}\n{note}{rest}"), (_DRAFT, draft)):
            if contents:
                write_atomically(self._folder / name, contents.encode())
            else:
                (self._folder / name).unlink(missing_ok=True)

    def release(self) -> None:
        """Release the lock, so that other windows can use the backup."""
        if self._lock is not None:
            self._lock.close()
            self._lock = None

    def close(self) -> "UnsavedSession | None":
        """Keep the backup when the session is closed, and return it."""
        if self._lock is None:
            return None
        with contextlib.suppress(OSError):
            (self._folder / _CLOSED).touch()
        self.release()
        return unsaved_session(self._folder)

    def drop(self) -> None:
        """Delete the backup, because the session has no unsaved changes."""
        if self._lock is None:
            return
        with contextlib.suppress(OSError):
            for path in self._folder.iterdir():
                if path.name != _LOCK:
                    path.unlink()
        # Windows cannot delete an open file, so close the lock file first. If another window locks
        # this folder now, that window deletes the folder, because the folder contains no backup.
        self.release()
        with contextlib.suppress(OSError):
            (self._folder / _LOCK).unlink()
            self._folder.rmdir()


@attrs.frozen
class UnsavedSession:
    """The backup of a session that is not open in any window."""

    folder: Path
    """The folder that contains only this backup."""
    origin: Path | None
    """The file that the session was opened from, or saved to. If there was none, this is None."""
    title: str
    """The session's title, or an empty text."""
    servers: int
    """The number of servers in the cluster."""
    changed_s: float
    """The time at which the backup was written, in seconds since 1970."""
    has_run: bool = True
    """False if the backup contains only a draft."""

    @property
    def draft_path(self) -> Path:
        """The path of the draft, which need not exist."""
        return self.folder / _DRAFT

    @property
    def path(self) -> Path:
        """Return the path of the backup."""
        return self.folder / _COPY

    def age_text(self, now_s: float) -> str:
        """Return sentences that say how old the backup is, compared with the session's file.

        ``now_s`` is the current time, in seconds since 1970.
        """
        if self.origin is None:
            age = _duration_text(now_s - self.changed_s)
            return f"This copy was saved {age} ago. There's no other file for this run."
        name = f"“{self.origin.name}”"
        try:
            newer_s = self.changed_s - self.origin.stat().st_mtime
        except (OSError, ValueError):
            return FILE_IS_GONE.format(name)
        if newer_s < 0:
            age = _duration_text(-newer_s)
            return f"This copy is {age} older than {name}, so it may be missing later changes."
        return f"This copy is {_duration_text(newer_s)} newer than {name}."

    def take(self) -> SessionBackup:
        """Lock the backup, so that only this window uses it.

        If another window has locked the backup, raise OSError.
        """
        own = SessionBackup(self.folder.parent)
        own.lock_folder(self.folder)
        with contextlib.suppress(OSError):
            (self.folder / _CLOSED).unlink()
        return own

    def close(self) -> None:
        """Mark the session as closed, so that raftviz does not offer to recover it."""
        with contextlib.suppress(OSError):
            self.take().close()

    def delete(self) -> None:
        """Delete the backup. If another window has locked the backup, keep it."""
        with contextlib.suppress(OSError):
            self.take().drop()


def unsaved_sessions(folder: Path, *, only_crashed: bool = False) -> Iterator[UnsavedSession]:
    """Yield the backups of sessions that aren't open in any window, newest first.

    There can be thousands, so a backup is only opened when the caller asks for it.
    """
    places = folder.glob("*")
    if only_crashed:
        places = (place for place in places if not os.access(place / _CLOSED, os.F_OK))
    return filter(None, map(unsaved_session, sorted(places, key=_changed_s, reverse=True)))


def unsaved_session(folder: Path) -> UnsavedSession | None:
    """Return the backup in this folder, or None if it's missing, unreadable, or open in a window."""
    own = SessionBackup(folder.parent)
    with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
        stack.callback(own.release)
        own.lock_folder(folder)
        if (folder / _COPY).is_file() or (folder / _DRAFT).is_file():
            return _read_copy(folder)
        own.drop()  # raftviz ended before it wrote a backup to this folder
    return None


def _changed_s(folder: Path) -> float:
    """Return when a backup was written. An empty folder counts as the newest, so it's deleted first."""
    for name in (_COPY, _DRAFT):
        with contextlib.suppress(OSError):
            return (folder / name).stat().st_mtime
    return math.inf


def _read_copy(folder: Path) -> UnsavedSession:
    """Read the first lines of the backup in this folder. Raises OSError."""
    has_run = (folder / _COPY).is_file()
    path = folder / (_COPY if has_run else _DRAFT)
    with path.open(encoding="utf-8", errors="replace") as file:
        head = file.read(10_000)
    origin, title, servers = _ORIGIN.search(head), _TITLE.search(head), _SERVERS.search(head)
    return UnsavedSession(
        folder,
        _path(origin["path"]) if origin else None,
        title["title"].replace('""', '"') if title else "",
        int(servers["servers"]) if servers else 0,
        path.stat().st_mtime,
        has_run,
    )


def _duration_text(seconds: float) -> str:
    """Return a duration in its largest unit, such as “2 hours”."""
    for unit, length in _UNITS:
        if seconds >= length:
            return counted(int(seconds // length), unit)
    return "less than a second"


def _path(text: str) -> Path | None:
    with contextlib.suppress(ValueError):
        return Path(json.loads(text))
    return None
