"""Unsaved text in the lesson editor survives a crash."""

import shutil
from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QPushButton
from pytestqt.qtbot import QtBot

from raftviz.ui.teaching.lessons.writing.drafts import NO_COPIES, LessonDrafts
from raftviz.ui.teaching.lessons.writing.editor import CHANGED_ELSEWHERE, LessonEditor, editor_of
from tests.ui.base.files.file_dialogs import choose_file
from tests.ui.teaching.lessons.writing.editor_window import TEXT, DirectCheck, person
from tests.ui.user import Person

pytestmark = pytest.mark.slow

__all__ = ["person"]

WORDS = 'Unsaved wörds.\n# of "other.md"\n'


@pytest.fixture
def drafts(person: Person, tmp_path: Path) -> LessonDrafts:
    made = LessonDrafts(
        person.window.context, tmp_path / "drafts", lambda: editor_of(person.window.context)
    )
    made.timer.setInterval(0)
    return made


@pytest.fixture
def editor(person: Person, drafts: LessonDrafts, tmp_path: Path) -> LessonEditor:
    editor = editor_of(person.window.context)
    editor.job._begin = DirectCheck
    (tmp_path / "mine.md").write_text(TEXT)
    editor.edit(tmp_path / "mine.md")
    return editor


def stored(tmp_path: Path) -> list[Path]:
    return [*tmp_path.glob("drafts/*/*.raft")]


@pytest.fixture
def crash(qtbot: QtBot, editor: LessonEditor, tmp_path: Path) -> Callable[[], None]:
    """Type some words. The result leaves the disk as a crash would, and empties the editor."""
    editor.text.insertPlainText(WORDS)
    qtbot.waitUntil(lambda: bool(stored(tmp_path)))

    def end() -> None:
        shutil.copytree(stored(tmp_path)[0].parent, tmp_path / "drafts" / "crashed")
        editor.text.undo()
        editor.reject()

    return end


def test_the_text_is_restored_but_not_saved(
    person: Person, drafts: LessonDrafts, editor: LessonEditor, crash: Callable[[], None]
) -> None:
    crash()
    drafts.offer()
    person.answer("restore")
    assert (editor.text.source, editor.is_modified) == (WORDS + TEXT, True)
    assert editor.path.read_text("utf-8") == TEXT


def test_the_text_of_a_deleted_lesson_is_restored(
    person: Person, drafts: LessonDrafts, editor: LessonEditor, crash: Callable[[], None]
) -> None:
    crash()
    editor.path.unlink()
    drafts.offer()
    person.answer("restore")
    editor.save(lambda: None)
    assert editor.path.read_text("utf-8") == WORDS + TEXT
    assert stored(editor.path.parent) == []


def test_a_restored_text_does_not_replace_later_changes(
    person: Person, drafts: LessonDrafts, editor: LessonEditor, crash: Callable[[], None]
) -> None:
    crash()
    editor.path.write_text(f"{TEXT}Later.")
    drafts.offer()
    person.answer("restore")
    assert editor.note.text() == CHANGED_ELSEWHERE
    editor.save()
    person.answer("cancel")
    assert editor.path.read_text("utf-8").endswith("Later.")


def test_a_postponed_draft_is_offered_with_its_lesson(
    person: Person, drafts: LessonDrafts, editor: LessonEditor, crash: Callable[[], None]
) -> None:
    crash()
    drafts.offer()
    person.answer("later")
    editor.edit(editor.path)
    person.answer("discard")
    assert stored(editor.path.parent) == []


@pytest.mark.usefixtures("crash")
def test_saving_deletes_the_draft(editor: LessonEditor, tmp_path: Path) -> None:
    editor.save(lambda: None)
    assert stored(tmp_path) == []


def test_the_editor_says_if_it_cannot_write_a_draft(
    qtbot: QtBot, editor: LessonEditor, tmp_path: Path
) -> None:
    (tmp_path / "drafts").write_text("not a folder")
    editor.text.insertPlainText(WORDS)
    qtbot.waitUntil(lambda: editor.note.text() == NO_COPIES)


def test_save_as_copies_the_pictures(person: Person, editor: LessonEditor, tmp_path: Path) -> None:
    (tmp_path / "dot.png").write_bytes(b"picture")
    (tmp_path / "new").mkdir()
    editor.text.appendPlainText("\n![A dot](dot.png)")
    editor.findChild(QPushButton, "save-as").click()
    choose_file(person, tmp_path / "new" / "other.md")
    QApplication.processEvents()
    assert (tmp_path / "new" / "dot.png").read_bytes() == b"picture"
