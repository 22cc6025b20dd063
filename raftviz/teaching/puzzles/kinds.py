"""The kinds of puzzles, and their levels."""

from collections.abc import Iterable

import attrs

WINNERS, SAFE, OCCUR, LOSE = "who-can-win", "safe-entries", "possible-logs", "lose-an-entry"
"""Progress is stored under these ids."""

LEVELS = (1, 2, 3)
_SUCCESSES_FOR_A_LEVEL = 2


@attrs.frozen
class PuzzleKind:
    """A kind builds on the ``topic`` of rounds. An exam prints the ``task``, and its key the ``rule``."""

    title: str
    topic: str
    task: str
    rule: str


PUZZLES = {
    WINNERS: PuzzleKind(
        "Who can win?",
        "up-to-date",
        "There is no leader. Name every server that can win the next election. Crashed servers stay down.",
        "A majority of all servers must vote. Voters compare the last term, then the length (§5.4.1).",
    ),
    SAFE: PuzzleKind(
        "Which entries are safe?",
        "figure-8",
        "There is no leader. An entry is safe if no future can remove it from all logs.",
        "An entry is safe only if no server without it can ever win an election (§5.4).",
    ),
    OCCUR: PuzzleKind(
        "Can these logs occur?",
        "figure-8",
        "Decide whether correct servers can have these logs at the same time.",
        "A term has at most one leader. It needs a majority, and followers copy its log (§5.2 to §5.4).",
    ),
    LOSE: PuzzleKind(
        "Lose an entry",
        "figure-8",
        "There is no leader. Remove the entry from all logs. A move is an election, a write, or copying to any followers.",
        "A leader without the entry deletes it by sending a conflicting entry (§5.3).",
    ),
}


def level_after(results: Iterable[bool]) -> int:
    """Return a student's level. Two successes in a row raise it, and a mistake lowers it."""
    level, successes = LEVELS[0], 0
    for is_right in results:
        successes = successes + 1 if is_right else 0
        if not is_right:
            level = max(level - 1, LEVELS[0])
        elif successes % _SUCCESSES_FOR_A_LEVEL == 0:
            level = min(level + 1, LEVELS[-1])
    return level
