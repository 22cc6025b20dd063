"""Explain why a server did something, with the section of the paper.

For each input, the algorithm returns at least one ``Explanation``: a ``Reason``, which is declared
here or in another module, and the values of the event. To save time, sentences are created only when they
are displayed.
"""

from collections.abc import Mapping

import msgspec

from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.raft.attrs_adapter import works_with_attrs
from raftviz.raft.phrases import PHRASES, Values, members_phrase
from raftviz.raft.sentences import Phrase, filled


@works_with_attrs
class Reason(msgspec.Struct, frozen=True, gc=False):
    """A reason for events, such as “the server already voted for another candidate”.

    - ``id`` identifies the reason in recordings. It never changes, but the sentences can change.
    - ``section`` is a section of the paper or of the dissertation.
    - ``sentence`` explains the event in one or more sentences. The first of them is also the title of
      the event. So it must be clear without the others: it says what the server did and, if a few words
      are enough, why. Fields such as ``{me}`` are values of the ``Explanation`` or phrases from
      ``raftviz.raft.phrases``. ``raftviz.raft.sentences`` explains marks such as ``<term>``.
    - ``notable`` is true for important events, such as an election. Playback slows down for them.
    - ``rule`` is the id of the rule in ``raftviz.core.reference.rulebook`` that the server followed.

    The other texts replace ``sentence`` in some events:

    - ``exception``, if ``sentence`` is not true, for example because a user ended a timeout or enabled a
      bug.
    - ``alone``, in a cluster with only one server.
    - ``retry``, if a server times out while it is still asking for votes.
    - ``fact``, while students search for a bug that the other texts could reveal. It says only what
      happened.
    """

    id: str
    section: str
    sentence: str
    notable: bool = False
    exception: str = ""
    alone: str = ""
    fact: str = ""
    rule: str = ""
    retry: str = ""

    def __hash__(self) -> int:
        return hash(self.id)


def cited_sections(section: str) -> tuple[str, ...]:
    """Return the parts of a citation such as ``§5.3, §7``. Recordings store citations in this form."""
    return tuple(section.split(", "))


EXCEPTION = {"exception": 1}
"""Add this to the values of an ``Explanation`` to show ``Reason.exception``."""


