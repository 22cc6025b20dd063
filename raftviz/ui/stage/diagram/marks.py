"""Turn the changes of an event into one mark."""

from collections.abc import Iterable, Mapping, Sequence

import attrs

from raftviz.core.changes.change import INTERRUPTIONS, SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import rank
from raftviz.core.explain.findings.member_changes import change_between, members_after
from raftviz.core.explain.findings.receipts import receipt_in, receipts_at, tickets_for_one_seat
from raftviz.core.explain.wordings.change_words import (
    IGNORED_LABEL,
    INTERRUPTED_LABEL,
    LABELS,
    LABELS_OF_DECISIONS,
    LABELS_WITH_TERMS,
    MISSING_LABELS,
    SAVED,
    UNSAVED,
    UNSAVED_LABEL,
)
from raftviz.core.explain.wordings.count_text import saving_words
from raftviz.core.properties.properties import ELECTION_SAFETY, harmful
from raftviz.core.sim.events import Acted, Delivered
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.units import NEVER
from raftviz.raft.extensions.reasons import ASK_PRE_VOTES
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.raft.reasons import HOLD_COMMIT, WIN_ELECTION
from raftviz.raft.sentences import say
from raftviz.raft.server import Follower, Leader
from raftviz.system.text_rules import elided
from raftviz.ui.base.theme.entry_tile import NO_OP, tile_text
from raftviz.ui.stage.diagram.contrast import contrast
from raftviz.ui.stage.diagram.model import CLIENTS, DiagramScope, EventMark
from raftviz.ui.stage.diagram.visibility import shown_kinds

ELECTIONS = Kind.ELECTION, Kind.PRE_ELECTION

_ALWAYS = {
    *INTERRUPTIONS, *ELECTIONS, Kind.WIN, Kind.STEP_DOWN, Kind.DELETION, Kind.COMMIT, Kind.APPEND,
    Kind.INSTALL, Kind.SNAPSHOT, Kind.LOST_VOTE, Kind.LOST_ENTRIES,
}  # fmt: skip
"""The other kinds have a mark only in the events that matter most."""

_WITH_ENTRY = {*_ALWAYS, Kind.COPY, Kind.VOTE, Kind.REJECTION}
"""The kinds that have marks in a diagram that follows an entry."""

_TILES = Kind.DELETION, Kind.APPEND, Kind.COPY

_MOST_LABELS, _LONGEST_TILE, _LONGEST_TICKET = 2, 9, 22


def entry_label(entry: Entry) -> str:
    """Return the text on the small tile of an entry."""
    return elided(tile_text(entry), _LONGEST_TILE) or NO_OP


