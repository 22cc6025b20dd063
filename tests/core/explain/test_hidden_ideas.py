"""Tests that the marks in templates agree with their words. Only tests read the finished text."""

import re
from random import Random
from typing import get_args

import attrs
import pytest

from raftviz.core.explain.captions.hidden_ideas import shown_headline
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.events.outcomes import Headline, moment_headline
from raftviz.core.reason_words.table import reason_title, words_for
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.selection import PickedEvent
from raftviz.core.session.session import Session
from raftviz.core.sim.all_reasons import ALL_REASONS
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import NO_SECRETS, Secrecy
from raftviz.files.scenario_files import read_scenario
from raftviz.raft.extensions.reasons import APPEND_CONFIGURATION
from raftviz.raft.reasons import SentenceForm, explain
from raftviz.raft.sentences import filled
from tests.core.explain.answer_texts import answer_lines, ask_why
from tests.core.session.sample_runs import played
from tests.core.sim.whiteboards import board
from tests.random_runs import runs
from tests.tools.consequences.campaign import random_scenario

WORDS = {
    "terms": r"\bterms?\b",
    "roles": r"leader|follower|candidate|elect|vote|majority|commit",
    "heartbeats": r"heartbeat",
    "other_servers": r"\bS[2-9]|\bservers\b",
}

each_run = pytest.mark.parametrize("seed", range(runs(8, 300)))


def moments(seed, secrecy=NO_SECRETS):
    end = attrs.evolve(played(random_scenario(Random(seed))).moment, secrecy=secrecy)
    return [moment_after(end, count + 1) for count in range(end.count)]


@pytest.mark.parametrize("reason", ALL_REASONS, ids=lambda reason: reason.id)
def test_a_reason_marks_its_terms(reason):
    for template in map(words_for(reason).template, get_args(SentenceForm)):
        assert not re.search(WORDS["terms"], str(filled(template, len, "").without("terms")))


@pytest.mark.slow
@each_run
@pytest.mark.parametrize("idea", WORDS)
def test_no_headline_has_a_word_of_a_hidden_idea(seed, idea):
    for moment in moments(seed, Secrecy(details=USUAL_DETAILS - {idea})):
        assert not re.search(
            WORDS[idea], shown_headline(moment_headline(moment, ()), moment).sentence
        )


@each_run
def test_a_headline_knows_the_servers_and_clients_in_its_text(seed):
    for moment in moments(seed):
        phrase = moment_headline(moment, ()).phrase
        names = {*map(moment.naming.name, phrase.servers | phrase.clients)}
        assert names == {*re.findall(r"\b[SC]\d+", str(phrase))}


@each_run
def test_a_headline_knows_the_entries_in_its_text(seed):
    for moment in moments(seed):
        phrase = moment_headline(moment, ()).phrase
        assert phrase.entries >= {*map(int, re.findall(r"entr(?:y|ies) (\d+)", str(phrase)))}, str(
            phrase
        )


@pytest.mark.slow
@each_run
def test_no_page_of_an_event_names_a_hidden_term(seed):
    *_, end = moments(seed, Secrecy(untaught=frozenset({"terms"})))
    causality = CausalityIndex(end.history, end.branch)
    for number in range(end.count):
        text = " ".join(answer_lines(ask_why(causality, end, PickedEvent(number))))
        assert not re.search(WORDS["terms"], text)


def test_a_change_of_members_knows_the_members():
    (because,) = explain(APPEND_CONFIGURATION, 1, index=2, members="S1 S2 + learner S4")
    assert reason_title(because).servers == {1, 2, 4}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["stale-read", "lost-entry"])
def test_a_violation_knows_the_servers_and_clients_in_its_text(name):
    session = Session.of_scenario(read_scenario(name))
    accounts = [violation.account for violation in session.checker.violations]
    assert accounts
    for account in accounts:
        names = {*map(session.history.naming.name, account.servers | account.clients)}
        assert names == {*re.findall(r"\b[SC]\d+", str(account))}


def test_an_early_ticket_is_told_without_commits():
    session = board(
        "elect S1 with S2; request book Bob to S1", "3 machine=seats\nvariant ack_before_commit"
    )
    moment = attrs.evolve(session.moment, secrecy=NO_SECRETS.without(frozenset({"commits"})))
    violation = session.violations[0]
    told = shown_headline(Headline(violation.account, "", violation), moment)
    assert told.sentence == "Bob gets a ticket, but the booking is only on S1."
