"""The offers of the whiteboard in which the requests of one server reach others. Each names both sides."""

from collections.abc import Iterator

import attrs

from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.findings.election import ShownElection, election_at
from raftviz.core.explain.moves.titles import move_title, needs_snapshot
from raftviz.core.offers.clients import repetition
from raftviz.core.offers.offer import Offer, offer_of
from raftviz.core.session.selection import PickedEntry
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import missing_indexes, reachable, whole_copy
from raftviz.core.sim.actions.targets import held_flights, selector_of
from raftviz.core.sim.history import Moment, State
from raftviz.raft.messages import RequestVoteRequest
from raftviz.raft.server import Candidate, Leader

_MOST_PARTIAL = 8
"""A server offers copies of a part of the log for this many indexes. An entry offers its own."""


def move_words(move: acts.Action, moment: Moment) -> str:
    """Return the title of a move that is possible at this moment."""
    return shown_text(move_title(move, moment.state, moment.naming), moment)


def move_offer(moment: Moment, id_: str, label: str, move: acts.Action) -> Offer:
    """Return an offer whose title is the one that the list of moves will show."""
    title = label if move.why_not(moment.state) else move_words(move, moment)
    return offer_of(moment, (id_, label, title or label), move)


def vote_offer(moment: Moment, candidate: int, voter: int) -> Offer:
    """Return the move in which the request of a candidate reaches one server."""
    label = f"Ask {moment.naming.name(voter)} to vote for {moment.naming.name(candidate)}"
    return move_offer(moment, "reach", label, acts.ReachVoters(candidate, (voter,)))


def all_votes_offer(moment: Moment, candidate: int) -> Offer:
    """Return the move in which the request of a candidate reaches all servers that have not got it."""
    term = moment.state.hosts[candidate].server.current_term
    voters = unasked_voters(moment, election_at(moment, candidate, term))
    label = f"Ask all to vote for {moment.naming.name(candidate)}"
    offer = move_offer(moment, "reach-all", label, acts.ReachVoters(candidate, voters))
    return offer if voters else attrs.evolve(offer, obstacle="there are no voters left to ask")


def unasked_voters(moment: Moment, election: ShownElection) -> tuple[int, ...]:
    """Return the servers that a candidate's request has not reached, and to which it is not on its way."""
    asked = {
        (flight.source, flight.target, flight.message.term)
        for flight in moment.state.flights.values()
        if isinstance(flight.message, RequestVoteRequest)
    }
    return tuple(
        server
        for server in election.unasked
        if server not in election.answers
        and (election.candidate, server, election.term) not in asked
    )


def lacks_snapshot(state: State, leader: int, follower: int) -> bool:
    """Return whether a copy to a follower begins with the leader's snapshot."""
    return needs_snapshot(state.hosts[follower].server.log, state.hosts[leader].server.log)


def copy_offer(moment: Moment, leader: int, follower: int, *, at_leader: bool = False) -> Offer:
    """Return the copy of a whole log. The label stands at one of the two servers, and names the other."""
    state, name = moment.state, moment.naming.name
    kind = "Copy" if missing_indexes(state, leader, follower) else "Heartbeat"
    if lacks_snapshot(state, leader, follower):
        kind = "Snapshot"
    label = f"{kind} to {name(follower)}" if at_leader else f"{kind} from {name(leader)}"
    return move_offer(moment, "copy", label, whole_copy(state, leader, (follower,)))


def all_copies_offer(moment: Moment, leader: int) -> Offer:
    """Return the copy to all servers that a leader reaches. This is what its timer would do."""
    state = moment.state
    followers = reachable(state, acts.Copy, leader)
    move = whole_copy(state, leader, followers)
    if not followers:
        return offer_of(
            moment,
            ("timeout", "Heartbeat", "Heartbeat"),
            move,
            "the leader can't reach any other server",
        )
    has_news = any(
        missing_indexes(state, leader, other) or lacks_snapshot(state, leader, other)
        for other in followers
    )
    return move_offer(moment, "timeout", "Copy to all" if has_news else "Heartbeat", move)


