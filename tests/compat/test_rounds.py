"""Stored tests and seeded exams must keep their questions."""

from hashlib import sha256

import pytest

from raftviz.compat.rounds.drawing import round_of_test
from raftviz.compat.rounds.exams import source_of_edition
from raftviz.teaching.exams.exam import Exam, ExamChoices, draw_exam
from raftviz.teaching.lessons.exercises.rounds import round_step
from raftviz.teaching.rounds.recipes import RECIPES
from tests.teaching.rounds.campaign import check_round, round_on_clock

pytestmark = pytest.mark.slow

HASHES = {
    "terms": ("7a08fc141740", "b2b7ac18eafe"),
    "one-vote": ("9d71078c1af2", "eaddd53508d5"),
    "majority": ("6b7e553b8ee9", "bd7c2bff344b"),
    "step-down": ("37aad4f7c9d9", "0081726419c9"),
    "consistency": ("05a83e187ed7", "983d1966c7f4"),
    "conflicts": ("022db565cc34", "e4f2df1d684a"),
    "leader-commit": ("54f7f86e2a99", "df6ea9b11a6b"),
    "follower-commit": ("088a4af85ee4", "246c88eae053"),
    "up-to-date": ("a93b3282dd99", "bb16c76f17e9"),
    "figure-8": ("f82d3a59897b", "eb013472fb0d"),
    "saving": ("d72723c3419a", "beccb960ff2a"),
}
"""For each topic, the hashes of its rounds and of an exam. Never change them."""


def hash_of(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:12]


def old_exam(edition: int, *choices) -> Exam:
    return draw_exam(ExamChoices(*choices, source=source_of_edition(edition)))


@pytest.fixture(autouse=True)
def _other_recipes(monkeypatch: pytest.MonkeyPatch) -> None:
    """Change the recipes of today, which must have no effect."""
    for topic, recipes in RECIPES.items():
        monkeypatch.setitem(RECIPES, topic, recipes[:0:-1])


@pytest.mark.parametrize("topic", HASHES)
def test_the_rounds_of_stored_tests_stay_the_same(topic: str) -> None:
    scenarios = (round_on_clock(topic, number).scenario for number in range(16))
    assert hash_of("".join(scenarios)) == HASHES[topic][0]


@pytest.mark.parametrize("topic", HASHES)
def test_an_exam_with_a_seed_stays_the_same(topic: str) -> None:
    (question,) = old_exam(1, (topic,), 1, 2, 5).questions
    facts = [
        (part.given.state, part.given.log, part.given.fields, part.answer)
        for group in question.parts
        for part in group
    ]
    assert hash_of(repr(facts)) == HASHES[topic][1]


@pytest.mark.parametrize(
    ("edition", "hashed"), [(3, "0c8080a3c858"), (4, "070b7212fba4"), (5, "9af567ba8307")]
)
def test_the_rounds_of_tests_of_later_editions_stay_the_same(edition: int, hashed: str) -> None:
    scenarios = (
        round_of_test(edition, topic, number).scenario for topic in HASHES for number in range(10)
    )
    assert hash_of("".join(scenarios)) == hashed


@pytest.mark.parametrize(
    ("edition", "hashed"), [(2, "63e753900378"), (3, "8921fad47c74"), (4, "2c9d30c23bd3")]
)
def test_the_exams_of_later_editions_stay_the_same(edition: int, hashed: str) -> None:
    exams = (old_exam(edition, (topic,), 1, 2, 5) for topic in HASHES)
    facts = [
        (part.given.state, part.given.log, part.given.fields, part.answer)
        for exam in exams
        for group in exam.questions[0].parts
        for part in group
    ]
    assert hash_of(repr(facts)) == hashed


def test_the_puzzles_of_an_exam_stay_the_same() -> None:
    exam = old_exam(2, ("puzzles",), 4, 2, 5)
    facts = [
        (dict(enumerate(part.logs, 1)), [*part.down], part.answer)
        for question in exam.questions
        for group in question.parts
        for part in group
    ]
    assert hash_of(repr(facts)) == "f16d35a1d3ab"


@pytest.mark.parametrize("topic", HASHES)
def test_each_wrong_answer_in_a_stored_test_has_an_effect(topic: str) -> None:
    effects = check_round(round_on_clock(topic, 1))
    assert "none" not in {effect.kind for effect in effects.values()}


@pytest.mark.parametrize(
    ("edition", "hashed"),
    [(1, "f917f83d2dee"), (3, "7c809348851b"), (4, "d5a02cc7c277"), (5, "ea55be5429fd")],
)
def test_the_directives_of_a_round_in_a_stored_test_stay_the_same(
    edition: int, hashed: str
) -> None:
    """These draws include each recipe of the whiteboard. The prose before the directives can change."""
    draws = range(2_020_000, 2_020_020)
    steps = (round_step(round_of_test(edition, topic, draw)) for topic in HASHES for draw in draws)
    assert hash_of("".join(step[step.index("```") :] for step in steps)) == hashed


@pytest.mark.parametrize(
    ("edition", "hashed"),
    [(1, "fab2c69057ff"), (2, "877726d845d7"), (3, "540d4bd181ea"), (4, "0df08f8dba3b")],
)
def test_the_topics_and_replacements_of_an_exam_stay_the_same(edition: int, hashed: str) -> None:
    topics = ("elections", "terms", "replication", "commit", "persistence")
    facts = [
        (part.given.state, part.given.log, part.given.fields, part.answer)
        for question in old_exam(edition, topics, 7, 1, 9, (1, 4, 1)).questions
        for part in question.parts[0]
    ]
    assert hash_of(repr(facts)) == hashed
