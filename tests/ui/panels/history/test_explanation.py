"""The explanation in *History*: go from a commit to its acknowledgements, with the mouse and the keyboard."""

import re

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from raftviz.core.explain.captions.point import shown_point
from raftviz.core.explain.events.outcomes import moment_headline, silence
from raftviz.core.explain.pages.navigation import NavigationHistory
from raftviz.core.properties.properties import ELECTION_SAFETY, Violation
from raftviz.core.session.notability import Notability, notability
from raftviz.core.session.selection import (
    PickedEntry,
    PickedEvent,
    PickedServer,
    PickedViolation,
    PickedVote,
)
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash, Partition
from raftviz.core.sim.history import Record
from raftviz.core.sim.units import ms
from raftviz.files.scenario_files import read_scenario
from raftviz.raft import reasons as why
from raftviz.raft.messages import AppendEntriesResponse, ClientRequest
from raftviz.raft.server import Candidate
from raftviz.ui.panels.history.explanation import Explanation
from raftviz.ui.panels.history.rows import Kind, Row
from raftviz.ui.panels.rules.panel import RulesView
from raftviz.ui.panels.selection.tables import ValueLabel
from raftviz.ui.stage.timeline.click_target import ClickTarget
from tests.core.explain.event_ids import event_id, linked_events
from tests.ui.panels.history import listed
from tests.ui.panels.history.listed import click_link, click_row, history
from tests.ui.user import Person, SharedWindow, by_id

LEFT, RIGHT = Qt.MouseButton.LeftButton, Qt.MouseButton.RightButton


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_scenario(read_scenario("leader-crashes")))


def play_past_the_win(person: Person) -> None:
    person.session.play_to(182_990)
    person.window.controller.refresh()


def view(person: Person) -> Explanation:
    return history(person).explanation


def title(person: Person) -> str:
    page = view(person).page
    return page.title if page is not None else ""


def subject(person: Person) -> object:
    """Return the subject of the page."""
    page = view(person).page
    return page.subject if page is not None else None


def rows(person: Person, *, below: bool = False) -> list[Row]:
    """Return the rows that lead to the causes of the event, or to its effects."""
    if below:
        return listed.rows(person, Kind.EFFECT)
    return [row for row in listed.rows(person, Kind.CAUSE) if row.target]


def row(person: Person, words: str) -> Row:
    """Return the row with this text."""
    return next(found for found in rows(person) if words in found.text)


def cause(person: Person, event: str) -> Row:
    """Return the row that leads to the event with this id."""
    links = [link for link in view(person).page.causes if link.target]
    return rows(person)[linked_events(person.session.branch, links).index(event)]


def show_more(person: Person) -> None:
    click_row(person, listed.rows(person, Kind.MORE)[-1])


def focused() -> QWidget:
    """Return the widget with the keyboard focus."""
    widget = QApplication.focusWidget()
    assert widget is not None
    return widget


def click(widget: QWidget) -> None:
    QTest.mouseClick(widget, LEFT, pos=widget.rect().center())


def step_to_a_commit(person: Person) -> int:
    """Go to the event in which a leader commits the first request, and return its number."""
    session = person.session

    def commits(record: Record) -> bool:
        told = [b for b in record.because if b.reason is why.LEADER_COMMITS]
        return bool(told) and told[0].values["index"] == 2

    person.window.controller.travel(lambda: session.step_to(commits))
    assert commits(session.branch[session.count - 1]), "nothing was committed"
    return session.count - 1


def shown_record(person: Person) -> Record:
    """Return the event that the panel explains."""
    subject = view(person).walk.subject
    assert isinstance(subject, PickedEvent)
    return person.session.branch[subject.number]


