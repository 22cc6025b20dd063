"""The process of one server of a real cluster: its connections, its clock and its disk.

The class ``LiveCluster`` starts this process.
"""

import asyncio
import contextlib
import math
import os
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.sim.actions.algorithm_inputs import input_of
from raftviz.live import event_file as events
from raftviz.live import message_format
from raftviz.live.connections import HOST, IncomingConnection, OutgoingLink
from raftviz.live.database import Database, DatabaseError, DataLostError
from raftviz.live.event_file import DiskState, EventWriter, fingerprint, now_us
from raftviz.live.folder import Folder, FolderError, open_folder
from raftviz.live.message_format import (
    AdminRequest,
    AdminResponse,
    CommandFields,
    CommandResponse,
    InvalidDataError,
    frame,
)
from raftviz.live.replacement import begin_again
from raftviz.live.server import LiveServer
from raftviz.raft.addresses import Address
from raftviz.raft.messages import ClientResponse, Message, NotLeader
from raftviz.raft.server import role_name
from raftviz.system.garbage_collection import relax_gc
from raftviz.system.platforms.open_files import raise_limit

try:
    # With the event loop of asyncio, a request needs a tenth more processor time.
    from uvloop import new_event_loop
except ImportError:  # uvloop does not run on Windows
    new_event_loop = asyncio.SelectorEventLoop  # type: ignore[assignment]

FAILED = 3
"""The exit code if the server cannot use its disk. The last line of the error output says why."""

DATA_LOST = 4
"""The exit code if the data of the server is missing or damaged, and the server is still a member."""


