"""Read the events of one future, and note what its outcome needs."""

from collections.abc import Iterable

from raftviz.core.compare.leaderless_time import WorkingLeaders
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import NETWORK, Record, State
from raftviz.core.sim.host import Host
from raftviz.core.sim.world import World
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.tools.futures.fate import new_entries
from raftviz.tools.futures.question import FollowedCommand, FollowedEntry


class FutureObserver:
    """Observes the leaders of a future, from the present state of ``world`` on.

    It adds each new entry with the followed ``command`` to ``entries``.
    """

    def __init__(
        self, world: World, command: FollowedCommand | None, entries: set[FollowedEntry]
    ) -> None:
        self._world = world
        self._command = command
        self.entries = entries
        self.new_leader: int | None = None
        self.terms = 0
        self.wins = 0
        self.loses_leader = False
        self._old_leader = leader_of(world.hosts)
        self._election_terms = {
            host.server.current_term
            for host in world.hosts.values()
            if host.is_up and type(host.server.role) is Candidate
        }
        self._without_us = 0
        state = State(world.time_us, world.hosts, world.clients, world.network, world.flights)
        self._leaders = WorkingLeaders(world.history, state)
        self._without_since_us = None if self._leaders.servers else world.time_us

    @property
    def without_leader_us(self) -> int:
        """The total time so far in which no leader could reach a majority."""
        since_us = self._without_since_us
        return self._without_us + (0 if since_us is None else self._world.time_us - since_us)

    @property
    def has_leader(self) -> bool:
        """Whether a leader can reach a majority now."""
        return bool(self._leaders.servers)

    def read(self, records: Iterable[Record]) -> None:
        """Note the newest events of the future."""
        for record in records:
            before, after = record.before, record.after
            if after is before:
                continue
            if type(after) is Host and type(before) is Host:
                old, new = before.server, after.server
                if new.log is not old.log and self._command is not None:
                    self.entries.update(new_entries(old.log, new.log, self._command))
                if (
                    type(new.role) is not type(old.role)
                    or new.current_term != old.current_term
                    or after.status is not before.status
                    or new.log.configuration is not old.log.configuration
                ):
                    self._note_leaders(record)
                    self._note_role(old, new)
            elif record.part == NETWORK:
                self._note_leaders(record)

    def _note_role(self, old: Server, new: Server) -> None:
        role = type(new.role)
        if role is not type(old.role) or new.current_term != old.current_term:
            if role is Candidate:
                self._election_terms.add(new.current_term)
            elif role is Leader:
                self._note_election(new.id, new.current_term)
            if type(old.role) is Leader and self._old_leader and self._old_leader.id == new.id:
                self.loses_leader = True

    def _note_election(self, server: int, term: int) -> None:
        self.wins += 1
        if self.new_leader is None:
            self.new_leader = server
            self.terms = 1 + sum(earlier < term for earlier in self._election_terms)
        if self._old_leader is not None and term >= self._old_leader.server.current_term:
            self.loses_leader = True

    def _note_leaders(self, record: Record) -> None:
        had_leader = self.has_leader
        self._leaders.read(record)
        if had_leader != self.has_leader:
            if self._without_since_us is not None:
                self._without_us += record.time_us - self._without_since_us
            self._without_since_us = record.time_us if had_leader else None
