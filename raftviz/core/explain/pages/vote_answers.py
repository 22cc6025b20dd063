"""Answer why a candidate has won or has not, from the roll call of its votes."""

import attrs

from raftviz.core.explain.causes.fates import Fate, exchange_of, exchanges_between
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages.answer import RollCall, WhyAnswer
from raftviz.core.explain.pages.answer_form import MOST_WORDS
from raftviz.core.explain.pages.election_failures import (
    candidates_of,
    failed_before,
    refusal_cause,
    timing_cause,
)
from raftviz.core.explain.pages.election_words import (
    UNSAID,
    changed_rule,
    page,
    raft_would_grant,
    tell,
    vote_requests,
    word_count,
)
from raftviz.core.explain.pages.leader_answers import leaders
from raftviz.core.explain.pages.roll_calls import (
    election_roll_call,
    without_idle_causes,
)
from raftviz.core.explain.pages.roll_words import (
    VOTES,
    ExchangeLine,
    WhyFragment,
    is_denied_by,
    line_of,
    prevents_majority,
    sum_up,
)
from raftviz.core.explain.pages.timeout_answers import (
    attempts,
    blocked_heartbeats,
    first_timeout,
    next_timeout,
)
from raftviz.core.reason_words.table import reason_title
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.fault_reasons import APPOINTED
from raftviz.core.sim.host import Status
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.quorum_counts import Counted, QuorumCount
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.messages import RequestVoteRequest, term_of
from raftviz.raft.sentences import NOTHING_SAID
from raftviz.raft.server import Candidate, Leader, PreCandidate


def candidates(past: RunPast) -> list[int]:
    """Return the running servers that ask for votes or pre-votes."""
    hosts = past.moment.state.hosts.values()
    return [
        it.id for it in hosts if it.is_up and isinstance(it.server.role, Candidate | PreCandidate)
    ]


def won(past: RunPast, event: int) -> WhyAnswer:
    """Say which votes have made a server the leader, and why the election began."""
    record, then = past.record(event), past.as_of(event)
    me, term = record.part, then.host(record.part).server.current_term
    roll_call, naming = election_roll_call(then, me, term), past.moment.naming
    count = roll_call.count if roll_call and record.has(why.WIN_ELECTION) else None
    if count is None:
        because = record.find(why.WIN_ELECTION, why.STAY_LEADER, APPOINTED)
        untold = tell(past, "the recording doesn't show who <voted> for {me}", event, me=me)
        fact = WhyFragment(reason_title(because), (event,)) if because else untold
        return page(
            fact, changed_rule(then, me), rule=because.reason if because else why.WIN_ELECTION
        )
    others = [voter for voter in count.agreed if voter != me]
    refusers = {it.receiver for it in vote_requests(roll_call) if it.agrees is False} & {*others}
    template = "{voters} <voted> for {me}" if others else "{me} counted only its own <vote>"
    if refusers:
        others, template = [*refusers], "{voters} <voted> no, but {me} counted that as a yes"
    elif count.is_plain and count.is_reached and others:
        own = ", including its own" if me in count.agreed else ""
        template += f", so {{me}} had the {{needed}} votes it needed{own}"
    fact = tell(
        past, template, event, me=me, voters=naming.mentions(others), needed=count.needed_text
    )
    stale = _stale_vote(then, me, term) or _repeated_votes(then, me, count)
    is_odd = stale or refusers or not _has_majority(count)
    failed, began = failed_before(past, term), first_timeout(then, me)
    if failed:
        began = tell(past, "earlier, {began}", began=began) if began.blamed else UNSAID
    bug = changed_rule(then, me) if is_odd else UNSAID
    causes = stale, bug, failed, began, _deposed(past, me, term)
    return page(fact, *causes, rule=why.WIN_ELECTION, roll_call=roll_call)


def _has_majority(count: QuorumCount) -> bool:
    return all(2 * len(group.agreed) > len(group.voters) for group in count.groups)


