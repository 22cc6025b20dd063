"""The settings with which a server runs the algorithm: the first members, the options and the rules."""

from collections.abc import Callable
from functools import lru_cache, partial
from typing import TypeVar

import attrs

from raftviz.raft.quorum import Configuration
from raftviz.raft.rules import RULES, ChangedRule, Rules
from raftviz.raft.server import Follower, Server
from raftviz.raft.state_machine import MACHINES, Replica
from raftviz.raft.transition import Transition

_Result = TypeVar("_Result")

READS = ("log", "index", "lease", "local")
"""The possible values of the option ``reads``, which says how servers answer read requests."""


@attrs.frozen
class Options:
    """The options of a cluster: choices that the paper leaves open, and extensions of Raft.

    The extensions are pipelining (dissertation §10.2.2), PreVote (dissertation §9.6), CheckQuorum
    (dissertation §4.2.3, §6.2), fast reads (dissertation §6.4) and client sessions (dissertation §6.3). In
    the code, 0 means “off”.

    The window and the guide to scenarios contain the following descriptions.

    - ``no_op``: With “on”, a new leader starts by appending an empty entry to its log (§8).
    - ``skip_terms``: How a leader finds the last entry it has in common with a follower. After each
      rejection, it goes back a whole term (“on”) or one entry (“off”) (§5.3).
    - ``batch``: How many commands a leader collects before sending them to its followers.
    - ``pipeline``: How many AppendEntries requests a leader can send to a follower without waiting for a
      response.
    - ``max_entries``: The maximum number of entries in one AppendEntries request.
    - ``snapshot_every``: How many entries a server applies before it takes a snapshot. With “off”, servers
      don't take snapshots on their own.
    - ``chunk``: How many bytes of a snapshot fit in one message. Larger snapshots take several messages.
    - ``machine``: The replicated state machine: “map”, “counter”, “lock”, or “seats”.
    - ``pre_vote``: Before starting an election, a server asks the others whether they'd vote for it. That
      way, a server that rejoins after a network failure doesn't disrupt the leader.
    - ``check_quorum``: A leader steps down if it stops hearing from a majority. Servers ignore vote
      requests as long as they're hearing from a leader.
    - ``reads``: How servers answer read-only commands: “log”, “index”, “lease”, or “local”.
    - ``clock_drift``: How much clock error a leader allows for when it answers reads with a lease. If the
      real error is larger, reads can be stale.
    - ``sessions``: With a limit, each client has to open a session before sending commands. If there are
      too many sessions, the least recently used one expires. A new limit takes effect the next time a
      client opens a session. By default, sessions never expire.
    - ``campaign``: With “off”, a server votes but never starts an election.
    - ``parallel_write``: A leader sends an entry to its followers while it's still writing that entry to
      its own disk. If its disk is slow, the followers' copies can be enough to commit (dissertation
      §10.2.1).
    """

    no_op: bool = True
    skip_terms: bool = True
    batch: int = 1
    pipeline: int = 1
    max_entries: int = 512
    snapshot_every: int = 0
    chunk: int = 200
    machine: str = "map"
    pre_vote: bool = False
    check_quorum: bool = False
    reads: str = "log"
    clock_drift: float = 0.1
    sessions: int = 0
    campaign: bool = True
    parallel_write: bool = False

    blank: Replica = attrs.field(init=False, eq=False, repr=False)
    """The state machine before the first command. All servers share this object to save memory."""

    @blank.default
    def _blank(self) -> Replica:
        return Replica(MACHINES[self.machine])

    @property
    def confirms_leader(self) -> bool:
        """Whether the leader confirms with heartbeats that it is still the leader before it answers reads."""
        return self.reads in ("index", "lease")


def snapshot_is_due(snapshot_every: int, server: Server) -> bool:
    """Return whether a server has applied ``snapshot_every`` entries since its last snapshot (§7)."""
    return server.last_applied - server.log.snapshot_index >= snapshot_every


def _knows_of_new_members(server: Server) -> bool:
    """Return whether the members have changed, according to a server's log or its snapshot.

    This can be a snapshot that the server is still receiving, because this can take a long time.
    """
    if server.log.configurations:
        return True
    incoming = server.role.incoming if isinstance(server.role, Follower) else None
    return incoming is not None and incoming.configuration is not None


@attrs.frozen
class Cluster:
    """The settings of a cluster: its first members, its options, and the rules that its servers follow.

    A leader expects responses within ``timeout_beats`` heartbeat intervals. A lease lasts
    ``lease_beats`` heartbeat intervals: in this time, no other server can become leader, so the
    leader can answer reads alone. A lease is shorter than ``timeout_beats``, so that it is safe
    even if clocks drift.

    ``snapshot_is_due`` decides when a server takes a snapshot. Real clusters use another function.

    If ``applies_later`` is true, a server applies committed entries only after the input ``ApplyDue``.

    ``lost_data`` contains the servers whose disks an administrator has wiped or replaced by a backup. If
    one of them rejects entries that it has confirmed before, the leader sends these entries again.

    ``rechecks`` is true if a user may have kept a server from acting on a majority. Then the server checks
    its majority again, even without a new copy or vote. Otherwise, such a check could find nothing.

    A ``message_handler`` takes the place of ``handle_server_message``. Only a student's own rules need one.
    """

    configuration: Configuration
    options: Options = attrs.field(factory=Options)
    rules: Rules = RULES
    timeout_beats: int = 3
    lease_beats: int = 2
    snapshot_is_due: Callable[[int, Server], bool] = snapshot_is_due
    applies_later: bool = False
    lost_data: frozenset[int] = frozenset()
    rechecks: bool = False
    message_handler: Callable[..., Transition] | None = None

    @classmethod
    def of_size(cls, size: int, options: Options | None = None, rules: Rules = RULES) -> "Cluster":
        """Return the settings of a cluster with the servers 1 to ``size``. All these servers can vote."""
        return cls(Configuration(tuple(range(1, size + 1))), options or Options(), rules)

    def configuration_of(self, server: Server) -> Configuration:
        """Return the members of the cluster, according to the last configuration in the server's log (§6)."""
        changes = server.log.configurations
        return changes[-1][1] if changes else self.configuration

    def bind(self, rule: Callable[..., _Result], server: Server) -> Callable[..., _Result]:
        """Return a rule as ``server`` calls it. A written condition can read the state of the server."""
        if type(rule) is ChangedRule and rule.needs_state:
            return partial(rule.decide, server, self.configuration_of(server))
        return rule

    def protects_leader(self, server: Server) -> bool:
        """Return whether a server ignores vote requests while it believes that a leader is working (§6).

        After the first change of the members, this does not depend on the options. Otherwise, a removed
        server that does not know of its removal could force one leader after another to step down.
        Leases need this rule, too: no other server may become the leader before a lease ends.
        """
        return (
            self.options.check_quorum
            or self.options.reads == "lease"
            or _knows_of_new_members(server)
        )

    def others(self, server: Server) -> tuple[int, ...]:
        """Return the other members of the cluster, according to the last configuration in the server's log."""
        return _without(self.configuration_of(server).members, server.id)


@lru_cache(maxsize=256)
def _without(members: tuple[int, ...], server: int) -> tuple[int, ...]:
    return tuple(member for member in members if member != server)
