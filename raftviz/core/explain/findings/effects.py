"""Work out the effects of events, such as wins, commits and overwritten entries.

The chronicle, the sentence below the stage, the result of a move and the scenes of a consequence only choose among
these values. Their words are in ``effect_text.py``. An event can have several effects, and at most one milestone.
"""

from collections.abc import Hashable, Iterable, Iterator

import attrs

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.context import changes_between
from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.properties.commit_terms import covering_term, must_keep
from raftviz.core.session.milestones import (
    Milestone,
    MilestoneKind,
    milestone_at,
)
from raftviz.core.sim.clients.confirmations import entries_with
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.host import Host
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Address
from raftviz.raft.log import Entry
from raftviz.raft.server import Leader

_ONLY_MILESTONES = frozenset({
    MilestoneKind.ACTION, MilestoneKind.TIE, MilestoneKind.LOG_BEHIND,
    MilestoneKind.REQUEST, MilestoneKind.RETRY, MilestoneKind.RESPONSE,
})  # fmt: skip
"""The kinds of effects that the change of a server does not show."""

COPIES = (MilestoneKind.FIRST_COPY, MilestoneKind.COPY, MilestoneKind.MAJORITY)
"""The kinds of effects whose sentences count the copies of an entry."""

_SHARED = (MilestoneKind.VOTE, MilestoneKind.COPY, MilestoneKind.OVERWRITE, MilestoneKind.COMMIT)
"""The kinds of effects that a request can have on several servers."""


@attrs.frozen
class Effect:
    """What the event ``number`` did to ``servers``, or to a client. Then ``term`` is 0.

    ``source`` has sent the message of the event, or is 0. ``by_leader`` tells a leader's commit from learning
    of one, and a leader that steps down from a candidate that gives up. ``request`` is that of a ``Milestone``.
    """

    kind: MilestoneKind
    number: int
    term: int
    servers: tuple[Address, ...]
    source: Address
    entries: tuple[Entry, ...] = ()
    by_leader: bool = False
    request: int | None = None


def effects_since(first: int, end: Moment) -> Iterator[Effect]:
    """Yield the effects of the events from the number ``first`` up to a moment, in order."""
    for number in range(first, end.count):
        milestone = milestone_at(end.history, end.branch, number)
        if milestone is None or milestone.kind is not MilestoneKind.ACTION:
            yield from _of_server(end.branch, number)
        if milestone is not None and milestone.kind in _ONLY_MILESTONES:
            yield milestone_effect(milestone, end.branch)


def milestone_effect(milestone: Milestone, branch: Branch) -> Effect:
    """Return the effect that makes an event a milestone."""
    kind, number, entries = milestone.kind, milestone.number, milestone.entries
    if len(entries) > 2 and (milestone.is_own or kind in COPIES):
        # A milestone can omit entries, but a sentence that counts them must count all.
        whole = MilestoneKind.COPY if kind in COPIES else kind
        effects = _of_server(branch, number)
        entries = next((effect.entries for effect in effects if effect.kind is whole), entries)
    return _effect(kind, branch, number, entries, milestone.request)


def merged(effects: Iterable[Effect]) -> list[Effect]:
    """Join the effects that one sender has on several servers. The first event and the fewest entries stay."""
    groups: dict[Hashable, Effect] = {}
    for effect in effects:
        # Logs are cut at the same first entry, and grow up to the same last entry.
        edge = effect.entries[:1] if effect.kind is MilestoneKind.OVERWRITE else effect.entries[-1:]
        is_shared = effect.kind in _SHARED and not effect.by_leader
        key = (effect.kind, effect.term, effect.source, edge) if is_shared else effect
        known = groups.get(key, effect)
        groups[key] = attrs.evolve(
            known,
            servers=tuple(sorted({*known.servers, *effect.servers})),
            entries=min(known.entries, effect.entries, key=len),
        )
    return [*groups.values()]


