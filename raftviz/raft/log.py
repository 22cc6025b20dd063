"""The log of a server. A ``Log`` never changes: each change creates a new ``Log``.

The history contains the log of every server after every event. Full copies would need too much memory,
so several logs share one array, and each ``Log`` uses only the beginning of the array. Appending to the
longest log extends the array. Appending to a shorter log copies the array first, because the longer
logs still need the entries at the end.
"""

from collections.abc import Iterable, Iterator, Sequence

import msgspec

from raftviz.raft.addresses import Naming
from raftviz.raft.attrs_adapter import works_with_attrs
from raftviz.raft.quorum import Configuration

_MOST_TERMS = 20
"""The maximum number of terms in the ``repr`` of a log."""


@works_with_attrs
class Command(msgspec.Struct, frozen=True, gc=False):
    """A command that a client sends to the state machine, such as ``x=1``.

    ``client`` and ``serial`` identify repeated requests (dissertation §6.3). If ``client`` is 0, no
    client waits for a response. ``session`` is the index of the log entry that registered the client,
    or 0 if the client is not registered.
    """

    text: str
    client: int = 0
    serial: int = 0
    session: int = 0

    @property
    def session_key(self) -> int:
        """The key under which the state machine stores the client's session."""
        return self.session or self.client


@works_with_attrs
class Entry(msgspec.Struct, frozen=True, gc=False):
    """A log entry: its index (from 1), the term of the leader that created it, and a command.

    Some entries have no command. A new leader can append an empty entry (no-op, §8). An entry that
    changes the members of the cluster has a ``configuration`` (§6).
    """

    index: int
    term: int
    command: Command | None = None
    configuration: Configuration | None = None

    @property
    def content(self) -> Command | Configuration | None:
        """The command or the new configuration in the entry. None if the entry is a no-op."""
        return self.command or self.configuration

    @property
    def text(self) -> str:
        """The command or the new members in the entry, as text. If the entry is empty, ``no-op``."""
        if self.configuration is not None:
            return self.configuration.text
        return "no-op" if self.command is None else self.command.text

    def text_in(self, naming: Naming) -> str:
        """Return ``text`` with the names that the servers have in a run."""
        return self.text if self.configuration is None else self.configuration.text_in(naming)


