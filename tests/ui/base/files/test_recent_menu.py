"""Test that a person can restore or discard each of many unsaved runs."""

import os
from pathlib import Path

import pytest
from PySide6.QtGui import QAction

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.files.autosave import AutosaveController
from raftviz.ui.base.files.recent_menu import UNSAVED_IN_MENU, UnsavedRunsDialog
from tests.files.session_files import abandon, written
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow

RUNS = 12


@pytest.fixture
def person(shared_window: SharedWindow, tmp_path: Path) -> Person:
    """A person with unsaved runs whose titles are numbers. The run “0” is the oldest."""
    for number in range(RUNS):
        folder = tmp_path / str(number)
        abandon(folder, written(Session.of_settings(Settings(), str(number))))
        os.utime(next(folder.glob("*/session.raft")), (number, number))
        next(folder.iterdir()).rename(tmp_path / f"copy {number}")
        folder.rmdir()
    person = shared_window.open(Session.of_settings(Settings()))
    window = person.window
    window.filing.autosave = AutosaveController(
        window.context, window.filing, window.opener, tmp_path
    )
    window.recent.fill()
    return person


def open_list(person: Person) -> UnsavedRunsDialog:
    person.window.recent.findChild(QAction, "all-unsaved").trigger()
    return person.window.findChildren(UnsavedRunsDialog)[-1]


def test_the_menu_lists_only_a_few_runs(person: Person) -> None:
    names = [action.objectName() for action in person.window.recent.actions()]
    assert names.count("unsaved-session") == UNSAVED_IN_MENU


def test_the_oldest_run_can_be_restored(person: Person) -> None:
    dialog = open_list(person)
    dialog.runs.setCurrentRow(RUNS - 1)
    dialog.restore.click()
    assert person.session.title == "0"


@pytest.mark.parametrize(("answer", "left"), [("discard", RUNS - 2), ("cancel", RUNS)])
def test_the_selected_runs_are_discarded_only_after_a_confirmation(
    person: Person, answer: str, left: int
) -> None:
    dialog = open_list(person)
    dialog.runs.item(1).setSelected(True)
    dialog.discard.click()
    person.answer(answer)

    titles = [run.title for run in person.window.filing.autosave.unsaved_sessions()]
    assert titles == [str(number) for number in reversed(range(left))]
    assert dialog.runs.count() == left
    dialog.reject()
