"""Three rules that students can write, although the algorithm spreads each of them over several places.

They aren't fields of ``Rules``, and Raft's own runs never call them. If ``History.own_rules`` has a function
for one, a ``MessageHandler`` wraps the algorithm's handling of messages and does what that function says.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

import attrs
from msgspec.structs import replace

from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Record
from raftviz.core.sim.links.network import Flight
from raftviz.raft import messages
from raftviz.raft.algorithm import handle_server_message
from raftviz.raft.cluster import Cluster
from raftviz.raft.follower import step_down
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse, ServerMessage
from raftviz.raft.rules import RULES
from raftviz.raft.server import Candidate, Follower, Leader, PreCandidate, Server
from raftviz.raft.transition import ELECTION, KEEP, Transition


def state_after_seeing_term(
    current_term: int,
    voted_for: int,
    role: str,
    message_term: int,
    is_response: bool,  # noqa: ARG001, FBT001 - students have to decide whether it matters
) -> tuple[int, int, str]:
    """Return a server's term, vote and role once it has seen the term of any message (§5.1)."""
    if message_term > current_term:
        return message_term, 0, "follower"
    return current_term, voted_for, role


def restarts_election_timer(rpc: str, request_term: int, current_term: int, said_yes: bool) -> bool:  # noqa: FBT001 - the simulator passes arguments by position
    """Return whether a server restarts its election timer after it answers a request (§5.2)."""
    if rpc == "RequestVote":
        return said_yes
    return request_term >= current_term


def indexes_after_success_reply(
    match_index: int,
    next_index: int,
    last_log_index: int,  # noqa: ARG001 - students have to decide whether it matters
    prev_log_index: int,
    entry_count: int,
) -> tuple[int, int]:
    """Return a follower's match index and next index once it has accepted a request (§5.3)."""
    match_index = max(match_index, prev_log_index + entry_count)
    return match_index, max(next_index, match_index + 1)


MESSAGE_RULES: Mapping[str, Callable[..., Any]] = {
    rule.__name__: rule
    for rule in (state_after_seeing_term, restarts_election_timer, indexes_after_success_reply)
}
"""The correct functions by name."""


def correct_rule(name: str) -> Callable[..., Any]:
    """Return Raft's own function for any rule that a student can write."""
    return MESSAGE_RULES.get(name) or getattr(RULES, name)


_ROLES = {Follower: "follower", PreCandidate: "follower", Candidate: "candidate", Leader: "leader"}
"""The roles of Figure 2. A server that only asks for pre-votes isn't a candidate yet."""

_RESPONSES = (
    AppendEntriesResponse,
    messages.InstallSnapshotResponse,
    messages.PreVoteResponse,
    messages.ReadIndexResponse,
    messages.RequestVoteResponse,
)


