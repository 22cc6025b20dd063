"""The network connections between the servers, and from clients to servers.

Each server opens a connection to each other server, and only sends messages on it. It receives the messages
of the others on the connections that they have opened. All connections stay on this computer.

At the start of a connection, both processes prove that they know the token of the cluster.
"""

import asyncio
import contextlib
import hmac
import random
import secrets
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable
from typing import Any, cast

from raftviz.live import message_format
from raftviz.live.folder import Folder, LinkState
from raftviz.live.message_format import (
    FrameReader,
    Greeting,
    InvalidDataError,
    client_proof,
    frame,
    server_proof,
)
from raftviz.system.platforms.open_files import count_open
from raftviz.system.platforms.sockets import local_socket

HOST = "127.0.0.1"
"""The IP address at which servers wait for connections. Other computers cannot connect to it."""

_RETRY_S = 0.05
"""The time between two attempts to connect to another server."""

_MAX_UNSENT = 64 << 20
"""If this many bytes are waiting to be sent on a connection, new messages are lost."""

_MAX_RECEIVED = 64 << 10
"""The maximum number of bytes that a connection receives at once."""

_GREETING_S = 5.0
"""A connection without a greeting is closed after this time."""

_RESPONSE_S = 1.0
"""How long a process waits for the response to its greeting."""

RESERVED_FILES = 16
"""The number of files and connections that a server keeps for its database and for the other servers."""

_OTHER_PROGRAM = "the other program isn't a server in this cluster"

NoteLost = Callable[[int, int, str], None]
"""A function that records a lost message: its receiver, its number, and the reason.

The reasons are ``cut`` for a cut link, ``crashed`` if the receiver does not run, and ``loss`` if too many
messages are waiting. If a connection ends, all messages on it are lost, and the number is 0.
"""


class RefusedError(ConnectionError):
    """A server cannot accept the connection. The message says why."""


class Connection(asyncio.BaseProtocol):
    """A connection whose ``transport`` is None while the connection is closed."""

    transport: asyncio.Transport | None = None

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Store the connection. asyncio calls this method when the connection can be used."""
        self.transport = cast("asyncio.Transport", transport)

    def connection_lost(self, _: Exception | None) -> None:
        """Forget the connection. asyncio calls this method when the connection is closed."""
        self.transport = None

    def close(self) -> None:
        """Close the connection without sending the remaining data."""
        if self.transport is not None:
            self.transport.abort()


class BufferedConnection(Connection, asyncio.BufferedProtocol, ABC):
    """A connection that uses the same memory for all data that it receives.

    For a connection of the class ``asyncio.Protocol``, asyncio reserves 256 KB each time. For a short message, this
    takes longer than receiving the data.
    """

    def __init__(self) -> None:
        self._memory = memoryview(bytearray(_MAX_RECEIVED))

    def get_buffer(self, _: int) -> memoryview:
        """Return the memory for the next data. asyncio calls this method."""
        return self._memory

    def buffer_updated(self, size: int) -> None:
        """Pass the received data on. asyncio calls this method."""
        self.data_received(self._memory[:size])

    @abstractmethod
    def data_received(self, data: memoryview) -> None:
        """Handle received data. It is valid only until this method returns."""


class IncomingConnection(Connection, asyncio.Protocol):
    """A connection that another server or a client has opened.

    After a valid greeting, the connection calls ``greeted`` with the sender. For each later frame, it calls ``handle``
    with itself, the kind and the content. After all frames that arrived together, it calls ``finish``. When the
    connection is closed, it calls ``ended``. If the reason was invalid data, the second argument says what was wrong.

    ``max_files`` is the number of files and connections that the process can open. ``others`` is the number of
    connections that it already has.
    """

    def __init__(
        self,
        token: str,
        max_files: float,
        others: int,
        greeted: Callable[[int], None],
        handle: "Callable[[IncomingConnection, int, Any], None]",
        finish: Callable[[], None],
        ended: "Callable[[IncomingConnection, str], None]",
    ) -> None:
        self.sender: int | None = None
        """The server at the other end, 0 for a client, or None before the greeting."""
        self.last_number = 0
        """The number of the last message from a server, or 0 before the first message."""
        self._error = ""
        self._token = token
        self._max_files = max_files
        self._others = others
        self._challenge = new_challenge()
        self._greeted = greeted
        self._handle = handle
        self._finish = finish
        self._ended = ended
        self._reader = FrameReader()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Send a challenge. asyncio calls this method when the other process has connected."""
        super().connection_made(transport)
        self.send(challenge_frame(self._challenge))
        asyncio.get_running_loop().call_later(_GREETING_S, self._expect_greeting)

    def _expect_greeting(self) -> None:
        if self.sender is None:
            self.reject("the connection never sent a greeting")

    def connection_lost(self, error: Exception | None) -> None:
        """Call ``ended``. asyncio calls this method when the connection is closed."""
        super().connection_lost(error)
        self._ended(self, self._error)

    def data_received(self, data: bytes) -> None:
        """Handle all complete frames. Close the connection if the data is invalid.

        After any other exception, the state of the server may be wrong. asyncio passes it to the server, which
        then stops.
        """
        try:
            for kind, content in self._reader.read(data):
                if self.sender is None:
                    self._greet(kind, content)
                else:
                    self._handle(self, kind, content)
        except InvalidDataError as error:
            self.reject(str(error))
        self._finish()

    def _greet(self, kind: int, content: Any) -> None:
        if kind != message_format.GREETING:
            raise InvalidDataError("the connection didn't start with a greeting")
        if content.protocol != message_format.PROTOCOL:
            raise InvalidDataError("the sender uses a different version of the message format")
        assert self.transport is not None
        port = self.transport.get_extra_info("sockname")[1]
        expected = client_proof(self._token, port, self._challenge)
        if not hmac.compare_digest(content.proof.encode(), expected.encode()):
            raise InvalidDataError("the sender doesn't know the token")
        number = count_open(self.transport.get_extra_info("socket").fileno(), self._others)
        if not content.server and number >= self._max_files - RESERVED_FILES:
            refusal = (
                f"the server has too many connections (it can only open {self._max_files} files)"
            )
            self.transport.write(response_to(content, self._token, port, refusal))
            self.transport.close()
            return
        self.transport.write(response_to(content, self._token, port))
        self.sender = content.server
        self._reader.limit = message_format.MAX_FRAME
        self._greeted(content.server)

    def reject(self, error: str) -> None:
        """Close the connection, because it sent invalid data. ``error`` says what is wrong."""
        if self.transport is not None and not self._error:
            self._error = error
            self.close()

    def send(self, data: bytes) -> None:
        """Send data to the other process. If the connection is closed, the data is lost."""
        if self.transport is not None and self.transport.get_write_buffer_size() < _MAX_UNSENT:
            self.transport.write(data)


