"""Search for a short continuation after which an unsafe answer has done harm.

The search tries continuations with few actions first, and it counts its work in
moves, so its result does not depend on the computer.
"""

import heapq
from collections.abc import Generator, Iterator

from raftviz.core.sim.branch_statistics import is_leading
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.world import World
from raftviz.raft.server import Leader
from raftviz.tools.consequences import clock_attempts, move_attempts
from raftviz.tools.consequences.attempts import Attempt, has_quorum, possible_voters
from raftviz.tools.consequences.future import Future

MOST_ACTIONS = 7
"""The most scenes after the decision."""

MOST_MOVES = 150
"""The search gives up after it has simulated this number of moves."""


_Entries = frozenset[tuple[int, int | None]]
"""Entries, each as its index and its term."""


def find_harm(
    decided: Future,
    decision: OpenDecision,
    most_moves: int = MOST_MOVES,
    most_actions: int = MOST_ACTIONS,
) -> Generator[None, None, Future | None]:
    """Return a continuation of ``decided`` that ends with a harm, or None. Yield after each move.

    In ``decided``, the server has just followed the answer, and no time has passed.
    """
    waiting: list[tuple[int, int, Future, _Entries]] = []
    seen: set[object] = set()
    node, moves = decided, _first_attempts(decided.world, decision)
    executed = _executed(decided.world)
    for tried in range(most_moves):
        while (move := next(moves, None)) is None:
            if not waiting:
                return None
            _, _, node, executed = heapq.heappop(waiting)
            moves = _later_attempts(node.world, decision)
        after = node.fork()
        move(after)
        actions = len(after.scenes) - 1
        if after.harm is not None and actions <= most_actions:
            return after
        if actions < most_actions and (key := _key(after.world)) not in seen:
            seen.add(key)
            entries = executed | _executed(after.world)
            heapq.heappush(
                waiting, (actions + _distance(after.world, entries), tried, after, entries)
            )
        yield
    return None


def _executed(world: World) -> _Entries:
    servers = (host.server for host in world.hosts.values())
    return frozenset(
        (server.commit_index, server.log.term_at(server.commit_index)) for server in servers
    )


def _distance(world: World, executed: _Entries) -> int:
    """Estimate the actions until a harm. A server that lacks an executed entry and can lead is close to one."""
    lacking = [
        host
        for host in world.hosts.values()
        for index, term in executed
        if index > host.server.log.snapshot_index and host.server.log.term_at(index) != term
    ]
    if any(map(is_leading, lacking)):
        return 0
    if world.network.is_whiteboard and move_attempts.has_rival(world):
        return 0
    if any(has_quorum(world, host, possible_voters(world, host)) for host in lacking):
        return 2
    return MOST_ACTIONS


def _first_attempts(world: World, decision: OpenDecision) -> Iterator[Attempt]:
    if world.network.is_whiteboard:
        return move_attempts.first_attempts(world, decision)
    return clock_attempts.first_attempts(world, decision)


def _later_attempts(world: World, decision: OpenDecision) -> Iterator[Attempt]:
    if world.network.is_whiteboard:
        return move_attempts.later_attempts(world, decision.server.id)
    return clock_attempts.later_attempts(world)


def _key(world: World) -> object:
    """Return what distinguishes two quiet states for the search."""
    servers = []
    for host in world.hosts.values():
        server = host.server
        flows = (*server.role.flow.values(),) if isinstance(server.role, Leader) else None
        terms = server.current_term, server.voted_for, server.log.last_term
        servers.append((host.status, terms, server.log.last_index, server.commit_index, flows))
    held = (*world.flights,) if world.network.is_whiteboard else ()
    return (*servers,), world.network.groups, world.network.cuts, held
