"""The questions of the moment: beside the page *Why?*, in *Selection* and in the search."""

from functools import partial

import attrs
import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu

from raftviz.core.explain.causes.causality_index import CausalityIndex, causality_indexes
from raftviz.core.explain.pages import questions as questions_module
from raftviz.core.explain.tutor.text import tutor_text
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.selection import (
    PickedClient,
    PickedMessage,
    PickedQuestion,
    PickedServer,
    QuestionKind,
)
from raftviz.raft.sentences import as_phrase
from raftviz.ui.base.qt.svg_file import painted_text
from raftviz.ui.base.session.question_source import QuestionSource
from raftviz.ui.base.widgets.question_list import QuestionLink
from raftviz.ui.panels.why import page as page_module
from raftviz.ui.shell.palette.dialog import CommandPalette
from raftviz.ui.teaching.export import saving
from tests.core.session.sample_runs import ELECTED, played
from tests.ui.panels.why.opened import is_why_open, why_page
from tests.work_counter import work_of

pytestmark = pytest.mark.slow

NO_LEADER = ELECTED + "crash S1\ncrash S2\ncrash S3\nrequest x=1 to S1 wait\nrun 900ms"
REPLACED = ELECTED + "partition S1 | S2 S3 S4 S5\nrun 900ms"


@pytest.fixture
def person(shared_window):
    return shared_window.open(played(NO_LEADER))


@pytest.fixture
def page(person):
    person.press("Q")
    QApplication.processEvents()
    return why_page(person)


def shown_links(questions):
    return [link for link in questions.links if link.isVisible()]


def kinds(questions):
    return [question.subject.kind for question in questions.questions]


def searched(person, typed):
    person.window.context.actions["palette"].trigger()
    palette = person.window.findChildren(CommandPalette)[-1]
    palette.restore(typed, None)
    return palette


class TestBesideThePage:
    def test_a_chosen_question_is_answered_and_marked(self, page):
        for link in shown_links(page.list):
            link.click()
            assert page.title.words == link.text()
            assert [other for other in page.list.links if other.isChecked()] == [link]
        assert len(shown_links(page.list)) > 2

    def test_back_returns_to_the_question_of_the_caption(self, page):
        first = page.answer
        next(link for link in page.list.links if not link.isChecked()).click()
        page.back.click()
        assert page.answer == first

    def test_keys_move_through_the_list_and_ask(self, page):
        first, second, *_ = page.list.links
        first.setFocus()
        QTest.keyClick(first, Qt.Key.Key_Down)
        QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Return)
        assert page.title.words == second.accessibleName()
        assert second.hasFocus()

    def test_a_narrow_page_has_the_questions_in_a_menu(self, page, monkeypatch):
        monkeypatch.setattr(page_module, "_WIDTH_WITH_LIST", page.width())
        page.list.links[0].click()
        assert (page.list.isVisible(), page.more.isVisible()) == (False, True)
        page.more.click()
        menu = page.findChildren(QMenu)[-1]
        menu.actions()[1].trigger()
        menu.close()
        assert page.subject == page.list.questions[1].subject

    def test_a_replaced_leader_is_asked_why_it_still_leads(self, shared_window):
        person = shared_window.open(played(REPLACED))
        person.window.controller.select(PickedServer(1))
        person.press("Q")
        page = why_page(person)
        assert page.list.links[kinds(page.list).index(QuestionKind.LEADS)].isChecked()

    def test_a_copy_has_the_question_and_the_answer(self, person, page, monkeypatch):
        painted = []
        monkeypatch.setattr(
            saving, "copy_picture", lambda _, sheet, painter, __: painted.append((sheet, painter))
        )
        person.window.context.actions["copy-diagram"].trigger()
        [(sheet, painter)] = painted
        text = painted_text(
            painter.whole(sheet).size(),
            partial(painter.paint, page=sheet, area=painter.whole(sheet)),
        )
        told = page.answer.question, *(sentence.text for sentence in page.answer.sentences)
        assert all(word in text for phrase in told for word in str(phrase).split())
        assert text.count("Why") == 1


class TestAskingAgain:
    def test_the_page_of_an_idle_passenger_lets_her_ask_again(self, shared_window):
        waiting = ELECTED + "crash S5\nrequest x=1 to S5 wait\nrun 900ms"
        person = shared_window.open(played(waiting))
        person.window.context.show_in_panel(PanelId.WHY, PickedClient(-1))
        assert why_page(person).ask_again.isVisible()
        why_page(person).ask_again.click()
        asked = [flight for flight in person.state.flights.values() if flight.source == -1]
        assert [flight.target for flight in asked] == [person.leader().id]
        assert not is_why_open(person)

    def test_other_pages_do_not_offer_it(self, person, page):
        person.window.context.show_in_panel(PanelId.WHY, PickedQuestion(QuestionKind.NO_LEADER))
        assert not page.ask_again.isVisible()


class TestBeforeTheSelectedMessageIsSent:
    @pytest.fixture
    def person(self, shared_window):
        person = shared_window.open(played(ELECTED + "run 100ms\ntimeout S3\nrun 8ms"))
        controller = person.window.controller
        controller.select(PickedMessage(max(person.state.flights)))
        controller.seek_event(played(ELECTED).count)
        QApplication.processEvents()
        assert isinstance(controller.selected, PickedMessage)
        return person

    def test_the_page_lists_the_questions_about_the_cluster(self, page):
        assert QuestionKind.LEADS in kinds(page.list)

    def test_the_key_explains_the_past(self, person, page):
        assert page.answer.event < person.window.controller.session.count

    def test_the_page_explains_the_message_on_request(self, person):
        controller = person.window.controller
        person.window.context.show_in_panel(PanelId.WHY, controller.selected)
        assert why_page(person).answer.event >= controller.session.count


