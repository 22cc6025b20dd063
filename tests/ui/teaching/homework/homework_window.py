"""A window with an assignment, and what a student does and sees in it."""

from collections.abc import Iterator
from pathlib import Path
from typing import TypeVar

import pytest
from PySide6.QtWidgets import QDialog, QFileDialog, QTableWidget
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.teaching.homework.identity_dialog import CorrectionDialog, IdentityDialog, WhoDialog
from raftviz.ui.teaching.homework.item_list import ItemList
from tests.ui.user import Person, open_window

Shown = TypeVar("Shown", bound=QDialog)

ASSIGNMENT = """---
title: Week 3
---

- 2 points: **Majority**

  ```{predict} How many of five servers are a majority?
  - [x] Three
  - [ ] Five `because: A majority needs all servers.`
  ```
- 3 points: **Terms**

  ```{predict} How many leaders can a term have?
  - [x] At most one
  - [ ] Two `because: Each partition elects a leader.`
  ```
- 4 points: [Who can win?](lesson:split-votes#two-and-two)
- 5 points: [Voting](exercise:may_vote)
- 10 points: [Test](test:personal)
"""


@pytest.fixture
def person(qtbot: QtBot, tmp_path: Path) -> Iterator[Person]:
    """A student who has dropped the assignment on the window."""
    (tmp_path / "week.plan.md").write_text(ASSIGNMENT, encoding="utf-8")
    (tmp_path / "class").mkdir()
    with open_window(qtbot, Session.of_settings(Settings())) as person:
        person.drop(tmp_path / "week.plan.md")
        postpone_name(person)
        yield person
        for dialog in person.window.findChildren(QDialog):
            dialog.reject()


def shown(person: Person, kind: type[Shown]) -> Shown:
    (dialog,) = (widget for widget in person.window.findChildren(kind) if widget.isVisible())
    return dialog


def postpone_name(person: Person) -> None:
    """Answer “Who are you?” as the student who was here last. Without a name, click “Later”."""
    dialog, student = shown(person, WhoDialog), person.window.lessons.progress.store.student
    if student in dialog.claims:
        dialog.claims[student].click()
    dialog.known.get(student, dialog.later).click()


def open_item(person: Person, number: int) -> None:
    [*shown(person, ItemList).buttons.values()][number].click()


def answer(person: Person, number: int, text: str) -> None:
    """Answer the question of an item, and go back to the list with the main button of the lesson."""
    open_item(person, number)
    lessons = person.window.lessons
    options = [option.text for option in lessons.run.current.question.options]
    lessons.steps.answer(options.index(text))
    person.window.panels["lessons"].view.buttons.on.click()


def identify(person: Person, name: str, student_id: str, claimed: str | None = "") -> None:
    """Enter a name and an id. If the dialog asks about work without a name, claim that of ``claimed``."""
    dialog = shown(person, IdentityDialog)
    if claimed in dialog.claims:
        dialog.claims[claimed].click()
    _submit(dialog, name, student_id)


def correct(person: Person, name: str, student_id: str) -> None:
    """Fix a typo, starting from the list of the homework."""
    shown(person, ItemList).correct.click()
    _submit(shown(person, CorrectionDialog), name, student_id)


def _submit(dialog: IdentityDialog | CorrectionDialog, name: str, student_id: str) -> None:
    dialog.name.setText(name)
    dialog.student_id.setText(student_id)
    dialog.go_on.click()


def save_in(person: Person, folder: Path) -> Path:
    """Accept the suggested name in the file dialog."""
    dialog = shown(person, QFileDialog)
    path = folder / Path(dialog.selectedFiles()[0]).name
    dialog.reject()
    dialog.fileSelected.emit(str(path))
    return path


def points(person: Person) -> list[float]:
    return [state.score.points for state in shown(person, ItemList).states]


def cells(table: QTableWidget) -> list[list[str]]:
    columns = range(table.columnCount())
    return [[table.item(row, at).text() for at in columns] for row in range(table.rowCount())]


def click_show_me(person: Person) -> None:
    person.window.panels["lessons"].view.buttons.show_me.click()


def state(person: Person, number: int):
    person.window.homework.bar.list.click()
    items = shown(person, ItemList)
    items.reject()
    return items.states[number]
