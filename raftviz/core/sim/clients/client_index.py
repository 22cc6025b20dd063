"""Find an idle client or a known leader without reading all clients, of which there can be thousands."""

from collections.abc import Mapping
from heapq import heappop, heappush

from raftviz.core.sim.clients.client import Client
from raftviz.raft.addresses import Address


class ClientIndex:
    """An index of ``clients``. Call ``note`` after each change of a client.

    Like the event queue, the index can contain outdated items. It skips them when it finds them.
    """

    def __init__(self, clients: Mapping[Address, Client]) -> None:
        self._clients = clients
        self._unread = 1
        """The lowest client number that ``idle_client`` has not found busy yet."""
        self._idle: list[int] = []
        """A heap with the numbers below ``_unread`` whose clients have become idle again."""
        self._places: dict[Address, int] = {}
        """The position of each client in ``clients``."""
        self._informed: list[tuple[int, Address]] = []
        """A heap with the position and the address of each client that knows a leader."""
        for client in clients.values():
            self.note(None, client)

    def note(self, before: Client | None, after: Client) -> None:
        """Update the index after a client has changed. For a new client, ``before`` is None."""
        place = self._places.setdefault(after.id, len(self._places))
        if after.leader and not (before and before.leader):
            heappush(self._informed, (place, after.id))
        if -after.id < self._unread and _is_idle(after) and not _is_idle(before):
            heappush(self._idle, -after.id)

    def idle_client(self) -> Client:
        """Return the client with the lowest number that has no request to send. It can be a new one."""
        clients, idle = self._clients, self._idle
        while idle and not _is_idle(clients[-idle[0]]):
            heappop(idle)
        if idle:
            return clients[-idle[0]]
        while not _is_idle(clients.get(-self._unread)):
            self._unread += 1
        return clients.get(-self._unread) or Client(-self._unread)

    def known_leader(self) -> int:
        """Return the leader of the first client that knows one, or 0."""
        informed = self._informed
        while informed and not self._clients[informed[0][1]].leader:
            heappop(informed)
        return self._clients[informed[0][1]].leader if informed else 0


def _is_idle(client: Client | None) -> bool:
    return client is None or (client.operation is None and not client.every_us)
