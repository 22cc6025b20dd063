"""The parts of an exam question that consists of puzzles: one of each level."""

from collections.abc import Generator, Iterator
from itertools import count
from random import Random
from typing import Annotated

from msgspec import Meta, Struct

from raftviz.raft.addresses import name
from raftviz.teaching.exams.question_part import LogTerms, Number, Text
from raftviz.teaching.puzzles.kinds import LEVELS, OCCUR, PUZZLES, SAFE, WINNERS
from raftviz.teaching.puzzles.puzzle import Puzzle, drawing_puzzle


class PuzzlePart(Struct, frozen=True, tag="puzzle"):
    """The sheet shows the ``logs`` from S1 on, the servers that are ``down``, and the ``prompt``. The key adds the rest."""

    logs: Annotated[tuple[LogTerms, ...], Meta(min_length=1, max_length=7)]
    down: tuple[Number, ...]
    prompt: Text
    answer: Text
    rule: Text
    reason: Text


def puzzle_part(puzzle: Puzzle) -> PuzzlePart:
    """Return what the sheet and the key show of a puzzle."""
    logs, down = (*puzzle.position.logs.values(),), (*sorted(puzzle.position.down),)
    rule = PUZZLES[puzzle.topic].rule
    return PuzzlePart(logs, down, _prompt(puzzle), puzzle.answer, rule, puzzle.reason)


def drawing_equal_puzzles(
    topic: str, chance: Random, groups: int
) -> Generator[None, None, list[list[Puzzle]]]:
    """Return the puzzles of each group. All groups get the cases of the first group, with other answers.

    If the answers are yes and no, only their order can differ. So it returns after three groups.
    """
    numbers = count(chance.randrange(10**9))
    first = yield from _drawing_levels(topic, numbers)
    drawn, is_rotated = [first], topic == OCCUR
    while len(drawn) < groups:
        shift = len(drawn) % len(LEVELS) if is_rotated else 0
        puzzles = []
        for model in first[shift:] + first[:shift]:
            puzzle = yield from _drawing_like(model, numbers)
            puzzles.append(puzzle)
        answers = _answers_of(puzzles)
        if is_rotated or (len({*answers}) > 1 and answers not in map(_answers_of, drawn)):
            drawn.append(puzzles)
    return drawn


def _drawing_levels(topic: str, numbers: Iterator[int]) -> Generator[None, None, list[Puzzle]]:
    """Return a puzzle of each level. No answer fits all of them."""
    puzzles: list[Puzzle] = []
    while len({*_answers_of(puzzles)}) < 2:
        puzzles = []
        for level in LEVELS:
            puzzle = yield from _drawing(topic, next(numbers), level)
            puzzles.append(puzzle)
    return puzzles


def _answers_of(puzzles: list[Puzzle]) -> tuple[str, ...]:
    """Return the answer to each puzzle."""
    return tuple(puzzle.answer for puzzle in puzzles)


def _drawing(topic: str, number: int, level: int) -> Generator[None, None, Puzzle]:
    # A question about safe entries always has the case of Figure 8.
    return drawing_puzzle(topic, number, level, needs_trap=topic == SAFE)


def _drawing_like(model: Puzzle, numbers: Iterator[int]) -> Generator[None, None, Puzzle]:
    while True:
        puzzle = yield from _drawing(model.topic, next(numbers), model.level)
        if _case(puzzle) == _case(model):
            return puzzle


def _case(puzzle: Puzzle) -> tuple[bool, int, bool]:
    """Return whether the logs are possible, how many servers are down, and whether an entry can be lost."""
    return puzzle.can_occur, len(puzzle.position.down), bool(puzzle.entry)


def _prompt(puzzle: Puzzle) -> str:
    if puzzle.topic == WINNERS:
        return "Which servers can win?"
    if puzzle.topic == SAFE:
        return f"Up to which index is {name(puzzle.server)}'s log safe?"
    if puzzle.topic == OCCUR:
        return "Can these logs occur?"
    entry = f"entry {len(puzzle.entry)} from term {puzzle.entry[-1]}"
    return f"Remove {entry} in {len(puzzle.solution)} moves."
