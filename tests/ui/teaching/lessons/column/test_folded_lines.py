"""An earlier text stays whole while it has room and its links hold."""

import pytest
from PySide6.QtWidgets import QApplication, QPushButton

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.settings import Settings
from raftviz.ui.teaching.lessons.column.folded_lines import FoldedLine
from tests.teaching.lessons.sample_lessons import FIVE, lesson_file
from tests.ui.teaching.lessons.student import Student, look_ahead

pytestmark = pytest.mark.slow

PREMISE = "A majority is more than half of the servers. " * 3 + "END"
TASK = "\n\n```{until} Crash S1.\ncrashed(S1)\n```\n```{solution}\ncrash S1\n```\n"


@pytest.fixture
def after_a_move(shared_window, tmp_path):
    person = shared_window.open(Session.of_settings(Settings()))

    def begin(text=""):
        student = Student(person, lesson_file(tmp_path, f"\n# Step\n{text}{PREMISE}{TASK}", FIVE))
        crash(student, 5)
        return student

    return begin


def crash(student, server):
    student.person.window.controller.dispatch(Crash(server))
    look_ahead(student)
    student.person.window.controller.pause()


def is_whole(student):
    for _ in range(3):
        QApplication.processEvents()
    return QPushButton.text(student.place.findChild(FoldedLine)).endswith("END")


@pytest.mark.long
@pytest.mark.parametrize("link", ["fact:not crashed(S2)", "timer:S2"])
def test_a_text_is_whole_until_its_link_fails(after_a_move, link):
    student = after_a_move(f"[S2 runs]({link}). ")
    assert is_whole(student)
    crash(student, 2)
    assert not is_whole(student)


def test_a_text_takes_only_the_room_that_the_task_leaves(after_a_move):
    student = after_a_move()
    page, seen = student.place._page, []
    for height in (*range(page.height(), 60, -25), None):
        page.limit_height(height)
        seen.append((is_whole(student), page.verticalScrollBar().maximum() > 0))
    assert seen[0] == seen[-1] == (True, False)
    assert (True, True) not in seen


def test_a_text_that_folds_during_playback_opens_only_at_the_next_pause(after_a_move):
    student = after_a_move()
    controller = student.person.window.controller
    student.place._page.limit_height(60)
    assert not is_whole(student)
    controller.play()
    student.place._page.limit_height(None)
    assert not is_whole(student)
    controller.pause()
    assert is_whole(student)


def test_a_click_on_a_whole_text_shows_its_picture(after_a_move):
    student = after_a_move()
    assert is_whole(student)
    student.place.findChild(FoldedLine).click()
    assert student.person.state.hosts[5].is_up


def test_a_text_with_a_table_folds(after_a_move):
    assert not is_whole(after_a_move("| a | b |\n|---|---|\n| 1 | 2 |\n\n"))
