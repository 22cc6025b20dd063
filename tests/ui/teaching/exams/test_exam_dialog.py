"""A teacher creates an exam in the window."""

from pathlib import Path

import pytest
from PySide6.QtCore import QLocale
from PySide6.QtWidgets import QAbstractButton, QFileDialog

from raftviz.teaching.exams.exam_file import read_exam
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.teaching.exams.dialog import ExamDialog
from raftviz.ui.teaching.exams.pages import local_paper
from tests.teaching.exams.stored_exam import STORED
from tests.ui.teaching.slides.class_window import person
from tests.ui.user import Person

__all__ = ["person"]


@pytest.fixture
def dialog(person: Person, qtbot, monkeypatch) -> ExamDialog:
    monkeypatch.setattr("raftviz.teaching.exams.exam.random_seed", lambda: 1)
    person.window.command_actions["exam"].trigger()
    found = person.window.findChild(ExamDialog)
    found.groups.setValue(1)
    qtbot.waitUntil(lambda: found.exam is not None, timeout=60_000)
    return found


@pytest.mark.long
def test_the_button_replaces_only_its_question_until_undone(dialog: ExamDialog, qtbot) -> None:
    before = dialog.preview.sheet.exam.questions
    dialog.preview.buttons[1].click()
    qtbot.waitUntil(lambda: dialog.exam is not None, timeout=60_000)
    after = dialog.preview.sheet.exam.questions
    assert [old == new for old, new in zip(before, after, strict=True)] == [True, False, True]
    dialog.undo.click()
    qtbot.waitUntil(lambda: dialog.exam is not None, timeout=60_000)
    assert dialog.preview.sheet.exam.questions == before


@pytest.mark.slow
def test_another_key_is_replaced_only_after_a_question(dialog: ExamDialog, tmp_path: Path) -> None:
    sheets, key = tmp_path / "final.pdf", tmp_path / "final-key.pdf"
    key.write_bytes(b"%PDF-old")
    dialog.save(sheets)
    assert (sheets.exists(), key.read_bytes()) == (False, b"%PDF-old")
    dialog.findChild(QAbstractButton, "replace").click()
    assert sheets.exists()
    assert key.read_bytes().startswith(b"%PDF-1")


@pytest.mark.long
def test_the_button_draws_other_questions(dialog: ExamDialog, qtbot, monkeypatch) -> None:
    before = dialog.exam
    monkeypatch.setattr("raftviz.teaching.exams.exam.random_seed", lambda: 2)
    dialog.others.click()
    qtbot.waitUntil(lambda: dialog.exam is not None, timeout=60_000)
    assert not {*before.questions} & {*dialog.exam.questions}


@pytest.mark.slow
def test_the_saved_file_has_the_exam_of_the_preview(dialog: ExamDialog, tmp_path: Path) -> None:
    dialog.title.setText("Prüfung 2")
    dialog.save(tmp_path / "final")
    saved = read_exam(tmp_path / "final.raftviz-exam")
    assert (saved.title, saved) == ("Prüfung 2", dialog.preview.sheet.exam)


@pytest.mark.long
@pytest.mark.parametrize("sheet", [(), ("teach",)])
def test_a_saved_exam_opens_from_the_home_page_behind_the_dialog(
    person: Person, dialog: ExamDialog, tmp_path: Path, sheet: tuple[str, ...]
) -> None:
    person.home(*sheet)
    dialog.save(tmp_path / "final")
    dialog.reject()
    person.window.home.page.sheet.findChild(QAbstractButton, "recent").click()
    assert "final.raftviz-exam" in person.window.findChildren(ExamDialog)[-1].windowTitle()


@pytest.fixture
def opened(person: Person, qtbot, tmp_path: Path) -> ExamDialog:
    path = tmp_path / "final.raftviz-exam"
    path.write_bytes(STORED.read_bytes())
    person.window.opener.open_paths([str(path)])
    found = person.window.findChild(ExamDialog)
    qtbot.waitUntil(lambda: found.exam is not None, timeout=60_000)
    return found


@pytest.mark.slow
def test_an_opened_exam_is_printed_without_a_question(opened: ExamDialog, tmp_path: Path) -> None:
    assert opened.preview.sheet.exam == read_exam(STORED)
    opened.save(tmp_path / "final.pdf")
    assert {path.name for path in tmp_path.glob("*.pdf")} == {"final.pdf", "final-key.pdf"}


@pytest.mark.slow
@pytest.mark.usefixtures("opened")
def test_an_opened_exam_is_a_recent_file(person: Person, tmp_path: Path) -> None:
    assert person.window.preferences.recent[:1] == [str(tmp_path / "final.raftviz-exam")]


@pytest.mark.slow
def test_a_replacement_keeps_the_other_questions_of_a_file(opened: ExamDialog, qtbot) -> None:
    opened.preview.buttons[1].click()
    qtbot.waitUntil(lambda: opened.exam is not None, timeout=60_000)
    pairs = zip(read_exam(STORED).questions, opened.exam.questions, strict=True)
    assert [old == new for old, new in pairs] == [True, False, True, True]


@pytest.mark.slow
def test_a_damaged_exam_gets_a_message_and_no_preview(person: Person, tmp_path: Path) -> None:
    path = tmp_path / "final.raftviz-exam"
    path.write_bytes(STORED.read_bytes()[:500])
    person.window.opener.open_paths([str(path)])
    assert "the exam is damaged" in person.status
    assert person.window.findChild(ExamDialog) is None


def test_the_locale_chooses_the_paper() -> None:
    papers = [local_paper(QLocale(name)) for name in ("en_US", "fr_CA", "en_GB", "de_DE", "C")]
    assert papers == ["Letter", "Letter", "A4", "A4", "A4"]


@pytest.mark.slow
def test_confirming_the_sheets_does_not_confirm_another_exam(
    dialog: ExamDialog, tmp_path: Path
) -> None:
    sheets, other = tmp_path / "final.pdf", tmp_path / "final.raftviz-exam"
    sheets.write_bytes(b"%PDF-old")
    other.write_bytes(STORED.read_bytes())
    dialog.save(sheets)
    assert other.name in dialog.findChild(ConfirmDialog).question
    assert (sheets.read_bytes(), other.read_bytes()) == (b"%PDF-old", STORED.read_bytes())


@pytest.mark.slow
def test_saving_the_same_exam_again_asks_nothing(dialog: ExamDialog, tmp_path: Path) -> None:
    for _ in range(2):
        dialog.save(tmp_path / "final.pdf")
    assert dialog.findChild(ConfirmDialog) is None


@pytest.mark.slow
def test_the_first_answer_keeps_an_exam_whose_pdf_was_moved_away(
    dialog: ExamDialog, tmp_path: Path
) -> None:
    (tmp_path / "final.raftviz-exam").write_bytes(STORED.read_bytes())
    dialog.save(tmp_path / "final.pdf")
    dialog.findChild(ConfirmDialog).buttons[0].click()
    asking = dialog.findChild(QFileDialog)
    assert Path(asking.selectedFiles()[0]) == tmp_path / "final-2.pdf"
    asking.reject()
