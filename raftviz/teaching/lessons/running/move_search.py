"""Search for moves on the whiteboard that finish the open tasks of a step.

The real algorithm plays each move, so a way that is found works, also with a bug. A search without a result
proves nothing. It first adapts known ways to the position, because these can be longer than any way that
trying all moves would find.
"""

from collections import deque
from collections.abc import Generator, Iterator, Sequence
from itertools import combinations

import attrs

from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.clients import with_own_client
from raftviz.core.sim.actions.possible_moves import (
    missing_indexes,
    next_command,
    possible_moves,
    reachable,
    whole_copy,
)
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.world import World
from raftviz.raft.server import Candidate, Leader
from raftviz.teaching.lessons.running.trials import Plan, StepTrial, action_of

MOST_EVENTS = 12_000
"""After this number of simulated events, a search gives up."""


@attrs.frozen(eq=False)
class _Path:
    """Statements, and the future after them."""

    plan: Plan
    trial: StepTrial


class MoveSearch:
    """Searches from the end of the trial ``start``. The ``guides`` have worked in other positions."""

    def __init__(self, start: StepTrial, guides: Sequence[Plan]) -> None:
        self._start = _Path((), start)
        self._rests = [guide[first:] for guide in guides for first in range(len(guide))]
        self._known: dict[tuple[_Path, object], _Path] = {}
        self._events = 0

    def adapting(self) -> Generator[None, None, Plan | None]:
        """Return the shortest way that follows a guide or finishes an open election, or None."""
        world, ways = self._start.trial.world, []
        elections = [
            (_statement(acts.ReachVoters(server, voters)),)
            for server in world.hosts
            if (voters := reachable(world, acts.ReachVoters, server))
        ]
        for rest in (*elections, *self._rests):
            for play in (self._playing, self._following):
                end = yield from play(self._start, rest)
                if not end.trial.open:
                    ways.append(end.plan)
        return (yield from self._shortening(min(ways, key=len))) if ways else None

    def exploring(self) -> Generator[None, None, Plan | None]:
        """Return a way that begins with any moves, or None. Positions with fewer moves come first."""
        last_event = self._events + MOST_EVENTS
        if way := (yield from self._recovery_plan(last_event)):
            return way
        queue, seen = deque([self._start]), {_position(self._start.trial)}
        last_event = self._events + MOST_EVENTS
        while queue:
            path = queue.popleft()
            detours = [(_statement(move),) for move in _moves(path.trial.world)]
            for plan in (*detours, *self._rests):
                end = yield from self._following(path, plan)
                if not end.trial.open:
                    return (yield from self._shortening(end.plan))
                if self._events > last_event:
                    return None
                if end.trial.world.is_resting and (position := _position(end.trial)) not in seen:
                    seen.add(position)
                    queue.append(end)
        return None

    def _recovery_plan(self, last_event: int) -> Generator[None, None, Plan | None]:
        """Return a plan that repairs faults, ends like a known solution and answers clients."""
        world = self._start.trial.world
        restarts = [acts.Restart(server) for server in world.hosts]
        for repairs in ([], restarts, [acts.Heal()], [*restarts, acts.Heal()]):
            start = yield from self._moving(self._start, *repairs)
            for rest in self._rests:
                for plan in _variations(rest, start.trial.world):
                    if self._events >= last_event:
                        return None
                    end = yield from self._serving((yield from self._following(start, plan)))
                    if not end.trial.open:
                        return (yield from self._shortening(end.plan))
        return None

    def _serving(self, path: _Path) -> Generator[None, None, _Path]:
        """Elect a leader if none runs. Let the waiting clients ask this leader, and let it commit its log."""
        for server in path.trial.world.hosts:
            if leader_of(path.trial.world.hosts) is None:
                path = yield from self._electing(path, server, _others(path.trial.world, server))
        world = path.trial.world
        if (leader := leader_of(world.hosts)) is None:
            return path
        copy = acts.Copy(leader.id, _others(world, leader.id))
        wakes = (acts.Wake(-client, leader.id) for client in world.clients)
        return (yield from self._moving(path, *wakes, copy, copy))

    def _playing(self, path: _Path, plan: Plan) -> Generator[None, None, _Path]:
        """Continue a path until the tasks are done. Omit the moves that are impossible."""
        for placed in plan:
            move, world = action_of(placed), path.trial.world
            if not path.trial.open or (move and move.why_not(world)):
                continue
            key = path, repr(move) if move else id(placed)
            if key not in self._known:
                trial = path.trial.fork()
                works = yield from trial.playing(placed)
                self._events += len(trial.world.branch) - len(world.branch)
                self._known[key] = _Path((*path.plan, placed), trial) if works else path
                yield
            path = self._known[key]
        return path

    def _moving(self, path: _Path, *moves: acts.Action) -> Generator[None, None, _Path]:
        return self._playing(path, tuple(map(_statement, moves)))

    def _following(self, path: _Path, plan: Plan) -> Generator[None, None, _Path]:
        """Continue a path with a plan, and add the restarts and elections that its moves need."""
        for placed in plan:
            move = action_of(placed)
            if (
                isinstance(move, acts.ExchangeMove | acts.Request | acts.Wake)
                and path.trial.world.is_resting
            ):
                servers = [target for target in move.targets if isinstance(target, int)]
                path = yield from self._moving(path, *map(acts.Restart, servers))
                if servers and len(servers) == len(move.targets):
                    if isinstance(move, acts.Elect) and not move.mishap:
                        path = yield from self._electing(path, servers[0], tuple(servers[1:]))
                        continue
                    if move.why_not(path.trial.world):
                        voters = _others(path.trial.world, servers[0])
                        path = yield from self._electing(path, servers[0], voters)
            path = yield from self._playing(path, (placed,))
        return path

    def _electing(
        self, path: _Path, candidate: int, voters: tuple[int, ...]
    ) -> Generator[None, None, _Path]:
        """Hold an election. If it only wins in the current term or in a later one, use that term."""
        election = acts.Elect(candidate, voters or None)
        if voters:
            for moves in ([acts.ReachVoters(candidate, voters)], [election], [election] * 2):
                end = yield from self._moving(path, *moves)
                role = end.trial.world.hosts[candidate].server.role
                if isinstance(role, Leader) or not end.trial.open:
                    return end
        return (yield from self._moving(path, election))

    def _shortening(self, way: Plan) -> Generator[None, None, Plan]:
        """Return a way without the moves and receivers that it does not need."""
        for shorter in _shorter_plans(way):
            end = yield from self._playing(self._start, shorter)
            if not end.trial.open:
                return (yield from self._shortening(end.plan))
        return (yield from self._with_offered_command(way))

    def _with_offered_command(self, way: Plan) -> Generator[None, None, Plan]:
        """If a way begins with a request, prefer the command that a click on the whiteboard sends."""
        first, world = action_of(way[0]), self._start.trial.world
        if not isinstance(first, acts.Request):
            return way
        offered = acts.Request(next_command(world, world.settings.options.machine), first.target)
        own = with_own_client(offered, world)
        end = yield from self._playing(self._start, (_statement(own), *way[1:]))
        return way if end.trial.open else end.plan


