"""Build roll calls: lists that say for each server what became of its vote, copy, confirmation or heartbeat.

Each function describes the moment of its argument ``past``. For an earlier moment, pass ``past.as_of(event)`` or
``past.before(event)``. A line *decides* if it explains the result, such as a missing vote in a lost election.
``roll_words.sum_up`` turns the deciding lines into a fragment for the sentences of an answer.
"""

from collections.abc import Callable, Collection, Iterable
from itertools import islice, takewhile

import attrs

from raftviz.core.explain.causes.causality_index import CANDIDATE, LEADER
from raftviz.core.explain.causes.fates import (
    FROM_LEADER,
    Exchange,
    Fate,
    exchange_at,
    exchange_of,
    exchanges_between,
    unsent_exchange,
)
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import roll_words as words
from raftviz.core.explain.pages.answer import RollCall, RollLine
from raftviz.core.explain.pages.roll_words import RollWording
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.moment_counts import (
    counts_at,
    event_counts,
    has_own_rule,
    hides_rules,
    known_cluster,
    waiting_leader,
    with_real_copies,
)
from raftviz.core.sim.quorum_counts import Counted, QuorumCount, count_quorum
from raftviz.core.sim.units import NEVER
from raftviz.raft import messages as raft
from raftviz.raft.extensions.reasons import LOSE_QUORUM
from raftviz.raft.reasons import REJECT_MISMATCH, REJECT_MISSING, WIN_ELECTION
from raftviz.raft.sentences import Phrase, say
from raftviz.raft.server import Candidate, Leader, PreCandidate, Server

_MOST_MISSED = 4
"""A line cites at most this many missed heartbeats, plus any earlier ones that a different action stopped."""

_PENDING = Fate.ON_ITS_WAY, Fate.BEING_SAVED, Fate.NEVER_SENT


def election_roll_call(past: RunPast, candidate: int, term: int = 0) -> RollCall | None:
    """Return the roll call of a server's last election or pre-vote, or of its election in ``term``.

    Return None if there was no such attempt. An attempt that is over is shown as it ended: with the win, the next
    timeout, a crash or a higher term. ``count.what`` says whether these are votes or pre-votes. If a recording does not
    contain the votes, ``count`` is None.
    """
    began = _attempt_began(past, candidate, term)
    if began < 0:
        return None
    first = past.as_of(began).host(candidate).server
    ends = (past.first_after((key, candidate), began) for key in ("role", "pre_asked"))
    end = began if type(first.role) is Leader else min((at for at in ends if at >= 0), default=-1)
    is_pre_vote = isinstance(first.role, PreCandidate)
    what = Counted.PRE_VOTES if is_pre_vote else Counted.VOTES
    term = first.current_term + (1 if is_pre_vote else 0)
    then = past if end < 0 else past.as_of(end)
    host = (past if end < 0 else past.before(end)).host(candidate)
    count = _votes(then, host.server, what, end)
    kind = raft.PreVoteRequest if is_pre_vote else raft.RequestVoteRequest
    wording = attrs.evolve(words.PRE_VOTES if is_pre_vote else words.VOTES, term=term)
    fact = "pre_granted" if is_pre_vote else "granted"

    def exchanges(voter: int) -> list[Exchange]:
        # With a repeated pre-vote or a bug, a counted response can belong to an earlier attempt.
        granted = then.index.facts.last((fact, candidate, voter), then.moment.count)
        counted = exchange_at(then, granted[0] if granted and granted[0] > began else end)
        if voter in count.agreed and counted and counted.receiver == voter:
            return [counted]
        found = exchanges_between(then, candidate, voter, began, (kind,))
        own = [exchange for exchange in found if _is_of_term(exchange, term)]
        # The first refusal decides, whatever becomes of its response.
        own = [
            _as_request(it) if it.agrees is False and it.fate is not Fate.REFUSED else it
            for it in own
        ]
        if not any(exchange.agrees for exchange in own):
            refusals = (exchange for exchange in own if exchange.agrees is False)
            own = sorted(refusals, key=lambda refusal: refusal.arrived)[:1] or own
        asked = past if end < 0 else past.before(end)
        return _agreed_first(then, own) or [unsent_exchange(asked, candidate, voter, (kind,))]

    label = say("{noun}[ in <term> {term}]", noun=say(wording.label), term=term)
    roll_call = _counted(then, wording, candidate, count, label, exchanges)
    if isinstance(then.host(candidate).server.role, Leader) and not count.is_reached:
        # A changed rule has let it win, so the responses decide, and not what is missing.
        heard = Fate.COUNTED, Fate.REFUSED
        lines = (
            attrs.evolve(it, decides=bool(it.events) and it.fate in heard) for it in roll_call.lines
        )
        roll_call = attrs.evolve(roll_call, lines=tuple(lines))
    return attrs.evolve(roll_call, count=None) if "votes" in host.unknown else roll_call


