"""The words beside a mark, which say what its signs do not."""

from collections.abc import Iterable, Iterator, Sequence

from raftviz.core.changes.change import INTERRUPTIONS, SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.explain.event_words.change_words import (
    IGNORED_LABELS,
    INTERRUPTED_LABEL,
    LABELS,
    LABELS_WITH_TERMS,
    LABELS_WITHOUT_ARROW,
    MISSING_LABELS,
    SAVED,
    UNSAVED,
    UNSAVED_LABEL,
)
from raftviz.core.explain.event_words.count_text import saving_words
from raftviz.core.reason_words.table import words_about, words_for
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.fault_reasons import APPOINTED, DAMAGE
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.messages import AppendEntriesResponse, entries_of
from raftviz.raft.server import Leader
from raftviz.ui.stage.diagram.events.contrast import (
    change_label,
    decision_labels,
    ends_in_earlier_no_op,
)
from raftviz.ui.stage.diagram.events.counts import is_result, result_labels
from raftviz.ui.stage.diagram.events.model import LaneNote
from raftviz.ui.stage.diagram.events.scope import DiagramScope

WITH_WORDS = {
    *INTERRUPTIONS, *SAVES, Kind.WIN, Kind.STEP_DOWN, Kind.COMMIT, Kind.GIVE_UP,
    Kind.LOST_VOTE, Kind.KEPT_VOTE, Kind.DECISION, Kind.ELECTION,
}  # fmt: skip
"""The kinds of changes that get a label. For all other kinds, the sign is enough."""

_HINTS = {
    Kind.DELETION: LABELS[Kind.DELETION],
    Kind.KNOWN_COMMIT: LABELS[Kind.KNOWN_COMMIT],
    **dict.fromkeys((Kind.ELECTION, Kind.PRE_ELECTION), LABELS[Kind.PRE_ELECTION]),
}


def own_label(change: Change) -> str | None:
    """Return the label that the recorded reason has for a change."""
    return words_about(change.because).label if change.because else None


def is_telling_commit(change: Change, scope: DiagramScope) -> bool:
    """Return whether a follower's learning of a commit is important enough for a label."""
    record = change.record
    is_harm = any(harm.event == change.number for harm in scope.harms)
    return (
        any(flight.target < 0 for flight in record.flights)
        or (is_harm and record.has(why.FOLLOWER_COMMITS))
        or scope.is_in_decisive_move(change.number)
    )


def stays_leader(change: Change, end: Moment) -> bool:
    """Return whether a leader stays the leader in a new term without winning an election."""
    record = change.record
    has_led = isinstance(record.before, Host) and isinstance(record.before.server.role, Leader)
    is_unelected = not (end.history.is_recording or record.has(why.WIN_ELECTION, APPOINTED))
    return change.kind is Kind.WIN and has_led and is_unelected


def word_notes(
    scope: DiagramScope, number: int, changes: Sequence[Change], shown: set[Kind], term: int
) -> Iterator[LaneNote]:
    """Yield the labels for an event's changes. Only a result's labels get the color of ``term``."""
    record, has_result = scope.end.branch[number], any(map(is_result, changes))
    labels = {it.kind: _labels(it, scope, shown) for it in changes if _has_words(it, scope)}
    if Kind.DECISION in shown and _is_too_old_for_reads(record):
        labels[Kind.DECISION] = IGNORED_LABELS
    if record.has(DAMAGE):  # The damage need not change anything yet.
        labels[Kind.DISK_REPLACED] = (words_for(DAMAGE).label or "",) * 2
    usual = {kind: label for kind, (label, _) in labels.items()}
    text = _joined(usual.values())
    short = _joined(label for _, label in labels.values()) if labels else ""
    if number == scope.focus:
        text, short = (
            _joined([*decision_labels(scope, it, shown), it.get(Kind.KNOWN_COMMIT, "")])
            for it in (usual, {kind: label for kind, (_, label) in labels.items()})
        )
    unseen = (
        it for it in changes if it.kind in LABELS_WITHOUT_ARROW and scope.filter.excludes(it.source)
    )
    senders = (change_label(LABELS_WITHOUT_ARROW[it.kind], it, scope.end) for it in unseen)
    sender = _joined(senders) if scope.filter.servers else ""
    if text:
        yield LaneNote("words", text, term if has_result else 0, short=short)
    if sender:
        yield LaneNote("words", sender, term if has_result else 0)
    if not (text or sender or has_result or record.has(extensions.TAKE_OVER)):
        yield from (LaneNote("hint", hint) for it in changes if (hint := _hint(it, scope)))
    if Kind.REJECTION in shown and _unchecked_conflict(record):
        yield LaneNote("words", "starts inside my snapshot, so not checked", short="not checked")
    if number == scope.focus and scope.other.values:
        yield LaneNote("values", scope.other.values)


