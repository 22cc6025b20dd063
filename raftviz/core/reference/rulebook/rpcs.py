"""The rules for servers that receive a request from another server (Figures 2 and 13 of the paper)."""

from raftviz.core.reference.rulebook.rule import Chapter, Rule
from raftviz.raft import rules
from raftviz.raft.election import handle_request_vote
from raftviz.raft.follower import handle_append_entries
from raftviz.raft.replication_requests import chunk_of, next_transfer
from raftviz.raft.snapshots import (
    handle_install_snapshot,
    handle_install_snapshot_response,
    install_snapshot,
    received_parts,
)

APPEND_ENTRIES = Chapter(
    "AppendEntries RPC · rules for the receiver",
    (
        Rule(
            "refuse-old-leader",
            "If the request's term is lower than currentTerm, reject it. Include the current term in the response.",
            (rules.accepts_leader, handle_append_entries),
        ),
        Rule(
            "one-leader",
            "A leader rejects requests from another server that claims to be leader in the same term. Each "
            "term has at most one leader, so this only happens if a server breaks Raft's rules.",
            (handle_append_entries,),
        ),
        Rule(
            "entries-match",
            "The request includes the index and term of the entry just before the new ones. If that entry "
            "isn't in your log, reject the request. The response can also tell the leader which index to "
            "retry from, an optimization that isn't in Figure 2 (§5.3).",
            (
                rules.entries_match,
                rules.conflict_at,
                rules.timer_after_rejection,
                handle_append_entries,
            ),
        ),
        Rule(
            "replace-entries",
            "If an existing entry conflicts with a new one (same index, different term), delete the existing "
            "entry and everything after it. If there's no conflict, don't delete anything.",
            (rules.first_conflict, rules.merge_entries, rules.kept_at_conflict),
        ),
        Rule(
            "keep-committed",
            "Never delete an entry you know is committed. If every server follows the other rules, no request "
            "you accept will conflict with one, but the code checks anyway.",
            (rules.keeps_committed,),
        ),
        Rule(
            "store-entries",
            "Append any new entries that aren't in the log yet. If the log already has every entry in the "
            "request, don't delete the entries after them.",
            (rules.merge_entries,),
        ),
        Rule(
            "follower-commits",
            "Commit the entries the leader has committed, but only as far as this request shows that the logs "
            "match. Your later entries may differ from the leader's.",
            (rules.commit_index_from, handle_append_entries),
        ),
    ),
)

REQUEST_VOTE = Chapter(
    "RequestVote RPC · rules for the receiver",
    (
        Rule(
            "refuse-old-candidate",
            "If the candidate's term is lower than currentTerm, reject the request.",
            (rules.accepts_term, handle_request_vote),
        ),
        Rule(
            "vote-once",
            "If you've already voted for a different candidate in this term, reject the request. If you've "
            "already voted for this one, grant the vote again.",
            (rules.may_vote, rules.binding_vote, handle_request_vote),
        ),
        Rule(
            "up-to-date",
            "If the candidate's log is less up-to-date than yours, reject the request. The log whose last "
            "entry has the higher term is more up-to-date. If the terms are the same, the longer log is more "
            "up-to-date.",
            (rules.log_is_up_to_date, rules.last_log, handle_request_vote),
        ),
        Rule(
            "grant-vote",
            "If no other rule rejects the request, write your vote to disk, grant it, and reset your election "
            "timer. Rejecting a request doesn't reset the timer.",
            (handle_request_vote, rules.timer_after_vote_request),
        ),
    ),
)

INSTALL_SNAPSHOT = Chapter(
    "InstallSnapshot RPC",
    (
        Rule(
            "send-chunks",
            "If a follower needs entries the leader has already replaced with a snapshot, the leader sends "
            "the snapshot in parts. After each response, it sends the next part.",
            (chunk_of, handle_install_snapshot_response),
        ),
        Rule(
            "repeat-chunk",
            "If one part of the snapshot is lost, the leader resends that part with the next round of heartbeats.",
            (next_transfer, handle_install_snapshot_response),
            section="§5.5, §7",
        ),
        Rule(
            "store-chunk",
            "The follower stores the parts of the snapshot in order and waits for the last one.",
            (received_parts, handle_install_snapshot),
            section="Figure 13",
        ),
        Rule(
            "later-snapshot",
            "A leader sends a snapshot in parts. If a follower is already receiving a newer snapshot, it "
            "ignores parts of an older one.",
            (received_parts, handle_install_snapshot),
            section="Figure 13",
        ),
        Rule(
            "install",
            "Once the last part of a newer snapshot arrives, the snapshot replaces the follower's state "
            "machine and its log up to last_included_index. The follower only keeps later entries if its own "
            "entry at that index has the same term as in the snapshot.",
            (install_snapshot, rules.retains_suffix, rules.installed_state),
            section="Figure 13",
        ),
        Rule(
            "snapshot-known",
            "If a follower has already committed every entry a snapshot replaces, it doesn't need the "
            "snapshot. It just acknowledges that it has those entries. In the paper, it also deletes them "
            "from its log.",
            (handle_install_snapshot, rules.needs_snapshot),
        ),
    ),
)

CHAPTERS = (APPEND_ENTRIES, REQUEST_VOTE)
