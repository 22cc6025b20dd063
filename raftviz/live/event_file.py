"""The files in which the servers record their inputs.

``raftviz.live.replay`` reads these files. The first event of a process is the state that the server has
read from its disk. The server writes an input to the file before any of its effects are visible to
other processes. So even if the server is killed, the file contains everything that others know.

The events of a process are in several files, its *segments*. A reader can delete each segment that it has
read. If no program reads the files, the writer deletes the oldest ones, so that they never need more
than a certain space.
"""

import contextlib
import os
import re
import struct
import time
from collections import deque
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, BinaryIO
from zlib import crc32

import attrs
import msgspec

from raftviz.raft.addresses import name
from raftviz.raft.log import Entry, Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Persistent, Server, Snapshot
from raftviz.raft.state_machine import Replica
from raftviz.system.platforms.files import BINARY

STARTED, RECEIVED, COMMANDS, TIMEOUT, WROTE, BATCH, ACTED, LOST, CLOSED, KILLED, CHECKED, LATE = (
    range(12)
)
"""The kinds of recorded events."""

MAX_SEGMENT = 16 << 20
"""If a segment is larger than this number of bytes, the writer begins the next one."""

MAX_SIZE = 256 << 20
"""The segments of a server need at most about this number of bytes, because the writer deletes old ones."""

_HEADER = struct.Struct(">II")
"""Before each group of events, the file contains the length and the checksum of the group."""

_NAME = re.compile(r"(\d+)-(\d+)-(\d+)\.events")
"""The name of a file: the number of the process, the number of the server, and the number of the segment."""

_READ_SIZE = 1 << 20
_encode = msgspec.msgpack.Encoder().encode
_decode = msgspec.msgpack.Decoder(list[list[Any]]).decode


class EventError(Exception):
    """Recorded events are damaged, are missing, or contradict each other. The message says which ones."""


def now_us() -> int:
    """Return the time in microseconds. All processes of a computer use the same clock."""
    # Before Python 3.13, ``time.monotonic`` advances only every 16 ms on Windows.
    return time.perf_counter_ns() // 1000


def delete_events(folder: Path) -> None:
    """Delete the events of an earlier cluster from a folder."""
    if folder.is_dir():
        for file in _files(folder):
            (folder / file).unlink(missing_ok=True)


def has_events(folder: Path, server: int) -> bool:
    """Return whether a server has recorded events in this folder."""
    return any(
        _server_of(file) == server and (folder / file).stat().st_size for file in _files(folder)
    )


def _files(folder: Path) -> list[str]:
    """Return the names of all files with events, oldest first."""
    return sorted(file for file in os.listdir(folder) if _NAME.fullmatch(file))  # noqa: PTH208 - faster


