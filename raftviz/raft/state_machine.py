"""The state machines that a cluster can replicate: a map, a counter, a lock and seats (§2).

State machines are deterministic, so servers with equal logs have equal state machines. The option
``machine`` of a cluster selects one of them. They have the same methods, which ``Machine`` defines.
So the Raft algorithm works in the same way with each of them.
"""

import json
from collections.abc import Mapping
from functools import lru_cache
from typing import Protocol

import attrs

from raftviz.raft.large_map import MutableMap, with_item, with_last_item, without_item
from raftviz.raft.log import Command
from raftviz.system.text_rules import for_display


class Machine(Protocol):
    """A state machine, such as a map. Each class of state machines has its own commands."""

    @property
    def values(self) -> Mapping[str, str]:
        """The complete state as names and values, such as the keys and values of a map."""

    def execute(self, text: str) -> tuple["Machine", str]:
        """Execute a command. Return the new state machine and the result of the command.

        An invalid command changes nothing.
        """

    def with_values(self, values: Mapping[str, str]) -> "Machine":
        """Return a state machine of the same class that has this state."""

    def is_read(self, text: str) -> bool:
        """Return whether this command only reads the state machine."""

    def knows(self, text: str) -> bool:
        """Return whether the state machine has this command."""


INVALID_COMMAND = "invalid command"
SESSION_EXPIRED = "session expired"
"""The result of a command if the client's session has expired."""


_REGISTER = "register "


def registration(limit: int) -> str:
    """Return the command that registers a client and opens a session, such as ``register 5``.

    The result of the command is the id of the new session (dissertation §6.3). ``limit`` is the maximum
    number of sessions. If there are more, the least recently used sessions expire. All servers read the
    limit from the log, so they agree.
    """
    return f"{_REGISTER}{limit}"


def session_limit(text: str) -> int:
    """Return the maximum number of sessions in a command such as ``register 5``, or 0 for other commands."""
    if not text.startswith(_REGISTER):
        return 0
    limit = text.removeprefix(_REGISTER)
    return int(limit) if limit.isascii() and limit.isdigit() and len(limit) < 20 else 0


@attrs.frozen
class KeyValueMachine:
    """A map from keys to values.

    “x=1” sets x, “get x” reads it, and “del x” or “x=” deletes it. “append x 1” adds 1 to the end of the
    value. “cas x 1 2” (compare and swap) changes the value to 2, but only if it's 1. “cas x - 2” only sets
    x if it has no value. Keys and values can't contain spaces.
    """

    values: Mapping[str, str] = attrs.field(factory=dict)

    def execute(self, text: str) -> tuple["KeyValueMachine", str]:  # noqa: PLR0911 - one return per command
        """Execute a command. Return the new map and the result of the command."""
        match text.split():
            case [assignment]:
                key, sign, value = assignment.partition("=")
                if key and sign:
                    return self._set(key, value), "ok"
            case ["get", key]:
                return self, self.values.get(key, "")
            case ["del", key]:
                return self._set(key, ""), "ok"
            case ["append", key, more]:
                return self._set(key, self.values.get(key, "") + more), "ok"
            case ["cas", key, old, new]:
                if self.values.get(key, "-") != old:
                    return self, "no"
                return self._set(key, new), "ok"
        return self, INVALID_COMMAND

    def _set(self, key: str, value: str) -> "KeyValueMachine":
        known = self.values
        values = with_item(known, key, value) if value else without_item(known, key)
        return self if values is known else KeyValueMachine(values)

    def with_values(self, values: Mapping[str, str]) -> "KeyValueMachine":
        """Return a new map that contains these keys and values."""
        return KeyValueMachine(values)

    def is_read(self, text: str) -> bool:
        """Return whether this command only reads the map. Only ``get`` does."""
        return text.startswith("get ")

    def knows(self, text: str) -> bool:
        """Return whether the map has this command."""
        return self.execute(text)[1] != INVALID_COMMAND


@attrs.frozen
class CounterMachine:
    """A counter. “+3” and “-1” change the counter, and “get” reads it."""

    count: int = 0

    @property
    def values(self) -> Mapping[str, str]:
        """The state of the counter: the current number, under the name ``count``."""
        return {"count": str(self.count)}

    def execute(self, text: str) -> tuple["CounterMachine", str]:
        """Execute a command. Return the new counter and its number."""
        if self._is_change(text):
            counted = CounterMachine(self.count + int(text))
            return counted, str(counted.count)
        return self, str(self.count)  # other commands than “get” read the counter, too

    def with_values(self, values: Mapping[str, str]) -> "CounterMachine":
        """Return a new counter that starts with the number ``values["count"]``."""
        return CounterMachine(int(values["count"]))

    def is_read(self, text: str) -> bool:
        """Return whether this command only reads the counter."""
        return text[:1] not in "+-"

    def knows(self, text: str) -> bool:
        """Return whether the counter has this command."""
        return text == "get" or self._is_change(text)

    @staticmethod
    def _is_change(text: str) -> bool:
        digits = text[1:]
        return text[:1] in "+-" and digits.isascii() and digits.isdigit() and len(text) < 20


