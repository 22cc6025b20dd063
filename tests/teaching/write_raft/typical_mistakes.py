"""Mistakes that students make when they write the rules of Raft, at least three for each rule.

Tests check that raftviz finds each mistake. ``python -m tests.teaching.write_raft.measure_search`` measures how long this takes.
"""

from collections.abc import Collection
from functools import partial

from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Leader, Server
from tests.teaching.write_raft.student_code import StudentCode, for_rule

TYPICAL_MISTAKES: list[StudentCode] = []

mistake_in = partial(for_rule, collected=TYPICAL_MISTAKES)


# May this server vote for the candidate?


@mistake_in("may_vote")
def votes_for_every_candidate(voted_for: int, candidate_id: int) -> bool:
    return True


@mistake_in("may_vote")
def does_not_repeat_the_vote(voted_for: int, candidate_id: int) -> bool:
    return voted_for == 0


@mistake_in("may_vote")
def votes_only_for_the_same_candidate(voted_for: int, candidate_id: int) -> bool:
    return voted_for == candidate_id


@mistake_in("may_vote")
def expects_none_instead_of_0(voted_for: int | None, candidate_id: int) -> bool:
    return voted_for is None or voted_for == candidate_id


@mistake_in("may_vote")
def votes_for_every_other_candidate(voted_for: int, candidate_id: int) -> bool:
    return voted_for != candidate_id


# What happens to the vote in a new term?


@mistake_in("vote_in_term")
def keeps_the_vote_forever(voted_for: int, current_term: int, new_term: int) -> int:
    return voted_for


@mistake_in("vote_in_term")
def forgets_the_vote_in_the_same_term(voted_for: int, current_term: int, new_term: int) -> int:
    return 0


@mistake_in("vote_in_term")
def keeps_the_vote_only_in_a_new_term(voted_for: int, current_term: int, new_term: int) -> int:
    return voted_for if new_term > current_term else 0


@mistake_in("vote_in_term")
def forgets_the_vote_only_in_the_next_term(voted_for: int, current_term: int, new_term: int) -> int:
    return 0 if new_term == current_term + 1 else voted_for


# Is the candidate's log up-to-date?


@mistake_in("log_is_up_to_date")
def prefers_the_longer_log(log: Log, last_log_index: int, last_log_term: int) -> bool:
    return last_log_index >= log.last_index


@mistake_in("log_is_up_to_date")
def compares_only_the_terms(log: Log, last_log_index: int, last_log_term: int) -> bool:
    return last_log_term >= log.last_term


@mistake_in("log_is_up_to_date")
def rejects_an_equal_log(log: Log, last_log_index: int, last_log_term: int) -> bool:
    return (last_log_term, last_log_index) > (log.last_term, log.last_index)


@mistake_in("log_is_up_to_date")
def needs_both_a_higher_term_and_a_higher_index(
    log: Log, last_log_index: int, last_log_term: int
) -> bool:
    return last_log_term >= log.last_term and last_log_index >= log.last_index


@mistake_in("log_is_up_to_date")
def accepts_a_longer_log_with_a_lower_term(
    log: Log, last_log_index: int, last_log_term: int
) -> bool:
    return last_log_term > log.last_term or last_log_index >= log.last_index


@mistake_in("log_is_up_to_date")
def compares_the_length_first(log: Log, last_log_index: int, last_log_term: int) -> bool:
    return (last_log_index, last_log_term) >= (log.last_index, log.last_term)


@mistake_in("log_is_up_to_date")
def confuses_the_two_logs(log: Log, last_log_index: int, last_log_term: int) -> bool:
    return (log.last_term, log.last_index) >= (last_log_term, last_log_index)


# Are these servers a majority?


@mistake_in("quorum")
def accepts_half_of_the_servers(voters: Collection[int], configuration: Configuration) -> bool:
    return len(voters) >= len(configuration.voters) / 2


@mistake_in("quorum")
def rounds_half_of_the_servers_down(voters: Collection[int], configuration: Configuration) -> bool:
    return len(voters) >= len(configuration.voters) // 2


