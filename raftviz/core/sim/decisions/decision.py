"""A decision that a server must make about a message: its possible answers, and Raft's answer."""

from collections.abc import Mapping

import attrs

from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.quorum_counts import QuorumCount
from raftviz.core.sim.secrecy.rules import Viewpoint
from raftviz.raft.addresses import Naming, mention, mentions
from raftviz.raft.extensions.leader_tasks import PendingRead
from raftviz.raft.log import Command
from raftviz.raft.messages import AppendEntriesRequest, Message, RequestVoteRequest
from raftviz.raft.quorum import Configuration
from raftviz.raft.sentences import NOTHING_SAID, Ideas, Phrase, say
from raftviz.raft.server import Server

VOTE, ACCEPT, DELETE, COMMIT = "vote", "accept", "delete", "commit"
LEAD, STEP_DOWN, SAVE = "lead", "step-down", "save"
EXECUTE, READ, KEEP = "execute", "read", "keep"

DECISIONS = (STEP_DOWN, VOTE, LEAD, ACCEPT, DELETE, KEEP, COMMIT, EXECUTE, READ, SAVE)
"""The names of all decisions, in the order in which a server makes them."""

BY_INDEX = (DELETE, COMMIT)
"""The decisions whose answer is the index of an entry. All others are answered with ``YES`` or ``NO``."""

YES, NO = 1, 0

NO_ENTRY = 0
"""The answer that deletes nothing."""

YOU, YOUR = say("you"), say("your")
"""The words for the deciding server in a reason."""


@attrs.frozen
class Case:
    """A reason for Raft's answer.

    ``topic`` is what students practice with it, and ``rule`` is the id of its rule in
    ``raftviz.core.reference.rulebook``.
    """

    id: str
    topic: str
    rule: str


STALE_CANDIDATE = Case("stale-candidate", "terms", "refuse-old-candidate")
STALE_LEADER = Case("stale-leader", "terms", "refuse-old-leader")
STALE_VOTE = Case("stale-vote", "terms", "ignore-stale")
ALREADY_VOTED = Case("already-voted", "one-vote", "vote-once")
SAME_CANDIDATE = Case("same-candidate", "one-vote", "vote-once")
LOG_OUTDATED = Case("log-outdated", "up-to-date", "up-to-date")
LOG_UP_TO_DATE = Case("log-up-to-date", "up-to-date", "grant-vote")
ENOUGH_VOTES = Case("enough-votes", "majority", "win")
TOO_FEW_VOTES = Case("too-few-votes", "majority", "count-votes")
HIGHER_TERM = Case("higher-term", "step-down", "step-down")
NO_HIGHER_TERM = Case("no-higher-term", "step-down", "step-down")
ENTRY_MISSING = Case("entry-missing", "consistency", "entries-match")
ENTRY_DIFFERS = Case("entry-differs", "consistency", "entries-match")
LOGS_MATCH = Case("logs-match", "consistency", "store-entries")
CONFLICT = Case("conflict", "conflicts", "replace-entries")
NO_CONFLICT = Case("no-conflict", "conflicts", "replace-entries")
LEADER_COMMIT = Case("leader-commit", "follower-commit", "follower-commits")
LAST_CHECKED = Case("last-checked", "follower-commit", "follower-commits")
ENOUGH_COPIES = Case("enough-copies", "leader-commit", "commit")
TOO_FEW_COPIES = Case("too-few-copies", "leader-commit", "commit")
EARLIER_TERM = Case("earlier-term", "figure-8", "own-term-only")
OWN_TERM_ON_TOP = Case("own-term-on-top", "figure-8", "own-term-only")
UNSAVED = Case("unsaved", "saving", "persist-first")
ALL_SAVED = Case("all-saved", "saving", "persist-first")
NEW_REQUEST = Case("new-request", "clients", "execute-once")
REPEATED_REQUEST = Case("repeated-request", "clients", "execute-once")
READ_CONFIRMED = Case("read-confirmed", "reads", "confirm-leader")
READ_UNCONFIRMED = Case("read-unconfirmed", "reads", "confirm-leader")
READ_BEHIND = Case("read-behind", "reads", "read-index")
SNAPSHOT_MATCHES = Case("snapshot-matches", "snapshots", "install")
SNAPSHOT_CONFLICTS = Case("snapshot-conflicts", "snapshots", "install")
JOINT_ENOUGH_VOTES = Case("joint-enough-votes", "members", "append-configuration")
JOINT_TOO_FEW_VOTES = Case("joint-too-few-votes", "members", "append-configuration")
JOINT_ENOUGH_COPIES = Case("joint-enough-copies", "members", "append-configuration")
JOINT_TOO_FEW_COPIES = Case("joint-too-few-copies", "members", "append-configuration")

