"""Write messages to a recording, and read them. Their types and fields have the names from the Raft paper.

In JSON data, a command consists of the fields ``command``, ``client``, ``serial`` and ``session``.
"""

from typing import Any

import attrs

from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings.address_map import Names
from raftviz.core.recordings.field_converters import SERVER, SERVER_OR_NOBODY, JsonObject, table_of
from raftviz.core.recordings.json_validation import InvalidValue, get, need
from raftviz.core.recordings.server_builder import DecodeContext
from raftviz.core.sim.links.network import NOTHING
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command
from raftviz.raft.messages import MESSAGE_TYPES, Message, NotLeader, message_name
from raftviz.system.class_fields import fields_of

_SERVERS = {"candidate_id": SERVER, "leader_id": SERVER_OR_NOBODY}
"""The fields of messages that contain a server. The types of all other fields determine their format."""

_TABLES = {kind: table_of(kind, **_SERVERS) for kind in MESSAGE_TYPES.values()}

_CLASS_FIELDS = {kind: fields_of(kind) for kind in MESSAGE_TYPES.values()}

_COMMAND = ("command", "client", "serial", "session")

FIELDS: dict[type, tuple[str, ...]] = {
    kind: tuple(it for name in names for it in (_COMMAND if name == "command" else (name,)))
    for kind, names in _TABLES.items()
}
"""The names of the fields of each class of messages, as in a recording.

In a recording, a command consists of several fields.
"""

OF_MESSAGES = frozenset({"type", *(field for fields in FIELDS.values() for field in fields)})
"""The names of all fields that messages can have in a recording."""

_STRAY = {kind: OF_MESSAGES - {"type", *fields} for kind, fields in FIELDS.items()}
"""For each class of messages, the fields that only other classes have."""

_read_type = valid.one_of(*MESSAGE_TYPES)

_RARE = ("leadership_transfer", "round", "configuration")
"""Fields that a recording contains only if their value is neither 0 nor empty."""


def encode_message(message: Message, sender: Address, context: DecodeContext) -> JsonObject:
    """Convert the type and the fields of a message to JSON data."""
    data: JsonObject = {"type": message_name(message)}
    for name, converter in _TABLES[type(message)].items():
        value = getattr(message, name)
        if name == "command":
            data |= _encode_command(value, sender, context.names)
        elif value or name not in _RARE:
            data[name] = converter.write(value, None, context)
    return data


def _encode_command(command: Command, sender: Address, names: Names) -> JsonObject:
    """Convert a command in a message to JSON data.

    If the client itself sends the message, its name is left out.
    """
    data: JsonObject = {"command": command.text}
    if command.client != sender:
        data["client"] = names.of(command.client)
    data["serial"] = command.serial
    if command.session:
        data["session"] = command.session
    return data


def decode_message(
    data: JsonObject, sender: Address, context: DecodeContext
) -> tuple[Message, frozenset[str]]:
    """Read a message from JSON data. Return the message, and the names of its fields with unknown values."""
    kind = MESSAGE_TYPES[need(data, "type", _read_type)]
    if not _STRAY[kind].isdisjoint(data):
        stray = next(key for key in data if key in _STRAY[kind])
        raise InvalidValue(f"the “{stray}” field isn't allowed in {data['type']} messages", stray)
    values: dict[str, Any] = {}
    unknown = []
    for name, converter in _TABLES[kind].items():
        if name == "command":
            values[name] = _command(data, sender, context.names)
            unknown += [field for field in ("command", "serial") if field not in data]
        elif name in data:
            try:
                values[name] = converter.read(data[name], None, context)
            except InvalidValue as wrong:
                wrong.place_inside(name)
                raise
        elif name in _SERVERS and kind is not NotLeader and sender > 0:
            values[name] = sender
        else:
            field = _CLASS_FIELDS[kind][name]
            if field.default is attrs.NOTHING:
                unknown.append(name)
                values[name] = (field.type or int)()  # 0, False or an empty value
    _check_entries(values)
    return kind(**values), frozenset(unknown) if unknown else NOTHING


def _command(data: JsonObject, sender: Address, names: Names) -> Command:
    words = get(data, "command", valid.text, UNKNOWN_COMMAND.text)
    client = get(data, "client", names.client_or_nobody, min(sender, 0))
    return Command(
        words, client, get(data, "serial", valid.integer, 0), get(data, "session", valid.integer, 0)
    )


def _check_entries(values: dict[str, Any]) -> None:
    entries = values.get("entries")
    if entries and entries[0].index != values["prev_log_index"] + 1:
        message = f"entry {entries[0].index} can't follow prev_log_index {values['prev_log_index']}"
        raise InvalidValue(message, "entries", 0)
