"""The clauses of the catalogue that are always visible: the rules on which Raft's safety rests."""

from raftviz.core.reference.catalogue.clause import ClauseSection, clause, slot
from raftviz.raft.variants.proofs.arguments import OF_PREVIOUS_TERM, ON_ALL_SERVERS

_ELECTIONS = (
    clause(
        "In each term, a server votes for {}.",
        "vote-once",
        slot("one candidate", {
            "any number of candidates": "many_votes",
            "one candidate besides itself": "own_vote_not_recorded",
            "one candidate, plus another if it has a longer log": "second_vote_for_longer_log",
            "one candidate but votes no if that candidate retries": "repeated_vote_refused",
        }),
    ),
    clause(
        "A server votes for a candidate whose log {}.",
        "up-to-date",
        slot("has a higher last term, or has the same last term and is at least as long", {
            "is at least as long": "up_to_date: lastLogIndex >= myLastIndex",
            "has the same or a higher last term, no matter how long it is": "up_to_date: lastLogTerm >= myLastTerm",
            "is longer, or is just as long with the same or a higher last term":
                "up_to_date: (lastLogIndex, lastLogTerm) >= (myLastIndex, myLastTerm)",
            "is at least as up-to-date, or longer":
                "up_to_date: (lastLogTerm, lastLogIndex) >= (myLastTerm, myLastIndex) or lastLogIndex > myLastIndex",
            "has the same or a higher last term and is at least as long":
                "up_to_date: lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex",
            "reaches the voter's commit index": "up_to_date: lastLogIndex >= commitIndex",
            "is strictly more up-to-date": "vote_needs_better_log",
            "hasn't been checked at all": "no_log_check",
        }, "up_to_date"),
        written="A server votes only if {}.",
    ),
    clause(
        "A candidate needs {}.",
        "win count-votes",
        slot("votes from a majority", {
            "votes from half the servers": "half_of_votes_wins",
            "two votes": "wins: votes >= 2",
            "more yes votes than no votes": "more_votes_than_refusals",
            "responses from a majority, even if they say no": "responses_are_votes",
            "a majority, not counting its own vote": "wins: votes - 1 > servers / 2",
            "a majority and at least one response": "single_node_no_win",
            "a majority, with nobody voting no": "refusal_is_veto",
            "votes from more than two-thirds of the servers": "wins: 3 * votes > 2 * servers",
            "votes from every server": "wins: votes == servers",
        }, "wins"),
        written="A candidate wins if {}.",
    ),
    clause(
        "A leader that sees a higher term {}.",
        "step-down",
        slot("adopts it and steps down", {
            "ignores the message": "leader_ignores_higher_term",
            "ignores the message if it's a response": "term_of_response_ignored",
            "adopts it but stays leader": "leader_stays_in_higher_term",
            "adopts it but only steps down for another leader's request": "steps_down_only_for_leaders",
            "adopts it but stays leader if the candidate's log is shorter": "stays_for_shorter_log",
            "steps down, and does the same for a request from its own term": "steps_down_for_equal_term",
            "steps down, and does the same when it hears from a stale leader": "steps_down_for_any_leader",
        }),
    ),
)  # fmt: skip

_REPLICATION = (
    clause(
        "A leader sends {} per request.",
        "send-entries",
        slot("many entries", {"at most one entry": "one_entry_per_request"}),
    ),
    clause(
        "A follower accepts a leader from {}.",
        "refuse-old-leader",
        slot("its own term or a higher one, but never a lower one", {
            "any term, even a lower one": "stale_term_accepted",
            "its own term only": "follows: term == currentTerm",
            "a higher term only": "follows: term > currentTerm",
            "its own term or the next one": "follows: term == currentTerm or term == currentTerm + 1",
        }, "follows"),
        written="A follower accepts a leader if {}.",
    ),
    clause(
        "A follower accepts entries {}.",
        "entries-match",
        slot("if it has the entry before them, with the same term", {
            "if it has the entry before them, with any term": "pipeline_unchecked",
            "if its last entry's term is prevLogTerm": "last_term_compared",
            "if the entry before them matches and is its last entry":
                "matches: myTermAtPrev == prevLogTerm and prevLogIndex == myLastIndex",
            "without checking its log": "matches: true",
        }, "matches"),
        written="A follower accepts entries if {}.",
    ),
    clause(
        "A follower deletes {}.",
        "replace-entries store-entries",
        slot("entries only from the first conflict onward", {
            "everything after prevLogIndex, even without a conflict": "unconditional_truncate",
            "conflicting entries but keeps the later ones": "keeps_entries_after_conflict",
            "only its last entry when there's a conflict": "deletes_last_entry_only",
            "entries only if the request's first entry conflicts": "checks_first_entry_only",
            "nothing, even when there's a conflict": "never_deletes",
        }),
    ),
)  # fmt: skip

