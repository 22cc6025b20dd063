"""The whiteboard while a student decides for a server: its row, one message, and what it knows of the others."""

import attrs

from raftviz.core.explain.vote_states import votes_of
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.viewpoint import asked_flight, has_confirmed
from raftviz.raft.messages import RequestVoteRequest, RequestVoteResponse
from raftviz.raft.server import Server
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
            else RowFacts(server_look(state, host), _response_note(me.server, host, flight))
            for host in hosts.values()
        ),
        message=(flight, decided_capsule(state, flight)) if flight else None,
        own_server=me.id,
        is_message_decided=True,
        whole_extent=extent_of([*state.whole_logs, *table.extent.logs]),
    )


def _own_server(state: StageState, host: Host, flight: Flight | None) -> ServerLook:
    look = server_look(state, host)
    if flight and isinstance(flight.message, RequestVoteRequest) and not host.server.voted_for:
        return attrs.evolve(look, stored=(look.stored[0], "no vote"))
    return look


def _response_note(me: Server, other: Host, flight: Flight | None) -> CapsuleLook | None:
    """Return what the responses of a server have told."""
    counts_votes = flight is None or isinstance(flight.message, RequestVoteResponse)
    if counts_votes and (role := votes_of(me)):
        if other.id in role.granted:
            return CapsuleLook(("✓ voted for you", f"in term {me.current_term}"))
        if other.id in role.refused:
            return CapsuleLook(("✗ refused", f"in term {me.current_term}"))
    if has_confirmed(other):
        index = other.server.log.last_index
        is_new = index > me.as_leader.match_index.get(other.id, 0)
        return CapsuleLook(("confirms now" if is_new else "has stored", f"up to #{index}"))
    return None
