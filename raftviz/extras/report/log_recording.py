"""Write the logs of a cluster as a recording, so that the window can show them.

Each line about Raft becomes an event, which quotes it. ``log_states`` says which values the event contains. Further
events name the violations that the lines prove, and say from when the state of a server is unknown.

If the logs cover more than three years, the recording has only the order of the lines.
"""

import json
from collections import defaultdict
from collections.abc import Iterator
from typing import Any, NamedTuple

from raftviz.core.recordings.schema import MAX_EVENTS, MAX_TIME_US, SCHEMA, VERSION
from raftviz.core.recordings.settings import encode_log_times
from raftviz.core.sim.time_display import DAY_US, TimeDisplay
from raftviz.core.sim.units import US_PER_MS, ms
from raftviz.extras.report.account import ClusterAccount
from raftviz.extras.report.conclusions.proofs import Contradiction
from raftviz.extras.report.log_messages import LogMessage, LogMessages
from raftviz.extras.report.log_states import LogStates, StateChange
from raftviz.extras.report.observations import Sight
from raftviz.extras.report.reading.log_file import quoted_lines
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display

JsonObject = dict[str, Any]

_UNTIMED_US = ms(20)
"""The distance between two events on the timeline if their times are unknown."""

_UNKNOWN_SERVER = "unknown"
"""A recording needs a server, also if no line names one."""


class QuotingEvent(NamedTuple):
    """The number of the event that shows a line of a log file, and this line in quotation marks."""

    number: int
    quotation: str


QuotingEvents = dict[tuple[str, int], QuotingEvent]
"""The events of a recording, by the name of a file and the number of a line."""


def line_place(file: str, line: int) -> str:
    """Return where a line is, such as “n1.log, line 12”."""
    return f"{file}, line {line}"


def recording_of(
    account: ClusterAccount, title: str, quoting: QuotingEvents, *, has_events: bool = True
) -> Iterator[str]:
    """Yield the lines of a recording, and fill ``quoting``. Raises ScriptError if there are too many events."""
    times = _times_of(account)
    header = {
        "schema": SCHEMA,
        "version": VERSION,
        "title": title,
        "servers": list(account.log.servers) or [_UNKNOWN_SERVER],
        "logs": encode_log_times(times),
    }
    yield json.dumps(header, ensure_ascii=False)
    if not has_events:
        return
    if len(account.log) > MAX_EVENTS:
        raise ScriptError(
            f"these logs have {counted(len(account.log), 'line')} about Raft, but a recording can only hold "
            f"{MAX_EVENTS:,}. Use just the part that matters, or read the report instead"
        )
    for number, event in enumerate(_EventWriter(account).events(quoting)):
        if not times.is_known:
            event["time_us"] = number * _UNTIMED_US
        yield json.dumps(event, ensure_ascii=False)


def _times_of(account: ClusterAccount) -> TimeDisplay:
    kinds = {file.time_kind for file in account.log.files}
    if "none" in kinds or account.end_us - account.zero_us > MAX_TIME_US:
        return TimeDisplay(is_known=False)
    precision_us = max(US_PER_MS, account.log.precision_us)
    if "relative" in kinds and not account.has_dates:
        return TimeDisplay(start_us=max(0, account.zero_us), precision_us=precision_us)
    return TimeDisplay(account.zero_us % DAY_US, precision_us=precision_us)


class _EventWriter:
    def __init__(self, account: ClusterAccount) -> None:
        self._account = account
        self._messages = LogMessages(account)

    def _name(self, server: int) -> str:
        return self._account.log.servers[server - 1]

    def events(self, quoting: QuotingEvents) -> Iterator[JsonObject]:
        """Yield the events in the order of time, and add those that quote a line to ``quoting``."""
        log, states = self._account.log, LogStates(self._account)
        texts = [quoted_lines(file) for file in log.files]
        proved: dict[tuple[int, int], list[Contradiction]] = defaultdict(list)
        for finding in self._account.violations:
            proved[finding.second.file, finding.second.line].append(finding)
        numbers = {
            (finding.first.file, finding.first.line): -1 for finding in self._account.violations
        }
        count = 0
        for sight in log.sights():
            place = sight.file, sight.line
            if place in numbers:
                numbers[place] = count
            name, text = log.files[sight.file].source.name, texts[sight.file][sight.line]
            quotation = f"“{for_display(text)}”"
            quoting[name, sight.line] = QuotingEvent(count, quotation)
            reason = _reason(f"{line_place(name, sight.line)}: {quotation}")
            events = [self._event(sight, text, states.state_in(sight)) | {"reasons": [reason]}]
            events += [
                self._violation(finding, numbers[finding.first.file, finding.first.line])
                for finding in proved.pop(place, ())
            ]
            events += [self._change(change, sight) for change in states.changes_after(sight)]
            count += len(events)
            yield from events

    def _note(self, server: int, sight: Sight, text: str) -> JsonObject:
        time_us = max(0, sight.time_us - self._account.zero_us)  # a first line can lack its time
        return {"kind": "note", "part": self._name(server), "time_us": time_us, "text": text}

    def _violation(self, finding: Contradiction, earlier: int) -> JsonObject:
        data = self._note(finding.second.server, finding.second, finding.explanation)
        return data | {
            "violates": finding.property.name,
            "cause": earlier if earlier >= 0 else None,
        }

    def _change(self, change: StateChange, sight: Sight) -> JsonObject:
        data = self._note(change.server, sight, change.text)
        return data | {"state": change.state, "reasons": [_reason(change.why)]}

    def _event(self, sight: Sight, text: str, state: JsonObject) -> JsonObject:
        data = self._note(sight.server, sight, for_display(text))
        if message := self._messages.received(sight):
            data |= {"kind": "deliver", "message": self._message(message, sight)}
        elif sight.facts.get("event") == "timeout":
            data["kind"] = "timeout"
        if data["kind"] != "note":
            del data["text"]
        if state:
            data["state"] = state
        if sends := [self._message(message, sight) for message in self._messages.sent(sight)]:
            data["sends"] = sends
        return data

    def _message(self, message: LogMessage, sight: Sight) -> JsonObject:
        kind, sender, receiver, term = message.route
        if message.id and receiver == sight.server:
            return {"id": message.id}  # the event that sent this message contains the rest
        data: JsonObject = {"type": kind, "to": self._name(receiver)}
        data |= {"id": message.id} if message.id else {"from": self._name(sender)}
        if term:
            data["term"] = term
        if kind == "RequestVoteResponse" and sight.facts.keys() & {
            "voter",
            "voted_for",
            "refuser",
            "refused",
        }:
            data["vote_granted"] = not sight.facts.keys() & {"refuser", "refused"}
        return data


def _reason(sentence: str) -> JsonObject:
    return {"sentence": sentence}
