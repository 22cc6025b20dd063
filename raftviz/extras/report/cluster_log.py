"""Join the logs of several servers to one account for each cluster, in the order of time."""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Collection, Generator, Iterator, Mapping, Sequence
from functools import partial
from heapq import merge
from itertools import combinations
from typing import Any, NamedTuple

from raftviz.extras.report.attribution import clusters
from raftviz.extras.report.attribution.log_parts import STEP, LogPart, parts_of
from raftviz.extras.report.attribution.name_forms import members_in, names_in
from raftviz.extras.report.attribution.own_logs import hints_of
from raftviz.extras.report.attribution.resets import by_resets
from raftviz.extras.report.attribution.server_list import ServerList
from raftviz.extras.report.attribution.writers import Writers
from raftviz.extras.report.observations import Sight
from raftviz.extras.report.patterns.log_facts import IDENTITY, SERVERS, role_in
from raftviz.extras.report.reading.log_file import LogFile
from raftviz.extras.report.reading.source_names import some_names
from raftviz.extras.report.times.cause_pairs import CAUSE_FACTS, Causes
from raftviz.extras.report.times.clocks import SET_CLOCK_US, Clocks, in_other_zones

NO_SERVERS = "none of the lines say which server wrote them. Write a pattern with a “server” group."

ONLY_NAMES = "the lines are from {}, but they say nothing about elections or problems. {}"

MAY_BE_DOUBLE = "The logs don't say whether {} is another name for {}."

MAY_BE_DOUBLES = "The logs don't say whether these are other names for {1}: {0}."

UNSET_CLOCK = (
    "Some timestamps in {} are in the 1970s because a clock wasn't set. raftviz ignores them."
)

NO_ZONE = "Times without a time zone are shown as written. The rest are in UTC."

UNRELATED_CLOCKS = (
    "The clocks on {} can't be compared because {}. That makes the order of their lines uncertain."
)

AMBIGUOUS_CLOCKS = "The logs only show how much the clocks differ, not which one is wrong."

CLOCKS_BY_TERMS = (
    "The only sign of a wrong clock is the order of the terms. But if a server lost its data, a lower term "
    "could have been won later. In that case, the clocks may be right and the corrected times wrong."
)

_NUMBERS = ("term", "message_term", "index", "log_term", "commit", "led_term")


def clusters_in(files: Sequence[LogFile]) -> Generator[None, None, list["ClusterLog"]]:
    """Return at least one cluster. The main one is the last. Work in small steps. Raises ScriptError."""
    parts: list[LogPart] = []
    for at, file in enumerate(files):
        parts += yield from parts_of(file, at)
    hints = hints_of(parts)
    found: list[ClusterLog] = []
    for run in clusters.by_runs(parts):
        groups = yield from clusters.by_ids(run)
        for name, group in sorted(groups.items(), key=lambda pair: _importance(pair[1])):
            writers = Writers(group, hints)
            yield from writers.finding()
            first = len(found)
            found += [ClusterLog(files, own, writers, name) for own in (yield from _lives(writers))]
            for part in writers.left_out if found[first:] else ():
                min(found[first:], key=partial(_distance, part)).strays.append(part)
            if writers.is_mixed and not found[first:]:
                found.append(ClusterLog(files, (), writers, name))
    if not found:
        pattern = files[0].pattern
        raise files[0].error(
            ONLY_NAMES.format(pattern.title, pattern.fetch) if pattern.fetch else NO_SERVERS
        )
    if len(found) == 1:
        found[0].title = ""
    return found


def _lives(writers: Writers) -> Generator[None, None, list[list[LogPart]]]:
    """Divide the lines with a known server by their members, and where a cluster begins again."""
    found: list[list[LogPart]] = []
    for members in clusters.by_members(writers.parts, writers.names):
        for period in (yield from by_resets(members, writers.names)):
            found += yield from clusters.by_fresh_starts(period)
    return found


