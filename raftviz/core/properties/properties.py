"""The properties that raftviz checks, each with a title, a section of the paper and a description.

The exact definition of a property is the docstring of the check with the same name. ``check_table``
lists all checks.
"""

import builtins
from collections.abc import Iterable

import attrs

from raftviz.raft.log import Entry
from raftviz.raft.sentences import Phrase, as_phrase, say


@attrs.frozen
class Property:
    """A property that Raft guarantees. ``meaning`` describes the property for students.

    Earlier versions of raftviz reported some violations as violations of other properties.
    ``former_names`` contains the names of these properties. Conditions and searches that use them
    still find these violations.
    """

    title: str
    section: str
    meaning: Phrase = attrs.field(converter=say, eq=False)
    former_names: tuple[str, ...] = ()
    name: str = attrs.Factory(
        lambda self: self.title.lower().replace(" ", "_").replace("-", "_"), takes_self=True
    )

    @property
    def statement(self) -> str:
        """The text of ``meaning``."""
        return str(self.meaning)

    @property
    def all_names(self) -> tuple[str, ...]:
        """The current name and the former names."""
        return self.name, *self.former_names


ELECTION_SAFETY = Property("Election Safety", "§5.2", "Each <term> has at most one leader.")
LEADER_APPEND_ONLY = Property(
    "Leader Append-Only",
    "§5.3",
    "A leader never overwrites or deletes entries in its own log. It only appends new entries.",
)
LOG_MATCHING = Property(
    "Log Matching",
    "§5.3",
    "If two logs contain an entry with the same index and <term>, the logs are identical up to that "
    "entry.",
)
LEADER_COMPLETENESS = Property(
    "Leader Completeness",
    "§5.4",
    "If an entry is committed in a <term>, it is in the log of every leader of a higher term.",
)
STATE_MACHINE_SAFETY = Property(
    "State Machine Safety",
    "§5.4.3",
    "If a server has applied an entry at an index, no server ever applies a different entry at "
    "that index.",
)
COMMIT_QUORUM = Property(
    "Commit Quorum",
    "§5.3, §5.4.2",
    "A leader commits an entry of its own <term> only after a majority of the servers has this entry on "
    "disk. All earlier entries are then committed, too.",
)
DURABLE_COMMITS = Property(
    "Durable Commits",
    "§5.3, dissertation §3.8",
    "A majority of the servers always has each committed entry on disk.",
)
ORDERING = Property(
    "Ordering",
    "§5.3, §7",
    "A server applies only committed entries, and its snapshot contains only applied entries. The "
    "<terms> in its log never decrease.",
)
CORRECT_MATCH_INDEX = Property(
    "Correct Match Index",
    "Figure 2",
    "If a leader's match index for a follower is n, the follower has all entries of the leader up to "
    "entry n on disk.",
)
CORRECT_SNAPSHOTS = Property(
    "Correct Snapshots",
    "§7",
    "A snapshot contains exactly the state that results from executing all entries that the snapshot "
    "replaces.",
)
MONOTONIC_TERM = Property(
    "Monotonic Term",
    "§5.1",
    "The current <term> of a server never decreases, even if the server crashes.",
)
MONOTONIC_COMMIT_INDEX = Property(
    "Monotonic Commit Index",
    "Figure 2",
    "The commit index of a server never decreases while the server runs.",
)
VOTE_ONCE = Property(
    "Vote Once",
    "§5.2",
    "A server votes for at most one candidate in each <term>, even if it crashes and restarts.",
)
COMMITTED_ENTRIES_KEPT = Property(
    "Committed Entries Kept",
    "§5.4",
    "If an entry is committed in a <term>, no server deletes the entry in this term or a later one. "
    "A crash may lose an unsaved copy, and a snapshot may replace the entry.",
)
WRITE_BEFORE_SENDING = Property(
    "Write Before Sending",
    "Figure 2",
    "A server writes its <term> and its vote to disk before it sends them to other servers. It writes new "
    "entries to disk before it confirms them.",
)
APPLIED_IN_ORDER = Property(
    "Applied In Order",
    "§5.3",
    "A running server applies the entries of its log in order, each exactly once.",
)
CORRECT_RESPONSES = Property(
    "Correct Responses",
    "§8",
    "If a client receives the result of a command, the command is committed, and the result is "
    "correct.",
)
EXACTLY_ONCE_EXECUTION = Property(
    "Exactly-Once Execution",
    "§8",
    "If a client sends a command again, each server still executes the command only once.",
    former_names=("applied_in_order", "correct_responses"),
)
LINEARIZABILITY = Property(
    "Linearizability",
    "§8",
    "Each operation of a client seems to happen at one moment between its request and its response.",
)
NO_PANIC = Property(
    "No Panic",
    "Figure 2",
    "No server ever stops because its algorithm reached an impossible state.",
)
TIMELY_REPLICATION = Property(
    "Timely Replication",
    "§5.3, §7",
    "After a leader commits an entry, its followers soon learn that the entry is committed, unless a "
    "fault prevents this. Slow disks and clocks only delay it.",
)
BOUNDED_MESSAGES = Property(
    "Bounded Messages",
    "§5.5",
    "If the network duplicates a follower's response, the leader still sends its next request only "
    "once.",
)
ONE_CHANGE_AT_A_TIME = Property(
    "One Change at a Time",
    "dissertation §4.1, dissertation errata",
    "A leader appends a change of the members only after it has committed the last change and an entry "
    "of its own <term>.",
)
OVERLAPPING_MAJORITIES = Property(
    "Overlapping Majorities",
    "§6, dissertation §4.1",
    "When the members change, each majority of the new configuration shares a server with each majority "
    "of the old one.",
)
PRE_VOTE_BEFORE_ELECTION = Property(
    "Pre-Vote Before Election",
    "dissertation §9.6",
    "If PreVote is enabled, a server starts an election only after a majority has said that it would vote "
    "for this server, or if the leader wants the election.",
)
LEADER_KEEPS_A_MAJORITY = Property(
    "Leader Keeps a Majority",
    "dissertation §6.2",
    "If CheckQuorum is enabled, no server stays the leader for more than two election timeouts without "
    "responses from a majority.",
)
SUCCESSOR_HAS_ALL_ENTRIES = Property(
    "Successor Has All Entries",
    "dissertation §3.10",
    "A leader tells another server to take over only if this server has stored all entries of the leader.",
)
CURRENT_READS = Property(
    "Current Reads",
    "§8, dissertation §6.4",
    "The result of a read includes all entries that were committed when the client sent the read. Only "
    "local reads can be older. Reads with a lease assume that clocks are nearly correct.",
)
LIVENESS = Property(
    "Liveness",
    "§5.4, §5.6",
    "After all faults end, the servers soon elect one leader, commit new commands and have equal "
    "logs. A client that can reach a working majority receives its response, even during a fault. "
    "This assumes timeouts that suit the disks and the network, and a server that may start elections.",
)