@mistake_in("quorum")
def assumes_three_servers(voters: Collection[int], configuration: Configuration) -> bool:
    return len(voters) >= 2


@mistake_in("quorum")
def needs_one_server_too_many(voters: Collection[int], configuration: Configuration) -> bool:
    return len(voters) > len(configuration.voters) // 2 + 1


@mistake_in("quorum")
def needs_all_servers(voters: Collection[int], configuration: Configuration) -> bool:
    return len(voters) == len(configuration.voters)


# Does the leader's message come from an old term?


@mistake_in("accepts_leader")
def accepts_every_leader(current_term: int, leader_term: int) -> bool:
    return True


@mistake_in("accepts_leader")
def accepts_only_a_higher_term(current_term: int, leader_term: int) -> bool:
    return leader_term > current_term


@mistake_in("accepts_leader")
def accepts_only_the_same_term(current_term: int, leader_term: int) -> bool:
    return leader_term == current_term


@mistake_in("accepts_leader")
def confuses_the_two_terms(current_term: int, leader_term: int) -> bool:
    return current_term >= leader_term


# Do the new entries fit the follower's log?


@mistake_in("entries_match")
def accepts_all_entries(log: Log, prev_log_index: int, prev_log_term: int) -> bool:
    return True


@mistake_in("entries_match")
def checks_only_the_length(log: Log, prev_log_index: int, prev_log_term: int) -> bool:
    return prev_log_index <= log.last_index


@mistake_in("entries_match")
def compares_with_the_last_entry(log: Log, prev_log_index: int, prev_log_term: int) -> bool:
    return (prev_log_index, prev_log_term) == (log.last_index, log.last_term)


@mistake_in("entries_match")
def forgets_that_the_log_can_be_empty(log: Log, prev_log_index: int, prev_log_term: int) -> bool:
    return prev_log_index <= log.last_index and log[prev_log_index].term == prev_log_term


@mistake_in("entries_match")
def compares_the_term_of_the_last_entry(log: Log, prev_log_index: int, prev_log_term: int) -> bool:
    return prev_log_index <= log.last_index and log.last_term == prev_log_term


@mistake_in("entries_match")
def compares_the_last_term_unless_the_log_starts(
    log: Log, prev_log_index: int, prev_log_term: int
) -> bool:
    return prev_log_index == 0 or (
        prev_log_index <= log.last_index and log.last_term == prev_log_term
    )


# How does a follower store new entries?


@mistake_in("merge_entries")
def always_deletes_the_end_of_the_log(log: Log, entries: tuple[Entry, ...]) -> Log:
    return log.truncate_from(entries[0].index).append(entries)


@mistake_in("merge_entries")
def only_appends(log: Log, entries: tuple[Entry, ...]) -> Log:
    return log.append(entries)


@mistake_in("merge_entries")
def keeps_conflicting_entries(log: Log, entries: tuple[Entry, ...]) -> Log:
    return log.append(tuple(entry for entry in entries if entry.index > log.last_index))


@mistake_in("merge_entries")
def compares_only_the_first_entry(log: Log, entries: tuple[Entry, ...]) -> Log:
    first = entries[0]
    if log.term_at(first.index) == first.term:
        return log
    return log.truncate_from(first.index).append(entries)


@mistake_in("merge_entries")
def appends_the_same_entries_again(log: Log, entries: tuple[Entry, ...]) -> Log:
    for entry in entries:
        if entry.index <= log.last_index and log[entry.index].term != entry.term:
            log = log.truncate_from(entry.index)
    return log.append(entries)


# What does a follower commit?


@mistake_in("commit_index_from")
def trusts_the_commit_index_of_the_leader(
    request: AppendEntriesRequest, log: Log, commit_index: int
) -> int:
    return request.leader_commit


@mistake_in("commit_index_from")
def commits_up_to_the_end_of_the_log(
    request: AppendEntriesRequest, log: Log, commit_index: int
) -> int:
    return max(commit_index, min(request.leader_commit, log.last_index))


