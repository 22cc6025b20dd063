"""Pictures and generated sentences do without the ideas that a lesson has not introduced."""

import re

import attrs
import pytest

from raftviz.core.explain.event_words.message_words import stage_words
from raftviz.core.explain.rule_checks.decision_steps import decision_at
from raftviz.core.sim.decisions.decision import YES
from raftviz.core.sim.secrecy.viewpoint import PREVIOUS, as_seen, asked_flight
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.teaching.student_decisions.decision_stories import decision_story
from tests.core.sim.whiteboards import board
from tests.teaching.lessons.sample_lessons import lesson, start_lesson
from tests.ui.stage.diagram.sheets import labels_of, sheet_of

HEAD = """---
title: Early
servers: 3
seed: 1
cluster: machine=seats no_op=off
hide: {}
start: |
  whiteboard on
  elect S1 with S2 S3
  request "book Ann" to S1 from C1
  copy S1 -> S2 S3
---
"""
SALE = 'elect S2 with S3\nrequest "book Bob" to S2 from C2\ncopy S2 -> S3\n'
STALE = SALE + 'request "book Cy" to S1 from C3\ncopy S1 -> S3 but hold response\n'
DECISIONS = {
    "old leader": (STALE, "AppendEntries S1 -> S3", "accept"),
    "new leader": (SALE + "copy S2 -> S1", "AppendEntries S2 -> S1", "accept"),
    "rejection": (
        STALE + "release AppendEntriesResponse S3 -> S1",
        "AppendEntriesResponse S3 -> S1",
        "step-down",
    ),
    "deletion": (SALE + "copy S2 -> S1", "AppendEntries S2 -> S1", "delete"),
    "follower's commit": (
        'request "book Bob" to S1 from C2\ncopy S1 -> S2\ncopy S1 -> S3',
        "AppendEntries S1 -> S3",
        "commit",
    ),
    "leader's commit": (
        'request "book Bob" to S1 from C2\ncopy S1 -> S2',
        "AppendEntriesResponse S2 -> S1",
        "commit",
    ),
    "vote": ("elect S2 with S3", "RequestVote S2 -> S3", "vote"),
    "outdated log": (
        SALE + "crash S1\nrestart S1\nelect S1\nelect S1 with S3",
        "RequestVote S1 -> S3",
        "vote",
    ),
}
LATER_WORDS = re.compile(r"commit|execut|entr(y|ies)|index", re.IGNORECASE)

both_ways = pytest.mark.parametrize("is_taught", [True, False])


def deciding(name, is_taught):
    moves, message, decision = DECISIONS[name]
    question = f"```{{decide}}\nmessage: {message}\ndecision: {decision}\n```"
    body = f"# Decide\nText.\n```{{do}}\n{moves}\n```\n{question}"
    return start_lesson(body, HEAD.format("indexes" if is_taught else "commits, log_checks"))


def wrong_story(name, is_taught):
    run = deciding(name, is_taught)
    decision = run.current.open_decision
    start = run.questions.answer(decision.right).asked_at
    return result_of(decision_story(run.session, decision, start, 1 - decision.right))


def test_commits_that_only_a_step_hides_count_as_taught():
    run = start_lesson("# A\nText.\n```{watch}\nhide: commits\n```", HEAD.format("indexes"))
    assert not run.view.secrecy.untaught


def test_commits_are_taught_from_the_step_that_shows_them():
    body = "# A\nText.\n# B\nText.\n```{watch}\nshow: commits\n```\n# C\nText."
    steps = lesson(body, HEAD.format("commits")).steps
    assert [step.details.untaught for step in steps] == [{"commits"}, set(), set()]


@both_ways
@pytest.mark.parametrize("name", ["old leader", "follower's commit"])
def test_the_card_of_a_request_has_the_previous_entry_only_if_taught(name, is_taught):
    body = logs_table(stage_state(deciding(name, is_taught).session.moment)).rows[0].body
    assert (body.log[body.first].command is PREVIOUS) == is_taught
    assert body.first == (1 if is_taught else 2)


