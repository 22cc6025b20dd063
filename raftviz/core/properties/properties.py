"""The properties that raftviz checks, each with a title, a section of the paper and a description.

The exact definition of a property is the docstring of the check with the same name. ``check_table``
lists all checks.
"""

import builtins
from collections.abc import Iterable

import attrs

from raftviz.raft.log import Entry
from raftviz.raft.reasons import RAFTVIZ_RULE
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
    "A leader never overwrites or deletes entries in its own log. It only appends new ones.",
)
LOG_MATCHING = Property(
    "Log Matching",
    "§5.3",
    "If two logs have an entry with the same index and <term>, they're identical up to and including that entry.",
)
LEADER_COMPLETENESS = Property(
    "Leader Completeness",
    "§5.4",
    "If an entry is committed in some <term>, every leader in a later term has it in its log.",
)
STATE_MACHINE_SAFETY = Property(
    "State Machine Safety",
    "§5.4.3",
    "Once a server has applied an entry at some index, no server ever applies a different entry at that index.",
)
COMMIT_QUORUM = Property(
    "Commit Quorum",
    "§5.3, §5.4.2",
    "A leader only commits an entry from its own <term> once a majority of the servers has it on disk. That "
    "commits all earlier entries too.",
)
DURABLE_COMMITS = Property(
    "Durable Commits",
    "§5.3, dissertation §3.8",
    "Every committed entry is always on disk on a majority of the servers.",
)
ORDERING = Property(
    "Ordering",
    "§5.3, §7",
    "A server only applies committed entries, and its snapshot only covers applied entries. The <terms> in "
    "its log never decrease.",
)
CORRECT_MATCH_INDEX = Property(
    "Correct Match Index",
    "Figure 2",
    "If a leader's match index for a follower is n, that follower has the leader's first n entries on disk.",
)
CORRECT_SNAPSHOTS = Property(
    "Correct Snapshots",
    "§7",
    "A snapshot holds exactly the state you'd get by executing all the entries it replaces.",
)
MONOTONIC_TERM = Property(
    "Monotonic Term",
    "§5.1",
    "A server's current <term> never decreases, even if the server crashes.",
)
MONOTONIC_COMMIT_INDEX = Property(
    "Monotonic Commit Index",
    "Figure 2",
    "A server's commit index never decreases while the server is running.",
)
VOTE_ONCE = Property(
    "Vote Once",
    "§5.2",
    "A server votes for at most one candidate per <term>, even if it crashes and restarts.",
)
COMMITTED_ENTRIES_KEPT = Property(
    "Committed Entries Kept",
    "§5.4",
    "If an entry is committed in some <term>, no server deletes it in that term or a later one. A crash may "
    "still lose an unsaved copy, and a snapshot may replace the entry.",
)
WRITE_BEFORE_SENDING = Property(
    "Write Before Sending",
    "Figure 2",
    "A server writes its <term> and vote to disk before sending them to other servers. It also writes new "
    "entries to disk before acknowledging them.",
)
APPLIED_IN_ORDER = Property(
    "Applied In Order",
    "§5.3",
    "A running server applies its log entries in order, each exactly once.",
)
CORRECT_RESPONSES = Property(
    "Correct Responses",
    "§8",
    "If a client gets a result, its command is committed and the result is correct.",
)
EXACTLY_ONCE_EXECUTION = Property(
    "Exactly-Once Execution",
    "§8",
    "Even if a client retries a command, each server only executes it once.",
    former_names=("applied_in_order", "correct_responses"),
)
LINEARIZABILITY = Property(
    "Linearizability",
    "§8",
    "Each client operation appears to happen at a single instant between its request and its response.",
)
NO_PANIC = Property(
    "No Panic",
    RAFTVIZ_RULE,
    "The algorithm never reaches an impossible state that forces a server to stop.",
)
TIMELY_REPLICATION = Property(
    "Timely Replication",
    RAFTVIZ_RULE,
    "After a leader commits an entry, its followers soon find out, unless a fault prevents it. Slow disks and "
    "clocks can only delay this.",
)
BOUNDED_MESSAGES = Property(
    "Bounded Messages",
    RAFTVIZ_RULE,
    "If the network duplicates a follower's response, the leader still only sends its next request once.",
)
ONE_CHANGE_AT_A_TIME = Property(
    "One Change at a Time",
    "dissertation §4.1, dissertation errata",
    "A leader only appends a membership change after committing the previous change and an entry from its own <term>.",
)
OVERLAPPING_MAJORITIES = Property(
    "Overlapping Majorities",
    "§6, dissertation §4.1",
    "In a membership change, every majority of the new configuration shares a server with every majority of "
    "the old one.",
)
PRE_VOTE_BEFORE_ELECTION = Property(
    "Pre-Vote Before Election",
    "dissertation §9.6",
    "With PreVote, a server only starts an election if a majority says it would vote yes, or if the leader asks it to.",
)
LEADER_KEEPS_A_MAJORITY = Property(
    "Leader Keeps a Majority",
    "dissertation §6.2",
    "With CheckQuorum, no server stays leader for more than two election timeouts without hearing from a majority.",
)
SUCCESSOR_HAS_ALL_ENTRIES = Property(
    "Successor Has All Entries",
    "dissertation §3.10",
    "A leader only tells another server to take over once that server has stored all the leader's entries.",
)
CURRENT_READS = Property(
    "Current Reads",
    "§8, dissertation §6.4",
    "A read reflects every entry that was committed before the client sent the read. Only local reads can be "
    "stale. Lease reads assume that the clocks are accurate enough.",
)
LIVENESS = Property(
    "Liveness",
    "§5.4, §5.6",
    "Once all faults end, the servers soon elect one leader, commit new commands, and have identical logs. A "
    "client that can reach a working majority gets its response, even during a fault. This assumes that the "
    "timeouts suit the disks and network, and that some server is allowed to start elections.",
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
