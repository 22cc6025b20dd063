"""The base class of all actions, and the types of their fields.

Each action is one class in this folder. The class contains everything that raftviz knows about the
action. The types of its fields determine how people write the action in a scenario, and which values
random runs choose (``core/scenario/action_grammar.py``).
"""

from collections.abc import Callable, Mapping
from functools import cache
from typing import Annotated, Any, ClassVar, Protocol, Self, get_args

import attrs

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, Network
from raftviz.core.sim.links.reach import Reach
from raftviz.raft.addresses import Address, Naming, name
from raftviz.system.plurals import counted

Target = Annotated[int | str, "server"]
"""The number of a server, a role such as ``leader``, or a name that a scenario defines."""

Targets = Annotated[tuple[Target, ...], "servers"]
Receivers = Annotated[tuple[Target, ...], "servers that a request reaches"]
Learners = Annotated[tuple[Target, ...], "servers, or none"]
Groups = Annotated[tuple[tuple[Target, ...], ...], "sides of a partition"]
Link = Annotated[tuple[Target, Target], "link"]
SiteName = Annotated[str, "site"]
WholeSite = Annotated[str, "site, where a server could stand too"]
Duration = Annotated[int, "µs"]
Interval = Annotated[int, "µs between two requests, or 0"]
WriteRate = Annotated[int, "writes per second, or 0"]
Deadline = Annotated[int, "µs until a client gives up"]
LatencyRange = Annotated[tuple[int, int], "lowest and highest latency in µs"]
TimeoutRange = Annotated[tuple[int, int], "shortest and longest election timeout in µs"]
HeartbeatInterval = Annotated[int, "µs between two heartbeats"]
DiskRange = Annotated[tuple[int, int], "shortest and longest disk write in µs"]
ApplyDelay = Annotated[int, "µs between commit and apply"]
ClockSpeed = Annotated[float, "1 for a correct clock"]
Probability = Annotated[float, "from 0 to 1"]
CommandText = Annotated[str, "command for the state machine"]
RequestClient = Annotated[int, "client that sends a request"]
AnyClient = Annotated[int, "client"]
VariantName = Annotated[str, "deliberate bug"]
SeedNumber = Annotated[int, "number that determines the random numbers"]
OptionName = Annotated[str, "option of the cluster"]
OptionValue = Annotated[bool | int | str, "value of an option"]
DecisionName = Annotated[str, "decision of a server"]
DecisionAnswer = Annotated[int, "index of an entry, or 1 for yes and 0 for no"]
LastIndex = Annotated[int, "index of the last entry to send"]
Switch = Annotated[bool, "on or off"]
Flag = Annotated[bool, "whether the action has an optional word"]

ROLES = ("leader", "follower", "candidate")


@attrs.frozen
class MessageSelector:
    """A description of one message in flight, such as the second heartbeat from S1 to S2.

    - ``kind`` is the type of the message, such as ``RequestVote`` or ``Heartbeat``. ``message``
      means any type.
    - ``source`` and ``target`` are the sender and the receiver. ``*`` means any server.
    - ``nth`` is 1 for the oldest message that matches, 2 for the next one, and so on. ``Hold``
      ignores messages that are already held. ``Release`` considers only held messages.
    - ``id`` is the id of the message, or None if only the description is known.
    """

    kind: str
    source: Target = "*"
    target: Target = "*"
    nth: int = 1
    id: int | None = None


READ, MISHAP = "read", "mishap"
"""The permissions for a request that only reads, and for a move that loses or holds something."""


class ActionContext(Protocol):
    """The state of a cluster: its servers, clients and messages in flight."""

    @property
    def hosts(self) -> Mapping[int, Host]:
        """The simulated machine (host) of each server, by server number."""

    @property
    def clients(self) -> Mapping[Address, Client]:
        """The clients, by address."""

    @property
    def network(self) -> Network:
        """The network."""

    @property
    def flights(self) -> Mapping[int, Flight]:
        """The messages in flight, by id."""


class ActionError(ValueError):
    """An action names a server or a bug that does not exist.

    The error message contains this name.
    """