_COMMITTING = (
    clause(
        "A leader commits an entry that {}, {}.",
        "commit own-term-only",
        slot("is stored on a majority", {
            "is stored on half the servers": "even_majority",
            "one follower has acknowledged": "commits: copies >= 2 and entryTerm == currentTerm",
            "it has sent to a majority": "count_next_index",
            "is stored on a majority, not counting the leader": "commits: copies - 1 > servers / 2 and "
            "entryTerm == currentTerm",
            "is stored on more than two-thirds of the servers": "commits: 3 * copies > 2 * servers and "
            "entryTerm == currentTerm",
            "is stored on every server": "commit_needs_all",
        }, "commits"),
        slot("if the entry is from the current term", {
            "even if the entry is from an earlier term": "commit_any_term",
            "if the entry is from the current term or the one just before": OF_PREVIOUS_TERM,
            "if the entry is from the current term or is on every server": ON_ALL_SERVERS,
            "if the leader's last entry is from the current term": "commits: copies > servers / 2 and myLastTerm "
            "== currentTerm",
            "if one follower has an entry from the leader's term": "one_copy_of_own_term",
            "if the entry is from the current term, and then commits its whole log": "commits_whole_log",
            "as in Raft, but only one entry per response": "commits_one_entry",
            "unless that would commit an entry from an earlier term": "old_entries_block",
        }, "commits"),
        written="A leader commits an entry if {}.",
    ),
    clause(
        "A leader answers the client {}.",
        "answer-committed",
        slot("once the entry is committed", {"as soon as it appends the entry": "ack_before_commit"}),
    ),
    clause(
        "A follower commits {}.",
        "follower-commits",
        slot("up to leaderCommit, but not past the end of the request", {
            "up to leaderCommit, even past the end of the request": "commit_min_log_len",
            "all entries that match the leader's log": "commits_stored_entries",
            "up to prevLogIndex": "commits_up_to_previous",
            "up to leaderCommit, but not the entries in the request itself": "commits_no_new_entries",
            "as in Raft, but not on a heartbeat": "heartbeat_commits_nothing",
            "up to leaderCommit, even if that lowers its commit index": "commit_index_decreases",
        }),
    ),
)  # fmt: skip

_DISKS = (
    clause(
        "Before responding, a server saves {}.",
        "persist-first restart",
        slot("its term, vote, and log", {
            "its vote and log, but never its term": "term_never_saved",
            "its term and log, but never its vote": "vote_never_saved",
            "its term and vote, but never its log": "log_never_saved",
            "its term and vote, but leaves received entries for later": "log_not_persisted",
            "its state only if the log has changed": "vote_not_persisted",
            "its state only if the term has changed": "saves_only_for_new_term",
            "its state only for a new vote or entry": "term_not_saved_alone",
            "its term, vote, log, and commit index": "commit_index_saved",
            "its state even if nothing has changed": "always_saves",
            "its state, but starts empty if the disk is corrupted": "corrupt_state_ignored",
        }),
    ),
)  # fmt: skip

SECTIONS = (
    ClauseSection("Elections", _ELECTIONS),
    ClauseSection("Replication", _REPLICATION),
    ClauseSection("Committing", _COMMITTING),
    ClauseSection("Disks", _DISKS),
)
