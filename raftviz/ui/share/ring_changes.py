"""Finds the events after which a shared page must arrange the ring again.

While a leader replicates commands, an event changes only messages, timers, a client, or the mark of a
server that is writing to its disk. In a long run, nearly all events are like this.
"""

from collections.abc import Mapping
from operator import attrgetter, is_

import attrs

from raftviz.raft.server import Follower, Leader
from raftviz.sim.history import Moment, Record
from raftviz.sim.host import Host
from raftviz.sim.members import cluster_at
from raftviz.sim.secrecy import Secrecy

_BESIDE_TIMERS = attrgetter(
    "unknown", *(name for name in attrs.fields_dict(Host) if not name.startswith("timer_"))
)


class RingChanges:
    """Follows the moments of a run, in order."""

    def __init__(self) -> None:
        self.writers: frozenset[int] = frozenset()
        """The servers that are writing to their disks."""
        self.lacks_leader = True
        """Whether no running server is a leader."""
        self._shown: tuple[Secrecy, Mapping[int, str]] | None = None
        self._has_election = self._depends_on_logs = True

    def follow(self, moment: Moment, broken: Mapping[int, str]) -> bool:
        """Read the next moment. Return whether more has changed than messages, timers, clients and writers."""
        record = moment.last
        if record is None or self._shown != (moment.secrecy, broken) or self._changes_ring(record):
            self._read(moment, broken)
            return True
        host = record.after
        if type(host) is Host and bool(host.disk.writes) != (record.part in self.writers):
            self.writers ^= {record.part}
        return False

    def _changes_ring(self, record: Record) -> bool:
        before, after = record.before, record.after
        # The symbols of votes depend on messages.
        if self._has_election or before is None:
            return True
        if before is after or record.part < 0:
            return False
        if not isinstance(before, Host) or not isinstance(after, Host):
            return True
        if self._depends_on_logs:
            return not all(map(is_, _BESIDE_TIMERS(before), _BESIDE_TIMERS(after)))
        was, now = before.server, after.server
        return not (
            before.is_up
            and after.is_up
            and type(was.role) is type(now.role)
            and was.current_term == now.current_term
            and was.log.configurations == now.log.configurations
            and before.disk.bad_bits == after.disk.bad_bits
            and before.unknown == after.unknown
        )

    def _read(self, moment: Moment, broken: Mapping[int, str]) -> None:
        hosts = moment.state.hosts.values()
        running = [host.server for host in hosts if host.is_up]
        self._shown = moment.secrecy, {**broken}
        self.writers = frozenset(host.id for host in hosts if host.disk.writes)
        self.lacks_leader = not any(type(server.role) is Leader for server in running)
        self._has_election = any(type(server.role) not in (Follower, Leader) for server in running)
        # The members and the leases that the ring shows depend on logs and on responses.
        self._depends_on_logs = cluster_at(moment).options.reads == "lease" or any(
            host.server.log.configurations for host in hosts
        )
