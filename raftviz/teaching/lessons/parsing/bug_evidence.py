"""What tells the bugs of a hunt apart. They all have the same effect, so the effect refutes no accusation."""

from collections.abc import Mapping

from raftviz.core.reference.variant_pages import description_parts
from raftviz.raft.variants import VARIANTS

EVIDENCE: Mapping[str, str] = {
    "timer_reset_by_anyone": "a server resets its timer when it refuses a vote",
    "votes_one_by_one": "a candidate asks only one server, and waits for its response",
    "vote_never_reset": "a server keeps its old vote in a new term",
    "last_index_off_by_one": "a vote request names an index before the candidate's last entry",
    "vote_not_persisted": "a crash erases a vote that the server still had just before",
    "vote_reset_in_term": "a server loses its vote as soon as that term's leader reaches it",
    "stale_response_accepted": "a candidate counts a vote from an earlier term",
    "no_log_check": "a server votes for a candidate whose log is less up-to-date",
    "log_not_persisted": "a follower loses confirmed entries in an ordinary crash",
    "unconditional_truncate": "a late request deletes entries that do not conflict with it",
    "corrupt_state_ignored": "a server with a damaged disk restarts with an empty log",
    "stale_term_accepted": "a follower accepts entries from the leader of an older term",
    "caller_supplies_term": "a leader of a later term creates entries of term 1",
    "pipeline_unchecked": "a follower appends entries although the entry before them has the wrong term",
    "next_index_is_len": "a new leader first sends an entry from before its election",
    "commit_any_term": "a leader commits an old entry without one of its own term",
    "commit_min_log_len": "a follower commits an entry that the request has not checked",
    "match_is_current_len": "a response also counts for entries that its request did not contain",
    "even_majority": "a leader waits for confirmed copies, but on only half of the servers",
    "count_next_index": "a leader counts copies that it has only sent",
    "no_sessions": "the servers execute a repeated request twice",
    "ack_before_commit": "a client gets its response before its command is committed",
    "apply_error_skips": "a server skips a command after an error",
}
"""For each bug, the event that gives it away."""


def wrong_accusation(accused: str) -> str:
    """Say what the accused bug would do. The student tries again, so the hidden bug stays unnamed."""
    if evidence := EVIDENCE.get(accused):
        return (
            f"Without this rule, {evidence}. Your run has no such event, so look for another cause."
        )
    return f"Your run does not show this mistake: {description_parts(VARIANTS[accused])[1]}"
