"""Changes in the context of their run: which commits are new, what belongs together, and what matters most."""

from collections.abc import Hashable, Iterable, Iterator

from msgspec.structs import replace

from raftviz.core.changes.change import Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of
from raftviz.core.sim.fault_reasons import DECIDED, OWN_RULE
from raftviz.core.sim.history import Branch
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.log import Entry
from raftviz.raft.server import Candidate

MINOR_REASONS = {
    why.COUNT_COPY,
    why.NOTHING_NEW,
    why.ALREADY_DURABLE,
    why.IGNORE_LATE_VOTE,
    why.IGNORE_LATE_ANSWER,
    extensions.IGNORE_LATE_PRE_VOTE,
    extensions.COUNT_PRE_VOTE,
    extensions.LEARNER_CAUGHT_UP,
    extensions.CONTINUE_CHANGE,
    extensions.NOTE_READ_INDEX,
}
"""If an event also has other reasons, its title and its headline do not mention these reasons."""

ROUTINE_REASONS = {*MINOR_REASONS, why.FOLLOW_LEADER, why.HEAR_HEARTBEAT, why.SEND_HEARTBEAT}
"""A wave tells these reasons only if their event has no other change."""

_SHARED = (Kind.VOTE, Kind.COPY, Kind.DELETION, Kind.KNOWN_COMMIT)
"""The kinds of changes that a request can cause on several servers."""


def changes_between(branch: Branch, first: int, last: int) -> Iterator[Change]:
    """Yield the changes of the events from ``first`` to ``last - 1``. Only an entry's first commit is a ``COMMIT``."""
    for number, record in enumerate(branch.records(first, last), first):
        for change in changes_of(record, number):
            if change.kind is not Kind.COMMIT:
                yield change
            elif entries := newly_committed(change, branch):
                yield replace(change, entries=entries)
            else:
                yield replace(change, kind=Kind.KNOWN_COMMIT)


def newly_committed(change: Change, branch: Branch) -> tuple[Entry, ...]:
    """Return the entries of a change that no server had committed before its event."""
    known = branch.committed(change.number).last_index_in(change.server.log)
    return tuple([entry for entry in change.entries if entry.index > known])


def merged(changes: Iterable[Change]) -> list[Change]:
    """Join the changes that one sender causes on several servers. The first event and the fewest entries stay."""
    groups: dict[Hashable, Change] = {}
    for place, change in enumerate(changes):
        # Logs are cut at the same first entry, and grow up to the same last entry.
        edge = change.entries[:1] if change.kind is Kind.DELETION else change.entries[-1:]
        kind = Kind.VOTE if change.kind is Kind.REPEATED_VOTE else change.kind
        key = (kind, change.term, change.source, edge) if kind in _SHARED else place
        known = groups.get(key, change)
        servers = tuple(sorted({*known.servers, *change.servers}))
        entries = min(known.entries, change.entries, key=len)
        groups[key] = replace(known, kind=kind, servers=servers, entries=entries)
    return [*groups.values()]


def rank(change: Change) -> int:
    """Return how much a change matters beside others: the lower, the more. Usually its kind decides."""
    reason = change.because.reason if change.because else None
    match change.kind:
        case Kind.DECISION if reason in (DECIDED, OWN_RULE):
            return 0
        case Kind.DECISION if reason in ROUTINE_REASONS:
            return Kind.DETAIL
        case Kind.STEP_DOWN if reason is extensions.LEAVE_CLUSTER:
            return Kind.COMMIT  # It follows from the commit, whose check has decided.
        case Kind.REFUSAL if isinstance(change.server.role, Candidate):
            return Kind.PRE_VOTE  # A rival always refuses, so the other voters decide.
        case Kind.COPY if not any(entry.command or entry.configuration for entry in change.entries):
            return Kind.CONFIRMATION  # A no-op matters less than a rival that gives up.
    return change.kind
