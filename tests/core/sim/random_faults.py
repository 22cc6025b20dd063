"""Seeded random actions: crashes, pauses, partitions, snapshots, requests and late messages."""

from random import Random

_PAIRS = (
    ("crash {a}", "restart {a}"),
    ("crash leader", "timeout {a}"),
    ("pause {a}", "resume {a}"),
    ("partition leader", "heal"),
    ("partition {a} {b}", "heal"),
    ("cut {a} -> {b}", "restore {a} -> {b}"),
    ("loss 40%", "loss 0%"),
    ("request x=1 to {a}", "compact {b}"),
    ("timeout {a}", "timeout {b}"),
    ("request y=2 to leader", "delay AppendEntries * -> * by 200ms"),
    ("duplication 30%", "duplication 0%"),
)
"""Each fault, and an action that follows it later."""


def random_settings(random: Random) -> str:
    """Return the line ``cluster`` of a scenario that has at least three servers."""
    options = "pre_vote=on", "check_quorum=on", "snapshot_every=3", "requests=70ms", "reads=index"
    chosen = " ".join(option for option in options if random.random() < 0.4)
    return f"cluster {random.choice((3, 4, 5))} seed={random.randrange(1000)} {chosen}\n"


def random_faults(random: Random, count: int) -> str:
    """Return lines of a scenario with this number of faults, which can overlap."""
    lines: list[str] = []
    for fault, later in random.choices(_PAIRS, k=count):
        a, b = random.sample(("S1", "S2", "S3"), 2)
        at = random.randint(0, len(lines))
        lines.insert(at, fault.format(a=a, b=b))
        lines.insert(random.randint(at + 1, len(lines)), later.format(a=a, b=b))
    return "".join(f"{line}\nrun {random.choice((1, 14, 30, 60, 170))}ms\n" for line in lines)


def random_scenario(random: Random, faults: int) -> str:
    """Return a scenario with two branches, without its first line. Each branch has this number of faults."""
    return (
        f"{random_settings(random)}timeout S1\nrun 100ms\n{random_faults(random, faults)}"
        f'branch "other" from "main" at {random.randint(40, 100)}ms\n{random_faults(random, faults)}'
    )
