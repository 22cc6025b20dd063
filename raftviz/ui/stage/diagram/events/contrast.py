"""Name the choice at the event where two runs part, or else the value in which they differ."""

from collections.abc import Iterable, Iterator, Mapping

from raftviz.core.changes.change import INTERRUPTIONS, SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import rank
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.event_words.change_words import LABELS, MISSING_LABELS, UNSAVED_LABEL
from raftviz.core.explain.event_words.event_text import paper_spelling
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.raft.extensions.reasons import LOSE_QUORUM
from raftviz.raft.sentences import say
from raftviz.system.text_rules import elided
from raftviz.ui.base.theme.entry_tile import tile_text
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.tiles import entry_label

_LONGEST_VALUE = 22

_ALWAYS_TOLD = {*INTERRUPTIONS, Kind.LOST_VOTE, Kind.WIN, Kind.COMMIT}


def ends_in_earlier_no_op(change: Change) -> bool:
    """Return whether the last entry of a change could be taken for the no-op of the server's term."""
    return any(
        not (entry.command or entry.configuration) and entry.term != change.term
        for entry in change.entries[-1:]
    )


def change_label(template: str, change: Change, moment: Moment) -> str:
    """Return the words beside the mark of a change."""
    entry, other = f"#{change.value}", moment.naming.name(change.source)
    has_name = change.entries and not (
        change.entries[-1].configuration or moment.secrecy.hides_cards
    )
    if change.kind is Kind.KNOWN_COMMIT and has_name:
        entry = entry_label(change.entries[-1], change.server.log, moment)
        if ends_in_earlier_no_op(change):
            entry += f" (#{change.value})"
    phrase = say(template, term=change.term, index=change.value, entry=entry, other=other)
    return str(phrase if moment.secrecy.shows_terms else phrase.without("terms"))


def is_refused_action(record: Record) -> bool:
    """Return whether an event is an action that was impossible."""
    return isinstance(record.event, ActionPerformed) and bool(record.event.note)


def decision_labels(scope: DiagramScope, usual: Mapping[Kind, str], shown: set[Kind]) -> list[str]:
    """Return the labels of the focus: what it has done unlike the other run, if possible in its ``usual`` words."""
    assert scope.focus is not None
    if scope.other.instead is None:
        return [*usual.values()]
    end, record = scope.end, scope.end.branch[scope.focus]

    def told(changes: Iterable[Change]) -> dict[object, Change]:
        named = (it for it in sorted(changes, key=rank) if it.kind in shown & LABELS.keys() - SAVES)
        return {(it.kind, it.value, *map(tile_text, it.entries)): it for it in named}

    own, theirs = told(changes_of(record, scope.focus)), told(scope.other.instead)
    choice = next((change for key, change in own.items() if key not in theirs), None)
    missing = {change.kind for change in scope.other.instead} & shown & MISSING_LABELS.keys()
    missing -= {change.kind for change in changes_of(record)}
    if Kind.ELECTION in usual:  # With a bug, an election can begin without a new term.
        missing.discard(Kind.ELECTION)
    # No arrow explains why CheckQuorum ends a leadership, so its label has to stay.
    always = {*_ALWAYS_TOLD, Kind.STEP_DOWN} if record.has(LOSE_QUORUM) else _ALWAYS_TOLD
    kept = [label for kind, label in usual.items() if kind in always]
    if Kind.DELETION in missing and (choice is None or choice.kind is Kind.COPY):
        index = _replaced_index(record)
        return [*kept, f"replaces #{index}" if index else MISSING_LABELS[Kind.DELETION]]
    if choice is not None:
        plain, said = change_label(LABELS[choice.kind], choice, end), usual.get(choice.kind)
        return [*kept, said or plain]
    if missing:
        return [*kept, usual.get(Kind.DECISION) or MISSING_LABELS[min(missing)]]
    withholds = any(flight.target < 0 for flight in scope.other.unsent)
    return [
        *usual.values(),
        "doesn't respond yet" if withholds else _differing_value(scope, scope.focus, shown),
    ]


