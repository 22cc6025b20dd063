"""The welcome page."""

from pathlib import Path

import pytest
from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.files.autosave import AutosaveController
from raftviz.ui.base.files.new_cluster_dialog import NewCluster
from raftviz.ui.shell.layouts import first_size
from raftviz.ui.teaching.help.welcome import Welcome
from raftviz.ui.teaching.lessons.panel import LessonPanel
from raftviz.ui.teaching.lessons.welcome_progress import WelcomeProgress
from tests.teaching.lessons.sample_lessons import complete_steps
from tests.ui.user import Person, SharedWindow, by_id


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


@pytest.fixture
def welcome(person: Person) -> Welcome:
    person.press("Ctrl+Shift+H")
    assert person.window.help.welcome is not None
    return person.window.help.welcome


def lesson(way: WelcomeProgress, chapter: str, name: str) -> QAction:
    """Return the entry of a lesson in the menu of its chapter."""
    menu = way.chapters[chapter].menu()
    assert menu is not None
    return by_id(menu.actions())[name]


@pytest.mark.slow
def test_enter_starts_the_first_lesson(person: Person, welcome: Welcome) -> None:
    QTest.keyClick(welcome.choices["lesson"], Qt.Key.Key_Return)
    assert not welcome.isVisible()
    assert person.window.lessons.run is not None
    assert person.window.lessons.run.lesson.order == 1
    assert isinstance(person.window.panels["lessons"].view, LessonPanel)


@pytest.mark.slow
def test_escape_leads_to_the_cluster_and_keys_step_no_events_before(
    person: Person, welcome: Welcome
) -> None:
    QTest.keyClick(welcome, Qt.Key.Key_Right)
    assert person.session.count == 0
    QTest.keyClick(welcome, Qt.Key.Key_Escape)
    assert not welcome.isVisible()
    assert person.window.focusWidget() is person.window.canvas


@pytest.mark.slow
def test_a_new_cluster_can_be_created_from_the_welcome_page(
    person: Person, welcome: Welcome
) -> None:
    QTest.keyClick(welcome.focusWidget(), Qt.Key.Key_N, Qt.KeyboardModifier.ControlModifier)
    assert person.window.findChild(NewCluster) is not None


def test_the_welcome_page_can_be_disabled(person: Person, welcome: Welcome) -> None:
    welcome.again.click()
    assert not person.window.looks.preferences.welcome


def test_the_welcome_page_fits_into_a_small_window(person: Person, welcome: Welcome) -> None:
    person.window.resize(1024, 720)
    assert welcome.rect().contains(welcome.card.geometry())


@pytest.mark.slow
def test_buttons_keep_their_height_in_the_smallest_window_with_large_text(
    person: Person, welcome: Welcome
) -> None:
    person.window.resize(person.window.minimumSize())
    person.window.looks.choose_text_scale(1.5)
    QApplication.processEvents()
    assert welcome.rect().contains(welcome.card.geometry())
    for button in welcome.choices.values():
        assert button.height() >= button.sizeHint().height(), button.text()


@pytest.mark.slow
def test_the_page_scrolls_to_the_button_with_the_focus(person: Person, welcome: Welcome) -> None:
    person.window.resize(person.window.minimumSize())
    person.window.looks.choose_text_scale(1.5)
    QApplication.processEvents()
    last = welcome.again
    assert last.visibleRegion().isEmpty()
    while not last.hasFocus():
        QTest.keyClick(welcome.focusWidget(), Qt.Key.Key_Down)
    assert not last.visibleRegion().isEmpty()


@pytest.mark.slow
def test_opening_a_session_closes_the_welcome_page(person: Person, welcome: Welcome) -> None:
    person.window.controller.open(Session.of_settings(Settings(seed=5)))
    assert not welcome.isVisible()


@pytest.mark.slow
def test_a_chapter_lists_its_lessons(person: Person, welcome: Welcome) -> None:
    lesson(welcome.way, "How Raft works", "a-leader-falls").trigger()
    assert not welcome.isVisible()
    assert person.window.lessons.run is not None
    assert person.window.lessons.run.lesson.title == "Leader election"


