"""Find all events that differ between two branches of a session.

The branches can have millions of events, so they are compared in small steps. If new events are
simulated later, the comparison continues with these events. An event counts as missing in a branch
only if the branch is already simulated up to the time of the event.
"""

from array import array
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from enum import IntFlag
from itertools import islice, repeat

import attrs

from raftviz.core.compare.event_equality import is_counterpart, is_equivalent
from raftviz.core.sim.history import Branch, History, Record

_CHUNK = 4_096
"""The number of events to read at once from each branch."""

_LARGEST = 40_000
"""The maximum number of event pairs to compare if many events happen at the same time.

Above this limit, no events are paired, because the comparison would take too long.
"""

_EQUIVALENT = 1_000
"""The weight of a pair of equivalent events. The comparison chooses the pairs with the highest
total weight.
"""

_COUNTERPART = 1
"""The weight of a pair of events that correspond to each other but have different content."""


@attrs.frozen
class ComparedBranch:
    """A branch that is compared with another branch, and the history that contains the branch."""

    history: History
    branch: Branch


class Side(IntFlag):
    """The side of a comparison: the left or the right branch.

    ``BOTH`` means that an event happened in both branches, but with different content.
    """

    LEFT = 1
    RIGHT = 2
    BOTH = 3

    @property
    def other(self) -> "Side":
        """The opposite side."""
        return Side.RIGHT if self is Side.LEFT else Side.LEFT


# Some operations on ``Side`` are slow, and there can be thousands of differences. So store and
# compare sides as integers.
_LEFT, _RIGHT = int(Side.LEFT), int(Side.RIGHT)


@attrs.frozen
class Difference:
    """An event that happened in only one branch, or with different content in the other branch.

    ``left`` and ``right`` are the numbers of the event in the two branches. If a branch does not
    contain the event, the number is that of the next event in this branch.
    """

    kind: Side
    left: int
    right: int

    def at(self, side: Side) -> int:
        """Return the event's number in the left or right branch."""
        return self.left if side is Side.LEFT else self.right


class Comparison:
    """The differences between two branches that were found so far, in the order of their times.

    Use this class like a list of ``Difference`` objects. It stores their values in arrays, which need
    less memory than objects.
    """

    def __init__(self, left: ComparedBranch, right: ComparedBranch) -> None:
        self.left = left
        self.right = right
        is_same_history = left.history is right.history
        self.shared = left.branch.shared_with(right.branch) if is_same_history else 0
        """The number of events before the branches diverge."""
        self.read_us = -1
        """The time up to which both branches have been compared."""
        self.taken_back = 0
        """How often the comparison had to go back, because new events were added at times that it
        had already compared.
        """
        self._left_at = self._right_at = self.shared
        self._kinds = bytearray()
        self._lefts: array[int] = array("q")
        self._rights: array[int] = array("q")

    def is_of(self, left: Branch, right: Branch) -> bool:
        """Return whether this object compares these two branches."""
        return self.left.branch is left and self.right.branch is right

    def __len__(self) -> int:
        return len(self._kinds)

    def __getitem__(self, index: int) -> Difference:
        """Return the difference with this index. The differences are sorted by time."""
        return Difference(Side(self._kinds[index]), self._lefts[index], self._rights[index])

    @property
    def settings_differ(self) -> tuple[str, ...]:
        """The names of the settings that differ between the clusters of the two branches."""
        left, right = self.left.history.settings, self.right.history.settings
        if left is right:
            return ()
        names = (field.name for field in attrs.fields(type(left)))
        return tuple(name for name in names if getattr(left, name) != getattr(right, name))

    def branch_on(self, side: Side) -> ComparedBranch:
        """Return the branch on this side of the comparison."""
        return self.left if side is Side.LEFT else self.right

    def time_us(self, index: int) -> int:
        """Return the time at which the difference with this index happened."""
        left, right = self.records(index)
        record = left or right
        assert record is not None
        return record.time_us

    def records(self, index: int) -> tuple[Record | None, Record | None]:
        """Return the records of the event that differs, from the left and from the right branch.

        If the event is missing in one branch, the record from this branch is None.
        """
        kind, left, right = self._kinds[index], self._lefts[index], self._rights[index]
        return (
            self.left.branch[left] if kind & _LEFT else None,
            self.right.branch[right] if kind & _RIGHT else None,
        )

    # Read events

    def read(self, until_us: int, most: int = 1 << 60) -> bool:
        """Compare the branches up to the time ``until_us``, but stop after about ``most`` events.

        Return whether the comparison has reached this time. Both branches must already be simulated
        up to this time.
        """
        self._take_back()
        while until_us > self.read_us and most > 0:
            before = self._left_at + self._right_at
            self._read_chunk(until_us, min(most, _CHUNK))
            most -= max(1, self._left_at + self._right_at - before)
        return until_us <= self.read_us

    def _take_back(self) -> None:
        """If events were added at times that are already compared, discard the results from then on."""
        ends = ((self.left.branch, self._left_at), (self.right.branch, self._right_at))
        added = [branch[at].time_us for branch, at in ends if at < len(branch)]
        first_us = min(added, default=self.read_us + 1)
        if first_us > self.read_us:
            return
        self.taken_back += 1
        self.read_us = first_us - 1
        counts = (line.branch.count_at(self.read_us) for line in (self.left, self.right))
        self._left_at, self._right_at = (max(self.shared, count) for count in counts)
        kept = self.differences_before(self._left_at, self._right_at)
        for column in (self._kinds, self._lefts, self._rights):
            del column[kept:]

    def _read_chunk(self, until_us: int, size: int) -> None:
        ends = ((self.left.branch, self._left_at), (self.right.branch, self._right_at))
        last_us = self.read_us
        while last_us == self.read_us:
            last_us = until_us
            for branch, at in ends:
                if at + size < len(branch):  # events with the same time must be compared together
                    last_us = min(last_us, branch[at + size].time_us - 1)
            last_us = max(last_us, self.read_us)
            size *= 2
        a, b = (list(branch.records(at, branch.count_at(last_us))) for branch, at in ends)
        self._pair(a, b)
        self.read_us = last_us

    def _pair(self, a: Sequence[Record], b: Sequence[Record]) -> None:
        """Compare the events in the order of their times. Store the events that differ."""
        i = j = 0
        while i < len(a) and j < len(b):
            x, y = a[i], b[j]
            if x.time_us < y.time_us:
                to_i, to_j = _end(a, i, y.time_us - 1), j
                self._note(Side.LEFT, to_i - i)
            elif y.time_us < x.time_us:
                to_i, to_j = i, _end(b, j, x.time_us - 1)
                self._note(Side.RIGHT, to_j - j)
            elif count := _same_run(a, b, i, j):
                to_i, to_j = i + count, j + count
                self._note_same(count)
            else:
                to_i, to_j = _end(a, i, x.time_us), _end(b, j, x.time_us)
                self._differ(a[i:to_i], b[j:to_j])
            i, j = to_i, to_j
        self._note(Side.LEFT, len(a) - i)
        self._note(Side.RIGHT, len(b) - j)

    def _differ(self, a: Sequence[Record], b: Sequence[Record]) -> None:
        """Find the differences between events that all happen at the same time."""
        for side, is_same in align_events(a, b):
            if is_same:
                self._note_same(1)
            else:
                self._note(side)

    def _note_same(self, count: int) -> None:
        self._left_at += count
        self._right_at += count

    def _note(self, kind: Side, count: int = 1) -> None:
        """Store that the next ``count`` events are different in the two branches.

        ``kind`` says whether the events happened on the left, on the right or on both sides.
        """
        left, right = self._left_at, self._right_at
        lefts = range(left, left + count) if kind & Side.LEFT else repeat(left, count)
        rights = range(right, right + count) if kind & Side.RIGHT else repeat(right, count)
        self._kinds.extend(repeat(kind, count))
        self._lefts.extend(lefts)
        self._rights.extend(rights)
        if kind & Side.LEFT:
            self._left_at += count
        if kind & Side.RIGHT:
            self._right_at += count

    # Find differences

    def differences_before(self, left: int, right: int) -> int:
        """Return the number of differences before a position in the comparison.

        This position is after the first ``left`` events of the left branch, and after the first
        ``right`` events of the right branch.
        """

        def is_after(index: int) -> bool:
            kind = self._kinds[index]
            return not (
                self._lefts[index] < left if kind & Side.LEFT else self._rights[index] < right
            )

        return bisect_left(range(len(self)), x=True, key=is_after)


