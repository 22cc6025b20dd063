"""What follows from Raft's rules in a state of the cluster, such as who can win.

These functions apply the correct rules, also if a bug is enabled.
"""

from collections.abc import Callable

from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.state_view import StateView, StoredEntry
from raftviz.raft.extensions.rules import may_start_election
from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest, ServerMessage
from raftviz.raft.quorum import is_quorum
from raftviz.raft.rules import log_is_up_to_date, may_vote
from raftviz.raft.server import Leader
from raftviz.system.input_errors import ScriptError


def _is_majority(scene: StateView, host: Host, counts: Callable[[Host], bool]) -> bool:
    """Return whether the servers that count are a majority of the members that ``host`` knows."""
    members = host.server.log.configuration or scene.settings.cluster.configuration
    return is_quorum(
        [other_host.id for other_host in scene.hosts.values() if counts(other_host)], members
    )


def _are_in_contact(scene: StateView, host: Host, other: Host) -> bool:
    is_cut = scene.network.is_cut(host.id, other.id) or scene.network.is_cut(other.id, host.id)
    return host.is_up and other.is_up and (host.id == other.id or not is_cut)


# Servers


def is_up_to_date(_: StateView, host: Host | None, other: Host | None) -> bool:
    """Return whether the log of ``one`` is at least as up-to-date as the log of ``other`` (§5.4.1)."""
    if host is None or other is None or "log" in host.unknown | other.unknown:
        return False
    return log_is_up_to_date(
        other.server.log, host.server.log.last_index, host.server.log.last_term
    )


def would_vote(scene: StateView, voter: Host | None, candidate: Host | None) -> bool:
    """Return whether the candidate would receive this vote in a term in which no server has voted."""
    if voter is None or candidate is None or voter.disk.full or candidate.disk.full:
        return False
    return _are_in_contact(scene, voter, candidate) and is_up_to_date(scene, candidate, voter)


def can_win(scene: StateView, host: Host | None) -> bool:
    """Return whether a server would win if it were the only candidate of a new term."""
    if host is None:
        return False
    members = host.server.log.configuration or scene.settings.cluster.configuration
    options = scene.network.current_options(scene.settings.options, host.id)
    campaigns = options.campaign and may_start_election(host.server, members)
    return campaigns and _is_majority(scene, host, lambda voter: would_vote(scene, voter, host))


def reaches_majority(scene: StateView, host: Host | None) -> bool:
    """Return whether a server can exchange messages with a majority, in which it counts itself."""
    return host is not None and _is_majority(
        scene, host, lambda other: _are_in_contact(scene, host, other)
    )


def can_commit(scene: StateView, host: Host | None) -> bool:
    """Return whether a server is a leader whose new entries a majority would accept."""
    if host is None or not isinstance(host.server.role, Leader):
        return False
    options = scene.network.current_options(scene.settings.options, host.id)
    if host.disk.full and not options.parallel_write:
        return False
    term = host.server.current_term
    return _is_majority(
        scene,
        host,
        lambda other: (
            _are_in_contact(scene, host, other)
            and other.can_write
            and other.server.current_term <= term
        ),
    )


# Entries


def entry_at(_: StateView, host: Host | None, index: object) -> StoredEntry | None:
    """Return an entry of a server's log, or None if the log does not contain this index."""
    if host is None or host.unknown & {"log", "entries"} or not isinstance(index, int):
        return None
    log = host.server.log
    is_in_log = log.snapshot_index < index <= log.last_index
    return StoredEntry(host.id, index, log[index].term) if is_in_log else None


def is_committed(scene: StateView, entry: StoredEntry) -> bool:
    """Return whether an entry is committed, even if its server does not know this yet."""
    branch, count = scene.place
    return branch.committed(count).event_of(entry.index, entry.term) is not None


def is_in(scene: StateView, log: Log, entry: StoredEntry) -> bool:
    """Return whether a log or its snapshot contains an entry."""
    if entry.index < log.snapshot_index:
        return is_committed(scene, entry)
    return entry.index <= log.last_index and log.term_at(entry.index) == entry.term


