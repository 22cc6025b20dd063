"""Name what happens to the network: partitions, cut links and their healing."""

from collections.abc import Collection, Iterator

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.links.network import Link, Network
from raftviz.raft.addresses import Naming
from raftviz.ui.stage.diagram.events.model import NETWORK, EventMark, LaneNote

_MOST_NAMED_LINKS = 3


def network_mark(number: int, old: Network, new: Network, naming: Naming) -> EventMark | None:
    """Return the mark for a change of the network, or None if all links stay as they were."""
    words = ", ".join(_changes(old, new, naming))
    return (
        EventMark(number, NETWORK, Kind.DETAIL, (), (LaneNote("words", words),)) if words else None
    )


def _changes(old: Network, new: Network, naming: Naming) -> Iterator[str]:
    if (old.groups or old.cuts) and not (new.groups or new.cuts):
        yield "heals"
        return
    if old.groups != new.groups:
        sides = sorted(new.groups, key=len)[:-1]
        apart = " | ".join(_names(side, naming) for side in sides)
        yield f"partition: {apart}" if sides else "partition heals"
    if cut := new.cuts - old.cuts:
        yield f"cut {_links(cut, naming)}"
    if restored := old.cuts - new.cuts:
        yield f"restored {_links(restored, naming)}"


def _names(servers: Collection[int], naming: Naming) -> str:
    return " ".join(map(naming.name, sorted(servers)))


def _links(links: frozenset[Link], naming: Naming) -> str:
    sources, targets = ({link[end] for link in links} for end in (0, 1))
    if len(links) == len(sources) * len(targets):
        return f"{_names(sources, naming)} → {_names(targets, naming)}"
    named = [
        f"{naming.name(source)}{'–' if (target, source) in links else ' → '}{naming.name(target)}"
        for source, target in sorted(links)
        if source < target or (target, source) not in links
    ]
    return ", ".join(named) if len(named) <= _MOST_NAMED_LINKS else f"{len(named)} links"