def _shorter_plans(plan: Plan) -> Iterator[Plan]:
    """Yield the plan without one of its moves, and then without one receiver of its first move."""
    for at, placed in enumerate(plan):
        if action_of(placed):
            yield plan[:at] + plan[at + 1 :]
    first = action_of(plan[0]) if plan else None
    if isinstance(first, acts.Copy | acts.ReachVoters) and len(first.receivers) > 1:
        for fewer in combinations(first.receivers, len(first.receivers) - 1):
            yield _statement(attrs.evolve(first, receivers=fewer)), *plan[1:]


def _variations(plan: Plan, world: World) -> Iterator[Plan]:
    """Yield a plan, and variations that use any client or that copy fewer entries at first."""
    yield plan
    yield tuple(
        _statement(attrs.evolve(move, client=None))
        if isinstance(move := action_of(placed), acts.Request)
        else placed
        for placed in plan
    )
    first = action_of(plan[0])
    if isinstance(first, acts.Copy) and not first.why_not(world):
        log = world.hosts[first.resolved(world).reach.sender].server.log
        for index in reversed(range(1, log.last_index)):
            yield _statement(attrs.evolve(first, up_to=index)), *plan[1:]


def _statement(move: acts.Action) -> NumberedStatement:
    return NumberedStatement(ActionStatement(move), 0)


def _others(world: World, server: int) -> tuple[int, ...]:
    """Return the running servers that a server reaches."""
    return tuple(
        other
        for other, host in world.hosts.items()
        if other != server and host.is_up and not world.network.is_cut(server, other)
    )


def _up_to_term(world: World, servers: Sequence[int], term: int) -> tuple[int, ...]:
    """Return the servers whose replies do not make a sender of this term step down."""
    return tuple(server for server in servers if world.hosts[server].server.current_term <= term)


def _partial_copies(world: World, leader: int, followers: tuple[int, ...]) -> Iterator[acts.Copy]:
    """Yield the copies to all followers that leave out the latest entries, and so can commit only a part."""
    server = world.hosts[leader].server
    for index in reversed(range(server.commit_index + 1, server.log.last_index)):
        if any(index in missing_indexes(world, leader, follower) for follower in followers):
            yield acts.Copy(leader, followers, index)


def _moves(world: World) -> Iterator[acts.Action]:
    """Yield the moves to try, first those that reach all servers or avoid a later term."""
    for server, host in world.hosts.items():
        if followers := reachable(world, acts.Copy, server):
            yield whole_copy(world, server, followers)
            if len(_up_to_term(world, followers, host.server.current_term)) < len(followers):
                yield from (whole_copy(world, server, (follower,)) for follower in followers)
            yield from _partial_copies(world, server, followers)
    for server, host in world.hosts.items():
        if voters := _up_to_term(world, _others(world, server), host.server.current_term + 1):
            yield acts.Elect(server, voters)
        yield acts.Elect(server, tuple(other for other in world.hosts if other != server))
        yield acts.Elect(server, _others(world, server))
    for move in possible_moves(world, world.settings.options.machine):
        yield with_own_client(move, world)


def _position(trial: StepTrial) -> tuple[object, ...]:
    """Return a value that is equal for positions that are too similar to explore both."""
    rows = []
    for host in trial.world.hosts.values():
        server, role = host.server, host.server.role
        rows.append(
            (
                (host.status, len(host.disk.writes)),
                (server.current_term, server.voted_for),
                role.tally if isinstance(role, Candidate) else type(role),
                (server.log.last_index, server.log.last_term, server.commit_index),
            )
        )
    return *rows, len(trial.world.flights), *trial.open
