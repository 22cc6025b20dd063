"""A client that the user sends to a chosen server waits there."""

import pytest

from raftviz.core.reason_words.table import reason_phrase
from raftviz.core.recordings.writer import recording_lines
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.detour import Detour
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Request, Wake
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.core.sim.units import ms
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.files.startup_document import open_session
from tests.core.sim.whiteboards import play, server

CUT_OFF = "partition S1 S2; request x=1 to S1 wait"


def after(*rounds, options=""):
    """Return a cluster that S1 has led, a second after each round of actions."""
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster 5 {options}\n"))
    for actions in ("timeout S1", *rounds):
        play(session, actions).advance_to(session.time_us + ms(1000))
    return session


def client(session):
    return session.moment.state.clients[-1]


@pytest.mark.parametrize("then", ["", "whiteboard on; whiteboard off"])
def test_a_cut_off_leader_appends_the_command_once(then):
    session = after(CUT_OFF, then)
    copies = [[entry.text for entry in server(session, at).log].count("x=1") for at in range(1, 6)]
    assert copies == [1, 1, 0, 0, 0]


@pytest.mark.parametrize("options", ["", "sessions=2"])
def test_the_client_follows_a_redirection(options):
    assert client(after("request x=1 to S2 wait", options=options)).answered == 1


def test_the_client_stays_at_a_server_that_knows_no_leader():
    session = after("partition S2", "request x=1 to S2 wait")
    told = [record for record in session.branch.records() if record.part == -1][-1]
    assert client(session).operation.attempts == 1
    assert "won't retry until you say so" in str(reason_phrase(told.because[0]))


@pytest.mark.parametrize(("wake", "answered"), [("to S3 wait", 1), ("to S2 wait", 0), ("", 1)])
def test_the_client_asks_again(wake, answered):
    assert client(after(CUT_OFF, f"wake C1 {wake}", "")).answered == answered


@pytest.mark.slow
@pytest.mark.parametrize("name", ["run.raft", "run.jsonl"])
def test_a_saved_client_still_waits(name, tmp_path):
    session, path = (
        after(CUT_OFF, "wake C1 to S2 wait; request y=1 to S1; wake C2 wait"),
        tmp_path / name,
    )
    if path.suffix == ".raft":
        text = SessionWriter(session.history).write(outline_of(session))
    else:
        text = "\n".join(recording_lines(session.history))
    path.write_text(text, encoding="utf-8")
    opened = open_session(str(path))
    opened.go_to_end()
    assert opened.moment.state.clients == session.moment.state.clients


def test_a_command_can_end_with_the_word():
    assert act_from_text("request please wait to S1", 3) == Request("please wait", 1)


@pytest.mark.parametrize("act", [Request("x=1", 1), Wake(1, 1)])
def test_the_users_client_waits_except_in_a_lesson(act):
    session = after()
    assert session.as_meant(act).waits
    session.spoilers.of_story = lambda: NO_SECRETS
    assert not session.as_meant(act).waits
    assert Detour(session).as_meant(act).waits


def test_a_write_without_a_server_does_not_wait():
    assert not after().as_meant(Request("x=1")).waits
