"""Simulated students with wrong rules fail rounds, are told their rule, and never master the topic."""

from functools import cache
from itertools import count

import pytest

from raftviz.core.explain.rule_checks.decision_text import verdict_line
from raftviz.teaching.lessons.progress.review_store import Review
from raftviz.teaching.practice.diagnosis import (
    SuspectedRule,
    possible_rules,
    review_of,
    suspected_rule,
)
from raftviz.teaching.practice.schedule import DAY_S, Mastery, _standing
from raftviz.teaching.rounds.recipes import RECIPES
from raftviz.teaching.rounds.round import draw_round
from raftviz.teaching.rounds.situation import Round
from raftviz.teaching.rounds.wrong_rules import WRONG_RULES, WrongRule

pytestmark = pytest.mark.slow

START_S = 1_800_000_000
RULES = {rule.id: rule for rules in WRONG_RULES.values() for rule in rules}
each_rule = pytest.mark.parametrize("rule", RULES.values(), ids=RULES)
round_of = cache(draw_round)

RARE_RULES = (
    WrongRule("terms", "only-previous-term-is-stale", "", lambda seen: seen.term_gap != -1),
    WrongRule("terms", "candidates-reject", "", lambda seen: seen.right and not (seen.is_from_leader and seen.votes)),
    WrongRule("one-vote", "only-followers", "", lambda seen: seen.right and not seen.votes),
    WrongRule("majority", "three-votes", "", lambda seen: len(seen.votes) >= 3),
    WrongRule("leader-commit", "all-confirmed", "", lambda seen: seen.stored_on(2) * (seen.right > seen.me.commit_index)),
    WrongRule("follower-commit", "one-entry", "", lambda seen: min(seen.right, seen.me.commit_index + 1)),
    WrongRule("saving", "vote-not-saved", "", lambda seen: seen.term_gap > 0 or seen.gains_entries),
    WrongRule("saving", "repeated-entries", "", lambda seen: seen.right or (seen.is_from_leader and bool(seen.append.entries))),
)  # fmt: skip
"""Wrong rules that the map does not name."""


def by_rule(rule: WrongRule, number: int, servers: int = 0) -> Review:
    """Answer the round of the day ``number``."""
    drawn = round_of(rule.topic, number, servers)
    return review_of(drawn, rule.answer(drawn.decision, drawn.servers), START_S + number * DAY_S)


def by_raft(topic: str, number: int, day: int = 0) -> Review:
    drawn = round_of(topic, number, 0)
    return review_of(drawn, drawn.decision.right, START_S + day * DAY_S)


def mastery(topic: str, reviews: list[Review], day: int) -> Mastery:
    return _standing(topic, reviews, START_S + day * DAY_S, has_finished_lesson=True).mastery


@pytest.mark.long
@each_rule
@pytest.mark.parametrize("servers", [0, 5], ids=["practice", "tests"])
def test_a_wrong_rule_fails_a_fifth_of_the_rounds(rule: WrongRule, servers: int) -> None:
    lap = [by_rule(rule, number, servers) for number in range(len(RECIPES[rule.topic]))]
    assert 5 * sum(not review.is_right for review in lap) >= len(lap)


@pytest.mark.parametrize("rule", RARE_RULES, ids=lambda rule: rule.id)
@pytest.mark.parametrize("servers", [0, 5], ids=["practice", "tests"])
def test_a_rare_wrong_rule_fails_a_fifth_of_the_rounds(rule: WrongRule, servers: int) -> None:
    test_a_wrong_rule_fails_a_fifth_of_the_rounds(rule, servers)


@pytest.mark.parametrize("rule", [
    WrongRule("terms", "old-candidates", "", lambda seen: seen.right or seen.is_from_candidate),
    WrongRule("step-down", "for-any-rejection", "", lambda seen: seen.right or seen.is_response),
], ids=lambda rule: rule.id)  # fmt: skip
def test_a_rule_about_a_sixth_case_fails_in_each_lap(rule: WrongRule) -> None:
    """These topics have six cases that exclude each other, so not each of them can have a fifth of the rounds."""
    assert not all(by_rule(rule, number).is_right for number in range(len(RECIPES[rule.topic])))


def test_the_shown_case_refutes_the_rule_whatever_number_was_stored() -> None:
    rule = RULES["own-vote-is-free"]
    shown = (SuspectedRule(rule, 2, number).telling_round() for number in range(4))
    assert not any(by_rule(rule, drawn.number).is_right for drawn in shown)


@pytest.mark.long
@each_rule
def test_a_wrong_rule_is_not_mastered_in_30_days(rule: WrongRule) -> None:
    reviews = [by_rule(rule, day) for day in range(1, 31)]
    assert Mastery.MASTERED not in {mastery(rule.topic, reviews[:day], day) for day in range(31)}


@pytest.mark.long
@each_rule
def test_the_student_is_told_this_rule_and_never_another(rule: WrongRule) -> None:
    reviews = [by_rule(rule, day) for day in range(1, 21)]
    found = (suspected_rule(rule.topic, reviews[:day]) for day in range(21))
    assert {suspected.rule for suspected in found if suspected} == {rule}


@pytest.mark.parametrize("topic", RECIPES)
def test_raft_s_rule_is_mastered_with_one_round_whenever_it_is_due(topic: str) -> None:
    reviews, numbers, seen = [], count(1), set()
    for day in range(30):
        if mastery(topic, reviews, day) is Mastery.DUE:
            reviews.append(by_raft(topic, next(numbers), day))
        seen.add(mastery(topic, reviews, day))
    assert Mastery.MASTERED in seen


@pytest.fixture
def resent() -> Round:
    """A round whose request contains an entry that the follower already has."""
    rounds = (round_of("conflicts", number, 0) for number in range(len(RECIPES["conflicts"])))
    return next(drawn for drawn in rounds if drawn.decision.equal)


def test_deleting_a_matching_entry_is_a_mistake_in_practice(resent: Round) -> None:
    assert not review_of(resent, resent.decision.equal[0], START_S).is_right


def test_deleting_a_matching_entry_gets_the_rule_instead_of_a_tick(resent: Round) -> None:
    line = verdict_line(resent.decision, resent.decision.equal[0])
    assert line.startswith("You answered")
    assert "never deletes a matching entry" in line


def test_correct_answers_end_the_suspicion() -> None:
    reviews = [by_rule(RULES["longer-wins"], number) for number in range(1, 20)]
    reviews += [by_raft("up-to-date", number) for number in range(20, 30)]
    assert suspected_rule("up-to-date", reviews) is None
    assert not possible_rules("up-to-date", reviews)


def test_a_rule_that_was_mastered_in_an_earlier_release_stays_mastered() -> None:
    earlier = [Review("terms", True, START_S + day * DAY_S) for day in (0, 3, 14)]
    assert mastery("terms", [*earlier, by_raft("terms", 4, 15)], 15) is Mastery.MASTERED
