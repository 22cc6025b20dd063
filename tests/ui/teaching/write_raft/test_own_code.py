"""Tests that the window gives each student their own code, and loses none of it."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QFileDialog, QPushButton
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.write_raft import rule_search
from raftviz.teaching.write_raft.code_history import ATTACKED, SOLVED
from raftviz.teaching.write_raft.rule_search import RuleFailed, RuleFinding
from raftviz.ui.base.activities import Activities, Activity
from raftviz.ui.teaching.write_raft.version_list import VersionList
from tests.ui.teaching.write_raft.attack_processes import Processes
from tests.ui.teaching.write_raft.trial_panel import choose, click, panel, pick
from tests.ui.user import Person, open_window

pytestmark = pytest.mark.slow

RULE, RIGHT = "may_vote", "return voted_for in (0, candidate_id)"


@pytest.fixture
def processes(monkeypatch: pytest.MonkeyPatch) -> Processes:
    made = Processes()
    monkeypatch.setattr(rule_search, "RuleProcess", made.begin)
    return made


@pytest.fixture
def person(qtbot: QtBot, processes: Processes) -> Iterator[Person]:
    """Bea, who has saved a right answer."""
    with open_window(qtbot, Session.of_settings(Settings(seed=7))) as user:
        processes.attacks = user.window.lab.attacks
        switch_to(user, "Bea")
        write(user, RIGHT)
        user.window.lab.save()
        yield user


def switch_to(person: Person, student: str) -> None:
    person.window.students.choose(student)
    person.window.lab.open_exercise(RULE)
    QApplication.processEvents()


def write(person: Person, code: str) -> None:
    editor = panel(person).workbench.editor
    editor.selectAll()
    editor.insertPlainText(code)


def shown(person: Person) -> str:
    return panel(person).workbench.editor.source


def restart(person: Person) -> None:
    person.window.lab.close_file()
    person.window.lab.open_exercise(RULE)


def version_list(person: Person) -> VersionList:
    pick(person, "file-menu", "Earlier versions")
    return person.window.findChild(VersionList)


def test_a_new_file_gets_an_unused_name(person: Person) -> None:
    switch_to(person, "Dan")
    pick(person, "file-menu", "New file")
    (name,) = person.window.findChild(QFileDialog).selectedFiles()
    assert Path(name).name == "my_raft_2.py"


def test_a_new_file_never_replaces_another_students(person: Person) -> None:
    beas = person.window.lab.path
    switch_to(person, "Dan")
    pick(person, "file-menu", "New file")
    choose(person, beas)
    person.answer("close")
    assert RIGHT in beas.read_text("utf-8")
    assert person.window.lab.path != beas


def test_another_students_file_only_opens_as_a_copy(person: Person) -> None:
    lab, beas = person.window.lab, person.window.lab.path
    switch_to(person, "Dan")
    lab.files.open(beas)
    assert shown(person) == ""
    person.answer("copy")
    assert (shown(person), lab.path.name) == (RIGHT, "my_raft_2.py")


@pytest.mark.parametrize("deletion", ["remove", "reset"])
def test_the_next_student_gets_a_new_file(person: Person, deletion: str) -> None:
    students = person.window.students
    students.ask_to_remove("Bea") if deletion == "remove" else students.ask_to_forget()
    person.answer("confirm")
    switch_to(person, "Dan")
    assert (shown(person), person.window.lab.path.name) == ("", "my_raft_2.py")


def test_the_exercises_behind_the_home_page_get_the_next_students_file(person: Person) -> None:
    person.home()
    assert person.window.context.get(Activities).is_at_home
    person.window.students.choose("Dan")
    assert person.window.lab.path.name == "my_raft_2.py"


def test_suspended_exercises_return_with_the_next_students_file(person: Person) -> None:
    person.window.controller.open(Session.of_settings(Settings()))
    person.window.students.choose("Dan")
    person.window.context.get(Activities).resume(Activity.EXERCISE)
    assert person.window.lab.path.name == "my_raft_2.py"


def test_an_open_draft_does_not_bring_a_removed_student_back(person: Person) -> None:
    write(person, "return (")
    person.window.students.ask_to_remove("Bea")
    person.answer("confirm")
    assert "Bea" not in person.window.progress.students()


def test_a_draft_survives_a_reset(person: Person) -> None:
    write(person, "return (")
    person.window.lab.close_file()
    person.window.students.ask_to_forget()
    person.answer("confirm")
    restart(person)
    assert shown(person) == "return ("


@pytest.mark.parametrize(("button", "kept"), [("bring-back", "return 1"), ("keep-file", RIGHT)])
def test_the_window_offers_code_that_a_stale_copy_replaced(
    person: Person, button: str, kept: str
) -> None:
    lab = person.window.lab
    stale = lab.path.read_bytes()
    write(person, "return 1")
    lab.close_file()
    lab.files.usual_file.write_bytes(stale)
    lab.open_exercise(RULE)
    click(person, button)
    assert (shown(person), lab.file.function(RULE).body) == (kept, kept)
    assert not panel(person).workbench.notice.isVisible()


def test_a_solved_version_comes_back_after_a_restart(person: Person, processes: Processes) -> None:
    click(person, "attack-rule")
    processes.report(RuleFinding(found=False, variant="none"), RULE)
    write(person, "return 1")
    restart(person)
    dialog = version_list(person)
    assert [(version.kind, version.code) for version in dialog.versions] == [(SOLVED, RIGHT)]
    dialog.findChild(QPushButton, "bring-back").click()
    assert (shown(person), person.window.lab.solved) == (RIGHT, {RULE})


def test_attacked_code_is_kept(person: Person, processes: Processes) -> None:
    click(person, "attack-rule")
    processes.report(RuleFailed("NameError", 1), RULE)
    write(person, "return 1")
    assert [(old.kind, old.code) for old in version_list(person).versions] == [(ATTACKED, RIGHT)]
