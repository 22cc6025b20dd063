"""One part of an exam question: what the sheet shows of a decision, and what the key says about it.

The shown values depend only on the kind of the decision and of the message, so their choice gives no answer
away. They have the names of the paper's Figure 2.
"""

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.raft import messages
from raftviz.raft.addresses import name
from raftviz.raft.server import Candidate, Leader, Server, role_name
from raftviz.system.immutable import value

Values = tuple[tuple[str, str], ...]
"""Pairs of a name and a value, such as ``("currentTerm", "4")``."""

_PROMPTS = {
    d.VOTE: "Does {me} grant its vote?",
    d.LEAD: "Does {me} become the leader?",
    d.STEP_DOWN: "Does {me} remain the leader?",
    d.ACCEPT: "Does {me} accept the request?",
    d.SAVE: "Must {me} write to disk first?",
    d.COMMIT: "commitIndex of {me} afterwards:",
    d.DELETE: "Log afterwards:",
}

_STALE = "A server rejects a request whose term is lower than its currentTerm (§5.1)."
_ONE_VOTE = "A server votes for at most one candidate in a term (§5.2)."
_MAJORITY = "A candidate needs the votes of a majority of all servers in its term (§5.2)."
_UP_TO_DATE = "The candidate's log must be at least as up-to-date as the voter's log (§5.4.1)."
_HIGHER = "A leader steps down if a message has a higher term than its own (§5.1)."
_MATCH = "The log must have an entry at prevLogIndex with the term prevLogTerm (§5.3)."
_COPIES = "A leader commits an entry of its own term once a majority stores it (§5.3)."
_FOLLOW = "commitIndex advances to the minimum of leaderCommit and the index of the last new entry (Figure 2)."
_SAVE = (
    "Changes of currentTerm, votedFor and the log must be on disk before the response (Figure 2)."
)

RULES = {
    d.STALE_CANDIDATE: _STALE,
    d.STALE_LEADER: _STALE,
    d.STALE_VOTE: "A vote counts only in the term in which it was granted (§5.1, §5.2).",
    d.ALREADY_VOTED: _ONE_VOTE,
    d.SAME_CANDIDATE: "A server can grant its vote again to the candidate in votedFor (Figure 2).",
    d.LOG_OUTDATED: _UP_TO_DATE,
    d.LOG_UP_TO_DATE: "A server has one vote in each new term, for a log that is at least as up-to-date (§5.2, §5.4.1).",
    d.ENOUGH_VOTES: _MAJORITY,
    d.TOO_FEW_VOTES: _MAJORITY,
    d.HIGHER_TERM: _HIGHER,
    d.NO_HIGHER_TERM: _HIGHER,
    d.ENTRY_MISSING: _MATCH,
    d.ENTRY_DIFFERS: _MATCH,
    d.LOGS_MATCH: _MATCH,
    d.CONFLICT: "A follower deletes a conflicting entry and all that follow it, and appends the new entries (§5.3).",
    d.NO_CONFLICT: "A follower deletes entries only at a conflict, and appends those that it lacks (§5.3).",
    d.LEADER_COMMIT: _FOLLOW,
    d.LAST_CHECKED: _FOLLOW,
    d.ENOUGH_COPIES: _COPIES,
    d.TOO_FEW_COPIES: _COPIES,
    d.EARLIER_TERM: "A majority alone does not commit an entry of an earlier term (§5.4.2, Figure 8).",
    d.OWN_TERM_ON_TOP: "Committing an entry of the current term commits all entries before it (§5.4.2).",
    d.UNSAVED: _SAVE,
    d.ALL_SAVED: _SAVE,
}
"""For each reason of Raft, the rule that a student's answer must name."""


@value
class Given:
    """Everything that the sheet shows of a part.

    ``log`` and ``entries`` are the terms of the server's entries and of those in the message. They are
    None if the decision does not need them. ``servers`` is the size of the cluster, or 0 for the same reason.
    ``votes`` has the servers that have voted for a candidate, and ``progress`` has the ``matchIndex`` of each follower.
    """

    decision: str
    server: str
    role: str
    servers: int
    state: Values
    votes: tuple[str, ...]
    progress: Values
    log: tuple[int, ...] | None
    message: str
    sender: str
    fields: Values
    entries: tuple[int, ...] | None

    @property
    def prompt(self) -> str:
        """The question, or the label of the field for the answer."""
        return _PROMPTS[self.decision].format(me=self.server)


@value
class ExamPart:
    """A situation, Raft's ``answer``, the ``rule`` behind it, and the ``reason``, which applies the rule.

    The answer is yes or no, a commit index, or the terms of a log.
    """

    given: Given
    answer: bool | int | tuple[int, ...]
    rule: str
    reason: str


