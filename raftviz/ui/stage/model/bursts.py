"""Finds and replays *bursts*: the events since the last time at which the network was quiet.

Traffic that never rests has no such start. If it is slow enough to watch, a burst begins at regular intervals.
So a jump in time never has to replay more than a few events.
"""

from collections.abc import Collection
from functools import lru_cache, partial
from typing import Protocol

import attrs

from raftviz.core.explain.event_words.message_words import message_words
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.ui.stage.model.messages import MessageState, message_state, shown_messages, shown_term
from raftviz.ui.stage.model.ring import RingOccupants, ring_occupants
from raftviz.ui.stage.model.state import StageState, placed_in, stage_state

LONGEST_BURST = 128
"""The maximum number of events of a burst."""

_INTERVAL = 96
"""The number of events between two bursts in slow traffic that never rests."""

SLOW_FLIGHT_US = 30_000
"""A message that takes this long is slow. Faster traffic that never rests is too much to plan while it plays."""

_MOST_SERVERS = 7
"""So is the traffic of more servers, even if it is slow."""

MOST_PLANNED = 32
"""Among more messages, a new token would find no free course, so it does not search for one."""


class BurstEvents(Protocol):
    """The events of a burst as plain values. ``flying`` has the ids of the messages in flight at ``time_us``."""

    time_us: int
    flying: Collection[int]

    def advance(self) -> RingOccupants | None:
        """Go to the start, or to the next event. Return the occupants of the ring if they can have changed."""

    def changes(self, *, has_words: bool, wants_all: bool) -> list[MessageState] | None:
        """Return the shown messages that the event has sent or changed, or None if it has changed none."""


class Bursts(Protocol):
    """The bursts of one run."""

    def replay(self, start: int) -> BurstEvents:
        """Return the burst that begins after this number of events."""


class BurstFinder:
    """Finds the starts of bursts. Successive messages lead back over the same events, so it remembers them."""

    def __init__(self, state: StageState) -> None:
        self.states = state, state
        """The displayed state and the previous one, which a replay need not calculate again."""
        self._first_cause = lru_cache(4 * LONGEST_BURST)(partial(_first_cause, state.moment))

    def start(self, moment: Moment, flight: Flight) -> int | None:
        """Return the number of events before the burst of a message, or None if it belongs to no burst.

        If the network is never empty, it is enough for a token that no other token moves between servers.
        """
        sent = min(max(0, flight.cause), moment.count)
        for only_tokens in (False, True):
            start = sent
            while sent - start < LONGEST_BURST:
                if (first := self._first_cause(start, only_tokens=only_tokens)) is None:
                    return None
                if first >= start:
                    return start
                start = first
            if message_words(moment, flight) is None:
                return None
        moving = flight.caught if isinstance(flight, HeldFlight) else flight
        is_slow = moving.arrives_us - moving.sent_us >= SLOW_FLIGHT_US
        return sent - sent % _INTERVAL if is_slow and len(moment.servers) <= _MOST_SERVERS else None

    def replay(self, start: int) -> BurstEvents:
        """Return the burst that begins after this number of events."""
        return _BurstReplay(self, start)


def _first_cause(moment: Moment, count: int, *, only_tokens: bool) -> int | None:
    """Return the event that sent the oldest message in flight after ``count`` events, or None in a crowd."""

    def is_moving_token(flight: Flight) -> bool:
        is_moving = min(flight.source, flight.target) > 0 and type(flight) is not HeldFlight
        return is_moving and message_words(moment, flight) is not None

    if len(flights := moment.branch.flights(count)) > MOST_PLANNED:
        return None
    counted = filter(is_moving_token if only_tokens else None, flights.values())
    return max(0, min([flight.cause for flight in counted], default=count))


class _BurstReplay:
    """Reads ``BurstEvents`` from the history."""

    def __init__(self, finder: BurstFinder, start: int) -> None:
        self._finder, self._state = finder, finder.states[0]
        self._start, self._count, self.time_us = start, start - 1, 0
        self._flights = dict(self._state.moment.branch.flights(start))
        self._hosts: dict[int, Host] = {}
        self.flying: Collection[int] = self._flights.keys()
        self._changed: Collection[Flight] | None = None
        """The messages that the event has changed. None stands for all."""

    def advance(self) -> RingOccupants | None:
        branch, count = self._state.moment.branch, self._count + 1
        self._count, self.time_us = count, branch.time_at(count)
        if count > self._start:
            record = branch[count - 1]
            record.update_flights(self._flights)
            self._changed = None if _changes_term(record) else record.flights
            if isinstance(record.after, Host):
                self._hosts[record.part] = record.after
            # Only clients, the network and new servers change the layout.
            if record.part > 0 and not record.creates_server:
                return None
        before, self._state = self._state, self._state_at(count)
        self._hosts = dict(self._state.cluster.hosts)
        old, new = before.backdrop.network, self._state.backdrop.network
        if old is not new and old != new:
            self._changed = None
        occupants, shown = ring_occupants(self._state), self._finder.states[0].backdrop
        if not shown.is_quiet:
            return occupants
        # A course only applies to the same curve, so the servers must stand where a lesson shows them.
        return occupants._replace(bug_words=shown.bug_words, keeps_badge_room=True)

    def changes(self, *, has_words: bool, wants_all: bool) -> list[MessageState] | None:
        if (changed := self._changed) is None or wants_all:
            changed = self._flights.values()
        elif not changed:
            return None
        state, hosts = self._state, self._hosts
        addresses = {*state.cluster.hosts, *state.cluster.clients}
        flights = [flight for flight in changed if {flight.source, flight.target} <= addresses]
        messages = [
            message_state(state, flight, hosts.get(flight.target), has_words=has_words)
            for flight in flights
        ]
        return shown_messages(state, messages)

    def _state_at(self, count: int) -> StageState:
        """Return the state after ``count`` events, without a violation or a planned partition."""
        moment, reserved = self._state.moment, self._state.reserved
        for state in self._finder.states:
            # A slide can have changed the clients of a state, and a page the badge of its bugs.
            network = state.backdrop.network
            is_plain = not (reserved or state.violations or network.all_variants)
            if state.moment.count == count and is_plain and network is state.cluster.network:
                return state
        moment = attrs.evolve(moment, count=count, time_us=moment.branch.time_at(count))
        return placed_in(stage_state(moment), reserved)


def _changes_term(record: Record) -> bool:
    """Return whether an event changes the term of a server, on which the tags of its messages depend."""
    old, new = record.before, record.after
    return isinstance(old, Host) and isinstance(new, Host) and shown_term(old) != shown_term(new)
