"""Helpers and samples that `test_task_watcher.py` shares with other tests."""

from PySide6.QtWidgets import QApplication

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from tests.ui.teaching.lessons.student import Student
from tests.ui.user import SharedWindow


def at_step(window: SharedWindow, lesson: str, step: str) -> Student:
    student = Student(window.open(Session.of_settings(Settings())), lesson)
    student.go_to(step)
    look_ahead(student)
    return student


def look_ahead(student: Student) -> None:
    while student.person.window.lessons.tasks.is_looking:
        QApplication.processEvents()
