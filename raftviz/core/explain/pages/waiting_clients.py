"""Say in one sentence why clients get no response at the servers where they wait (§8)."""

from collections.abc import Iterable
from operator import attrgetter

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.causes.fates import Exchange, Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.request_attempts import (
    attempts_of,
    deletion_of,
    entries_of,
    open_entry,
    request_at,
)
from raftviz.core.explain.findings.receipts import is_rejected
from raftviz.core.sim.clients.client import Client, Operation
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.links.partition import is_connected
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.core.sim.quorum_counts import Counted, would_suffice
from raftviz.core.sim.server_settings import client_timeout_us
from raftviz.raft.server import Leader, Server
from raftviz.system.word_lists import listed

REJECTED = "{clients} {wait} because {server} wasn't the leader and rejected the {request}."
HAS_CRASHED = "{clients} {wait} on {server}, which has crashed."
IS_PAUSED = "{clients} {wait} on {server}, which is paused."
DISK_FULL = "{clients} {wait} on {server}, whose disk is full."
CUT_OFF = "{clients} {wait} on {server}, which can't reach enough servers."
UNHEARD = "{clients} {wait} on {server}, which isn't hearing from enough servers."
DEPOSED = "{clients} {wait} on {server}, which is no longer the leader."
DELETED = "{clients} {wait} on {server}, which no longer has the {request} in its log."
HELD = "{clients} {wait} on {server} because a message is being held."
LOST = "{clients} {wait} on {server} because the {request} {was} lost."
RESTARTED = "{clients} {wait} on {server}, which crashed before it could respond."
STEPPED_DOWN = "{clients} {wait} on {server}, which stepped down before it could respond."
RESPONSE_LOST = "{clients} {wait} because {server}'s response was lost."
OVERDUE = "{clients} {wait} on {server}, which hasn't responded yet."

_progress = attrgetter("current_term", "log.last_index", "log.last_term")

_MOST_NAMES = 4
"""A sentence counts the clients if it would have to name more than this number."""


def waiting_note(moment: Moment) -> str:
    """Say why clients still wait, if the servers can do no more for them. Otherwise return an empty text."""
    clients = [client for client in moment.state.own_clients.values() if client.operation]
    if all(client.retries for client in clients):
        return ""
    is_settled = not any(client.retries for client in clients) and all(
        _is_settled(moment, host) for host in moment.state.hosts.values()
    )
    if not is_settled:
        clients = [client for client in clients if why_waiting(moment, client) == RESPONSE_LOST]
    return waiting_reasons(moment, clients)


def waiting_reasons(moment: Moment, clients: Iterable[Client] | None = None) -> str:
    """In free play, return one sentence for all ``clients`` that wait at the same server for the same reason."""
    if not _shows_reasons(moment):
        return ""
    name = moment.naming.name
    groups: dict[tuple[str, int], list[str]] = {}
    for client in moment.state.own_clients.values() if clients is None else clients:
        if client.operation and (reason := why_waiting(moment, client)):
            groups.setdefault((reason, client.operation.asked), []).append(name(client.id))
    return " ".join(
        reason.format(
            clients=listed(names) if len(names) <= _MOST_NAMES else f"{len(names)} clients",
            wait="are waiting" if names[1:] else "is waiting",
            was="were" if names[1:] else "was",
            request="requests" if names[1:] else "request",
            server=name(server),
        )
        for (reason, server), names in groups.items()
    )


def why_waiting(moment: Moment, client: Client) -> str:
    """Return the template of the reason, or an empty text if the client retries or can expect a response."""
    operation, flights = client.operation, moment.state.flights.values()
    if operation is None or not operation.waits:
        return ""
    if own := [flight for flight in flights if client.id in (flight.source, flight.target)]:
        return HELD if all(isinstance(flight, HeldFlight) for flight in own) else ""
    past = _past_of(moment)
    if reason := REJECTED if is_rejected(moment, client) else _why_silent(past, operation):
        return reason
    waited_us = moment.time_us - moment.branch.time_at(past.last_change("asked", client.id) + 1)
    is_overdue = waited_us > client_timeout_us(moment.history.settings, moment.network)
    return OVERDUE if is_overdue and not moment.network.is_whiteboard else ""


def _why_silent(past: RunPast, operation: Operation) -> str:
    """Return what became of the last attempt to send a request, when no message is on its way."""
    host, request = past.host(operation.asked), request_at(past, operation.command.client)
    if request is None or not (attempts := attempts_of(past, request)):
        return _why_stopped(host) or OVERDUE  # The history begins after the request.
    attempt = attempts[-1]
    is_lost = attempt.fate in (Fate.LOST, Fate.CRASHED)
    if is_lost and attempt.response:
        return RESPONSE_LOST
    if is_lost and not open_entry(past, entries_of(past, request)):
        if attempt.fate is Fate.CRASHED and host.status is CRASHED:
            return HAS_CRASHED
        return RESTARTED if attempt.concerns_response else LOST
    return _why_stopped(host) or _why_unanswered(past, host, operation, attempt)


