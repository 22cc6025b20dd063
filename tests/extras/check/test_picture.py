"""The last picture of a finding shows the mistake."""

import json

import attrs
import msgspec
import pytest

from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.explain.events.subject import subject_of
from raftviz.core.recordings.writer import recording_lines
from raftviz.extras.check.cluster.cluster_transcript import with_stopped_server
from raftviz.extras.check.recording import recording_of
from raftviz.extras.check.report_text import last_messages
from raftviz.extras.check.transcript import Event, EventKind, OtherMessage, SentMessage, Transcript
from raftviz.files.trace_files import RecordingOpening
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
    RequestVoteRequest,
)
from raftviz.ui.stage.model.cards.focus import focus_of
from raftviz.ui.stage.model.cards.heads import head_of
from raftviz.ui.stage.model.state import stage_state
from tests.extras.check.findings import finding_in
from tests.ui.worlds import notes_in


def session_of(text):
    opening = RecordingOpening("finding", text)
    for _ in opening.working():
        pass
    opening.session.seek_event(len(opening.session.branch) - 1)
    return opening.session


def last_moment(finding):
    return session_of(recording_of(finding)).moment


def test_only_the_tested_server_is_marked_as_the_own_one(qapp):
    state = stage_state(last_moment(finding_in("late-request")))
    hosts = state.cluster.hosts.values()
    assert [
        host.id for host in hosts if "you" in msgspec.structs.astuple(head_of(state, host))
    ] == [3]


@pytest.mark.parametrize(("name", "voter"), [("vote-after-losing", 3), ("win-with-minority", 1)])
def test_a_finding_shows_votes_although_their_term_has_a_leader(qapp, name, voter):
    state = stage_state(last_moment(finding_in(name)))
    assert head_of(state, state.cluster.hosts[voter]).vote


def test_a_recording_that_is_saved_again_still_names_the_own_server():
    history = session_of(recording_of(finding_in("late-request"))).history
    assert json.loads(next(recording_lines(history)))["x-own-server"] == "S3"


def test_the_recording_begins_after_the_first_election():
    start = last_moment(finding_in("late-request")).history.start
    assert start.hosts[3].server.log.last_index == 1


def test_the_probe_is_not_shown():
    moment = last_moment(finding_in("late-request"))
    sent = [
        flight.message
        for record in moment.branch.records(0, moment.count)
        for flight in record.flights
    ]
    assert not any(isinstance(message, RequestVoteRequest) for message in sent)


@pytest.mark.parametrize(("name", "first"), [("late-request", 3), ("entries-survive", 2)])
def test_the_logs_show_the_lost_entries(name, first):
    moment = last_moment(finding_in(name))
    (deletion,) = focus_of(stage_state(moment), subject_of(moment)).deletions
    assert (deletion.server, deletion.entries[0].index) == (3, first)


def test_a_conflicting_entry_that_was_kept_stays_in_the_log():
    hosts = last_moment(finding_in("conflict")).state.hosts
    assert hosts[3].server.log[2] == hosts[2].server.log[2]


def test_the_stage_shows_the_sentence_unchanged():
    finding = attrs.evolve(finding_in("late-request"), sentence="S3 lost entry 1.")
    assert moment_headline(last_moment(finding), ()).sentence == finding.sentence


def exchange(sender, receiver, request, response):
    sent, back = SentMessage(sender, receiver, request), SentMessage(receiver, sender, response)
    yield Event(EventKind.TIMEOUT, sender, 0.0, sends=(sent,))
    yield Event(EventKind.DELIVER, receiver, 0.0, sent, (back,))
    yield Event(EventKind.DELIVER, sender, 0.0, back)


def replication(receiver, index):
    entry = Entry(index, 1, Command(f"x={index}"))
    request = AppendEntriesRequest(1, 1, index - 1, min(1, index - 1), (entry,), index - 1)
    return exchange(1, receiver, request, AppendEntriesResponse(1, True, index))


