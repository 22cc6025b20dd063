"""The diagrams that accompany *History*: the causes above an explanation, and the moves in *Timeline*."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QDialog

from raftviz.core.explain.findings.election_start import is_win
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.selection import PickedEvent
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Whiteboard
from raftviz.files.scenario_files import read_scenario
from raftviz.ui.panels.history.explanation import WHOLE_DIAGRAM
from raftviz.ui.panels.history.rows import Kind
from raftviz.ui.stage.diagram.widgets.moves_view import NO_MOVES
from raftviz.ui.stage.diagram.widgets.view import DiagramView
from tests.ui.panels.history.listed import click_link, explanation, history, rows

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window):
    session = Session.of_scenario(read_scenario("figure-8-moves"))
    session.go_to_end()
    return shared_window.open(session)


@pytest.fixture
def diagram(person):
    win = next(at for at, record in enumerate(person.session.branch.records()) if is_win(record))
    person.window.context.show_in_panel(PanelId.HISTORY, PickedEvent(win))
    QApplication.processEvents()
    return explanation(person).diagram


@pytest.fixture
def moves(person):
    person.window.context.show_panel(PanelId.TIMELINE)
    QApplication.processEvents()
    return person.window.timeline_panel.moves


def scope_of(view):
    return view.sheet.panels[0].places.diagram.scope


def test_the_diagram_stands_above_the_explanation(person, diagram):
    assert diagram.isVisible()
    assert diagram.y() < diagram.geometry().bottom() < explanation(person).y()


def test_the_diagram_closes_with_the_explanation(person, diagram):
    explanation(person).shut()
    assert not diagram.isVisible()


def test_the_steps_of_a_rule_replace_the_diagram(person, diagram):
    history(person).follow_rules()
    assert not diagram.isVisible()


def test_a_selected_mark_gets_room_for_its_reason(person, diagram, qtbot):
    height = diagram.height()
    diagram.select(diagram.targets[0])
    qtbot.waitUntil(lambda: height < diagram.height() < explanation(person).y() - diagram.y())


def test_a_click_on_the_diagram_keeps_the_displayed_time(person, diagram):
    cursor = person.session.cursor
    QTest.mouseClick(diagram, Qt.MouseButton.LeftButton)
    assert person.session.cursor == cursor


def test_a_dialog_shows_all_causes(person, diagram):
    click_link(person, WHOLE_DIAGRAM)
    dialog = person.window.findChild(QDialog, "causes")
    scope = scope_of(dialog.findChild(DiagramView))
    dialog.reject()
    person.return_to_window()
    assert scope == diagram.scope


def test_the_timeline_numbers_the_last_moves_as_history_does(person, moves):
    scope, listed = scope_of(moves), [(row.number, row.margin) for row in rows(person, Kind.MOVE)]
    assert [*zip(scope.stops[:-1], scope.numbers, strict=True)] == listed[-len(scope.numbers) :]


def test_the_timeline_ends_at_the_displayed_move(person, moves):
    person.window.controller.seek_event(rows(person, Kind.MOVE)[3].number - 1)
    assert scope_of(moves).numbers[-1] == "2"


def test_a_whiteboard_without_moves_says_what_will_appear(person, moves):
    person.window.controller.seek_event(0)
    assert moves.row_text == NO_MOVES


def test_the_chart_returns_with_the_clock(person, moves):
    person.session.dispatch(Whiteboard(is_on=False))
    person.window.controller.refresh()
    assert (person.window.timeline.isVisible(), moves.isVisible()) == (True, False)
