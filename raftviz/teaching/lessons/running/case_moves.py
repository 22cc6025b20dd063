"""Find the moves of a case in a run, and compare each of their events with Raft.

The changed run is never repeated as a whole. After the illegal move, its servers have other states than in
Raft's run, but what they do with these states is legal.
"""

from collections.abc import Iterator
from itertools import islice

from raftviz.core.explain.rule_checks.decision_replay import RaftComparison, compare_with_raft
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import PlayedMove, moves_until
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.model.cases import CaseMove
from raftviz.teaching.lessons.running.case_words import legal_words, message_lines, neutral_title


def case_moves(end: Moment, count: int) -> tuple[CaseMove, ...]:
    """Return the last ``count`` moves before a moment. If ``why_no_moves`` objects, return none."""
    played = [] if why_no_moves(end, count) else [*islice(moves_until(end), count)]
    return tuple(map(_case_move, reversed(played)))


def why_no_moves(end: Moment, count: int) -> str:
    """Return why the last ``count`` actions are no moves of a case, or an empty text."""
    if not end.network.is_whiteboard:
        return "a case's moves need the whiteboard; add “whiteboard on” to “start”"
    records = [*islice(end.branch.acts(0, end.count), count)]
    for number, record in enumerate(reversed(records), 1):
        if isinstance(event := record.event, ActionPerformed) and event.note:
            return f"move {number} has no effect: {event.note_words(end.naming)}"
    return ""


def comparisons(moment: Moment, first: int, end: int) -> Iterator[RaftComparison]:
    """Compare each decision in these events of a moment's branch with Raft's decision."""
    found = (compare_with_raft(moment_after(moment, number + 1)) for number in range(first, end))
    return filter(None, found)


def _case_move(move: PlayedMove) -> CaseMove:
    compared = [*comparisons(move.end, move.first, move.end.count)]
    reasons = [because for comparison in compared for because in comparison.because]
    return CaseMove(
        move.first,
        move.end.count,
        neutral_title(move),
        message_lines(move),
        legal_words(reasons, move.end.naming),
        frozenset().union(*(comparison.wrong_functions for comparison in compared)),
    )
