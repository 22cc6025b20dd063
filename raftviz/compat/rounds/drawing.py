"""Draw a round of a stored test."""

import json
from contextlib import suppress
from functools import cache
from random import Random

from raftviz.compat import ARCHIVE
from raftviz.compat.rounds.recipes import FROZEN_RECIPES
from raftviz.compat.rounds.round_builder import HALF_WAY_US, TIMING, RoundBuilder
from raftviz.core.sim.decisions.decision import CASES
from raftviz.teaching.rounds.situation import Recipe, Round, RoundSituation, UnfitError

_SERVERS, _MOST_DRAWS, _DIFFERENT_ROUNDS = 5, 200, 8


def round_of_test(edition: int, topic: str, draw: int) -> Round:
    """Return a round of a test of the editions 1 to 5. Its cluster has five servers."""
    chance = Random(f"{topic} {draw}")
    if edition < 3:
        return _round_on_clock(topic, draw, chance)
    table = _whiteboard_recipes(edition, topic)
    recipes = Random(topic).sample(table, len(table))
    size, place = len(recipes) - _DIFFERENT_ROUNDS + 1, draw % len(recipes)
    in_group = place % size
    group = recipes[place - in_group :][:size]
    Random(f"order {topic} {draw - in_group}").shuffle(group)
    return RoundSituation(group[in_group], chance, _SERVERS, past_leaders=3).as_round(topic, draw)


@cache
def _whiteboard_recipes(edition: int, topic: str) -> tuple[Recipe, ...]:
    """Return the recipes of a topic in the tests of the editions 3 to 5."""
    tables = json.loads((ARCHIVE / "round-recipes.json").read_bytes())
    rows = tables[str(edition)][topic]
    return tuple(Recipe(decision, CASES[case], *rest) for decision, case, *rest in rows)


def _round_on_clock(topic: str, draw: int, chance: Random) -> Round:
    recipes = FROZEN_RECIPES[topic]
    recipe = chance.choice(chance.choice((recipes.acts, recipes.holds_back)))
    for _ in range(_MOST_DRAWS):
        seed = chance.randrange(1, 10**6)
        builder = RoundBuilder(chance, _SERVERS, seed)
        with suppress(UnfitError):
            decision = recipe.play(builder)
            statements = *TIMING, f"reseed {seed} fresh-timers", *builder.statements
            return Round(topic, draw, _SERVERS, seed, statements, decision, (), HALF_WAY_US)
    raise UnfitError
