"""Finds a selected entry of the committed log, and the event that has committed it."""

from raftviz.core.session.selection import PickedCommit
from raftviz.core.sim.committed_log import CommittedLog
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.log import Entry
from raftviz.raft.server import Leader, Server


def commits_at(committed: CommittedLog, index: int) -> list[PickedCommit]:
    """Return what can be selected at an index of the committed log."""
    if not 0 < index <= committed.last_index:
        return []
    terms = [entry.term for entry in committed.entries_at(index)] or [0]
    return [PickedCommit(index, term, rank) for rank, term in enumerate(terms)]


def entry_of(committed: CommittedLog, picked: PickedCommit) -> Entry | None:
    """Return the entry of a tile, or None if only its index is known."""
    entries = committed.entries_at(picked.index)
    return entries[picked.rank] if entries else None


def is_shown(moment: Moment, picked: PickedCommit) -> bool:
    """Return whether the committed log has a selected entry at this moment, and is not hidden."""
    return moment.secrecy.shows_commits and picked in commits_at(moment.committed.log, picked.index)


def commit_event(moment: Moment, picked: PickedCommit) -> int | None:
    """Return the event that has committed an entry. Return None if it is hidden or precedes the run."""
    if not is_shown(moment, picked):
        return None
    committed = moment.committed
    entry = entry_of(committed.log, picked)
    event = committed.event_of_entry(entry) if entry else committed.event_of(picked.index, 0)
    return None if event == -1 else event


def committer(moment: Moment, picked: PickedCommit) -> Server | None:
    """Return the leader just after it has committed an entry, or None if the run does not show this."""
    event = commit_event(moment, picked)
    host = None if event is None else moment.branch[event].after
    return host.server if isinstance(host, Host) and type(host.server.role) is Leader else None
