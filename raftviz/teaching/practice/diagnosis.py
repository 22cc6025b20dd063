"""Which wrong rules a student's answers exclude, and which one explains the mistakes."""

from collections.abc import Sequence
from itertools import count

import attrs

from raftviz.teaching.lessons.progress.review_store import Review
from raftviz.teaching.rounds.round import draw_round
from raftviz.teaching.rounds.situation import Round
from raftviz.teaching.rounds.wrong_rules import WRONG_RULES, WrongRule

_LEAST_MISTAKES = 2


@attrs.frozen
class SuspectedRule:
    """A wrong ``rule`` gives a student's latest ``mistakes``. The last one was in the round ``number``."""

    rule: WrongRule
    mistakes: int
    number: int

    def telling_round(self) -> Round:
        """Return a round in which the rule fails. The recipe can have changed since ``number`` was stored."""
        rounds = (draw_round(self.rule.topic, number) for number in count(self.number))
        return next(
            drawn
            for drawn in rounds
            if not drawn.decision.is_right(self.rule.answer(drawn.decision, drawn.servers))
        )


def review_of(drawn: Round, answer: int | None, time_s: int) -> Review:
    """Return what is stored about an answer. None means that the student has asked for the solution.

    Practice is about the rule, so it is not enough that an answer has the effect of Raft's answer.
    """
    decision = drawn.decision
    answers = {rule.id: rule.answer(decision, drawn.servers) for rule in WRONG_RULES[drawn.topic]}
    is_right = answer == decision.right
    if is_right:
        ids = [id_ for id_, given in answers.items() if given != answer]
    else:
        ids = [id_ for id_, given in answers.items() if given == answer]
    return Review(drawn.topic, is_right, time_s, number=drawn.number, wrong_rules=(*ids,))


def possible_rules(topic: str, reviews: Sequence[Review]) -> list[WrongRule]:
    """Return the wrong rules that no correct answer has excluded since the last mistake that fits them."""
    is_excluded = {id_: review.is_right for review in reviews for id_ in review.wrong_rules}
    return [rule for rule in WRONG_RULES.get(topic, ()) if not is_excluded.get(rule.id)]


def suspected_rule(topic: str, reviews: Sequence[Review]) -> SuspectedRule | None:
    """Return the wrong rule that explains more of the latest mistakes than any other, or None."""
    explained = {rule: _explained(rule, reviews) for rule in WRONG_RULES.get(topic, ())}
    most = max(map(len, explained.values()), default=0)
    best = [rule for rule, numbers in explained.items() if len(numbers) == most]
    if most < _LEAST_MISTAKES or len(best) > 1:
        return None
    return SuspectedRule(best[0], most, explained[best[0]][-1])


def _explained(rule: WrongRule, reviews: Sequence[Review]) -> list[int]:
    """Return the numbers of the failed rounds since the last answer that the rule would not have given."""
    numbers: list[int] = []
    for review in (review for review in reviews if review.number):
        if review.is_right == (rule.id in review.wrong_rules):
            numbers.clear()
        elif not review.is_right:
            numbers.append(review.number)
    return numbers
