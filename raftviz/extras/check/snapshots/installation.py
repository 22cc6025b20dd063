"""The situations in which a follower receives InstallSnapshot."""

from raftviz.extras.check.cluster.cluster_transcript import is_install
from raftviz.extras.check.cluster.lab_cluster import WAIT_LIMIT_S, MessageTreatment
from raftviz.extras.check.dialect.json_values import commands_in, leaves
from raftviz.extras.check.go_lab.service import Service, Started
from raftviz.extras.check.program import Envelope, value_of
from raftviz.extras.check.report import Severity
from raftviz.extras.check.situations.outcome import NotReachedError
from raftviz.extras.check.snapshots.situation_steps import SnapshotTrial
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse, RequestVoteRequest

_NOT_SENT = "didn't send InstallSnapshot at the point where this situation needs it"
_INSTALLED = "After a follower received InstallSnapshot"


def _contains(envelope: Envelope, value: int) -> bool:
    return value in map(value_of, commands_in(envelope.body))


def last_included_term(trial: SnapshotTrial) -> None:
    """The snapshot's last entry has another term than its neighbors and than the leader."""
    trial.depose()
    index = trial.write()
    trial.elect_again()
    trial.write()
    trial.snapshot(index)
    request, term = trial.intercept(), trial.positions.term_at(index)
    trial.step(_INSTALLED)
    terms = [
        field_value for path, field_value in leaves(request.body).items() if "term" in path.lower()
    ]
    if terms and term and term not in terms:
        trial.step(f"After S{trial.leader} sent InstallSnapshot without the term of entry {index}")
    trial.install(request)
    trial.campaign_of(trial.follower)
    trial.connect()
    trial.write()


def catch_up(trial: SnapshotTrial) -> None:
    """The follower lacks only the snapshot's last entry, and then more."""
    for count, kept in ((1, 0), (3, 2), (6, 2)):
        trial.leave_behind(count, kept)
        trial.step("When a follower needed entries from the leader's snapshot")
        trial.connect()
        trial.write(2)
    trial.step("After a follower installed a snapshot and then took one of its own", "compact")
    trial.snapshot(trial.write(2) - 1)
    trial.write()


def newer_snapshot(trial: SnapshotTrial) -> None:
    """The leader takes another snapshot before the response to InstallSnapshot arrives."""
    trial.leave_behind()
    request = trial.intercept()
    trial.snapshot(trial.write(3))
    trial.step("After the leader took a newer snapshot during InstallSnapshot")
    trial.connect()
    trial.install(request)
    trial.write()


def _late_snapshot(trial: SnapshotTrial, *, is_older: bool) -> None:
    trial.leave_behind()
    request = trial.intercept()
    trial.cluster.drop(request)
    if is_older:
        trial.snapshot(trial.write(3))
    trial.step(_INSTALLED, "install")
    trial.connect()
    trial.write(2)
    trial.step(
        f"After {'an older' if is_older else 'a duplicate'} InstallSnapshot request arrived late"
    )
    trial.install(request)
    trial.check_saved()
    trial.campaign_of(request.receiver)
    trial.connect()
    trial.write()


def older_snapshot(trial: SnapshotTrial) -> None:
    """The follower has a newer snapshot than the one that arrives."""
    _late_snapshot(trial, is_older=True)


def repeated_snapshot(trial: SnapshotTrial) -> None:
    """The follower has installed the snapshot that arrives, and has applied more entries."""
    _late_snapshot(trial, is_older=False)


def applied_snapshot(trial: SnapshotTrial) -> None:
    """The follower's responses are lost, so it gets a snapshot of entries that it has applied."""
    trial.mute(trial.follower)
    index = trial.write(5)
    trial.await_applied(trial.follower, index)
    trial.hold_back(trial.follower)
    trial.snapshot(index - 2, trial.leader)
    _install_unasked(
        trial, "After an InstallSnapshot that covered entries the follower had already applied"
    )
    trial.connect()
    trial.write()


