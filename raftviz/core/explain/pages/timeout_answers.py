"""Answer why a server has timed out, and why it has not."""

from itertools import groupby, islice, takewhile

import attrs

from raftviz.core.explain.causes.blames import action_of, blame_for_stop, cause_words
from raftviz.core.explain.causes.causality_index import CANDIDATE, PRE_CANDIDATE
from raftviz.core.explain.causes.fates import Fate, exchange_of
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages.answer import RollCall, WhyAnswer
from raftviz.core.explain.pages.election_words import UNSAID, changed_rule, page, tell
from raftviz.core.explain.pages.roll_calls import election_roll_call, heartbeat_roll_call
from raftviz.core.explain.pages.roll_words import ExchangeLine, WhyFragment, line_of, sum_up
from raftviz.core.reason_words.table import reason_title
from raftviz.core.sim.actions.cluster import ChangeMembers
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.events import ActionPerformed, TimedOut
from raftviz.core.sim.units import NEVER, duration_words
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.messages import AppendEntriesRequest, term_of
from raftviz.raft.sentences import NOTHING_SAID, Phrase, split_reason
from raftviz.raft.server import Follower

_MOST_READ = 100
"""The number of heartbeats or actions after which a search gives up."""

_UNRECORDED = "it didn't get a <heartbeat> in time, as far as the recording shows"


def attempts(past: RunPast, server: int) -> list[int]:
    """Return the events in which a server became a candidate or pre-candidate, the latest first.

    Only its last series of attempts counts, during which it was never a follower or a leader.
    """
    changes = past.index.facts.backwards(("role", server), past.moment.count)
    periods = groupby(changes, lambda change: change[1] in (CANDIDATE, PRE_CANDIDATE))
    series = next((period for is_running, period in periods if is_running), ())
    return [event for event, _ in series]


def awaited_leader(past: RunPast, server: int) -> int:
    """Return the server whose heartbeats a follower waits for, or 0."""
    state = past.host(server).server
    elected = past.index.facts.last(("Leader", state.current_term), past.moment.count)
    running = leader_of(past.moment.state.hosts)
    known = state.leader_id or (elected[1] if elected else 0)
    if not known and running and running.server.current_term >= state.current_term:
        known = running.id
    return known if known != server and known in past.moment.servers else 0


def has_timer(past: RunPast, server: int) -> bool:
    """Return whether the times of a server's timer are known."""
    host = past.host(server)
    is_simulated = not (past.moment.history.is_recording or past.moment.network.is_whiteboard)
    return is_simulated and host.timer_us < NEVER


def next_timeout(past: RunPast, server: int) -> Phrase:
    """Say when a server times out."""
    if past.is_over or not has_timer(past, server):
        return NOTHING_SAID
    when = past.moment.history.times.when("at", past.host(server).timer_us, 0)
    template = "{me}'s election <timeout> will expire{when} unless something resets its timer."
    return past.say(template, me=server, when=when)


def removal(past: RunPast, leader: int, server: int) -> WhyFragment:
    """Say which membership change took away a server's vote, if the log of ``leader`` contains such a change."""
    changes = (
        (0, past.moment.history.cluster.configuration),
        *past.host(leader).server.log.configurations,
    )
    without = [*takewhile(lambda change: not change[1].has_vote(server), reversed(changes))]
    if not 0 < len(without) < len(changes) or (
        server != leader and server in changes[-1][1].members
    ):
        return UNSAID
    entry = past.appended_at(leader, without[-1][0])
    actions = islice(past.moment.branch.act_numbers(0, entry + 1), _MOST_READ)
    entry = next((at for at in actions if type(action_of(past.record(at))) is ChangeMembers), entry)
    owner = "your" if past.moment.is_by_user(max(entry, 0)) else "the"
    template = "{owner} membership change{when} removed {me}"
    told = tell(past, template, entry, owner=owner, when=past.when(entry), me=server)
    is_action = entry >= 0 and action_of(past.record(entry))
    return attrs.evolve(told, blamed=(entry,)) if is_action and server != leader else told


def timeout_cause(past: RunPast, event: int) -> tuple[WhyFragment, RollCall | None]:
    """Return the fragment that says why a server ran for election in an event, and the messages that it missed."""
    record, then = past.record(event), past.before(event)
    me = record.part
    if asked := record.find(extensions.TAKE_OVER):
        return WhyFragment(split_reason(reason_title(asked))[1], (event,)), None
    if isinstance(record.event, ActionPerformed):
        who = "you" if past.moment.is_by_user(event) else "a scripted action"
        return tell(past, "{who} forced its election <timer> to expire", event, who=who), None
    if not isinstance(then.host(me).server.role, Follower):
        return tell(past, "it hadn't won in time"), election_roll_call(then, me)
    if not isinstance(record.event, TimedOut) or past.moment.history.is_from_logs:
        return tell(past, _UNRECORDED), None
    leader = awaited_leader(then, me)
    return _silence(then, leader, me) if leader else _unknown_leader(then, me)


