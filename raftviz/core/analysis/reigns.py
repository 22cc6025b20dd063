"""The model of Raft in which the solver thinks: one leader after another.

The term of a server never falls, and a message changes a vote or a log only in its own term. So the events of
any run can be sorted by term, with the same result. A term with a leader is then a *reign* with three parts:

1. The leader wins, because its log is at least as up-to-date as the logs of a majority.
2. It appends some entries, or none.
3. It copies a beginning of its log to some servers.

Crashes and lost messages need no rule of their own. They only decide which of these things happen.
"""

from collections.abc import Iterable, Mapping

import attrs

from raftviz.core.analysis.position import Logs, Tile, after_copy, is_majority, voters_for
from raftviz.raft.sentences import Text


@attrs.frozen
class Reign:
    """What the leader of a term does. ``copies`` has the last index that each follower receives.

    The ``absent`` servers never learn of this term. A leader that ``is_elected`` already needs no votes.
    """

    term: int
    leader: int
    appended: int = 0
    copies: Mapping[int, int] = attrs.field(factory=dict)
    absent: frozenset[int] = frozenset()
    is_elected: bool = False

    def can_begin(self, logs: Logs) -> bool:
        """Return whether the leader gets enough votes."""
        return self.is_elected or is_majority(
            set(voters_for(logs, self.leader)) - self.absent, logs
        )

    def applied_to(self, logs: Logs) -> Logs:
        """Return the logs at the end of the reign."""
        own = logs[self.leader] + (self.term,) * self.appended
        copied = {
            server: after_copy(logs[server], own[:last]) for server, last in self.copies.items()
        }
        return {**logs, **copied, self.leader: own}


def logs_after(logs: Logs, reigns: Iterable[Reign]) -> Logs | None:
    """Return the logs after some reigns, or None if one of their leaders cannot win."""
    for reign in reigns:
        if not reign.can_begin(logs):
            return None
        logs = reign.applied_to(logs)
    return logs


@attrs.frozen
class Possibility:
    """Whether something can happen, or None if this is unknown.

    A “yes” has the ``reigns`` in which it happens. Other answers have a ``reason``, which is about the ``tiles``.
    """

    is_possible: bool | None
    reason: Text = ""
    tiles: frozenset[Tile] = frozenset()
    reigns: tuple[Reign, ...] = ()
    lacks_votes: bool = False
    """Whether the reason for a “no” is an election that further servers could have decided."""
    apart_from: str = ""
    """What a “yes” leaves unchecked, such as “the commit indexes”."""


NOT_DECIDED = Possibility(
    None, "The search reached its limit without finding an example or a proof."
)