def new_challenge() -> str:
    """Return a random text for a greeting."""
    return secrets.token_hex(16)


def challenge_frame(challenge: str) -> bytes:
    """Return the frame with which a server begins each connection."""
    return frame(message_format.GREETING, Greeting(message_format.PROTOCOL, challenge=challenge))


class OutgoingGreeting:
    """The greeting with which a process answers ``first``, the first frame from the server at ``port``.

    ``sender`` is the server that has opened the connection, or 0 for a client. Send nothing else until ``check``
    has accepted the response. Otherwise, another program that uses the port of a stopped server could read the
    data of the cluster.
    """

    def __init__(self, folder: Folder, port: int, first: Any, sender: int = 0) -> None:
        if not isinstance(first, Greeting):
            raise InvalidDataError(_OTHER_PROGRAM)
        challenge = new_challenge()
        proof = client_proof(folder.token, port, first.challenge)
        greeting = Greeting(message_format.PROTOCOL, proof, sender, challenge)
        self.data = frame(message_format.GREETING, greeting)
        self._expected = server_proof(folder.token, port, challenge)

    def check(self, response: Any) -> None:
        """Check the next frame from the server.

        Raises InvalidDataError if it contains no valid proof, and RefusedError if the server refuses the connection.
        """
        if not isinstance(response, Greeting) or not hmac.compare_digest(
            response.proof.encode(), self._expected.encode()
        ):
            raise InvalidDataError(_OTHER_PROGRAM)
        if response.refusal:
            raise RefusedError(response.refusal)


def response_to(greeting: Greeting, token: str, port: int, refusal: str = "") -> bytes:
    """Return the frame with which the server at ``port`` proves that it knows the token."""
    proof = server_proof(token, port, greeting.challenge)
    return frame(message_format.GREETING, Greeting(message_format.PROTOCOL, proof, refusal=refusal))


