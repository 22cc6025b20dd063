"""Clients of a real cluster, for Python programs.

    from raftviz.live.client import BlockingClient

    with BlockingClient("my-cluster") as client:
        client.put("city", "Berlin")
        print(client.get("city"))

A client finds the leader, and repeats each command until it has the result. Each client has sessions, by
which the cluster recognizes repeated commands. So the cluster never executes a command twice
(dissertation §6.3). For programs that use asyncio, ``LiveClient`` has the same methods.
"""

import asyncio
import itertools
from contextlib import AbstractAsyncContextManager, AbstractContextManager
from pathlib import Path

import attrs

from raftviz.live import message_format
from raftviz.live.connections import BufferedConnection, RefusedError, connect
from raftviz.live.folder import Folder, open_folder
from raftviz.live.key_value_commands import delete_command, get_command, put_command, value_in
from raftviz.live.message_format import (
    CommandFields,
    CommandResponse,
    FrameReader,
    InvalidDataError,
    frame,
)
from raftviz.raft.addresses import name
from raftviz.raft.state_machine import INVALID_COMMAND, SESSION_EXPIRED, registration, session_limit
from raftviz.system.platforms.open_files import is_limit

_RETRY_S = 1.0
"""If a command has no result after this time, the client sends it again."""

_CHECK_S = 0.25
"""The time between two checks whether commands must be sent again."""

_RECONNECT_S = 0.02
"""The time between two attempts to connect to a server."""

TOO_MANY_FILES = "this program has too many open files"


class Unavailable(Exception):  # noqa: N818 - a state, not an error
    """The cluster did not respond to a command in time, for example because it has no leader.

    The message says whether the cluster can still execute the command later.
    """


class ResultUnknown(Exception):  # noqa: N818 - a state, not an error
    """The session of a repeated command expired before a result arrived.

    So it is unknown whether the cluster has executed the command. It has never executed it twice.
    """


@attrs.define(eq=False)
class _Session:
    """A session with the cluster. It has at most one command without a result (dissertation §6.3).

    - ``address``: the address of the client in the Raft algorithm. Each session is a client of its own.
    - ``id``: the id that the cluster has given to the session, or 0 if the session is not registered.
    - ``serial``: the serial number of the last command.
    """

    address: int
    id: int = 0
    serial: int = 0


@attrs.define(eq=False)
class _Call:
    """A command that has no result yet.

    - ``result``: the future that receives the result.
    - ``ends_s``: the time at which the client stops waiting.
    - ``sent_s``: the time at which the client last sent the command.
    - ``attempts``: how often the client has sent the command.
    """

    command: CommandFields
    result: asyncio.Future[str]
    ends_s: float
    sent_s: float = 0.0
    attempts: int = 0


