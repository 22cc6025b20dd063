"""Record why a server did something, with the section of the paper.

For each input, the algorithm returns at least one ``Explanation``: a ``Reason``, which is declared here or in
another module, and the values of the event. The words for each reason are in ``raftviz.core.reason_words``.
"""

from collections.abc import Mapping
from typing import Literal

import msgspec

from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.raft.attrs_adapter import works_with_attrs
from raftviz.raft.phrases import Values
from raftviz.raft.sentences import Phrase, filled


@works_with_attrs
class Reason(msgspec.Struct, frozen=True, gc=False):
    """A reason for events, such as “the server already voted for another candidate”.

    - ``id`` identifies the reason in recordings. It never changes.
    - ``section`` is a section of the paper or of the dissertation, or ``RAFTVIZ_RULE``.
    - ``rule`` is the id of the rule in ``raftviz.core.reference.rulebook`` that the server followed.
    - ``notable`` is true for important events, such as an election. Playback slows down for them.
    - ``statement`` is a template for the rare reasons that the simulator must tell itself, because they leave an
      action without effect. For a reason that only a recording knows, it is the recorded sentence.
    """

    id: str
    section: str
    rule: str = ""
    notable: bool = False
    statement: str = ""

    def __hash__(self) -> int:
        return hash(self.id)


RAFTVIZ_RULE = "raftviz's own rule"
"""What stands in place of a section if neither the paper nor the dissertation has the rule."""


def cited_sections(section: str) -> tuple[str, ...]:
    """Return the parts of a citation such as ``§5.3, §7``. Recordings store citations in this form."""
    return tuple(section.split(", "))


SentenceForm = Literal[
    "usual", "exception", "alone", "fact", "retry", "unsent", "changed_rule", "corrected", "plain"
]
"""Which sentence of a reason is true for an event.

- ``exception``, if the usual one is false, for example because a user ended a timeout or enabled a bug.
- ``alone``, in a cluster with only one server.
- ``fact``, while students search for a bug that the other forms could reveal. It says only what happened.
- ``retry``, if a server times out while it is still asking for votes.
- ``unsent``, if the server's message still waits for its disk.
- ``changed_rule``, if such a rule has decided; ``corrected``, if it has made a claim false; and ``plain``, if it
  makes a claim doubtful.
"""

EXCEPTION = {"exception": 1}
"""Add this to the values of an ``Explanation`` to choose the form ``exception``."""


@works_with_attrs
class Explanation(msgspec.Struct, frozen=True, gc=False):
    """The reason for an event, with the values that belong to the event, such as the servers and the term.

    ``naming`` has the names of the servers in the run that contains the event. A ``wording`` chooses a form
    without changing the values, and thus the checksum of the run. If a reason names votes, ``padding`` is as
    in ``Candidate``.
    """

    reason: Reason
    values: Mapping[str, object]
    naming: Naming = STANDARD_NAMING
    wording: SentenceForm | None = None
    padding: tuple[tuple[int, int], ...] = ()

    @property
    def form(self) -> SentenceForm:
        """The form of the reason's sentence that is true for this event."""
        if self.wording:
            return self.wording
        if "fact" in self.values:
            return "fact"
        if "exception" in self.values:
            return "exception"
        return "alone" if "alone" in self.values else "usual"

    @property
    def statement(self) -> Phrase:
        """Why an action had no effect."""
        template = self.reason.statement or "{me} did nothing."
        return filled(template, Values(self.values, self.naming).field, self.reason.id)

    def marked(self, form: Literal["exception", "alone", "fact"]) -> "Explanation":
        """Choose a form by adding it to the values."""
        return Explanation(self.reason, {**self.values, form: 1}, self.naming, None, self.padding)

    def with_wording(self, wording: SentenceForm | None) -> "Explanation":
        """Choose a form, whatever the values say. With None, the values decide."""
        return Explanation(self.reason, self.values, self.naming, wording, self.padding)

    def __eq__(self, other: object) -> bool:
        """Compare the reasons and the values. ``naming`` and ``wording`` change only the words."""
        if not isinstance(other, Explanation):
            return NotImplemented
        return (self.reason, self.values) == (other.reason, other.values)

    def __hash__(self) -> int:
        return hash((self.reason, frozenset(self.values)))

    def __repr__(self) -> str:
        return f"Explanation({self.reason.id}, {dict(self.values)})"


Because = tuple[Explanation, ...]
"""The explanations for one event."""


def explain(reason: Reason, me: int, *, exception: object = False, **values: object) -> Because:
    """Return the explanation for what the server ``me`` did, as the only item of a tuple.

    If ``exception`` is true, the explanation has the form ``exception``.
    """
    told = {"me": me, **values}
    return (Explanation(reason, told | EXCEPTION if exception else told),)


# If an event has several reasons, its headline tells the one that comes first in this module.
# So the most important reasons come first.

# fmt: off

# Elections

