"""Functions that write and read recordings for tests, from a history or from single lines."""

import json
from typing import Any

import attrs
from msgspec.structs import replace

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import Violation
from raftviz.core.recordings.reader import RecordingReader
from raftviz.core.recordings.writer import recording_lines
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.sim.history import History, Record
from raftviz.core.sim.host import Host
from raftviz.system.input_errors import ScriptError

JsonObject = dict[str, Any]

HEADER: JsonObject = {"schema": "raftviz-trace", "version": 1, "servers": 3}


@attrs.frozen
class ParsedRecording:
    """The contents of a recording, and the violations that it shows."""

    history: History
    violations: list[Violation]
    title: str

    @property
    def records(self) -> list[Record]:
        """The events of the main branch."""
        return list(self.history.root.records())

    @property
    def violated_properties(self) -> list[str]:
        """The names of the violated properties, in the order of the violations."""
        return [violation.property.name for violation in self.violations]

    def host(self, server: int, count: int | None = None) -> Host:
        """Return the state of a server after ``count`` events, or at the end."""
        root = self.history.root
        return self.history.host_at(root, server, len(root) if count is None else count)


def read_bytes(data: bytes) -> ParsedRecording:
    """Read a recording from the bytes of a file. Raises ScriptError."""
    checkers: list[Checker] = []

    def watch(history: History) -> Checker:
        checkers.append(Checker(history))
        return checkers[0]

    reader = RecordingReader(lambda: data.splitlines(keepends=True), watch)
    for _ in reader.read():
        pass
    return ParsedRecording(reader.history, checkers[0].violations, reader.title)


def read_history(data: bytes) -> History:
    """Read a recording without checking any property. Raises ScriptError."""
    reader = RecordingReader(lambda: data.splitlines(keepends=True))
    for _ in reader.read():
        pass
    return reader.history


def recording_file(*lines: JsonObject | str, header: JsonObject | None = None) -> bytes:
    """Return the bytes of a file with a header and these lines."""
    objects = [HEADER if header is None else header, *lines]
    texts = [line if isinstance(line, str) else json.dumps(line) for line in objects]
    return "".join(f"{text}\n" for text in texts).encode()


def read(*lines: JsonObject, **header: Any) -> ParsedRecording:
    """Read these lines after a header with three servers. ``header`` changes fields of the header."""
    return read_bytes(recording_file(*lines, header={**HEADER, **header}))


def read_error(*lines: JsonObject | str, **header: Any) -> ScriptError:
    """Return the error that these lines cause."""
    return read_error_of(recording_file(*lines, header={**HEADER, **header}))


def read_error_of(data: bytes) -> ScriptError:
    """Return the error that a file causes."""
    try:
        read_bytes(data)
    except ScriptError as error:
        return error
    raise AssertionError("it was read")


def write_recording(history: History, title: str = "") -> bytes:
    """Return the bytes of a recording with this history."""
    return "".join(f"{line}\n" for line in recording_lines(history, title)).encode()


def lines_of(data: bytes) -> list[JsonObject]:
    """Return the JSON objects in the lines of a file."""
    return [json.loads(line) for line in data.splitlines()]


def events_of(data: bytes) -> list[JsonObject]:
    """Return the events in a file."""
    return [line for line in lines_of(data) if "time_us" in line and line["kind"] != "branch"]


def assert_same_histories(history: History, other: History) -> None:
    """Fail if the start, the branches or the records of two histories differ."""
    assert history.start == other.start
    assert [_shape(branch) for branch in history.branches] == [_shape(b) for b in other.branches]
    for ours, theirs in zip(history.branches, other.branches, strict=True):
        for number in range(ours.fork, len(ours)):
            mine, its = (_as_recorded(branch[number]) for branch in (ours, theirs))
            assert mine == its, f"{ours.name}: event {number} differs"
    assert trace_hash(history) == trace_hash(other)


def _as_recorded(record):
    """Leave out ``heard_us``, the only field that recordings do not contain."""
    if not isinstance(record.after, Host):
        return record
    before, after = (replace(it, heard_us=None) for it in (record.before, record.after))
    return replace(record, before=before, after=after)


def _shape(branch: Any) -> tuple[Any, ...]:
    return (branch.number, branch.label, branch.fork, branch.forked_us, branch.hidden, len(branch))
