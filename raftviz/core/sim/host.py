"""The simulated machine of a server: its status, timer and disk."""

from collections.abc import Iterable
from enum import Enum
from typing import Any

import msgspec
from msgspec.structs import replace

from raftviz.core.sim.links.network import NOTHING, Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import Address
from raftviz.raft.log import Log
from raftviz.raft.messages import Message
from raftviz.raft.server import Persistent, Server, server_after_restart
from raftviz.raft.state_machine import Replica


class Status(Enum):
    """The status of a host. A paused host keeps its state, and messages to this host wait."""

    UP = "up"
    CRASHED = "crashed"
    PAUSED = "paused"


# Reading a module variable is faster than reading an enum member.
UP, CRASHED, PAUSED = Status.UP, Status.CRASHED, Status.PAUSED

SHUT_DOWN = "The server was shut down."


class Write(msgspec.Struct, frozen=True, gc=False):
    """A disk write in progress, and the messages that the server sends after this write."""

    persistent: Persistent
    done_us: int
    cause: int
    messages: tuple[tuple[Address, Message], ...] = ()


def begins_with_part(writes: tuple[Write, ...]) -> bool:
    """Return whether the oldest write saves only a part of a change, because one event began two writes."""
    return len(writes) > 1 and writes[0].cause == writes[1].cause >= 0


class PendingApply(msgspec.Struct, frozen=True, gc=False):
    """The entries up to ``index``, which a server committed in the event ``cause`` and applies at ``due_us``."""

    index: int
    due_us: int
    cause: int


class Disk(msgspec.Struct, frozen=True, gc=False):
    """A disk: ``durable`` is the written data, and ``writes`` are the pending writes in order.

    - ``torn``: an incomplete record at the end of the data, after a crash during a write.
    - ``bad_bits``: the positions of damaged bits. The server detects them when it starts again.
    - ``full``: whether the disk has no free space, so that all writes wait.
    - ``fails``: whether the next write will fail. The server then repeats this write.
    - ``backup``: a copy of earlier data, which a user can restore, or None.
    - ``lost_by``: the last action that deleted written data, such as ``wipe``, or "". Raft assumes that
      this never happens.
    """

    durable: Persistent
    writes: tuple[Write, ...] = ()
    torn: bytes = b""
    bad_bits: tuple[int, ...] = ()
    full: bool = False
    fails: bool = False
    backup: Persistent | None = None
    lost_by: str = ""


class Host(msgspec.Struct, frozen=True, gc=False):
    """A server with its disk and timer. The timer runs from ``timer_from_us`` to ``timer_us``.

    - ``timer_cause``: the number of the event that set the timer.
    - ``heard_us``: when the server last received a message from the current leader, or sent heartbeats
      as the leader. It is None if the server has given up on this leader. Recordings lack this field.
    - ``backlog``: the messages that have arrived while the server is paused.
    - ``batch_us``: the time at which a leader sends its new log entries to the followers.
    - ``refuses``: why a crashed server did not start again, or "". Logs can say ``SHUT_DOWN``.
    - ``applies``: the committed entries that wait for a slow state machine, oldest first.
    - ``open_requests``: the client and the serial number of each request without a response. The simulator
      notes them only with the setting ``answers_only_asked``.
    """

    server: Server
    disk: Disk
    status: Status = UP
    timer_us: int = NEVER
    timer_from_us: int = 0
    timer_cause: int = -1
    backlog: tuple[Flight, ...] = ()
    batch_us: int = NEVER
    refuses: str = ""
    heard_us: int | None = None
    applies: tuple[PendingApply, ...] = ()
    open_requests: tuple[tuple[Address, int], ...] = ()

    def with_disk(self, **changes: Any) -> "Host":
        """Return a copy of this host in which these fields of the disk have other values."""
        return replace(self, disk=replace(self.disk, **changes))

    @property
    def id(self) -> int:
        """The number of the server."""
        return self.server.id

    unknown = NOTHING
    """The names of fields whose values are unknown: none, because this server is simulated."""

    @property
    def is_shut_down(self) -> bool:
        """Whether a log file says that the server ended as planned."""
        return self.refuses == SHUT_DOWN

    @property
    def status_word(self) -> str:
        """The status for people. Raft does not distinguish a planned end from a crash, but they do."""
        return "stopped" if self.is_shut_down else str(self.status.value)

    @property
    def can_write(self) -> bool:
        """Whether the host can write to its disk: it is running, and the disk has free space."""
        return self.status is UP and not self.disk.full

    @property
    def is_up(self) -> bool:
        """Whether the server is running: neither crashed nor paused."""
        return self.status is UP


def empty_host(server: int, blank: Replica) -> Host:
    """Return a host with an empty disk and no timer. ``blank`` is the initial state machine."""
    disk = Persistent()
    return Host(server_after_restart(server, disk, blank), Disk(disk))


def host_after_crash(host: Host, blank: Replica, torn: bytes = b"") -> Host:
    """Return the host after a crash: only the data on its disk remains.

    ``blank`` is the initial state machine. ``torn`` is the incomplete record of an interrupted
    write.
    """
    durable = host.disk.durable
    disk = replace(host.disk, writes=(), torn=torn, fails=False)
    return Host(server_after_restart(host.id, durable, blank), disk, Status.CRASHED)


def servers_with_lost_data(hosts: Iterable[Host]) -> frozenset[int]:
    """Return the servers whose disks have lost written data, because a user wiped or restored them."""
    return frozenset([host.id for host in hosts if host.disk.lost_by])


def shown_log(host: Host) -> Log:
    """Return the log of a server, or the log on its disk if it has crashed."""
    is_on_disk = host.status is CRASHED and "durable" not in host.unknown
    return host.disk.durable.log if is_on_disk else host.server.log
