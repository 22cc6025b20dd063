"""What a simulation tells a Python program: plain values, which do not change when the simulation continues.

These are dataclasses and dictionaries, because ``pandas.DataFrame`` accepts lists of them.
"""

from dataclasses import dataclass
from typing import Any, NoReturn, TypedDict

from raftviz.api.errors import Error
from raftviz.raft.addresses import Naming
from raftviz.scenario.report import known_role, server_as_json
from raftviz.sim.history import NETWORK, Record
from raftviz.sim.host import Host
from raftviz.sim.server_fields import SERVER_FIELDS
from raftviz.sim.units import in_ms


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
        raise _UnknownServerError(f"unknown server {name!r}: the servers are {', '.join(self)}")


class FuturesResult(dict[str, Any]):
    """The counts of possible futures. Each key is also an attribute, as in ``result.leaders``."""

    def __getattr__(self, name: str) -> Any:
        if name not in self:
            raise AttributeError(f"the futures have no value {name!r}, only {', '.join(self)}")
        return self[name]


def server_info(host: Host, naming: Naming) -> ServerInfo:
    """Return the state of a server, with the values that ``raftviz run --json`` prints."""
    values = server_as_json(host)
    log = values["log"] and [LogEntry(*entry) for entry in values["log"]]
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
