"""Administer a running cluster: read the status of its servers, and change its members.

Programs that store data in the cluster use ``client`` instead.
"""

import contextlib
import time
from typing import Any

import attrs
import msgspec

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions.types import ChangeMembers
from raftviz.live import message_format
from raftviz.live.connections import HOST, OutgoingGreeting
from raftviz.live.database import DatabaseError, DatabaseInUseError, DataLostError, read_database
from raftviz.live.folder import Folder
from raftviz.live.message_format import AdminRequest, FrameReader, InvalidDataError, frame
from raftviz.raft.addresses import name
from raftviz.raft.phrases import members_words
from raftviz.system.platforms.sockets import local_socket


@attrs.frozen
class ServerStatus:
    """The status of one server, whether it runs or not.

    - ``pid``: the id of its process, or None if the server does not run.
    - ``role``: its role in Raft, such as ``leader``. If the server does not run, this is ``stopped``. If its
      process runs but does not respond, for example because it is paused, this is ``no response``.
    - ``current_term``: None if the server does not respond.
    - ``commit_index``: None if the server does not run or respond, because this index is not on its disk.
    - ``last_term`` and ``last_index``: the term and the index of its last log entry. If its log is unknown, the
      term is -1.
    - ``voters`` and ``members``: the voting members, and all members as a text, according to its log.
    - ``members_change``: whether the members are changing now.
    - ``has_committed``: whether the server knows that an entry of its current term is committed.
    - ``is_voter``: whether the server is a voting member. Without a leader, this is None, because another
      server could have changed the members.
    - ``rejected``: the number of connections that the server has closed because of invalid data.
    - ``last_rejection``: what was wrong with the last of these connections.
    - ``problem``: why the server cannot use its database, or an empty text.
    - ``is_lost``: whether the reason is that its data is missing or damaged.
    """

    id: int
    role: str
    pid: int | None = None
    current_term: int | None = None
    commit_index: int | None = None
    last_term: int = -1
    last_index: int = 0
    voters: tuple[int, ...] = ()
    members: str = ""
    members_change: bool = False
    has_committed: bool = False
    is_voter: bool | None = None
    rejected: int = 0
    last_rejection: str = ""
    problem: str = ""
    is_lost: bool = False


class Unreachable(Exception):  # noqa: N818 - a state, not an error
    """A server does not run, or did not respond in time."""


class NotResponding(Unreachable):
    """The process of a server runs, but did not respond in time."""


class BlockingConnection(contextlib.AbstractContextManager["BlockingConnection"]):
    """A connection to a server on which the program waits for each response. Use it in a ``with`` statement.

    Raises OSError or InvalidDataError if the server does not run or does not respond, or if another program uses its
    port.
    """

    def __init__(self, folder: Folder, server: int, timeout_s: float = 1.0) -> None:
        address = folder.address(server)
        if address is None:
            raise ConnectionError("it has never run")
        self._reader = FrameReader()
        self._socket = local_socket()
        try:
            self._socket.settimeout(timeout_s)
            self._socket.connect((HOST, address.port))
            greeting = OutgoingGreeting(folder, address.port, self._receive())
            self._socket.sendall(greeting.data)
            greeting.check(self._receive())
        except BaseException:
            self._socket.close()
            raise
        self._reader.limit = message_format.MAX_FRAME

    def exchange(self, kind: int, content: Any) -> Any:
        """Send a frame, and return the content of the response."""
        self._socket.sendall(frame(kind, content))
        return self._receive()

    def _receive(self) -> Any:
        """Return the content of the next frame."""
        while data := self._socket.recv(1 << 16):
            for _, content in self._reader.read(data):
                return content
        raise ConnectionError("the server closed the connection")

    def __exit__(self, *_: object) -> None:
        self._socket.close()


def ask(folder: Folder, server: int, request: str, timeout_s: float = 1.0, **arguments: Any) -> Any:
    """Send a request to a server, such as ``status``, and return the result.

    ``ServerProcess`` contains the possible requests. Raises Unreachable if the server does not respond,
    and ValueError if it cannot perform the request.
    """
    try:
        with BlockingConnection(folder, server, timeout_s) as connection:
            admin_request = AdminRequest(request, arguments)
            response = connection.exchange(message_format.ADMIN_REQUEST, admin_request)
    except TimeoutError:
        # Windows can need two seconds to refuse a connection, and another program can use the port now.
        if not folder.has_process(server):
            raise Unreachable(f"{name(server)} isn't running") from None
        raise NotResponding(f"{name(server)} didn't respond within {timeout_s:g} seconds") from None
    except (OSError, InvalidDataError) as error:
        raise Unreachable(f"{name(server)} isn't responding: {error}") from None
    if response.error:
        raise ValueError(response.error)
    return response.result


