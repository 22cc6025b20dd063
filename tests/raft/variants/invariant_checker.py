"""Checks properties that the servers and their disks must always have.

The names of the properties are the same as in the scripts.
"""

from collections.abc import Iterator

import attrs

from raftviz.raft.cluster import Cluster
from raftviz.raft.log import Entry, Log
from raftviz.raft.quorum import majority
from raftviz.raft.server import Leader, Persistent, Server


@attrs.define
class ClusterState:
    """The running servers, and the disks of all servers."""

    cluster: Cluster
    up: dict[int, Server]
    disks: dict[int, Persistent]


@attrs.define
class InvariantChecker:
    """Checks the cluster after each step. ``violations`` maps each violated property to a description."""

    violations: dict[str, str] = attrs.field(factory=dict)
    terms: dict[int, int] = attrs.field(factory=dict)
    votes: dict[tuple[int, int], int] = attrs.field(factory=dict)
    leaders: dict[int, int] = attrs.field(factory=dict)
    committed: dict[int, tuple[Entry, int]] = attrs.field(factory=dict)
    """Each committed entry by index, with the term of the server that committed it first."""
    applied: dict[int, Entry] = attrs.field(factory=dict)
    acknowledged: dict[int, Entry] = attrs.field(factory=dict)
    """The entries that a leader has confirmed to a client, by index."""

    def note(self, name: str, how: str) -> None:
        """Store a violation, if it is the first violation of this property."""
        self.violations.setdefault(name, how)

    def hear(self, leader: Server, client: int, serial: int) -> None:
        """Store the entry of a command that a leader has confirmed to a client."""
        for entry in leader.log:
            command = entry.command
            if command is not None and (command.client, command.serial) == (client, serial):
                self.acknowledged.setdefault(entry.index, entry)
                return

    def look(self, runner: ClusterState) -> None:
        """Check all properties."""
        for server in runner.up.values():
            self._terms_and_votes(server)
            self._applied(server)
            self._executed(server)
        self._log_matching(runner)
        for server in runner.up.values():
            self._commits(runner, server)
        self._committed_stays(runner)
        for server in runner.up.values():
            if isinstance(server.role, Leader):
                self._leader(server)

    def _terms_and_votes(self, server: Server) -> None:
        me, term, vote = server.id, server.current_term, server.voted_for
        if term < self.terms.get(me, 0):
            self.note("TermMonotonic", f"the term of {me} went back to {term}")
        self.terms[me] = term
        if vote and self.votes.setdefault((me, term), vote) != vote:
            self.note("VoteOnce", f"{me} voted for {self.votes[me, term]} and {vote} in {term}")

    def _leader(self, server: Server) -> None:
        me, term = server.id, server.current_term
        if self.leaders.setdefault(term, me) != me:
            self.note("ElectionSafety", f"{self.leaders[term]} and {me} lead term {term}")
        for entry, since in self.committed.values():
            if since < term and not _holds(server.log, entry):
                self.note("LeaderCompleteness", f"{me} leads term {term} without {entry}")

    def _applied(self, server: Server) -> None:
        for entry in server.log.slice(1, server.last_applied):
            if self.applied.setdefault(entry.index, entry) != entry:
                other = self.applied[entry.index]
                self.note("StateMachineSafety", f"{server.id} applied {entry}, another {other}")
        if server.log.snapshot_index > server.last_applied:
            self.note("SnapshotWithinApplied", f"{server.id} has a snapshot of what is not applied")

    def _executed(self, server: Server) -> None:
        done = server.replica.values.get("done", "").split(",")[:-1]
        if len(set(done)) < len(done):
            self.note("ExactlyOnce", f"{server.id} executed a command twice: {done}")
        for entry in server.log.slice(1, server.last_applied):
            if entry.command and entry.command.text.split()[-1][:-1] not in done:
                self.note("AppliedContiguous", f"{server.id} counts {entry}, and skipped it")

    def _log_matching(self, runner: ClusterState) -> None:
        logs = dict(_logs(runner))
        for log in logs.values():
            for two in logs.values():
                low = max(log.snapshot_index, two.snapshot_index)
                high = min(log.last_index, two.last_index)
                equal_from_here_down = False
                for index in range(high, low, -1):
                    equal_from_here_down |= log[index].term == two[index].term
                    if equal_from_here_down and log[index] != two[index]:
                        self.note("LogMatching", f"{log[index]} and {two[index]}")

    def _commits(self, runner: ClusterState, server: Server) -> None:
        for entry in server.log.slice(1, server.commit_index):
            if entry.index in self.committed:
                continue
            self.committed[entry.index] = entry, server.current_term
            if not _on_a_majority(runner, entry):
                self.note("CommitQuorum", f"{server.id} committed {entry} too early")

    def _committed_stays(self, runner: ClusterState) -> None:
        for entry, _ in self.committed.values():
            if not _on_a_majority(runner, entry):
                self.note("CommittedDurable", f"{entry} is committed, and not on a majority")
            confirmed = self.acknowledged.get(entry.index, entry)
            if confirmed != entry:
                self.note(
                    "AckedNotLost",
                    f"a leader confirmed {confirmed} to a client, but the log contains {entry}",
                )


def _logs(runner: ClusterState) -> Iterator[tuple[int, Log]]:
    for member, disk in runner.disks.items():
        yield member, runner.up[member].log if member in runner.up else disk.log


def _holds(log: Log, entry: Entry) -> bool:
    """Return whether the entry is in the log or in its snapshot."""
    if entry.index <= log.snapshot_index:
        return True
    return entry.index <= log.last_index and log[entry.index] == entry


def _on_a_majority(runner: ClusterState, entry: Entry) -> bool:
    copies = sum(_holds(disk.log, entry) for disk in runner.disks.values())
    return copies >= majority(len(runner.disks))
