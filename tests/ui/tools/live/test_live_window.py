"""A real cluster in the window. Its servers run without processes."""

from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from PySide6.QtWidgets import QFileDialog
from pytestqt.qtbot import QtBot

from raftviz.core.session.edits import add_bookmark
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, ms
from raftviz.files.trace_files import open_recording
from raftviz.live import background_cluster, event_file
from raftviz.live import session as live_session
from raftviz.live.folder import FolderError
from raftviz.live.session import IN_THE_PAST, NOT_ON_A_REAL_CLUSTER
from raftviz.ui.base.files.controller import ONLY_LATEST_EVENTS
from raftviz.ui.panels.history.branch_controller import ONLY_IN_SIMULATIONS
from raftviz.ui.tools.live.commands import COMMANDS
from raftviz.ui.tools.live.controller import LiveController
from raftviz.ui.tools.live.new_cluster_dialog import NewLiveCluster
from tests.live.local_cluster import LocalCluster
from tests.ui.minimized import minimized
from tests.ui.user import Person, SharedWindow


class FakeCluster:
    """Replaces the processes by the servers of a ``LocalCluster``."""

    def __init__(self, cluster: LocalCluster) -> None:
        self.recording = cluster.recording
        self.started: Future[Any] = Future()
        self.started.set_result(SimpleNamespace(settings=cluster.settings))
        self.performed: list[acts.Action] = []
        self.problems: list[str] = []
        self.messages: list[str] = []
        self.lost: frozenset[int] = frozenset()
        self.is_closed = False

    def perform(self, act: acts.Action, leader: int) -> None:
        self.performed.append(act)

    def check_servers(self) -> None:
        pass

    def problem(self) -> str:
        return self.problems.pop() if self.problems else ""

    def message(self) -> str:
        return self.messages.pop() if self.messages else ""

    def replace_lost(self) -> None:
        self.lost = frozenset()
        self.messages.append("S3 is a new member")

    def close(self) -> None:
        self.is_closed = True


