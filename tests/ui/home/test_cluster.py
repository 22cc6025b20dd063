"""The running cluster on the home page."""

from collections.abc import Iterator
from unittest.mock import Mock

import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.core.explain.pages.waiting_clients import waiting_note
from raftviz.core.session.selection import PickedMessage
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import State
from raftviz.raft.server import Leader
from raftviz.ui.home import cluster as cluster_module
from raftviz.ui.home.cluster import HomeCluster
from tests.ui.user import Person, open_window, quiet_session

pytestmark = pytest.mark.slow


@pytest.fixture
def person(qtbot: QtBot) -> Iterator[Person]:
    with open_window(qtbot, quiet_session()) as opened:
        yield opened


@pytest.fixture
def cluster(person: Person) -> HomeCluster:
    person.home()
    return person.window.home.page.cluster


def watch(person: Person, seconds: int) -> State:
    """Let time pass on the home page, and return the state of its cluster."""
    controller = person.window.home.page.cluster.controller
    for _ in range(4 * seconds):
        person.clock.now_s += 0.25
        controller.tick()
    return controller.session.moment.state


def test_the_leader_can_be_crashed_at_once_and_restarted(
    person: Person, cluster: HomeCluster
) -> None:
    first = leader_of(watch(person, 0).hosts).id
    cluster.crash.click()
    assert f"S{first} crashed" in cluster.sentence.text()
    assert leader_of(watch(person, 15).hosts).id != first
    cluster.restart.click()
    assert watch(person, 0).hosts[first].is_up
    assert cluster.restart.isHidden()


def test_a_write_is_committed(person: Person, cluster: HomeCluster) -> None:
    before = leader_of(watch(person, 0).hosts).server.commit_index
    cluster.write.click()
    assert leader_of(watch(person, 15).hosts).server.commit_index == before + 1


def test_a_split_makes_two_leaders_until_it_is_healed(person: Person, cluster: HomeCluster) -> None:
    for leaders in (2, 1):
        cluster.split.click()
        hosts = watch(person, 15).hosts.values()
        assert sum(isinstance(host.server.role, Leader) for host in hosts) == leaders


def test_actions_do_not_change_the_open_run(person: Person, cluster: HomeCluster) -> None:
    session, events = person.session, len(person.session.branch)
    for button in (cluster.write, cluster.split, cluster.crash):
        button.click()
    watch(person, 1)
    assert (person.session, len(session.branch)) == (session, events)
    assert not person.window.isWindowModified()


def test_the_run_opens_where_it_stands(person: Person, cluster: HomeCluster) -> None:
    cluster.crash.click()
    watch(person, 1)
    run = cluster.controller.session
    cursor = run.cursor
    cluster.tools.click()
    assert (person.session, run.cursor, run.playback.playing) == (run, cursor, True)
    assert not person.window.home.is_shown
    assert cluster.controller.session is not run


def test_actions_on_the_home_page_are_unsaved_changes(person: Person, cluster: HomeCluster) -> None:
    cluster.crash.click()
    cluster.tools.click()
    assert person.window.isWindowModified()


def test_an_action_in_the_opened_run_can_be_undone(person: Person, cluster: HomeCluster) -> None:
    cluster.tools.click()
    person.press("K")
    assert person.window.isWindowModified()
    person.window.controller.edits.undo()
    assert all(host.is_up for host in person.state.hosts.values())


@pytest.mark.long
@pytest.mark.parametrize("sheet", ["teach", None])
def test_no_timer_runs_while_the_cluster_is_hidden(
    person: Person, cluster: HomeCluster, sheet: str | None
) -> None:
    home = person.window.home
    assert home.is_playing
    home.show_sheet(sheet) if sheet else home.leave()
    assert not any(timer.isActive() for timer in cluster.findChildren(QTimer))
    person.home()
    assert home.is_playing


def test_the_cluster_rests_until_a_minimized_window_is_restored(
    person: Person, cluster: HomeCluster
) -> None:
    person.window.showMinimized()
    QApplication.processEvents()
    for reduced in (True, False):
        person.window.looks.set_reduced_motion(reduced=reduced)
    assert not any(timer.isActive() for timer in cluster.findChildren(QTimer))
    person.window.showNormal()
    QApplication.processEvents()
    assert person.window.home.is_playing


