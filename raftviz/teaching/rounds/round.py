"""Draw a round: the next recipe of a topic, with random servers, commands and a random past."""

from random import Random

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.system.immutable import value
from raftviz.teaching.rounds.recipes import RECIPES, RecipeTable
from raftviz.teaching.rounds.situation import CLUSTER, Recipe, RoundSituation

DIFFERENT_ROUNDS = 8
"""This many rounds in a row have different recipes."""


@value
class Round:
    """A decision, and the ``statements`` that lead to it in a new cluster with the settings ``cluster``."""

    topic: str
    number: int
    servers: int
    seed: int
    statements: tuple[str, ...]
    decision: OpenDecision
    cluster: str = CLUSTER

    @property
    def is_on_whiteboard(self) -> bool:
        """Whether the statements are moves, after which the message is held. Frozen rounds use the clock."""
        return self.cluster == CLUSTER

    @property
    def scenario(self) -> str:
        """The text of a scenario that ends just before the decision."""
        cluster = f"cluster {self.servers} seed={self.seed} {self.cluster}"
        return "\n".join(("raft 1", cluster, *self.statements, ""))


def draw_round(topic: str, number: int, servers: int = 0, table: RecipeTable = RECIPES) -> Round:
    """Return the round with this number about a topic.

    Equal arguments give equal rounds. ``servers`` is 5, or 0 for any size of the cluster.
    """
    situation = RoundSituation(
        recipe_of(topic, number, table), Random(f"{topic} {number}"), servers
    )
    servers, statements = len(situation.world.hosts), (*situation.statements,)
    return Round(topic, number, servers, situation.seed, statements, situation.decision)


def recipe_of(topic: str, number: int, table: RecipeTable = RECIPES) -> Recipe:
    """Return the recipe of a round. Each lap has all recipes of the topic once.

    So that students cannot learn the order, each lap shuffles groups of neighbors. The groups are so small
    that no recipe returns within ``DIFFERENT_ROUNDS``.
    """
    recipes = Random(topic).sample(table[topic], len(table[topic]))
    size, place = len(recipes) - DIFFERENT_ROUNDS + 1, number % len(recipes)
    in_group = place % size
    group = recipes[place - in_group :][:size]
    Random(f"order {topic} {number - in_group}").shuffle(group)
    return group[in_group]


def tempting_answer(decision: OpenDecision) -> int:
    """Return the wrong answer that students give most often."""
    right = decision.right
    if decision.name == d.DELETE:
        return d.NO_ENTRY if right else decision.server.log.last_index
    if decision.name == d.COMMIT:
        return right + 1 if right + 1 in decision.answers else decision.server.commit_index
    return d.YES - right