CASES = {member.id: member for member in [*vars().values()] if isinstance(member, Case)}

_DEEDS = {
    VOTE: ("refuse to <vote> for {sender}", "<vote> for {sender}"),
    ACCEPT: ("reject {sender}'s request", "accept {sender}'s request"),
    LEAD: ("stay a <candidate>", "become the <leader>"),
    STEP_DOWN: ("stay the <leader>", "step down"),
    SAVE: ("respond right away", "wait for the disk before responding"),
    EXECUTE: ("skip the command and use the stored response", "execute the command"),
    READ: ("make the read wait", "answer the read"),
    KEEP: ("discard the whole log", "keep the entries after the snapshot"),
}
"""What a server does with the answers ``NO`` and ``YES``."""


@attrs.frozen
class SafeCommit:
    """A server knows that no leader can replace the entries up to ``index``. ``sentence`` says why."""

    index: int
    sentence: Phrase


@attrs.frozen
class DueCommand:
    """A server applies the ``command`` of entry ``index``, after ``earlier`` other commands in the same event.

    ``sessions`` has the last serial number of each session just before this command.
    """

    index: int
    command: Command
    sessions: Mapping[int, int] = attrs.field(hash=False)
    earlier: int
    naming: Naming = attrs.field(eq=False)

    def owner(self, session_key: int) -> str:
        """Return the name of a session's client. Of a registered session, a server knows only the id."""
        return f"session {session_key}" if session_key > 0 else self.naming.name(session_key)


@attrs.frozen
class WaitingRead:
    """What a leader knows about its oldest read when a follower's response arrives.

    The followers in ``confirmed`` have already responded to a request that was sent after the read. The
    response ``is_fresh`` if it does so, too. After it, the leader has ``applied`` this many entries.
    """

    pending: PendingRead
    confirmed: frozenset[int]
    is_fresh: bool
    applied: int