def among_copies(count):
    """S1 copies entries to S2, creates a snapshot, and sends it to S3."""
    events = (
        *(event for index in range(1, count + 2) for event in replication(2, index)),
        Event(EventKind.SNAPSHOT, 1, 0.0, index=count),
        Event(EventKind.RESTART, 2, 0.0),
        *exchange(1, 3, OtherMessage("Ping"), OtherMessage("Ping reply")),
        *exchange(1, 3, OtherMessage("InstallSnapshot"), OtherMessage("InstallSnapshot reply")),
        Event(EventKind.APPLY_SNAPSHOT, 3, 0.0, index=count),
        *replication(3, count + 1),
    )
    transcript = Transcript(3, 3, 0, events, has_copies=True)
    return attrs.evolve(finding_in("vote-twice"), transcript=transcript)


@pytest.mark.parametrize("count", [2, 100])
def test_a_copy_has_its_snapshot_and_the_entries_after_it(count):
    log = last_moment(among_copies(count)).state.hosts[3].server.log
    assert (log.snapshot_index, log.last_index) == (count, count + 1)


def test_correct_copies_violate_no_property():
    assert not session_of(recording_of(among_copies(100))).checker.violations


def finding_among_copies(*events, rule="apply"):
    transcript = Transcript(3, 3, 0, events, has_copies=True)
    return attrs.evolve(finding_in("vote-twice"), transcript=transcript, rule=rule)


def replicated(count):
    return [event for index in range(1, count + 1) for event in replication(3, index)]


def applied(index):
    return Event(EventKind.APPLY, 3, 0.0, command=Command(f"x={index}"), index=index)


def installed(index):
    request = InstallSnapshotRequest(1, 1, index, 1, 0, "", done=True)
    yield from [*exchange(1, 3, request, OtherMessage("InstallSnapshot reply"))][:2]
    yield Event(EventKind.APPLY_SNAPSHOT, 3, 0.0, index=index)


def heartbeat():
    return exchange(
        1, 3, AppendEntriesRequest(1, 1, 2, 1, (), 1), AppendEntriesResponse(1, True, 2)
    )


@pytest.mark.parametrize(
    ("last", "marked"),
    [([applied(5)], [3, 4]), ([applied(2)], [2]), ([*installed(1)], [2])],
    ids=["skipped", "repeated", "taken back"],
)
def test_a_mistake_on_apply_ch_marks_its_server_and_its_entries(qapp, last, marked):
    finding = finding_among_copies(*replicated(5), applied(1), applied(2), *last)
    assert [entry.index for entry in subject_of(last_moment(finding)).entries] == marked
    assert 3 in notes_in(last_moment(finding))


def test_entries_that_a_snapshot_has_deleted_are_shown(qapp):
    vote = SentMessage(3, 1, RequestVoteRequest(2, 3, 2, 1))
    campaign = Event(EventKind.TIMEOUT, 3, 0.0, sends=(vote,))
    finding = finding_among_copies(*replicated(4), *installed(2), campaign, rule="install")
    moment = last_moment(finding)
    assert focus_of(stage_state(moment), subject_of(moment)).deleted_by(3)[0].index == 3


def test_heartbeats_after_a_mistake_are_not_guilty():
    transcript = finding_among_copies(*replicated(2), applied(1), *heartbeat()).transcript
    assert transcript.events[transcript.guilty_position].kind is EventKind.APPLY


def test_a_lost_request_is_not_among_the_messages_of_its_receiver():
    sent, *_ = replication(3, 1)
    lost = Event(EventKind.LOSE, 3, 0.0, *sent.sends)
    assert len(last_messages(finding_among_copies(sent, lost, applied(1)))) == 1


def test_a_hang_belongs_to_the_server_that_does_not_respond():
    sent, arrival, _ = replication(2, 1)
    events = sent, attrs.evolve(arrival, sends=()), *replicated(1)
    assert with_stopped_server(finding_among_copies(*events).transcript).tested == 2


def test_a_long_probe_leaves_the_guilty_request_among_the_last_messages():
    events = tuple(event for index in range(1, 30) for event in replication(3, index))
    transcript = Transcript(3, 3, 0, events, probe=3, has_copies=True)
    finding = attrs.evolve(finding_in("vote-twice"), transcript=transcript)
    assert "x=1 " in last_messages(finding)[0]