WIN_ELECTION = Reason("election_won", "§5.2", "win", notable=True)
START_ELECTION = Reason("election_started", "§5.2", "start-election", notable=True)
STAY_LEADER = Reason("stayed_leader", "§5.1", "step-down")
STEP_DOWN_IN_TERM = Reason("stepped_down_in_term", "§5.1", "step-down")
RETURN_TO_TERM = Reason("returned_to_term", "§5.1", "ignore-stale")
GRANT_VOTE = Reason("vote_granted", "§5.2, §5.4.1", "grant-vote")
REFUSE_VOTE_STALE_TERM = Reason("candidate_term_stale", "§5.1", "refuse-old-candidate")
REFUSE_VOTE_ALREADY_VOTED = Reason("already_voted", "§5.2", "vote-once")
REFUSE_VOTE_LOG_BEHIND = Reason("log_behind", "§5.4.1", "up-to-date")
REFUSE_VOTE_GOOD_LOG = Reason("good_log_refused", "§5.4.1", "up-to-date")
COUNT_VOTE = Reason("vote_counted", "§5.2", "count-votes")
NOTE_REFUSAL = Reason("vote_not_received", "§5.2", "count-votes")

# Replication

LEADER_COMMITS = Reason("entry_committed", "§5.3, §5.4.2", "commit", notable=True)
COMMIT_WITHOUT_OWN_COPY = Reason("committed_without_own_copy", "dissertation §10.2.1", "parallel-write")
HOLD_COMMIT = Reason("earlier_term_not_committed", "§5.4.2", "own-term-only", notable=True)
REPLACE_ENTRIES = Reason("conflicting_entries_replaced", "§5.3", "replace-entries", notable=True)
DELETE_ENTRIES = Reason("matching_entries_deleted", "§5.3", "store-entries", notable=True)
DELETE_BEFORE_CONFLICT = Reason("entries_before_conflict_deleted", "§5.3", "replace-entries", notable=True)
INSTALL = Reason("snapshot_installed", "§7", "install", notable=True)
INSTALL_AND_DELETE = Reason("snapshot_deleted_entries", "§7", "install", notable=True)
REJECT_STALE_LEADER = Reason("leader_term_stale", "§5.1", "refuse-old-leader")
REJECT_SECOND_LEADER = Reason("second_leader", RAFTVIZ_RULE, "one-leader")
REJECT_MISSING = Reason("prev_entry_missing", "§5.3", "entries-match")
REJECT_MISMATCH = Reason("prev_entry_mismatch", "§5.3", "entries-match")
REJECT_COMMITTED = Reason("committed_entry_conflict", RAFTVIZ_RULE, "keep-committed")
FOLLOW_LEADER = Reason("leader_recognized", "§5.2", "follow-leader", notable=True)
LEADER_APPENDS = Reason("command_appended", "§5.3", "take-command")
GATHER = Reason("command_batched", "dissertation §10.2.2", "batch")
STORE_ENTRIES = Reason("entries_appended", "§5.3", "store-entries")
FOLLOWER_COMMITS = Reason("leader_commit_received", "§5.3", "follower-commits")
STEP_DOWN = Reason("higher_term", "§5.1", "step-down", notable=True)
BACK_OFF = Reason("next_index_decremented", "§5.3", "back-off")
COUNT_COPY = Reason("match_index_advanced", "§5.3", "count-copies")
IGNORE_REJECTION = Reason("rejection_ignored", RAFTVIZ_RULE, "late-response")
NOTHING_NEW = Reason("nothing_learned", "§5.3", "count-copies")

# Heartbeats, clients and disks

RESEND_VOTE_REQUESTS = Reason("vote_requests_resent", "§5.1, §5.2", "start-election")
RESEND_ENTRIES = Reason("requests_resent", "§5.3", "heartbeat")
SEND_HEARTBEAT = Reason("heartbeat_sent", "§5.2", "heartbeat")
HEAR_HEARTBEAT = Reason("heartbeat_received", "§5.2", "hear-leader")
IGNORE_STALE_RESPONSE = Reason("response_term_stale", "dissertation Appendix B.2", "ignore-stale")
IGNORE_LATE_VOTE = Reason("no_longer_candidate", RAFTVIZ_RULE, "late-vote")
IGNORE_LATE_ANSWER = Reason("no_longer_leader", RAFTVIZ_RULE, "late-answer")
SEND_TO_LEADER = Reason("not_leader", "§8", "name-leader")
ALREADY_DURABLE = Reason("write_completed", "dissertation §3.8", "persist-first")
FIRED_TOO_LATE = Reason("leader_has_no_timeout", "§5.2", "heartbeat")
SEND_BATCH = Reason("batch_sent", "dissertation §10.2.2", "batch")
NOTHING_GATHERED = Reason(
    "batch_empty", "dissertation §10.2.2", "batch",
    statement="{me} didn't send anything <because> it had no new entries for its <followers>.",
)
APPLY_LATE = Reason(
    "entries_applied", "§5.3", "apply",
    statement="{me} didn't apply any more entries.",
)

# Snapshots

COMPACT = Reason("log_compacted", "§7", "compact", notable=True)
NOTHING_TO_COMPACT = Reason(
    "nothing_to_compact", "§7", "compact",
    statement="{me} didn't take a snapshot <because> it hadn't applied any new entries.",
)
STORE_CHUNK = Reason("chunk_stored", "§7", "store-chunk")
OLDER_CHUNK = Reason("chunk_outdated", RAFTVIZ_RULE, "later-snapshot")
NEXT_CHUNK = Reason("chunk_sent", "§7", "send-chunks")
CHUNK_MISSING = Reason("chunk_missing", "§7", "repeat-chunk")
SNAPSHOT_KNOWN = Reason("snapshot_not_needed", "§7", "snapshot-known")
