"""Checks short random histories: python -m tests.core.properties.history_campaign [HISTORIES].

In the long runs of ``move_campaign``, an outdated leader soon meets a higher term, and steps down. Here
each election and each copy reaches few of the five servers, so leaders of several terms act side by side.
The servers follow Raft, so each violation and each torn ticket is a false alarm.
"""

import random
import sys
from collections import Counter

from raftviz.core.explain.findings.receipts import receipts_at, rival_receipts
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.possible_moves import election_attempts, next_request, reachable
from raftviz.core.sim.links.reach import Mishap
from raftviz.raft.cluster import Options
from raftviz.raft.server import Leader
from tests.core.properties.forged_records import watched
from tests.core.sim.move_campaign import any_move
from tests.core.sim.worlds import run

# ruff: noqa: T201

DELAYS = (Mishap.HOLD_REQUEST, Mishap.HOLD_RESPONSE, Mishap.HOLD_WRITE, Mishap.LOSE_RESPONSE)


def leaders_of(world):
    """Return the running leaders, the most outdated one first."""
    servers = [host.server for host in world.hosts.values() if host.is_up]
    leaders = [server for server in servers if isinstance(server.role, Leader)]
    return sorted(leaders, key=lambda leader: leader.current_term)


def obedient(world, leader):
    """Return the servers that a leader can reach without learning of a higher term."""
    others = reachable(world, acts.Copy, leader.id)
    return [s for s in others if world.hosts[s].server.current_term <= leader.current_term]


def reign(rng, world, delay):
    """Yield an election with a bare majority, which spares the newest leader, and a partial copy."""
    spared = [leader.id for leader in leaders_of(world)[-1:]]
    group = rng.sample([server for server in world.hosts if server not in spared], 3)
    logs = {server: world.hosts[server].server.log for server in group}
    *voters, winner = sorted(group, key=lambda s: (logs[s].last_term, logs[s].last_index))
    yield acts.Copy(winner, tuple(voters))  # An outdated leader must step down first.
    for _ in election_attempts(world, winner):
        yield acts.Elect(winner, tuple(voters), delay())
    if rng.random() < 0.6:
        yield next_request(world, winner)
    if receivers := rng.sample(voters, rng.randint(0, 2)):
        last = world.hosts[winner].server.log.last_index
        up_to = rng.randint(1, last) if last and rng.random() < 0.2 else None
        yield acts.Copy(winner, tuple(receivers), up_to, delay())


def disturbance(rng, world):
    """Yield a few moves with snapshots, members, transfers, crashes, reads or held messages."""
    for leader in leaders_of(world):
        if followers := obedient(world, leader):
            members = tuple(sorted(rng.sample([*world.hosts], rng.randint(2, 4))))
            yield rng.choice(
                (
                    acts.Compact(leader.id),
                    acts.ChangeMembers(members, leader.id),
                    acts.TransferLeadership(rng.choice(members), leader.id),
                    acts.Request("get x", leader.id),
                )
            )
            known = tuple(s for s in followers if leader.as_leader.match_index[s])
            if known and rng.random() < 0.5:
                yield acts.Copy(leader.id, known)
    if rng.random() < 0.5:
        yield any_move(rng, world.moment.state)


def random_history(rng, world, is_plain):
    """Yield the moves of a history. A plain one has only elections, requests and copies."""

    def delay():
        return rng.choice(DELAYS) if not is_plain and rng.random() < 0.15 else None

    yield acts.Whiteboard(is_on=True)
    for _ in range(rng.randint(3, 6)):
        yield from reign(rng, world, delay)
        if not is_plain and rng.random() < 0.5:
            yield from disturbance(rng, world)
        for leader in leaders_of(world)[:-1]:
            if (followers := obedient(world, leader)) and rng.random() < 0.6:
                yield acts.Copy(leader.id, (rng.choice(followers),), mishap=delay())
            if not is_plain and rng.random() < 0.5:
                matches = leader.as_leader.match_index
                others = [server for server in matches if server != leader.id]
                successor = max(others, key=matches.get, default=leader.id)
                yield acts.TransferLeadership(successor, leader.id)


def false_alarms(seed):
    """Play a history. Return a sentence for each property that it violates, and for torn tickets."""
    rng, is_plain = random.Random(seed), seed % 2 == 0
    options = Options(no_op=rng.random() < 0.7)
    if not is_plain:
        options = Options(
            no_op=options.no_op,
            snapshot_every=rng.choice((0, 2)),
            max_entries=rng.choice((1, 512)),
            reads=rng.choice(("log", "index")),
            parallel_write=rng.random() < 0.3,
        )
    cluster, alarms = watched(5, seed=seed, options=options), {}
    world = cluster.world
    for move in random_history(rng, world, is_plain):
        play_move(world, move)
        if isinstance(move, acts.Copy) and has_torn_ticket(world.moment):
            alarms["tickets"] = "A ticket is torn."
    if not is_plain:  # All held messages and writes arrive.
        play_move(world, acts.Whiteboard(is_on=False))
        run(world, 60)
    return alarms | {v.property.name: v.explanation for v in cluster.checker.violations}


def has_torn_ticket(moment):
    return any(receipt.is_broken for receipt in (*receipts_at(moment), *rival_receipts(moment)))


def main(histories=20_000):
    counts = Counter()
    for seed in range(histories):
        for name, sentence in false_alarms(seed).items():
            counts[name] += 1
            print(f"seed {seed}: {sentence}", flush=True)
    print(f"{counts.total()} false alarms in {histories} histories: {dict(counts)}")
    return counts.total()


if __name__ == "__main__":
    sys.exit(bool(main(*map(int, sys.argv[1:]))))