def _distance(part: LogPart, log: "ClusterLog") -> int:
    """Return how far some lines are from the time of a cluster, in µs."""
    start_us, end_us = log.span_us()
    return max(0, start_us - part.end_us, part.start_us - end_us)


def _importance(parts: Sequence[LogPart]) -> tuple[int, int]:
    return max(part.end_us for part in parts), sum(map(len, parts))


class _SignsOfLife(NamedTuple):
    """The times at which a server wrote lines: those of ``times`` from the place ``first`` until ``end``."""

    times: Sequence[int]
    first: int
    end: int


class ClusterLog:
    """What the logs of a cluster say about its servers, in the order of time."""

    def __init__(
        self, files: Sequence[LogFile], parts: Sequence[LogPart], writers: Writers, name: str
    ) -> None:
        """Without ``parts``, the cluster has only the lines whose writer is unknown."""
        self.files = files
        """All files, including those of other clusters."""
        self._list = ServerList(parts, writers)
        self._parts: dict[int, list[LogPart]] = defaultdict(list)
        for part in sorted(parts, key=lambda part: part.start_us):
            self._parts[self._list.number([part.server])].append(part)
        self.servers: Sequence[str] = self._list.shown
        """The names of the servers. The first one has the number 1."""
        self.strays: list[LogPart] = [] if parts else list(writers.left_out)
        """The lines whose writer is unknown."""
        self.title = f"cluster {name}" if name else _place_of(parts or self.strays)
        """What distinguishes this cluster from the others in the files, or "" if there is no other."""
        self.precision_us = max(part.log.precision_us for part in parts or self.strays)
        """How much later than its time a line can have been written."""
        self.assumptions = writers.assumptions
        """Sentences about the servers on which all statements depend."""
        self.notes = list(writers.notes)
        """Sentences about what could not be decided."""
        distinct = self._list.distinct()
        self.distinct_servers = [self.servers[server - 1] for server in distinct]
        """The names of the servers, without those that may only be other names of them."""
        self.notes += self._doubles(distinct)
        self._set_clock_us: int | None = None
        """If a clock was not set, earlier times than this one are unknown."""
        self._clocks = Clocks(Causes(), (), 0)
        self._alive = {server: _signs(own) for server, own in self._parts.items()}

    def __len__(self) -> int:
        return sum(len(part) for parts in self._parts.values() for part in parts)

    # Servers

    def _doubles(self, distinct: Sequence[int]) -> list[str]:
        """Return one sentence about all names that may only be other names of the distinct servers."""
        doubles = [server for server in range(1, len(self.servers) + 1) if server not in distinct]
        same = [
            server
            for server in distinct
            if any(self.may_be_same(server, other) for other in doubles)
        ]
        form = MAY_BE_DOUBLES if doubles[1:] else MAY_BE_DOUBLE
        names = ", ".join(self.servers[double - 1] for double in doubles)
        originals = " or ".join(self.servers[server - 1] for server in same)
        return [form.format(names, originals)] if doubles else []

    def has_own_log(self, server: int) -> bool:
        """Return whether a server wrote some of the lines. Other servers are only mentioned."""
        return server in self._parts

    def shares_file(self, server: int) -> bool:
        """Return whether the lines of a server are among those of others, so that some can be unassigned."""
        return any(not part.is_alone for part in self._parts.get(server, ()))

    def may_be_same(self, server: int, other: int) -> bool:
        """Return whether two numbers can mean one server, such as an id and an address that no line joins."""
        return self._list.may_be_same(server, other)

    def shows_follower(self, server: int, leader: int, facts: Mapping[str, Any]) -> bool:
        """Return whether a line that names a leader proves that its server is not this leader.

        Leaders write many such lines, too, and can call themselves by a name that no line joins to them.
        """
        is_stated = facts.get("role") == "follower" or facts.get("event") == "follows"
        is_other = is_stated or facts.get("from") == leader or not self.may_be_same(server, leader)
        return is_other and leader != server

    def covered_us(self, server: int) -> list[tuple[int, int]]:
        """Return the first and the last time of each continuous log of a server."""
        offset_us = self._offset_us(server)
        return sorted(
            (times[first] - offset_us, times[end - 1] - offset_us)
            for times, first, end in self._alive.get(server, ())
        )

    def next_line_after(self, server: int, time_us: int) -> int | None:
        """Return when a server wrote its first line after this time, or None if it wrote no line."""
        offset_us = self._offset_us(server)
        found = [
            times[at] - offset_us
            for times, first, end in self._alive.get(server, ())
            if (at := bisect_right(times, time_us + offset_us, first, end)) < end
        ]
        return min(found, default=None)

    def last_line_until(self, server: int, time_us: int) -> int | None:
        """Return when a server wrote its last line until this time, or None if it wrote no line."""
        offset_us = self._offset_us(server)
        found = [
            times[at - 1] - offset_us
            for times, first, end in self._alive.get(server, ())
            if (at := bisect_right(times, time_us + offset_us, first, end)) > first
        ]
        return max(found, default=None)

    def place_at(self, server: int, time_us: int) -> tuple[str, int] | None:
        """Return the file and the number of a line of any kind that a server wrote at exactly this time."""
        own_us = time_us + self._offset_us(server)
        for part in self._parts.get(server, ()):
            for times, lines in part.log.alive.values() if part.is_alone else ():
                at = bisect_right(times, own_us) - 1
                if times is part.signs and at >= 0 and times[at] == own_us:
                    return part.log.source.name, lines[at]
        return None

    # Clocks

    def correct_clocks(self) -> Iterator[None]:
        """Find out how much the clocks differ, and which ones were not set. Work in small steps."""
        yield from self._compare_clocks()
        zones = {has_zone for file in self.files for has_zone in file.zones}
        if zones == {True, False} and not self.is_all_utc:
            self.notes.append(NO_ZONE)
        dated = [
            (part.log.source.name, part.end_us - self._offset_us(server) < SET_CLOCK_US)
            for server, parts in self._parts.items()
            for part in parts
            if part.is_timed and part.log.time_kind == "date"
        ]
        unset = [name for name, is_unset in dated if is_unset]
        if 0 < len(unset) < len(dated):
            self._set_clock_us = SET_CLOCK_US
            self.notes.append(UNSET_CLOCK.format(some_names([*dict.fromkeys(unset)])))

    def _is_set(self, time_us: int) -> bool:
        return self._set_clock_us is None or time_us >= self._set_clock_us

    def _compare_clocks(self) -> Iterator[None]:
        timed = {
            server: parts
            for server, parts in self._parts.items()
            if any(part.is_timed for part in parts)
        }
        parts = [part for own in timed.values() for part in own]
        is_one_program = len({part.stream[:2] for part in parts}) == 1 and not clusters.has_dates(
            parts[0]
        )
        if len(timed) < 2 or is_one_program:
            return
        causes = Causes()
        for number, sight in enumerate(self.sights(CAUSE_FACTS)):
            if sight.is_timed:
                causes.note(sight)
            if number % STEP == 0:
                yield
        spans = {
            server: (own[0].start_us, max(part.end_us for part in own))
            for server, own in timed.items()
        }
        have_zones = all(part.log.utc_offset_us is not None for part in parts)
        suspects = set() if have_zones else in_other_zones(spans)
        in_utc = [server for server in sorted(timed) if self._has_zone(server)]
        local = timed.keys() - in_utc if in_utc else set()
        self._clocks = Clocks(causes, sorted(timed), self.precision_us, suspects | local, in_utc)
        if self._clocks.is_ambiguous:
            self.notes.append(AMBIGUOUS_CLOCKS)
        if self._clocks.rests_on_terms:
            self.notes.append(CLOCKS_BY_TERMS)
        pairs = [pair for pair in combinations(timed, 2) if self.clock_error_us(*pair) is None]
        if unrelated := sorted({server for pair in pairs for server in pair}):
            names = ", ".join(self.servers[server - 1] for server in unrelated)
            if suspects or local:
                why = "they may be in different time zones"
            else:
                why = "at least one of them is wrong"
            self.notes.append(UNRELATED_CLOCKS.format(names, why))

    def _has_zone(self, server: int) -> bool:
        parts = self._parts[server] if server else self.strays
        return {has_zone for part in parts for has_zone in part.log.zones} == {True}

    def is_utc(self, server: int) -> bool:
        """Return whether a server's times have a zone, or lines tie its clock to one that does. 0 is unknown."""
        if not server or self._has_zone(server):
            return self._has_zone(server)
        return any(
            self._has_zone(other) and self.are_clocks_checked(server, other)
            for other in self._parts
        )

    @property
    def is_all_utc(self) -> bool:
        """Whether all times are known to be in UTC."""
        timed = [
            server
            for server, parts in (*self._parts.items(), (0, self.strays))
            if any(part.is_timed for part in parts)
        ]
        return bool(timed) and all(map(self.is_utc, timed))

    def jumps_us(self, servers: Collection[int], start_us: int, end_us: int) -> list[int]:
        """Return how far the clocks of some servers can have jumped in a period. A jump back is negative."""
        jumps = {
            jump
            for server in servers
            for part in self._parts.get(server, ())
            for jump in part.log.jumps
            if start_us <= jump.time_us - self._offset_us(server) <= end_us
            and jump.size_us <= end_us - start_us
        }
        return [jump.size_us for jump in jumps]

    def clock_error_us(self, server: int, other: int) -> int | None:
        """Return how wrong the times of two servers can be relative to each other, or None if nothing limits this."""
        return self._clocks.error_us(server, other)

    def are_clocks_checked(self, server: int, other: int) -> bool:
        """Return whether lines prove ``clock_error_us``. Otherwise, nothing speaks against equal clocks."""
        return self._clocks.are_checked(server, other)

    @property
    def shifted_clocks(self) -> dict[str, int]:
        """How many µs the corrected clocks are ahead, for their files, or for the servers in a common file."""
        return {name: self._offset_us(server) for name, server in self._corrected().items()}

    @property
    def shift_errors_us(self) -> dict[str, int | None]:
        """How wrong each of the ``shifted_clocks`` can be. None means that the true shift can be any larger one."""
        return {
            name: self._clocks.shift_error_us(server) for name, server in self._corrected().items()
        }

    def _corrected(self) -> dict[str, int]:
        writers: dict[int, set[int]] = defaultdict(set)
        for server, parts in self._parts.items():
            for part in parts:
                writers[part.stream.file].add(server)
        return {
            self.files[file].source.name if len(servers) == 1 else self.servers[server - 1]: server
            for file, servers in sorted(writers.items())
            for server in sorted(servers)
            if self._offset_us(server)
        }

    def _offset_us(self, server: int) -> int:
        return self._clocks.offsets_us.get(server, 0)

    # Lines

    def span_us(self) -> tuple[int, int]:
        """Return the times of the first and of the last line about Raft."""
        every = [
            (part, self._offset_us(server)) for server, own in self._parts.items() for part in own
        ] or [(part, 0) for part in self.strays]
        timed = [
            (part, offset_us)
            for part, offset_us in every
            if part.is_timed and self._is_set(part.end_us - offset_us)
        ] or every
        return (
            min(part.start_us - offset_us for part, offset_us in timed),
            max(part.end_us - offset_us for part, offset_us in timed),
        )

    def whole_span_us(self) -> tuple[int, int]:
        """Like ``span_us``, but count the lines that name no writer, unless they may be on a wrong clock."""
        strays = [] if self._corrected() else [part for part in self.strays if part.is_timed]
        times = [time_us for part in strays for time_us in (part.start_us, part.end_us)]
        times = [*filter(self._is_set, times)]
        if not times or any(part.is_timed for own in self._parts.values() for part in own):
            times += self.span_us()
        return min(times), max(times)

    def first_line_us(self) -> int:
        """Return the time of the first line, even if it names no writer or isn't about Raft."""
        starts = [self.span_us()[0], self.whole_span_us()[0]]
        if not self._corrected():  # otherwise, these lines may be on a wrong clock
            starts += [file.span_us[0] for file in self.files if file.alive and not self.title]
        return min(starts)

    def sights(self, keys: frozenset[str] | None = None) -> Iterator[Sight]:
        """Yield what the lines say, in the order of time. With ``keys``: only lines with such a fact."""
        found = [
            self._sights_in(part, server, keys)
            for server, parts in self._parts.items()
            for part in parts
        ]
        steps = [-1 if file.is_reversed else 1 for file in self.files]
        return merge(
            *found, key=lambda sight: (sight.time_us, sight.file, steps[sight.file] * sight.line)
        )

    def stray_sights(self) -> Iterator[Sight]:
        """Yield what the lines without a known writer say, in the order of time. Their server is 0."""
        found = (self._sights_in(part.in_order(), 0, None) for part in self.strays)
        return merge(*found, key=lambda sight: sight.time_us)

    def _sights_in(
        self, part: LogPart, server: int, keys: frozenset[str] | None
    ) -> Iterator[Sight]:
        offset_us, file = self._offset_us(server), part.stream.file
        for observation in part.log.observations.chosen(part.numbers, keys):
            time_us, facts = (
                observation.time_us - offset_us,
                self._facts(observation.facts, observation.time_us),
            )
            is_timed = observation.is_timed and self._is_set(time_us)
            yield Sight(time_us, server, file, observation.line, facts, is_timed)

    def _facts(self, told: Mapping[str, str], time_us: int) -> dict[str, Any]:
        """Return what a line says, with servers and other numbers as integers."""
        facts: dict[str, Any] = {}
        for key, text in told.items():
            if key in SERVERS:
                facts[key] = self._list.number(names_in(text), time_us)
            elif key in _NUMBERS:
                facts[key] = int(text) if text.isdecimal() else 0
            elif key == "members":
                facts[key] = tuple(self._list.number([name], time_us) for name in members_in(text))
            elif key == "role":
                facts[key] = role_in(text)
            elif key not in IDENTITY:
                facts[key] = text if key in ("error", "subject") else text.lower()
        return facts