def copies(scene: StateView, entry: StoredEntry) -> int:
    """Return the number of servers that store an entry."""
    return sum(is_in(scene, host.server.log, entry) for host in scene.hosts.values())


def is_on_majority(scene: StateView, entry: StoredEntry) -> bool:
    """Return whether a majority stores an entry."""
    owner = scene.hosts[entry.server]
    return _is_majority(scene, owner, lambda host: is_in(scene, host.server.log, entry))


def conflicts(scene: StateView, entry: StoredEntry) -> bool:
    """Return whether the leader has an entry of another term at the same index (§5.3)."""
    leader = leader_of(scene.hosts)
    if leader is None or entry.index > leader.server.log.last_index:
        return False
    return not is_in(scene, leader.server.log, entry)


def is_repeated(scene: StateView, entry: StoredEntry) -> bool:
    """Return whether an earlier entry of the same log contains the same request of a client (§8)."""
    log = scene.hosts[entry.server].server.log
    if entry.index <= log.snapshot_index or not is_in(scene, log, entry):
        return False
    command, earlier = log[entry.index].command, range(log.snapshot_index + 1, entry.index)
    return bool(command and command.client) and any(log[at].command == command for at in earlier)


class UnknownAnswerError(ScriptError):
    """A condition asks something that raftviz can neither prove nor refute."""


def can_be_lost(scene: StateView, entry: StoredEntry) -> bool:
    """Return whether an entry can vanish from all logs, in any future. Raises UnknownAnswerError."""
    from raftviz.core.analysis.answers import fate_at  # noqa: PLC0415 - slow to import
    from raftviz.core.analysis.clusters import NoPositionError  # noqa: PLC0415

    if _can_win_without(scene, entry):
        return True
    try:
        fate = fate_at(Moment(scene.history, *scene.place, scene.time_us), entry.index, entry.term)
    except NoPositionError:
        fate = None
    if fate is not None and fate.lost.is_possible is not None:
        return fate.lost.is_possible
    disks = (host.disk.durable for host in scene.hosts.values())
    if is_committed(scene, entry) or all(is_in(scene, disk.log, entry) for disk in disks):
        return False
    raise UnknownAnswerError(
        f"raftviz doesn't know whether entry {entry.index} on S{entry.server} can be lost"
    )


def _can_win_without(scene: StateView, entry: StoredEntry) -> bool:
    """Return whether a server without the entry can win the next election. This also holds if members change.

    Only disks count. A leader can still append entries of its term, which make its log more up-to-date.
    """

    def can_lead(host: Host) -> bool:
        log = host.disk.durable.log
        last = log.last_index, log.last_term
        if host.is_up and isinstance(host.server.role, Leader):
            longest = max(other_host.server.log.last_index for other_host in scene.hosts.values())
            last = longest, host.server.current_term
        return _is_majority(
            scene, host, lambda other_host: log_is_up_to_date(other_host.disk.durable.log, *last)
        )

    hosts = scene.hosts.values()
    return any(not is_in(scene, host.disk.durable.log, entry) and can_lead(host) for host in hosts)


# Messages


def is_stale(scene: StateView, flight: Flight) -> bool:
    """Return whether the term of a message is lower than the current term of its receiver (§5.1)."""
    receiver, message = scene.hosts.get(flight.target), flight.message
    if receiver is None or not isinstance(message, ServerMessage):
        return False
    return message.term < receiver.server.current_term


def is_rejected(scene: StateView, flight: Flight) -> bool:
    """Return whether the receiver would reject a message if the message arrived now (Figure 2)."""
    if is_stale(scene, flight):
        return True
    message = flight.message
    if isinstance(message, RequestVoteRequest):
        voter = scene.hosts[flight.target].server
        is_free = message.term > voter.current_term or may_vote(voter.voted_for, flight.source)
        last = message.last_log_index, message.last_log_term
        return not (is_free and log_is_up_to_date(voter.log, *last))
    if isinstance(message, AppendEntriesRequest):
        log, index = scene.hosts[flight.target].server.log, message.prev_log_index
        is_missing = index > log.last_index
        return is_missing or log.term_at(index) not in (None, message.prev_log_term)
    return False
