"""Tests that changes of the members and transfers can ask the older of two leaders."""

import pytest

from raftviz.core.explain.rule_checks.decision_replay import _request_to_leader
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.raft import inputs

TWO_LEADERS = """raft 1
cluster 7 seed=3 members=5
timeout S2 as "old"
until leader
until logs_agree
partition S2 S4 | S1 S3 S5 S6 S7
until leaders == 2
"""

INPUTS = {
    "members S1, S2, S4 to S2": inputs.ChangeVoters((1, 2, 4)),
    'learners S6 to "old"': inputs.ChangeLearners((6,)),
    "transfer S4 from S2": inputs.StartTransfer(4),
}


def session_after(line: str) -> Session:
    session = Session.of_scenario(parse_scenario(TWO_LEADERS + line))
    session.go_to_end()
    return session


@pytest.mark.parametrize("line", INPUTS)
def test_the_old_leader_receives_the_action(line: str) -> None:
    last = session_after(line).moment.last
    assert (last.part, last.event.note) == (2, "")


@pytest.mark.parametrize("line", INPUTS)
def test_the_explanation_replays_the_same_input(line: str) -> None:
    moment = session_after(line).moment
    assert _request_to_leader(moment, moment.last.event.act) == INPUTS[line]


@pytest.mark.parametrize("line", INPUTS)
def test_a_saved_session_asks_the_same_leader(line: str) -> None:
    session = session_after(line)
    text = SessionWriter(session.history).write(outline_of(session))
    assert Session.of_scenario(parse_scenario(text)).moment.last == session.moment.last


@pytest.mark.parametrize(
    "lines", ["learners none to S4", "crash S2\nmembers S1 to S2", "pause S2\ntransfer S4 from S2"]
)
def test_asking_a_server_that_is_no_running_leader_has_no_effect(lines: str) -> None:
    last = session_after(lines).moment.last
    assert last.event.note
    assert last.before == last.after
