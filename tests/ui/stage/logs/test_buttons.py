"""The rows in the window with the clock: their buttons, and how many entries fit."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.raft.server import Candidate
from raftviz.ui.stage.model.cards.offers import BoardCommand
from tests.ui.stage.logs.tables import starting_with
from tests.ui.stage.logs.whiteboard_clicks import LEFT, middle
from tests.ui.user import open_window, quiet_session

pytestmark = pytest.mark.slow


@pytest.fixture
def person(qtbot):
    with open_window(qtbot, quiet_session()) as opened:
        opened.window.resize(1366, 768)
        opened.window.controller.pause()
        yield opened


def buttons(person, server):
    offers = person.window.logs.moves.offers.all
    return {offer.look.lines[0]: offer for offer in offers if offer.server == server}


def press(person, server, title):
    box = buttons(person, server)[title].box
    QTest.mouseClick(person.window.logs.viewport(), LEFT, pos=middle(box))


def servers(person):
    """Return the leader and a follower."""
    rows = sorted(person.window.logs.table.rows, key=lambda row: not row.head.is_leader)
    return rows[0].server, rows[1].server


def test_a_row_has_only_the_buttons_that_can_do_something(person):
    leader, follower = servers(person)
    assert [*buttons(person, leader)] == ["Crash", "Heartbeat", "+"]
    assert [*buttons(person, follower)] == ["Crash", "Time out"]
    press(person, follower, "Crash")
    assert [*buttons(person, follower)] == ["Restart"]


def test_time_out_starts_an_election_and_not_the_clock(person):
    _, follower = servers(person)
    press(person, follower, "Time out")
    assert isinstance(person.state.hosts[follower].server.role, Candidate)
    assert not person.session.playback.playing


def test_the_plus_lets_a_client_write_to_the_leader(person):
    leader, _ = servers(person)
    press(person, leader, "+")
    operations = [client.operation for client in person.state.clients.values()]
    assert [(asked.command.text[:2], asked.asked) for asked in operations if asked] == [
        ("x=", leader)
    ]


def test_the_keyboard_reaches_the_buttons(person):
    for key in (Qt.Key.Key_Tab, Qt.Key.Key_Return):
        QTest.keyClick(person.window.logs, key)
    assert not person.state.hosts[1].is_up


def test_a_screen_reader_finds_add_a_server(qtbot, person):
    logs = person.window.logs
    logs.moves.command_wanted.disconnect()
    (link,) = (
        thing for thing in logs.accessible_things() if thing.name == BoardCommand.ADD_SERVER.value
    )
    with qtbot.waitSignal(logs.moves.command_wanted) as wanted:
        link.press()
    assert wanted.args[0] in person.window.context.actions


@pytest.mark.parametrize(("size", "entries"), [((1366, 768), 7), ((1920, 1080), 12)])
def test_the_entries_of_five_servers_are_unfolded(qtbot, size, entries):
    start = starting_with(*[[1] * entries] * 5)
    with open_window(qtbot, Session.of_settings(Settings(start=start))) as person:
        person.window.resize(*size)
        person.window.context.show_panel("inspector")
        grid = person.window.logs.grid
        assert grid.indexes[:entries] == [*range(1, entries + 1)]
        assert grid.cell(1, 0).w >= 3 * grid.shape.small
        assert grid.places.has_buttons
        assert grid.machine