def copies_roll_call(
    past: RunPast, leader: int, index: int, later: RunPast | None = None
) -> RollCall | None:
    """Return the roll call of the copies of an entry during a server's last leadership, or None if it is unknown.

    If the leader has committed the entry, the roll call shows the moment of the commit. An entry of an earlier term is
    committed together with an entry of the leader's own term, whose index is then ``count.number``. If ``later`` is
    given, a copy in flight counts as lost if an already existing fault has stopped it by then.
    """
    commit, count = past.committed_at(leader, index), None
    until = past.leader_until(leader)
    if 0 <= past.leader_since(leader) <= commit and (until < 0 or commit <= until):
        past = past.as_of(commit)
        count = event_counts(past.moment, past.record(commit)).get(Counted.COPIES)
    elif until >= 0:
        past = past.before(until)
    host = past.host(leader)
    server = host.server
    is_leading = isinstance(server.role, Leader) and 0 < index <= server.log.last_index
    is_known = is_leading and host.unknown.isdisjoint(("log", "match_index"))
    if is_known and (
        count is None or (server.log.term_at(index) == server.current_term and not count.is_changed)
    ):
        own = _count(past, waiting_leader(past.moment, host) or server, Counted.COPIES, index)
        # If the commit has let the leader change the members, the earlier members have counted.
        count = own if count is None or own.members == count.members else count
    if count is None:
        return None
    index = count.number

    def exchanges(follower: int) -> list[Exchange]:
        confirmed = exchange_at(past, past.acknowledged_at(leader, follower, index))
        if confirmed and follower in count.agreed + count.miscounted:
            return [confirmed]
        return [followed(each) for each in _copies(past, leader, follower, index)]

    def followed(copy: Exchange) -> Exchange:
        if not (later and copy.request and copy.fate is Fate.ON_ITS_WAY):
            return copy
        ended = exchange_of(later, copy.request)
        is_doomed = ended.blamed and max(ended.blamed) < past.moment.count
        is_lost = ended.fate in (Fate.LOST, Fate.CRASHED) and ended.flight == copy.flight
        return ended if is_doomed and is_lost else copy

    label = say("copies of {index:entry}", index=index)
    return _counted(past, words.copies(index), leader, count, label, exchanges)


def missing_copy_roll_call(past: RunPast, leader: int, index: int, *servers: int) -> RollCall:
    """Return what has become of the requests with which a leader copies an entry to servers that lack it."""
    wording = words.copies(index)
    found = (_deciding(past, _copies(past, leader, server, index)) for server in servers)
    return RollCall(tuple(words.line_of(past, wording, each, decides=True) for each in found))


def commit_roll_call(past: RunPast, leader: int, index: int, since: int, *servers: int) -> RollCall:
    """Return what became of the requests, sent from the event ``since`` on, that tell ``servers`` of a commit."""
    types, end = (raft.AppendEntriesRequest,), past.first_after(("role", leader), since)

    def exchanges(server: int) -> list[Exchange]:
        forgot = past.index.facts.last(("commit", "fell", server), past.moment.count) or (-1, 0)
        sent = [
            _as_request(each)
            for each in exchanges_between(past, leader, server, since, types)
            if each.request
            and isinstance(request := each.request.message, raft.AppendEntriesRequest)
            and request.leader_commit >= index
        ]
        # What arrived before a crash is forgotten, and so is what became of earlier requests.
        if sent := [*takewhile(lambda each: not 0 <= each.arrived < forgot[0], sent)]:
            return _deciding(past, sent)
        unsent = unsent_exchange(
            past.as_of(end) if end >= 0 else past, leader, server, types, since
        )
        is_harmless = unsent.ended >= 0 and not _was_due(past, unsent)
        return [Exchange(leader, server, Fate.NEVER_SENT) if is_harmless else unsent]

    found = map(exchanges, servers)
    return RollCall(tuple(words.line_of(past, words.HEARTBEATS, it, decides=True) for it in found))