@attrs.frozen
class ClientRefusal:
    """Why a client cannot act. The window puts the name of the passenger into the ``template``."""

    template: str
    client: Address

    def words(self, naming: Naming) -> str:
        """Return the reason with the name that the client has in a run."""
        return self.template.format(naming.name(self.client))

    def __str__(self) -> str:
        """Return the reason with the standard name of the client, as in files."""
        return self.template.format(name(self.client))


class NoEffect(Exception):  # noqa: N818 - not an error
    """An action has no effect. The error message says why."""

    def __init__(self, reason: str | ClientRefusal) -> None:
        super().__init__(reason)
        self.refusal = reason if isinstance(reason, ClientRefusal) else None


@attrs.frozen
class Action:
    """Something that a user, a lesson or a script does to the cluster.

    The docstring of each action is its description for users.
    """

    word: ClassVar[str]
    """The first word of the action in scenarios, such as ``crash``."""
    phrase: ClassVar[str] = ""
    """The text of the action in the window. Words replace the fields, such as “S1” for ``{target}``.

    If the text is empty, the action is described as in a scenario: ``word``, and then the fields.
    """
    activity: ClassVar[str]
    """The name of the action in the rules of a challenge, such as “crash servers”."""
    creates_server: ClassVar[bool] = False
    """Whether the run has one more server after the action."""

    @classmethod
    def meaning(cls) -> str:
        """Return what the action does, in a few sentences."""
        return " ".join(str(cls.__doc__).split())

    @property
    def needed_permissions(self) -> tuple[str, ...]:
        """The words that a challenge must allow for this action."""
        return (self.word, MISHAP) if getattr(self, "mishap", None) else (self.word,)

    @property
    def reach(self) -> Reach | None:
        """The requests that the action lets through on the whiteboard, or None if it does not decide this."""
        return None

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if the action would have no effect now."""

    def why_not(self, context: ActionContext, naming: Naming | None = None) -> str:
        """Return why the action would have no effect now, or an empty text if it is possible."""
        try:
            self.check(context)
        except NoEffect as reason:
            return reason.refusal.words(naming) if naming and reason.refusal else str(reason)
        except ActionError as reason:
            # The selected server can belong to another session, whose cluster is larger.
            return str(reason)
        return ""

    # The history of a World contains actions, so this module cannot import the type World.
    def perform(self, world: Any) -> None:
        """Change the cluster, and append one record of the action. Raise NoEffect if nothing changes."""
        raise NotImplementedError

    def resolved(self, context: ActionContext) -> Self:  # noqa: ARG002 - used by actions on messages
        """Return the action with the id of the message that it describes."""
        return self

    # Find and replace the servers that an action names

    def with_targets(self, change: Callable[[Target], Target]) -> Self:
        """Return a copy that names other servers. ``change`` returns the new server for each old one."""
        changes = {
            field.name: _changed(getattr(self, field.name), change)
            for field in attrs.fields(type(self))
            if _has_servers(field.type)
        }
        return attrs.evolve(self, **changes)

    @property
    def targets(self) -> tuple[Target, ...]:
        """All servers that the action names, such as S1 and S2 for “cut the link from S1 to S2”."""
        found: list[Target] = []

        def note(target: Target) -> Target:
            found.append(target)
            return target

        self.with_targets(note)
        return tuple(found)

    def check_names(self, servers: int) -> None:
        """Raise ActionError if the action names a server or a bug that does not exist."""
        for target in self.targets:
            check_target(target, servers)


def check_target(target: Target, servers: int) -> None:
    """Raise ActionError if the cluster has no server with this number, or if no role has this name."""
    if isinstance(target, int):
        if not 1 <= target <= servers:
            raise ActionError(
                f"there's no {name(target)} in this cluster of {counted(servers, 'server')}"
            )
    elif target not in ROLES:
        raise ActionError(f"there's no server named “{target}”")


@cache
def _has_servers(type_: object) -> bool:
    """Return whether the values of a field with this type contain servers."""
    return type_ in (Target, MessageSelector) or any(map(_has_servers, get_args(type_)))


def _changed(found: Any, change: Callable[[Target], Target]) -> Any:
    """Return the value of a field with other servers."""
    if isinstance(found, tuple):
        return tuple(_changed(part, change) for part in found)
    if isinstance(found, MessageSelector):
        return attrs.evolve(found, source=change(found.source), target=change(found.target))
    return None if found is None else change(found)
