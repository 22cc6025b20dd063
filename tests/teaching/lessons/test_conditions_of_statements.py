"""Tests that lessons and the glossary name the conditions under which their statements hold."""

import pytest

from raftviz.core.reference.glossary import GLOSSARY
from raftviz.core.scenario.raft_facts import can_win
from raftviz.core.session.state_cursor import StateCursor
from raftviz.raft.server import Leader
from raftviz.teaching.lessons.model.pointing import PointQuestion
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.course import shipped_lessons

LESSONS = {found.name: found for found in shipped_lessons()}


def text_of(name):
    return LESSONS[name].path.read_text(encoding="utf-8")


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
    ("name", "title", "condition"),
    [
        ("partitions", "Summary", "not to replicate"),
        ("repairing-a-follower", "Summary: finding", "If the check fails"),
        ("why-raft-is-safe", "Vote first, store later", "own term"),
        ("snapshots", "Summary {", "members"),
        ("changing-members", "Summary", "previous change"),
        ("changing-members-and-leaders", "The missing rule", "single-server"),
    ],
)
def test_a_step_names_the_condition_of_its_statement(name, title, condition) -> None:
    steps = text_of(name).split("\n# ")
    (step,) = (step for step in steps if step.startswith(title))
    assert condition in step


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name in LESSONS if "can_win(it)" in text_of(name)])
def test_no_question_demands_that_a_sitting_leader_wins_an_election(name) -> None:
    run, offered, winners = LessonRun(LESSONS[name].lesson), [], []
    for step in run.lesson.steps:
        list(run.solving(step))
        for answer in run.current.answers.values():
            question, at = answer.question, answer.asked_at
            if isinstance(question, PointQuestion) and question.where.text == "can_win(it)":
                state = StateCursor(run.session.history, at.branch, at.count, at.count)
                hosts = [state.hosts[target.server] for target in question.targets]
                offered += hosts
                winners += [host.server for host in hosts if can_win(state, host)]
        run.next()
    assert offered
    assert [server.id for server in winners if isinstance(server.role, Leader)] == []
