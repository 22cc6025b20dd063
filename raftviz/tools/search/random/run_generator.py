"""Create a short random run in a small cluster, and check whether it violates a property.

The seed determines the cluster, its options, and which kinds of actions the run contains (swarm
testing: Groce and others, 2012). Timers are very slow, so elections start only if an action starts them.
About twelve actions are enough for several elections.

``action_sequences`` chooses the actions.
"""

from collections.abc import Sequence

import attrs

from raftviz.core.sim.keyed_random import KeyedRandom, mix
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.tools.search.random.action_sequences import Make, compact, next_move, some_moves
from raftviz.tools.search.random.goal_sequences import (
    OWN_RULE_SEQUENCES,
    OWN_RULE_SERVERS,
    ExtensionRun,
    extension_run,
)
from raftviz.tools.search.random.odd_servers import odd_moves
from raftviz.tools.search.random.random_user import RandomSource
from raftviz.tools.search.run_plan import ANY_PROPERTY, Plan, PlanRunner, SearchGoal

APART = 1 << 24
"""The number of seeds that are reserved for each search.

Search 0 uses seeds from 0 on, search 1 uses seeds from ``APART`` on, and so on. So two searches
never try the same run.
"""

PLAIN_RUNS = 48
"""The number of first runs of a search in which all servers are equal.

Most bugs are found in these runs, and their counterexamples are easier to understand.
"""

_SERVERS = (3,) * 9 + (5,) * 5 + (4,) * 3 + (2, 1)
_LATENCIES = ((ms(10), ms(10)), (ms(10), ms(15)), (ms(5), ms(40)), (ms(1), ms(60)))
_DISKS = ((0, 0), (0, 0), (0, 0), (ms(1), ms(2)), (ms(10), ms(60)))
_USUAL = Settings()
_SLOW = Settings(election_timeout_us=(ms(3000), ms(6000)), heartbeat_us=ms(1500))
_PAUSES = (0, 0, ms(3), ms(12), ms(12), ms(30), ms(80), ms(350))
_LENGTHS = (6, 10, 16, 24, 36)

_EXTENSION_WEIGHT = 6
"""How often a run uses action sequences that test an extension of Raft, compared with other sequences."""

_TURNS = 8
"""How many times to continue a run after it has violated a property other than the wanted one."""

_FURTHER = 14
"""The number of random action sequences to perform each time the search continues a run."""

_AFTERWARDS_US = ms(120)
"""How long a run continues after the last action, so that messages can still arrive."""


def random_cluster(seed: int, goal: SearchGoal) -> Settings:
    """Return random settings for a small cluster with unusual options.

    Usually, the timers are slow, so that only actions start elections. But liveness checks and some
    extensions need the default speed. For liveness checks, a leader can also send many entries at
    once. Otherwise, it could be too slow for the commands of many clients, which would look like a
    violation.
    """
    rng = RandomSource(KeyedRandom(seed), -1)
    extension = _extension(seed, goal)
    waits = goal.needs_liveness_check and (goal.property_name != ANY_PROPERTY or rng.happens(50))
    waits = waits or (extension is not None and extension.needs_timeouts)
    timers = _USUAL if waits else _SLOW
    least = _USUAL.options.max_entries if waits else 1
    settings = Settings(
        servers=rng.one_of(OWN_RULE_SERVERS if goal.own_rules else _SERVERS),
        seed=seed,
        latency_us=rng.one_of(_LATENCIES),
        election_timeout_us=timers.election_timeout_us,
        heartbeat_us=timers.heartbeat_us,
        disk_us=rng.one_of(_DISKS),
        options=Options(
            no_op=rng.happens(60),
            skip_terms=rng.happens(70),
            batch=rng.one_of((1, 1, 1, 1, 3)),
            pipeline=rng.one_of((1, 1, 2, 4)),
            max_entries=max(least, rng.one_of((1, 1, 2, 512))),
            snapshot_every=rng.one_of((0, 0, 0, 1, 2)) if goal.has_snapshots else 0,
            chunk=rng.one_of((60, 100_000)),
            machine=rng.one_of(("map", "map", "map", "counter")),
        ),
        variants=goal.variants,
    )
    if extension is None:
        return settings
    return attrs.evolve(settings, options=attrs.evolve(settings.options, **extension.options))


def _extension(seed: int, goal: SearchGoal) -> ExtensionRun | None:
    return extension_run(RandomSource(KeyedRandom(seed), -3), goal)


def generate_run(seed: int, goal: SearchGoal) -> Plan | None:
    """Simulate the run with this seed. If it violates the property in ``goal``, return its actions.

    If a run violates another property, it often violates the property in ``goal`` soon afterwards.
    So the search tries several ways to continue such a run.
    """
    rng = RandomSource(KeyedRandom(seed), -2)
    runner = PlanRunner(random_cluster(seed, goal), goal)
    extension = _extension(seed, goal)
    extra = extension.moves * _EXTENSION_WEIGHT if extension is not None else ()
    extra += _odd_moves(seed, goal)
    kinds = (*_moves(rng, goal), *extra)
    _walk(runner, kinds, KeyedRandom(seed), rng.one_of(_LENGTHS))
    turn = since = 0
    while runner.violated and not runner.violation and since < _TURNS:
        again = runner.branch_at_violation()
        turn, since = turn + 1, since + 1
        chance = KeyedRandom(mix(seed) + turn)
        _walk(again, (*_moves(RandomSource(chance, -2), goal), *extra), chance, _FURTHER)
        if again.violation or len(again.violated) > len(runner.violated):
            runner, since = again, 0
    return runner.plan if runner.violation else None


def _odd_moves(seed: int, goal: SearchGoal) -> tuple[Make, ...]:
    """Return action sequences with odd servers for some runs. Only the correct algorithm must face lost data."""
    rng, is_correct = RandomSource(KeyedRandom(seed), -4), not goal.variants
    if goal.own_rules or seed % APART < PLAIN_RUNS or not rng.happens(40 if is_correct else 10):
        return ()
    return odd_moves(rng, may_lose_data=is_correct)


def _moves(rng: RandomSource, goal: SearchGoal) -> tuple[Make, ...]:
    moves = some_moves(rng)
    if not goal.has_snapshots:
        moves = tuple(move for move in moves if move is not compact)
    return (*moves, *OWN_RULE_SEQUENCES) if goal.own_rules else moves


def _walk(runner: PlanRunner, kinds: Sequence[Make], chance: KeyedRandom, moves: int) -> None:
    """Perform up to ``moves`` random action sequences. Stop early if the run violates the wanted property."""
    for number in range(moves):
        rng = RandomSource(chance, number)
        runner.wait(rng.between(0, rng.one_of(_PAUSES)))
        for act in next_move(rng, runner.world, kinds):
            if runner.violation:
                return
            if isinstance(act, int):
                runner.wait(act)
            else:
                runner.do(act)
    if not runner.violation:
        runner.wait(_AFTERWARDS_US)
        if (
            runner.goal.needs_liveness_check
            and runner.history.settings.heartbeat_us < _SLOW.heartbeat_us
        ):
            runner.check_liveness()