class TestFollowingCauses:
    @pytest.mark.slow
    def test_a_user_follows_a_commit_to_its_acknowledgements_with_the_keyboard(
        self, person: Person
    ) -> None:
        number = step_to_a_commit(person)
        before = person.session.cursor
        person.press("Q")
        assert subject(person) == PickedEvent(number)
        copies = re.findall(r"\(\D*(\d) \D*3\D*\)", " ".join(found.text for found in rows(person)))
        assert copies == ["1", "2", "3"]
        for _ in listed.rows(person):
            if "on 3 servers" not in focused().currentItem().text():
                QTest.keyClick(focused(), Qt.Key.Key_Down)
        QTest.keyClick(focused(), Qt.Key.Key_Return)
        acknowledgement = shown_record(person)
        assert acknowledgement is not person.session.branch[number]
        assert any(
            isinstance(flight.message, AppendEntriesResponse) and flight.message.match_index == 2
            for flight in acknowledgement.flights
        )
        assert person.session.cursor == before  # explanations do not change the shown time
        QTest.keyClick(focused(), Qt.Key.Key_Return)
        walked = view(person).walk.subject
        assert isinstance(walked, PickedEvent)
        assert person.session.count == walked.number + 1

    @pytest.mark.slow
    def test_a_user_follows_a_commit_to_its_acknowledgements_with_the_mouse(
        self, person: Person
    ) -> None:
        number = step_to_a_commit(person)
        before = person.session.cursor
        click(person.window.caption)
        assert subject(person) == PickedEvent(number)
        click_row(person, row(person, "on 2 servers"))
        assert "entry 2" in title(person)
        assert person.session.cursor == before
        walked = view(person).walk.subject
        click_link(person, "Go to this event")
        assert isinstance(walked, PickedEvent)
        assert person.session.count == walked.number + 1

    @pytest.mark.slow
    def test_the_causes_of_an_entry_lead_to_the_request(self, person: Person) -> None:
        step_to_a_commit(person)
        person.press("Q")
        click_row(person, cause(person, f"S{person.leader().id} command_appended"))
        seen = [shown_record(person)]
        while rows(person) and len(seen) < 20:
            person.press("Alt+Up")
            seen.append(shown_record(person))
        assert not rows(person)
        assert any(
            isinstance(flight.message, ClientRequest)
            for record in seen
            for flight in record.flights
        )


class TestHistory:
    @pytest.mark.slow
    def test_keys_and_buttons_go_back_and_forward_in_the_history(self, person: Person) -> None:
        number = step_to_a_commit(person)
        person.press("Q")
        person.press("Alt+Up")
        up = view(person).walk.subject
        assert up != PickedEvent(number)
        person.press("Alt+Left")
        assert view(person).walk.subject == PickedEvent(number)
        person.press("Alt+Right")
        assert view(person).walk.subject == up
        person.press("Q")
        assert subject(person) == PickedEvent(number)

    @pytest.mark.slow
    def test_a_cause_of_an_effect_leads_back(self, person: Person) -> None:
        commit = PickedEvent(step_to_a_commit(person))
        person.press("Q")
        start = title(person)
        person.press("Alt+Down")
        assert title(person) != start
        click_row(person, next(row for row in rows(person) if row.target == commit))
        assert title(person) == start
        assert view(person).walk.place == 3

    @pytest.mark.slow
    def test_a_link_leads_back(self, person: Person) -> None:
        number = step_to_a_commit(person)
        person.press("Q")
        person.press("Alt+Up")
        click_link(person, "Back")
        assert view(person).walk.subject == PickedEvent(number)

    @pytest.mark.slow
    def test_an_opened_cause_stays_while_time_advances(self, person: Person) -> None:
        step_to_a_commit(person)
        person.press("Q")
        person.press("Alt+Up")
        before = title(person)
        for _ in range(5):
            person.press("Alt+Shift+Right")
        assert title(person) == before

    @pytest.mark.slow
    def test_an_action_closes_the_old_explanation(self, person: Person) -> None:
        step_to_a_commit(person)
        person.press("Q")
        person.window.controller.dispatch(Crash(3))
        assert subject(person) is None

    @pytest.mark.slow
    def test_going_back_before_the_explained_event_closes_the_explanation(
        self, person: Person
    ) -> None:
        number = step_to_a_commit(person)
        person.press("Q")
        person.window.controller.seek_event(number - 5)
        assert subject(person) is None

    def test_playing_closes_the_old_explanation(self, person: Person) -> None:
        step_to_a_commit(person)
        person.press("Q")
        person.press("Space")
        assert view(person).walk.subject is None
        assert not view(person).isVisible()

    @pytest.mark.slow
    def test_a_pause_shows_the_last_election_commit_or_action(self, person: Person) -> None:
        person.window.context.show_panel("why")
        person.press("Space")
        play_past_the_win(person)
        person.press("Space")
        person.press("Q")
        session = person.session
        levels = [notability(record) for record in session.branch.records(0, session.count)]
        last = max(n for n, level in enumerate(levels) if level >= Notability.COMMIT)
        assert last < session.count - 1
        assert subject(person) == PickedEvent(last)
        assert view(person).isVisible()
        person.press("Alt+Shift+Right")
        person.press("Q")
        assert subject(person) == PickedEvent(session.count - 1)

    @pytest.mark.slow
    def test_why_explains_the_last_election_commit_or_action_of_the_selected_leader(
        self, person: Person
    ) -> None:
        person.press("Space")
        play_past_the_win(person)
        leader = person.leader().id
        person.window.controller.select(PickedServer(leader))
        person.press("Q")
        session = person.session
        last = max(
            number
            for number, record in enumerate(session.branch.records(0, session.count))
            if record.part == leader and notability(record) >= Notability.COMMIT
        )
        assert last < (session.branch.last_change(leader, session.count) or 0)
        assert subject(person) == PickedEvent(last)

    @pytest.mark.slow
    def test_a_pause_keeps_explaining_the_selected_server(self, person: Person) -> None:
        person.window.context.show_panel("why")
        person.window.controller.select(PickedServer(3))
        person.press("Space")
        person.wait(5.0, frames=50)
        person.press("Space")
        person.press("Q")
        last = person.session.branch.last_change(3, person.session.count)
        assert last is not None
        assert subject(person) == PickedEvent(last)

    @pytest.mark.slow
    def test_another_branch_keeps_shared_explanations(self, person: Person) -> None:
        number = step_to_a_commit(person)
        person.press("Q")
        person.press("Alt+Up")
        led = view(person).walk.subject
        person.press("N")
        assert person.session.branch.number
        assert view(person).walk.subject == led
        person.press("Alt+Shift+Right")
        person.press("Q")
        later = view(person).walk.subject
        assert later == PickedEvent(number + 1)
        person.window.controller.switch(person.session.history.root)
        assert view(person).walk.subject != later

    @pytest.mark.slow
    def test_another_session_clears_the_history(self, person: Person) -> None:
        step_to_a_commit(person)
        person.press("Q")
        person.window.controller.open(Session.of_scenario(read_scenario("split-vote")))
        assert view(person).walk == NavigationHistory()
        assert view(person).page is None


