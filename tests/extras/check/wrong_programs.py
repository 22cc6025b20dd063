"""For each situation, a program that makes its mistake."""

from raftviz.raft.cluster import Options
from raftviz.raft.variants import variant_rules
from tests.extras.check import follower_mutants, leader_mutants, waiting_programs
from tests.extras.check.behaviors import MAELSTROM
from tests.extras.check.simulated_program import SimulatedProgram

MUTANTS = follower_mutants.MUTANTS | leader_mutants.MUTANTS | waiting_programs.MUTANTS

_VARIANT_SETTINGS = {
    "ack_before_commit": {"abilities": MAELSTROM},
    "count_next_index": {"options": Options(no_op=False, pipeline=4)},
    "heartbeats_one_by_one": {"options": Options(no_op=True)},
    "read_unconfirmed": {"options": Options(no_op=False, reads="index")},
}
"""The settings without which a variant makes no mistake."""


def wrong_program(situation):
    """Return the situation's variant, or else its mutant."""
    if not situation.variant:
        return MUTANTS[situation.id]
    settings = {"options": Options(no_op=False), **_VARIANT_SETTINGS.get(situation.variant, {})}
    return SimulatedProgram(rules=variant_rules(situation.variant), **settings)
