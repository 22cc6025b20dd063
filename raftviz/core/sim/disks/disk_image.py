"""Encode a server's persistent state as the bytes on its disk, and decode these bytes.

A disk contains records: first the term and vote, then the snapshot, then the log entries. Each
record starts with its length and checksums.

If a server crashes during a write, the last record is incomplete. The server deletes this record
when it restarts, because it had not confirmed the record to any other server. A complete record
with a wrong checksum means that the disk is damaged.

The bytes are computed only when a server starts from a disk with an incomplete record or damaged
bits.
"""

import json
import struct
import zlib
from typing import Any

from raftviz.core.sim.host import Disk
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Persistent, Snapshot
from raftviz.raft.state_machine import Replica

_HEAD = struct.Struct(">III")
"""The header of a record: length, CRC-32 of the length, CRC-32 of the content.

The length has its own checksum. Otherwise a record with a damaged length could look like an
incomplete record.
"""


class DamagedDiskError(ValueError):
    """A disk cannot be read. The error message says which part is damaged or missing."""


def encode_disk(persistent: Persistent) -> bytes:
    """Return the bytes that represent a server's persistent state on its disk."""
    return b"".join(_record(payload) for _, payload in _payloads(persistent))


def image_of(disk: Disk) -> bytes:
    """Return all bytes on a disk, including an incomplete last record and damaged bits."""
    changed = bytearray(encode_disk(disk.durable) + disk.torn)
    # Flip each bit only once, even if it is in the list twice. A second flip would repair the bit.
    for at in {bit % (len(changed) * 8) for bit in disk.bad_bits}:
        changed[at // 8] ^= 1 << at % 8
    return bytes(changed)


def torn_record(unfinished: Persistent) -> bytes:
    """Return the first half of the record that a server was writing when it crashed."""
    record = _record(_payloads(unfinished)[-1][1])
    return record[: len(record) // 2]


def decode_disk(image: bytes, blank: Replica) -> Persistent:
    """Return the state on a disk. Raises DamagedDiskError if a record is damaged."""
    payloads = list(_read_records(image))
    if not payloads:
        raise DamagedDiskError("the term and vote on its disk are unreadable")
    term, vote, snapshot_index, snapshot_term = payloads[0]
    snapshot, rest = None, payloads[1:]
    if snapshot_index:
        if not rest:
            raise DamagedDiskError(
                "its disk is missing the snapshot that replaced the deleted log entries"
            )
        text, *members = rest.pop(0)
        configuration = _configuration(members)
        replica = blank.from_text(text)
        snapshot = Snapshot(snapshot_index, snapshot_term, replica, configuration)
    entries = [
        Entry(index, entry_term, Command(*command) if command else None, _configuration(members))
        for index, entry_term, command, *members in rest
    ]
    configuration = snapshot.configuration if snapshot else None
    log = Log(entries, snapshot_index, snapshot_term, configuration)
    return Persistent(term, vote, log, snapshot)


def _members(configuration: Configuration | None) -> list[object]:
    """Return the server numbers in a configuration. If there is no configuration, return [].

    After the learners, omit the empty lists at the end.
    """
    if configuration is None:
        return []
    rare = [configuration.leaving, configuration.permanent, configuration.promoted]
    while rare and not rare[-1]:
        rare.pop()
    return [configuration.voters, configuration.outgoing, configuration.learners, *rare]


def _configuration(members: list[list[int]]) -> Configuration | None:
    return Configuration(*map(tuple, members)) if members else None


def _fields_of(command: Command | None) -> list[object] | None:
    """Return the fields of a command. Omit the session id if it is 0."""
    if command is None:
        return None
    session = [command.session] if command.session else []
    return [command.text, command.client, command.serial, *session]


def _payloads(persistent: Persistent) -> list[tuple[str, bytes]]:
    log, snapshot = persistent.log, persistent.snapshot
    head = [persistent.current_term, persistent.voted_for, log.snapshot_index, log.snapshot_term]
    values: list[tuple[str, object]] = [("term and vote", head)]
    if snapshot is not None:
        members = _members(snapshot.configuration)
        values.append(("snapshot", [snapshot.replica.to_text(), *members]))
    for entry in log:
        record = [
            entry.index,
            entry.term,
            _fields_of(entry.command),
            *_members(entry.configuration),
        ]
        values.append((f"entry {entry.index}", record))
    return [(name, json.dumps(value).encode()) for name, value in values]


def _record(payload: bytes) -> bytes:
    length = struct.pack(">I", len(payload))
    return length + struct.pack(">II", zlib.crc32(length), zlib.crc32(payload)) + payload


def _read_records(image: bytes) -> list[list[Any]]:
    """Return the content of all complete records. An incomplete last record is ignored."""
    records: list[list[Any]] = []
    at = 0
    while at + _HEAD.size <= len(image):
        length, length_sum, checksum = _HEAD.unpack_from(image, at)
        payload = image[at + _HEAD.size : at + _HEAD.size + length]
        sound = zlib.crc32(image[at : at + 4]) == length_sum
        if sound and len(payload) < length:
            break
        if not sound or zlib.crc32(payload) != checksum:
            raise DamagedDiskError(f"record {len(records) + 1} on its disk has a bad checksum")
        records.append(json.loads(payload))
        at += _HEAD.size + length
    return records
