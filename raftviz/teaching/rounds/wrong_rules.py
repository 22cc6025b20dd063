"""Wrong rules that students may follow instead of Raft's rules, and the answers that they give."""

from collections.abc import Callable

import attrs

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.teaching.rounds.seen_facts import SeenFacts


@attrs.frozen
class WrongRule:
    """A rule for the decisions in the rounds of ``topic``. Progress stores its ``id``.

    ``change`` is the alternative of the catalogue that lets servers follow the rule. It is empty if the
    rule changes more than one clause, or a clause outside Figure 2 that has no such alternative.
    """

    topic: str
    id: str
    text: str
    _decide: Callable[[SeenFacts], int]
    change: str = ""

    def answer(self, decision: OpenDecision, servers: int) -> int:
        """Return the answer of a student who follows this rule."""
        answer = int(self._decide(SeenFacts(decision, servers)))
        if decision.name == d.COMMIT:
            return min(max(answer, min(decision.answers)), max(decision.answers))
        return answer if answer in decision.answers else d.NO_ENTRY


_RULES: dict[str, dict[str, tuple[str, Callable[[SeenFacts], int], str]]] = {
    "terms": {
        "terms-ignored": ("Ignore the term of a message.", lambda _: True, "stale_term_accepted"),
        "higher-term-only": ("Accept a message only if its term is higher.", lambda seen: seen.term_gap > 0, "follows: term > currentTerm"),
        "equal-term-only": ("Accept a message only if its term is equal.", lambda seen: seen.term_gap == 0, "follows: term == currentTerm"),
        "no-skipped-term": ("Reject a message that skips a term.", lambda seen: seen.term_gap in (0, 1), "follows: term == currentTerm or term == currentTerm + 1"),
        "old-votes-count": ("Count votes from earlier terms.", lambda seen: seen.right or seen.is_response, "stale_response_accepted"),
        "old-leaders-count": ("Accept entries from the leader of any term.", lambda seen: seen.right or seen.is_from_leader, "stale_term_accepted"),
    },
    "one-vote": {
        "many-votes": ("Vote for every candidate whose log is up-to-date.", lambda _: True, "many_votes"),
        "no-repeated-vote": ("Refuse a repeated request of the same candidate.", lambda seen: seen.term_gap > 0 or not seen.me.voted_for, "repeated_vote_refused"),
        "vote-outlives-term": ("Keep your vote when a new term begins.", lambda seen: not seen.me.voted_for or seen.me.voted_for == seen.sender, "vote_never_reset"),
        "better-candidate": ("Vote again if the second candidate has a longer log.", lambda seen: seen.right or seen.length_gap > 0, "second_vote_for_longer_log"),
        "own-vote-is-free": ("Do not count a vote for yourself as your vote.", lambda seen: seen.right or seen.me.voted_for == seen.me.id, "own_vote_not_recorded"),
    },
    "majority": {
        "responses-are-votes": ("Count every response as a vote.", lambda seen: len(seen.votes | seen.refusals) >= seen.majority, "responses_are_votes"),
        "votes-count-twice": ("Count a repeated vote again.", lambda seen: len(seen.votes) + seen.is_repeated_vote >= seen.majority, "votes_counted_not_set"),
        "own-vote-forgotten": ("Count only the votes of other servers.", lambda seen: len(seen.votes) > seen.majority, "wins: votes - 1 > servers / 2"),
        "two-votes": ("Become the leader with two votes.", lambda seen: len(seen.votes) > 1, "wins: votes >= 2"),
        "half-of-votes": ("Become the leader with the votes of half of the servers.", lambda seen: 2 * len(seen.votes) >= seen.servers, "half_of_votes_wins"),
        "refusal-is-veto": ("Give up after one refusal.", lambda seen: seen.right and not seen.refusals, "refusal_is_veto"),
        "majority-of-responses": ("Become the leader with more votes than refusals.", lambda seen: len(seen.votes) > len(seen.refusals), "more_votes_than_refusals"),
    },
    "step-down": {
        "only-for-leaders": ("Step down only for a newer leader's request.", lambda seen: seen.right and seen.is_from_leader, "steps_down_only_for_leaders"),
        "only-for-requests": ("Ignore the term of a response.", lambda seen: seen.right and not seen.is_response, "term_of_response_ignored"),
        "for-equal-terms": ("Step down for an equal term, too.", lambda seen: seen.term_gap >= 0, "steps_down_for_equal_term"),
        "for-any-leader": ("Step down for every other leader.", lambda seen: seen.right or seen.is_from_leader, "steps_down_for_any_leader"),
        "only-with-vote": ("Stay the leader if the candidate's log is shorter.", lambda seen: seen.right and not (seen.is_from_candidate and seen.length_gap < 0), "stays_for_shorter_log"),
    },
    "consistency": {
        "no-check": ("Accept all entries of the current leader.", lambda _: True, "matches: true"),
        "index-only": ("Accept if the previous index exists.", lambda seen: seen.length_gap <= 0, "pipeline_unchecked"),
        "next-term-and-index": ("Accept if the term is one higher and the previous index exists.", lambda seen: seen.term_gap == 1 and seen.length_gap <= 0, ""),
        "only-at-end": ("Accept only entries that follow your last entry.", lambda seen: seen.right and seen.length_gap == 0, "matches: myTermAtPrev == prevLogTerm and prevLogIndex == myLastIndex"),
        "last-term-only": ("Compare prev_log_term with the term of your last entry.", lambda seen: seen.log_term_gap == 0, "last_term_compared"),
    },
    "conflicts": {
        "always-delete": ("Delete everything after the previous entry.", lambda seen: seen.previous + 1, "unconditional_truncate"),
        "never-delete": ("Never delete an entry.", lambda _: d.NO_ENTRY, "never_deletes"),
        "delete-for-new-term": ("Delete exactly if the message's term is higher.", lambda seen: seen.previous + 1 if seen.term_gap > 0 else d.NO_ENTRY, ""),
        "delete-last-only": ("After a conflict, delete only your last entry.", lambda seen: seen.right and seen.me.log.last_index, "deletes_last_entry_only"),
        "first-entry-only": ("Check only the first entry of a request for a conflict.", lambda seen: seen.right if seen.right == seen.previous + 1 else d.NO_ENTRY, "checks_first_entry_only"),
        "delete-uncommitted": ("Delete all entries that you have not committed.", lambda seen: seen.me.commit_index + 1, "follower_deletes_uncommitted"),
    },
    "leader-commit": {
        "one-confirmation": ("Commit whatever one follower confirms.", lambda seen: seen.stored_on(2), "commits: copies >= 2 and entryTerm == currentTerm"),
        "half-of-copies": ("Commit an entry that half of the servers store.", lambda seen: seen.stored_on((seen.servers + 1) // 2), "even_majority"),
        "own-copy-forgotten": ("Count only the copies of followers.", lambda seen: seen.stored_on(seen.majority + 1), "commits: copies - 1 > servers / 2 and entryTerm == currentTerm"),
        "whole-log": ("Commit your whole log if a majority stores one new entry.", lambda seen: seen.me.log.last_index if seen.right > seen.me.commit_index else 0, "commits_whole_log"),
        "one-at-a-time": ("Commit at most one entry for each response.", lambda seen: min(seen.right, seen.me.commit_index + 1), "commits_one_entry"),
    },
    "follower-commit": {
        "up-to-previous": ("Commit up to prev_log_index.", lambda seen: seen.previous, "commits_up_to_previous"),
        "stored-is-committed": ("Commit all entries that match the leader's log.", lambda seen: seen.append.last_new_index, "commits_stored_entries"),
        "unchecked-commit": ("Commit up to leader_commit, even beyond the entries of the request.", lambda seen: seen.append.leader_commit, "commit_min_log_len"),
        "not-new-entries": ("Never commit an entry in the request that brings it.", lambda seen: min(seen.right, seen.previous), "commits_no_new_entries"),
        "not-in-heartbeats": ("Ignore leader_commit in a heartbeat.", lambda seen: seen.right if seen.append.entries else 0, "heartbeat_commits_nothing"),
    },
    "up-to-date": {
        "logs-ignored": ("Vote without comparing the logs.", lambda _: True, "no_log_check"),
        "longer-wins": ("The longer log wins.", lambda seen: seen.length_gap >= 0, "up_to_date: lastLogIndex >= myLastIndex"),
        "length-ignored": ("Compare only the terms of the last entries.", lambda seen: seen.log_term_gap >= 0, "up_to_date: lastLogTerm >= myLastTerm"),
        "strictly-better": ("Refuse a candidate whose log equals yours.", lambda seen: (seen.log_term_gap, seen.length_gap) > (0, 0), "vote_needs_better_log"),
        "term-and-length": ("Refuse every shorter log, whatever its last term.", lambda seen: seen.right and seen.length_gap >= 0, "up_to_date: lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex"),
        "term-or-length": ("Accept every longer log, whatever its last term.", lambda seen: seen.right or seen.length_gap > 0, "up_to_date: (lastLogTerm, lastLogIndex) >= (myLastTerm, myLastIndex) or lastLogIndex > myLastIndex"),
    },
    "figure-8": {
        "copies-suffice": ("Commit every entry that a majority stores.", lambda seen: seen.stored_on(seen.majority), "commit_any_term"),
        "term-of-last-entry": ("Check the term of your last entry, not of the entry that you commit.", lambda seen: seen.stored_on(seen.majority) if seen.is_of_own_term(seen.me.log.last_index) else 0, "commits: copies > servers / 2 and myLastTerm == currentTerm"),
        "term-of-confirmed-entry": ("Commit an old entry as soon as one follower stores an entry of your term.", lambda seen: seen.stored_on(seen.majority) if seen.is_of_own_term(seen.stored_on(2)) else 0, "one_copy_of_own_term"),
        "old-entries-block": ("Never commit an entry of an earlier term.", lambda _: 0, "old_entries_block"),
    },
    "saving": {
        "always-save": ("Write to the disk before every response.", lambda _: True, "always_saves"),
        "term-not-saved": ("Never save for a new term alone.", lambda seen: seen.gives_new_vote or seen.gains_entries, "term_not_saved_alone"),
        "only-term-saved": ("Save only if the term changes.", lambda seen: seen.term_gap > 0, "saves_only_for_new_term"),
        "only-log-saved": ("Save only new entries.", lambda seen: seen.gains_entries, "vote_not_persisted"),
        "log-not-saved": ("Save only terms and votes.", lambda seen: seen.term_gap > 0 or seen.gives_new_vote, "log_not_persisted"),
        "commit-index-saved": ("Save a new commit index, too.", lambda seen: seen.right or (seen.is_from_leader and seen.append.leader_commit > seen.me.commit_index), "commit_index_saved"),
    },
    "clients": {
        "always-execute": ("Execute the command of every committed entry.", lambda _: True, "no_sessions"),
        "equal-command-skipped": ("Skip a command if you have executed an equal one.", lambda seen: seen.right and all(entry.text != seen.due.command.text for entry in seen.earlier_entries), ""),
        "one-serial-for-all": ("Skip a serial number that any client has used.", lambda seen: seen.due.command.serial > max(seen.due.sessions.values(), default=0), ""),
        "only-leader-skips": ("Skip a repeated request only if you are the leader.", lambda seen: seen.right or seen.is_from_leader, ""),
        "sessions-end-with-term": ("Forget the sessions when a new term begins.", lambda seen: seen.right or (seen.first_copy is not None and seen.first_copy.term < seen.me.current_term), ""),
    },
    "reads": {
        "leader-knows-best": ("Answer a read without waiting for a majority.", lambda seen: seen.has_applied_read_index, "read_unconfirmed"),
        "old-responses-confirm": ("Count responses to heartbeats that you sent before the read.", lambda seen: seen.has_applied_read_index and seen.responders >= seen.majority, ""),
        "majority-suffices": ("Answer as soon as a majority responds, even as a new leader.", lambda seen: seen.read.is_fresh and seen.responders >= seen.majority, "read_before_own_commit"),
        "whole-log-applied": ("Answer a read only after you have applied your whole log.", lambda seen: seen.right and seen.read.applied == seen.me.log.last_index, ""),
    },
    "snapshots": {
        "always-discard": ("Discard your whole log for every snapshot.", lambda _: False, "snapshot_clears_log"),
        "always-keep": ("Always keep the entries after a snapshot.", lambda _: True, ""),
        "snapshot-and-last-term": ("Compare the last term of the snapshot with the term of your last entry.", lambda seen: seen.log_term_gap == 0, ""),
        "entry-and-message-term": ("Compare your entry at the snapshot's last index with the term of the message.", lambda seen: seen.named_entry_term == seen.me.current_term + seen.term_gap, ""),
        "discard-for-new-term": ("Discard your log exactly if the message's term is higher.", lambda seen: seen.term_gap == 0, ""),
    },
    "members": {
        "new-majority": ("A majority of the new members is enough.", lambda seen: seen.with_majority_of(seen.new), "direct_switch"),
        "old-majority": ("A majority of the old members is enough.", lambda seen: seen.with_majority_of(seen.old), ""),
        "one-majority": ("A majority of all old and new members together is enough.", lambda seen: seen.with_majority_of(seen.old | seen.new), ""),
        "all-new-members": ("Wait for all new members.", lambda seen: min(seen.right, seen.with_quorum(seen.new.issubset)), ""),
    },
}  # fmt: skip

WRONG_RULES = {
    topic: tuple(WrongRule(topic, id_, *fields) for id_, fields in rules.items())
    for topic, rules in _RULES.items()
}
"""The wrong rules of each topic."""
