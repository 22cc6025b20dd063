"""Each run has its own names of servers, in all texts and pictures."""

import re
from collections.abc import Iterator
from itertools import zip_longest

import pytest

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.event_words.event_text import event_sentence
from raftviz.core.explain.events.outcomes import headline
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.recordings.reader import RecordingReader
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.report import host_line
from raftviz.core.session import selection
from raftviz.core.sim.history import Moment, Recording
from raftviz.core.sim.host import Host
from raftviz.ui.panels.selection.model import inspect
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.model.tooltips import item_lines
from raftviz.ui.stage.ring.frames import cluster_picture
from tests.as_text import as_text
from tests.core.explain.answer_texts import ask_why
from tests.core.recordings.recording_builder import ParsedRecording, read_bytes, write_recording
from tests.core.sim.worlds import played
from tests.ui.stage.descriptions import summary
from tests.ui.stage.logs.tables import all_words

RUN = """cluster 4 seed=3 members=3 pre_vote=on
until leader
request x=1 from C1
run 60ms
members S1 S2 S3 S4
run 60ms
transfer S4
run 60ms
partition S4 | S1 S2 S3
crash S1
run 20ms
"""


def recording(word: str) -> bytes:
    """Return a recording of ``RUN`` whose servers have the names WORD1, WORD2 and so on."""
    history = played(RUN).history
    names = {server: f"{word}{server}" for server in history.start.hosts}
    history.recording = Recording(names, frozenset(), complete=True)
    lines = write_recording(history).decode()
    # Values that are texts already contain the names of the simulation.
    rename = lambda text: re.sub(r"\bS(\d)\b", rf"{word}\1", text[0])  # noqa: E731
    return re.sub(r'"(members|sentence)":"[^"]*"', rename, lines).encode()


def descriptions(found: ParsedRecording) -> Iterator[str]:
    """Yield the texts and pictures of each event."""
    history, branch = found.history, found.history.root
    causality = causality_indexes(history).of(branch)
    for number, record in enumerate(found.records):
        if number % 3 and not any(why.reason.notable for why in record.because):
            continue
        moment = Moment(history, branch, number + 1, record.time_us)
        picked = [selection.PickedLink(1, 2)]
        picked += [selection.PickedMessage(flight.id) for flight in record.flights[:1]]
        if isinstance(record.after, Host):
            server = record.after.server
            picked += [selection.PickedServer(server.id)]
            picked += [
                selection.PickedEntry(server.id, entry.index, entry.term)
                for entry in list(server.log)[-1:]
            ]
            picked += [selection.PickedVote(server.id, 1, server.current_term)]
            yield host_line(record.after, moment.history)
        picture = cluster_picture(still_frame(moment), (900.0, 700.0))
        shown = [
            str(event_sentence(record, moment.naming)),
            headline(record, moment.naming),
            str(summary(moment)),
            [(picture.servers, [sign.trajectory.look.words for sign in picture.messages])],
            all_words(moment),
            as_text(ask_why(causality, moment, selection.PickedEvent(number), [])),
        ]
        stage = stage_state(moment)
        for link in picked:
            shown += [as_text(inspect(moment, link)), item_lines(stage, record.time_us, link)]
        yield repr(shown)


@pytest.mark.long
def test_two_runs_that_are_described_in_turns_keep_their_names():
    runs = [descriptions(read_bytes(recording(word))) for word in ("north", "south")]

    north, south = map("\n".join, zip(*zip(*runs, strict=True), strict=True))

    assert "north4" in north
    assert re.findall(r".{0,60}\b(?:S|south)\d\b.{0,20}", north) == []
    assert south == north.replace("north", "south")


def test_two_recordings_that_are_read_in_turns_keep_their_names(monkeypatch):
    monkeypatch.setattr("raftviz.core.recordings.reader._PROGRESS", 1)
    files = [recording(word).splitlines(keepends=True) for word in ("north", "south")]
    readers = [RecordingReader(lambda lines=lines: lines) for lines in files]

    assert len(list(zip_longest(*(reader.read() for reader in readers)))) > 1

    north, south = (
        " ".join(
            reason_sentence(why)
            for record in reader.history.root.records()
            for why in record.because
        )
        for reader in readers
    )
    assert set(re.findall(r"\b(S|north|south)\d", north)) == {"north"}
    assert south == north.replace("north", "south")


@pytest.fixture
def two_leaders(clone) -> ParsedRecording:
    return read_bytes((clone / "assets/traces/two-leaders.jsonl").read_bytes())


def test_violations_have_the_names_of_the_recording(two_leaders):
    text = " ".join(violation.explanation for violation in two_leaders.violations)

    assert "alpha" in text
    assert not re.search(r"\bS\d", text)


def test_a_simulation_has_the_standard_names_beside_a_recording(two_leaders):
    record = played("cluster 3\ntimeout S1\n").history.root[0]

    assert reason_sentence(record.because[0]).startswith("S1")


def test_the_checksum_of_a_recording_with_named_members_is_that_of_earlier_versions() -> None:
    assert trace_hash(read_bytes(recording("node")).history).startswith("b3c9fe94c9c843fb")
