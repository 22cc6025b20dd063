"""Find out when the next event is due at a position of the history, without simulating."""

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.event_queue import EventQueue
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.raft.addresses import Address


class NextEventTime:
    """Follows a branch with an event queue.

    To fill a queue, all clients and messages must be read. So for a position shortly after the previous
    one, this class reads only the events between the two positions.
    """

    def __init__(self, history: History) -> None:
        self._history = history
        self._branch: Branch | None = None
        self._count = 0
        self._hosts: dict[int, Host] = {}
        self._clients: dict[Address, Client] = {}
        self._flights: dict[int, Flight] = {}
        self._queue = EventQueue(self._hosts, self._flights, self._clients, history.start.network)

    def after(self, branch: Branch, count: int) -> int:
        """Return the time of the event that is due after the first ``count`` events, or ``NEVER``."""
        size = len(self._hosts) + len(self._clients) + len(self._flights)
        if branch is self._branch and 0 <= count - self._count <= size:
            for record in branch.records(self._count, count):
                self._read(record)
            self._count = count
        else:
            self._move_to(branch, count)
        return self._queue.next_us()

    def _move_to(self, branch: Branch, count: int) -> None:
        state = self._history.state_at(branch, count)
        self._branch, self._count = branch, count
        self._hosts, self._clients = dict(state.hosts), dict(state.clients)
        self._flights = dict(state.flights)
        self._queue = EventQueue(self._hosts, self._flights, self._clients, state.network)

    def _read(self, record: Record) -> None:
        after, queue = record.after, self._queue
        queue.add_flights(record.flights)
        if (ended := record.ended) is not None:
            self._flights.pop(ended, None)
        if isinstance(after, Host):
            self._hosts[record.part] = after
            queue.add_host(after)
        elif isinstance(after, Client):
            self._clients[record.part] = after
            queue.add_client(after)
        elif after is not record.before:
            queue.add_network(after)
