"""What the window calls a branch. Files, scenarios and the Python API use ``Branch.name`` instead."""

import re

from raftviz.core.session.undo import free_name
from raftviz.core.sim.actions.action import NoEffect
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, History
from raftviz.raft.sentences import as_phrase
from raftviz.system.text_rules import LONGEST_NAME

AS_IT_WAS = "As it was"
"""The title of the first branch, until the user names it."""

_FIRST_NAME, _UNNAMED = "main", "new branch"


def branch_title(history: History, branch: Branch) -> str:
    """Return the given name of a branch, or else a title such as “2 · S1 crashes”."""
    oldest = branch.original
    if oldest.parent is None:
        return AS_IT_WAS if branch.name == _FIRST_NAME else branch.name
    first = min(branch.act_numbers(oldest.fork, len(branch)), default=None)
    statement = "" if first is None else _statement(history, branch, first)
    if _stem(branch.name) not in (_stem(statement), _UNNAMED):
        return branch.name
    words = _UNNAMED if first is None else action_words(history, branch, first)
    numbers = (at for at, other in enumerate(history.visible, 1) if other.label is branch.label)
    return " · ".join([*map(str, numbers), words])


def action_words(history: History, branch: Branch, number: int) -> str:
    """Return an event in plain words if it is an action, or else an empty text."""
    # Most runs have one branch, so the window starts without this module.
    from raftviz.core.explain.moves.titles import played_title  # noqa: PLC0415
    from raftviz.core.scenario.action_grammar import shown_statement  # noqa: PLC0415

    event = branch[number].event
    if not isinstance(event, ActionPerformed):
        return ""
    try:
        title = as_phrase(played_title(history, branch, number, len(branch)))
    except NoEffect:  # The action had no target, for example because there was no leader.
        return shown_statement(event.act, history.naming_in(branch))
    return str(title.without("terms") or title)


def _statement(history: History, branch: Branch, number: int) -> str:
    from raftviz.core.scenario.action_grammar import act_to_text  # noqa: PLC0415

    event = branch[number].event
    assert isinstance(event, ActionPerformed)
    return act_to_text(event.act.resolved(history.state_at(branch, number)))


def _stem(name: str) -> str:
    """Return the part of a name that ``free_name`` never changes."""
    return re.sub(r" \d+$", "", free_name(name, set()))[: LONGEST_NAME - 5]
