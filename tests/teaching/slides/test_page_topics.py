"""The picture of an exported page shows what its texts are about."""

from random import Random

import pytest

from raftviz.core.explain.rule_checks import decision_text
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.rounds.situation import RoundSituation
from raftviz.teaching.slides import page_topics
from raftviz.teaching.slides.page_topics import PageTopic
from tests.teaching.rounds.all_recipes import RECIPES


def posed(recipe) -> DecisionQuestion:
    decision = RoundSituation(recipe, Random(1), 5).decision
    return DecisionQuestion(1, "", "id", (), "", message=None).posed(decision, 5)


@pytest.mark.long
@pytest.mark.parametrize("recipe", RECIPES, ids=lambda recipe: recipe.case.id)
def test_the_topics_of_a_reason_are_those_that_a_reader_finds(recipe) -> None:
    question = posed(recipe)
    read = page_topics.of_prose(str(question.decision.reason()))
    assert page_topics.of_explanation(question) == read & PageTopic.LOG_ENDS


def test_the_topics_of_a_decision_do_not_depend_on_its_wording(monkeypatch) -> None:
    topics = page_topics.of_question(posed(RECIPES[0]))
    monkeypatch.setattr(decision_text, "question_text", lambda *_: "Is the entry in the log?")
    assert page_topics.of_question(posed(RECIPES[0])) == topics
