"""The state of the cluster at a position in a branch, for evaluating conditions."""

from collections.abc import Mapping

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import NETWORK, Branch, History, Part
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, Network
from raftviz.core.sim.world import Watcher
from raftviz.raft.addresses import Address


class StateCursor:
    """The state of the cluster at a position in a branch, for conditions such as ``leader.term >= 3``.

    The position can move. Then the state is not computed again: only the changes between the old
    and the new position are applied.
    """

    def __init__(
        self,
        history: History,
        branch: Branch,
        count: int,
        since: int = 0,
        watcher: Watcher | None = None,
    ) -> None:
        self.since = since
        """The index of an event. Conditions about earlier actions ignore the actions before this event."""
        self.watcher = watcher
        """The function that has checked the events of the history, or None."""
        self.history = history
        self.settings = history.settings
        self._branch = branch
        self._count = count
        self._start_us = history.start.time_us
        state = history.state_at(branch, count)
        self.hosts = dict(state.hosts)
        """All servers with their disks, by server number."""
        self.clients = dict(state.clients)
        """All clients, by address."""
        self.network = state.network

    @property
    def place(self) -> tuple[Branch, int]:
        """The position of this state in the history: the branch, and the number of events before it."""
        return self._branch, self._count

    def at(self, count: int) -> "StateCursor":
        """Move to the state after the first ``count`` events of the branch, and return this object."""
        while self._count < count:
            record = self._branch[self._count]
            self._put(record.part, record.after)
            self._count += 1
        while self._count > count:
            self._count -= 1
            record = self._branch[self._count]
            self._put(record.part, record.before)
            if record.creates_server:
                del self.hosts[record.part]
        return self

    def _put(self, part: Address, value: Part | None) -> None:
        if isinstance(value, Host):
            self.hosts[part] = value
        elif isinstance(value, Client):
            self.clients[part] = value
        elif isinstance(value, Network):
            assert part == NETWORK
            self.network = value
        else:
            # This event created the client, so the client did not exist before.
            del self.clients[part]

    @property
    def time_us(self) -> int:
        """The time of the last event before this state."""
        return self._branch.time_at(self._count) if self._count else self._start_us

    @property
    def flights(self) -> Mapping[int, Flight]:
        """The messages in flight, by id."""
        return self._branch.flights(self._count)
