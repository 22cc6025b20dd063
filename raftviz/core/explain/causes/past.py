"""The events before a moment, in which *Why?* looks for its answers."""

import attrs

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import Address
from raftviz.raft.sentences import Phrase, say

_ADDRESS_FIELDS = "me", "other", "leader", "voter", "holder", "server", "source", "target", "client"


@attrs.frozen(eq=False)
class RunPast:
    """A moment, and the index of its branch. Events are given by their numbers, and -1 stands for none."""

    index: CausalityIndex
    moment: Moment

    def say(self, template: str, /, **values: object) -> Phrase:
        """Fill a template. As in the sentence of a reason, an address in a field such as ``{me}`` becomes a name."""
        for field in _ADDRESS_FIELDS:
            if isinstance(address := values.get(field), int):
                values[field] = self.moment.naming.mention(address)
        return say(template, **values)

    def last_change(self, fact: str, server: Address, before: int | None = None) -> int:
        """Return the last event that changed a fact about a server, such as "term", "vote" or "role"."""
        found = self.index.facts.last(
            (fact, server), self.moment.count if before is None else before
        )
        return found[0] if found else -1
