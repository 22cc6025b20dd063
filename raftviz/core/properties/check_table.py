"""The table of all property checks, with the kinds of changes after which each check runs."""

from collections.abc import Callable
from functools import cache

import attrs

from raftviz.core.properties import clients as client
from raftviz.core.properties import durability as disk
from raftviz.core.properties import event_changes as changes
from raftviz.core.properties import extensions as extension
from raftviz.core.properties import log_safety as state
from raftviz.core.properties import monotonicity as step
from raftviz.core.properties import properties
from raftviz.core.properties import replication_timing as replication
from raftviz.core.properties import state_machines as machines
from raftviz.core.properties.branch_facts import BranchFacts
from raftviz.core.properties.check_context import STATE_FIELDS, Check, CheckFailure
from raftviz.core.properties.client_operations import linearizability
from raftviz.core.properties.leader_completeness import (
    earlier_leaders_complete,
    leader_completeness,
)
from raftviz.core.properties.properties import Property
from raftviz.core.sim.history import Record


@attrs.frozen
class CheckRow:
    """A check of a property.

    ``on`` contains the kinds of changes after which the check runs.

    ``needs`` contains the fields that the check reads from the changed server. If a recording does not
    contain one of them, the check is skipped. If a check also needs other data, such as fields of other
    servers, the check itself tests whether the data is known.
    """

    property: Property
    check: Check
    on: int
    needs: frozenset[str]


def _row(check: Check, on: int, needs: str = "", of: Property | None = None) -> CheckRow:
    """Return the row for a check. Without ``of``, it checks the property that has its name."""
    return CheckRow(of or properties.BY_NAME[check.__name__], check, on, frozenset(needs.split()))


CHECK_TABLE = (
    _row(state.election_safety, changes.ELECTED, needs="current_term"),
    _row(step.leader_append_only, changes.LOST, needs="current_term log"),
    _row(state.log_matching, changes.LOG, needs="log"),
    _row(leader_completeness, changes.ELECTED, needs="current_term log"),
    _row(
        earlier_leaders_complete,
        changes.COMMIT_TERM,
        needs="current_term log",
        of=properties.LEADER_COMPLETENESS,
    ),
    _row(state.state_machine_safety, changes.APPLIED, needs="last_applied log"),
    _row(disk.commit_quorum, changes.COMMITTED, needs="current_term log"),
    _row(disk.durable_commits, changes.LOST, needs="durable"),
    _row(step.monotonic_commit_index, changes.UNCOMMITTED, needs="commit_index"),
    _row(state.ordering, changes.MARKS),
    _row(disk.correct_match_index, changes.PROGRESS, needs="current_term log"),
    _row(disk.progress_kept, changes.LOST, needs="durable", of=properties.CORRECT_MATCH_INDEX),
    _row(machines.correct_snapshots, changes.SNAPSHOT, needs=" ".join(STATE_FIELDS)),
    _row(step.monotonic_term, changes.VOTE, needs="current_term"),
    _row(step.vote_once, changes.VOTE, needs="current_term voted_for"),
    _row(step.disclosed_votes, changes.SENT, of=properties.VOTE_ONCE),
    _row(step.committed_entries_kept, changes.LOST, needs="log"),
    _row(disk.write_before_sending, changes.SENT, needs="durable"),
    _row(machines.applied_in_order, changes.APPLIED, needs="last_applied"),
    _row(machines.exactly_once_execution, changes.APPLIED, needs=" ".join(STATE_FIELDS)),
    _row(client.correct_responses, changes.ANSWERED),
    _row(
        client.stays_acknowledged,
        changes.APPLIED,
        needs="last_applied log",
        of=properties.CORRECT_RESPONSES,
    ),
    _row(step.no_panic, changes.STOPPED),
    _row(replication.timely_replication, changes.HEARTBEAT),
    _row(replication.bounded_messages, changes.PROGRESS, needs="timer"),
    _row(
        extension.one_change_at_a_time,
        changes.MEMBERS,
        needs="current_term log commit_index role",
    ),
    _row(extension.overlapping_majorities, changes.MEMBERS, needs="log role"),
    _row(extension.pre_vote_before_election, changes.VOTE, needs="current_term role"),
    _row(extension.leader_keeps_a_majority, changes.HEARTBEAT, needs="current_term role"),
    _row(extension.successor_has_all_entries, changes.TASKS, needs="log role"),
    _row(extension.current_reads, changes.ANSWERED, needs="last_applied"),
)
"""All checks, one per row. The checks for the same kind of change run in the order of the rows.

``check_liveness`` and ``check_client_progress`` are not in this table, because they do not check a
single event.
"""

ClientCheck = Callable[[BranchFacts, int, Record], CheckFailure | None]
"""The type of the functions in ``CLIENT_CHECKS``. They receive the known facts, the number of an
event and its record.
"""

CLIENT_CHECKS: tuple[tuple[Property, ClientCheck], ...] = (
    (properties.CORRECT_RESPONSES, client.check_client_response),
    (properties.LINEARIZABILITY, linearizability),
)
"""The checks that run when a client sends a request or receives a response."""


@cache
def checks_for(changed: int, unknown: frozenset[str]) -> tuple[tuple[Property, Check], ...]:
    """Return the checks for an event with these kinds of changes, except those that need ``unknown`` fields."""
    possible = [row for row in CHECK_TABLE if not row.needs & unknown]
    kinds = (1 << bit for bit in range(changed.bit_length()))
    rows = (row for kind in kinds for row in possible if row.on & changed & kind)
    return tuple((row.property, row.check) for row in rows)