def read_roll_call(past: RunPast, leader: int) -> RollCall | None:
    """Return the roll call for the read that a leader has just answered, or else for its oldest waiting read."""
    last = past.moment.last
    counts = event_counts(past.moment, last) if last and last.part == leader else {}
    count = counts.get(Counted.READ) or counts_at(past.moment, past.host(leader)).get(Counted.READ)
    if count is None:
        return None

    def is_for_read(exchange: Exchange) -> bool:
        return bool(exchange.request and raft.round_of(exchange.request.message) >= count.number)

    def exchanges(follower: int) -> list[Exchange]:
        types, since = (raft.AppendEntriesRequest,), past.leader_since(leader)
        found = takewhile(is_for_read, exchanges_between(past, leader, follower, since, types))
        return [*found] or [unsent_exchange(past, leader, follower, types)]

    return _counted(past, words.READ, leader, count, say(words.READ.label), exchanges)


def contacts_roll_call(past: RunPast, leader: int) -> RollCall | None:
    """Return a roll call of which servers have responded to a leader since its last CheckQuorum check.

    If CheckQuorum has made the leader step down, the roll call shows the moment before that event.
    """
    until = past.leader_until(leader)
    if until >= 0 and not past.record(until).has(LOSE_QUORUM):
        return None
    past = past.before(until) if until >= 0 else past
    server = past.host(leader).server
    if not isinstance(server.role, Leader):
        return None
    count = _count(past, server, Counted.CONTACTS, agreed=server.role.tasks.heard | {leader})
    began = past.leader_since(leader)
    checked = max(began, past.last_change("checked quorum", leader))

    def exchanges(follower: int) -> list[Exchange]:
        if follower in count.agreed:
            found = exchanges_between(past, leader, follower, began, FROM_LEADER)
            heard = (each for each in found if each.fate in (Fate.COUNTED, Fate.REFUSED))
            return [next(heard, Exchange(leader, follower, Fate.COUNTED))]
        missed = [*exchanges_between(past, leader, follower, checked, FROM_LEADER)]
        return missed or [unsent_exchange(past, leader, follower, FROM_LEADER)]

    roll_call = _counted(past, words.CONTACTS, leader, count, say(words.CONTACTS.label), exchanges)
    return None if past.moment.history.is_recording else roll_call


def heartbeat_roll_call(
    past: RunPast, leader: int, *followers: int, with_responses: bool = False
) -> RollCall:
    """Return what became of a leader's heartbeats to each follower, since the last heartbeat that got through.

    Without ``followers``, all members are listed. A heartbeat that got through has the fate ``ARRIVED``, or ``COUNTED``
    if ``with_responses`` is true. The leader's crash or pause is blamed only if a heartbeat was due that the link would
    have carried. The deciding lines are those with missed or rejected heartbeats, or else all lines.
    """
    members = known_cluster(past.moment, leader).configuration_of(past.host(leader).server).members
    found = [
        _heartbeats(past, leader, follower, with_responses=with_responses)
        for follower in followers or sorted(members)
        if follower != leader
    ]
    is_missed = [main.fate not in (Fate.ARRIVED, Fate.COUNTED) for main, *_ in found]
    lines = (
        words.line_of(past, words.HEARTBEATS, exchanges, decides=missed or not any(is_missed))
        for exchanges, missed in zip(found, is_missed, strict=True)
    )
    return RollCall(tuple(lines))


# Count


def _count(
    past: RunPast,
    server: Server,
    what: Counted,
    number: int = 0,
    agreed: Collection[int] | None = None,
) -> QuorumCount:
    moment = past.moment
    count = count_quorum(known_cluster(moment, server.id), server, what, number, agreed=agreed)
    count = with_real_copies(moment, server, count)
    is_secret = hides_rules(moment) or has_own_rule(moment, what)
    return attrs.evolve(count, is_plain=False) if is_secret else count