def test_a_follower_that_commits_sees_only_the_commit_index_before_logs_are_compared():
    moment = deciding("follower's commit", is_taught=False).session.moment
    seen = as_seen(moment)
    assert stage_words(seen, asked_flight(seen), has_terms=True).values == ("leaderCommit: 2",)
    assert logs_table(stage_state(moment)).rows[0].note.lines == ("leaderCommit: 2",)


@both_ways
def test_the_reason_for_a_commit_names_the_term_of_the_entry_only_if_taught(is_taught):
    assert (
        "your current term" in deciding("leader's commit", is_taught).current.question.because
    ) == is_taught


@both_ways
@pytest.mark.parametrize("name", ["old leader", "vote"])
def test_a_request_has_values_about_logs_only_if_taught(name, is_taught):
    moment = as_seen(deciding(name, is_taught).session.moment)
    assert bool(stage_words(moment, asked_flight(moment), has_terms=True).values) == is_taught


@both_ways
@pytest.mark.parametrize("name", ["rejection", "vote"])
def test_a_deciding_server_sees_the_log_of_the_sender_only_if_taught(name, is_taught):
    moment = as_seen(deciding(name, is_taught).session.moment)
    assert bool(moment.state.hosts[asked_flight(moment).source].server.log.last_index) == is_taught


@both_ways
@pytest.mark.parametrize("name", ["new leader", "vote"])
def test_the_facts_and_the_reason_name_entries_only_if_taught(name, is_taught):
    question = deciding(name, is_taught).current.question
    assert any(map(LATER_WORDS.search, (*question.facts, question.because))) == is_taught


@both_ways
def test_the_steps_of_a_decision_compare_logs_only_if_taught(is_taught):
    run = deciding("new leader", is_taught)
    run.questions.answer(YES)
    end = run.session.moment
    decisions = (decision_at(attrs.evolve(end, count=count + 1)) for count in range(end.count))
    rules = {step.rule for decision in filter(None, decisions) for step in decision.steps}
    assert ("entries_match" in rules) == is_taught


@pytest.mark.slow
@both_ways
@pytest.mark.parametrize("name", ["old leader", "new leader", "rejection"])
def test_the_story_of_a_wrong_answer_names_commits_only_if_taught(name, is_taught):
    story = wrong_story(name, is_taught)
    texts = *story.run.texts, *(ending.text for ending in story.endings)
    assert any(map(LATER_WORDS.search, texts)) == is_taught


@pytest.mark.slow
@both_ways
def test_the_diagram_of_an_ending_has_commits_only_if_taught(is_taught):
    sheet = sheet_of(*(ending.scope for ending in wrong_story("old leader", is_taught).endings))
    assert any("commits" in str(label) for label in labels_of(sheet)) == is_taught


def test_a_decision_about_an_index_keeps_all_its_facts():
    early, late = (deciding("deletion", is_taught).current.question for is_taught in (False, True))
    assert early.facts == late.facts != ()


def test_the_cards_tell_a_harm_with_seats_and_passengers():
    harm = wrong_story("old leader", is_taught=False).endings[0].table.harm
    assert dict(harm.notes) == {1: "gave seat 2 to Cy", 2: "gave seat 2 to Bob"}


@pytest.mark.slow
def test_the_checker_warns_if_hidden_logs_decide_a_question():
    (warning,) = find_warnings(deciding("outdated log", is_taught=False).lesson)
    assert "show: log_checks" in warning.sentence


def test_a_card_says_how_a_booking_with_one_copy_got_its_ticket():
    moves = (
        'elect S1 with S2; elect S3 with S1; request "book Ann" to S1 from C1; '
        'request "book Bob" to S3 from C2; copy S1 -> S2; copy S3 -> S2'
    )
    session = board(moves, "3 machine=seats\nvariant own_vote_not_recorded")
    secrecy = attrs.evolve(session.moment.secrecy, untaught=frozenset({"commits", "log_checks"}))
    state = still_frame(attrs.evolve(session.moment, secrecy=secrecy), session.violations).state
    assert state.harm.notes_of(2) == ("said yes to Bob, but kept the other booking",)