class MarkMaker:
    """Makes the marks of a scope."""

    def __init__(self, scope: DiagramScope) -> None:
        self._scope, self._end, self._shown = scope, scope.end, shown_kinds(scope.end)
        violations = () if scope.end.secrecy.hides_harm else harmful(scope.violations)
        self.violations = [found for found in violations if found.event < scope.end.count]
        self._harm = scope.harm
        twice = tickets_for_one_seat(receipts_at(scope.end)) if self.violations else ()
        self.torn = {receipt.number for receipt in (*self._harm.receipts, *twice)}
        self.harmed_at = {found.event: found.event for found in self.violations}
        """For each red event, the event that has made it a part of a harm."""
        for found in self.violations:
            if found.property is ELECTION_SAFETY and found.earlier >= 0:
                self.harmed_at.setdefault(found.earlier, found.event)

    def mark(self, number: int, changes: Sequence[Change]) -> EventMark | None:
        """Return the mark of an event, or None if it needs none."""
        scope, record = self._scope, self._end.branch[number]
        if number == scope.focus and scope.instead and is_refused_action(record):
            lane, words = scope.instead[0].record.part, self._missing_label(record, ())
            return EventMark(number, lane, Kind.DETAIL, 0, words) if lane > 0 else None
        if record.part <= 0:
            return self._ticket(number) if Kind.RESPONSE in self._shown else None
        is_key, harmed_at = (
            number in (scope.focus, scope.awaited),
            self.harmed_at.get(number, NEVER),
        )
        shown = [
            change
            for change in sorted(changes, key=rank)
            if self._is_shown(change) and self._is_followed(change)
        ]
        told = [change for change in shown if self._is_marked(change)]
        others = [change for change in shown if change.kind in LABELS and change.kind not in SAVES]
        missing = value = ""
        if number == scope.focus and scope.instead is not None:
            same = {(change.kind, change.value, change.entries) for change in scope.instead}
            differing = [
                it for it in (*told, *others) if (it.kind, it.value, it.entries) not in same
            ]
            told += [change for change in differing[:1] if change not in told]
            missing = "" if differing else self._missing_label(record, changes)
            if not missing and all(map(self._has_lookalike, differing)):
                value = self._differing_value(number)
        if not told and not missing and (is_key or harmed_at < NEVER or number in scope.causes):
            told = others[:1]
        words = ", ".join(
            dict.fromkeys(filter(None, (*map(self._label, told[:_MOST_LABELS]), missing, value)))
        )
        if not (told or words) and Kind.DECISION in self._shown and _is_too_old_for_reads(record):
            return EventMark(number, record.part, Kind.DECISION, 0, IGNORED_LABEL, "", harmed_at)
        if not told:
            has_dot = is_key or (harmed_at < NEVER and not self.torn)
            return (
                EventMark(number, record.part, Kind.DETAIL, 0, words, "", harmed_at)
                if has_dot
                else None
            )
        main = next((change for change in told if change.kind is Kind.DELETION), told[0])
        entry = self._entries(main)[0] if main.kind in _TILES else None
        term = (entry.term if entry else main.term) if self._end.secrecy.shows_terms else 0
        return EventMark(
            number,
            record.part,
            main.kind,
            term,
            words,
            self._tile(main, entry) if entry else "",
            harmed_at,
        )

    def _missing_label(self, record: Record, changes: Sequence[Change]) -> str:
        """Say what a server has not done at the focus, unlike in the other run."""
        theirs = {change.kind for change in self._scope.instead or ()} & self._shown
        own = {
            Kind.COMMIT if it.kind is Kind.KNOWN_COMMIT and Kind.COMMIT in theirs else it.kind
            for it in changes
        }
        if Kind.DELETION in theirs - own and (index := _replaced_index(record)):
            return f"replaces #{index}"
        missing = (theirs - own) & MISSING_LABELS.keys()
        return MISSING_LABELS[min(missing)] if missing else ""

    def _has_lookalike(self, change: Change) -> bool:
        """Return whether a change in the other run would get the same words and the same tile."""
        return any(
            other.kind is change.kind
            and self._label(other) == self._label(change)
            and (
                change.kind not in _TILES
                or [*map(entry_label, other.entries)] == [*map(entry_label, change.entries)]
            )
            for other in self._scope.instead or ()
        )

    def _differing_value(self, number: int) -> str:
        """Say how the focus differs from the other run, if both have the same mark."""
        secrecy, other = self._end.secrecy, self._scope.other_end
        is_secret = secrecy.hides_conclusions or secrecy.hides_cards or hides_rules(self._end)
        is_taught = secrecy.shows_terms and secrecy.shows_commits and secrecy.shows_saving
        if other and is_taught and not is_secret and (words := contrast(number, self._end, other)):
            return words
        host = self._end.branch[number].after
        is_unsaved = isinstance(host, Host) and host.server.persistent != host.disk.durable
        return (
            UNSAVED_LABEL if is_unsaved and self._scope.shows_disks and self._shown >= SAVES else ""
        )

    def _is_shown(self, change: Change) -> bool:
        is_about_commit = change.because is not None and change.because.reason is HOLD_COMMIT
        return change.kind in self._shown and (Kind.COMMIT in self._shown or not is_about_commit)

    def _is_followed(self, change: Change) -> bool:
        """Return False for other entries than the followed one, unless a later leader without it creates them."""
        entry, entries = self._scope.entry, change.entries
        if entry is None or not entries or entry in entries:
            return True
        if change.kind is not Kind.APPEND or entries[0].term <= entry.term:
            return False
        return entry not in change.server.log.slice_with_compacted(entry.index, entry.index)

    def _entries(self, change: Change) -> Sequence[Entry]:
        return [entry for entry in change.entries if entry == self._scope.entry] or change.entries

    def _is_marked(self, change: Change) -> bool:
        if change.number >= self._scope.quiet_from:
            return change.kind in (Kind.APPEND, Kind.COMMIT, Kind.WIN, *INTERRUPTIONS)
        if change.kind is Kind.DECISION:
            return bool(change.because and change.because.reason in LABELS_OF_DECISIONS)
        if change.kind is Kind.LOST_ENTRIES and self._interrupts_write(change):
            return False  # The label of the crash says enough.
        if answers_read(change):
            return True
        if change.kind in SAVES:
            return self._scope.shows_disks and change.kind in LABELS
        return change.kind in (_WITH_ENTRY if self._scope.entry else _ALWAYS)

    def _interrupts_write(self, crash: Change) -> bool:
        before = crash.record.before
        is_writing = isinstance(before, Host) and bool(before.disk.writes)
        return is_writing and self._scope.shows_disks and self._shown >= SAVES

    def _label(self, change: Change) -> str:
        template, term = LABELS.get(change.kind, ""), change.term
        before = change.record.before
        has_led = isinstance(before, Host) and isinstance(before.server.role, Leader)
        if (
            change.kind is Kind.WIN
            and has_led
            and not (change.record.has(WIN_ELECTION) or self._end.history.is_recording)
        ):
            template = MISSING_LABELS[Kind.STEP_DOWN]
        elif change.kind is Kind.CRASH and self._interrupts_write(change):
            template = INTERRUPTED_LABEL
        elif change.kind is Kind.ELECTION and not self._end.secrecy.shows_terms:
            template = LABELS[Kind.PRE_ELECTION]
        elif self._scope.entry and change.kind in LABELS_WITH_TERMS:
            is_rival = bool(change.entries) and self._scope.entry not in change.entries
            if is_rival or self._end.secrecy.hides_explanations:
                return ""
            template, term = LABELS_WITH_TERMS[change.kind], change.server.current_term
        elif change.kind in SAVES - {Kind.FINISHED_WRITE}:
            after = attrs.evolve(self._end, count=change.number + 1, time_us=change.record.time_us)
            outcome = saving_words(change, after, change.record.part)
            template = {SAVED: template, UNSAVED: UNSAVED_LABEL}.get(
                outcome, LABELS[Kind.FINISHED_WRITE]
            )
        elif change.because and Kind.DECISION in self._shown:
            template = LABELS_OF_DECISIONS.get(change.because.reason, template)
        phrase = say(
            template,
            term=term,
            index=change.value,
            other=self._end.naming.name(change.source),
        )
        if self._end.secrecy.shows_terms:
            return str(phrase)
        return str(phrase.without("terms"))

    def _tile(self, change: Change, entry: Entry) -> str:
        if entry.configuration and change.kind is not Kind.DELETION:
            before = members_after(self._end, change.server.log, entry.index - 1)
            return change_between(
                before, entry.configuration, entry.index, self._end.naming
            ).labels[0]
        entries = self._entries(change)
        if len(entries) > 2:
            return f"#{entries[0].index}–{entries[-1].index}"
        return ", ".join(map(entry_label, entries))

    def _ticket(self, number: int) -> EventMark | None:
        receipt = receipt_in(self._end.branch, number)
        if receipt is None or self._scope.entry not in (None, receipt.entry):
            return None
        is_torn = number in self.torn or receipt.command in self._harm.lost
        harmed_at = self.violations[-1].event if is_torn and self.violations else NEVER
        return EventMark(
            number, CLIENTS, Kind.RESPONSE, 0, "", elided(receipt.text, _LONGEST_TICKET), harmed_at
        )