def _attempt_began(past: RunPast, server: int, term: int) -> int:
    """Return the event in which a server last asked for votes or pre-votes, or asked for votes in ``term``, or -1.

    A server that is the only voter asks no other server, so the event of its win is returned.
    """
    facts, count = past.index.facts, past.moment.count
    if not term:
        asked = past.last_change("pre_asked", server)
        roles = takewhile(lambda fact: fact[0] >= asked, facts.backwards(("role", server), count))
        last = next((event for event, role in roles if role in (CANDIDATE, LEADER)), -1)
        if last < 0:
            return asked
        term = past.as_of(last).host(server).server.current_term
    for role in (Candidate, Leader):
        for event, who in facts.backwards((role.__name__, term), count):
            if who == server and (role is Candidate or past.record(event).has(WIN_ELECTION)):
                return event
    return -1


def _votes(past: RunPast, server: Server, what: Counted, end: int) -> QuorumCount:
    """Count a candidate's votes or pre-votes. If a vote ended the attempt in the event ``end``, include that vote."""
    if end < 0:
        return _count(past, server, what)
    record = past.record(end)
    if what is Counted.VOTES and record.has(WIN_ELECTION):
        count = event_counts(past.moment, record)[what]
        if count.is_reached or hides_rules(past.moment) or not isinstance(server.role, Candidate):
            return count
        # The votes were too few even for the changed rule, which can have counted the refusals.
        last = {record.event.flight.source} if isinstance(record.event, Delivered) else set()
        heard = _count(past, server, what, agreed={*count.agreed, *server.role.refused, *last})
        return heard if heard.is_reached else count
    if what is Counted.VOTES:
        return _count(past, server, what)
    granted = set(server.role.granted if isinstance(server.role, PreCandidate) else ())
    if isinstance(record.event, Delivered):
        response = record.event.flight
        if isinstance(response.message, raft.PreVoteResponse) and response.message.vote_granted:
            granted.add(response.source)
    return _count(past, server, what, agreed=granted)


def _counted(
    past: RunPast,
    wording: RollWording,
    asker: int,
    count: QuorumCount,
    label: Phrase,
    exchanges: Callable[[int], list[Exchange]],
) -> RollCall:
    """Return a roll call with a line for each voter. ``exchanges(voter)`` lists a voter's exchanges, latest first."""
    lines: list[RollLine] = []
    for voter in count.voters:
        is_counted = voter in count.agreed + count.miscounted
        is_missed = any(voter in group.voters and group.missing != 0 for group in count.groups)
        decides = is_counted if count.is_reached else is_missed and voter not in count.agreed
        if voter == asker:
            lines.append(words.own_line(past, wording, asker, is_counted=is_counted, count=count))
            continue
        found = exchanges(voter)
        if is_counted:
            answered = [each for each in found if each.fate in (Fate.COUNTED, Fate.REFUSED)]
            if wording is not words.READ:  # Only for a read is a refusal as good as an agreement.
                answered = [each for each in answered if each.agrees] or answered
            first = answered[-1] if answered else Exchange(asker, voter, Fate.COUNTED)
            found = [attrs.evolve(first, fate=Fate.COUNTED)]
        else:
            main, *others = _deciding(past, found)
            is_in_vain = main.fate is Fate.COUNTED
            found = [attrs.evolve(main, fate=Fate.ARRIVED) if is_in_vain else main, *others]
        lines.append(words.line_of(past, wording, found, decides=decides))
    return without_idle_causes(RollCall(tuple(lines), count, label))


def without_idle_causes(roll_call: RollCall) -> RollCall:
    """Let only the lines decide that are enough to explain a missing majority, and no fault that made no difference.

    Faults are tried alone first, then together with refusals and random losses, and last with pending messages.
    """
    count = roll_call.count
    missing = [line for line in roll_call.lines if line.decides and count and not count.is_reached]
    stopped = [line for line in missing if line.blamed]
    settled = [line for line in missing if line.blamed or line.fate not in _PENDING]
    causes = next((it for it in (stopped, settled, missing) if words.is_denied_by(count, it)), [])
    # Crashes count as one fault, because no crash of a voter matters more than another.
    faults: dict[object, list[RollLine]] = {}
    for line in sorted(stopped, key=lambda line: line.blamed, reverse=True):
        faults.setdefault(line.fate if line.fate is Fate.CRASHED else line.blamed, []).append(line)
    for fault in sorted(faults.values(), key=len):
        others = [line for line in causes if line not in fault]
        if words.is_denied_by(count, others):
            causes = others
    lines = (attrs.evolve(line, decides=line in causes) for line in roll_call.lines)
    return attrs.evolve(roll_call, lines=tuple(lines)) if causes else roll_call


