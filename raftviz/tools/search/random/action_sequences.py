"""Choose random sequences of actions that belong together, such as a partition and then an election.

The sequences create situations in which bugs often have an effect, for example two candidates in
the same term, or a leader that is isolated from the other servers.
"""

from collections.abc import Callable, Sequence

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import held_flights, selector_of
from raftviz.core.sim.actions.types import Action
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.units import NEVER, ms
from raftviz.core.sim.world import World
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Follower, Leader
from raftviz.tools.search.random.random_user import RandomSource

Move = Sequence[Action | int]
"""A sequence of actions. A number between two actions is the time to wait between them, in µs."""

Make = Callable[[RandomSource, World], Move]


def some_moves(rng: RandomSource) -> tuple[Make, ...]:
    """Choose kinds of action sequences for a run at random. Return frequent kinds several times."""
    kept = rng.one_of((15, 40, 70))
    some = [make for make, weight in _KINDS if rng.happens(kept) for _ in range(weight)]
    return (*(_LEADER_MOVES if rng.happens(75) else _RIVAL_MOVES), *some)


def next_move(rng: RandomSource, world: World, kinds: Sequence[Make]) -> Move:
    """Return actions that are possible now. Sometimes, these actions repair a fault, such as a partition."""
    for host in world.hosts.values():
        if host.status is Status.CRASHED and not host.refuses and rng.happens(25):
            return (acts.Restart(host.id),)
        if host.status is Status.PAUSED and rng.happens(25):
            return (acts.Resume(host.id),)
    if (world.network.groups or world.network.cuts) and rng.happens(20):
        return (acts.Heal(),)
    if (held := held_flights(world)) and rng.happens(15):
        return (acts.Release(selector_of(rng.one_of(held))),)
    for _ in range(4):
        if made := rng.one_of(kinds)(rng, world):
            return made
    return ()


# Create sequences of actions on servers


def _up(world: World) -> list[Host]:
    return [host for host in world.hosts.values() if host.is_up]


def _leaders(world: World) -> list[Host]:
    return [host for host in _up(world) if _leads(host)]


def _leads(host: Host) -> bool:
    return isinstance(host.server.role, Leader)


def _on_server(
    *kinds: Callable[[int], Action], suits: Callable[[Host], bool] | None = None
) -> Make:
    """Return a function that performs these actions on a random server that runs and that suits."""

    def make(rng: RandomSource, world: World) -> Move:
        hosts = [host for host in _up(world) if suits is None or suits(host)]
        if not hosts:
            return ()
        server = rng.one_of(hosts).id
        return tuple(kind(server) for kind in kinds)

    return make


_time_out_server = _on_server(acts.Timeout, suits=lambda host: not _leads(host))
"""Makes the election timer of a follower or candidate expire."""

compact = _on_server(
    acts.Compact, suits=lambda host: host.server.last_applied > host.server.log.snapshot_index
)
"""Makes a server take a snapshot, if it has applied entries that are not in its last snapshot."""


def _two_candidates(rng: RandomSource, world: World) -> Move:
    """Create two candidates in the same term.

    If a server is already a candidate, another server starts an election in the same term.
    Otherwise, two servers start elections.
    """
    up = _up(world)
    terms = {h.server.current_term for h in up if not isinstance(h.server.role, Follower)}
    rivals = [host.id for host in up if host.server.current_term + 1 in terms]
    if rivals:
        return (acts.Timeout(rng.one_of(rivals)),)
    first_host, other = rng.one_of(up or [None]), rng.one_of(up or [None])
    return (acts.Timeout(first_host.id), acts.Timeout(other.id)) if first_host and other else ()


def _elect(rng: RandomSource, world: World) -> Move:
    """Create a partition with just enough servers for a majority, and make one of them start an election.

    Sometimes, also isolate the new leader after the election.
    """
    up = [host.id for host in _up(world)]
    if not up or len(world.hosts) < 3:
        return ()
    eager = [h.id for h in _up(world) if h.server.log.last_index > h.server.commit_index]
    stands = rng.one_of(eager if eager and rng.happens(50) else up)
    group = [stands]
    members = world.cluster.configuration_of(world.hosts[stands].server)
    others = [server for server in members.members if server != stands]
    while others and not is_quorum(group, members):
        group.append(others.pop(rng.between(0, len(others) - 1)))
    term = max(world.hosts[server].server.current_term for server in group)
    times = 2 if term > world.hosts[stands].server.current_term else 1
    moves: list[Action | int] = [acts.Partition((tuple(sorted(group)),))]
    moves += [acts.Timeout(stands)] * times
    latency_us = world.settings.latency_us[1] + world.settings.disk_us[1]
    if rng.happens(60):
        return (*moves, latency_us * rng.between(2, 6))
    alone = acts.Partition(((stands,),))
    return (*moves, 2 * latency_us + ms(1), alone, acts.Request(random_command(rng, world), stands))


def _request(rng: RandomSource, world: World) -> Move:
    """Send a command to a leader, which may be an old leader in a partition."""
    leaders = _leaders(world)
    if not leaders:
        return ()
    return (acts.Request(random_command(rng, world), rng.one_of(leaders).id),)


def random_command(rng: RandomSource, world: World) -> str:
    """Return a command for the state machine of the cluster."""
    counts = world.settings.options.machine == "counter"
    return "+1" if counts else rng.one_of(("x=1", "y=2", "x=3"))