@works_with_attrs
class Explanation(msgspec.Struct, frozen=True, gc=False):
    """The reason for an event, with the values that belong to the event, such as the servers and the term.

    ``naming`` has the names of the servers in the run that contains the event. A ``wording`` replaces the
    texts of the reason, if a changed rule could make them false, or if the event is a ``retry``.
    """

    reason: Reason
    values: Mapping[str, object]
    naming: Naming = STANDARD_NAMING
    wording: str = ""

    @property
    def template(self) -> str:
        """The text of the reason that is true for this event, with fields such as ``{me}``."""
        reason = self.reason
        if self.wording:
            return self.wording
        if "fact" in self.values:
            return reason.fact
        if "exception" in self.values:
            return reason.exception
        return reason.alone if "alone" in self.values else reason.sentence

    @property
    def phrase(self) -> Phrase:
        """One or more sentences that explain the event."""
        return self.say(self.template)

    @property
    def sentence(self) -> str:
        """``phrase`` as text."""
        return str(self.phrase)

    @property
    def title(self) -> Phrase:
        """The first sentence of the explanation."""
        return filled(self.template, self._field, self.reason.id, most=1)

    @property
    def summary(self) -> str:
        """``title`` as text, without its full stop."""
        return str(self.title.clause)

    def say(self, template: str) -> Phrase:
        """Return a phrase whose fields, such as ``{me}``, are the values of the event."""
        return filled(template, self._field, self.reason.id)

    def format(self, template: str) -> str:
        """Return ``say`` as text."""
        return str(self.say(template))

    def _field(self, key: str) -> object:
        if key in self.values:
            return _value_text(key, self.values[key], self.naming)
        return PHRASES[key](Values(self.values, self.naming))

    def with_text(self, text: str) -> "Explanation":
        """Show another text of the reason, ``alone`` or ``fact``, if the reason has this text."""
        if not getattr(self.reason, text):
            return self
        return Explanation(self.reason, {**self.values, text: 1}, self.naming)

    def with_wording(self, wording: str) -> "Explanation":
        """Show this text instead of those of the reason."""
        return Explanation(self.reason, self.values, self.naming, wording)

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

    If ``exception`` is true, the explanation shows ``Reason.exception``.
    """
    told = {"me": me, **values}
    return (Explanation(reason, told | EXCEPTION if exception else told),)


def _value_text(key: str, value: object, naming: Naming) -> object:
    if key in ("me", "other", "leader", "voted_for") and isinstance(value, int):
        return naming.mention(value)
    if isinstance(value, (frozenset, tuple)):
        return naming.mentions(value)
    if key == "members" and isinstance(value, str):
        return members_phrase(value)
    return value


# If an event has several reasons, its headline is the title of the reason that comes first in this
# module. So the most important reasons come first.

# Elections

WIN_ELECTION = Reason(
    "election_won",
    "§5.2",
    "{me} won the <election>[ of <term> {term}] with the votes of {granted}. These <servers> are a "
    "majority, so {me} is now the leader. It sends heartbeats at once, so that no other server "
    "starts an election.",
    rule="win",
    notable=True,
    exception="{me} became the <leader>[ of <term> {term}] without the votes of a majority. Raft does not "
    "allow this.",
    fact="{me} became the <leader>[ of <term> {term}] with the votes of {granted}.",
    alone="{me} became the <leader>[ of <term> {term}], <because> it is the only server. So its own vote "
    "is a majority.",
)
START_ELECTION = Reason(
    "election_started",
    "§5.2",
    "{me} started an <election>[ in <term> {term}], <because> it received no <heartbeat> in time. "
    "When its election <timeout> expired, it became a candidate and voted for itself.",
    rule="start-election",
    notable=True,
    exception="{me} started an <election>[ in <term> {term}], <because> its election <timer> was made to "
    "expire early. So it became a candidate and voted for itself.",
    alone="{me} started an <election>[ in <term> {term}], <because> its election <timeout> expired. It is "
    "the only server, so it needs only its own vote.",
    retry="{me} started an <election>[ in <term> {term}], <because> it knew of no winner of its previous "
    "election. When its election <timeout> expired again, it stayed a candidate and voted for itself.",
)
STAY_LEADER = Reason(
    "stayed_leader",
    "§5.1",
    "{me} stayed the <leader>, although it moved to the higher <term> {term} of {other}. Raft does not "
    "allow this.",
    rule="step-down",
    exception="{me} ignored a message from {other} with the higher <term> {term}. In Raft, {me} would "
    "become a <follower>.",
)
STEP_DOWN_IN_TERM = Reason(
    "stepped_down_in_term",
    "§5.1",
    "{me} became a <follower>, although the request of {other} had no higher <term>. In Raft, {me} would "
    "stay the <leader>.",
    rule="step-down",
)
GRANT_VOTE = Reason(
    "vote_granted",
    "§5.2, §5.4.1",
    "{me} <voted> for {other}, <because> the log of {other} was at least as up-to-date as its own. "
    "{me} had not voted for another server[ in <term> {term}].",
    rule="grant-vote",
    exception="{me} <voted> for {other}, although the log of {other} was less up-to-date than its own. Raft "
    "does not allow this.",
    fact="{me} <voted> for {other}[ in <term> {term}].",
)
REFUSE_VOTE_STALE_TERM = Reason(
    "candidate_term_stale",
    "§5.1",
    "{me} rejected the <vote> request of {other}[, <because> the request was from the old <term> "
    "{their_term}]. {me} was already[ in <term> {term}].",
    rule="refuse-old-candidate",
)
REFUSE_VOTE_ALREADY_VOTED = Reason(
    "already_voted",
    "§5.2",
    "{me} rejected a <vote> request, <because> it had already voted for {candidate}[ in <term> "
    "{term}]. A server has only one vote per <term>.",
    rule="vote-once",
    fact="{me} rejected a <vote> request, <because> it had already voted for {candidate}.",
)
REFUSE_VOTE_LOG_BEHIND = Reason(
    "log_behind",
    "§5.4.1",
    "{me} rejected the <vote> request of {other}, <because> the log of {other} was less up-to-date "
    "than its own. The log of {other} {their_log}, and the log of {me} {my_log}.",
    rule="up-to-date",
)
REFUSE_VOTE_GOOD_LOG = Reason(
    "good_log_refused",
    "§5.4.1",
    "{me} rejected the <vote> request of {other}, although the log of {other} was at least as up-to-date "
    "as its own. In Raft, such a log is enough.",
    rule="up-to-date",
    fact="{me} rejected the <vote> request of {other}.",
)
COUNT_VOTE = Reason(
    "vote_counted",
    "§5.2",
    "{me} has the <votes> of {granted}, and needs {needed_votes} to win the election[ of <term> "
    "{term}].",
    rule="count-votes",
    exception="{me} counted the <vote> of {other} {wrongly}. Raft does not allow this. {me} needs "
    "{needed_votes} to win.",
    fact="{me} counted a <vote> of {other}[ in <term> {term}]. {me} needs {needed_votes} to win.",
)
NOTE_REFUSAL = Reason(
    "vote_not_received",
    "§5.2",
    "{other} did not <vote> for {me}[ in <term> {term}]. If no candidate gets a majority, a new "
    "election starts after an election <timeout>.",
    rule="count-votes",
)

# Replication

LEADER_COMMITS = Reason(
    "entry_committed",
    "§5.3, §5.4.2",
    "{me} <committed> {up_to}, <because> a majority ({holders}) stores {index:entry}. This is "
    "enough, because {index:entry} is from the current <term> {term}.",
    rule="commit",
    notable=True,
    exception="{me} <committed> {index:entry}, although Raft does not allow this. The entry must be from the "
    "current <term> {term}, and a majority must store it. But it is[ from <term> {entry_term}], and "
    "{stored_by}.",
    fact="{me} <committed> {up_to}.",
    alone="{me} <committed> {up_to}. It is the only server, so its own copy of an entry is enough.",
)
COMMIT_WITHOUT_OWN_COPY = Reason(
    "committed_without_own_copy",
    "dissertation §10.2.1",
    "{index:Entry} is not on the disk of {me} yet, so {me} counted only the disks of the other "
    "<servers>. It had sent the entry without waiting for its own disk.",
    rule="parallel-write",
)
HOLD_COMMIT = Reason(
    "earlier_term_not_committed",
    "§5.4.2",
    "{me} did not move its <commit> index to {index:entry}[, <because> this entry is from the "
    "earlier <term> {entry_term}]. A majority stores it, but {me} counts copies only for entries "
    "from the current <term> {term}.",
    rule="own-term-only",
    notable=True,
    exception="{me} did not <commit> {index:entry}, <because> its changed rule does not allow this. A "
    "majority stores the entry.",
)
REPLACE_ENTRIES = Reason(
    "conflicting_entries_replaced",
    "§5.3",
    "{me} replaced {conflict:entry} and all later entries with the entries of {leader}. "
    "{conflict:Entry} had different <terms> in their logs. {deleted_change}. The log of {me} now ends "
    "with the new {index:entry}.",
    rule="replace-entries",
    notable=True,
)
DELETE_ENTRIES = Reason(
    "matching_entries_deleted",
    "§5.3",
    "{me} deleted {index:entry} and all later entries, although the message from {leader} contained "
    "no conflicting entry. Raft does not allow this.",
    rule="store-entries",
    notable=True,
    exception="{me} deleted {index:entry} and all later entries when it became the <leader>. Raft does not "
    "allow this.",
    fact="{me} deleted {index:entry} and all later entries after a message from {leader}.",
)
DELETE_BEFORE_CONFLICT = Reason(
    "entries_before_conflict_deleted",
    "§5.3",
    "{me} deleted {index:entry} and all later entries, although its first conflict with {leader} was at "
    "{conflict:entry}. Raft does not allow this.",
    rule="replace-entries",
    notable=True,
    fact="{me} deleted {index:entry} and all later entries after a message from {leader}.",
)
INSTALL = Reason(
    "snapshot_installed",
    "§7",
    "{me} installed the snapshot of {leader}, which replaces {up_to}. The log of {leader} no longer "
    "contained the entries that {me} needed.",
    rule="install",
    notable=True,
)
INSTALL_AND_DELETE = Reason(
    "snapshot_deleted_entries",
    "§7",
    "{me} installed the snapshot of {leader} and deleted all entries after {index:entry}, although its log "
    "matched the snapshot. Raft does not allow this.",
    rule="install",
    notable=True,
    fact="{me} installed the snapshot of {leader}, which replaces {up_to}.",
)
REJECT_STALE_LEADER = Reason(
    "leader_term_stale",
    "§5.1",
    "{me} rejected a message from {other}, the <leader> of the old <term> {their_term}. {me} was "
    "already[ in <term> {term}].",
    rule="refuse-old-leader",
    exception="{me} rejected a message from {other}, although the <term> {their_term} of this <leader> was "
    "not old. Raft accepts such a message.",
)
REJECT_SECOND_LEADER = Reason(
    "second_leader",
    "§5.2",
    "{me} rejected a message from another <leader>, <because> it was the leader[ of <term> {term}] "
    "itself. In Raft, a <term> has at most one leader.",
    rule="one-leader",
)
REJECT_MISSING = Reason(
    "prev_entry_missing",
    "§5.3",
    "{me} rejected a request from {leader}, <because> {index:entry} was missing from the log of "
    "{me}. The log {my_log}. {me} needs {up_to} before it can store later entries.",
    rule="entries-match",
)
REJECT_MISMATCH = Reason(
    "prev_entry_mismatch",
    "§5.3",
    "{me} rejected a request from {leader}, <because> {index:entry} was different in their logs. It "
    "was[ from <term> {my_term}] in the log of {me}, but[ from <term> {their_term}] in the log of "
    "{leader}.",
    rule="entries-match",
    exception="{me} rejected a request from {leader}, although their logs matched before the new entries. "
    "Raft accepts such a request.",
)
REJECT_COMMITTED = Reason(
    "committed_entry_conflict",
    "§5.4",
    "{me} rejected a request <that> would have replaced the <committed> {index:entry}.",
    rule="keep-committed",
)
FOLLOW_LEADER = Reason(
    "leader_recognized",
    "§5.2",
    "{me} recognized {leader} as the <leader>. It received a message from {leader}, the leader[ of "
    "<term> {term}]. So it is a follower of {leader} now, and reset its election <timer>.",
    rule="follow-leader",
    notable=True,
)
LEADER_APPENDS = Reason(
    "command_appended",
    "§5.3",
    "{me} appended the command as {index:entry} and sends this entry to its <followers>. As the "
    "leader of <term> {term}, it adds this term to the entry.",
    rule="take-command",
    fact="{me} appended the command as {index:entry}, with the <term> {term}.",
    exception="{me} appended the command as {index:entry} and will send it when its <followers> have "
    "responded. They have not responded to earlier requests yet. The entry is from the current "
    "<term> {term}.",
    alone="{me} appended the command as {index:entry}. As the leader of <term> {term}, it adds this term "
    "to the entry.",
)
GATHER = Reason(
    "command_batched",
    "dissertation §10.2.2",
    "{me} appended the command as {index:entry} and will send it together with the next commands. To "
    "send fewer messages, it waits until it has {batch} new entries, but only for a short time.",
    rule="batch",
    alone="{me} appended the command as {index:entry}. It is the leader[ of <term> {term}].",
)
STORE_ENTRIES = Reason(
    "entries_appended",
    "§5.3",
    "{me} appended {new_entries} from {leader}. {matching_logs}.",
    rule="store-entries",
    exception="{me} appended {new_entries} from {leader}, although earlier entries in their logs did not "
    "match. Raft does not allow this.",
    fact="{me} appended {new_entries} from {leader}.",
)
FOLLOWER_COMMITS = Reason(
    "leader_commit_received",
    "§5.3",
    "{me} learned <that> {index:entry} is <committed>. {leader} has committed {up_to}, so {me} can "
    "apply {these}, too.",
    rule="follower-commits",
)
STEP_DOWN = Reason(
    "higher_term",
    "§5.1",
    "{me} moved to <term> {term} as a <follower>. It received a message with this higher <term> from "
    "{other}.",
    rule="step-down",
    notable=True,
)
BACK_OFF = Reason(
    "next_index_decremented",
    "§5.3",
    "{me} went back to {index:entry}, <because> the logs of {me} and {other} did not match. {other} "
    "had rejected a request, so {me} tries earlier entries until both logs match.",
    rule="back-off",
)
COUNT_COPY = Reason(
    "match_index_advanced",
    "§5.3",
    "{other} confirmed <that> it stores {up_to}.",
    rule="count-copies",
    fact="{other} has the match index {index} now.",
)
IGNORE_REJECTION = Reason(
    "rejection_ignored",
    "§5.3",
    "{me} ignored a rejection from {other}, <because> the match index of {other} was already "
    "{index}. This means that {other} stores {up_to}, so the rejection can be an old message.",
    rule="back-off",
)
NOTHING_NEW = Reason(
    "nothing_learned",
    "§5.3",
    "{me} learned nothing new about the log of {other} from its response.",
    rule="count-copies",
)

# Heartbeats, clients and disks

RESEND_VOTE_REQUESTS = Reason(
    "vote_requests_resent",
    "§5.1, §5.2",
    "{me} asked all other <servers> for their <votes>. The network decides which requests arrive.",
    rule="start-election",
)
RESEND_ENTRIES = Reason(
    "requests_resent",
    "§5.3",
    "{me} sent a request to each <follower>. The network decides which requests and entries arrive. "
    "A request without entries is a <heartbeat>.",
    rule="heartbeat",
)
SEND_HEARTBEAT = Reason(
    "heartbeat_sent",
    "§5.2",
    "{me} sent <heartbeats>, so <that> no other server starts an <election>. The leader[ of <term> "
    "{term}] does this at regular intervals.",
    rule="heartbeat",
    alone="{me} sent no <heartbeats>, <because> it is the only server.",
)
HEAR_HEARTBEAT = Reason(
    "heartbeat_received",
    "§5.2",
    "{me} reset its <election> <timer>, <because> it received a message from {leader}, the leader[ of "
    "<term> {term}].",
    rule="hear-leader",
)
IGNORE_STALE_RESPONSE = Reason(
    "response_term_stale",
    "§5.1",
    "{me} ignored a response from the old <term> {their_term}, <because> it was already in term "
    "{term}.",
    rule="ignore-stale",
)
IGNORE_LATE_VOTE = Reason(
    "no_longer_candidate",
    "§5.2",
    "{me} ignored a response to its <vote> request, <because> it was no longer a candidate.",
    rule="late-vote",
)
IGNORE_LATE_ANSWER = Reason(
    "no_longer_leader",
    "§5.1",
    "{me} ignored a response, <because> it was no longer the <leader>.",
    rule="late-answer",
)
SEND_TO_LEADER = Reason(
    "not_leader",
    "§8",
    "{me} rejected the request of a <client>, <because> it was not the <leader>. {known_leader}.",
    rule="name-leader",
)
ALREADY_DURABLE = Reason(
    "write_completed",
    "dissertation §3.8",
    "{me} finished a write to its disk. After a crash, it will still have its <term>, its vote and "
    "its log.",
    rule="persist-first",
)
FIRED_TOO_LATE = Reason(
    "leader_has_no_timeout",
    "§5.2",
    "{me} ignored the <election> <timeout>, <because> it was the leader.",
    rule="heartbeat",
)
SEND_BATCH = Reason(
    "batch_sent",
    "dissertation §10.2.2",
    "{me} sent {new_entries_count} to its <followers>. It had waited a short time for more commands.",
    rule="batch",
    alone="{me} sent no new entries, <because> it is the only server.",
)
NOTHING_GATHERED = Reason(
    "batch_empty",
    "dissertation §10.2.2",
    "{me} sent nothing, <because> it had no new entries for its <followers>.",
    rule="batch",
    alone="{me} sent nothing, <because> it is the only server.",
)
APPLY_LATE = Reason(
    "entries_applied",
    "§5.3",
    "{me} applied {up_to} to its slow state machine. Until now, responses to <clients> and reads had to wait "
    "for it.",
    rule="apply",
    exception="{me} could not apply {index:entry} yet, and will try again.",
)

# Snapshots

COMPACT = Reason(
    "log_compacted",
    "§7",
    "{me} replaced {up_to} with a snapshot. This makes its log shorter. {me} had applied {these}, so the "
    "snapshot of its state machine contains the results.",
    rule="compact",
    notable=True,
    exception="{me} replaced {up_to} with a snapshot, although it had not applied {index:entry} yet. Raft does "
    "not allow this.",
)
NOTHING_TO_COMPACT = Reason(
    "nothing_to_compact",
    "§7",
    "{me} took no snapshot, <because> it has applied no entries since its last snapshot.",
    rule="compact",
)
STORE_CHUNK = Reason(
    "chunk_stored",
    "§7",
    "{me} has stored {received_part} of the snapshot from {leader}, and waits for the rest.",
    rule="store-chunk",
)
OLDER_CHUNK = Reason(
    "chunk_outdated",
    "§7",
    "{me} ignored a part of an old snapshot, <because> it was already receiving a newer one from "
    "{leader}.",
    rule="later-snapshot",
)
NEXT_CHUNK = Reason(
    "chunk_sent",
    "§7",
    "{me} sent the next part of its snapshot to {other}. {other} has stored {received_part} so far.",
    rule="send-chunks",
)
CHUNK_MISSING = Reason(
    "chunk_missing",
    "§7",
    "{other} has stored {received_part} of the snapshot. {me} has already sent the part that {other} needs "
    "now. If {other} does not confirm it before the next heartbeat, {me} sends it again.",
    rule="repeat-chunk",
)
SNAPSHOT_KNOWN = Reason(
    "snapshot_not_needed",
    "§7",
    "{me} did not install a snapshot, <because> it already has all entries that the snapshot "
    "replaces.",
    rule="snapshot-known",
)
