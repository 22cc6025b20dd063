"""The next events panel in the window: the user pauses and chooses what happens next."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import QAbstractItemModel, QEvent, QPoint, Qt
from PySide6.QtTest import QSignalSpy, QTest
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel
from pytestqt.qtbot import QtBot

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.session.selection import PickedMessage, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.pending_events import PendingEvent
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.server import Candidate
from raftviz.ui.base.theme.theme import DARK, LIGHT, Theme
from raftviz.ui.panels.next_events import model as words_of
from raftviz.ui.panels.next_events.panel import BUTTONS, NOTHING, NextView
from tests.ui.user import Person, SharedWindow, by_id, open_window

LEFT = Qt.MouseButton.LeftButton
SENTENCE = Qt.ItemDataRole.DisplayRole


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(servers=5)))


@pytest.fixture
def instant(shared_window: SharedWindow) -> Person:
    """Open a window with three servers whose disks need no time."""
    settings = Settings(servers=3, disk_us=(0, 0), latency_us=(ms(10), ms(10)))
    user = shared_window.open(Session.of_settings(settings))
    user.press("A")
    return user


def view_of(person: Person) -> NextView:
    view = person.window.panels["next-events"].view
    assert isinstance(view, NextView)
    return view


def model_of(person: Person) -> QAbstractItemModel:
    return view_of(person).list.model()


def row_texts(person: Person, role: int = SENTENCE) -> list[str]:
    """Return the texts of all rows."""
    model = model_of(person)
    return [str(model.index(at, 0).data(role)) for at in range(model.rowCount())]


def listed(person: Person) -> list[str]:
    """Return the actions that run the listed events, in the language of scenarios."""
    return [act_to_text(words_of.action_to_run(row)) for row in view_of(person).list.rows.rows]


def row_of(person: Person, act: str) -> int:
    """Return the row of the event that an action runs."""
    return next(at for at, text in enumerate(listed(person)) if text.startswith(act))


def place_of(person: Person, row: int) -> QPoint:
    """Scroll to a row and return its center."""
    view = view_of(person).list
    index = view.model().index(row, 0)
    view.scrollTo(index)
    return view.visualRect(index).center()


def click(person: Person, act: str) -> None:
    viewport = view_of(person).list.viewport()
    QTest.mouseClick(viewport, LEFT, pos=place_of(person, row_of(person, act)))


def double_click(person: Person, act: str) -> None:
    """Double-click a position."""
    click(person, act)
    viewport = view_of(person).list.viewport()
    QTest.mouseDClick(viewport, LEFT, pos=place_of(person, row_of(person, act)))


def button(person: Person, id_: str) -> QAbstractButton:
    found = view_of(person).findChild(QAbstractButton, id_)
    assert isinstance(found, QAbstractButton)
    return found


def click_button(person: Person, id_: str) -> None:
    QTest.mouseClick(button(person, id_), LEFT)


def type_key(key: Qt.Key) -> None:
    """Press a key in the focused widget."""
    focus = QApplication.focusWidget()
    assert focus is not None
    QTest.keyClick(focus, key)


def select_with_arrow_keys(person: Person, act: str) -> None:
    """Go to a row with the arrow keys."""
    wanted = row_of(person, act)
    for _ in range(model_of(person).rowCount()):
        at = view_of(person).list.currentIndex().row()
        if at == wanted:
            return
        type_key(Qt.Key.Key_Down if at < wanted else Qt.Key.Key_Up)
    raise AssertionError(f"{act} cannot be reached")


def votes(person: Person) -> dict[int, list[int]]:
    """Return the candidates and the votes that each has received."""
    roles = {host.id: host.server.role for host in person.state.hosts.values()}
    return {
        server: sorted(role.granted)
        for server, role in roles.items()
        if isinstance(role, Candidate)
    }


def split_the_vote(pick: Callable[[str], None]) -> None:
    """Split the vote.

    S1, S2 and S5 become candidates. S1 and S2 receive one vote from another server each, so that no
    candidate has three votes.
    """
    for candidate in ("S1", "S2"):
        pick(f"timeout {candidate}")
        pick(f"finish-write {candidate}")
    for candidate, voter in (("S1", "S3"), ("S2", "S4")):
        pick(f"deliver RequestVote {candidate} -> {voter}")
        pick(f"finish-write {voter}")
        pick(f"deliver RequestVoteResponse {voter} -> {candidate}")
    pick("timeout S5")
    pick("finish-write S5")


def assert_split(person: Person) -> None:
    assert votes(person) == {1: [1, 3], 2: [2, 4], 5: [5]}
    hosts = person.state.hosts.values()
    assert [host.disk.durable.voted_for for host in hosts] == [1, 2, 1, 2, 5]
    assert {host.server.current_term for host in hosts} == {1}
    assert person.session.time_us == 0
    assert not person.session.violations


class TestSplittingAVote:
    @pytest.mark.slow
    def test_a_vote_can_be_split_with_the_mouse_only(self, person: Person) -> None:
        person.click_tab("next-events")
        split_the_vote(lambda act: double_click(person, act))
        assert_split(person)

    @pytest.mark.slow
    def test_a_vote_can_be_split_with_the_mouse_and_a_button(self, qtbot: QtBot) -> None:
        def pick(act: str) -> None:
            click(person, act)
            click_button(person, "let-happen")

        # In a shared window, the first click could belong to a double click of the previous test.
        with open_window(qtbot, Session.of_settings(Settings(servers=5))) as person:
            person.click_tab("next-events")
            split_the_vote(pick)
            assert_split(person)

    @pytest.mark.slow
    def test_a_vote_can_be_split_with_the_keyboard_only(self, person: Person) -> None:
        person.press("A")

        def pick(act: str) -> None:
            select_with_arrow_keys(person, act)
            type_key(Qt.Key.Key_Return)

        split_the_vote(pick)
        assert_split(person)

    @pytest.mark.slow
    def test_shortcuts_run_hold_and_drop_the_selected_event(self, person: Person) -> None:
        person.press("A")
        for candidate in ("S1", "S2"):
            select_with_arrow_keys(person, f"timeout {candidate}")
            person.press("E")
            select_with_arrow_keys(person, f"finish-write {candidate}")
            person.press("E")
        select_with_arrow_keys(person, "deliver RequestVote S1 -> S5")
        person.press("G")
        select_with_arrow_keys(person, "deliver RequestVote S2 -> S5")
        person.press("D")
        for candidate, voter in (("S1", "S3"), ("S2", "S4")):
            select_with_arrow_keys(person, f"deliver RequestVote {candidate} -> {voter}")
            type_key(Qt.Key.Key_Enter)
        flights = person.state.flights.values()
        assert [type(f) for f in flights if (f.source, f.target) == (1, 5)] == [HeldFlight]
        assert not [f for f in flights if (f.source, f.target) == (2, 5)]
        assert votes(person) == {1: [1], 2: [2]}
        assert person.session.time_us == 0


def _current(person: Person) -> int:
    return view_of(person).list.currentIndex().row()


# Displayed events


@pytest.mark.slow
def test_a_new_cluster_lists_election_timeouts_and_marks_the_first(person: Person) -> None:
    person.press("A")
    assert sorted(listed(person)) == [f"timeout S{server}" for server in range(1, 6)]
    shown = view_of(person).list.rows
    assert [shown.due_text(row).startswith("next") for row in shown.rows] == [True, *[False] * 4]


def test_the_list_matches_the_cursor_also_in_the_past(instant: Person) -> None:
    select_with_arrow_keys(instant, "timeout S1")
    type_key(Qt.Key.Key_Return)
    assert len(row_texts(instant)) == 5
    instant.press("Left")
    assert len(row_texts(instant)) == 3
    select_with_arrow_keys(instant, "timeout S2")
    type_key(Qt.Key.Key_Return)
    assert instant.session.branch.number == 1
    assert votes(instant) == {2: [2]}


def test_the_first_event_is_the_one_that_a_step_runs(instant: Person) -> None:
    select_with_arrow_keys(instant, "timeout S1")
    type_key(Qt.Key.Key_Return)
    assert listed(instant)[0] == "deliver RequestVote S1 -> S2"
    instant.press("Right")
    assert instant.state.hosts[2].server.voted_for == 1


@pytest.mark.slow
def test_the_list_is_hidden_during_playback(person: Person) -> None:
    person.press("A")
    resets = QSignalSpy(model_of(person).modelReset)
    person.press("Space")
    person.wait(10.0, frames=50)
    assert resets.count() == 0
    assert not view_of(person).list.isVisible()
    assert view_of(person).row is None
    person.press("E")
    assert person.session.playback.playing
    person.press("Space")
    assert resets.count() == 1
    assert view_of(person).list.isVisible()


@pytest.mark.slow
def test_the_pause_button_moves_the_focus_to_the_list(person: Person) -> None:
    person.click_tab("next-events")
    person.click_button("play")
    person.wait(1.0)
    assert button(person, "pause").isVisible()
    click_button(person, "pause")
    assert not person.session.playback.playing
    assert view_of(person).list.hasFocus()


def test_the_shortcut_pauses_and_moves_the_focus_to_the_list(person: Person) -> None:
    person.press("Space")
    person.wait(1.0)
    person.press("A")
    assert not person.session.playback.playing
    assert view_of(person).list.hasFocus()
    assert row_texts(person)


def test_an_empty_list_explains_what_to_do(instant: Person) -> None:
    for server in (1, 2, 3):
        instant.press(str(server))
        instant.press("K")
    assert not row_texts(instant)
    assert not view_of(instant).list.isVisible()
    assert any(label.text() == NOTHING for label in view_of(instant).findChildren(QLabel))
    instant.press("1")
    instant.press("R")
    assert listed(instant) == ["timeout S1"]
    assert view_of(instant).list.isVisible()


def test_the_list_can_be_filtered_by_server(instant: Person) -> None:
    select_with_arrow_keys(instant, "timeout S1")
    type_key(Qt.Key.Key_Return)
    only = view_of(instant).only
    only.setFocus()
    while only.currentText() != "S2":
        type_key(Qt.Key.Key_Down)
    assert listed(instant) == ["deliver RequestVote S1 -> S2", "timeout S2"]


def test_a_shortcut_filters_by_the_selected_server_and_removes_the_filter(
    instant: Person,
) -> None:
    instant.press("3")
    instant.press("Shift+A")
    assert listed(instant) == ["timeout S3"]
    instant.press("K")
    assert not view_of(instant).list.isVisible()
    click_button(instant, "show-everything")
    assert len(row_texts(instant)) == 2
    instant.press("Shift+A")
    instant.press("Shift+A")
    assert len(row_texts(instant)) == 2


def test_another_session_has_another_list(person: Person) -> None:
    person.press("A")
    person.window.controller.open(Session.of_settings(Settings(servers=3)))
    assert len(row_texts(person)) == 3
    assert [view_of(person).only.itemData(n) for n in range(4)] == [0, 1, 2, 3]


# Selecting events


def test_commands_apply_to_the_selected_event(instant: Person) -> None:
    select_with_arrow_keys(instant, "timeout S2")
    assert instant.selected_server() == 2
    type_key(Qt.Key.Key_Return)
    select_with_arrow_keys(instant, "deliver RequestVote S2 -> S3")
    assert instant.selected_message() in instant.state.flights
    instant.press("G")
    held = instant.selected_message()
    assert held is not None
    assert isinstance(instant.state.flights[held], HeldFlight)
    row = view_of(instant).row
    assert row is not None
    assert row.key[1] == held
    instant.press("G")
    instant.press("D")
    assert held not in instant.state.flights


def test_selecting_an_item_elsewhere_selects_its_event(instant: Person) -> None:
    instant.click_server(3)
    row = view_of(instant).row
    assert row is not None
    assert row.address == 3
    instant.press("E")
    assert votes(instant) == {3: [3]}


def test_after_running_an_event_the_next_row_is_selected(instant: Person) -> None:
    select_with_arrow_keys(instant, "timeout S1")
    type_key(Qt.Key.Key_Return)
    select_with_arrow_keys(instant, "deliver RequestVote S1 -> S2")
    at = _current(instant)
    type_key(Qt.Key.Key_Return)
    assert _current(instant) == at
    row = view_of(instant).row
    assert row is not None
    assert instant.window.controller.selected == words_of.picked(row)


def test_the_selection_stays_while_the_event_is_possible(instant: Person) -> None:
    select_with_arrow_keys(instant, "timeout S3")
    instant.window.controller.dispatch(act_from_text("timeout S1", 3))
    row = view_of(instant).row
    assert row is not None
    assert (row.address, row.flight) == (3, None)
    assert instant.selected_server() == 3


@pytest.mark.slow
def test_each_button_performs_its_action(instant: Person) -> None:
    double_click(instant, "timeout S1")
    click(instant, "deliver RequestVote S1 -> S2")
    held = instant.selected_message()
    assert held is not None
    click_button(instant, "hold")
    assert isinstance(instant.state.flights[held], HeldFlight)
    click_button(instant, "hold")
    assert not isinstance(instant.state.flights[held], HeldFlight)
    click_button(instant, "duplicate")
    assert len(instant.state.flights) == 3
    click_button(instant, "drop")
    assert held not in instant.state.flights
    click(instant, "timeout S1")
    assert [id_ for id_ in BUTTONS if button(instant, id_).isEnabled()] == ["let-happen"]


@pytest.mark.slow
def test_the_context_menu_lists_the_possible_actions(instant: Person) -> None:
    double_click(instant, "timeout S1")
    place = place_of(instant, row_of(instant, "deliver RequestVote S1 -> S2"))
    viewport = view_of(instant).list.viewport()
    QTest.mouseClick(viewport, Qt.MouseButton.RightButton, pos=place)
    number = instant.selected_message()
    offered = by_id(view_of(instant).actions_of_row())
    assert tuple(offered) == BUTTONS
    offered["hold"].trigger()
    assert number is not None
    assert isinstance(instant.state.flights[number], HeldFlight)


def test_pointing_at_a_row_highlights_it_in_the_diagram(instant: Person) -> None:
    double_click(instant, "timeout S1")
    view = view_of(instant).list
    QTest.mouseMove(
        view.viewport(), place_of(instant, row_of(instant, "deliver RequestVote S1 -> S2"))
    )
    picture = instant.window.canvas.picture
    assert picture is not None
    message = next(f.id for f in instant.state.flights.values() if f.target == 2)
    assert picture.marks.highlighted == {PickedMessage(message), PickedServer(2)}
    QTest.mouseMove(instant.window.canvas, QPoint(5, 5))
    QApplication.sendEvent(view, QEvent(QEvent.Type.Leave))
    picture = instant.window.canvas.picture
    assert picture is not None
    assert picture.marks.highlighted == frozenset()


def test_running_an_event_can_be_undone(instant: Person) -> None:
    select_with_arrow_keys(instant, "timeout S1")
    type_key(Qt.Key.Key_Return)
    assert votes(instant) == {1: [1]}
    instant.press("Ctrl+Z")
    assert votes(instant) == {}
    assert len(row_texts(instant)) == 3
    instant.press("Ctrl+Shift+Z")
    assert votes(instant) == {1: [1]}


# Painting and texts


@pytest.mark.slow
@pytest.mark.parametrize("theme", [LIGHT, DARK], ids=lambda theme: theme.name)
def test_every_kind_of_row_can_be_painted(shared_window: SharedWindow, theme: Theme) -> None:
    person = shared_window.open(Session.of_settings(Settings(servers=3, batch_us=ms(40))))
    person.window.set_theme(theme)
    person.press("A")
    for line in ("timeout S1", "request x=1 to S2", "hold ClientRequest * -> *"):
        person.window.controller.dispatch(act_from_text(line, 3))
    select_with_arrow_keys(person, "deliver ClientRequest")
    rows = view_of(person).list
    image = rows.viewport().grab().toImage()
    colors = {image.pixel(x, y) for x in range(0, image.width(), 3) for y in range(0, 40, 2)}
    assert len(colors) > 3


@pytest.mark.slow
def test_texts_are_created_only_for_visible_rows(
    shared_window: SharedWindow, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(
        servers=50,
        disk_us=(0, 0),
        latency_us=(ms(900), ms(999)),
        election_timeout_us=(ms(9_000),) * 2,
    )
    history = new_history(settings)
    world = World.at(history)
    perform(world, act_from_text("timeout S1", 50))
    world.run_until(ms(2_100))
    while len(world.flights) < 1_000:
        perform(world, act_from_text("timeout S1", 50))
    session = Session(history, Checker(history))
    session.go_to_end()
    person = shared_window.open(session)
    asked: set[object] = set()

    def spoken(following: words_of.Next, row: PendingEvent) -> str:
        asked.add(row.key)
        return words_of.sentence(following, row)

    monkeypatch.setattr("raftviz.ui.panels.next_events.list.sentence", spoken)
    person.press("A")
    view_of(person).list.grab()
    assert model_of(person).rowCount() > 1_000
    assert 0 < len(asked) < 60


def test_screen_readers_get_the_event_and_its_time(instant: Person) -> None:
    select_with_arrow_keys(instant, "timeout S1")
    type_key(Qt.Key.Key_Return)
    read = row_texts(instant, Qt.ItemDataRole.AccessibleTextRole)
    shown = view_of(instant).list.rows
    first = shown.rows[0]
    what, due = words_of.about(first), shown.due_text(first)
    assert read[0] == f"{row_texts(instant)[0]}\n{what}: {due}"