def _wake(rng: RandomSource, world: World) -> Move:
    sleepers = [-address for address, c in world.clients.items() if c.alarm_us < NEVER]
    return (acts.Wake(rng.one_of(sleepers)),) if sleepers else ()


def _damage(rng: RandomSource, world: World) -> Move:
    """Damage a server's disk. At most a minority of the disks is damaged at the same time."""
    damaged = sum(bool(host.disk.bad_bits) for host in world.hosts.values())
    if damaged + 1 > (len(world.hosts) - 1) // 2:
        return ()
    server = rng.one_of(tuple(world.hosts))
    again = acts.Crash(server), acts.Restart(server)
    return (acts.Damage(server), *(again if rng.happens(70) else ()))


# Create sequences of actions on links and messages


def _isolate(rng: RandomSource, world: World) -> Move:
    if len(world.hosts) == 1:
        return ()
    alone = rng.one_of([*world.hosts, *(host.id for host in _leaders(world))])
    return (acts.Partition(((alone,),)),)


def _isolated_leader(rng: RandomSource, world: World) -> Move:
    """Isolate a leader, and send it commands that it cannot commit."""
    leaders = _leaders(world)
    if not leaders or len(world.hosts) == 1:
        return ()
    alone = rng.one_of(leaders).id
    asks = [acts.Request(random_command(rng, world), alone) for _ in range(rng.between(1, 2))]
    return acts.Partition(((alone,),)), *asks


def _split(rng: RandomSource, world: World) -> Move:
    sides: tuple[list[int], list[int]] = ([], [])
    for server in world.hosts:
        sides[rng.between(0, 1)].append(server)
    return (acts.Partition((tuple(sides[0]),)),) if all(sides) else ()


def _cut(rng: RandomSource, world: World) -> Move:
    server, other = rng.one_of([*world.hosts]), rng.one_of([*world.hosts])
    return (acts.Cut(server, other, both=rng.happens(40)),) if server != other else ()


def _flight(rng: RandomSource, flights: Sequence[Flight]) -> Flight:
    """Choose one of these messages at random.

    The type is chosen first, so rare types have the same probability as frequent ones.
    """
    kind = rng.one_of(sorted({type(flight.message).__name__ for flight in flights}))
    return rng.one_of([f for f in flights if type(f.message).__name__ == kind])


def _moving(world: World) -> list[Flight]:
    return [flight for flight in world.flights.values() if not isinstance(flight, HeldFlight)]


def _on_message(*kinds: Callable[[acts.MessageSelector], Action]) -> Make:
    """Return a function that performs these actions on a random message in flight."""

    def make(rng: RandomSource, world: World) -> Move:
        if not (moving := _moving(world)):
            return ()
        choice = selector_of(_flight(rng, moving))
        return tuple(kind(choice) for kind in kinds)

    return make


def _duplicate_messages(rng: RandomSource, world: World) -> Move:
    """Duplicate up to eight messages in flight that have the same type."""
    if not (moving := _moving(world)):
        return ()
    kind = type(_flight(rng, moving).message)
    again = [acts.Duplicate(selector_of(f)) for f in moving if isinstance(f.message, kind)]
    return again[:8]


def _delay(rng: RandomSource, world: World) -> Move:
    moving = _moving(world)
    by_us = rng.between(ms(5), rng.one_of((ms(20), ms(60), ms(200))))
    return (acts.Delay(selector_of(_flight(rng, moving)), by_us),) if moving else ()


def _deliver(rng: RandomSource, world: World) -> Move:
    flights: list[Flight] = [*world.flights.values()]
    return (acts.Deliver(selector_of(_flight(rng, flights))),) if flights else ()


_LEADER_MOVES: tuple[Make, ...] = (_time_out_server, _request, _elect, _elect)
"""The most frequent actions in a run that tests elections of one server after the other."""

_RIVAL_MOVES: tuple[Make, ...] = (_two_candidates, _two_candidates, _request, _duplicate_messages)
"""The most frequent actions in a run that tests elections with two candidates at the same time."""

_KINDS: tuple[tuple[Make, int], ...] = (
    (_time_out_server, 2),
    (_two_candidates, 3),
    (_elect, 4),
    (_request, 4),
    (_on_server(acts.Timeout, suits=_leads), 2),
    (_on_server(acts.Crash), 1),
    (_on_server(acts.Crash, suits=_leads), 2),
    # After an immediate restart, the server has lost everything that was not on its disk.
    (_on_server(acts.Crash, acts.Restart), 2),
    (_on_server(acts.Pause), 1),
    (compact, 2),
    (_damage, 3),
    (_on_server(acts.Tear), 1),
    (_on_server(acts.FailWrite), 1),
    (_on_server(acts.FinishWrite, suits=lambda host: bool(host.disk.writes)), 1),
    (_on_server(acts.FailApply), 2),
    (_on_server(acts.SendBatch, suits=_leads), 1),
    (_wake, 2),
    (_isolated_leader, 4),
    (_isolate, 3),
    (_split, 1),
    (_cut, 1),
    (_on_message(acts.Drop), 3),
    (_on_message(acts.Duplicate), 2),
    (_duplicate_messages, 3),
    (_on_message(acts.Duplicate, acts.Hold), 2),  # one of the copies arrives much later
    (_on_message(acts.Hold), 2),
    (_delay, 3),
    (_deliver, 3),
)
"""The functions that create action sequences, each with a number.

If the number is higher, the search calls the function more often.
"""
