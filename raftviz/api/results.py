"""What a simulation tells a Python program: plain values, which do not change when the simulation continues.

These are dataclasses and dictionaries, because ``pandas.DataFrame`` accepts lists of them.
"""

from dataclasses import dataclass
from typing import Any, NoReturn, TypedDict

from raftviz.api.errors import Error
from raftviz.core.properties.client_operations import changed_operations, received_result
from raftviz.core.scenario.report import known_role, server_as_json
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import NETWORK, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.server_fields import SERVER_FIELDS
from raftviz.core.sim.units import in_ms
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import ClientResponse, ServerMessage, message_name
from raftviz.raft.state_machine import session_limit


@dataclass(frozen=True)
class LogEntry:
    """An entry in the log of a server. The ``command`` of a no-op is None."""

    index: int
    term: int
    command: str | None


@dataclass(frozen=True)
class ServerInfo:
    """The state of a server. If a recording does not contain a value, the value is None."""

    name: str
    role: str | None
    term: int | None
    voted_for: str | None
    commit_index: int | None
    last_applied: int | None
    snapshot_index: int | None
    log: list[LogEntry] | None
    state_machine: dict[str, str] | None


@dataclass(frozen=True)
class ViolationInfo:
    """A violation of a property of Raft, such as ``election_safety``."""

    property: str
    time_ms: float
    explanation: str


@dataclass(frozen=True)
class MessageInfo:
    """A message in flight. Messages from and to clients have no ``term``."""

    kind: str
    source: str
    target: str
    term: int | None


@dataclass(frozen=True)
class ResponseInfo:
    """The result of a command, and the time at which the client received it."""

    client: str
    command: str
    result: str | None
    time_ms: float


class EventRow(TypedDict):
    """An event, with the role and the term of its server after the event."""

    time_ms: float
    server: str | None
    role: str | None
    term: int | None
    sentence: str


class _UnknownServerError(Error, KeyError):
    def __str__(self) -> str:
        return str(self.args[0])  # KeyError would add quotation marks


class ServersByName(dict[str, ServerInfo]):
    """The servers of a cluster, by name."""

    def __missing__(self, name: object) -> NoReturn:
        raise _UnknownServerError(f"unknown server {name!r}. Choose from {', '.join(self)}.")


class FuturesResult(dict[str, Any]):
    """The counts of possible futures. Each key is also an attribute, as in ``result.leaders``."""

    def __getattr__(self, name: str) -> Any:
        if name not in self:
            raise AttributeError(
                f"the futures have no value named {name!r}. Choose from {', '.join(self)}."
            )
        return self[name]


class LogCache:
    """Converts only the new entries of a server's log, because programs read it after each event."""

    def __init__(self) -> None:
        self._entries: tuple[Entry, ...] = ()
        self._converted: list[LogEntry] = []

    def entries_of(self, log: Log) -> list[LogEntry]:
        """Return a new list with the entries of the log."""
        entries = tuple(log)
        if entries[: len(self._entries)] != self._entries:
            self._converted = []
        self._entries = entries
        self._converted += [
            LogEntry(entry.index, entry.term, entry.command.text if entry.command else None)
            for entry in entries[len(self._converted) :]
        ]
        return self._converted.copy()


def server_info(host: Host, naming: Naming, cache: LogCache) -> ServerInfo:
    """Return the state of a server, with the values that ``raftviz run --json`` prints."""
    values = server_as_json(host, with_entries=False)
    log = None if values["log"] is None else cache.entries_of(host.server.log)
    return ServerInfo(
        naming.name(host.id),
        values["role"],
        values["current_term"],
        values["voted_for"] and naming.name(values["voted_for"]),
        values["commit_index"],
        values["last_applied"],
        values["snapshot_index"],
        None if "entries" in host.unknown and not log else log,
        values["state_machine"],
    )


def message_info(flight: Flight, naming: Naming) -> MessageInfo:
    """Return the description of a message in flight."""
    message, source, target = flight.message, naming.name(flight.source), naming.name(flight.target)
    is_known = "term" not in flight.unknown
    term = message.term if is_known and isinstance(message, ServerMessage) else None
    return MessageInfo(message_name(message), source, target, term)


def response_info(record: Record, naming: Naming) -> ResponseInfo | None:
    """Return the response that completed a command in this event, or None. A registration is no command."""
    event = record.event
    is_response = isinstance(event, Delivered) and isinstance(event.flight.message, ClientResponse)
    if not is_response or not isinstance(record.after, Client):
        return None
    ended, _ = changed_operations(record)
    if ended is None or session_limit(ended.command.text):
        return None
    client, time_ms = naming.name(record.part), in_ms(record.time_us)
    return ResponseInfo(client, ended.command.text, received_result(record), time_ms)


def event_row(record: Record, naming: Naming, sentence: str) -> EventRow:
    """Return the row of an event."""
    host = record.after if isinstance(record.after, Host) else None
    term = SERVER_FIELDS["current_term"]
    return EventRow(
        time_ms=in_ms(record.time_us),
        server=None if record.part == NETWORK else naming.name(record.part),
        role=None if host is None else known_role(host),
        term=term.value_in(host) if host is not None and term.is_known(host) else None,
        sentence=sentence,
    )