def _install_unasked(trial: SnapshotTrial, context: str) -> None:
    """A leader that asks the follower first learns that it needs no snapshot."""
    trial.fate = lambda _: None
    request = trial.next_sent(
        lambda envelope: is_install(envelope) and envelope.receiver == trial.follower, 1
    )
    if request is None:
        raise NotReachedError(_NOT_SENT)
    trial.step(context)
    trial.install(request)


def keep_later_entries(trial: SnapshotTrial) -> None:
    """The follower has confirmed entries after the snapshot, but does not know that any is committed."""
    follower = trial.follower
    trial.hold_back(trial.third)
    trial.mute(follower)
    started = trial.start(5)
    sent = trial.next_sent(
        lambda envelope: envelope.receiver == follower and _contains(envelope, started.value), 1
    )
    response = sent and trial.next_sent(lambda envelope: envelope.reply_to == sent.id, 1)
    message = response and trial.read(response)
    if not (isinstance(message, AppendEntriesResponse) and message.success):
        raise NotReachedError("didn't send enough entries at once for this situation")
    trial.connect(trial.third)
    trial.hold_back(follower)
    trial.await_applied(trial.leader, started.index)
    trial.snapshot(started.index - 2, trial.leader)
    _install_unasked(trial, f"After an InstallSnapshot up to index {started.index - 2}")
    vote = trial.campaign_of(follower)
    if vote and trial.has_positions and vote.last_log_index < started.index:
        text = (
            "deleted the entries after the snapshot, even though it had acknowledged them up to index "
            f"{started.index}"
        )
        trial.fail(follower, text, severity=Severity.SAFETY)
    trial.connect()
    trial.write()


def _conflicting_snapshot(trial: SnapshotTrial) -> tuple[Started, int]:
    """A former leader has uncommitted entries past the snapshot. Return the last one and the snapshot's index."""
    stale = trial.depose_with_entries(8)
    index = trial.write(3)
    trial.snapshot(index)
    return stale, index


def delete_conflicting_entries(trial: SnapshotTrial) -> None:
    """The follower's vote request shows whether it has kept its entries."""
    stale, index = _conflicting_snapshot(trial)
    follower, request = trial.follower, trial.intercept()
    trial.step(f"After an InstallSnapshot up to index {index}")
    trial.install(request)
    vote = None if trial.cluster.dialect.is_guess else trial.campaign_of(follower)
    has_installed = stale.is_leader and trial.installed(follower)
    trial.connect()
    trial.write()
    if vote and has_installed and vote.last_log_index > index and vote.last_log_term == stale.term:
        text = f"kept entries from term {stale.term}, even though they conflict with the snapshot"
        trial.fail(follower, text, severity=Severity.NOTE)


def commit_after_conflict(trial: SnapshotTrial) -> None:
    """The leader has committed other entries at the indexes of the follower's entries."""
    _, index = _conflicting_snapshot(trial)
    request = trial.intercept()
    trial.write(3)
    trial.step(
        f"After an InstallSnapshot up to index {index} that conflicted with the follower's log"
    )
    trial.connect()
    trial.install(request)
    trial.write()


def snapshot_confirms_no_entries(trial: SnapshotTrial) -> None:
    """Only the leader has an entry. A late response of the third server makes it count the copies."""
    trial.leave_behind()
    cluster, leader, third = trial.cluster, trial.leader, trial.third
    trial.fate = lambda envelope: (
        MessageTreatment.HOLD if envelope.sender == third and envelope.reply_to else None
    )
    cluster.run(trial.pace.shortest_timeout_s, lambda: cluster.held)
    trial.fate = lambda _: None
    trial.hold_back(third)
    started = trial.start(1)
    trial.step("After the response to InstallSnapshot")
    trial.connect(trial.follower)
    trial.fate = lambda envelope: (
        MessageTreatment.DROP if _contains(envelope, started.value) else None
    )
    cluster.run(trial.pace.shortest_timeout_s, lambda: trial.installed(trial.follower))
    trial.pause()
    for response in cluster.held:
        cluster.deliver(response)
    if cluster.run(trial.pace.shortest_timeout_s, lambda: trial.applied.has(leader, started.value)):
        text = (
            f"committed entry {started.index}, which isn't in the snapshot or on any other server"
        )
        trial.fail(leader, text, severity=Severity.SAFETY)