def runs(folder: Folder, server: int) -> bool:
    """Return whether the process of a server runs, even if it does not respond in time."""
    try:
        ask(folder, server, "status")
    except NotResponding:
        return True
    except Unreachable:
        return False
    return True


def is_running(folder: Folder) -> bool:
    """Return whether the process of at least one server is running."""
    return any(runs(folder, server) for server in folder.servers)


def status_of(folder: Folder, server: int) -> ServerStatus:
    """Return the status of a running server. Raises Unreachable if the server does not respond."""
    return msgspec.convert(ask(folder, server, "status"), ServerStatus)


def read_status(folder: Folder) -> list[ServerStatus]:
    """Return the status of all servers, whether they run or not."""
    found: list[ServerStatus] = []
    for server in folder.servers:
        try:
            found.append(status_of(folder, server))
        except NotResponding:
            address = folder.address(server)
            found.append(ServerStatus(server, "no response", address.pid if address else None))
        except Unreachable:
            found.append(_status_on_disk(folder, server))
    leader = _latest_leader(found)
    if leader is None:
        return found
    return [attrs.evolve(status, is_voter=status.id in leader.voters) for status in found]


def _status_on_disk(folder: Folder, server: int) -> ServerStatus:
    """Return the status of a server that accepts no connections."""
    try:
        state = read_database(folder.database_path(server), folder.settings.options.blank)
    except DatabaseInUseError:  # the process is starting
        return ServerStatus(server, "no response")
    except DatabaseError as error:
        lost = isinstance(error, DataLostError)
        return ServerStatus(server, "stopped", problem=str(error), is_lost=lost)
    log = state.log
    return ServerStatus(
        server,
        "stopped",
        current_term=state.current_term,
        last_term=log.last_term,
        last_index=log.last_index,
        voters=(log.configuration or folder.settings.cluster.configuration).voters,
    )


def last_known_voters(folder: Folder) -> tuple[int, ...]:
    """Return the voting members according to the newest log of any server, whether it runs or not."""
    newest = max(read_status(folder), key=lambda status: (status.last_term, status.last_index))
    return newest.voters or folder.settings.cluster.configuration.voters


def status_of_leader(folder: Folder) -> ServerStatus:
    """Return the status of the current leader. Raises Unreachable if there is none."""
    running = []
    for server in folder.servers:
        with contextlib.suppress(Unreachable):
            running.append(status_of(folder, server))
    leader = _latest_leader(running)
    if leader is None:
        raise Unreachable(f"the cluster in {folder.path} has no leader")
    return leader


def _latest_leader(servers: list[ServerStatus]) -> ServerStatus | None:
    """Return the leader with the highest term. The others do not know yet that they were replaced."""
    leaders = [status for status in servers if status.role == "leader"]
    return max(leaders, key=lambda status: status.current_term or 0, default=None)


def find_leader(folder: Folder) -> int:
    """Return the number of the current leader, or 0 if there is none."""
    try:
        return status_of_leader(folder).id
    except Unreachable:
        return 0


def read_voters(folder: Folder) -> list[int]:
    """Return the servers that can vote. Raises Unreachable if the cluster has no leader."""
    return [*status_of_leader(folder).voters]


def read_members_change(folder: Folder) -> str:
    """Describe the members while they change, such as “S1, S2 and S3, plus S4 without a vote”.

    If they do not change now, return an empty text. Raises Unreachable if the cluster has no leader.
    """
    status = status_of_leader(folder)
    return members_words(status.members) if status.members_change else ""


def change_members(folder: Folder, voters: list[int], timeout_s: float = 30.0) -> None:
    """Make ``voters`` the servers that can vote, and wait until this change is committed.

    Raises Unreachable if this takes longer than ``timeout_s`` seconds.
    """
    action = act_to_text(ChangeMembers(tuple(voters)))
    end = time.monotonic() + timeout_s
    while time.monotonic() < end:
        with contextlib.suppress(Unreachable):
            status = status_of_leader(folder)
            if not status.members_change:
                if [*status.voters] == sorted({*voters}):
                    return
                ask(folder, status.id, "act", action=action)
        time.sleep(0.1)
    raise Unreachable(
        f"the membership change didn't finish within {timeout_s:g} seconds. The cluster may still complete it"
    )
