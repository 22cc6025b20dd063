"""Decide which kind of question a test has at each place. Tests with equal selections have equal kinds.

A kind is the name of a function in ``generator.py``, or the topic of a round or of a puzzle.
"""

from raftviz.compat.old_tests import old_kind, old_selection
from raftviz.compat.rounds.drawing import round_of_test
from raftviz.teaching.lessons.final_test.question import SERVERS
from raftviz.teaching.lessons.model.final_test_numbers import Selection, selection_of
from raftviz.teaching.puzzles.kinds import LOSE, OCCUR, PUZZLES, SAFE, WINNERS
from raftviz.teaching.rounds.round import draw_round
from raftviz.teaching.rounds.situation import Round
from raftviz.teaching.rounds.topics import TOPICS

_FINAL_KINDS = (
    "remaining_crashes", "partition", "consistency", "conflicts", "next_leader", "up-to-date",
    "lost_entries", "entries_of_previous_terms", "restarted_server", "repeated_request",
)  # fmt: skip
"""The questions of a final test, in the order of the lessons that explain them."""

_KINDS_OF_TOPICS = {
    "elections": ("one-vote", "majority"),
    "terms": ("terms", "step-down"),
    "replication": (
        "deleted_entries", "consistency", "remaining_crashes", "conflicts", WINNERS, "up-to-date", "partition",
        "next_leader", "votes",
    ),
    "commit": (
        "lost_entries", "figure-8", "leader-commit", SAFE, "follower-commit", LOSE, "entries_of_previous_terms", OCCUR,
    ),
    "persistence": ("restarted_server", "saving"),
    "clients": ("clients",),
    "reads": ("reads",),
    "snapshots": ("snapshots",),
    "members": ("members",),
}  # fmt: skip
"""The questions that a test takes in turn for each chosen topic."""


def kind_at(number: int, place: int) -> tuple[str, int]:
    """Return the kind of a question of a test, and its number if it is a round or a puzzle."""
    if old := old_selection(number):
        return old_kind(old, number, place)
    chosen = selection_of(number)
    if chosen == Selection():
        return _FINAL_KINDS[place], number
    turn, topic = divmod(place, len(chosen.topics))
    kinds: tuple[str, ...] = _KINDS_OF_TOPICS[chosen.topics[topic]]
    if chosen.is_practice:
        kinds = tuple(kind for kind in kinds if kind in TOPICS or kind in PUZZLES)
    lap, at = divmod(turn, len(kinds))
    # Rounds with consecutive numbers have different recipes.
    return kinds[at], 101 * number + lap


def round_in_test(number: int, topic: str, draw: int) -> Round:
    """Return a round of the test with this number. The other arguments come from ``kind_at``."""
    if old := old_selection(number):
        return round_of_test(old.edition, topic, draw)
    return draw_round(topic, draw, len(SERVERS))
