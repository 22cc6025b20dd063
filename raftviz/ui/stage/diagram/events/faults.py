"""Find faults and healings, and name those of the network."""

from bisect import bisect_left
from collections.abc import Collection, Iterator
from itertools import chain, islice, product

import attrs

from raftviz.core.changes.change import INTERRUPTIONS
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.sim.actions.disks import FillDisk, FreeDisk
from raftviz.core.sim.actions.network import NetworkAction
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.links.network import Link, LinkQuality, Network
from raftviz.core.sim.units import duration_words
from raftviz.raft.addresses import Naming
from raftviz.ui.stage.diagram.events.model import NETWORK, EventMark, LaneNote

_MOST_NAMED_LINKS = 3

_MOST_ACTIONS = 200
"""Only this number of last actions is searched for faults."""


def is_fault(record: Record) -> bool:
    """Return whether an event interrupts a server or disturbs the network, or ends such a fault."""
    event = record.event
    if isinstance(event, ActionPerformed) and isinstance(
        event.act, NetworkAction | FillDisk | FreeDisk
    ):
        return not event.note
    return not INTERRUPTIONS.isdisjoint(kinds_of(record))


def faults_in(end: Moment, events: range) -> set[int]:
    """Return the faults and healings among some events, without reading all of them."""
    found = {*islice(end.branch.act_and_part_numbers(events.start, events.stop), _MOST_ACTIONS)}
    for server in end.servers:
        found.update(status_change(end, server, events))
    return {number for number in found if is_fault(end.branch[number])}


def status_change(end: Moment, server: int, events: range) -> range:
    """Return an event that gave a server its last status, if there is one. It can stop without an action."""

    def status(count: int) -> object:
        return end.history.host_at(end.branch, server, count).status

    if (last := status(events.stop)) == status(events.start):
        return range(0)
    return events[bisect_left(events, 1, key=lambda at: status(at + 1) == last) :][:1]


def network_mark(number: int, old: Network, new: Network, naming: Naming) -> EventMark | None:
    """Return the mark for a change of the network, or None if all links stay as they were."""
    words = ", ".join(_changes(old, new, naming))
    sides = sorted(new.groups or old.groups, key=len)[:-1] if old.groups != new.groups else []
    named = frozenset(chain(*sides, *(old.cuts ^ new.cuts)))
    notes = (LaneNote("words", words),)
    return EventMark(number, NETWORK, Kind.DETAIL, (), notes, named_lanes=named) if words else None


def acting_faults(start: Moment, *, is_page: bool) -> EventMark | None:
    """Return the mark for the cuts that act at the start of a diagram.

    A page has no sentences, so it also names the partition, and the link settings that differ from the first ones.
    """
    network, first = start.network, start.history.network_at(start.branch, 0)
    healed = attrs.evolve(network, cuts=frozenset())
    if is_page:
        healed = attrs.evolve(healed, groups=(), isolated=frozenset())
    faults = [*_changes(healed, network, start.naming)]
    if is_page and not start.secrecy.hides_conclusions:
        faults += _qualities(first.quality, network.quality)
        own = {
            link: [*_qualities(network.usual_quality(*link), it)]
            for link, it in network.links.items()
        }
        for words in sorted({text for texts in own.values() for text in texts}):
            links = frozenset(link for link, texts in own.items() if words in texts)
            faults.append(f"{words} on {link_words(links, start.naming)}")
    notes = (LaneNote("words", ", ".join(faults)),)
    return EventMark(start.count - 1, NETWORK, Kind.DETAIL, (), notes) if faults else None


def _qualities(old: LinkQuality, new: LinkQuality) -> Iterator[str]:
    for noun, before, share in (
        ("loss", old.loss, new.loss),
        ("duplication", old.duplicate, new.duplicate),
        ("reordering", old.reorder, new.reorder),
    ):
        if share != before:
            yield f"{noun} {100 * share:g}%"
    if new.latency_us != old.latency_us:
        yield f"one-way latency {' to '.join(map(duration_words, dict.fromkeys(new.latency_us)))}"


def _changes(old: Network, new: Network, naming: Naming) -> Iterator[str]:
    expected = old.groups
    for site in sorted(new.isolated - old.isolated):
        yield f"isolate {site}"
        before = attrs.evolve(old, groups=expected)
        expected = before.groups_apart(new.sites.servers_in(site), [*chain(*new.groups)])
    is_told = new.isolated and {*expected} == {*new.groups}
    if old.groups != new.groups and not is_told:
        sides = sorted(new.groups, key=len)[:-1]
        apart = " | ".join(_names(side, naming) for side in sides)
        yield f"partition: {apart}" if sides else "partition heals"
    if cut := new.cuts - old.cuts:
        yield f"cut {link_words(cut, naming)}"
    if restored := old.cuts - new.cuts:
        yield f"restored {link_words(restored, naming)}"


def _names(servers: Collection[int], naming: Naming) -> str:
    return " ".join(map(naming.name, sorted(servers)))


def link_words(links: frozenset[Link], naming: Naming) -> str:
    """Return links as text, such as “S1, S2 → S3”. Sources with equal targets share an arrow."""
    named, rest = list[str](), {*links}
    while rest:
        first = min(rest)[0]
        targets = {target for source, target in rest if source == first}
        sources = {source for source, _ in rest if rest.issuperset(product([source], targets))}
        back = {*product(targets, sources)}
        is_mutual = back <= rest
        rest -= {*product(sources, targets), *(back if is_mutual else ())}
        arrow = "↔" if is_mutual else "→"
        named.append(f"{_names(sources, naming)} {arrow} {_names(targets, naming)}")
    return ", ".join(named) if len(named) <= _MOST_NAMED_LINKS else f"{len(named)} links"
