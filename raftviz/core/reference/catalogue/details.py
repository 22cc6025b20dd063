"""The clauses of the catalogue that are folded at first: details of Figure 2, and the extensions."""

from raftviz.core.reference.catalogue.clause import ClauseSection, clause, slot

_VOTES = (
    clause(
        "A server starts {}.",
        "start-election",
        slot("each election in a new term", {
            "an election without incrementing its term": "term_not_increased",
            "an election in a new term but retries a failed one in the same term": "election_repeated_in_term",
        }),
    ),
    clause(
        "A candidate sends vote requests to {}. Each request includes {}.",
        "start-election",
        slot("all servers at once", {"one server at a time": "votes_one_by_one"}),
        slot("the candidate's last log index", {"an index that's one too low": "last_index_off_by_one"}),
    ),
    clause(
        "A candidate counts {}.",
        "count-votes",
        slot("each server's vote once", {"a duplicate vote twice": "votes_counted_not_set"}),
    ),
    clause(
        "A candidate follows the leader of its current term {}.",
        "follow-leader",
        slot("even if their logs differ", {"only if their logs match": "candidate_stays_after_rejection"}),
    ),
    clause(
        "A server {} vote requests and responses from an earlier term.",
        "ignore-stale refuse-old-candidate",
        slot("rejects", {"accepts": "stale_response_accepted"}),
    ),
    clause(
        "A server {}.",
        "voted-for",
        slot("keeps its vote until a new term begins", {
            "keeps its vote even in a new term": "vote_never_reset",
            "clears its vote whenever it follows a leader": "vote_reset_in_term",
        }),
    ),
    clause(
        "A server saves {}.",
        "persist-first",
        slot("a new term and its vote in one write", {
            "its vote first and the new term in a second write": "vote_saved_before_term",
        }),
    ),
)  # fmt: skip

_SENDING = (
    clause(
        "When a server becomes leader, {}.",
        "follow-leader win",
        slot("all servers keep their logs", {
            "it deletes its own uncommitted entries": "leader_deletes_uncommitted",
            "its followers delete their uncommitted entries": "follower_deletes_uncommitted",
        }),
    ),
    clause(
        "A new leader appends {}.",
        "win",
        slot("a no-op", {"nothing of its own": "no_no_op"}),
    ),
    clause(
        "After an election, each follower's nextIndex starts {}.",
        "next-index",
        slot("just after the leader's last entry", {
            "at 1": "next_index_starts_at_one",
            "at the leader's last entry": "next_index_is_len",
        }),
    ),
    clause(
        "A leader stores {} in each new entry.",
        "take-command",
        slot("its current term", {"term 1": "caller_supplies_term"}),
    ),
    clause(
        "When a follower accepts a request, the leader sets matchIndex to {}.",
        "count-copies",
        slot("the last entry in that request", {"the last entry in its own log": "match_is_current_len"}),
    ),
    clause(
        "After a rejection, a leader goes back {}.",
        "back-off",
        slot("a whole term", {"one entry": "back_by_one_entry"}),
    ),
    clause(
        "Once a leader has gone back far enough, another rejection {}.",
        "back-off",
        slot("changes nothing", {"decreases nextIndex again": "rejection_counted_twice"}),
    ),
    clause(
        "A rejection includes the term of {} conflicting entry.",
        "entries-match back-off",
        slot("the follower's", {"the leader's": "conflict_term_of_leader"}),
    ),
    clause(
        "When there's a conflict, a follower keeps {}.",
        "replace-entries",
        slot("every entry before it", {"only the entries up to its commit index": "conflict_deletes_uncommitted"}),
    ),
)  # fmt: skip

_TIMERS = (
    clause(
        "For each election, a server uses {}.",
        "start-election",
        slot("a new random timeout", {"its previous timeout": "same_timeout_again"}),
    ),
    clause(
        "A vote request resets a server's election timer {}.",
        "grant-vote",
        slot("if the server votes yes", {"even if the server votes no": "timer_reset_by_anyone"}),
    ),
    clause(
        "A request from the leader resets a follower's election timer {}.",
        "entries-match",
        slot("even if their logs differ", {"only if their logs match": "rejection_keeps_timer"}),
    ),
    clause(
        "A leader sends heartbeats to {}.",
        "heartbeat",
        slot(
            "all followers at once",
            {"each follower up to the first slow one": "heartbeats_one_by_one"},
        ),
    ),
    clause(
        "With CheckQuorum, a leader steps down unless {} responds.",
        "check-quorum",
        slot("a majority", {"at least one follower": "one_follower_is_enough"}),
    ),
    clause(
        "When CheckQuorum makes a leader step down, the leader {} its vote.",
        "check-quorum",
        slot("keeps", {"forgets": "deposed_forgets_vote"}),
    ),
    clause(
        "With CheckQuorum or leases, a server that's hearing from a leader {} vote requests.",
        "protect-leader",
        slot("ignores", {"still answers": "vote_despite_leader"}),
    ),
)