class LiveClient(AbstractAsyncContextManager["LiveClient"]):
    """A client for programs that use asyncio. It can execute many commands at the same time.

    ``folder`` is the folder of the cluster. Each method raises Unavailable if the cluster does not
    execute the command within ``time_limit_s`` seconds. FolderError means that the folder contains no
    cluster. Close the client at the end, or use it in an ``async with`` statement.
    """

    def __init__(self, folder: Folder | Path | str, time_limit_s: float = 10.0) -> None:
        """Read the settings of the cluster. The client connects only when it sends its first command."""
        self._folder = folder if isinstance(folder, Folder) else open_folder(Path(folder))
        self._time_limit_s = time_limit_s
        options = self._folder.settings.options
        self._options = options
        self._max_command_bytes = message_format.max_command_bytes(options.max_entries)
        self._addresses = range(0)
        """The addresses that this client has reserved, but does not use yet."""
        self._next_reservation = 1
        """The number of addresses that the next reservation contains."""
        self._idle: list[_Session] = []
        """The sessions that wait for no result."""
        # The cluster deletes old sessions if there are too many. So this client uses only half of them.
        most = max(1, options.sessions // 2) if options.sessions else 1 << 30
        self._free_sessions = asyncio.Semaphore(most)
        self._calls: dict[tuple[int, int], _Call] = {}
        """The commands without a result, by the address of their session and their serial number."""
        self._unsent: list[_Call] = []
        """The commands that the client sends together in the next round of asyncio."""
        self._connection: _Connection | None = None
        self._connecting: asyncio.Task[None] | None = None
        self._check_timer: asyncio.TimerHandle | None = None
        self._leader = 0
        """The server that another server has named as the leader, or 0."""
        self._followed: set[int] = set()
        """The servers to which the client was redirected since it last chose a server itself."""
        self._cause = ""
        """Why the client could not connect to a server that runs. After a result, this text is empty."""
        self._next_servers = itertools.cycle(self._folder.servers)

    async def put(self, key: str, value: str) -> None:
        """Set the value of a key. Raises ValueError if the key is empty, or if the text is too long."""
        await self._execute_on_map(put_command(key, value))

    async def get(self, key: str) -> str | None:
        """Return the value of a key, or None if the key has no value."""
        return value_in(await self._execute_on_map(get_command(key)))

    async def delete(self, key: str) -> None:
        """Delete a key. If the key has no value, nothing changes."""
        await self._execute_on_map(delete_command(key))

    async def _execute_on_map(self, command: str) -> str:
        if self._options.machine != "map":
            raise ValueError(f"the “{self._options.machine}” state machine has no keys")
        return await self._execute(command, "the key-value pair")

    async def execute(self, text: str) -> str:
        """Execute a command of the state machine, such as ``x=1``, and return its result.

        Raises ResultUnknown if the session of a repeated command has expired.
        """
        return await self._execute(text, "the command")

    async def _execute(self, text: str, subject: str) -> str:
        """Execute a command. ``subject`` names the text in the error message if it is too long."""
        size, limit = len(text.encode()), self._max_command_bytes
        if size > limit:
            raise ValueError(f"{subject} is {size:,} bytes, but this cluster's limit is {limit:,}")
        ends_s = asyncio.get_running_loop().time() + self._time_limit_s
        try:
            async with asyncio.timeout_at(ends_s if self._free_sessions.locked() else None):
                await self._free_sessions.acquire()
        except TimeoutError:
            raise self._unavailable() from None
        try:
            session = self._idle.pop() if self._idle else _Session(self._new_address())
            try:
                result = await self._execute_in(session, text, ends_s)
            finally:
                self._idle.append(session)
        finally:
            self._free_sessions.release()
        if result == INVALID_COMMAND:
            raise ValueError(f"the state machine has no “{text}” command")
        return result

    # Sessions

    async def _execute_in(self, session: _Session, text: str, ends_s: float) -> str:
        """Execute a command in a session. If the session is not registered, register it first."""
        options = self._options
        is_read = options.reads != "log" and options.blank.is_read(text)
        # The cluster can execute a read twice without harm. So reads need no registered session.
        if is_read or not options.sessions:
            return await self._send(session, text, ends_s).result
        while True:
            if not session.id:
                command = registration(options.sessions)
                session.id = int(await self._send(session, command, ends_s).result)
            call = self._send(session, text, ends_s)
            result = await call.result
            if result != SESSION_EXPIRED:
                return result
            session.id = 0
            if call.attempts > 1:
                raise ResultUnknown(
                    "the client's session expired, so there's no way to tell whether the command was executed"
                )

    def _new_address(self) -> int:
        """Return an address that no other client has. Raises FolderError if this is not possible."""
        if not self._addresses:
            self._addresses = self._folder.new_client_addresses(self._next_reservation)
            # Each reservation changes a file, so make fewer and larger reservations.
            self._next_reservation *= 4
        address, self._addresses = self._addresses[0], self._addresses[1:]
        return address

    # Send commands

    def _send(self, session: _Session, text: str, ends_s: float) -> _Call:
        session.serial += 1
        command = text, session.address, session.serial, session.id
        loop = asyncio.get_running_loop()
        call = _Call(command, loop.create_future(), ends_s)
        self._calls[session.address, session.serial] = call
        if not self._unsent:
            loop.call_soon(self._write_unsent)
        self._unsent.append(call)
        if self._check_timer is None:
            self._check_timer = loop.call_later(_CHECK_S, self._check_calls)
        return call

    def _write_unsent(self) -> None:
        # If the client has connected in the meantime, it has already sent these commands.
        calls = [call for call in self._unsent if not call.attempts]
        self._unsent = []
        if self._connection is None:
            self._connect()  # the new connection sends all commands without a result
        else:
            self._write(calls)

    def _write(self, calls: list[_Call]) -> None:
        """Send commands, or send them again."""
        assert self._connection is not None
        now_s = asyncio.get_running_loop().time()
        for call in calls:
            call.attempts += 1
            call.sent_s = now_s
        size = self._options.max_entries
        for start in range(0, len(calls), size):
            commands = [call.command for call in calls[start : start + size]]
            self._connection.write(frame(message_format.COMMANDS, commands))

    def _check_calls(self) -> None:
        """Send late commands again. If the time limit of a command is over, stop waiting for its result."""
        self._check_timer = None
        now_s = asyncio.get_running_loop().time()
        late = []
        for key, call in list(self._calls.items()):
            if call.result.done():  # the caller does not wait any more
                del self._calls[key]
            elif now_s >= call.ends_s:
                del self._calls[key]
                call.result.set_exception(self._unavailable(call))
            elif call.attempts and now_s - call.sent_s > _RETRY_S:
                late.append(call)
        if late and self._connection is not None:
            if now_s - self._connection.worked_s > _RETRY_S:
                self._disconnect()
                self._connect()
            else:
                self._write(late)
        if self._calls:
            self._check_timer = asyncio.get_running_loop().call_later(_CHECK_S, self._check_calls)

    def _unavailable(self, call: _Call | None = None) -> Unavailable:
        """Return the exception for a command without a result. ``call`` is None if it was not sent."""
        message = f"the cluster in {self._folder.path} didn't respond within {self._time_limit_s:g} seconds"
        if self._cause:
            message += f" because {self._cause}"
        text = "" if call is None or not call.attempts else call.command[0]
        if not text or session_limit(text):  # the client has at most tried to open a session
            message += ". It didn't execute the command"
        elif not self._options.blank.is_read(text):
            message += ". It may have executed the command, or it may still do so later"
        return Unavailable(message)

    # Find the leader

    def _connect(self) -> None:
        if self._connecting is None:
            self._connecting = asyncio.get_running_loop().create_task(self._find_server())

    async def _find_server(self) -> None:
        """Connect to the leader. If it is unknown, try one server after the other."""
        while self._connection is None and self._calls:
            if not self._leader:
                self._followed.clear()
            server, self._leader = self._leader or next(self._next_servers), 0
            connection = _Connection(self)
            try:
                await connect(self._folder, server, connection)
            except OSError as error:  # usually, the server does not run
                if isinstance(error, RefusedError):
                    self._cause = f"{name(server)} refused the connection: {error}"
                elif is_limit(error):
                    self._cause = TOO_MANY_FILES
                elif (
                    isinstance(error, TimeoutError)
                    and not self._cause
                    and self._folder.has_process(server)
                ):
                    # For example, the process is paused, or it cannot open more connections.
                    self._cause = f"{name(server)} is running but not responding"
                await asyncio.sleep(_RECONNECT_S)
            else:
                self._connection = connection
                self._write([call for call in self._calls.values() if not call.result.done()])
        self._connecting = None

    def connection_closed(self, connection: "_Connection") -> None:
        """Connect to another server if commands still wait for their results."""
        if connection is self._connection:
            self._connection = None
            if self._calls:
                self._connect()

    def handle_response(self, connection: "_Connection", response: CommandResponse) -> None:
        """Handle the response to a command: the result, or the number of the leader."""
        client, serial, result, leader_id = response
        if result is not None:
            self._cause = ""
            call = self._calls.pop((client, serial), None)
            if call is not None and not self._is_local_read(call):
                connection.worked_s = asyncio.get_running_loop().time()
                self._followed.clear()
            if call is not None and not call.result.done():
                call.result.set_result(result)
        elif connection is self._connection:
            # This server is not the leader. If servers name each other, try the next one in turn.
            self._leader = 0 if leader_id in self._followed else leader_id
            self._followed.add(leader_id)
            self._disconnect()
            loop = asyncio.get_running_loop()
            loop.call_later(0 if self._leader else _RECONNECT_S, self._connect)

    def _is_local_read(self, call: _Call) -> bool:
        """Return whether a server can answer this command even without a majority."""
        return self._options.reads == "local" and self._options.blank.is_read(call.command[0])

    def _disconnect(self) -> None:
        if self._connection is not None:
            self._connection.close()
            self._connection = None

    def close(self) -> None:
        """Close the connection, and cancel all commands without a result."""
        for call in self._calls.values():
            call.result.cancel()
        self._calls.clear()
        if self._check_timer is not None:
            self._check_timer.cancel()
        if self._connecting is not None:
            self._connecting.cancel()
        self._disconnect()

    async def __aexit__(self, *_: object) -> None:
        self.close()


class _Connection(BufferedConnection):
    """A connection to one server. ``worked_s`` is the time of its last result that needed a majority."""

    def __init__(self, client: LiveClient) -> None:
        super().__init__()
        self._client = client
        self._reader = FrameReader()
        self._reader.limit = message_format.MAX_FRAME
        self.worked_s = asyncio.get_running_loop().time()

    def connection_lost(self, error: Exception | None) -> None:
        """Tell the client that the connection is closed. asyncio calls this method."""
        super().connection_lost(error)
        self._client.connection_closed(self)

    def data_received(self, data: memoryview) -> None:
        """Pass the responses of the server to the client. asyncio calls this method."""
        try:
            for kind, content in self._reader.read(data):
                for response in content if kind == message_format.COMMAND_RESPONSES else ():
                    self._client.handle_response(self, response)
        except InvalidDataError:
            self.close()

    def write(self, data: bytes) -> None:
        """Send data to the server."""
        if self.transport is not None:
            self.transport.write(data)


class BlockingClient(AbstractContextManager["BlockingClient"]):
    """A client for programs that do not use asyncio. Each method waits for the result.

    ``folder`` is the folder of the cluster. The methods raise the same exceptions as ``LiveClient``. Use
    the client in a ``with`` statement, which closes the connection at the end.
    """

    def __init__(self, folder: Folder | Path | str, time_limit_s: float = 10.0) -> None:
        self._client = LiveClient(folder, time_limit_s)
        self._runner = asyncio.Runner()

    def put(self, key: str, value: str) -> None:
        """Set the value of a key. Raises ValueError if the key is empty, or if the text is too long."""
        self._runner.run(self._client.put(key, value))

    def get(self, key: str) -> str | None:
        """Return the value of a key, or None if the key has no value."""
        return self._runner.run(self._client.get(key))

    def delete(self, key: str) -> None:
        """Delete a key. If the key has no value, nothing changes."""
        self._runner.run(self._client.delete(key))

    def execute(self, text: str) -> str:
        """Execute a command of the state machine, such as ``x=1``, and return its result."""
        return self._runner.run(self._client.execute(text))

    def close(self) -> None:
        """Close the connection."""
        self._runner.run(self._close())
        self._runner.close()

    async def _close(self) -> None:
        self._client.close()
        await asyncio.sleep(0)  # asyncio closes the socket in its next round

    def __exit__(self, *_: object) -> None:
        self.close()
