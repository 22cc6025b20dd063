"""Finds the entries that the rule of a decision compares."""

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.staging import StagedEntry
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest, RequestVoteRequest


def compared_entries(decision: d.OpenDecision) -> frozenset[StagedEntry]:
    """Return the compared entries of the sender and the receiver. If the logs do not decide, there are none."""
    log, entries = decision.server.log, set[StagedEntry]()
    for index, term in _sent_entries(decision):
        own = log.last_index if decision.name == d.VOTE else min(index, log.last_index)
        if index:
            entries.add(StagedEntry(decision.flight.source, index, term))
        if own_term := log.term_at(own):
            entries.add(StagedEntry(decision.server.id, own, own_term))
    return frozenset(entries)


def _sent_entries(decision: d.OpenDecision) -> list[tuple[int, int]]:
    """Return the index and the term of each compared entry that the message contains or names."""
    match decision.flight.message, decision.case:
        case RequestVoteRequest() as vote, d.LOG_OUTDATED | d.LOG_UP_TO_DATE:
            return [(vote.last_log_index, vote.last_log_term)]
        case AppendEntriesRequest() as request, d.ENTRY_MISSING | d.ENTRY_DIFFERS | d.LOGS_MATCH:
            return [(request.prev_log_index, request.prev_log_term)]
        case AppendEntriesRequest(entries=entries), d.CONFLICT:
            return [(entry.index, entry.term) for entry in entries if entry.index == decision.right]
        case AppendEntriesRequest(entries=entries), d.NO_CONFLICT:
            last = decision.server.log.last_index
            return [(entry.index, entry.term) for entry in entries if entry.index <= last]
        case InstallSnapshotRequest() as snapshot, d.SNAPSHOT_MATCHES | d.SNAPSHOT_CONFLICTS:
            return [(snapshot.last_included_index, snapshot.last_included_term)]
    return []
