"""A student examines the moves of a case in the window, and accuses one of them."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication, QWidget

from raftviz.core.offers.listing import server_offer
from raftviz.core.properties.lost_tickets import lost_bookings
from raftviz.core.properties.properties import LEADER_COMPLETENESS
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.settings import Settings
from raftviz.raft.variants import VARIANTS
from raftviz.teaching.lessons.model.cases import WRONG_RULE
from raftviz.teaching.lessons.running.against_raft_offer import solved_case
from raftviz.ui.base.qt.announcements import visible_texts
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.teaching.lessons.cards.against_raft_cards import AGAINST_RAFT
from raftviz.ui.teaching.lessons.cards.boxes import CodeComparison
from raftviz.ui.teaching.lessons.control.against_raft_story import story_against_raft
from raftviz.ui.teaching.lessons.control.homework_step import first_tries
from raftviz.ui.teaching.lessons.questions.case_card import LEGAL, CaseCard
from tests.teaching.lessons.sample_cases import (
    BROKEN_RULE,
    ILLEGAL_MOVE,
    LATE_RESPONSE,
    case_head,
    case_step,
    start_case,
)
from tests.teaching.lessons.sample_lessons import lesson_file
from tests.ui.teaching.lessons.lesson_panel import click, panel, reopen, words

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window, tmp_path):
    person = shared_window.open(Session.of_settings(Settings(seed=4)))
    assert person.window.lessons.open(lesson_file(tmp_path, case_step(), case_head()))
    return person


def card(person):
    return panel(person)._page.widget().findChild(CaseCard)


def select(person, move):
    moves = card(person).moves
    place = moves.visualItemRect(moves.rows[move]).center()
    QTest.mouseClick(moves.viewport(), Qt.MouseButton.LeftButton, pos=place)


def accuse(person, move, rule):
    select(person, move)
    card(person).rules[rule].click()
    click(card(person).accuse)


def test_a_case_opens_on_its_harm(person):
    assert [command.text for command in person.window.stage._state.harm.lost] == ["book Bob"]


def test_a_click_shows_the_position_and_the_messages_of_a_move(person):
    select(person, ILLEGAL_MOVE)
    assert person.session.count == person.window.lessons.run.current.case.moves[ILLEGAL_MOVE].end
    assert "matchIndex 1" in panel(person).case_details.messages.text()


@pytest.mark.parametrize("key", [Qt.Key.Key_Up, Qt.Key.Key_Left])
def test_an_arrow_key_goes_to_the_previous_move(person, key):
    panel(person).focus_step()
    QTest.keyClick(person.window.focusWidget(), key)
    assert card(person).moves.currentIndex().row() == 6


def test_the_stage_keeps_its_size_from_move_to_move(person):
    sizes = set()
    for move in range(8):
        select(person, move)
        person.wait(0, frames=1)
        sizes.add(person.window.stage.size().toTuple())
    assert len(sizes) == 1


def test_a_legal_move_is_explained_and_stays_on_the_stage(person):
    accuse(person, 5, 0)
    assert card(person).selected == 5
    assert card(person).moves.rows[5].text(1).endswith(LEGAL)
    assert "S3 voted for S2 because" in words(panel(person))


def test_a_case_resumes_at_the_verdict_on_an_accused_move(person):
    accuse(person, 5, 0)
    reopen(person.window.lessons)
    assert card(person).selected == 5
    assert card(person).moves.rows[5].text(1).endswith(LEGAL)


def test_the_right_move_with_a_wrong_rule_is_told_so(person):
    accuse(person, ILLEGAL_MOVE, 0)
    assert WRONG_RULE in words(panel(person))


def test_only_the_first_accusation_scores(person):
    accuse(person, 5, 0)
    accuse(person, ILLEGAL_MOVE, BROKEN_RULE)
    lessons = person.window.lessons
    (first,) = first_tries(lessons.progress.store, lessons.run.lesson).values()
    assert lessons.run.is_finished
    assert not first.is_right


def test_no_card_gives_the_reason_for_a_vote(person):
    select(person, 5)
    rows = logs_table(person.window.stage._state).rows
    assert [row.note.lines for row in rows if row.note] == []


def test_a_ticket_is_not_torn_before_the_last_move():
    moves = *LATE_RESPONSE, "crash S3"
    run = start_case(moves)
    run.session.restore_cursor(run.current.position_after(7))
    assert lost_bookings(run.session.moment)
    assert not any(it.is_broken for it in logs_table(stage_state(run.session.moment)).receipts)


def test_the_replay_numbers_its_moves_as_the_list_does():
    run = start_case()
    run.solve(run.current.step)
    texts = story_against_raft(run.session, solved_case(run)).run.texts
    assert [text[:7] for text in texts] == ["Move 5:", "Move 6:", "Move 7:", "Move 8:"]


def test_the_run_of_a_case_takes_no_moves(person):
    assert server_offer(person.session.moment, Crash, 1).obstacle


def test_the_diagram_does_not_know_the_violations(person):
    details = panel(person).case_details
    click(details.switch)
    (diagram,) = details.diagram.sheet.panels
    assert details.diagram.isVisible()
    assert diagram.places.diagram.scope.violations == ()


def test_the_solved_case_plays_under_raft_beside_its_code(person):
    accuse(person, ILLEGAL_MOVE, BROKEN_RULE)
    page = panel(person)._page
    click(page.widget().findChild(QAbstractButton, AGAINST_RAFT))
    story = person.window.lessons.side_trips.against_raft.story
    assert [ending.tone for ending in story.endings] == ["broken", "good"]
    assert page.widget().findChild(CodeComparison)


def everything_told(window):
    widgets = [widget for widget in window.findChildren(QWidget) if widget.isVisible()]
    spoken = (
        f"{it.accessibleName()} {it.accessibleDescription()} {it.toolTip()}" for it in widgets
    )
    return " ".join((*visible_texts(window), *spoken))


def secrets_in(window, tool):
    """Return which names of the bug and its violations a tool tells at any move."""
    window.context.actions["lesson-tools"].trigger()
    window.context.show_panel(tool)
    bug, found = VARIANTS["match_is_current_len"], set()
    secrets = bug.name, bug.title, LEADER_COMPLETENESS.title, "unlike Raft"
    for move in range(8):
        window.lessons.steps.show_move(move)
        QApplication.processEvents()
        assert window.context.is_panel_shown(tool)
        told = everything_told(window)
        found.update(secret for secret in secrets if secret in told)
    return found


@pytest.mark.long
@pytest.mark.usefixtures("discards_window")
@pytest.mark.parametrize("tool", [PanelId.HISTORY, PanelId.RULES, PanelId.TIMELINE])
def test_no_tool_names_the_bug_or_a_violation(person, tool):
    assert secrets_in(person.window, tool) == set()


@pytest.mark.long
@pytest.mark.usefixtures("discards_window")
def test_the_tools_name_them_once_the_case_is_solved(person):
    accuse(person, ILLEGAL_MOVE, BROKEN_RULE)
    assert secrets_in(person.window, PanelId.HISTORY)
