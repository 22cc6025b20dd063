"""Say why clients get no response at the servers where they wait (§8)."""

from collections.abc import Iterable

from raftviz.core.explain.findings.receipts import is_rejected
from raftviz.core.sim.clients.client import Client, Operation
from raftviz.core.sim.events import Lost
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import PAUSED, Host
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.links.partition import is_connected
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.core.sim.quorum_counts import Counted, would_suffice
from raftviz.raft.server import Leader, Server
from raftviz.system.word_lists import listed

REJECTED = "{clients} {wait}, because {server} was not the leader and rejected the {request}."
HAS_CRASHED = "{clients} {wait} at {server}, which has crashed."
IS_PAUSED = "{clients} {wait} at {server}, which is paused."
DISK_FULL = "{clients} {wait} at {server}, whose disk is full."
CUT_OFF = "{clients} {wait} at {server}, which reaches too few servers."
UNHEARD = "{clients} {wait} at {server}, which hears from too few servers."
DEPOSED = "{clients} {wait} at {server}, which is no longer the leader."
DELETED = "{clients} {wait} at {server}, whose log no longer contains the {request}."
HELD = "{clients} {wait} at {server}, because a message is held."
LOST = "{clients} {wait} at {server}, because a request or its response was lost."
RESPONSE_LOST = "{clients} {wait}, because the response from {server} was lost."
OVERDUE = "{clients} {wait} at {server}, which has not responded yet."

_MOST_NAMES = 4
"""A sentence counts the clients if it would have to name more than this number."""

_SEARCHED_ENTRIES, _SEARCHED_EVENTS = 50, 500
"""An entry or a lost response is searched only this far after its request, because each frame asks for it."""


def waiting_note(moment: Moment) -> str:
    """Say why clients still wait, if the servers can do no more for them. Otherwise return an empty text."""
    clients = [client for client in moment.state.clients.values() if client.operation]
    if all(client.retries for client in clients):
        return ""
    is_settled = not any(client.retries for client in clients) and all(
        _is_settled(moment, host) for host in moment.state.hosts.values()
    )
    if not is_settled:
        clients = [client for client in clients if why_waiting(moment, client) == RESPONSE_LOST]
    return reasons_of_clients(moment, clients)


def waiting_reasons(moment: Moment) -> str:
    """In free play, return one sentence for all clients that wait at the same server for the same reason."""
    return reasons_of_clients(moment, moment.state.clients.values())


def reasons_of_clients(moment: Moment, clients: Iterable[Client]) -> str:
    """Return ``waiting_reasons`` for these clients."""
    if not _shows_reasons(moment):
        return ""
    name = moment.naming.name
    groups: dict[tuple[str, int], list[str]] = {}
    for client in clients:
        if client.operation and (reason := why_waiting(moment, client)):
            groups.setdefault((reason, client.operation.asked), []).append(name(client.id))
    return " ".join(
        reason.format(
            clients=listed(names) if len(names) <= _MOST_NAMES else f"{len(names)} clients",
            wait="wait" if names[1:] else "waits",
            request="requests" if names[1:] else "request",
            server=name(server),
        )
        for (reason, server), names in groups.items()
    )


def why_waiting(moment: Moment, client: Client) -> str:
    """Return the template of the reason, or an empty text if the client retries or can expect a response."""
    operation, state = client.operation, moment.state
    if operation is None or not operation.waits:
        return ""
    own = [
        flight for flight in state.flights.values() if client.id in (flight.source, flight.target)
    ]
    if own:
        return HELD if all(isinstance(flight, HeldFlight) for flight in own) else ""
    if is_rejected(moment, client):
        return REJECTED
    host = state.hosts[operation.asked]
    if not host.is_up:
        return IS_PAUSED if host.status is PAUSED else HAS_CRASHED
    return DISK_FULL if host.disk.full else _why_unanswered(moment, host, operation)


def is_request_deleted(moment: Moment, operation: Operation) -> bool:
    """Return whether the server at which a client stays has deleted its entry, unless this is hidden."""
    if not (operation.waits and _shows_reasons(moment)):
        return False
    server = moment.state.hosts[operation.asked].server
    return _has_deleted(moment, server, operation, _last_sending(moment, operation))