@attrs.frozen(eq=False)
class MessageHandler:
    """Handles a message from another server with a student's functions, which ``own`` has by name.

    ``answered`` is the request that the message answers, if the simulator has a record of it.
    """

    own: Mapping[str, Callable[..., Any]]
    answered: AppendEntriesRequest | None = None

    def __call__(
        self, cluster: Cluster, server: Server, sender: int, message: ServerMessage
    ) -> Transition:
        """Do the work of ``handle_server_message``. Raises ValueError for an impossible role."""
        if moved := self._unusual_move(cluster, server, sender, message):
            # Hide a higher term that the student has ignored, or the algorithm would adopt it after all.
            term = min(message.term, moved.server.current_term)
            seen = attrs.evolve(message, term=term)  # type: ignore[misc]  # see ``works_with_attrs``
            handled = self._handle(cluster, moved.server, sender, seen)
            timer = moved.timer if handled.timer is KEEP else handled.timer
            handled = replace(handled, because=moved.because + handled.because, timer=timer)
        else:
            handled = self._handle(cluster, server, sender, message)
        return self._with_timer(server, message, handled)

    def _unusual_move(
        self, cluster: Cluster, server: Server, sender: int, message: ServerMessage
    ) -> Transition | None:
        """Return what the message's term does to the server, or None if it does the same as in Raft."""
        rule = self.own.get(state_after_seeing_term.__name__)
        if rule is None:
            return None
        old_term, old_role = server.current_term, _ROLES[type(server.role)]
        given = old_term, server.voted_for, old_role, message.term, isinstance(message, _RESPONSES)
        term, vote, role = state = rule(*given)
        if state == state_after_seeing_term(*given):
            return None
        if role == "follower" and (term, role) != (old_term, old_role):
            moved = step_down(cluster, server, sender, term)
            return replace(moved, server=replace(moved.server, voted_for=vote))
        if role != old_role:
            raise ValueError(f"a message's term can't turn a {old_role} into a “{role}”")
        return Transition(replace(server, current_term=term, voted_for=vote), ())

    def _handle(
        self, cluster: Cluster, server: Server, sender: int, message: ServerMessage
    ) -> Transition:
        """Let the algorithm handle the message, with the student's indexes if it's an acknowledgment."""
        rule, role = self.own.get(indexes_after_success_reply.__name__), server.role
        is_current = message.term == server.current_term
        is_leading = is_current and isinstance(role, Leader) and sender in role.flow
        if rule and is_leading and isinstance(message, AppendEntriesResponse) and message.success:
            match, following = self._indexes(rule, server, sender, message)
            if cluster.options.pipeline > 1:
                # This leader has already moved on past the requests in flight. Figure 2's leader
                # hasn't, so a student is right to answer matchIndex + 1.
                following = max(following, server.as_leader.next_index[sender])
            rules = attrs.evolve(
                cluster.rules,
                match_index_after_success=lambda *_: match,
                next_index_after_success=lambda *_: following,
            )
            cluster = attrs.evolve(cluster, rules=rules)
        return handle_server_message(cluster, server, sender, message)

    def _indexes(
        self,
        rule: Callable[..., tuple[int, int]],
        leader: Server,
        follower: int,
        response: AppendEntriesResponse,
    ) -> tuple[int, int]:
        role, last = leader.as_leader, response.match_index
        match, following = role.match_index[follower], role.next_index[follower]
        # A search's fast board has no records. It guesses a request with the same last entry, and the
        # simulator confirms what it finds.
        previous = self.answered.prev_log_index if self.answered else min(following - 1, last)
        return rule(match, following, leader.log.last_index, previous, last - previous)

    def _with_timer(self, before: Server, message: ServerMessage, done: Transition) -> Transition:
        """Let the student decide whether an answered request restarts the election timer."""
        rule = self.own.get(restarts_election_timer.__name__)
        # A leader has no election timer, and always has to start one if it steps down.
        if rule is None or isinstance(before.role, Leader):
            return done
        for _, response in done.messages:
            if isinstance(response, messages.RequestVoteResponse):
                rpc, said_yes = "RequestVote", response.vote_granted
            elif isinstance(response, AppendEntriesResponse):
                rpc, said_yes = "AppendEntries", response.success
            else:
                continue
            if not rule(rpc, message.term, done.server.current_term, said_yes):
                return replace(done, timer=KEEP)
            return replace(done, timer=ELECTION) if done.timer is KEEP else done
        return done


def with_answered_request(cluster: Cluster, flight: Flight, earlier: Iterable[Record]) -> Cluster:
    """Return a cluster whose handler knows which request this flight acknowledges, if it needs to.

    ``earlier`` has the records up to the event that sent the response, newest first. The response may have
    waited for a disk write, so the request isn't always in that event.
    """
    handler, response = cluster.message_handler, flight.message
    if (
        not isinstance(handler, MessageHandler)
        or indexes_after_success_reply.__name__ not in handler.own
        or not isinstance(response, AppendEntriesResponse)
        or not response.success
    ):
        return cluster
    for record in earlier:
        event = record.event
        if (
            record.part == flight.source
            and isinstance(event, Delivered)
            and isinstance(request := event.flight.message, AppendEntriesRequest)
            and (request.term, request.last_new_index) == (response.term, response.match_index)
        ):
            return attrs.evolve(cluster, message_handler=MessageHandler(handler.own, request))
    return cluster
