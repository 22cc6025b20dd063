"""The state of one server. The names of the fields come from the paper (Figure 2, State).

The simulated host stores whether a server has crashed or is paused: see ``raftviz.core.sim.host``.
"""

from collections.abc import Mapping
from itertools import chain, repeat

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.raft.attrs_adapter import works_with_attrs
from raftviz.raft.extensions.leader_tasks import NO_TASKS, LeaderTasks
from raftviz.raft.log import Command, Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.state_machine import Replica


@attrs.frozen
class Snapshot:
    """A snapshot of the state machine. It replaces the log up to ``last_included_index`` (§7).

    ``replica`` is the state machine after the last included entry. ``configuration`` contains the
    members of the cluster after this entry, or None if they had never changed.
    """

    last_included_index: int
    last_included_term: int
    replica: Replica
    configuration: Configuration | None = None


@attrs.frozen
class PartialSnapshot:
    """The parts of a snapshot that a follower has received so far (§7, Figure 13).

    ``text`` contains these parts. ``configuration`` is the same as in the complete ``Snapshot``.
    """

    last_included_index: int
    last_included_term: int
    text: str = ""
    configuration: Configuration | None = None


@works_with_attrs
class FollowerRead(msgspec.Struct, frozen=True, gc=False):
    """A client's read request that a follower answers itself (dissertation §6.4).

    The follower asks the leader for an ``index``, and must apply the entry at this index before it
    answers. ``index`` is None until the leader has responded.
    """

    command: Command
    index: int | None = None


@attrs.frozen
class Follower:
    """The role of a follower.

    ``leader_id`` is the leader of the current term, or 0 if unknown. ``incoming`` is the snapshot
    that the follower is receiving, or None.
    """

    leader_id: int = 0
    incoming: PartialSnapshot | None = None
    reads: tuple[FollowerRead, ...] = ()


@attrs.frozen
class PreCandidate:
    """The role of a server that asks whether it could win an election (dissertation §9.6).

    The servers in ``granted`` would vote for it, and the servers in ``refused`` would not. The server
    does not change its term or its vote.
    """

    granted: frozenset[int]
    refused: frozenset[int] = frozenset()


@attrs.frozen
class Candidate:
    """The role of a candidate.

    The servers in ``granted`` have voted for the candidate. The servers in ``refused`` have
    rejected its vote request.

    A wrong rule can count a repeated vote as that of a server which has not voted. For each such vote,
    ``padding`` has this server and the real voter. In Raft, it is always empty.
    """

    granted: frozenset[int]
    refused: frozenset[int] = frozenset()
    padding: tuple[tuple[int, int], ...] = ()

    @property
    def tally(self) -> frozenset[int]:
        """The servers that the rules count. To name the voters, use ``granted``."""
        return self.granted.union(dict(self.padding)) if self.padding else self.granted

    def with_tally(self, tally: frozenset[int], voter: int) -> "Candidate":
        """Return the role after a rule has handled the vote of ``voter``, and has returned ``tally``."""
        granted = tally & (self.granted | {voter})
        if len(granted) == len(tally):
            return Candidate(tally, self.refused)
        voters = chain((real for _, real in self.padding), repeat(voter))
        padding = zip(sorted(tally - granted), voters, strict=False)
        return Candidate(granted, self.refused, tuple(padding))


@attrs.frozen
class SnapshotTransfer:
    """The progress of a leader that sends its snapshot to a follower in parts (§7, Figure 13).

    If the leader creates a newer snapshot in the meantime, it still finishes sending the old one.
    Otherwise, a large snapshot would never arrive.

    ``offset`` is the position at which the last sent part begins. ``reported`` is the number of bytes
    that the follower has, according to its last response. It is less than ``offset`` if the response is
    late, or if the follower restarted and lost its parts.
    """

    last_included_index: int
    last_included_term: int
    text: str
    offset: int = 0
    reported: int = 0
    configuration: Configuration | None = None


@works_with_attrs
class ReplicationWindow(msgspec.Struct, frozen=True, gc=False):
    """The requests that a leader has sent to one follower and that have no response yet.

    - ``in_flight``: the last index of each AppendEntries request, oldest first.
    - ``start``: the index of the first entry in the oldest request.
    - ``overdue``: at each heartbeat, the leader stores the last index of the oldest request here. If
      this request still has no response at the next heartbeat, it counts as lost.
    - ``probing``: whether the leader sends only one request at a time, until a request succeeds.
    - ``transfer``: the snapshot that the leader sends instead of entries, or None.
    """

    in_flight: tuple[int, ...] = ()
    start: int = 0
    overdue: int = 0
    probing: bool = False
    transfer: SnapshotTransfer | None = None


