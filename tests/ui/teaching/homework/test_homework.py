"""A student does homework and hands it in, and a teacher grades it, in one window."""

import csv
import zipfile
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialog, QFileDialog, QLabel, QProgressDialog
from pytestqt.qtbot import QtBot

from raftviz.teaching.homework.roster import TableForm
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.ui.base.widgets import chunked_task
from raftviz.ui.teaching.homework.controller import HomeworkController
from raftviz.ui.teaching.homework.grades_dialog import GradesDialog
from raftviz.ui.teaching.homework.grading_dialog import GradingDialog
from raftviz.ui.teaching.homework.identity_dialog import WhoDialog
from raftviz.ui.teaching.homework.item_list import ItemList
from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog
from tests.ui.teaching.homework.homework_window import (
    ASSIGNMENT,
    answer,
    cells,
    click_show_me,
    identify,
    open_item,
    person,
    points,
    postpone_name,
    save_in,
    shown,
)
from tests.ui.user import Person

__all__ = ["person"]  # fixtures


@pytest.mark.long
def test_homework_gets_from_the_assignment_to_the_table(
    person: Person, qtbot: QtBot, tmp_path: Path
) -> None:
    answer(person, 0, "Three")
    answer(person, 1, "Two")
    assert points(person) == [2, 0, 0, 0, 0]
    assert [bool(state.left) for state in shown(person, ItemList).states] == [False] * 2 + [
        True
    ] * 3
    shown(person, ItemList).hand_in.click()
    identify(person, "Zoë Ångström", "1815")
    file = save_in(person, tmp_path / "class")
    person.answer("close")

    with zipfile.ZipFile(tmp_path / "moodle.zip", "w") as archive:
        archive.write(file, f"Zoë_12_assignsubmission_file/{file.name}")
        archive.writestr("notes.txt", "Sorry, I was ill.")
    person.drop(tmp_path / "moodle.zip")
    shown(person, GradingDialog).start.click()
    person.answer("skip-code")
    qtbot.waitUntil(lambda: bool(person.window.findChildren(GradesDialog)), timeout=60_000)
    grades = shown(person, GradesDialog)
    assert cells(grades.grades) == [["1815", "Zoë Ångström", "2", "2", "0", *["no work"] * 3]]
    assert "Each partition elects a leader." in cells(grades.mistakes)[0][-1]
    assert [row[2] for row in cells(grades.mistakes)] == ["1 of 1"]
    assert [row[0] for row in cells(grades.facts)] == ["notes.txt"]
    grades.forms.actions()[[*TableForm].index(TableForm.MOODLE)].trigger()
    table = save_in(person, tmp_path).read_text(encoding="utf-8")
    assert [*csv.reader(table.splitlines())][1] == ["1815", "Zoë Ångström", "2"]


@pytest.mark.long
def test_a_student_keeps_the_answers_in_a_corrected_assignment(
    person: Person, tmp_path: Path
) -> None:
    answer(person, 0, "Three")
    answer(person, 1, "Two")
    shown(person, ItemList).reject()
    editor, path = AssignmentDialog(person.window.context), tmp_path / "week.plan.md"
    person.window.context.open_dialog(editor)
    editor.load(path)
    corrected = ASSIGNMENT.replace("[x] At", "[ ] At").replace("[ ] Two", "[x] Two")
    editor.slides = [*read_plan(corrected.replace("term have?", "term have ?").encode()).slides]
    editor.save(path)
    person.answer("reword")
    person.answer("done")
    person.drop(path)
    postpone_name(person)
    assert points(person)[:2] == [2, 3]


@pytest.mark.slow
def test_a_step_opens_at_this_step(person: Person) -> None:
    open_item(person, 2)
    assert person.window.lessons.run.current.step.id == "two-and-two"


@pytest.mark.slow
def test_an_exercise_opens_in_write_raft(person: Person) -> None:
    open_item(person, 3)
    assert person.window.lab.rule == "may_vote"


@pytest.mark.long
def test_a_test_begins_only_with_a_student_id(person: Person) -> None:
    item = shown(person, ItemList).states[4].item
    open_item(person, 4)
    identify(person, "Ada", "")
    assert person.window.lessons.run is None
    identify(person, "Ada", "7")
    assert item.is_lesson(person.window.lessons.run.lesson, "7")


@pytest.mark.long
@pytest.mark.parametrize("student", ["", "Ada"])
@pytest.mark.parametrize("is_mine", [True, False])
def test_work_without_a_name_is_taken_over_only_on_request(
    person: Person, student: str, *, is_mine: bool
) -> None:
    answer(person, 0, "Three")
    person.window.students.choose(student)
    shown(person, ItemList).hand_in.click()
    identify(person, "Ada", "7", claimed="" if is_mine else None)
    if is_mine == bool(student):  # The choice changes the points that the dialog has shown.
        person.answer("save")
    shown(person, QFileDialog).reject()
    person.window.homework.bar.list.click()
    assert points(person)[0] == (2 if is_mine else 0)


def test_homework_is_offered_after_a_restart_until_it_is_closed(person: Person) -> None:
    restarted = HomeworkController(person.window.context)
    assert restarted.bar.isVisible()
    restarted.bar.closing.click()
    assert not restarted.bar.isVisible()
    assert HomeworkController(person.window.context).bar is None


