"""The input of a property check: an event that changed a server, and facts about earlier events."""

from collections.abc import Callable, Hashable, Sequence

import attrs
import msgspec

from raftviz.core.properties.branch_facts import BranchFacts, Fact
from raftviz.core.properties.commit_terms import DIVERGED, note_commits
from raftviz.core.properties.properties import BrokenAssumption
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry, Log
from raftviz.raft.quorum import Configuration
from raftviz.raft.sentences import Text
from raftviz.raft.server import Leader, Server
from raftviz.raft.state_machine import Replica

STATE_FIELDS = frozenset({"machine", "language", "last_applied", "log"})
"""The fields of a server that the checks of its state machine need. Some recordings do not contain
these fields.
"""


@attrs.frozen
class CheckFailure:
    """What a check has found. The ``Checker`` adds the property and the event, and makes a ``Violation``.

    ``servers`` are the servers that violate the property. ``earlier`` is the number of the earlier
    event that contradicts the checked event, or -1. ``index`` is the log index that the violation
    is about, or 0. ``key`` distinguishes several violations by the same servers. ``assumption`` is
    the broken assumption that explains the violation, if the check has found one. ``lost`` is as in
    ``Violation``. Two servers can each violate a property with the other, so each violation has a
    ``violator``. If it is 0, it is the server or client of the checked event.
    """

    explanation: Text
    servers: frozenset[int]
    earlier: int = -1
    index: int = 0
    key: Hashable = 0
    assumption: BrokenAssumption | None = None
    lost: tuple[Entry, ...] = ()
    violator: int = 0


Check = Callable[["CheckContext"], CheckFailure | None]
"""The type of a check. A check returns a description of the violation, or None."""


class CheckContext(msgspec.Struct, gc=False):
    """The input of a check: the record of an event, and facts about earlier events.

    ``before`` and ``after`` are the server before and after the event, with its disk and timer.
    ``old`` and ``new`` are only the state of the Raft algorithm on this server. ``unknown`` are the fields of
    the server that a recording does not contain.
    """

    facts: BranchFacts
    number: int
    record: Record
    before: Host
    after: Host
    old: Server
    new: Server
    unknown: frozenset[str]

    last_common_index: int = 0
    """The old and the new log are equal up to this index. If the event did not change the log,
    this is 0.
    """
    commits: Sequence[Fact] = ()
    """The facts about the entries whose commit term this event has set or lowered."""
    conflict: Fact | None = None
    """The fact about an earlier event in which a server applied a different entry at the same
    index. If there was no such event, this is None.
    """
    replayed: Fact | None = None
    """The correct state of the state machine after the entries that the server applied in this
    event. If it applied no entries, this is None.
    """
    deviates: bool = False
    """Whether the server's state machine or its results for clients differ from ``replayed``."""
    contradicted: bool = False
    """Whether this event made the state of the server's state machine wrong."""

    @property
    def naming(self) -> Naming:
        """The names of the servers."""
        return self.facts.history.naming

    @property
    def runs(self) -> bool:
        """Whether the server was running or paused, both before and after the event."""
        return self.before.status is not CRASHED and self.after.status is not CRASHED

    def first(self, key: Hashable, value: Hashable) -> Fact | None:
        """If a fact with this key exists, return it.

        Otherwise, store a new fact about this server and return None.
        """
        return self.facts.first(key, value, self.new.id, self.number)

    def find(self, key: Hashable) -> Fact | None:
        """Return the fact with this key, or None."""
        return self.facts.find(key)

    @property
    def flights(self) -> list[Flight]:
        """The messages that the server sent in this event.

        If a recording does not contain all fields of a message, this message is left out.
        """
        sender = self.after.server.id
        return [f for f in self.record.flights if f.source == sender and not f.unknown]

    def configuration_of(self, server: Server) -> Configuration:
        """Return the latest cluster configuration in the log of a server (§6)."""
        return server.log.configuration or self.facts.initial_configuration

    def configurations(self) -> list[Configuration]:
        """Return the cluster configurations that the server used in this event, in order.

        A leader can commit entries with one configuration and then append the next one.
        """
        last_index = self.old.log.last_index
        appended = [used for at, used in self.new.log.configurations if at > last_index]
        return [self.configuration_of(self.old), *appended]

    def leaders(self) -> list[Host]:
        """Return all leaders that have not crashed. There can be several, from different terms."""
        return [
            host
            for host in self.facts.hosts.values()
            if host.status is not CRASHED
            and isinstance(host.server.role, Leader)
            and not host.unknown & _OF_LEADERS
        ]

    def holders(self, index: int, term: int) -> list[int]:
        """Return the servers that have this entry on disk, or a snapshot that replaces the entry.

        If the contents of a server's disk are unknown, the server is included, because it may have
        the entry.
        """
        return [
            server
            for server, host in self.facts.hosts.items()
            if log_holds(host.disk.durable.log, index, term) or "durable" in host.unknown
        ]

    def last_change(self, server: int, field: str) -> int:
        """Return the number of the last earlier event that changed ``field`` of ``server``, or -1."""
        return self.facts.last_change(server, field, self.number)

    def entry_event(self, index: int, term: int | None) -> int:
        """Return the number of the earlier event that first added this entry to a log.

        If a log already had the entry at the start, return -1.
        """
        known = self.find(("entry", index, term))
        return -1 if known is None or known.event >= self.number else known.event


