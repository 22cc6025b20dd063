"""What if a line were different? The changes that can replace each rule.

A change is a string: the name of a variant, or the text of a written condition. Each has the few words that follow
“What if” in a student's question.
"""

from collections.abc import Mapping

import attrs

from raftviz.raft.variants.proofs.arguments import OF_PREVIOUS_TERM, ON_ALL_SERVERS

LONGEST_LOG = "up_to_date: lastLogIndex >= myLastIndex"
LAST_TERM_ONLY = "up_to_date: lastLogTerm >= myLastTerm"
TWO_COPIES = "commits: copies >= 2 and entryTerm == currentTerm"
ALL_VOTES = "wins: votes == servers"


@attrs.frozen(eq=False)
class Choice:
    """Changes to the rule with the id ``rule`` that exclude each other, with their words.

    If a user can write a condition instead, ``condition_rule`` is its key in ``CONDITION_RULES``.
    """

    rule: str
    changes: Mapping[str, str]
    condition_rule: str = ""


CHOICES = (
    Choice("vote-once", {
        "many_votes": "a server votes twice in a term",
        "own_vote_not_recorded": "a candidate also votes for a rival",
        "second_vote_for_longer_log": "a longer log gets a second vote",
        "repeated_vote_refused": "a retried vote request gets a no",
    }),
    Choice("up-to-date", {
        LONGEST_LOG: "the longest log wins",
        LAST_TERM_ONLY: "voters only compare last terms",
        "up_to_date: (lastLogIndex, lastLogTerm) >= (myLastIndex, myLastTerm)":
            "length matters more than the last term",
        "up_to_date: (lastLogTerm, lastLogIndex) >= (myLastTerm, myLastIndex) or lastLogIndex > myLastIndex":
            "a longer or newer log gets the vote",
        "up_to_date: lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex":
            "a log can't be behind in term or length",
        "up_to_date: lastLogIndex >= commitIndex": "a log only has to reach commitIndex",
        "vote_needs_better_log": "voters say no to an identical log",
        "no_log_check": "voters don't check the log",
    }, "up_to_date"),
    Choice("win", {
        "half_of_votes_wins": "half the votes are enough",
        "wins: votes >= 2": "two votes are enough",
        "more_votes_than_refusals": "yes votes only have to beat no votes",
        "responses_are_votes": "a no counts as a yes",
        "wins: votes - 1 > servers / 2": "a candidate's own vote doesn't count",
        "single_node_no_win": "a candidate always needs a response",
        "refusal_is_veto": "a single no is a veto",
        "wins: 3 * votes > 2 * servers": "a candidate needs over two-thirds",
        ALL_VOTES: "a candidate needs every vote",
    }, "wins"),
    Choice("step-down", {
        "leader_ignores_higher_term": "a leader ignores a higher term",
        "term_of_response_ignored": "a leader ignores the term in responses",
        "leader_stays_in_higher_term": "a leader keeps leading in a higher term",
        "steps_down_only_for_leaders": "a leader only steps down for a leader",
        "stays_for_shorter_log": "a leader stays if its log is longer",
        "steps_down_for_equal_term": "a leader steps down for an equal term",
        "steps_down_for_any_leader": "a leader steps down for a stale leader",
    }),
    Choice("send-entries", {"one_entry_per_request": "a request carries only one entry"}),
    Choice("refuse-old-leader", {
        "stale_term_accepted": "followers accept a stale leader",
        "follows: term == currentTerm": "followers only accept their own term",
        "follows: term > currentTerm": "followers only accept a higher term",
        "follows: term == currentTerm or term == currentTerm + 1": "followers can't skip a term",
    }, "follows"),
    Choice("entries-match", {
        "pipeline_unchecked": "followers ignore prevLogTerm",
        "last_term_compared": "followers only check their last term",
        "matches: myTermAtPrev == prevLogTerm and prevLogIndex == myLastIndex":
            "new entries must follow the last entry",
        "matches: true": "followers never check their log",
    }, "matches"),
    Choice("replace-entries", {
        "unconditional_truncate": "followers delete without a conflict",
        "keeps_entries_after_conflict": "entries after a conflict are kept",
        "deletes_last_entry_only": "a conflict deletes only the last entry",
        "checks_first_entry_only": "only the first new entry can conflict",
        "never_deletes": "followers never delete entries",
    }),
    Choice("commit", {
        "even_majority": "copies on half the servers are enough",
        TWO_COPIES: "two copies are enough",
        "count_next_index": "sent entries count as stored",
        "commits: copies - 1 > servers / 2 and entryTerm == currentTerm": "the leader's own copy doesn't count",
        "commits: 3 * copies > 2 * servers and entryTerm == currentTerm": "a commit needs over two-thirds",
        "commit_needs_all": "a commit needs every server",
    }, "commits"),
    Choice("own-term-only", {
        "commit_any_term": "a majority can commit an old entry",
        OF_PREVIOUS_TERM: "a majority can commit last term's entry",
        ON_ALL_SERVERS: "an old entry commits once all have it",
        "commits: copies > servers / 2 and myLastTerm == currentTerm": "one new entry lets old entries commit",
        "one_copy_of_own_term": "one new copy lets old entries commit",
        "commits_whole_log": "a commit covers the whole log",
        "commits_one_entry": "a response commits only one entry",
        "old_entries_block": "old entries are never committed",
    }),
    Choice("answer-committed", {"ack_before_commit": "the leader answers right away"}),
    Choice("answer-committed", {"result_matched_by_index": "results are matched by index alone"}),
    Choice("follower-commits", {
        "commit_min_log_len": "followers commit unchecked entries",
        "commits_stored_entries": "followers commit what they store",
        "commits_up_to_previous": "followers commit up to prevLogIndex",
        "commits_no_new_entries": "followers commit one request later",
        "heartbeat_commits_nothing": "heartbeats don't commit anything",
        "commit_index_decreases": "a follower's commit index can decrease",
    }),
    Choice("persist-first", {
        "term_never_saved": "a restart loses the term",
        "vote_never_saved": "a restart loses the vote",
        "log_never_saved": "a restart loses the log",
        "log_not_persisted": "followers acknowledge before saving",
        "vote_not_persisted": "servers vote before saving",
        "saves_only_for_new_term": "servers only save when the term changes",
        "term_not_saved_alone": "a new term alone isn't saved",
        "commit_index_saved": "the commit index is saved too",
        "always_saves": "servers save before every response",
        "corrupt_state_ignored": "a corrupted disk counts as empty",
    }),
    Choice("start-election", {
        "term_not_increased": "an election doesn't start a new term",
        "election_repeated_in_term": "a candidate retries in the same term",
    }),
    Choice("request-votes", {"votes_one_by_one": "a candidate asks one server at a time"}),
    Choice("request-votes", {"last_index_off_by_one": "lastLogIndex is one too low"}),
    Choice("count-votes", {"votes_counted_not_set": "a duplicate vote counts twice"}),
    Choice("follow-leader", {"candidate_stays_after_rejection": "a candidate continues if logs differ"}),
    Choice("ignore-stale", {"stale_response_accepted": "votes from an earlier term count"}),
    Choice("ignore-stale", {"late_response_lowers_term": "a late response lowers the term"}),
    Choice("voted-for", {
        "vote_never_reset": "a new term doesn't clear the vote",
        "vote_reset_in_term": "following a leader clears the vote",
    }),
    Choice("persist-first", {"vote_saved_before_term": "the vote is saved before the term"}),
    Choice("log", {
        "leader_deletes_uncommitted": "a new leader drops uncommitted entries",
        "follower_deletes_uncommitted": "followers drop uncommitted entries",
    }),
    Choice("no-op", {"no_no_op": "leaders skip the no-op, as in Figure 2"}),
    Choice("next-index", {
        "next_index_starts_at_one": "nextIndex starts at 1",
        "next_index_is_len": "nextIndex starts one too low",
    }),
    Choice("take-command", {"caller_supplies_term": "every entry gets term 1"}),
    Choice("count-copies", {"match_is_current_len": "one ack counts for the whole log"}),
    Choice("response-index", {"follower_reports_own_end": "a follower reports its last index"}),
    Choice("skip-term", {"back_by_one_entry": "leaders back up by one, as in Figure 2"}),
    Choice("late-response", {"rejection_counted_twice": "a duplicate rejection counts twice"}),
    Choice("skip-term", {"conflict_term_of_leader": "a rejection reports the leader's term"}),
    Choice("replace-entries", {"conflict_deletes_uncommitted": "a conflict drops uncommitted entries"}),
    Choice("time-out-again", {"same_timeout_again": "a candidate reuses its last timeout"}),
    Choice("grant-vote", {"timer_reset_by_anyone": "voting no resets the timer"}),
    Choice("hear-leader", {"rejection_keeps_timer": "a rejection doesn't reset the timer"}),
    Choice("heartbeat", {"heartbeats_one_by_one": "heartbeats wait for a slow follower"}),
    Choice("answer-pre-votes", {"pre_vote_needs_same_term": "pre-votes need the same term"}),
    Choice("check-quorum", {"one_follower_is_enough": "CheckQuorum needs only one follower"}),
    Choice("check-quorum", {"deposed_forgets_vote": "CheckQuorum clears the leader's vote"}),
    Choice("protect-leader", {"vote_despite_leader": "servers vote despite a working leader"}),
    Choice("compact", {"compact_uncommitted": "a snapshot has uncommitted entries"}),
    Choice("snapshot", {"boundary_term_lost": "a leader forgets its snapshot's term"}),
    Choice("install", {
        "snapshot_clears_log": "a snapshot always clears the log",
        "snapshot_keeps_conflict": "conflicting entries survive a snapshot",
    }),
    Choice("install", {"snapshot_merged": "a snapshot is merged into the state"}),
    Choice("snapshot-known", {"old_snapshot_installed": "a stale snapshot is installed"}),
    Choice("execute-once", {"no_sessions": "a duplicate request is executed again"}),
    Choice("expire-sessions", {"session_per_client": "a client always gets the same session"}),
    Choice("retry-apply", {"apply_error_skips": "a failed command is skipped"}),
    Choice("confirm-leader", {"read_unconfirmed": "a leader answers reads without asking"}),
    Choice("read-index", {"read_before_own_commit": "a new leader answers reads right away"}),
    Choice("read-index", {"read_before_apply": "a read ignores unapplied entries"}),
    Choice("lease-read", {"lease_never_ends": "a lease never expires"}),
    Choice("append-configuration", {"direct_switch": "membership changes in one step"}),
    Choice("one-change", {
        "several_changes_at_once": "membership changes overlap",
        "change_without_own_entry": "a new leader changes membership at once",
    }),
    Choice("catch-up", {"learner_votes_at_once": "a new server can vote right away"}),
    Choice("leave-cluster", {"removed_too_early": "a removed server gives up right away"}),
    Choice("timeout-now", {"hand_over_too_early": "leadership is transferred right away"}),
)  # fmt: skip