class TestWaysToOpen:
    @pytest.mark.slow
    def test_a_click_on_the_band_pauses_playback(self, person: Person) -> None:
        person.press("Space")
        person.wait(5.0, frames=50)
        explained = person.window.controller.explained_moment.count - 1
        assert explained < person.session.count - 1
        click(person.window.caption)
        assert not person.session.playback.playing
        assert view(person).walk.subject == PickedEvent(explained)

    @pytest.mark.slow
    def test_the_command_explains_the_event_that_the_band_shows(self, person: Person) -> None:
        person.press("Space")
        person.wait(5.0, frames=50)
        explained = person.window.controller.explained_moment.count - 1
        person.press("Q")
        assert view(person).walk.subject == PickedEvent(explained)

    @pytest.mark.slow
    def test_the_band_shows_the_last_milestone_while_paused(self, person: Person) -> None:
        band = person.window.caption
        person.press("Space")
        play_past_the_win(person)
        person.press("Space")
        told = person.session.told_moment
        assert told.count < person.session.count
        assert band.accessibleDescription().startswith(moment_headline(told, []).sentence)
        person.press("Alt+Shift+Right")
        stepped = shown_point(person.session, person.session.moment).headline
        assert band.accessibleDescription().startswith(stepped.sentence)

    @pytest.mark.slow
    def test_the_band_says_whose_timer_expires_after_a_crash_of_the_leader(
        self, person: Person
    ) -> None:
        step_to_a_commit(person)
        leader = person.leader().id
        person.window.controller.dispatch(Crash(leader))
        while person.state.flights:
            person.press("Alt+Shift+Right")
        announced = person.window.caption.accessibleDescription()
        assert announced.endswith(silence(person.session.moment))
        assert f"No heartbeats from S{leader}" in announced

    def test_enter_on_the_band_opens_the_explanation(self, person: Person) -> None:
        person.press("Alt+Shift+Right")
        person.window.caption.setFocus()
        QTest.keyClick(person.window.caption, Qt.Key.Key_Return)
        assert view(person).walk.subject == PickedEvent(0)

    @pytest.mark.slow
    def test_a_selected_log_entry_can_be_explained(self, person: Person) -> None:
        step_to_a_commit(person)
        logs = person.window.logs
        grid = logs.grid
        where = QPoint(*(round(at + 9) for at in grid.cell(2, 0)[:2]))
        QTest.mouseClick(logs.viewport(), LEFT, pos=where)
        assert person.window.controller.selected == PickedEntry(1, 2, 1)
        assert person.selected_server() is None
        assert person.window.controller.selected_server == 1
        person.choose("why")
        assert (shown_record(person).part, len(shown_record(person).after.server.log)) == (1, 2)

    @pytest.mark.slow
    def test_a_right_click_on_an_entry_opens_its_menu(self, person: Person, qtbot: QtBot) -> None:
        step_to_a_commit(person)
        logs = person.window.logs
        grid = logs.grid
        where = QPoint(*(round(at + 9) for at in grid.cell(2, 2)[:2]))
        from PySide6.QtGui import QContextMenuEvent

        with qtbot.waitSignal(logs.context_wanted) as wanted:
            event = QContextMenuEvent(QContextMenuEvent.Reason.Mouse, where, QPoint(1, 1))
            QApplication.sendEvent(logs.viewport(), event)
        assert wanted.args[0] == PickedEntry(3, 2, 1)
        for menu in person.window.findChildren(QWidget):
            if menu.inherits("QMenu") and menu.isVisible():
                menu.close()

    @pytest.mark.slow
    def test_keys_select_log_entries_for_an_explanation(self, person: Person) -> None:
        step_to_a_commit(person)
        person.press("4")
        person.press("L")
        assert person.window.controller.selected == PickedEntry(4, 2, 1)
        person.press("L")
        assert person.window.controller.selected == PickedEntry(4, 1, 1)
        person.press("Shift+L")
        person.press("Q")
        assert event_id(shown_record(person)).startswith("S4 entries_appended")

    @pytest.mark.slow
    def test_a_selected_vote_can_be_explained(self, person: Person) -> None:
        while not any(isinstance(h.server.role, Candidate) for h in person.state.hosts.values()):
            person.press("Alt+Shift+Right")
        picture = person.window.canvas.picture
        assert picture is not None
        asking = next(sign for sign in picture.servers if sign.face.role == "candidate")
        QTest.mouseClick(person.window.canvas, LEFT, pos=QPoint(round(asking.x), round(asking.y)))
        values = person.window.findChildren(ValueLabel)
        QTest.mouseClick(next(v for v in values if v.text().startswith("requested")), LEFT)
        assert "election_started" in event_id(shown_record(person))
        person.press("O")
        assert isinstance(person.window.controller.selected, PickedVote)
        assert person.window.controller.selected.voter == 1

    @pytest.mark.slow
    def test_a_selected_message_can_be_explained(self, person: Person) -> None:
        step_to_a_commit(person)
        person.press("M")
        person.press("Q")
        flight = person.state.flights[person.window.controller.selected.flight_id]
        assert shown_record(person).part == flight.source

    @pytest.mark.slow
    def test_a_field_of_the_inspector_leads_to_the_event_that_changed_it(
        self, person: Person
    ) -> None:
        number = step_to_a_commit(person)
        leader = person.leader().id
        person.press(str(leader))
        value = person.value_of("commitIndex")
        assert value is not None
        click(value)
        assert subject(person) == PickedEvent(number)
        person.window.context.show_panel("inspector")
        value = person.value_of("votedFor")
        assert value is not None
        value.setFocus()
        QTest.keyClick(value, Qt.Key.Key_Return)
        assert "election_started" in event_id(shown_record(person))

    @pytest.mark.slow
    def test_the_button_of_the_inspector_explains_the_last_event(self, person: Person) -> None:
        number = step_to_a_commit(person)
        click(person.inspector.why)
        assert subject(person) == PickedEvent(number)

    @pytest.mark.slow
    def test_explaining_an_event_of_the_timeline_keeps_the_time(self, person: Person) -> None:
        step_to_a_commit(person)
        before = person.session.cursor
        branches, record = person.window.branches, person.session.branch[3]
        by_id(branches.target_actions(ClickTarget(record.time_us, 3)))["explain"].trigger()
        assert view(person).walk.subject == PickedEvent(3)
        assert person.session.cursor == before

    @pytest.mark.slow
    def test_a_message_in_the_timeline_can_be_explained(self, person: Person) -> None:
        step_to_a_commit(person)
        branch = person.session.branch
        sent = next(n for n, record in enumerate(branch.records()) if record.flights)
        flight = branch[sent].flights[0].id
        target = ClickTarget(branch[sent].time_us, sent, flight=flight)
        by_id(person.window.branches.target_actions(target))["explain"].trigger()
        assert shown_record(person).ended == flight

    @pytest.mark.slow
    def test_the_band_and_a_shortcut_explain_a_violated_property(self, person: Person) -> None:
        number = step_to_a_commit(person)
        checker = person.session.checker
        checker.violations.append(
            Violation(ELECTION_SAFETY, 0, number, 0, "Two lead.", frozenset({1, 2}), 11)
        )
        person.window.controller.refresh()
        click(person.window.caption)
        assert view(person).walk.subject == PickedViolation(0)
        assert [r.target for r in rows(person)] == [PickedEvent(11), PickedEvent(number)]
        person.press("Home")
        assert not person.window.command_actions["contradiction"].isEnabled()
        person.press("End")
        person.press("Shift+Q")
        assert subject(person) == PickedViolation(0)
        click_row(person, rows(person)[0])
        assert view(person).walk.subject == PickedEvent(11)


