"""Write and read a server's state machine, snapshot and disk."""

import re
from collections.abc import Mapping
from typing import Any, TypeVar

from raftviz.compat.early_recordings import faults_in
from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings.entries import (
    decode_configuration,
    encode_configuration,
    encode_entries,
)
from raftviz.core.recordings.field_converters import JsonObject, read_bytes, when
from raftviz.core.recordings.json_validation import InvalidValue, Json, get, need
from raftviz.core.recordings.log_changes import (
    ReadLog,
    boundary_of,
    decode_log_changes,
    encode_whole_log,
)
from raftviz.core.recordings.messages import decode_message, encode_message
from raftviz.core.recordings.server_builder import HostBuilder, Sessions
from raftviz.core.sim.host import Write
from raftviz.raft.addresses import Address
from raftviz.raft.log import Log
from raftviz.raft.messages import Message
from raftviz.raft.server import Persistent, Snapshot

T = TypeVar("T")
Values = Mapping[str, str]

_SNAPSHOT = frozenset(
    {"last_included_index", "last_included_term", "machine", "sessions", "configuration"}
)
_SESSION_ID = re.compile(r"[1-9][0-9]{0,6}")
_COPY = frozenset({"current_term", "voted_for", "log_until", "log", "snapshot"})
_WRITE = frozenset({"state", "done_us", "cause", "messages"})


# Read and write the state machine


def read_machine(value: Json, old: Values | None, _: HostBuilder) -> Values:
    """Change the values of the state machine. If the new value of a key is ``null``, delete the key."""
    data = valid.mapping(value)
    changed = {key: item for key, item in data.items() if item is not None}
    kept = {key: item for key, item in (old or {}).items() if key not in data}
    return {**kept, **_read_values(changed)}


def write_machine(values: Values, old: Values | None, _: HostBuilder) -> JsonObject:
    """Return the changed values of the state machine. Deleted keys have the value ``null``."""
    return _changes(values, old or {})


def _changes(new: Mapping[T, Any], old: Mapping[T, Any]) -> dict[T, Any]:
    changed = {key: item for key, item in new.items() if key not in old or old[key] != item}
    return changed | dict.fromkeys(key for key in old if key not in new)


def _read_values(value: Json) -> dict[str, str]:
    return valid.pairs(value, valid.text, valid.text)


def read_sessions(value: Json, old: Sessions, draft: HostBuilder) -> Sessions:
    """Update the last response that the server stores for each client session.

    If the value for a session is ``null``, delete the session.
    """
    data = valid.mapping(value)
    given = {key: said for key, said in data.items() if said is not None}
    gone = {_read_session_key(draft, key) for key, said in data.items() if said is None}
    changed = _read_sessions(draft, given)
    # The sessions are in the order of their last use. So remove the changed sessions, and add them
    # again at the end.
    gone |= {key for key in changed if key > 0}
    return {**{key: said for key, said in old.items() if key not in gone}, **changed}


def write_sessions(sessions: Sessions, old: Sessions, draft: HostBuilder) -> JsonObject:
    """Return the changed client sessions. Deleted sessions have the value ``null``."""
    names = draft.context.names
    return {
        str(key) if key > 0 else names.of(key): said and list(said)
        for key, said in _changes(sessions, old).items()
    }


def _read_sessions(draft: HostBuilder, value: Json) -> dict[int, tuple[int, str]]:
    return valid.pairs(value, lambda key: _read_session_key(draft, key), _read_session)


def _read_session_key(draft: HostBuilder, value: Json) -> int:
    """Return the key of a client session, given its id or the name of the client."""
    if isinstance(value, str) and _SESSION_ID.fullmatch(value):
        return int(value)
    return draft.context.names.client(value)


def _read_session(value: Json) -> tuple[int, str]:
    data = valid.items(value)
    if len(data) != 2:
        raise InvalidValue('expected a serial number and a result, such as [3, "ok"]')
    return valid.integer(data[0]), valid.text(data[1])


def read_snapshot(value: Json, _: object, draft: HostBuilder) -> Snapshot | None:
    """Read the snapshot that the server stores."""
    if value == "none":
        return None
    data = valid.mapping(value)
    valid.known_keys(data, _SNAPSHOT)
    index = need(data, "last_included_index", valid.integer)
    term = need(data, "last_included_term", valid.term)
    names = draft.context.names
    members = get(data, "configuration", lambda it: decode_configuration(it, names), None)
    if data.get("machine") == "same":
        return Snapshot(index, term, draft.replica, members)
    values = need(data, "machine", _read_values)
    said = get(data, "sessions", lambda it: _read_sessions(draft, it), {})
    return Snapshot(index, term, draft.context.replica(values, said, fails=False), members)


def write_snapshot(snapshot: Snapshot | None, _: object, draft: HostBuilder) -> Json:
    """Convert a snapshot to JSON data. It contains a state machine only if the server has another one now."""
    if snapshot is None:
        return "none"
    data: JsonObject = {
        "last_included_index": snapshot.last_included_index,
        "last_included_term": snapshot.last_included_term,
        "machine": "same",
    }
    if snapshot.replica != draft.replica:
        data["machine"] = dict(snapshot.replica.values)
        data["sessions"] = write_sessions(snapshot.replica.sessions, {}, draft)
    if snapshot.configuration is not None:
        data["configuration"] = encode_configuration(snapshot.configuration, draft.context.names)
    return data


