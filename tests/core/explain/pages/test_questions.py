"""The list of *Why?* has the few questions of a moment, or of a selected thing."""

import attrs
import pytest

from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import entry_questions
from raftviz.core.explain.pages.answer import QuestionGroup, WhyQuestion
from raftviz.core.explain.pages.questions import (
    MOST_QUESTIONS,
    all_questions,
    odd_questions,
    questions_at,
    sidebar_rows,
)
from raftviz.core.session import selection
from raftviz.core.session.selection import QuestionKind as Kind
from raftviz.core.sim.secrecy.rules import Phase, Secrecy
from raftviz.raft.sentences import NOTHING_SAID
from tests.core.explain.pages.faulty_runs import AskedRun, faulty_run


def listed(asked, selected=None):
    return questions_at(asked.causality, asked.at(), selected, asked.checker)


@pytest.fixture(scope="module")
def troubled():
    asked = AskedRun().play("timeout S1", 100, "crash S5", "cut S1 -> S4", "partition S1 S2")
    for passenger in ("Ann", "Bob", "Eve", "Joe", "Lea"):
        asked.play(f'request "book {passenger}" to S1', 30)
    return asked.play(400)


def test_odd_things_leave_room_for_the_latest_two_faults(troubled):
    questions = listed(troubled)
    faults = [
        it for it in all_questions(troubled.causality, troubled.at()) if it.group.name == "FAULT"
    ]
    assert len(questions) == MOST_QUESTIONS
    assert [it for it in questions if it.group is QuestionGroup.FAULT] == faults[:2]


def test_the_list_has_the_order_of_the_groups(troubled):
    groups = [question.group for question in listed(troubled)]
    assert groups == sorted(groups)


def test_many_waiting_passengers_do_not_fill_the_list(troubled):
    kinds = [question.subject.kind for question in listed(troubled)]
    assert 0 < kinds.count(selection.QuestionKind.WAITS) <= 2


@pytest.mark.parametrize("selected", [selection.PickedServer(2), selection.PickedClient(-2)])
def test_a_selected_server_or_client_has_only_its_own_questions(troubled, selected):
    assert {selected.id in question.about for question in listed(troubled, selected)} == {True}


def test_a_selected_entry_has_only_its_own_questions(troubled):
    questions = listed(troubled, selection.PickedEntry(1, 3, 1))
    assert {(it.subject.index, it.subject.term) for it in questions} == {(3, 1)}


def test_a_selected_link_has_only_the_faults_that_have_blocked_it():
    asked = AskedRun().play("timeout S1", 100, "cut S1 -> S4")
    cut = len(asked.branch) - 1
    asked.play("cut S1 -> S2", "partition S5", 60)
    assert [it.subject.event for it in listed(asked, selection.PickedLink(1, 4))] == [cut]


def test_a_selected_message_has_one_question():
    asked = AskedRun().play("timeout S1", 5)
    selected = selection.PickedMessage(next(iter(asked.at().state.flights)))
    assert [question.subject for question in listed(asked, selected)] == [selected]


def test_before_a_selected_message_is_sent_the_list_is_about_the_cluster():
    asked = AskedRun().play("timeout S1", 100)
    earlier = asked.at(len(asked.branch))
    asked.play("timeout S3", 5)
    selected = selection.PickedMessage(max(asked.at().state.flights))
    about_cluster = questions_at(asked.causality, earlier)
    assert questions_at(asked.causality, earlier, selected) == about_cluster != []


def test_a_violation_comes_first():
    asked = AskedRun(3).play("variant-on next_index_is_len", 1000)
    assert asked.ask(listed(asked)[0].subject).violations


def test_an_open_question_hides_the_list(troubled):
    secret = attrs.evolve(troubled.at(), secrecy=Secrecy(phase=Phase.ASKED))
    assert questions_at(troubled.causality, secret, None, troubled.checker) == []


@pytest.mark.slow
def test_each_question_has_an_answer_with_its_title():
    asked = faulty_run(1)
    for count in range(1, len(asked.branch), 25):
        for question in all_questions(asked.causality, asked.at(count), asked.checker):
            assert str(asked.ask(question.subject, count).question) == str(question.title)


def test_an_overtaking_booking_is_listed_once_and_instead_of_its_commit():
    asked = AskedRun(3).play("timeout S1", 100, "timeout S2", 100, "cut S1 -> S2", "cut S1 -> S3")
    asked.play('request "book Ann" to S3', 1, 'request "book Bob" to S2', 200)
    titles = [str(question.title) for question in listed(asked)]
    assert sum("who booked" in title for title in titles) == 1
    assert not any("committed" in title for title in titles)


