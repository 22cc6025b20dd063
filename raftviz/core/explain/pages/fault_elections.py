"""The timeouts and elections that have followed from a fault, or why no server has timed out."""

from collections.abc import Iterator

import attrs

from raftviz.core.explain.causes.blames import Blame, blame_for, blame_for_stop
from raftviz.core.explain.causes.fates import FROM_LEADER, Exchange
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.stopped_messages import PastFault, StoppedMessage
from raftviz.core.explain.event_words.count_text import concludes
from raftviz.core.explain.pages.election_words import refusals_for
from raftviz.core.explain.pages.fault_effects import (
    EffectRank,
    FaultEffect,
    leader_heard,
    with_other_actions,
)
from raftviz.core.explain.pages.roll_calls import election_roll_call
from raftviz.core.explain.pages.timeout_answers import attempts
from raftviz.core.sim.events import ActionPerformed, Delivered, TimedOut
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import event_counts
from raftviz.core.sim.quorum_counts import Counted
from raftviz.core.sim.units import NEVER, ms_text
from raftviz.raft import messages as raft
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import ASK_PRE_VOTES
from raftviz.raft.sentences import NOTHING_SAID, Phrase, Text, enumerated
from raftviz.raft.server import Follower, Leader
from raftviz.system.plurals import counted

_MOST_READ = 5_000
"""The number of events after which the search for the end of a timer gives up."""


# Missing heartbeats


@attrs.frozen
class _Silence:
    """A period in which a follower's election timer ran while a heartbeat of ``leader`` was missing.

    ``missed`` is the event that stopped the heartbeat. ``end`` is the event that ended the period, or -1.
    """

    leader: int
    host: Host
    missed: int
    end: int


def timer_effects(fault: PastFault) -> Iterator[FaultEffect]:
    """Describe the first timeout that a fault caused and the election after it, or say why no server timed out."""
    past = fault.past
    if past.moment.history.is_recording:
        return
    silences = [found for server in past.moment.servers if (found := _silence(fault, server))]
    if expired := [each for each in silences if _is_timeout(past, each.end)]:
        yield from _timeout_effects(fault, min(expired, key=lambda each: each.end))
    elif silences and any(
        past.network_after(at).is_whiteboard for at in (fault.number, past.moment.count - 1)
    ):
        text = past.say(
            "On the whiteboard, <timers> don't run, so servers never time out on their own."
        )
        yield FaultEffect(EffectRank.DETAIL, text, (fault.number,), why.START_ELECTION)
    elif running := [each for each in silences if each.end < 0]:
        yield _running_timer(past, min(running, key=lambda each: each.host.timer_us))
    elif heard := [each for each in silences if leader_heard(past, each.end) == each.leader]:
        first = heard[0]
        template = "{me} heard from {leader} again{when}."
        # The timer of a crashed or paused follower has not run during the silence.
        is_stopped = fault.stopped_host is not None and not fault.stopped_leader
        has_run = not is_stopped and first.host.timer_us < NEVER
        if has_run and past.when(first.end) and past.when(first.missed):
            template = (
                "{me} heard from {leader} again{when} after {gap} ms of silence, so its "
                "{timeout} ms <election> <timeout> didn't expire."
            )
        end_us = past.record(first.end).time_us
        text = _say_timer(past, first, template, end_us, past.when(first.end))
        events = first.end, first.host.timer_cause
        yield FaultEffect(EffectRank.IN_TIME, text, events, why.HEAR_HEARTBEAT)
    elif silences and isinstance(reset := past.record(silences[0].end).event, Delivered):
        template = "A message from {other} reset {me}'s <timer> before it expired."
        if past.as_of(silences[0].end).host(reset.flight.target).is_up:
            text = past.say(template, me=reset.flight.target, other=reset.flight.source)
            yield FaultEffect(EffectRank.IN_TIME, text, (silences[0].end,), why.START_ELECTION)


def _silence(fault: PastFault, server: int) -> _Silence | None:
    """Return the period without heartbeats that made a server time out, or else its last such period, or None."""
    past, found = fault.past, None
    for leader, term, missed, due_us in _missing_heartbeats(fault, server):
        if found and missed < found.end:
            continue
        start = missed
        if fault.stopped_host and fault.stopped_host.id == server:
            start = max(missed, fault.end)
        host = past.as_of(start).host(server)
        if not host.is_up or isinstance(host.server.role, Leader):
            continue
        end = _end_of_timer(past, host, start)
        # A heartbeat that the leader sent before it stopped can still reset the timer.
        while end and fault.stopped_leader and _was_sent_before(past, end, leader, fault.number):
            host = past.as_of(end).host(server)
            end = _end_of_timer(past, host, end)
        if end is None or host.server.current_term > term or due_us > host.timer_us:
            continue
        found = _Silence(leader, host, missed, end)
        if end < 0 or _is_timeout(past, end):
            break
    return found