# Read and write the disk


def read_durable(value: Json, _: object, draft: HostBuilder) -> Persistent:
    """Read the state that the server has saved to its disk."""
    if value != "oldest write":
        return _read_persistent(draft, value)
    if not draft.before.disk.writes:
        raise InvalidValue(
            "“oldest write” refers to an unfinished disk write, but this server doesn't have one"
        )
    durable: Persistent = draft.before.disk.writes[0].persistent
    return durable


def write_durable(durable: Persistent, _: object, draft: HostBuilder) -> Json:
    """Convert the state on the server's disk to JSON data."""
    writes = draft.before.disk.writes
    if writes and durable is writes[0].persistent and durable != draft.persistent:
        return "oldest write"
    return _write_persistent(durable, draft)


def read_backup(value: Json, _: object, draft: HostBuilder) -> Persistent:
    """Read the backup of the server's disk."""
    return _read_persistent(draft, value)


def write_backup(backup: Persistent, _: object, draft: HostBuilder) -> Json:
    """Convert the backup of the server's disk to JSON data."""
    return _write_persistent(backup, draft)


def _read_persistent(draft: HostBuilder, value: Json) -> Persistent:
    """Read a state that is on the disk, or that is being written to the disk.

    The value ``"all"`` means that this state is equal to the state in memory. Any other value is a
    JSON object.
    """
    if value == "all":
        return draft.persistent
    data = valid.mapping(value)
    valid.known_keys(data, _COPY)
    same = get(data, "log_until", valid.integer, 0)
    log = draft.log if same else Log()
    if same < log.snapshot_index:
        raise InvalidValue(
            f"the log starts after entry {log.snapshot_index}, so “log_until” must be at least {log.snapshot_index}",
            "log_until",
        )
    kept = ReadLog(log.truncate_from(same + 1) if same else log, hidden=False)
    read = get(data, "log", lambda it: decode_log_changes(kept, it, draft.context.entries), kept)
    saved = get(data, "snapshot", lambda it: read_snapshot(it, None, draft), draft.snapshot)
    term = need(data, "current_term", valid.term)
    vote = need(data, "voted_for", draft.context.names.server_or_nobody)
    return Persistent(term, vote, read.log, saved)


def read_writes(value: Json, _: object, draft: HostBuilder) -> tuple[Write, ...]:
    """Read the disk writes that have not finished yet, oldest first."""
    return valid.each(value, lambda it: _read_pending_write(draft, it))


def write_writes(writes: tuple[Write, ...], _: object, draft: HostBuilder) -> list[Json]:
    """Convert the unfinished disk writes to JSON data.

    If a write began before the event, only its position in the previous list is stored.
    """
    places = {id(write): place for place, write in enumerate(draft.before.disk.writes)}
    return [
        places[id(write)] if id(write) in places else _write_pending_write(write, draft)
        for write in writes
    ]


def _read_pending_write(draft: HostBuilder, value: Json) -> Write:
    # This disk write began before the event. So the recording contains only the position of the
    # write in the previous list of disk writes.
    if type(value) is int:
        before = draft.before.disk.writes
        return before[valid.integer(value, 0, len(before) - 1)]
    data = valid.mapping(value)
    valid.known_keys(data, _WRITE)
    return Write(
        need(data, "state", lambda it: _read_persistent(draft, it)),
        need(data, "done_us", draft.context.clock.alarm),
        get(data, "cause", lambda it: valid.integer(it, -1), -1),
        get(
            data,
            "messages",
            lambda it: valid.each(it, lambda stored: _read_waiting_message(draft, stored)),
            (),
        ),
    )


def _read_waiting_message(draft: HostBuilder, value: Json) -> tuple[Address, Message]:
    data = dict(valid.mapping(value))
    target = need(data, "to", draft.context.names.address)
    del data["to"]
    return target, decode_message(data, draft.id, draft.context)[0]


def read_image(value: Json, _: object, draft: HostBuilder) -> None:
    """Read the content of a damaged disk as bytes. Only recordings of old versions contain these bytes."""
    draft.torn, draft.bad_bits = (
        (b"", ()) if value == "none" else faults_in(read_bytes(value), draft.durable)
    )


def _write_persistent(persistent: Persistent, draft: HostBuilder) -> Json:
    if persistent == draft.persistent:
        return "all"
    log, names = persistent.log, draft.context.names
    data: JsonObject = {
        "current_term": persistent.current_term,
        "voted_for": names.of(persistent.voted_for),
    }
    if boundary_of(log) == boundary_of(draft.log):
        same = log.last_common_index(draft.log)
        data["log_until"] = same
        if same < log.last_index:
            data["log"] = {
                "from": same + 1,
                "entries": encode_entries(log.slice(same + 1, log.last_index), names),
            }
    else:
        data["log"] = encode_whole_log(ReadLog(log, hidden=False), names)
    if persistent.snapshot != draft.snapshot:
        data["snapshot"] = write_snapshot(persistent.snapshot, None, draft)
    return data


def _write_pending_write(write: Write, draft: HostBuilder) -> JsonObject:
    context = draft.context
    return {
        "state": _write_persistent(write.persistent, draft),
        "done_us": when(write.done_us),
        "cause": write.cause,
        "messages": [
            {"to": context.names.of(target), **encode_message(message, draft.id, context)}
            for target, message in write.messages
        ],
    }
