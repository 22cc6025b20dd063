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
        "There's no leader. List every server that can win the next election. Crashed servers stay down.",
        "A winner needs votes from a majority of all servers. Voters compare last terms first, then log "
        "lengths (§5.4.1).",
    ),
    SAFE: PuzzleKind(
        "Which entries are safe?",
        "figure-8",
        "There's no leader. An entry is safe if at least one log will always have it, no matter what happens next.",
        "An entry is safe only if no server that's missing it can ever win an election (§5.4).",
    ),
    OCCUR: PuzzleKind(
        "Can these logs occur?",
        "figure-8",
        "Decide whether servers that follow Raft's rules can have these logs at the same time.",
        "Each term has at most one leader. That leader needs a majority of the votes, and followers copy its "
        "log (§5.2 to §5.4).",
    ),
    LOSE: PuzzleKind(
        "Lose an entry",
        "figure-8",
        "There's no leader. Remove the entry from every log. A move is one election, one write, or one copy "
        "to any set of followers.",
        "A leader that doesn't have the entry can overwrite it by sending a conflicting one (§5.3).",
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