async def connect(
    folder: Folder, server: int, protocol: asyncio.Protocol | BufferedConnection, sender: int = 0
) -> None:
    """Connect ``protocol`` to a server as soon as both have proved that they know the token.

    Raises OSError if the server does not run or does not respond, or if another program uses its port.
    """
    address = folder.address(server)
    if address is None:
        raise ConnectionError("the server has never run")
    loop, reader = asyncio.get_running_loop(), FrameReader()
    connection = local_socket()
    connection.settimeout(0)

    async def receive() -> Any:
        while data := await loop.sock_recv(connection, _MAX_RECEIVED):
            for _, content in reader.read(data):
                return content
        raise ConnectionError("the server closed the connection")

    try:
        async with asyncio.timeout(_RESPONSE_S):
            await loop.sock_connect(connection, (HOST, address.port))
            greeting = OutgoingGreeting(folder, address.port, await receive(), sender)
            await loop.sock_sendall(connection, greeting.data)
            greeting.check(await receive())
        await loop.create_connection(lambda: protocol, sock=connection)
    except BaseException as error:
        connection.close()
        if isinstance(error, InvalidDataError):
            raise ConnectionError(str(error)) from None
        raise


class OutgoingLink(Connection, asyncio.Protocol):
    """The link from the server ``source`` to the server ``target``. A user can cut it or slow it down.

    On each link, the messages have successive numbers, and ``first`` is the first one. If messages are lost,
    the link calls ``note_lost``.
    """

    def __init__(
        self, folder: Folder, source: int, target: int, first: int, note_lost: NoteLost
    ) -> None:
        self._folder = folder
        self._source = source
        self._target = target
        self._number = first
        self._note_lost = note_lost
        self._connecting: asyncio.Task[None] | None = None
        self._next_try = 0.0
        self._delayed: deque[tuple[float, asyncio.Transport, int, bytes]] = deque()
        self.state = LinkState(is_cut=False, delay_us=(0, 0))

    def connection_lost(self, error: Exception | None) -> None:
        """Record that messages are lost. asyncio calls this method when the connection is closed."""
        super().connection_lost(error)
        self._note_lost(self._target, 0, "crashed")

    def send(self, message: Any) -> None:
        """Send a message. If the link is cut or the other server does not run, the message is lost."""
        number = self._number
        self._number += 1
        if not self._can_send(number):
            return
        transport = self.transport
        assert transport is not None
        data = message_format.message_frame(number, message)
        if self.state.delay_us[1] or self._delayed:
            loop = asyncio.get_running_loop()
            # A message never arrives before an earlier message on the same link.
            earliest = self._delayed[-1][0] if self._delayed else 0.0
            due = max(loop.time() + random.randint(*self.state.delay_us) / 1e6, earliest)
            self._delayed.append((due, transport, number, data))
            loop.call_at(due, self._send_delayed)
        else:
            transport.write(data)

    def _send_delayed(self) -> None:
        _, transport, number, data = self._delayed.popleft()
        # If the connection has ended since then, the message is lost.
        if transport is self.transport and self._can_send(number):
            transport.write(data)

    def _can_send(self, number: int) -> bool:
        if self.state.is_cut:
            self._note_lost(self._target, number, "cut")
            return False
        transport = self.transport
        if transport is None or transport.is_closing():
            self.connect()
            self._note_lost(self._target, number, "crashed")
            return False
        if transport.get_write_buffer_size() > _MAX_UNSENT:
            self._note_lost(self._target, number, "loss")
            return False
        return True

    def connect(self) -> None:
        """Start to connect to the other server, unless the last attempt was only a moment ago."""
        loop = asyncio.get_running_loop()
        if self._connecting is None and loop.time() >= self._next_try:
            self._next_try = loop.time() + _RETRY_S
            self._connecting = loop.create_task(self._connect())

    async def _connect(self) -> None:
        try:
            await connect(self._folder, self._target, self, self._source)
        except OSError:
            pass  # the other server does not run
        finally:
            self._connecting = None

    def close_if_outdated(self) -> None:
        """Close the connection if it leads to an earlier process of the other server.

        The system can keep the sockets of a killed process open, as Wine sometimes does. Then no error ends the
        connection, and the new process would never get a message.
        """
        if self.transport is None:
            return
        with contextlib.suppress(OSError):  # too many files are open
            address = self._folder.address(self._target)
            if address and self.transport.get_extra_info("peername") != (HOST, address.port):
                self.transport.abort()

    def close(self) -> None:
        """Close the connection after the remaining data was sent."""
        if self._connecting is not None:
            self._connecting.cancel()
        if self.transport is not None:
            self.transport.close()
