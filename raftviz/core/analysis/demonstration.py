"""*Show me*: turns the reigns that the solver has found into moves, by playing them with the real algorithm."""

from collections.abc import Iterable, Mapping, Sequence

from raftviz.core.analysis.answers import EntryFate, PositionAnswers
from raftviz.core.analysis.clusters import commands_of, settings_of
from raftviz.core.analysis.position import Position, Terms
from raftviz.core.analysis.reigns import Reign
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.possible_moves import (
    election_attempts,
    lettered_command,
    missing_indexes,
    next_command,
)
from raftviz.core.sim.history import Moment
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.rules import log_is_up_to_date
from raftviz.raft.server import Server


class DemonstrationError(ValueError):
    """The real algorithm has not done what the solver expected, for example because a disk is full."""


class _MovePlayer:
    """Plays moves, and collects those that have an effect."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.moves: list[acts.Action] = []
        world.finish_move()
        self.play(acts.Whiteboard(is_on=True))

    def play(self, *moves: acts.Action) -> None:
        for move in moves:
            if not move.why_not(self.world):
                play_move(self.world, move)
                self.moves.append(move)

    def result(self, *, has_worked: bool) -> list[acts.Action]:
        if not has_worked:
            raise DemonstrationError("the moves raftviz found don't work in this cluster")
        return self.moves

    def server(self, number: int) -> Server:
        return self.world.hosts[number].server

    def leads(self, number: int) -> bool:
        return self.server(number).leader_id == number

    def connect(self, sender: int, others: Iterable[int]) -> None:
        """Restart servers and heal the network, as far as necessary."""
        for server in (sender, *others):
            self.play(acts.Restart(server), acts.Resume(server), acts.FreeDisk(server))
            if self.world.network.is_cut(sender, server) or self.world.network.is_cut(
                server, sender
            ):
                self.play(acts.Heal())

    def elect(self, candidate: int, reached: Iterable[int], term: int = 0) -> None:
        """Let a server win this term, or else the first term that is new to its voters."""
        others = tuple(server for server in reached if server != candidate)
        if self.leads(candidate):
            self.play(acts.Crash(candidate), acts.Restart(candidate))
        for _ in range(term - 1 - self.server(candidate).current_term):
            self.play(acts.Elect(candidate))
        for _ in election_attempts(self.world, candidate):
            self.play(acts.Elect(candidate, others or None))

    def make_leader(self, candidate: int) -> None:
        """Let a server lead the highest term, with as few restarts as possible."""
        hosts, own = self.world.hosts, self.server(candidate)
        if self.leads(candidate) and all(
            host.server.current_term <= own.current_term for host in hosts.values()
        ):
            return
        last = own.log.last_index, own.log.last_term
        voters = [
            server for server, host in hosts.items() if log_is_up_to_date(host.server.log, *last)
        ]
        voters.sort(key=lambda voter: (voter != candidate, not hosts[voter].is_up))
        needed = voters[: len(hosts) // 2 + 1]
        # A crashed server with a still higher term would depose the winner later.
        newest = max(
            hosts, key=lambda server: (self.server(server).current_term, hosts[server].is_up)
        )
        self.connect(candidate, [*needed, newest])
        running = [server for server, host in hosts.items() if host.is_up]
        self.connect(candidate, running)
        self.elect(candidate, running)

    def write(self, leader: int, command: str = "") -> None:
        machine = self.world.settings.options.machine
        self.connect(leader, ())
        self.play(acts.Request(command or next_command(self.world, machine), leader))

    def copy(self, leader: int, copies: Mapping[int, int]) -> None:
        """Copy up to an index for each follower. Followers that get the same share a move."""
        for last in sorted({*copies.values()}, reverse=True):
            lacking = tuple(
                server
                for server in sorted(copies)
                if copies[server] == last and last in missing_indexes(self.world, leader, server)
            )
            if lacking:
                self.connect(leader, lacking)
                is_all = last == self.server(leader).log.last_index
                self.play(acts.Copy(leader, lacking, None if is_all else last))

    def reach_winner(self, reigns: Sequence[Reign], skipped: int) -> int:
        """Play reigns up to the election of the last leader, and return this leader."""
        for reign in reigns[:-1]:
            length = self.server(reign.leader).log.last_index + reign.appended
            if not reign.is_elected:
                if self.leads(reign.leader):
                    self.play(acts.Crash(reign.leader))
                self.make_leader(reign.leader)
            if self.server(reign.leader).log.last_index < length:  # A no-op can be the new entry.
                self.write(reign.leader)
            self.copy(
                reign.leader, {server: last + skipped for server, last in reign.copies.items()}
            )
        self.make_leader(reigns[-1].leader)
        return reigns[-1].leader

    def holders(self, fate: EntryFate) -> list[int]:
        hosts = self.world.hosts.values()
        return [host.id for host in hosts if host.server.log.term_at(fate.index) == fate.entry[-1]]


def moves_to_position(answers: PositionAnswers) -> tuple[Settings, list[acts.Action]]:
    """Return an empty cluster, and the moves that give it the logs of a position that can occur."""
    position, commands = answers.position, commands_of(answers.position)
    settings = settings_of(Position(dict.fromkeys(position.logs, ())))
    player = _MovePlayer(World.at(new_history(settings)))

    def log_of(server: int) -> Terms:
        return tuple(entry.term for entry in player.server(server).log)

    for reign in answers.origin.reigns:
        player.elect(reign.leader, sorted(position.logs.keys() - reign.absent), reign.term)
        for _ in range(reign.appended):
            entry = (*log_of(reign.leader), reign.term)
            player.write(reign.leader, commands.setdefault(entry, lettered_command(len(commands))))
        player.copy(reign.leader, reign.copies)
    player.play(*map(acts.Crash, sorted(position.down)))
    return settings, player.result(
        has_worked=all(log_of(server) == log for server, log in position.logs.items())
    )


def moves_to_elect(moment: Moment, answers: PositionAnswers, server: int) -> list[acts.Action]:
    """Return the moves with which a server wins the next election."""
    candidacy = next(found for found in answers.candidacies if found.server == server)
    player = _MovePlayer(World.aside(moment))
    player.elect(server, sorted((*candidacy.voters, *candidacy.refusing)))
    return player.result(has_worked=player.leads(server))


def moves_to_lose(moment: Moment, answers: PositionAnswers, fate: EntryFate) -> list[acts.Action]:
    """Return the moves after which no server has an entry."""
    player = _MovePlayer(World.aside(moment))
    winner = player.reach_winner(fate.lost.reigns, answers.skipped)
    # A follower deletes entries only if one of the leader conflicts with them.
    if not all(missing_indexes(player.world, winner, holder) for holder in player.holders(fate)):
        player.write(winner)
    player.copy(winner, dict.fromkeys(player.holders(fate), player.server(winner).log.last_index))
    return player.result(has_worked=not player.holders(fate))


def moves_to_commit(moment: Moment, answers: PositionAnswers, fate: EntryFate) -> list[acts.Action]:
    """Return the moves after which a leader knows that an entry is committed."""
    player = _MovePlayer(World.aside(moment))
    winner, hosts = player.reach_winner(fate.committed.reigns, answers.skipped), player.world.hosts
    leader = player.server(winner)
    if leader.log.last_term < leader.current_term:
        player.write(winner)
    followers = sorted(
        hosts.keys() - {winner}, key=lambda server: (not hosts[server].is_up, server)
    )
    if majority := tuple(sorted(followers[: len(hosts) // 2])):
        player.connect(winner, majority)
        player.play(acts.Copy(winner, majority))
    committed = player.world.branch.committed(len(player.world.branch))
    return player.result(has_worked=committed.event_of(fate.index, fate.entry[-1]) is not None)
