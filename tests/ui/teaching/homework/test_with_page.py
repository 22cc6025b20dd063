"""In the window, a student does an assignment that is also a web page."""

from pathlib import Path

import pytest
from pytestqt.qtbot import QtBot

from tests.teaching.homework.graded_class import HEAD
from tests.teaching.homework.test_page_form import as_page, with_lessons
from tests.ui.teaching.homework.test_homework import open_item
from tests.ui.teaching.homework.test_whole_assignment import window_of


@pytest.mark.slow
def test_only_steps_with_questions_can_cost_points(qtbot: QtBot, tmp_path: Path) -> None:
    homework = with_lessons(as_page(f"{HEAD}- 3 points: [Why?](lesson:why-agree)\n"))
    (tmp_path / "week.plan.md").write_bytes(homework.data)
    with window_of(qtbot, tmp_path, "") as person:
        open_item(person, 0)
        lessons = person.window.lessons
        steps = lessons.run.lesson.steps
        assert any(step.tasks and not step.predictions for step in steps)
        asking = {at for at, step in enumerate(steps) if step.predictions}
        assert lessons.steps.steps_at_stake() == asking
