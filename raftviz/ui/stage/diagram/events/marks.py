"""Turn the changes of an event into one mark: its signs on the lane, and the notes beside them."""

from bisect import bisect_left
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of, kinds_of
from raftviz.core.explain.event_words.change_words import (
    LABELS,
    LABELS_WITH_TERMS,
)
from raftviz.core.reason_words.table import words_for
from raftviz.core.sim.fault_reasons import APPOINTED, DAMAGE
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, Network
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.messages import ReadIndexResponse, carries_data
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.events.action_names import with_action_name
from raftviz.ui.stage.diagram.events.clients import ClientNotes
from raftviz.ui.stage.diagram.events.contrast import (
    change_label,
    decision_labels,
    is_refused_action,
)
from raftviz.ui.stage.diagram.events.counts import is_result
from raftviz.ui.stage.diagram.events.faults import network_mark
from raftviz.ui.stage.diagram.events.harms import with_forbidden, with_harm
from raftviz.ui.stage.diagram.events.labels import (
    WITH_WORDS,
    is_telling_commit,
    own_label,
    stays_leader,
    word_notes,
)
from raftviz.ui.stage.diagram.events.messages import ended_flight
from raftviz.ui.stage.diagram.events.model import DOT, EventMark, LaneNote, LaneSign
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.tiles import changed_tiles
from raftviz.ui.stage.diagram.events.visibility import shown_kinds
from raftviz.ui.stage.model.messages import shown_term

ELECTIONS = Kind.ELECTION, Kind.PRE_ELECTION
REFUSALS = Kind.REFUSAL, Kind.PRE_REFUSAL, Kind.REJECTION, Kind.REDIRECT

WITH_SYMBOL = {*INTERRUPTIONS, *SAVES, *ELECTIONS, Kind.WIN, Kind.STEP_DOWN, Kind.COMMIT}

_MARKED = {
    *WITH_SYMBOL, *WITH_WORDS, *REFUSALS, Kind.VOTE, Kind.REPEATED_VOTE, Kind.PRE_VOTE, Kind.APPEND,
    Kind.KNOWN_COMMIT, Kind.COPY, Kind.DELETION, Kind.INSTALL, Kind.SNAPSHOT, Kind.STOP_ASKING, Kind.TERM, Kind.LOST_TERM,
}  # fmt: skip

_TIMEOUTS = {extensions.ASK_PRE_VOTES.id: Kind.PRE_ELECTION, why.START_ELECTION.id: Kind.ELECTION}

_WITHOUT_OWN_MARK = APPOINTED, DAMAGE, why.STAY_LEADER
"""These reasons get no mark of their own. They label another change, such as a new leader."""


