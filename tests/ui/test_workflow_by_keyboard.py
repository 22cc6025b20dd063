"""Tests a complete session with the keyboard: simulate, compare branches, save and reopen."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLineEdit

from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.panels.history.branch_controller import NameAndNoteDialog
from tests.ui.base.files.file_dialogs import choose_file
from tests.ui.panels.compare.branch_points import go_on_and_rewind, request_with_one_follower
from tests.ui.user import Person, SharedWindow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(servers=3, seed=4)))


@pytest.mark.long
def test_two_branches_are_compared_named_saved_and_opened_again(
    shared_window: SharedWindow, person: Person, tmp_path: Path
) -> None:
    doomed = request_with_one_follower(person)
    go_on_and_rewind(person)
    old = person.session.branch
    while person.selected_message() != doomed.id:
        person.press("M")
    person.press("D")
    new = person.session.branch
    assert new is not old
    person.press("Space")
    person.wait(3.0, frames=30)
    person.press("Space")
    # Compare both branches.
    person.press("=")
    person.press("I")
    person.press("=")
    # Name the branch.
    person.press("Ctrl+F2")
    line = person.window.findChild(NameAndNoteDialog).focusWidget()
    assert isinstance(line, QLineEdit)
    line.selectAll()
    QTest.keyClicks(line, "one acknowledgement less")
    QTest.keyClick(line, Qt.Key.Key_Return)
    assert new.name == "one acknowledgement less"
    person.return_to_window()
    # Save the session and open it again.
    person.press("Ctrl+S")
    choose_file(person, tmp_path / "two.raft")
    assert (tmp_path / "two.raft").exists()
    before = trace_hash(person.session.history)
    later = shared_window.open(Session.of_settings(Settings()))
    later.window.opener.open_path(str(tmp_path / "two.raft"))
    names = [branch.name for branch in later.session.history.visible]
    assert names == [old.name, "one acknowledgement less"]
    assert trace_hash(later.session.history) == before
