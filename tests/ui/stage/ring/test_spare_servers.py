"""The command *Add a server*."""

import pytest

from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.members import members_at
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.ui.shell.context_menu import context_actions
from tests.core.sim.whiteboards import board
from tests.ui.user import Person, SharedWindow, quiet_session

pytestmark = pytest.mark.slow


def add_server(person: Person) -> None:
    person.window.context.update_actions()
    person.window.logs.moves.command_wanted.emit("add-server")


def voters(person: Person) -> tuple[int, ...]:
    return members_at(person.session.moment).configuration.voters


def grown(shared_window: SharedWindow, times: int = 1) -> Person:
    person = shared_window.open(quiet_session())
    for _ in range(times):
        add_server(person)
        person.session.advance_to(person.session.time_us + ms(200))
    return person


def test_the_open_cluster_grows_to_nine_servers(shared_window: SharedWindow) -> None:
    assert voters(grown(shared_window, 4)) == tuple(range(1, 10))


def test_a_tenth_server_changes_nothing(shared_window: SharedWindow) -> None:
    person = grown(shared_window, 4)
    count = len(person.session.branch)
    add_server(person)
    assert len(person.session.branch) == count


def test_a_spare_server_joins_instead_of_a_new_one(shared_window: SharedWindow) -> None:
    session = Session.of_settings(Settings(servers=4, members=3))
    session.advance_to(ms(1000))
    add_server(person := shared_window.open(session))
    session.advance_to(ms(1500))
    assert voters(person) == (1, 2, 3, 4)


def test_one_undo_removes_the_server_and_one_redo_restores_it(shared_window: SharedWindow) -> None:
    person = grown(shared_window)
    person.window.command_actions["undo"].trigger()
    assert len(person.state.hosts) == 5
    person.window.command_actions["redo"].trigger()
    assert members_at(person.session.moment).configuration.joining == (6,)
    assert len(person.session.history.visible) == 1


def test_a_server_is_not_selected_before_it_exists(shared_window: SharedWindow) -> None:
    controller = grown(shared_window).window.controller
    controller.select(PickedServer(6))
    controller.seek(0)
    assert controller.selected is None


def test_servers_join_one_at_a_time(shared_window: SharedWindow) -> None:
    person = shared_window.open(quiet_session())
    add_server(person)
    add_server(person)
    assert "has to copy its log to S6" in person.window.statusBar().currentMessage()


def test_during_a_partition_the_server_joins_the_leader(shared_window: SharedWindow) -> None:
    person = shared_window.open(quiet_session())
    person.session.dispatch(acts.Partition((("follower",),)))
    add_server(person)
    person.session.advance_to(person.session.time_us + ms(300))
    assert 6 in voters(person)


def test_on_the_whiteboard_the_new_server_joins_with_moves(shared_window: SharedWindow) -> None:
    person = shared_window.open(board("elect S1 with S2 S3; request x=1 to S1; copy S1 -> S2 S3"))
    add_server(person)
    person.session.dispatch(acts.Copy(1, (2, 3, 6)))
    assert voters(person) == (1, 2, 3, 4, 5, 6)


def test_no_server_is_created_if_the_leader_would_refuse(shared_window: SharedWindow) -> None:
    add_server(person := shared_window.open(board("elect S1 with S2 S3")))
    assert len(person.state.hosts) == 5


def test_without_a_leader_a_sentence_says_so(shared_window: SharedWindow) -> None:
    person = shared_window.open(Session.of_settings(Settings(servers=4, members=3)))
    add_server(person)
    assert "the cluster has no leader" in person.window.statusBar().currentMessage()
    assert not len(person.session.branch)


def test_the_menu_of_the_cluster_begins_with_its_offers(shared_window: SharedWindow) -> None:
    entries = context_actions(shared_window.open(quiet_session()).window.context, None)
    assert [entry.objectName() for entry in entries][:2] == ["crash-leader", "add-server"]


def test_a_disabled_command_gives_the_obstacle_of_its_offer(shared_window: SharedWindow) -> None:
    window = shared_window.open(quiet_session()).window
    window.controller.select(PickedServer(2))
    window.context.update_actions()
    assert "S2 is already a voter" in window.command_actions["add-member"].toolTip()
