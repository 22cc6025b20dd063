"""The list of the situations for snapshots. Each begins when all servers have a snapshot of their whole log.

To test that a new situation finds a mistake, add this mistake to the Go program in
``tests/extras/check/go_raft/``. Put the wrong code inside ``if on("name")``, so that it is active only with
the environment variable ``RAFT_SWITCH=name``.
"""

from collections.abc import Callable
from functools import partial

import attrs

from raftviz.extras.check.case import CheckCase
from raftviz.extras.check.cluster.apply_watcher import ServerMistakeError
from raftviz.extras.check.cluster.lab_cluster import LabCluster, run_script
from raftviz.extras.check.dialect.dialect import Dialect
from raftviz.extras.check.go_lab.service import SnapshotApplied
from raftviz.extras.check.program import Ability, Program
from raftviz.extras.check.report import LabPart, Severity
from raftviz.extras.check.situations.outcome import NotReachedError, Result, SituationOutcome
from raftviz.extras.check.situations.situation_network import Pace
from raftviz.extras.check.situations.steps import RaftPart
from raftviz.extras.check.snapshots import installation, trimmed_log
from raftviz.extras.check.snapshots.situation_steps import SnapshotTrial

_Script = Callable[[SnapshotTrial], None]

_SITUATIONS: tuple[tuple[_Script, str, str], ...] = (
    (
        trimmed_log.trim_log,
        "compact",
        "The service calls Snapshot, and the log continues past the snapshot",
    ),
    (trimmed_log.save_snapshot, "persist-first", "Calling Snapshot saves the snapshot"),
    (trimmed_log.snapshot_from_reader, "apply", "The applyCh reader calls Snapshot"),
    (
        trimmed_log.elect_with_snapshots,
        "up-to-date",
        "An election starts while the last log entry is in the snapshot",
    ),
    (installation.catch_up, "install", "A follower needs entries from the leader's snapshot"),
    (trimmed_log.restart_with_snapshot, "restart", "A server restarts with a snapshot"),
    (trimmed_log.send_restored_snapshot, "restart", "A leader sends its snapshot after a restart"),
    (
        installation.restart_after_install,
        "persist-first",
        "A server restarts right after InstallSnapshot",
    ),
    (
        installation.last_included_term,
        "snapshot",
        "A snapshot's last entry is from an earlier term",
    ),
    (installation.newer_snapshot, "install", "The leader takes a snapshot during InstallSnapshot"),
    (
        installation.older_snapshot,
        "snapshot-known",
        "InstallSnapshot arrives with an older snapshot",
    ),
    (
        installation.repeated_snapshot,
        "snapshot-known",
        "A duplicate InstallSnapshot request arrives",
    ),
    (
        installation.applied_snapshot,
        "snapshot-known",
        "InstallSnapshot covers entries that were already applied",
    ),
    (installation.keep_later_entries, "install", "The follower has entries after the snapshot"),
    (
        installation.delete_conflicting_entries,
        "install",
        "The follower's log conflicts with the snapshot",
    ),
    (
        installation.commit_after_conflict,
        "install",
        "The leader commits past a snapshot that conflicts with a follower's log",
    ),
    (
        trimmed_log.entries_below_snapshot,
        "entries-match",
        "AppendEntries starts inside the snapshot",
    ),
    (trimmed_log.back_off_to_snapshot, "back-off", "Logs conflict right after the snapshot"),
    (
        trimmed_log.conflict_inside_snapshot,
        "back-off",
        "Logs conflict inside the leader's snapshot",
    ),
    (
        trimmed_log.short_log_after_snapshot,
        "back-off",
        "A follower has a shorter log than the leader but a newer snapshot",
    ),
    (
        trimmed_log.late_responses,
        "next-index",
        "Late responses arrive for entries that are now in the snapshot",
    ),
    (
        installation.snapshot_confirms_no_entries,
        "count-copies",
        "A follower installs a snapshot but is missing the leader's last entry",
    ),
    (installation.term_from_snapshot, "step-down", "InstallSnapshot arrives with a higher term"),
    (
        installation.snapshot_of_old_leader,
        "refuse-old-leader",
        "InstallSnapshot arrives with a stale term",
    ),
    (
        installation.term_in_snapshot_response,
        "step-down",
        "The response to InstallSnapshot has a higher term",
    ),
    (installation.timer_after_snapshot, "hear-leader", "InstallSnapshot resets the election timer"),
    (
        installation.order_on_apply_channel,
        "apply",
        "A snapshot arrives while entries are waiting to be sent on applyCh",
    ),
    (
        installation.two_waiting_snapshots,
        "apply",
        "Two snapshots are waiting to be sent on applyCh",
    ),
    (
        installation.snapshot_with_old_index,
        "compact",
        "The service calls Snapshot with an index that an installed snapshot already covers",
    ),
)

