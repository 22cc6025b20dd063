"""Leaving a lesson selects no server, and lays out no picture that the student never sees."""

import pytest
from PySide6.QtTest import QTest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.activities import Activity
from tests.ui.teaching.lessons.lesson_panel import click
from tests.ui.teaching.lessons.student import Student

pytestmark = pytest.mark.slow


def test_the_picture_of_the_next_lesson_marks_no_server_as_selected(shared_window):
    student = Student(shared_window.open(Session.of_settings(Settings())), "why-agree")
    window, first = student.person.window, student.run
    window.lessons.steps.begin_at(len(first.lesson.steps) - 1)
    for _finish_and_next_lesson in range(2):
        QTest.qWait(0)
        student.place.buttons.on.setFocus()
        click(student.place.buttons.on)
    QTest.qWait(0)
    assert student.run is not first
    assert window.canvas.picture.selected is None


def test_a_lesson_that_closes_during_a_task_selects_no_server(shared_window):
    student = Student(shared_window.open(Session.of_settings(Settings())), "snapshots")
    window = student.person.window
    student.place.focus_step()
    window.lessons.close()
    assert window.controller.selected is None


@pytest.mark.parametrize(
    "leave",
    [
        pytest.param(lambda window: window.lessons.open("partitions"), id="open"),
        pytest.param(lambda window: window.activities.resume(Activity.LESSON), id="return"),
    ],
)
def test_the_cards_of_the_previous_lesson_are_not_laid_out_again(shared_window, monkeypatch, leave):
    student = Student(shared_window.open(Session.of_settings(Settings())), "partitions")
    window, shown = student.person.window, []
    window.lessons.open("snapshots")
    show_frame = window.logs.show_frame

    def note_frame(frame):
        shown.append(frame.state.moment.history)
        show_frame(frame)

    QTest.qWait(0)
    monkeypatch.setattr(window.logs, "show_frame", note_frame)
    leave(window)
    assert student.run.lesson.name == "partitions"
    assert {*shown} == {student.run.session.history}


def test_the_cards_are_laid_out_for_one_size_when_a_lesson_closes(shared_window, monkeypatch):
    student = Student(shared_window.open(Session.of_settings(Settings())), "snapshots")
    window, sizes = student.person.window, set()
    show_frame = window.logs.show_frame

    def note_size(frame):
        sizes.add(window.stage.size().toTuple())
        show_frame(frame)

    QTest.qWait(0)
    monkeypatch.setattr(window.logs, "show_frame", note_size)
    window.lessons.close()
    assert len(sizes) == 1