def _missing_heartbeats(fault: PastFault, server: int) -> Iterator[tuple[int, int, int, int]]:
    """Yield each heartbeat that a fault kept from a server, as (leader, term, event that stopped it, time due)."""
    if (host := fault.stopped_leader) and server in host.server.as_leader.next_index:
        if not fault.past.network_after(fault.number).loses_all(host.id, server):
            yield host.id, host.server.current_term, fault.number, host.timer_us
        return
    for stopped in fault.of_type(*FROM_LEADER):
        if (flight := stopped.flight).target == server:
            yield flight.source, raft.term_of(flight.message), stopped.event, flight.arrives_us


def _end_of_timer(past: RunPast, host: Host, start: int) -> int | None:
    """Return the next event that sets or stops a host's timer, -1 if there is none, or None if that is unknown."""
    last = min(past.moment.count, start + _MOST_READ)
    for number, record in enumerate(past.moment.branch.records(start + 1, last), start + 1):
        after = record.after
        if record.part != host.id or not isinstance(after, Host):
            continue
        if not after.is_up or after.timer_cause != host.timer_cause:
            return number
    return -1 if last == past.moment.count else None


def _is_timeout(past: RunPast, event: int) -> bool:
    if event < 0 or not isinstance(past.record(event).event, TimedOut):
        return False
    return past.record(event).has(why.START_ELECTION, ASK_PRE_VOTES)


def _was_sent_before(past: RunPast, arrival: int, leader: int, event: int) -> bool:
    return leader_heard(past, arrival) == leader and past.record(arrival).cause < event


def _say_timer(past: RunPast, silence: _Silence, template: str, now_us: int, when: str) -> Phrase:
    host = silence.host
    gap, timeout = (ms_text(end_us - host.timer_from_us, 0) for end_us in (now_us, host.timer_us))
    return past.say(
        template, me=host.id, leader=silence.leader, gap=gap, timeout=timeout, when=when
    )


def _running_timer(past: RunPast, silence: _Silence) -> FaultEffect:
    host, what_follows = past.host(silence.host.id), NOTHING_SAID
    template = "{me} hasn't timed out yet because only {gap} ms of its {timeout} ms <election> <timeout> have passed."
    text = _say_timer(past, attrs.evolve(silence, host=host), template, past.moment.time_us, "")
    if concludes(past.moment):
        when = past.moment.history.times.when("at", host.timer_us, 0)
        template = "{me} will time out{when} unless a message resets its <timer>."
        what_follows = past.say(template, me=host.id, when=when)
    events = host.timer_cause, silence.missed
    return FaultEffect(EffectRank.RUNNING_TIMER, text, events, why.START_ELECTION, (), what_follows)


def _timeout_effects(fault: PastFault, silence: _Silence) -> Iterator[FaultEffect]:
    """Say that a follower timed out without heartbeats, and who won the election that followed."""
    past, me, leader, end = fault.past, silence.host.id, silence.leader, silence.end
    lost = past.index.facts.forwards(("lost", leader, me), silence.host.timer_cause, end)
    losses = {blame_for(past, loss): loss for loss, _ in lost}
    then = past.before(end)
    stop: Blame = ()
    if (stopped := then.stopped_at(leader)) > silence.missed:
        is_due = then.before(stopped).host(leader).timer_us < silence.host.timer_us
        if is_due and not then.moment.network.loses_all(leader, me):
            stop = blame_for_stop(then, leader)
    also, others = with_other_actions(fault, [*losses, stop])
    won, down = _next_win(fault, silence), past.first_after(("role", leader), silence.missed)
    winner = past.record(won).part if won >= 0 else 0
    template = "With no <heartbeats> arriving{also}, {me} timed out{when}"
    events = [end, silence.missed]
    because = past.record(down).find(why.STEP_DOWN) if down > end and winner != me else None
    series = attempts(past.as_of(down), me) if because and because.values.get("other") == me else []
    term = past.as_of(down).host(leader).server.current_term
    if end in series and past.as_of(series[0]).host(me).server.current_term == term:
        if term == silence.host.server.current_term + 1:
            template += ", and its higher <term> forced {leader} to step down"
        else:
            template += ", and its later <election> for <term> {term} forced {leader} to step down"
        events.append(down)
    text = past.say(template + ".", me=me, leader=leader, also=also, when=past.when(end), term=term)
    yield FaultEffect(
        EffectRank.TIMEOUT, text, (*events, *losses.values()), why.START_ELECTION, others
    )
    if won >= 0:
        asked = election_roll_call(past.before(won), me, silence.host.server.current_term + 1)
        refusals = refusals_for(asked, why.REFUSE_VOTE_LOG_BEHIND)
        yield _election(
            past, won, past.as_of(won).host(winner).server.current_term, leader, refusals
        )


