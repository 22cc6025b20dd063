"""When heartbeats stop protecting a leader against vote requests (dissertation §4.2.3).

Heartbeats alone do not show that a leader works. After a change of the members, a deposed leader may send
them only to servers that do not know the newer term either. If these servers ignored all vote requests, a
connected majority could never elect a leader.

The algorithm has no clock. So the simulator and real servers use this module to calculate
``Received.heard_recently``.
"""

from collections.abc import Iterable

from raftviz.raft import messages
from raftviz.raft.quorum import Configuration, is_quorum
from raftviz.raft.server import Leader, Server

_RESPONSES = (
    messages.AppendEntriesResponse,
    messages.InstallSnapshotResponse,
    messages.RequestVoteResponse,
)


def is_current_response(server: Server, message: messages.Message) -> bool:
    """Return whether a message responds to a request of this server, and has its term."""
    return isinstance(message, _RESPONSES) and message.term == server.current_term


def leader_may_work(
    server: Server,
    configuration: Configuration,
    request: messages.RequestVoteRequest | messages.PreVoteRequest,
    responders: Iterable[int],
    *,
    ignores_removed: bool = True,
) -> bool:
    """Return whether a server that receives or sends heartbeats can still believe that its leader works.

    A leader needs a majority of ``responders``, the servers that responded within an election timeout.
    A follower cannot count them. But if the candidate has an entry of a later term, another leader has
    been elected since. The old leader's lease ended before that election, so voting is safe.

    A majority may only be slow. So with ``ignores_removed``, a leader never gives way to a server that has
    neither a vote nor a newer log. Such a server knows no members that the leader has missed.
    """
    if server.current_term < request.last_log_term < request.term:
        return False
    if not isinstance(server.role, Leader):
        return True
    log = server.log
    is_newer = (request.last_log_term, request.last_log_index) > (log.last_term, log.last_index)
    if ignores_removed and not is_newer and not configuration.has_vote(request.candidate_id):
        return True
    return is_quorum({server.id, *responders}, configuration)
