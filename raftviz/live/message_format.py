"""The format of the data that servers and clients send to each other.

The data consists of *frames*. A frame contains its length (4 bytes), its kind (1 byte), and its content as
MessagePack data. The receiver checks the length and the types of all values. If they are wrong, it closes
the connection.
"""

import hashlib
import hmac
import struct
from collections.abc import Iterator, Sequence
from itertools import count
from typing import Any

import attrs
import msgspec

from raftviz.raft import messages
from raftviz.raft.log import Command, Entry
from raftviz.raft.quorum import Configuration

PROTOCOL = 1
"""The version of this format. Servers reject connections from processes with another version."""

MAX_FRAME = 32 << 20
"""The maximum number of bytes in a frame."""

MAX_GREETING = 256
"""The maximum number of bytes in the first frame of a connection.

This limit is low, because the receiver does not know the sender yet.
"""

MAX_NUMBER = 1 << 62
"""The maximum value of a term, an index or a serial number. The database cannot store larger numbers."""


def max_command_bytes(max_entries: int) -> int:
    """Return the maximum number of bytes in a command.

    A request with ``max_entries`` such commands fits into one frame.
    """
    return MAX_FRAME // max_entries - 256


class InvalidDataError(Exception):
    """A process received data that no correct process sends."""


@attrs.frozen
class Greeting:
    """The first frames on a connection. With them, both processes prove that they know the token of the cluster.

    The server begins with a challenge. The client answers with a proof and a challenge of its own. Then the server
    sends its proof. In this description, a server that opens a connection to another server is a client, too.

    - ``challenge`` is a random text. The proof of the other process must contain it, so that no program can
      reuse an old proof.
    - ``server`` is the server that has opened the connection, or 0 for a client.
    - ``refusal`` says why the server closes the connection, although the client knows the token.
    """

    protocol: int
    proof: str = ""
    server: int = 0
    challenge: str = ""
    refusal: str = ""


def client_proof(token: str, port: int, challenge: str) -> str:
    """Return the proof that a client sends. It is valid only for connections to this port.

    The proof does not reveal the token. This is important, because a client can connect to the wrong
    program: after a server has stopped, another program can use its port.
    """
    return _proof(token, f"client {port} {challenge}")


def server_proof(token: str, port: int, challenge: str) -> str:
    """Return the proof that the server at this port sends.

    It differs from the proof of a client. Otherwise, a program could pass the challenge of one client to another
    client, and use the answer as its own proof.
    """
    return _proof(token, f"server {port} {challenge}")


def _proof(token: str, text: str) -> str:
    return hmac.new(token.encode(), text.encode(), hashlib.sha256).hexdigest()


@attrs.frozen
class AdminRequest:
    """A request to one server that is not a command for the state machine, such as ``status``."""

    name: str
    arguments: dict[str, Any]


@attrs.frozen
class AdminResponse:
    """The response to an ``AdminRequest``. If the server could not perform it, ``error`` says why."""

    result: dict[str, Any]
    error: str = ""


CommandFields = tuple[str, int, int, int]
"""The text, the client, the serial number and the session of a ``Command``.

The library msgspec reads and writes tuples much faster than objects.
"""

CommandResponse = tuple[int, int, str | None, int]
"""The response to a command: its client, its serial number, its result, and the number of the leader.

If the result is None, the server that responds is not the leader. Only then does the response name the
leader. The number is 0 if the server does not know the leader.
"""

_AppendEntriesFields = tuple[int, int, int, int, int, int, int, bytes]
"""The number of an AppendEntries request, its fields except the entries, and the entries in their compact form.

This is the most frequent message, and a tuple is faster than an object.
"""

_CONTENTS: tuple[Any, ...] = (
    Greeting,
    list[CommandFields],
    list[CommandResponse],
    AdminRequest,
    AdminResponse,
    # The other frames contain messages between servers. Each message has a number: on each link, the
    # numbers increase by one.
    _AppendEntriesFields,
    tuple[int, messages.AppendEntriesResponse],
    tuple[int, messages.RequestVoteRequest],
    tuple[int, messages.RequestVoteResponse],
    tuple[int, messages.PreVoteRequest],
    tuple[int, messages.PreVoteResponse],
    tuple[int, messages.InstallSnapshotRequest],
    tuple[int, messages.InstallSnapshotResponse],
    tuple[int, messages.TimeoutNowRequest],
    tuple[int, messages.ReadIndexRequest],
    tuple[int, messages.ReadIndexResponse],
)
"""The type of the content for each kind of frame. The kind is the position in this tuple."""

GREETING, COMMANDS, COMMAND_RESPONSES, ADMIN_REQUEST, ADMIN_RESPONSE, FIRST_MESSAGE = range(6)
"""The kinds of frames. All kinds from ``FIRST_MESSAGE`` on are messages between servers."""

_HEADER = struct.Struct(">IB")
_HEADER_SIZE = _HEADER.size
_DECODERS = [msgspec.msgpack.Decoder(content) for content in _CONTENTS]
_ENCODE = msgspec.msgpack.Encoder().encode
_KINDS: dict[type, int] = {
    content.__args__[1]: kind for kind, content in enumerate(_CONTENTS) if kind > FIRST_MESSAGE
}