IDLE = ReplicationWindow()
"""The ``ReplicationWindow`` of a follower that has responded to all requests."""

PROBING = ReplicationWindow(probing=True)
"""The ``ReplicationWindow`` of a follower whose log may differ from the leader's log."""


@works_with_attrs
class Leader(msgspec.Struct, frozen=True, gc=False):
    """The role of a leader, and what a leader remembers about its followers (Figure 2).

    ``next_index[s]`` is the index of the next entry to send to server s. ``match_index[s]`` is the
    index of the last entry that server s certainly has on its disk. The leader also has a match
    index for itself (dissertation §10.2.1).

    To send several entries in one request, the leader can wait before it sends the entries after
    ``batched``. ``tasks`` is extra state for options such as leases.
    """

    next_index: Mapping[int, int]
    match_index: Mapping[int, int]
    flow: Mapping[int, ReplicationWindow]
    batched: int = 0
    tasks: LeaderTasks = NO_TASKS


Role = Follower | PreCandidate | Candidate | Leader


@works_with_attrs
class Persistent(msgspec.Struct, frozen=True, gc=False):
    """The state that a server stores on its disk, because it needs this state after a crash (Figure 2)."""

    current_term: int = 0
    voted_for: int = 0
    log: Log = msgspec.field(default_factory=Log)
    snapshot: Snapshot | None = None


@attrs.frozen
class WaitingClient:
    """A client whose request with this ``serial`` number the server appended at ``index``."""

    index: int
    client: int
    serial: int


@works_with_attrs
class Server(msgspec.Struct, frozen=True, gc=False):
    """The state of one server. ``voted_for`` is 0 if the server has not voted in ``current_term``.

    Only a changed rule fills ``waiting_clients``. In Raft, the applied entry itself names its client.
    """

    id: int
    current_term: int = 0
    voted_for: int = 0
    log: Log = msgspec.field(default_factory=Log)
    role: Role = msgspec.field(default_factory=Follower)
    commit_index: int = 0
    last_applied: int = 0
    replica: Replica = msgspec.field(default_factory=Replica)
    snapshot: Snapshot | None = None
    waiting_clients: tuple[WaitingClient, ...] = ()

    @property
    def persistent(self) -> Persistent:
        """The state that must be on the server's disk, because the server needs it after a crash."""
        return Persistent(self.current_term, self.voted_for, self.log, self.snapshot)

    @property
    def as_leader(self) -> Leader:
        """The role of this server, which must be the leader."""
        assert isinstance(self.role, Leader)
        return self.role

    def with_role(self, role: Role) -> "Server":
        """Return a copy of this server that has another role."""
        return replace(self, role=role)

    def with_tasks(self, tasks: LeaderTasks) -> "Server":
        """Return a copy of this leader with other ``tasks``, the extra state for options such as leases."""
        return replace(self, role=replace(self.as_leader, tasks=tasks))

    def with_log(self, log: Log) -> "Server":
        """Return a copy of this server that has another log."""
        return replace(self, log=log)

    @property
    def leader_id(self) -> int:
        """The leader of the current term, or 0 if this server does not know the leader."""
        if isinstance(self.role, Follower):
            return self.role.leader_id
        return self.id if isinstance(self.role, Leader) else 0


def server_after_restart(server_id: int, disk: Persistent, blank: Replica) -> Server:
    """Return the state of a server after a restart: a follower with the state from its disk.

    The state machine starts with the state in the snapshot, or with ``blank`` if the disk contains no
    snapshot. The server applies later entries again when a leader sends the commit index.
    """
    snapshot = disk.snapshot
    return Server(
        server_id,
        disk.current_term,
        disk.voted_for,
        disk.log,
        commit_index=disk.log.snapshot_index,
        last_applied=disk.log.snapshot_index,
        replica=snapshot.replica if snapshot else blank,
        snapshot=snapshot,
    )


def role_name(server: Server) -> str:
    """Return the name of a server's role, such as ``follower`` or ``leader``."""
    role = type(server.role)
    return "pre-candidate" if role is PreCandidate else role.__name__.lower()
