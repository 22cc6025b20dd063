"""Turn the changes of an event into one mark: its signs on the lane, and the notes beside them."""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of, kinds_of
from raftviz.core.explain.wordings.change_words import (
    IGNORED_LABEL,
    INTERRUPTED_LABEL,
    LABELS,
    LABELS_WITH_TERMS,
    LABELS_WITHOUT_ARROW,
    MISSING_LABELS,
    SAVED,
    UNSAVED,
    UNSAVED_LABEL,
)
from raftviz.core.explain.wordings.count_text import saving_words
from raftviz.core.reason_words.table import words_about, words_for
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.fault_reasons import APPOINTED, DAMAGE
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, Network
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.messages import AppendEntriesResponse, carries_data
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.events.clients import ClientNotes
from raftviz.ui.stage.diagram.events.contrast import (
    change_label,
    decision_labels,
    is_refused_action,
)
from raftviz.ui.stage.diagram.events.counts import is_result, result_labels
from raftviz.ui.stage.diagram.events.faults import network_mark
from raftviz.ui.stage.diagram.events.harms import with_harm
from raftviz.ui.stage.diagram.events.messages import ended_flight
from raftviz.ui.stage.diagram.events.model import DOT, EventMark, LaneNote, LaneSign
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.tiles import changed_tiles
from raftviz.ui.stage.diagram.events.visibility import shown_kinds
from raftviz.ui.stage.model.messages import shown_term

ELECTIONS = Kind.ELECTION, Kind.PRE_ELECTION
REFUSALS = Kind.REFUSAL, Kind.PRE_REFUSAL, Kind.REJECTION, Kind.REDIRECT

WITH_SYMBOL = {*INTERRUPTIONS, *SAVES, *ELECTIONS, Kind.WIN, Kind.STEP_DOWN, Kind.COMMIT}

_WITH_WORDS = {
    *INTERRUPTIONS, *SAVES, Kind.WIN, Kind.STEP_DOWN, Kind.COMMIT, Kind.GIVE_UP,
    Kind.LOST_VOTE, Kind.KEPT_VOTE, Kind.DECISION, Kind.KNOWN_COMMIT, Kind.ELECTION, Kind.REDIRECT,
}  # fmt: skip
"""The signs of the other changes speak for themselves."""

_MARKED = {
    *WITH_SYMBOL, *_WITH_WORDS, *REFUSALS, Kind.VOTE, Kind.REPEATED_VOTE, Kind.PRE_VOTE, Kind.APPEND,
    Kind.COPY, Kind.DELETION, Kind.INSTALL, Kind.SNAPSHOT, Kind.STOP_ASKING, Kind.TERM, Kind.LOST_TERM,
}  # fmt: skip

_WITHOUT_OWN_MARK = APPOINTED, DAMAGE, why.STAY_LEADER
"""The labels of these reasons belong to a change, such as a new leader."""

_HINTS = {
    Kind.DELETION: LABELS[Kind.DELETION],
    **dict.fromkeys(ELECTIONS, LABELS[Kind.PRE_ELECTION]),
}


