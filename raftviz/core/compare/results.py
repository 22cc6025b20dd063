"""Collect what a branch has achieved: its elections, its commits and the responses to its clients."""

import attrs

from raftviz.core.compare.leaderless_time import LeaderlessTime
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.host import Host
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


class BranchResults:
    """The election wins, commits and client results of a branch, oldest first. Each event is read only once."""

    def __init__(self, history: History, branch: Branch) -> None:
        self.branch = branch
        self.leaderless = LeaderlessTime(history, branch)
        self.wins: dict[tuple[int, int], Majority] = {}
        """The keys are the winner and its term."""
        self.commits: dict[Entry, Majority] = {}
        self.responses: list[ReceivedResult] = []
        self._read = 0

    def read(self, count: int) -> None:
        """Collect the results of the branch's first ``count`` events. Events that were read before are skipped."""
        for number, record in enumerate(self.branch.records(self._read, count), self._read):
            before, after = record.before, record.after
            if isinstance(before, Host) and isinstance(after, Host):
                self._note_server(number, record, before.server, after.server)
            elif isinstance(before, Client) and isinstance(after, Client):
                operation = before.operation
                if operation and after.answered > before.answered:
                    self.responses.append(
                        ReceivedResult(
                            number, record.time_us, operation.command.text, after.last_result
                        )
                    )
        self._read = max(self._read, count)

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