@attrs.frozen
class OpenDecision:
    """A decision of ``server`` about the message ``flight``, which has not arrived yet.

    - ``members`` is the configuration that the server uses.
    - ``right`` is Raft's answer. The answers in ``equal`` delete matching entries that the request brings
      again. They have the same effect, so they earn the same points.
    - ``unlisted`` are the entries that a leader appends only after its commit. No question lists them among
      the ``answers``, but scenarios and stored work can name them.
    - ``clause`` is Raft's reason in the past tense. It contains the phrases ``YOU`` and ``YOUR``.
    - If ``clause`` states a rule, ``facts`` has only the facts of this case. It replaces the clause while a
      lesson ``withholds_rule``, because students have yet to find it.
    - ``is_trivial`` is true for routine, such as a heartbeat of the known leader that changes nothing.
    - ``safe_commit`` says how far the server could commit without a risk, even if Raft commits less.
    - ``safe_without_saving`` says why the server could respond before its write, even though Raft waits.
    - ``execution`` and ``read`` are what the decisions ``EXECUTE`` and ``READ`` are about.
    - ``untaught`` are the ideas that the student does not know yet. The reason and the stories do without them.
    """

    name: str
    flight: Flight
    server: Server
    members: Configuration
    answers: tuple[int, ...]
    right: int
    case: Case
    clause: Phrase
    is_trivial: bool = False
    equal: tuple[int, ...] = ()
    safe_commit: SafeCommit | None = None
    safe_without_saving: Phrase = NOTHING_SAID
    execution: DueCommand | None = None
    read: WaitingRead | None = None
    unlisted: tuple[int, ...] = ()
    untaught: Ideas = attrs.field(default=frozenset(), eq=False, repr=False)
    facts: Phrase = attrs.field(default=NOTHING_SAID, eq=False, repr=False)
    withholds_rule: bool = attrs.field(default=False, eq=False, repr=False)

    @property
    def term(self) -> int:
        """The term in which the server acts if it votes, accepts the request or stays the leader."""
        term: int = self.flight.message.term  # type: ignore[union-attr]
        return max(term, self.server.current_term) if self.name == STEP_DOWN else term

    @property
    def viewpoint(self) -> Viewpoint:
        """What a student can see while making this decision."""
        return Viewpoint(self.server.id, self.flight.id, self.name)

    def is_possible(self, answer: float) -> bool:
        """Return whether the server can follow an answer."""
        return answer in self.answers or answer in self.unlisted

    def is_right(self, answer: int) -> bool:
        """Return whether an answer has the effect of Raft's answer."""
        return answer == self.right or answer in self.equal

    def why_harmless(self, answer: int) -> Phrase:
        """If an answer waits less than Raft does, and is known to be safe, return a sentence that says why."""
        if self.name == SAVE and answer == NO:
            return self.safe_without_saving
        safe = self.safe_commit
        return safe.sentence if safe and self.right < answer <= safe.index else NOTHING_SAID

    def is_unsafe(self, answer: int) -> bool:
        """Return whether an answer can break a guarantee. Other wrong answers are harmless or too careful."""
        if self.is_right(answer) or self.why_harmless(answer):
            return False
        if self.name in (STEP_DOWN, SAVE):
            return answer == NO
        return self.name in (DELETE, EXECUTE, KEEP) or answer > self.right

    def reason(self, *, as_you: bool = True) -> Phrase:
        """Return the clause with Raft's reason. It calls the server “you”, or by its name."""
        clause = self.facts if self.withholds_rule and self.facts else self.clause
        me, clause = mention(self.server.id), clause.without(*self.untaught)
        if as_you:
            return clause
        while pronoun := next((part for part in clause.walk() if part in (YOU, YOUR)), None):
            clause = clause.replaced(pronoun, me if pronoun == YOU else say("{me}'s", me=me))
        return clause

    def deed(self, answer: int) -> Phrase:
        """Return what the server does with an answer, such as “vote for S5”."""
        sender = mention(self.flight.source)
        if self.name == DELETE:
            return (
                say("delete everything from {answer:entry} on", answer=answer)
                if answer
                else say("delete nothing")
            )
        if self.name == COMMIT:
            is_more = answer > self.server.commit_index
            return (
                say("<commit> up to {answer:entry}", answer=answer)
                if is_more
                else say("<commit> nothing new")
            )
        deed = say(_DEEDS[self.name][answer], sender=sender)
        if self.case is HIGHER_TERM and answer == NO:
            return say("move to <term> {term} and {deed}", term=self.term, deed=deed)
        if self.case in (STALE_CANDIDATE, STALE_LEADER) and answer == YES:
            return say("{deed} and respond with a stale <term> ({term})", deed=deed, term=self.term)
        return deed


def has_no_entries(message: Message, receiver: Server) -> bool:
    """Return whether a request names no entry, and its receiver has none. Then the logs decide nothing."""
    match message:
        case (
            RequestVoteRequest(last_log_index=0)
            | AppendEntriesRequest(prev_log_index=0, entries=())
        ):
            return not receiver.log.last_index
    return False


def majority_words(count: QuorumCount) -> Phrase:
    """Say how large a majority is, such as “a majority is 3”."""
    if not count.members.outgoing:
        return say("a <majority> is {needed}", needed=count.needed_text)
    old, new = (f"{group.needed} of the {len(group.voters)}" for group in count.groups)
    return say("a <majority> takes {old} old voters as well as {new} new ones", old=old, new=new)


def agreeing_servers(count: QuorumCount) -> Phrase:
    """Name the voters that have agreed, and the servers that count for no majority."""
    if not count.uncounted:
        return mentions(count.agreed) if count.agreed else say("no server")
    voters = mentions(count.agreed) if count.agreed else "no voter"
    return say("{voters} ({others} didn't count)", voters=voters, others=mentions(count.uncounted))
