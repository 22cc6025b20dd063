"""The diagram in *Timeline* has the moves of *History*."""

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Whiteboard
from raftviz.files.scenario_files import read_scenario
from raftviz.ui.panels.history.rows import HistoryRowKind
from raftviz.ui.stage.diagram.widgets.moves_view import NO_MOVES
from tests.ui.panels.history.listed import rows

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window):
    session = Session.of_scenario(read_scenario("figure-8-moves"))
    session.go_to_end()
    return shared_window.open(session)


@pytest.fixture
def moves(person):
    person.window.context.show_panel(PanelId.TIMELINE)
    QApplication.processEvents()
    return person.window.timeline_panel.moves


def scope_of(view):
    return view.sheet.panels[0].places.diagram.scope


def test_the_timeline_numbers_the_last_moves_as_history_does(person, moves):
    scope, listed = (
        scope_of(moves),
        [(row.number, row.margin) for row in rows(person, HistoryRowKind.MOVE)],
    )
    assert [*zip(scope.story.stops[:-1], scope.story.numbers, strict=True)] == listed[
        -len(scope.story.numbers) :
    ]


def test_the_timeline_ends_at_the_displayed_move(person, moves):
    person.window.controller.seek_event(rows(person, HistoryRowKind.MOVE)[3].number - 1)
    assert scope_of(moves).story.numbers[-1] == "2"


def test_a_whiteboard_without_moves_says_what_will_appear(person, moves):
    person.window.controller.seek_event(0)
    assert moves.row_text == NO_MOVES


def test_the_chart_returns_with_the_clock(person, moves):
    person.session.dispatch(Whiteboard(is_on=False))
    person.window.controller.refresh()
    assert (person.window.timeline.isVisible(), moves.isVisible()) == (True, False)
