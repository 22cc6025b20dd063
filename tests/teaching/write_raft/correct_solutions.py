"""Correct solutions that look different from the rules in raftviz, as students would write them.

A test checks that raftviz never calls one of them wrong.
"""

from collections.abc import Collection
from functools import partial

from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Leader, Server
from tests.teaching.write_raft.student_code import StudentCode, for_rule

CORRECT_SOLUTIONS: list[StudentCode] = []

solution_of = partial(for_rule, collected=CORRECT_SOLUTIONS)


@solution_of("may_vote")
def returns_early(voted_for: int, candidate_id: int) -> bool:
    if voted_for == 0:
        return True
    return voted_for == candidate_id


@solution_of("may_vote")
def negates_the_vote(voted_for: int, candidate_id: int) -> bool:
    return not voted_for or voted_for == candidate_id


@solution_of("vote_in_term")
def compares_the_terms(voted_for: int, current_term: int, new_term: int) -> int:
    if new_term > current_term:
        voted_for = 0
    return voted_for


@solution_of("vote_in_term")
def uses_a_dictionary(voted_for: int, current_term: int, new_term: int) -> int:
    return {current_term: voted_for}.get(new_term, 0)


@solution_of("log_is_up_to_date")
def compares_terms_before_lengths(log: Log, last_log_index: int, last_log_term: int) -> bool:
    if last_log_term != log.last_term:
        return last_log_term > log.last_term
    return last_log_index >= log.last_index


@solution_of("log_is_up_to_date")
def reads_the_last_entry(log: Log, last_log_index: int, last_log_term: int) -> bool:
    if len(log) == 0:
        return True
    last = log[len(log)]
    if last_log_term > last.term:
        return True
    return last_log_term == last.term and last_log_index >= last.index


@solution_of("log_is_up_to_date")
def makes_a_list_of_the_log(log: Log, last_log_index: int, last_log_term: int) -> bool:
    terms = [entry.term for entry in log]
    own_term = terms[-1] if terms else 0
    return (last_log_term, last_log_index) >= (own_term, len(terms))


@solution_of("quorum")
def compares_with_half(voters: Collection[int], configuration: Configuration) -> bool:
    return len(voters) > len(configuration.voters) / 2


@solution_of("quorum")
def counts_in_a_loop(voters: Collection[int], configuration: Configuration) -> bool:
    votes = 0
    for server in configuration.voters:
        if server in voters:
            votes += 1
    return votes * 2 > len(configuration.voters)


@solution_of("quorum")
def rounds_half_down(voters: Collection[int], configuration: Configuration) -> bool:
    return len(voters) >= len(configuration.voters) // 2 + 1


@solution_of("accepts_leader")
def rejects_a_lower_term(current_term: int, leader_term: int) -> bool:
    if leader_term < current_term:
        return False
    return True


@solution_of("entries_match")
def checks_the_length_first(log: Log, prev_log_index: int, prev_log_term: int) -> bool:
    if prev_log_index == 0:
        return True
    if prev_log_index > log.last_index:
        return False
    return log[prev_log_index].term == prev_log_term


@solution_of("entries_match")
def compares_only_the_term(log: Log, prev_log_index: int, prev_log_term: int) -> bool:
    return log.term_at(prev_log_index) == prev_log_term


@solution_of("entries_match")
def catches_the_exception(log: Log, prev_log_index: int, prev_log_term: int) -> bool:
    try:
        return log[prev_log_index].term == prev_log_term
    except IndexError:
        return prev_log_index == 0


@solution_of("merge_entries")
def adds_the_entries_one_by_one(log: Log, entries: tuple[Entry, ...]) -> Log:
    for entry in entries:
        if log.term_at(entry.index) == entry.term:
            continue
        log = log.truncate_from(entry.index).append((entry,))
    return log


@solution_of("merge_entries")
def finds_the_first_new_entry(log: Log, entries: tuple[Entry, ...]) -> Log:
    for place, entry in enumerate(entries):
        if entry.index > log.last_index:
            return log.append(entries[place:])
        if log[entry.index].term != entry.term:
            return log.truncate_from(entry.index).append(entries[place:])
    return log


@solution_of("merge_entries")
def creates_a_new_log(log: Log, entries: tuple[Entry, ...]) -> Log:
    kept = list(log)
    for entry in entries:
        if entry.index <= len(kept):
            if kept[entry.index - 1].term == entry.term:
                continue
            del kept[entry.index - 1 :]
        kept.append(entry)
    return Log(kept)