def test_the_cluster_rests_behind_the_search(person: Person, cluster: HomeCluster) -> None:
    person.window.command_actions["palette"].trigger()
    assert not any(timer.isActive() for timer in cluster.controller.findChildren(QTimer))
    QApplication.activeModalWidget().reject()
    assert person.window.home.is_playing


def test_a_booking_after_a_crash_waits_and_the_sentence_says_why(
    person: Person, cluster: HomeCluster
) -> None:
    cluster.crash.click()
    cluster.write.click()
    (waiting,) = (client for client in watch(person, 25).clients.values() if client.operation)
    note = waiting_note(cluster.controller.session.moment)
    assert waiting.operation.waits
    assert note
    assert cluster.sentence.text().endswith(note)


def test_each_first_booking_is_sent_once(cluster: HomeCluster) -> None:
    branch = cluster.controller.session.branch
    flights = (flight for record in branch.records(0, len(branch)) for flight in record.flights)
    assert [flight.source for flight in flights if flight.source < 0] == [-1, -2, -3]


def test_without_actions_the_run_begins_again(
    person: Person, cluster: HomeCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    first = cluster.controller.session
    monkeypatch.setattr(cluster_module, "_MOST_IDLE_EVENTS", first.count + 20)
    watch(person, 5)
    assert cluster.controller.session is not first
    assert person.window.home.is_playing


def test_with_reduced_motion_the_cluster_waits_for_play(person: Person) -> None:
    person.window.looks.set_reduced_motion(reduced=True)
    play = person.home()["play"]
    assert (play.text(), person.window.home.is_playing) == ("Play", False)
    play.click()
    assert person.window.home.is_playing


def test_the_hidden_cluster_takes_a_new_theme_only_when_it_returns(
    person: Person, cluster: HomeCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    person.window.home.leave()
    monkeypatch.setattr(cluster, "set_look", looks := Mock(wraps=cluster.set_look))
    person.window.looks.choose_theme("dark")
    assert not looks.called
    person.home()
    assert looks.call_args.args[0].dark


@pytest.mark.parametrize(("size", "zoom"), [((1366, 768), 1), ((2560, 1440), 1.4)])
def test_the_overview_grows_with_the_window_up_to_a_limit(
    person: Person, size: tuple[int, int], zoom: float
) -> None:
    person.home()
    person.window.resize(*size)
    QApplication.processEvents()
    assert person.window.home.page.sheet.zoom == zoom


@pytest.mark.parametrize("scale", [1.0, 1.5])
@pytest.mark.parametrize("size", [(1024, 700), (1280, 720)])
def test_the_overview_fits_a_small_window(
    person: Person, size: tuple[int, int], scale: float
) -> None:
    person.window.resize(*size)
    person.window.looks.choose_text_scale(scale)
    person.home()
    QApplication.processEvents()
    area = person.window.home.page.area
    assert (area.verticalScrollBar().maximum(), area.horizontalScrollBar().maximum()) == (0, 0)


def test_a_selected_message_waits_until_it_is_dropped(person: Person, cluster: HomeCluster) -> None:
    cluster.write.click()
    flight = max(watch(person, 0).flights)
    cluster.stage.canvas.picked.emit(PickedMessage(flight))
    assert flight in watch(person, 5).flights
    cluster.message_actions.buttons[0].click()
    assert flight not in watch(person, 0).flights
    assert cluster.controller.session.playback.playing


@pytest.mark.long
@pytest.mark.parametrize("fault", ["crash", "split"])
def test_a_fault_ends_with_who_has_taken_over(
    person: Person, cluster: HomeCluster, fault: str
) -> None:
    getattr(cluster, fault).click()
    leader = leader_of(watch(person, 15).hosts)
    assert cluster.sentence.text().startswith(f"S{leader.id} won")


def test_no_button_takes_the_place_of_drop(person: Person, cluster: HomeCluster) -> None:
    cluster.write.click()
    cluster.stage.canvas.picked.emit(PickedMessage(max(watch(person, 0).flights)))
    QApplication.processEvents()
    drop = cluster.message_actions.buttons[0]
    pointer = drop.mapTo(cluster, drop.rect().center())
    drop.click()
    QApplication.processEvents()
    assert cluster.childAt(pointer) is cluster.sentence
