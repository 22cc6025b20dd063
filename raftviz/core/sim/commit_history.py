"""Says which log entries are committed at each time.

A server loses its commit_index when it crashes, but its entries stay committed. So an entry is committed
from the event in which a leader commits it. The commit_index of a server only says what this server knows.

A partial recording can lack the commits of the leader. Then an entry is committed as soon as any server
knows this. If a bug makes a leader replace a committed entry, the leader can commit another entry with the
same index. Then both entries are committed.
"""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable
from functools import cached_property, partial
from operator import attrgetter

import attrs

from raftviz.core.sim.committed_log import CommittedLog, committed_log
from raftviz.core.sim.host import Host
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.log import Entry, Log
from raftviz.raft.server import Leader

_event, _index = attrgetter("event"), attrgetter("index")


@attrs.frozen(eq=False)
class _Commit:
    """In event number ``event``, the entries of ``log`` up to ``index`` were committed.

    If they were already committed before the first event, ``event`` is -1.
    """

    event: int
    index: int
    log: Log
    leader: tuple[int, int] | None = None
    """The id and the term of the leader, or None if the commit is known only from a commit index."""


_Commits = list[_Commit]
"""Commits with ascending indexes. The log of each commit also contains all earlier committed entries."""


class _CommittedEntries:
    """Collects the entries of a list of commits. Snapshots remove them from the logs of later commits."""

    def __init__(self) -> None:
        self._parts: list[Log] = []
        self._count = 0

    def parts(self, commits: _Commits, count: int) -> list[Log]:
        """Return the known entries of the first ``count`` commits. Each commit is read only once."""
        parts, last = self._parts, commits[count - 1].index
        for at in range(self._count, count):
            first = commits[at - 1].index + 1 if at else 1
            if entries := commits[at].log.slice_with_compacted(first, commits[at].index):
                if not parts or parts[-1].last_index + 1 < entries[0].index:
                    parts.append(Log((), entries[0].index - 1))
                parts[-1] = parts[-1].append(entries)
        self._count = max(self._count, count)
        return [part.truncate_from(last + 1) for part in parts if part.snapshot_index < last]


class CommitHistory:
    """The commits in the events of a branch.

    ``hosts`` are the servers before the first event. ``logs`` are earlier commits.
    """

    def __init__(self, hosts: Iterable[Host] = (), logs: Iterable[_Commits] = ()) -> None:
        self.logs = list(logs)
        """The commits. The list has only one item, unless a bug makes a leader replace committed entries.

        Then each log with different committed entries has its own item.
        """
        self._commands: dict[str, int] = {}
        self._searched: list[int] = []
        """For each item of ``logs``, the number of commits whose commands are in ``_commands``."""
        self._earlier: tuple[CommitHistory, int] | None = None
        """For a copy, the original and the number of its events. It finds the commands in these events."""
        self._highest = max((commits[-1].index for commits in self.logs), default=0)
        self._entries: dict[int, _CommittedEntries] = defaultdict(_CommittedEntries)
        self.trusts_followers = False
        """Whether the events come from a recording that can lack the commits of a leader."""
        for host in hosts:
            self.note(-1, host)

    def note(self, event: int, host: Host, *, was_leader: bool = False) -> None:
        """Store that the commit index of a server has increased in an event.

        A server that ``was_leader`` of its term can have committed its own removal, and stepped down.
        """
        log, index = host.server.log, host.server.commit_index
        is_leader = was_leader or (event >= 0 and type(host.server.role) is Leader)
        # A follower learns from a leader which entries are committed. So the follower's commit_index
        # is only needed if a recording does not contain the commit of the leader.
        if event >= 0 and not (is_leader or self.trusts_followers):
            return
        known = 0 if is_leader else self._highest
        if index > log.last_index and "log" not in host.unknown:
            index = log.last_index
        if index <= known:
            return
        self._highest = max(self._highest, index)
        leader = (host.id, host.server.current_term) if is_leader else None
        commit = _Commit(event, index, log, leader)
        for commits in self.logs:
            if _agrees(commits, commit):
                if index > commits[-1].index:
                    commits.append(commit)
                return
        self.logs.append([commit])

    def log_of(self, committed: "Committed") -> CommittedLog:
        """Return the committed log at a time."""
        versions = [self._entries[at].parts(*item) for at, item in enumerate(committed.logs)]
        return committed_log(committed.last_index, versions)

    def until(self, count: int) -> "CommitHistory":
        """Return a copy that contains only the first ``count`` events."""
        logs = Committed(self, count).logs
        copy = CommitHistory(logs=(commits[:known] for commits, known in logs))
        copy._earlier, copy._searched = (self, count), [known for _, known in logs]
        copy.trusts_followers = self.trusts_followers
        return copy

    def event_of_command(self, command: str) -> int | None:
        """Return the event in which a command was committed for the first time, or None."""
        if self._earlier is not None:
            original, count = self._earlier
            if (found := original.event_of_command(command)) is not None and found < count:
                return found
        self._searched += [0] * (len(self.logs) - len(self._searched))
        for place, commits in enumerate(self.logs):
            for at in range(self._searched[place], len(commits)):
                event, log = commits[at].event, commits[at].log
                first = commits[at - 1].index + 1 if at else 1
                for entry in log.slice_with_compacted(first, commits[at].index):
                    if entry.command is not None:
                        text = entry.command.text
                        self._commands[text] = min(self._commands.get(text, event), event)
            self._searched[place] = len(commits)
        return self._commands.get(command)


