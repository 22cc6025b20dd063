"""An answer to a decision is stored in its first wording, and shown in today's."""

import re

import pytest

from raftviz.core.explain.rule_checks.decision_text import NO_AND_YES
from raftviz.teaching.lessons.model.final_test_numbers import name_of_test, question_id
from raftviz.teaching.lessons.model.first_wordings import first_wording
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.progress.asked_question import AskedQuestion
from raftviz.teaching.lessons.progress.class_report import class_report, report_text
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.progress.work_recorder import record_work
from raftviz.teaching.lessons.running.answers import stored_words, todays_decision, todays_words
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.parsing.vote_lessons import VOTE, lesson_text

LESSON = read_lesson(lesson_text(f"{{decide}}\n{VOTE}"), "votes")


@pytest.fixture
def reword(monkeypatch):
    answers = "No vote", "{sender} gets my <vote> for <term> {term}"
    return lambda: monkeypatch.setitem(NO_AND_YES, "vote", answers)


@pytest.mark.parametrize("known", [[LESSON], []])
def test_a_class_that_spans_a_rewording_gets_one_row(tmp_path, reword, known):
    for student in ("Ada", "Ben"):
        run = LessonRun(LESSON)
        run.questions.answer(0)
        record_work(store := ProgressStore(tmp_path / "progress.sqlite", student), run)
        reword()
    assert "2 of 2 students answered “No vote”" in report_text(class_report(known, [store]))


def test_the_report_of_a_final_test_has_todays_words(tmp_path, reword):
    store = ProgressStore(tmp_path / "progress.sqlite")
    store.asked(name_of_test(1), question_id(6), AskedQuestion(text="Do you?", test_length=10))
    store.answered(name_of_test(1), question_id(6), right=False, chosen="No, I refuse")
    reword()
    assert "answered “No vote”" in report_text(class_report([], [store]))


def test_an_answer_keeps_its_numbers(reword):
    reword()
    question = LessonRun(LESSON).questions.answer(1).question
    assert stored_words(question, 1) == "Yes, I vote for S1 in term 1"
    assert todays_words(question, "Yes, I vote for S4 in term 12") == "S4 gets my vote for term 12"


@pytest.mark.parametrize("decision", NO_AND_YES)
def test_each_first_wording_leads_to_its_own_answer(monkeypatch, decision):
    monkeypatch.setitem(NO_AND_YES, decision, ("no", "yes"))
    for table in ("no", "yes"):
        first = first_wording(table, decision, "")
        assert first, f"add the answer to “{table}” in assets/first-wordings.json"
        assert todays_decision(first.format(sender=2, term=3, answer=4)) == table


@pytest.mark.parametrize("decision", NO_AND_YES)
def test_an_answer_uses_only_numbers_that_are_stored(decision):
    for table, todays in zip(("no", "yes"), NO_AND_YES[decision], strict=True):
        first = first_wording(table, decision, "")
        used, stored = ({*re.findall(r"\{(\w+)", text)} for text in (todays, first))
        assert used <= stored, f"reports know only the numbers in “{first}”; use no others"
