"""Store which later events each event in a branch has caused.

The index finds the causes of each new event, and stores the new event as an effect of these causes.
So event B is an effect of event A exactly if A is a cause of B.
"""

from array import array

from raftviz.core.explain.causes.event_causes import causes_of, single_cause
from raftviz.core.explain.causes.fact_index import EventFacts
from raftviz.core.session.branch_index import Indexes
from raftviz.core.sim.history import Branch, History, Record

_NONE = -1


class CausalityIndex(EventFacts):
    """The effects of the events in one branch.

    If the branch has new events, call ``extend`` to add them.
    """

    def __init__(
        self, history: History, branch: Branch, parent: "CausalityIndex | None" = None
    ) -> None:
        super().__init__(history, branch, parent)
        # ``_effects`` contains the effects of all events. For each event, ``_newest_effect``
        # contains the position of its newest effect in this list. For each effect,
        # ``_previous_effect`` contains the position of the previous effect of the same event.
        self._newest_effect = array("l")
        self._newest_effect_in_parent: dict[int, int] = {}
        self._effects = array("l")
        self._previous_effect = array("l")

    def _note(self, number: int, record: Record) -> None:
        super()._note(number, record)
        self._newest_effect.append(_NONE)
        cause = single_cause(self, number, record)
        if cause is not None:
            self._add_effect(cause, number)
            return
        for link in causes_of(self, number, record):
            if link.event >= 0:
                self._add_effect(link.event, number)

    def _add_effect(self, earlier: int, number: int) -> None:
        at, own = len(self._effects), earlier - self.branch.fork
        self._effects.append(number)
        if own >= 0:
            self._previous_effect.append(self._newest_effect[own])
            self._newest_effect[own] = at
        else:
            self._previous_effect.append(self._newest_effect_in_parent.get(earlier, _NONE))
            self._newest_effect_in_parent[earlier] = at

    def _newest_of(self, number: int) -> int:
        own = number - self.branch.fork
        if own < 0:
            return self._newest_effect_in_parent.get(number, _NONE)
        return self._newest_effect[own] if own < len(self._newest_effect) else _NONE

    def effects(self, number: int) -> list[int]:
        """Return the numbers of the events that event ``number`` caused, in ascending order."""
        found: list[int] = []
        causality: CausalityIndex | None = self
        bound = self.read
        while causality is not None:
            at = causality._newest_of(number)
            while at != _NONE:
                if causality._effects[at] < bound:
                    found.append(causality._effects[at])
                at = causality._previous_effect[at]
            bound = min(bound, causality.branch.fork)
            causality = causality.parent
        found.reverse()
        return found


def causality_indexes(history: History) -> Indexes[CausalityIndex]:
    """Return an object that creates the ``CausalityIndex`` of each branch when it is first needed."""
    return Indexes(lambda branch, parent: CausalityIndex(history, branch, parent))
