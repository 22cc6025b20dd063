"""Collect the messages that a fault has lost or has kept waiting."""

from collections.abc import Iterable
from typing import Self

import attrs

from raftviz.core.explain.causes.blames import action_of, end_of, losses_by
from raftviz.core.explain.causes.fates import exchange_of
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import Lost
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.raft.server import Leader

MOST_STOPPED = 100
"""At most this many stopped messages are collected for a fault, the earliest first."""


@attrs.frozen
class StoppedMessage:
    """A message, and the event in which it was lost or began to wait."""

    flight: Flight
    event: int


@attrs.frozen
class PastFault:
    """A fault and the messages that it stopped.

    ``number`` is the event in which the fault began. ``end`` is the event that ended it, or -1 while it lasts.
    """

    past: RunPast
    number: int
    end: int
    messages: tuple[StoppedMessage, ...]

    @classmethod
    def of(cls, past: RunPast, number: int) -> Self:
        """Find the end and the messages of a drop, hold, cut, partition, crash or pause."""
        record, end = past.record(number), end_of(past, number)
        act, messages = action_of(record), []
        if isinstance(act, acts.Hold):
            for held in record.flights:
                end = past.first_after(("changed in flight", held.id), number)
                flight = held.caught if isinstance(held, HeldFlight) else held
                messages.append(StoppedMessage(flight, number))
        elif isinstance(act, acts.Pause):
            then = past if end < 0 else past.before(end)
            for flight in then.host(record.part).backlog[:MOST_STOPPED]:
                arrival = max(number, exchange_of(then, flight).ended)
                messages.append(StoppedMessage(flight, arrival))
        else:
            for loss in losses_by(past, number, MOST_STOPPED):
                event = past.record(loss).event
                assert isinstance(event, Lost)
                messages.append(StoppedMessage(event.flight, loss))
        return cls(past, number, end, tuple(messages))

    @property
    def is_single(self) -> bool:
        """Whether the action concerns only one message."""
        return isinstance(action_of(self.past.record(self.number)), acts.Drop | acts.Hold)

    @property
    def stopped_host(self) -> Host | None:
        """The host that the action crashed or paused, in its state before the action."""
        before = self.past.record(self.number).before
        return before if isinstance(before, Host) else None

    @property
    def stopped_leader(self) -> Host | None:
        """The ``stopped_host``, if it was a running leader."""
        host = self.stopped_host
        return host if host and host.is_up and isinstance(host.server.role, Leader) else None

    def of_type(self, *types: type) -> list[StoppedMessage]:
        """Return the stopped messages of these types, the earliest first."""
        return [stopped for stopped in self.messages if type(stopped.flight.message) in types]


def events_of(messages: Iterable[StoppedMessage]) -> tuple[int, ...]:
    """Return the events that stopped the first and the last of these messages."""
    events = [stopped.event for stopped in messages]
    return tuple(sorted({*events[:1], *events[-1:]}))
