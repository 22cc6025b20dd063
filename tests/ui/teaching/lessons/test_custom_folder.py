"""Tests of the folder with custom lessons, and of invalid and unsafe lesson files."""

import os
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QFileDialog, QLabel

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from raftviz.ui.teaching.lessons.writing.own_lessons import MyLessonsDialog
from tests.teaching.lessons.sample_lessons import CRASH, HEAD
from tests.ui.base.files.file_dialogs import choose_file, file_dialog
from tests.ui.user import Person, SharedWindow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "mine.md").write_text(HEAD + CRASH)
    (tmp_path / "bad.md").write_text(HEAD + CRASH.replace("crashed", "crashd"))
    (tmp_path / "README.md").write_text("Nothing to learn.")
    return tmp_path


def title(person: Person) -> str:
    run = person.window.lessons.run
    return run.lesson.title if run else ""


def words(person: Person) -> str:
    person.home("own-lessons")
    return "\n".join(label.text() for label in person.window.home.page.sheet.findChildren(QLabel))


@pytest.mark.slow
def test_the_lessons_of_a_folder_are_listed_and_opened(person: Person, folder: Path) -> None:
    assert "own-lessons" not in person.home()
    person.home("more")["my-lessons"].click()
    person.window.findChild(MyLessonsDialog).choose.click()
    assert file_dialog(person).fileMode() is QFileDialog.FileMode.Directory
    choose_file(person, folder)
    assert "own-lessons" in person.home()
    person.home("own-lessons")["mine"].click()
    assert title(person) == "A test"


@pytest.mark.slow
def test_what_is_wrong_with_one_is_a_sentence_with_its_file_and_line(
    person: Person, folder: Path
) -> None:
    person.window.lessons.choose_folder(str(folder))
    assert f"{folder / 'bad.md'}:13: " in words(person)
    assert "README" not in words(person)


@pytest.mark.slow
def test_the_folder_is_remembered_and_can_be_forgotten(person: Person, folder: Path) -> None:
    person.window.lessons.choose_folder(str(folder))
    assert person.window.looks.preferences.lesson_folder == str(folder)
    person.press("Ctrl+Alt+Shift+O")
    assert "mine" not in person.home("own-lessons")


@pytest.mark.slow
def test_a_folder_that_is_gone_is_reported(person: Person, tmp_path: Path) -> None:
    person.window.lessons.choose_folder(str(tmp_path / "gone"))
    assert str(tmp_path / "gone") in words(person)
    assert "why-agree" in person.home("Elections")


@pytest.mark.slow
def test_one_that_is_called_like_a_shipped_one_does_not_hide_it(
    person: Person, folder: Path
) -> None:
    (folder / "01-why-agree.md").write_text(HEAD + CRASH)
    person.window.lessons.choose_folder(str(folder))
    assert str(folder / "01-why-agree.md") in words(person)
    QTest.mouseClick(person.home("Elections")["why-agree"], Qt.MouseButton.LeftButton)
    assert title(person) == read_file(find_lesson("why-agree")).title


@pytest.mark.slow
def test_a_lesson_is_opened_by_dropping_it(person: Person, folder: Path) -> None:
    person.drop(folder / "mine.md")
    assert title(person) == "A test"
    assert person.window.looks.preferences.recent == [str(folder / "mine.md")]


@pytest.mark.slow
def test_a_lesson_is_opened_as_files_are_and_continues_as_it_is_written(
    person: Person, folder: Path
) -> None:
    person.press("Ctrl+O")
    choose_file(person, folder / "mine.md")
    assert title(person) == "A test"
    (folder / "mine.md").write_text(HEAD.replace("A test", "Better") + CRASH)
    person.window.lessons.reloader.reload()
    assert title(person) == "Better"


STRANGE = {
    "binary": b"\x00\xff\x00",
    "endless": b"---\ntitle: A\ncluster: requests=1ms\nstart: |\n  run 24h\n---\n# S\n\ntext\n",
    "no-lesson": b"# Just some notes\n\nOf mine.\n",
    "large": b"---\ntitle: A\n---\n# S\n\n" + b"text " * 100_000,
    "long-title": b"---\ntitle: " + b"A" * 9_000 + b"\n---\n# S\n\ntext\n",
}


@pytest.mark.slow
def test_what_is_no_lesson_is_refused_in_one_sentence_and_all_stays(
    person: Person, tmp_path: Path
) -> None:
    before = person.session
    for name, content in STRANGE.items():
        path = tmp_path / f"{name}.md"
        path.write_bytes(content)
        person.drop(path)
        assert f"{path}:" in person.status
        assert "\n" not in person.status, name
        assert person.session is before, name


def test_a_lesson_with_a_picture_that_is_not_safe_is_refused(
    person: Person, tmp_path: Path
) -> None:
    path = tmp_path / "mine.md"
    path.write_text(f"{HEAD}\n# S\n\n![a plan](plan.svg)\n")
    (tmp_path / "plan.svg").write_text("<svg width='9' height='9'><image href='/dev/ptmx'/></svg>")
    person.drop(path)
    assert f"{path}:10: " in person.status
    assert "“/dev/ptmx”" in person.status


@pytest.mark.parametrize(
    "kind", [pytest.param("fifo", marks=pytest.mark.posix("needs named pipes or devices")), "dir"]
)
def test_a_pipe_and_a_folder_are_refused(person: Person, tmp_path: Path, kind: str) -> None:
    getattr(os, f"mk{kind}")(tmp_path / "no-file.md")
    person.drop(tmp_path / "no-file.md")
    assert "no-file.md" in person.status


@pytest.mark.slow
def test_text_from_a_lesson_file_is_not_parsed_as_html(person: Person, tmp_path: Path) -> None:
    evil = "<img src='file:///etc/hostname'>"
    path = tmp_path / "evil.md"
    question = f"```{{predict}} {evil}\n- {evil} `if leader`\n- b `if not leader`\n```\n"
    path.write_text(HEAD.replace("A test", evil) + f"\n# {evil}\n\n{evil}\n\n{question}")
    person.drop(path)
    view = person.window.panels["lessons"].view
    assert isinstance(view, LessonPanel)
    shown = [label for label in view.findChildren(QLabel) if "etc/hostname" in label.text()]
    assert len(shown) >= 4
    for label in shown:
        plain = label.textFormat() is Qt.TextFormat.PlainText
        assert plain or "&lt;img" in label.text()
