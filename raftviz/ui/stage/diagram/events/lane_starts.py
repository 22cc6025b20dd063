"""What each lane starts with. It sums up everything that happened before the diagram's first event.

Suppose a page begins in the middle of S2's election for term 2. S2's lane starts with “term 2”, its log and
“candidate”. If S3 has already voted, its lane starts with “term 2”, its log and “voted for S2”. Without
those words, S2 would seem to win with too few votes.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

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
from raftviz.ui.stage.diagram.events.lanes import LaneState, lane_state, term_signs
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

_AGREEMENT_WORDS = {Counted.PRE_VOTES: "would vote for {}", Counted.READ: "confirmed {}"}


class _Vote(NamedTuple):
    voter: int
    term: int
    candidate: int


def starting_marks(
    scope: DiagramScope, since: int, arrows: Sequence[MessageArrow], clients: ClientNotes
) -> dict[int, EventMark]:
    """Return the mark that starts each lane, for a diagram that begins with the event ``since``."""
    start, lanes = moment_after(scope.end, since), shown_servers(scope)
    hosts = [host for host in start.state.hosts.values() if host.id in lanes]
    last_folded = _last_folded_index(hosts)
    agreements = _agreements(start, arrows)
    torn_tickets = _earlier_torn_tickets(scope, since, clients)
    if torn_tickets and Kind.RESPONSE not in shown_kinds(start):
        torn_tickets = []
    marks: dict[int, EventMark] = {}
    for host in hosts:
        # The term comes first. After the log, it would look like the last entry's term.
        signs = (
            *term_signs(shown_term(host) if start.secrecy.shows_terms else 0),
            *_log_and_role(scope, start, host, last_folded),
            *(LaneSign("fact", words) for words in agreements[host.id]),
        )
        notes = tuple(clients.ticket(ticket) for ticket in torn_tickets if ticket.source == host.id)
        marks[host.id] = EventMark(since - 1, host.id, Kind.DETAIL, signs, notes)
    if len(hosts) > 1 and (faults := acting_faults(start, is_page=scope.is_page)):
        marks[NETWORK] = faults
    return marks


def starting_bars(
    scope: DiagramScope, since: int, bars: Sequence[ClientBar], clients: ClientNotes
) -> Iterator[ClientBar]:
    """Yield the clients' bars from the event ``since`` on, with ``follows_tickets`` filled in."""
    end, last_arrival = scope.end, 0
    for ticket in _earlier_torn_tickets(scope, since, clients):
        arrival = end.branch.ending_of(ticket.id)
        if arrival is not None and arrival < since:
            last_arrival = max(last_arrival, arrival)
    for whole_bar in bars:
        bar = whole_bar.since(since)
        if bar is None:
            continue
        is_new = bar.attempts[0].number >= since or (
            _open_serial(end, bar.client, last_arrival + 1) != _open_serial(end, bar.client, since)
        )
        yield bar._replace(follows_tickets=last_arrival > 0 and is_new)


def _earlier_torn_tickets(scope: DiagramScope, since: int, clients: ClientNotes) -> list[Flight]:
    """Return the responses sent before ``since`` whose promise this run or the compared one breaks."""
    torn = {ticket.id: ticket for ticket in scope.other.tickets} | clients.torn
    return [ticket for ticket in torn.values() if ticket.cause < since]


def _open_serial(end: Moment, client: int, count: int) -> int:
    """Return the serial number of the request a client is waiting on after ``count`` events, or 0."""
    state = end.history.part_at(end.branch, client, count)
    if isinstance(state, Client) and state.operation:
        return state.operation.command.serial
    return 0


def _last_folded_index(hosts: Sequence[Host]) -> int:
    """Return the index up to which the logs agree, so that “…” can stand for these entries."""
    logs = [log for log in map(shown_log, hosts) if log.last_index]
    shared = min((log.last_common_index(logs[0]) for log in logs), default=0)
    known_terms = {log.term_at(shared) for log in logs} - {None}
    if len(known_terms) > 1:  # A snapshot hides a conflict.
        shared -= 1
    if len(logs) < len(hosts):  # A server with an empty log can still replace uncommitted entries.
        shared = min(shared, max(host.server.commit_index for host in hosts))
    if shared <= 1:  # Folding a single entry isn't worth it.
        return 0
    if all(log.last_index == shared for log in logs):
        return shared - 1  # The last entry keeps its tile, because the next commit may be about it.
    return shared