class ServerProcess:
    """Connects one ``LiveServer`` to the network, the clock and the disk.

    If ``recording`` is None, the server does not record its events.
    """

    def __init__(
        self, folder: Folder, server_id: int, recording: Path | None, *, synchronous: bool = True
    ) -> None:
        """Open the database, create the server and its links, and record its start. asyncio must be running."""
        self._folder = folder
        self.id = server_id
        self._loop = asyncio.get_running_loop()
        self._loop.set_exception_handler(self._fail)
        self.failure = ""
        self.exit_code = FAILED
        database = Database(
            folder.database_path(server_id), folder.settings.options.blank, synchronous=synchronous
        )
        self._database = database
        self._event_writer = EventWriter(recording)
        first = now_us()
        self._links = {
            other: OutgoingLink(folder, server_id, other, first, self._note_lost)
            for other in folder.servers
            if other != server_id
        }
        self._latest = dict.fromkeys(self._links, 0)
        """The number of the last message from each server."""
        self._live_server = LiveServer(
            server_id, folder.settings, database, self._event_writer, self._send
        )
        self._event_writer.add(
            (events.STARTED, first, self._live_server.timer_us, first, DiskState.of(database.saved))
        )
        self._event_writer.flush()
        self._read_links()
        self._incoming: set[IncomingConnection] = set()
        self._clients: dict[Address, IncomingConnection] = {}
        self._max_command_bytes = message_format.max_command_bytes(
            folder.settings.options.max_entries
        )
        self._max_files = raise_limit()
        self._rejected = 0
        self._last_rejection = ""
        self._round_is_planned = False
        self.stopped = self._loop.create_future()
        self._requests: dict[str, Callable[..., dict[str, Any]]] = {
            "status": self.status,
            "read links": self._read_links,
            "act": self._act,
            "record state": self._record_state,
            "processor time": lambda: {"seconds": time.process_time()},
        }

    async def run(self) -> None:
        """Listen for connections until the server must stop."""
        listener = await self._loop.create_server(self._accept, HOST, 0)
        self._folder.write_address(self.id, listener.sockets[0].getsockname()[1])
        for link in self._links.values():
            link.connect()
        self._plan_timer()
        try:
            await self.stopped
        finally:
            listener.close()
            for link in self._links.values():
                link.close()
            for connection in self._incoming:
                connection.close()
            self._database.close()

    def stop(self, failure: str = "") -> None:
        """Stop the server. If the reason is an error, ``failure`` describes it."""
        if not self.stopped.done():
            self.failure = failure
            self.stopped.set_result(None)

    def _fail(self, _: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
        """Stop the server after an unexpected exception, because its state may be wrong."""
        error = context.get("exception")
        # An OSError means that one connection has failed. The server can continue.
        if error is not None and not isinstance(error, OSError) and not self.stopped.done():
            self.stopped.set_exception(error)

    def _accept(self) -> IncomingConnection:
        connection = IncomingConnection(
            self._folder.token,
            self._max_files,
            len(self._incoming) + len(self._links),
            self._greeted,
            self._handle,
            self._finish_inputs,
            self._connection_ended,
        )
        self._incoming.add(connection)
        return connection

    def _greeted(self, sender: int) -> None:
        """Check the link to a server that has connected, because each server connects after a restart."""
        if sender in self._links:
            self._links[sender].close_if_outdated()

    def _connection_ended(self, connection: IncomingConnection, error: str) -> None:
        """Record that a connection is closed. ``error`` says what was wrong if it sent invalid data."""
        if connection.sender:
            self._record((events.CLOSED, now_us(), connection.sender, connection.last_number))
        self._incoming.discard(connection)
        if error:
            self._rejected += 1
            self._last_rejection = error
        self._clients = {
            client: used for client, used in self._clients.items() if used is not connection
        }

    # Handle inputs, one round after the other

    def _handle(self, connection: IncomingConnection, kind: int, content: Any) -> None:
        if self.stopped.done():
            return  # the server may have failed to write its last changes, so it must not respond
        if kind >= message_format.FIRST_MESSAGE:
            if connection.sender not in self._links:
                raise InvalidDataError("only servers can send messages to servers")
            number, message = content
            if not 0 <= message.term < message_format.MAX_NUMBER:
                raise InvalidDataError("the message has an invalid term")
            if number <= self._latest[connection.sender]:
                return  # a message on a newer connection was faster, so this one counts as lost
            self._latest[connection.sender] = connection.last_number = number
            self._live_server.receive(connection.sender, number, message)
        elif kind == message_format.COMMANDS:
            self._check_commands(content)
            self._clients |= dict.fromkeys([client for _, client, _, _ in content], connection)
            try:
                self._live_server.execute(content)
            except OSError as error:
                self._stop_after(error)
        elif kind == message_format.ADMIN_REQUEST:
            self._perform_request(connection, content)
        else:
            raise InvalidDataError("servers don't accept this kind of frame")

    def _check_commands(self, commands: list[CommandFields]) -> None:
        most = message_format.MAX_NUMBER
        for text, client, serial, session in commands:
            if not (-most < client < 0 < serial < most and 0 <= session < most):
                raise InvalidDataError("the client, serial number, or session is invalid")
            # A character needs up to four bytes. So count the bytes only if the command is long.
            if (
                len(text) > self._max_command_bytes // 4
                and len(text.encode()) > self._max_command_bytes
            ):
                raise InvalidDataError("the command is too long")

    def _finish_inputs(self) -> None:
        """Finish the round. If several clients are connected, first handle the data that the others have sent."""
        if len(self._incoming) > len(self._links) + 1:
            self._plan_round()
        else:
            self._finish_round()

    def _plan_round(self) -> None:
        if not self._round_is_planned:
            self._round_is_planned = True
            self._loop.call_soon(self._finish_round)

    def _finish_round(self) -> None:
        self._round_is_planned = False
        if self.stopped.done():
            return
        try:
            self._live_server.finish_round()
        except (DatabaseError, OSError) as error:
            self._stop_after(error)
        if self._live_server.timer_us < self._wakes_us:
            # The timer now expires earlier, for example because a new leader must send heartbeats.
            self._timer.cancel()
            self._plan_timer()

    def _stop_after(self, error: DatabaseError | OSError) -> None:
        """Stop the server, because it cannot use its database or record its events."""
        if isinstance(error, OSError):
            self.stop(f"can't record events: {error.strerror}")
            return
        if isinstance(error, DataLostError):
            self.exit_code = DATA_LOST
        self.stop(str(error))

    def _plan_timer(self) -> None:
        """If the timer has expired, handle this. Then wait until the timer expires again."""
        if self.stopped.done():
            return
        try:
            self._database.check_file()
        except DatabaseError as error:
            self._stop_after(error)
            return
        left_us = self._live_server.timer_us - now_us()
        if left_us <= 0:
            self._live_server.time_out()
            self._plan_round()
            left_us = max(0, self._live_server.timer_us - now_us())
        self._wakes_us = self._live_server.timer_us
        # uvloop rounds to milliseconds. If it rounded down, the server would check the timer without a pause.
        self._timer = self._loop.call_later(math.ceil(left_us / 1000) / 1000, self._plan_timer)

    # Send messages

    def _send(self, messages: list[tuple[Address, Message]]) -> None:
        responses: dict[IncomingConnection, list[CommandResponse]] = {}
        for target, message in messages:
            if target > 0:
                self._links[target].send(message)
            elif (connection := self._clients.get(target)) is not None:
                responses.setdefault(connection, []).append(_response(target, message))
        for connection, waiting in responses.items():
            size = self._folder.settings.options.max_entries
            for start in range(0, len(waiting), size):
                connection.send(
                    frame(message_format.COMMAND_RESPONSES, waiting[start : start + size])
                )

    def _note_lost(self, target: int, number: int, why: str) -> None:
        self._record((events.LOST, now_us(), target, number, why))

    def _record(self, event: tuple[Any, ...]) -> None:
        """Record an event soon, even if no input follows. Otherwise, the window would show it too late."""
        self._event_writer.add(event)
        self._plan_round()

    # Perform requests such as ``status``

    def _perform_request(self, connection: IncomingConnection, request: AdminRequest) -> None:
        try:
            response = AdminResponse(self._requests[request.name](**request.arguments))
        except ValueError as error:
            response = AdminResponse({}, str(error))
        except (KeyError, TypeError) as error:
            response = AdminResponse({}, f"invalid request “{request.name}”: {error}")
        connection.send(frame(message_format.ADMIN_RESPONSE, response))

    def status(self) -> dict[str, Any]:
        """Return the fields of ``ServerStatus``."""
        server = self._live_server.server
        members = self._live_server.cluster.configuration_of(server)
        changes = server.log.configurations
        return {
            "id": server.id,
            "pid": os.getpid(),
            "role": role_name(server),
            "current_term": server.current_term,
            "commit_index": server.commit_index,
            "last_index": server.log.last_index,
            "last_term": server.log.term_at(server.log.last_index),
            "voters": members.voters,
            "has_committed": server.log.term_at(server.commit_index) == server.current_term,
            "members": members.text,
            "members_change": bool(
                members.outgoing
                or members.learners != members.permanent
                or members.promoted
                or (changes and changes[-1][0] > server.commit_index)
            ),
            "rejected": self._rejected,
            "last_rejection": self._last_rejection,
        }

    def _read_links(self) -> dict[str, Any]:
        """Read which links the user has cut or slowed down."""
        states = self._folder.read_links()
        for target, link in self._links.items():
            link.state = states.get(f"{self.id}-{target}", link.state)
        return {}

    def _act(self, action: str) -> dict[str, Any]:
        """Perform an action such as ``timeout S1`` on this server."""
        act = act_from_text(action, len(self._folder.servers))
        self._live_server.perform(input_of(act), action)
        return {}

    def _record_state(self) -> dict[str, Any]:
        """Record the current state, so that the computed history can be compared with it."""
        state = fingerprint(self._live_server.server)
        self._event_writer.add((events.CHECKED, now_us(), state))
        return state


def _response(client: Address, message: Message) -> CommandResponse:
    if isinstance(message, ClientResponse):
        return client, message.serial, message.result, 0
    assert isinstance(message, NotLeader)
    return client, message.serial, None, message.leader_id


async def _run(
    folder: Folder, server_id: int, recording: Path | None, *, synchronous: bool
) -> ServerProcess:
    process = ServerProcess(folder, server_id, recording, synchronous=synchronous)
    loop = asyncio.get_running_loop()
    threading.Thread(target=_stop_with_parent, args=(loop, process), daemon=True).start()
    await process.run()
    return process


def _stop_with_parent(loop: asyncio.AbstractEventLoop, process: ServerProcess) -> None:
    """Stop the server when its standard input ends, because then the program that started it has ended."""
    while os.read(0, 1):
        pass
    with contextlib.suppress(RuntimeError):  # the server has already stopped
        loop.call_soon_threadsafe(process.stop)


def main(arguments: list[str]) -> None:
    """Run a server until the program that started it closes the standard input."""
    relax_gc()
    os.umask(0o077)  # only the user can read the files of the server
    path, server_id, recording, sync = arguments
    exit_code = FAILED

    def run(folder: Folder) -> ServerProcess:
        recording_path = Path(recording) if recording else None
        running = _run(folder, int(server_id), recording_path, synchronous=sync == "sync")
        with asyncio.Runner(loop_factory=new_event_loop) as runner:
            return runner.run(running)

    try:
        folder = open_folder(Path(path))
        try:
            process = run(folder)
        except DataLostError as lost:
            begin_again(folder, int(server_id), lost)
            process = run(folder)
        failure, exit_code = process.failure, process.exit_code
    except DataLostError as error:
        failure, exit_code = str(error), DATA_LOST
    except (FolderError, DatabaseError) as error:
        failure = str(error)
    except OSError as error:
        failure = f"can't write to {error.filename or path}: {error.strerror}"
    if failure:
        sys.stderr.write(f"{failure}\n")
        with contextlib.suppress(OSError):
            sys.stderr.flush()
        sys.exit(exit_code)
