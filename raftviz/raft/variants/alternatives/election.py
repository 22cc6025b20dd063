"""Other rules for votes and terms (§5.1, §5.2)."""

from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
    ServerMessage,
)
from raftviz.raft.quorum import Configuration, is_quorum
from raftviz.raft.server import Candidate, Server
from raftviz.raft.variants.variant import Liveness, alternative

# ruff: noqa: ARG001, FBT001 - each function has the signature of its rule


@alternative("may_vote", "§5.2")
def many_votes(voted_for: int, candidate_id: int) -> bool:
    """A server votes for any number of candidates in a term."""
    return True


@alternative("may_vote", "§5.2", Liveness.SLOWER)
def repeated_vote_refused(voted_for: int, candidate_id: int) -> bool:
    """A server votes no when the candidate it voted for asks again.

    Safe: a server still only votes once per term, so no term has two leaders. But if a vote is
    lost, the candidate can't get it again and may need another election.
    """
    return voted_for == 0


@alternative("binding_vote", "§5.2")
def own_vote_not_recorded(server: Server, request: RequestVoteRequest) -> int:
    """A server that has voted for itself can also vote for another candidate."""
    return 0 if server.voted_for == server.id else server.voted_for


@alternative("binding_vote", "§5.2")
def second_vote_for_longer_log(server: Server, request: RequestVoteRequest) -> int:
    """A server votes again if the second candidate's log is longer than its own."""
    return 0 if request.last_log_index > server.log.last_index else server.voted_for


@alternative("election_term", "§5.2")
def term_not_increased(server: Server) -> int:
    """A server starts an election without incrementing its term."""
    return max(server.current_term, 1)  # The first term has the number 1.


@alternative("election_term", "§5.2", Liveness.STUCK)
def election_repeated_in_term(server: Server) -> int:
    """A candidate whose election times out tries again in the same term.

    Safe: this only resends the vote requests, and each server still votes once per term. But a
    split vote is now final, so a healthy cluster can be left without a leader.
    """
    return server.current_term if isinstance(server.role, Candidate) else server.current_term + 1


@alternative("has_won", "§5.2")
def responses_are_votes(role: Candidate, has_quorum: bool, configuration: Configuration) -> bool:
    """A candidate counts every response as a vote."""
    return is_quorum(role.granted | role.refused, configuration)


@alternative("has_won", "§5.2")
def more_votes_than_refusals(
    role: Candidate, has_quorum: bool, configuration: Configuration
) -> bool:
    """After a response, a candidate wins if it has more yes votes than no votes."""
    return len(role.granted) > len(role.refused)


@alternative("has_won", "§5.2", Liveness.SLOWER)
def refusal_is_veto(role: Candidate, has_quorum: bool, configuration: Configuration) -> bool:
    """A candidate can't win once any server has voted no.

    Safe: a winner still has votes from a majority, so it would also win in Raft. But more elections
    end without a leader.
    """
    return has_quorum and not role.refused


@alternative("adopts_term", "§5.1", Liveness.STUCK)
def term_of_response_ignored(leader: Server, message: ServerMessage) -> bool:
    """A leader ignores a response with a higher term.

    Safe: it's as if the network had lost the response, which Raft tolerates. The old leader usually
    steps down later, when a candidate asks for its vote. If no election starts, it stays leader
    even though the others reject its entries.
    """
    is_response = isinstance(message, AppendEntriesResponse | RequestVoteResponse)
    return message.term > leader.current_term and not is_response


@alternative("steps_down", "§5.1")
def steps_down_only_for_leaders(leader: Server, message: ServerMessage) -> bool:
    """A leader adopts a higher term but only steps down for a newer leader's request."""
    return message.term > leader.current_term and isinstance(message, AppendEntriesRequest)


@alternative("steps_down", "§5.1")
def stays_for_shorter_log(leader: Server, message: ServerMessage) -> bool:
    """A leader adopts a candidate's higher term but stays leader if that candidate's log is shorter."""
    if isinstance(message, RequestVoteRequest) and message.last_log_index < leader.log.last_index:
        return False
    return message.term > leader.current_term


@alternative("steps_down", "§5.1", Liveness.SLOWER)
def steps_down_for_equal_term(leader: Server, message: ServerMessage) -> bool:
    """A leader also steps down for a request from its own term.

    Safe: a leader can safely become a follower at any time, as it does after a restart, because it
    keeps its term, vote, and log. But a late request from a losing candidate causes an unnecessary
    election.
    """
    return message.term >= leader.current_term


@alternative("steps_down", "§5.1", Liveness.SLOWER)
def steps_down_for_any_leader(leader: Server, message: ServerMessage) -> bool:
    """A leader also steps down for a stale leader's request.

    Safe: a leader can safely become a follower at any time, as it does after a restart, because it
    keeps its term, vote, and log. It still rejects the stale request, but the cluster needs another
    election.
    """
    return message.term > leader.current_term or isinstance(message, AppendEntriesRequest)
