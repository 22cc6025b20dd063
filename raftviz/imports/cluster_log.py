"""Join the logs of several servers to one story, in the order of time."""

from array import array
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from heapq import merge
from operator import attrgetter
from typing import Any

from raftviz.imports.clocks import VOTE_FACTS, Votes, clock_offsets
from raftviz.imports.log_facts import IDENTITY, SERVERS, role_in
from raftviz.imports.log_file import LogFile
from raftviz.imports.observations import Sight
from raftviz.imports.server_names import ServerNames, members_in, writer_key
from raftviz.scenario.errors import ScriptError

_NUMBERS = ("term", "message_term", "index", "log_term", "commit")


STEP = 1_000
"""The number of lines that are used before the window can respond again."""


class ClusterLog:
    """What the logs of a cluster say about its servers, in the order of time."""

    def __init__(self, files: Sequence[LogFile]) -> None:
        """Join the logs of a cluster. Raises ScriptError if they do not belong together."""
        _check_clusters(files)
        self.files = files
        self._names = names = ServerNames(files)
        self.servers: Sequence[str] = names.shown
        """The names of the servers. The first one has the number 1."""
        _check_servers(files, names)
        self.precision_us = max((file.precision_us for file in files), default=0)
        """How much later than its time a line can have been written."""
        self.offsets_us = [0] * len(files)
        """For each file, how far its clock is ahead of the clocks of most other files."""
        self._alive: dict[int, list[tuple[Sequence[int], int]]] = defaultdict(list)

    def correct_clocks(self) -> Iterator[None]:
        """Find out how much the clocks differ, in small steps."""
        votes = Votes([file.span_us for file in self.files])
        for at in range(len(self.files)):
            for number, sight in enumerate(self._sights_in(at, VOTE_FACTS)):
                votes.note(at, sight)
                if number % STEP == 0:
                    yield
        self.offsets_us = clock_offsets(votes, len(self.files), self.precision_us)
        names = self._names
        for at, (file, offset) in enumerate(zip(self.files, self.offsets_us, strict=True)):
            if any(writer_key(file, one.name) in names.writers for one, _ in file.alive):
                for (writer, _), (times, _) in file.alive.items():
                    self._alive[names.of(writer_key(file, writer.name))].append((times, offset))
            else:
                own: dict[int, array[int]] = defaultdict(lambda: array("q"))
                for one in self._sights_in(at):
                    own[one.server].append(one.time_us)
                for server, times in own.items():
                    self._alive[server].append((times, 0))

    def __len__(self) -> int:
        return sum(len(file.observations) for file in self.files)

    def span_us(self) -> tuple[int, int]:
        """Return the times of the first and of the last line about Raft."""
        spans = [
            (first - offset, last - offset)
            for file, offset in zip(self.files, self.offsets_us, strict=True)
            for first, last in file.observations.span_us()
        ]
        return min(first for first, _ in spans), max(last for _, last in spans)

    def sights(self, keys: frozenset[str] | None = None) -> Iterator[Sight]:
        """Yield what the lines say, in the order of time. With ``keys``: only lines with such a fact."""
        files = [self._sights_in(at, keys) for at in range(len(self.files))]
        return merge(*files, key=attrgetter("time_us"))

    def _sights_in(self, file: int, keys: frozenset[str] | None = None) -> Iterator[Sight]:
        log, names, offset_us = self.files[file], self._names, self.offsets_us[file]
        for one in log.observations.chosen(None, keys):
            if server := names.about(one, log):
                yield Sight(
                    one.time_us - offset_us,
                    server,
                    file,
                    one.line,
                    _facts(one.facts, names),
                    one.is_timed,
                )

    def next_line_after(self, server: int, time_us: int) -> int | None:
        """Return when a server wrote its first line after this time, or None if it wrote no line."""
        found = [
            times[at] - offset
            for times, offset in self._alive.get(server, ())
            if (at := bisect_right(times, time_us + offset)) < len(times)
        ]
        return min(found, default=None)

    def last_line_until(self, server: int, time_us: int) -> int | None:
        """Return when a server wrote its last line until this time, or None if it wrote no line."""
        found = [
            times[at - 1] - offset
            for times, offset in self._alive.get(server, ())
            if (at := bisect_right(times, time_us + offset))
        ]
        return max(found, default=None)


def _facts(told: Mapping[str, str], names: ServerNames) -> dict[str, Any]:
    """Return what a line says, with servers and other numbers as integers."""
    facts: dict[str, Any] = {}
    for key, text in told.items():
        if key in SERVERS:
            facts[key] = names.of(text)
        elif key in _NUMBERS:
            facts[key] = int(text) if text.isdecimal() else 0
        elif key == "members":
            facts[key] = tuple(names.of(name) for name in members_in(text))
        elif key == "role":
            facts[key] = role_in(text)
        elif key not in IDENTITY:
            facts[key] = text.lower()
    return facts


def _check_clusters(files: Sequence[LogFile]) -> None:
    """Raise ScriptError if two files say that they are from different clusters."""
    first: tuple[str, LogFile] | None = None
    for file in files:
        for one, line in file.observations.names.items():
            cluster = one.facts.get("cluster")
            if cluster is None:
                continue
            if first is not None and first[0] != cluster:
                raise file.error(
                    f"this server is in the cluster {cluster}, but {first[1].source.name} is from the "
                    f"cluster {first[0]}. Open only the logs of one cluster.",
                    line,
                )
            first = cluster, file


def _check_servers(files: Sequence[LogFile], names: ServerNames) -> None:
    """Raise ScriptError if two files contain the same time of the same server."""
    seen: dict[int, list[tuple[int, int, LogFile]]] = defaultdict(list)
    for file in files:
        for (writer, _), (times, _) in file.alive.items():
            key = writer_key(file, writer.name)
            if key not in names.writers or not times:
                continue
            server, first, last = names.of(key), min(times), max(times)
            for start, end, other in seen[server]:
                if first < end and start < last:
                    raise ScriptError(
                        f"{other.source.name} and {file.source.name} are both logs of "
                        f"{names.shown[server - 1]}, from the same time. Leave out one of them."
                    )
            seen[server].append((first, last, file))