def _stale_vote(past: RunPast, me: int, term: int) -> WhyFragment:
    """Name a vote of an earlier term that a bug has let a candidate count."""
    facts, count = past.index.facts, past.moment.count
    granted = (facts.last(("granted", me, voter), count) for voter in past.moment.servers)
    for event in (count - 1, *(fact[0] for fact in granted if fact)):
        because = past.record(event).find(why.COUNT_VOTE, why.WIN_ELECTION)
        values = because.values if because else {}
        if (values.get("me"), values.get("term")) == (me, term) and "their_term" in values:
            template = "{other}'s <vote> was from an earlier <term> ({old})"
            return tell(past, template, event, other=values["other"], old=values["their_term"])
    return UNSAID


def _repeated_votes(past: RunPast, me: int, count: QuorumCount) -> WhyFragment:
    """Name the voters whose votes a bug has let a candidate count again."""
    voters = {voter for group in count.groups for voter in group.repeated}
    if not voters or hides_rules(past.moment):
        return UNSAID
    template = "{me} counted the <vote> from {voters} more than once"
    return tell(past, template, me=me, voters=past.moment.naming.mentions(voters))


def _deposed(past: RunPast, me: int, term: int) -> WhyFragment:
    """Name the leader that stepped down because it received this candidate's higher term."""
    for server in past.moment.servers:
        end = past.leader_until(server)
        because = past.record(end).find(why.STEP_DOWN) if end >= 0 else None
        if because and (because.values.get("other"), because.values.get("term")) == (me, term):
            template = "{me}'s higher <term> forced {leader} to step down"
            return tell(past, template, end, me=me, leader=server)
    return UNSAID


def _tally(past: RunPast, me: int, roll_call: RollCall, *, is_over: bool) -> WhyFragment:
    count = roll_call.count
    if count is None:
        return tell(past, "the recording doesn't show which <votes> {me} counted", me=me)
    template = "{me} {has} only {agreed} of the {needed} {noun} it {needs}"
    if not count.is_plain or count.is_reached:
        template = "{me} {has} {noun} from {voters} but {has}n't won"
        if count.agreed == (me,):
            template = "{me} {has} only its own <vote> and {has}n't won"
    elif count.members.outgoing:
        template = "{me} {has} {noun} only from {voters} but {needs} {needed} voters"
    return tell(
        past,
        template,
        me=me,
        has="had" if is_over else "has",
        needs="needed" if is_over else "needs",
        agreed=len(count.agreed),
        needed=count.needed_text,
        voters=past.moment.naming.mentions(count.agreed),
        noun=past.say("pre-<votes>" if count.what is Counted.PRE_VOTES else "<votes>"),
    )


def _previous(past: RunPast, me: int) -> tuple[RunPast, RollCall | None]:
    """Return the past just before a candidate's present attempt, and the roll call of its previous attempt.

    The roll call is None unless the present attempt is a direct retry.
    """
    began = max(past.last_change("role", me), past.last_change("pre_asked", me))
    then = past.before(began)
    is_retry = me in candidates(then) and not past.record(began).has(
        extensions.START_AFTER_PRE_VOTES
    )
    return then, election_roll_call(then, me) if began >= 0 and is_retry else None


def _taken_votes(past: RunPast, me: int, roll_call: RollCall) -> dict[int, int]:
    """Return the voters that voted for another candidate while this candidate's request is still in flight.

    The result maps each of these voters to the event of its vote.
    """
    state = past.host(me).server
    flying = (
        it for it in vote_requests(roll_call) if it.fate is Fate.ON_ITS_WAY and it.arrived < 0
    )
    voters = (past.host(it.receiver).server for it in flying if it.receiver in past.moment.servers)
    return {
        it.id: past.last_change("vote", it.id)
        for it in voters
        if isinstance(state.role, Candidate)
        and it.current_term == state.current_term
        and it.voted_for not in (0, me)
    }


