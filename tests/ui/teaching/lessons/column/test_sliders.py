"""Tests of the directive ``{sliders}`` in the window, on slides and in exports."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.ui.teaching.lessons.cards.boxes import MARK
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart, composing
from tests.teaching.lessons.slider_lessons import lesson_text, plan_text
from tests.ui.teaching.export.homework_pages import OWN_LESSON, write_homework
from tests.ui.teaching.export.pages import block_of, write_page
from tests.ui.teaching.lessons.lesson_panel import earned, panel, reopen, words
from tests.ui.teaching.slides.class_window import press
from tests.ui.user import open_window

pytestmark = pytest.mark.slow


@pytest.fixture
def person(qtbot, tmp_path):
    (tmp_path / "rush.md").write_text(lesson_text(), encoding="utf-8")
    with open_window(qtbot, Session.of_settings(Settings())) as user:
        user.window.lessons.load(str(tmp_path / "rush.md"))
        QApplication.processEvents()
        yield user


def type_keys(place, *keys):
    for key in keys:
        QApplication.processEvents()
        QTest.keyClick(QApplication.focusWidget() or place.window(), key)
    place.sliders.controller.finish()
    QApplication.processEvents()


def task_mark(place):
    return place.sliders.column.parentWidget().findChild(QLabel, MARK).accessibleName()


def test_the_arrow_keys_finish_the_task(person):
    place = panel(person)
    assert "Batching saves" not in words(place)
    type_keys(place, Qt.Key.Key_Down, Qt.Key.Key_Right)
    assert "Batching saves" in words(place)
    assert earned(place.lessons) == 1


def test_the_tick_follows_the_sliders_and_the_point_stays(person):
    place, seen = panel(person), []
    for key in (Qt.Key.Key_Right, Qt.Key.Key_Left, Qt.Key.Key_Right):
        type_keys(place, Qt.Key.Key_Down, key)
        moved = task_mark(place)
        place.lessons.changed.emit()
        seen.append((moved, task_mark(place), earned(place.lessons)))
    assert seen == [("done", "done", 1), ("to do", "to do", 1), ("done", "done", 1)]


def test_the_goal_waits_until_the_student_releases_the_slider(person, qtbot):
    place = panel(person)
    handle, window = place.sliders.column.sliders[1], person.window
    middle = handle.mapTo(window, handle.rect().center())
    QTest.mousePress(window.windowHandle(), Qt.MouseButton.LeftButton, pos=middle)
    place.sliders.controller.finish()
    was_done = place.lessons.run.current.is_done
    QTest.mouseRelease(window.windowHandle(), Qt.MouseButton.LeftButton, pos=middle)
    assert not was_done
    qtbot.waitUntil(lambda: place.lessons.run.current.is_done)


def test_show_me_moves_the_sliders_and_earns_nothing(person):
    place = panel(person)
    place.lessons.steps.show_me()
    assert place.sliders.controller.positions == (0, 2)
    assert place.lessons.run.current.is_done
    assert earned(place.lessons) == 0
    place.lessons.steps.reset()
    assert place.sliders.controller.positions == (0, 0)


@pytest.mark.long
def test_a_slider_is_where_the_student_has_left_it(person):
    type_keys(panel(person), Qt.Key.Key_Right)
    reopen(person.window.lessons)
    assert panel(person).sliders.controller.positions == (1, 0)


def test_the_timeline_has_a_key(person):
    key = panel(person).sliders.key
    assert key.isVisible()
    assert "lines are messages" in key.text()


def test_the_next_step_uncovers_the_stage(person):
    place = panel(person)
    cover = place.sliders
    assert cover.isVisible()
    place.lessons.steps.go(1)
    assert not cover.isVisible()


@pytest.mark.long
def test_a_slide_goes_to_the_next_prepared_position_after_a_free_move(person, tmp_path):
    place = panel(person)
    (tmp_path / "class.plan.md").write_text(plan_text(), encoding="utf-8")
    place.lessons.load(str(tmp_path / "class.plan.md"))
    press(person, "present")
    type_keys(place, Qt.Key.Key_Right)
    seen = [place.sliders.controller.positions]
    for command in ("present-next", "present-next", "present-back"):
        press(person, command)
        seen.append(place.sliders.controller.positions)
    assert seen == [(1, 0), (2, 0), (0, 2), (2, 0)]


@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize(("answers", "pictures"), [(False, 1), (True, 3)])
def test_only_the_solutions_of_a_handout_show_how_to_meet_the_goal(answers, pictures):
    part = HandoutPart("Rush", (read_lesson(lesson_text(), "rush"), range(1)))
    sections = result_of(composing("Rush", [part], answers=answers))
    assert sum(section.html.count("<img") for section in sections) == pictures


@pytest.mark.usefixtures("qapp")
def test_a_page_shows_the_prepared_timelines_instead_of_the_cluster(tmp_path):
    path = write_page(tmp_path / "page.html", shared_step(read_lesson(lesson_text(), "rush"), 0))
    (slide,) = block_of(path, "data")["slides"]
    assert not slide["hasCluster"]
    assert str(slide["passages"]).count("'picture'") == 3


@pytest.mark.usefixtures("qapp")
def test_a_page_of_homework_asks_its_question_below_the_prepared_timelines(tmp_path):
    question = "```{predict} What saves requests?\n- [x] Batching\n- [ ] Pipelining\n```\n"
    write_homework(tmp_path / "page.html", OWN_LESSON, lesson_text(after=question))
    (item,) = block_of(tmp_path / "page.html", "data")["items"]
    first = item["variants"][0]["steps"][0]["parts"][0]
    assert "question" in first
    assert str(first["texts"]).count("'picture'") == 3
