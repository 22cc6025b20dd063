"""A simulated user who performs random actions on a cluster, for campaigns and tests.

The seed determines all actions and their times. A run with 30 actions is equal to the first part of a
run with 60 actions and the same seed.

The user mostly chooses actions that have an effect, for example on messages that are in flight. The
more faults there are, the more often the user repairs one of them.
"""

from collections.abc import Callable, Sequence
from typing import Any, TypeVar

from raftviz.core.scenario.action_grammar import parts_of
from raftviz.core.sim.actions import action as fields
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import ROLES, Action, OptionValue, Target
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import held_flights, leader_of, selector_of
from raftviz.core.sim.host import Host
from raftviz.core.sim.keyed_random import KeyedRandom, Purpose
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.messages import message_name
from raftviz.raft.server import Leader

T = TypeVar("T")

Kinds = tuple[type[Action], ...]

# Each random run chooses its latencies, probabilities and times from these values.
LATENCIES_US = ((0, 0), (ms(1), ms(5)), (ms(10), ms(15)), (ms(5), ms(80)), (ms(30), ms(140)))
PROBABILITIES = (0.0, 0.0, 0.0, 0.02, 0.1, 0.3)
REQUEST_INTERVALS_US = (0, ms(20), ms(70), ms(200))
_TIMEOUTS_US = ((ms(40), ms(60)), (ms(100), ms(110)), (ms(150), ms(150)), (ms(500), ms(1000)))
_DISKS_US = ((0, 0), (ms(1), ms(2)), (ms(20), ms(60)), (ms(5), ms(300)), (ms(500), ms(500)))
_ATTEMPTS = 20
"""How often the user chooses other values if an action would have no effect."""
_PAUSES = (0, ms(1), ms(5), ms(20), ms(100), ms(400))


class RandomSource:
    """Chooses random numbers for one action. The numbers depend only on the seed and the action's number."""

    def __init__(self, chance: KeyedRandom, number: int) -> None:
        self._chance = chance
        self._number = number
        self._draws = 0

    def between(self, low: int, high: int) -> int:
        """Return a random integer from ``low`` to ``high``. Both limits are included."""
        self._draws += 1
        return self._chance.between(low, high, Purpose.FAULTS, 0, 0, self._number, self._draws)

    def happens(self, percent: int) -> bool:
        """Return True with this probability, in percent."""
        return self.between(1, 100) <= percent

    def one_of(self, options: Sequence[T]) -> T:
        """Return one of the options. All options have the same probability."""
        return options[self.between(0, len(options) - 1)]


class RandomUser:
    """Performs random actions on a cluster, with a random pause before each action."""

    def __init__(
        self, world: World, chance: KeyedRandom | None = None, *, swarm: bool = False
    ) -> None:
        self.world = world
        self.chance = chance or KeyedRandom(world.settings.seed)
        self.number = 0
        self.kinds = _choose_action_kinds(RandomSource(self.chance, -3)) if swarm else KINDS

    def visit(self, count: int) -> None:
        """Perform this number of random actions."""
        for _ in range(count):
            rng = RandomSource(self.chance, self.number)
            self.number += 1
            self.world.run_until(self.world.time_us + rng.between(0, rng.one_of(_PAUSES)))
            perform(self.world, random_act(rng, self.world, self.kinds))

    def visit_until(self, events: int) -> None:
        """Perform random actions until the history contains this number of events.

        In some clusters, hardly any events happen. So stop at the latest after ``events`` actions.
        """
        while len(self.world.branch) < events and self.number < events:
            self.visit(1)


def _choose_action_kinds(rng: RandomSource) -> Kinds:
    """Choose the kinds of actions that can happen in a run.

    Each run leaves out some kinds, such as restarts. This leads to unusual states that other runs
    do not reach (swarm testing: Groce and others, 2012).
    """
    kept = rng.one_of((30, 60, 90))
    return tuple(kind for kind in KINDS if rng.happens(kept)) or KINDS


