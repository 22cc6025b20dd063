"""Tests of the searches that follow if the cluster, as it is, forgives an unsafe answer."""

import pytest

from raftviz.core.sim.decisions.decision import DELETE, NO, SAVE
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import (
    find_consequence,
    find_plain_consequence,
)
from raftviz.tools.consequences.future import HARMS, Future
from tests.tools.consequences.decisions import CALM, last_decision
from tests.tools.consequences.sentence_check import judged_sentences

pytestmark = pytest.mark.slow

LATE_COPY = """raft 1
cluster 5 no_op=off election_timeout=60s..90s
timeout S1\nrun 100ms\nrequest a=1 to S1\nrun 100ms\ncrash S4\ncrash S5
request b=1 to S1\nuntil has(S1, "b=1") and durable(S1) within 1s
duplicate AppendEntries S1 -> S2\nhold AppendEntries S1 -> S2\nrun 100ms
request c=1 to S1\nrun 100ms\nrelease AppendEntries S1 -> S2\nrun 30ms"""


def unsaved():
    place = last_decision(CALM, SAVE)
    return *place, result_of(find_consequence(*place, NO))


def test_the_search_of_stored_tests_tries_no_other_past():
    assert result_of(find_plain_consequence(*last_decision(CALM, SAVE), NO)).kind == "none"


def test_the_server_cannot_tell_the_other_past_from_the_real_one():
    checker, _, decision, found = unsaved()
    past = found.yours.past
    same = past.replay(Future.at(checker, past.origin).world)
    assert (same.server, same.flight.message) == (decision.server, decision.flight.message)


def test_only_the_wrong_answer_does_harm_when_the_other_past_is_played():
    checker, start, _, found = unsaved()
    found.rafts.open(checker, start, "Raft's")
    assert not checker.violations
    found.yours.open(checker, start, "yours")
    assert any(violation.property in HARMS for violation in checker.violations)


def test_the_sentences_about_another_past_are_true():
    assert [sentence for sentence, is_true in judged_sentences(*unsaved()) if not is_true] == []


def test_a_deletion_loses_data_although_the_leader_would_repair_it_at_once():
    assert result_of(find_consequence(*last_decision(LATE_COPY, DELETE), 1)).kind == "harm"
