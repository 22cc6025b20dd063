"""Runs with sites, for the tests of the stage and of the panel *Sites*."""

from itertools import combinations, count, islice

from raftviz.core.sim.world import World
from tests.core.sim.worlds import played

NAMES = "Oslo", "Paris", "Rome", "Frankfurt", "Virginia"


def placed(sizes: tuple[int, ...], then: str = "", settings: str = "") -> World:
    """Return a run in which S1 leads. The round trips are 30 ms, 40 ms and so on. Semicolons separate lines."""
    lines, numbers = [f"cluster {sum(sizes)} latency=1ms disk=0ms {settings}"], count(1)
    for name, size in zip(NAMES, sizes, strict=False):
        lines.append(" ".join(["site", name, *(f"S{it}" for it in islice(numbers, size))]))
    for at, (one, other) in enumerate(combinations(NAMES[: len(sizes)], 2)):
        lines.append(f"round-trip {one} {other} {30 + 10 * at}ms")
    return played("\n".join([*lines, "timeout S1", "run 300ms", *then.split("; ")])).world
