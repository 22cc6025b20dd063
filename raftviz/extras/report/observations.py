"""What the lines of a log say. Large logs contain millions of such lines, so they are kept as packed bytes."""

from array import array
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any, NamedTuple

import attrs


class Writer(NamedTuple):
    """What the wrappers of a line say about the program that wrote it. Unknown parts are empty."""

    file: str = ""
    """The name of the file that grep or tail has read."""
    host: str = ""
    """The computer, pod or container."""
    program: str = ""
    pid: str = ""

    @property
    def name(self) -> str:
        """The name that people would give the writer."""
        return self.host or self.file


NO_WRITER = Writer()


@attrs.frozen
class Observation:
    """What a line of a log says."""

    time_us: int
    """This time always has the true order of the lines of one writer and section."""
    line: int
    writer: Writer
    facts: Mapping[str, str]
    is_timed: bool = True
    """Whether the time is known. If not, it is from a neighbor, and must not be shown."""
    section: int = 0
    """The part of the file. A part begins if another log or test begins."""


@attrs.frozen
class Sight:
    """What a line says about a server. In ``facts``, servers and other numbers are integers."""

    time_us: int
    server: int
    file: int
    line: int
    facts: Mapping[str, Any]
    is_timed: bool = True


class Observations:
    """All observations of a log. They are unpacked while you iterate, in the order of time."""

    def __init__(self) -> None:
        self._times = array("q")
        self._are_timed = bytearray()
        self._sections = array("L")
        self._lines = array("Q")
        self._ends = array("Q")
        self._texts = bytearray()
        """For each observation, all values. No line contains a line break."""
        self._kinds = array("L")
        self._keys: dict[tuple[str, ...], int] = {}
        """All combinations of keys, with their numbers in ``_kinds``."""
        self._written_by = array("L")
        self._writers: dict[Writer, int] = {}
        """All writers, with their numbers in ``_written_by``."""
        self._order: Sequence[int] | None = None
        self._by_time: Sequence[int] | None = None

    def __len__(self) -> int:
        return len(self._lines)

    def __iter__(self) -> Iterator[Observation]:
        return self.chosen()

    def chosen(
        self, numbers: Iterable[int] | None = None, keys: frozenset[str] | None = None
    ) -> Iterator[Observation]:
        """Yield the observations with these numbers, or all. With ``keys``: only those with such a fact."""
        known = [
            line_keys if keys is None or not keys.isdisjoint(line_keys) else None
            for line_keys in self._keys
        ]
        if all(line_keys is None for line_keys in known):
            return
        writers = list(self._writers)
        for at in (self._by_time or self.in_order()) if numbers is None else numbers:
            if (names := known[self._kinds[at]]) is not None:
                text = self._texts[self._ends[at - 1] if at else 0 : self._ends[at]]
                yield Observation(
                    self._times[at],
                    self._lines[at],
                    writers[self._written_by[at]],
                    dict(zip(names, text.decode().split("\n"), strict=False)),
                    bool(self._are_timed[at]),
                    self._sections[at],
                )

    def in_order(self) -> Sequence[int]:
        """Return the numbers of all observations in the order in which their lines were written."""
        return self._order or range(len(self))

    def add(self, line: int, writer: Writer, facts: Mapping[str, str]) -> None:
        """Add what a line says. Its time is unknown until ``set_times``."""
        self._kinds.append(self._keys.setdefault(tuple(facts), len(self._keys)))
        self._texts += "\n".join(facts.values()).encode()
        self._ends.append(len(self._texts))
        self._lines.append(line)
        self._times.append(0)
        self._are_timed.append(0)
        self._sections.append(0)
        self._written_by.append(self._writers.setdefault(writer, len(self._writers)))

    def set_times(self, times: Iterable[tuple[int, bool, int]], order: Sequence[int]) -> None:
        """Give each observation its time, whether this time is known, and its section.

        ``order`` has their numbers in the order in which their lines were written.
        """
        for at, told in enumerate(times):
            self._times[at], self._are_timed[at], self._sections[at] = told
        self._order = order
        is_sorted = all(self._times[row] <= self._times[two] for row, two in pairwise(order))
        self._by_time = (
            order if is_sorted else array("Q", sorted(order, key=self._times.__getitem__))
        )

    def shift(self, shift_us: int) -> None:
        """Move all times."""
        self._times = array("q", (time + shift_us for time in self._times))

    def span_us(self) -> Iterator[tuple[int, int]]:
        """Yield the first and the last time, if there is an observation."""
        if self._times:
            yield min(self._times), max(self._times)

    def numbers(self) -> frozenset[int]:
        """Return the numbers of all lines with observations."""
        return frozenset(self._lines)
