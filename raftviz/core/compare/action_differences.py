"""Find the actions that one branch has, and that the other branch lacks or has at another time."""

from collections import defaultdict

import attrs

from raftviz.core.compare.event_differences import Comparison, Side
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.types import Action, ServerAction, TransferLeadership
from raftviz.core.sim.events import ActionPerformed


def action_differences(comparison: Comparison, side: Side) -> dict[int, bool]:
    """Return the events with the differing actions of one side, oldest first.

    The value says whether the other side has the same action at another time.
    """
    others = _actions(comparison, side.other)
    found = (
        (number, action in others)
        for action, numbers in _actions(comparison, side).items()
        for time_us, own in numbers.items()
        for number in own[len(others.get(action, {}).get(time_us, ())) :]
    )
    return dict(sorted(found))


def _actions(comparison: Comparison, side: Side) -> dict[Action, dict[int, list[int]]]:
    """Return each action since the point of divergence, with its times and their event numbers."""
    branch = comparison.branch_on(side).branch
    found: dict[Action, dict[int, list[int]]] = defaultdict(dict)
    for number in sorted(branch.act_numbers(comparison.shared, len(branch))):
        record = branch[number]
        assert isinstance(record.event, ActionPerformed)
        act = without_message_id(record.event.act)
        # A role, such as “leader”, can mean another server in each branch.
        if isinstance(act, ServerAction) and not isinstance(act, TransferLeadership):
            act = attrs.evolve(act, target=record.part) if record.part > 0 else act
        found[act].setdefault(record.time_us, []).append(number)
    return found
