"""Helpers and samples that `test_final_tests.py` shares with other tests."""

from raftviz.ui.teaching.lessons.panel import LessonPanel
from tests.ui.user import Person


def panel(person: Person) -> LessonPanel:
    person.window.context.show_panel("lessons")
    view = person.window.panels["lessons"].view
    assert isinstance(view, LessonPanel)
    return view
