"""Read the rules of a challenge."""

from raftviz.core.scenario.typed_text import keyword
from raftviz.core.sim.actions.action import MISHAP, READ
from raftviz.core.sim.actions.types import BY_WORD
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.teaching.lessons.model.lesson import ChallengeRules, LessonStep
from raftviz.teaching.lessons.parsing.outline import FrontMatter

MOVE_KINDS = {
    "elect": ("elect", "reach"),
    "request": ("request", "wake"),
    "read": ("request", "wake", READ),
    "copy": ("copy",),
    "crash": ("crash",),
    "restart": ("restart",),
    "mishaps": (MISHAP, "release", "deliver", "drop", "finish-write"),
    "drop": ("drop",),
    "duplicate": ("duplicate",),
    "partition": ("partition", "heal", "cut", "restore"),
    "members": ("members",),
    "new-server": ("new-server",),
}
"""The kinds of moves in the list ``moves``, with the words that each kind allows."""


def read_rules(head: FrontMatter, steps: tuple[LessonStep, ...]) -> ChallengeRules | None:
    """Return the rules of a challenge, or None for a lesson. Raises ScriptError for invalid rules."""
    if not head.is_challenge:
        for key in ("allow", "forbid", "moves", "count", "acts"):
            if head.has(key):
                raise head.error(
                    f"“{key}” only works in a challenge; add “challenge: true” or delete this line",
                    key,
                )
        return None
    most = head.number("acts", 1, 999, 999) if head.has("acts") else 0
    rules = ChallengeRules(_actions(head, "allow"), _actions(head, "forbid"), most)
    if head.has("moves"):
        rules = ChallengeRules(
            _moves(head), most=most, counts_moves=head.counts_moves, lists_moves=True
        )
    elif head.has("count"):
        raise head.error("“count” has no effect without “moves”; delete this line", "count")
    if rules.allowed and rules.forbidden:
        raise head.error(
            "“forbid” has no effect when “allow” is set; delete one of the two lines", "forbid"
        )
    if len(steps) > 1:
        raise ScriptError("a challenge can only have one step", steps[1].line, 1)
    if steps and (steps[0].predictions or not steps[0].tasks):
        message = "a challenge needs at least one task and can't have questions"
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
            message = f"“{key}” has no effect when “moves” is set; delete one of the two lines"
            raise head.error(message, key)
    kinds = tuple(map(keyword, head.several("moves", "[elect, copy]")))
    if not kinds:
        raise head.error("“moves” needs at least one kind of move, such as [elect]", "moves")
    for kind in kinds:
        if kind not in MOVE_KINDS:
            message = f"unknown kind of move “{kind}”; choose from {', '.join(MOVE_KINDS)}"
            raise head.error(message, "moves")
    return tuple(dict.fromkeys(word for kind in kinds for word in MOVE_KINDS[kind]))
