"""The situations in which servers work with logs that their own snapshots have trimmed."""

from raftviz.extras.check.cluster.lab_cluster import MessageTreatment
from raftviz.extras.check.go_lab.service import Service
from raftviz.extras.check.program import Envelope
from raftviz.extras.check.report import Severity
from raftviz.extras.check.snapshots.situation_steps import SnapshotTrial
from raftviz.raft.messages import RequestVoteResponse

_RESTARTED = "After a restart with a snapshot"


def trim_log(trial: SnapshotTrial) -> None:
    """The saved log shrinks, and keeps the entries after the snapshot. A lab may keep some more."""
    index = trial.write(4) - 2
    trial.step("After Snapshot was called with an index before the end of the log")
    trial.snapshot(index, trial.follower)
    trial.campaign_of(trial.follower)
    trial.connect()
    trial.write()
    trial.snapshot(index + 1)
    trial.write()
    trial.step("After its service called Snapshot")
    for count in (3, 60):
        index = trial.write(count)
        before = trial.cluster.group.saved(trial.leader).state_size
        trial.snapshot(index)
        trial.write()
        if trial.cluster.group.saved(trial.leader).state_size < before:
            return
    trial.fail(trial.leader, f"still had the entries up to index {index} in its saved log")


def save_snapshot(trial: SnapshotTrial) -> None:
    """The leader saves a snapshot although nothing else changes."""
    index = trial.write(3)
    trial.snapshot(index)
    trial.cluster.run(trial.pace.shortest_timeout_s)
    if len(trial.cluster.group.saved(trial.leader).values) < index:
        text = f"didn't save the snapshot up to index {index}"
        trial.fail(trial.leader, text, "persist-first", Severity.NOTE)


def snapshot_from_reader(trial: SnapshotTrial) -> None:
    """As in the course's tests, the reader of ``applyCh`` calls ``Snapshot`` before it reads again."""
    trial.step("While the applyCh reader was calling Snapshot")
    trial.cluster.serve(Service(snapshot_every=3))
    trial.write(7)
    trial.write(4)


def elect_with_snapshots(trial: SnapshotTrial) -> None:
    """Servers whose logs are empty refuse a candidate that lacks entries, and elect another one."""
    trial.leave_behind(2)
    candidate = trial.follower

    def fate(envelope: Envelope) -> MessageTreatment | None:
        message, is_request = trial.read(envelope), envelope.reply_to is None
        is_vote = isinstance(message, RequestVoteResponse) and message.vote_granted
        if is_vote and envelope.receiver == candidate and not trial.cluster.dialect.is_guess:
            text = f"voted for S{candidate}, whose log is missing entries from that snapshot"
            trial.fail(envelope.sender, text, severity=Severity.SAFETY)
        requester = envelope.sender if is_request else envelope.receiver
        return MessageTreatment.DELIVER if requester == candidate else None

    trial.step("When its last log entry was in its snapshot")
    trial.isolate(candidate)
    trial.fate = fate
    if trial.next_sent(
        lambda envelope: envelope.sender == candidate and envelope.reply_to is None, 3
    ):
        trial.pause()
    trial.fate = lambda _: None
    trial.write()


def restart_with_snapshot(trial: SnapshotTrial) -> None:
    """The log is empty at the first restart, and has entries at the second."""
    for _ in range(2):
        trial.step(_RESTARTED)
        trial.restart(*trial.cluster.servers)
        trial.write()
        trial.step("After a restart and a call to Snapshot")
        trial.snapshot(trial.write(3) - 2)


def send_restored_snapshot(trial: SnapshotTrial) -> None:
    """A leader sends the snapshot that it has read from its persister."""
    trial.leave_behind(kept=1)
    trial.step(_RESTARTED)
    trial.isolate(trial.follower)
    trial.restart(trial.leader, trial.third)
    trial.connect()
    trial.write()


def entries_below_snapshot(trial: SnapshotTrial) -> None:
    """The follower takes a snapshot of entries that the leader sends again."""
    follower, count = trial.follower, len(trial.cluster.sent)
    trial.mute(follower)
    trial.write(2)
    index = trial.write(3)
    trial.await_applied(follower, index)
    requests = [
        envelope for envelope in trial.cluster.sent[count:] if envelope.receiver == follower
    ]
    trial.step("After an AppendEntries whose previous index was inside the follower's snapshot")
    trial.snapshot(index - 1, follower)
    trial.connect()
    trial.write()
    for request in requests:
        trial.cluster.deliver(request)
    trial.campaign_of(follower)
    trial.connect()
    trial.write()


def back_off_to_snapshot(trial: SnapshotTrial) -> None:
    """All entries after the snapshot of a former leader conflict with the leader's log."""
    trial.depose_with_entries(5)
    trial.write(3)
    trial.elect_again()
    trial.step("When a follower's log had a conflict right after its snapshot")
    trial.connect()
    trial.write()


def conflict_inside_snapshot(trial: SnapshotTrial) -> None:
    """The leader backs up to a term of which its log has no entries left."""
    trial.depose_with_entries(6)
    index = trial.write(4)
    trial.elect_again()
    trial.snapshot(index - 2)
    trial.step("When a follower's log conflicted with entries in the leader's snapshot")
    trial.connect()
    trial.write()


def short_log_after_snapshot(trial: SnapshotTrial) -> None:
    """A new leader backs up to the end of a log that is trimmed further than its own."""
    trial.snapshot(trial.write(8) - 1, trial.follower)
    trial.isolate(trial.follower)
    trial.write(3)
    trial.elect_again()
    trial.step("When a follower had a shorter log than the leader but a newer snapshot")
    trial.connect()
    trial.write()


def late_responses(trial: SnapshotTrial) -> None:
    """A confirmation, and then a rejection, arrive when the leader has discarded their entries."""
    _delay_responses(trial)
    trial.depose_with_entries(4)
    trial.write(2)
    trial.elect_again()
    _delay_responses(trial)


def _delay_responses(trial: SnapshotTrial) -> None:
    cluster, follower = trial.cluster, trial.follower
    trial.connect()
    trial.fate = lambda envelope: (
        MessageTreatment.HOLD if envelope.sender == follower and envelope.reply_to else None
    )
    trial.start(2)
    cluster.run(trial.pace.shortest_timeout_s, lambda: cluster.held)
    trial.hold_back(follower)
    trial.fate = lambda _: None
    trial.snapshot(trial.write(3))
    trial.step("After a late response for entries that were already in the leader's snapshot")
    for response in cluster.held:
        cluster.deliver(response)
    trial.pause()
    trial.connect()
    trial.write()