class TestDisplay:
    @pytest.mark.slow
    def test_a_section_number_opens_the_rule_in_the_rules_panel(self, person: Person) -> None:
        step_to_a_commit(person)
        person.press("Q")
        click_link(person, "§5.3")
        rules = person.window.panels["rules"].view
        assert isinstance(rules, RulesView)
        assert rules.rule.id == view(person).page.reasons[0].rule

    @pytest.mark.slow
    def test_the_explained_event_is_highlighted_until_the_panel_closes(
        self, person: Person
    ) -> None:
        step_to_a_commit(person)
        person.press("Q")
        lit = {
            picked.id
            for picked in person.window.canvas.picture.marks.highlighted
            if isinstance(picked, PickedServer)
        }
        assert person.leader().id in lit
        person.press("Esc")
        picture = person.window.canvas.picture
        assert picture is not None
        assert not picture.marks.highlighted

    def test_before_the_first_event_there_is_nothing_to_explain(self, person: Person) -> None:
        person.press("Home")
        person.press("Q")
        assert not listed.rows(person, Kind.REASON)

    @pytest.mark.slow
    def test_further_effects_are_shown_on_request(self, person: Person) -> None:
        person.press("End")
        won = next(
            n
            for n, r in enumerate(person.session.branch.records())
            if any(b.reason is why.WIN_ELECTION for b in r.because)
        )
        person.window.context.show_in_panel("why", PickedEvent(won))
        assert not rows(person, below=True)
        show_more(person)
        assert rows(person, below=True)

    @pytest.mark.slow
    def test_each_click_shows_a_limited_number_of_consequences(self, person: Person) -> None:
        person.press("End")
        count = person.session.count
        person.window.controller.dispatch(Partition(((1, 2), (3, 4, 5))))
        person.session.advance_to(person.session.time_us + ms(8_000), 10_000)
        person.window.context.show_in_panel("why", PickedEvent(count))
        page = view(person).page
        assert page is not None
        assert len(page.effects) > 150
        shown = []
        for _ in range(3):
            shown.append(len(rows(person, below=True)))
            show_more(person)
        assert shown == [0, 50, 100]