@attrs.frozen
class LockMachine:
    """A lock. “lock C1” acquires the lock for C1 if it's free, and “unlock C1” releases it."""

    holder: str = ""

    @property
    def values(self) -> Mapping[str, str]:
        """The name of the client that holds the lock. If the lock is free, the result is empty."""
        return {"holder": self.holder} if self.holder else {}

    def execute(self, text: str) -> tuple["LockMachine", str]:
        """Execute a command. Return the new lock and the result of the command."""
        match text.split():
            case ["lock", who]:
                if self.holder in ("", who):
                    return LockMachine(who), "ok"
                return self, f"held by {self.holder}"
            case ["unlock", who] if who == self.holder:
                return LockMachine(), "ok"
            case ["unlock", _]:
                return self, f"held by {self.holder}" if self.holder else "not locked"
        return self, INVALID_COMMAND

    def with_values(self, values: Mapping[str, str]) -> "LockMachine":
        """Return a new lock that the client ``values["holder"]`` holds."""
        return LockMachine(values.get("holder", ""))

    def is_read(self, text: str) -> bool:  # noqa: ARG002 - same signature as the other machines
        """Return False, because no command only reads the lock."""
        return False

    def knows(self, text: str) -> bool:
        """Return whether the lock has this command."""
        return self.execute(text)[1] != INVALID_COMMAND


@attrs.frozen
class SeatsMachine:
    """The seats of a flight. “book Ann” gives Ann the next free seat, and “get” counts the booked seats."""

    values: Mapping[str, str] = attrs.field(factory=dict)

    def execute(self, text: str) -> tuple["SeatsMachine", str]:
        """Execute a command. Return the new seats and the result, such as “seat 2”."""
        if passenger := passenger_of(text):
            seat = f"seat {len(self.values) + 1}"
            return SeatsMachine(with_item(self.values, seat, passenger)), seat
        return self, str(len(self.values)) if self.is_read(text) else INVALID_COMMAND

    def with_values(self, values: Mapping[str, str]) -> "SeatsMachine":
        """Return a new flight with these seats and their passengers."""
        return SeatsMachine(values)

    def is_read(self, text: str) -> bool:
        """Return whether this command only counts the seats."""
        return text == "get"

    def knows(self, text: str) -> bool:
        """Return whether this command books or counts seats."""
        return self.is_read(text) or bool(passenger_of(text))


def seat_number(seat: str) -> str:
    """Return the number in a seat machine's key or result, such as “2” for ``seat 2``."""
    return seat.removeprefix("seat ")


def passenger_of(text: str) -> str:
    """Return the name in a command such as ``book Ann``, or "" for other commands."""
    match text.split():
        case ["book", passenger]:
            return passenger
    return ""


def numbered_booking(number: int) -> str:
    """Return a booking with a reference instead of a passenger's name, such as ``book B12``."""
    return f"book B{number}"


@lru_cache(maxsize=256)
def named_command(text: str) -> str:
    """Write a command as the object of a sentence: ``the command “x=1”``, or ``Kim's booking``."""
    words = command_words(text)
    return words if passenger_of(text) else f"the command “{words}”"


def command_words(text: str) -> str:
    """Write a command as a phrase for sentences, such as “lock for C1” for ``lock C1``."""
    if session_limit(text):
        return "open a session"
    text = for_display(text)
    match text.split():
        case ["book", passenger]:
            is_numbered = passenger[0] == "B" and passenger[1:].isdigit()
            return f"booking {passenger}" if is_numbered else f"{passenger}'s booking"
        case ["lock" | "unlock" as verb, who]:
            return f"{verb} {'for' if verb == 'lock' else 'by'} {who}"
        case ["del", key]:
            return f"delete {key}"
        case [assignment] if assignment.find("=") == len(assignment) - 1 > 0:
            return f"delete {assignment[:-1]}"
    return text


MACHINES: Mapping[str, Machine] = {
    "map": KeyValueMachine(),
    "counter": CounterMachine(),
    "lock": LockMachine(),
    "seats": SeatsMachine(),
}
"""The state machines that a cluster can replicate, by their names in scenarios."""


def commands_text(machine: str) -> str:
    """Return a description of the commands of a state machine, for guides and error messages."""
    return " ".join(str(MACHINES[machine].__doc__).partition(".")[2].split())


def standard_command(text: str) -> str:
    """Return a command that a person has typed in its usual form, such as ``x=1`` for ``x = 1``."""
    words = text.split()
    key, sign, value = text.partition("=")
    if sign and len(key.split()) == 1:
        return f"{key.strip()}={value.strip()}"
    if len(words) == 2 and words[0] in ("+", "-"):
        return "".join(words)
    if words and words[0].lower() in ("get", "del", "append", "cas", "lock", "unlock", "book"):
        return " ".join((words[0].lower(), *words[1:]))
    return text


class ApplyFailed(Exception):  # noqa: N818 - an event, not an error
    """The state machine failed to execute a command.

    The server will try again with the state machine ``replica``.
    """

    def __init__(self, replica: "Replica") -> None:
        super().__init__(
            "the state machine failed to execute the command; the server will try again"
        )
        self.replica = replica