_REMARKS = {
    "save-snapshot": "The old data is still complete, but the service won't see the state shrink until the next save.",
    "restart-after-install": "The old data is still complete, so the leader can send its snapshot again.",
    "delete-conflicting-entries": "The leader's next entries will overwrite the conflicting ones. There's "
    "only harm if a heartbeat commits the conflicting entries first.",
    "snapshot-of-old-leader": "Even an old leader's snapshot contains only committed entries.",
    "term-from-snapshot": "The server ignored the request, and it will learn the term from the next heartbeat.",
    "timer-after-snapshot": "Your leader also sends this follower heartbeats, and those reset the timer.",
    "term-in-snapshot-response": "The leader will still learn the term from this server's next request.",
}
"""Why the mistakes that a situation reports as notes are usually harmless."""

_RELIES_ON = {
    "keep-later-entries": ("late-request", "late-heartbeat"),
    "entries-below-snapshot": ("late-request", "late-heartbeat"),
    "elect-with-snapshots": ("vote-for-shorter-log", "win-with-minority"),
    "term-from-snapshot": ("get-state",),
    "order-on-apply-channel": ("slow-reader",),
    "two-waiting-snapshots": ("slow-reader",),
    "snapshot-confirms-no-entries": ("commit-alone", "response-confirms-only-its-request"),
    "timer-after-snapshot": ("timer-after-heartbeat",),
    "snapshot-with-old-index": ("snapshot-from-reader", "slow-reader"),
}


def snapshot_cases(program: Program) -> list[CheckCase]:
    """Return no cases unless raftviz plays the program's service."""
    if Ability.SERVICE not in program.abilities:
        return []
    needs = frozenset({*RaftPart, Ability.EXACT_TIME})
    cases = []
    for script, rule, title in _SITUATIONS:
        id_, run = script.__name__.replace("_", "-"), partial(run_trial, script)
        case = CheckCase(
            id_, title, rule, Severity.LIVENESS, LabPart.SNAPSHOTS, run, needs, waits=5
        )
        cases.append(
            attrs.evolve(case, relies_on=_RELIES_ON.get(id_, ()), remark=_REMARKS.get(id_, ""))
        )
    return cases


def run_trial(script: _Script, program: Program, dialect: Dialect, pace: Pace) -> SituationOutcome:
    """Run a script after the opening. Raises CheckCancelledError."""
    trials: list[SnapshotTrial] = []

    def play(cluster: LabCluster) -> None:
        trial = SnapshotTrial(cluster, pace)
        trials.append(trial)
        try:
            trial.open()
            script(trial)
        except ServerMistakeError as mistake:
            if not trial.context:
                raise NotReachedError(
                    "made a mistake while its service was slow, before any snapshot arrived"
                ) from mistake
            mistake.rule = mistake.rule or trial.rule
            last = cluster.seen[-1]
            if (
                isinstance(last, SnapshotApplied)
                and 0 < len(last.values) == last.index < cluster.applied.last[last.server]
            ):
                mistake.rule = "snapshot-known"  # This mistake shows in many situations.
                trial.step(
                    "After an InstallSnapshot that covered entries the follower had already applied"
                )
            mistake.sentence = f"{trial.context}, {mistake.sentence}"
            raise

    outcome = run_script(play, program, dialect, pace)
    if outcome.result is Result.FAILED:
        return attrs.evolve(outcome, severity=outcome.severity or trials[0].severity)
    return attrs.evolve(outcome, has_begun=any(trial.context for trial in trials))
