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
            "If the term of the request is lower than currentTerm, reject the request. The response contains the "
            "current term.",
            (rules.accepts_leader, handle_append_entries),
        ),
        Rule(
            "one-leader",
            "If a leader receives a request from a server that claims to be the leader of the same term, "
            "the leader rejects the request. This happens only if a server breaks the rules of Raft, "
            "because a term has at most one leader.",
            (handle_append_entries,),
        ),
        Rule(
            "entries-match",
            "The request contains the index and the term of the entry before the new entries. If the "
            "receiver's log does not contain this entry, reject the request. As an optional optimization "
            "that is not in Figure 2, the response says at which index the leader should try again (§5.3).",
            (
                rules.entries_match,
                rules.conflict_at,
                rules.timer_after_rejection,
                handle_append_entries,
            ),
        ),
        Rule(
            "replace-entries",
            "If an existing entry conflicts with a new entry (same index, different term), delete "
            "the existing entry and all entries after it. Without a conflict, delete nothing.",
            (rules.first_conflict, rules.merge_entries, rules.kept_at_conflict),
        ),
        Rule(
            "keep-committed",
            "Never delete an entry that you know to be committed. If all servers follow the other rules, "
            "no accepted request conflicts with such an entry. The code checks this anyway.",
            (rules.keeps_committed,),
        ),
        Rule(
            "store-entries",
            "Append the new entries that are not in the log yet. If the log already contains all "
            "entries of the request, do not delete the entries after them.",
            (rules.merge_entries,),
        ),
        Rule(
            "follower-commits",
            "Commit the entries that the leader has committed, but only as far as this request shows that "
            "the logs match. Later entries may differ from the leader's log.",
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
            "If this server has already voted for another candidate in this term, reject the "
            "request. If it has already voted for this candidate, grant the vote again.",
            (rules.may_vote, rules.binding_vote, handle_request_vote),
        ),
        Rule(
            "up-to-date",
            "If the candidate's log is less up-to-date than this server's log, reject the request. "
            "The log whose last entry has the higher term is more up-to-date. If the terms are equal, "
            "the longer log is more up-to-date.",
            (rules.log_is_up_to_date, rules.last_log, handle_request_vote),
        ),
        Rule(
            "grant-vote",
            "If no other rule rejects the request, write the vote to disk, grant the vote and reset the "
            "election timer. A rejected request does not reset the timer.",
            (handle_request_vote, rules.timer_after_vote_request),
        ),
    ),
)

INSTALL_SNAPSHOT = Chapter(
    "InstallSnapshot RPC",
    (
        Rule(
            "send-chunks",
            "If a follower needs entries that the leader has already replaced with a snapshot, the leader "
            "sends the snapshot in parts. After each response, it sends the next part.",
            (chunk_of, handle_install_snapshot_response),
        ),
        Rule(
            "repeat-chunk",
            "If a part of the snapshot is lost, the leader sends this part again when it sends its next "
            "heartbeats.",
            (next_transfer, handle_install_snapshot_response),
            section="§5.5, §7",
        ),
        Rule(
            "store-chunk",
            "The follower stores the parts of the snapshot in order and waits for the last part.",
            (received_parts, handle_install_snapshot),
            section="Figure 13",
        ),
        Rule(
            "later-snapshot",
            "A leader sends a snapshot in parts. If a follower is already receiving a newer snapshot, it "
            "ignores the parts of an older one.",
            (received_parts, handle_install_snapshot),
            section="Figure 13",
        ),
        Rule(
            "install",
            "When the last part of a newer snapshot has arrived, it replaces the follower's state machine and all "
            "its log entries up to the index last_included_index. The follower keeps later entries only if "
            "its own entry with this index has the same term as in the snapshot.",
            (install_snapshot, rules.retains_suffix, rules.installed_state),
            section="Figure 13",
        ),
        Rule(
            "snapshot-known",
            "If a follower has already committed all entries that a snapshot replaces, it does not need the "
            "snapshot. It only confirms that it has these entries. In the paper, it also deletes them from its "
            "log.",
            (handle_install_snapshot, rules.needs_snapshot),
        ),
    ),
)

CHAPTERS = (APPEND_ENTRIES, REQUEST_VOTE)