class MarkMaker:
    """Makes the marks of a scope."""

    def __init__(self, scope: DiagramScope, *, ticks_each_term: bool = False) -> None:
        self._ticks_each_term = ticks_each_term
        self._scope, self._end, self._shown = scope, scope.end, shown_kinds(scope.end)
        secrecy = scope.end.secrecy
        if scope.other.end and not (secrecy.hides_conclusions or "commits" in secrecy.untaught):
            self._shown.add(Kind.COMMIT)  # The sentences of a story name each commit of a leader.
        self.clients = ClientNotes(scope)
        self.ticked: set[int] = set()
        """The events in which a follower gets a commit tick, even if later commits follow."""

    def mark(self, number: int, response: Flight | None = None) -> EventMark | None:
        """Return the mark of an event in which a server has sent this ``response``, or None if it needs none."""
        return with_action_name(self._mark_of_changes(number, response), self._scope, number)

    def _mark_of_changes(self, number: int, response: Flight | None) -> EventMark | None:
        """Return the mark for what an event has changed, or None if there is nothing to draw."""
        scope, record = self._scope, self._end.branch[number]
        before, after = record.before, record.after
        if record.creates_server or not (isinstance(before, Host) and isinstance(after, Host)):
            return self._mark_without_decision(number, record)
        changes = [change for change in _in_order(record, number) if self._is_marked(change)]
        tiles = [*changed_tiles(scope, before, after, compacts=record.has(why.COMPACT))]
        term = shown_term(after) if self._end.secrecy.shows_terms else 0
        signs = (*self._signs(changes, tiles, term, response),) if changes else (*tiles,)
        if (
            signs
            and signs[0].form == "snapshot"
            and record.has(why.COMPACT)
            and ended_flight(record)
        ):
            signs = DOT, *signs  # An arrow that ends in a snapshot would seem to carry it.
        tickets = self.clients.tickets(number) if Kind.RESPONSE in self._shown else []
        notes = (
            *word_notes(scope, number, changes, self._shown, term),
            *tickets,
            *self.clients.requests(number, has_tile=record.has(why.LEADER_APPENDS, why.GATHER)),
        )
        kind = min((change.kind for change in changes), default=Kind.DETAIL)
        has_result = bool(tickets) or any(map(is_result, changes))
        mark = EventMark(number, after.id, kind, signs or (DOT,), notes, has_result)
        mark = with_forbidden(with_harm(mark, scope), scope)
        is_needed = kind is Kind.STOP_ASKING or number in (scope.focus, scope.story.awaited)
        return mark if signs or mark.notes or is_needed else None

    def _mark_without_decision(self, number: int, record: Record) -> EventMark | None:
        scope, before, after = self._scope, record.before, record.after
        if isinstance(after, Host):
            start = LaneSign("symbol", kind=Kind.RESTART)
            return EventMark(
                number, after.id, Kind.DETAIL, (start,), (LaneNote("words", "starts"),)
            )
        if number == scope.focus and scope.other.instead and is_refused_action(record):
            words = "".join(decision_labels(scope, {}, self._shown))
            notes = (LaneNote("words", words),) if words else ()
            return EventMark(number, scope.other.instead[0].record.part, Kind.DETAIL, notes=notes)
        if is_refused_action(record):
            return self.clients.refusal(number) if Kind.REDIRECT in self._shown else None
        if isinstance(before, Network) and isinstance(after, Network) and not ended_flight(record):
            return network_mark(number, before, after, self._end.naming)
        mark = self.clients.loss(number) or self.clients.wait(number)
        return mark if Kind.RESPONSE in self._shown else None

    def _is_marked(self, change: Change) -> bool:
        kind, scope = change.kind, self._scope
        if kind not in self._shown or kind not in _MARKED:
            # Like a commit, a follower's confirmed read is a result even if the rules are secret.
            tells_results = Kind.COMMIT in self._shown and not self._end.secrecy.hides_results
            return tells_results and _confirms_follower_read(change)
        if kind is Kind.DECISION:
            return self._is_marked_decision(change)
        if kind in SAVES:
            return scope.shows_disks and kind is not Kind.SAVED_TERM
        if kind is Kind.KNOWN_COMMIT:
            is_alone = kinds_of(change.record).isdisjoint(_MARKED - SAVES - {kind})
            is_needed = change.number in scope.cited and is_alone
            return is_needed or is_telling_commit(change, scope) or self._is_last_commit(change)
        if kind is Kind.REJECTION:
            request = ended_flight(change.record)
            is_repair = change.record.has(why.REJECT_MISSING, why.REJECT_MISMATCH)
            has_data = request is not None and carries_data(request.message)
            is_seen = has_data or not scope.filter.excludes(change.source)
            return is_seen and not (scope.filter.entry and is_repair)
        return not change.entries or any(map(scope.follows, change.entries))

    def _is_marked_decision(self, change: Change) -> bool:
        """Return whether a decision that changes no state gets a mark in the diagram."""
        reason = change.because and change.because.reason
        is_named = change.number == self._scope.focus or change.number in self._scope.cited
        if reason is why.HOLD_COMMIT:
            return Kind.COMMIT in self._shown and (is_named or _counts_new_copy(change))
        if reason is why.IGNORE_REJECTION:
            return is_named
        return own_label(change) is not None and reason not in _WITHOUT_OWN_MARK

    def _is_last_commit(self, change: Change) -> bool:
        """Return whether to draw a tick where a follower learns of a commit.

        Usually, only the follower's last commit gets a tick. The events in ``ticked`` get one, too.
        """
        scope, secrecy = self._scope, self._end.secrecy
        if scope.cited or secrecy.hides_cards or not secrecy.shows_known_commits:
            return False
        if scope.filter.entry:
            return any(map(scope.follows, change.entries))
        if change.number in self.ticked:
            return True
        if self._ticks_each_term and not (scope.fork or scope.other.end):
            return _is_last_of_term(change, scope.end)
        # The past that two runs share must look the same in both, so it has its own last commits.
        shared = scope.fork or (scope.other.end and scope.focus) or 0
        count = shared if change.number < shared else scope.end.count
        host = scope.end.history.host_at(scope.end.branch, change.record.part, count)
        return host.server.commit_index == change.value

    def _signs(
        self, changes: Sequence[Change], tiles: list[LaneSign], term: int, response: Flight | None
    ) -> list[LaneSign]:
        """Return the symbols of changes in their order, the server's answer, its tiles, and its new term."""
        signs, kinds = list[LaneSign](), {change.kind for change in changes}
        for change in changes:
            symbol = LaneSign("symbol", term=term, kind=change.kind)
            if change.kind in WITH_SYMBOL and not stays_leader(change, self._end):
                signs.append(symbol)
            elif change.kind is Kind.APPEND:
                signs, tiles = signs + tiles, []
            elif change.kind is Kind.KNOWN_COMMIT:
                tiles = _with_tick(tiles, change, term)
        if Kind.REDIRECT in kinds:
            signs.append(self.clients.redirection)
        elif kinds.intersection(REFUSALS):
            reason = self._scope.words_of(response).reason if response else ""
            signs.append(LaneSign("no", "no", reason=reason))
        elif kinds & {Kind.VOTE, Kind.REPEATED_VOTE}:
            signs.append(LaneSign("yes", "yes", term))
        elif Kind.PRE_VOTE in kinds:
            signs.append(LaneSign("yes", "would vote"))
        signs += tiles
        if kinds & {Kind.TERM, Kind.LOST_TERM}:
            signs = [*(signs or [DOT]), LaneSign("term", f"term {term}", term)]
        return signs


