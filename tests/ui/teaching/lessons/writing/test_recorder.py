"""Tests that the author of a lesson can record actions and add them to the lesson."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.authoring.checker import check_file
from raftviz.teaching.lessons.library.catalog import read_file
from raftviz.teaching.lessons.model.blocks import LessonAction, Solution
from raftviz.ui.teaching.lessons.writing.action_recorder import (
    ENDED,
    NOTHING_DONE,
    RecordedActionsDialog,
)
from raftviz.ui.teaching.lessons.writing.editor import editor_of
from tests.teaching.lessons.sample_lessons import CRASH, HEAD, PREDICTION
from tests.ui.user import Person, open_window

BARE = CRASH[: CRASH.index("```{solution}")]


@pytest.fixture
def person(qtbot: QtBot, tmp_path: Path) -> Iterator[Person]:
    with open_window(qtbot, Session.of_settings(Settings(seed=4))) as user:
        user.window.context.preferences.lesson_folder = str(tmp_path)
        yield user


@pytest.fixture
def file(tmp_path: Path) -> Path:
    path = tmp_path / "mine.md"
    path.write_text(HEAD + BARE + PREDICTION)
    return path


def record(person: Person) -> RecordedActionsDialog:
    """Record 50 ms of simulation and a crash of S1."""
    person.press("[")  # 1/20×
    person.press("Ctrl+Alt+R")
    person.press("Space")
    person.wait(1.0, frames=5)
    person.press("Space")
    person.press("1")
    person.press("K")
    person.press("Ctrl+Alt+R")
    (shown,) = (d for d in person.window.findChildren(RecordedActionsDialog) if d.isVisible())
    return shown


def click(person: Person, button: object) -> None:
    QTest.mouseClick(button, Qt.MouseButton.LeftButton)
    person.return_to_window()


@pytest.mark.slow
def test_what_is_done_is_shown_and_copied(person: Person) -> None:
    shown = record(person)
    assert shown.text.toPlainText() == "```{do}\nrun 50ms\ncrash S1\n```\n"
    click(person, shown.copy)
    assert QGuiApplication.clipboard().text() == "```{do}\nrun 50ms\ncrash S1\n```\n"


@pytest.mark.slow
def test_the_window_says_that_it_records_and_how_much(person: Person) -> None:
    command = person.window.command_actions["record-acts"]
    before = command.text()
    person.press("Ctrl+Alt+R")
    light = person.window.recorder._light
    assert light.isVisible()
    person.press("1")
    person.press("K")
    assert "1" in light.text()
    assert command.text() != before


def test_nothing_done_is_nothing_to_keep(person: Person) -> None:
    person.press("Ctrl+Alt+R")
    person.press("Ctrl+Alt+R")
    assert person.status == NOTHING_DONE
    assert not person.window.recorder._light.isVisible()


@pytest.mark.long
def test_it_is_written_into_ones_own_lesson_which_continues_with_it(
    person: Person, file: Path
) -> None:
    assert "has no solution" in str(check_file(file, {"mine"}))
    person.window.lessons.open(str(file))
    shown = record(person)
    shown.kind.setCurrentIndex(1)
    click(person, shown.write)
    assert check_file(file, {"mine"}) == []
    steps = read_file(file).steps
    assert isinstance(steps[0].blocks[-1], Solution)
    assert len(steps) == 2


@pytest.mark.long
@pytest.mark.parametrize("bundled", ["", "a-leader-falls"])
@pytest.mark.parametrize(("purpose", "kind"), [(0, LessonAction), (1, Solution)])
def test_without_an_own_lesson_the_actions_start_one(
    person: Person, tmp_path: Path, bundled: str, purpose: int, kind: type
) -> None:
    if bundled:
        person.window.lessons.open(bundled)
        person.window.lessons.steps.go(1)  # The question of the first step permits no action.
    shown = record(person)
    shown.kind.setCurrentIndex(purpose)
    click(person, shown.write)
    if not bundled:
        person.answer("discard")  # this window makes no automatic copy of the session
    path = tmp_path / "my-lesson.md"
    assert person.window.lessons.path == path
    assert isinstance(read_file(path).steps[0].blocks[-1], kind)
    assert check_file(path, set()) == []


@pytest.mark.long
def test_a_change_by_another_program_is_kept(person: Person, file: Path) -> None:
    person.window.lessons.open(str(file))
    shown = record(person)
    file.write_text(file.read_text("utf-8").replace("A test", "Changed"))
    click(person, shown.write)
    assert read_file(file).title == "Changed"
    assert isinstance(read_file(file).steps[0].blocks[-1], LessonAction)


@pytest.mark.long
def test_the_actions_join_unsaved_text_in_the_editor(person: Person, file: Path) -> None:
    person.window.lessons.open(str(file))
    editor = editor_of(person.window.context)
    editor.edit(file)
    editor.text.insert_part("Unsaved words.")
    person.return_to_window()
    click(person, record(person).write)
    text = editor.text.source
    editor.text.document().setModified(False)
    assert "Unsaved words.\n\n```{do}" in text


@pytest.mark.slow
def test_the_editor_uncovers_the_cluster_during_a_recording(person: Person, file: Path) -> None:
    editor = editor_of(person.window.context)
    editor.edit(file)
    editor.findChild(QPushButton, "record").click()
    assert not editor.isVisible()
    person.window.recorder.toggle()
    assert editor.isVisible()


@pytest.mark.slow
def test_another_session_ends_the_recording(person: Person) -> None:
    person.press("Ctrl+Alt+R")
    person.window.controller.open(Session.of_settings(Settings()))
    assert person.status == ENDED