def _place_of(parts: Sequence[LogPart]) -> str:
    """Return where the lines of a cluster are, such as “test.log, lines 2 to 5”."""
    files = dict.fromkeys(part.log.source.name for part in parts)
    lines = [part.line(at) for part in parts for at in (0, -1)]
    if len(files) == 1:
        if min(lines) == max(lines):
            place = f"line {lines[0]}"
        else:
            place = f"lines {min(lines)} to {max(lines)}"
        return f"{parts[0].log.source.name}, {place}"
    return ", ".join(
        f"{name} from line {min(part.line(0) for part in parts if part.log.source.name == name)}"
        for name in files
    )


def _signs(parts: Sequence[LogPart]) -> list[_SignsOfLife]:
    """Return when a server wrote lines. If it has a stream for itself, lines that are not about Raft count."""
    found: list[_SignsOfLife] = []
    for part in (part for part in parts if part.is_timed):
        if part.is_alone:
            end = len(part.signs) if part.last_sign is None else part.last_sign
            signs = _SignsOfLife(part.signs, part.first_sign, end)
            if found and found[-1].times is signs.times and found[-1].end >= signs.first:
                before = found.pop()
                signs = _SignsOfLife(signs.times, before.first, max(before.end, end))
            found += [signs] if signs.first < signs.end else []
        else:
            found.append(_SignsOfLife(part.times, 0, len(part)))
    return found
