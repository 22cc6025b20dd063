"""Clusters with sites, and random placements with random faults."""

from itertools import combinations
from random import Random

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.sim.links.sites import Sites
from raftviz.core.sim.world import World, new_history
from tests.core.sim.worlds import HEAD, do, wait

TWO_SITES = """\
cluster 5 latency=1ms
site Oslo S1 S2 S3
site Rome S4 S5
round-trip Oslo Rome 30ms
"""

THREE_SITES = """\
cluster 5 latency=1ms disk=2ms
site Oslo S1 S2 C1
site Paris S3 S4 C2
site Rome S5 C3
round-trip Oslo Paris 30ms
round-trip Oslo Rome 50ms
round-trip Paris Rome 20ms
"""


def sites_of(lines: str) -> Sites:
    """Return the sites that the first lines of a scenario describe."""
    return parse_scenario(HEAD + lines).settings.sites


def placed(lines: str = THREE_SITES, *, leader: int = 0) -> World:
    """Return the cluster that these lines describe. With a ``leader``, all servers already follow it."""
    world = World.at(new_history(parse_scenario(HEAD + lines).settings))
    if leader:
        do(world, f"timeout S{leader}")
        wait(world, f"leader == S{leader} and S{leader}.commit_index == 1 and logs_agree")
    return world


def random_placement(chance: Random) -> str:
    """Return the first lines of a scenario. The first site has C1, the second has C2, and so on."""
    servers, names = chance.randint(3, 7), ["A", "B", "C", "D"][: chance.randint(2, 4)]
    homes = {server: chance.choice(names) for server in range(1, servers + 1)}
    settings = [
        f"seed={chance.randrange(1000)} members={chance.choice([servers, servers, servers - 1])}",
        "election_timeout=1s..2s heartbeat=200ms client_timeout=5s",
        chance.choice(["latency=1ms", "latency=1..3ms"]),
        chance.choice(["disk=0ms", "disk=4ms", "disk=1..5ms"]),
        chance.choice(["", "", "batch=4"]),
        chance.choice(["", "parallel_write=on"]),
    ]
    lines = [f"cluster {servers} {' '.join(settings)}"]
    for client, site in enumerate(names, 1):
        residents = " ".join(f"S{server}" for server, home in homes.items() if home == site)
        lines.append(f"site {site} {residents} C{client}")
    lines += [f"round-trip {a} {b} {chance.randint(8, 90)}ms" for a, b in combinations(names, 2)]
    return "\n".join(lines) + "\n"


def random_fault(chance: Random, world: World) -> str:
    """Return an action that changes who can reach whom, or how fast."""
    site = chance.choice(world.network.sites.names)
    one, other = (f"S{server}" for server in chance.sample(sorted(world.hosts), 2))
    return chance.choice([
        f"crash {one}", f"crash {site}", f"isolate {site}", f"isolate {one}",
        f"partition {one} {other}", f"cut {one} <-> {other}", f"place {one} in {site}",
        f"disk 25ms for {one}", f"apply 7ms for {one}", f"latency 60ms on {one} <-> {other}",
        f"latency 9ms for {one}", f"loss 100% on {one} <-> {other}", f"pause {one}",
    ])  # fmt: skip