class MarkMaker:
    """Makes the marks of a scope."""

    def __init__(self, scope: DiagramScope) -> None:
        self._scope, self._end, self._shown = scope, scope.end, shown_kinds(scope.end)
        secrecy = scope.end.secrecy
        if scope.other_end and not (secrecy.hides_conclusions or "commits" in secrecy.untaught):
            self._shown.add(Kind.COMMIT)  # The sentences of a story name each commit of a leader.
        self.clients = ClientNotes(scope)

    def mark(self, number: int, response: Flight | None = None) -> EventMark | None:
        """Return the mark of an event in which a server has sent this ``response``, or None if it needs none."""
        scope, record = self._scope, self._end.branch[number]
        before, after = record.before, record.after
        if record.creates_server or not (isinstance(before, Host) and isinstance(after, Host)):
            return self._mark_without_decision(number, record)
        changes = [change for change in _in_order(record, number) if self._is_marked(change)]
        tiles = [*changed_tiles(scope, before, after, compacts=record.has(why.COMPACT))]
        signs = (*self._signs(changes, tiles, self._term(after)),)
        tickets = self.clients.tickets(number) if Kind.RESPONSE in self._shown else []
        notes = (
            *self._words(number, changes, response),
            *tickets,
            *self.clients.requests(number, has_tile=record.has(why.LEADER_APPENDS, why.GATHER)),
        )
        kind = min((change.kind for change in changes), default=Kind.DETAIL)
        has_result = bool(tickets) or any(map(is_result, changes))
        mark = with_harm(
            EventMark(number, after.id, kind, signs or (DOT,), notes, has_result), scope
        )
        is_needed = kind is Kind.STOP_ASKING or number in (scope.focus, scope.awaited)
        return mark if signs or mark.notes or is_needed else None

    def _words(
        self, number: int, changes: Sequence[Change], response: Flight | None
    ) -> Iterator[LaneNote]:
        """Yield what the signs of an event do not say: its results with their counts, and its reasons."""
        scope, record = self._scope, self._end.branch[number]
        assert isinstance(record.after, Host)
        has_result = any(map(is_result, changes))
        worded = (it for it in changes if it.kind in _WITH_WORDS or _own_label(it))
        both = {it.kind: self._labels(it) for it in worded}
        labels = {kind: label for kind, (label, _) in both.items()}
        answers = dict(self._answers(changes, response))
        if Kind.DECISION in self._shown and _is_too_old_for_reads(record):
            labels[Kind.DECISION] = IGNORED_LABEL
        if record.has(DAMAGE):
            labels[Kind.DISK_REPLACED] = words_for(DAMAGE).label or ""
        if number == scope.focus:
            choice = decision_labels(scope, labels | answers, self._shown)
            texts = [(_joined([*choice, labels.get(Kind.KNOWN_COMMIT, "")]), "")]
        else:
            short = labels | {kind: it[1] for kind, it in both.items() if it[0] != it[1]}
            # In one note, the reason for a “no” would read like the reason for stepping down.
            texts = [
                (_joined(labels.values()), _joined(short.values())),
                (_joined(answers.values()), ""),
            ]
        term = self._term(record.after) * has_result
        if notes := [LaneNote("words", text, term, short=brief) for text, brief in texts if text]:
            yield from notes
        elif not (has_result or record.has(extensions.TAKE_OVER)):
            yield from (LaneNote("hint", hint) for hint in map(self._hint, changes) if hint)
        if number == scope.focus and scope.values:
            yield LaneNote("values", scope.values)

    def _answers(
        self, changes: Sequence[Change], response: Flight | None
    ) -> Iterator[tuple[Kind, str]]:
        """Yield the reason for a refusal, or the sender of a request that has no arrow."""
        for change in changes:
            if change.kind in LABELS_WITHOUT_ARROW and self._scope.excludes(change.source):
                yield (
                    change.kind,
                    change_label(LABELS_WITHOUT_ARROW[change.kind], change, self._end),
                )
            elif response and change.kind in REFUSALS:
                yield change.kind, self._scope.words_of(response).reason

    def _hint(self, change: Change) -> str:
        """Name a sign. A copy of the followed entry tells its server's term, which its color does not."""
        is_copy = change.kind in LABELS_WITH_TERMS and self._scope.entry in change.entries
        if is_copy and not self._end.secrecy.hides_explanations:
            return change_label(LABELS_WITH_TERMS[change.kind], change, self._end)
        return _HINTS.get(change.kind, "")

    def _mark_without_decision(self, number: int, record: Record) -> EventMark | None:
        scope, before, after = self._scope, record.before, record.after
        if isinstance(after, Host):
            start = LaneSign("symbol", kind=Kind.RESTART)
            return EventMark(
                number, after.id, Kind.DETAIL, (start,), (LaneNote("words", "starts"),)
            )
        if number == scope.focus and scope.instead and is_refused_action(record):
            words = "".join(decision_labels(scope, {}, self._shown))
            notes = (LaneNote("words", words),) if words else ()
            return EventMark(number, scope.instead[0].record.part, Kind.DETAIL, notes=notes)
        if is_refused_action(record):
            return self.clients.refusal(number) if Kind.REDIRECT in self._shown else None
        if isinstance(before, Network) and isinstance(after, Network) and not ended_flight(record):
            return network_mark(number, before, after, self._end.naming)
        mark = self.clients.loss(number) or self.clients.wait(number)
        return mark if Kind.RESPONSE in self._shown else None

    def _term(self, host: Host) -> int:
        return shown_term(host) * self._end.secrecy.shows_terms

    def _is_marked(self, change: Change) -> bool:
        kind, scope = change.kind, self._scope
        if kind not in self._shown or kind not in _MARKED:
            return False
        if kind is Kind.DECISION:
            reason = change.because and change.because.reason
            is_secret = reason is why.HOLD_COMMIT and Kind.COMMIT not in self._shown
            is_named = change.number == scope.focus or scope.cites(change.number)
            is_idle = not is_named and (
                reason is why.IGNORE_REJECTION
                or (reason is why.HOLD_COMMIT and not _counts_new_copy(change))
            )
            has_label = _own_label(change) is not None and reason not in _WITHOUT_OWN_MARK
            return has_label and not (is_secret or is_idle)
        if kind in SAVES:
            return scope.shows_disks and kind is not Kind.SAVED_TERM
        if kind is Kind.KNOWN_COMMIT:
            is_harm = any(harm.event == change.number for harm in scope.harms)
            responds = any(flight.target < 0 for flight in change.record.flights)
            is_told = scope.is_in_decisive_move(change.number)
            if scope.cites(change.number):
                is_told = kinds_of(change.record).isdisjoint(_MARKED - SAVES - {kind})
            return responds or is_told or (is_harm and change.record.has(why.FOLLOWER_COMMITS))
        if kind is Kind.REJECTION:
            request = ended_flight(change.record)
            is_repair = change.record.has(why.REJECT_MISSING, why.REJECT_MISMATCH)
            has_data = request is not None and carries_data(request.message)
            return (has_data or not scope.excludes(change.source)) and not (
                scope.entry and is_repair
            )
        return not change.entries or any(map(scope.follows, change.entries))

    def _signs(self, changes: Sequence[Change], tiles: list[LaneSign], term: int) -> list[LaneSign]:
        """Return the symbols of changes in their order, the server's answer, its tiles, and its new term."""
        signs, kinds = list[LaneSign](), {change.kind for change in changes}
        for change in changes:
            if change.kind in WITH_SYMBOL:
                signs.append(LaneSign("symbol", term=term, kind=change.kind))
            elif change.kind is Kind.APPEND:
                signs, tiles = signs + tiles, []
        if kinds.intersection(REFUSALS):
            signs.append(LaneSign("no", "no"))
        elif kinds & {Kind.VOTE, Kind.REPEATED_VOTE}:
            signs.append(LaneSign("yes", "yes", term))
        elif Kind.PRE_VOTE in kinds:
            signs.append(LaneSign("yes", "would"))
        signs += tiles
        if kinds & {Kind.TERM, Kind.LOST_TERM}:
            signs = [*(signs or [DOT]), LaneSign("term", f"t{term}", term)]
        return signs

    def _labels(self, change: Change) -> tuple[str, str]:
        """Return the words for a change, and those for a tight diagram."""
        own = _own_label(change) if Kind.DECISION in self._shown else None
        usual = "" if change.kind is Kind.ELECTION else self._template(change)
        words = change_label(usual if own is None else own, change, self._end)
        if is_result(change):
            return result_labels(change, words, self._scope, is_usual=own is None)
        return words, words

    def _template(self, change: Change) -> str:
        kind, record = change.kind, change.record
        assert isinstance(record.before, Host)
        if kind is Kind.WIN and record.has(APPOINTED):
            return words_for(APPOINTED).label or ""
        has_led = (
            isinstance(record.before.server.role, Leader) and not self._end.history.is_recording
        )
        if kind is Kind.WIN and has_led and not record.has(why.WIN_ELECTION):
            return MISSING_LABELS[Kind.STEP_DOWN]
        if kind is Kind.CRASH and record.before.disk.writes and self._shown >= SAVES:
            return INTERRUPTED_LABEL
        if kind in SAVES - {Kind.FINISHED_WRITE}:
            outcome = saving_words(change, moment_after(self._end, change.number + 1), record.part)
            return {SAVED: LABELS[kind], UNSAVED: UNSAVED_LABEL}.get(
                outcome, LABELS[Kind.FINISHED_WRITE]
            )
        return LABELS.get(kind, "")