def _unknown_leader(past: RunPast, me: int) -> tuple[WhyFragment, RollCall | None]:
    if running := leader_of(past.moment.state.hosts):
        sent = heartbeat_roll_call(past, running.id, me)
        if (missed := sum_up(past, sent, 16)).blamed:
            return tell(past, "it didn't know of a <leader> and {missed}", missed=missed), sent
    return tell(past, "it didn't know of a <leader> and no <heartbeat> reset its timer"), None


def _silence(past: RunPast, leader: int, me: int) -> tuple[WhyFragment, RollCall | None]:
    """Return a fragment that says why no heartbeat reset the timer of ``me``, and the roll call that shows it."""
    roll_call, reset = heartbeat_roll_call(past, leader, me), past.host(me).timer_cause
    (line,) = roll_call.lines
    assert isinstance(line, ExchangeLine)
    main = line.exchanges[0]
    if main.fate is Fate.UNKNOWN:
        return tell(past, _UNRECORDED), roll_call
    is_sent = main.request is not None
    if not (is_sent and main.ended > reset) and (removed := removal(past, leader, me)):
        template = "{removed} and {leader} stopped sending it <heartbeats>"
        return tell(past, template, removed=removed, leader=leader), None
    if has_timer(past, me) and main.arrived > reset:
        template = "{leader}'s <heartbeat> didn't reset its timer"
        is_rejected = past.record(main.arrived).has(why.REJECT_MISSING, why.REJECT_MISMATCH)
        if is_rejected and changed_rule(past, me):
            template = "it rejected {leader}'s request, and its changed rule didn't reset its timer"
        return tell(past, template, main.arrived, leader=leader), roll_call
    if main.fate is Fate.ARRIVED or (is_sent and 0 <= main.ended < reset):
        template = "{leader}'s next <heartbeat> didn't arrive in time"
        return tell(past, template, leader=leader), None
    end = past.leader_until(leader)
    has_mattered = end >= 0 and not all(
        it.moment.network.is_cut(leader, me) for it in (past.as_of(end), past)
    )
    crash = blame_for_stop(past.as_of(end), leader) if has_mattered else ()
    if crash and main.fate is Fate.NEVER_SENT and not line.blamed:
        template = "the <heartbeats> stopped {crash}"
        ended = tell(past, template, end, crash=cause_words(past, *crash, link="when"))
        return attrs.evolve(ended, blamed=crash), roll_call
    if main.fate is Fate.NEVER_SENT and (running := leader_of(past.moment.state.hosts)):
        newer = heartbeat_roll_call(past, running.id, me)
        roll_call = newer if newer.lines and newer.lines[0].blamed else roll_call
    return sum_up(past, roll_call, 22), roll_call


def first_timeout(past: RunPast, server: int) -> WhyFragment:
    """Say why a server began the first of its latest consecutive elections."""
    if not (events := attempts(past, server)):
        return UNSAID
    first, record = events[-1], past.record(events[-1])
    cause, missed = timeout_cause(past, first)
    template = "{me} timed out <because> {cause}"
    if record.has(extensions.TAKE_OVER):
        template = "{me} started the <election> <because> {cause}"
    elif not (missed or cause.events) and past.before(first).host(server).server.current_term == 0:
        rivals = past.index.facts.last(("Candidate", 1), first)
        template = template if rivals else "{me} was the first to start an <election>"
    return tell(past, template, first, me=server, cause=cause)


def blocked_heartbeats(past: RunPast, me: int) -> RollCall | None:
    """Return the roll call of a leader's heartbeats, if an action kept them from a candidate during this election.

    A heartbeat with a stale term wouldn't end the election, so it counts only if this silence began the elections.
    """
    began, term = past.last_change("role", me), past.host(me).server.current_term
    origin = {*first_timeout(past, me).blamed}
    for leader in sorted(past.moment.servers, key=past.leader_since, reverse=True):
        if leader == me or past.leader_since(leader) < 0:
            continue
        (line,) = heartbeat_roll_call(past, leader, me).lines
        assert isinstance(line, ExchangeLine)
        blocked = [
            sent
            for sent in line.exchanges
            if sent.request and sent.blamed and sent.ended > began
            if term_of(sent.request.message) >= term or origin & {*line.blamed}
        ]
        if blocked:
            return RollCall((line_of(past, line.wording, blocked, decides=True),))
    return None


def timed_out(past: RunPast, event: int) -> WhyAnswer:
    """Say what has become of the heartbeats before a server ran for election."""
    record = past.record(event)
    me, then = record.part, past.before(event)
    if started := record.find(extensions.START_AFTER_PRE_VOTES):
        fact = WhyFragment(reason_title(started), (event,))
        return page(fact, first_timeout(then, me), rule=started.reason)
    cause, roll_call = timeout_cause(past, event)
    host, template = then.host(me), "{me} timed out <because> {cause}"
    if record.has(extensions.TAKE_OVER):
        template = "{me} started the election <because> {cause}"
    more = UNSAID
    if roll_call and not isinstance(host.server.role, Follower):
        more = sum_up(then, roll_call)
    elif isinstance(record.event, TimedOut) and has_timer(then, me):
        waited = "it had waited for its full election <timeout> of {whole}"
        more = tell(past, waited, **_timer_words(then, me))
    because = record.find(extensions.ASK_PRE_VOTES, extensions.TAKE_OVER)
    rule = because.reason if because else why.START_ELECTION
    fact = tell(past, template, event, me=me, cause=cause)
    return page(fact, more, rule=rule, roll_call=roll_call)


