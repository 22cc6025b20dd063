"""Let Raft go on after an incident, and sum up its many steps in a few scenes.

With the clock, timers cause the elections and copies. On the whiteboard, ``going_on`` chooses the moves.
"""

from collections.abc import Callable, Iterable
from functools import partial

from raftviz.core.session.going_on import due_moves
from raftviz.core.session.leadership import best_candidates, reaches_majority, working_leader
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
from raftviz.teaching.slides.what_if.fresh_cluster import run_to
from raftviz.teaching.slides.what_if.scene_run import SceneRun

_MOST_ROUNDS = 5
"""How many election timeouts, or moves for each server, a run waits for one result."""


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

    def go_on(self, is_done: Callable[[], object], timeouts: float, sender: int = 0) -> None:
        """Let the servers go on until a condition holds. Held messages and waiting clients stay as they are.

        With the clock, this takes at most this number of ``timeouts``. On the whiteboard, a scene
        about one ``sender`` has only the moves of this server.
        """
        if not self.is_whiteboard:
            self.wait(is_done, timeouts)
            return
        self.world.finish_move()
        for _ in range(_MOST_ROUNDS * len(self.world.hosts)):
            moves = (move for move in due_moves(self.world.moment) if _belongs_to(move, sender))
            if is_done() or not (move := next(moves, None)):
                return
            play_move(self.world, move)

    def timeout(self, server: int) -> acts.Action:
        """Return the action that lets the election timer of a server expire now."""
        return acts.Elect(server) if self.is_whiteboard else acts.Timeout(server)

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
            verb = "books a seat with" if machine == "seats" else "sends a write to"
            self.play(f"{self.name(client)} {verb} {self.name(leader)}")

    def await_leader(self) -> None:
        """Unless the cluster has a working leader, go on until it has one, or cannot get one."""
        if working_leader(self.world):
            return
        has_majority = any(reaches_majority(self.world, server) for server in self.running)
        self.go_on(lambda: self.working_leader, _MOST_ROUNDS if has_majority else 1.2)
        if winner := self.working_leader:
            self.play(f"after a timeout, {self.name(winner)} wins an election")
        else:
            self.play("time passes, but no server gets a majority")

    def winner_without(self, command: Command) -> int:
        """Return a server that lacks a command, and would win if it timed out first. Otherwise return 0."""
        for server in self.running:
            if not entries_with(command, self.world.hosts[server]):
                trial = self.fork()
                for _ in election_attempts(trial.world, server):
                    play_move(trial.world, self.timeout(server))
                    trial.go_on(partial(trial.has_role, server, Leader), 0.4, server)
                if trial.working_leader == server:
                    return 0 if entries_with(command, trial.world.hosts[server]) else server
        return 0

    def await_copies(self, *, is_routine: bool = False) -> None:
        """Go on until the followers have the log and the commitIndex. Each configuration gets a scene.

        Unless a rival gives up, mere heartbeats and a copy that ``is_routine`` join the previous scene.
        So the outcome comes sooner.
        """
        for _ in range(_MOST_ROUNDS):
            if not (leader := self.leader):
                return
            members, hosts, peers = self.members(leader), self.world.hosts, self.peers(leader)
            logs = {peer: hosts[peer].server.log for peer in peers}
            has_rival = not all(self.has_role(peer, Follower) for peer in peers)
            timeouts = _MOST_ROUNDS if self.working_leader else 0.6
            self.go_on(partial(self._has_copied, leader, members), timeouts, leader)
            if (following := self.members(leader)) == members:
                copies = [peer for peer in peers if hosts[peer].server.log != logs[peer]]
                verb = "replicates its log to" if copies else "sends heartbeats to"
                receivers = self.names(copies or peers)
                deed = f"{verb} {receivers}" if peers else "can't reach any other server"
                if self.texts and peers and not has_rival and (is_routine or not copies):
                    self.extend_scene()
                else:
                    self.play(f"{self.name(leader)} {deed}")
                return
            lists = (
                "both the old and the new voters" if following.outgoing else "only the new voters"
            )
            self.play(
                f"{self.name(leader)} replicates its log, then appends an entry that lists {lists}"
            )

    def _has_copied(self, leader: int, members: Configuration) -> bool:
        """Return whether a leader has nothing more to send in this configuration."""
        if self.leader != leader or self.members(leader) != members:
            return True
        moving = (f for f in self.world.flights.values() if not isinstance(f, HeldFlight))
        if members.joining or any(isinstance(f.message, ClientResponse) for f in moving):
            return False
        servers = [self.world.hosts[at].server for at in (leader, *self.peers(leader))]
        last_index = servers[0].log.last_index
        return all((s.leader_id, s.commit_index) == (leader, last_index) for s in servers)

    def settle(self) -> None:
        """Go on until a leader has copied its log, or until the cluster is stuck."""
        if self.leader and not self.working_leader and self.waiting:
            self.await_copies()
        for _ in range(2):  # A change of the members can remove the first winner.
            self.await_leader()
            if not self.working_leader:
                break
            self.await_copies()
            if self.working_leader:
                break


def _belongs_to(move: acts.Action, sender: int) -> bool:
    """Return whether a move belongs to a scene about this server, or about all servers for 0."""
    if isinstance(move, acts.Elect):
        return not sender
    if isinstance(move, acts.ExchangeMove):
        # A scene sends the same request without holding it for a step.
        return sender in (0, move.sender) and not move.reach.mishap
    return isinstance(move, acts.FinishWrite)
