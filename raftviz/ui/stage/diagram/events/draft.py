"""Read the records of a scope once, and keep all but the heartbeats and retries that change nothing."""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache, cached_property
from itertools import groupby, islice

import attrs

from raftviz.core.changes.change import SAVES
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import HEARTBEAT_IDS, kinds_of
from raftviz.core.explain.event_words.message_words import DECIDING_FIELDS, decision_of
from raftviz.core.sim.actions.messages import MessageAction
from raftviz.core.sim.actions.servers import Timeout
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, Wrote
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.addresses import LOAD_CLIENTS
from raftviz.raft.extensions.reasons import COUNT_PRE_VOTE
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    PreVoteRequest,
    RequestVoteResponse,
    agreement_of,
    carries_data,
)
from raftviz.raft.reasons import COUNT_COPY, COUNT_VOTE, HOLD_COMMIT, SEND_TO_LEADER
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.events.broadcasts import (
    shortfall_marks,
    with_joined_follow_ups,
    without_implied_terms,
)
from raftviz.ui.stage.diagram.events.client_bars import client_bars
from raftviz.ui.stage.diagram.events.counts import with_counted
from raftviz.ui.stage.diagram.events.elections import with_joined_elections
from raftviz.ui.stage.diagram.events.lane_starts import starting_bars, starting_marks
from raftviz.ui.stage.diagram.events.marks import REFUSALS, MarkMaker
from raftviz.ui.stage.diagram.events.messages import (
    NOT_SENT,
    RESPONSES,
    STILL_LEADER,
    MessageIndex,
    ended_flight,
    serves_load,
    serves_read,
)
from raftviz.ui.stage.diagram.events.model import (
    DOT,
    NETWORK,
    ClientBar,
    Diagram,
    EventMark,
    LaneSign,
    MessageArrow,
    Spot,
)
from raftviz.ui.stage.diagram.events.rivals import with_rivals
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.visibility import shown_servers, shows_message

_MOST_CHANGES = 400
"""No sheet is wide enough for more changes, so a draft begins with this number of the last ones."""

QUIET = {*SAVES, Kind.LOST_MESSAGE, Kind.DETAIL, Kind.RETRY, Kind.KNOWN_COMMIT, Kind.REQUEST}

_REPEATABLE = {*REFUSALS, Kind.REPEATED_VOTE, Kind.DECISION, Kind.DETAIL}
"""The kinds of marks that leave their server as it was."""