def term_from_snapshot(trial: SnapshotTrial) -> None:
    """InstallSnapshot is the first message of a later term that a former leader receives."""
    trial.depose()
    trial.snapshot(trial.write(3))
    request, term = trial.intercept(), trial.cluster.state(trial.leader).term
    if trial.cluster.state(trial.follower).term >= term:
        raise NotReachedError(_NOT_SENT)
    trial.step(f"After an InstallSnapshot from term {term}")
    trial.install(request)
    state = trial.cluster.state(trial.follower)
    if state.is_leader or state.term < term:
        role = "the leader in" if state.is_leader else "in"
        severity = Severity.SAFETY if trial.installed(trial.follower) else Severity.NOTE
        trial.fail(trial.follower, f"was still {role} term {state.term}", severity=severity)


def _stale_request(trial: SnapshotTrial) -> tuple[Envelope, int]:
    """Return a fresh request to a follower whose term is higher, and this term."""
    trial.leave_behind()
    follower = trial.follower
    trial.cluster.drop(trial.intercept())
    trial.campaign_of(follower)
    trial.fate = lambda envelope: MessageTreatment.HOLD if is_install(envelope) else None
    request = trial.next_sent(
        lambda envelope: is_install(envelope) and envelope.receiver == follower, 1
    )
    term = trial.cluster.state(follower).term
    if not request or term <= trial.cluster.state(trial.leader).term or trial.installed(follower):
        raise NotReachedError(_NOT_SENT)
    trial.step(f"After the leader sent InstallSnapshot to a server with a higher term ({term})")
    return request, term


def snapshot_of_old_leader(trial: SnapshotTrial) -> None:
    """The follower rejects a request with a stale term."""
    request, term = _stale_request(trial)
    trial.install(request)
    if (now := trial.cluster.state(trial.follower).term) < term:
        trial.fail(
            trial.follower, f"went from term {term} back to term {now}", severity=Severity.SAFETY
        )
    if trial.installed(trial.follower):
        text = f"installed the snapshot, even though it was already in term {term}"
        trial.fail(trial.follower, text, severity=Severity.NOTE)


def term_in_snapshot_response(trial: SnapshotTrial) -> None:
    """The leader learns of a higher term only from the response."""
    request, term = _stale_request(trial)
    trial.fate = lambda envelope: (
        MessageTreatment.DELIVER if envelope.reply_to == request.id else None
    )
    trial.cluster.deliver(request)
    response = trial.next_sent(lambda envelope: envelope.reply_to == request.id, 0.1)
    trial.pause()
    if response and trial.cluster.state(trial.leader).term < term:
        if not any(
            type(leave) is int and leave >= term for leave in leaves(response.body).values()
        ):
            trial.fail(
                trial.follower,
                f"responded without including its term ({term})",
                severity=Severity.NOTE,
            )
        text = f"ignored the higher term ({term}) in the response"
        trial.fail(trial.leader, text, severity=Severity.NOTE)


