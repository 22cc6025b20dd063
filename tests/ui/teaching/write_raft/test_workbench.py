"""Tests of writing a function in the window."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft import rule_search
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.teaching.write_raft.rule_search import RuleFailed, RuleFinding
from raftviz.teaching.write_raft.student_file import StudentFile
from raftviz.ui.teaching.write_raft import file_choice
from raftviz.ui.teaching.write_raft.code_editor import CodeEditor
from raftviz.ui.teaching.write_raft.file_notice import NO_PRINTING
from raftviz.ui.teaching.write_raft.workbench import STORM_TITLE
from tests.ui.teaching.write_raft.attack_processes import Processes
from tests.ui.teaching.write_raft.trial_panel import choose, click, panel, pick
from tests.ui.user import Person, open_window

pytestmark = pytest.mark.slow

RULE = "may_vote"


@pytest.fixture
def processes(monkeypatch: pytest.MonkeyPatch) -> Processes:
    made = Processes()
    monkeypatch.setattr(rule_search, "RuleProcess", made.begin)
    return made


@pytest.fixture
def person(qtbot: QtBot, processes: Processes) -> Iterator[Person]:
    with open_window(qtbot, Session.of_settings(Settings(seed=7))) as user:
        processes.attacks = user.window.lab.attacks
        user.window.lab.open_exercise(RULE)
        QApplication.processEvents()
        yield user


def editor(person: Person) -> CodeEditor:
    return panel(person).workbench.editor


def write(person: Person, code: str) -> None:
    QTest.keyClicks(person.window.focusWidget(), code)


def press(person: Person, key: str) -> None:
    """Press a key as the system would, so that the widget with the focus gets it."""
    combination = QKeySequence(key)[0]
    QTest.keyClick(person.window.windowHandle(), combination.key(), combination.keyboardModifiers())
    QApplication.processEvents()


def saved(person: Person) -> str:
    return StudentFile(person.window.lab.path, ProgressStore().code).code(RULE)


def switch_to(person: Person, student: str) -> None:
    person.window.students.choose(student)
    QApplication.processEvents()


@pytest.mark.long
def test_the_file_is_created_only_when_the_student_types(person: Person, qtbot: QtBot) -> None:
    path = file_choice.documents_folder() / "my_raft.py"
    click(person, "next-rule")
    click(person, "previous-rule")
    assert not path.exists()
    editor(person).setFocus()
    write(person, "return 1")
    qtbot.waitUntil(path.exists)
    assert saved(person) == "return 1"


def test_keys_stay_in_the_editor(person: Person) -> None:
    used: list[str] = []
    for name, action in person.window.command_actions.items():
        action.triggered.connect(lambda _=False, name=name: used.append(name))
    for key in ("Ctrl+Z", "W", "Space", "1", "/", "Left", "Home", "Del", "Esc", "Ctrl+S"):
        press(person, key)
    assert not used
    assert editor(person).source == " 1/"


@pytest.mark.long
def test_tab_leaves_the_editor_after_esc(person: Person) -> None:
    press(person, "Tab")
    assert editor(person).hasFocus()
    press(person, "Esc")
    press(person, "Tab")
    assert not editor(person).hasFocus()


def test_code_that_survives_is_solved_and_kept_for_homework(
    person: Person, processes: Processes
) -> None:
    write(person, "return voted_for in (0, candidate_id)")
    press(person, "Ctrl+Return")
    processes.report(RuleFinding(found=False, variant="none"), RULE)
    assert person.window.lab.solved == {RULE}
    assert person.window.progress.evidence.code(RULE) == person.window.lab.path.read_text("utf-8")


def test_an_error_is_marked_on_the_line_with_its_number(
    person: Person, processes: Processes
) -> None:
    editor(person).insertPlainText("a = 1\nreturn nope")
    click(person, "attack-rule")
    line = person.window.lab.text.split("\n").index("    return nope") + 1
    processes.report(RuleFailed("NameError", line), RULE)
    ((cursor, _),) = editor(person).marks
    assert cursor.block().text() == "return nope"
    assert editor(person).first_number + cursor.blockNumber() == line


def test_a_syntax_error_is_marked_instead_of_attacked(person: Person, processes: Processes) -> None:
    write(person, "return (")
    press(person, "Ctrl+Return")
    assert editor(person).marks
    assert not processes.running


@pytest.mark.long
def test_each_student_gets_their_own_draft_back(person: Person) -> None:
    switch_to(person, "Ann")
    editor(person).insertPlainText("return (")
    anns = person.window.lab.path
    switch_to(person, "Bob")
    editor(person).undo()
    assert (editor(person).source, person.window.lab.path.name) == ("", "my_raft_2.py")
    switch_to(person, "Ann")
    assert (editor(person).source, person.window.lab.path) == ("return (", anns)


@pytest.mark.long
def test_quitting_keeps_the_draft(person: Person) -> None:
    write(person, "return (")
    person.window.lab.let_go()
    person.window.lab.open_exercise(RULE)
    assert editor(person).source == "return ("


def test_an_unconfirmed_file_in_the_documents_is_not_opened(
    person: Person, processes: Processes
) -> None:
    lab = person.window.lab
    lab.close_file()
    (file_choice.documents_folder() / "my_raft.py").write_text("def may_vote(a, b): return 1")
    lab.show()
    assert lab.path.name == "my_raft_2.py"
    assert not processes.running


def save_outside(person: Person, code: str) -> None:
    other = StudentFile(person.window.lab.path, ProgressStore().code)
    other.edit(RULE, code)
    other.save()


@pytest.mark.long
def test_an_outside_save_shows_up(person: Person, qtbot: QtBot) -> None:
    write(person, "return 1")
    press(person, "Ctrl+S")
    save_outside(person, "return 2")
    qtbot.waitUntil(lambda: editor(person).source == "return 2")


def test_undo_brings_back_what_an_outside_save_replaced(person: Person) -> None:
    write(person, "return 1")
    press(person, "Ctrl+S")
    write(person, "3")
    save_outside(person, "return 2")
    press(person, "Ctrl+S")
    assert editor(person).source == "return 2"
    QTest.keyClick(editor(person), Qt.Key.Key_Z, Qt.KeyboardModifier.ControlModifier)
    assert editor(person).source == "return 13"


@pytest.mark.long
def test_a_read_only_file_can_be_continued_as_a_copy(person: Person, tmp_path: Path) -> None:
    write(person, "return 1")
    press(person, "Ctrl+S")
    person.window.lab.path.chmod(0o444)
    write(person, "3")
    press(person, "Ctrl+S")
    click(person, "save-copy")
    choose(person, tmp_path / "copy.py")
    assert (person.window.lab.path.name, saved(person)) == ("copy.py", "return 13")


@pytest.mark.long
def test_the_list_opens_an_exercise_by_its_name(person: Person) -> None:
    title = EXERCISES["merge_entries"].title
    pick(person, "exercise-list", title)
    workbench = panel(person).workbench
    assert workbench.title.text() == title
    assert "log.truncate_from(index)" in workbench.prompt.toPlainText()


@pytest.mark.long
def test_a_rule_without_an_exercise_is_added_to_the_file(person: Person) -> None:
    person.window.lab.open_exercise("first_write")
    write(person, "return 1")
    press(person, "Ctrl+S")
    assert (
        StudentFile(person.window.lab.path, ProgressStore().code).code("first_write") == "return 1"
    )


def test_a_syntax_error_hides_the_last_verdict(person: Person) -> None:
    write(person, "return 1 => 2")
    click(person, "attack-rule")
    assert not panel(person).workbench.card.isVisible()


def test_a_note_says_that_print_shows_nothing(person: Person) -> None:
    write(person, "print(voted_for)")
    assert panel(person).workbench.notice.accessibleName() == NO_PRINTING


def test_a_long_verdict_leaves_the_buttons_whole(person: Person, processes: Processes) -> None:
    write(person, "return 1")
    click(person, "attack-rule")
    processes.report(RuleFailed("It failed. " * 500, 1), RULE)
    QApplication.processEvents()
    buttons = panel(person).workbench.card.buttons
    assert buttons.visibleRegion().boundingRect().height() >= buttons.sizeHint().height() > 0


def test_the_storm_replaces_the_task_until_the_next_exercise(person: Person) -> None:
    workbench = panel(person).workbench
    person.window.lab.attacks.storm()
    assert (workbench.title.text(), workbench.prompt.isHidden()) == (STORM_TITLE, True)
    workbench.next.click()
    assert not workbench.prompt.isHidden()