def _replaced_index(record: Record) -> int:
    """Return the first index whose entry an event has replaced, or 0. With a bug, the later entries can stay."""
    if not (isinstance(record.before, Host) and isinstance(record.after, Host)):
        return 0
    old, new = record.before.server.log, record.after.server.log
    entries = old.slice(new.snapshot_index + 1, new.last_index)
    return next((entry.index for entry in entries if new.term_at(entry.index) != entry.term), 0)


def _differing_value(scope: DiagramScope, number: int, shown: set[Kind]) -> str:
    """Say how the focus differs from the other run, if both have the same signs."""
    end, secrecy, other = scope.end, scope.end.secrecy, scope.other.end
    is_secret = secrecy.hides_conclusions or secrecy.hides_cards or hides_rules(end)
    is_taught = secrecy.shows_terms and secrecy.shows_commits and secrecy.shows_saving
    if other and is_taught and not is_secret and (words := _contrast(number, end, other)):
        return words
    host = end.branch[number].after
    is_unsaved = isinstance(host, Host) and host.server.persistent != host.disk.durable
    return UNSAVED_LABEL if is_unsaved and scope.shows_disks and shown >= SAVES else ""


def _contrast(number: int, own: Moment, other: Moment) -> str:
    """Return the first fact about an event that is not true of the ``other`` run, or an empty text."""
    hosts = own.branch[number].after, other.branch[number].after
    keys = {key for host in hosts if isinstance(host, Host) for key in host.server.replica.values}
    ours, theirs = (dict(_facts(number, run, sorted(keys))) for run in (own, other))
    return next((words for topic, words in ours.items() if theirs.get(topic, words) != words), "")


def outgoing(record: Record) -> list[tuple[int, object]]:
    """Return what a server has sent in an event, or will send after a write."""
    if not isinstance(host := record.after, Host):
        return []
    waiting = (pair for write in host.disk.writes for pair in write.messages)
    return [*((flight.target, flight.message) for flight in record.flights), *waiting]


def _facts(number: int, run: Moment, keys: list[str]) -> Iterator[tuple[object, str]]:
    """Yield topics with their words. A cause comes before its effects."""
    record = run.branch[number]
    if not (isinstance(before := record.before, Host) and isinstance(host := record.after, Host)):
        return
    server, log = host.server, host.server.log
    yield "term", f"is in term {server.current_term}"
    if entries := log.slice(log.last_index, log.last_index):
        yield ("entry", log.last_index), f"#{log.last_index} is from term {log.last_term}"
        if command := entries[0].command:
            yield ("session", log.last_index), f"session {command.session}"
    yield "snapshot", f"compacted up to #{log.snapshot_index}"
    has_fallen = server.commit_index < before.server.commit_index
    change = f"drops to {server.commit_index}" if has_fallen else "doesn't drop"
    yield "commit", f"commit index {change}"
    yield "applied", f"applied up to #{server.last_applied}"
    for key in keys:
        value = server.replica.values.get(key, "empty")
        yield ("value", key), elided(f"{key}: {value}", _LONGEST_VALUE)
    writes = max(0, len(host.disk.writes) - len(before.disk.writes))
    yield "disk", {0: "doesn't save", 1: "starts saving"}.get(writes, f"saves in {writes} parts")
    if writes and outgoing(record):
        is_early = any(flight.target > 0 for flight in record.flights)
        yield "order", "sends first" if is_early else "saves first"
    sent = [(target, message) for target, message in outgoing(record) if target > 0]
    if receivers := sorted({target for target, _ in sent}):
        yield "receivers", f"sends to {', '.join(map(run.naming.name, receivers))}"
    for target, message in sent:
        for field in type(message).__annotations__:
            if type(content := getattr(message, field)) is int:
                yield (target, type(message), field), f"sends {paper_spelling(field)} {content}"