class DiagramDraft:
    """The marks and arrows of a scope, from the event ``since`` on."""

    _ticks_each_term = False
    _compared: "DiagramDraft | None" = None

    def __init__(self, scope: DiagramScope) -> None:
        self.scope, self._branch = scope, scope.end.branch
        self._maker = MarkMaker(scope, ticks_each_term=self._ticks_each_term)
        self._lanes = {*shown_servers(scope)}
        self._diagrams: dict[tuple[int, bool], Diagram] = {}
        self._moves: dict[int, bool] = {}
        self.seen_with = cache(self._with_secrecy)
        """Returns the draft of the same events for an audience with another secrecy."""
        self._read()

    @cached_property
    def _numbers(self) -> Sequence[int]:
        """The events to read."""
        scope = self.scope
        events = range(max(min(scope.first, scope.past), scope.unread), scope.end.count)
        if scope.is_page:
            return events
        changing = (at for at in reversed(events) if not kinds_of(self._branch[at]) <= QUIET)
        oldest = (
            next(islice(changing, _MOST_CHANGES, None), None) if events[_MOST_CHANGES:] else None
        )
        return events if oldest is None else range(oldest + 1, events.stop)

    def _read(self) -> None:
        scope = self.scope
        first = min(scope.first, scope.past)
        self.since = first if scope.is_page else next(iter(self._numbers), first)
        self._messages = MessageIndex(scope, self.since, self._numbers)
        marks = self._with_last_counts() if self._lanes else ()
        self._marks = {mark.spot: with_counted(scope, mark, self.since) for mark in marks}
        self._counted = {number for mark in self._marks.values() for number, _ in mark.counted}
        """The events that deliver a response which counts toward a result."""
        self._events = defaultdict[int, list[int]](list)
        """For each lane, the numbers of its marks."""
        for number, lane in self._marks:
            self._events[lane].append(number)
        self.arrows = with_joined_follow_ups(scope, self._marks, [*self._read_arrows()])
        self._marks, self.arrows = with_rivals(scope, self._marks, self.arrows, self.since)
        shortfalls = {mark.spot: mark for mark in shortfall_marks(scope, self.arrows)}
        self.marks = [*without_implied_terms(shortfalls | self._marks, self.arrows)]

    def _with_secrecy(self, secrecy: Secrecy) -> "DiagramDraft":
        return type(self)(self.scope.until(attrs.evolve(self.scope.end, secrecy=secrecy)))

    def diagram(self, since: int = 0, *, joins_elections: bool = False) -> Diagram:
        """Return the diagram from an event on. Messages that are on their way come from its left edge."""
        key = min(max(since, self.since), self.scope.end.count), joins_elections
        if key not in self._diagrams:
            self._diagrams[key] = self._diagram(key[0], joins_elections=joins_elections)
        return self._diagrams[key]

    def _diagram(self, since: int, *, joins_elections: bool) -> Diagram:
        scope = self.scope
        marks, arrows = self._joined if joins_elections else (self.marks, self.arrows)
        is_cut = self.since > scope.first or any(
            scope.first <= mark.number < since for mark in marks
        )
        marks = [mark for mark in marks if mark.number >= since]
        arrows = [
            arrow
            for arrow in arrows
            if (arrow.end or arrow.origin) >= since or (scope.changes and arrow.is_passing(since))
        ]
        starts = starting_marks(scope, since, arrows, self._maker.clients)
        bars = (*starting_bars(scope, since, self._bars, self._maker.clients),)
        return Diagram(
            scope, since, starts, (*marks,), (*arrows,), is_cut, joins_elections, bars=bars
        )

    @cached_property
    def _bars(self) -> list[ClientBar]:
        return client_bars(self.scope, self._numbers, self._marks, self._maker.clients)

    @property
    def has_failed_elections(self) -> bool:
        """Whether joining elections changes the diagram."""
        return self._joined != (self.marks, self.arrows)

    def join_like(self, compared: "DiagramDraft") -> None:
        """Merge failed elections that both branches have only if ``compared`` merges them, too."""
        if compared is not self._compared:
            self._compared = compared
            vars(self).pop("_joined", None)
            self._diagrams.clear()

    @cached_property
    def _joined(self) -> tuple[list[EventMark], list[MessageArrow]]:
        other = self._compared
        compared = (other.scope, other.marks, other.arrows) if other else None
        return with_joined_elections(self.scope, self.marks, self.arrows, compared)

    # Marks

    def _with_last_counts(self) -> Iterator[EventMark]:
        """Yield the marks. If a leader counts several copies in a row without a commit, only the last count stays."""

        def series_of(mark: EventMark) -> object:
            only_counts = mark.signs == (DOT,) and len(mark.notes) == 1
            is_held = only_counts and self._branch[mark.number].has(HOLD_COMMIT)
            return (
                (mark.lane, self._move_of(mark.number))
                if is_held and mark.number != self.scope.focus
                else mark.number
            )

        return ([*series][-1] for _, series in groupby(self._read_marks(), series_of))

    def _read_marks(self) -> Iterator[EventMark]:
        """Yield the marks of the events in order, without heartbeats and retries that change nothing."""
        scope, said = self.scope, defaultdict[int, set[object]](set)
        named = {scope.focus, scope.story.awaited, *(harm.event for harm in scope.harms)}
        for number in self._numbers:
            record = self._branch[number]
            if (
                number not in named
                and is_routine(record)
                and not isinstance(record.event, ActionPerformed)
            ):
                continue
            request = ended_flight(record)
            mark = self._maker.mark(number, self._messages.answer(request) if request else None)
            if mark is None or not (
                mark.lane in self._lanes or (mark.lane == NETWORK and len(self._lanes) > 1)
            ):
                continue
            content = (
                request and (request.source, _content(request)),
                mark.signs,
                mark.notes,
                self._move_of(number),
            )
            is_retry = mark.kind in _REPEATABLE or (
                mark.kind is Kind.LOST_MESSAGE and request and request.source < 0
            )
            is_same = request and is_retry and kinds_of(record) <= QUIET
            if not is_same or mark.is_result or number in named:
                said[mark.lane].clear()
            elif content in said[mark.lane]:
                continue
            said[mark.lane].add(content)
            yield mark

    def _move_of(self, number: int) -> object:
        """Return a value that changes with each sentence and each action. After them, a retry is news again."""
        return self.scope.story.section_of(number), bisect_right(self._actions, number)

    @cached_property
    def _actions(self) -> list[int]:
        return sorted(self._branch.act_numbers(self.since, self.scope.end.count))

    # Arrows

    @cached_property
    def _acted_on(self) -> set[int]:
        """The ids of the messages that a named action has changed, or has made a server send."""
        records = (self._branch[number] for number, _ in self._marks if self.scope.names_actions)
        return {
            flight.id
            for record in records
            if isinstance(record.event, ActionPerformed)
            and isinstance(record.event.act, MessageAction | Timeout)
            for flight in record.flights
        }

    def _read_arrows(self) -> Iterator[MessageArrow]:
        messages, secrecy = self._messages, self.scope.end.secrecy
        requests = [
            it
            for it in messages.openers
            if self._lanes >= {it.source, it.target} and shows_message(it, secrecy)
        ]
        for _, exchange in sorted(self._exchanges(requests).items()):
            yield from self._exchange(exchange)
        for flight in self.scope.other.unsent:
            if self._lanes >= {flight.source, flight.target} and not secrecy.hides_explanations:
                yield messages.stub(flight, NOT_SENT)

    def _exchanges(self, requests: list[Flight]) -> dict[int, list[Flight]]:
        """Map the id of each drawn request to a list of the request and its drawn responses."""
        exchanges, tried = {}, set[object]()
        for request in requests:
            exchange = [request, *self._messages.responses(request)]
            attempt = request.source, request.target, _content(request), self._era_of(request)
            is_news = self._says_something(request) and attempt not in tried
            endings = self._messages.endings
            is_found = any(self.scope.step_concerns(it, endings.get(it.id)) for it in exchange)
            is_found |= any(it.id in self._acted_on for it in exchange)
            if is_news or is_found or any(map(self._has_effect, exchange)):
                tried.add(attempt)
                is_routine_reply = not (is_news or is_found) and self._only_tells_commit(exchange)
                exchanges[request.id] = [request] if is_routine_reply else exchange
        return exchanges

    def _only_tells_commit(self, exchange: list[Flight]) -> bool:
        """Return whether a request only announces a commit, and its responses change nothing."""
        request, *responses = exchange
        mark = self._marks.get((self._messages.endings.get(request.id, -1), request.target))
        if mark is None or mark.kind is not Kind.KNOWN_COMMIT or mark.words:
            return False
        return not any(map(self._has_effect, responses))

    def _era_of(self, request: Flight) -> int:
        """Return a number that a retry shares with its first attempt. A move or a new timeout is no retry."""
        is_new = isinstance(request.message, PreVoteRequest) or self._is_move(request)
        return request.cause if is_new else -1

    def _is_move(self, request: Flight) -> bool:
        if (cause := request.cause) not in self._moves:
            is_effect = isinstance(self._branch[cause].event, Delivered | Wrote)
            network_at = self.scope.end.history.network_at
            self._moves[cause] = not is_effect and network_at(self._branch, cause).is_whiteboard
        return self._moves[cause]

    def _says_something(self, request: Flight) -> bool:
        """Return False for a routine heartbeat, for other entries than the followed one, and for a response."""
        message, scope = request.message, self.scope
        if not isinstance(message, AppendEntriesRequest):
            return not isinstance(message, RESPONSES)
        if message.entries:
            return not scope.filter.entry or any(
                it.index == scope.filter.entry.index for it in message.entries
            )
        if serves_read(message, self._branch[request.cause].after, request.target):
            return True
        return (
            not scope.filter.entry
            and scope.end.secrecy.shows("heartbeats")
            and self._is_move(request)
        )

    def _has_effect(self, flight: Flight) -> bool:
        """Return whether a message ends in a mark or adds to a count, or whether an action has touched it."""
        end, message = self._messages.endings.get(flight.id), flight.message
        if end is None:
            return isinstance(flight, HeldFlight) and not self.scope.filter.entry
        record = self._branch[end]
        has_result = end in self._counted or (end, flight.target) in self._marks
        if has_result or record.has(COUNT_VOTE, COUNT_PRE_VOTE):
            return True
        if self.scope.filter.entry:
            return False
        if isinstance(record.event, Lost):
            return record.event.why == "dropped" and carries_data(message)
        if isinstance(message, AppendEntriesResponse) and isinstance(record.before, Host):
            counts = record.has(COUNT_COPY) if record.because else message.success
            is_open = counts and message.match_index > record.before.server.commit_index
            is_own = record.before.server.log.term_at(message.match_index) == message.term
            return (is_open and is_own) or serves_read(message, record.before, flight.source)
        # A recording can lack the reasons, and the write that ties a vote to its request.
        return isinstance(message, RequestVoteResponse) and not record.because

    def _exchange(self, flights: list[Flight]) -> Iterator[MessageArrow]:
        """Yield the arrows of a request and its responses. The receiver gets a sign if it has none."""
        messages, secrecy, origin = (
            self._messages,
            self.scope.end.secrecy,
            self._origin_of(flights[0]),
        )
        request = messages.arrow(flights[0], origin, origin)
        yield request
        responses = [flight for flight in flights[1:] if shows_message(flight, secrecy)]
        for flight in responses:
            yield messages.arrow(flight, self._origin_of(flight), origin)
        if not secrecy.hides_explanations and secrecy.shows_saving:
            yield from messages.unsent_responses(request)
        if request.goal and responses:
            self._add_answer(request.goal, request, responses[0])

    def _add_answer(self, spot: Spot, request: MessageArrow, response: Flight) -> None:
        """Show the answer to a heartbeat or a retry, or one for which a recording has no reason."""
        mark = (
            self._marks.get(spot)
            or self._maker.mark(spot[0], response)
            or EventMark(*spot, Kind.DETAIL)
        )
        agrees = agreement_of(response.message)
        is_known = agrees is not None and not response.unknown & DECIDING_FIELDS
        if is_known and all(sign.form in ("symbol", "term") for sign in mark.signs):
            answer = _agreement(request) if agrees else LaneSign("no", "no")
            signs = sorted((*mark.signs, answer), key=lambda sign: sign.form == "term")
            mark = attrs.evolve(mark, signs=tuple(sign for sign in signs if sign != DOT))
        self._marks[spot] = mark

    def _origin_of(self, flight: Flight) -> int:
        """Return the event in which the sender decided, unless something happened while it saved the decision."""
        decision, sent = decision_of(self.scope.end, flight), flight.cause
        if decision < 0 or self.scope.story.section_of(decision) != self.scope.story.section_of(
            sent
        ):
            return sent
        lanes = self._events[flight.source], self._events[NETWORK]
        is_direct = all(bisect_right(own, decision) == bisect_right(own, sent) for own in lanes)
        return decision if is_direct else sent


