"""Other rules for which entries leaders and followers commit (§5.3, §5.4.2)."""

from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.quorum import Configuration
from raftviz.raft.rules import commit_index_from, leader_commit_index
from raftviz.raft.server import Server
from raftviz.raft.variants.variant import Liveness, alternative

# ruff: noqa: ARG001 - each function has the signature of its rule


@alternative("leader_commit_index", "§5.4.2")
def commits_whole_log(log: Log, replicated: int, current_term: int, commit_index: int) -> int:
    """A leader commits its whole log as soon as a majority has stored one new entry."""
    commits = leader_commit_index(log, replicated, current_term, commit_index) > commit_index
    return log.last_index if commits else commit_index


@alternative("leader_commit_index", "§5.4.2", Liveness.SLOWER)
def commits_one_entry(log: Log, replicated: int, current_term: int, commit_index: int) -> int:
    """A leader commits at most one entry per response.

    Safe: the leader only commits entries Raft would commit too. The rest have to wait for more
    responses that report new copies, so their clients may wait until the next command.
    """
    return min(leader_commit_index(log, replicated, current_term, commit_index), commit_index + 1)


@alternative("leader_commit_index", "§5.4.2", Liveness.STUCK)
def old_entries_block(log: Log, replicated: int, current_term: int, commit_index: int) -> int:
    """A leader never commits an entry from an earlier term.

    Safe: the leader only commits entries Raft would commit too. But entries are committed in order,
    so one old entry past its commit index blocks everything after it.
    """
    if log.term_at(commit_index + 1) != current_term:
        return commit_index
    return leader_commit_index(log, replicated, current_term, commit_index)


@alternative("leader_commit_index", "§5.4.2", needs_state=True)
def one_copy_of_own_term(
    leader: Server, members: Configuration, log: Log, replicated: int, term: int, commit_index: int
) -> int:
    """A leader commits an old entry if a majority has it and one follower has a current-term entry."""
    matches = leader.as_leader.match_index
    confirmed = max((matches[other] for other in matches if other != leader.id), default=replicated)
    return max(replicated, commit_index) if log.term_at(confirmed) == term else commit_index


@alternative("commit_index_from", "§5.3")
def commits_up_to_previous(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    """A follower commits up to the entry just before the new ones."""
    return max(commit_index, request.prev_log_index)


@alternative("commit_index_from", "§5.3")
def commits_stored_entries(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    """A follower commits all entries that match the leader's log."""
    return max(commit_index, request.last_new_index)


@alternative("commit_index_from", "§5.3", Liveness.SLOWER)
def commits_no_new_entries(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    """A follower never commits an entry in the same request that delivers it.

    Safe: the follower only commits entries Raft would commit too. It just applies them one request
    later.
    """
    return max(commit_index, min(request.leader_commit, request.prev_log_index))


@alternative("commit_index_from", "§5.3", Liveness.SLOWER)
def heartbeat_commits_nothing(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    """A follower ignores the leader's commit index in a heartbeat.

    Safe: the follower only commits entries Raft would commit too. It just doesn't apply the latest
    ones until the leader sends more.
    """
    return commit_index_from(request, log, commit_index) if request.entries else commit_index
