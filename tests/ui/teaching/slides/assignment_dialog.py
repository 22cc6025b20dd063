"""Operates the dialog in which a teacher creates an assignment."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt

from raftviz.teaching.homework import quiz_pool
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog
from raftviz.ui.teaching.slides.quiz_dialog import QuizDialog
from tests.ui.user import Person


@pytest.fixture
def dialog(person: Person, monkeypatch) -> AssignmentDialog:
    monkeypatch.setattr(quiz_pool, "POOL_SIZE", 2)
    person.window.command_actions["set-homework"].trigger()
    return person.window.findChild(AssignmentDialog)


def tick(dialog: AssignmentDialog, *targets: str) -> None:
    for target in targets:
        dialog.choices.entries[target].setCheckState(0, Qt.CheckState.Checked)
        if target.startswith("test:"):
            dialog.findChildren(QuizDialog)[-1].accept()


def question_of(dialog: AssignmentDialog, qtbot) -> ConfirmDialog:
    """Wait until the dialog asks something, or says that it has saved."""

    def shown() -> list[ConfirmDialog]:
        return [child for child in dialog.findChildren(ConfirmDialog) if child.isVisible()]

    qtbot.waitUntil(lambda: bool(shown()) or dialog.fault.isVisible(), timeout=120_000)
    assert shown(), dialog.fault.text()
    return shown()[0]


def saved(dialog: AssignmentDialog, path: Path, qtbot) -> Assignment:
    with qtbot.waitSignal(dialog.accepted):
        dialog.save(path)
        if (question := question_of(dialog, qtbot)).buttons[0].objectName() == "save":
            question.buttons[0].click()
        question_of(dialog, qtbot).buttons[0].click()
    return read_assignment(path.read_bytes())
