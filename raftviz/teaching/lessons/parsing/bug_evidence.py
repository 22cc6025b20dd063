"""What tells the bugs of a hunt apart. They all have the same effect, so the effect refutes no accusation."""

from collections.abc import Mapping

from raftviz.core.reference.variant_pages import description_parts
from raftviz.raft.variants import VARIANTS

EVIDENCE: Mapping[str, str] = {
    "timer_reset_by_anyone": "a server resets its timer when it votes no",
    "votes_one_by_one": "a candidate asks just one server and waits for its response",
    "vote_never_reset": "a server keeps its old vote in a new term",
    "last_index_off_by_one": "a vote request gives an index that comes before the candidate's last entry",
    "vote_not_persisted": "a server forgets its vote when it crashes",
    "vote_reset_in_term": "a server forgets its vote as soon as it hears from that term's leader",
    "stale_response_accepted": "a candidate counts a vote from an earlier term",
    "no_log_check": "a server votes for a candidate whose log is less up-to-date",
    "log_not_persisted": "a follower loses acknowledged entries in an ordinary crash",
    "unconditional_truncate": "a late request deletes entries that don't conflict with it",
    "corrupt_state_ignored": "a server with a damaged disk restarts with an empty log",
    "stale_term_accepted": "a follower accepts entries from a leader with a stale term",
    "caller_supplies_term": "a leader in a later term marks its new entries with term 1",
    "pipeline_unchecked": "a follower appends entries even though the entry before them has the wrong term",
    "next_index_is_len": "a new leader starts by sending an entry from before its election",
    "commit_any_term": "a leader commits an old entry without committing one from its own term",
    "commit_min_log_len": "a follower commits an entry that the request didn't check",
    "match_is_current_len": "a leader assumes that a response also covers entries that weren't in the request",
    "even_majority": "a leader waits for acknowledgments but commits an entry that only half the servers have",
    "count_next_index": "a leader counts copies as soon as it sends them",
    "no_sessions": "the servers execute a duplicate request as if it were new",
    "ack_before_commit": "a client gets its response before its command is committed",
    "apply_error_skips": "a server skips a command after an error",
}
"""For each bug, the event that gives it away."""


def wrong_accusation(accused: str) -> str:
    """Say what the accused bug would do. The student tries again, so the hidden bug stays unnamed."""
    if evidence := EVIDENCE.get(accused):
        return f"Without this rule, {evidence}. That never happens in your run, so look for another cause."
    return f"Your run doesn't show this mistake: {description_parts(VARIANTS[accused])[1]}"
