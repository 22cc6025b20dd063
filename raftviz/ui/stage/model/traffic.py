"""All messages in flight that the ring shows, with as much of their past as their motion needs."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Mapping, Sequence

import msgspec
from msgspec.structs import replace

from raftviz.core.sim.history import Record
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.ui.stage.model.bursts import BurstFinder, Bursts
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.model.messages import (
    MessageState,
    has_tag,
    message_state,
    shown_messages,
    shown_term,
)
from raftviz.ui.stage.model.servers import ServerState
from raftviz.ui.stage.model.state import StageState, is_shown
from raftviz.ui.stage.model.tallies import Tally

_WAITING = 0.8
"""The position on its curve at which a held message waits on the whiteboard."""


class MovingTraffic(msgspec.Struct, frozen=True):
    """The messages after ``count`` events. While a message or the run is unchanged, it stays the same object."""

    messages: Sequence[MessageState]
    count: int
    bursts: Bursts


class RestingTraffic(msgspec.Struct, frozen=True):
    """Messages that stand where they are at ``time_us``, and keep clear of the tallies of the servers."""

    messages: Sequence[MessageState]
    time_us: int
    tallies: tuple[Tally, ...]
    servers: tuple[ServerState, ...]
    clients: tuple[ClientState, ...]


class TrafficTracker:
    """Calculates the traffic of successive states. The previous state only saves work."""

    def __init__(self) -> None:
        self._run: tuple[object, ...] = ()
        self._basis: tuple[object, ...] = ()
        self._finder: BurstFinder | None = None
        self._flights: Mapping[int, Flight] = {}
        self._messages: Mapping[int, MessageState] = {}
        self._hosts: object = None
        self._terms: list[int] = []

    def traffic(self, state: StageState, *, has_words: bool) -> MovingTraffic | RestingTraffic:
        """Return the messages of a state. On the whiteboard and in a decision, no message is moving."""
        moment, cluster, finder = state.moment, state.cluster, self._finder
        if cluster.network.is_whiteboard or moment.secrecy.hides_cluster:
            self._finder, self._basis = None, ()
            return _resting_traffic(state, has_words=has_words)
        if (run := _run_of(state)) != self._run or finder is None:
            self._run, finder = run, BurstFinder(state)
        self._finder, finder.states = finder, (state, finder.states[0])
        if has_words and cluster.hosts is not self._hosts:
            self._hosts, self._terms = cluster.hosts, [*map(shown_term, cluster.hosts.values())]
        basis = run, state.backdrop, self._terms if has_words else None
        flights, old = self._flights if basis == self._basis else {}, self._messages

        # A load never lets the links drain, so planning the courses would take seconds for each frame.
        has_load = cluster.network.load or any(
            it.load and it.operation for it in cluster.clients.values()
        )

        def described(flight: Flight) -> MessageState:
            if has_words:
                return _with_past(state, flight, None if has_load else finder.start(moment, flight))
            return message_state(state, flight, has_words=False)

        self._messages = {
            number: old[number] if flights.get(number) is flight else described(flight)
            for number, flight in cluster.flights.items()
        }
        self._basis, self._flights = basis, cluster.flights
        messages = shown_messages(state, [*self._messages.values()])
        return MovingTraffic(messages, moment.count, finder)

    def sent_in(self, last: Record, state: StageState) -> list[MessageState] | None:
        """Return the messages of the last event, without words. If others have changed, too, return None."""
        if self._basis != (_run_of(state), state.backdrop, None):
            return None
        if not last.flights:
            return []
        details = state.details
        flights = [flight for flight in last.flights if is_shown(flight, details)]
        sent = [message_state(state, flight, has_words=False) for flight in flights]
        return shown_messages(state, sent)


def _run_of(state: StageState) -> tuple[object, ...]:
    """Return all that the replay of a burst depends on."""
    moment = state.moment
    hidden = moment.secrecy, moment.history.hidden_variants, moment.history.is_bug_hunt
    placing = state.reserved, state.backdrop.is_quiet, moment.staging.labels
    return moment.branch, hidden, placing, moment.staging.is_figure


def _with_past(state: StageState, flight: Flight, burst: int | None) -> MessageState:
    moment, before_hold, tagged_us = state.moment, None, None
    receiver = state.cluster.hosts.get(flight.target)
    message = message_state(state, flight, receiver, has_words=True)
    if isinstance(flight, HeldFlight):
        before_hold = message_state(state, flight.caught, receiver, has_words=True)

    def has_tag_at(count: int) -> bool:
        return has_tag(state, flight, moment.history.host_at(moment.branch, flight.target, count))

    if message.has_tag and not message.is_cut:
        counts = range(max(0, flight.cause + 1), moment.count + 1)
        if later := bisect_left(counts, 1, key=has_tag_at):
            tagged_us = moment.branch.time_at(counts[later])
    return replace(message, burst=burst, before_hold=before_hold, tagged_us=tagged_us)


def _resting_traffic(state: StageState, *, has_words: bool) -> RestingTraffic:
    """Let the messages that were held as they were sent wait in a line before their receivers."""
    hosts, time_us = state.cluster.hosts, state.moment.branch.time_at(state.moment.count)
    messages = [
        message_state(state, flight, hosts.get(flight.target), has_words=has_words)
        for flight in state.cluster.flights.values()
    ]
    waiting = [message for message in messages if message.is_held and not message.progress]
    placed = [message for message in messages if message not in waiting]
    curves = [(message.link, message.is_cut) for message in waiting]
    lengths, ahead = Counter(curves), Counter[object]()
    for message, curve in zip(waiting, curves, strict=True):
        placed.append(replace(message, progress=_WAITING * (1 - ahead[curve] / lengths[curve])))
        ahead[curve] += 1
    return RestingTraffic(
        shown_messages(state, placed), time_us, state.tallies, state.servers, state.clients
    )
