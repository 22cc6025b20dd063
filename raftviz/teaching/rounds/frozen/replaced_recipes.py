"""The recipes of tests of edition 3 and exams of edition 2, as differences from the current recipes."""

from raftviz.core.sim.decisions import decision as d
from raftviz.teaching.rounds.recipes import RECIPES
from raftviz.teaching.rounds.situation import Recipe

_REPLACED = {
    ("terms", 2): Recipe(d.ACCEPT, d.LOGS_MATCH, "lead b; elect a; elect a with b c; write a; copy a -> c; copy a -> me?"),
    ("one-vote", 7): Recipe(d.VOTE, d.ALREADY_VOTED, "lead a; elect me with a c; elect b with d; reach b -> me?", servers=3),
    ("majority", 1): Recipe(d.LEAD, d.ENOUGH_VOTES, "lead a; elect b; elect me with b c; reach me -> a?"),
    ("majority", 3): Recipe(d.LEAD, d.ENOUGH_VOTES, "lead b; elect me; elect me with c; reach me -> a?", servers=3),
    ("leader-commit", 6): Recipe(d.COMMIT, d.TOO_FEW_COPIES, "lead me; write me; write me; copy me -> a?"),
    ("follower-commit", 1): Recipe(d.COMMIT, d.LEADER_COMMIT, "lead a; write a; copy a -> b c; write a; copy a -> me?"),
    ("saving", 0): Recipe(d.SAVE, d.UNSAVED, "lead me; reboot me; elect b with d; reach b -> me?", servers=3),
}  # fmt: skip

EARLIER_RECIPES = {
    topic: tuple(_REPLACED.get((topic, at), recipe) for at, recipe in enumerate(recipes))
    for topic, recipes in RECIPES.items()
}