_OF_LEADERS = frozenset({"role", "current_term", "log"})


def log_holds(log: Log, index: int, term: int) -> bool:
    """Return whether a log contains the entry with this index and term, or has compacted it."""
    return index < log.snapshot_index or log.term_at(index) == term


@attrs.frozen(eq=False, repr=False)
class PastElection:
    """A leader right after its election. ``highest_term`` also considers all previous elections."""

    leader: Server
    event: int
    highest_term: int
    previous: "PastElection | None"


def note_election(facts: BranchFacts, leader: Server, event: int) -> None:
    """Store a new leader, so that later commits of lower terms can be compared with its log."""
    previous = facts.latest("election")
    highest_term = max(leader.current_term, previous.highest_term if previous else 0)
    facts.note_latest("election", PastElection(leader, event, highest_term, previous), event)


def note_initial_facts(facts: BranchFacts, hosts: Sequence[Host], event: int) -> None:
    """Store facts about the servers before the first event, so that checks can use them later."""
    for host in hosts:
        server, log = host.server, host.server.log
        previous = log.snapshot_term
        for entry in log:
            shown = (previous, entry.content)
            known = facts.first(("entry", entry.index, entry.term), shown, server.id, event)
            if known is not None and known.value != shown:
                facts.first(DIVERGED, None, server.id, event)
            previous = entry.term
        note_commits(facts, host, 0, event)
        if isinstance(server.role, Leader) and not host.unknown & _OF_LEADERS:
            note_election(facts, server, event)
        for index, term, replica in () if host.unknown & STATE_FIELDS else _states(host):
            facts.first(("replica", index, term), replica, server.id, event)
    if committed := max((host.server.commit_index for host in hosts), default=0):
        facts.note_commit(committed, event)


def _states(host: Host) -> list[tuple[int, int, Replica]]:
    server = host.server
    states = [(server.last_applied, server.log.term_at(server.last_applied) or 0, server.replica)]
    if (snapshot := server.snapshot) is not None:
        states.append((snapshot.last_included_index, snapshot.last_included_term, snapshot.replica))
    return states


def note_replay(context: CheckContext) -> None:
    """Compute and store the correct state of the state machine after each newly applied entry.

    Each state is stored with the index and the term of the entry. By Log Matching, entries with the
    same index and term have the same earlier entries, and so the same state.
    """
    old, new = context.old, context.new
    index = new.last_applied
    term = new.log.term_at(index)
    if term is None or (context.unknown and context.unknown & STATE_FIELDS):
        return
    context.replayed = context.facts.find(("replica", index, term))
    if context.replayed is None:
        _replay(context)
    known = context.replayed
    if known is None or same_state(new.replica, known.value):
        return
    context.deviates = True
    if not is_correct(new.replica, known.value):
        # If a state machine is wrong, it stays wrong when the server applies more entries. Report
        # this violation only once.
        before = context.find(("replica", old.last_applied, old.log.term_at(old.last_applied)))
        context.contradicted = before is None or is_correct(old.replica, before.value)


def _replay(context: CheckContext) -> None:
    start, log = context.old.last_applied, context.new.log
    if not context.runs or start >= context.new.last_applied:
        return
    entries = log.slice_with_compacted(start + 1, context.new.last_applied)
    if not entries or entries[0].index != start + 1:
        # The server received a snapshot instead of these entries, so the commands in them are
        # unknown.
        return
    if any(entry.command is UNKNOWN_COMMAND for entry in entries):
        return
    term = context.old.log.term_at(start)
    known = context.find(("replica", start, term))
    replica = known.value if known is not None else context.old.replica
    if replica.fails:
        replica = attrs.evolve(replica, fails=False)
    for entry in entries:
        command = entry.command
        if command is not None:
            replica, _ = replica.apply(command)
        known = context.first(("replica", entry.index, entry.term), replica)
        if known is not None:
            replica = known.value
    context.replayed = context.find(("replica", context.new.last_applied, entries[-1].term))


def same_state(replica: Replica, other: object) -> bool:
    """Return whether two state machines have equal values and store equal results for clients."""
    return replica is other or (
        isinstance(other, Replica)
        and replica.machine == other.machine
        and replica.sessions == other.sessions
    )


def is_correct(replica: Replica, expected: object) -> bool:
    """Return whether a state machine has the expected values and stores no wrong results for clients.

    Some results can be missing. This is no mistake until the server executes a command twice, which
    ``exactly_once_execution`` reports.
    """
    if same_state(replica, expected):
        return True
    if not isinstance(expected, Replica) or replica.machine != expected.machine:
        return False
    known = replica.sessions
    return all(
        client not in known or known[client] == last or known[client][0] < last[0]
        for client, last in expected.sessions.items()
    )
