"""The queue of the simulator, which determines the event that happens next.

Events at the same time happen in a fixed order: disk writes, then messages in the order in which
they were sent, then timers, batches, clients, slow state machines and the load. Within each
group, lower numbers come first.
"""

from collections.abc import Iterable, Mapping
from heapq import heappop, heappush

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, Network
from raftviz.core.sim.pending_events import (
    APPLY,
    ARRIVAL,
    BATCH,
    CLIENT,
    LOAD,
    TIMER,
    WRITE,
    PendingEventKind,
)
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import Address

QueuedEvent = tuple[int, PendingEventKind, int]
"""The time and the kind of an event, and the number of its server, message or client.

The number of a client is its address without the minus sign.
"""


class EventQueue:
    """The pending events of a simulation, sorted by time.

    The queue can contain events that were postponed or canceled. To skip them, the queue looks up
    the current state in ``hosts``, ``flights`` and ``clients``, which the simulator updates.
    """

    def __init__(
        self,
        hosts: Mapping[int, Host],
        flights: dict[int, Flight],
        clients: Mapping[Address, Client],
        network: Network,
    ) -> None:
        self._hosts = hosts
        self._flights = flights
        self._clients = clients
        self._events: list[QueuedEvent] = []
        self._timers: dict[int, int] = {}
        """The earliest time in the queue for the timer of each server."""
        self._last_write_us = 0
        """When the load began its last write."""
        self.add_network(network)
        self.add_flights(flights.values())
        for host in hosts.values():
            self.add_host(host)
        for client in clients.values():
            self.add_client(client)

    def next_us(self) -> int:
        """Return the time of the next event, or ``NEVER`` if no event is pending."""
        events = self._events
        while events:
            due_us, kind, number = events[0]
            if self._is_due(due_us, kind, number):
                return due_us
            heappop(events)
            self._forget(due_us, kind, number)
        return NEVER

    def next_arrival(self) -> Flight | None:
        """If the next event is the arrival of a message, return this message."""
        if self.next_us() == NEVER or self._events[0][1] is not ARRIVAL:
            return None
        flight = self._flights[self._events[0][2]]
        return flight if flight.lost_us is None else None

    def pop(self, until_us: int = NEVER) -> QueuedEvent | None:
        """Remove the next event and return it. If there is no event up to ``until_us``, return None."""
        events = self._events
        while events and events[0][0] <= until_us:
            event = due_us, kind, number = heappop(events)
            # Nine of ten events are messages that arrive as planned.
            flight = self._flights.get(number) if kind is ARRIVAL else None
            if flight is not None and flight.arrives_us == due_us and flight.lost_us is None:
                return event
            if self._is_due(due_us, kind, number):
                if kind is TIMER:
                    self._timers.pop(number, None)
                return event
            self._forget(due_us, kind, number)
        return None

    def _forget(self, due_us: int, kind: PendingEventKind, number: int) -> None:
        """Forget an event that was postponed or canceled. If it is a timer, add its new time."""
        if kind is TIMER and self._timers.get(number) == due_us:
            del self._timers[number]
            self.add_timer(self._hosts[number])

    def clear(self) -> None:
        """Remove all events."""
        self._events.clear()
        self._timers.clear()

    def add_flights(self, flights: Iterable[Flight]) -> None:
        """Store new or changed messages in ``flights``, and add their arrivals or losses."""
        for flight in flights:
            self._flights[flight.id] = flight
            due_us = flight.arrives_us if flight.lost_us is None else flight.lost_us
            if due_us < NEVER:  # otherwise, a user holds the message
                heappush(self._events, (due_us, ARRIVAL, flight.id))

    def add_host(self, host: Host) -> None:
        """Add all pending events of a server."""
        self.add_timer(host)
        self.add_batch(host)
        self.add_write(host)
        self.add_apply(host)

    def add_timer(self, host: Host) -> None:
        """Add the time at which the timer of a server expires.

        Timers are reset very often, for example by each heartbeat. To keep the queue short, do not
        add a time if the queue contains an earlier time for the same timer. When this time is
        reached, ``next_us`` adds the new time.
        """
        server = host.server.id
        if host.timer_us < self._timers.get(server, NEVER) and host.is_up:
            self._timers[server] = host.timer_us
            heappush(self._events, (host.timer_us, TIMER, server))

    def add_write(self, host: Host) -> None:
        """Add the end of the current disk write of a server."""
        if host.disk.writes and host.disk.writes[0].done_us < NEVER:
            heappush(self._events, (host.disk.writes[0].done_us, WRITE, host.server.id))

    def add_batch(self, host: Host) -> None:
        """If a leader is collecting commands, add the time at which the leader sends them."""
        if host.batch_us < NEVER:
            heappush(self._events, (host.batch_us, BATCH, host.id))

    def add_apply(self, host: Host) -> None:
        """If committed entries wait for a slow state machine, add the time at which it applies the first."""
        if host.applies:
            heappush(self._events, (host.applies[0].due_us, APPLY, host.id))

    def add_client(self, client: Client) -> None:
        """Add the time at which a client sends or repeats a request."""
        if (alarm_us := client.alarm_us) < NEVER:
            heappush(self._events, (alarm_us, CLIENT, -client.id))
        if client.load and client.load.began_us > self._last_write_us:
            self._last_write_us = client.load.began_us
            self.add_network(self._network)

    def add_network(self, network: Network) -> None:
        """Add the time at which the load begins its next write."""
        self._network = network
        self._next_write_us = network.next_write_us(self._last_write_us)
        if self._next_write_us < NEVER:
            heappush(self._events, (self._next_write_us, LOAD, 0))

    def _is_due(self, due_us: int, kind: PendingEventKind, number: int) -> bool:  # noqa: PLR0911 - one for each kind
        """Return False if an event of the queue was postponed or canceled, otherwise True."""
        if kind is ARRIVAL:
            flight = self._flights.get(number)
            return flight is not None and due_us == (
                flight.arrives_us if flight.lost_us is None else flight.lost_us
            )
        if kind is CLIENT:
            return self._clients[-number].alarm_us == due_us
        if kind is LOAD:
            return due_us == self._next_write_us
        host = self._hosts[number]
        if kind is TIMER:
            return host.timer_us == due_us and host.is_up
        if kind is BATCH:
            return host.batch_us == due_us and host.is_up
        if kind is APPLY:
            return bool(host.applies) and host.applies[0].due_us == due_us and host.is_up
        writes = host.disk.writes
        return bool(writes) and writes[0].done_us == due_us and host.can_write