PROPERTIES = tuple([member for member in vars().values() if isinstance(member, Property)])
"""All properties, in the order in which the window lists them."""

BY_NAME = {raft_property.name: raft_property for raft_property in PROPERTIES}

FIGURE_3 = PROPERTIES[:5]
"""The five properties from Figure 3 of the paper, in the same order."""

RESTATED_RULES = (
    COMMIT_QUORUM,
    DURABLE_COMMITS,
    MONOTONIC_TERM,
    WRITE_BEFORE_SENDING,
    LEADER_KEEPS_A_MAJORITY,
    SUCCESSOR_HAS_ALL_ENTRIES,
)
"""The properties that only restate a rule of Raft. Other rules can violate them and still be safe."""

OVER_TIME = (TIMELY_REPLICATION, BOUNDED_MESSAGES, LIVENESS)
"""The properties that are checked over a period of time. A single event cannot violate them."""


@attrs.frozen
class BrokenAssumption:
    """Something that Raft assumes, such as “stable storage”, and a clause that says how the run breaks it."""

    name: str
    cause: str


@attrs.frozen
class Violation:
    """A violation of a property, with its event and its servers.

    ``event`` is the number of the event in ``branch`` that violates the property. ``earlier`` is
    the number of an earlier event that contradicts this event, or -1. ``index`` is the log index
    that the violation is about, or 0. If the violation can depend on a broken assumption of Raft,
    ``assumption`` describes it. ``cause`` has the sentences of ``account`` about the cause. If only
    built-in bugs can be the cause, ``bugs`` has their names instead, because a lesson can hide them.
    ``is_difference`` marks a difference from Raft that is no harm: the property is one of the
    ``RESTATED_RULES``, and the changed rules are proven safe for the run. If a server has deleted committed
    entries or leads without them, ``lost`` has these entries, in the order of the log.
    """

    property: Property
    branch: int
    event: int
    time_us: int
    account: Phrase = attrs.field(converter=as_phrase, eq=str)
    servers: frozenset[int]
    earlier: int = -1
    index: int = 0
    assumption: BrokenAssumption | None = None
    cause: str = attrs.field(default="", eq=False)
    bugs: tuple[str, ...] = attrs.field(default=(), eq=False)
    is_difference: bool = attrs.field(default=False, eq=False)
    lost: tuple[Entry, ...] = attrs.field(default=(), eq=False, repr=False)

    @builtins.property
    def heading(self) -> str:
        """What the window calls this violation."""
        title = self.property.title
        return (
            f"A safe difference from Raft ({title})"
            if self.is_difference
            else f"{title} is violated"
        )

    @builtins.property
    def explanation(self) -> str:
        """The text of ``account``, which says how the property is violated."""
        return str(self.account)


def harmful(violations: Iterable[Violation]) -> list[Violation]:
    """Return the violations that are more than a safe difference from Raft. Only these are red."""
    return [violation for violation in violations if not violation.is_difference]
