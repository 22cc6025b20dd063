"""Count the student's actions in a challenge, and find forbidden actions."""

from collections.abc import Mapping, Sequence

import attrs

from raftviz.core.scenario.syntax_tree import ActionStatement
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.action import MISHAP, READ, Action
from raftviz.core.sim.actions.types import BY_WORD
from raftviz.core.sim.history import Branch, BranchLabel
from raftviz.files.session_writer import BranchOutline, Outline, SessionWriter
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.model.blocks import Solution
from raftviz.teaching.lessons.model.lesson import ChallengeRules, Lesson
from raftviz.teaching.puzzles.move_count import group_moves

ACTIVITIES = {word: kind.activity for word, kind in BY_WORD.items()} | {
    READ: "read",
    MISHAP: "lose or hold part of a move",
}
"""All words that a challenge can allow, with the names that students read."""


def action_names(words: Sequence[str]) -> list[str]:
    """Return the words that students read, such as “enable bugs” for the action ``variant-on``."""
    return [ACTIVITIES[word] for word in words]


def counted_groups(actions: Sequence[Action], rules: ChallengeRules) -> list[list[int]]:
    """Return the indexes of the actions, in groups that a challenge counts as one."""
    return group_moves(actions) if rules.counts_moves else [[at] for at in range(len(actions))]


def counted_events(
    actions: Mapping[int, Action], rules: ChallengeRules
) -> tuple[tuple[int, ...], ...]:
    """Group actions like ``counted_groups``, but return their keys, which are the numbers of their events."""
    numbers, groups = [*actions], counted_groups([*actions.values()], rules)
    return tuple(tuple(numbers[at] for at in group) for group in groups)


def best_known(lesson: Lesson) -> int:
    """Return the count of the solution of a challenge that lists moves, or else 0."""
    if not (lesson.rules and lesson.lists_moves):
        return 0
    solutions = lesson.steps[0].all(Solution)
    statements = (placed.statement for block in solutions for placed in block.statements)
    actions = [done.act for done in statements if isinstance(done, ActionStatement)]
    return len(counted_groups(actions, lesson.rules))


Part = tuple[Branch, int, int]
"""A range of events on a branch: the index of the first event, and the index after the last event."""


@attrs.frozen
class ActionCount:
    """How many actions a student has used in a challenge, and which of them are forbidden.

    ``by_lesson`` says whether the lesson has shown the solution. If the challenge lists moves,
    ``acts`` is their number, and ``moves`` has the indexes of the events with the actions of each move.
    """

    acts: int = 0
    forbidden_actions: tuple[str, ...] = ()
    by_lesson: bool = False
    moves: tuple[tuple[int, ...], ...] = ()
    leaves_preparation: bool = False
    """Whether the moves begin at another position than the prepared one."""

    def obstacle(self, rules: ChallengeRules) -> str:
        """If the student's actions break a rule of the challenge, return a message.

        Otherwise, return an empty text.
        """
        if self.leaves_preparation:
            return "You changed the run at a point before the challenge starts. Undo that change."
        if self.forbidden_actions:
            words = " and ".join(action_names(self.forbidden_actions))
            return f"Not allowed in this challenge: {words}."
        if rules.most and self.acts > rules.most:
            most = counted(rules.most, rules.unit)
            return f"You used more than {most}."
        return ""


def is_in(number: int, branch: Branch, parts: Sequence[Part]) -> bool:
    """Return whether one of the ranges contains this event of a branch."""
    return any(
        first <= number < last and branch.shared_with(of) > number for of, first, last in parts
    )


def solution_text(session: Session, title: str, start: Cursor, end: Cursor) -> str:
    """Return the student's solution of a challenge as the text of a session. Raises UnwritableError.

    The session opens at the time at which the challenge begins.
    """
    branch, count, end_us = end.branch, end.count, int(end.time_us)
    line = BranchOutline(branch, BranchLabel("my solution"), count, end_us)
    look = (line, start.count, line.place_at(start.count, start.time_us))
    return SessionWriter(session.history).write(Outline(title, (line,), look))
