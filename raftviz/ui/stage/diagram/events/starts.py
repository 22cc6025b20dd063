"""The state with which each lane starts. It is the evidence for all that happened before the diagram."""

from collections.abc import Iterator, Sequence

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.findings.member_changes import members_after
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.moment_counts import counts_at
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft.messages import RequestVoteRequest, RequestVoteResponse
from raftviz.raft.server import Candidate, Follower, Leader
from raftviz.ui.stage.diagram.events.clients import ClientNotes
from raftviz.ui.stage.diagram.events.counts import shows_count
from raftviz.ui.stage.diagram.events.faults import acting_faults
from raftviz.ui.stage.diagram.events.harms import rivalry_at
from raftviz.ui.stage.diagram.events.lanes import lane_state, term_signs
from raftviz.ui.stage.diagram.events.model import (
    NETWORK,
    ClientBar,
    EventMark,
    LaneSign,
    MessageArrow,
)
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.events.tiles import shows_log, starting_tiles
from raftviz.ui.stage.diagram.events.visibility import shown_kinds, shown_servers
from raftviz.ui.stage.model.messages import shown_term

_AGREED = {Counted.PRE_VOTES: "would vote for {}", Counted.READ: "confirmed {}"}


def starting_marks(
    scope: DiagramScope, since: int, arrows: Sequence[MessageArrow], clients: ClientNotes
) -> dict[int, EventMark]:
    """Return a mark for each lane before the event ``since``. It has the torn tickets that its server has sent."""
    start, marks = moment_after(scope.end, since), dict[int, EventMark]()
    hosts = [host for host in start.state.hosts.values() if host.id in shown_servers(scope)]
    logs = [log for log in map(shown_log, hosts) if log.last_index]
    shared = min((log.last_common_index(logs[0]) for log in logs), default=0)
    if len({log.term_at(shared) for log in logs} - {None}) > 1:  # A snapshot hides a conflict.
        shared -= 1
    # A server with an empty log can still replace the entries that are not committed.
    if len(logs) < len(hosts):
        shared = min(shared, max(host.server.commit_index for host in hosts))
    # If all logs are equal, their last entry keeps its tiles. The next commit can be about it.
    folded = shared - all(log.last_index == shared for log in logs) if shared > 1 else 0
    torn = _earlier_tickets(scope, since, clients)
    agreements = [*_agreements(start, arrows)]
    for host in hosts:
        # After a log, the current term would read as that of the last entry.
        signs = (
            *term_signs(shown_term(host) if start.secrecy.shows_terms else 0),
            *_log_and_role(scope, start, host, folded),
            *(LaneSign("fact", text) for lane, text in agreements if lane == host.id),
        )
        sent = (flight for flight in torn if flight.source == host.id)
        tickets = map(clients.ticket, sent) if Kind.RESPONSE in shown_kinds(start) else ()
        marks[host.id] = EventMark(since - 1, host.id, Kind.DETAIL, signs, tuple(tickets))
    if hosts[1:] and (faults := acting_faults(start, is_page=scope.is_page)):
        marks[NETWORK] = faults
    return marks


def _earlier_tickets(scope: DiagramScope, since: int, clients: ClientNotes) -> list[Flight]:
    promised = {flight.id: flight for flight in scope.other.tickets} | clients.torn
    return [flight for flight in promised.values() if flight.cause < since]


def starting_bars(
    scope: DiagramScope, since: int, bars: Sequence[ClientBar], clients: ClientNotes
) -> Iterator[ClientBar]:
    """Yield the bars from the event ``since`` on. Each knows whether it began after the earlier tickets."""
    end = scope.end
    arrivals = (end.branch.ending_of(it.id) for it in _earlier_tickets(scope, since, clients))
    last = max((at for at in arrivals if at and at < since), default=0)

    def serial_at(client: int, count: int) -> int:
        state = end.history.part_at(end.branch, client, count)
        return (
            state.operation.command.serial if isinstance(state, Client) and state.operation else 0
        )

    for bar in filter(None, (it.since(since) for it in bars)):
        is_new = bar.attempts[0].number >= since or (
            serial_at(bar.client, last + 1) != serial_at(bar.client, since)
        )
        yield bar._replace(follows_tickets=bool(last) and is_new)


def _log_and_role(scope: DiagramScope, start: Moment, host: Host, folded: int) -> list[LaneSign]:
    """Return the tiles and the role of a server. A leader's crown precedes the entries of its term."""
    log, term = shown_log(host), host.server.current_term

    def place(sign: LaneSign) -> int:
        if sign.form in ("tile", "unsaved"):
            return 2 * (log.term_at(sign.indexes[0]) == term)
        return {"symbol": 1, "fact": 3}.get(sign.form, 0)

    signs = [*starting_tiles(scope, host, folded), *_role_signs(scope, start, host)]
    return sorted(signs, key=place) if isinstance(host.server.role, Leader) else signs


def _role_signs(scope: DiagramScope, start: Moment, host: Host) -> Iterator[LaneSign]:
    state = lane_state(start, host.id, start.count)
    assert state is not None
    if state.leads:
        harmed_at = rivalry_at(scope, host.id, host.server.current_term)
        yield LaneSign("symbol", term=state.term, kind=Kind.WIN, harmed_at=harmed_at)
    if (
        state.role
        and not state.leads
        and not (state.is_up and isinstance(host.server.role, Follower))
    ):
        yield LaneSign("fact", state.role)
    if scope.is_page and host.disk.full and not start.secrecy.hides_conclusions:
        yield LaneSign("fact", "disk full")
    role = host.server.role
    if isinstance(role, Leader) and role.tasks.reads and not start.secrecy.hides_clients:
        yield LaneSign("fact", "read pending")
    log = host.server.log
    members = members_after(start, log, log.last_index) if shows_log(start, host) else None
    if members and not members.has_vote(host.id):
        yield LaneSign("fact", "not a voter")


def _agreements(start: Moment, arrows: Sequence[MessageArrow]) -> Iterator[tuple[int, str]]:
    """Yield the servers that have agreed to an open election or read, each with its words."""
    hosts, name = start.state.hosts.values(), start.naming.name
    messages = (arrow.flight.message for arrow in arrows)
    open_terms = {
        it.term for it in messages if isinstance(it, RequestVoteRequest | RequestVoteResponse)
    }
    open_terms |= {
        host.server.current_term for host in hosts if isinstance(host.server.role, Candidate)
    }
    votes = {
        (host.id, host.server.current_term, host.server.voted_for)
        for host in hosts
        if host.server.current_term in open_terms
        and host.server.voted_for
        and "voted_for" not in host.unknown
    }
    for host in hosts:
        for what, count in counts_at(start, host).items():
            others = [server for server in count.agreed if server != host.id]
            if what is Counted.VOTES:
                votes.update((voter, host.server.current_term, host.id) for voter in others)
            elif what in _AGREED and shows_count(what, start):
                yield from ((server, _AGREED[what].format(name(host.id))) for server in others)
    for voter, term, vote in sorted(votes) if shows_count(Counted.VOTES, start) else ():
        if voter != vote:
            yield voter, f"voted for {name(vote)}"
            # Otherwise, the votes of two terms would look like two votes in one.
            if start.secrecy.shows_terms and term != start.state.hosts[voter].server.current_term:
                yield voter, f"(term {term})"