class Log:
    """The entries in a server's log, from ``snapshot_index + 1`` to ``last_index``.

    A snapshot replaces the earlier entries (§7). In an empty log, ``last_index`` and ``last_term`` are
    0, as in the paper.
    """

    __slots__ = (
        "_array",
        "_base",
        "configurations",
        "last_index",
        "last_term",
        "snapshot_index",
        "snapshot_term",
    )

    _array: list[Entry]
    _base: int
    """The index of the log entry directly before the first entry in ``_array``.

    The array can still contain entries that a snapshot has replaced.
    """
    configurations: tuple[tuple[int, Configuration], ...]
    """All changes of the cluster's members, each with the index of its log entry.

    If a snapshot has replaced some of these entries, the first item is the configuration in the
    snapshot.
    """

    def __init__(
        self,
        entries: Iterable[Entry] = (),
        snapshot_index: int = 0,
        snapshot_term: int = 0,
        configuration: Configuration | None = None,
    ) -> None:
        """Create a log with these entries, which follow a snapshot if ``snapshot_index`` is not 0.

        ``configuration`` contains the members of the cluster at the end of the snapshot, or None if
        they have never changed.
        """
        array = list(entries)
        for index, entry in enumerate(array, snapshot_index + 1):
            if entry.index != index:
                raise ValueError(f"expected entry {index}, but found entry {entry.index}")
        last_term = array[-1].term if array else snapshot_term
        self._array, self._base = array, snapshot_index
        self.last_index, self.last_term = snapshot_index + len(array), last_term
        self.snapshot_index = snapshot_index
        self.snapshot_term = snapshot_term
        in_snapshot = [(snapshot_index, configuration)] if configuration is not None else []
        in_entries = [(e.index, e.configuration) for e in array if e.configuration is not None]
        self.configurations = (*in_snapshot, *in_entries)

    def _view(self, array: list[Entry], base: int, last_index: int, last_term: int) -> "Log":
        log = Log.__new__(Log)
        log._array, log._base, log.last_index, log.last_term = array, base, last_index, last_term
        log.snapshot_index = self.snapshot_index
        log.snapshot_term = self.snapshot_term
        log.configurations = self.configurations
        return log

    @classmethod
    def of_terms(cls, *terms: int) -> "Log":
        """Return a log with an example entry for each of these terms, like the logs in Figure 7."""
        return cls(Entry(i, term, Command(f"x={i}")) for i, term in enumerate(terms, 1))

    def __len__(self) -> int:
        """Return the number of entries in the log. Entries that a snapshot has replaced do not count."""
        return self.last_index - self.snapshot_index

    def __getitem__(self, index: int) -> Entry:
        """Return the entry at this index. Raises IndexError if the log does not contain the entry."""
        if not self.snapshot_index < index <= self.last_index:
            raise IndexError(f"the log has no entry {index}")
        return self._array[index - self._base - 1]

    def __iter__(self) -> Iterator[Entry]:
        return iter(self.slice(self.snapshot_index + 1, self.last_index))

    def __reversed__(self) -> Iterator[Entry]:
        # Python's default would count down from ``len(log) - 1``, but indexes start at 1.
        return reversed(self.slice(self.snapshot_index + 1, self.last_index))

    def slice(self, first: int, last: int) -> tuple[Entry, ...]:
        """Return the entries from index ``first`` to index ``last``.

        Skip indexes that the log does not contain.
        """
        if first <= self.snapshot_index:
            first = self.snapshot_index + 1
        if last > self.last_index:  # noqa: PLR1730 - min takes longer than copying a few entries
            last = self.last_index
        low, high = first - self._base - 1, last - self._base
        return tuple(self._array[low:high]) if low < high else ()

    def slice_with_compacted(self, first: int, last: int) -> tuple[Entry, ...]:
        """Return the entries from ``first`` to ``last``, including entries that a snapshot has replaced.

        A single event can append an entry, apply it and replace it by a snapshot. The property
        checks must still see this entry. The result lacks entries that are no longer in memory.
        """
        if first <= self._base:
            first = self._base + 1
        if last > self.last_index:  # noqa: PLR1730 - min takes longer than copying a few entries
            last = self.last_index
        low, high = first - self._base - 1, last - self._base
        return tuple(self._array[low:high]) if low < high else ()

    def term_at(self, index: int) -> int | None:
        """Return the term of the entry at ``index``, or None if the log does not contain the entry.

        The term of the last entry in the snapshot is also known. At index 0, the term is 0.
        """
        if index == self.last_index:
            return self.last_term
        if self.snapshot_index < index < self.last_index:
            return self._array[index - self._base - 1].term
        return self.snapshot_term if index == self.snapshot_index else None

    def first_index_of_term_at(self, index: int) -> int:
        """Return the index of the first entry that has the same term as the entry at ``index``."""
        term = self.term_at(index)
        while index - 1 > self.snapshot_index and self.term_at(index - 1) == term:
            index -= 1
        return index

    def last_index_of_term(self, term: int) -> int | None:
        """Return the index of the last entry from ``term``, or None if the log has no entry from this term."""
        index = self.last_index
        while index >= self.snapshot_index and index > 0:
            at = self.term_at(index)
            if at == term:
                return index
            if at is None or at < term:
                return None
            index -= 1
        return None

    @property
    def configuration(self) -> Configuration | None:
        """The members of the cluster according to this log, or None if they have never changed.

        A server uses the latest configuration in its log, even if it is not committed (§6).
        """
        return self.configurations[-1][1] if self.configurations else None

    def configuration_at(self, index: int) -> Configuration | None:
        """Return the members of the cluster after the entry at ``index``.

        Return None if the members had not changed before.
        """
        return next((found for at, found in reversed(self.configurations) if at <= index), None)

    # Each of the following methods returns a new log and leaves the old log unchanged.

    def append(self, entries: Sequence[Entry]) -> "Log":
        """Return a new log that also contains these entries at the end.

        Raises ValueError if the index of the first entry is not the next index.
        """
        if not entries:
            return self
        if entries[0].index != self.last_index + 1:
            raise ValueError(
                f"cannot append entry {entries[0].index} after entry {self.last_index}"
            )
        array, base = self._array, self._base
        if len(array) != self.last_index - base:
            # Several logs can share an array. Another log has already appended entries to this
            # array, so make a copy.
            array = array[self.snapshot_index - base : self.last_index - base]
            base = self.snapshot_index
        array.extend(entries)
        log = self._view(array, base, self.last_index + len(entries), entries[-1].term)
        for entry in entries:
            if entry.configuration is not None:
                log.configurations += ((entry.index, entry.configuration),)
        return log

    def truncate_from(self, index: int) -> "Log":
        """Return a new log that ends before the entry at ``index``."""
        if index > self.last_index:
            return self
        if index <= self.snapshot_index:
            raise ValueError(f"cannot delete entry {index}, because it is in a snapshot")
        term = self.term_at(index - 1)
        # A log always knows the terms of its own entries and of the last entry in its snapshot.
        assert term is not None
        log = self._view(self._array, self._base, index - 1, term)
        if self.configurations:
            log.configurations = tuple(
                configuration for configuration in self.configurations if configuration[0] < index
            )
        return log

    def compact(self, index: int) -> "Log":
        """Return a new log in which a snapshot replaces the entries up to ``index`` (§7).

        Raises ValueError if the log does not contain the entry at ``index``.
        """
        if index == self.snapshot_index:
            return self
        term = self.term_at(index)
        if term is None or index < self.snapshot_index:
            raise ValueError(
                f"cannot compact the log up to entry {index}, because the log does not contain it"
            )
        log = self._view(self._array, self._base, self.last_index, self.last_term)
        log.snapshot_index = index
        log.snapshot_term = term
        configuration = self.configuration_at(index)
        if configuration is not None:
            later = tuple(
                configuration for configuration in self.configurations if configuration[0] > index
            )
            log.configurations = ((index, configuration), *later)
        return log

    def without_shared_memory(self) -> "Log":
        """Return an equal log that shares no memory with other logs.

        The shared array also contains the entries that a snapshot has replaced. If no log uses this array any
        more, Python releases its memory.
        """
        base = self.snapshot_index
        array = self._array[base - self._base : self.last_index - self._base]
        return self._view(array, base, self.last_index, self.last_term)

    def last_common_index(self, other: "Log") -> int:
        """Return the highest index up to which this log and the other log have the same entries."""
        high = self.last_index if self.last_index < other.last_index else other.last_index
        if self._array is other._array and self._base == other._base:
            return high
        low = max(self.snapshot_index, other.snapshot_index)
        if high <= low or self._has_same(other, low, high):
            return high
        # Compare whole slices in a binary search. This is much faster than comparing entry by
        # entry.
        while low < high:
            middle = (low + high + 1) // 2
            if self._has_same(other, low, middle):
                low = middle
            else:
                high = middle - 1
        return low

    def _has_same(self, other: "Log", after: int, last: int) -> bool:
        """Return whether two logs have the same entries in a range that both logs contain."""
        mine, theirs = self._base, other._base
        return (
            self._array[after - mine : last - mine] == other._array[after - theirs : last - theirs]
        )

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Log):
            return NotImplemented
        return self is other or (
            self.snapshot_index == other.snapshot_index
            and self.snapshot_term == other.snapshot_term
            and self.last_index == other.last_index
            and self.configurations == other.configurations
            and self.last_common_index(other) == self.last_index
        )

    def __hash__(self) -> int:
        return hash((self.snapshot_index, self.last_index, self.last_term))

    def __repr__(self) -> str:
        if self.snapshot_index or len(self) > _MOST_TERMS:
            return f"<Log with the entries {self.snapshot_index + 1} to {self.last_index}>"
        return f"Log.of_terms({', '.join(str(entry.term) for entry in self)})" if self else "Log()"