def no_timeout(past: RunPast, me: int) -> WhyAnswer:
    """Say why a follower starts no election at the moment."""
    host, leader = past.host(me), awaited_leader(past, me)
    reset, rule = host.timer_cause, why.HEAR_HEARTBEAT
    declined = extensions.HAS_NO_VOTE, extensions.DOES_NOT_CAMPAIGN
    if 0 <= reset < past.moment.count and (because := past.record(reset).find(*declined)):
        return page(WhyFragment(reason_title(because), (reset,)), rule=because.reason)
    if past.moment.network.is_whiteboard:
        template = "on the whiteboard, <timers> don't run, so it takes a move to make {me} time out"
        return page(tell(past, template, me=me), rule=why.START_ELECTION)
    waiting = tell(past, "{me}'s election <timeout> hasn't expired yet", me=me)
    if has_timer(past, me):
        template = "{me}'s election <timeout> is {whole}, and it has waited {passed} so far"
        waiting = tell(past, template, reset, me=me, **_timer_words(past, me))
    if not leader:
        return page(waiting, rule=why.START_ELECTION, what_follows=next_timeout(past, me))
    sent = heartbeat_roll_call(past, leader, me)
    is_open = past.host(leader).is_up and not past.moment.network.is_cut(leader, me)
    (line,) = sent.lines
    assert isinstance(line, ExchangeLine)
    # With a bug, a heartbeat that the follower rejects leaves its timer running.
    is_reset = not has_timer(past, me) or line.exchanges[0].arrived <= reset
    if is_open and is_reset and line.fate is Fate.ARRIVED and not removal(past, leader, me):
        answered = heartbeat_roll_call(past, leader, me, with_responses=True)
        template = (
            "{leader}'s <heartbeats> still reach {me}, and each one resets its election <timer>"
        )
        arriving = tell(past, template, reset, leader=leader, me=me)
        template = "{lost}, but responses don't affect the <timer>"
        if past.moment.network.is_cut(me, leader):
            template = "{lost}, but the other direction still works"
        lost = tell(past, template, lost=_stopped(past, answered))
        return page(arriving, lost, rule=rule, roll_call=answered if lost else sent)
    earlier = UNSAID
    if reset >= 0 and sent.lines[0].fate is not Fate.ARRIVED:
        then = past.as_of(reset)
        lost = _stopped(then, heartbeat_roll_call(then, leader, me, with_responses=True))
        if {*lost.blamed} - {*sent.lines[0].blamed} and not heartbeat_roll_call(
            then, leader, me
        ).lines[0].blamed:
            earlier = tell(past, "before that, {lost}", lost=lost)
    missed = UNSAID if sent.lines[0].fate is Fate.ARRIVED else sum_up(past, sent)
    missed = removal(past, leader, me) or missed
    return page(
        waiting, missed, earlier, rule=rule, roll_call=sent, what_follows=next_timeout(past, me)
    )


def _timer_words(past: RunPast, me: int) -> dict[str, str]:
    host = past.host(me)
    ends = {"passed": past.moment.time_us, "whole": host.timer_us}
    return {key: duration_words(end_us - host.timer_from_us) for key, end_us in ends.items()}


def _stopped(past: RunPast, roll_call: RollCall) -> WhyFragment:
    """Sum up a roll call, if an action has stopped one of its responses."""
    lines = (line for line in roll_call.lines if isinstance(line, ExchangeLine))
    is_stopped = any(line.blamed and line.exchanges[0].concerns_response for line in lines)
    return sum_up(past, roll_call) if is_stopped else UNSAID


def end_of_gap(past: RunPast, leader: int, me: int, loss: int) -> int:
    """Return the event in which a follower first heard from its leader after the message loss ``loss``, or -1."""
    key = AppendEntriesRequest, leader, me
    sent = past.index.facts.forwards(key, past.record(loss).cause + 1, past.moment.count)
    for number, flight_id in islice(sent, _MOST_READ):
        flight = next(each for each in past.record(number).flights if each.id == flight_id)
        if (arrived := exchange_of(past, flight).arrived) > loss:
            return arrived
    return -1


def survived_gap(past: RunPast, me: int, heard: int) -> WhyAnswer:
    """Say why a follower did not time out before it heard its leader again in the event ``heard``."""
    then, leader = past.before(heard), past.as_of(heard).host(me).server.leader_id
    host, roll_call = then.host(me), heartbeat_roll_call(then, leader, me)
    template = "{me} heard from {leader} again after {passed}, before its {whole} election <timeout> expired"
    timer = _timer_words(then, me)
    gap = tell(past, template, heard, host.timer_cause, me=me, leader=leader, **timer)
    return page(gap, sum_up(then, roll_call), rule=why.HEAR_HEARTBEAT, roll_call=roll_call)
