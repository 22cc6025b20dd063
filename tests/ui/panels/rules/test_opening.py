"""The work of the first opening of *Rules*, and the parts that the page creates later."""

from collections.abc import Iterator
from itertools import takewhile

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from raftviz.core.reference.catalogue import SECTIONS
from raftviz.ui.base.theme.theme import DARK
from raftviz.ui.panels.rules.condition_field import ConditionField
from raftviz.ui.panels.rules.sentence import Sentence, SlotButton
from raftviz.ui.panels.rules.story import StoryView
from tests.ui.panels.rules.page import choose, clause_of, page, write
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


def test_no_hidden_sentence_field_or_story_is_created(person: Person) -> None:
    counts = [
        len(page(person).findChildren(kind)) for kind in (Sentence, ConditionField, StoryView)
    ]
    assert counts == [sum(len(part.clauses) for part in SECTIONS if not part.is_folded), 0, 0]


def test_the_stage_is_not_resized_before_the_page_hides_it(person: Person) -> None:
    stage = person.window.canvas
    person.window.context.show_panel("clients")
    QApplication.processEvents()
    size = stage.size()
    page(person)
    assert stage.size() == size


def test_the_tab_key_follows_the_page_through_the_later_parts(person: Person) -> None:
    view = page(person)
    for link in reversed(view.sheet.folds.values()):
        link.click()
    write(person, "wins", "votes >= 2")
    QApplication.processEvents()
    stops = [*takewhile(view.sheet.isAncestorOf, tab_stops(view.sheet.clauses[0].buttons[0]))]
    tops = [stop.mapTo(view, QPoint()).y() for stop in stops]
    assert tops == sorted(tops)
    assert {clause_of(person, "wins:").field.line, view.sheet.clauses[-1].buttons[-1]} <= {*stops}


def test_the_tab_key_reaches_the_story_before_its_buttons(person: Person) -> None:
    choose(person, "no_log_check")
    view = page(person)
    stops = [*tab_stops(view.sheet.clauses[0].buttons[0])]
    assert stops.index(view.card.evidence.story.moves_link) < stops.index(view.buttons.play)


def test_the_later_parts_have_the_theme(person: Person) -> None:
    view = page(person)
    view.set_theme(DARK)
    view.look_at("no_sessions")
    view.look_at("no_log_check")
    assert all(
        part.theme is DARK
        for part in (*view.findChildren(SlotButton), view.card.evidence.story.moves)
    )
