"""The rules for servers in each role (Figure 2, Rules for Servers)."""

from raftviz.core.reference.rulebook.rule import Chapter, Rule, changes
from raftviz.raft import rules
from raftviz.raft.algorithm import handle_server_message
from raftviz.raft.apply import apply_committed
from raftviz.raft.client_commands import accept_command, send_batch
from raftviz.raft.commit import advance_commit_index
from raftviz.raft.election import count_vote, start_election
from raftviz.raft.follower import handle_append_entries, step_down
from raftviz.raft.leader import become_leader, send_heartbeats
from raftviz.raft.messages import entries_of
from raftviz.raft.replication_requests import append_entries_request, next_requests
from raftviz.raft.replication_responses import (
    backtrack_next_index,
    count_copy,
    handle_append_entries_response,
)

ALL_SERVERS = Chapter(
    "Rules for Servers · all servers",
    (
        Rule(
            "apply",
            "Apply each committed entry to the state machine, in the order of the log and exactly once.",
            (apply_committed,),
            seen_in=changes(lambda was, now: was.last_applied < now.last_applied),
            section="§5.3",
        ),
        Rule(
            "retry-apply",
            "If a server cannot apply an entry because of a temporary error, the server tries again before "
            "it applies the next entry.",
            (rules.applied_after_failure, apply_committed),
        ),
        Rule(
            "step-down",
            "If a message contains a higher term than currentTerm, set currentTerm to the higher term "
            "and become a follower. An equal or lower term does not make a leader step down.",
            (
                step_down,
                rules.adopts_term,
                rules.steps_down,
                rules.vote_in_term,
                handle_server_message,
            ),
        ),
        Rule(
            "ignore-stale",
            "Ignore responses whose term is lower than currentTerm.",
            (rules.accepts_term, handle_server_message),
        ),
    ),
)

FOLLOWERS = Chapter(
    "Rules for Servers · followers",
    (
        Rule(
            "hear-leader",
            "Reset the election timer after each message from the current leader. As long as these "
            "messages arrive in time, no follower starts an election.",
            (handle_append_entries,),
        ),
        Rule(
            "follow-leader",
            "The sender of an AppendEntries request with the current term is the leader of this term. A "
            "candidate that receives such a request becomes a follower.",
            (handle_append_entries, rules.log_with_new_leader, rules.follows_despite_mismatch),
        ),
    ),
)

CANDIDATES = Chapter(
    "Rules for Servers · candidates",
    (
        Rule(
            "start-election",
            "If the election timeout of a follower or candidate expires, the server starts an election. "
            "It increases its term, votes for itself, resets its election timer and sends vote requests "
            "to all other servers.",
            (
                start_election,
                rules.election_term,
                rules.vote_request_recipients,
                rules.timer_for_election,
                rules.last_log,
            ),
        ),
        Rule(
            "count-votes",
            "Count the received votes, but at most one vote from each server.",
            (count_vote, rules.add_vote, rules.has_won),
        ),
        Rule(
            "win",
            "If a majority of the servers has voted for this candidate, become the leader and send "
            "heartbeats to all other servers at once.",
            (rules.quorum, rules.wins_at_once, become_leader, rules.begins_with_no_op),
        ),
        Rule(
            "late-vote",
            "Ignore votes that arrive after the end of the election.",
            (count_vote,),
        ),
    ),
)

LEADERS = Chapter(
    "Rules for Servers · leaders",
    (
        Rule(
            "heartbeat",
            "Send heartbeats to all followers at regular intervals, so that no follower starts an "
            "election. A leader has no election timeout.",
            (send_heartbeats, rules.heartbeat_to, start_election),
        ),
        Rule(
            "take-command",
            "Append each command from a client to the log as an entry of the current term, and send "
            "the entry to the followers.",
            (accept_command, rules.entry_term),
        ),
        Rule(
            "send-entries",
            "Send each follower all log entries from the index nextIndex on. Also send the index and the term of "
            "the entry before them.",
            (append_entries_request, rules.prev_log_term, next_requests, rules.last_to_send),
            seen_in=lambda record: any(entries_of(flight.message) for flight in record.flights),
            section="§5.3",
        ),
        Rule(
            "count-copies",
            "If a follower accepts the entries, increase matchIndex and nextIndex for this follower. "
            "A response confirms only the entries of its own request.",
            (
                rules.match_index_after_success,
                rules.next_index_after_success,
                count_copy,
            ),
        ),
        Rule(
            "back-off",
            "If a follower rejects the entries because its log does not match, decrease nextIndex for "
            "this follower and try again. As an optional optimization that is not in Figure 2, skip all "
            "entries of a term at once (§5.3).",
            (
                rules.back_off,
                rules.skips_terms,
                rules.next_index_after_rejection,
                backtrack_next_index,
            ),
        ),
        Rule(
            "commit",
            "If a majority of the servers stores an entry of the leader's current term on disk, commit "
            "this entry and all entries before it.",
            (rules.leader_commit_index, rules.replicated_index, advance_commit_index),
        ),
        Rule(
            "own-term-only",
            "If a majority stores an entry of an earlier term, this is not enough to commit the entry. A "
            "later leader could still replace the entry. But as soon as a majority stores an entry of the "
            "leader's current term, commit that entry and all entries before it.",
            (rules.leader_commit_index,),
        ),
        Rule(
            "late-answer",
            "A server that is no longer the leader ignores responses to its AppendEntries requests.",
            (handle_append_entries_response,),
        ),
        Rule(
            "batch",
            "A leader may collect several commands for a short time and send them together.",
            (accept_command, send_batch),
        ),
    ),
)

CHAPTERS = (ALL_SERVERS, FOLLOWERS, CANDIDATES, LEADERS)
