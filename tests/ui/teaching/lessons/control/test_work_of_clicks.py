"""A click in a lesson does its work once, and none for things that the student cannot see."""

import pytest
from PySide6.QtWidgets import QApplication
from shiboken6 import delete

from raftviz.core.session.session import Session
from raftviz.core.sim.decisions.decision import YES
from raftviz.core.sim.settings import Settings
from raftviz.system import sqlite_connection
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.parsing import pictures
from raftviz.teaching.lessons.progress.course import Course
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.home.entrances import LEARN
from raftviz.ui.home.page import HomePage
from raftviz.ui.panels.history.model import HistoryModel
from raftviz.ui.shell.place_sizes import PlaceSizes
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from raftviz.ui.teaching.lessons.column.step_page import StepPage
from raftviz.ui.teaching.lessons.column.step_widgets import StepWidgets
from tests.teaching.lessons.sample_lessons import REPAIR, REPAIR_HEAD

pytestmark = pytest.mark.slow


@pytest.fixture
def calls_of(monkeypatch):
    """A function that returns a list with the arguments of all later calls of a method."""

    def record(owner, name):
        calls, method = [], getattr(owner, name)

        def recorded(*arguments, **options):
            calls.append(arguments)
            return method(*arguments, **options)

        monkeypatch.setattr(owner, name, recorded)
        return calls

    return record


@pytest.fixture
def window(shared_window):
    return shared_window.open(Session.of_settings(Settings())).window


@pytest.fixture
def deciding(window, tmp_path):
    """The controller of a lesson, at a decision whose right answer is no."""
    path = tmp_path / "own.md"
    path.write_text(REPAIR_HEAD + REPAIR, encoding="utf-8")
    assert window.lessons.open(str(path))
    return window.lessons


def go_to_end(lessons):
    lessons.open("split-votes")
    lessons.steps.begin_at(len(lessons.run.lesson.steps) - 1)
    assert lessons.can_finish


def test_the_start_of_a_lesson_fills_its_panel_once(window, calls_of):
    pages = calls_of(StepPage, "show_step")
    window.lessons.open("split-votes")
    assert len(pages) == 1


def test_several_changes_of_a_lesson_fit_the_places_once(window, calls_of):
    window.lessons.open("split-votes")
    QApplication.processEvents()
    fits = calls_of(PlaceSizes, "apply")
    for _ in range(3):
        window.lessons.tasks.changed.emit()
    QApplication.sendPostedEvents()
    assert len(fits) == 1


def test_leaving_the_course_page_for_another_lesson_does_not_rebuild_it(window, calls_of):
    window.lessons.open("split-votes")
    window.home.show_at(LEARN)
    sheets = calls_of(HomePage, "show_sheet")
    window.home.open_lesson("who-may-lead")
    assert sheets == []


def test_finding_a_shipped_lesson_opens_no_other_lesson(calls_of):
    inspected = calls_of(catalog, "kind_of_file")
    catalog.find_lesson("split-votes")
    assert inspected == [("split-votes",)]


def test_texts_without_pictures_are_not_parsed_again_for_pictures(calls_of):
    lesson = catalog.read_file(catalog.find_lesson("split-votes"))
    parsed = calls_of(pictures, "references")
    pictures.with_pictures(lesson)
    assert not parsed


def test_the_next_step_is_shown_on_the_stage_once(window, calls_of):
    lessons = window.lessons
    lessons.open("split-votes")
    lessons.run.solve(lessons.run.current.step)
    moments = calls_of(Stage, "show_moment")
    lessons.steps.next()
    assert len(moments) == 1


def test_the_last_step_does_not_read_the_progress_in_the_course(window, calls_of):
    searches = calls_of(Course, "next_step")
    go_to_end(window.lessons)
    assert not searches


def test_the_closing_screen_parses_no_other_lesson(window, calls_of):
    go_to_end(window.lessons)
    parsed = calls_of(LessonText, "parse")
    window.lessons.go_forward()
    assert window.lessons.is_closing
    assert {text.name for (text,) in parsed} <= {"split-votes"}


def test_the_next_lesson_is_found_with_few_connections_to_the_progress(window, calls_of, tmp_path):
    window.lessons.progress.store = ProgressStore(tmp_path / "progress.sqlite")
    go_to_end(window.lessons)
    connections = calls_of(sqlite_connection, "connect")
    window.lessons.following()
    assert 0 < len(connections) <= 3


def test_a_wrong_answer_builds_one_page(deciding, calls_of):
    pages = calls_of(StepWidgets, "for_page")
    deciding.steps.answer(YES)
    assert len(pages) == 1


def test_a_wrong_answer_shows_only_its_story_on_the_stage(deciding, calls_of):
    moments = calls_of(Stage, "show_moment")
    deciding.steps.answer(YES)
    assert [call[1] for call in moments] == [deciding.side_trips.player.story.run.moment]


def test_a_wrong_answer_does_not_fill_the_hidden_history(deciding, calls_of):
    updates = calls_of(HistoryModel, "update")
    deciding.steps.answer(YES)
    assert not updates


def test_the_solutions_run_while_the_student_reads_the_question(deciding, calls_of, qtbot):
    replays = calls_of(LessonRun, "solving")
    deciding.start_again()
    qtbot.waitUntil(lambda: bool(replays))
    deciding.steps.answer(YES)
    assert len(replays) == 1


def test_the_play_bar_of_a_story_appears_without_resizing_the_stage(window, deciding):
    QApplication.processEvents()
    size = window.stage.size()
    assert window.play_bar.isHidden()
    window.places.set_play_bar_idle(idle=False)
    assert window.stage.size() == size


def test_a_panel_that_is_created_after_the_start_has_nothing_to_undo(window, deciding):
    panel = LessonPanel(window.context)
    can_undo = panel.buttons.undo.isEnabled()
    delete(panel)
    assert not can_undo
