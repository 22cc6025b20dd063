"""Tests that lessons and the glossary name the conditions under which their statements hold."""

import pytest

from raftviz.core.reference.glossary import GLOSSARY
from raftviz.core.scenario.raft_facts import can_win
from raftviz.core.session.state_cursor import StateCursor
from raftviz.raft.server import Leader
from raftviz.teaching.lessons.model.pointing import PointQuestion
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.course import shipped_lessons

LESSONS = {int(found.path.name[:2]): found for found in shipped_lessons()}


def text_of(number):
    return LESSONS[number].path.read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("word", "condition"),
    [
        ("read index", "own [term]"),
        ("replicated state machine", "talk to"),
        ("snapshot", "[members]"),
    ],
)
def test_a_definition_names_its_condition(word, condition) -> None:
    (entry,) = (entry for entry in GLOSSARY if entry.word == word)
    assert condition in entry.meaning


@pytest.mark.parametrize(
    ("number", "title", "condition"),
    [
        (7, "Summary", "not to replicate"),
        (8, "Summary", "If the check fails"),
        (12, "Vote first, store later", "own term"),
        (16, "Summary", "members"),
        (17, "Summary", "previous change"),
        (40, "The missing rule", "single-server"),
    ],
)
def test_a_step_names_the_condition_of_its_statement(number, title, condition) -> None:
    steps = text_of(number).split("\n# ")
    (step,) = (step for step in steps if step.startswith(title))
    assert condition in step


@pytest.mark.slow
@pytest.mark.parametrize(
    "number", [number for number in LESSONS if "can_win(it)" in text_of(number)]
)
def test_no_question_demands_that_a_sitting_leader_wins_an_election(number) -> None:
    run, winners = LessonRun(LESSONS[number].lesson), []
    for step in run.lesson.steps:
        list(run.solving(step))
        for answer in run.current.answers.values():
            question, at = answer.question, answer.asked_at
            if isinstance(question, PointQuestion) and question.where.text == "can_win(it)":
                state = StateCursor(run.session.history, at.branch, at.count, at.count)
                hosts = (state.hosts[target.server] for target in question.targets)
                winners += [host.server for host in hosts if can_win(state, host)]
        run.next()
    assert winners
    assert [server.id for server in winners if isinstance(server.role, Leader)] == []
