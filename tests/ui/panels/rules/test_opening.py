"""The work of the first opening of *Figure 2*, and the parts that the page creates later."""

from collections.abc import Iterator
from itertools import takewhile

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from raftviz.core.reference.rulebook import FigureBox
from raftviz.core.sim.actions.types import SetOption
from raftviz.ui.base.theme.theme import DARK
from raftviz.ui.panels.rules.condition_field import ConditionField
from raftviz.ui.panels.rules.rich_buttons import AlternativeButton, LineButton
from raftviz.ui.panels.rules.story import StoryView
from tests.ui.panels.rules.page import choose, open_line, page, write
from tests.ui.user import Person, open_window, quiet_session

pytestmark = pytest.mark.long


@pytest.fixture
def person(qtbot: QtBot) -> Iterator[Person]:
    with open_window(qtbot, quiet_session()) as person:
        yield person


def tab_stops(first: QWidget) -> Iterator[QWidget]:
    widget = first
    while (widget := widget.nextInFocusChain()) is not first:
        if widget.isVisible() and widget.focusPolicy() & Qt.FocusPolicy.TabFocus:
            yield widget


def test_no_folded_line_alternative_or_story_is_created(person: Person) -> None:
    view = page(person)
    assert all(line.isVisible() for line in view.sheet.lines.values())
    assert not any(map(view.findChildren, (AlternativeButton, ConditionField, StoryView)))
    assert (view.sizes.buttons, len(view.card.answers)) == ([], 1)


def test_each_line_is_wrapped_at_one_width(person: Person) -> None:
    lines = page(person).sheet.lines.values()
    QApplication.processEvents()
    assert {width for line in lines for width in line._text._heights} == {
        line.width() for line in lines
    }


def test_a_closed_line_is_one_widget(person: Person) -> None:
    sheet = page(person).sheet
    assert {line.parentWidget() for line in sheet.lines.values()} == {*sheet.boxes.values()}


def test_what_is_open_follows_its_line_in_the_fifth_box(person: Person) -> None:
    line, beyond = open_line(person, "ask-pre-votes"), page(person).sheet.beyond
    link = line.links["code"]
    beyond.fold.click()
    assert not link.isVisible()
    person.window.controller.actions.dispatch(SetOption("pre_vote", value=True, server=2))
    assert link.isVisible()
    assert beyond.parts[beyond.parts.index(line) + 1].isAncestorOf(link)


def test_screen_readers_find_the_parts_of_a_box_from_top_to_bottom(person: Person) -> None:
    box = open_line(person, "up-to-date").parentWidget()
    assert [child for child in box.children() if child in box.parts] == box.parts


def test_the_stage_is_not_resized_before_the_page_hides_it(person: Person) -> None:
    stage = person.window.canvas
    person.window.context.show_panel("clients")
    QApplication.processEvents()
    size = stage.size()
    page(person)
    assert stage.size() == size


def test_the_tab_key_follows_the_page_through_the_later_parts(person: Person) -> None:
    view = page(person)
    last = open_line(person, "expire-sessions")
    field = write(person, "wins", "votes >= 2").field
    choose(person, "no_log_check")
    QTest.qWait(50)
    stops = [*takewhile(view.sheet.isAncestorOf, tab_stops(view.sheet.jumps[FigureBox.BEYOND]))]
    tops = [stop.mapTo(view, QPoint()).y() for stop in stops]
    assert tops == sorted(tops)
    assert {field.line, view.sheet.beyond.fold, last, last.links["code"]} <= {*stops}
    assert view.sheet.lines["heartbeat"] not in stops, "the arrow keys reach closed lines"


def test_the_tab_key_reaches_the_story_before_its_buttons(person: Person) -> None:
    choose(person, "no_log_check")
    view = page(person)
    stops = [*tab_stops(view.sheet.trace_button)]
    assert stops.index(view.card.evidence.story.moves_link) < stops.index(view.buttons.play)


def test_the_later_parts_have_the_theme(person: Person) -> None:
    view = page(person)
    view.set_theme(DARK)
    view.look_at("no_sessions")
    view.look_at("no_log_check")
    assert all(
        part.theme is DARK
        for part in (
            *view.findChildren(LineButton),
            *view.findChildren(AlternativeButton),
            view.card.evidence.story.moves,
        )
    )
