"""Turn a finding into a short recording that opens on the stage.

It stops on the message with the mistake, and omits the requests with which raftviz then found out the
state of the server. Of a long run of copies, it has only the end.
"""

import json
from collections.abc import Iterable, Iterator
from itertools import takewhile

import attrs

from raftviz.core.explain.events.subject import MISTAKE
from raftviz.core.recordings import schema
from raftviz.core.recordings.address_map import Names
from raftviz.core.recordings.entries import Entries
from raftviz.core.recordings.field_converters import JsonObject
from raftviz.core.recordings.log_changes import ReadLog, encode_whole_log
from raftviz.core.recordings.messages import encode_message
from raftviz.core.recordings.server_builder import DecodeContext, unknown_host
from raftviz.core.recordings.server_changes import encode_host_delta
from raftviz.core.reference.rulebook import RULES
from raftviz.core.sim.host import Disk
from raftviz.core.sim.partial_state import PartlyKnownHost
from raftviz.extras.check.message_text import action_text, decision_text, is_known, message_text
from raftviz.extras.check.playing_times import FLIGHT_US, LONG_PAUSE_US, TimedEvent, timed_events
from raftviz.extras.check.report import Finding, Severity
from raftviz.extras.check.shown_state import ShownState
from raftviz.extras.check.transcript import Event, EventKind, OtherMessage, SentMessage, Transcript
from raftviz.raft.cluster import Options
from raftviz.raft.log import Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
    RequestVoteRequest,
)
from raftviz.raft.server import Persistent, Server
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display

_SERVING = (EventKind.APPLY, EventKind.APPLY_SNAPSHOT, EventKind.DELIVER)
"""If an event of these kinds has an index, the server has sent something on ``applyCh``."""

_LAST_SERVED = 3
"""After a wrong message on ``applyCh``, the stage lists this number of the last ones."""


def recording_of(finding: Finding) -> str:
    """Return the text of a recording in JSON Lines. Its last event has the sentence of the finding."""
    lines = _TranscriptWriter(_with_guilty_event(finding)).lines(finding)
    return "".join(f"{json.dumps(line, ensure_ascii=False)}\n" for line in lines)


def _with_guilty_event(finding: Finding) -> Transcript:
    """Among copies, the mistake against some rules precedes the last messages, which only prove it."""
    transcript, last = finding.transcript, finding.transcript.guilty_position
    if not (transcript.has_copies and finding.proves_rule):
        return transcript
    own = {
        at: event for at, event in enumerate(transcript.events) if event.server == transcript.tested
    }
    sent = {at: event.sends[0].message for at, event in own.items() if event.sends}
    installs = [at for at, event in own.items() if event.kind is EventKind.APPLY_SNAPSHOT]
    if finding.rule == "install" and installs and isinstance(sent.get(last), RequestVoteRequest):
        return attrs.evolve(transcript, guilty=installs[-1], probe=last)
    rejections = [
        at
        for at, message in sent.items()
        if isinstance(message, AppendEntriesResponse) and not message.success
    ]
    if finding.rule == "entries-match" and rejections and finding.severity is Severity.LIVENESS:
        return attrs.evolve(transcript, guilty=rejections[-1])
    return transcript


def _service_values(shown: ShownState) -> JsonObject:
    """Name the entries that a server has just skipped, repeated, taken back or applied."""
    now = shown.served[-1]
    end = shown.served[-2][-1] if shown.served[1:] else now[0] - 1
    is_snapshot, values = now[0] == 0, JsonObject()
    if now[-1] < end if is_snapshot else now[0] != end + 1:
        values["note"] = f"applyCh: {' → '.join(map(_served_text, shown.served[-_LAST_SERVED:]))}"
    indexes = range(now[-1] + 1, end + 1) if is_snapshot else range(end + 1, now[0]) or now[-1:]
    if indexes and shown.has_positions:
        values |= {"first": indexes[0], "last": indexes[-1]}
    return values if _is_valid(now[-1]) else {}


def _served_text(indexes: range) -> str:
    if indexes[0] == 0:
        return f"snapshot\N{NO-BREAK SPACE}{indexes[-1]}"
    return f"{indexes[0]}–{indexes[-1]}" if indexes[1:] else str(indexes[0])


