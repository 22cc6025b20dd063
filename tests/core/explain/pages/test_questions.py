"""The list of *Why?* has the few questions of a moment, or of a selected thing."""

import attrs
import pytest

from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import entry_questions
from raftviz.core.explain.pages.answer import QuestionGroup
from raftviz.core.explain.pages.questions import MOST_QUESTIONS, all_questions, questions_at
from raftviz.core.session import selection
from raftviz.core.sim.secrecy.rules import Phase, Secrecy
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
