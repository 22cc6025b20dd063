"""Find the actions that one branch has, and that the other branch lacks or has at another time."""

from collections import defaultdict
from itertools import zip_longest

import attrs

from raftviz.core.compare.event_differences import Comparison, Side
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.types import Action, ServerAction, TransferLeadership
from raftviz.core.sim.events import Acted


@attrs.frozen
class ActionDifference:
    """The action in the event ``number`` of one side, which the other side lacks at this time.

    If the other side has the action at another time instead, this time is ``other_us``. ``is_in_both`` is
    also true if the other side only has the action less often.
    """

    side: Side
    number: int
    other_us: int | None
    is_in_both: bool


def action_differences(comparison: Comparison, side: Side) -> dict[int, ActionDifference]:
    """Return the differing actions of one side by their event numbers, oldest first."""
    others, found = _actions(comparison, side.other), {}
    for action, numbers in _actions(comparison, side).items():
        other_times = others.get(action, {})
        here = (number for time_us, number in numbers.items() if time_us not in other_times)
        there = (time_us for time_us in other_times if time_us not in numbers)
        for number, other_us in zip_longest(here, there):
            if number is not None:
                found[number] = ActionDifference(side, number, other_us, action in others)
    return dict(sorted(found.items()))


def _actions(comparison: Comparison, side: Side) -> dict[Action, dict[int, int]]:
    """Return each action since the point of divergence, with its times and their event numbers."""
    branch = comparison.branch_on(side).branch
    found: dict[Action, dict[int, int]] = defaultdict(dict)
    for number in sorted(branch.act_numbers(comparison.shared, len(branch))):
        record = branch[number]
        assert isinstance(record.event, Acted)
        act = without_message_id(record.event.act)
        # A role, such as “leader”, can mean another server in each branch.
        if isinstance(act, ServerAction) and not isinstance(act, TransferLeadership):
            act = attrs.evolve(act, target=record.part) if record.part > 0 else act
        found[act].setdefault(record.time_us, number)
    return found
