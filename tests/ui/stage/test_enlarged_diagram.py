"""The panel *Diagram* can take the whole window, and then shows a chosen period."""

import attrs
import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication

from raftviz.core.changes.change import ChangeKind
from raftviz.core.properties.checker import Checker
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash, Elect
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.scenario_files import read_scenario
from raftviz.raft.server import Leader
from raftviz.ui.base.session.arrangement import WindowFacts, WindowMode
from raftviz.ui.stage.diagram.events.periods import ELECTION, TERM, named_periods
from raftviz.ui.stage.diagram.events.recent import ChangeIndex
from raftviz.ui.stage.diagram.layout.placement import PlacedMark
from tests.core.recordings.recording_builder import read_history, write_recording

pytestmark = pytest.mark.slow


def two_leaders(servers=5):
    session = Session.of_settings(Settings(seed=4, servers=servers))
    session.advance_to(ms(1_000))
    hosts = session.moment.state.hosts.values()
    session.dispatch(Crash(next(host.id for host in hosts if isinstance(host.server.role, Leader))))
    session.advance_to(ms(2_000))
    return session


@pytest.fixture
def person(shared_window):
    return shared_window.open(two_leaders())


def button(person, name):
    return person.window.findChild(QAbstractButton, name)


def click(person, name):
    assert button(person, name).isVisible()
    button(person, name).click()
    QApplication.processEvents()


def opened(person):
    person.window.context.show_panel(PanelId.DIAGRAM)
    QApplication.processEvents()
    return person.window.panels[PanelId.DIAGRAM].view.diagram


def enlarged(person):
    view = opened(person)
    click(person, "enlarge-diagram")
    return view


def choose(person, title):
    menu = button(person, "choose-period").menu()
    menu.aboutToShow.emit()
    next(action for action in menu.actions() if action.text() == title).trigger()


def diagram_of(view):
    return view.sheet.panels[0].places.diagram


def events_of(view):
    return range(diagram_of(view).since, diagram_of(view).scope.end.count)


def marks(view, kind):
    items = (target for target in view.targets if isinstance(target.item, PlacedMark))
    return [target for target in items if target.item.mark.kind is kind]


def periods_of(moment):
    index = ChangeIndex(moment.branch, None)
    index.extend()
    return named_periods(moment, index)


def test_the_diagram_takes_the_room_of_the_stage_and_the_column(person):
    enlarged(person)
    assert person.window.context.arrangement.shown == [PanelId.DIAGRAM]
    assert not person.window.canvas.isVisible()


def test_the_command_opens_a_closed_diagram(person):
    person.window.command_actions["enlarge-diagram"].trigger()
    assert person.window.context.arrangement.shown == [PanelId.DIAGRAM]


def test_esc_leaves_the_period_and_then_the_whole_window(person):
    view = enlarged(person)
    choose(person, ELECTION.format(1))
    person.press("Esc")
    assert (events_of(view).stop, person.window.canvas.isVisible()) == (person.session.count, False)
    person.press("Esc")
    assert (view.isVisible(), person.window.canvas.isVisible()) == (True, True)


def test_esc_still_shrinks_the_diagram_after_a_page_has_covered_it(person):
    enlarged(person)
    person.window.context.show_panel(PanelId.SYMBOLS)
    person.press("Esc")
    person.press("Esc")
    assert person.window.canvas.isVisible()


def test_another_panel_shrinks_the_diagram(person):
    enlarged(person)
    person.window.context.show_panel(PanelId.HISTORY)
    assert {PanelId.HISTORY, PanelId.DIAGRAM} <= {*person.window.context.arrangement.shown}


def test_a_click_on_a_message_keeps_the_size(person):
    view = enlarged(person)
    at = QPoint(*map(round, marks(view, ChangeKind.VOTE)[-1].box.at(0.5, 0.5)))
    QTest.mouseClick(view, Qt.MouseButton.LeftButton, pos=at)
    assert person.selected_message() is not None
    assert not person.window.canvas.isVisible()


def test_the_text_of_a_lesson_stays(person):
    arrangement = person.window.context.arrangement
    arrangement.set_situation(WindowFacts(WindowMode.EXPLORE, has_text=True))
    person.window.command_actions["enlarge-diagram"].trigger()
    shown = arrangement.shown
    person.window.layouts.follow()
    assert shown == ["lessons", PanelId.DIAGRAM]


