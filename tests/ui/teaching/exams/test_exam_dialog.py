"""A teacher creates an exam in the window."""

from pathlib import Path

import pytest
from PySide6.QtCore import QLocale

from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.teaching.exams.dialog import ExamDialog
from raftviz.ui.teaching.exams.pages import local_paper
from tests.ui.teaching.classes.test_class import person
from tests.ui.user import Person

__all__ = ["person"]


@pytest.fixture
def dialog(person: Person, qtbot) -> ExamDialog:
    person.window.command_actions["exam"].trigger()
    found = person.window.findChild(ExamDialog)
    found.seed.setValue(1)
    found.groups.setValue(1)
    qtbot.waitUntil(lambda: found.exam is not None, timeout=60_000)
    return found


@pytest.mark.slow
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
    dialog.findChild(ConfirmDialog).buttons[0].click()
    assert sheets.exists()
    assert key.read_bytes().startswith(b"%PDF-1")


def test_the_locale_chooses_the_paper() -> None:
    papers = [local_paper(QLocale(name)) for name in ("en_US", "fr_CA", "en_GB", "de_DE", "C")]
    assert papers == ["Letter", "Letter", "A4", "A4", "A4"]
