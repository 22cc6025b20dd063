"""Write the changes of a server's log to a recording, and read them.

A server has a log in its memory and one on its disk. In JSON data, ``entries`` contains new entries.
They replace all old entries from the index ``from`` to the end of the log. ``configuration`` contains
the members of the cluster at the end of the snapshot, if they have ever changed.
"""

from collections.abc import Mapping
from typing import NamedTuple

from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings.address_map import Names
from raftviz.core.recordings.entries import (
    Entries,
    decode_configuration,
    encode_configuration,
    encode_entries,
)
from raftviz.core.recordings.json_validation import InvalidValue, Json, get, need
from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration

_KEYS = frozenset(
    {"from", "entries", "before_term", "snapshot_index", "snapshot_term", "configuration"}
)


class ReadLog(NamedTuple):
    """A log that was read from a recording.

    If ``hidden`` is true, the recording does not contain the first entries: those up to
    ``log.snapshot_index``.
    """

    log: Log
    hidden: bool


def encode_log_changes(old: ReadLog | None, new: ReadLog, names: Names) -> dict[str, Json] | None:
    """Convert the changes from ``old`` to ``new`` to JSON data. If both logs are equal, return None."""
    if old is None or old.hidden != new.hidden:
        return encode_whole_log(new, names)
    before, after = old.log, new.log
    if before is after:
        return None
    moved = boundary_of(before) != boundary_of(after)
    agrees = before.term_at(after.snapshot_index) in (None, after.snapshot_term)
    if moved and (new.hidden or after.snapshot_index < before.snapshot_index or not agrees):
        return encode_whole_log(new, names)
    data: dict[str, Json] = {}
    kept = before.last_common_index(after)
    # A snapshot may already have replaced some of the new entries. If these entries are known,
    # write them, too.
    added = after.slice_with_compacted(kept + 1, after.last_index)
    if added and added[0].index != kept + 1:
        return encode_whole_log(new, names)
    if added or kept < before.last_index:
        data["from"] = kept + 1
        data["entries"] = encode_entries(added, names)
    if moved:
        data["snapshot_index"], data["snapshot_term"] = after.snapshot_index, after.snapshot_term
        data |= _encode_members(after, names)
        if before.configuration_at(after.snapshot_index) is not None:
            data.setdefault("configuration", "none")
    return data or None


def boundary_of(log: Log) -> tuple[int, int, Configuration | None]:
    """Return the index and the term of the last entry in a log's snapshot, and the members at this point."""
    return log.snapshot_index, log.snapshot_term, log.configuration_at(log.snapshot_index)


def _encode_members(log: Log, names: Names) -> dict[str, Json]:
    """Convert the members of the cluster at the end of the snapshot to JSON data.

    If the members have never changed, the result is empty.
    """
    configuration = log.configuration_at(log.snapshot_index)
    if configuration is None:
        return {}
    return {"configuration": encode_configuration(configuration, names)}


def encode_whole_log(read: ReadLog, names: Names) -> dict[str, Json]:
    """Convert a whole log to JSON data."""
    log = read.log
    data: dict[str, Json] = {"from": log.snapshot_index + 1, "entries": encode_entries(log, names)}
    if log.snapshot_index:
        data["before_term"] = log.snapshot_term
        if not read.hidden:
            data["snapshot_index"], data["snapshot_term"] = log.snapshot_index, log.snapshot_term
        data |= _encode_members(log, names)
    return data


def decode_log_changes(old: ReadLog | None, value: Json, entries: Entries) -> ReadLog:
    """Return a server's log after an event, given the changes in the event's line of the recording.

    ``old`` is the log before the event, or None if it is unknown.
    """
    data = valid.mapping(value)
    valid.known_keys(data, _KEYS)
    found = old
    if "entries" in data or "from" in data:
        found = _spliced(old, data, entries)
    if "snapshot_index" in data:
        index = need(data, "snapshot_index", valid.integer)
        found = _compacted(found, index, get(data, "snapshot_term", valid.term, None))
    if found is None:
        raise InvalidValue("the “entries” field is missing")
    if "configuration" in data:
        found = _with_members(found, data, entries.names)
    return found


def _with_members(read: ReadLog, data: Mapping[str, Json], names: Names) -> ReadLog:
    log = read.log
    if not log.snapshot_index:
        raise InvalidValue(
            "“configuration” is only allowed if the log has a snapshot", "configuration"
        )
    configuration = (
        None
        if data["configuration"] == "none"
        else need(data, "configuration", lambda it: decode_configuration(it, names))
    )
    if configuration == log.configuration_at(log.snapshot_index):
        return read
    return ReadLog(Log(log, log.snapshot_index, log.snapshot_term, configuration), read.hidden)


def _spliced(old: ReadLog | None, data: Mapping[str, Json], entries: Entries) -> ReadLog:
    """Return the log in which the entries of a line replace the old ones from the index ``from`` on."""
    added = get(data, "entries", entries.entries, ())
    last = old.log.last_index if old is not None else 0
    first = get(data, "from", lambda it: valid.integer(it, 1), 0)
    first = first or (added[0].index if added else last + 1)
    if added and added[0].index != first:
        raise InvalidValue(
            f"expected entry {first}, but found entry {added[0].index}", "entries", 0, 0
        )
    if first == 1:
        log = Log() if old is None or old.log.snapshot_index else old.log.truncate_from(1)
        return ReadLog(log.append(added), hidden=False)
    before_term = get(data, "before_term", valid.term, None)
    if (
        old is not None
        and old.log.snapshot_index < first <= last + 1
        and before_term in (None, old.log.term_at(first - 1))
    ):
        return ReadLog(old.log.truncate_from(first).append(added), old.hidden)
    if before_term is not None:
        return ReadLog(Log(added, first - 1, before_term), hidden=True)
    if not added:
        raise InvalidValue(f"the term of entry {first - 1} is unknown. Add “before_term”.")
    # A log needs the term of the entry before its first entry. For example, if the recording
    # contains the entries 5 to 7, but not the term of entry 4, the log begins with entry 6. Of
    # entry 5, only the term is used.
    return ReadLog(Log(added[1:], first, added[0].term, added[0].configuration), hidden=True)


def _compacted(found: ReadLog | None, index: int, term: int | None) -> ReadLog:
    log = found.log if found is not None else Log()
    known = log.term_at(index)
    if index < log.snapshot_index:
        raise InvalidValue(
            f"the log already has a newer snapshot, which ends at entry {log.snapshot_index}"
        )
    if term is None and known is None:
        raise InvalidValue(f"the term of entry {index} is unknown. Add “snapshot_term”.")
    if term in (None, known):
        return ReadLog(log.compact(index), hidden=False)
    # The server has installed the leader's snapshot, and keeps the entries after the snapshot.
    return ReadLog(Log(log.slice(index + 1, log.last_index), index, term or 0), hidden=False)