def random_act(rng: RandomSource, world: World, kinds: Kinds | None = None) -> Action:
    """Return a random action. The more faults there are, the more often the action repairs a fault."""
    repairs = [repair for host in world.hosts.values() for repair in _repairs(host, world)]
    if world.network.groups or world.network.cuts:
        repairs.append(acts.Heal())
    repairs += [acts.Restore(*link, both=rng.happens(50)) for link in sorted(world.network.cuts)]
    if held := held_flights(world):
        repairs.append(acts.Release(selector_of(rng.one_of(held))))
    if rng.happens(20 * len(repairs)):
        return rng.one_of(repairs)
    kind = rng.one_of(kinds or KINDS)
    if kind is acts.Damage and not _can_damage(world):
        kind = acts.FailWrite
    act = act_of_kind(kind, rng, world)
    for _ in range(_ATTEMPTS):
        if not act.why_not(world):
            break
        act = act_of_kind(kind, rng, world)
    return act


def act_of_kind(kind: type[Action], rng: RandomSource, world: World) -> Action:
    """Return an action of this kind with random values, for all servers or for the newest leader."""
    if kind is acts.Request and world.cluster.options.reads != "log" and rng.happens(30):
        return _read(rng, world)
    if kind is acts.ChangeMembers:
        return random_members(rng, world)
    values: dict[str, Any] = {}
    for part in parts_of(kind):
        if part.is_flag or (kind is acts.SetRequests and part.is_optional):
            continue  # Another random number would change the run of each seed.
        if not part.is_optional or (part.names != ("server",) and rng.happens(50)):
            values |= part.values(_VALUES[part.types](rng, world))
    return kind(**values)


def _repairs(host: Host, world: World) -> list[Action]:
    """Return the actions that repair a server. A server with a damaged disk cannot restart."""
    kinds = (acts.FreeDisk, acts.Resume, *(() if host.refuses else (acts.Restart,)), acts.SendBatch)
    # A leader collects commands only for a short time, so the user rarely has another chance to use
    # SendBatch.
    return [act for act in (kind(host.id) for kind in kinds) if not act.why_not(world)]


def _can_damage(world: World) -> bool:
    """Return whether only a minority of the disks is damaged after one more disk is damaged."""
    damaged = sum(bool(host.disk.bad_bits) for host in world.hosts.values())
    return damaged + 1 <= (len(world.hosts) - 1) // 2


def _server(rng: RandomSource, world: World) -> Target:
    """Return a random server: usually its number, sometimes a role such as “leader”."""
    return rng.one_of(ROLES) if rng.happens(30) else rng.one_of(tuple(world.hosts))


def _link(rng: RandomSource, world: World) -> tuple[Target, Target]:
    servers = tuple(world.hosts)
    return rng.one_of(servers), rng.one_of(servers)


def _sides(rng: RandomSource, world: World) -> tuple[tuple[Target, ...], ...]:
    """Return the sides of a partition. Often, one of them is only the leader."""
    leader = leader_of(world.hosts)
    if leader is not None and rng.happens(30):
        return ((leader.id,),)
    sides: list[list[Target]] = [[], [], []]
    most = rng.between(1, 2)
    for server in world.hosts:
        sides[rng.between(0, most)].append(server)
    return tuple(tuple(side) for side in sides if side)


def _choice(rng: RandomSource, world: World) -> acts.MessageSelector:
    """Return a description of a random message in flight, such as “RequestVote from S1 to S2”.

    If no message is in flight, the description matches no message.
    """
    if not world.flights:
        return acts.MessageSelector("message")
    flight: Flight = world.flights[rng.one_of(tuple(world.flights))]
    if rng.happens(50):
        return selector_of(flight)
    return acts.MessageSelector(message_name(flight.message), flight.source, flight.target)


def _read(rng: RandomSource, world: World) -> Action:
    """Send a read request to a server, often to an old leader that does not know about the new leader."""
    leaders = [host for host in world.hosts.values() if isinstance(host.server.role, Leader)]
    oldest = min(leaders, key=lambda host: host.server.current_term, default=None)
    if oldest is None or rng.happens(30):
        return acts.Request("get x", _server(rng, world))
    return acts.Request("get x", oldest.id)


