"""Short random runs with what a class tries on the stage: elections, requests and faults."""

from collections.abc import Iterator
from random import Random

import attrs

from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Options
from tests.core.sim.worlds import a_world, do, run
from tests.ui.worlds import now

_OPTIONS = ({}, {}, {"reads": "index"}, {"pre_vote": True}, {"snapshot_every": 3})


def random_run(servers: int, random: Random, actions: int = 8) -> World:
    """Return a cluster after an election and some random actions."""
    options, loss = Options(**random.choice(_OPTIONS)), random.choice((0.0, 0.0, 0.1))
    world = a_world(servers, seed=random.randrange(1, 10_000), options=options, loss=loss)
    do(world, f"timeout S{random.randint(1, servers)}")
    for _ in range(actions):
        run(world, random.randint(5, 70))
        do(world, *_actions(world, random))
    run(world, 40)
    return world


def _actions(world: World, random: Random) -> list[str]:
    server, other, *rest = names = random.sample([f"S{at}" for at in world.hosts], len(world.hosts))
    down = [f"S{host.id}" for host in world.hosts.values() if not host.is_up]
    write = [f"request {random.choice('xyz')}={random.randint(1, 20)}"]
    return random.choice(
        (
            write,
            write,
            [f"{write[0]} to {server}"],
            [f'request "get x" to {server}'],
            [f"timeout {server}", f"timeout {other}"],
            [f"partition {' '.join(names[: random.randint(1, len(names) // 2)])}"],
            [f"partition {server} | {other} | {' '.join(rest)}"],
            [f"cut {server} -> {other}"],
            ["heal"],
            [f"{random.choice(('crash', 'crash', 'pause'))} {server}"],
            [f"{verb} {name}" for name in down for verb in ("restart", "resume")] or write,
        )
    )


def random_sale(random: Random, actions: int = 14) -> World:
    """Return a sale of seats with lost tickets, reads, snapshots in parts, and changes of members."""
    reads = random.choice(("log", "index", "index", "lease"))
    options = Options(machine="seats", reads=reads, chunk=40)
    seed, members = random.randrange(1, 10_000), random.choice((3, 3, 5))
    world = a_world(5, seed=seed, options=options, members=members)
    do(world, "timeout S1")
    run(world, 60)
    passengers = enumerate(("Ann", "Bob", "Cy", "Dan", "Eve", "Fay"), 1)
    for _ in range(actions):
        kind = random.choice(("book", "repeat", "read", "snapshot", "members", "fault"))
        leader = leader_of(world.hosts)
        if kind in ("book", "repeat") and leader and (passenger := next(passengers, None)):
            do(world, f"request book {passenger[1]} to S{leader.id} from C{passenger[0]}")
            if kind == "repeat":
                _lose_ticket(world, passenger[0])
        elif chosen := _sale_actions(world, kind, random):
            do(world, *chosen)
        run(world, random.randint(10, 70))
    return world


def _lose_ticket(world: World, client: int) -> None:
    for _ in range(100):
        world.step()
        if any(flight.target == -client for flight in world.flights.values()):
            do(world, f"drop ClientResponse * -> C{client}", f"wake C{client}")
            return


def _sale_actions(world: World, kind: str, random: Random) -> list[str]:
    leader, server = leader_of(world.hosts), f"S{random.randint(1, 5)}"
    restarts = [f"restart S{host.id}" for host in world.hosts.values() if not host.is_up]
    if leader is None:
        return restarts
    if kind == "snapshot":
        return [f"compact S{leader.id}", *restarts]
    if kind == "members":
        voters = random.sample(range(1, 6), random.randint(3, 5))
        return ["members " + " ".join(f"S{voter}" for voter in sorted(voters))]
    if kind == "fault":
        return restarts or [f"{random.choice(('crash', 'crash', 'timeout'))} {server}"]
    return [f"request get to S{leader.id} from C7"]


def every_moment(world: World) -> Iterator[Moment]:
    """Yield the moment after each event of a run, beginning with its start."""
    for count in range(len(world.branch) + 1):
        yield attrs.evolve(now(world), count=count, time_us=world.branch.time_at(count))