@pytest.mark.slow
def test_an_assignment_with_an_error_names_the_cause(person: Person, tmp_path: Path) -> None:
    shown(person, ItemList).reject()
    (tmp_path / "week.plan.md").write_text(ASSIGNMENT.replace("may_vote", "vote"), encoding="utf-8")
    person.window.homework.bar.list.click()
    assert "“vote”" in person.question().details


@pytest.mark.slow
def test_grading_can_be_canceled(
    person: Person, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(chunked_task, "DIALOG_DELAY_S", 0)
    monkeypatch.setattr(chunked_task, "SLICE_S", 0)
    shown(person, ItemList).reject()
    (tmp_path / "class" / "a.raftviz-homework").touch()
    person.drop(tmp_path / "class")
    shown(person, GradingDialog).start.click()
    person.question().buttons[0].click()  # ``answer`` would let the grading continue
    shown(person, QProgressDialog).reject()
    assert not any(dialog.isVisible() for dialog in person.window.findChildren(QDialog))
    assert "canceled" in person.status


@pytest.mark.long
@pytest.mark.parametrize(("choice", "left"), [("cancel", "1 question left"), ("show-solution", "")])
def test_show_me_takes_points_only_if_the_student_agrees(
    person: Person, choice: str, left: str
) -> None:
    open_item(person, 0)
    click_show_me(person)
    person.answer(choice)
    person.window.homework.bar.list.click()
    assert shown(person, ItemList).states[0].left == left


@pytest.mark.slow
def test_enter_does_not_agree_to_show_me(person: Person) -> None:
    open_item(person, 0)
    click_show_me(person)
    QTest.keyClick(person.question(), Qt.Key.Key_Return)
    person.window.homework.bar.list.click()
    assert shown(person, ItemList).states[0].left


@pytest.mark.slow
def test_show_me_does_not_ask_without_open_points(person: Person) -> None:
    answer(person, 0, "Three")
    open_item(person, 0)
    click_show_me(person)
    assert not any(dialog.isVisible() for dialog in person.window.findChildren(QDialog))


@pytest.mark.slow
def test_show_me_does_not_ask_in_another_lesson(person: Person) -> None:
    open_item(person, 0)
    assert person.window.lessons.open("split-votes")
    person.window.lessons.steps.show_me()
    assert not any(dialog.isVisible() for dialog in person.window.findChildren(QDialog))


@pytest.mark.slow
def test_show_me_takes_no_focus_in_homework(person: Person) -> None:
    open_item(person, 0)
    buttons = person.window.panels["lessons"].view.buttons
    assert not buttons.isAncestorOf(person.window.focusWidget())
    assert buttons.show_me.focusPolicy() == Qt.FocusPolicy.NoFocus


@pytest.mark.slow
def test_the_bar_shows_the_title_after_a_restart(person: Person) -> None:
    assert HomeworkController(person.window.context).bar.title.accessibleName() == "Week 3"


@pytest.mark.slow
def test_the_bar_names_a_damaged_file_after_a_restart(person: Person, tmp_path: Path) -> None:
    (tmp_path / "week.plan.md").write_bytes(b"---\ntitle: [\xff\n")
    assert HomeworkController(person.window.context).bar.title.accessibleName() == "week.plan.md"


@pytest.mark.slow
def test_the_home_page_leads_to_the_open_homework(person: Person) -> None:
    shown(person, ItemList).reject()
    tile = person.home()["homework"]
    assert tile.about.text() == "Week 3"
    tile.click()
    assert shown(person, ItemList).states


def reasons(person: Person) -> list[str]:
    """Return for each item why points are lost, if the list shows this."""
    items = shown(person, ItemList)
    texts = {label.text() for label in items.findChildren(QLabel)}
    return [state.reason if state.reason in texts else "" for state in items.states]


@pytest.mark.long
def test_the_list_names_a_wrong_first_answer(person: Person) -> None:
    answer(person, 0, "Three")
    answer(person, 1, "Two")
    wrong = "You got 1 question wrong on the first try, and only that try counts."
    assert reasons(person) == ["", wrong, "", "", ""]


@pytest.mark.long
@pytest.mark.parametrize("number", [0, 2])
def test_the_list_names_a_shown_solution(person: Person, number: int) -> None:
    open_item(person, number)
    click_show_me(person)
    person.answer("show-solution")
    person.window.homework.bar.list.click()
    assert reasons(person)[number] == "You used “Show me”."


@pytest.mark.slow
def test_opening_homework_again_needs_only_a_click_on_the_name(
    person: Person, tmp_path: Path
) -> None:
    shown(person, ItemList).reject()
    person.drop(tmp_path / "week.plan.md")
    identify(person, "Ada", "7")
    shown(person, ItemList).reject()
    person.drop(tmp_path / "week.plan.md")
    shown(person, WhoDialog).known["Ada"].click()
    assert "Ada 7" in shown(person, ItemList).summary.text()


@pytest.mark.slow
def test_the_list_has_no_gap_after_a_wrong_answer(person: Person, qapp) -> None:
    answer(person, 0, "Five")
    qapp.processEvents()
    items = shown(person, ItemList)
    assert items.height() <= items.preferred_size().height()
