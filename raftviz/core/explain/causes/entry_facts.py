"""Find which logs have an entry, and which events created, committed and deleted it."""

from collections.abc import Iterator

from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host, shown_log
from raftviz.raft.log import Entry
from raftviz.raft.server import Leader


def known_hosts(moment: Moment) -> list[Host]:
    """Return the hosts whose logs are known."""
    hosts = moment.state.hosts.values()
    return [host for host in hosts if host.unknown.isdisjoint(("log", "entries"))]


def has_entry(host: Host, entry: Entry) -> bool:
    """Return whether a server's log has an entry. Of the entries in a snapshot, only the last one counts."""
    return shown_log(host).term_at(entry.index) == entry.term


def lacks_entry(host: Host, entry: Entry) -> bool:
    """Return whether an entry is neither in a server's log nor covered by its snapshot."""
    return not has_entry(host, entry) and entry.index >= shown_log(host).snapshot_index


def leaders(moment: Moment) -> list[Host]:
    """Return the servers that act as leaders, the one with the highest term first."""
    found = [
        host
        for host in known_hosts(moment)
        if host.status is not CRASHED and isinstance(host.server.role, Leader)
    ]
    return sorted(found, key=lambda host: -host.server.current_term)


def commit_event(moment: Moment, entry: Entry) -> int | None:
    """Return the event that committed an entry: -1 if it was committed from the start, None if it is uncommitted."""
    first = moment.committed.first_entry_at(entry.index)
    if first and first.term != entry.term:  # ``event_of`` can take a compacted rival for the entry.
        return moment.committed.event_of_entry(entry)
    return moment.committed.event_of(entry.index, entry.term)


def creation(past: RunPast, index: int, term: int) -> int:
    """Return the event in which a leader has appended an entry, or -1."""
    elected = past.index.facts.last(("Leader", term), past.moment.count)
    return past.index.entry_event(elected[1], index, past.moment.count, term) if elected else -1


def find_entry(past: RunPast, index: int, term: int) -> Entry | None:
    """Return the entry with this index and term, even if it has been deleted since. Return None if it is unknown."""
    found = [*past.moment.committed.log.entries_at(index)]
    for host in known_hosts(past.moment):
        found += shown_log(host).slice_with_compacted(index, index)
        found += (it for _, lost in deletions(past, host.id) for it in lost if it.index == index)
    if (created := creation(past, index, term)) >= 0:
        found += filter(None, [past.index.entry_at(created, index)])
    return next((entry for entry in found if entry.term == term), None)


def deletions(past: RunPast, server: int) -> Iterator[tuple[int, tuple[Entry, ...]]]:
    """Yield the events that deleted entries from a server's log, latest first, each with the deleted entries."""
    for event, _ in past.index.facts.backwards(("stored", "cut", server), past.moment.count):
        if entries := deleted_in(past, event):
            yield event, entries


def deleted_in(past: RunPast, event: int) -> tuple[Entry, ...]:
    """Return the entries that an event deleted from a log. Entries that moved into a snapshot do not count."""
    before, after = (record := past.moment.branch[event]).before, record.after
    if not (isinstance(before, Host) and isinstance(after, Host)) or "log" in after.unknown:
        return ()
    old, new = before.server.log, after.server.log
    if (
        new.snapshot_index > old.snapshot_index
        and old.term_at(new.snapshot_index) != new.snapshot_term
    ):
        entries = old.slice(before.server.commit_index + 1, old.last_index)
        return tuple(entry for entry in entries if commit_event(past.moment, entry) is None)
    return old.slice(old.last_common_index(new) + 1, old.last_index)


def last_deletion(past: RunPast, entry: Entry, server: int = 0) -> int:
    """Return the last event in which ``server`` deleted an entry, or -1. Without ``server``, search all servers."""
    servers = [server] if server else past.moment.servers
    events = (event for it in servers for event, lost in deletions(past, it) if entry in lost)
    return max(events, default=-1)


def committed_rival(moment: Moment, entry: Entry) -> Entry | None:
    """Return a committed entry that conflicts with this uncommitted entry, or None.

    The result is always None if Raft's guarantees do not hold in this run.
    """
    if commit_event(moment, entry) is not None or not guarantees_hold(moment):
        return None
    rival = moment.committed.first_entry_at(min(entry.index, moment.committed.last_index))
    return rival if rival and (rival.index == entry.index or rival.term > entry.term) else None


def unaware_hosts(moment: Moment, entry: Entry) -> list[Host]:
    """Return the servers that store an entry, but whose commit index has not reached it."""
    return [
        host
        for host in known_hosts(moment)
        if has_entry(host, entry) and host.server.commit_index < entry.index
        if "commit_index" not in host.unknown
    ]


def last_leadership(past: RunPast, entry: Entry) -> tuple[Host, int] | None:
    """Return the last leader whose log had an entry, and the event that ended its leadership.

    If it still leads, the second value is ``past.moment.count``.
    """
    moment, ended = past.moment, []
    for host in leaders(moment):
        if has_entry(host, entry) or (
            entry.index < host.server.log.snapshot_index and commit_event(moment, entry) is not None
        ):
            return host, moment.count
    for server in moment.servers:
        for event, _ in past.index.facts.backwards(("role", server), moment.count):
            before = past.before(event).host(server)
            if isinstance(before.server.role, Leader) and has_entry(before, entry):
                ended.append((before, event))
                break
    return max(ended, key=lambda found: found[0].server.current_term, default=None)


def forgetting(past: RunPast, server: int, entry: Entry) -> int:
    """Return the last event in which a server's commit index fell below an entry, or -1."""
    for event, _ in past.index.facts.backwards(("commit", "fell", server), past.moment.count):
        if past.before(event).host(server).server.commit_index >= entry.index:
            return event
    return -1