# Choose the exchanges that a line tells


def _deciding(past: RunPast, exchanges: list[Exchange], most: int = 0) -> list[Exchange]:
    """Choose the exchanges that a line describes, from a list with the latest first.

    The main exchange is the latest one that is not futile (``_is_futile``). If it was stopped, is pending, came too late
    or was never sent, earlier stopped exchanges follow: until ``most`` are chosen, and then only those that blame a
    further action.
    A vote is followed by the refusal of a repeated request, if there is one.
    """
    main = next((each for each in exchanges if not _is_futile(past, each)), exchanges[0])
    chosen, blamed = [main], {*main.blamed}
    if main.is_stopped or main.fate in _PENDING or main.is_stale:
        for exchange in exchanges[exchanges.index(main) + 1 :]:
            if exchange.is_stopped and (len(chosen) < most or not blamed >= {*exchange.blamed}):
                chosen.append(exchange)
                blamed.update(exchange.blamed)
    if main.agrees and main.request and type(main.request.message) is raft.RequestVoteRequest:
        later = (it for it in exchanges if it.fate is Fate.REFUSED and it.arrived > main.arrived)
        chosen += islice(later, 1)
    return chosen


def _agreed_first(past: RunPast, exchanges: list[Exchange]) -> list[Exchange]:
    """Put the exchanges first in which the receiver agreed.

    Once a server has voted or stored an entry, it's the response that is missing, whatever happens to a retry.
    """
    agreed = [exchange for exchange in exchanges if exchange.agrees]
    if agreed and all(_is_futile(past, exchange) for exchange in agreed):
        return agreed
    return agreed + [exchange for exchange in exchanges if not exchange.agrees]


def _is_futile(past: RunPast, exchange: Exchange) -> bool:
    """Return whether a pending exchange is bound to fail, because a link is blocked or the receiver is not running."""
    if exchange.fate not in (Fate.ON_ITS_WAY, Fate.BEING_SAVED) or exchange.blamed:
        return False
    network, link = past.moment.network, (exchange.sender, exchange.receiver)
    is_blocked = network.loses_all(*link) or network.loses_all(*link[::-1])
    return is_blocked or not past.host(exchange.receiver).is_up


def _is_of_term(exchange: Exchange, term: int) -> bool:
    request = exchange.request
    return request is None or "term" in request.unknown or raft.term_of(request.message) == term


def _as_request(exchange: Exchange) -> Exchange:
    """Return the exchange without its response, so that its fate says only what became of the request."""
    if not exchange.concerns_response:
        return exchange
    fate = Fate.REFUSED if exchange.agrees is False else Fate.ARRIVED
    return attrs.evolve(
        exchange, fate=fate, response=None, concerns_response=False, ended=exchange.arrived,
        waits=False, blamed=(),
    )  # fmt: skip


def _copies(past: RunPast, leader: int, follower: int, index: int) -> list[Exchange]:
    """Return the exchanges in which a leader sent an entry to a follower, the latest first.

    If it never sent the entry, return exchanges that show why, such as an earlier request that was lost or rejected.
    """
    began = past.leader_since(leader)
    since = max(began, past.appended_at(leader, index))
    sent = exchanges_between(past, leader, follower, since, FROM_LEADER)
    # A rejection for a stale term is final, whatever becomes of its response.
    carrying = [_as_request(it) if it.is_stale else it for it in sent if _carries(it, index)]
    if _stores(past, follower, leader, index):
        # After many retries, the request that brought the entry is too old to be among those found.
        first = exchange_at(past, past.appended_at(follower, index))
        if first and first.sender == leader and first.sent >= since and first not in carrying:
            carrying.append(first)
        carrying = _agreed_first(past, carrying)
    if carrying:
        return carrying
    unsent = unsent_exchange(past, leader, follower, FROM_LEADER)
    waits_anyway = past.moment.network.is_whiteboard or past.host(leader).batch_us < NEVER
    since = since if waits_anyway else began
    earlier = [*exchanges_between(past, leader, follower, since, FROM_LEADER)]
    unconfirmed = [*takewhile(lambda exchange: exchange.fate is not Fate.COUNTED, earlier)]
    # The response to a heartbeat does not confirm the last copy, for which the leader can still wait.
    if past.acknowledged_at(leader, follower, index - 1) < 0:
        unconfirmed += [it for it in earlier if it.request and raft.entries_of(it.request.message)][
            :1
        ]
    failed = next((it for it in unconfirmed if it.is_stopped or it.agrees is False), None)
    if failed is None or unsent.fate is Fate.BEING_SAVED:
        return [unsent]
    return [unsent, failed] if failed.is_stopped else [failed]


