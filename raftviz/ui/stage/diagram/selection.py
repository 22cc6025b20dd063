"""Choose the marks and arrows of a diagram. It leaves out whole exchanges, and never a part of a majority.

A diagram that follows an entry spans several terms. Between servers, it has only the arrows that decide the entry's fate.
"""

from collections.abc import Iterator, Sequence
from enum import IntEnum, auto
from itertools import islice

import attrs

from raftviz.core.changes.change import Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import changes_between
from raftviz.core.changes.detection import HEARTBEAT_IDS
from raftviz.core.explain.wordings.change_words import COPIES_LABEL
from raftviz.core.properties.properties import ELECTION_SAFETY
from raftviz.core.sim.events import Lost
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import NEVER
from raftviz.raft.messages import (
    AppendEntriesRequest,
    ClientRequest,
    RequestVoteResponse,
    carries_data,
)
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.exchanges import NOT_SENT, Exchange, ExchangeFinder, ended_flight
from raftviz.ui.stage.diagram.marks import (
    MarkMaker,
    answers_read,
    is_timeout,
    with_joined_elections,
    with_joined_tickets,
)
from raftviz.ui.stage.diagram.model import CLIENTS, Diagram, DiagramScope, EventMark, MessageArrow
from raftviz.ui.stage.diagram.visibility import shown_kinds, shown_servers, shows_arrow

MOST_ARROWS = 12

_MOST_EVENTS, _MOST_SEARCHED = 300, 50_000
"""A diagram chooses among this number of the last events, and skips at most this number of heartbeats."""


class _Priority(IntEnum):
    """Why an exchange is wanted. The first ones are drawn even if they exceed the number of arrows."""

    DECISIVE = auto()
    DELAYED = auto()
    CAUSE = auto()
    SUPPORT = auto()
    REFUSAL = auto()
    OTHER = auto()


_PRIORITIES = {
    **dict.fromkeys((Kind.WIN, Kind.DELETION, Kind.STEP_DOWN, Kind.INSTALL), _Priority.CAUSE),
    Kind.COMMIT: _Priority.SUPPORT,
    **dict.fromkeys(
        (Kind.REFUSAL, Kind.PRE_REFUSAL, Kind.REJECTION, Kind.GIVE_UP), _Priority.REFUSAL
    ),
}


