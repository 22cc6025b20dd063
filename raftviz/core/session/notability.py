"""Decide how notable an event is.

Playback is slower at notable events. Which events are told in words, ``milestones`` decides.
"""

from enum import IntEnum

from raftviz.core.changes.change import INTERRUPTIONS, NEW_ROLES, ChangeKind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Record
from raftviz.raft.extensions.reasons import ASK_PRE_VOTES, START_AFTER_PRE_VOTES, TAKE_OVER
from raftviz.raft.reasons import LEADER_COMMITS, SEND_HEARTBEAT, START_ELECTION, WIN_ELECTION


class Notability(IntEnum):
    """How notable an event is. Playback is slower at events with the level ``CHANGE`` or a higher level."""

    ROUTINE = 0
    HEARTBEAT = 1
    """A leader sends heartbeats."""
    CHANGE = 2
    """A server changes its role, its term or its commit index, or deletes entries."""
    COMMIT = 3
    """A leader commits entries."""
    ELECTION = 4
    """An election starts, or a server wins an election."""
    ACTION = 5
    """A user or a scenario performs an action, or a server crashes, restarts, pauses or resumes."""
    VIOLATION = 6
    """A property is violated."""


_LEVELS = {
    SEND_HEARTBEAT.id: Notability.HEARTBEAT,
    LEADER_COMMITS.id: Notability.COMMIT,
    START_ELECTION.id: Notability.ELECTION,
    WIN_ELECTION.id: Notability.ELECTION,
    TAKE_OVER.id: Notability.ELECTION,
    START_AFTER_PRE_VOTES.id: Notability.ELECTION,
    # A server without a connection asks for pre-votes again and again. So do not treat this event
    # as important.
    ASK_PRE_VOTES.id: Notability.ROUTINE,
}

_OF_ROLE_OR_COMMIT = {
    *NEW_ROLES,
    ChangeKind.COMMIT,
    ChangeKind.KNOWN_COMMIT,
    ChangeKind.COMMIT_INDEX,
}


def notability(record: Record) -> Notability:
    """Return how notable an event is. Violations of properties are not checked here."""
    if isinstance(record.event, ActionPerformed):
        return Notability.ACTION
    kinds = kinds_of(record)
    if kinds & INTERRUPTIONS:
        return Notability.ACTION
    level = Notability.CHANGE if kinds & _OF_ROLE_OR_COMMIT else Notability.ROUTINE
    for because in record.because:
        reason = because.reason
        if reason.notable or reason.id in _LEVELS:
            level = max(level, _LEVELS.get(reason.id, Notability.CHANGE))
    return level


def is_notable(record: Record) -> bool:
    """Return whether an event is notable: an action, a change of role or term, or a commit."""
    return notability(record) >= Notability.CHANGE