def part_of(asked: str, decision: OpenDecision, after: Server, servers: int) -> ExamPart:
    """Return the part that asks for the decision with the name ``asked``.

    ``decision`` has the reason, and ``after`` is the server after it has handled the message.
    """
    answer: bool | int | tuple[int, ...]
    if asked == d.DELETE:
        answer = _terms(after)
    elif asked == d.COMMIT:
        answer = after.commit_index
    else:
        answer = decision.right == (d.NO if asked == d.STEP_DOWN else d.YES)
    given, reason = _given(asked, decision, servers), _reason(asked, decision, after)
    return ExamPart(given, answer, RULES[decision.case], f"{reason[0].upper()}{reason[1:]}.")


def _reason(asked: str, decision: OpenDecision, after: Server) -> str:
    before, me = decision.server, name(after.id)
    is_longer = after.log.last_index > before.log.last_index
    if asked != decision.name:
        unchanged = "log" if asked == d.DELETE else "commitIndex"
        return f"{decision.reason(as_you=False)}. So {me} rejected the request, and its {unchanged} did not change"
    if decision.case is d.NO_CONFLICT and is_longer:
        return f"the request followed the last entry of {me}, at index {before.log.last_index}. So {me} appended the new entry"
    if decision.case is d.NO_CONFLICT:
        return f"{me} already had the entry of the request, with the same term. So {me} kept the entries after it"
    return _saving_reason(decision, after) if asked == d.SAVE else decision.reason(as_you=False)


def _saving_reason(decision: OpenDecision, after: Server) -> str:
    me, term, vote = name(after.id), after.current_term, name(after.voted_for)
    is_vote = isinstance(decision.flight.message, messages.RequestVoteRequest)
    if decision.case is d.ALL_SAVED:
        why = f"had already voted for {vote}" if is_vote else "received no entry that it lacked"
        return f"the term stayed {term}, and {me} {why}. So no persistent state changed"
    if is_vote:
        return f"{me} granted its vote. So currentTerm became {term}, and votedFor became {vote}"
    return f"{me} accepted the request, and appended entry {after.log.last_index} to its log"


def _terms(server: Server) -> tuple[int, ...]:
    return tuple(entry.term for entry in server.log)


def _given(asked: str, decision: OpenDecision, servers: int) -> Given:
    me, role, message = decision.server, decision.server.role, decision.flight.message
    state, progress = [("currentTerm", str(me.current_term))], []
    if asked in (d.VOTE, d.SAVE):
        state.append(("votedFor", name(me.voted_for) if me.voted_for else "null"))
    voters = role.granted if asked == d.LEAD and isinstance(role, Candidate) else ()
    if asked == d.COMMIT:
        state.append(("commitIndex", str(me.commit_index)))
    if asked == d.COMMIT and isinstance(role, Leader):
        others = (one for one in range(1, servers + 1) if one != me.id)
        progress = [(name(one), str(role.match_index.get(one, 0))) for one in others]
    has_log = asked not in (d.LEAD, d.STEP_DOWN)
    entries = None
    if has_log and isinstance(message, messages.AppendEntriesRequest):
        entries = tuple(entry.term for entry in message.entries)
    kind, fields = _message(message, asked)
    return Given(
        asked,
        name(me.id),
        role_name(me),
        servers if asked == d.LEAD or progress else 0,
        (*state,),
        (*map(name, sorted(voters)),),
        (*progress,),
        _terms(me) if has_log else None,
        kind,
        name(decision.flight.source),
        tuple((key, str(number).lower()) for key, number in fields.items()),
        entries,
    )


def _message(message: messages.Message, asked: str) -> tuple[str, dict[str, int]]:
    """Return the name of a message, and the fields that a decision can depend on."""
    has_log = asked != d.STEP_DOWN
    match message:
        case messages.RequestVoteRequest():
            last = {"lastLogIndex": message.last_log_index, "lastLogTerm": message.last_log_term}
            return "RequestVote", {"term": message.term} | (last if has_log else {})
        case messages.RequestVoteResponse():
            return "RequestVote response", {
                "term": message.term,
                "voteGranted": message.vote_granted,
            }
        case messages.AppendEntriesRequest():
            fields = {"prevLogIndex": message.prev_log_index, "prevLogTerm": message.prev_log_term}
            if asked == d.COMMIT:
                fields["leaderCommit"] = message.leader_commit
            return "AppendEntries", {"term": message.term} | (fields if has_log else {})
    assert isinstance(message, messages.AppendEntriesResponse)
    stored = {"last confirmed index": message.match_index} if has_log else {}
    return "AppendEntries response", {"term": message.term, "success": message.success} | stored