def holders(entry: Entry, moment: Moment, count: int) -> set[int]:
    """Return the servers that have an entry in their logs or snapshots after ``count`` events."""
    history = moment.history
    hosts = history.hosts_at(moment.branch, count).values()
    is_committed = moment.branch.committed(count).event_of(entry.index, entry.term) is not None
    return {
        host.id
        for host in hosts
        if host.server.log.term_at(entry.index) == entry.term
        or (is_committed and entry.index < host.server.log.snapshot_index)
    }


def is_uncounted_copy(entry: Entry, deletion: Effect, moment: Moment) -> bool:
    """Return whether a deleted entry was committed only in terms that the deleting server has not reached."""
    branch = moment.branch
    commit = branch.committed(deletion.number).event_of(entry.index, entry.term)
    if commit is None:
        return False
    if commit < 0:  # The term is unknown, but correct Raft deletes no other committed entries.
        return guarantees_hold(moment)
    record = branch[deletion.number]
    match record.before, record.after:
        case Host(server=old), Host(server=new):
            term = max(old.current_term, new.current_term)
            commit_terms = _covering_terms(entry, branch, deletion.number)
            return not any(must_keep(old.log, term, commit_term) for commit_term in commit_terms)
    return False


def _covering_terms(entry: Entry, branch: Branch, count: int) -> Iterator[int]:
    """Yield the terms in which a commit index has covered an entry in the first ``count`` events."""
    for number in reversed(range(count)):
        record = branch[number]
        match record.before, record.after:
            case Host(server=old), Host(server=new) as host:
                if entry not in new.log.slice_with_compacted(entry.index, entry.index):
                    continue
                if new.commit_index >= entry.index:
                    yield covering_term(host, entry)
                if isinstance(new.role, Leader) and old.log.last_index < entry.index:
                    return  # This event has created the entry.


def is_retry(effect: Effect, branch: Branch) -> bool:
    """Return whether the only entry of an effect repeats a request that is earlier in the same log."""
    host = branch[effect.number].after
    match effect.entries:
        case [entry] if entry.command and entry.command.client and isinstance(host, Host):
            return any(other.index < entry.index for other in entries_with(entry.command, host))
    return False


def _effect(
    kind: MilestoneKind,
    branch: Branch,
    number: int,
    entries: tuple[Entry, ...] = (),
    request: int | None = None,
) -> Effect:
    record = branch[number]
    source = record.event.flight.source if isinstance(record.event, Delivered) else 0
    term = record.after.server.current_term if isinstance(record.after, Host) else 0
    host = record.before if kind is MilestoneKind.STEP_DOWN else record.after
    by_leader = isinstance(host, Host) and isinstance(host.server.role, Leader)
    # A leader that commits its own removal is a follower after the event.
    by_leader = by_leader or record.has(why.LEADER_COMMITS)
    return Effect(kind, number, term, (record.part,), source, entries, by_leader, request)


_KINDS = {
    ChangeKind.WIN: MilestoneKind.WIN,
    ChangeKind.ELECTION: MilestoneKind.CAMPAIGN,
    ChangeKind.PRE_ELECTION: MilestoneKind.CAMPAIGN,
    ChangeKind.STEP_DOWN: MilestoneKind.STEP_DOWN,
    ChangeKind.GIVE_UP: MilestoneKind.STEP_DOWN,
    ChangeKind.VOTE: MilestoneKind.VOTE,
    ChangeKind.REPEATED_VOTE: MilestoneKind.VOTE,
    ChangeKind.REDIRECT: MilestoneKind.DETOUR,
    ChangeKind.DELETION: MilestoneKind.OVERWRITE,
    ChangeKind.APPEND: MilestoneKind.APPEND,
    ChangeKind.COPY: MilestoneKind.COPY,
    ChangeKind.COMMIT: MilestoneKind.COMMIT,
    ChangeKind.KNOWN_COMMIT: MilestoneKind.COMMIT,
}


def _of_server(branch: Branch, number: int) -> Iterator[Effect]:
    for change in changes_between(branch, number, number + 1):
        if change.kind in _KINDS and (change.because or change.kind is not ChangeKind.VOTE):
            effect = _effect(_KINDS[change.kind], branch, number, change.entries)
            is_known = change.kind is ChangeKind.KNOWN_COMMIT
            yield attrs.evolve(effect, by_leader=False) if is_known else effect
