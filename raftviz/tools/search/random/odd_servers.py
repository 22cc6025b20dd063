"""Choose random actions that change settings, make single servers differ, or break assumptions of Raft.

Only some runs contain these actions, because most bugs need none of them. If a run loses data or has a
wrong clock, the correct algorithm can violate properties. Each of these violations must name the broken
assumption.

A search does not count such a violation as a counterexample. If a bug is enabled, it never wipes a
disk.
"""

import attrs

from raftviz.core.properties.healing import setting_repairs
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.keyed_random import KeyedRandom, mix
from raftviz.core.sim.world import World
from raftviz.tools.search.random.action_sequences import Make, Move, random_command
from raftviz.tools.search.random.random_user import RandomSource, RandomUser, act_of_kind

_FREQUENCY = 12
"""After how many of 100 usual actions an ``OddServerUser`` also performs an action of this module."""


def odd_moves(rng: RandomSource, *, may_lose_data: bool) -> tuple[Make, ...]:
    """Choose the kinds of action sequences for a run. A quarter of the runs that may lose data do so."""
    kept = rng.one_of((30, 60, 90))
    moves = [make for make in _MOVES if rng.happens(kept)] or [*_MOVES]
    if may_lose_data and rng.happens(25):
        moves += [_lose_data, _back_up]
    return (*moves, _undo)


class OddServerUser(RandomUser):
    """A random user who, for half of the seeds, also performs the actions of this module."""

    def __init__(self, world: World) -> None:
        super().__init__(world, swarm=True)
        self._odd_chance = KeyedRandom(mix(world.settings.seed))
        rng = RandomSource(self._odd_chance, -1)
        self._moves = odd_moves(rng, may_lose_data=True) if rng.happens(50) else ()

    def visit(self, count: int) -> None:
        """Perform this number of usual actions, and sometimes others between them."""
        for _ in range(count):
            super().visit(1)
            rng = RandomSource(self._odd_chance, self.number)
            if self._moves and rng.happens(_FREQUENCY):
                for act in rng.one_of(self._moves)(rng, self.world):
                    if isinstance(act, int):
                        self.world.run_until(self.world.time_us + act)
                    else:
                        perform(self.world, act)


def _some_server(rng: RandomSource, world: World) -> int | None:
    """Return a random server, often the leader. Sometimes return None, which means all servers."""
    leader = leader_of(world.hosts)
    if leader is not None and rng.happens(25):
        return leader.id
    return None if rng.happens(25) else rng.one_of(tuple(world.hosts))


def _setting(kind: type[acts.TimingAction]) -> Make:
    def make(rng: RandomSource, world: World) -> Move:
        act = act_of_kind(kind, rng, world)
        return (attrs.evolve(act, server=_some_server(rng, world)),)  # type: ignore[call-arg]

    return make


def _option(*names: str) -> Make:
    def make(rng: RandomSource, world: World) -> Move:
        name = rng.one_of(names)
        # Local reads are stale without a bug, so they would end each search.
        values = [value for value in acts.CHANGEABLE[name] if value != "local"]
        return (acts.SetOption(name, rng.one_of(values), _some_server(rng, world)),)

    return make


def _any(kind: type[acts.Action]) -> Make:
    return lambda rng, world: (act_of_kind(kind, rng, world),)


def _undo(rng: RandomSource, world: World) -> Move:
    return [repair for repair in setting_repairs(world) if rng.happens(60)]


def _back_up(rng: RandomSource, world: World) -> Move:
    return [acts.Backup(server) for server in world.hosts if rng.happens(60)]


def _lose_data(rng: RandomSource, world: World) -> Move:
    host = rng.one_of(tuple(world.hosts.values()))
    loss = acts.RestoreBackup if host.disk.backup and rng.happens(70) else acts.Wipe
    return acts.Crash(host.id), loss(host.id), acts.Restart(host.id)


def _read_with_slow_clock(rng: RandomSource, world: World) -> Move:
    """Isolate a leader with a lease and a slow clock. Read from it after another leader has committed."""
    leader, settings = leader_of(world.hosts), world.settings
    if leader is None or len(world.hosts) < 3 or settings.options.machine != "map":
        return ()
    other = rng.one_of([server for server in world.hosts if server != leader.id])
    timeout_us = settings.election_timeout_us[1]
    slow = acts.SetClock(rng.one_of((0.02, 0.1, 0.5)), leader.id)
    lease = acts.SetOption("reads", "lease"), timeout_us, slow, settings.heartbeat_us
    write = acts.Request(random_command(rng, world), other)
    alone = acts.Partition(((leader.id,),)), 2 * timeout_us, write, timeout_us
    return (*lease, *alone, acts.Request("get x", leader.id))


_MOVES: tuple[Make, ...] = (
    _setting(acts.SetElectionTimeout),
    _setting(acts.SetHeartbeat),
    _setting(acts.SetDisk),
    _setting(acts.SetApply),
    _setting(acts.SetClock),
    _option("campaign"),
    _option("parallel_write"),
    _option("pre_vote", "check_quorum", "reads"),
    _any(acts.SetLearners),
    _any(acts.FinishApply),
    _any(acts.Reseed),
    _any(acts.RedrawTimer),
    _read_with_slow_clock,
)
