"""Tests of the file with the student's rules, and of the controller that tries them."""

from pathlib import Path

import pytest
from PySide6.QtGui import QDesktopServices
from pytestqt.qtbot import QtBot

from raftviz.core.compare.event_differences import Side
from raftviz.core.properties.properties import VOTE_ONCE
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.teaching.write_raft.exercises import VIOLATES
from raftviz.teaching.write_raft.starting_code import starting_file
from raftviz.tools.search.counterexample_session import CORRECT, OWN
from raftviz.ui.base.files.controller import nothing
from raftviz.ui.panels.compare.page import CompareView
from raftviz.ui.teaching.write_raft.controller import LabController
from tests.ui.extras.check.recorded_result import second_vote
from tests.ui.user import Person, SharedWindow

WRONG = """
def log_is_up_to_date(log, last_log_index, last_log_term):
    return last_log_index >= log.last_index
"""


@pytest.fixture
def person(shared_window: SharedWindow, monkeypatch: pytest.MonkeyPatch) -> Person:
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda _: True)
    return shared_window.open(Session.of_settings(Settings(seed=7)))


def lab(person: Person) -> LabController:
    return person.window.context.get(LabController)


def test_code_runs_only_after_the_user_has_confirmed_the_file(
    person: Person, tmp_path: Path
) -> None:
    file = tmp_path / "raft.py"
    file.write_text(WRONG)
    lab(person).open_file(file, nothing)
    assert lab(person).path is None
    person.answer("cancel")
    assert lab(person).path is None
    lab(person).open_file(file, nothing)
    person.answer("run-code")
    assert lab(person).path == file


@pytest.mark.long
def test_a_wrong_rule_opens_beside_the_correct_rule(
    person: Person, tmp_path: Path, qtbot: QtBot
) -> None:
    file = tmp_path / "raft.py"
    file.write_text(WRONG)
    lab(person).open_file(file, nothing)
    person.answer("run-code")
    qtbot.waitUntil(lambda: "log_is_up_to_date" in lab(person).results)
    assert lab(person).results["log_is_up_to_date"].verdict == VIOLATES

    lab(person).watch("log_is_up_to_date")
    beside = person.window.controller.comparing.beside
    assert beside is not None
    names = [beside.cursor(side).branch.name for side in (Side.LEFT, Side.RIGHT)]
    assert names == [OWN, CORRECT]


def compare_view(person: Person) -> CompareView:
    view = person.window.compare.view
    assert view is not None
    return view


@pytest.mark.slow
def test_a_counterexample_opens_before_the_rule_has_an_effect(person: Person) -> None:
    lab(person).watch_result(second_vote())
    beside = person.window.controller.comparing.beside
    assert beside is not None
    assert person.session.time_us > ms(40), "nothing happens in the first 40 ms"
    assert not beside.passed_differences
    assert person.session.playback.playing
    for _ in range(100):
        person.wait(0.5, frames=5)
    assert [violation.property for violation in person.session.violations] == [VOTE_ONCE]


@pytest.mark.slow
def test_a_comparison_explains_the_violation_before_and_after_it(person: Person) -> None:
    lab(person).watch_result(second_vote())
    label = compare_view(person).violation
    for _ in range(2):
        assert label.isVisible()
        assert VOTE_ONCE.statement in label.text()
        assert "S2" in label.text()
        person.window.command_actions["next-difference"].trigger()
    assert person.session.violations


@pytest.mark.long
def test_the_starting_code_of_a_rule_is_added_once(person: Person, tmp_path: Path) -> None:
    file = tmp_path / "raft.py"
    lab(person).create_file(file, nothing)
    assert file.read_text("utf-8") == starting_file(file.name)
    lab(person).write_rule("may_vote")
    assert file.read_text("utf-8") == starting_file(file.name)
    lab(person).write_rule("vote_in_term", "vote_never_reset")
    assert file.read_text("utf-8").count("def vote_in_term(") == 2
    lab(person).write_rule("vote_in_term", "vote_never_reset")
    assert file.read_text("utf-8").count("def vote_in_term(") == 2