def timer_after_snapshot(trial: SnapshotTrial) -> None:
    """The follower receives only snapshots, and each is newer than the previous one."""
    trial.leave_behind()
    cluster, pace, follower = trial.cluster, trial.pace, trial.follower
    requests, arrived_s, campaigns_s = [trial.intercept()], [cluster.group.time_s], list[float]()

    def fate(envelope: Envelope) -> MessageTreatment | None:
        if envelope.sender == follower and isinstance(trial.read(envelope), RequestVoteRequest):
            campaigns_s.append(cluster.group.time_s)
        elif (
            envelope.receiver == follower
            and is_install(envelope)
            and envelope.body != requests[-1].body
            and not campaigns_s
        ):
            requests.append(envelope)
            arrived_s.append(cluster.group.time_s)
            return MessageTreatment.DELIVER
        return None

    trial.isolate(follower)
    trial.fate = fate
    trial.step("While the leader was sending one snapshot after another")
    since = len(cluster.sent)
    cluster.deliver(requests[0])
    cluster.serve(Service(snapshot_every=1), trial.leader)
    while not campaigns_s and cluster.group.time_s < arrived_s[0] + 2 * pace.longest_timeout_s:
        cluster.write(trial.leader)
        trial.pause()
    # A request that is still on its way cannot have reset the timer.
    if (
        campaigns_s
        and 0.002 < (after_s := campaigns_s[0] - arrived_s[-1]) < pace.shortest_timeout_s / 3
    ):
        sent = (
            trial.read(envelope)
            for envelope in cluster.sent[since:]
            if envelope.receiver == follower
        )
        has_heartbeats = any(isinstance(message, AppendEntriesRequest) for message in sent)
        text = f"started an election only {after_s * 1000:.0f} ms after receiving InstallSnapshot"
        trial.fail(follower, text, severity=Severity.NOTE if has_heartbeats else Severity.LIVENESS)


def restart_after_install(trial: SnapshotTrial) -> None:
    """The follower crashes before any other request makes it save its state."""
    index, follower = trial.leave_behind(), trial.follower
    request = trial.intercept()
    trial.step(_INSTALLED)
    trial.install(request)
    saved = len(trial.cluster.group.saved(follower).values)
    is_unsaved = trial.installed(follower) >= index > saved
    trial.step("After InstallSnapshot and a restart")
    if is_unsaved:
        trial.step(f"After S{follower} installed a snapshot and restarted without saving it")
    trial.isolate(follower)
    trial.restart(follower)
    trial.campaign_of(follower)
    trial.connect()
    trial.write()
    if is_unsaved:
        trial.step(_INSTALLED)
        trial.fail(follower, f"didn't save the snapshot up to index {index}", "", Severity.NOTE)


def order_on_apply_channel(trial: SnapshotTrial) -> None:
    """No entry overtakes the snapshot, and no earlier entry follows it."""
    cluster, follower = trial.cluster, trial.follower
    delay_s = trial.pace.shortest_timeout_s
    trial.slow_down(Service(delay_s))
    index = trial.start(8).index
    trial.await_applied(trial.leader, index)
    trial.await_applied(follower, index - 6)
    trial.leave_behind(kept=1)
    request = trial.intercept()
    cluster.serve(Service(delay_s / 4), follower)
    trial.step("When a snapshot arrived while entries were waiting to be sent on applyCh")
    trial.connect()
    trial.install(request)
    trial.start(2)
    cluster.run(3 * delay_s)
    cluster.serve(Service(), follower)
    trial.write()


def _busy_service(trial: SnapshotTrial, snapshot_every: int = 0) -> None:
    """The follower's service needs a long time for one entry. No other entry waits."""
    trial.slow_down(Service(trial.pace.longest_timeout_s + 1, snapshot_every))
    trial.write()
    trial.cluster.serve(Service(), trial.follower)


def snapshot_with_old_index(trial: SnapshotTrial) -> None:
    """A snapshot arrives while the service prepares its own snapshot of fewer entries."""
    _busy_service(trial, snapshot_every=1)
    index = trial.leave_behind()
    request = trial.intercept()
    trial.step("When a snapshot arrived while the service was preparing its own", "apply")
    trial.install(request)
    trial.check_saved()
    trial.connect()
    trial.cluster.run(WAIT_LIMIT_S / 2, lambda: trial.applied.last[trial.follower] >= index)
    trial.write()


def two_waiting_snapshots(trial: SnapshotTrial) -> None:
    """The second snapshot arrives before the service has read the first one."""
    _busy_service(trial)
    for _ in range(2):
        trial.leave_behind()
        request = trial.intercept()
        trial.step("When a snapshot arrived while an earlier one was waiting to be sent on applyCh")
        trial.install(request)
    trial.connect()
    trial.write()