@mistake_in("commit_index_from")
def commits_all_new_entries(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    return max(commit_index, request.last_new_index)


@mistake_in("commit_index_from")
def decreases_the_commit_index(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    return min(request.leader_commit, request.last_new_index)


@mistake_in("commit_index_from")
def copies_figure_2(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    if request.leader_commit > commit_index:
        return min(request.leader_commit, request.last_new_index)
    return commit_index


# How does the leader repair a follower's log?


@mistake_in("back_off")
def tries_the_same_entry_again(log: Log, match_index: int, response: AppendEntriesResponse) -> int:
    return log.last_index + 1


@mistake_in("back_off")
def tries_the_last_entry(log: Log, match_index: int, response: AppendEntriesResponse) -> int:
    return log.last_index


@mistake_in("back_off")
def tries_the_entry_after_the_conflict(
    log: Log, match_index: int, response: AppendEntriesResponse
) -> int:
    return response.conflict_index + 1


@mistake_in("back_off")
def begins_with_entry_0(log: Log, match_index: int, response: AppendEntriesResponse) -> int:
    return 0


@mistake_in("back_off")
def goes_back_to_the_match_index(
    log: Log, match_index: int, response: AppendEntriesResponse
) -> int:
    return match_index


@mistake_in("back_off")
def ignores_the_match_index(log: Log, match_index: int, response: AppendEntriesResponse) -> int:
    return response.conflict_index


@mistake_in("back_off")
def skips_a_term_that_it_does_not_have(
    log: Log, match_index: int, response: AppendEntriesResponse
) -> int:
    older = [entry.index + 1 for entry in log if entry.term <= response.conflict_term]
    return max(match_index + 1, max(older, default=response.conflict_index))


# Which entries does a majority store?


@mistake_in("replicated_index")
def takes_the_highest_index(leader: Leader, configuration: Configuration) -> int:
    return max(leader.match_index.values())


@mistake_in("replicated_index")
def takes_the_lowest_index(leader: Leader, configuration: Configuration) -> int:
    return min(leader.match_index.values())


@mistake_in("replicated_index")
def takes_the_upper_middle(leader: Leader, configuration: Configuration) -> int:
    return sorted(leader.match_index.values())[len(configuration.voters) // 2]


@mistake_in("replicated_index")
def counts_from_1(leader: Leader, configuration: Configuration) -> int:
    highest_first = sorted(leader.match_index.values(), reverse=True)
    return highest_first[min(len(highest_first) // 2 + 1, len(highest_first) - 1)]


# What does the leader commit?


@mistake_in("leader_commit_index")
def commits_entries_of_every_term(
    log: Log, replicated: int, current_term: int, commit_index: int
) -> int:
    return max(replicated, commit_index)


@mistake_in("leader_commit_index")
def looks_at_the_term_of_the_last_entry(
    log: Log, replicated: int, current_term: int, commit_index: int
) -> int:
    if replicated > commit_index and log.last_term == current_term:
        return replicated
    return commit_index


@mistake_in("leader_commit_index")
def commits_the_whole_log(log: Log, replicated: int, current_term: int, commit_index: int) -> int:
    return log.last_index


@mistake_in("leader_commit_index")
def returns_0_if_nothing_is_new(
    log: Log, replicated: int, current_term: int, commit_index: int
) -> int:
    return replicated if log.term_at(replicated) == current_term else 0


@mistake_in("leader_commit_index")
def never_commits(log: Log, replicated: int, current_term: int, commit_index: int) -> int:
    return commit_index


# What must be on disk before a server answers?


@mistake_in("must_persist")
def never_writes(before: Server, after: Server) -> bool:
    return False


@mistake_in("must_persist")
def writes_only_the_log(before: Server, after: Server) -> bool:
    return before.log != after.log


@mistake_in("must_persist")
def forgets_the_log(before: Server, after: Server) -> bool:
    return (before.current_term, before.voted_for) != (after.current_term, after.voted_for)


@mistake_in("must_persist")
def forgets_the_vote(before: Server, after: Server) -> bool:
    return before.current_term != after.current_term or before.log != after.log


@mistake_in("must_persist")
def forgets_the_term(before: Server, after: Server) -> bool:
    return before.voted_for != after.voted_for or before.log != after.log


@mistake_in("must_persist")
def compares_only_the_length_of_the_log(before: Server, after: Server) -> bool:
    return (before.current_term, before.voted_for, before.log.last_index) != (
        after.current_term,
        after.voted_for,
        after.log.last_index,
    )


@mistake_in("must_persist")
def writes_only_committed_entries(before: Server, after: Server) -> bool:
    return before.commit_index != after.commit_index


# What does a message's term do to a server?


@mistake_in("state_after_seeing_term")
def keeps_the_vote_in_a_higher_term(
    current_term: int, voted_for: int, role: str, message_term: int, is_response: bool
) -> tuple[int, int, str]:
    if message_term > current_term:
        return message_term, voted_for, "follower"
    return current_term, voted_for, role


@mistake_in("state_after_seeing_term")
def ignores_the_term_of_responses(
    current_term: int, voted_for: int, role: str, message_term: int, is_response: bool
) -> tuple[int, int, str]:
    if message_term > current_term and not is_response:
        return message_term, 0, "follower"
    return current_term, voted_for, role


@mistake_in("state_after_seeing_term")
def steps_down_on_an_equal_term(
    current_term: int, voted_for: int, role: str, message_term: int, is_response: bool
) -> tuple[int, int, str]:
    if message_term >= current_term:
        return message_term, 0, "follower"
    return current_term, voted_for, role


@mistake_in("state_after_seeing_term")
def keeps_its_role_in_a_higher_term(
    current_term: int, voted_for: int, role: str, message_term: int, is_response: bool
) -> tuple[int, int, str]:
    if message_term > current_term:
        return message_term, 0, role
    return current_term, voted_for, role


@mistake_in("state_after_seeing_term")
def keeps_the_vote_as_a_follower(
    current_term: int, voted_for: int, role: str, message_term: int, is_response: bool
) -> tuple[int, int, str]:
    if message_term > current_term:
        return message_term, voted_for if role == "follower" else 0, "follower"
    return current_term, voted_for, role


# When does the election timer restart?


@mistake_in("restarts_election_timer")
def restarts_on_every_vote_request(
    rpc: str, request_term: int, current_term: int, said_yes: bool
) -> bool:
    return rpc == "RequestVote" or request_term == current_term


@mistake_in("restarts_election_timer")
def restarts_only_after_a_yes(
    rpc: str, request_term: int, current_term: int, said_yes: bool
) -> bool:
    return said_yes


@mistake_in("restarts_election_timer")
def restarts_for_a_stale_leader(
    rpc: str, request_term: int, current_term: int, said_yes: bool
) -> bool:
    return rpc == "AppendEntries" or said_yes


# What does a follower's “yes” prove?


@mistake_in("indexes_after_success_reply")
def matches_the_whole_log(
    match_index: int, next_index: int, last_log_index: int, prev_log_index: int, entry_count: int
) -> tuple[int, int]:
    return last_log_index, last_log_index + 1


@mistake_in("indexes_after_success_reply")
def matches_up_to_the_next_index(
    match_index: int, next_index: int, last_log_index: int, prev_log_index: int, entry_count: int
) -> tuple[int, int]:
    next_index += entry_count
    return next_index - 1, next_index


@mistake_in("indexes_after_success_reply")
def lets_a_late_response_lower_the_indexes(
    match_index: int, next_index: int, last_log_index: int, prev_log_index: int, entry_count: int
) -> tuple[int, int]:
    return prev_log_index + entry_count, prev_log_index + entry_count + 1


@mistake_in("indexes_after_success_reply")
def matches_one_entry_too_many(
    match_index: int, next_index: int, last_log_index: int, prev_log_index: int, entry_count: int
) -> tuple[int, int]:
    next_index = max(next_index, prev_log_index + entry_count + 1)
    return next_index, next_index
