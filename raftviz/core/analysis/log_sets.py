"""All logs that matter for a position, so that a set of them fits into the bits of one number.

These are the beginnings of the given logs. But leaders can also write entries that are in no given log, because
they are replaced again, or lie in the future. Such *unseen* entries are not counted, and all unseen terms
between two given terms compare as equal. This allows more than Raft does. So a search that still fails is a
proof, and what a search finds must be checked.
"""

from collections.abc import Callable, Iterable, Iterator
from functools import cache
from math import inf
from typing import NamedTuple

from raftviz.core.analysis.position import Terms, entries_in, freshness, has
from raftviz.core.analysis.work_limit import WorkLimit

LogSet = int
"""A set of logs: the bit n stands for ``LogSets.forms[n]``."""


class LogForm(NamedTuple):
    """The entries ``seen``. If ``unseen`` is not 0, unseen entries follow, and end with about this term."""

    seen: Terms
    unseen: int = 0

    @property
    def freshness(self) -> tuple[int, float]:
        """What voters compare."""
        return (self.unseen, inf) if self.unseen else freshness(self.seen)


def members(logs: LogSet) -> Iterator[int]:
    """Yield the numbers of the logs in a set, in increasing order."""
    while logs:
        lowest = logs & -logs
        yield lowest.bit_length() - 1
        logs ^= lowest


class LogSets:
    """Numbers the beginnings of some logs. Unseen entries can have terms from ``first_unseen`` on."""

    def __init__(self, logs: Iterable[Terms], first_unseen: float, limit: WorkLimit) -> None:
        self.limit = limit
        seen: list[Terms] = [(), *entries_in(logs)]
        self.last_entries = {entry[-1]: entry for entry in seen if entry}
        """The last entry of each term that has entries."""
        gaps = [term + 1 for term in (0, *self.last_entries) if term + 1 not in self.last_entries]
        gaps = [gap for gap in gaps if gap >= first_unseen]
        limit.spend(len(seen) * (1 + len(gaps)))
        unseen = [LogForm(log, gap) for gap in gaps for log in seen if freshness(log)[0] < gap]
        unseen += [LogForm(entry, term) for term, entry in self.last_entries.items()]
        self.forms = [
            *map(LogForm, seen),
            *(form for form in unseen if form.unseen >= first_unseen),
        ]
        self.numbers = {form: number for number, form in enumerate(self.forms)}
        self.voting_for, self.sent_by = cache(self._voting_for), cache(self._sent_by)
        self.older_than, self.changed_by = cache(self._older_than), cache(self._changed_by)
        self.careers = cache(self._careers)

    def where(self, is_wanted: Callable[[LogForm], bool]) -> LogSet:
        """Return the set of the logs that pass a test."""
        self.limit.spend(1 + len(self.forms) // 6)
        return int("".join(["1" if is_wanted(form) else "0" for form in reversed(self.forms)]), 2)

    def only(self, *logs: Terms) -> LogSet:
        """Return the set of these different logs."""
        return sum(1 << self.numbers[LogForm(log)] for log in logs)

    def _older_than(self, term: int) -> LogSet:
        """Return the logs that can exist before a term."""
        return self.where(lambda form: form.freshness[0] < term)

    def _voting_for(self, candidate: int) -> LogSet:
        """Return the logs with which a server can vote for a candidate that has this log."""
        of_candidate = self.forms[candidate].freshness
        return self.where(lambda form: form.freshness <= of_candidate)

    def _sent_by(self, leader: int) -> LogSet:
        """Return the beginnings of a leader's log."""
        seen, unseen = self.forms[leader]
        return self.where(
            lambda form: (
                (form.seen == seen and form.unseen <= unseen)
                if form.unseen
                else has(seen, form.seen)
            )
        )

    def _changed_by(self, sent: int) -> LogSet:
        """Return the logs that a copy replaces. A follower that has all sent entries keeps its longer log."""
        seen, unseen = self.forms[sent]
        return self.where(lambda form: bool(unseen) or not has(form.seen, seen))

    def _careers(self, term: int) -> list[tuple[int, int]]:
        """Return each pair of logs that the leader of a term can have: at its election, and at the end."""
        if last := self.last_entries.get(term):
            start = LogForm(last[: last.index(term)])
            pairs = [(start, LogForm(last)), (start, LogForm(last, term))]
        else:
            gap = 1 + max((given for given in self.last_entries if given < term), default=0)
            starts = (self.forms[number] for number in members(self.older_than(term)))
            pairs = [(start, end) for start in starts for end in (start, LogForm(start.seen, gap))]
        self.limit.spend(len(pairs))
        return [
            (self.numbers[start], self.numbers[end])
            for start, end in dict.fromkeys(pairs)
            if end in self.numbers
        ]
