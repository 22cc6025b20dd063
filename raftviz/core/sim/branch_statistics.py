"""Compute statistics about the events of a branch, such as the number of split votes in a row.

The conditions of lessons can use these numbers.
"""

import copy
from bisect import bisect_left, bisect_right, insort
from collections import Counter
from collections.abc import Mapping
from typing import TYPE_CHECKING

from raftviz.core.sim.actions.sites import EachServerAction, PlaceServer
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import ActionPerformed, Delivered
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import in_ms
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command, Log
from raftviz.raft.quorum import is_quorum
from raftviz.raft.reasons import REFUSE_VOTE_LOG_BEHIND
from raftviz.raft.server import Candidate, Leader

if TYPE_CHECKING:
    from raftviz.core.sim.state_view import StateView

Key = tuple[int, int, Command]
"""A log entry that contains a command: its index, its term and the command."""


class BranchStatistics:
    """Statistics about the events of a branch, for the conditions of lessons.

    The first event has the index ``since``, the last one has the index ``count - 1``.
    """

    def __init__(self, scene: "StateView") -> None:
        """Begin with the state of the servers before the event ``since``. ``read_to`` adds the events."""
        self.branch, count = scene.place
        self.since = min(scene.since, count)
        self.count = self.since
        self.candidates: dict[int, frozenset[int]] = {}
        """For each term, the servers that were candidates."""
        self.terms_with_leader: set[int] = set()
        """The terms in which the cluster had a leader."""
        self.terms: list[int] = []
        """The terms in which the cluster had a candidate or a leader, in ascending order."""
        self.highest_term = 0
        self.last_led_us = self.branch.time_at(self.since) if self.since else 0
        """The last time at which a leader stepped down, crashed or was paused."""
        self.connected_servers: set[int] = set()
        """The servers that sent a message to another server, or received one."""
        self.refusals = Counter[int]()
        """For each candidate, how often a voter has refused it because of its log."""
        self.disks: dict[int, Log] = {}
        self.holders: dict[Key, frozenset[int]] = {}
        """For each entry, the servers that have this entry on disk now."""
        self.max_holders: dict[Key, int] = {}
        """For each entry, the highest number of disks that contained the entry at one time."""
        self.overwritten = Counter[int]()
        """For each number of disks, how many entries once were on this many disks, but are on fewer now."""
        self.copies = Counter[Command]()
        """For each command, the number of copies on all disks."""
        self.acknowledged_commands: set[Command] = set()
        """The commands whose result a client has received."""
        self.last_attempts = 0
        """How often a client has sent the request that was answered last."""
        self.lost_commands: set[Command] = set()
        """The acknowledged commands that no disk contains now."""
        self.acts: dict[str, list[int]] = {}
        """For each type of action, the times at which it was performed with an effect."""
        for server, host in _before(scene.hosts, self.branch, self.since, count).items():
            self.highest_term = max(self.highest_term, host.server.current_term)
            self._set_disk_log(server, host.disk.durable.log)
            if is_leading(host):
                self._add_term(host.server.current_term)
                self.terms_with_leader.add(host.server.current_term)

    def continued_on(self, branch: Branch) -> "BranchStatistics":
        """Return a copy that reads the next events from a branch with the same past."""
        other = copy.copy(self)
        for name, values in vars(self).items():
            if isinstance(values, dict | set | list):
                setattr(other, name, values.copy())
        other.acts = {word: [*times] for word, times in self.acts.items()}
        other.branch = branch
        return other

    def read_to(self, count: int) -> None:
        """Update the statistics, so that they include the first ``count`` events of the branch."""
        for record in self.branch.records(self.count, count):
            self._read(record)
        self.count = max(self.count, count)

    def _read(self, record: Record) -> None:
        event, before, after = record.event, record.before, record.after
        if isinstance(event, ActionPerformed) and _is_counted(event):
            self.acts.setdefault(event.act.word, []).append(record.time_us)
        if isinstance(event, Delivered) and event.flight.source > 0 and event.flight.target > 0:
            self.connected_servers |= {int(event.flight.source), int(event.flight.target)}
            self.refusals[event.flight.source] += 1 if record.has(REFUSE_VOTE_LOG_BEHIND) else 0
        if isinstance(after, Client) and isinstance(before, Client):
            if before.operation is not None and after.answered > before.answered:
                command = before.operation.command
                self.last_attempts = before.operation.attempts
                self.acknowledged_commands.add(command)
                if not self.copies[command]:
                    self.lost_commands.add(command)
            return
        if isinstance(after, Host) and isinstance(before, Host):
            self._read_host(record, before, after)

    def _read_host(self, record: Record, before: Host, after: Host) -> None:
        if is_leading(before) and not is_leading(after):
            self.last_led_us = record.time_us
        server = after.server
        self.highest_term = max(self.highest_term, server.current_term)
        if isinstance(server.role, Candidate):
            self._add_term(server.current_term)
            known = self.candidates.get(server.current_term, frozenset())
            self.candidates[server.current_term] = known | {after.id}
        elif isinstance(server.role, Leader):
            self._add_term(server.current_term)
            self.terms_with_leader.add(server.current_term)
        if before.disk.durable.log is not after.disk.durable.log:
            self._set_disk_log(after.id, after.disk.durable.log)

    def _add_term(self, term: int) -> None:
        if term not in self.candidates and term not in self.terms_with_leader:
            insort(self.terms, term)

    def _set_disk_log(self, server: int, log: Log) -> None:
        """Update the statistics about copies of entries after a server has changed the log on its disk."""
        before = self.disks.get(server, Log())
        same = before.last_common_index(log)
        for entry in before.slice_with_compacted(same + 1, before.last_index):
            if entry.command is not None:
                self._remove_copy((entry.index, entry.term, entry.command), server)
        for entry in log.slice_with_compacted(same + 1, log.last_index):
            if entry.command is not None:
                self._add_copy((entry.index, entry.term, entry.command), server)
        self.disks[server] = log

    def _add_copy(self, key: Key, server: int) -> None:
        held, command = self.holders.get(key, frozenset()), key[2]
        if server in held:
            return
        held = self.holders[key] = held | {server}
        if len(held) > self.max_holders.get(key, 0):
            self.max_holders[key] = len(held)
        else:
            self.overwritten[len(held)] -= 1
        self.copies[command] += 1
        self.lost_commands.discard(command)

    def _remove_copy(self, key: Key, server: int) -> None:
        held, command = self.holders.get(key, frozenset()), key[2]
        if server not in held:
            return
        self.overwritten[len(held)] += 1
        self.holders[key] = held - {server}
        self.copies[command] -= 1
        if not self.copies[command] and command in self.acknowledged_commands:
            self.lost_commands.add(command)

    # Compute the values for conditions

    def count_split_votes(self, scene: "StateView") -> int:
        """Count the split votes in a row since the last election that a candidate won.

        The current election counts as soon as none of its candidates can win.
        """
        row = 0
        for term in reversed(self.terms):
            if term in self.terms_with_leader:
                return row
            if term == self.highest_term and self._can_be_won(term, scene):
                continue
            if len(self.candidates[term]) < 2:
                return row
            row += 1
        return row

    def _can_be_won(self, term: int, scene: "StateView") -> bool:
        """Return whether a candidate of the current election can still win.

        A server that has not voted in this term can still vote for any candidate.
        """
        servers = [host.server for host in scene.hosts.values()]
        for candidate in self.candidates[term]:
            members = scene.settings.cluster.configuration_of(scene.hosts[candidate].server)
            votes = [
                server.id
                for server in servers
                if server.current_term < term or server.voted_for in (0, candidate)
            ]
            if is_quorum(votes, members):
                return True
        return False

    def leaderless_ms(self, scene: "StateView") -> float:
        """Return how long the cluster has had no leader, in milliseconds.

        If it has a leader, return 0.
        """
        if any(is_leading(host) for host in scene.hosts.values()):
            return 0.0
        return in_ms(scene.time_us - self.last_led_us)


