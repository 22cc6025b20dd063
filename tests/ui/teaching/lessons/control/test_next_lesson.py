"""Leaving a lesson selects no server, and lays out no picture that the student never sees."""

import pytest
from PySide6.QtTest import QTest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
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


def test_the_cards_of_the_previous_lesson_are_not_laid_out_again(shared_window, monkeypatch):
    student = Student(shared_window.open(Session.of_settings(Settings())), "snapshots")
    window, shown = student.person.window, []
    show_frame = window.logs.show_frame

    def note_frame(frame):
        shown.append(frame.state.moment.history)
        show_frame(frame)

    QTest.qWait(0)
    monkeypatch.setattr(window.logs, "show_frame", note_frame)
    window.lessons.open("partitions")
    assert {*shown} == {student.run.session.history}