def _replaced_index(record: Record) -> int:
    """Return the first index whose entry an event has replaced, or 0. With a bug, the later entries can stay."""
    if not (isinstance(record.before, Host) and isinstance(record.after, Host)):
        return 0
    old, new = record.before.server.log, record.after.server.log
    entries = old.slice(new.snapshot_index + 1, new.last_index)
    return next((entry.index for entry in entries if new.term_at(entry.index) != entry.term), 0)


def _is_too_old_for_reads(record: Record) -> bool:
    """Return whether a response has had no effect, because its heartbeat was sent before all waiting reads."""
    event, before, after = record.event, record.before, record.after
    if not (isinstance(event, Delivered) and isinstance(before, Host) and isinstance(after, Host)):
        return False
    message, old, new = event.flight.message, before.server.role, after.server.role
    if event.waits or not (isinstance(old, Leader) and isinstance(new, Leader) and old.tasks.reads):
        return False
    return (
        isinstance(message, AppendEntriesResponse)
        and message.success
        and message.round < old.tasks.reads[0].round
        and (new.tasks.reads, new.match_index) == (old.tasks.reads, old.match_index)
    )


def answers_read(change: Change) -> bool:
    """Return whether a follower learns of the commit for which a read has waited."""
    before = change.record.before
    role = before.server.role if isinstance(before, Host) else None
    has_reads = isinstance(role, Follower) and bool(role.reads)
    responds = any(flight.target < 0 for flight in change.record.flights)
    return change.kind is Kind.KNOWN_COMMIT and has_reads and responds


