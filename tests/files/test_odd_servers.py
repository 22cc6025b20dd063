"""Tests that sessions, recordings and texts are right if single servers have their own settings."""

import pytest

from raftviz.core.explain.event_words.bug_text import servers_with
from raftviz.core.explain.rule_checks.decision_replay import replay_decision
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.trace_text import trace_lines
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.partition import partition_sides
from raftviz.core.sim.members import cluster_at
from raftviz.files.session_writer import SessionWriter, outline_of
from tests.core.recordings.recording_builder import (
    assert_same_histories,
    read_history,
    write_recording,
)
from tests.core.sim.worlds import HEAD, played

ODD = """\
cluster 3 reads=lease
timeout S1
until leader == S1 and logs_agree
election-timeout 200..210ms for S3
heartbeat 30ms
disk 0ms for leader
apply 20ms
clock 120% for S3
variant-on commit_any_term for S2
option pre_vote on for S2
option campaign off for S3
request x=1
until S1.commit_index == 2
finish-apply S1
until S3.commit_index == 2
crash S3
restart S3
option pre_vote off
variant-off commit_any_term
run 100ms
timeout S3
"""


def session_of(text):
    session = Session.of_scenario(parse_scenario(text))
    session.go_to_end()
    return session


@pytest.fixture(scope="module")
def session():
    return session_of(HEAD + ODD)


def test_a_saved_session_has_the_same_events(session):
    again = session_of(SessionWriter(session.history).write(outline_of(session)))
    assert list(trace_lines(again.branch, 0)) == list(trace_lines(session.branch, 0))


def test_a_recording_has_the_same_states(session):
    assert_same_histories(read_history(write_recording(session.history)), session.history)


def test_each_decision_can_be_repeated_with_the_settings_of_its_server(session):
    for number, record in enumerate(session.branch.records(), 1):
        if isinstance(record.after, Host) and any(
            explanation.reason.rule for explanation in record.because
        ):
            assert replay_decision(Moment(session.history, session.branch, number, record.time_us))


def test_texts_name_only_the_servers_with_a_bug():
    moment = session_of(f"{HEAD}cluster 3\nvariant-on commit_any_term for S2").moment
    assert servers_with(moment, "commit_any_term") == "S2"


def test_a_majority_in_which_no_server_campaigns_cannot_commit():
    text = "cluster 3 campaign=off\noption campaign on for S1\npartition S1"
    moment = session_of(HEAD + text).moment
    sides = partition_sides(hosts_at(moment), moment.network, cluster_at(moment))
    assert [side.can_commit for side in sides] == [False, False]


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("cluster 3 heartbeat=400ms", [2]),
        ("cluster 3\nheartbeat 400ms\nheartbeat 500ms", [3]),
        ("cluster 3\nelection-timeout 40ms for S2", [3]),
        ("cluster 3\nheartbeat 80ms", []),
    ],
)
def test_a_scenario_with_too_few_heartbeats_runs_with_one_warning(text, lines):
    assert [warning.line for warning in played(text).warnings] == lines
