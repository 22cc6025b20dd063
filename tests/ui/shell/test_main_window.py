"""Tests of typical work in the main window, with the mouse and with the keyboard."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QKeySequence
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel

from raftviz.core.session.playback import SPEEDS, speed_text
from raftviz.core.session.selection import PickedMessage
from raftviz.core.session.session import Session
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.host import Status
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.files.scenario_files import read_scenario, shipped_scenarios
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.raft.reasons import RAFTVIZ_RULE
from raftviz.raft.server import Candidate
from raftviz.system.platforms.keyboard import key_text
from raftviz.ui.base.widgets.glossary_label import GlossaryLabel
from raftviz.ui.panels.cluster_settings.new_cluster_dialog import NewCluster
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.shell.mode_hint import NEW_BRANCH
from raftviz.ui.stage.ring.dialogs import ActPrompt
from tests.ui.user import Person


def play_until_led(person: Person) -> None:
    """Play until all servers follow a leader."""
    person.press("Space")
    for _ in range(200):
        person.wait(0.2, frames=2)
        known = {host.server.leader_id for host in person.state.hosts.values()}
        if len(known) == 1 and known != {0}:
            break
    person.press("Space")


def acknowledgements(person: Person) -> list[Flight]:
    return [
        flight
        for flight in person.state.flights.values()
        if isinstance(flight.message, AppendEntriesResponse) and flight.message.match_index >= 2
    ]


def groups(person: Person) -> set[frozenset[int]]:
    return set(person.state.network.groups)


def logs(person: Person) -> set[tuple[object, ...]]:
    return {tuple(host.server.log) for host in person.state.hosts.values() if host.is_up}


class TestKeyboard:
    @pytest.mark.slow
    def test_after_a_crash_of_the_leader_the_cluster_elects_another_leader(
        self, person: Person
    ) -> None:
        play_until_led(person)
        old = person.leader().id
        person.press(str(old))
        person.press("K")
        assert person.state.hosts[old].status is Status.CRASHED
        while person.session.playback.speed != SPEEDS[3]:
            person.press("[")
        assert speed_text(person.session.playback.speed) == "1/100×"
        person.press("Space")
        for _ in range(40):
            person.wait(5.0, frames=25)
            if person.state.hosts and any(
                isinstance(host.server.role, Candidate) for host in person.state.hosts.values()
            ):
                break
        person.press("Space")
        assert not person.session.playback.playing
        for _ in range(60):
            person.press("Shift+Right")
            if any(h.is_up and h.server.leader_id == h.id for h in person.state.hosts.values()):
                break
        assert person.leader().id != old

    @pytest.mark.long
    def test_stepping_back_restores_each_previous_state(self, person: Person) -> None:
        person.press("Alt+Shift+Right")
        first = person.session.moment.last
        assert first is not None
        seen = []
        for _ in range(30):
            seen.append((person.session.count, person.session.time_us, person.state.hosts))
            person.press("Alt+Shift+Right")
        for count, time_us, hosts in reversed(seen):
            person.press("Alt+Shift+Left")
            assert (person.session.count, person.session.time_us) == (count, time_us)
            assert person.state.hosts == hosts

    @pytest.mark.long
    def test_each_step_shows_a_reason_with_the_source_of_its_rule(self, person: Person) -> None:
        for _ in range(60):
            person.press("Alt+Shift+Right")
            labels = person.window.caption_widget.findChildren(QLabel)
            labels.remove(person.window.caption_widget.age)
            words = [label.text() for label in labels if label.isVisible()]
            assert person.window.caption_widget.findChild(GlossaryLabel).text() in words
            assert all(words), words
            assert any("§" in word or RAFTVIZ_RULE in word for word in words)

    @pytest.mark.slow
    def test_keys_select_and_drop_an_acknowledgement(self, person: Person) -> None:
        play_until_led(person)
        person.press("C")
        while not acknowledgements(person):
            person.press("Alt+Shift+Right")
        doomed = acknowledgements(person)[0]
        for _ in range(len(person.state.flights)):
            person.press("M")
            if person.selected_message() == doomed.id:
                break
        assert person.selected_message() == doomed.id
        person.press("D")
        assert doomed.id not in person.state.flights

    @pytest.mark.long
    def test_a_held_message_stays_in_flight_until_it_is_released(self, person: Person) -> None:
        play_until_led(person)
        person.press("C")
        person.press("M")
        held = person.selected_message()
        assert held is not None
        person.choose("hold")
        assert isinstance(person.state.flights[held], HeldFlight)
        for _ in range(60):
            person.press("Alt+Shift+Right")
        assert isinstance(person.state.flights[held], HeldFlight)
        person.choose("hold")
        assert not isinstance(person.state.flights[held], HeldFlight)

    @pytest.mark.slow
    def test_the_timeout_key_makes_a_leader_send_heartbeats(self, person: Person) -> None:
        play_until_led(person)
        before, leader = set(person.state.flights), person.leader().id
        person.press(str(leader))
        person.press("T")
        new = [f for f in person.state.flights.values() if f.id not in before]
        assert {flight.source for flight in new} == {leader}
        assert len(new) == 4

    @pytest.mark.slow
    def test_all_logs_match_after_a_partition_is_healed(self, person: Person) -> None:
        play_until_led(person)
        person.press("X")
        person.press("X")
        assert groups(person) == {frozenset({1, 2}), frozenset({3, 4, 5})}
        person.press("C")
        for _ in range(10):
            person.press("Shift+Right")
        person.press("H")
        assert not groups(person)
        for _ in range(400):
            person.press("Shift+Right")
            if len(logs(person)) == 1:
                break
        assert len(logs(person)) == 1
        assert not person.session.violations

    @pytest.mark.slow
    def test_an_action_in_the_past_creates_a_branch_and_shows_a_message(
        self, person: Person
    ) -> None:
        play_until_led(person)
        future = len(person.session.branch)
        person.press("Home")
        person.press("Alt+Shift+Right")
        person.press("1")
        person.press("K")
        assert person.session.branch.number == 1
        assert len(person.session.history.root) == future
        assert person.window.mode_hint.text() == NEW_BRANCH
        person.press("Ctrl+B")
        assert person.session.branch.number == 0

    @pytest.mark.slow
    def test_number_keys_select_servers_and_escape_clears_the_selection(
        self, person: Person
    ) -> None:
        person.press("3")
        assert person.selected_server() == 3
        person.press("Esc")
        assert person.window.controller.selected is None

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("typed", "hint"),
        [("crahs S1", "“crash”"), ("request x to S1", "“x=1”"), ("crash leader", "no leader")],
    )
    def test_the_action_prompt_stays_open_and_says_why_it_refuses_a_text(
        self, person: Person, typed: str, hint: str
    ) -> None:
        person.press("Ctrl+K")
        prompt = person.window.findChild(ActPrompt)
        assert prompt is not None
        QTest.keyClicks(prompt.line, typed)
        QTest.keyClick(prompt.line, Qt.Key.Key_Return)
        assert prompt.isVisible()
        assert any(hint in label.text() for label in prompt.findChildren(QLabel))
        assert person.session.count == 0
        QTest.keyClick(prompt, Qt.Key.Key_Escape)


class TestMouse:
    @pytest.mark.slow
    def test_the_crash_button_crashes_and_restarts_the_selected_leader(
        self, person: Person
    ) -> None:
        person.click_button("play")
        for _ in range(100):
            person.wait(0.4)
            if any(h.server.leader_id == h.id for h in person.state.hosts.values()):
                break
        person.click_button("play")
        old = person.leader().id
        person.click_server(old)
        assert person.selected_server() == old
        person.click_offer("crash")
        assert person.state.hosts[old].status is Status.CRASHED
        person.click_offer("restart")
        assert person.state.hosts[old].status is Status.UP

    @pytest.mark.slow
    def test_the_toolbar_crashes_the_leader(self, person: Person) -> None:
        play_until_led(person)
        old = person.leader().id
        person.click_button("crash-leader")
        assert person.state.hosts[old].status is Status.CRASHED

    @pytest.mark.slow
    def test_the_step_button_goes_past_a_disk_write(self, person: Person) -> None:
        person.click_button("step")
        assert isinstance(person.session.moment.last.event, Wrote)
        assert "started an election" in person.window.caption_widget.accessibleDescription()

    @pytest.mark.slow
    def test_the_caption_says_when_it_is_old(self, person: Person) -> None:
        person.click_button("step")
        assert not person.window.caption_widget.age.text()
        person.window.controller.travel(
            lambda: person.session.advance_to(person.session.told_moment.last.time_us + 7_000)
        )
        assert person.window.caption_widget.age.text() == "7 ms ago"

    @pytest.mark.slow
    def test_buttons_step_forward_and_back(self, person_with_own_window: Person) -> None:
        person = person_with_own_window
        counts = []
        for _ in range(5):
            person.click_button("step")
            counts.append(person.session.count)
        assert counts == sorted(set(counts))
        person.click_button("step-back")
        assert person.session.count == counts[3]
        person.press("Home")
        assert person.session.count == 0
        person.press("End")
        assert person.session.count == counts[4]

    @pytest.mark.slow
    def test_a_message_in_flight_is_selected_by_a_click_and_dropped(self, person: Person) -> None:
        play_until_led(person)
        person.press("C")
        while not acknowledgements(person):
            person.click_button("step")
        # No other object covers the message in the middle of its link.
        doomed = acknowledgements(person)[0]
        person.window.controller.seek((doomed.sent_us + doomed.arrives_us) // 2)
        picture = person.window.canvas.picture
        assert picture is not None
        sign = next(sign for sign in picture.messages if sign.id == doomed.id)
        where = QPoint(round(sign.x), round(sign.y))
        QTest.mouseClick(person.window.canvas, Qt.MouseButton.LeftButton, pos=where)
        assert isinstance(person.window.controller.selected, PickedMessage)
        person.click_offer("drop")
        assert person.selected_message() not in person.state.flights
        assert not person.offered()

    @pytest.mark.slow
    def test_dragging_a_line_through_the_cluster_creates_a_partition(self, person: Person) -> None:
        canvas = person.window.canvas
        # This line separates S2 and S3 from the other servers.
        point, two = person.server_at(1), person.server_at(2)
        three, four = person.server_at(3), person.server_at(4)
        start = QPoint((point.x() + two.x()) // 2 + 20, 8)
        stop = QPoint((three.x() + four.x()) // 2, canvas.height() - 8)
        QTest.mousePress(canvas, Qt.MouseButton.LeftButton, pos=start)
        for part in range(1, 11):
            QTest.mouseMove(canvas, start + (stop - start) * part / 10)
        QTest.mouseRelease(canvas, Qt.MouseButton.LeftButton, pos=stop)
        assert not groups(person)
        person.click_button("partition")
        assert groups(person) == {frozenset({2, 3}), frozenset({1, 4, 5})}
        person.click_button("heal")
        assert not groups(person)


class TestCommands:
    def test_every_command_has_a_title_a_group_and_a_description(self) -> None:
        for command in COMMANDS:
            assert command.title
            assert command.group
            assert command.about.endswith(".")

    def test_the_ids_and_shortcuts_of_commands_are_unique(self) -> None:
        ids = [command.id for command in COMMANDS]
        assert len(ids) == len(set(ids))
        keys = [QKeySequence(key).toString() for command in COMMANDS for key in command.keys]
        assert len(keys) == len(set(keys))

    def test_tooltips_show_only_shortcuts_that_work_on_all_desktops(self, person: Person) -> None:
        tip = person.window.command_actions["guides"].toolTip()
        assert key_text("Ctrl+Shift+G") in tip
        assert "F3" not in tip

    def test_every_command_has_a_tooltip_with_its_shortcut(self, person: Person) -> None:
        for command in COMMANDS:
            action = person.window.command_actions[command.id]
            assert command.about in action.toolTip()
            assert all(key_text(key) in action.toolTip() for key in command.shown_keys)

    @pytest.mark.slow
    def test_commands_that_cannot_run_are_disabled(self, person: Person) -> None:
        actions = person.window.command_actions
        assert not actions["restart"].isEnabled()
        assert not actions["heal"].isEnabled()
        assert not actions["drop"].isEnabled()
        person.press("2")
        assert actions["crash"].isEnabled()
        person.press("K")
        assert actions["restart"].isEnabled()


class TestTheWindow:
    @pytest.mark.slow
    def test_the_window_is_painted_in_the_light_and_the_dark_theme(self, person: Person) -> None:
        play_until_led(person)
        light = person.window.grab().toImage()
        person.press("Ctrl+T")
        QApplication.processEvents()
        dark = person.window.grab().toImage()
        middle = light.rect().center()
        assert light.pixelColor(middle).lightness() > 128 > dark.pixelColor(middle).lightness()

    @pytest.mark.slow
    def test_a_scenario_opens_at_its_first_event(self, person: Person) -> None:
        person.window.opener.open_path(str(shipped_scenarios()["split-vote"]))
        assert person.session.title == "A split vote"
        assert person.session.count == 0
        assert "A split vote" in person.window.windowTitle()

    def test_a_missing_scenario_is_reported_and_the_session_stays_open(
        self, person: Person, tmp_path: object
    ) -> None:
        before = person.session
        person.window.opener.open_path(f"{tmp_path}/none.raft")
        assert person.session is before
        assert "none.raft" in person.status

    @pytest.mark.long
    def test_the_five_scenarios_violate_no_property(self, person: Person) -> None:
        for scenario in ("quiet-cluster", "leader-crashes", "split-vote", "partition", "figure-7"):
            person.window.controller.open(Session.of_scenario(read_scenario(scenario)))
            for _ in range(10):
                person.press("Shift+Right")
            person.press("End")
            assert not person.session.violations


class TestDisks:
    @pytest.mark.long
    def test_the_menu_compacts_the_log_of_the_selected_server(self, person: Person) -> None:
        play_until_led(person)
        for _ in range(12):
            person.press("Shift+Right")
        leader = person.leader().id
        person.press(str(leader))
        person.choose("compact")
        log = person.leader().server.log
        assert log.snapshot_index == person.leader().server.last_applied > 0

    @pytest.mark.long
    def test_a_server_with_a_full_disk_stores_no_entries_until_space_is_free(
        self, person: Person
    ) -> None:
        play_until_led(person)
        leader = person.leader().id
        follower = 1 if leader != 1 else 2
        person.press(str(follower))
        person.choose("fill-disk")
        assert person.state.hosts[follower].disk.full
        person.press("C")
        for _ in range(40):
            person.press("Alt+Shift+Right")
        host = person.state.hosts[follower]
        assert host.disk.durable.log.last_index < host.server.log.last_index
        person.choose("fill-disk")
        for _ in range(40):
            person.press("Alt+Shift+Right")
        assert person.state.hosts[follower].disk.durable.log.last_index >= 2

    @pytest.mark.slow
    def test_a_server_with_a_damaged_disk_does_not_restart_and_shows_the_reason(
        self, person: Person
    ) -> None:
        play_until_led(person)
        person.press("2")
        person.press("Shift+D")
        person.press("K")
        person.press("R")
        assert person.state.hosts[2].status is Status.CRASHED
        words = [label.text() for label in person.inspector.findChildren(QLabel)]
        assert any("checksum" in word for word in words)

    @pytest.mark.slow
    def test_the_dialog_sets_the_members_and_extensions_of_a_new_cluster(
        self, person: Person
    ) -> None:
        person.press("Ctrl+N")
        dialog = person.window.findChild(NewCluster)
        assert dialog is not None
        QTest.mouseClick(dialog.more, Qt.MouseButton.LeftButton)
        dialog.form.options["members"].field.setValue(3)
        dialog.form.options["sessions"].field.setValue(2)
        dialog.form.options["clock_drift"].field.setValue(20)
        QTest.keyClicks(dialog.form.options["reads"].field, "le")
        dialog.form.options["pre_vote"].field.click()
        QTest.keyClick(dialog, Qt.Key.Key_Return)
        settings = person.session.history.settings
        options = settings.options
        assert (settings.servers, settings.members) == (5, 3)
        assert (options.sessions, options.clock_drift, options.reads) == (2, 0.2, "lease")
        assert (options.pre_vote, options.check_quorum) == (True, False)

    @pytest.mark.slow
    def test_the_dialog_sets_the_performance_options_of_a_new_cluster(self, person: Person) -> None:
        person.press("Ctrl+N")
        dialog = person.window.findChild(NewCluster)
        assert dialog is not None
        QTest.mouseClick(dialog.more, Qt.MouseButton.LeftButton)
        dialog.form.options["servers"].field.setValue(3)
        dialog.form.options["pipeline"].field.setValue(4)
        dialog.form.options["batch"].field.setValue(5)
        dialog.form.options["snapshot_every"].field.setValue(10)
        QTest.keyClicks(dialog.form.options["machine"].field, "c")
        QTest.keyClick(dialog, Qt.Key.Key_Return)
        options = person.session.history.settings.options
        assert (options.pipeline, options.batch, options.snapshot_every) == (4, 5, 10)
        assert options.machine == "counter"
        assert len(person.state.hosts) == 3
        person.press("Space")
