"""What raftviz needs from a program that implements Raft. Servers have the numbers 1, 2, 3 and so on."""

from collections.abc import Mapping, Sequence
from enum import StrEnum
from typing import Any, Protocol

import attrs

from raftviz.raft.log import Command

FIRST_VALUE = 770_000
"""The command ``x=1`` has the value 770,001 in a program. No term and no index is so high."""


def value_of(command: Command) -> int:
    """Return the number that stands for a command such as ``x=1`` in a program."""
    return FIRST_VALUE + int(command.text.removeprefix("x="))


def command_of(value: object) -> Command | None:
    """Return the command for which a number stands, or None if the value stands for no command."""
    if type(value) is int and FIRST_VALUE < value < FIRST_VALUE + 1_000:
        return Command(f"x={value - FIRST_VALUE}")
    return None


class Ability(StrEnum):
    """What raftviz can do with some programs only."""

    RESTART = "restart"
    """A server can crash, and restart with the data that it has saved."""
    APPLY = "apply"
    """Each server reports the commands that it applies. Otherwise, only responses to clients show them."""
    READ = "read"
    """Clients can read a value."""
    DUPLICATE = "duplicate"
    """A response can arrive twice."""
    SERVICE = "service"
    """raftviz plays the service above each server. The groups are ``LabGroup`` objects."""
    EXACT_TIME = "exact-time"
    """The time is virtual, so a busy computer does not delay the program."""


@attrs.frozen
class Envelope:
    """A message between two servers, in the program's own words.

    ``body`` contains JSON values, without the type and without the ids of the transport. A response has
    the ``id`` of its request in ``reply_to``, if the program uses ids.
    """

    sender: int
    receiver: int
    type: str
    body: Mapping[str, Any]
    id: int | None = None
    reply_to: int | None = None


@attrs.frozen
class CommandApplied:
    """A server has applied a command, or has told the client that the command was executed."""

    server: int
    command: Command
    index: int | None = attrs.field(default=None, eq=False)
    """The index of the entry, if the program reports it."""


@attrs.frozen
class ValueRead:
    """A server has answered a read request. ``command`` wrote the value; None means that there is none."""

    server: int
    command: Command | None


Output = Envelope | CommandApplied | ValueRead


class Trouble(StrEnum):
    """Why a program cannot run."""

    INPUT = "input"
    """The words of the command ``raftviz check`` are wrong."""
    MISSING = "missing"
    """The program, or Go, was not found."""
    BUILD = "build"
    CRASH = "crash"
    HANG = "hang"
    FLOOD = "flood"
    OTHER_TEXT = "other_text"
    UNFINISHED = "unfinished"
    NOT_UNDERSTOOD = "not_understood"


class ProgramError(Exception):
    """A program cannot continue. The message is one sentence, and ``lines`` are the program's last lines."""

    def __init__(
        self,
        trouble: Trouble,
        sentence: str,
        lines: Sequence[str] = (),
        *,
        is_diagnosed: bool = False,
    ) -> None:
        super().__init__(sentence)
        self.trouble, self.lines = trouble, tuple(lines)
        self.is_diagnosed = is_diagnosed
        """Whether a hang is certain, and the sentence names the program's lines."""


class CheckCancelledError(Exception):
    """The user has cancelled the check."""


class ProgramGroup(Protocol):
    """Copies of a program that share a clock. Their messages arrive only if raftviz passes them on.

    One thread uses a group. Each method can raise ProgramError and CheckCancelledError.
    """

    @property
    def time_s(self) -> float:
        """The time since the start of the group. In virtual time, only ``wait`` advances it."""

    def start(self, server: int) -> None:
        """Start a server, and return when it is ready."""

    def restart(self, server: int) -> bool:
        """Crash a server directly after its latest output, and start it with the data that it had saved.

        Return whether it had saved any data. This needs ``Ability.RESTART``.
        """

    def send(self, envelope: Envelope) -> int:
        """Pass a message to its receiver, and return the ``reply_to`` that a response will have.

        If the envelope has no ``id``, the group chooses a new one.
        """

    def lose(self, request: Envelope) -> None:
        """Tell the sender, if its transport can, that a request gets no response. This takes some time."""

    def write(self, server: int, command: Command) -> None:
        """Give a command to a server, as a client does. All commands write the same key."""

    def read(self, server: int) -> None:
        """Ask a server for the value of the key. This needs ``Ability.READ``."""

    def wait(self, seconds: float) -> list[Output]:
        """Return the outputs as soon as there is one, in their order. After ``seconds``, return none."""

    def last_lines(self) -> list[str]:
        """Return the last lines that the program has printed, apart from its messages."""

    def close(self) -> None:
        """End all processes of the group. This raises no error, and can be called twice."""


class Program(Protocol):
    """A program that is ready to run. Several threads can use it."""

    abilities: frozenset[Ability]
    parallel: int
    """The number of groups that should run at the same time."""

    def address(self, server: int) -> int | str:
        """Return what the program calls a server, such as 0 or ``n0`` for the first server."""

    def open(self, size: int) -> ProgramGroup:
        """Return a group for a cluster with this number of servers. No server runs yet."""

    def remarks(self) -> list[ProgramError]:
        """Return the troubles that did not stop the program, such as other text among its messages."""
