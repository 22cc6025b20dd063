"""Run one random cluster with random actions, and check all properties.

``run_random(seed, acts)`` returns the same run for the same arguments on every machine.
"""

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import Violation
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import History
from raftviz.core.sim.world import World, new_history
from raftviz.raft.rules import RULES, Rules
from raftviz.tools.search.random.campaign import random_settings, unexpected_violations
from raftviz.tools.search.random.random_user import KINDS, RandomUser


@attrs.frozen
class RandomRun:
    """The history of a random simulation and the violations in it."""

    history: History
    violations: list[Violation]

    @property
    def events(self) -> int:
        """Return the number of events."""
        return len(self.history.root)


def run_random(seed: int, acts: int, rules: Rules = RULES) -> RandomRun:
    """Simulate a random cluster with ``acts`` random actions, and check each event."""
    settings = random_settings(seed)
    history = new_history(settings)
    checker = Checker(history)
    cluster = attrs.evolve(settings.cluster, rules=rules)
    RandomUser(World.at(history, cluster=cluster, watcher=checker)).visit(acts)
    return RandomRun(history, unexpected_violations(checker))


WITH_RULES = (*KINDS, acts.EnableVariant, acts.DisableVariant, acts.DisableVariant)
"""Random actions that also enable and disable variants."""
