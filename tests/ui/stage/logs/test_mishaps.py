"""The offers of what can go wrong in a move."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QContextMenuEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.offers.mishaps import failing_moves
from raftviz.core.session.moves import last_move
from raftviz.core.sim.actions.types import Copy
from raftviz.core.sim.links.reach import Mishap
from tests.core.sim.whiteboards import COMMITTED, WRITTEN, board, logs, sentence
from tests.ui.stage.logs.whiteboard_clicks import click_with_mishap, middle, open_mishaps, thing


def mishaps(session, *receivers):
    return {failing.mishap for failing in failing_moves(Copy(1, receivers), session.moment)}


def choose(*titles):
    popup = menu = QApplication.activePopupWidget()
    for title in titles:
        action = next(action for action in menu.actions() if action.text() == title)
        menu = action.menu()
    action.trigger()
    popup.close()


def test_a_result_can_fail_only_in_a_move_that_sends_one():
    session = board(WRITTEN)
    assert mishaps(session, 2, 3) - mishaps(session, 2) == {"lose result", "hold result"}


def test_a_write_can_be_held_only_in_a_move_that_writes():
    session = board(COMMITTED)
    assert mishaps(session, 4) - mishaps(session, 2) == {Mishap.HOLD_WRITE}


def test_finding_the_mishaps_leaves_the_history_alone():
    session = board(WRITTEN)
    mishaps(session, 2, 3)
    assert (session.at_end, len(session.history.branches)) == (True, 1)


def test_a_lost_request_changes_no_log():
    session = board(f"{WRITTEN}; copy S1 -> S2 but lose request")
    assert logs(session) == "1 - - - -"
    assert "S1's message was lost" in sentence(session)


@pytest.mark.slow
def test_a_right_click_on_a_move_offers_its_mishaps(shared_window):
    person = shared_window.open(board(WRITTEN))
    at = middle(thing(person, "S1 copies x=A to S2").box)
    event = QContextMenuEvent(QContextMenuEvent.Reason.Mouse, at, at)
    QApplication.sendEvent(person.window.logs.viewport(), event)
    choose("Lose the response")
    assert last_move(person.session.moment).act == Copy(1, (2,), mishap=Mishap.LOSE_RESPONSE)


@pytest.mark.slow
def test_the_menu_key_offers_the_mishaps_of_the_selected_move(shared_window):
    person = shared_window.open(board(WRITTEN))
    view = person.window.logs
    QTest.mouseClick(view.viewport(), Qt.MouseButton.LeftButton, pos=middle(view.grid.head(0)))
    for _ in range(2):
        QTest.keyClick(view, Qt.Key.Key_Tab)
    at = view.rect().center()
    QApplication.sendEvent(view, QContextMenuEvent(QContextMenuEvent.Reason.Keyboard, at, at))
    choose("Hold the request")
    assert last_move(person.session.moment).act == Copy(1, (2, 3, 4, 5), mishap=Mishap.HOLD_REQUEST)


@pytest.mark.slow
def test_the_arrow_of_a_move_loses_a_ticket(shared_window):
    person = shared_window.open(board("elect S1 with S2", "3 machine=seats"))
    thing(person, "Ann books with S1").press()
    person.window.controller.finish_move()
    click_with_mishap(person, "S1 copies Ann's booking to S2", "Lose the result (ticket for Ann)")
    assert person.state.hosts[1].server.commit_index == 1
    assert any(client.operation for client in person.state.clients.values())


@pytest.mark.slow
def test_a_selected_server_offers_the_mishaps_of_the_move_to_it(shared_window):
    person = shared_window.open(board(WRITTEN))
    person.click_server(3)
    person.click_offer("mishaps")
    choose("Hold the response")
    assert last_move(person.session.moment).act == Copy(1, (3,), mishap=Mishap.HOLD_RESPONSE)


@pytest.mark.slow
def test_the_arrow_of_a_delivery_drops_a_held_message(shared_window):
    person = shared_window.open(board(f"{WRITTEN}; copy S1 -> S2 but hold request; crash S1"))
    (delivery,) = (it for it in person.window.logs.moves.things() if it.key == (2, "waiting"))
    click_with_mishap(person, delivery.name, "Drop")
    assert (logs(person.session), len(person.state.flights)) == ("1 - - - -", 0)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("moves", "name"),
    [
        ("elect S1", "S1's vote request reaches S2"),
        (WRITTEN, "S1 copies x=A to S2"),
        (f"{WRITTEN}; request x=B to S1", "S1 copies x=A to S2"),
    ],
)
def test_each_move_lists_its_mishaps_in_the_same_order(shared_window, moves, name):
    menu = open_mishaps(shared_window.open(board(moves)), name)
    titles = [entry.text() for entry in menu.actions()]
    menu.close()
    assert titles == [mishap.words.capitalize() for mishap in Mishap][:5]


@pytest.mark.slow
def test_tab_and_enter_open_the_arrow(shared_window):
    person = shared_window.open(board(WRITTEN))
    view = person.window.logs
    QTest.mouseClick(view.viewport(), Qt.MouseButton.LeftButton, pos=middle(view.grid.head(0)))
    for key in (*[Qt.Key.Key_Tab] * 3, Qt.Key.Key_Return):
        QTest.keyClick(view, key)
    choose("Lose the request")
    assert last_move(person.session.moment).act.mishap is Mishap.LOSE_REQUEST
