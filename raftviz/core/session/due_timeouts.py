"""Find the servers whose timers would expire if a whiteboard had a clock."""

from collections.abc import Iterator

from raftviz.core.session.leadership import best_candidates, working_leader
from raftviz.core.session.moves import moves_until
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.possible_moves import connected_members, election_attempts, reachable
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.raft.extensions.leader_protection import leader_may_work
from raftviz.raft.extensions.membership import MAX_ROUNDS
from raftviz.raft.messages import RequestVoteRequest
from raftviz.raft.reasons import START_ELECTION
from raftviz.raft.server import Leader, Server

OWN_MOVES = (acts.ExchangeMove, acts.Release, acts.FinishWrite, acts.Wake, acts.Timeout)
"""The moves that a clock would cause, too. After any other action, failed elections are shown again."""

SHOWN_ELECTIONS = 2
"""So many elections fail before the others count as repetitions. One would not show that a term keeps rising."""


def campaigners(moment: Moment) -> list[int]:
    """Return the servers that would start an election, beginning with the most up-to-date log."""
    return [
        server
        for server in _without_heartbeats(World.aside(moment))
        if play_move(World.aside(moment), acts.Elect(server)).has(START_ELECTION)
    ]


def winning_timeouts(moment: Moment) -> Iterator[acts.Action]:
    """Yield the timeouts of the servers that would become the leader."""
    for server in _without_heartbeats(World.aside(moment)):
        trial = World.aside(moment)
        for _ in election_attempts(trial, server):
            _campaign(trial, server)
        if working_leader(trial) == server:
            yield acts.Elect(server)


def other_timeouts(moment: Moment) -> Iterator[acts.Action]:
    """Yield the timeouts that show more than the repetition of a failed election.

    Each server times out once, a single one twice, and again until its term is high enough to depose the leader on its return.
    """
    world, servers, shown = World.aside(moment), campaigners(moment), [*_timed_out(moment)]
    yield from (acts.Elect(server) for server in servers if server not in shown)
    led_term = max(leader_terms(world).values(), default=0)
    for server in servers:
        has_effect = (
            len(shown) < SHOWN_ELECTIONS or world.hosts[server].server.current_term <= led_term
        )
        if has_effect or _changes_leaders(moment, server):
            yield acts.Elect(server)


def ignoring_voters(world: World, candidate: int) -> set[int]:
    """Return the servers that a candidate reaches, but that would protect their leader against it (§6).

    This rule needs a clock. So on a whiteboard, the request must not be delivered to them.
    """
    own, leaders = world.hosts[candidate].server, leader_terms(world)
    transfers = (world.hosts[leader].server.as_leader.tasks.transfer for leader in leaders)
    if any(transfer and transfer.target == candidate for transfer in transfers):
        return set()
    request = RequestVoteRequest(own.current_term, candidate, own.log.last_index, own.log.last_term)

    def ignores(voter: int) -> bool:
        cluster, server = world.cluster_of(voter), world.hosts[voter].server
        members, responders = cluster.configuration_of(server), connected_members(world, voter)
        has_leader = leader_may_work(server, members, request, responders)
        return cluster.protects_leader(server) and cluster.rules.hears_from_leader(
            server, has_leader
        )

    led = {*reachable(world, acts.ReachVoters, candidate)} - {*_without_heartbeats(world)}
    return {*filter(ignores, led)}


def heartbeats_to_deadline(moment: Moment) -> tuple[acts.Action, ...]:
    """Return the timeouts after which a leader cancels a transfer or a change of the members, if one would.

    A leader measures this time by counting its heartbeats.
    """
    for leader in leader_terms(World.aside(moment)):
        trial, beats = World.aside(moment), list[acts.Action]()
        most = MAX_ROUNDS * trial.cluster_of(leader).timeout_beats
        while _has_deadline(trial.hosts[leader].server) and len(beats) <= most:
            beats.append(acts.Timeout(leader))
            play_move(trial, beats[-1])
        if 0 < len(beats) <= most:
            return tuple(beats)
    return ()


def awaits_deadline(moment: Moment) -> bool:
    """Return whether the last move was one of the ``heartbeats_to_deadline``, but not the last one."""
    last = moment.last
    if not (last and moment.network.is_whiteboard and isinstance(last.event, ActionPerformed)):
        return False
    is_beat = isinstance(last.event.act, acts.Timeout) and not last.event.note
    return is_beat and _has_deadline(moment.state.hosts[last.part].server)


def _has_deadline(server: Server) -> bool:
    role = server.role
    return isinstance(role, Leader) and bool(role.tasks.change or role.tasks.transfer)


def _campaign(world: World, server: int) -> None:
    play_move(world, acts.Elect(server))
    if voters := {*reachable(world, acts.ReachVoters, server)} - ignoring_voters(world, server):
        play_move(world, acts.ReachVoters(server, tuple(sorted(voters))))


def leader_terms(world: World) -> dict[int, int]:
    """Return the term of each running leader."""
    running = (host.server for host in world.hosts.values() if host.is_up)
    return {server.id: server.current_term for server in running if isinstance(server.role, Leader)}


def all_get_heartbeats(world: World) -> bool:
    """Return whether followers are running, and a leader reaches each of them."""
    has_followers = len(best_candidates(world)) > len(leader_terms(world))
    return has_followers and not _without_heartbeats(world)


def _without_heartbeats(world: World) -> list[int]:
    """Return the running followers and candidates that no leader of a current term reaches."""
    leaders = leader_terms(world)
    led = {
        follower
        for leader, term in leaders.items()
        for follower in reachable(world, acts.Copy, leader)
        if world.hosts[follower].server.current_term <= term
    }
    return [server for server in best_candidates(world) if server not in {*leaders, *led}]


def _timed_out(moment: Moment) -> Iterator[int]:
    """Yield the servers that have timed out since the user last changed the cluster."""
    for move in moves_until(moment):
        if not isinstance(move.act, OWN_MOVES):
            return
        if isinstance(move.act, acts.Elect):
            yield move.act.reach.sender


def _changes_leaders(moment: Moment, server: int) -> bool:
    """Return whether a server's next election makes it a leader, or takes a server from its leader."""
    trial = World.aside(moment)
    before = {*_without_heartbeats(trial)}
    _campaign(trial, server)
    return {*_without_heartbeats(trial)} != before