def frame(kind: int, content: object) -> bytes:
    """Return a frame with this content."""
    body = _ENCODE(content)
    return _HEADER.pack(len(body), kind) + body


def message_frame(number: int, message: messages.ServerMessage) -> bytes:
    """Return a frame with a message from one server to another. ``number`` is its number on the link."""
    if type(message) is messages.AppendEntriesRequest:
        entries = ENTRIES.to_bytes(message.entries)
        head = message.term, message.leader_id, message.prev_log_index, message.prev_log_term
        return frame(FIRST_MESSAGE, (number, *head, message.leader_commit, message.round, entries))
    return frame(_KINDS[type(message)], (number, message))


def _append_entries(fields: _AppendEntriesFields) -> tuple[int, messages.AppendEntriesRequest]:
    """Return an AppendEntries request and its number."""
    number, term, leader, index, previous_term, commit_index, confirmation, data = fields
    return number, messages.AppendEntriesRequest(
        term, leader, index, previous_term, ENTRIES.from_bytes(data), commit_index, confirmation
    )


class FrameReader:
    """Splits received data into frames. ``limit`` is the maximum length of the next frame."""

    def __init__(self) -> None:
        self.limit = MAX_GREETING
        self._received = bytearray()

    def read(self, data: bytes | memoryview) -> Iterator[tuple[int, Any]]:
        """Yield the kind and the content of each complete frame. Raises InvalidDataError for invalid data."""
        received = self._received
        received += data
        while len(received) >= _HEADER_SIZE:
            length, kind = _HEADER.unpack_from(received)
            if length > self.limit or kind >= len(_DECODERS):
                raise InvalidDataError("the frame header is invalid")
            end = _HEADER_SIZE + length
            if len(received) < end:
                return
            body = received[_HEADER_SIZE:end]
            del received[:end]  # a bytearray does not move its data for this
            try:
                content = _DECODERS[kind].decode(body)
                if kind == FIRST_MESSAGE:
                    content = _append_entries(content)
            except (msgspec.MsgspecError, ValueError, RecursionError) as error:
                raise InvalidDataError(str(error)) from None
            yield kind, content


# A compact form of log entries, with one list for each field instead of one object for each entry. msgspec encodes
# such lists ten times as fast.

PackedEntries = tuple[
    int,  # the index of the first entry
    list[int],  # the terms
    list[str | None],  # the texts of the commands, or None for entries without a command
    list[int],  # the clients of the commands
    list[int],  # the serial numbers of the commands
    list[int],  # the sessions of the commands
    dict[int, Configuration],  # the new members of the cluster, by the index of the entry
]

_NO_COMMAND = Command(None)  # type: ignore[arg-type]


def pack(entries: Sequence[Entry]) -> PackedEntries:
    """Return the compact form of successive entries."""
    packed: PackedEntries = entries[0].index if entries else 0, [], [], [], [], [], {}
    _, terms, texts, clients, serials, sessions, configurations = packed
    for entry in entries:
        command = entry.command or _NO_COMMAND
        terms.append(entry.term)
        texts.append(command.text)
        clients.append(command.client)
        serials.append(command.serial)
        sessions.append(command.session)
        if entry.configuration is not None:
            configurations[entry.index] = entry.configuration
    return packed


def unpack(packed: PackedEntries) -> tuple[Entry, ...]:
    """Return the entries from their compact form."""
    first, terms, texts, clients, serials, sessions, configurations = packed
    commands = map(Command, texts, clients, serials, sessions)  # type: ignore[arg-type]
    entries = tuple(map(Entry, count(first), terms, commands))
    if None not in texts:
        return entries
    return tuple(
        entry
        if text is not None
        else Entry(entry.index, entry.term, None, configurations.get(entry.index))
        for entry, text in zip(entries, texts, strict=True)
    )


class EntriesConverter:
    """Converts successive entries to MessagePack data and back.

    A server needs the data of the same entries several times: to send them to each follower, and to write them
    to its disk. So the converter stores its last result.
    """

    def __init__(self) -> None:
        self._encode = msgspec.msgpack.Encoder().encode
        self._decode = msgspec.msgpack.Decoder(PackedEntries).decode
        self._entries: tuple[Entry, ...] = ()
        self._data = b""

    def to_bytes(self, entries: tuple[Entry, ...]) -> bytes:
        """Return the data of these entries. If there are no entries, it is empty."""
        if not entries:
            return b""
        # If both tuples contain the same objects, this comparison is fast.
        if entries != self._entries:
            self._entries, self._data = entries, self._encode(pack(entries))
        return self._data

    def from_bytes(self, data: bytes) -> tuple[Entry, ...]:
        """Return the entries from the result of ``to_bytes``. Raises ValueError if the data is invalid."""
        if not data:
            return ()
        if data != self._data:
            self._entries, self._data = unpack(self._decode(data)), data
        return self._entries


ENTRIES = EntriesConverter()
"""The converter of this process, for messages and for the database."""
