"""The whiteboard while a student decides for a server: its row, one message, and what it knows of the others."""

import attrs

from raftviz.core.explain.vote_states import votes_of
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.viewpoint import asked_flight, has_confirmed
from raftviz.raft.messages import RequestVoteRequest, RequestVoteResponse
from raftviz.raft.server import Candidate, PreCandidate, Server
from raftviz.ui.stage.logs.focus import LogsFocus
from raftviz.ui.stage.logs.model import extent_of, logs_table
from raftviz.ui.stage.logs.pieces import CapsuleLook, ServerLook
from raftviz.ui.stage.logs.whiteboard.model import (
    RowFacts,
    WhiteboardTable,
    decided_capsule,
    server_look,
)
from raftviz.ui.stage.model.state import StageState


def seen_table(state: StageState) -> WhiteboardTable:
    """Return what the whiteboard shows of a state that has a viewpoint."""
    table, flight, hosts = logs_table(state), asked_flight(state.moment), state.cluster.hosts
    me = hosts[table.you]
    counts_votes = flight is None or isinstance(flight.message, RequestVoteResponse)
    votes = votes_of(me.server) if counts_votes else None
    return WhiteboardTable(
        table.rows,
        table.extent,
        focus=LogsFocus((me.id,)),
        details=table.details,
        stripes=table.stripes,
        you=me.id,
        facts=tuple(
            RowFacts(_own_server(state, me, flight))
            if host is me
            else RowFacts(_other_server(state, host, votes), _confirmation(state, me.server, host))
            for host in hosts.values()
        ),
        message=(flight, decided_capsule(state, flight)) if flight else None,
        own_server=me.id,
        own_label=_own_label(votes),
        is_message_decided=True,
        whole_extent=extent_of([*state.whole_logs, *table.extent.logs]),
    )


def _own_server(state: StageState, host: Host, flight: Flight | None) -> ServerLook:
    look = server_look(state, host)
    if flight and isinstance(flight.message, RequestVoteRequest) and not host.server.voted_for:
        return attrs.evolve(look, stored=(look.stored[0], "no vote"))
    return look


def _own_label(votes: Candidate | PreCandidate | None) -> str:
    if not isinstance(votes, Candidate):
        return "you"
    count = len(votes.granted)
    return f"you: {count} {'vote' if count == 1 else 'votes'} so far"


def _other_server(
    state: StageState, host: Host, votes: Candidate | PreCandidate | None
) -> ServerLook:
    """Return a server with its counted vote. Beside the server, the vote would seem to label an arrow."""
    look = server_look(state, host)
    if votes is None or host.id not in {*votes.granted, *votes.refused}:
        return look
    vote = "✓ voted for you" if host.id in votes.granted else "✗ refused"
    return attrs.evolve(look, stored=("", vote))


def _confirmation(state: StageState, me: Server, other: Host) -> CapsuleLook | None:
    """Return which entries a server has confirmed to its leader."""
    if not has_confirmed(other):
        return None
    name, index = state.moment.naming.name(other.id), other.server.log.last_index
    verb = "confirms" if index > me.as_leader.match_index.get(other.id, 0) else "has stored"
    return CapsuleLook((f"{name} {verb}", f"up to #{index}"))