class TestSelection:
    def test_a_question_about_the_cluster_opens_its_page(self, person):
        questions = person.inspector.questions
        link = questions.links[kinds(questions).index(QuestionKind.NO_LEADER)]
        link.click()
        assert why_page(person).title.words == link.text()

    def test_a_passenger_has_only_her_own_questions(self, person):
        person.window.controller.select(PickedClient(-1))
        assert kinds(person.inspector.questions) == [QuestionKind.WAITS]

    def test_it_has_three_questions_and_no_link_for_a_tutor(self, shared_window):
        person = shared_window.open(played(REPLACED + "\nrequest x=1 to S1 wait\nrun 900ms"))
        assert sum(link.isVisible() for link in person.inspector.findChildren(QuestionLink)) == 3

    def test_the_link_to_the_page_stays_beside_the_questions(self, person):
        assert shown_links(person.inspector.questions)
        assert person.inspector.why.isVisible()

    def test_a_calm_cluster_has_only_the_link_to_the_page(self, shared_window):
        person = shared_window.open(played(ELECTED))
        assert not shown_links(person.inspector.questions)
        person.inspector.why.click()
        assert QuestionKind.LEADS in kinds(why_page(person).list)

    def test_a_question_keeps_its_place_while_the_user_steps(self, shared_window):
        person = shared_window.open(played(REPLACED + "\nheal\nrequest x=1 to S1\nrun 100ms"))
        controller, questions, before = person.window.controller, person.inspector.questions, {}
        controller.home()
        kept = 0
        for _ in range(25):
            controller.step_whole()
            rows = {it.subject: row for row, it in enumerate(questions.questions) if it}
            assert all(rows[it] == before[it] for it in rows.keys() & before.keys())
            kept += sum(row > 0 and it in before for it, row in rows.items())
            before = rows
        assert kept

    def test_an_empty_row_is_as_high_as_a_short_question(self, person):
        questions = person.inspector.questions
        short = attrs.evolve(questions.questions[0], title=as_phrase("Why?"))
        person.inspector.show_questions([None, short])
        empty, filled = questions.links[:2]
        assert (empty.sizeHint().height(), empty.isEnabled()) == (filled.sizeHint().height(), False)

    def test_playing_computes_no_list(self, person, monkeypatch):
        inspector, computed = person.inspector, []
        monkeypatch.setattr(questions_module, "odd_questions", lambda *_: computed.append(1) or [])
        count = person.session.count
        person.press("Space")
        person.wait(5.0, frames=50)
        assert person.session.count > count
        assert (computed, inspector.why.isVisible()) == ([], True)
        person.press("Space")
        assert computed == [1]

    def test_the_questions_follow_the_reading(self, shared_window, qtbot, monkeypatch):
        monkeypatch.setattr(QuestionSource, "SLICE", 5)
        person = shared_window.open(
            played(REPLACED)
        )  # A waiting client would need all events at once.
        assert not person.inspector.questions.questions
        qtbot.waitUntil(lambda: bool(person.inspector.questions.questions))


class TestSearch:
    @pytest.mark.parametrize(
        ("typed", "kind"),
        [
            ("no leader", QuestionKind.NO_LEADER),
            ("Why is there no leader?", QuestionKind.NO_LEADER),
            ("c1 waiting", QuestionKind.WAITS),
        ],
    )
    def test_enter_opens_the_question_with_these_words(self, person, typed, kind):
        QTest.keyClick(searched(person, typed).line, Qt.Key.Key_Return)
        assert why_page(person).subject.kind is kind

    @pytest.mark.parametrize("typed", ["leader", "what is a leader", "crash"])
    def test_a_topic_or_a_command_stays_the_first_result(self, person, typed):
        palette = searched(person, typed)
        palette.reject()
        assert "Why" in [result.kind for result in palette.results[1:]]
        assert palette.results[0].kind != "Why"


def test_selection_the_search_and_the_page_read_the_events_once(person, monkeypatch):
    assert person.inspector.questions.questions
    monkeypatch.setattr(CausalityIndex, "_note", lambda *_: pytest.fail("An event is read again."))
    QTest.keyClick(searched(person, "no leader").line, Qt.Key.Key_Return)
    assert why_page(person).answer


@pytest.mark.long
def test_the_work_for_the_list_and_its_pages_does_not_grow_with_the_run(shared_window):
    def work_after(seconds):
        script = (
            f"{ELECTED}crash S5\nrequest x=1 to S1\nrun {seconds}s\npartition S1 | S2 S3 S4\nrun 1s"
        )
        person = shared_window.open(played(script))
        context, moment = person.window.context, person.session.moment
        causality = causality_indexes(moment.history).of(moment.branch)

        def open_all():
            for question in questions_module.questions_at(causality, moment):
                context.show_in_panel(PanelId.WHY, question.subject)
                assert why_page(person).diagram.sheet

        return work_of(open_all)

    assert 0 < work_after(20) < 1.5 * work_after(2)


class TestTutor:
    def test_the_last_link_copies_the_run(self, person, page):
        assert not page.tutor_link.isHidden()
        page.tutor_link.click()
        assert QApplication.clipboard().text() == tutor_text(person.session) != ""

    def test_the_menu_of_a_narrow_page_ends_with_the_link(self, page):
        page.more.click()
        menu = page.findChildren(QMenu)[-1]
        menu.close()
        assert menu.actions()[-1].text() == page.tutor_link.text()

    def test_a_hidden_bug_removes_the_link_and_disables_the_command(self, person, page):
        person.session.history.is_bug_hunt = True
        person.window.context.update_actions()
        assert page.tutor_link.isHidden()
        assert not person.window.context.actions["copy-for-tutor"].isEnabled()