def _shows_reasons(moment: Moment) -> bool:
    return (
        moment.is_free_play and not moment.secrecy.hides_cluster and moment.secrecy.shows_forecasts
    )


def _last_sending(moment: Moment, operation: Operation) -> int:
    """Return the number of the event at which a client last sent its request."""
    client = operation.command.client
    sent = moment.branch.last_change(client, moment.count) or 0
    while sent and not moment.branch[sent].flights:  # A client also changes without sending.
        sent = moment.branch.last_change(client, sent) or 0
    return sent


def _why_unanswered(moment: Moment, host: Host, operation: Operation) -> str:
    """Return why a running server sends no response."""
    server, command, history = host.server, operation.command, moment.history
    sent = _last_sending(moment, operation)
    before = history.host_at(moment.branch, host.id, sent).server
    if _has_applied(before, server, operation) and _is_response_lost(moment, operation, sent):
        return RESPONSE_LOST
    if _has_deleted(moment, server, operation, sent):
        return DELETED
    leads = isinstance(server.role, Leader)
    if not leads and isinstance(before.role, Leader):
        return DEPOSED
    if leads and not _reaches_quorum(moment, server, Counted.COPIES):
        return UNHEARD if _requests_reach_quorum(moment, server) else CUT_OFF
    unapplied = server.log.slice(server.last_applied + 1, server.log.last_index)
    has_entry = any(entry.command and entry.command.client == command.client for entry in unapplied)
    # A read can wait outside the log, and a response can wait for the disk.
    if not (has_entry or server.replica.is_read(command.text) or host.disk.writes):
        return LOST
    is_overdue = moment.time_us - moment.branch[sent].time_us > history.settings.client_timeout_us
    return OVERDUE if is_overdue and not moment.network.is_whiteboard else ""


def _has_applied(before: Server, server: Server, operation: Operation) -> bool:
    """Return whether a server has applied a command of the operation's client since an earlier state."""
    last = min(server.last_applied, before.last_applied + _SEARCHED_ENTRIES)
    entries = server.log.slice(before.last_applied + 1, last)
    client = operation.command.client
    return any(entry.command and entry.command.client == client for entry in entries)


def _has_deleted(moment: Moment, server: Server, operation: Operation, sent: int) -> bool:
    """Return whether a server has appended a command after the event ``sent``, and no longer has this entry."""
    for record in moment.branch.records(sent, min(moment.count, sent + _SEARCHED_EVENTS)):
        if record.part == server.id and isinstance(record.after, Host):
            log = record.after.server.log
            for entry in log.slice(log.last_index, log.last_index):
                if entry.command == operation.command:
                    is_compacted = entry.index < server.log.snapshot_index
                    return not is_compacted and server.log.term_at(entry.index) != entry.term
    return False


def _is_response_lost(moment: Moment, operation: Operation, sent: int) -> bool:
    """Return whether a message from the asked server to the client was lost after the event ``sent``."""
    link = operation.asked, operation.command.client
    records = moment.branch.records(sent, min(moment.count, sent + _SEARCHED_EVENTS))
    lost = (record.event.flight for record in records if isinstance(record.event, Lost))
    return any((flight.source, flight.target) == link for flight in lost)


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


def _progress(server: Server) -> tuple[int, int, int]:
    return server.current_term, server.log.last_index, server.log.last_term


def _reached(moment: Moment, server: Server) -> list[Server]:
    """Return the working servers with which a server can exchange messages, including itself."""
    state = moment.state
    return [
        host.server
        for host in state.hosts.values()
        if host.can_write and is_connected(state.network, server.id, host.id)
    ]


def _reaches_quorum(moment: Moment, server: Server, what: Counted) -> bool:
    reached = [other.id for other in _reached(moment, server)]
    return would_suffice(known_cluster(moment, server.id), server, what, reached)


def _requests_reach_quorum(moment: Moment, leader: Server) -> bool:
    """Return whether a leader's requests reach a majority that can store entries, even if the responses are lost."""
    hosts, is_cut = moment.state.hosts.values(), moment.network.is_cut
    reached = [host.id for host in hosts if host.can_write and not is_cut(leader.id, host.id)]
    return would_suffice(known_cluster(moment, leader.id), leader, Counted.COPIES, reached)
