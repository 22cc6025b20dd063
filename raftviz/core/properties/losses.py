"""Find the entries and tickets that violations have cost, for the stage and for conditions."""

from collections import Counter
from collections.abc import Iterable

from raftviz.core.properties import properties
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.sim.clients.confirmations import (
    confirmations_at,
    confirmed_entry,
    is_entry_lost,
    is_ticket,
)
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.log import Entry
from raftviz.raft.server import Server

_NEARBY = 20
"""A confirmed command is searched among this number of entries on each side of a violation's index."""

_ABOUT_LOSSES = (
    properties.STATE_MACHINE_SAFETY,
    properties.LEADER_COMPLETENESS,
    properties.COMMITTED_ENTRIES_KEPT,
    properties.DURABLE_COMMITS,
)


def is_ticket_lost(moment: Moment, violations: Iterable[Violation]) -> bool:
    """Return whether a ticket is torn: its entry is lost, has a confirmed rival, or is harmed by a violation."""
    results = dict(confirmations_at(moment))
    at_index = Counter(entry.index for entry in results)
    harmed = {
        entry.command
        for violation in harmful(violations)
        for entry in _harmed_entries(moment, violation)
    }
    return any(
        entry.command in harmed or at_index[entry.index] > 1 or is_entry_lost(moment, entry)
        for entry, result in results.items()
        if is_ticket(entry.text, result)
    )


def _harmed_entries(moment: Moment, violation: Violation) -> Iterable[Entry]:
    """Return the entries that a violation loses, repeats, or confirms with a wrong result."""
    witness, actor = witness_and_actor(moment, violation)
    if violation.property == properties.LINEARIZABILITY:
        return filter(None, [confirmed_entry(moment.branch, violation.event)])
    if violation.property == properties.EXACTLY_ONCE_EXECUTION:
        return filter(None, [entry_at(actor, violation.index)])
    if violation.property in _ABOUT_LOSSES and witness and actor:
        return lost_entries(*holder_and_loser(violation, witness, actor), violation.index)
    return ()


def witness_and_actor(moment: Moment, violation: Violation) -> tuple[Server | None, Server | None]:
    """Return the server after the contradicted event, and the server after the violating event."""
    branch = moment.branch

    def server_after(number: int) -> Server | None:
        host = branch[number].after if 0 <= number < len(branch) else None
        return host.server if isinstance(host, Host) else None

    witness = server_after(violation.earlier)
    if violation.earlier < 0 and (others := violation.servers - {branch[violation.event].part}):
        witness = moment.history.host_at(branch, min(others), 0).server
    return witness, server_after(violation.event)


def holder_and_loser(violation: Violation, witness: Server, actor: Server) -> tuple[Server, Server]:
    """Return the server with a committed entry, and the one without. A commit can follow the election."""
    is_about_leader = violation.property == properties.LEADER_COMPLETENESS
    if is_about_leader and actor.current_term < witness.current_term:
        return actor, witness
    return witness, actor


def lost_entries(holder: Server, loser: Server, index: int) -> list[Entry]:
    """Return the committed entries at and around an index whose commands ``loser`` lacks."""
    if (entry := entry_at(holder, index)) is None:
        return []
    last = min(holder.commit_index, index + _NEARBY)
    nearby = holder.log.slice_with_compacted(index - _NEARBY, last)
    kept = {own.command for own in loser.log.slice(index - _NEARBY, last + _NEARBY)}
    return [
        other for other in (entry, *nearby) if lacks(loser, other) and other.command not in kept
    ]


def entry_at(server: Server | None, index: int) -> Entry | None:
    """Return a server's entry at an index, even if it is compacted, or None."""
    entries = server.log.slice_with_compacted(index, index) if server else ()
    return entries[0] if entries else None


def lacks(server: Server, entry: Entry) -> bool:
    """Return whether a server has an entry neither in its log nor in its snapshot."""
    own = entry_at(server, entry.index)
    return own != entry if own else entry.index > server.log.snapshot_index