@pytest.mark.slow
def test_a_long_history_is_read_in_slices(
    person: Person, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Explanation, "SLICE", 100)
    person.press("End")
    person.press("Q")
    qtbot.waitUntil(lambda: view(person).page is not None)
    assert view(person).page is not None


@pytest.mark.slow
def test_a_long_word_does_not_widen_the_panel(person: Person) -> None:
    step_to_a_commit(person)
    person.press("Q")
    before = history(person).minimumSizeHint().width()
    view(person).label.show_html(300 * "x")
    assert history(person).minimumSizeHint().width() == before


@pytest.mark.slow
def test_the_title_links_its_terms_to_the_glossary(person: Person) -> None:
    person.elect()
    person.window.controller.select(PickedServer(person.leader().id))
    person.press("Q")
    wanted = []
    view(person).word_wanted.connect(wanted.append)
    (title,) = re.findall("<b>(.*?)</b>", view(person).label.text())
    link = re.search(r'href="(word:[^"]+)"', title)[1]
    view(person).label.linkActivated.emit(link)
    assert link == f"word:{wanted.pop()}"


def test_the_list_survives_an_explanation_that_has_not_yet_followed_an_undo(person: Person) -> None:
    controller = person.window.controller
    controller.seek_event(len(person.session.branch) - 1)
    controller.dispatch(Crash(1))
    person.window.context.show_in_panel("why", PickedEvent(person.session.count - 1))
    view(person).show_seen(seen=False)
    controller.undo()
    assert [row.kind for row in view(person).rows(0, 0)].count(Kind.CAUSE) == 1
