"""A student does a lesson, a challenge and a test in several windows, and the teacher grades the file."""

from pathlib import Path

import pytest
from PySide6.QtWidgets import QLabel
from pytestqt.qtbot import QtBot

from raftviz.teaching.homework import quiz_pool
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.grading import grade_files
from raftviz.teaching.lessons.final_test import generator
from raftviz.teaching.slides.class_plan import read_plan
from tests.teaching.homework.graded_class import with_pools
from tests.ui.teaching.homework.assignment_steps import do_steps, wait_for_list, window_of
from tests.ui.teaching.homework.homework_window import (
    identify,
    open_item,
    points,
    save_in,
)

ASSIGNMENT = b"""---
title: Week 4
---

- 8 points: [Split votes](lesson:split-votes)
- 5 points: [Three split votes](lesson:three-split-votes)
- 10 points: [Test](test:personal-2)
"""


@pytest.mark.long
@pytest.mark.parametrize("link", [b"test:personal-2", b"test:questions"])
def test_the_teacher_gets_the_points_that_the_student_sees(
    qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, link: bytes
) -> None:
    monkeypatch.setattr(quiz_pool, "POOL_SIZE", 3)
    data = with_pools(read_plan(ASSIGNMENT.replace(b"test:personal-2", link))).text.encode()
    (tmp_path / "week.plan.md").write_bytes(data)
    if link == b"test:questions":
        monkeypatch.setattr(generator, "_places", lambda _: pytest.fail("a test was generated"))
    with window_of(qtbot, tmp_path, "") as person:
        open_item(person, 1)
        do_steps(person, 1)
        wait_for_list(qtbot, person)
        open_item(person, 0)
        do_steps(person, 3, wrong=1)
        person.window.homework.show_list()
        wait_for_list(qtbot, person)
        open_item(person, 2)
        identify(person, "Ada", "7")
        qtbot.waitUntil(lambda: person.window.lessons.run.lesson.is_test, timeout=60_000)
        do_steps(person, 4, wrong=2)

    with window_of(qtbot, tmp_path, "Ada") as person:
        lessons = person.window.lessons
        for number in (2, 0):
            before = lessons.run
            open_item(person, number)
            qtbot.waitUntil(lambda before=before: lessons.run is not before, timeout=60_000)
            assert lessons.run.number == (4 if number else 3)
            do_steps(person, len(lessons.run.lesson.steps) - lessons.run.number)
            wait_for_list(qtbot, person)
        assert points(person) == [7, 5, 9]
        open_item(person, 1)
        labels = person.window.panels["lessons"].view.findChildren(QLabel)
        assert any("already solved this challenge" in label.text() for label in labels)
        person.window.homework.bar.hand_in.click()
        identify(person, "Ada", "7")
        file = save_in(person, tmp_path)

    *_, gradebook = grade_files(read_assignment(data), [file], jobs=0)
    assert [(row.name, row.points) for row in gradebook.rows] == [("Ada", (7, 5, 9))]
    assert not gradebook.problems
