"""The challenges can be won by clicking the cards and their menus."""

import attrs
import pytest
from PySide6.QtCore import QPoint
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.moves import move_words
from raftviz.core.offers.offer import leaves
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.selection import PickedMessage, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Action, Drop, Partition, Request
from raftviz.core.sim.settings import Settings
from raftviz.raft.messages import RequestVoteResponse
from raftviz.teaching.lessons.running.challenge import best_known
from raftviz.teaching.lessons.running.trials import action_of, solution_of
from raftviz.ui.stage.model.cards.offers import BoardCommand
from tests.course import shipped_lessons
from tests.teaching.lessons.challenge_variations import CHALLENGES, solution_clicks
from tests.ui.stage.logs.whiteboard_clicks import LEFT, middle
from tests.ui.teaching.lessons.student import Student
from tests.ui.user import selection_buttons

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("shipped")]


def has_title(entry, title):
    menu = entry.menu()
    return any(has_title(sub, title) for sub in menu.actions()) if menu else entry.text() == title


def click_in_menu(qtbot, menu, title):
    entry = next(entry for entry in menu.actions() if has_title(entry, title))
    submenu = entry.menu()
    QTest.mouseClick(menu, LEFT, pos=menu.actionGeometry(entry).center())
    if submenu:
        qtbot.waitUntil(submenu.isVisible)
        click_in_menu(qtbot, submenu, title)


def click_move(qtbot, person, move):
    """Click the button of a move. If no card has one, choose the move in the menu of a card."""
    logs, moment = person.window.logs, person.session.moment

    def is_wanted(other):
        return isinstance(other, Action) and move_words(other, moment) == move_words(move, moment)

    buttons = logs.moves.offers.all
    if button := next((button for button in buttons if is_wanted(button.move)), None):
        QTest.mouseClick(logs.viewport(), LEFT, pos=middle(button.box))
        return
    button, title = next(
        (button, offer.title)
        for button in buttons
        if button.move is BoardCommand.MENU
        for offer in leaves(offers_for(moment, PickedServer(button.server)))
        if is_wanted(offer.action)
    )
    QTest.mouseClick(logs.viewport(), LEFT, pos=middle(button.box))
    click_in_menu(qtbot, QApplication.activePopupWidget(), title)


def finish_move(person):
    """Click “Skip”, because drawing each frame of the animations takes long."""
    logs = person.window.logs
    person.wait(0.01, frames=1)
    for button in logs.moves.offers.all:
        if button.move is BoardCommand.SKIP:
            QTest.mouseClick(logs.viewport(), LEFT, pos=middle(button.box))
    person.wait(0.5, frames=2)


@pytest.mark.parametrize("challenge", CHALLENGES, ids=lambda lesson: lesson.name)
def test_the_solution_wins_by_clicks_in_its_stated_count(qtbot, shared_window, challenge):
    person = shared_window.open(Session.of_settings(Settings()))
    run = Student(person, challenge.name).run
    person.wait(1, frames=1)
    for move in solution_clicks(run):
        if not run.current.is_done:
            click_move(qtbot, person, move)
            finish_move(person)
    assert run.current.is_done
    store = person.window.lessons.progress.store
    assert store.progress_in(challenge.ids).best == best_known(challenge)


def click_partition(person, partition):
    QTest.mouseClick(person.window.play_bar.tools["partition"], LEFT)
    for server in partition.groups[-1]:
        person.click_server(server)
    QTest.mouseClick(person.window.canvas.planner.bar.cut, LEFT)


def drop_vote(person):
    """Step until the ring shows a vote, and drop it."""
    canvas = person.window.canvas
    for _ in range(20):
        for symbol in (*canvas.picture.tokens, *canvas.picture.dots):
            flight = person.state.flights[symbol.id]
            if isinstance(flight.message, RequestVoteResponse) and flight.lost_us is None:
                QTest.mouseClick(canvas, LEFT, pos=QPoint(round(symbol.x), round(symbol.y)))
                person.click_offer("drop")
                return
        person.click_button("step")
    raise AssertionError("no vote is in flight")


COUNTING_ACTIONS = [
    found.lesson
    for found in shipped_lessons()
    if found.lesson.is_challenge and not found.lesson.counts_moves
]


@pytest.mark.parametrize("challenge", COUNTING_ACTIONS, ids=lambda lesson: lesson.name)
def test_each_counted_action_of_a_solution_can_be_clicked(qtbot, shared_window, challenge):
    person = shared_window.open(Session.of_settings(Settings()))
    student = Student(person, challenge.name)
    person.wait(1, frames=1)
    for act in filter(None, map(action_of, solution_of(student.run.current))):
        if isinstance(act, Drop):
            drop_vote(person)
        elif isinstance(act, Partition):
            click_partition(person, act)
        else:
            move = attrs.evolve(act, client=None) if isinstance(act, Request) else act
            click_move(qtbot, person, move)
        finish_move(person)
    if not person.session.is_on_whiteboard:
        student.wait()
    store = person.window.lessons.progress.store
    assert store.progress_in(challenge.ids).best == best_known(challenge) > 0


def test_a_challenge_with_the_clock_shows_the_time(shared_window):
    person = shared_window.open(Session.of_settings(Settings()))
    Student(person, "leaderless")
    person.wait(1, frames=1)
    assert person.window.play_bar.time.isVisible()


def test_undo_reopens_the_first_of_several_tasks(qtbot, shared_window):
    person = shared_window.open(Session.of_settings(Settings()))
    student = Student(person, "three-split-votes")
    person.wait(1, frames=1)
    for move in [*solution_clicks(student.run)][:5]:
        click_move(qtbot, person, move)
        finish_move(person)
    done = []
    for _ in range(2):
        student.place.buttons.undo.click()
        done.append(len(student.run.current.done_tasks))
    assert done == [1, 0]


def test_after_a_click_in_a_panel_that_closes_the_stage_has_the_keys(qtbot, shared_window):
    person = shared_window.open(Session.of_settings(Settings()))
    window = person.window
    window.activateWindow()
    qtbot.waitUntil(window.isActiveWindow)
    Student(person, "leaderless")
    person.wait(1, frames=1)
    window.controller.select(PickedMessage(max(person.state.flights)))
    window.context.arrangement.open(PanelId.SELECTION)
    QApplication.processEvents()
    drop = selection_buttons(window)["drop"]
    QTest.mouseClick(window.windowHandle(), LEFT, pos=drop.mapTo(window, drop.rect().center()))
    QApplication.processEvents()
    assert not drop.isVisible()
    assert window.focusWidget() is window.canvas
