"""Tests of sessions that show a recording: users can view the events but not perform actions."""

from fractions import Fraction

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.edits import edit_branch_label
from raftviz.core.session.notability import is_notable
from raftviz.core.session.session import RECORDING, Session
from raftviz.core.session.undo import EditError
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.history import BranchLabel, History
from raftviz.core.sim.world import World
from raftviz.files.trace_files import open_recording
from raftviz.resources import asset_path
from tests.core.recordings.recording_builder import read_bytes, write_recording
from tests.core.sim.worlds import led_by, run

TWO_LEADERS = str(asset_path("traces") / "two-leaders.jsonl")


def recorded(history: History) -> Session:
    """Write a history as a recording, and return a session that shows this recording."""
    found = read_bytes(write_recording(history)).history
    return Session(found, Checker(found))


def play(session: Session, seconds: float) -> None:
    """Play the session for some seconds, in ticks of 20 ms."""
    session.playback.playing = True
    session.playback.speed = Fraction(1)
    for _ in range(round(seconds / 0.02)):
        session.tick(0.02)


def test_a_recording_opens_at_time_0_and_shows_its_title() -> None:
    session = open_recording(TWO_LEADERS)

    assert session.is_recording
    assert (session.title, session.count, session.time_us) == ("A vote that was forgotten", 0, 0)
    assert len(session.checker.violations) == 2


def test_a_simulated_session_is_not_a_recording() -> None:
    assert not Session(led_by(1).history, Checker(led_by(1).history)).is_recording


def test_the_user_can_step_through_all_events_of_a_recording() -> None:
    session = open_recording(TWO_LEADERS)
    for count in range(1, len(session.branch) + 1):
        session.step()
        assert session.count == count
    session.step_back()
    assert session.count == len(session.branch) - 1


def test_a_step_at_the_end_of_a_recording_changes_nothing() -> None:
    session = open_recording(TWO_LEADERS)
    session.go_to_end()
    before = session.cursor

    session.step()
    assert not session.step_to(is_notable)

    assert session.cursor == before
    assert session.at_end


def test_playback_stops_at_the_end_of_a_recording() -> None:
    session = open_recording(TWO_LEADERS)
    play(session, 1.0)

    assert not session.playback.playing
    assert session.time_us == session.branch.time_at(len(session.branch))
    assert session.at_end


def test_a_recording_shows_a_violation_only_after_it_has_happened() -> None:
    session = open_recording(TWO_LEADERS)
    assert session.violations == []
    session.go_to_end()
    assert [v.property.name for v in session.violations] == ["vote_once", "election_safety"]


@pytest.mark.parametrize("at_end", [True, False])
def test_actions_and_new_branches_are_not_possible_in_a_recording(at_end: bool) -> None:
    session = open_recording(TWO_LEADERS)
    if at_end:
        session.go_to_end()
    with pytest.raises(ActionError, match="you can't change a recording"):
        session.dispatch(act_from_text("crash S1", 3))
    with pytest.raises(EditError, match="you can't change a recording"):
        session.open_branch()

    assert len(session.history.branches) == 1
    assert RECORDING.count(".") == 0


def test_a_simulation_cannot_continue_a_recording() -> None:
    history = open_recording(TWO_LEADERS).history
    with pytest.raises(ValueError, match="a recording"):
        World.at(history)


def test_the_user_can_view_and_rename_the_branches_of_a_recording() -> None:
    world = led_by(1)
    branch = World.at(world.history, world.branch, count=12, new_branch="other")
    run(branch, 60)
    session = recorded(world.history)

    main, other = session.history.visible
    session.switch_to_branch(other)
    session.go_to_end()
    edit_branch_label(session, other, BranchLabel("what if", "a note", 3))

    assert session.count == len(branch.branch)
    assert (main.name, other.name) == ("main", "what if")