def _wrong_refusals(past: RunPast, roll_call: RollCall) -> WhyFragment:
    """Name the deciding refusals that came from a changed rule, where Raft would have granted the vote."""
    lines = [line for line in roll_call.lines if line.decides and isinstance(line, ExchangeLine)]
    refused = [it for line in lines for it in line.exchanges if it.fate is Fate.REFUSED]
    wrong = {it.receiver: it.arrived for it in refused if raft_would_grant(past, it.arrived)}
    if not wrong:
        return UNSAID
    is_repeat = all(line.exchanges[0].agrees for line in lines if line.server in wrong)
    request = "duplicate request" if is_repeat else "request"
    template = "Raft would have granted the {request} that {voters} refused"
    voters = past.moment.naming.mentions(wrong)
    return tell(past, template, *wrong.values(), request=request, voters=voters)


def _obstacles(past: RunPast, me: int, roll_call: RollCall) -> WhyFragment:
    """Say why a candidate's votes are missing.

    If its requests are still in flight, they may not show the cause yet. Then describe its previous
    election instead, if an action is blamed only for that election.
    """
    if taken := _taken_votes(past, me, roll_call):
        lines = (
            attrs.evolve(it, decides=it.decides and it.server not in taken)
            for it in roll_call.lines
        )
        others = sum_up(past, attrs.evolve(roll_call, lines=tuple(lines)), 20)
        template = "{voters} already <voted> for another <candidate>"
        voted = tell(past, template, *taken.values(), voters=past.moment.naming.mentions(taken))
        if is_denied_by(roll_call.count, (it for it in roll_call.lines if it.server in taken)):
            return voted
        return tell(past, "{voted}, and {others}", others=others, voted=voted) or voted
    summary = sum_up(past, roll_call)
    if me in candidates(past) and any(line.fate is Fate.ON_ITS_WAY for line in roll_call.lines):
        then, previous = _previous(past, me)
        earlier = sum_up(then, previous, 26) if previous else UNSAID
        if {*earlier.blamed} - {*summary.blamed}:
            return tell(past, "during its previous attempt, {earlier}", earlier=earlier)
    return summary


def _crashed_count(past: RunPast, roll_call: RollCall) -> WhyFragment:
    is_down = any(line.fate is Fate.CRASHED and line.decides for line in roll_call.lines)
    return tell(past, "crashed <servers> still count as cluster members") if is_down else UNSAID


def not_won(past: RunPast, me: int, term: int) -> WhyAnswer | None:
    """Say which votes a candidate lacks. If ``term`` is not 0, describe its past election in that term."""
    roll_call = election_roll_call(past, me, term)
    if roll_call is None:
        return None
    count, then, ending = roll_call.count, past, UNSAID
    if term:
        began = candidates_of(past, term)[me]
        if (end := past.first_after(("role", me), began)) >= 0:
            then, ending = past.before(end), _ending(past, me, end)
    is_pre_vote = count is not None and count.what is Counted.PRE_VOTES
    tally = _tally(past, me, roll_call, is_over=then.is_over)
    wrong = _wrong_refusals(past, roll_call)
    room = MOST_WORDS - word_count(tally, wrong, ending)
    if term and past.first_after(("Leader", term), -1) < 0:
        # The reasons of the refusals matter more than the ending.
        room = MOST_WORDS - word_count(tally, wrong)
        if word_count(sum_up(then, roll_call, 2 * MOST_WORDS)) > room:
            ending = refusal_cause(past, me, term, roll_call) or ending
            room -= word_count(ending)
    return page(
        tally,
        _stale_vote(then, me, then.host(me).server.current_term),
        sum_up(then, roll_call, room) if term or wrong else _obstacles(past, me, roll_call),
        wrong,
        changed_rule(then, me) if count and count.is_changed and _has_majority(count) else UNSAID,
        ending or _crashed_count(past, roll_call),
        UNSAID if term else _unaware_leader(past, me),
        rule=extensions.COUNT_PRE_VOTE if is_pre_vote else why.COUNT_VOTE,
        roll_call=roll_call,
        what_follows=NOTHING_SAID if term else next_timeout(past, me),
    )


