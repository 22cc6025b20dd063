"""raftviz's own algorithm as a program with other names, numbers and forms in its messages."""

import base64
import json
from collections.abc import Callable
from itertools import count

import attrs

from raftviz.extras.check.program import Envelope
from tests.extras.check.simulated_program import SimulatedProgram


@attrs.frozen
class Words:
    """``outward`` changes a message that the program sends, and ``inward`` undoes the change."""

    outward: Callable
    inward: Callable = lambda envelope: envelope


@attrs.frozen
class ForeignProgram:
    program: SimulatedProgram
    layers: tuple

    def __getattr__(self, name):
        return getattr(self.program, name)

    def open(self, size):
        return _ForeignGroup(self.program.open(size), self.layers)


@attrs.frozen
class _ForeignGroup:
    group: object
    layers: tuple

    def __getattr__(self, name):
        return getattr(self.group, name)

    def send(self, envelope):
        for layer in reversed(self.layers):
            envelope = layer.inward(envelope)
        return self.group.send(envelope)

    def wait(self, seconds):
        outputs = self.group.wait(seconds)
        for layer in self.layers:
            outputs = [
                layer.outward(output) if isinstance(output, Envelope) else output
                for output in outputs
            ]
        return [output for output in outputs if output is not None]


def bodies(outward, inward=dict, types=None):
    """Return words that change the bodies of all messages, or of the messages with these types."""

    def changing(change):
        return lambda envelope: (
            attrs.evolve(envelope, body=change(envelope.body))
            if types is None or envelope.type in types
            else envelope
        )

    return Words(changing(outward), changing(inward))


def renamed(**names):
    """Rename types and keys, also in entries."""

    def rename(value, table):
        if isinstance(value, list):
            return [rename(item, table) for item in value]
        if isinstance(value, dict):
            return {
                table.get(key, key): rename(field_value, table)
                for key, field_value in value.items()
            }
        return value

    def changing(table):
        return lambda envelope: attrs.evolve(
            envelope,
            type=table.get(envelope.type, envelope.type),
            body=rename(envelope.body, table),
        )

    return Words(changing(names), changing({new: old for old, new in names.items()}))


def converted(keys, outward, inward):
    """Convert the values of some keys, which are separated by spaces."""

    def changing(change):
        return lambda body: {
            key: change(field_value) if key in keys.split() else field_value
            for key, field_value in body.items()
        }

    return bodies(changing(outward), changing(inward))


def shifted(keys, offset, nothing=...):
    nothing = offset if nothing is ... else nothing
    return converted(
        keys,
        lambda number: number + offset if number else nothing,
        lambda number: 0 if number == nothing else number - offset,
    )


def entries_as(outward, inward):
    return converted("entries", lambda old: [*map(outward, old)], lambda new: [*map(inward, new)])


def added(type_, key, value_for):
    """Add a field that the receiver requires and ignores."""

    def without(body):
        assert key in body
        return {other: field_value for other, field_value in body.items() if other != key}

    return bodies(lambda body: {**body, key: value_for(body)}, without, [type_])


def nested(type_, key, *inner):
    def outward(body):
        rest = {name: field_value for name, field_value in body.items() if name not in inner}
        return {**rest, key: {name: body[name] for name in inner}}

    def inward(body):
        return {name: field_value for name, field_value in body.items() if name != key} | body[key]

    return bodies(outward, inward, [type_])


def counted(type_, key):
    numbers = count(1)
    return added(type_, key, lambda _: next(numbers))


def tagged(outer_type):
    """Move the type of each message into its body."""

    def inward(envelope):
        body = dict(envelope.body)
        return attrs.evolve(envelope, type=body.pop("tag"), body=body)

    return Words(
        lambda envelope: attrs.evolve(
            envelope, type=outer_type(envelope.type), body={**envelope.body, "tag": envelope.type}
        ),
        inward,
    )


def encoded(value):
    return base64.b64encode(json.dumps(value).encode()).decode()


def decoded(text):
    return json.loads(base64.b64decode(text))


def _flag_pre_votes(envelope):
    if "Vote" not in envelope.type:
        return envelope
    body = {**envelope.body, "trial": envelope.type.startswith("Pre")}
    return attrs.evolve(envelope, type=envelope.type.replace("PreVote", "RequestVote"), body=body)


def _unflag_pre_votes(envelope):
    body = dict(envelope.body)
    type_ = (
        envelope.type.replace("RequestVote", "PreVote")
        if body.pop("trial", False)
        else envelope.type
    )
    return attrs.evolve(envelope, type=type_, body=body)


def _as_heartbeat(envelope):
    is_heartbeat = envelope.type == "AppendEntries" and not envelope.body["entries"]
    return attrs.evolve(envelope, type="Heartbeat") if is_heartbeat else envelope


def _with_placeholder(body):
    if body["prev_log_index"] or not body["entries"]:
        return body
    placeholder = {"index": 0, "term": 0, "command": None}
    return {**body, "prev_log_index": -1, "entries": [placeholder, *body["entries"]]}


def _without_placeholder(body):
    if body["prev_log_index"] >= 0:
        return body
    return {**body, "prev_log_index": 0, "entries": body["entries"][1:]}


PLACEHOLDER = bodies(_with_placeholder, _without_placeholder, ["AppendEntries"])
_MARKER = [{"index": -1, "term": -1, "command": None}]
HEARTBEAT_MARKER = converted(
    "entries",
    lambda entries: entries or _MARKER,
    lambda entries: [] if entries[0] == _MARKER[0] else entries,
)
PRE_VOTE_FLAG = Words(_flag_pre_votes, _unflag_pre_votes)
HEARTBEAT_TYPE = Words(
    _as_heartbeat,
    lambda envelope: attrs.evolve(
        envelope, type=envelope.type.replace("Heartbeat", "AppendEntries")
    ),
)
WITHOUT_IDS = Words(lambda envelope: attrs.evolve(envelope, id=None, reply_to=None))
ENTRY_ARRAYS = entries_as(
    lambda entry: [entry["command"], entry["term"], entry["index"]],
    lambda fields: dict(zip(("command", "term", "index"), fields, strict=True)),
)
COMMAND_BYTES = entries_as(
    lambda entry: {**entry, "command": [*json.dumps({"set": entry["command"]}).encode()]},
    lambda entry: {**entry, "command": json.loads(bytes(entry["command"]))["set"]},
)
ENCODED_COMMANDS = entries_as(
    lambda entry: {**entry, "command": encoded(entry["command"])},
    lambda entry: {**entry, "command": decoded(entry["command"])},
)
MEANINGLESS_NAMES = renamed(
    RequestVote="a", RequestVoteResponse="b", AppendEntries="c", AppendEntriesResponse="d",
    term="e", candidate_id="f", last_log_index="g", last_log_term="h", vote_granted="i",
    leader_id="j", prev_log_index="k", prev_log_term="l", entries="m", leader_commit="n",
    success="o", match_index="p", conflict_index="q", conflict_term="r", index="s", command="t",
)  # fmt: skip