def is_refused_action(record: Record) -> bool:
    """Return whether an event is an action that was impossible."""
    return isinstance(record.event, Acted) and bool(record.event.note)


def is_timeout(change: Change) -> bool:
    """Return whether an election timer has expired. A message can start an election, too."""
    is_election = change.kind in ELECTIONS or change.record.has(ASK_PRE_VOTES)
    return is_election and not isinstance(change.record.event, Delivered)


def with_joined_elections(
    marks: Iterable[EventMark], timeouts: Mapping[int, int], drawn: set[int], focus: int | None
) -> list[EventMark]:
    """Let the last of a server's repeated timeouts stand for those at which no arrow is ``drawn``.

    ``timeouts`` has the lane of each such event. No series spans the ``focus``, so that two runs share their past.
    """
    joined: dict[int, EventMark] = {}
    series: dict[tuple[int, bool], list[int]] = {}
    for mark in marks:
        number = mark.number
        joined[number], key = mark, (mark.lane, number < (focus or 0))
        earlier = series.pop(key, [])
        if mark.kind in ELECTIONS and number in timeouts and number not in drawn:
            if earlier:
                del joined[earlier[-1]]
                count = sum(
                    lane == mark.lane and earlier[0] <= at <= number
                    for at, lane in timeouts.items()
                )
                joined[number] = attrs.evolve(mark, words=f"{count} timeouts", timeouts=count)
            series[key] = [*earlier, number]
    return [*joined.values()]


def with_joined_tickets(marks: Sequence[EventMark], scope: DiagramScope) -> list[EventMark]:
    """Let one mark stand for the results that one event has sent. Beside a torn ticket, the others have none."""
    branch, joined = scope.end.branch, {mark.number: mark for mark in marks}
    batches: dict[int, list[EventMark]] = {}
    for mark in marks:
        if mark.lane == CLIENTS and (sent := branch[mark.number].cause) >= 0:
            batches.setdefault(sent, []).append(mark)
    for batch in (batch for batch in batches.values() if batch[1:]):
        usual = [
            mark
            for mark in batch
            if mark.harmed_at == NEVER
            and mark.number not in (scope.focus, scope.awaited, *scope.causes)
        ]
        for mark in usual:
            del joined[mark.number]
        if usual == batch:
            receipts = filter(None, (receipt_in(branch, mark.number) for mark in batch))
            noun = "tickets" if all(receipt.passenger for receipt in receipts) else "results"
            joined[batch[-1].number] = attrs.evolve(batch[-1], tile=f"{len(batch)} {noun}")
    return [joined[number] for number in sorted(joined)]
