"""What the search for a harm tries on the whiteboard.

A wrong answer matters most in a narrow majority that includes the student's server ``me``. So requests reach
this server first, and no more servers than necessary.
"""

from collections.abc import Iterable, Iterator
from functools import partial

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.possible_moves import election_attempts, next_request
from raftviz.core.sim.actions.targets import held_flights, selector_of
from raftviz.core.sim.branch_statistics import is_leading
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.messages import RequestVoteResponse
from raftviz.raft.server import Candidate
from raftviz.tools.consequences.attempts import (
    Attempt,
    crash_and_restart,
    has_quorum,
    play,
    possible_voters,
    reached,
)
from raftviz.tools.consequences.future import Future


def first_attempts(world: World, decision: OpenDecision) -> Iterator[Attempt]:
    """Yield the ways to finish the move in which the server has decided."""
    me = decision.server.id
    endings: list[Attempt] = [Future.settle]
    if world.hosts[me].disk.writes:
        endings.append(partial(crash_and_restart, me))
    yield from endings
    if _has_half_of_votes(world, decision):
        yield partial(_share_rule, me)
    others = [
        flight
        for flight in world.flights.values()
        if flight.source != me and flight.due_us < NEVER and flight.lost_us is None
        if flight.source in world.hosts and flight.target in world.hosts
    ]
    for first in reversed(range(len(others))):
        for ending in endings:
            yield partial(_lose, others[first:], ending)


def later_attempts(world: World, me: int) -> Iterator[Attempt]:
    """Yield the ways to continue in a resting cluster."""
    for host in filter(is_leading, world.hosts.values()):
        yield from _of_leader(world, host, me)
    for host in world.hosts.values():
        role, term = host.server.role, host.server.current_term
        if host.is_up and isinstance(role, Candidate):
            willing = _willing_voters(world, host, term)
            if voters := _narrow_majority(world, host, willing, me, role.tally):
                yield partial(_with_restarts, acts.ReachVoters(host.id, voters))
        if not is_leading(host) and has_quorum(world, host, _voters_in_reach(world, host)):
            yield partial(_elect, host.id, me)
    for flight in held_flights(world):
        if me in (flight.source, flight.target):
            # With Raft's answer, the same message can have another id.
            release = acts.Release(selector_of(flight)).resolved(world)
            yield partial(play, without_message_id(release))
    if world.network.groups or world.network.cuts:
        yield partial(play, acts.Heal())


def has_rival(world: World) -> bool:
    """Return whether another server can still win the term of a leader."""
    terms = {host.server.current_term for host in world.hosts.values() if is_leading(host)}
    return any(
        has_quorum(world, host, _willing_voters(world, host, term))
        for term in terms
        for host in world.hosts.values()
        if host.server.current_term < term or isinstance(host.server.role, Candidate)
    )


def commit_next_command(leader: int, me: int, future: Future) -> None:
    """Let a leader copy a new command to a narrow majority, if it still has one."""
    world, host = future.world, future.world.hosts[leader]
    if is_leading(host) and (
        majority := _narrow_majority(world, host, _followers(world, host), me)
    ):
        _write(leader, majority, future)


def _followers(world: World, leader: Host) -> set[int]:
    return {
        other
        for other in reached(world, leader.id, needs_up=False) - {leader.id}
        if world.hosts[other].server.current_term <= leader.server.current_term
    }


def _of_leader(world: World, leader: Host, me: int) -> Iterator[Attempt]:
    server, followers = leader.server, _followers(world, leader)
    confirmed = {
        other
        for other, index in server.as_leader.match_index.items()
        if index >= server.log.last_index
    }
    majority = _narrow_majority(world, leader, followers, me)
    missing = _narrow_majority(world, leader, followers, me, confirmed)
    for receivers in dict.fromkeys((missing, majority, (*followers & {me},))):
        if receivers:
            yield partial(_with_restarts, acts.Copy(leader.id, receivers))
    if majority:
        yield partial(_write, leader.id, majority)
    else:  # A stale leader must step down before it can win again.
        for other in sorted(reached(world, leader.id) - followers - {leader.id})[:1]:
            yield partial(play, acts.Copy(leader.id, (other,)))


def _narrow_majority(
    world: World, host: Host, offered: set[int], me: int, counted: Iterable[int] = ()
) -> tuple[int, ...]:
    """Return offered servers that just complete a majority with ``host`` and ``counted``, or none."""

    def rank(server: int) -> tuple[bool, bool, bool, int]:
        other = world.hosts[server]
        return is_leading(other), server != me, not other.is_up, server

    known = {host.id, *counted}
    members = world.cluster.configuration_of(host.server)
    ranked = sorted(filter(members.has_vote, offered - known), key=rank)
    for size in range(len(ranked) + 1):
        if has_quorum(world, host, (*known, *ranked[:size])):
            return (*sorted(ranked[:size]),)
    return ()


def _voters_in_reach(world: World, candidate: Host) -> set[int]:
    return possible_voters(world, candidate) & reached(world, candidate.id, needs_up=False)


def _willing_voters(world: World, candidate: Host, term: int) -> set[int]:
    """Return the servers that would vote for a candidate in a term."""
    servers = (world.hosts[voter].server for voter in _voters_in_reach(world, candidate))
    return {
        server.id
        for server in servers
        if server.current_term < term
        or (server.current_term == term and (server.voted_for or candidate.id) == candidate.id)
    }


def _has_half_of_votes(world: World, decision: OpenDecision) -> bool:
    role, flight = decision.server.role, decision.flight
    if not isinstance(role, Candidate) or not isinstance(flight.message, RequestVoteResponse):
        return False
    votes = role.tally | ({flight.source} if flight.message.vote_granted else set())
    return 2 * len(votes) == len(world.cluster.configuration_of(decision.server).voters)


def _share_rule(me: int, future: Future) -> None:
    """Let another candidate win with the other half of the votes. One such leader alone does no harm."""
    future.settle()
    world = future.world
    for rival in [host for host in world.hosts.values() if isinstance(host.server.role, Candidate)]:
        willing = _willing_voters(world, rival, world.hosts[me].server.current_term)
        voters = (willing & reached(world, rival.id)) - {rival.id}
        future.play(acts.EnableVariant("half_of_votes_wins", server=rival.id))
        future.play(acts.ReachVoters(rival.id, tuple(sorted(voters))))


def _lose(flights: list[Flight], ending: Attempt, future: Future) -> None:
    for flight in flights:
        future.begin(acts.Drop(selector_of(flight)))
    ending(future)


def _with_restarts(move: acts.Action, future: Future) -> None:
    for server in map(int, move.targets):
        if future.world.hosts[server].status is CRASHED:
            future.play(acts.Restart(server))
    future.play(move)


def _write(leader: int, followers: tuple[int, ...], future: Future) -> None:
    future.play(next_request(future.world, leader))
    _with_restarts(acts.Copy(leader, followers), future)


def _elect(candidate: int, me: int, future: Future) -> None:
    """Let a server win an election with a narrow majority."""
    world = future.world
    for _ in election_attempts(world, candidate):
        host = world.hosts[candidate]
        willing = _willing_voters(world, host, host.server.current_term + 1)
        if voters := _narrow_majority(world, host, willing, me):
            _with_restarts(acts.Elect(candidate, voters), future)
            return
        asked = _narrow_majority(world, host, _voters_in_reach(world, host), me)
        _with_restarts(acts.Elect(candidate, asked or None), future)
