"""The boxes *AppendEntries RPC* and *RequestVote RPC* of Figure 2."""

from raftviz.core.reference.rulebook.rule import Chapter, FigureBox, Rule, receives
from raftviz.raft import messages, rules
from raftviz.raft.election import handle_request_vote
from raftviz.raft.follower import handle_append_entries

_APPEND_FIELDS = (
    Rule(
        "append-request",
        "Arguments",
        "",
        (messages.AppendEntriesRequest,),
        seen_in=receives(messages.AppendEntriesRequest),
        section="§5.2, §5.3",
        fields={
            "`term`": "the leader's `currentTerm`",
            "`leaderId`": "the leader's ID, so a follower can redirect clients",
            "`prevLogIndex`": "the index just before the new entries",
            "`prevLogTerm`": "the term of the leader's entry at `prevLogIndex`",
            "`entries[]`": "one or more entries to store, or none in a heartbeat",
            "`leaderCommit`": "the leader's `commitIndex`",
        },
        lesson="repairing-a-follower",
    ),
    Rule(
        "append-response",
        "Results",
        "",
        (messages.AppendEntriesResponse,),
        seen_in=receives(messages.AppendEntriesResponse),
        section="§5.3",
        fields={
            "`term`": "the receiver's `currentTerm`, so a stale leader finds out",
            "`success`": "true if `term` wasn't stale and the previous entry matched",
        },
        lesson="repairing-a-follower",
    ),
)

_APPEND_STEPS = (
    Rule(
        "refuse-old-leader",
        "Reject leaders from earlier terms",
        "If `term` < `currentTerm`, reply `success` = false and stop.",
        (rules.accepts_leader, handle_append_entries),
        number="1",
        lesson="terms-and-heartbeats",
    ),
    Rule(
        "entries-match",
        "Append only if the previous entry matches",
        "If you have no entry at `prevLogIndex`, or its term isn't `prevLogTerm`, reply `success` = false and stop.",
        (
            rules.entries_match,
            rules.conflict_at,
            rules.timer_after_rejection,
            handle_append_entries,
        ),
        number="2",
        implied="Heartbeats get this check too.",
        lesson="repairing-a-follower",
    ),
    Rule(
        "replace-entries",
        "Delete entries only if they conflict",
        "If one of your entries has the same index as a new one but a different term, delete it and everything "
        "after it.",
        (rules.first_conflict, rules.merge_entries, rules.kept_at_conflict),
        number="3",
        implied="Don't delete anything else, even if your log goes past the end of the request.",
        lesson="repairing-a-follower",
        teaches_implied=True,
    ),
    Rule(
        "store-entries",
        "Append what you're missing",
        "Add each of the `entries[]` that isn't in your log yet. The first one belongs at `prevLogIndex` + 1.",
        (rules.merge_entries,),
        number="4",
        lesson="repairing-a-follower",
    ),
    Rule(
        "follower-commits",
        "Commit only as far as the request matches",
        "If `leaderCommit` > `commitIndex`, set `commitIndex` = min(`leaderCommit`, index of the last new entry).",
        (rules.commit_index_from, handle_append_entries),
        number="5",
        implied="That index is `prevLogIndex` + the number of `entries[]`, even in a heartbeat. Never lower "
        "`commitIndex`. Once you're done, reply `success` = true.",
        lesson="partitions",
    ),
)

_VOTE_FIELDS = (
    Rule(
        "vote-request",
        "Arguments",
        "",
        (messages.RequestVoteRequest,),
        seen_in=receives(messages.RequestVoteRequest),
        section="§5.2, §5.4",
        fields={
            "`term`": "the candidate's `currentTerm`",
            "`candidateId`": "the candidate's ID",
            "`lastLogIndex`": "the index of the candidate's last entry, or 0 if its log is empty",
            "`lastLogTerm`": "the term of that entry, or 0 if there isn't one",
        },
        lesson="who-may-lead",
    ),
    Rule(
        "vote-response",
        "Results",
        "",
        (messages.RequestVoteResponse,),
        seen_in=receives(messages.RequestVoteResponse),
        section="§5.2",
        fields={
            "`term`": "the receiver's `currentTerm`, so a stale candidate finds out",
            "`voteGranted`": "true if the candidate gets the vote",
        },
        lesson="a-leader-falls",
    ),
)

_VOTE_STEPS = (
    Rule(
        "refuse-old-candidate",
        "Reject candidates from earlier terms",
        "If `term` < `currentTerm`, reply `voteGranted` = false and stop.",
        (rules.accepts_term, handle_request_vote),
        number="1",
        lesson="a-leader-falls",
    ),
    Rule(
        "vote-once",
        "Vote only once per term",
        "If `votedFor` is already set to a different server, reply `voteGranted` = false and stop.",
        (rules.may_vote, rules.binding_vote, handle_request_vote),
        number="2",
        lesson="a-leader-falls",
    ),
    Rule(
        "up-to-date",
        "Vote only for an up-to-date log",
        "If `lastLogTerm` < your last entry's term, or the terms are equal and `lastLogIndex` < your last "
        "index, reply `voteGranted` = false and stop.",
        (rules.log_is_up_to_date, rules.last_log, handle_request_vote),
        number="2",
        lesson="who-may-lead",
    ),
    Rule(
        "grant-vote",
        "Grant your vote",
        "If the term isn't stale, you haven't voted for anyone else in it, and the candidate's log is at least "
        "as up-to-date as yours, reply `voteGranted` = true.",
        (handle_request_vote, rules.timer_after_vote_request),
        number="2",
        implied="First set `votedFor` to this candidate (`candidateId`) and restart your election timer. "
        "Voting no doesn't restart it.",
        lesson="a-leader-falls",
        teaches_implied=True,
    ),
)

CHAPTERS = (
    Chapter(
        FigureBox.APPEND_ENTRIES, "Sent by a leader, with entries or as a heartbeat", _APPEND_FIELDS
    ),
    Chapter(FigureBox.APPEND_ENTRIES, "What the receiver does", _APPEND_STEPS),
    Chapter(FigureBox.REQUEST_VOTE, "Sent by a candidate", _VOTE_FIELDS),
    Chapter(FigureBox.REQUEST_VOTE, "What the receiver does", _VOTE_STEPS),
)
