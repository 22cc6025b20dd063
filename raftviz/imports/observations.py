"""What the lines of a log say. Large logs contain millions of such lines, so they are kept as packed bytes."""

from array import array
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import attrs

from raftviz.imports.log_facts import IDENTITY, SERVERS


@attrs.frozen
class Observation:
    """What a line of a log says. ``writer`` is the program that wrote the line, if a prefix names it."""

    time_us: int
    line: int
    writer: str
    facts: Mapping[str, str]


@attrs.frozen
class Sight:
    """What a line says about a server. In ``facts``, servers and other numbers are integers."""

    time_us: int
    server: int
    file: int
    line: int
    facts: Mapping[str, Any]


_IDENTITY = frozenset(IDENTITY)

_NAMES = (*IDENTITY, *SERVERS, "members", "cluster")


class Names(NamedTuple):
    """The names of servers and of the cluster in a line. Most lines contain the same ones as others."""

    writer: str
    has_state: bool
    """Whether the line says more than names about its server."""
    told: tuple[str | None, ...]
    """The values of ``_NAMES``."""

    @property
    def facts(self) -> Mapping[str, str]:
        """The names by the keys of their facts."""
        return {key: name for key, name in zip(_NAMES, self.told, strict=True) if name}


class Observations:
    """All observations of a log, in the order of time. They are unpacked while you iterate."""

    def __init__(self) -> None:
        self._times = array("q")
        self._is_sorted = True
        """Whether the lines have the order of time. In a common log of several servers, some are late."""
        self._lines = array("Q")
        self._ends = array("Q")
        self._texts = bytearray()
        """For each observation, the writer and all values. No line contains a line break."""
        self._kinds = array("L")
        self._keys: dict[tuple[str, ...], int] = {}
        """All combinations of keys, with their numbers in ``_kinds``."""
        self.names: dict[Names, int] = {}
        """All combinations of names, with their first lines."""

    def __len__(self) -> int:
        return len(self._times)

    def __iter__(self) -> Iterator[Observation]:
        return self.chosen()

    def chosen(self, first: int = 0, keys: frozenset[str] | None = None) -> Iterator[Observation]:
        """Yield the observations from the number ``first`` on. With ``keys``: only those with such a fact."""
        known = [one if keys is None or not keys.isdisjoint(one) else None for one in self._keys]
        for at in range(first, len(self)) if self._is_sorted or first else self._in_order():
            if (names := known[self._kinds[at]]) is not None:
                text = self._texts[self._ends[at - 1] if at else 0 : self._ends[at]]
                writer, *words = text.decode().split("\n")
                facts = dict(zip(names, words, strict=True))
                yield Observation(self._times[at], self._lines[at], writer, facts)

    def _in_order(self) -> Sequence[int]:
        """Return the numbers of the observations in the order of time."""
        return array("Q", sorted(range(len(self)), key=self._times.__getitem__))

    def add(self, time_us: int, line: int, writer: str, facts: Mapping[str, str]) -> None:
        """Add what a line says."""
        self._is_sorted = self._is_sorted and not (self._times and time_us < self._times[-1])
        self._kinds.append(self._keys.setdefault(tuple(facts), len(self._keys)))
        self._texts += "\n".join((writer, *facts.values())).encode()
        self._times.append(time_us)
        self._lines.append(line)
        self._ends.append(len(self._texts))
        has_state = not facts.keys() <= _IDENTITY
        self.names.setdefault(Names(writer, has_state, tuple(map(facts.get, _NAMES))), line)

    def set_last_times(self, count: int, time_us: int) -> None:
        """Change the times of the last observations."""
        for at in range(len(self) - count, len(self)):
            self._times[at] = time_us

    def span_us(self) -> Iterator[tuple[int, int]]:
        """Yield the first and the last time, if there is an observation."""
        if self._times:
            yield min(self._times), max(self._times)

    def numbers(self) -> frozenset[int]:
        """Return the numbers of all lines with observations."""
        return frozenset(self._lines)
