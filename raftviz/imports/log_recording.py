"""Write the logs of a cluster as a recording, so that the window can show them.

Each line about Raft becomes an event with the values that the line contains. All other values stay
unknown. Each event quotes its line of the log, or says what raftviz concluded.
"""

import json
from collections import defaultdict
from collections.abc import Iterator
from operator import itemgetter
from typing import Any

from raftviz.imports.log_file import quoted_lines
from raftviz.imports.log_messages import LogMessage, LogMessages
from raftviz.imports.observations import Sight
from raftviz.imports.story import Story
from raftviz.raft.plurals import counted
from raftviz.raft.quorum import majority
from raftviz.recordings.schema import MAX_EVENTS, NOBODY, ROLES, SCHEMA, VERSION
from raftviz.scenario.errors import ScriptError
from raftviz.system.text_rules import for_display

Told = dict[str, Any]

_FIELDS = {
    "term": "current_term",
    "index": "last_log_index",
    "log_term": "last_log_term",
    "commit": "commit_index",
}
"""The fields of a recording for the numbers in a log."""


def recording_of(story: Story, title: str, *, has_events: bool = True) -> Iterator[str]:
    """Yield the lines of a recording. Raises ScriptError if there are too many events."""
    header = {
        "schema": SCHEMA,
        "version": VERSION,
        "title": title,
        "servers": list(story.log.servers),
    }
    yield json.dumps(header, ensure_ascii=False)
    if not has_events:
        return
    if len(story.log) > MAX_EVENTS:
        raise ScriptError(
            f"these logs contain {counted(len(story.log), 'line')} about Raft, but a recording contains at "
            f"most {MAX_EVENTS:,}. Use only the part of the logs that matters, or read the report"
        )
    for event in _EventWriter(story).events():
        yield json.dumps(event, ensure_ascii=False)


class _EventWriter:
    def __init__(self, story: Story) -> None:
        self._story = story
        self._messages = LogMessages(story)
        self._granted: dict[int, set[int]] = defaultdict(set)
        self._roles: dict[int, str] = {}

    def events(self) -> Iterator[Told]:
        """Yield the events in the order of time, with those that the logs do not mention."""
        concluded = sorted(self._concluded(), key=itemgetter("time_us"), reverse=True)
        texts = [quoted_lines(file) for file in self._story.log.files]
        for sight in self._story.log.sights():
            event = self._event(sight, texts[sight.file][sight.line])
            while concluded and concluded[-1]["time_us"] < event["time_us"]:
                yield concluded.pop()
            yield event
        yield from reversed(concluded)

    def _concluded(self) -> Iterator[Told]:
        """Yield the crashes and pauses, which no line mentions."""
        for one in self._story.events:
            name, time_us = self._story.name(one.server), one.first.time_us
            if one.kind == "paused":
                why = f"{name} was probably paused, because its log contains no line until it continued"
                yield self._conclusion(one.server, time_us, "paused", why)
                yield self._conclusion(one.server, one.last.time_us - 1, "up", why)
            elif one.kind in ("crashed", "ended"):
                why = f"{name} stopped here or later, because its log ends"
                yield self._conclusion(one.server, time_us, "crashed", why)

    def _conclusion(self, server: int, time_us: int, status: str, why: str) -> Told:
        return {
            "kind": "note",
            "part": self._name(server),
            "time_us": time_us - self._story.zero_us,
            "text": {"up": "continued"}.get(status, "stopped"),
            "state": {"status": status},
            "reasons": [_reason(f"raftviz concludes that {why}.")],
        }

    def _event(self, sight: Sight, text: str) -> Told:
        facts = sight.facts
        told: Told = {
            "kind": "timeout" if facts.get("event") == "timeout" else "note",
            "part": self._name(sight.server),
            "time_us": sight.time_us - self._story.zero_us,
        }
        file = self._story.log.files[sight.file].source.name
        reasons = [_reason(f"{file}, line {sight.line}: “{for_display(text)}”")]
        if message := self._messages.received(sight):
            told |= {"kind": "deliver", "message": self._message(message, sight)}
        elif told["kind"] == "note":
            told["text"] = for_display(text)
        if state := self._state(sight):
            told["state"] = state
        if sends := [self._message(one, sight) for one in self._messages.sent(sight)]:
            told["sends"] = sends
        if facts.get("role") == "leader" and self._is_majority_concluded(sight):
            name = self._story.name(sight.server)
            reasons.append(
                _reason(
                    f"raftviz concludes that a majority voted for {name} in term {facts.get('term', 0)}, "
                    f"because {name} became the leader."
                )
            )
        return told | {"reasons": reasons}

    def _message(self, message: LogMessage, sight: Sight) -> Told:
        kind, sender, receiver, term = message.route
        if message.id and receiver == sight.server:
            return {"id": message.id}  # the event that sent this message contains the rest
        told: Told = {"type": kind, "to": self._name(receiver)}
        told |= {"id": message.id} if message.id else {"from": self._name(sender)}
        if term:
            told["term"] = term
        if kind == "RequestVoteResponse" and sight.facts.keys() & {
            "voter",
            "voted_for",
            "refuser",
            "refused",
        }:
            told["vote_granted"] = not sight.facts.keys() & {"refuser", "refused"}
        return told

    def _state(self, sight: Sight) -> Told:
        """Return the values that a line contains."""
        facts, server = sight.facts, sight.server
        state: Told = {field: facts[key] for key, field in _FIELDS.items() if key in facts}
        if "log_term" not in facts:
            state.pop("last_log_index", None)  # a recording needs both, because Raft compares both
        role = str(facts.get("role", ""))
        match facts.get("event"):
            case "start":
                state["status"], role = "up", "follower"
            case "stop":
                state["status"] = "crashed"
        if role in ROLES:
            state["role"] = role
            self._granted[server] = {server}
        if "voted_for" in facts:
            state["voted_for"] = self._name(facts["voted_for"])
        known_role = role or self._roles.get(server, "")
        if known_role == "candidate" and (role or "voter" in facts):
            self._granted[server].add(facts.get("voter", server))
            state["granted"] = sorted(map(self._name, self._granted[server]))
        if facts.get("leader", server) != server and role in ("", "follower"):
            state |= {"role": "follower", "leader": self._name(facts["leader"])}
        self._roles[server] = state.get("role", known_role)
        return state

    def _is_majority_concluded(self, sight: Sight) -> bool:
        return len(self._granted[sight.server]) < majority(len(self._story.log.servers))

    def _name(self, server: int) -> str:
        return self._story.log.servers[server - 1] if server else NOBODY


def _reason(sentence: str) -> Told:
    return {"sentence": sentence}