def test_an_election_lasts_from_the_timeout_to_the_win(person):
    view = enlarged(person)
    choose(person, ELECTION.format(1))
    (win,) = marks(view, ChangeKind.WIN)
    assert win.item.mark.number == events_of(view)[-1]
    assert diagram_of(view).marks[0].number == events_of(view)[0]


def test_a_term_ends_where_the_next_election_begins():
    periods = periods_of(two_leaders().moment)
    assert periods[TERM.format(1)].stop == periods[ELECTION.format(2)].start


def test_a_lesson_without_terms_names_no_period():
    secrecy = Secrecy(untaught=frozenset({"terms"}))
    assert periods_of(attrs.evolve(two_leaders().moment, secrecy=secrecy)) == {}


def test_dragging_chooses_the_events_below_the_pointer(person):
    view = enlarged(person)
    win, commit = (marks(view, kind)[-1].item for kind in (ChangeKind.WIN, ChangeKind.COMMIT))
    start, end = QPoint(round(commit.box.at(1, 0)[0]), 2), QPoint(round(win.box.x), 2)
    QTest.mousePress(view, Qt.MouseButton.LeftButton, pos=start)
    QTest.mouseMove(view, end)
    QTest.mouseRelease(view, Qt.MouseButton.LeftButton, pos=end)
    assert events_of(view).start == win.mark.number
    assert commit.mark.number < events_of(view).stop < person.session.count


def test_shift_and_arrows_choose_from_the_selection_on(person):
    view = enlarged(person)
    win = marks(view, ChangeKind.WIN)[-1]
    view.select(win)
    for _ in range(3):
        QTest.keySequence(QApplication.focusWidget(), "Shift+Right")
    last = view.selected.key
    QTest.keySequence(QApplication.focusWidget(), "Return")
    assert events_of(view).start == win.item.mark.number
    assert last != win.key
    assert last in [target.key for target in view.targets]
    assert events_of(view).stop < person.session.count


def test_earlier_and_later_leave_no_event_out(person):
    view = enlarged(person)
    choose(person, ELECTION.format(2))
    first = events_of(view).start
    click(person, "earlier-period")
    assert events_of(view).stop == first
    click(person, "later-period")
    assert events_of(view).start == first


def test_a_period_stays_while_the_run_continues(person):
    view = enlarged(person)
    choose(person, ELECTION.format(1))
    before = events_of(view)
    person.window.controller.dispatch(Crash(2))
    assert events_of(view) == before
    click(person, "whole-run")
    assert events_of(view).stop == person.session.count


def test_a_period_never_shows_the_future(person):
    view = enlarged(person)
    choose(person, ELECTION.format(2))
    person.window.controller.seek(ms(500))
    assert events_of(view).stop == person.session.count


def test_only_the_period_is_copied(person):
    enlarged(person)
    pictures = []
    for term in (1, 2, 1):
        choose(person, ELECTION.format(term))
        person.window.command_actions["copy-diagram"].trigger()
        pictures.append(QApplication.clipboard().image())
    assert pictures[0] == pictures[2] != pictures[1]


def test_a_period_on_the_whiteboard_keeps_the_numbers_of_its_moves(shared_window):
    session = Session.of_scenario(read_scenario("figure-8-moves"))
    session.go_to_end()
    view = enlarged(person := shared_window.open(session))
    choose(person, ELECTION.format(3))
    assert diagram_of(view).scope.story.numbers == ("5",)


def test_a_recording_has_periods(shared_window):
    history = read_history(write_recording(two_leaders().history))
    session = Session(history, Checker(history), "")
    session.go_to_end()
    view = enlarged(person := shared_window.open(session))
    choose(person, ELECTION.format(2))
    assert [target.item.mark.number for target in marks(view, ChangeKind.WIN)] == [
        events_of(view)[-1]
    ]


def test_nine_lanes_fit_into_a_small_window(shared_window):
    person = shared_window.open(two_leaders(9))
    person.window.resize(1024, 700)
    assert not enlarged(person).scrolls


def test_the_drawer_scrolls_to_the_leader(shared_window):
    session = Session.of_whiteboard(Settings(servers=9))
    session.dispatch(Elect(9, (1, 2, 3, 4)))
    view = opened(shared_window.open(session))
    (win,) = (
        thing
        for thing in view.accessible_things()
        if thing.key == marks(view, ChangeKind.WIN)[0].key
    )
    assert view.scrolls
    assert 0 < win.box.y < view.height() - win.box.h