class DiagramDraft:
    """All that a diagram of a scope could show. A layout asks for less until the diagram fits."""

    def __init__(self, scope: DiagramScope) -> None:
        self.scope, branch, count = scope, scope.end.branch, scope.end.count
        searched = range(scope.first, count)[::-1][:_MOST_SEARCHED]
        recent = [*islice((at for at in searched if not _is_routine(branch[at])), _MOST_EVENTS + 1)]
        self._is_cut = len(recent) > _MOST_EVENTS or len(searched) < count - scope.first
        named = (*scope.causes, scope.focus, scope.awaited)
        events = sorted({*recent, *(at for at in named if at is not None and 0 <= at < count)})
        self._finder, self._maker = ExchangeFinder(scope, events), MarkMaker(scope)
        self._lanes, self._kinds = {CLIENTS, *shown_servers(scope)}, shown_kinds(scope.end)
        self._changes = {at: [*changes_between(branch, at, at + 1)] for at in events}
        self._timeouts = {
            at: branch[at].part for at in recent if any(map(is_timeout, self._changes[at]))
        }
        self._marks: dict[int, EventMark | None] = {}
        self.marks = with_joined_tickets([*filter(None, map(self._mark, events))], scope)
        self._majorities = {
            at: self._finder.majority(change)
            for at, changes in self._changes.items()
            for change in changes
            if change.kind in (Kind.WIN, Kind.COMMIT) and change.kind in self._kinds
        }
        self._won_terms = {mark.term for mark in self.marks if mark.kind is Kind.WIN}
        self._groups: dict[MessageArrow, Exchange] = {}
        """For each counted arrow, its majority, and all majorities that share arrows with this one."""
        for counted in self._majorities.values():
            group = self._with_majorities(counted)
            self._groups |= dict.fromkeys(group, group)
        self.wishes = [*dict.fromkeys(self._all_wishes())]
        self._by_content = {self.content(wanted[0]): wanted for _, wanted in reversed(self.wishes)}

    def content(self, arrow: MessageArrow) -> object:
        """Return a value that is equal for the same message in the same sentence of two runs."""
        message = arrow.flight.message
        return (
            self.scope.section_of(arrow.origin),
            arrow.lanes,
            type(message),
            getattr(message, "term", 0),
            arrow.words.entries,
        )

    def counterparts(self, arrows: Exchange, other: "DiagramDraft") -> Iterator[MessageArrow]:
        """Yield the exchanges of this run that match arrows of the ``other`` run."""
        for arrow in arrows:
            if arrow.origin < (self.scope.focus or 0) and arrow.fate != "unsent":
                yield from self._whole(self._finder.of(arrow.flight))
            else:
                yield from self._by_content.get(other.content(arrow), ())

    def diagram(self, arrows: dict[MessageArrow, None], since: int, *, has_causes: bool) -> Diagram:
        """Return the diagram with these arrows, and with the marks from the event ``since`` on."""
        ends = {at for arrow in arrows for at in (arrow.origin, arrow.end) if at is not None}
        marks = {
            mark.number: mark
            for mark in self.marks
            if mark.number >= since
            and (
                has_causes
                or mark.number >= self.scope.first
                or mark.number in (*ends, self.scope.focus, *self.scope.rivals)
            )
        }
        marks |= {at: mark for at in ends - self._changes.keys() if (mark := self._mark(at))}
        kept = (
            self._with_omissions(mark, arrows)
            for at, mark in sorted(marks.items())
            if self._stands_alone(mark) or at in (*ends, self.scope.focus, self.scope.awaited)
        )
        drawn = {
            *ends,
            *self._maker.harmed_at,
            *filter(None, (self.scope.focus, self.scope.awaited)),
        }
        joined = with_joined_elections(kept, self._timeouts, drawn, self.scope.focus)
        ordered = sorted(arrows, key=lambda arrow: arrow.origin)
        return Diagram(
            self.scope, tuple(joined), tuple(ordered), self._is_cut or since > 0, has_causes
        )

    def _stands_alone(self, mark: EventMark) -> bool:
        """Return whether a mark is drawn even if no arrow begins or ends at it."""
        if self.scope.entry is None:
            return mark.kind is not Kind.DECISION
        if mark.kind is Kind.ELECTION:
            return mark.term in self._won_terms or self._is_undecided(mark.term)
        return mark.kind not in (Kind.DECISION, Kind.VOTE, Kind.REJECTION)

    def _is_undecided(self, term: int) -> bool:
        return term > max(self._won_terms, default=0)

    def _decides_fate(self, arrow: MessageArrow) -> bool:
        """Return whether a message copies or deletes the followed entry, or is a vote that counts."""
        message, entry = arrow.flight.message, self.scope.entry
        if isinstance(message, RequestVoteResponse):
            return arrow in self._groups or (
                message.vote_granted and self._is_undecided(message.term)
            )
        result = None if arrow.end is None else self._mark(arrow.end)
        if result and result.kind in (Kind.COPY, Kind.DELETION):
            return True
        return entry in arrow.words.entries

    def _mark(self, number: int) -> EventMark | None:
        if number not in self._marks:
            changes = self._changes.get(number) or changes_between(
                self.scope.end.branch, number, number + 1
            )
            self._marks[number] = self._maker.mark(number, [*changes])
        mark = self._marks[number]
        return mark if mark and mark.lane in self._lanes and self._kinds else None

    def _with_omissions(self, mark: EventMark, arrows: dict[MessageArrow, None]) -> EventMark:
        """If the majority of a result is left out, let the result say so."""
        counted = self._majorities.get(mark.number, ())
        if self.scope.entry and mark.kind is Kind.WIN:
            counted = tuple(filter(self._decides_fate, counted))
        is_drawn = all(arrow in arrows for arrow in counted)
        if is_drawn or not self.scope.end.secrecy.shows("other_servers"):
            return mark
        if mark.kind is Kind.COMMIT and arrows.keys().isdisjoint(counted):
            return attrs.evolve(mark, words=f"{COPIES_LABEL}, {mark.words}")
        has_company = mark.kind is Kind.COMMIT or (
            mark.kind is Kind.WIN and Kind.VOTE in self._kinds
        )
        if not has_company:
            return mark
        voters = sorted({arrow.flight.source for arrow in counted} - {mark.lane})
        names = ", ".join(map(self.scope.end.naming.name, voters))
        return attrs.evolve(mark, words=f"{mark.words} with {names}", named=tuple(voters))

    def _all_wishes(self) -> Iterator[tuple[_Priority, Exchange]]:
        """Yield the exchanges that may be drawn, each with the majorities to which it belongs."""
        seen: dict[object, int] = {}
        for priority, exchange in self._exchanges():
            if not (arrows := self._whole(exchange)):
                continue
            content = tuple(
                (arrow.lanes, arrow.words.text, arrow.words.entries, arrow.fate)
                for arrow in exchange
            )
            is_repeat = seen.setdefault(content, exchange[0].origin) != exchange[0].origin
            if priority < _Priority.SUPPORT or not is_repeat:
                yield priority, arrows

    def _with_majorities(self, exchange: Exchange) -> Exchange:
        counted = (other for arrow in exchange for other in self._groups.get(arrow, ()))
        return tuple(dict.fromkeys((*exchange, *counted)))

    def _whole(self, exchange: Exchange) -> Exchange:
        """Return an exchange with the majorities to which it belongs, or nothing if a part of them is secret.

        If only chosen servers have lanes, their part of a majority stays, and the result names all its servers.
        """
        arrows = [
            arrow
            for arrow in self._with_majorities(exchange)
            if self._lanes.issuperset(arrow.lanes)
            and (self.scope.entry is None or CLIENTS in arrow.lanes or self._decides_fate(arrow))
        ]
        secrecy = self.scope.end.secrecy
        return tuple(arrows) if all(shows_arrow(arrow, secrecy) for arrow in arrows) else ()

    def _exchanges(self) -> Iterator[tuple[_Priority, Exchange]]:
        scope, finder = self.scope, self._finder
        if scope.end.secrecy.hides_cluster:
            return
        rivals = (
            found.event + 1 for found in self._maker.violations if found.property is ELECTION_SAFETY
        )
        quiet_from = min(scope.quiet_from, next(rivals, NEVER) if scope.stops else NEVER)
        tickets = {mark.number for mark in self.marks if mark.lane == CLIENTS}
        for number, changes in self._changes.items():
            if number in tickets or number == scope.focus:
                yield _Priority.DECISIVE, finder.at(number)
            elif number < quiet_from:
                exchange = finder.at(number) or self._majorities.get(number, ())
                if exchange and (priority := self._priority(number, changes, exchange)):
                    yield priority, exchange
        for flight in scope.unsent:
            yield _Priority.DECISIVE, (finder.stub(flight, NOT_SENT),)
        for flight in () if scope.is_explanation else scope.end.state.flights.values():
            exchange = finder.of(flight) if scope.first <= flight.cause < quiet_from else ()
            if any(arrow.note for arrow in exchange):
                yield _Priority.SUPPORT, exchange
            elif exchange and not (scope.stops or scope.causes or exchange[0].words.is_routine):
                yield _Priority.OTHER, exchange

    def _priority(self, number: int, changes: list[Change], exchange: Exchange) -> _Priority | None:  # noqa: PLR0911 - one return for each rule
        scope, request, event = self.scope, exchange[0], self.scope.end.branch[number].event
        kinds = {change.kind for change in changes} & self._kinds
        if scope.entry and request.words.entries and Kind.DELETION not in kinds:
            return _Priority.CAUSE if scope.entry in request.words.entries else None
        is_dropped = isinstance(event, Lost) and event.why == "dropped"
        if number in self._maker.harmed_at or (
            number >= scope.first and (is_dropped or any(arrow.note for arrow in exchange))
        ):
            return _Priority.DELAYED
        if isinstance(event, Lost) and scope.stops:
            return None  # The dotted lane or the tear already explains such a loss.
        if isinstance(request.flight.message, ClientRequest):
            # The tile of a new entry already shows its request.
            return None if Kind.APPEND in kinds or Kind.REDIRECT in kinds else _Priority.CAUSE
        if number in scope.causes or any(map(answers_read, changes)):
            return _Priority.CAUSE
        priorities = [_PRIORITIES[kind] for kind in kinds if kind in _PRIORITIES]
        if request.origin < scope.first and scope.stops:
            return min((found for found in priorities if found < _Priority.REFUSAL), default=None)
        is_futile = isinstance(event, Lost) and event.why == "crashed"
        is_idle = request.words.is_routine or request.flight.target < 0 or is_futile
        return min(priorities, default=None if is_idle else _Priority.OTHER)


