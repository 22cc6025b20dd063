"""Stored tests must keep their questions."""

from hashlib import sha256

import pytest

from raftviz.compat.rounds.drawing import round_of_test
from raftviz.teaching.lessons.exercises.rounds import round_step
from raftviz.teaching.rounds.recipes import RECIPES
from tests.teaching.rounds.campaign import check_round, round_on_clock

pytestmark = pytest.mark.slow

HASHES = {
    "terms": "7a08fc141740",
    "one-vote": "9d71078c1af2",
    "majority": "6b7e553b8ee9",
    "step-down": "37aad4f7c9d9",
    "consistency": "05a83e187ed7",
    "conflicts": "022db565cc34",
    "leader-commit": "54f7f86e2a99",
    "follower-commit": "088a4af85ee4",
    "up-to-date": "a93b3282dd99",
    "figure-8": "f82d3a59897b",
    "saving": "d72723c3419a",
}
"""For each topic, the hash of its rounds. Never change them."""


def hash_of(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:12]


@pytest.fixture(autouse=True)
def _other_recipes(monkeypatch: pytest.MonkeyPatch) -> None:
    """Change the recipes of today, which must have no effect."""
    for topic, recipes in RECIPES.items():
        monkeypatch.setitem(RECIPES, topic, recipes[:0:-1])


@pytest.mark.parametrize("topic", HASHES)
def test_the_rounds_of_stored_tests_stay_the_same(topic: str) -> None:
    scenarios = (round_on_clock(topic, number).scenario for number in range(16))
    assert hash_of("".join(scenarios)) == HASHES[topic]


@pytest.mark.parametrize(
    ("edition", "hashed"), [(3, "0c8080a3c858"), (4, "070b7212fba4"), (5, "9af567ba8307")]
)
def test_the_rounds_of_tests_of_later_editions_stay_the_same(edition: int, hashed: str) -> None:
    scenarios = (
        round_of_test(edition, topic, number).scenario for topic in HASHES for number in range(10)
    )
    assert hash_of("".join(scenarios)) == hashed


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