def _stores(past: RunPast, follower: int, leader: int, index: int) -> bool:
    """Return whether a follower's log or snapshot has the entry that a leader has at this index."""
    if follower not in past.moment.servers:
        return False
    own, leaders = (shown_log(past.host(server)) for server in (follower, leader))
    term = own.term_at(index)
    return index <= own.snapshot_index or (term is not None and term == leaders.term_at(index))


def _carries(exchange: Exchange, index: int) -> bool:
    match exchange.request and exchange.request.message:
        case raft.AppendEntriesRequest(entries=entries):
            return bool(entries) and entries[0].index <= index <= entries[-1].index
        case raft.InstallSnapshotRequest(last_included_index=last):
            return index <= last
    return False


def _heartbeats(
    past: RunPast, leader: int, follower: int, *, with_responses: bool
) -> list[Exchange]:
    """Return the exchanges for a follower's line: the heartbeats that were stopped, then the last that got through."""
    since = past.leader_since(leader)
    sent: Iterable[Exchange] = exchanges_between(past, leader, follower, since, FROM_LEADER)
    missed, heard = list[Exchange](), list[Exchange]()
    for exchange in map(_as_heartbeat, sent if with_responses else map(_as_request, sent)):
        if not (exchange.is_stopped or exchange.fate in (Fate.ON_ITS_WAY, Fate.BEING_SAVED)):
            heard.append(exchange)
            break
        missed.append(exchange)
    unsent = unsent_exchange(past, leader, follower, FROM_LEADER, since)
    if unsent.ended >= 0:
        if _was_due(past, unsent):
            missed.insert(0, unsent)
        unsent = Exchange(leader, follower, Fate.NEVER_SENT)
    if stopped := [exchange for exchange in missed if exchange.is_stopped]:
        if stopped[0].concerns_response:  # This heartbeat has replaced those that were lost.
            stopped = [exchange for exchange in stopped if exchange.concerns_response]
        return _deciding(past, stopped, _MOST_MISSED) + heard
    if heard and past.leader_until(leader) >= 0 and past.host(leader).is_up and not missed:
        return [unsent, *heard]
    return heard or missed[:1] or [unsent]


def _as_heartbeat(exchange: Exchange) -> Exchange:
    """Count a heartbeat that failed the log check as a success, because it still reset the follower's timer."""
    reason = exchange.reason.reason if exchange.reason else None
    if exchange.fate is not Fate.REFUSED or reason not in (REJECT_MISSING, REJECT_MISMATCH):
        return exchange
    fate = Fate.COUNTED if exchange.concerns_response else Fate.ARRIVED
    return attrs.evolve(exchange, fate=fate, reason=None)


def _was_due(past: RunPast, unsent: Exchange) -> bool:
    """Return whether a crashed or paused leader would otherwise have got a heartbeat to the receiver by now."""
    host, network = past.record(unsent.ended).before, past.moment.network
    link = unsent.sender, unsent.receiver
    if not (isinstance(host, Host) and isinstance(host.server.role, Leader)):
        return False
    if unsent.receiver not in host.server.role.match_index and "match_index" not in host.unknown:
        return False
    if network.is_cut(*link) and past.network_after(unsent.ended).is_cut(*link):
        return False
    arrives_us = host.timer_us + network.quality_of(*link).latency_us[0]
    has_timer = host.timer_us < NEVER
    return past.host(unsent.receiver).is_up and (arrives_us <= past.moment.time_us or not has_timer)