@attrs.frozen(eq=False)
class Replica:  # noqa: PLW1641 - the sessions cannot be hashed
    """A server's copy of the state machine, and the last command of each client.

    ``sessions`` contains the serial number and the result of each client's last command. So a
    server can recognize a repeated command and does not execute it twice (§8; dissertation §6.3).
    If ``fails`` is true, the next command fails once, to simulate a fault.

    If a client has registered, its key in ``sessions`` is the id of its session. The session can
    expire, and each id is used only once. If a client has not registered, its key is the address of
    the client, and its session never expires. The first session is the least recently used one.
    """

    machine: Machine = attrs.field(factory=KeyValueMachine)
    sessions: Mapping[int, tuple[int, str]] = attrs.field(factory=dict)
    fails: bool = False
    _following: list[tuple[Command, "Replica", str]] = attrs.field(
        factory=list, init=False, eq=False, repr=False
    )
    """The last command that ``apply`` executed, with the new state of the replica and the result.

    Servers with equal logs execute the same commands. Because of this cache, they share one state
    in memory.
    """

    @property
    def values(self) -> Mapping[str, str]:
        """The state of the state machine as names and values, such as the keys and values of a map."""
        return self.machine.values

    def __eq__(self, other: object) -> bool:
        # Unlike the comparison of attrs, tuples skip a large machine that both replicas share.
        if not isinstance(other, Replica):
            return NotImplemented
        own = self.machine, self.sessions, self.fails
        return own == (other.machine, other.sessions, other.fails)

    def __reduce__(self) -> tuple[object, ...]:
        """Let pickle omit the cache, which leads to all later states of the state machine."""
        return Replica, (self.machine, self.sessions, self.fails)

    def is_read(self, text: str) -> bool:
        """Return whether this command only reads data. Registering a client changes the list of sessions."""
        return not session_limit(text) and self.machine.is_read(text)

    def apply(self, command: Command) -> tuple["Replica", str]:
        """Execute ``command``. Return the new state and the result of the command.

        Raises ApplyFailed if the command fails.
        """
        if self.fails:
            raise ApplyFailed(attrs.evolve(self, fails=False))
        for known, after, result in self._following:
            if known is command:
                return after, result
        after, result = self.execute(command)
        self._following[:] = [(command, after, result)]
        return after, result

    def execute(self, command: Command) -> tuple["Replica", str]:
        """Execute ``command`` like ``apply``, but without the cache and without simulated faults."""
        session, text = command.session, command.text
        if session and text.startswith(_REGISTER) and (limit := session_limit(text)):
            return self._with_new_session(command, limit)
        if not command.client:
            machine, result = self.machine.execute(text)
            return Replica(machine, self.sessions), result
        key = session or command.client
        last = self.sessions.get(key)
        if last is None:
            if session:
                return self, SESSION_EXPIRED
            last = 0, ""
        if command.serial <= last[0]:
            return self, last[1]
        machine, result = self.machine.execute(text)
        # Registered sessions are in the order of their last use, so move this session to the end.
        change = with_last_item if session else with_item
        sessions = change(self.sessions, key, (command.serial, result))
        if machine is self.machine and sessions is self.sessions:
            return self, result
        return Replica(machine, sessions), result

    def mutable_copy(self) -> "Replica":
        """Return a copy whose maps are changed directly by each command.

        Commands are then much faster. Use this copy only for a server that never needs an earlier state.
        """
        machine = self.machine.with_values(MutableMap(self.values))
        return Replica(machine, MutableMap(self.sessions))

    def immutable_copy(self) -> "Replica":
        """Return a copy that later commands do not change, for example for a snapshot."""
        if type(self.sessions) is not MutableMap:
            return self
        return Replica(self.machine.with_values(dict(self.values)), dict(self.sessions))

    def _with_new_session(self, command: Command, limit: int) -> tuple["Replica", str]:
        """Register a client. If there are now too many sessions, the least recently used ones expire."""
        sessions, result = self.sessions, str(command.session)
        if len(sessions) >= limit:
            registered = [key for key in sessions if key > 0]
            for expired in registered[: max(0, len(registered) + 1 - limit)]:
                sessions = without_item(sessions, expired)
        sessions = with_item(sessions, command.session, (command.serial, result))
        return Replica(self.machine, sessions), result

    def to_text(self) -> str:
        """Convert the state machine and the sessions to text. Equal states have equal texts."""
        # Sort only the sessions of clients that did not register. The order of the other sessions
        # has a meaning: it shows which session was used last.
        sessions = sorted(self.sessions.items(), key=lambda session: min(session[0], 0))
        return json.dumps(
            {
                "values": dict(self.values),
                "sessions": [[key, *last] for key, last in sessions],
            },
            sort_keys=True,
            separators=(",", ":"),
        )

    def from_text(self, text: str) -> "Replica":
        """Create a state machine with its sessions from the output of ``to_text``.

        Raises ValueError if the text is invalid.
        """
        found = json.loads(text)
        sessions = {key: (serial, result) for key, serial, result in found["sessions"]}
        return Replica(self.machine.with_values(found["values"]), sessions)
