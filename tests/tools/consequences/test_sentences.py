"""Tests that the sentences about a wrong answer are true of the run that they describe."""

import pytest

from raftviz.core.sim.decisions.decision import NO, YES
from raftviz.tools.consequences.cause_text import cause_text
from tests.tools.consequences.campaign import (
    free_decision,
    further_free_decision,
    further_round_decision,
    judged,
    round_decision,
    wrong_answers,
)
from tests.tools.consequences.decisions import HEAD, consequence

ONLY_NO_OPS = """partition S1 S2\ntimeout S1\nrun 100ms
timeout S3\nrun 50ms\npartition S2 S3\ntimeout S3\nrun 5ms"""
"""S1 has committed its no-op with S2, and S3 asks S2 for its vote in term 2."""


@pytest.mark.long
@pytest.mark.parametrize("seed", range(60))
@pytest.mark.parametrize("make_decision", [round_decision, free_decision])
def test_each_sentence_about_a_wrong_answer_is_true(make_decision, seed) -> None:
    assert [sentence for sentence, is_true in judged(make_decision, seed) if not is_true] == []


@pytest.mark.long
@pytest.mark.parametrize("seed", range(20))
@pytest.mark.parametrize("make_decision", [further_round_decision, further_free_decision])
def test_each_sentence_beyond_figure_2_is_true(make_decision, seed) -> None:
    assert [sentence for sentence, is_true in judged(make_decision, seed) if not is_true] == []


@pytest.mark.long
@pytest.mark.parametrize("make_decision", [round_decision, further_round_decision])
def test_each_wrong_answer_has_a_cause_without_rafts_answer(make_decision) -> None:
    for seed in range(40):
        _, decision = make_decision(seed)
        for answer in wrong_answers(decision):
            assert str(decision.deed(decision.right)) not in cause_text(decision, answer)


def test_two_no_ops_differ_by_their_terms() -> None:
    _, found = consequence(ONLY_NO_OPS, YES, head=HEAD.replace("no_op=off", ""))
    assert "no-op from term 1" in str(found.yours.ending)
    assert "no-op from term 2" in str(found.yours.ending)


def test_a_refused_vote_is_not_among_the_votes_of_the_candidate() -> None:
    _, found = consequence("partition S1 S2\ntimeout S1\nrun 5ms", NO)
    assert "S2" not in str(found.yours.texts[0])


def test_a_command_in_a_snapshot_is_not_called_gone() -> None:
    actions = """partition S1 S2\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nrun 100ms\ncompact S1
timeout S3\nrun 50ms\npartition S2 S3\ntimeout S3\nrun 5ms"""
    _, found = consequence(actions, YES)
    assert "S1 applied x=1, but" in found.yours.ending
