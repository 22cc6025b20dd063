"""Measure how long a branch had no leader that could work."""

from bisect import bisect_right
from collections.abc import Iterable

from raftviz.raft.cluster import Cluster
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Leader
from raftviz.sim.history import Branch, History
from raftviz.sim.host import Host
from raftviz.sim.network import Network
from raftviz.sim.units import ms_text


class LeaderlessTime:
    """The times at which no running leader could exchange messages with a majority of the servers.

    It reads each event once, also if the branch grows.
    """

    def __init__(self, history: History, branch: Branch) -> None:
        self.branch = branch
        self._cluster = history.settings.cluster
        self._hosts = dict(history.start.hosts)
        self._network = history.start.network
        self._read = 0
        self._changes = [0]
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
            before, after = record.before, record.after
            if isinstance(after, Network):
                self._network = after
            elif isinstance(after, Host):
                self._hosts[after.id] = after
                if isinstance(before, Host) and _role(before) == _role(after):
                    continue
            else:
                continue
            has_leader = has_working_leader(self._hosts.values(), self._network, self._cluster)
            if has_leader == bool(len(self._changes) % 2):
                self._changes.append(record.time_us)
        self._read = len(self.branch)


def has_working_leader(hosts: Iterable[Host], network: Network, cluster: Cluster) -> bool:
    """Return whether a running leader can exchange messages with a majority of the servers."""
    up = [host for host in hosts if host.is_up]
    return any(
        is_quorum(
            [other.id for other in up if not _are_separated(network, host.id, other.id)],
            cluster.configuration_of(host.server),
        )
        for host in up
        if isinstance(host.server.role, Leader)
    )


def _are_separated(network: Network, one: int, other: int) -> bool:
    return network.is_cut(one, other) or network.is_cut(other, one)


def _role(host: Host) -> tuple[bool, type]:
    return host.is_up, type(host.server.role)


def leaderless_text(times: Iterable[LeaderlessTime], start_us: int, end_us: int) -> str:
    """Say how long each branch had no leader between two times: “170 ms in “main”, 0 ms in “test””."""
    return ", ".join(
        f"{_rounded(one, start_us, end_us)} ms in “{one.branch.name}”" for one in times
    )


def differ_visibly(times: Iterable[LeaderlessTime], start_us: int, end_us: int) -> bool:
    """Return whether ``leaderless_text`` shows different numbers for these branches."""
    return len({_rounded(one, start_us, end_us) for one in times}) > 1


def _rounded(time: LeaderlessTime, start_us: int, end_us: int) -> str:
    return ms_text(time.between(start_us, max(start_us, end_us)), 0)
