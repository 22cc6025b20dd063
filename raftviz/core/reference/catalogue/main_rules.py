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
            "one candidate, and again for one with a longer log": "second_vote_for_longer_log",
            "one candidate, and refuses its repeated request": "repeated_vote_refused",
        }),
    ),
    clause(
        "A server votes for a candidate whose log {}.",
        "up-to-date",
        slot("has a newer last term, or has the same last term and is at least as long", {
            "is at least as long": "up_to_date: lastLogIndex >= myLastIndex",
            "has the same or a newer last term, whatever its length": "up_to_date: lastLogTerm >= myLastTerm",
            "is longer, or as long with the same or a newer last term":
                "up_to_date: (lastLogIndex, lastLogTerm) >= (myLastIndex, myLastTerm)",
            "is at least as up-to-date, or longer":
                "up_to_date: (lastLogTerm, lastLogIndex) >= (myLastTerm, myLastIndex) or lastLogIndex > myLastIndex",
            "has the same or a newer last term, and is at least as long":
                "up_to_date: lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex",
            "reaches the voter's commit index": "up_to_date: lastLogIndex >= commitIndex",
            "is strictly more up-to-date": "vote_needs_better_log",
            "is not checked at all": "no_log_check",
        }, "up_to_date"),
        written="A server votes only if {}.",
    ),
    clause(
        "A candidate needs {}.",
        "win count-votes",
        slot("the votes of a majority", {
            "the votes of half of the servers": "half_of_votes_wins",
            "two votes": "wins: votes >= 2",
            "more votes than refusals": "more_votes_than_refusals",
            "responses from a majority, even refusals": "responses_are_votes",
            "a majority, not counting its own vote": "wins: votes - 1 > servers / 2",
            "a majority, and at least one response": "single_node_no_win",
            "a majority, and no refusal": "refusal_is_veto",
            "the votes of more than two thirds": "wins: 3 * votes > 2 * servers",
            "the votes of all servers": "wins: votes == servers",
        }, "wins"),
        written="A candidate wins if {}.",
    ),
    clause(
        "A leader that sees a higher term {}.",
        "step-down",
        slot("adopts it and steps down", {
            "ignores the message": "leader_ignores_higher_term",
            "ignores the message if it is a response": "term_of_response_ignored",
            "adopts it, but stays the leader": "leader_stays_in_higher_term",
            "adopts it, but steps down only for a leader's request": "steps_down_only_for_leaders",
            "adopts it, but stays the leader if the candidate's log is shorter": "stays_for_shorter_log",
            "steps down, and so does one that gets a request of its own term": "steps_down_for_equal_term",
            "steps down, and so does one that hears from an older leader": "steps_down_for_any_leader",
        }),
    ),
)  # fmt: skip

_REPLICATION = (
    clause(
        "A leader sends {} in a request.",
        "send-entries",
        slot("many entries", {"at most one entry": "one_entry_per_request"}),
    ),
    clause(
        "A follower accepts a leader of {}.",
        "refuse-old-leader",
        slot("its own or a higher term, but no lower one", {
            "any term, even a lower one": "stale_term_accepted",
            "its own term only": "follows: term == currentTerm",
            "a higher term only": "follows: term > currentTerm",
            "its own or the next term": "follows: term == currentTerm or term == currentTerm + 1",
        }, "follows"),
        written="A follower accepts a leader if {}.",
    ),
    clause(
        "A follower accepts entries {}.",
        "entries-match",
        slot("if it has the entry before them, with the same term", {
            "if it has the entry before them, with any term": "pipeline_unchecked",
            "if its last entry has the term prevLogTerm": "last_term_compared",
            "if the entry before them matches and is its last entry":
                "matches: myTermAtPrev == prevLogTerm and prevLogIndex == myLastIndex",
            "without any check of its log": "matches: true",
        }, "matches"),
        written="A follower accepts entries if {}.",
    ),
    clause(
        "A follower deletes {}.",
        "replace-entries store-entries",
        slot("entries only from the first conflict on", {
            "all entries after prevLogIndex, even without a conflict": "unconditional_truncate",
            "conflicting entries, but keeps the later ones": "keeps_entries_after_conflict",
            "only its last entry after a conflict": "deletes_last_entry_only",
            "entries only if the first entry of the request conflicts": "checks_first_entry_only",
            "no entry, even after a conflict": "never_deletes",
        }),
    ),
)  # fmt: skip

_COMMITTING = (
    clause(
        "A leader commits an entry that {}, {}.",
        "commit own-term-only",
        slot("a majority stores", {
            "half of the servers store": "even_majority",
            "one follower has confirmed": "commits: copies >= 2 and entryTerm == currentTerm",
            "it has sent to a majority": "count_next_index",
            "a majority stores besides the leader": "commits: copies - 1 > servers / 2 and entryTerm == currentTerm",
            "more than two thirds store": "commits: 3 * copies > 2 * servers and entryTerm == currentTerm",
            "all servers store": "commit_needs_all",
        }, "commits"),
        slot("if the entry is of its own term", {
            "even if the entry is of an earlier term": "commit_any_term",
            "if the entry's term is its own or exactly one lower": OF_PREVIOUS_TERM,
            "if the entry is of its own term or on all servers": ON_ALL_SERVERS,
            "if the leader's last entry is of its own term": "commits: copies > servers / 2 and myLastTerm == currentTerm",
            "if one follower has an entry of the leader's term": "one_copy_of_own_term",
            "if the entry is of its own term, and with it the whole log": "commits_whole_log",
            "as in Raft, but only one entry for each response": "commits_one_entry",
            "if this commits no entry of an earlier term": "old_entries_block",
        }, "commits"),
        written="A leader commits an entry if {}.",
    ),
    clause(
        "A leader answers the client {}.",
        "answer-committed",
        slot("after the commit", {"as soon as it has appended the entry": "ack_before_commit"}),
    ),
    clause(
        "A follower commits {}.",
        "follower-commits",
        slot("up to leaderCommit, within the request", {
            "up to leaderCommit, even beyond the request": "commit_min_log_len",
            "all entries that match the leader's log": "commits_stored_entries",
            "up to prevLogIndex": "commits_up_to_previous",
            "up to leaderCommit, but no entry of the request itself": "commits_no_new_entries",
            "as in Raft, but not after a heartbeat": "heartbeat_commits_nothing",
            "up to leaderCommit, even if its commit index decreases": "commit_index_decreases",
        }),
    ),
)  # fmt: skip

_DISKS = (
    clause(
        "Before it responds, a server saves {}.",
        "persist-first restart",
        slot("its term, vote and log", {
            "its vote and log, but never its term": "term_never_saved",
            "its term and log, but never its vote": "vote_never_saved",
            "its term and vote, but never its log": "log_never_saved",
            "its term and vote, but received entries only later": "log_not_persisted",
            "its state only if the log has changed": "vote_not_persisted",
            "its state only if the term has changed": "saves_only_for_new_term",
            "its state only for a new vote or entry": "term_not_saved_alone",
            "its term, vote and log, and its commit index": "commit_index_saved",
            "its state even if nothing has changed": "always_saves",
            "its state, but starts empty if the disk is damaged": "corrupt_state_ignored",
        }),
    ),
)  # fmt: skip

SECTIONS = (
    ClauseSection("Elections", _ELECTIONS),
    ClauseSection("Replication", _REPLICATION),
    ClauseSection("Committing", _COMMITTING),
    ClauseSection("Disks", _DISKS),
)