_SNAPSHOTS = (
    clause(
        "A snapshot ends at the last {}.",
        "compact",
        slot("applied entry", {"entry in the log": "compact_uncommitted"}),
    ),
    clause(
        "A leader {} the term of the last entry in its snapshot.",
        "send-entries snapshot",
        slot("keeps", {"forgets": "boundary_term_lost"}),
    ),
    clause(
        "A follower that installs a snapshot {}.",
        "install",
        slot("keeps matching later entries", {
            "always clears its log": "snapshot_clears_log",
            "also keeps conflicting entries": "snapshot_keeps_conflict",
        }),
    ),
    clause(
        "A snapshot from the leader {} the follower's state machine.",
        "install",
        slot("replaces", {"is merged into": "snapshot_merged"}),
    ),
    clause(
        "If a follower has already committed everything in a snapshot, it {} the snapshot.",
        "snapshot-known",
        slot("ignores", {"still installs": "old_snapshot_installed"}),
    ),
)  # fmt: skip

_CLIENTS = (
    clause(
        "If a client retries a command, the servers execute it {}.",
        "execute-once",
        slot("only once", {"again": "no_sessions"}),
    ),
    clause(
        "A client that registers again gets {} session.",
        "expire-sessions",
        slot("a new", {"the same": "session_per_client"}),
    ),
    clause(
        "After a temporary error, a server {} the command.",
        "retry-apply",
        slot("retries", {"skips": "apply_error_skips"}),
    ),
    clause(
        "A leader answers a read {}.",
        "confirm-leader",
        slot("after a majority confirms that it's still the leader", {
            "from its own state, without asking the others": "read_unconfirmed",
        }),
    ),
    clause(
        "A new leader answers reads {} it commits an entry from its own term.",
        "read-index",
        slot("only after", {"even before": "read_before_own_commit"}),
    ),
    clause(
        "A read waits until the entries before it are {}.",
        "read-index",
        slot("applied", {"committed": "read_before_apply"}),
    ),
    clause(
        "With leases, a leader answers reads right away {}.",
        "lease-read",
        slot("until its lease expires", {"even after its lease expires": "lease_never_ends"}),
    ),
)  # fmt: skip

_MEMBERS = (
    clause(
        "When several servers join or leave, the membership changes {}. In joint consensus, commits and "
        "elections need a majority of both the old and the new voters.",
        "append-configuration",
        slot("through joint consensus", {"in one step": "direct_switch"}),
    ),
    clause(
        "A leader starts a membership change {}.",
        "one-change own-entry-first",
        slot("after committing the previous change and an entry from its own term", {
            "at any time": "several_changes_at_once",
            "as soon as the previous change is committed": "change_without_own_entry",
        }),
    ),
    clause(
        "A new server can vote {}.",
        "catch-up",
        slot("only after catching up on the log", {"right away": "learner_votes_at_once"}),
    ),
    clause(
        "A removed server stops starting elections once its removal is {}.",
        "leave-cluster",
        slot("committed", {"in its log": "removed_too_early"}),
    ),
    clause(
        "A leader transfers leadership {}.",
        "timeout-now",
        slot("once its successor has every entry", {"right away": "hand_over_too_early"}),
    ),
)  # fmt: skip

SECTIONS = (
    ClauseSection("Candidates and votes", _VOTES, is_folded=True),
    ClauseSection("Sending entries", _SENDING, is_folded=True),
    ClauseSection("Timers", _TIMERS, is_folded=True),
    ClauseSection("Snapshots", _SNAPSHOTS, is_folded=True),
    ClauseSection("Clients and reads", _CLIENTS, is_folded=True),
    ClauseSection("Membership", _MEMBERS, is_folded=True),
)