def test_the_welcome_page_shows_the_progress_in_the_lessons(qtbot: QtBot, tmp_path: Path) -> None:
    progress = ProgressStore(tmp_path / "progress.sqlite")
    lessons = [one for one in shipped_summaries() if one.name in ("why-agree", "a-leader-falls")]
    complete_steps(progress, "why-agree")
    complete_steps(progress, "a-leader-falls", 7)
    way = WelcomeProgress(lessons, progress, open_lesson=print)
    qtbot.addWidget(way)
    assert way.chapters["How Raft works"].text() == "How Raft works: 1 of 2 lessons"
    assert lesson(way, "How Raft works", "a-leader-falls").text() == "3. Leader election ✓"
    assert "1 of 8" in lesson(way, "How Raft works", "why-agree").text()


@pytest.mark.slow
def test_without_a_previous_session_the_page_offers_to_explore_first(welcome: Welcome) -> None:
    assert [*welcome.choices] == ["explore", "lesson", "open"]


@pytest.mark.slow
def test_the_last_lesson_replaces_the_first_lesson(person: Person) -> None:
    person.window.lessons.open("a-leader-falls")
    person.press("Ctrl+Shift+H")
    assert person.window.help.welcome is not None
    assert [*person.window.help.welcome.choices] == ["continue", "explore", "open"]


@pytest.mark.slow
def test_the_last_lesson_continues_at_the_first_step_that_is_not_done(
    qtbot: QtBot, tmp_path: Path, person: Person
) -> None:
    window = person.window
    window.lessons.progress.store = ProgressStore(tmp_path / "progress.sqlite")
    complete_steps(window.lessons.progress.store, "a-leader-falls", 2)
    window.lessons.open("a-leader-falls")
    window.lessons.close()
    person.press("Ctrl+Shift+H")
    assert window.help.welcome is not None
    assert next(iter(window.help.welcome.choices)) == "continue"
    QTest.keyClick(window.help.welcome.choices["continue"], Qt.Key.Key_Return)
    assert window.lessons.run is not None
    assert (window.lessons.run.lesson.name, window.lessons.run.number) == ("a-leader-falls", 2)


@pytest.mark.slow
def test_the_last_file_continues(person: Person, tmp_path: Path) -> None:
    file = tmp_path / "mine.raft"
    file.write_text('raft 1\ntitle "Mine"\ncluster 3\n')
    person.window.opener.open_path(str(file))
    person.window.controller.open(Session.of_settings(Settings(seed=5)))
    person.press("Ctrl+Shift+H")
    assert person.window.help.welcome is not None
    QTest.mouseClick(person.window.help.welcome.choices["continue"], Qt.MouseButton.LeftButton)
    assert person.session.title == "Mine"


@pytest.mark.slow
def test_an_unsaved_session_continues_if_it_was_open_last(person: Person, tmp_path: Path) -> None:
    window = person.window
    window.filing.autosave = AutosaveController(
        window.context, window.filing, window.opener, tmp_path
    )
    window.context.preferences.add_recent(__file__)
    person.press("2")
    person.press("K")
    window.controller.open(Session.of_settings(Settings(seed=5)))
    person.press("Ctrl+Shift+H")
    assert window.help.welcome is not None
    QTest.mouseClick(window.help.welcome.choices["continue"], Qt.MouseButton.LeftButton)
    assert not person.state.hosts[2].is_up


@pytest.mark.slow
def test_the_page_fits_the_smallest_screen_with_large_text(person: Person, tmp_path: Path) -> None:
    file = tmp_path / f"{'long' * 20}.raft"
    file.write_text("raft 1\n")
    person.window.context.preferences.add_recent(str(file))
    person.window.looks.choose_text_scale(1.5)
    person.window.resize(first_size(QSize(1024, 768)))
    person.press("Ctrl+Shift+H")
    welcome = person.window.help.welcome
    assert welcome is not None
    assert welcome.rect().contains(welcome.card.geometry())
    for button in welcome.choices.values():
        assert button.sizeHint().width() <= button.width(), button.text()