class EventWriter:
    """Writes the events of one process. ``add`` collects them, and ``flush`` writes them.

    ``path`` is the beginning of the names of its files, such as ``recording/000005-2`` for the process
    number 5, which is server 2. Processes that start later have higher numbers. If ``path`` is None,
    the events are not recorded.
    """

    def __init__(self, path: Path | None, max_size: int = MAX_SIZE) -> None:
        self._path = path
        self._max_size = max_size
        self._max_segment = min(MAX_SEGMENT, max_size // 4)
        self._segment = 0
        self._size = 0
        self._file = -1
        self._events: list[tuple[Any, ...]] = []
        self.add: Callable[[tuple[Any, ...]], None]
        """Record an event: its kind, its time and its values."""
        self.add = self._events.append if path is not None else _ignore
        if path is not None:
            path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            self._open(path)

    def _open(self, path: Path) -> None:
        """Begin the next segment. If the segments of this server need too much space, delete the oldest ones."""
        folder, size = path.parent, 0
        for file in reversed(_files(folder)):
            if _server_of(file) == _server_of(path.name):
                # A reader can delete the file at the same time.
                with contextlib.suppress(OSError):
                    size += (folder / file).stat().st_size
                    if size > self._max_size - self._max_segment:
                        (folder / file).unlink()
        flags = os.O_WRONLY | os.O_CREAT | os.O_TRUNC | BINARY
        segment = path.with_name(f"{path.name}-{self._segment:06d}.events")
        self._file = os.open(segment, flags, 0o600)
        self._size = 0

    def flush(self) -> None:
        """Write the collected events to the file. Raises OSError if the disk is full."""
        if self._events:
            body = _encode(self._events)
            self._events.clear()
            data = _HEADER.pack(len(body), crc32(body)) + body
            self._size += len(data)
            while data:
                data = data[os.write(self._file, data) :]
            if self._size > self._max_segment and self._path is not None:
                os.close(self._file)
                self._segment += 1
                self._open(self._path)

    def close(self) -> None:
        """Write the collected events, and close the file."""
        if self._file >= 0:
            self.flush()
            os.close(self._file)
            self._file = -1


def _ignore(_: tuple[Any, ...]) -> None:
    """Record nothing."""


def _server_of(file: str) -> int:
    return int(file.split("-")[1])


@attrs.frozen
class DiskState:
    """The state that a server has read from its disk. The fields are those of ``Persistent``."""

    current_term: int
    voted_for: int
    entries: tuple[Entry, ...]
    snapshot_index: int = 0
    snapshot_term: int = 0
    replica: str = ""
    configuration: Configuration | None = None

    @classmethod
    def of(cls, state: Persistent) -> "DiskState":
        """Return the data of ``state``."""
        found = cls(state.current_term, state.voted_for, tuple(state.log))
        if (snapshot := state.snapshot) is None:
            return found
        return attrs.evolve(
            found,
            snapshot_index=snapshot.last_included_index,
            snapshot_term=snapshot.last_included_term,
            replica=snapshot.replica.to_text(),
            configuration=snapshot.configuration,
        )

    def state(self, blank: Replica) -> Persistent:
        """Return the state. ``blank`` is the state machine before the first command."""
        if not self.snapshot_index:
            return Persistent(self.current_term, self.voted_for, Log(self.entries))
        index, term, members = self.snapshot_index, self.snapshot_term, self.configuration
        snapshot = Snapshot(index, term, blank.from_text(self.replica), members)
        log = Log(self.entries, index, term, members)
        return Persistent(self.current_term, self.voted_for, log, snapshot)


def fingerprint(server: Server) -> dict[str, int]:
    """Return numbers that describe the complete state of a server, except its role.

    If the history of a cluster is correct, its last state has the same numbers as the process.
    """
    log = server.log
    entries: list[object] = []
    for entry in log:
        if entry.configuration is None:
            entries.append(entry)
        else:
            summary = _summarized(entry.configuration)
            entries.append(msgspec.structs.asdict(entry) | {"configuration": summary})
    return {
        "current_term": server.current_term,
        "voted_for": server.voted_for,
        "commit_index": server.commit_index,
        "last_applied": server.last_applied,
        "snapshot_index": log.snapshot_index,
        "last_index": log.last_index,
        "log": crc32(_encode((log.snapshot_term, entries, _summarized(log.configuration)))),
        "state machine": crc32(server.replica.to_text().encode()),
    }


def _summarized(members: Configuration | None) -> object:
    """Return the members for a checksum. Stored checksums lack the fields of permanent learners if it has none."""
    if members is None or members.permanent:
        return members
    fields = msgspec.to_builtins(members)
    return {name: it for name, it in fields.items() if name not in ("permanent", "promoted")}


class EventFileReader:
    """Reads the events of all processes while they write them.

    ``servers[s]`` are the events of server s. The key 0 stands for the program that started the
    servers. If ``deletes`` is true, the reader deletes each file that it has read completely.
    """

    def __init__(self, folder: Path, *, deletes: bool = False) -> None:
        self._folder = folder
        self._deletes = deletes
        self._known: set[str] = set()
        self.servers: dict[int, ServerEvents] = {}

    def poll(self) -> None:
        """Look for events that the processes have written since the last call.

        Raises EventError if the files are not readable.
        """
        try:
            files = _files(self._folder)
        except OSError as error:
            raise EventError(f"can't read {self._folder}: {error.strerror}") from None
        for file in files:
            if file not in self._known:
                server = _server_of(file)
                if server not in self.servers:
                    self.servers[server] = ServerEvents(self._folder, deletes=self._deletes)
                self.servers[server].files.append(file)
        self._known.update(files)
        self._known.intersection_update(files)
        for events in self.servers.values():
            events.may_have_more = True

    def close(self) -> None:
        """Close all files."""
        for events in self.servers.values():
            events.close()


class ServerEvents:
    """The recorded events of one server, from all its processes.

    To save memory, only the next events are in memory, and the others are read later.
    """

    def __init__(self, folder: Path, *, deletes: bool) -> None:
        self.files: deque[str] = deque()
        """The names of the files that are not read completely. The first one is open."""
        self.may_have_more = True
        """Whether the files can contain events that are not in memory."""
        self._folder = folder
        self._deletes = deletes
        self._file: BinaryIO | None = None
        self._next_segment = 0
        self._process = 0
        self._unread = bytearray()
        self._events: deque[list[Any]] = deque()

    def first(self) -> list[Any] | None:
        """Return the next event, or None if no further event is known."""
        while not self._events:
            if not self.may_have_more:
                return None
            self.may_have_more = self._read()
        return self._events[0]

    def pop(self) -> list[Any]:
        """Remove the next event, and return it. Call ``first`` before."""
        return self._events.popleft()

    def _read(self) -> bool:
        """Read the next data from the files. Return False if they contain no more data."""
        if not self.files:
            return False
        path = self._folder / self.files[0]
        try:
            if self._file is None:
                self._open(path)
            assert self._file is not None
            data = self._file.read(_READ_SIZE)
        except OSError as error:
            raise EventError(f"can't read {path}: {error.strerror}") from None
        if data:
            self._unread += data
            self._events.extend(self._complete_events(path))
            return True
        # The server began the next file after it had written everything to this one.
        if len(self.files) == 1:
            return False
        self._end_file(path)
        return True

    def _open(self, path: Path) -> None:
        process, server, segment = map(int, path.stem.split("-"))
        expected = self._next_segment if process == self._process else 0
        if segment != expected:
            raise EventError(
                f"some of {name(server) if server else 'the cluster'}'s events were deleted before they could be read"
            )
        self._process, self._next_segment = process, segment + 1
        self._file = path.open("rb", buffering=0)

    def _complete_events(self, path: Path) -> Iterator[list[Any]]:
        """Yield the events in the data that was read. An incomplete group at the end follows later."""
        unread, start = self._unread, 0
        while len(unread) >= start + _HEADER.size:
            length, checksum = _HEADER.unpack_from(unread, start)
            end = start + _HEADER.size + length
            if len(unread) < end:
                break
            body = bytes(unread[start + _HEADER.size : end])
            if not body or crc32(body) != checksum:
                raise EventError(f"{path} is damaged")
            events = _decode(body)
            if events[0][0] == STARTED:
                events[0].append(self._process)
            yield from events
            start = end
        del unread[:start]

    def _end_file(self, path: Path) -> None:
        self.close()
        del self.files[0]
        if self._deletes:
            with contextlib.suppress(OSError):
                path.unlink()
        if self._unread and int(self.files[0].split("-")[0]) == self._process:
            raise EventError(f"{path} is damaged")
        # The process was killed while it wrote the last events. Their effects are not visible.
        self._unread.clear()

    def close(self) -> None:
        """Close the current file."""
        if self._file is not None:
            self._file.close()
            self._file = None
