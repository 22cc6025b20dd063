"""Count the moves of puzzles and challenges, however many clicks they take."""

from collections.abc import Iterable, Sequence
from itertools import groupby

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import Target


def count_moves(actions: Iterable[acts.Action]) -> int:
    """Count the moves of a puzzle, in which asking a voter is never a move."""
    return len(group_moves([act for act in actions if not isinstance(act, acts.ReachVoters)]))


def group_moves(actions: Sequence[acts.Action]) -> list[list[int]]:
    """Return the indexes of the actions in each move.

    A leader's copies in a row are one move. Votes belong to their election. Asking a voter is a move of
    its own if the candidate has asked this voter before, or if the election is not among the actions.
    """
    moves: list[list[int]] = []
    elections: dict[Target, tuple[list[int], set[Target]]] = {}
    copying = None
    for at, action in enumerate(actions):
        if isinstance(action, acts.ReachVoters) and action.sender in elections:
            election, asked = elections[action.sender]
            is_first = asked.isdisjoint(action.receivers)
            asked.update(action.receivers)
            if is_first:
                election.append(at)
                continue
        if isinstance(action, acts.Copy) and action.sender == copying:
            moves[-1].append(at)
            continue
        moves.append([at])
        copying = action.sender if isinstance(action, acts.Copy) else None
        if isinstance(action, acts.Elect):
            elections[action.sender] = moves[-1], set(action.receivers or ())
    return moves


def in_played_order(moves: Sequence[Sequence[int]]) -> list[list[int]]:
    """Split each move where another move interrupts it, and return all parts in the order of their actions."""
    move_of = {at: number for number, move in enumerate(moves) for at in move}
    return [[*part] for _, part in groupby(sorted(move_of), move_of.get)]
