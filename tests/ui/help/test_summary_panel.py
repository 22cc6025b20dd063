"""Tests the page *Raft in ten pictures*."""

import pytest
from PySide6.QtCore import QUrl

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.questions import QUESTIONS_GUIDE, SUMMARY_GUIDE, raft_questions
from raftviz.ui.help.opening import show_guides
from tests.guides.rule_pictures import RuleDraft
from tests.ui.user import quiet_session

pytestmark = pytest.mark.long


@pytest.fixture
def person(shared_window):
    return shared_window.open(quiet_session())


@pytest.fixture
def page(person):
    show_guides(person.window.context, SUMMARY_GUIDE)
    return person.window.panels[PanelId.RAFT_IN_TEN_PICTURES].view.page


def test_no_other_panel_stands_beside_the_summary(person, page):
    assert page.isVisible()
    assert person.window.context.arrangement.shown == [PanelId.RAFT_IN_TEN_PICTURES]


def test_each_rule_has_its_picture_beside_it(page):
    for title in raft_questions(SUMMARY_GUIDE):
        cell = page.document().find(title).currentTable().cellAt(0, 1)
        assert cell.lastCursorPosition().charFormat().isImageFormat()


def test_the_pictures_leave_room_for_the_rules(page):
    text = page.document()
    for title in raft_questions(SUMMARY_GUIDE):
        picture = text.find(title).currentTable().cellAt(0, 1).firstCursorPosition()
        assert page.cursorRect(picture).left() > page.viewport().width() / 5


def test_the_search_can_open_the_summary_at_a_rule(person, page):
    *_, title = raft_questions(SUMMARY_GUIDE)
    show_guides(person.window.context, SUMMARY_GUIDE, title)
    assert page.textCursor().block().text() == title
    assert page.viewport().rect().intersects(page.cursorRect())


def test_a_link_to_another_guide_opens_the_guides(person, page):
    page.anchorClicked.emit(QUrl(f"{QUESTIONS_GUIDE}.md"))
    guides = person.window.panels[PanelId.GUIDES].view
    assert (guides.isVisible(), guides.guide) == (True, QUESTIONS_GUIDE)


def test_a_link_plays_the_run_of_its_picture(person, page):
    page.anchorClicked.emit(QUrl("watch:8"))
    played, drawn = person.session.branch, RuleDraft("repeated-booking").scope.end.branch
    assert [it.event for it in played.records(0)] == [it.event for it in drawn.records(0)]
