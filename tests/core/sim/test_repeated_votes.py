"""If a bug counts a vote twice, the run names only real voters, and keeps its checksums."""

import json

from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.scenario.fingerprint import Fingerprint, trace_hash
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.moment_counts import counts_at
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft.reasons import COUNT_VOTE
from tests.core.recordings.recording_builder import lines_of, write_recording

TWICE = """raft 1
cluster 9
variant votes_counted_not_set
whiteboard on
elect S1 with S2
reach S1 -> S2
"""
"""S1 counts the vote of S2 twice. The bug stores the second one as that of S3."""

THEN_S3 = f"{TWICE}reach S1 -> S3\n"


def after(script):
    session = Session.of_scenario(parse_scenario(script))
    session.go_to_end()
    return session


def votes_of_s1(session):
    return counts_at(session.moment, session.moment.state.hosts[1])[Counted.VOTES]


def test_a_count_names_the_sender_of_each_vote():
    assert votes_of_s1(after(TWICE)).counted == (1, 2, 2)
    assert votes_of_s1(after(THEN_S3)).counted == (1, 2, 2, 3)


def test_a_repeated_vote_reduces_the_missing_votes():
    assert votes_of_s1(after(TWICE)).missing == (2,)


def test_the_first_vote_of_a_server_is_not_called_a_repeated_one():
    records = after(THEN_S3).branch.records(0)
    *_, repeated, first = (found for it in records if (found := it.find(COUNT_VOTE)))
    assert (repeated.form, first.form) == ("exception", "plain")
    assert "S4" not in reason_sentence(first)


def test_a_recording_names_only_real_voters():
    named = set()

    def note(value):
        named.update(map(str, value.get("granted", ())))
        return value

    for line in lines_of(write_recording(after(TWICE).history)):
        json.loads(json.dumps(line), object_hook=note)
    assert {name.removeprefix("S") for name in named} == {"1", "2"}


def test_the_checksums_of_saved_runs_stay_valid():
    session = after(THEN_S3)
    fingerprint = Fingerprint(session.history, session.branch, 0)
    list(fingerprint.taking(session.count))
    assert trace_hash(session.history)[:16] == "d670c42409e95523"
    assert fingerprint.mark().fingerprint == "77ae946fe2db5376"