def clicks_of(moment: Moment, act: acts.Action) -> list[acts.Action]:
    """Split a possible action into clicks. A click is a timeout, or reaches one server or all of them."""
    move = act.resolved(moment.state)
    if not (isinstance(move, acts.Elect | acts.ReachVoters | acts.Copy) and move.receivers):
        return [act]
    sender, receivers = move.reach.sender, move.reach.receivers
    clicks: list[acts.Action] = []
    if isinstance(move, acts.Elect):
        clicks.append(acts.Elect(sender))
        move = acts.ReachVoters(sender, receivers, move.mishap)
        everyone = tuple(
            server
            for server in moment.servers
            if not acts.Elect(sender, (server,)).why_not(moment.state)
        )
    elif isinstance(move, acts.ReachVoters):
        term = moment.state.hosts[sender].server.current_term
        everyone = unasked_voters(moment, election_at(moment, sender, term))
    else:
        everyone = reachable(moment.state, acts.Copy, sender)
    if {*receivers} == {*everyone}:
        return [*clicks, move]
    return [*clicks, *(attrs.evolve(move, receivers=(server,)) for server in receivers)]


def sent_moves(moment: Moment, sender: int) -> Iterator[Offer]:
    """Yield the requests of a candidate or leader to each server, and those of a candidate to all."""
    role = moment.state.hosts[sender].server.role
    if isinstance(role, Leader):
        yield from (
            copy_offer(moment, sender, other, at_leader=True).for_server(other)
            for other in moment.servers
        )
    elif isinstance(role, Candidate):
        yield from (vote_offer(moment, sender, other).for_server(other) for other in moment.servers)
        yield all_votes_offer(moment, sender)


def received_moves(moment: Moment, server: int) -> Iterator[Offer]:
    """Yield what can arrive at a server."""
    state = moment.state
    for sender, host in state.hosts.items():
        if sender != server and isinstance(host.server.role, Candidate):
            yield vote_offer(moment, sender, server)
        elif sender != server and isinstance(host.server.role, Leader):
            yield copy_offer(moment, sender, server)
            yield from _partial_copies(moment, sender, server)
    yield from held_deliveries(moment, server)
    for address, client in state.own_clients.items():
        if client.operation:
            yield repetition(moment, address, server)


def _partial_copies(moment: Moment, leader: int, server: int) -> Iterator[Offer]:
    missing, name = missing_indexes(moment.state, leader, server), moment.naming.name(leader)
    for index in missing[:-1][-_MOST_PARTIAL:]:
        yield move_offer(
            moment,
            "copy-part",
            f"Copy up to #{index} from {name}",
            acts.Copy(leader, (server,), index),
        )
    # A request without the missing entries still carries the leader's commit index.
    if missing and missing.start > 1:
        kind = "Only the snapshot" if lacks_snapshot(moment.state, leader, server) else "Heartbeat"
        yield move_offer(
            moment,
            "copy-part",
            f"{kind} from {name}",
            acts.Copy(leader, (server,), missing.start - 1),
        )


def held_deliveries(moment: Moment, server: int) -> Iterator[Offer]:
    """Yield the deliveries of the held messages to a server, and of its responses to clients."""
    name = moment.naming.name
    for flight in held_flights(moment.state):
        if server == (flight.target if flight.target > 0 else flight.source):
            way = (
                f"from {name(flight.source)}" if flight.target > 0 else f"to {name(flight.target)}"
            )
            yield move_offer(moment, "release", f"Deliver {way}", acts.Release(selector_of(flight)))


def entry_offers(moment: Moment, entry: PickedEntry) -> Iterator[Offer]:
    """Yield the copies of a leader's log that end with an entry."""
    if moment.state.hosts[entry.server].server.log.term_at(entry.index) != entry.term:
        return
    for server in moment.servers:
        name, move = (
            moment.naming.name(server),
            copy_up_to(moment.state, entry.server, server, entry.index),
        )
        offer = move_offer(moment, "copy-part", f"Copy to {name}", move)
        is_missing = entry.index in missing_indexes(moment.state, entry.server, server)
        yield (
            offer if is_missing else attrs.evolve(offer, obstacle=f"{name} already has this entry")
        )


def copy_up_to(state: State, leader: int, server: int, index: int) -> acts.Copy:
    """Return the move that copies up to an index, or all entries for 0."""
    if index in (0, state.hosts[leader].server.log.last_index):
        return whole_copy(state, leader, (server,))
    return acts.Copy(leader, (server,), index)