def _agreement(request: MessageArrow) -> LaneSign:
    """Return the sign of a server that agrees to a request. A pre-vote begins no term, so it has no color."""
    message = request.flight.message
    if isinstance(message, PreVoteRequest):
        return LaneSign("yes", "would vote")
    is_plain = isinstance(message, AppendEntriesRequest) and not request.label.endswith(
        STILL_LEADER
    )
    return LaneSign("yes", "ok" if is_plain else "yes", request.term)


def _content(flight: Flight) -> object:
    """Return what a retry repeats."""
    message = flight.message
    if isinstance(message, AppendEntriesRequest):
        return message.term, message.entries[-1:] or message.round
    return message


def is_routine(record: Record) -> bool:
    """Return whether an event belongs to a heartbeat that changes nothing, and for which no read waits.

    The requests of a load are routine, too, until they change a log.
    """
    if record.part in LOAD_CLIENTS:
        return True
    if serves_load(ended_flight(record)):
        return isinstance(record.event, Lost) or record.has(SEND_TO_LEADER)
    if len(record.because) != 1 or record.because[0].reason.id not in HEARTBEAT_IDS:
        return False
    role = record.before.server.role if isinstance(record.before, Host) else None
    return not (kinds_of(record) or (isinstance(role, Leader) and role.tasks.reads))
