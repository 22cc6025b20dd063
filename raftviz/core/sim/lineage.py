"""Find the parts that a branch shares with its ancestors, and the point where two branches diverge.

The point of divergence consists of an event count and a time, because two branches can fork after
the same event at different times.
"""

import attrs

from raftviz.core.sim.history import Branch
from raftviz.core.sim.units import NEVER


@attrs.frozen
class LineageSegment:
    """A part of a branch's history. It ends after ``count`` events, at the time ``end_us``."""

    branch: Branch
    count: int
    end_us: int


Lineage = tuple[LineageSegment, ...]
"""The history of a branch, split into the parts that come from each ancestor and the branch itself.

The oldest part comes first. The last part has no end.
"""


def lineage_of(branch: Branch) -> Lineage:
    """Return the segments that form the history of a branch.

    Omit ancestors that contribute no events.
    """
    stretches = [LineageSegment(branch, NEVER, NEVER)]
    count, end_us, older = branch.fork, branch.forked_us, branch.parent
    while older is not None:
        if count > older.fork or older.parent is None:
            stretches.append(LineageSegment(older, count, end_us))
            count, end_us = older.fork, older.forked_us
        older = older.parent
    return tuple(reversed(stretches))


@attrs.frozen
class Divergence:
    """The point where two branches diverge: after ``count`` common events, at ``time_us``."""

    count: int
    time_us: int


def divergence(line: Lineage, other: Lineage) -> Divergence | None:
    """Return the point where two branches diverge. For twice the same branch, return None."""
    for at, (ours, theirs) in enumerate(zip(line, other, strict=False)):
        if line[at + 1 : at + 2] and other[at + 1 : at + 2]:
            if line[at + 1].branch is other[at + 1].branch:
                continue
        elif ours == theirs:
            return None
        mine, its = (ours.count, ours.end_us), (theirs.count, theirs.end_us)
        count, time_us = min(mine, its)
        return Divergence(count, time_us)
    return None
