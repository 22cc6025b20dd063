"""Servers with real sockets, whose responses a test chooses."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

from raftviz.live import message_format
from raftviz.live.connections import HOST, Connection, challenge_frame, response_to
from raftviz.live.message_format import CommandResponse, FrameReader, frame
from raftviz.raft.log import Command

Respond = Callable[[Command], CommandResponse | None]
"""A function that returns the response to a command, or None to send no response."""


class _ScriptedConnection(Connection, asyncio.Protocol):
    def __init__(self, token: str, respond: Respond) -> None:
        self._token = token
        self._respond = respond
        self._reader = FrameReader()
        self._reader.limit = message_format.MAX_FRAME

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        super().connection_made(transport)
        self.transport.write(challenge_frame("challenge"))

    def data_received(self, data: bytes) -> None:
        for kind, content in self._reader.read(data):
            if kind == message_format.GREETING:
                port = self.transport.get_extra_info("sockname")[1]
                self.transport.write(response_to(content, self._token, port))
            for fields in content if kind == message_format.COMMANDS else ():
                response = self._respond(Command(*fields))
                if response is not None:
                    self.transport.write(frame(message_format.COMMAND_RESPONSES, [response]))


@asynccontextmanager
async def scripted_server(token: str, respond: Respond) -> AsyncIterator[int]:
    """Run a server, and yield its port. At the end, close all of its connections."""
    connections: list[Connection] = []

    def accept() -> Connection:
        connections.append(_ScriptedConnection(token, respond))
        return connections[-1]

    async with await asyncio.get_running_loop().create_server(accept, HOST, 0) as listener:
        port = listener.sockets[0].getsockname()[1]
        try:
            yield port
        finally:
            await _wait_until_all_are_accepted(port)
            for connection in connections:
                connection.close()
            await asyncio.sleep(0)  # asyncio closes the sockets in its next round


async def _wait_until_all_are_accepted(port: int) -> None:
    """Wait until the server has accepted one more connection, and therefore all earlier ones.

    If a listener closes while asyncio accepts a connection, asyncio never closes that connection.
    """
    reader, writer = await asyncio.open_connection(HOST, port)
    await reader.read(1)
    writer.close()
    await writer.wait_closed()
