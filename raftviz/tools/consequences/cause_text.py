"""Say how a wrong answer has led to its outcome, without Raft's answer or Raft's rule."""

from raftviz.core.sim.decisions import decision as d
from raftviz.raft.addresses import name

_FEW_VOTES = "You took over with so few votes that another server could win too."
_FEW_COPIES = "You committed an entry that too few servers had stored."
_REPLACEABLE = "You committed an entry that a later leader could still replace."

_OF_HARM = {
    d.STALE_CANDIDATE: "You voted for {sender} in a term that was already over.",
    d.STALE_LEADER: "You followed {sender}, even though its term was already over.",
    d.STALE_VOTE: "You counted a vote from an earlier election.",
    d.ALREADY_VOTED: "You gave {sender} a vote that you had already given away.",
    d.LOG_OUTDATED: "You voted for {sender}, even though its log was behind yours.",
    d.TOO_FEW_VOTES: _FEW_VOTES,
    d.JOINT_TOO_FEW_VOTES: _FEW_VOTES,
    d.HIGHER_TERM: "You kept leading in a term that you hadn't won.",
    d.ENTRY_MISSING: "You told {sender} your log matched, but you were missing an entry.",
    d.ENTRY_DIFFERS: "You told {sender} your log matched, but one of your entries was different.",
    d.CONFLICT: "You kept an entry that isn't in {sender}'s log.",
    d.NO_CONFLICT: "You deleted an entry that didn't conflict with {sender}'s request.",
    d.LEADER_COMMIT: "You committed an entry before hearing that {sender} had.",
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
    d.ACCEPT: "You turned {sender} away, so it couldn't count on you.",
    d.LEAD: "You kept waiting for more votes.",
    d.STEP_DOWN: "You stepped down, so you stopped doing the leader's work.",
    d.COMMIT: "You held an entry back, so you couldn't execute it.",
    d.SAVE: "You waited for the disk before responding.",
    d.READ: "You kept the read waiting.",
}


def cause_text(decision: d.OpenDecision, answer: int) -> str:
    """Return one short sentence about an unsafe or a too careful answer."""
    case = decision.case
    if case is d.CONFLICT and d.NO_ENTRY < answer < decision.right:
        case = d.NO_CONFLICT
    text = _OF_HARM[case] if decision.is_unsafe(answer) else _OF_DELAY[decision.name]
    return text.format(sender=name(decision.flight.source))
