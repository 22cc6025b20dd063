"""Copy the last part of a long history into a new history, so that the old one can be deleted.

The new history starts with the state before its first event. The copied events have new numbers, which
begin at 0, and their old times. Messages that were sent before the start are only visible when they
arrive, as in an incomplete recording.
"""

from collections.abc import Callable
from typing import Any, TypeVar

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.core.sim.clients.client import Client, Operation
from raftviz.core.sim.events import Delivered, Event, Lost
from raftviz.core.sim.history import (
    FLIGHTS_PER_EVENT,
    NETWORK,
    Branch,
    History,
    Part,
    Record,
    State,
)
from raftviz.core.sim.host import Disk, Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.partial_state import PartlyKnownFlight
from raftviz.core.sim.world import Watcher
from raftviz.raft.addresses import Address
from raftviz.system.class_fields import with_changes

Copied = TypeVar("Copied")


class HistoryTail:
    """Copies the events of a branch from number ``first`` on into ``history``, in small steps.

    By default, this is the main branch.
    """

    def __init__(self, old: History, first: int, branch: Branch | None = None) -> None:
        self.first = first
        self._old = branch or old.root
        self._read = first
        state = old.state_at(self._old, first)
        self._begins_us = state.time_us
        self._copies: dict[Address, tuple[Any, Any]] = {}
        hosts = {server: self.host(host) for server, host in state.hosts.items()}
        clients = {address: self.client(client) for address, client in state.clients.items()}
        start = State(state.time_us, hosts, clients, state.network, {})
        recording = old.recording
        if recording is not None and first:
            recording = attrs.evolve(recording, complete=False)
        commits = self._old.committed(first).before_start()
        self.history = History(old.settings, start, recording, commits)
        self._parts: dict[Address, Part] = {**hosts, **clients, NETWORK: state.network}
        self._flights: dict[int, Flight] = {}

    def copy(self, most: int, watcher: Watcher) -> bool:
        """Copy up to ``most`` events, and pass them to ``watcher``. Return whether all events are copied."""
        last = min(len(self._old), self._read + most)
        branch = self.history.root
        for record in self._old.records(self._read, last):
            copied = self._copy_of(record)
            number = branch.append(copied, self._flights)
            watcher(branch, number, (copied,))
        self._read = last
        return last == len(self._old)

    def _copy_of(self, record: Record) -> Record:
        event = self._event(record.event)
        after = record.after
        if isinstance(after, Host):
            after = self.host(after)
        elif isinstance(after, Client):
            after = self.client(after)
        before, self._parts[record.part] = self._parts.get(record.part, record.before), after
        # An event can also change messages that were sent before the start. Leave them out.
        flights = tuple(
            self.flight(flight) for flight in record.flights if self.event(flight.cause) >= 0
        )
        self._flights.update((flight.id, flight) for flight in flights)
        cause = self.event(record.cause)
        return Record(
            record.time_us, event, cause, record.part, before, after, record.because, flights
        )

    def _event(self, event: Event) -> Event:
        if not isinstance(event, Delivered | Lost):
            return event
        flight = self.flight(event.flight)
        self._flights.pop(flight.id, None)
        return with_changes(event, flight=flight)

    # Convert the numbers of events

    def event(self, number: int) -> int:
        """Return the new number of an event. If the event is not copied, return -1."""
        return max(number - self.first, -1)

    def flight_id(self, old: int) -> int:
        """Return the new id of a message. It is negative if the message was sent before the start."""
        return old - self.first * FLIGHTS_PER_EVENT

    def flight(self, flight: Flight) -> Flight:
        """Return a copy of a message with the new numbers."""
        number = self.flight_id(flight.id)
        known = self._flights.get(number)
        cause = self.event(flight.cause)
        if cause < 0:
            fields = msgspec.structs.asdict(flight)
            fields |= {"id": number, "cause": -1, "unknown": flight.unknown | {"sent_us"}}
            return PartlyKnownFlight(**fields)
        copy = replace(flight, id=number, cause=cause)
        return known if known == copy else copy

    def host(self, host: Host) -> Host:
        """Return a copy of a server with the new numbers."""
        return replace(
            host,
            disk=self._copy_once(host.id, host.disk, self._disk),
            # In a real cluster, timers can fire late.
            timer_us=max(host.timer_us, self._begins_us),
            batch_us=max(host.batch_us, self._begins_us),
            timer_from_us=max(host.timer_from_us, self._begins_us),
            timer_cause=self.event(host.timer_cause),
            backlog=tuple(map(self.flight, host.backlog)),
            applies=tuple(
                replace(pending_apply, cause=self.event(pending_apply.cause))
                for pending_apply in host.applies
            ),
        )

    def _disk(self, disk: Disk) -> Disk:
        writes = tuple(replace(write, cause=self.event(write.cause)) for write in disk.writes)
        return replace(disk, writes=writes) if writes else disk

    def client(self, client: Client) -> Client:
        """Return a copy of a client in which no time is before the start of the new history."""
        return replace(
            client,
            operation=self._copy_once(client.id, client.operation, self._operation),
            wake_us=max(client.wake_us, self._begins_us),
            next_us=max(client.next_us, self._begins_us),
        )

    def _operation(self, operation: Operation | None) -> Operation | None:
        if operation is None or operation.invoked_us >= self._begins_us:
            return operation
        return replace(operation, invoked_us=self._begins_us)

    def _copy_once(self, address: Address, old: Copied, copy: Callable[[Copied], Copied]) -> Copied:
        """Copy a part of a server or client. If it has not changed, return the same copy as before."""
        known = self._copies.get(address)
        if known is None or known[0] is not old:
            known = self._copies[address] = old, copy(old)
        copied: Copied = known[1]
        return copied