def _next_win(fault: PastFault, silence: _Silence) -> int:
    """Return the event in which a server won an election as a result of the timeout after ``silence``, or -1."""
    # After another action, only the election that this timeout began is certainly an effect of the fault.
    past, term = fault.past, silence.host.server.current_term + 1
    actions = past.moment.branch.act_and_part_numbers(silence.end, past.moment.count)
    limit = min(
        (at for at in actions if past.record(at).part >= 0 and at != fault.end), default=NEVER
    )
    highest = past.highest_term
    for later in range(term, min(highest + 1, term + _MOST_READ)):
        won = past.first_after(("Leader", later), silence.end)
        me = past.record(won).part if won >= 0 else 0
        if me and ((later, me) == (term, silence.host.id) or won < limit):
            starts = (past.record(at).event for at in attempts(past.as_of(won), me))
            return -1 if any(isinstance(start, ActionPerformed) for start in starts) else won
    return -1


def _election(
    past: RunPast, won: int, term: int, old_leader: int, refusals: list[Exchange]
) -> FaultEffect:
    me, since = past.record(won).part, past.as_of(won).leader_since(old_leader)
    if refusals and (loser := refusals[0].sender) != me:
        template = "{other}'s log was behind, so {all} <voted> no, and {me} won <term> {term}."
        voters = past.moment.naming.mentions(it.receiver for it in refusals)
        text = past.say(template, all=voters, other=loser, me=me, term=term)
        return FaultEffect(EffectRank.ELECTION, text, (won, refusals[0].arrived), why.WIN_ELECTION)
    down = past.first_after(("role", old_leader), since) if me != old_leader else -1
    template, events = "{me} then won <term> {term}{votes}", [won]
    is_deposed = down >= 0 and past.record(down).has(why.STEP_DOWN)
    if is_deposed and past.as_of(down).host(old_leader).server.current_term == term:
        template += ", and {leader} stepped down when it saw the higher term"
        events.append(down)
    elif down < 0 and me != old_leader and past.host(old_leader).is_up:
        template += ", but {leader} still thinks it's the <leader>"
    text = past.say(template + ".", me=me, term=term, leader=old_leader, votes=_votes(past, won))
    return FaultEffect(EffectRank.ELECTION, text, tuple(events), why.WIN_ELECTION)


def _votes(past: RunPast, won: int) -> Text:
    count = event_counts(past.as_of(won).moment, past.record(won)).get(Counted.VOTES)
    if count is None or len(count.agreed) < 2:
        return ""
    me, mention = past.record(won).part, past.moment.naming.mention
    voters: list[Text] = [mention(voter) for voter in sorted(count.agreed) if voter != me]
    own = ["itself"] if me in count.agreed else []
    return past.say(" with <votes> from {all}", all=enumerated([*voters, *own]))


# Missing votes


def vote_effects(fault: PastFault) -> Iterator[FaultEffect]:
    """For each candidate, say how the last election ended in which the fault stopped a vote request or a vote."""
    latest: dict[int, StoppedMessage] = {}
    for stopped in fault.messages:
        flight = stopped.flight
        if isinstance(flight.message, raft.VOTE_REQUESTS):
            latest[flight.source] = stopped
        elif isinstance(flight.message, raft.RequestVoteResponse | raft.PreVoteResponse):
            latest |= {flight.target: stopped} if flight.message.vote_granted else {}
    for candidate, stopped in latest.items():
        if effect := _attempt(fault.past, candidate, stopped):
            yield effect


def _attempt(past: RunPast, me: int, stopped: StoppedMessage) -> FaultEffect | None:
    """Say whether the candidate ``me`` won the election in which a fault stopped this message."""
    message, then = stopped.flight.message, past
    term = raft.term_of(message)
    if isinstance(message, raft.PreVoteRequest | raft.PreVoteResponse):
        again = past.first_after(("pre_asked", me), stopped.event)
        then = past.before(again) if again >= 0 else past
        roll_call = election_roll_call(then, me)
    else:
        roll_call = election_roll_call(past, me, term)
    won = then.index.facts.last(("Leader", term), then.moment.count)
    if won and won[1] == me:
        template = "Even so, {me} won <term> {term}{votes}."
        text = past.say(template, me=me, term=term, votes=_votes(past, won[0]))
        return FaultEffect(EffectRank.REPLACED, text, (won[0],), why.WIN_ELECTION)
    count = roll_call.count if roll_call else None
    state = past.before(stopped.event).host(me).server
    has_given_up = isinstance(state.role, Follower) or state.current_term > term
    if count is None or count.is_reached or not count.is_plain or has_given_up:
        return None
    is_open = then is past and past.last_change("role", me) < stopped.event
    is_open = is_open and not past.host(me).server.leader_id and past.host(me).is_up
    text = past.say(
        "So far, {me} has {got} in <term> {term}, but it takes {needed} to win."
        if is_open
        else "{me} got only {got} in <term> {term} but needed {needed} to win.",
        me=me,
        term=term,
        got=counted(len(count.agreed), count.what.value),
        needed=count.needed_text,
    )
    return FaultEffect(EffectRank.NO_WIN, text, (stopped.event,), why.WIN_ELECTION)
