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
            "Apply each committed entry to the state machine exactly once, in log order.",
            (apply_committed,),
            seen_in=changes(lambda was, now: was.last_applied < now.last_applied),
            section="§5.3",
        ),
        Rule(
            "retry-apply",
            "If a server can't apply an entry because of a temporary error, it retries that entry before "
            "applying the next one.",
            (rules.applied_after_failure, apply_committed),
        ),
        Rule(
            "step-down",
            "If a message has a term higher than currentTerm, set currentTerm to that term and become a "
            "follower. An equal or lower term doesn't make a leader step down.",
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
            "Reset the election timer whenever a message arrives from the current leader. As long as those "
            "messages arrive in time, no follower starts an election.",
            (handle_append_entries,),
        ),
        Rule(
            "follow-leader",
            "Whoever sends an AppendEntries request in the current term is that term's leader. A candidate "
            "that gets one becomes a follower.",
            (handle_append_entries, rules.log_with_new_leader, rules.follows_despite_mismatch),
        ),
    ),
)

CANDIDATES = Chapter(
    "Rules for Servers · candidates",
    (
        Rule(
            "start-election",
            "When a follower or candidate times out, it starts an election. It increments its term, votes for "
            "itself, resets its election timer, and asks all the other servers for their votes.",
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
            "Count the votes you receive, but no more than one per server.",
            (count_vote, rules.add_vote, rules.has_won),
        ),
        Rule(
            "win",
            "Once a majority of the servers has voted for you, become leader and immediately send heartbeats "
            "to all the others.",
            (rules.quorum, rules.wins_at_once, become_leader, rules.begins_with_no_op),
        ),
        Rule(
            "late-vote",
            "Ignore votes that arrive after the election is over.",
            (count_vote,),
        ),
    ),
)

LEADERS = Chapter(
    "Rules for Servers · leaders",
    (
        Rule(
            "heartbeat",
            "Send regular heartbeats to all followers to keep them from starting an election. A leader "
            "doesn't have an election timeout.",
            (send_heartbeats, rules.heartbeat_to, start_election),
        ),
        Rule(
            "take-command",
            "Append each client command to the log as an entry with the current term, then send that entry to "
            "the followers.",
            (accept_command, rules.entry_term),
        ),
        Rule(
            "send-entries",
            "Send each follower all the log entries starting at its nextIndex. Include the index and term of "
            "the entry just before them.",
            (append_entries_request, rules.prev_log_term, next_requests, rules.last_to_send),
            seen_in=lambda record: any(entries_of(flight.message) for flight in record.flights),
            section="§5.3",
        ),
        Rule(
            "count-copies",
            "If a follower accepts the entries, increase its matchIndex and nextIndex. A response only "
            "acknowledges the entries in the request it answers.",
            (
                rules.match_index_after_success,
                rules.next_index_after_success,
                count_copy,
            ),
        ),
        Rule(
            "back-off",
            "If a follower rejects the entries because its log doesn't match, decrease its nextIndex and "
            "retry. You can also skip a whole term's entries at once, an optimization that isn't in Figure 2 "
            "(§5.3).",
            (
                rules.back_off,
                rules.skips_terms,
                rules.next_index_after_rejection,
                backtrack_next_index,
            ),
        ),
        Rule(
            "commit",
            "Once a majority of the servers has an entry from your current term on disk, commit that entry "
            "and everything before it.",
            (rules.leader_commit_index, rules.replicated_index, advance_commit_index),
        ),
        Rule(
            "own-term-only",
            "Don't commit an entry from an earlier term just because a majority has stored it. A later leader "
            "could still overwrite it. Wait until a majority has stored an entry from your current term, then "
            "commit that entry and everything before it.",
            (rules.leader_commit_index,),
        ),
        Rule(
            "late-answer",
            "A server that's no longer the leader ignores responses to its AppendEntries requests.",
            (handle_append_entries_response,),
        ),
        Rule(
            "batch",
            "A leader may collect commands for a short time and send them together as a batch.",
            (accept_command, send_batch),
        ),
    ),
)

CHAPTERS = (ALL_SERVERS, FOLLOWERS, CANDIDATES, LEADERS)
