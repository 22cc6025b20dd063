"""The next lesson begins without a selected server."""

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