def is_request_deleted(moment: Moment, operation: Operation) -> bool:
    """Return whether the server at which a client stays has deleted its entry, unless this is hidden."""
    return operation.waits and _shows_reasons(moment) and _has_deleted(_past_of(moment), operation)


def _shows_reasons(moment: Moment) -> bool:
    secrecy = moment.secrecy
    return moment.is_free_play and not secrecy.hides_cluster and secrecy.shows_forecasts


def _past_of(moment: Moment) -> RunPast:
    return RunPast(causality_indexes(moment.history).of(moment.branch, moment.count), moment)


def _has_deleted(past: RunPast, operation: Operation) -> bool:
    """Return whether the asked server has deleted the entry that it appended for the last attempt."""
    client, server = operation.command.client, operation.asked
    sent = past.last_change("asked", client)
    if past.first_after(("stored", "cut", server), sent) < 0:
        return False
    request = request_at(past, client)
    return any(
        entry.event > sent and entry.leader == server and deletion_of(past, entry) >= 0
        for entry in (entries_of(past, request) if request else ())
    )


def _why_stopped(host: Host) -> str:
    if not host.is_up:
        return HAS_CRASHED if host.status is CRASHED else IS_PAUSED
    return DISK_FULL if host.disk.full else ""


def _why_unanswered(past: RunPast, host: Host, operation: Operation, attempt: Exchange) -> str:
    """Return why a running server sends no response."""
    moment, server, command = past.moment, host.server, operation.command
    if _has_deleted(past, operation):
        return DELETED
    if past.leader_until(host.id) > attempt.arrived >= 0:
        return DEPOSED
    if isinstance(server.role, Leader) and not _reaches_quorum(moment, server, Counted.COPIES):
        return UNHEARD if _requests_reach_quorum(moment, server) else CUT_OFF
    unapplied = server.log.slice(server.last_applied + 1, server.log.last_index)
    has_entry = any(entry.command and entry.command.client == command.client for entry in unapplied)
    # A read can wait outside the log, and a response can wait for the disk.
    if has_entry or server.replica.is_read(command.text) or host.disk.writes:
        return ""
    return STEPPED_DOWN if past.leader_since(host.id) > attempt.arrived >= 0 else OVERDUE


def _is_settled(moment: Moment, host: Host) -> bool:
    """Return whether a server has nothing to copy or to commit, and no election to win."""
    if not host.can_write:
        return True
    server = host.server
    if not isinstance(server.role, Leader):
        # A server that only receives heartbeats starts no election either.
        has_leader = any(
            other.can_write
            and isinstance(other.server.role, Leader)
            and not moment.network.is_cut(other.id, server.id)
            for other in moment.state.hosts.values()
        )
        return has_leader or not _reaches_quorum(moment, server, Counted.VOTES)
    members = known_cluster(moment, server.id).configuration_of(server).members
    followers = [other for other in _reached(moment, server) if other.id in members]
    if any(_progress(other) != _progress(server) for other in followers):
        return False
    has_heartbeats = not moment.network.is_whiteboard
    if has_heartbeats and any(other.commit_index < server.commit_index for other in followers):
        return False
    log = server.log
    has_open_entry = server.commit_index < log.last_index and log.last_term == server.current_term
    return not (has_open_entry and _reaches_quorum(moment, server, Counted.COPIES))


def _reaches_quorum(moment: Moment, server: Server, what: Counted) -> bool:
    reached = [other.id for other in _reached(moment, server)]
    return would_suffice(known_cluster(moment, server.id), server, what, reached)


def _reached(moment: Moment, server: Server) -> list[Server]:
    """Return the working servers with which a server can exchange messages, including itself."""
    state = moment.state
    return [
        host.server
        for host in state.hosts.values()
        if host.can_write and is_connected(state.network, server.id, host.id)
    ]


def _requests_reach_quorum(moment: Moment, leader: Server) -> bool:
    """Return whether a leader's requests reach a majority that can store entries, even if the responses are lost."""
    hosts, is_cut = moment.state.hosts.values(), moment.network.is_cut
    reached = [host.id for host in hosts if host.can_write and not is_cut(leader.id, host.id)]
    return would_suffice(known_cluster(moment, leader.id), leader, Counted.COPIES, reached)