def select(
    drafts: Sequence[DiagramDraft],
    most_arrows: int = MOST_ARROWS,
    since: Sequence[int] = (0, 0),
    *,
    has_causes: bool = True,
) -> list[Diagram]:
    """Return diagrams with about this number of arrows each, from their events ``since`` on.

    What happens in both runs is drawn in both or in neither. Otherwise, an omission would look like a difference.
    """
    chosen = [dict[MessageArrow, None]() for _ in drafts]
    wishes = [(priority, wanted, draft) for draft in drafts for priority, wanted in draft.wishes]
    lowest = max(_Priority)
    for priority, wanted, owner in sorted(wishes, key=lambda wish: (wish[0], wish[1][0].origin)):
        is_decisive = priority is _Priority.DECISIVE
        is_past = all(arrow.end is not None and arrow.end < owner.scope.first for arrow in wanted)
        if (
            priority > lowest
            or wanted[0].origin < since[drafts.index(owner)]
            or (is_past and not (has_causes or is_decisive))
            or (not is_decisive and all(arrow in chosen[drafts.index(owner)] for arrow in wanted))
        ):
            continue
        more = [
            arrows | dict.fromkeys(wanted if draft is owner else draft.counterparts(wanted, owner))
            for draft, arrows in zip(drafts, chosen, strict=True)
        ]
        if any(
            arrow.origin < first
            for arrows, first in zip(more, since, strict=False)
            for arrow in arrows
        ):
            continue
        # The arrow to a ticket has no token, so it needs hardly any room.
        counts = (
            len({arrow.bundle for arrow in arrows if arrow.flight.target > 0}) for arrows in more
        )
        if is_decisive or max(counts) <= most_arrows:
            chosen = more
        else:
            lowest = priority
    return [
        draft.diagram(arrows, first, has_causes=has_causes)
        for draft, arrows, first in zip(drafts, chosen, since, strict=False)
    ]


def _is_routine(record: Record) -> bool:
    """Return whether an event belongs to a heartbeat that nothing has disturbed, and for which no read waits."""
    flight, host = ended_flight(record), record.before
    if isinstance(record.event, Lost) and record.event.why != "dropped":
        message = record.event.flight.message
        return isinstance(message, AppendEntriesRequest) and not message.entries
    if len(record.because) != 1 or record.because[0].reason.id not in HEARTBEAT_IDS:
        return False
    if flight and (flight.since_us >= 0 or carries_data(flight.message)):
        return False
    role = host.server.role if isinstance(host, Host) else None
    return not (isinstance(role, Leader) and role.tasks.reads)
