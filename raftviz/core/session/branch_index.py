"""Indexes that find the events of a branch quickly, for example all events of one server.

If a branch has many new events, an index reads them in small steps, so that the window stays
responsive. A branch shares its first events with its parent branch. For these events, the index of
the parent branch is used.

An index has all its tables as soon as it exists, and ``Indexes`` returns only indexes that have read
the requested events. So no panel can show an index that is half built.
"""

from abc import abstractmethod
from array import array
from bisect import bisect_left
from collections.abc import Callable, Hashable, Iterable
from typing import Generic, Self, TypeVar

from raftviz.core.sim.history import Branch, Record
from raftviz.core.sim.units import NEVER

SLICE = 8_000
"""The number of events that a panel reads at once. This takes less than 0.1 s."""


class BranchIndex:
    """The base class for indexes of the events in a branch. An index reads each event once, in order.

    ``read`` is the number of events that were read so far. ``parent`` is the index of the parent
    branch, or None. It has read all events that both branches share, so the ``__init__`` of a subclass
    can copy its rows.
    """

    def __init__(self, branch: Branch, parent: Self | None) -> None:
        if parent is not None and not parent.knows(branch.fork):
            parent.extend(branch.fork - parent.read)
        self.branch = branch
        self.parent = parent
        self.read: int = branch.fork

    def extend(self, most: int = NEVER) -> bool:
        """Read up to ``most`` more events of the branch. Return whether the index now contains all events."""
        first, last = self.read, min(len(self.branch), self.read + most)
        for number, record in enumerate(self.branch.records(first, last), first):
            self._note(number, record)
        self.read = last
        return last == len(self.branch)

    def knows(self, count: int) -> bool:
        """Return whether the index has already read the first ``count`` events of the branch."""
        return self.read >= count

    @abstractmethod
    def _note(self, number: int, record: Record) -> None:
        """Add the event with this number to the index."""


class EventIndex(BranchIndex):
    """An index that finds the events with a certain key. A key is, for example, the number of a server.

    The function ``keys`` returns all keys of an event.
    """

    def __init__(
        self,
        keys: Callable[[Record], Iterable[Hashable]],
        branch: Branch,
        parent: "EventIndex | None",
    ) -> None:
        super().__init__(branch, parent)
        self._keys = keys
        self._events: dict[Hashable, array[int]] = {}

    def _note(self, number: int, record: Record) -> None:
        for key in self._keys(record):
            events = self._events.get(key)
            if events is None:
                events = self._events[key] = array("q")
            events.append(number)

    def last(self, key: Hashable, count: int) -> int | None:
        """Return the index of the last event with this key among the first ``count`` events, or None."""
        events = self._events.get(key)
        at = bisect_left(events, count) if events else 0
        if events and at:
            return events[at - 1]
        return None if self.parent is None else self.parent.last(key, min(count, self.branch.fork))


Index = TypeVar("Index", bound=BranchIndex)


class Indexes(Generic[Index]):
    """Contains an index of the events for each branch. It creates each index when it is first needed."""

    def __init__(self, make: Callable[[Branch, Index | None], Index]) -> None:
        self._make = make
        self._known: dict[int, Index] = {}

    def of(self, branch: Branch, count: int = NEVER) -> Index:
        """Return the index of a branch, after it has read the first ``count`` events. By default, it reads all."""
        index = self.read_on(branch, NEVER, count)
        assert index is not None
        return index

    def read_on(self, branch: Branch, most: int, count: int = NEVER) -> Index | None:
        """Like ``of``, but read at most ``most`` events of each branch. If events remain, return None."""
        index = self._existing(branch)
        if index is None:
            parent = None
            if branch.parent is not None:
                parent = self.read_on(branch.parent, most, branch.fork)
                if parent is None:
                    return None
            index = self._known[branch.number] = self._make(branch, parent)
        count = min(count, len(branch))
        if not index.knows(count):
            index.extend(min(most, count - index.read))
        return index if index.knows(count) else None

    def unread(self, branch: Branch, count: int = NEVER) -> int:
        """Return the number of events that ``of`` would have to read."""
        index, count = self._existing(branch), min(count, len(branch))
        if index is not None:
            return max(0, count - index.read)
        shared = 0 if branch.parent is None else self.unread(branch.parent, branch.fork)
        return shared + max(0, count - branch.fork)

    def progress_text(self, branch: Branch) -> str:
        """Return a text that says how many events of a branch have been read."""
        read = max(0, len(branch) - self.unread(branch))
        return f"Reading event {read:,} of {len(branch):,}…"

    def _existing(self, branch: Branch) -> Index | None:
        index = self._known.get(branch.number)
        return index if index is not None and index.branch is branch else None
