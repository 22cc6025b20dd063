"""The course teaches all of Figure 2, in short parts that break a rule and fix it at once."""

import re

import pytest

from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, FigureBox
from raftviz.teaching.lessons.model.paper_text import rules_on_paper
from raftviz.teaching.lessons.parsing.outline import lesson_numbers, shipped_summaries
from tests.course import shipped_course, shipped_lessons

with shipped_course():
    NUMBERS = lesson_numbers()
COURSE = {NUMBERS[file.name]: file.lesson for file in shipped_lessons() if file.name in NUMBERS}
CORE_STEPS = [step for number in range(1, 12) for step in COURSE[number].steps]
FIGURE = [rule for rule in RULES.values() if CHAPTER_OF[rule.id].box is not FigureBox.BEYOND]
SHOWN = " ".join(prose.text for step in CORE_STEPS for prose in rules_on_paper(step))

IDENTIFIERS = {
    "currentTerm", "votedFor", "log[]", "commitIndex", "lastApplied", "nextIndex[]", "matchIndex[]",
    "term", "leaderId", "prevLogIndex", "prevLogTerm", "entries[]", "leaderCommit", "success",
    "candidateId", "lastLogIndex", "lastLogTerm", "voteGranted",
}  # fmt: skip

each_part = pytest.mark.parametrize(
    "steps",
    [
        pytest.param(COURSE[number].steps[part.start : part.stop], id=f"{number}, part {at}")
        for number in (3, 6, 8, 9, 10, 11)
        for at, part in enumerate(COURSE[number].parts, 1)
    ],
)


def test_by_lesson_11_each_line_of_the_figure_is_in_a_summary():
    listed = {rule_id for step in CORE_STEPS for rule_id in step.rule_ids}
    assert [rule.id for rule in FIGURE if rule.id not in listed] == []


def test_each_line_names_the_first_lesson_that_lists_it():
    first = {}
    for _, lesson in sorted(COURSE.items()):
        for step in lesson.steps:
            first = dict.fromkeys(step.rule_ids, lesson.name) | first
    assert {rule_id: RULES[rule_id].lesson for rule_id in first} == first


def test_the_summaries_show_each_identifier_of_the_figure():
    assert IDENTIFIERS - {*re.findall(r"`([^`]*)`", SHOWN)} == set()


@pytest.mark.parametrize(
    "words",
    [
        "Restart your election timer on every AppendEntries from the current leader",
        "set `votedFor` to yourself, and restart your election timer",
        "(`candidateId`) and restart your election timer",
        "A new term clears it",
        "If an AppendEntries arrives from the leader of `currentTerm`, become a follower",
    ],
)
def test_the_summaries_show_what_students_often_miss(words):
    assert words in SHOWN


@each_part
def test_a_part_has_at_most_six_steps(steps):
    assert len(steps) <= 6


@each_part
def test_fix_it_directly_follows_the_disaster(steps):
    (at,) = (at for at, step in enumerate(steps) if step.fix)
    assert at > 0
    assert steps[at - 1].tasks
    assert steps[at].fix.attack in ("", steps[at - 1].id, *steps[at - 1].former_ids)


@each_part
def test_the_student_is_one_server_throughout_a_part(steps):
    you = [[server for server, label in step.labels if label == "you"] for step in steps]
    assert len(you[0]) == 1
    assert you == [you[0]] * len(steps)


def test_the_19_lessons_have_at_most_161_steps():
    assert len(COURSE) == 19
    assert sum(len(lesson.steps) for lesson in COURSE.values()) <= 161


@pytest.mark.parametrize(("number", "is_beyond"), [(10, False), (13, True)])
def test_a_summary_only_credits_figure_2_with_its_own_lines(number, is_beyond):
    (summary,) = rules_on_paper(COURSE[number].steps[-1])
    assert summary.text.startswith("From Figure 2") != is_beyond


@pytest.mark.parametrize("number", COURSE)
def test_the_list_of_lessons_knows_the_same_guesses_as_the_parser(number, shipped):
    lesson = COURSE[number]
    (listed,) = (summary for summary in shipped_summaries() if summary.name == lesson.name)
    assert listed.ids.guesses == lesson.ids.guesses


def test_a_decision_can_be_a_guess():
    assert "commit-after-the-partition" in COURSE[7].ids.guesses
