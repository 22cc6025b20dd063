"""Measure how long a branch had no leader that could work."""

from bisect import bisect_right

from raftviz.core.sim.history import Branch, History, Record, State
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Network
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Leader


class WorkingLeaders:
    """Follows the running leaders that can exchange messages with a majority, from a ``state`` on.

    A cluster is *without a leader* while ``servers`` is empty. All measurements use this definition.
    """

    def __init__(self, history: History, state: State) -> None:
        self._cluster = history.settings.cluster
        self._hosts = dict(state.hosts)
        self._network = state.network
        self.servers = self._find()

    def read(self, record: Record) -> None:
        """Note the next event."""
        after = record.after
        if isinstance(after, Host):
            before, self._hosts[after.id] = self._hosts.get(after.id), after
            if before is None or (after is not before and _standing(after) != _standing(before)):
                self.servers = self._find()
        elif isinstance(after, Network) and after is not self._network:
            self._network = after
            self.servers = self._find()

    def _find(self) -> list[int]:
        up, loses_all = [h for h in self._hosts.values() if h.is_up], self._network.loses_all
        return [
            host.id
            for host in up
            if isinstance(host.server.role, Leader)
            and is_quorum(
                [
                    other.id
                    for other in up
                    if other is host
                    or not (loses_all(host.id, other.id) or loses_all(other.id, host.id))
                ],
                self._cluster.configuration_of(host.server),
            )
        ]


def _standing(host: Host) -> tuple[bool, bool, object]:
    leads = isinstance(host.server.role, Leader)
    return host.is_up, leads, leads and host.server.log.configuration


class LeaderlessTime:
    """The times at which a branch had no ``WorkingLeaders``.

    It reads each event once, also if the branch grows.
    """

    def __init__(self, history: History, branch: Branch) -> None:
        self.branch = branch
        self._leaders = WorkingLeaders(history, history.start)
        self._read = 0
        self._changes = [0, 0] if self._leaders.servers else [0]
        """The times at which the cluster lost or got a leader, in turn. It starts without a leader."""

    def between(self, start_us: int, end_us: int) -> int:
        """Return for how many µs the branch had no leader between two times."""
        self._extend()
        return self._until(end_us) - self._until(start_us)

    def _until(self, time_us: int) -> int:
        changes = [*self._changes[: bisect_right(self._changes, time_us)], time_us]
        return sum(end - start for start, end in zip(changes[::2], changes[1::2], strict=False))

    def _extend(self) -> None:
        for record in self.branch.records(self._read, len(self.branch)):
            self._leaders.read(record)
            if bool(self._leaders.servers) == bool(len(self._changes) % 2):
                self._changes.append(record.time_us)
        self._read = len(self.branch)