def _with_tick(tiles: list[LaneSign], commit: Change, term: int) -> list[LaneSign]:
    """Add a tick in its entry's color. It precedes the tiles that stay open, and a snapshot that it causes."""
    last = 0 if commit.record.has(why.COMPACT) else commit.value
    covered = sum(it.form == "struck" or it.indexes[-1] <= last for it in tiles)
    if term and commit.entries:
        term = commit.entries[-1].term
    return [*tiles[:covered], LaneSign("symbol", term=term, kind=commit.kind), *tiles[covered:]]


def meanings_of(mark: EventMark, moment: Moment) -> Iterator[str]:
    """Yield words for a mark that a lesson can quote even where only its signs have room."""
    record, shown = moment.branch[mark.number], shown_kinds(moment)
    yield from (note.text for note in mark.notes if note.form != "ticket")
    yield from (note.short for note in mark.notes if note.short)
    verb = LABELS[Kind.REJECTION if Kind.REJECTION in kinds_of(record) else Kind.REFUSAL]
    for sign in mark.signs:
        if sign.reason or (sign.form == "no" and mark.kind is Kind.REDIRECT):
            yield from (
                sign.shown_text,
                sign._replace(whom="").shown_text,
                f"{verb}: {sign.reason}",
            )
    for change in changes_of(record, mark.number) if record.part == mark.lane else ():
        for labels in (LABELS, LABELS_WITH_TERMS):
            if change.kind in shown & _MARKED & labels.keys():
                yield change_label(labels[change.kind], change, moment)
    if mark.kind is Kind.DECISION and record.has(why.HOLD_COMMIT):
        yield words_for(why.HOLD_COMMIT).label or ""


def _is_last_of_term(commit: Change, end: Moment) -> bool:
    """Return whether a follower learns of no further commit before its term ends or it crashes."""

    def known(count: int) -> tuple[int, int]:
        server = end.history.host_at(end.branch, commit.record.part, count).server
        return server.current_term, server.commit_index

    counts = range(commit.number + 1, end.count + 1)
    term, index = known(counts[0])
    later = counts[bisect_left(counts, 1, key=lambda at: known(at) != (term, index)) :]
    return not any(it[0] == term and it[1] > index for it in map(known, later[:1]))


def _confirms_follower_read(change: Change) -> bool:
    """Return whether a leader answers a follower's read index request instead of a client."""
    is_answer = change.because is not None and change.because.reason is extensions.ANSWER_READS
    return is_answer and any(type(it.message) is ReadIndexResponse for it in change.record.flights)


def _counts_new_copy(held: Change) -> bool:
    """Return whether a leader has just learned of a further copy of the entry that it does not commit."""
    before, index = held.record.before, held.because and held.because.values.get("index")
    old, new = before.server.role if isinstance(before, Host) else None, held.server.role
    if not (isinstance(old, Leader) and isinstance(new, Leader) and isinstance(index, int)):
        return True
    return any(
        old.match_index.get(server, 0) < index <= match for server, match in new.match_index.items()
    )


def _in_order(record: Record, number: int) -> list[Change]:
    """Return the changes of an event. A removed leader steps down after its commit, and each timeout counts."""
    changes = changes_of(record, number)
    commit = next((change for change in changes if change.kind is Kind.COMMIT), None)
    if commit:  # A commit can let a leader append the next change of members.
        changes.sort(key=lambda it: it.kind is Kind.APPEND and it.entries[0].index > commit.value)
    if record.has(extensions.LEAVE_CLUSTER):
        changes.sort(key=lambda change: change.kind is Kind.STEP_DOWN)
    return [
        replace(change, kind=_TIMEOUTS.get(change.because.reason.id, change.kind))
        if change.because and change.kind in (Kind.DECISION, Kind.DETAIL)
        else change
        for change in changes
    ]