def _unaware_leader(past: RunPast, me: int) -> WhyFragment:
    """Say that the latest leader still leads because it has not learned of this candidate's higher term, if so."""
    term = past.host(me).server.current_term
    for leader in leaders(past)[-1:]:
        if past.host(leader).server.current_term < term:
            template = "{me} will keep acting as the <leader> until it hears about <term> {term}"
            return tell(past, template, me=leader, term=term)
    return UNSAID


def _ending(past: RunPast, me: int, end: int) -> WhyFragment:
    """Say what has ended an election without a win."""
    happened, host = past.record(end).event, past.as_of(end).host(me)
    if host.status is Status.CRASHED:
        return tell(past, "then {me} crashed", end, me=me)
    if not isinstance(happened, Delivered):
        is_retry = me in candidates(past.as_of(end))
        return tell(past, "then {me} timed out", end, me=me) if is_retry else UNSAID
    template = "then {me} heard from the <leader>, {other}"
    if not host.server.leader_id:
        template = "then {me} saw a higher <term> from {other}"
    elif host.server.current_term == past.before(end).host(me).server.current_term:
        template = (
            "{me} gave up when it heard from the winner, {other}, but didn't change its <vote>"
        )
    return tell(past, template, end, me=me, other=happened.flight.source)


def rising_term(past: RunPast, me: int) -> WhyAnswer:
    """Say what keeps the leader's heartbeats from a candidate, or else why its last finished election failed."""
    then, roll_call = _previous(past, me)
    if roll_call:
        # If an action stopped a refusal, it would also have stopped a vote.
        refused = (it.request for it in vote_requests(roll_call) if it.fate is Fate.REFUSED)
        ended = (exchange_of(then, request) for request in refused if request)
        topic = attrs.evolve(VOTES, response="response")
        lost = {it.receiver: line_of(then, topic, [it], decides=True) for it in ended if it.blamed}
        lines = tuple(lost.get(line.server, line) for line in roll_call.lines)
        if prevents_majority(roll_call.count, lines):
            roll_call = without_idle_causes(attrs.evolve(roll_call, lines=lines))
    template = (
        "{me} keeps failing to win, and each timeout starts a new <election> with a higher <term>"
    )
    fact = tell(past, template, *attempts(past, me)[:2], me=me)
    room = MOST_WORDS - word_count(fact)
    missed = sum_up(then, roll_call, room - 2) if roll_call else UNSAID
    is_prevented = roll_call is not None and prevents_majority(roll_call.count, roll_call.lines)
    causes = timing_cause(past), tell(past, "last time, {missed}", missed=missed)
    if heartbeats := blocked_heartbeats(then, me):
        silence = sum_up(then, heartbeats, room - 7)
        if not (is_prevented and {*silence.blamed} <= {*missed.blamed}):
            unheard = tell(
                past, "it didn't hear from the <leader> <because> {silence}", silence=silence
            )
            causes, roll_call = (unheard, causes[1] if is_prevented else UNSAID), heartbeats
    return page(
        fact,
        *causes,
        rule=why.START_ELECTION,
        roll_call=roll_call,
        what_follows=next_timeout(past, me),
    )


def no_leader(past: RunPast) -> WhyAnswer:
    """Say why there is no leader: which votes the most promising candidate lacks, or that no election is running."""
    calls = {me: call for me in candidates(past) if (call := election_roll_call(past, me))}
    if not calls:
        return _no_election(past)

    def promise(me: int) -> tuple[int, int, int]:
        count, blamed = calls[me].count, {at for line in calls[me].lines for at in line.blamed}
        return len(count.agreed) if count else 0, past.host(me).server.current_term, len(blamed)

    me = max(calls, key=promise)
    tally = _tally(past, me, calls[me], is_over=False)
    template = "nobody has won yet, and {tally}" if calls[me].count else "{tally}"
    fact = tell(past, template, tally=tally)
    if timing := timing_cause(past):
        return page(fact, timing, _last_leader(past), rule=why.START_ELECTION, roll_call=calls[me])
    wrong = _wrong_refusals(past, calls[me])
    room = MOST_WORDS - word_count(fact, wrong)
    obstacles = sum_up(past, calls[me], room) if wrong else _obstacles(past, me, calls[me])
    ended = _last_leader(past, MOST_WORDS - word_count(fact, obstacles))
    return page(
        fact,
        obstacles,
        wrong,
        ended if {*ended.events}.isdisjoint(obstacles.blamed) else UNSAID,
        _crashed_count(past, calls[me]),
        rule=why.WIN_ELECTION,
        roll_call=calls[me],
    )


