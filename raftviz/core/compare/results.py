"""Collect what a branch has achieved: its elections, its commits and the responses to its clients."""

import attrs

from raftviz.core.compare.leaderless_time import LeaderlessTime
from raftviz.core.compare.write_counts import WriteReader
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.host import CRASHED, Host
from raftviz.raft.log import Entry
from raftviz.raft.server import Candidate, Leader, Server


@attrs.frozen
class Majority:
    """The servers whose votes or copies a leader has counted in an event."""

    event: int
    servers: frozenset[int]


@attrs.frozen
class ReceivedResult:
    """The result of a command, which a client has received in an event."""

    event: int
    time_us: int
    command: str
    result: str
    waited_us: int


def candidacy_term(host: Host) -> int | None:
    """Return the term that a server is trying to win, or None if it isn't a candidate."""
    is_candidate = host.status is not CRASHED and isinstance(host.server.role, Candidate)
    return host.server.current_term if is_candidate else None


class BranchResults:
    """The election wins, commits and client results of a branch, oldest first. Each event is read only once."""

    def __init__(self, history: History, branch: Branch) -> None:
        self.branch = branch
        self.leaderless = LeaderlessTime(history, branch)
        self.writes = WriteReader(history.settings, history.start)
        self.wins: dict[tuple[int, int], Majority] = {}
        """The keys are the winner and its term."""
        self.commits: dict[Entry, Majority] = {}
        self.responses: list[ReceivedResult] = []
        self.leader_changes: list[int] = []
        """The events in which a server other than the previous leader became the leader."""
        self.ended_candidacies: list[tuple[int, int]] = []
        """The event and the term of each candidate that won, gave up or crashed."""
        leader = leader_of(history.start.hosts)
        self._leader = leader.id if leader else None
        self._read = 0

    def read(self, count: int) -> None:
        """Collect the results of the branch's first ``count`` events. Events that were read before are skipped."""
        self.writes.read(self.branch.records(self._read, count))
        for number, record in enumerate(self.branch.records(self._read, count), self._read):
            before, after = record.before, record.after
            if isinstance(before, Host) and isinstance(after, Host):
                self._note_server(number, record, before.server, after.server)
                self._note_role(number, before, after)
            elif isinstance(before, Client) and isinstance(after, Client) and not after.load:
                operation = before.operation
                if operation and after.answered > before.answered:
                    command, now_us = operation.command.text, record.time_us
                    waited_us = now_us - operation.invoked_us
                    self.responses.append(
                        ReceivedResult(number, now_us, command, after.last_result, waited_us)
                    )
        self._read = max(self._read, count)

    def _note_role(self, number: int, before: Host, after: Host) -> None:
        term = candidacy_term(before)
        if term is not None and term != candidacy_term(after):
            self.ended_candidacies.append((number, term))
        if isinstance(after.server.role, Leader) and not isinstance(before.server.role, Leader):
            if self._leader not in (None, after.id):
                self.leader_changes.append(number)
            self._leader = after.id

    def _note_server(self, number: int, record: Record, old: Server, new: Server) -> None:
        role = new.role
        if isinstance(role, Leader) and isinstance(old.role, Candidate):
            last = record.event.flight.source if isinstance(record.event, Delivered) else new.id
            voters = old.role.granted | {new.id, last}
            self.wins.setdefault((new.id, new.current_term), Majority(number, voters))
        if new.commit_index > old.commit_index:
            matches = role.match_index if isinstance(role, Leader) else {}
            for entry in new.log.slice_with_compacted(old.commit_index + 1, new.commit_index):
                holders = frozenset(it for it, match in matches.items() if match >= entry.index)
                self.commits.setdefault(entry, Majority(number, holders))
