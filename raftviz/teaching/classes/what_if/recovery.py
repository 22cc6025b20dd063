"""Continue a run until the cluster has a leader that has copied its log, or until it is stuck.

With the clock, timers cause the elections and copies. On the whiteboard, they are the moves that a timer would cause.
"""

from collections.abc import Callable, Iterable

from raftviz.core.session.leadership import (
    best_candidates,
    copy_to_all,
    play_election,
    reaches_majority,
    working_leader,
)
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform, play_move
from raftviz.core.sim.actions.clients import timeout_stops, with_own_client
from raftviz.core.sim.actions.possible_moves import (
    connected_members,
    election_attempts,
    next_command,
)
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.clients.confirmations import entries_with
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import HeldFlight
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientResponse
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Follower, Leader
from raftviz.system.word_lists import listed
from raftviz.teaching.classes.what_if.fresh_cluster import run_to
from raftviz.teaching.classes.what_if.scene_run import SceneRun

_MOST_ROUNDS = 5
"""How many elections, copies or election timeouts a run waits for one result."""


class Recovery(SceneRun):
    """A run in which something happens to the cluster, and the servers and clients react."""

    def __init__(self, start: Moment) -> None:
        super().__init__(start)
        for stop in timeout_stops(self.world):
            perform(self.world, stop)
        self.extend_scene()
        self.commands = self.waiting
        """The requests whose results the outcome gives."""

    @property
    def waiting(self) -> list[Command]:
        """The requests without a response."""
        clients = self.world.clients.values()
        return [client.operation.command for client in clients if client.operation]

    @property
    def leader(self) -> int:
        """The running leader with the highest term, or 0."""
        host = leader_of(self.world.hosts)
        return host.id if host else 0

    @property
    def running(self) -> list[int]:
        """The running servers that can vote, beginning with the most up-to-date log."""
        best = best_candidates(self.world)
        return [server for server in best if self.members(best[0]).has_vote(server)]

    def members(self, server: int) -> Configuration:
        """Return the configuration that a server uses."""
        return self.world.cluster.configuration_of(self.world.hosts[server].server)

    def term(self, server: int) -> int:
        """Return the current term of a server."""
        return self.world.hosts[server].server.current_term

    def names(self, servers: Iterable[int]) -> str:
        """Return servers in words, such as “S1 and S2”."""
        return listed(map(self.name, sorted(servers)))

    def peers(self, server: int) -> tuple[int, ...]:
        """Return the other running members with which a server can exchange messages."""
        return connected_members(self.world, server)

    def holders(self, command: Command) -> list[int]:
        """Return the servers whose logs contain a command."""
        return [server for server, host in self.world.hosts.items() if entries_with(command, host)]

    @property
    def working_leader(self) -> int:
        """The leader that can commit, or 0."""
        return working_leader(self.world)

    def play(self, text: str, *actions: acts.Action) -> None:
        """Make a scene of these actions."""
        for action in actions:
            play_move(self.world, action)
        self.end_scene(text)

    def wait(self, is_done: Callable[[], object], timeouts: float = _MOST_ROUNDS) -> None:
        """Simulate until a condition holds, but at most for this number of election timeouts."""
        world = self.world
        end_us = world.time_us + timeouts * world.current_settings.election_timeout_us[1]
        if not is_done():
            run_to(world, lambda _: is_done() or world.next_us() > end_us)

    def send(self, text: str, server: int) -> int:
        """Let a client send a command and wait at this server, and return the client."""
        request = with_own_client(acts.Request(text, server, waits=True), self.world)
        client = perform(self.world, request).part
        self.commands += [command for command in self.waiting if command.client == client]
        return client

    def await_entry(self, leader: int) -> None:
        """Continue until a leader has appended the request that is on its way."""
        log = self.world.hosts[leader].server.log
        self.wait(lambda: self.world.hosts[leader].server.log is not log, 1)
        self.world.finish_move()

    def write(self) -> None:
        """Let a client send a new command to the leader, if there is one."""
        if leader := self.leader:
            machine = self.world.cluster.options.machine
            client = self.send(next_command(self.world, machine, keeps_key=True), leader)
            self.await_entry(leader)
            verb = "books at" if machine == "seats" else "writes to"
            self.play(f"{self.name(client)} {verb} {self.name(leader)}")

    def campaign(self, server: int) -> None:
        """Let a server try to become the leader now. A stale leader first learns the current term."""
        if self.has_role(server, Leader):
            copy_to_all(self.world, server)
        if self.is_whiteboard:
            play_election(self.world, server)
        else:
            for _ in election_attempts(self.world, server):
                perform(self.world, acts.Timeout(server))
                self.wait(lambda: self.has_role(server, Leader), 0.4)

    def elect(self) -> None:
        """Unless the cluster has a working leader, play elections until it has one, or cannot get one."""
        if not self.working_leader:
            self._play_elections()

    def _play_elections(self) -> None:
        able = [server for server in self.running if reaches_majority(self.world, server)]
        if not self.is_whiteboard:
            self.wait(lambda: self.working_leader, _MOST_ROUNDS if able else 1.2)
        elif able:
            for server in able:
                if not self.working_leader:
                    self.campaign(server)
        else:
            led = (self.leader, *self.peers(self.leader)) if self.leader else ()
            others = (server for server in self.running if server not in led)
            if orphans := [server for server in others if not self.has_role(server, Leader)]:
                play_move(self.world, acts.Elect(orphans[0], self.peers(orphans[0]) or None))
        if winner := self.working_leader:
            self.play(f"after a timeout, {self.name(winner)} wins an election")
        else:
            self.play("time passes, but no server gets a majority")

    def winner_without(self, command: Command) -> int:
        """Return a server that lacks a command, and would win if it timed out first. Otherwise return 0."""
        for server in self.running:
            if not entries_with(command, self.world.hosts[server]):
                trial = self.fork()
                trial.campaign(server)
                if trial.working_leader == server:
                    return 0 if entries_with(command, trial.world.hosts[server]) else server
        return 0

    def replicate(self, *, is_routine: bool = False) -> None:
        """Let the leader copy its log and its commitIndex. Each configuration gets a scene of its own.

        Unless a rival gives up, mere heartbeats and a copy that ``is_routine`` join the previous scene.
        So the outcome comes sooner.
        """
        for _ in range(_MOST_ROUNDS):
            if not (leader := self.leader):
                return
            members, hosts, peers = self.members(leader), self.world.hosts, self.peers(leader)
            logs = {peer: hosts[peer].server.log for peer in peers}
            has_rival = not all(self.has_role(peer, Follower) for peer in peers)
            self._replicate_with(leader, members)
            if (following := self.members(leader)) == members:
                copies = [peer for peer in peers if hosts[peer].server.log != logs[peer]]
                verb = "copies its log to" if copies else "sends heartbeats to"
                receivers = self.names(copies or peers)
                deed = f"{verb} {receivers}" if peers else "reaches no other server"
                if self.texts and peers and not has_rival and (is_routine or not copies):
                    self.extend_scene()
                else:
                    self.play(f"{self.name(leader)} {deed}")
                return
            lists = "the old and the new voters" if following.outgoing else "only the new voters"
            self.play(f"{self.name(leader)} copies its log, and then appends an entry with {lists}")

    def _replicate_with(self, leader: int, members: Configuration) -> None:
        def is_done() -> bool:
            if self.leader != leader or self.members(leader) != members:
                return True
            moving = (f for f in self.world.flights.values() if not isinstance(f, HeldFlight))
            if members.joining or any(isinstance(f.message, ClientResponse) for f in moving):
                return False
            servers = [self.world.hosts[at].server for at in (leader, *self.peers(leader))]
            last_index = servers[0].log.last_index
            return all((s.leader_id, s.commit_index) == (leader, last_index) for s in servers)

        if self.is_whiteboard:
            copy_to_all(self.world, leader)
            if not is_done():
                copy_to_all(self.world, leader)
        else:
            self.wait(is_done, _MOST_ROUNDS if self.working_leader else 0.6)

    def settle(self) -> None:
        """Play the election and the copies that are due."""
        if self.leader and not self.working_leader and self.waiting:
            self.replicate()
        for _ in range(2):  # A change of the members can remove the first winner.
            self.elect()
            if not self.working_leader:
                break
            self.replicate()
            if self.working_leader:
                break