def _option(rng: RandomSource, _: World) -> tuple[str, OptionValue]:
    name = rng.one_of(
        [name for name in acts.CHANGEABLE if name not in ("campaign", "parallel_write")]
    )
    return name, rng.one_of(acts.CHANGEABLE[name])


def _variant(rng: RandomSource, world: World) -> tuple[str, bool]:
    """Return a random bug, and that the user sees its name. Often, the bug is already enabled."""
    from raftviz.raft.variants import VARIANTS  # noqa: PLC0415 - slow to import, and rarely needed

    on = world.network.all_variants
    return rng.one_of(on if on and rng.happens(50) else tuple(VARIANTS)), True


def random_members(rng: RandomSource, world: World) -> Action:
    """Change the members at random. Usually, one server joins or leaves."""
    leader = leader_of(world.hosts)
    known = leader or rng.one_of(tuple(world.hosts.values()))
    voters = {*world.cluster.configuration_of(known.server).voters}
    changed = [rng.one_of(tuple(world.hosts)) for _ in range(rng.one_of((1, 1, 1, 2, 4)))]
    return acts.ChangeMembers(tuple(sorted(voters ^ {*changed} or voters)))


_VALUES: dict[tuple[object, ...], Callable[[RandomSource, World], Any]] = {
    (Target,): _server,
    (Target, Target, bool): lambda rng, world: (*_link(rng, world), rng.happens(50)),
    (fields.Link,): _link,
    (fields.Learners,): lambda rng, world: tuple(
        server for server in world.hosts if rng.happens(25)
    ),
    (fields.Groups, bool): lambda rng, world: (_sides(rng, world), False),
    (acts.MessageSelector,): _choice,
    (fields.Duration,): lambda rng, _: rng.between(0, ms(400)),
    (fields.LatencyRange,): lambda rng, _: rng.one_of(LATENCIES_US),
    (fields.TimeoutRange,): lambda rng, _: rng.one_of(_TIMEOUTS_US),
    (fields.HeartbeatInterval,): lambda rng, _: ms(rng.one_of((20, 50, 80, 400))),
    (fields.DiskRange,): lambda rng, _: rng.one_of(_DISKS_US),
    (fields.ApplyDelay,): lambda rng, _: ms(rng.one_of((0, 20, 200, 1000))),
    (fields.ClockSpeed,): lambda rng, _: rng.one_of((0.2, 0.5, 0.9, 1.0, 1.1, 1.2, 3.0)),
    (fields.Interval,): lambda rng, _: rng.one_of(REQUEST_INTERVALS_US),
    (fields.Probability,): lambda rng, _: rng.one_of(PROBABILITIES),
    (fields.SeedNumber, bool): lambda rng, _: (rng.between(1, 1000), False),
    (fields.CommandText,): lambda rng, _: rng.one_of(("x=1", "y=2", "x=", "get x", "z=3", "what?")),
    (fields.RequestClient,): lambda rng, _: rng.between(1, 9),
    (fields.AnyClient,): lambda rng, world: rng.between(1, max(1, len(world.clients))),
    (fields.OptionName, OptionValue): _option,
    (fields.VariantName, bool): _variant,
}
"""The functions that choose a random value for each type of field."""

_UNUSUAL_KINDS: Kinds = (
    *(acts.VariantAction, acts.TimingAction, acts.FinishApply, acts.Reseed, acts.RedrawTimer),
    *(acts.Backup, acts.Wipe, acts.RestoreBackup, acts.SetLearners, acts.Decide),
    *(acts.Whiteboard, acts.Appoint, acts.ExchangeMove, acts.CreateServer),
    acts.SetLoad,
    *(acts.Isolate, acts.SiteAction, acts.PlaceServer),
)

KINDS: Kinds = (
    *(kind for kind in acts.ACTIONS if not issubclass(kind, _UNUSUAL_KINDS)),
    *(acts.Request, acts.Crash, acts.Timeout, acts.Partition, acts.Partition),
    *(acts.Drop, acts.Hold, acts.ChangeMembers, acts.TransferLeadership),
)
"""The kinds of random actions: all except the ``_UNUSUAL_KINDS``, such as bugs, moves and actions on sites.

The user chooses a repeated kind more often.
"""
