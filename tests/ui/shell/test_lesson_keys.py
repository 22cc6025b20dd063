"""A lesson with the keyboard alone."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QWidget

from tests.ui.shell.lesson_layout import LONG, file_with, view_of
from tests.ui.user import Person

pytestmark = pytest.mark.slow


def press(person: Person, *keys: str) -> QWidget:
    for key in keys:
        QTest.keySequence(person.window.focusWidget(), key)
        QApplication.processEvents()
    return person.window.focusWidget()


@pytest.mark.long
@pytest.mark.parametrize("key", ["Return", "Space"])
def test_a_key_presses_the_button_that_tab_has_reached(person: Person, key: str) -> None:
    view = view_of(person, "why-agree")
    assert press(person, "Shift+Tab", "Shift+Tab") is view.bar.tools
    press(person, key)
    assert not view.is_shown
    press(person, "Shift+Tab", "Shift+Tab", key)
    assert view.is_shown


def test_space_does_not_press_a_button_that_tab_has_not_reached(person: Person) -> None:
    view = view_of(person, "why-agree", 1)
    view.bar.tools.setFocus(Qt.FocusReason.MouseFocusReason)
    press(person, "Space")
    assert view.is_shown


def test_the_first_tab_reaches_the_first_answer(person: Person) -> None:
    view_of(person, "why-agree")
    assert press(person, "Tab") is person.window.panels["lessons"].view._page.pinned.choices[0]


def test_the_first_tab_reaches_the_tool_of_the_task(person: Person) -> None:
    view_of(person, "why-agree", 1)
    assert press(person, "Tab") is person.window.play_bar.first_tool()


def test_the_focus_changes_the_look_of_play_and_of_text_with_links(person: Person) -> None:
    view_of(person, "why-agree", 1)
    labels = person.window.panels["lessons"].view._page.findChildren(QLabel)
    for widget in (
        person.window.play_bar.buttons["play"],
        next(label for label in labels if label.property("links")),
    ):
        before = widget.grab().toImage()
        widget.setFocus(Qt.FocusReason.TabFocusReason)
        assert widget.grab().toImage() != before


def test_page_down_scrolls_the_step_wherever_the_focus_is(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, LONG))
    panel = person.window.panels["lessons"].view
    bar = panel._page.verticalScrollBar()
    for focus in (panel._page, panel.buttons.restart, person.window.canvas):
        bar.setValue(0)
        focus.setFocus()
        press(person, "PgDown")
        assert bar.value() > 0


def test_a_low_page_pins_nothing_and_shows_that_it_scrolls(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, LONG))
    page = person.window.panels["lessons"].view._page
    page.resize(page.width(), page.pinned.height() + 100)
    assert page.pinned.y() > page.height()
    assert page.more.isVisible()


def test_after_a_task_the_first_tab_reaches_the_question(person: Person) -> None:
    view_of(person, "why-agree", 2)
    press(person, "Tab", "K")
    assert press(person, "Tab") is person.window.panels["lessons"].view._page.pinned.choices[0]