class LogReader:
    """Remembers which entries of each log it has read, and reads only the new entries.

    Conditions such as ``copies x=1`` are evaluated after each event. If each evaluation searched the
    whole logs, a scenario with twice as many requests would take four times as long.
    """

    def __init__(self) -> None:
        self._logs: dict[int, Log] = {}
        """The log of each server when the server's log was last read."""
        self._places: dict[str, list[int]] = {}
        """For each command, the indexes at which any log has contained it, in ascending order."""
        self._equal: dict[tuple[int, int], tuple[Log, Log]] = {}
        """The last equal logs of two servers."""

    def contains(self, host: Host, command: str) -> bool:
        """Return whether the log of a server contains a command."""
        log = host.server.log
        self._read(host.id, log)
        places = self._places.get(command, [])
        first, end = bisect_right(places, log.snapshot_index), bisect_right(places, log.last_index)
        # Another server can have another entry at the same index.
        entries = (log[places[at]] for at in range(first, end))
        return any(e.command is not None and e.command.text == command for e in entries)

    def _read(self, server: int, log: Log) -> None:
        known = self._logs.get(server)
        if known is log:
            return
        same = _unchanged_until(known, log) if known is not None else 0
        for entry in log.slice_with_compacted(same + 1, log.last_index):
            if entry.command is not None:
                places = self._places.setdefault(entry.command.text, [])
                at = bisect_left(places, entry.index)
                if places[at : at + 1] != [entry.index]:
                    places.insert(at, entry.index)
        self._logs[server] = log

    def are_equal(self, host: Host, other: Host) -> bool:
        """Return whether two servers have the same log. Entries that a snapshot has replaced count as equal."""
        log, other_log = host.server.log, other.server.log
        if (log.last_index, log.last_term) != (other_log.last_index, other_log.last_term):
            return False
        same = 0
        if known := self._equal.get((host.id, other.id)):
            same = min(_unchanged_until(known[0], log), _unchanged_until(known[1], other_log))
        first = max(same, log.snapshot_index, other_log.snapshot_index) + 1
        if log.slice(first, log.last_index) != other_log.slice(first, log.last_index):
            return False
        self._equal[host.id, other.id] = log, other_log
        return True


