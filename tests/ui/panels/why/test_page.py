"""The page *Why?*: the ways to open it, to ask further and to leave it."""

import re

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.explain.events.outcomes import moment_headline, silence
from raftviz.core.properties.properties import ELECTION_SAFETY, Violation
from raftviz.core.session.notability import Notability, notability
from raftviz.core.session.selection import (
    PickedEntry,
    PickedEvent,
    PickedServer,
    PickedViolation,
    PickedVote,
    QuestionKind,
)
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.history import Record
from raftviz.files.scenario_files import read_scenario
from raftviz.raft import reasons as why
from raftviz.raft.server import Candidate
from raftviz.ui.base.session.question_source import QuestionSource
from raftviz.ui.panels.selection.tables import ValueLabel
from raftviz.ui.panels.why import page as page_module
from raftviz.ui.panels.why.page import NO_EVENT, WhyPage
from raftviz.ui.stage.timeline.click_target import ClickTarget
from tests.core.explain.event_ids import event_id
from tests.ui.panels.why.opened import is_why_open, why_page
from tests.ui.user import Person, SharedWindow, by_id

LEFT, RIGHT = Qt.MouseButton.LeftButton, Qt.MouseButton.RightButton


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_scenario(read_scenario("leader-crashes")))


def play_past_the_win(person: Person) -> None:
    person.session.play_to(182_990)
    person.window.controller.refresh()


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
    """Return the event that the page explains."""
    return person.session.branch[why_page(person).answer.event]


def marked_question(page: WhyPage):
    row = [link.isChecked() for link in page.list.links].index(True)
    return page.list.questions[row].subject


@pytest.fixture
def page(person: Person) -> WhyPage:
    """The page about a commit."""
    step_to_a_commit(person)
    person.press("Q")
    QApplication.processEvents()
    return why_page(person)


@pytest.mark.slow
class TestAskingOn:
    def test_a_click_on_a_sentence_asks_about_its_event(self, page) -> None:
        row = next(row for row in page.sentences if row.cause is not None)
        cause, before = row.cause, page.answer
        click(row.label)
        assert page.subject == PickedEvent(cause)
        assert page.answer.question != before.question

    def test_enter_on_a_number_asks_about_its_sentence(self, page) -> None:
        row = next(row for row in page.sentences if row.cause is not None)
        cause, number = row.cause, row.number
        number.setFocus()
        QTest.keyClick(number, Qt.Key.Key_Return)
        assert page.subject == PickedEvent(cause)

    def test_a_click_on_a_mark_asks_about_its_event(self, page, qtbot) -> None:
        box = page.diagram.targets[0].box
        with qtbot.waitSignal(page.diagram.event_chosen) as chosen:
            middle = QPoint(round(box.x + box.w / 2), round(box.y + box.h / 2))
            QTest.mouseClick(page.diagram, LEFT, pos=middle)
        assert page.subject == PickedEvent(*chosen.args)
        assert page.back.isVisible()

    def test_keys_go_back_and_forward(self, person, page) -> None:
        first = page.answer
        person.press("Alt+Up")
        second = page.answer
        person.press("Alt+Left")
        assert page.answer == first != second
        person.press("Alt+Right")
        assert page.answer == second

    def test_a_button_leads_back(self, person, page) -> None:
        first = page.answer
        person.press("Alt+Up")
        click(page.back)
        assert page.answer == first
        assert not page.back.isVisible()

    def test_the_question_returns_after_the_glossary(self, person, page) -> None:
        person.press("Alt+Up")
        answer = page.answer
        page.title.linkActivated.emit("word:leader")
        assert person.window.context.is_panel_shown("glossary")
        person.press("Esc")
        assert page.isVisible()
        assert page.answer == answer

    def test_the_rule_says_which_words_are_not_the_papers(self, page) -> None:
        assert "(§5.3, §5.4.2): Commit only" in page.rule.text()
        assert "Implied: Take the highest" in page.rule.text()

    def test_the_rule_leads_to_its_code(self, person, page) -> None:
        page.rule.linkActivated.emit(re.search(r'href="([^"]+)"', page.rule.text())[1])
        assert person.window.panels["rules"].view.rule.id == "commit"

    def test_screen_readers_get_each_answer(self, person, page, qtbot, monkeypatch) -> None:
        spoken = []
        monkeypatch.setattr(page_module, "announce", lambda _, text: spoken.append(text))
        person.press("Alt+Up")
        qtbot.waitUntil(lambda: bool(spoken))
        texts = page.answer.question, *(sentence.text for sentence in page.answer.sentences)
        assert spoken == [" ".join(map(str, (*texts, page.answer.what_follows))).strip()]