def meanings_of(mark: EventMark, moment: Moment) -> Iterator[str]:
    """Yield words for a mark that a lesson can quote even where only its signs have room."""
    record, shown = moment.branch[mark.number], shown_kinds(moment)
    yield from (note.text for note in mark.notes if note.form != "ticket")
    for change in changes_of(record, mark.number) if record.part == mark.lane else ():
        for labels in (LABELS, LABELS_WITH_TERMS):
            if change.kind in shown & _MARKED & labels.keys():
                yield change_label(labels[change.kind], change, moment)
    if mark.kind is Kind.DECISION and record.has(why.HOLD_COMMIT):
        yield words_for(why.HOLD_COMMIT).label or ""


def _own_label(change: Change) -> str | None:
    """Return the label that the recorded reason has for a change."""
    return words_about(change.because).label if change.because else None


def _joined(labels: Iterable[str]) -> str:
    return ", ".join(dict.fromkeys(filter(None, labels)))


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
    timeouts = {
        extensions.ASK_PRE_VOTES.id: Kind.PRE_ELECTION,
        why.START_ELECTION.id: Kind.ELECTION,
    }
    return [
        replace(change, kind=timeouts.get(change.because.reason.id, change.kind))
        if change.because and change.kind in (Kind.DECISION, Kind.DETAIL)
        else change
        for change in changes
    ]


def _is_too_old_for_reads(record: Record) -> bool:
    """Return whether a delayed response has had no effect, because its heartbeat was sent before all waiting reads."""
    event, before, after = record.event, record.before, record.after
    if not (isinstance(event, Delivered) and isinstance(before, Host) and isinstance(after, Host)):
        return False
    message, old, new = event.flight.message, before.server.role, after.server.role
    if event.waits or not (isinstance(old, Leader) and isinstance(new, Leader) and old.tasks.reads):
        return False
    return (
        isinstance(message, AppendEntriesResponse)
        and message.success
        and event.flight.since_us >= 0
        and message.round < old.tasks.reads[0].round
        and (new.tasks.reads, new.match_index) == (old.tasks.reads, old.match_index)
    )