def _unchecked_conflict(record: Record) -> int:
    """Return the last index of a follower's snapshot, if it has accepted a request with another term there.

    A request that begins inside a snapshot needs no consistency check (§7). Only a bug can make this wrong.
    """
    event, host = record.event, record.before
    if type(event) is not Delivered or event.waits or not isinstance(host, Host):
        return 0
    log = host.server.log
    if not log.snapshot_index or event.flight.unknown or host.unknown:
        return 0
    conflicts = (
        entry.index
        for entry in entries_of(event.flight.message)
        if entry.index == log.snapshot_index and entry.term != log.snapshot_term
    )
    return next(conflicts, 0) if host.is_up and Kind.REJECTION not in kinds_of(record) else 0


def _has_words(change: Change, scope: DiagramScope) -> bool:
    if change.kind is Kind.KNOWN_COMMIT:
        is_unclear = scope.names_actions and ends_in_earlier_no_op(change)
        return is_unclear or change.number in scope.cited or is_telling_commit(change, scope)
    return change.kind in WITH_WORDS or bool(own_label(change))


def _labels(change: Change, scope: DiagramScope, shown: set[Kind]) -> tuple[str, str]:
    """Return the full label of a change, and the short label for a tight diagram."""
    own = own_label(change) if Kind.DECISION in shown else None
    template = _template(change, scope.end, shown) if own is None else own
    words = change_label(template, change, scope.end)
    if is_result(change):
        return result_labels(change, words, scope, is_usual=own is None)
    return words, words


def _template(change: Change, end: Moment, shown: set[Kind]) -> str:
    kind, record = change.kind, change.record
    assert isinstance(record.before, Host)
    if kind is Kind.WIN and record.has(APPOINTED):
        return words_for(APPOINTED).label or ""
    if stays_leader(change, end):
        return MISSING_LABELS[Kind.STEP_DOWN]
    if kind is Kind.CRASH and record.before.disk.writes and shown >= SAVES:
        return INTERRUPTED_LABEL
    if kind in SAVES - {Kind.FINISHED_WRITE}:
        outcome = saving_words(change, moment_after(end, change.number + 1), record.part)
        return {SAVED: LABELS[kind], UNSAVED: UNSAVED_LABEL}.get(
            outcome, LABELS[Kind.FINISHED_WRITE]
        )
    return "" if kind is Kind.ELECTION else LABELS.get(kind, "")


def _hint(change: Change, scope: DiagramScope) -> str:
    """Return the words that explain a change's sign.

    For a copy of the followed entry, they include the server's term, because the tile has the color
    of the entry's term.
    """
    is_copy = change.kind in LABELS_WITH_TERMS and scope.filter.entry in change.entries
    labels = LABELS_WITH_TERMS if is_copy and not scope.end.secrecy.hides_explanations else _HINTS
    return change_label(labels[change.kind], change, scope.end) if change.kind in labels else ""


def _joined(labels: Iterable[str]) -> str:
    return ", ".join(dict.fromkeys(filter(None, labels)))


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
