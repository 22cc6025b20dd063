"""The lines that one server wrote into a stream, and how they compare with those of another stream."""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Mapping, Sequence
from pathlib import PurePosixPath

import attrs

from raftviz.core.sim.units import US_PER_S
from raftviz.extras.report.attribution.log_parts import LineStream, LogPart
from raftviz.extras.report.attribution.mixed_lines import TWO_STARTS_US
from raftviz.extras.report.attribution.name_forms import is_server_file

UNKNOWN_WRITER = "this server"
"""The name of a server if neither its lines nor a file give it one."""

_COMMON_SECONDS = 2
"""If two logs have the same lines in more seconds than this, one is a copy."""

_COMPARED = 1_000
"""The number of times that show whether two logs differ."""


@attrs.define(eq=False)
class OwnLog:
    """A stream that one server wrote."""

    parts: list[LogPart]
    server: str
    hint: str
    """The name in the prefix of the lines, or else the name of the file."""
    stream: LineStream = attrs.field(init=False)
    start_us: int = attrs.field(init=False)
    end_us: int = attrs.field(init=False)

    def __attrs_post_init__(self) -> None:
        self.stream = self.parts[0].stream
        self.start_us = min(part.start_us for part in self.parts)
        self.end_us = max(part.end_us for part in self.parts)

    @property
    def is_timed(self) -> bool:
        """Whether the times of the lines are known."""
        return any(part.is_timed for part in self.parts)

    @property
    def others(self) -> set[str]:
        """The names that certainly mean other servers."""
        return {
            name for part in self.parts for signature in part.first_us for name in signature.others
        }

    def overlaps(self, other: "OwnLog") -> bool:
        """Return whether two logs can cover the same time."""
        if not (self.is_timed and other.is_timed):
            return True
        if self.is_restart_of(other) or other.is_restart_of(self):
            return False
        return self.start_us < other.end_us and other.start_us < self.end_us

    def is_restart_of(self, earlier: "OwnLog") -> bool:
        """Return whether a process seems to overlap the previous one only because its banner has whole seconds."""
        mine, theirs, first = self.stream.writer, earlier.stream.writer, self.parts[0]
        if not mine.host or mine.pid == theirs.pid or mine._replace(pid=theirs.pid) != theirs:
            return False
        exact_us = next((time_us for time_us in first.times if time_us % US_PER_S), None)
        return (
            first.has_start
            and self.start_us % US_PER_S == 0
            and self.start_us < earlier.end_us < self.start_us + US_PER_S
            and (exact_us is None or earlier.end_us < exact_us)
        )

    def shares_host(self, later: "OwnLog") -> bool:
        """Return whether a later process on the same host can't be a restart, so that the host names no server."""
        mine, theirs = self.stream.writer, later.stream.writer
        if not mine.host or mine.pid == theirs.pid or mine._replace(pid=theirs.pid) != theirs:
            return False
        if self.is_restart_of(later) or later.is_restart_of(self):
            return False
        first, second = self.parts[0].signs, later.parts[0].signs
        gap_us = (
            second[0] + later.parts[0].log.precision_us - first[-1] if first and second else None
        )
        if gap_us is not None and gap_us < TWO_STARTS_US:
            return True
        # In one file, all lines of a process come before those of its restart.
        return (
            self.stream.file == later.stream.file
            and self.parts[0].place[2] > later.parts[0].place[2]
        )

    def hashes(self, other: "OwnLog") -> set[int]:
        """Return the hashes of the lines in the time that the other log covers too."""
        is_timed = self.is_timed and other.is_timed
        return {
            value
            for part in self.parts
            for time_us, value in zip(part.times, part.hashes, strict=True)
            if not is_timed or other.start_us <= time_us <= other.end_us
        }

    def is_simultaneous(self, other: "OwnLog") -> bool:
        """Return whether two logs have different lines at the same time, so that two servers wrote them."""
        if not self.overlaps(other):
            return False
        mine, theirs = self.hashes(other), other.hashes(self)
        if not (mine and theirs):
            return True
        return 2 * len(mine & theirs) <= min(len(mine), len(theirs))

    def is_apart(self, other: "OwnLog") -> bool:
        """Return whether the hints of two logs, or the times of all their lines, show two servers."""
        logs = self, other
        if self.hint != other.hint and (
            all(log.stream.writer.host or is_server_file(log.hint) for log in logs)
            or not (self.is_timed and other.is_timed)
        ):
            return True
        first, second = (log.parts[0].signs for log in logs)
        if not (first and second):
            return False
        start_us, end_us = max(first[0], second[0]), min(first[-1], second[-1])
        mine, theirs = (
            set(times[bisect_left(times, start_us) : bisect_right(times, end_us)][:_COMPARED])
            for times in (first, second)
        )
        return start_us < end_us and 2 * len(mine & theirs) <= min(len(mine), len(theirs))

    def is_copy(self, other: "OwnLog") -> bool:
        """Return whether two logs have so many lines in common that they are of one server."""
        if not (self.is_timed and self.overlaps(other)):
            return False
        mine, theirs = self.hashes(other), other.hashes(self)
        common = [
            (time_us, term)
            for part in (self.parts if mine == theirs else ())
            for time_us, term, value in zip(part.times, part.terms, part.hashes, strict=True)
            if value in theirs
        ]
        # Servers that start together write the same first lines.
        moments = {time_us // US_PER_S for time_us, _ in common}
        is_long, has_term = len(moments) > _COMMON_SECONDS, any(term >= 0 for _, term in common)
        can_be_two = self.hint != other.hint and not self._shares_unique_line(theirs)
        if self.parts[0].log.precision_us >= US_PER_S:
            # Candidates can time out in the same seconds again and again.
            return is_long and has_term and not can_be_two
        # The servers that receive one request can write the same line in the same millisecond.
        return is_long or (has_term and not can_be_two)

    def _shares_unique_line(self, hashes: set[int]) -> bool:
        """Return whether one of these lines names its writer or is that of a leader."""
        return any(
            value in hashes and (signature.own or signature.role == "leader" or signature.has_led)
            for part in self.parts
            for signature, value in zip(part.signatures, part.hashes, strict=True)
        )


def hints_of(parts: Sequence[LogPart]) -> Mapping[LineStream, str]:
    """Return how people know each stream: by its host, as “n1” for n1.log.2.gz, or as “a” for a/raft.log."""
    paths: dict[LineStream, tuple[str, PurePosixPath]] = {}
    folders: dict[str, set[PurePosixPath]] = defaultdict(set)
    for part in parts:
        inner, source = part.stream.writer.file, part.log.source
        path = PurePosixPath(inner.replace("\\", "/"))
        stem = path.name.split(".")[0] or source.stem or UNKNOWN_WRITER
        paths[part.stream] = stem, path.parent
        folders[stem].add(path.parent)
    return {
        stream: stream.writer.host or (len(folders[stem]) > 1 and folder.name) or stem
        for stream, (stem, folder) in paths.items()
    }
