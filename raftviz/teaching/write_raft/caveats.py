"""Explain a wrong solution that follows the paper word for word, or that's right in another implementation.

Without the reason, a student would doubt the verdict. A caveat gives part of the answer away, so only a
function that answers all examples like such a solution gets it.
"""

from collections.abc import Callable, Mapping
from operator import eq
from typing import Any

from raftviz.teaching.write_raft.exercises import EXERCISES, results_of

_GAP = (
    "Figure 2's formula has a gap: it lowers commitIndex if a request ends before that index but brings "
    "a higher leaderCommit."
)
_CAP = (
    "The min() with the last new entry matters whenever a request ends before leaderCommit, as a heartbeat or "
    "a partial batch can: the follower's later entries may be stale. It changes nothing if every request, "
    "even a heartbeat, carries the leader's whole tail, but a follower can't count on that."
)
_OLD_VOTE = "Figure 2 never says when to clear votedFor. It only defines it as the vote in the current term."

CAVEATS: Mapping[str, Mapping[Callable[..., Any], str]] = {
    "accepts_leader": {
        eq: "Accepting only an equal term works if the server adopts a higher term first. This function "
        "can't count on that.",
    },
    "vote_in_term": {lambda vote, *_: vote: _OLD_VOTE},
    "state_after_seeing_term": {
        lambda term, vote, role, seen, _: (
            (seen, vote, "follower") if seen > term else (term, vote, role)
        ): _OLD_VOTE,
    },
    "commit_index_from": {
        lambda request, _log, _: min(
            request.leader_commit, request.last_new_index
        ): f"{_GAP} {_CAP}",
        lambda request, _log, _: request.leader_commit: f"{_CAP} {_GAP}",
        lambda request, log, _: min(request.leader_commit, log.last_index): f"{_CAP} {_GAP}",
    },
    "entries_match": {
        lambda log, index, term: index > 0 and log.term_at(index) == term: (
            "Figure 2's line has a gap: no log has an entry at index 0, so taken literally, it rejects "
            "every request that starts at index 1."
        ),
    },
    "back_off": {
        lambda _log, _match, response: response.conflict_index: (
            "The paper's sketch of this shortcut (§5.3) leaves out late rejections, which can point to "
            "entries the follower has acknowledged since."
        ),
    },
    "indexes_after_success_reply": {
        lambda _match, _next, _last, previous, count: (previous + count, previous + count + 1): (
            "Figure 2 only says to update the two indexes. Taking them straight from the request works "
            "if responses arrive in order, but here, they may not."
        ),
        lambda _match, _next, last, *_: (last, last + 1): (
            "The leader's last index works if the request carried its whole tail and its log hasn't "
            "grown since. Here, you can't count on either."
        ),
        lambda _match, following, _last, _previous, count: (
            following + count - 1,
            following + count,
        ): (
            "Counting on from next_index works if it hasn't moved since the request was sent. With a "
            "duplicate response or several requests in flight, it may have."
        ),
    },
    "merge_entries": {
        lambda log, entries: log.truncate_from(entries[0].index).append(entries): (
            "Replacing the end of the log works if every request carries the leader's whole tail and "
            "none arrives late. Here, you can't count on either."
        ),
    },
    "leader_commit_index": {
        lambda _log, replicated, _term, commit_index: max(replicated, commit_index): (
            "Counting copies is enough if every new leader appends an entry at once and sends its whole "
            "tail in every request. Figure 2 promises neither."
        ),
    },
}
"""For each exercise, such solutions with their caveats."""


def caveat_for(rule: str, function: Callable[..., Any]) -> str:
    """Return the caveat for a student's function, or an empty text. This runs the student's code."""
    for solution, caveat in CAVEATS.get(rule, {}).items():
        exercise = EXERCISES[rule]
        if all(map(eq, results_of(exercise, function), results_of(exercise, solution))):
            return caveat
    return ""
