"""The table of all property checks, with the kinds of changes after which each check runs."""

from collections.abc import Callable
from typing import NamedTuple

from raftviz.checks import clients as client
from raftviz.checks import durability as disk
from raftviz.checks import extensions as extension
from raftviz.checks import log_safety as state
from raftviz.checks import monotonicity as step
from raftviz.checks import properties
from raftviz.checks import replication_timing as replication
from raftviz.checks import state_machines as machines
from raftviz.checks.branch_facts import BranchFacts
from raftviz.checks.check_context import STATE_FIELDS, Breach, ChangeKind, Check
from raftviz.checks.client_operations import linearizability
from raftviz.checks.properties import Property
from raftviz.sim.history import Record


class CheckRow(NamedTuple):
    """A check of a property.

    ``needs`` contains the fields that the check reads from the changed server. If a recording does not
    contain one of them, the check is skipped. If a check also needs other data, such as fields of other
    servers, the check itself tests whether the data is known.
    """

    property: Property
    check: Check
    on: tuple[ChangeKind, ...]
    needs: frozenset[str]


_BY_NAME = {one.name: one for one in properties.PROPERTIES}


def _row(check: Check, *on: ChangeKind, needs: str = "", of: Property | None = None) -> CheckRow:
    """Return the row for a check. Without ``of``, it checks the property that has its name."""
    return CheckRow(of or _BY_NAME[check.__name__], check, on, frozenset(needs.split()))


CHECK_TABLE = (
    _row(state.election_safety, ChangeKind.ELECTED, needs="current_term"),
    _row(step.leader_append_only, ChangeKind.LOST, needs="current_term log"),
    _row(state.log_matching, ChangeKind.LOG, needs="log"),
    _row(
        state.leader_completeness,
        ChangeKind.ELECTED,
        ChangeKind.FIRST_COMMIT,
        needs="current_term log",
    ),
    _row(state.state_machine_safety, ChangeKind.APPLIED, needs="last_applied log"),
    _row(disk.commit_quorum, ChangeKind.COMMITTED, needs="current_term log"),
    _row(disk.durable_commits, ChangeKind.LOST, needs="durable"),
    _row(step.monotonic_commit_index, ChangeKind.UNCOMMITTED, needs="commit_index"),
    _row(state.ordering, ChangeKind.MARKS),
    _row(disk.correct_match_index, ChangeKind.PROGRESS, needs="current_term log"),
    _row(disk.progress_kept, ChangeKind.LOST, needs="durable", of=properties.CORRECT_MATCH_INDEX),
    _row(machines.correct_snapshots, ChangeKind.SNAPSHOT, needs=" ".join(STATE_FIELDS)),
    _row(step.monotonic_term, ChangeKind.VOTE, needs="current_term"),
    _row(step.vote_once, ChangeKind.VOTE, needs="current_term voted_for"),
    _row(step.disclosed_votes, ChangeKind.SENT, of=properties.VOTE_ONCE),
    _row(step.committed_entries_kept, ChangeKind.LOST, needs="log"),
    _row(disk.write_before_sending, ChangeKind.SENT, needs="durable"),
    _row(machines.applied_in_order, ChangeKind.MISAPPLIED, needs="last_applied"),
    _row(machines.exactly_once_execution, ChangeKind.MISAPPLIED, needs=" ".join(STATE_FIELDS)),
    _row(client.correct_responses, ChangeKind.SENT),
    _row(
        client.stays_acknowledged,
        ChangeKind.MISAPPLIED,
        needs="last_applied log",
        of=properties.CORRECT_RESPONSES,
    ),
    _row(step.no_panic, ChangeKind.STOPPED),
    _row(replication.timely_replication, ChangeKind.HEARTBEAT),
    _row(replication.bounded_messages, ChangeKind.PROGRESS, needs="timer"),
    _row(
        extension.one_change_at_a_time,
        ChangeKind.MEMBERS,
        needs="current_term log commit_index role",
    ),
    _row(extension.overlapping_majorities, ChangeKind.MEMBERS, needs="log role"),
    _row(extension.pre_vote_before_election, ChangeKind.VOTE, needs="current_term role"),
    _row(extension.leader_keeps_a_majority, ChangeKind.HEARTBEAT, needs="current_term role"),
    _row(extension.successor_has_all_entries, ChangeKind.TASKS, needs="log role"),
    _row(extension.current_reads, ChangeKind.SENT, needs="last_applied"),
)
"""All checks, one per row. After an event, the checks run in the order of the rows.

``liveness.check_liveness`` is not in this table, because it does not check a single event.
"""

ClientCheck = Callable[[BranchFacts, int, Record], Breach | None]
"""The type of the functions in ``CLIENT_CHECKS``. They receive the known facts, the number of an
event and its record.
"""

CLIENT_CHECKS: tuple[tuple[Property, ClientCheck], ...] = (
    (properties.CORRECT_RESPONSES, client.check_client_response),
    (properties.LINEARIZABILITY, linearizability),
)
"""The checks that run when a client sends a request or receives a response."""

CHECKS: dict[ChangeKind, tuple[CheckRow, ...]] = {
    on: tuple(row for row in CHECK_TABLE if on in row.on) for on in ChangeKind
}
"""The checks to run after each kind of change."""