def _last_leader(past: RunPast, room: int = MOST_WORDS) -> WhyFragment:
    """Say how the latest leadership has ended. Add the cause if the fragment then has at most ``room`` words."""
    leader = max(past.moment.servers, key=past.leader_since)
    if past.leader_since(leader) < 0:
        return UNSAID
    leads = isinstance(past.host(leader).server.role, Leader)
    end = past.stopped_at(leader) if leads else past.leader_until(leader)
    host = past.as_of(end).host(leader)
    because = past.record(end).find(why.STEP_DOWN) if end >= 0 else None
    if because and isinstance(other := because.values.get("other"), int) and other:
        began = candidates_of(past.as_of(end), host.server.current_term).get(other, -1)
        terms = ["{other}'s higher <term>"]
        if began >= 0 and past.network_after(began).is_cut(leader, other):
            terms.insert(0, "the higher <term> {other} had reached while cut off")
        for term in terms:
            template = "the <leader>, {leader}, stepped down when it saw " + term
            if word_count(told := tell(past, template, end, leader=leader, other=other)) <= room:
                return told
    did = {Status.UP: "stepped down", Status.PAUSED: "was paused"}.get(
        host.status, host.status_word
    )
    template = "the last <leader>, {leader}, {did}{when}"
    return tell(past, template, end, leader=leader, did=did, when=past.when(end))


def _no_election(past: RunPast) -> WhyAnswer:
    running = [host for host in past.moment.state.hosts.values() if host.is_up]
    if not running:
        return page(tell(past, "no server is running"), _last_leader(past), rule=why.START_ELECTION)
    waiting = "a <follower> only starts an election when its <timeout> expires"
    if past.moment.network.is_whiteboard:
        waiting = "on the whiteboard, it takes a move to start an election"
    fact = tell(past, "{ended}, and there's no <election> in progress", ended=_last_leader(past))
    return page(
        fact
        or tell(past, "all <servers> start as <followers>, and there's no election in progress"),
        timing_cause(past) or tell(past, waiting),
        rule=why.START_ELECTION,
        what_follows=next_timeout(past, min(running, key=lambda host: host.timer_us).id),
    )


def other_vote(past: RunPast, me: int, leader: int) -> WhyAnswer:
    """Say why a server voted for itself or for another candidate, and not for the winner."""
    state, vote = past.host(me).server, past.last_change("vote", me)
    whom = "itself" if state.voted_for == me else past.moment.naming.mention(state.voted_for)
    template = "{me} <voted> for {whom}{when}"
    if state.voted_for == me:
        template = "{me} started its own <election>{when} and <voted> for itself"
    asked = exchanges_between(past, leader, me, 0, (RequestVoteRequest,))
    arrivals = (
        it.arrived
        for it in asked
        if it.request and term_of(it.request.message) == state.current_term
    )
    arrived = min((at for at in arrivals if at >= 0), default=-1)
    if arrived > vote:
        template += ", before {leader}'s request arrived{later}"
    roll_call = election_roll_call(past, leader, state.current_term)
    count = roll_call.count if roll_call else None
    voters = [voter for voter in count.agreed if voter != leader] if count else []
    names = past.moment.naming.mentions(voters)
    times = {"when": past.when(vote), "later": past.when(arrived)}
    return page(
        tell(past, template, vote, arrived, me=me, whom=whom, leader=leader, **times),
        tell(past, "a <vote> is saved to disk and lasts for the whole <term>, even after a crash"),
        tell(past, "{me} won with votes from {names}", me=leader, names=names)
        if voters
        else UNSAID,
        rule=why.REFUSE_VOTE_ALREADY_VOTED,
        roll_call=roll_call,
    )
