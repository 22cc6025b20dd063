"""Turn the lines of a run into files, and damage them as people do."""

import json
from datetime import UTC, datetime, timedelta, timezone

import attrs

from tests.extras.report.simulated_logs.cluster_view import SECOND

DAMAGES = {
    "level warn": 0.12,
    "some servers": 0.2,
    "one server": 0.25,
    "excerpt": 0.35,
    "own excerpts": 0.2,
    "only raft": 0.15,
    "shifted clocks": 0.15,
    "midnight": 0.08,
    "new year": 0.08,
    "time zone": 0.15,
    "seconds": 0.1,
    "unreadable times": 0.05,
    "reversed": 0.08,
    "crlf": 0.08,
    "odd file names": 0.25,
}
"""The kinds of damage that can be combined, each with its probability."""

LAYOUTS = ("files", "docker", "journal files", "merged", "cat", "grep", "compose", "journal")
"""How lines are divided into files, and which prefix they have. The first three have one file per server."""

_DAY = datetime(2026, 5, 6, 7, 8, 9, 123_000, tzinfo=UTC)


@attrs.frozen
class DamagedLogs:
    """Files, and what a reader of the report cannot see: the true line behind each line of text."""

    damages: frozenset
    layout: str
    files: dict
    """For each file name, pairs of a text and its ``LogLine``."""
    origin: datetime
    """The true time at which the run began."""
    shifts_us: dict
    """How far the clock of each server is ahead."""

    @property
    def lines(self):
        return [line for pairs in self.files.values() for _, line in pairs]

    @property
    def has_only_journal_times(self):
        return "unreadable times" in self.damages and "journal" in self.layout

    @property
    def precision_us(self):
        return SECOND if "seconds" in self.damages or self.has_only_journal_times else 1_000

    def save(self, folder):
        """Write the files to a folder, and return their paths."""
        end = "\r\n" if "crlf" in self.damages else "\n"
        for name, pairs in self.files.items():
            (folder / name).write_bytes("".join(text + end for text, _ in pairs).encode())
        return [folder / name for name in self.files]


def clean_logs(run, chance):
    """Return the complete log of each server, in its own file."""
    return _Damager(run, chance, frozenset(), "files").logs()


def damaged_logs(run, chance):
    """Return logs with random kinds of damage. At least one line is left."""
    while True:
        damages = frozenset(kind for kind, share in DAMAGES.items() if chance.random() < share)
        layout = chance.choice(("files", "files", *LAYOUTS))
        logs = _Damager(run, chance, damages, layout).logs()
        if logs.files and (damages or layout != "files"):
            return logs


class _Damager:
    def __init__(self, run, chance, damages, layout):
        self._run, self._chance, self._damages, self._layout = run, chance, damages, layout
        self._form = chance.choice(run.log.forms)
        self._zone = timezone(timedelta(hours=2)) if "time zone" in damages else UTC
        self._origin = _DAY
        if damages & {"midnight", "new year"}:
            day = (2027, 1, 1) if "new year" in damages else (2026, 5, 7)
            before = timedelta(milliseconds=chance.randrange(run.end_us // 1_000))
            self._origin = datetime(*day, tzinfo=self._zone) - before
        self._shifts_us = dict.fromkeys(run.log.lines, 0)
        if "shifted clocks" in damages:
            for server in chance.sample(sorted(run.log.lines), chance.randint(1, 2)):
                size_us = chance.choice((40_000, 700_000, 5 * SECOND, 90 * SECOND))
                self._shifts_us[server] = chance.choice((-1, 1)) * size_us

    def logs(self):
        lines = self._kept_lines()
        groups = {self._file_name(server): own for server, own in lines.items()}
        if self._layout not in LAYOUTS[:3] and lines:
            together = [line for own in lines.values() for line in own]
            if self._layout not in ("cat", "grep"):
                together.sort(key=self._moment)
            groups = {"all.log": together}
        step = -1 if "reversed" in self._damages else 1
        files = {
            name: [(self._text(line), line) for line in own[::step]] for name, own in groups.items()
        }
        origin = self._origin
        if "unreadable times" in self._damages and "journal" in self._layout:
            origin = origin.astimezone(self._zone).replace(tzinfo=UTC)  # the journal names no zone
        return DamagedLogs(self._damages, self._layout, files, origin, self._shifts_us)

    def _excerpt(self):
        return sorted(self._chance.randint(-SECOND, self._run.end_us) for _ in range(2))

    def _kept_lines(self):
        chance, damages, run = self._chance, self._damages, self._run
        servers = chance.sample(sorted(run.log.lines), len(run.log.lines))
        if damages & {"one server", "some servers"}:
            servers = servers[
                : 1 if "one server" in damages else chance.randint(2, len(servers) - 1)
            ]
        span = self._excerpt() if "excerpt" in damages else (-SECOND, run.end_us)
        kept = {}
        for server in servers:
            start, end = self._excerpt() if "own excerpts" in damages else span
            lines = [line for line in run.log.lines[server] if start <= line.time_us <= end]
            if lines and damages & {"excerpt", "own excerpts"} and chance.random() < 0.3:
                first, last = sorted(chance.randrange(len(lines)) for _ in range(2))
                lines = lines[first : last + 1]  # this can cut the lines of one event apart
            if lines := [line for line in lines if self._passes_filters(line)]:
                kept[server] = lines
        return kept

    def _passes_filters(self, line):
        if "level warn" in self._damages and line.level == "info":
            return False
        if "only raft" in self._damages or self._layout == "grep":
            return "raft" in self._run.log.format(line, "", self._form)
        return bool(line.level) or self._layout != "merged"

    def _file_name(self, server):
        if "odd file names" in self._damages:
            return f"paste{'uvwxyz'[server - 1]}.txt"
        return f"{self._run.log.identities[server].name}.log"

    def _moment(self, line):
        return self._origin + timedelta(microseconds=line.time_us + self._shifts_us[line.server])

    def _time_text(self, moment):
        if "unreadable times" in self._damages:
            return "<time>"
        digits = "microseconds" if self._form == "json" else "milliseconds"
        text = moment.isoformat(timespec="seconds" if "seconds" in self._damages else digits)
        is_rfc_3339 = (self._run.log.program, self._form) == ("hashicorp", "json")
        return text.replace("+00:00", "Z").replace("+02:00", "+02:00" if is_rfc_3339 else "+0200")

    def _text(self, line):
        moment = self._moment(line).astimezone(self._zone)
        text = self._run.log.format(line, self._time_text(moment), self._form)
        name = self._run.log.identities[line.server].name
        if self._layout == "docker":
            time = f"{moment.astimezone(UTC):%Y-%m-%dT%H:%M:%S.%f}417Z"
            return json.dumps(
                {"log": f"{text}\n", "stream": "stderr", "time": time}, separators=(",", ":")
            )
        if self._layout == "grep":
            return f"{self._file_name(line.server)}:{text}"
        if self._layout == "compose":
            return f"{name:6} | {text}"
        if self._layout.startswith("journal"):
            time = f"{moment:%b %d %H:%M:%S}"
            return f"{time} {name} {self._run.log.unit}[{line.process}]: {text}"
        return text
