"""Measure what a function costs that does no harm, by comparing its runs with those of Raft's rule."""

from collections import Counter
from collections.abc import Iterable

from raftviz.core.sim.events import Wrote
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.teaching.write_raft.attack_play import AttackPlay

_NOTICEABLE = 1.2
"""Smaller factors can be chance."""

_FEW = 2


def cost_sentence(plays: Iterable[AttackPlay]) -> str:
    """Return a sentence about the highest cost of a function in these runs, or an empty text."""
    own: Counter[str] = Counter()
    raft: Counter[str] = Counter()
    for play in plays:
        own.update(_costs(play))
        raft.update(_costs(AttackPlay(play.script, {})))
    higher = [name for name in own if own[name] > max(_NOTICEABLE * raft[name], raft[name] + _FEW)]
    if not higher:
        return ""
    name = max(higher, key=lambda name: own[name] / max(raft[name], 1))
    return (
        f"In some attacks, it needed {own[name]:,} {name} where Raft's rule needs {raft[name]:,}."
    )


def _costs(play: AttackPlay) -> Counter[str]:
    costs: Counter[str] = Counter()
    for record in play.world.branch.records():
        costs["messages"] += len(record.flights)
        for flight in record.flights:
            if isinstance(flight.message, AppendEntriesRequest):
                costs["entries in its messages"] += len(flight.message.entries)
        if isinstance(record.event, Wrote):
            costs["disk writes"] += 1
    costs["terms"] = max(host.server.current_term for host in play.world.hosts.values())
    return costs
