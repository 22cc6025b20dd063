"""Files that students save while they search for a bug do not name the bug."""

import pytest

from raftviz.core.explain.event_words.event_text import event_sentence
from raftviz.core.recordings.writer import recording_lines
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.variant_codes import code_of
from raftviz.core.session.session import Session
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.raft.addresses import STANDARD_NAMING
from tests.core.recordings.recording_builder import read_history

BUG = "vote_not_persisted"


@pytest.fixture(params=[f"variant {BUG}\ntimeout S1", f"timeout S1\nvariant-on {BUG}"])
def session(request: pytest.FixtureRequest) -> Session:
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster 3\n{request.param}\nrun 100ms"))
    session.go_to_end()
    session.history.hidden_variants = frozenset({BUG})
    return session


def written(session: Session) -> str:
    return SessionWriter(session.history).write(outline_of(session))


def test_a_saved_session_has_the_same_bug_but_does_not_name_it(session: Session) -> None:
    text = written(session)
    assert BUG not in text
    again = Session.of_scenario(parse_scenario(text))
    again.go_to_end()
    assert again.moment.variants == (BUG,)
    assert again.moment.named_variants == ()
    assert not any(
        BUG in str(event_sentence(record, STANDARD_NAMING)) for record in again.branch.records()
    )
    assert written(again) == text


def test_a_saved_session_names_the_bug_after_the_lesson_has_explained_it(session: Session) -> None:
    session.history.hidden_variants = frozenset()
    assert BUG in written(session)


def test_a_hidden_bug_of_one_server_is_not_named() -> None:
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster 3\nvariant-on {BUG} for S2"))
    session.go_to_end()
    session.history.hidden_variants = frozenset({BUG})
    assert session.moment.hides_bug
    assert BUG not in written(session) + "".join(recording_lines(session.history))


def test_a_recording_does_not_name_the_bug(session: Session) -> None:
    lines = list(recording_lines(session.history))
    assert BUG not in "".join(lines)
    again = read_history("\n".join(lines).encode())
    assert again.state_at(again.root, len(again.root)).network.variants == (code_of(BUG),)
