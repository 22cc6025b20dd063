"""The definition of a lost ticket in earlier releases. Only the replay of stored work uses it.

It differs from ``lost_tickets.py`` mainly in one case: a ticket was lost even if a repeat of its request had
replaced its entry. Students have won challenges in this way, and they keep their points.
"""

from collections import Counter
from collections.abc import Iterable

from raftviz.core.properties import properties
from raftviz.core.properties.lost_tickets import (
    entry_at,
    holder_and_loser,
    lacks,
    witness_and_actor,
)
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.sim.clients.confirmations import confirmations_at, confirmed_entry, is_ticket
from raftviz.core.sim.history import Moment
from raftviz.raft.log import Entry
from raftviz.raft.server import Server

_NEARBY = 20

_ABOUT_LOSSES = (
    properties.STATE_MACHINE_SAFETY,
    properties.LEADER_COMPLETENESS,
    properties.COMMITTED_ENTRIES_KEPT,
    properties.DURABLE_COMMITS,
)


class FormerView:
    """The base class of states in which the condition ``ticket_is_lost`` has its former meaning."""


def was_ticket_lost(moment: Moment, violations: Iterable[Violation]) -> bool:
    """Return whether the entry of a ticket is lost, has a confirmed rival, or is harmed by a violation."""
    results = {confirmed.entry: confirmed.result for confirmed in confirmations_at(moment)}
    at_index = Counter(entry.index for entry in results)
    harmed = {
        entry.command
        for violation in harmful(violations)
        for entry in _harmed_entries(moment, violation)
    }
    return any(
        entry.command in harmed or at_index[entry.index] > 1 or _is_replaced(moment, entry)
        for entry, result in results.items()
        if is_ticket(entry.text, result)
    )


def _is_replaced(moment: Moment, entry: Entry) -> bool:
    lacking = [
        server
        for server in (host.server for host in moment.state.hosts.values())
        if entry.index > server.log.snapshot_index and server.log.term_at(entry.index) != entry.term
    ]
    return len(lacking) == len(moment.state.hosts) or any(
        min(server.last_applied, server.log.last_index) >= entry.index for server in lacking
    )


def _harmed_entries(moment: Moment, violation: Violation) -> Iterable[Entry]:
    witness, actor = witness_and_actor(moment, violation)
    if violation.property == properties.LINEARIZABILITY:
        return filter(None, [confirmed_entry(moment.branch, violation.event)])
    if violation.property == properties.EXACTLY_ONCE_EXECUTION:
        return filter(None, [entry_at(actor, violation.index)])
    if violation.property not in _ABOUT_LOSSES or not (witness and actor):
        return ()
    if violation.property == properties.LEADER_COMPLETENESS:
        return _lost_entries(*holder_and_loser(violation, witness, actor), violation.index)
    return _lost_entries(witness, actor, violation.index)


def _lost_entries(holder: Server, loser: Server, index: int) -> list[Entry]:
    if (entry := entry_at(holder, index)) is None:
        return []
    last = min(holder.commit_index, index + _NEARBY)
    nearby = holder.log.slice_with_compacted(index - _NEARBY, last)
    kept = {own.command for own in loser.log.slice(index - _NEARBY, last + _NEARBY)}
    return [
        other for other in (entry, *nearby) if lacks(loser, other) and other.command not in kept
    ]