SUPPOSITIONS = {change: words for choice in CHOICES for change, words in choice.changes.items()}
"""The words for each change."""

CHANGES = tuple(SUPPOSITIONS)

_CHOICES = {change: choice for choice in CHOICES for change in choice.changes}

BROKEN_RULES = {"corrupt_state_ignored": "restart", "change_without_own_entry": "own-entry-first"}
"""These changes replace the same function as the rest of their choice, but they break another line."""

_COMMIT_RULES = "commit", "own-term-only"
"""One condition replaces both of these rules."""


def choice_of(change: str) -> Choice | None:
    """Return the choice that offers a change, or in which a user has written this condition."""
    rule, colon, _ = change.partition(":")
    written = (choice for choice in CHOICES if colon and choice.condition_rule == rule)
    return _CHOICES.get(change) or next(written, None)


def related_changes(change: str) -> list[str]:
    """Return the listed changes that can imitate a change, because they replace the same decision."""
    own = choice_of(change)
    rules = _COMMIT_RULES if own and own.rule in _COMMIT_RULES else ()
    related = (choice for choice in CHOICES if choice is own or choice.rule in rules)
    return [other for choice in related for other in choice.changes]


def what_if_question(change: str) -> str:
    """Return a question such as “What if the longest log wins?”."""
    return f"What if {SUPPOSITIONS[change]}?"
