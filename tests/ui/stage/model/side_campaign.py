"""Compare the labels of a partition's sides with what happens if a random run goes on.

Run ``python -m tests.ui.stage.model.side_campaign [RUNS [FIRST_SEED]]``. It prints each false label with its run.

Each side must commit if its label says that it can, and must not if its label says that it cannot.
"""

import sys
from collections import Counter
from collections.abc import Iterator
from random import Random

from raftviz.core.sim.world import World
from raftviz.raft.server import Leader
from raftviz.raft.variants import VARIANTS
from raftviz.ui.stage.model.sides import SideState
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import do, played, run
from tests.ui.worlds import now

_SETTINGS = (
    "pre_vote=on", "check_quorum=on", "reads=lease", "no_op=off", "snapshot_every=2", "batch=3", "pipeline=3",
    "max_entries=1", "parallel_write=on", "limit_protection=off", "drift=10%", "disk=0ms", "members=2",
)  # fmt: skip

_FAULTS = (
    ("crash {a}", "crash {a}\nrestart {a}", "tear {a}\nrestart {a}", "damage {a}", "restart {a}"),
    ("pause {a}", "resume {a}", "timeout {a}", "transfer {a}", "compact {a}"),
    ("fill-disk {a}", "fill-disk leader", "fail-write {a}", "crash {a}\nwipe {a}\nrestart {a}"),
    ("cut {a} -> {b}", "cut {a} <-> {b}", "cut {a} -> leader"),
    ("members {some}", "members {some}", "learners {a}"),
    ("members {some}", "crash leader\nrestart S1", "timeout {a}"),
    ("option campaign off for {a}", "option pre_vote on for {a}", "option check_quorum on for {a}"),
    ("loss 10%", "loss 95%", "loss 100% for {a}", "loss 100% on {a} <-> {b}", "duplication 30%"),
    ("latency 400ms", "latency 200ms for {a}", "latency 40ms", "latency 10ms", "reordering 30%"),
    ("disk 400ms", "disk 400ms for {a}", "disk 30ms", "apply 200ms"),
    ("election-timeout 10..15ms for {a}", "election-timeout 200ms", "election-timeout 1..2s for {a}"),
    ("heartbeat 500ms", "clock 1000% for {a}", "clock 50% for {a}"),
    ("hold message * -> *", "delay message * -> * by 300ms", "drop message * -> *"),
    ("variant-on {bug}", "variant-on {bug} for {a}"),
)  # fmt: skip
"""The kinds of faults. A run uses only a few kinds, so that one kind does not hide all others."""

_WRITTEN = (
    "wins: votes >= 2", "wins: votes >= 4", "commits: copies >= 2", "commits: copies >= 4",
    "up_to_date: lastLogIndex > myLastIndex", "up_to_date: lastLogIndex >= myLastIndex",
    "follows: term > currentTerm", "matches: prevLogIndex < myLastIndex",
    "commits: copies >= 2 and entryTerm < currentTerm",
)  # fmt: skip

_USUAL = ("request x=1 to leader wait", "partition {side}", "heal")
_ROUND_MS, _FEWEST_ROUNDS, _MOST_ROUNDS = 100, 20, 300


def random_run(seed: int) -> str:
    """Return a scenario that ends during a partition."""
    random = Random(seed)
    servers = [f"S{number + 1}" for number in range(random.choice((3, 3, 4, 5, 5)))]
    settings = " ".join(setting for setting in _SETTINGS if random.random() < 0.2)
    faults = [fault for kind in random.sample(_FAULTS, random.randint(1, 3)) for fault in kind]
    actions = random.choices(faults, k=random.randint(1, 5)) + random.choices(_USUAL, k=3)
    random.shuffle(actions)
    actions += ["partition {side}", *random.choices(faults, k=random.randint(0, 1))]
    lines = [f"cluster {len(servers)} seed={seed} {settings}", "timeout S1", "run 100ms"]
    for action in actions:
        a, b = random.sample(servers, 2)
        some = " ".join(random.sample(servers, random.randint(1, len(servers))))
        side = " ".join(random.sample(servers, random.randint(1, len(servers) // 2)))
        bug = random.choice([*VARIANTS, *(f'"{rule}"' for rule in _WRITTEN)])
        lines.append(action.format(a=a, b=b, some=some, side=side, bug=bug))
        lines.append(f"run {random.choice((1, 1, 8, 20, 35, 70, 350))}ms")
    return "\n".join(lines) + "\n"


def judged_sides(world: World) -> Iterator[tuple[SideState, bool]]:
    """Continue a run, in which clients write to each leader. Yield each side, and whether its label was true.

    Only later entries count: a confirmation that has passed the barrier can still commit an earlier one.
    """
    sides = stage_state(now(world)).sides
    logs = [host.server.log for host in world.hosts.values()]
    earlier = {(entry.index, entry.term) for log in logs for entry in log}
    earlier |= {(log.snapshot_index, log.term_at(log.snapshot_index)) for log in logs}
    known = {host.id: host.server.commit_index for host in world.hosts.values()}
    committers: set[int] = set()
    for number in range(_MOST_ROUNDS):
        is_awaited = any(side.can_commit and committers.isdisjoint(side.servers) for side in sides)
        if number >= _FEWEST_ROUNDS and not is_awaited:
            break
        for host in [*world.hosts.values()]:
            if isinstance(host.server.role, Leader) and host.id not in committers:
                do(world, f"request y=1 to S{host.id} wait")
        run(world, _ROUND_MS)
        for host in world.hosts.values():
            index, log = host.server.commit_index, host.server.log
            if index > known[host.id] and (index, log.term_at(index)) not in earlier:
                committers.add(host.id)
    for side in sides:
        has_committed = not committers.isdisjoint(side.servers)
        if side.is_provisional:  # “Still” promises one more commit, and “yet” promises nothing.
            has_advanced = any(
                world.hosts[it].server.commit_index > known[it] for it in side.servers
            )
            yield side, has_advanced or not side.can_commit
        else:
            yield side, side.can_commit in (None, has_committed)


def main(runs: int = 5000, first_seed: int = 0) -> int:
    """Print the false labels, and how often each label occurred."""
    labels, false = Counter[str](), Counter[str]()
    for seed in range(first_seed, first_seed + runs):
        for side, is_true in judged_sides(played(random_run(seed)).world):
            label = side.verdict or "only the size"
            labels[label] += 1
            if not is_true:
                false[label] += 1
                sys.stdout.write(f"{side.servers}: {side.words}\n{random_run(seed)}\n")
    sys.stdout.write(f"labels: {dict(labels)}\nfalse: {dict(false)}\n")
    return 1 if false else 0


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
