"""Adds slides through the menu, and writes questions in their dialog."""

from PySide6.QtWidgets import QMenu

from raftviz.ui.teaching.slides.slide_forms import TextSlideDialog
from raftviz.ui.teaching.slides.slide_list import SlideList
from tests.ui.teaching.slides.class_window import begin, dialog_of
from tests.ui.user import Person, entries_of


def adding(person: Person) -> QMenu:
    menu = person.window.findChild(SlideList).adding
    menu.aboutToShow.emit()
    return menu


def choose(person: Person, text: str) -> None:
    next(entry for entry in entries_of(adding(person).actions()) if entry.text() == text).trigger()


def write_question(dialog: TextSlideDialog, answers: list[str], right: int | None) -> None:
    dialog.question.choose_own_answers()
    form = dialog.question.form
    form.text.setText("Why random?")
    form.because.setText("EXPLANATION")
    for field, text in zip(form.answers, answers, strict=False):
        field.setText(text)
    if right is not None:
        form.marks[right].setChecked(True)
    dialog.submit()


def question_dialog(person: Person) -> TextSlideDialog:
    begin(person)
    choose(person, "Question…")
    return dialog_of(person)