class _TranscriptWriter:
    def __init__(self, transcript: Transcript) -> None:
        self._transcript, self._tested = transcript, transcript.tested
        self._names = names = Names.of_size(transcript.size)
        blank = Options().blank
        self._context = DecodeContext(names, Entries(names, {}), blank)
        self._hosts = {id_: unknown_host(id_, blank) for id_ in range(1, transcript.size + 1)}
        programs, terms = self._hosts if transcript.has_copies else [self._tested], dict[int, int]()
        self._shown = {id_: ShownState(id_, terms) for id_ in programs}
        self._ids: dict[SentMessage, str] = {}
        self._earlier, self._events = timed_events(transcript)
        self._responses = {
            sent for event in transcript.events if event.message for sent in event.sends
        }
        self._ended = {event.event.message for event in self._events}
        self._end_us = max((event.time_us for event in self._events), default=0) + FLIGHT_US // 2

    def lines(self, finding: Finding) -> Iterator[JsonObject]:
        name, has_copies = self._names.of(self._tested), self._transcript.has_copies
        whose = "Every server runs your program" if has_copies else f"{name} runs your program"
        yield {
            "schema": schema.SCHEMA,
            "version": schema.VERSION,
            "title": finding.title if has_copies else f"{finding.title} ({whose})",
            "servers": self._transcript.size,
            **({} if has_copies else {schema.OWN_SERVER: name}),
        }
        yield from self._start()
        lines = [
            self._note(
                0, "The times in this recording aren't real, and repeated events are left out."
            ),
            self._note(0, f"{whose}. You only see what the messages prove."),
        ]
        last = self._note(self._end_us, for_display(finding.sentence))
        last["reasons"][0] |= {"id": MISTAKE, "section": RULES[finding.rule].section}
        own = [event for event in self._events if event.event.kind is not EventKind.LOSE]
        guilty = next(
            (event for event in reversed(own) if event.event.server == self._tested), None
        )
        for timed in self._events:
            lines += self._lines_of(timed, finding.rule if timed is guilty else "")
            if timed is guilty:
                last["cause"] = len(lines) - 1
                if timed.event.index > 0 and timed.event.kind in _SERVING:
                    last["reasons"][0]["values"] = _service_values(self._shown[self._tested])
        yield from (*lines, last)

    def _start(self) -> Iterator[JsonObject]:
        """Yield the states after the events that only prepare the situation."""
        servers = {
            id_: Server(id_, current_term=self._transcript.first_term) for id_ in self._hosts
        }
        self._follow(self._earlier)
        servers |= {event.server: event.state for event in self._earlier if event.state}
        for id_, server in servers.items():
            state = self._shown_state(id_) if id_ in self._shown else self._changes(server)
            yield {"kind": "start", "part": self._names.of(id_), "state": state}

    def _follow(self, events: Iterable[Event]) -> None:
        for event in events:
            if event.server in self._shown:
                self._shown[event.server].follow(event)

    def _note(self, time_us: int, sentence: str) -> JsonObject:
        return {
            "kind": "note",
            "time_us": time_us,
            "part": self._names.of(self._tested),
            "text": "your program",
            "reasons": [{"sentence": sentence, "notable": True}],
        }

    def _lines_of(self, timed: TimedEvent, broken_rule: str) -> Iterator[JsonObject]:
        """Yield the lines of an event. Only the guilty event has a ``broken_rule``."""
        event, name = timed.event, self._names.of(timed.event.server)
        line: JsonObject = {"kind": "note", "time_us": timed.time_us, "part": name}
        if timed.omitted and event.server in self._shown:
            before = self._shown_state(event.server)
            self._follow(timed.omitted)
            if (state := self._shown_state(event.server)) != before:
                yield line | {"text": "handled messages that aren't shown", "state": state}
        if timed.left_out:
            repetitions = counted(timed.left_out, "repeated event")
            yield self._note(timed.time_us, f"The recording skips {repetitions} here.")
        if event.kind is EventKind.LOSE:
            if event.message is not None and is_known(event.message.message):
                message = self._arrival(event.message)
                yield line | {"kind": "lose", "part": schema.NETWORK_NAME, "message": message}
            return
        if event.kind is EventKind.RESTART:
            crash = {"act": f"crash {name}", "state": {"status": "crashed"}}
            yield line | {"kind": "act", "time_us": timed.time_us - LONG_PAUSE_US, **crash}
        line |= self._kind_fields(event)
        if event.state is not None:
            line["state"] = self._changes(event.state)
        else:
            line["state"] = self._state_after(event, broken_rule)
            if sentence := decision_text(event) or self._service_sentence(event):
                is_notable = event.server == self._tested or event.kind is EventKind.CALL
                line["reasons"] = [{"sentence": for_display(sentence), "notable": is_notable}]
        yield line | {
            "sends": [
                self._departure(message) for message in event.sends if is_known(message.message)
            ]
        }

    def _kind_fields(self, event: Event) -> JsonObject:
        """Return the kind of an event, unless it is a note, and the fields that only this kind has."""
        if event.kind is EventKind.RESTART:
            return {"kind": "act", "act": f"restart {self._names.of(event.server)}"}
        if event.kind is EventKind.TIMEOUT and self._is_timeout(event):
            return {"kind": "timeout"}
        if event.message is None:
            text = action_text(event) or f"sent {counted(len(event.sends), 'request')}"
            return {"text": for_display(text)}
        if is_known(event.message.message):
            return {"kind": "deliver", "message": self._arrival(event.message)}
        return {"text": for_display(f"received {message_text(event.message.message)}")}

    def _service_sentence(self, event: Event) -> str:
        """Among copies, what passes between a server and its service is the subject."""
        is_told = self._transcript.has_copies and event.kind is not EventKind.RESTART
        action = action_text(event) if is_told else ""
        return action and f"{self._names.of(event.server)} {action}."

    def _state_after(self, event: Event, broken_rule: str) -> JsonObject:
        """The guilty event already shows what only the probe has found out."""
        shown, transcript = self._shown[event.server], self._transcript
        before, shown.broken_rule = shown.log, broken_rule
        shown.follow(event)
        if broken_rule:
            probe = () if transcript.probe is None else transcript.events[transcript.probe :]
            own = (other_event for other_event in probe if other_event.server == event.server)
            unchanged = takewhile(
                lambda other_event: other_event.kind is not EventKind.DELIVER, own
            )
            shown.reveal(before, transcript.lost, unchanged)
        return self._shown_state(event.server)

    def _is_timeout(self, event: Event) -> bool:
        """Of the tested server's requests, only the first vote request of a term proves a timeout."""
        request = event.sends[0].message if event.sends else None
        if event.state is None:
            return isinstance(request, RequestVoteRequest) and (
                request.term > self._shown[event.server].campaign_term
            )
        is_new_term = event.state.current_term > self._hosts[event.server].server.current_term
        return is_new_term or isinstance(request, AppendEntriesRequest)

    # States

    def _changes(self, server: Server) -> JsonObject:
        """The timers of the other servers fire only on demand, so the recording has none."""
        unknown = {"timer"} | (set() if _is_valid_log(server.log) else {"log", "durable"})
        disk = Disk(Persistent(server.current_term, server.voted_for, server.log))
        before, after = (
            self._hosts[server.id],
            PartlyKnownHost(server, disk, unknown=frozenset(unknown)),
        )
        self._hosts[server.id] = after
        return _with_valid_numbers(encode_host_delta(before, after, self._context))

    def _shown_state(self, server: int) -> JsonObject:
        shown = self._shown[server]
        log = shown.log
        state: JsonObject = {
            "status": "up",
            "role": shown.role,
            "current_term": shown.term,
            "voted_for": shown.voted_for and self._names.of(shown.voted_for),
            "log": None,
            "commit_index": shown.commit_index,
            "last_applied": shown.last_applied,
        }
        if log is not None and _is_valid_log(log):
            is_hidden = log.snapshot_index not in (0, *shown.snapshot_terms)
            state["log"] = encode_whole_log(ReadLog(log, is_hidden), self._names)
        return _with_valid_numbers(state)

    # Messages

    def _fields(self, sent: SentMessage) -> JsonObject:
        """Values that a recording cannot contain, such as negative indexes, become unknown."""
        message = sent.message
        if isinstance(message, OtherMessage):
            kind = "InstallSnapshotResponse" if sent in self._responses else "InstallSnapshot"
            data = _with_valid_numbers({"type": kind, "term": message.term})
        else:
            data = _with_valid_numbers(encode_message(message, sent.sender, self._context))
        if isinstance(message, InstallSnapshotRequest):
            data["offset"] = data["data"] = data["done"] = None
        elif isinstance(message, AppendEntriesRequest):
            terms = [entry.term for entry in message.entries]
            if not all(map(_is_valid, (message.prev_log_index, message.last_new_index, *terms))):
                data["entries"] = None
        elif isinstance(message, AppendEntriesResponse) and sent.sender in self._shown:
            data["conflict_index"] = data["conflict_term"] = None
        ends = {"from": self._names.of(sent.sender), "to": self._names.of(sent.receiver)}
        return ends | {key: value for key, value in data.items() if value is not None}

    def _departure(self, sent: SentMessage) -> JsonObject:
        """A message that neither arrives nor is lost is still on its way at the end."""
        self._ids[sent] = id_ = f"m{len(self._ids) + 1}"
        arrival = {} if sent in self._ended else {"arrives_us": self._end_us + FLIGHT_US // 2}
        return {"id": id_, **self._fields(sent), **arrival}

    def _arrival(self, sent: SentMessage) -> JsonObject:
        """A duplicate has no id, because an id arrives only once."""
        id_, self._ids[sent] = self._ids.get(sent), ""
        return {"id": id_} if id_ else self._fields(sent)


def _is_valid(number: int) -> bool:
    return 0 <= number < schema.MAX_NUMBER


def _is_valid_log(log: Log) -> bool:
    return all(map(_is_valid, (log.last_index, log.snapshot_term, *(entry.term for entry in log))))


def _with_valid_numbers(data: JsonObject) -> JsonObject:
    return {
        key: None if type(value) is int and not _is_valid(value) else value
        for key, value in data.items()
    }