def test_a_question_of_another_kind_does_not_get_the_title_of_a_deletion(troubled):
    past = RunPast(troubled.causality, troubled.at())
    (entry,) = past.host(1).server.log.slice(1, 1)
    picked = selection.PickedQuestion(selection.QuestionKind.LEADS, 0, entry.index, entry.term)
    with pytest.raises(ValueError, match="has no title"):
        entry_questions.title(past, picked, entry)


def kinds_about(server, questions):
    return {question.kind for question in questions if question.about == {server}}


class TestStaleQuestions:
    @pytest.fixture
    def in_term_3(self):
        return AskedRun().play(
            "timeout S1", "timeout S2", 100, "timeout S3", 100, "timeout S4", 100
        )

    @pytest.mark.parametrize(
        "selected", [None, selection.PickedServer(1), selection.PickedServer(2)]
    )
    def test_an_election_of_term_1_is_not_listed_in_term_3(self, in_term_3, selected):
        elections = [
            it for it in listed(in_term_3, selected) if it.kind in (Kind.TIMED_OUT, Kind.NOT_WON)
        ]
        assert 1 not in [question.subject.term for question in elections]

    def test_the_search_still_finds_it(self, in_term_3):
        questions = all_questions(in_term_3.causality, in_term_3.at())
        assert 1 in [it.subject.term for it in questions if it.kind is Kind.TIMED_OUT]

    def test_the_restart_of_a_server_with_an_old_term_is_not_stale(self):
        asked = AskedRun().play("timeout S1", 100, "crash S5", "timeout S2", 100, "timeout S3", 100)
        assert Kind.RETURNED in kinds_about(5, listed(asked.play("restart S5")))


class TestContradictions:
    def test_a_former_candidate_is_asked_only_why_it_does_not_start_another_election(self):
        asked = AskedRun().play("timeout S1", 100, "timeout S2", 100)
        titles = {it.kind: str(it.title) for it in listed(asked, selection.PickedServer(1))}
        assert Kind.TIMED_OUT not in titles
        assert "another" in titles[Kind.NO_TIMEOUT]

    def test_a_leader_is_not_asked_why_it_came_back_as_a_follower(self):
        asked = AskedRun().play("crash S1", "restart S1", "timeout S1", 100)
        kinds = kinds_about(1, listed(asked, selection.PickedServer(1)))
        assert kinds & {Kind.LEADS, Kind.RETURNED} == {Kind.LEADS}

    def test_a_leader_is_not_asked_why_it_did_not_win(self):
        asked = AskedRun(3).play("timeout S1", "timeout S2", "timeout S3", 60, "timeout S3", 60)
        kinds = kinds_about(3, listed(asked, selection.PickedServer(3)))
        assert kinds & {Kind.LEADS, Kind.NOT_WON} == {Kind.LEADS}

    def test_a_committed_booking_is_told_from_its_deleted_copy(self):
        asked = AskedRun().play("timeout S1", 100, "partition S1", 'request "book Ann" to S1', 1500)
        questions = listed(asked.play("heal", 300), selection.PickedClient(-1))
        commit, deletion = (
            next(it for it in questions if it.kind is kind) for kind in (Kind.COMMIT, Kind.DELETION)
        )
        assert all(f"#{it.subject.index}" in str(it.title) for it in (commit, deletion))


def odd(kind, who=0):
    return WhyQuestion(selection.PickedQuestion(kind, who), NOTHING_SAID, QuestionGroup.ODD, 0)


class TestSidebar:
    FULL = (odd(Kind.NOT_WON, 1), odd(Kind.COMMIT), odd(Kind.LACKS_ENTRY, 2))

    def test_it_has_only_what_is_odd(self, troubled):
        questions = odd_questions(troubled.causality, troubled.at(), None, troubled.checker)
        assert {question.group for question in questions} == {QuestionGroup.ODD}

    def test_a_question_stays_in_its_row_when_those_above_it_go(self):
        assert sidebar_rows(self.FULL[2:], self.FULL) == [None, None, self.FULL[2]]

    def test_a_new_question_takes_the_first_free_row(self):
        first, _, third = self.FULL
        new = odd(Kind.DELETION)
        assert sidebar_rows([new, third, first], self.FULL) == [first, new, third]

    def test_a_new_question_waits_for_a_free_row(self):
        assert sidebar_rows([odd(Kind.DELETION), *self.FULL], self.FULL) == [*self.FULL]

    def test_an_urgent_question_replaces_one_and_moves_none(self):
        urgent = odd(Kind.NO_LEADER)
        assert sidebar_rows([urgent, *self.FULL], self.FULL) == [*self.FULL[:2], urgent]

    def test_of_similar_questions_only_the_shown_one_stays(self):
        shown = self.FULL[0]
        assert sidebar_rows([odd(Kind.NOT_WON, 2), shown], [shown]) == [shown]