def _same_run(a: Sequence[Record], b: Sequence[Record], i: int, j: int) -> int:
    """Return how many events in a row are equivalent, beginning with ``a[i]`` and ``b[j]``."""
    count = 0
    for x, y in zip(islice(a, i, None), islice(b, j, None), strict=False):
        if x.time_us != y.time_us or not is_equivalent(x, y):
            break
        count += 1
    return count


def _end(records: Sequence[Record], first: int, time_us: int) -> int:
    """Return the index of the first record whose time is after ``time_us``.

    The search starts at the index ``first``.
    """
    while first < len(records) and records[first].time_us <= time_us:
        first += 1
    return first


# Pair events that happen at the same time


def align_events(left: Sequence[Record], right: Sequence[Record]) -> Iterator[tuple[Side, bool]]:
    """Find matching events in two lists. For each pair, and for each event without a match, yield its side.

    All events in the lists happen at the same time. The second value says whether the two events of a
    pair are equivalent.
    """
    begin = 0
    for a, b in zip(left, right, strict=False):
        if not is_equivalent(a, b):
            break
        begin += 1
        yield Side.BOTH, True
    yield from _paired(left[begin:], right[begin:])


def _paired(left: Sequence[Record], right: Sequence[Record]) -> Iterator[tuple[Side, bool]]:
    """Pair as many similar events as possible without changing their order."""
    if not left or not right or len(left) * len(right) > _LARGEST:
        yield from [(Side.LEFT, False)] * len(left)
        yield from [(Side.RIGHT, False)] * len(right)
        return
    weights = [[_weight(a, b) for b in right] for a in left]
    best = [[0] * (len(right) + 1) for _ in range(len(left) + 1)]
    for i in range(len(left) - 1, -1, -1):
        row, below = best[i], best[i + 1]
        for j in range(len(right) - 1, -1, -1):
            weight = weights[i][j]
            paired = below[j + 1] + weight if weight else 0
            row[j] = max(paired, below[j], row[j + 1])
    i = j = 0
    while i < len(left) or j < len(right):
        here = best[i][j]
        if i < len(left) and j < len(right) and _is_best_paired(weights, best, i, j):
            yield Side.BOTH, weights[i][j] == _EQUIVALENT
            i, j = i + 1, j + 1
        elif i < len(left) and best[i + 1][j] == here:
            yield Side.LEFT, False
            i += 1
        else:
            yield Side.RIGHT, False
            j += 1


def _is_best_paired(weights: list[list[int]], best: list[list[int]], i: int, j: int) -> bool:
    weight = weights[i][j]
    return bool(weight) and best[i][j] == best[i + 1][j + 1] + weight


def _weight(a: Record, b: Record) -> int:
    if not is_counterpart(a, b):
        return 0
    return _EQUIVALENT if is_equivalent(a, b) else _COUNTERPART