@solution_of("commit_index_from")
def writes_out_the_conditions(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    new_index = request.leader_commit
    if new_index > request.last_new_index:
        new_index = request.last_new_index
    if new_index < commit_index:
        return commit_index
    return new_index


@solution_of("commit_index_from")
def calculates_the_last_new_index(
    request: AppendEntriesRequest, log: Log, commit_index: int
) -> int:
    last = request.prev_log_index + len(request.entries)
    return max(commit_index, min(request.leader_commit, last))


@solution_of("back_off")
def tries_the_entry_of_the_conflict(
    log: Log, match_index: int, response: AppendEntriesResponse
) -> int:
    return max(match_index + 1, response.conflict_index)


@solution_of("back_off")
def tries_the_entry_before_the_conflict(
    log: Log, match_index: int, response: AppendEntriesResponse
) -> int:
    return max(match_index + 1, response.conflict_index - 1)


@solution_of("back_off")
def sends_all_entries_again(log: Log, match_index: int, response: AppendEntriesResponse) -> int:
    return match_index + 1


@solution_of("back_off")
def skips_the_term_of_the_conflict(
    log: Log, match_index: int, response: AppendEntriesResponse
) -> int:
    index = log.last_index
    while index > 0 and log[index].term > response.conflict_term:
        index -= 1
    if response.conflict_term and index > 0 and log[index].term == response.conflict_term:
        return max(match_index + 1, index + 1)
    return max(match_index + 1, response.conflict_index)


@solution_of("replicated_index")
def takes_the_middle(leader: Leader, configuration: Configuration) -> int:
    highest_first = sorted(leader.match_index.values(), reverse=True)
    return highest_first[len(highest_first) // 2]


@solution_of("replicated_index")
def tries_each_index(leader: Leader, configuration: Configuration) -> int:
    index = 0
    while True:
        copies = [s for s in configuration.voters if leader.match_index[s] > index]
        if len(copies) <= len(configuration.voters) // 2:
            return index
        index += 1


@solution_of("replicated_index")
def looks_for_the_best_index(leader: Leader, configuration: Configuration) -> int:
    best = 0
    for index in leader.match_index.values():
        copies = sum(1 for other in leader.match_index.values() if other >= index)
        if copies * 2 > len(leader.match_index) and index > best:
            best = index
    return best


@solution_of("leader_commit_index")
def checks_only_the_term(log: Log, replicated: int, current_term: int, commit_index: int) -> int:
    return replicated if log.term_at(replicated) == current_term else commit_index


@solution_of("leader_commit_index")
def looks_for_the_last_entry_of_the_term(
    log: Log, replicated: int, current_term: int, commit_index: int
) -> int:
    for index in range(replicated, commit_index, -1):
        if log[index].term == current_term:
            return index
    return commit_index


@solution_of("must_persist")
def compares_the_three_attributes(before: Server, after: Server) -> bool:
    return (
        before.current_term != after.current_term
        or before.voted_for != after.voted_for
        or before.log != after.log
    )


@solution_of("must_persist")
def compares_lists(before: Server, after: Server) -> bool:
    old = [before.current_term, before.voted_for, *before.log]
    return old != [after.current_term, after.voted_for, *after.log]


@solution_of("must_persist")
def always_writes(before: Server, after: Server) -> bool:
    return True


@solution_of("must_persist")
def compares_everything(before: Server, after: Server) -> bool:
    return before != after


@solution_of("state_after_seeing_term")
def updates_the_three_values(
    current_term: int, voted_for: int, role: str, message_term: int, is_response: bool
) -> tuple[int, int, str]:
    if current_term < message_term:
        current_term, voted_for, role = message_term, 0, "follower"
    return current_term, voted_for, role


@solution_of("state_after_seeing_term")
def takes_the_highest_term(
    current_term: int, voted_for: int, role: str, message_term: int, is_response: bool
) -> tuple[int, int, str]:
    term = max(current_term, message_term)
    return (term, voted_for, role) if term == current_term else (term, 0, "follower")


@solution_of("restarts_election_timer")
def restarts_after_a_yes_or_for_the_leader(
    rpc: str, request_term: int, current_term: int, said_yes: bool
) -> bool:
    return said_yes or (rpc == "AppendEntries" and request_term == current_term)


@solution_of("restarts_election_timer")
def rules_out_stale_requests_first(
    rpc: str, request_term: int, current_term: int, said_yes: bool
) -> bool:
    if request_term < current_term:
        return False
    return rpc != "RequestVote" or said_yes


@solution_of("indexes_after_success_reply")
def continues_after_the_match_index(
    match_index: int, next_index: int, last_log_index: int, prev_log_index: int, entry_count: int
) -> tuple[int, int]:
    match_index = max(match_index, prev_log_index + entry_count)
    return match_index, match_index + 1


@solution_of("indexes_after_success_reply")
def ignores_a_response_with_nothing_new(
    match_index: int, next_index: int, last_log_index: int, prev_log_index: int, entry_count: int
) -> tuple[int, int]:
    acknowledged = prev_log_index + entry_count
    if acknowledged <= match_index:
        return match_index, next_index
    return acknowledged, acknowledged + 1