def _unchanged_until(old: Log, new: Log) -> int:
    """Return the index up to which the entries of ``new`` are known from ``old``.

    In another branch, a server can have other entries than those that its ``old`` snapshot has replaced.
    """
    is_comparable = new.snapshot_index >= old.snapshot_index
    return old.last_common_index(new) if is_comparable else new.snapshot_index


class BranchStatisticsCache:
    """Stores the statistics about a branch. When they are needed again, it reads only the new events."""

    def __init__(self) -> None:
        self._statistics: BranchStatistics | None = None
        self._before_fork: BranchStatistics | None = None
        """The statistics before the last branch, which all branches from the same position can continue."""
        self._logs: tuple[History, LogReader] | None = None

    def logs(self, scene: "StateView") -> LogReader:
        """Return the object that searches and compares the logs in this history."""
        if self._logs is None or self._logs[0] is not scene.history:
            self._logs = scene.history, LogReader()
        return self._logs[1]

    def statistics(self, scene: "StateView") -> BranchStatistics:
        """Return statistics about the events that led to this state of the cluster."""
        branch, count = scene.place
        known = self._statistics
        if known is None or known.branch is not branch or known.since != min(scene.since, count):
            known = None
        if known is None or known.count > count:
            known = self._statistics = self._first_statistics(scene)
        known.read_to(count)
        return known

    def _first_statistics(self, scene: "StateView") -> BranchStatistics:
        """Return statistics that end before the state. Many futures of one moment read their past only once."""
        branch, count = scene.place
        if branch.parent is None or not scene.since <= branch.fork <= count:
            return BranchStatistics(scene)
        past, wanted = self._before_fork, (branch.parent, branch.fork, scene.since)
        if past is None or (past.branch.parent, past.count, past.since) != wanted:
            past = self._before_fork = BranchStatistics(scene)
            past.read_to(branch.fork)
        return past.continued_on(branch)


def _before(hosts: Mapping[int, Host], branch: Branch, since: int, count: int) -> dict[int, Host]:
    """Return the state of each server before the event with the index ``since``.

    ``hosts`` contains the state of each server after the first ``count`` events.
    """
    found: dict[Address, Host] = {}
    for record in branch.records(since, count):
        if isinstance(record.before, Host) and record.part not in found:
            found[record.part] = record.before
    return {server: found.get(server, host) for server, host in hosts.items()}


def is_leading(host: Host) -> bool:
    """Return whether a server is running and is a leader."""
    return host.is_up and isinstance(host.server.role, Leader)


def _is_counted(event: ActionPerformed) -> bool:
    """Return whether conditions count an action. A site's crash counts once for each server."""
    if event.is_part:
        return not isinstance(event.act, PlaceServer)  # A new server hasn't moved.
    return not event.note and not isinstance(event.act, EachServerAction)
