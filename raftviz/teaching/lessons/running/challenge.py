"""Read the rules of a challenge, count the student's actions, and find forbidden actions."""

from collections.abc import Sequence

import attrs

from raftviz.core.scenario.syntax_tree import ActionStatement
from raftviz.core.scenario.typed_text import keyword
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.action import MISHAP, READ
from raftviz.core.sim.actions.types import BY_WORD
from raftviz.core.sim.history import Branch, BranchLabel
from raftviz.files.session_writer import BranchOutline, Outline, SessionWriter
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.blocks import Solution
from raftviz.teaching.lessons.model import ChallengeRules, Lesson, LessonStep
from raftviz.teaching.lessons.parsing.outline import FrontMatter
from raftviz.teaching.puzzles.move_count import group_moves

ACTIVITIES = {word: kind.activity for word, kind in BY_WORD.items()} | {
    READ: "read",
    MISHAP: "lose or hold a part of a move",
}
"""All words that a challenge can allow, with the names that students read."""

MOVE_KINDS = {
    "elect": ("elect", "reach"),
    "request": ("request", "wake"),
    "read": ("request", "wake", READ),
    "copy": ("copy",),
    "crash": ("crash",),
    "restart": ("restart",),
    "mishaps": (MISHAP, "release", "deliver", "drop", "finish-write"),
    "duplicate": ("duplicate",),
    "partition": ("partition", "heal", "cut", "restore"),
    "members": ("members",),
    "new-server": ("new-server",),
}
"""The kinds of moves in the list ``moves``, with the words that each kind allows."""


def read_rules(head: FrontMatter, steps: tuple[LessonStep, ...]) -> ChallengeRules | None:
    """Return the rules of a challenge, or None for a lesson. Raises ScriptError for invalid rules."""
    if not head.is_challenge:
        for key in ("allow", "forbid", "moves", "acts"):
            if head.has(key):
                raise head.error(
                    f"only challenges can have “{key}”; add “challenge: true” or delete this line",
                    key,
                )
        return None
    most = head.number("acts", 1, 999, 999) if head.has("acts") else 0
    rules = ChallengeRules(_actions(head, "allow"), _actions(head, "forbid"), most)
    if head.has("moves"):
        rules = ChallengeRules(_moves(head), most=most, counts_moves=True)
    if rules.allowed and rules.forbidden:
        raise head.error(
            "“forbid” has no effect together with “allow”; delete one of the two lines", "forbid"
        )
    if len(steps) > 1:
        raise ScriptError("a challenge can have only one step", steps[1].line, 1)
    if steps and (steps[0].predictions or not steps[0].tasks):
        message = "a challenge needs at least one task, and cannot have questions"
        raise ScriptError(message, steps[0].line, 1)
    return rules


def _actions(head: FrontMatter, key: str) -> tuple[str, ...]:
    """Return the first words of the actions in the list ``allow`` or ``forbid``, such as “drop”."""
    found = tuple(map(keyword, head.several(key, "[drop, delay]")))
    for word in found:
        if word not in BY_WORD:
            raise head.error(f"unknown action “{word}”" + did_you_mean(word, BY_WORD), key)
    return found


def _moves(head: FrontMatter) -> tuple[str, ...]:
    """Return the words that the list ``moves`` allows."""
    for key in ("allow", "forbid"):
        if head.has(key):
            message = f"“{key}” has no effect together with “moves”; delete one of the two lines"
            raise head.error(message, key)
    kinds = tuple(map(keyword, head.several("moves", "[elect, copy]")))
    if not kinds:
        raise head.error("“moves” needs at least one kind of move, such as [elect]", "moves")
    for kind in kinds:
        if kind not in MOVE_KINDS:
            message = f"unknown kind of move “{kind}”; choose from {', '.join(MOVE_KINDS)}"
            raise head.error(message, "moves")
    return tuple(dict.fromkeys(word for kind in kinds for word in MOVE_KINDS[kind]))


def action_names(words: Sequence[str]) -> list[str]:
    """Return the words that students read, such as “enable bugs” for the action ``variant-on``."""
    return [ACTIVITIES[word] for word in words]


def best_known(lesson: Lesson) -> int:
    """Return the number of moves in the solution of a challenge, or 0 if it has no solution."""
    solutions = lesson.steps[0].all(Solution)
    statements = (placed.statement for block in solutions for placed in block.statements)
    return len(group_moves([done.act for done in statements if isinstance(done, ActionStatement)]))


Part = tuple[Branch, int, int]
"""A range of events on a branch: the index of the first event, and the index after the last event."""


@attrs.frozen
class ActionCount:
    """How many actions a student has used in a challenge, and which of them are forbidden.

    ``by_lesson`` says whether the lesson has shown the solution. If the challenge counts moves,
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
            return "You have changed the run before the start of the challenge. Undo this change."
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
