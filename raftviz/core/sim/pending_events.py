"""List the events that can happen next: timers, disk writes and messages in flight.

The simulator executes the earliest event. In a real network, any of these events could be the next
one, because messages, disk writes and timers can take any time.
"""

from collections.abc import Iterator
from enum import IntEnum
from operator import itemgetter

import attrs

from raftviz.core.sim.history import NETWORK, State
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import Address


class PendingEventKind(IntEnum):
    """The kinds of pending events, in the order in which simultaneous events happen."""

    WRITE = 0
    ARRIVAL = 1
    TIMER = 2
    BATCH = 3
    CLIENT = 4
    APPLY = 5
    LOAD = 6


# Reading a module variable is faster than reading an enum member.
WRITE, ARRIVAL, TIMER, BATCH, CLIENT, APPLY, LOAD = PendingEventKind


@attrs.frozen
class PendingEvent:
    """An event that can happen next.

    ``due_us`` is the time of the event, or ``NEVER`` if only a user can cause the event.
    ``address`` is the server or client that the event changes. ``flight`` is the message that
    arrives or is lost.
    """

    kind: PendingEventKind
    due_us: int
    address: Address
    flight: Flight | None = None


def pending_events(state: State) -> list[PendingEvent]:
    """Return all pending events, in the order in which they happen if the user performs no action.

    If several events are due at the same time, disk writes come first. Then follow messages in the
    order in which they were sent, then timers, batches, clients, slow state machines and the load.
    Events that only a user can cause come last.
    """
    every = list(_all(state))
    every.sort(key=_ORDER)
    return [event for *_, event in every]


_ORDER = itemgetter(0, 1, 2)
"""Sort pending events by time, then kind, then number. These integers are fast to compare."""


def _all(state: State) -> Iterator[tuple[int, int, int, PendingEvent]]:
    for number, flight in state.flights.items():
        due_us = flight.due_us
        yield due_us, ARRIVAL, number, PendingEvent(ARRIVAL, due_us, flight.target, flight)
    for alarm in _alarms(state):
        yield alarm.due_us, alarm.kind, abs(alarm.address), alarm


def _alarms(state: State) -> Iterator[PendingEvent]:
    for host in state.hosts.values():
        if host.is_up:
            yield PendingEvent(TIMER, host.timer_us, host.id)
            if host.batch_us < NEVER:
                yield PendingEvent(BATCH, host.batch_us, host.id)
            if host.applies:
                yield PendingEvent(APPLY, host.applies[0].due_us, host.id)
        if host.disk.writes and host.can_write:
            yield PendingEvent(WRITE, host.disk.writes[0].done_us, host.id)
    last_us = max((it.load.began_us for it in state.clients.values() if it.load), default=0)
    if (write_us := state.network.next_write_us(last_us)) < NEVER:
        yield PendingEvent(LOAD, write_us, NETWORK)
    for client in state.clients.values():
        if client.alarm_us < NEVER:
            yield PendingEvent(CLIENT, client.alarm_us, client.id)
