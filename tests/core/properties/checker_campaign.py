"""Compares the checker with naive properties: python -m tests.core.properties.checker_campaign [HISTORIES].

Raft and each bug of elections, replication and commits play this number of short random histories. Many
messages are held, and arrive after later elections. Both sides must find each property first violated in the
same event, or never.
"""

import random
import sys
from collections import Counter

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.possible_moves import election_attempts, next_request
from raftviz.core.sim.actions.targets import held_flights, selector_of
from raftviz.core.sim.links.reach import Mishap
from raftviz.raft.cluster import Options
from raftviz.raft.variants import ALTERNATIVES, VARIANTS, variant_rules
from raftviz.raft.variants.needed_options import with_needed_options
from tests.core.properties.forged_records import watched
from tests.core.properties.history_campaign import leaders_of, random_history
from tests.core.properties.naive_properties import CHECKS, first_violations

# ruff: noqa: T201

RAFT = "raft"
BUGS = [
    name
    for name, variant in (VARIANTS | ALTERNATIVES).items()
    if variant.replacement.__module__.endswith((".election", ".replication", ".commit"))
]
MISS, FALSE_ALARM = "miss", "false alarm"
DELAYS = (None, None, Mishap.HOLD_REQUEST, Mishap.HOLD_RESPONSE, Mishap.HOLD_RESPONSE)


def late_messages(rng, world, share):
    """Release a share of the held messages in a random order. Some arrive twice."""
    held = held_flights(world)
    for flight in rng.sample(held, len(held)):
        if rng.random() < share:
            if rng.random() < 0.1:
                yield acts.Duplicate(selector_of(flight))
            yield acts.Release(selector_of(flight))


def history_with_late_messages(rng, world, hears_last):
    """Yield elections of any server, whatever its log, and copies.

    With ``hears_last``, the first leader gets the responses to its copies only at the end.
    """
    servers = list(world.hosts)
    yield acts.Whiteboard(is_on=True)
    for reign in range(rng.randint(3, 5)):
        spared = [leader.id for leader in leaders_of(world)[: hears_last or rng.randint(0, 1)]]
        free = [server for server in servers if server not in spared]
        winner, *voters = rng.sample(free, len(servers) // 2 + (rng.random() < 0.9))
        for _ in election_attempts(world, winner):
            delay = rng.choice(DELAYS) if rng.random() < 0.2 else None
            yield acts.Elect(winner, tuple(voters), delay)
        for _ in range(rng.randint(1, 2)):
            yield next_request(world, winner)
            others = [server for server in free if server != winner]
            receivers = voters if rng.random() < 0.6 else [rng.choice(others)]
            delay = Mishap.HOLD_RESPONSE if hears_last and not reign else rng.choice(DELAYS)
            yield acts.Copy(winner, tuple(receivers), mishap=delay)
        if reign and rng.random() < 0.2:
            yield from (acts.Crash(winner), acts.Restart(winner))
        yield from late_messages(rng, world, 0 if hears_last else 0.15)
    yield from late_messages(rng, world, 1)


def played(bug, seed):
    """Return a cluster after a history. A third of them are those of ``history_campaign``."""
    rng = random.Random(seed)
    options = Options(
        no_op=rng.random() < 0.4,
        max_entries=rng.choice((1, 512, 512)),
        snapshot_every=rng.choice((0, 0, 0, 2)),
    )
    bugs = () if bug == RAFT else (bug,)
    options = with_needed_options(bugs, options)
    size = rng.choice((3, 4, 5, 5, 5)) if seed % 3 else 5
    cluster = watched(size, variant_rules(*bugs), seed=seed, variants=bugs, options=options)
    world = cluster.world
    if seed % 3:
        moves = history_with_late_messages(rng, world, hears_last=seed % 3 == 1)
    else:
        moves = random_history(rng, world, is_plain=seed % 2 == 0)
    for move in moves:
        play_move(world, move)
    return cluster


def differences(branch, violations):
    """Return each property about which the checker is wrong, with the kind of its mistake."""
    naive, never, found = first_violations(branch), len(branch), set()
    for name in (check.__name__ for check in CHECKS):
        events = (it.event for it in violations if it.property.name == name)
        reported, expected = min(events, default=never), naive.get(name, never)
        if reported != expected:
            found.add((name, MISS if reported > expected else FALSE_ALARM))
    return found


def differences_in(cluster):
    return differences(cluster.world.branch, cluster.checker.violations)


def main(histories=300):
    counts, violated = Counter(), Counter()
    for bug in (RAFT, *BUGS):
        for seed in range(histories):
            cluster = played(bug, seed)
            violated.update(cluster.violated & {check.__name__ for check in CHECKS})
            for name, mistake in sorted(differences_in(cluster)):
                counts[name, mistake] += 1
                print(f"{bug}, seed {seed}: {mistake} of {name}", flush=True)
    print(f"Violations in {histories * (len(BUGS) + 1)} histories: {dict(violated)}")
    print(f"{counts.total()} differences: {dict(counts)}")
    return counts.total()


if __name__ == "__main__":
    sys.exit(bool(main(*map(int, sys.argv[1:]))))