class Committed:
    """The log entries that are committed after the first ``count`` events of a branch."""

    def __init__(self, history: CommitHistory, count: int) -> None:
        self.history = history
        self._count = count
        self.logs: list[tuple[_Commits, int]] = []
        """The items of ``history.logs``, each with the number of commits in the first ``count`` events."""
        self.last_index = 0
        """The index of the last committed entry, or 0."""
        # The logs call this class several times after each event, and loops are faster than generators.
        for commits in history.logs:
            if known := bisect_left(commits, count, key=_event):
                self.logs.append((commits, known))
                self.last_index = max(self.last_index, commits[known - 1].index)

    @cached_property
    def log(self) -> CommittedLog:
        """All committed entries, as a plain value."""
        return self.history.log_of(self)

    def last_index_in(self, log: Log) -> int:
        """Return the index of the last entry of ``log`` that is committed, or 0."""
        last = 0
        for commits, known in self.logs:
            last = max(last, _last_same(commits, known, log))
        return last

    def event_of(self, index: int, term: int) -> int | None:
        """Return the event in which this entry was committed, or None if the entry is not committed.

        If the entry was already committed before the first event, return -1.
        """
        for commits, known in self.logs:
            at = bisect_left(commits, index, hi=known, key=_index)
            if at < known and commits[at].log.term_at(index) in (None, term):
                return commits[at].event
        return None

    def event_of_entry(self, entry: Entry) -> int | None:
        """Return the first event that has committed exactly this entry, and no rival of the same term."""
        events, index = [], entry.index
        for commits, known in self.logs:
            at = bisect_left(commits, index, hi=known, key=_index)
            if at < known and entry in commits[at].log.slice_with_compacted(index, index):
                events.append(commits[at].event)
        return min(events, default=None)

    def first_entry_at(self, index: int) -> Entry | None:
        """Return the entry that was committed first at an index, or None if no such entry is known."""
        first = None
        for commits, known in self.logs:
            at = bisect_left(commits, index, hi=known, key=_index)
            if at < known and (first is None or commits[at].event < first.event):
                first = commits[at]
        entries = first.log.slice_with_compacted(index, index) if first else ()
        return entries[0] if entries else None

    def before_start(self) -> CommitHistory:
        """Return the commits for a new history that begins at this time."""
        last = (commits[known - 1] for commits, known in self.logs)
        return CommitHistory(logs=([_Commit(-1, commit.index, commit.log)] for commit in last))

    def has_command(self, command: str) -> bool:
        """Return whether an entry with this command is committed."""
        event = self.history.event_of_command(command)
        return event is not None and event < self._count


def _agrees(commits: _Commits, new: _Commit) -> bool:
    """Return whether a commit has the same entries as earlier commits, as far as both are known.

    After a bug, equal terms do not prove equal logs. So all entries of each new leader are compared.
    """
    last = min(new.index, commits[-1].index)
    if not _is_same(commits, new.log, last):
        return False
    if new.leader in (None, commits[-1].leader):
        return True
    while last:
        earlier = commits[bisect_left(commits, last, key=_index)].log
        ours, theirs = (log.slice_with_compacted(1, last) for log in (earlier, new.log))
        if not (ours and theirs) or ours[-1].index != theirs[-1].index:
            break
        count = min(len(ours), len(theirs))
        ours, theirs = ours[-count:], theirs[-count:]
        if ours != theirs and any(map(are_rivals, ours, theirs)):
            return False
        last -= count
    return True


def are_rivals(entry: Entry, other: Entry) -> bool:
    """Return whether two entries certainly differ. A recording can omit a command, or its client."""
    first, second = entry.command, other.command
    if entry.term != other.term:
        return bool(entry.term and other.term)
    if first is UNKNOWN_COMMAND or second is UNKNOWN_COMMAND:
        return False
    if first and second and not (first.client and second.client):
        return first.text != second.text
    return entry != other


def _last_same(commits: _Commits, known: int, log: Log) -> int:
    """Return the index up to which a log has the same entries as the first ``known`` commits."""
    high = min(commits[known - 1].index, log.last_index)
    if high and _is_same(commits, log, high):
        return high
    # The logs have the same entries at the beginning. So find the last one with a binary search.
    return high - bisect_left(range(high, 0, -1), x=True, key=partial(_is_same, commits, log))


def _is_same(commits: _Commits, log: Log, index: int) -> bool:
    """Return whether a log contains the entry that was committed at ``index``.

    If a snapshot has replaced this entry in one of the logs, also return True.
    """
    committed = commits[bisect_left(commits, index, key=_index)].log
    terms = committed.term_at(index), log.term_at(index)
    return None in terms or terms[0] == terms[1]
