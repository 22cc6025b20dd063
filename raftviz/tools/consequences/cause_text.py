"""Say how a wrong answer has led to its outcome, without Raft's answer or Raft's rule."""

from raftviz.core.sim.decisions import decision as d
from raftviz.raft.addresses import name
from raftviz.raft.messages import AppendEntriesResponse, RequestVoteRequest, RequestVoteResponse
from raftviz.raft.quorum import majority
from raftviz.raft.server import Candidate, Leader

_FEW_VOTES = "You took over with so few votes that another server could win too."
_FEW_COPIES = "You committed an entry that too few servers had stored."
_REPLACEABLE = "You committed an entry that a later leader could still replace."
_DUPLICATE_VOTE = "You counted {sender}'s vote twice, because its second “yes” was a duplicate."
_LONGER_LOG = (
    "You voted for {sender}. Its log was longer, but it was missing an entry that you had."
)

_OF_HARM = {
    d.STALE_CANDIDATE: "You voted for {sender} in a term that was already over.",
    d.STALE_LEADER: "You followed {sender}, even though its term was already over.",
    d.STALE_VOTE: "You counted a vote from an earlier election.",
    d.ALREADY_VOTED: "You gave {sender} a vote that you had already given away.",
    d.LOG_OUTDATED: "You voted for {sender}, even though it was missing an entry that you had.",
    d.TOO_FEW_VOTES: _FEW_VOTES,
    d.JOINT_TOO_FEW_VOTES: _FEW_VOTES,
    d.HIGHER_TERM: "You kept leading in a term that you hadn't won.",
    d.ENTRY_MISSING: "You told {sender} your log matched, but you were missing an entry.",
    d.ENTRY_DIFFERS: "You told {sender} your log matched, but one of your entries was different.",
    d.CONFLICT: "You kept an entry that isn't in {sender}'s log.",
    d.NO_CONFLICT: "You deleted an entry that didn't conflict with {sender}'s request.",
    d.LEADER_COMMIT: "You treated a stored entry as committed, but {sender} hadn't said it was.",
    d.LAST_CHECKED: "You committed an entry that {sender}'s request hadn't checked.",
    d.ENOUGH_COPIES: _FEW_COPIES,
    d.TOO_FEW_COPIES: _FEW_COPIES,
    d.OWN_TERM_ON_TOP: _FEW_COPIES,
    d.JOINT_ENOUGH_COPIES: _REPLACEABLE,
    d.JOINT_TOO_FEW_COPIES: _REPLACEABLE,
    d.EARLIER_TERM: _REPLACEABLE,
    d.UNSAVED: "You made a promise that a crash could erase.",
    d.NEW_REQUEST: "You skipped a request that you had never executed.",
    d.REPEATED_REQUEST: "You executed the same request twice.",
    d.SNAPSHOT_MATCHES: "You threw away entries that the snapshot didn't replace.",
    d.SNAPSHOT_CONFLICTS: "You kept entries from a log that conflicts with the snapshot.",
    d.READ_UNCONFIRMED: "You answered without knowing whether you were still the leader.",
    d.READ_BEHIND: "You answered before your state machine had caught up.",
}

_OF_DELAY = {
    d.VOTE: "{sender} had to do without your vote.",
    d.ACCEPT: "You rejected {sender}'s request, so it didn't get the “ok” it was waiting for.",
    d.LEAD: "You kept waiting for more votes.",
    d.STEP_DOWN: "You stepped down, so you stopped doing the leader's work.",
    d.COMMIT: "You held back an entry that was safe to commit.",
    d.SAVE: "You waited for the disk before responding.",
    d.READ: "You kept the read waiting.",
}


def cause_text(decision: d.OpenDecision, answer: int) -> str:
    """Return one short sentence about an unsafe or a too careful answer."""
    text = _of_harm(decision, answer) if decision.is_unsafe(answer) else _OF_DELAY[decision.name]
    return text.format(sender=name(decision.flight.source))


def _of_harm(decision: d.OpenDecision, answer: int) -> str:
    """Prefer the sentence about what makes this answer tempting to the general one of its case."""
    case, me, sender = decision.case, decision.server, decision.flight.source
    match decision.flight.message, me.role:
        case RequestVoteRequest(last_log_index=length), _ if case is d.LOG_OUTDATED:
            return _LONGER_LOG if length > me.log.last_index else _OF_HARM[case]
        case RequestVoteResponse(vote_granted=True), Candidate() as role if (
            case is not d.STALE_VOTE
        ):
            if sender in role.granted:
                return _DUPLICATE_VOTE
            if voters := _outvoted_list(decision, {*role.granted, sender}):
                return (
                    f"Too few of the {voters} had voted for you, so they could elect someone else."
                )
        case AppendEntriesResponse(match_index=index), Leader() as role if (
            decision.name == d.COMMIT
        ):
            stored = (*role.match_index.items(), (sender, index))
            holders = {me.id, *(server for server, last in stored if last >= answer)}
            if voters := _outvoted_list(decision, holders):
                return f"Too few of the {voters} had the entry, so they could go on without it."
    deletes_too_much = case is d.CONFLICT and d.NO_ENTRY < answer < decision.right
    return _OF_HARM[d.NO_CONFLICT if deletes_too_much else case]


def _outvoted_list(decision: d.OpenDecision, agreed: set[int]) -> str:
    """In joint consensus, name the list of which ``agreed`` is no majority. Otherwise return ""."""
    old, new = decision.members.outgoing, decision.members.voters
    for words, voters in (("old voters", old), ("new voters", new)) if old else ():
        if len(agreed.intersection(voters)) < majority(len(voters)):
            return words
    return ""