@pytest.fixture
def cluster(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[LocalCluster]:
    """Servers whose events the window knows at once, because its clock is a second ahead."""
    now_us = event_file.now_us
    monkeypatch.setattr(event_file, "now_us", lambda: now_us() + US_PER_S)
    with closing(LocalCluster(tmp_path)) as cluster:
        yield cluster


@pytest.fixture
def processes(cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch) -> FakeCluster:
    processes = FakeCluster(cluster)
    monkeypatch.setattr(background_cluster, "BackgroundCluster", lambda *_: processes)
    return processes


@pytest.fixture
def simulation(shared_window: SharedWindow, processes: FakeCluster) -> Iterator[Person]:
    """A person who sees a simulated cluster. If it is replaced by a real one, closing the window stops it."""
    person = shared_window.open(Session.of_settings(Settings(servers=3)))
    yield person
    person.window.filing.let_go()
    person.window.close()
    assert processes.is_closed


@pytest.fixture
def person(simulation: Person, qtbot: QtBot, cluster: LocalCluster) -> Person:
    """A person who sees a real cluster with the leader S2."""
    simulation.window.context.get(LiveController).start(cluster.settings)
    cluster.elect(2)
    qtbot.waitUntil(lambda: simulation.session.history.is_live and simulation.session.count > 10)
    return simulation


@pytest.mark.slow
def test_the_window_follows_the_servers(
    person: Person, cluster: LocalCluster, qtbot: QtBot
) -> None:
    assert person.leader().id == 2
    cluster.request(2, "x=1", 1)
    qtbot.waitUntil(lambda: person.leader().server.replica.values == {"x": "1"})


@pytest.mark.slow
def test_a_minimized_window_still_follows_the_servers(
    person: Person, cluster: LocalCluster, qtbot: QtBot
) -> None:
    with minimized(person.window):
        cluster.request(2, "x=1", 1)
        qtbot.waitUntil(lambda: person.leader().server.replica.values == {"x": "1"})


@pytest.mark.slow
def test_actions_go_to_the_servers(person: Person, processes: FakeCluster) -> None:
    person.window.command_actions["crash"].trigger()
    assert processes.performed == [acts.Crash(2)]


@pytest.mark.slow
def test_the_popover_changes_only_the_requests_and_the_latency(
    person: Person, processes: FakeCluster
) -> None:
    person.window.command_actions["load"].trigger()
    editors = person.window.cluster_settings.popover.editors
    enabled = [editor for editor in editors.values() if editor.slider.isEnabled()]
    for editor in enabled:
        editor.field.selectAll()
        editor.field.insert("20")
        editor.finish()
    assert processes.performed == [acts.SetLatency((ms(20), ms(20))), acts.SetRequests(ms(50))]


@pytest.mark.slow
def test_in_the_past_menu_entries_say_why_they_are_disabled(person: Person, qtbot: QtBot) -> None:
    crash = person.window.command_actions["crash"]
    assert crash.isEnabled()
    person.window.command_actions["play"].trigger()
    assert not crash.isEnabled()
    assert IN_THE_PAST in crash.toolTip()
    person.window.command_actions["end"].trigger()
    qtbot.waitUntil(crash.isEnabled)
    assert IN_THE_PAST not in crash.toolTip()


@pytest.mark.slow
def test_a_disabled_shortcut_says_why_it_does_nothing(person: Person) -> None:
    person.window.command_actions["play"].trigger()
    person.press("K")
    assert IN_THE_PAST in person.status


@pytest.mark.slow
def test_a_real_cluster_has_no_branches(person: Person) -> None:
    person.window.command_actions["play"].trigger()
    assert not person.window.command_actions["open-branch"].isEnabled()
    person.press("N")
    assert ONLY_IN_SIMULATIONS in person.status
    person.window.controller.edits.open_branch()
    assert "created" not in person.status
    assert len(person.session.history.branches) == 1


@pytest.mark.slow
def test_menu_entries_say_what_a_real_cluster_cannot_do(person: Person) -> None:
    person.click_server(1)
    damage = person.window.command_actions["damage"]
    assert not damage.isEnabled()
    assert NOT_ON_A_REAL_CLUSTER in damage.toolTip()


@pytest.mark.slow
def test_another_session_stops_the_servers(person: Person, processes: FakeCluster) -> None:
    person.window.controller.open(Session.of_settings(Settings()))
    assert processes.is_closed


@pytest.mark.slow
def test_a_new_session_asks_before_it_stops_the_servers(
    person: Person, processes: FakeCluster
) -> None:
    opened = Session.of_settings(Settings())
    person.window.filing.keep_before(lambda: person.window.controller.open(opened))
    assert person.session is not opened
    person.answer("discard")
    assert processes.is_closed
    assert person.session is opened


@pytest.mark.slow
def test_the_window_asks_before_it_closes_a_cluster(person: Person, processes: FakeCluster) -> None:
    assert not person.window.close()
    person.answer("cancel")
    assert not processes.is_closed


@pytest.mark.slow
def test_save_writes_a_recording_that_raftviz_can_open(person: Person, tmp_path: Path) -> None:
    path = tmp_path / "election.jsonl"
    person.window.command_actions["save"].trigger()
    dialog = person.window.findChild(QFileDialog)
    assert dialog is not None
    dialog.fileSelected.emit(str(path))
    dialog.reject()
    opened = open_recording(str(path))
    assert opened.title == "election"
    opened.go_to_end()
    assert leader_of(opened.moment.state.hosts) is not None


def shorten_history(person: Person, cluster: LocalCluster) -> None:
    """Send commands until the window drops the first events."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(live_session, "KEPT_EVENTS", 50)
        patch.setattr(live_session, "MAX_EVENTS", 100)
        for serial in range(1, 100):
            cluster.request(2, "x=1", serial)
            person.window.context.get(LiveController)._read_events()
            if person.session.branch.begins_us:
                return
    pytest.fail("the history still has its first events")


@pytest.mark.slow
def test_saving_again_adds_the_new_events_to_the_recording(
    person: Person, cluster: LocalCluster, qtbot: QtBot, tmp_path: Path
) -> None:
    person.window.filing.write_recording(path := tmp_path / "run.jsonl")
    count = len(person.session.branch)
    cluster.request(2, "x=1", 1)
    qtbot.waitUntil(lambda: len(person.session.branch) > count)
    person.window.command_actions["save"].trigger()
    qtbot.waitUntil(lambda: len(open_recording(str(path)).branch) > count)


@pytest.mark.slow
def test_saving_again_keeps_a_recording_whose_events_the_history_has_dropped(
    person: Person, cluster: LocalCluster, tmp_path: Path
) -> None:
    person.window.filing.write_recording(path := tmp_path / "run.jsonl")
    first_events = path.read_bytes()
    shorten_history(person, cluster)
    person.window.command_actions["save"].trigger()
    assert path.read_bytes() == first_events
    dialog = person.window.findChild(QFileDialog)
    assert "-from-" in Path(dialog.selectedFiles()[0]).name
    dialog.reject()


@pytest.mark.slow
def test_saving_says_that_the_first_events_are_missing(
    person: Person, cluster: LocalCluster, qtbot: QtBot, tmp_path: Path
) -> None:
    shorten_history(person, cluster)
    person.window.filing.write_recording(tmp_path / "run.jsonl")
    qtbot.waitUntil(lambda: ONLY_LATEST_EVENTS in person.status)


@pytest.mark.slow
def test_a_shorter_history_changes_nothing_else_in_the_window(
    person: Person, cluster: LocalCluster, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(live_session, "KEPT_EVENTS", 50)
    monkeypatch.setattr(live_session, "MAX_EVENTS", 100)
    person.click_server(1)
    visible = person.window.timeline.scale
    for serial in range(1, 30):
        cluster.request(2, f"x={serial}", serial)
    qtbot.waitUntil(lambda: person.session.branch.begins_us > 0)
    assert person.selected_server() == 1
    assert person.window.timeline.scale.us_per_px == visible.us_per_px
    qtbot.waitUntil(lambda: person.leader().server.replica.values == {"x": "29"})
    assert person.session.playback.playing


@pytest.mark.slow
def test_the_timeline_paints_while_a_second_shorter_history_is_prepared(
    person: Person, cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(live_session, "KEPT_EVENTS", 50)
    monkeypatch.setattr(live_session, "MAX_EVENTS", 100)
    session, timeline, serials = person.session, person.window.timeline, iter(range(1, 100))

    def request_until(condition) -> None:
        while not condition():
            cluster.request(2, "x=1", next(serials))
            person.window.context.get(LiveController)._read_events()

    request_until(lambda: session.branch.begins_us > 0)
    person.window.command_actions["home"].trigger()  # This delays the next shorter history.
    request_until(lambda: session.tail is not None)
    timeline.fit_all()

    assert timeline._shown().index.branch is session.branch
    assert timeline._shown().index.legs


def test_a_session_that_opens_before_the_servers_run_stays_open(
    simulation: Person, processes: FakeCluster
) -> None:
    simulation.window.context.get(LiveController).start(Settings(servers=3))
    simulation.window.controller.open(Session.of_settings(Settings(servers=5)))
    assert processes.is_closed


@pytest.mark.slow
def test_the_history_and_the_servers_stay_if_the_next_events_are_damaged(
    person: Person, cluster: LocalCluster, processes: FakeCluster, qtbot: QtBot
) -> None:
    file = next(cluster.recording.glob("*-2-*"))
    with file.open("ab") as opened:
        opened.write(b"\0\0\0\1" + bytes(5))  # the checksum is wrong
    qtbot.waitUntil(lambda: not person.session.history.is_live)
    assert not processes.is_closed
    count = len(person.session.branch)
    person.window.command_actions["home"].trigger()
    person.window.command_actions["end"].trigger()
    assert person.session.count == count


def test_the_window_says_why_a_cluster_does_not_start(
    simulation: Person, qtbot: QtBot, processes: FakeCluster
) -> None:
    processes.started = Future()
    processes.started.set_exception(FolderError("the folder is damaged"))
    simulation.window.context.get(LiveController).start(Settings(servers=3))
    qtbot.waitUntil(lambda: processes.is_closed)
    assert "the folder is damaged" in simulation.status


@pytest.mark.slow
def test_the_window_says_which_server_does_not_start(
    simulation: Person, qtbot: QtBot, processes: FakeCluster, tmp_path: Path
) -> None:
    processes.recording = tmp_path / "empty"
    processes.recording.mkdir()
    processes.problems.append("S2 has stopped: its database is damaged")
    simulation.window.context.get(LiveController).start(Settings(servers=3))
    qtbot.waitUntil(lambda: processes.is_closed)
    assert "S2 has stopped" in simulation.status


@pytest.mark.slow
def test_servers_without_data_are_replaced(
    person: Person, processes: FakeCluster, qtbot: QtBot
) -> None:
    replace = person.window.command_actions["replace-lost"]
    assert not replace.isEnabled()
    processes.messages.append("S3 has stopped: its database is missing")
    processes.lost = frozenset({3})
    qtbot.waitUntil(replace.isEnabled)
    assert "S3 has stopped" in person.status

    replace.trigger()

    qtbot.waitUntil(lambda: "S3 is a new member" in person.status)
    assert not replace.isEnabled()


def test_the_advice_names_the_command_for_the_replacement() -> None:
    (command,) = (command for command in COMMANDS if command.id == "replace-lost")
    assert f"“{command.title}”" in background_cluster.HOW_TO_REPLACE


def test_the_dialog_asks_for_size_and_delay(qtbot: QtBot, tmp_path: Path) -> None:
    chosen: list[object] = []
    dialog = NewLiveCluster(lambda *wanted: chosen.extend(wanted))
    qtbot.addWidget(dialog)
    dialog.servers.setValue(5)
    dialog.delay.setCurrentIndex(dialog.delay.findData(50))
    dialog.take_folder(str(tmp_path))
    dialog.start_button.click()
    settings, folder = chosen
    assert settings.servers == 5
    assert settings.latency_us[0] == ms(50)
    assert folder == tmp_path


@pytest.mark.slow
def test_saving_writes_no_notes_into_an_exported_recording(person: Person, tmp_path: Path) -> None:
    person.window.filing.write_recording(path := tmp_path / "for-others.jsonl")
    person.window.controller.edits.apply(lambda: add_bookmark(person.session, "Here", "SECRET"))
    person.window.command_actions["save"].trigger()
    assert b"SECRET" not in path.read_bytes()
    person.window.findChild(QFileDialog).reject()
