"""Tests of the prepared rounds. ``campaign.py`` checks thousands of them."""

from random import Random

import pytest

from raftviz.core.explain.rule_checks import decision_text
from raftviz.core.sim.decisions.decision import CASES, TOO_FEW_COPIES, UNSAVED
from raftviz.raft.addresses import name
from raftviz.teaching.rounds import recipes
from raftviz.teaching.rounds.round import draw_round, tempting_answer
from raftviz.teaching.rounds.seen_facts import SeenFacts
from raftviz.teaching.rounds.situation import Round, RoundSituation
from raftviz.teaching.rounds.topics import TOPICS
from tests.teaching.rounds.all_recipes import RECIPES
from tests.teaching.rounds.campaign import check_round, consequence_of, session_of


def test_each_reason_has_a_recipe_in_its_topic() -> None:
    for case in CASES.values():
        assert case in {recipe.case for recipe in recipes.RECIPES[case.topic]}


@pytest.mark.long
@pytest.mark.parametrize("recipe", RECIPES, ids=lambda recipe: recipe.case.id)
def test_a_recipe_leads_to_its_reason_with_different_answers_to_choose(recipe) -> None:
    decision = RoundSituation(recipe, Random(1), 5).decision
    assert decision.case is recipe.case
    texts = {str(decision_text.answer_text(decision, answer)) for answer in decision.answers}
    assert len(texts) == len(decision.answers) > 1


@pytest.mark.long
@pytest.mark.parametrize("topic", TOPICS)
def test_each_wrong_answer_has_an_effect_that_a_saved_run_repeats(topic: str) -> None:
    assert "none" not in {effect.kind for effect in check_round(draw_round(topic, 1)).values()}


def test_only_equal_numbers_give_equal_rounds() -> None:
    first, again, other = (draw_round("one-vote", number).scenario for number in (7, 7, 8))
    assert first == again != other


@pytest.mark.long
@pytest.mark.parametrize("recipe", RECIPES, ids=lambda recipe: recipe.case.id)
def test_the_sentences_about_a_decision_know_the_servers_that_they_name(recipe) -> None:
    decision = RoundSituation(recipe, Random(1), 5).decision
    for phrase in (
        decision_text.question_text(decision),
        decision_text.arrival_text(decision),
        decision_text.verdict_text(decision),
        decision.reason(as_you=False),
        *decision_text.known_facts(decision, 5),
    ):
        assert phrase.servers == {server for server in range(1, 6) if name(server) in str(phrase)}


def shape_of(drawn: Round) -> tuple:
    """Return what the deciding server sees, without names, commands and the length of the past."""
    seen = SeenFacts(drawn.decision, drawn.servers)
    me, message, last = seen.me, drawn.decision.flight.message, seen.me.log.last_index
    indexes = [getattr(message, field, last) for field in ("match_index", "leader_commit")]
    indexes += sorted(filter(None, getattr(me.role, "match_index", {}).values()))
    due, read = drawn.decision.execution, drawn.decision.read
    return (
        due and (due.command.serial, *sorted(due.sessions.values())),
        read and (len(read.confirmed), read.is_fresh),
        (len(seen.old), len(seen.new), me.id in seen.new) if seen.old else None,
        (
            drawn.decision.case,
            type(message),
            type(me.role),
            last - me.commit_index if me.commit_index else None,
        ),
        (me.voted_for == me.id, me.voted_for == seen.sender),
        (seen.term_gap, seen.length_gap, seen.log_term_gap, me.log.last_term == me.current_term),
        (len(seen.votes), len(seen.refusals), seen.is_repeated_vote),
        (len(getattr(message, "entries", ())), *(last - index for index in indexes)),
    )


@pytest.mark.long
@pytest.mark.parametrize("topic", TOPICS)
@pytest.mark.parametrize("servers", [0, 5], ids=["practice", "tests"])
def test_no_shape_returns_within_eight_rounds(topic: str, servers: int) -> None:
    shapes = [shape_of(draw_round(topic, number, servers)) for number in range(30)]
    assert {len({*shapes[first : first + 8]}) for first in range(23)} == {8}


@pytest.mark.long
@pytest.mark.parametrize("topic", TOPICS)
def test_the_tempting_answer_to_each_recipe_has_an_effect(topic: str) -> None:
    for number in range(len(recipes.RECIPES[topic])):
        drawn = draw_round(topic, number)
        seen, answer = SeenFacts(drawn.decision, drawn.servers), tempting_answer(drawn.decision)
        saves_only_term = drawn.decision.case is UNSAVED and not (
            seen.gives_new_vote or seen.gains_entries
        )
        if saves_only_term or (drawn.decision.case is TOO_FEW_COPIES and seen.servers == 4):
            assert drawn.decision.why_harmless(answer)
        else:
            assert consequence_of(session_of(drawn), drawn, answer).kind != "none"


def test_a_candidate_knows_which_servers_have_refused() -> None:
    decision = RoundSituation(recipes.RECIPES["majority"][2], Random(1)).decision
    named = {server for fact in decision_text.known_facts(decision, 5) for server in fact.servers}
    assert named > decision.server.role.refused > set()


def test_a_candidate_knows_that_its_cluster_has_shrunk() -> None:
    decision = RoundSituation(recipes.RECIPES["majority"][1], Random(1), 5).decision
    assert "cluster is now just" in str(decision_text.known_facts(decision, 5)[1])


@pytest.mark.parametrize("servers", [0, 5], ids=["practice", "tests"])
def test_half_of_the_votes_give_two_leaders_and_raft_gives_none(servers: int) -> None:
    situation = RoundSituation(recipes.RECIPES["majority"][4], Random(1), servers)
    drawn = situation.as_round("majority", 1)
    found = consequence_of(session_of(drawn), drawn, tempting_answer(drawn.decision))
    assert found.kind == "harm"
    assert "follows the same rule" in found.yours.texts[1]
    assert found.rafts.scenes[1].act is None


def test_a_commit_on_half_of_the_servers_is_wrong_but_not_called_unsafe() -> None:
    decision = RoundSituation(recipes.RECIPES["leader-commit"][5], Random(1)).decision
    verdict = decision_text.verdict_title(decision, tempting_answer(decision))
    assert verdict == "Safe here, but not Raft's rule"


def test_a_request_can_have_a_conflict_after_a_matching_entry() -> None:
    situation = RoundSituation(recipes.RECIPES["conflicts"][2], Random(1))
    decision = situation.decision
    assert decision.right == decision.flight.message.entries[1].index
    assert not situation.world.network.breaks_rules