@pytest.mark.slow
@pytest.mark.usefixtures("page")
class TestLeaving:
    def test_esc_returns_to_the_cluster_at_the_same_time(self, person) -> None:
        cursor = person.session.cursor
        person.press("Alt+Up")
        person.press("Esc")
        assert person.window.canvas.hasFocus()
        assert person.session.cursor == cursor

    def test_a_key_goes_to_the_explained_event(self, person, page) -> None:
        person.press("Alt+Up")
        event = page.answer.event
        person.press("Ctrl+Return")
        assert (person.session.count, is_why_open(person)) == (event + 1, False)

    @pytest.mark.parametrize("key", ["Right", "Left"])
    def test_a_step_explains_the_new_caption(self, person, page, key) -> None:
        before = page.subject
        person.press(key)
        assert page.subject == PickedEvent(person.window.controller.caption.event) != before

    def test_an_action_closes_the_page(self, person) -> None:
        person.window.controller.actions.dispatch(Crash(3))
        assert not is_why_open(person)

    def test_playing_closes_the_page(self, person) -> None:
        person.press("Space")
        assert person.session.playback.playing
        assert not is_why_open(person)

    def test_another_session_closes_the_page(self, person) -> None:
        person.window.controller.open(Session.of_scenario(read_scenario("split-vote")))
        assert not is_why_open(person)


class TestAfterAPause:
    @pytest.mark.slow
    def test_a_pause_shows_the_last_election_commit_or_action(self, person: Person) -> None:
        person.press("Space")
        play_past_the_win(person)
        person.press("Space")
        person.press("Q")
        session = person.session
        levels = [notability(record) for record in session.branch.records(0, session.count)]
        last = max(n for n, level in enumerate(levels) if level >= Notability.COMMIT)
        assert last < session.count - 1
        assert why_page(person).subject == PickedEvent(last)
        assert why_page(person).isVisible()
        person.press("Alt+Shift+Right")
        person.press("Q")
        assert why_page(person).subject == PickedEvent(session.count - 1)

    @pytest.mark.slow
    def test_a_selected_leader_is_asked_why_it_leads(self, person: Person) -> None:
        person.press("Space")
        play_past_the_win(person)
        leader = person.leader().id
        person.window.controller.select(PickedServer(leader))
        person.press("Q")
        page = why_page(person)
        assert not person.session.playback.playing
        assert marked_question(page).kind is QuestionKind.LEADS


