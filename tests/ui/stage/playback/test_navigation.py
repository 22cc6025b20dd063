"""Tests of going to events, times and conditions with the keyboard and the mouse."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QProgressDialog, QPushButton
from pytestqt.qtbot import QtBot

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session.event_search import ImportantEventSearch, applies, changes_role, commits
from raftviz.core.session.going_on import ONLY_ROUTINE, QUIET
from raftviz.core.session.history_cursor import SimultaneousEvents
from raftviz.core.session.session import Session
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Record
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.scenario_files import read_scenario
from raftviz.ui.stage.playback.goto_dialogs import EXAMPLES, NO_CONDITION, GoTo, RunUntilDialog
from raftviz.ui.stage.playback.navigation import STOPPED, _nothing_found
from raftviz.ui.stage.playback.state_buttons import ORDER, instant_words
from tests.core.recordings.recording_builder import read_history, write_recording
from tests.core.sim.whiteboards import board
from tests.ui.user import Person, SharedWindow, open_window

LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_scenario(read_scenario("leader-crashes")))


@pytest.fixture
def fresh(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


def open_dialog(
    person: Person, key: str, kind: type[GoTo] | type[RunUntilDialog]
) -> GoTo | RunUntilDialog:
    person.press(key)
    dialog = person.window.findChild(kind)
    assert isinstance(dialog, GoTo | RunUntilDialog)
    return dialog


def test_a_search_in_a_recording_does_not_speak_of_a_simulation() -> None:
    history = read_history(write_recording(board("elect S1 with S2 S3").history))
    recording = Session(history, Checker(history))
    assert "recording" in _nothing_found(ImportantEventSearch(recording), "commit")


class TestShortcutsForKindsOfEvents:
    @pytest.mark.slow
    def test_shortcuts_go_to_the_next_and_previous_event_of_each_kind(self, person: Person) -> None:
        kinds: dict[str, Callable[[Record], bool]] = {
            "R": changes_role,
            "C": commits,
            "A": applies,
            "D": lambda record: isinstance(record.event, ActionPerformed),
        }
        for key, is_of_kind in kinds.items():
            person.press("Home")
            places = []
            for _ in range(3):
                person.press(f"Alt+{key}")
                last = person.session.moment.last
                assert last is not None
                assert is_of_kind(last), key
                places.append(person.session.count)
            assert places == sorted(set(places)), key
            person.press(f"Alt+Shift+{key}")
            assert person.session.count == places[1], key

    @pytest.mark.slow
    def test_a_shortcut_goes_to_the_next_event_of_the_selected_server(self, person: Person) -> None:
        person.press("3")
        for _ in range(3):
            person.press("Alt+S")
            last = person.session.moment.last
            assert last is not None
            assert last.part == 3

    @pytest.mark.slow
    def test_the_status_bar_reports_that_there_is_no_earlier_violation(
        self, person: Person
    ) -> None:
        person.press("Alt+Shift+P")
        assert person.status
        assert person.session.count == 0


class TestSteps:
    @pytest.mark.slow
    def test_a_step_goes_to_the_next_visible_change(self, qtbot: QtBot) -> None:
        with open_window(qtbot, Session.of_settings(Settings(seed=4))) as person:
            person.press("Right")
            person.press("Right")
            person.press("Left")
            assert person.session.told_moment.count == 1

    def test_a_step_in_a_quiet_cluster_says_why_it_stays(self, person: Person) -> None:
        person.window.controller.travel(lambda: person.session.advance_to(ms(2000)))
        while person.state.flights:
            person.session.step()
        person.press("Right")
        assert QUIET in person.window.caption_widget.hint.text()

    def test_the_last_step_does_not_deny_the_messages_in_flight(self, person: Person) -> None:
        person.session.advance_to(ms(2000))
        while not person.state.flights:
            person.session.step()
        person.press("Right")
        assert ONLY_ROUTINE in person.window.caption_widget.hint.text()


class TestGoTo:
    def test_a_time_can_be_entered_with_the_keyboard(self, person: Person) -> None:
        dialog = open_dialog(person, "Ctrl+G", GoTo)
        QTest.keyClicks(dialog.line, "1284.2ms")
        QTest.keyClick(dialog.line, Qt.Key.Key_Return)
        assert person.session.time_us == 1_284_200

    def test_a_click_on_the_go_button_goes_to_the_entered_event(self, person: Person) -> None:
        person.window.command_actions["go-to"].trigger()
        dialog = person.window.findChild(GoTo)
        assert dialog is not None
        dialog.line.setText("#41")
        QTest.mouseClick(dialog.go, LEFT)
        assert person.session.count == 41

    def test_invalid_input_shows_an_error_and_does_not_change_the_time(
        self, person: Person
    ) -> None:
        dialog = open_dialog(person, "Ctrl+G", GoTo)
        QTest.keyClicks(dialog.line, "soon")
        QTest.keyClick(dialog.line, Qt.Key.Key_Return)
        assert dialog.isVisible()
        assert "such as 1284.2ms" in dialog.error.text()
        assert person.session.count == 0
        QTest.keyClick(dialog, Qt.Key.Key_Escape)

    def test_going_to_a_later_time_continues_the_simulation(self, fresh: Person) -> None:
        dialog = open_dialog(fresh, "Ctrl+G", GoTo)
        QTest.keyClicks(dialog.line, "0.8 s")
        QTest.keyClick(dialog.line, Qt.Key.Key_Return)
        assert fresh.session.time_us == ms(800)

    def test_an_event_number_after_the_last_event_is_reported(self, person: Person) -> None:
        dialog = open_dialog(person, "Ctrl+G", GoTo)
        QTest.keyClicks(dialog.line, "#99999")
        QTest.keyClick(dialog.line, Qt.Key.Key_Return)
        assert "324 events" in person.status
        assert person.session.at_end


class TestRunUntilDialog:
    @pytest.mark.slow
    def test_enter_searches_forwards_and_the_dialog_remembers_the_condition(
        self, person: Person, qtbot: QtBot
    ) -> None:
        dialog = open_dialog(person, "Ctrl+F", RunUntilDialog)
        QTest.keyClicks(dialog.line, "leader.term >= 2")
        QTest.keyClick(dialog.line, Qt.Key.Key_Return)
        assert person.leader().server.current_term == 2
        with qtbot.waitActive(person.window):
            person.window.activateWindow()
        again = open_dialog(person, "Ctrl+F", RunUntilDialog)
        assert again.line.text() == "leader.term >= 2"
        QTest.keyClick(again, Qt.Key.Key_Escape)

    def test_shift_and_enter_search_backwards(self, person: Person) -> None:
        person.press("End")
        dialog = open_dialog(person, "Ctrl+F", RunUntilDialog)
        QTest.keyClicks(dialog.line, "crashed(S2)")
        QTest.keyClick(dialog.line, Qt.Key.Key_Return, Qt.KeyboardModifier.ShiftModifier)
        last = person.session.moment.last
        assert last is not None
        assert isinstance(last.event, ActionPerformed)
        assert last.part == 2

    def test_an_example_can_be_selected_and_searched_with_the_mouse(self, person: Person) -> None:
        person.window.command_actions["until"].trigger()
        dialog = person.window.findChild(RunUntilDialog)
        assert dialog is not None
        dialog.examples.linkActivated.emit(EXAMPLES[0])
        QTest.mouseClick(dialog.on, LEFT)
        assert person.leader().server.current_term >= 2

    def test_an_invalid_condition_shows_an_error_and_does_not_change_the_time(
        self, person: Person
    ) -> None:
        dialog = open_dialog(person, "Ctrl+F", RunUntilDialog)
        for typed, expected_error in (
            ("leadr.term > 3", "“leader”"),
            ("S9.term > 3", "S9"),
            ("leader.trem > 3", "“term”"),
            ("((", "“((”"),
            ("", NO_CONDITION[1:]),
            ("__import__('os')", "“__import__”"),
        ):
            dialog.line.clear()
            QTest.keyClicks(dialog.line, typed)
            QTest.keyClick(dialog.line, Qt.Key.Key_Return)
            assert dialog.isVisible(), typed
            assert expected_error in dialog.error.text(), typed
            assert person.session.count == 0, typed
        QTest.keyClick(dialog, Qt.Key.Key_Escape)

    def test_each_example_is_a_valid_condition(self) -> None:
        for example in EXAMPLES:
            parse_condition(example, 5)

    def test_an_unsuccessful_search_is_reported_and_does_not_change_the_time(
        self, fresh: Person, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        for module in ("raftviz.core.session.event_search", "raftviz.ui.stage.playback.navigation"):
            monkeypatch.setattr(f"{module}.MAX_NEW_EVENTS", 400)
        monkeypatch.setattr("raftviz.ui.base.widgets.chunked_task.DIALOG_DELAY_S", 0)
        fresh.press("Alt+Shift+Right")
        dialog = open_dialog(fresh, "Ctrl+F", RunUntilDialog)
        QTest.keyClicks(dialog.line, "term >= 99")
        QTest.keyClick(dialog.line, Qt.Key.Key_Return)
        assert fresh.window.findChild(QProgressDialog) is not None
        qtbot.waitUntil(lambda: "400 new events" in fresh.status)
        assert fresh.session.count == 1

    @pytest.mark.parametrize("by", ["mouse", "key"])
    def test_a_long_search_can_be_stopped(
        self, fresh: Person, monkeypatch: pytest.MonkeyPatch, by: str
    ) -> None:
        monkeypatch.setattr("raftviz.ui.base.widgets.chunked_task.DIALOG_DELAY_S", 0)
        dialog = open_dialog(fresh, "Ctrl+F", RunUntilDialog)
        QTest.keyClicks(dialog.line, "term >= 99")
        QTest.keyClick(dialog.line, Qt.Key.Key_Return)
        progress = fresh.window.findChild(QProgressDialog)
        assert progress is not None
        stop = progress.findChild(QPushButton)
        assert stop is not None
        if by == "mouse":
            QTest.mouseClick(stop, LEFT)
        else:
            QTest.keyClick(progress, Qt.Key.Key_Escape)
        assert fresh.status == STOPPED
        assert fresh.session.count == 0
        assert not progress.isVisible()


class TestSimultaneousEvents:
    @pytest.mark.slow
    def test_the_time_button_numbers_simultaneous_events_and_explains_their_order(
        self, qtbot: QtBot
    ) -> None:
        settings = Settings(servers=3, seed=4, latency_us=(ms(5), ms(5)), disk_us=(0, 0))
        with open_window(qtbot, Session.of_settings(settings)) as person:
            person.press("1")
            person.press("T")
            person.press("Alt+Shift+Right")
            time = person.window.play_bar.time
            assert "1 of 1" in time.accessibleDescription()
            assert time.accessibleDescription().endswith("…")
            person.press("Alt+Shift+Right")
            person.press("Alt+Shift+Left")
            assert "1 of 2" in time.accessibleDescription()
            assert ORDER in time.toolTip()
            person.press("Home")
            assert ORDER not in time.toolTip()

    def test_only_simultaneous_events_are_numbered(self) -> None:
        assert instant_words(SimultaneousEvents(1, 1, more=False)) == ""
        assert "2 of 3" in instant_words(SimultaneousEvents(2, 3, more=True))


def test_a_step_pauses_playback(person: Person) -> None:
    person.press("Space")
    person.wait(0.2)
    person.press("Alt+R")
    assert not person.session.playback.playing