def _log_and_role(
    scope: DiagramScope, start: Moment, host: Host, last_folded: int
) -> list[LaneSign]:
    """Return a server's tiles and facts. A leader's crown comes before the entries from its own term."""
    state = lane_state(start, host.id, start.count)
    assert state is not None
    tiles = list(starting_tiles(scope, host, last_folded))
    facts = [LaneSign("fact", words) for words in _facts(scope, start, host, state)]
    if not isinstance(host.server.role, Leader):
        return tiles + facts
    own_tiles = [tile for tile in tiles if _is_from_current_term(tile, host)]
    signs = [tile for tile in tiles if tile not in own_tiles]
    if state.leads:
        harmed_at = rivalry_at(scope, host.id, host.server.current_term)
        signs.append(LaneSign("symbol", term=state.term, kind=Kind.WIN, harmed_at=harmed_at))
    return signs + own_tiles + facts


def _is_from_current_term(sign: LaneSign, host: Host) -> bool:
    is_entry = sign.form in ("tile", "unsaved")
    return is_entry and shown_log(host).term_at(sign.indexes[0]) == host.server.current_term


def _facts(scope: DiagramScope, start: Moment, host: Host, state: LaneState) -> Iterator[str]:
    """Yield what's unusual about a server, such as “crashed” or “disk full”."""
    role, log = host.server.role, host.server.log
    is_running_follower = state.is_up and isinstance(role, Follower)
    if state.role and not state.leads and not is_running_follower:
        yield state.role
    if scope.is_page and host.disk.full and not start.secrecy.hides_conclusions:
        yield "disk full"
    if isinstance(role, Leader) and role.tasks.reads and not start.secrecy.hides_clients:
        yield "read pending"
    if shows_log(start, host):
        members = members_after(start, log, log.last_index)
        if members and not members.has_vote(host.id):
            yield "not a voter"


def _agreements(start: Moment, arrows: Sequence[MessageArrow]) -> defaultdict[int, list[str]]:
    """Return what each server has agreed to in the open elections and reads, such as “voted for S2”."""
    hosts, name = start.state.hosts, start.naming.name
    words: defaultdict[int, list[str]] = defaultdict(list)
    for host in hosts.values():
        for counted, count in counts_at(start, host).items():
            if counted in _AGREEMENT_WORDS and shows_count(counted, start):
                for server in count.agreed:
                    if server != host.id:
                        words[server].append(_AGREEMENT_WORDS[counted].format(name(host.id)))
    if not shows_count(Counted.VOTES, start):
        return words
    for vote in _open_votes(start, arrows):
        words[vote.voter].append(f"voted for {name(vote.candidate)}")
        # Without the term, votes from two terms would look like two votes in one.
        if start.secrecy.shows_terms and vote.term != hosts[vote.voter].server.current_term:
            words[vote.voter].append(f"(term {vote.term})")
    return words


def _open_votes(start: Moment, arrows: Sequence[MessageArrow]) -> list[_Vote]:
    """Return the votes cast in the open elections, except the candidates' own."""
    open_terms, votes = _open_terms(start, arrows), set[_Vote]()
    for host in start.state.hosts.values():
        term, voted_for = host.server.current_term, host.server.voted_for
        if term in open_terms and voted_for and "voted_for" not in host.unknown:
            votes.add(_Vote(host.id, term, voted_for))
        # A voter may have moved on to a later term, and then only the candidate remembers its vote.
        if count := counts_at(start, host).get(Counted.VOTES):
            votes.update(_Vote(voter, term, host.id) for voter in count.agreed)
    return sorted(vote for vote in votes if vote.voter != vote.candidate)


def _open_terms(start: Moment, arrows: Sequence[MessageArrow]) -> set[int]:
    """Return the terms that have a candidate at the start, or a RequestVote message in the diagram."""
    terms = set[int]()
    for host in start.state.hosts.values():
        if isinstance(host.server.role, Candidate):
            terms.add(host.server.current_term)
    for arrow in arrows:
        if isinstance(arrow.flight.message, RequestVoteRequest | RequestVoteResponse):
            terms.add(arrow.flight.message.term)
    return terms