class TestWaysToOpen:
    @pytest.mark.slow
    def test_a_click_on_the_band_pauses_playback(self, person: Person) -> None:
        person.press("Space")
        person.wait(5.0, frames=50)
        explained = person.window.controller.explained.moment.count - 1
        assert explained < person.session.count - 1
        click(person.window.caption_widget)
        assert not person.session.playback.playing
        assert why_page(person).subject == PickedEvent(explained)

    @pytest.mark.slow
    def test_the_command_explains_the_event_that_the_band_shows(self, person: Person) -> None:
        person.press("Space")
        person.wait(5.0, frames=50)
        explained = person.window.controller.explained.moment.count - 1
        person.press("Q")
        assert why_page(person).subject == PickedEvent(explained)

    @pytest.mark.slow
    def test_the_band_shows_the_last_milestone_while_paused(self, person: Person) -> None:
        band = person.window.caption_widget
        person.press("Space")
        play_past_the_win(person)
        person.press("Space")
        told = person.session.told_moment
        assert told.count < person.session.count
        assert band.accessibleDescription().startswith(moment_headline(told, []).sentence)
        person.press("Alt+Shift+Right")
        stepped = shown_caption(person.session, person.session.moment).headline
        assert band.accessibleDescription().startswith(stepped.sentence)

    @pytest.mark.slow
    def test_the_band_says_whose_timer_expires_after_a_crash_of_the_leader(
        self, person: Person
    ) -> None:
        step_to_a_commit(person)
        leader = person.leader().id
        person.window.controller.actions.dispatch(Crash(leader))
        while person.state.flights:
            person.press("Alt+Shift+Right")
        announced = person.window.caption_widget.accessibleDescription()
        assert announced.endswith(silence(person.session.moment))
        assert f"S{leader}'s heartbeats have stopped" in announced

    def test_enter_on_the_band_opens_the_explanation(self, person: Person) -> None:
        person.press("Alt+Shift+Right")
        person.window.caption_widget.setFocus()
        QTest.keyClick(person.window.caption_widget, Qt.Key.Key_Return)
        assert why_page(person).subject == PickedEvent(0)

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
        asked = marked_question(why_page(person))
        assert (asked.index, asked.term) == (2, 1)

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
        assert marked_question(why_page(person)).index == 2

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
        assert why_page(person).answer.event == number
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
        assert why_page(person).subject == PickedEvent(number)

    @pytest.mark.slow
    def test_explaining_an_event_of_the_timeline_keeps_the_time(self, person: Person) -> None:
        step_to_a_commit(person)
        before = person.session.cursor
        branches, record = person.window.branches, person.session.branch[3]
        by_id(branches.target_actions(ClickTarget(record.time_us, 3)))["explain"].trigger()
        assert why_page(person).subject == PickedEvent(3)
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
        click(person.window.caption_widget)
        assert why_page(person).subject == PickedViolation(0)
        assert {11, number} <= {
            at for told in why_page(person).answer.sentences for at in told.events
        }
        person.press("Home")
        assert not person.window.command_actions["contradiction"].isEnabled()
        person.press("End")
        person.press("Shift+Q")
        assert why_page(person).subject == PickedViolation(0)


@pytest.mark.parametrize("selected", [None, PickedServer(1)])
def test_before_the_first_event_there_is_nothing_to_explain(person: Person, selected) -> None:
    person.press("Home")
    person.window.controller.select(selected)
    person.press("Q")
    assert why_page(person).title.words == NO_EVENT


@pytest.mark.slow
def test_the_first_reading_shows_its_progress(person, qtbot, monkeypatch) -> None:
    for reader in (WhyPage, QuestionSource):
        monkeypatch.setattr(reader, "SLICE", 10)
    person.press("End")
    page = person.window.context.open_panel("why")
    assert f"{len(person.session.branch):,}" in page.title.words
    assert page.answer is None
    qtbot.waitUntil(lambda: page.answer is not None)


@pytest.mark.slow
def test_playing_stops_the_reading(person, monkeypatch) -> None:
    for reader in (WhyPage, QuestionSource):
        monkeypatch.setattr(reader, "SLICE", 10)
    person.press("End")
    person.window.context.show_panel("why")
    person.window.controller.play()
    read = []
    monkeypatch.setattr(WhyPage, "_read", lambda _, moment: read.append(moment))
    person.wait(1.0, frames=5)
    QApplication.processEvents()
    assert not read


@pytest.mark.slow
def test_a_long_word_does_not_widen_the_page(page: WhyPage) -> None:
    before = page.minimumSizeHint().width()
    page.title.say(300 * "x")
    page.sentences[0].label.say(300 * "x")
    assert page.minimumSizeHint().width() == before


@pytest.mark.slow
def test_the_page_follows_an_undo_of_its_event(person: Person) -> None:
    person.press("End")
    person.window.controller.actions.dispatch(Crash(1))
    person.press("Q")
    person.window.controller.edits.undo()
    assert why_page(person).answer.event < person.session.count
