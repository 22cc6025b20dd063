"""Answers the open question as a student does: selects an answer, and then confirms it with the button."""

from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QApplication, QWidget

from raftviz.ui.base.session.picture_form import PictureForm
from raftviz.ui.base.widgets.answer_forms import AnswerForm, ListForm


def open_form(widget: QWidget) -> AnswerForm:
    """Return the form of the open question in the window of a widget."""
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    (form,) = widget.window().findChildren(AnswerForm)
    return form


def pass_story(lessons) -> None:
    """If a wrong answer plays, skip its story. Another try can follow."""
    while lessons.side_trips.decided:
        lessons.steps.read_on()


def give_answer(widget: QWidget, answer: float | str) -> None:
    """Select and confirm the answer with this value, or the answer of a list with this text."""
    form = open_form(widget)
    if form.none_button and answer == (form.answers.none if isinstance(form, PictureForm) else 0):
        form.none_button.click()
    elif isinstance(form, ListForm):
        by_text = {button.text(): button for button in form.buttons.values()}
        (by_text | form.buttons)[answer].click()
    elif isinstance(form, PictureForm):
        for picked in form.answers.objects(answer):
            widget.window().controller.picture_question.choose(picked)
    else:
        form.number.setValue(int(answer))
    assert isinstance(answer, str) or form.value == answer
    form.confirm.click()
