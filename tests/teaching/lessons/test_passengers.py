"""In the lessons and class plans of raftviz, each passenger has a client. Other lessons reuse clients."""

import re
from pathlib import Path

import pytest

from raftviz.compat.archived_lessons import archived_text, editions_since
from raftviz.core.sim.actions.clients import Request, with_own_client
from raftviz.core.sim.decisions.decision import YES
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.library.catalog import read_file
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.teaching.student_decisions.played_consequence import of_decision
from tests.teaching.lessons.sample_lessons import start_lesson

LESSONS = Path(__file__).parents[3] / "lessons"


def test_passengers_and_clients_form_pairs():
    for path in LESSONS.rglob("*.md"):
        text = path.read_text(encoding="utf-8")
        pairs = set(re.findall(r'request "?book (\w+)(?:.* from (C\d+))?', text))
        assert len(pairs) == len(dict(pairs)) == len({client for _, client in pairs}), path.name


HEAD = """---
title: Seats
servers: 3
cluster: machine=seats
seed: 1
start: |
  timeout S1
  run 100ms
  request "book Ann" to S1
  run 100ms
---
"""


def client_of_booking(run: LessonRun) -> int:
    session = run.session
    return -session.dispatch(with_own_client(Request("book Kim", 1), session.moment)).part


def test_a_booking_in_a_lesson_of_a_teacher_comes_from_the_first_idle_client():
    assert client_of_booking(start_lesson("# One\nBook.\n", HEAD)) == 1


@pytest.mark.parametrize(("passenger", "client"), [("Bob", -2), ("Kim", -3)])
def test_a_lesson_that_names_its_clients_gives_each_booking_its_own(passenger, client):
    task = '```{until} Book.\nanswered == 2\n```\n```{solution}\nrequest "book Bob" from C2\n```\n'
    run = start_lesson(f"# One\nBook.\n{task}", HEAD.replace("to S1", "to S1 from C1"))
    run.guide_user()
    session = run.session
    assert session.dispatch(session.as_meant(Request(f"book {passenger}", 1))).part == client
    assert session.moment.naming.name(client) == passenger


def test_a_client_is_neutral_before_a_later_step_reuses_it():
    run = start_lesson('# One\nLook.\n# Two\nLook.\n```{do}\nrequest "book Bob"\n```\n', HEAD)
    assert run.session.moment.naming.name(-1) == "C1"


@pytest.mark.parametrize(("removed", "client"), [("^$", 7), (r" from C\d", 1)])
@pytest.mark.usefixtures("shipped")
def test_a_copy_in_homework_reserves_clients_only_in_the_shipped_edition(removed, client, tmp_path):
    text = archived_text(editions_since(14)[-1], "replicating-a-command")
    (copy := tmp_path / "copy.md").write_text(re.sub(removed, "", text), encoding="utf-8")
    assert client_of_booking(LessonRun(read_file(copy))) == client


@pytest.mark.usefixtures("shipped")
def test_a_shipped_lesson_gives_a_new_passenger_the_next_client():
    moment = LessonRun(read_file(LESSONS / "course" / "04-split-votes.md")).session.moment
    # Ann has C1, and the lesson keeps C2 for Bob.
    assert with_own_client(Request("book Kim"), moment).client == 3


SECOND_VOTE = """---
title: Votes
cluster: machine=seats no_op=off
seed: 1
start: |
  whiteboard on
  elect S1 with S2 S3 S4 S5
  request "book Ann" to S1
  copy S1 -> S2 S3 S4 S5
  timeout S5
  timeout S2
  reach S2 -> S3 S1
  reach S5 -> S4
---
"""


def test_the_story_of_a_wrong_answer_does_not_book_through_another_passengers_client():
    step = "# One\nVote.\n```{do}\nreach S5 -> S3\n```\n```{decide}\nmessage: RequestVote S5 -> S3\n```\n"
    run = start_lesson(step, SECOND_VOTE)
    home, decision = run.session, run.view.shown_decision
    assert home.history.client_plan.reuses_clients
    found = result_of(find_consequence(home.checker, home.cursor, decision, YES))
    story = of_decision(home, home.cursor, decision, found).run
    story.finish(-1)
    clients = stage_state(story.moment, story.violations).clients
    assert [client.name for client in clients if client.flaw == "sold twice"] == ["Bob", "Dan"]
