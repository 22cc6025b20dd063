"""What a server has done to violate a property, in the few words that fit beside it."""

from raftviz.core.properties import properties
from raftviz.core.properties.properties import Violation
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment

NOTES = {
    properties.ELECTION_SAFETY: "second leader",
    properties.LEADER_APPEND_ONLY: "deleted {entry} as the leader",
    properties.LOG_MATCHING: "logs differ up to {entry}",
    properties.LEADER_COMPLETENESS: "a leader lacks {entry}",
    properties.STATE_MACHINE_SAFETY: "executed a different entry",
    properties.COMMIT_QUORUM: "committed {entry} too early",
    properties.DURABLE_COMMITS: "lost {entry}",
    properties.ORDERING: "log and state disagree at {entry}",
    properties.CORRECT_MATCH_INDEX: "copies of {entry} are miscounted",
    properties.CORRECT_SNAPSHOTS: "stored a wrong snapshot",
    properties.MONOTONIC_TERM: "went back to an older term",
    properties.MONOTONIC_COMMIT_INDEX: "took back a commit",
    properties.VOTE_ONCE: "did not keep its vote",
    properties.COMMITTED_ENTRIES_KEPT: "lost {entry}",
    properties.WRITE_BEFORE_SENDING: "sent before writing to disk",
    properties.APPLIED_IN_ORDER: "executed out of order",
    properties.CORRECT_RESPONSES: "confirmed too early",
    properties.EXACTLY_ONCE_EXECUTION: "executed a command twice",
    properties.LINEARIZABILITY: "sent a wrong result",
    properties.NO_PANIC: "stopped on an error",
    properties.TIMELY_REPLICATION: "leaves a follower behind",
    properties.BOUNDED_MESSAGES: "sent a request twice",
    properties.ONE_CHANGE_AT_A_TIME: "changed members too early",
    properties.OVERLAPPING_MAJORITIES: "allowed two majorities",
    properties.PRE_VOTE_BEFORE_ELECTION: "had too few pre-votes",
    properties.LEADER_KEEPS_A_MAJORITY: "led without a majority",
    properties.SUCCESSOR_HAS_ALL_ENTRIES: "handed over too early",
    properties.CURRENT_READS: "answered a read too early",
    properties.LIVENESS: "makes no progress",
}


def violation_note(moment: Moment, violation: Violation) -> tuple[list[int], str]:
    """Return the servers that have violated a property, and what they have done."""
    record, raft_property = moment.branch[violation.event], violation.property
    words = NOTES[raft_property].format(
        entry=f"#{violation.index}" if violation.index else "an entry"
    )
    if raft_property is properties.MONOTONIC_TERM and not moment.secrecy.shows_terms:
        words = "forgot an election"
    if raft_property is properties.LIVENESS:
        return sorted(violation.servers), words
    if record.part < 0 and isinstance(record.event, Delivered):
        return [record.event.flight.source], NOTES[properties.LINEARIZABILITY]
    return [record.part] if record.part in violation.servers else sorted(violation.servers), words
