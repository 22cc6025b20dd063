"""Collect the messages that a fault has lost or has kept waiting."""

from collections.abc import Iterable
from heapq import merge
from itertools import islice, permutations, product
from typing import Self

import attrs

from raftviz.core.explain.causes.blames import action_of, blame_for, end_of
from raftviz.core.explain.causes.fates import exchange_of
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import Lost
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.raft.server import Leader

_MOST_READ = 100
"""The search for stopped messages gives up after this many, the earliest first."""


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
    is_complete: bool
    """False if the search gave up, so that the fault may have stopped further messages."""

    @classmethod
    def of(cls, past: RunPast, number: int) -> Self:
        """Find the end and the messages of a drop, hold, cut, partition, crash or pause."""
        record, end = past.record(number), end_of(past, number)
        act, messages, losses = action_of(record), [], []
        if isinstance(act, acts.Hold):
            for held in record.flights:
                end = past.first_after(("changed in flight", held.id), number)
                flight = held.caught if isinstance(held, HeldFlight) else held
                messages.append(StoppedMessage(flight, number))
        elif isinstance(act, acts.Pause):
            then = past if end < 0 else past.before(end)
            for flight in then.host(record.part).backlog[:_MOST_READ]:
                arrival = max(number, exchange_of(then, flight).ended)
                messages.append(StoppedMessage(flight, arrival))
        else:
            losses = [*islice(_possible_losses(past, number, end), _MOST_READ)]
            for loss, _ in losses:
                event = past.record(loss).event
                if isinstance(event, Lost) and number in blame_for(past, loss):
                    messages.append(StoppedMessage(event.flight, loss))
        return cls(past, number, end, tuple(messages), len(losses or messages) < _MOST_READ)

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


def _possible_losses(past: RunPast, fault: int, end: int) -> Iterable[tuple[int, int]]:
    """Return the index's facts about the losses that a drop, crash, cut or partition may have caused, in order."""
    record, facts = past.record(fault), past.index.facts
    act, end = action_of(record), past.moment.count if end < 0 else end
    if isinstance(act, acts.Drop):
        return facts.forwards(("lost by", "dropped", 0), fault, min(fault + 2, end))
    if record.part:
        return facts.forwards(("lost by", "crashed", record.part), fault, end)
    old, new = past.network_after(fault - 1), past.network_after(fault)
    links = {link for link in permutations(past.moment.servers, 2) if new.is_cut(*link)}
    if new.isolated:
        ends = product(past.moment.servers, past.moment.state.clients)
        links |= {link for pair in ends for link in (pair, pair[::-1]) if new.is_cut(*link)}
    if isinstance(act, acts.Cut):
        links &= new.cuts - old.cuts
    return merge(*(facts.forwards(("lost", *link), fault, end) for link in links))


def events_of(messages: Iterable[StoppedMessage]) -> tuple[int, ...]:
    """Return the events that stopped the first and the last of these messages."""
    events = [stopped.event for stopped in messages]
    return tuple(sorted({*events[:1], *events[-1:]}))
