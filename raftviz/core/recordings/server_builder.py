"""Create the new state of a server from the changes in a line of a recording."""

from collections.abc import Mapping
from operator import attrgetter
from types import SimpleNamespace
from typing import Any

import attrs

from raftviz.core.recordings.address_map import Names
from raftviz.core.recordings.entries import Entries
from raftviz.core.recordings.json_validation import Clock, InvalidValue
from raftviz.core.recordings.log_changes import ReadLog
from raftviz.core.sim.host import Disk, Host
from raftviz.core.sim.links.network import NOTHING, Flight
from raftviz.core.sim.partial_state import IN_MEMORY, OF_HOST, OF_ROLES, PartlyKnownHost
from raftviz.core.sim.units import NEVER
from raftviz.raft.server import Follower, Persistent, Role, Server
from raftviz.raft.state_machine import Replica
from raftviz.system.class_fields import fields_of

Sessions = Mapping[int, tuple[int, str]]


@attrs.define
class DecodeContext:
    """Data that is needed to read or write any line of a recording.

    It contains the names of the servers, the clock, and the log entries and state machines that
    were already read. To save memory, equal entries share one object, and so do equal state
    machines.
    """

    names: Names
    entries: Entries
    blank: Replica
    clock: Clock = attrs.field(factory=Clock)
    arrived: Flight | None = None
    """The message that arrives in the current event, or None."""
    replicas: dict[tuple[int, int], Replica] = attrs.field(factory=dict)
    """The state machines that were read so far, by the index and the term of the last applied entry.

    If two servers have equal state machines, they share one object.
    """

    def replica(self, values: Mapping[str, str], sessions: Sessions, *, fails: bool) -> Replica:
        """Create a state machine with these values and client sessions.

        If ``fails`` is true, the state machine fails to execute its next command.
        """
        try:
            machine = self.blank.machine.with_values(values)
        except (KeyError, ValueError) as error:
            raise InvalidValue(
                "the values in “machine” aren't valid for this recording's state machine"
            ) from error
        return Replica(machine, sessions, fails)


# Some fields, such as “votes”, exist only in some roles. While the role of a server is unknown,
# leave these fields out.
_UNKNOWN = frozenset(OF_HOST) - frozenset(OF_ROLES)


def unknown_host(server: int, blank: Replica, also: frozenset[str] = NOTHING) -> Host:
    """Return a server whose state is unknown, because the recording has not described it yet.

    ``also`` contains the names of more unknown fields. ``OF_HOST`` explains these fields.
    """
    unknown = _UNKNOWN | also
    return PartlyKnownHost(Server(server, replica=blank), Disk(Persistent()), unknown=unknown)


_OF_HOST, _OF_SERVER, _OF_DISK = (tuple(fields_of(kind)) for kind in (Host, Server, Disk))
_host_values, _server_values, _disk_values = (
    attrgetter(*names) for names in (_OF_HOST, _OF_SERVER, _OF_DISK)
)


class HostBuilder(SimpleNamespace):
    """Collects the changes of a server in a line of a recording, and creates the new state of the server.

    It has all attributes of a ``Host``, of its ``Server`` and of its ``Disk``. ``before`` is the state
    of the server before this line.
    """

    role: Role
    machine: Mapping[str, str] | None
    """The values of the state machine, or None if the recording does not contain them."""

    def __init__(self, before: Host, context: DecodeContext) -> None:
        server = before.server
        vars(self).update(zip(_OF_HOST, _host_values(before), strict=True))
        vars(self).update(zip(_OF_SERVER, _server_values(server), strict=True))
        vars(self).update(zip(_OF_DISK, _disk_values(before.disk), strict=True))
        self.before = before
        self.context = context
        self.unknown = set(before.unknown)
        self.image = None
        self.anew = False
        """Whether ``finished`` must create a new ``Server`` object, even if the state has not changed."""
        self.replica = server.replica

    # Build the state machine from the fields for its values and for the client sessions

    @property
    def replica(self) -> Replica:
        """The server's state machine, with the changes that were read so far."""
        state = self.machine, self.sessions, self.machine_fails
        if self.machine is None:
            self.replica = self.context.blank
        elif any(new is not old for new, old in zip(state, self._state, strict=True)):
            made = self.context.replica(self.machine, self.sessions, fails=self.machine_fails)
            key = self.last_applied, self.log.term_at(self.last_applied) or 0
            known = self.context.replicas.setdefault(key, made)
            self.replica = known if known == made else made
        replica: Replica = self._replica
        return replica

    @replica.setter
    def replica(self, replica: Replica) -> None:
        self._replica = replica
        self._state = replica.values, replica.sessions, replica.fails
        self.machine, self.sessions, self.machine_fails = self._state

    # Build the log

    @property
    def persistent(self) -> Persistent:
        """The state that survives a crash: the term, the vote, the log and the snapshot."""
        return Persistent(self.current_term, self.voted_for, self.log, self.snapshot)

    @property
    def read_log(self) -> ReadLog | None:
        """The server's log, or None if the recording does not contain the log."""
        return None if "log" in self.unknown else ReadLog(self.log, "entries" in self.unknown)

    @read_log.setter
    def read_log(self, read: ReadLog) -> None:
        self.log = read.log
        if read.hidden:
            self.unknown |= {"entries", "clients"}
        else:
            self.unknown.discard("entries")

    @property
    def timer(self) -> tuple[int, int, int]:
        """When the timer ends and when it began, and the event that set it."""
        return self.timer_us, self.timer_from_us, self.timer_cause

    @timer.setter
    def timer(self, timer: tuple[int, int, int]) -> None:
        self.timer_us, self.timer_from_us, self.timer_cause = timer

    # Build the complete state

    def crash(self) -> None:
        """Reset all fields whose values a server loses when it crashes."""
        self.role = Follower()
        self.commit_index = self.last_applied = self.log.snapshot_index
        self.replica = self.context.blank
        self.writes, self.backlog, self.applies = (), (), ()
        self.timer, self.batch_us = NO_TIMER, NEVER
        self.unknown |= IN_MEMORY
        self.unknown.difference_update(OF_ROLES)

    def finished(self) -> Host:
        """Return the new state of the server.

        If any field is unknown, the result is a ``PartlyKnownHost``.
        """
        old = self.before
        # If nothing has changed, keep the old objects. This makes later comparisons fast.
        server, disk = Server(*_server_values(self)), Disk(*_disk_values(self))
        self.server = old.server if server == old.server and not self.anew else server
        self.disk = old.disk if disk == old.disk else disk
        values: tuple[Any, ...] = _host_values(self)
        if self.unknown:
            values = (*values, frozenset(self.unknown))
            return PartlyKnownHost(*values)
        return Host(*values)


NO_TIMER = (NEVER, 0, -1)
"""The values of ``HostBuilder.timer`` if no timer runs."""
