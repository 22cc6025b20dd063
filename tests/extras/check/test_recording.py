"""The recording of a finding opens, is short, and accuses the program of nothing else."""

import json

import attrs
import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.recordings.reader import RecordingReader
from raftviz.core.sim.events import Delivered
from raftviz.extras.check.playing_times import FLIGHT_US
from raftviz.extras.check.program import Ability
from raftviz.extras.check.recording import recording_of
from raftviz.extras.check.situations.catalog import all_situations
from raftviz.extras.check.transcript import Event, EventKind, SentMessage, Transcript
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest
from tests.extras.check.correct_programs import PLAIN, correct_programs
from tests.extras.check.findings import finding_in, run_as_finding
from tests.random_runs import runs

SITUATIONS = all_situations()
MOST_EVENTS = 200


def opened(finding):
    """Return the events of the recording, and the names of the violated properties."""
    lines, checkers = recording_of(finding).encode().splitlines(keepends=True), []

    def watch(history):
        checkers.append(Checker(history))
        return checkers[0]

    reader = RecordingReader(lambda: iter(lines), watch)
    for _ in reader.read():
        pass
    [branch] = reader.history.branches
    return [*branch.records(0, len(branch))], {
        violation.property.name for violation in checkers[0].violations
    }


def states_of_s3(name):
    return [record.after for record in opened(finding_in(name))[0] if record.part == 3]


@pytest.mark.long
@pytest.mark.parametrize("name", [situation.id for situation in SITUATIONS])
def test_each_finding_has_a_short_recording_that_ends_with_its_sentence(name):
    finding = finding_in(name)
    records, _ = opened(finding)
    assert len(records) <= MOST_EVENTS
    assert [reason_sentence(because) for because in records[-1].because] == [finding.sentence]


@pytest.mark.long
@pytest.mark.parametrize("number", range(len(SITUATIONS)), ids=lambda at: SITUATIONS[at].id)
def test_a_correct_program_violates_no_property(number):
    """The situations take turns with the programs, unless the run of the tests is long."""
    situation, programs = SITUATIONS[number], [*correct_programs().values()]
    needs = {need for need in situation.needs if isinstance(need, Ability)}
    others = (programs * 2)[number % len(programs) :][: runs(1, len(programs))]
    for program in (PLAIN, *(other for other in others if needs <= other.abilities)):
        assert opened(run_as_finding(situation, program))[1] == set()


@pytest.mark.parametrize(
    ("name", "violated"), [("vote-survives", "vote_once"), ("figure-8", "commit_quorum")]
)
def test_the_recording_shows_the_violated_property(name, violated):
    assert opened(finding_in(name))[1] == {violated}


def test_the_log_becomes_as_short_as_the_server_claims():
    lengths = [host.server.log.last_index for host in states_of_s3("late-request")]
    assert (max(lengths), lengths[-1]) == (3, 2)


def test_a_restart_makes_the_log_unknown():
    states = states_of_s3("vote-survives")
    assert any("log" not in host.unknown for host in states)
    assert {"log", "commit_index", "durable", "timer"} <= states[-1].unknown


def test_messages_take_time():
    records, _ = opened(finding_in("late-request"))
    flights = [record.event.flight for record in records if isinstance(record.event, Delivered)]
    assert min(flight.arrives_us - flight.sent_us for flight in flights) == FLIGHT_US


def test_a_late_request_still_arrives_after_the_later_one():
    records, _ = opened(finding_in("late-request"))
    arrived = [
        record.event.flight
        for record in records
        if record.part == 3 and isinstance(record.event, Delivered)
    ]
    assert [len(flight.message.entries) for flight in arrived[-2:]] == [2, 1]


def test_the_title_names_the_situation_and_the_server():
    finding = finding_in("vote-twice")
    title = json.loads(recording_of(finding).splitlines()[0])["title"]
    assert finding.title in title
    assert "S3" in title


def with_requests(requests):
    sent = [SentMessage(3, 1, request) for request in requests]
    events = tuple(Event(EventKind.TIMEOUT, 3, 0.0, sends=(message,)) for message in sent)
    return attrs.evolve(finding_in("vote-twice"), transcript=Transcript(5, 3, 3, events))


@pytest.mark.parametrize(
    "series",
    [
        lambda _: AppendEntriesRequest(4, 3, 0, 0, (), 0),
        lambda at: AppendEntriesRequest(4, 3, at, 4, (), 0),
        lambda at: RequestVoteRequest(at, 3, 0, 0),
    ],
    ids=["equal heartbeats", "rising indexes", "rising terms"],
)
def test_a_long_series_keeps_only_its_ends(series):
    requests = [*map(series, range(1, 500))]
    records, _ = opened(with_requests(requests))
    sent = [flight.message for record in records for flight in record.flights]
    assert (sent[0], sent[-1]) == (requests[0], requests[-1])
    assert len(sent) <= 5


@pytest.mark.parametrize("number", [-1, -7, 2**63, 2**80])
def test_impossible_numbers_do_not_spoil_the_recording(number):
    requests = [
        RequestVoteRequest(4, 3, number, 4),
        RequestVoteRequest(5, 3, 1, number),
        AppendEntriesRequest(5, 3, number, 4, (Entry(number + 1, 5),), 0),
        AppendEntriesRequest(5, 3, 0, 0, (Entry(1, number),), number),
        RequestVoteRequest(number, 3, 0, 0),
    ]
    for request in requests:
        assert any(record.flights for record in opened(with_requests([request]))[0])


def test_a_program_that_crashes_at_once_has_a_recording():
    finding = with_requests([])
    assert reason_sentence(opened(finding)[0][-1].because[0]) == finding.sentence
