"""Answer why a client has no result yet (§8)."""

import attrs

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.request_attempts import commit_of, deletion_of, open_entry
from raftviz.core.explain.pages.answer import WhyAnswer
from raftviz.core.explain.pages.request_course import (
    RequestCourse,
    RequestFinding,
    Setback,
    request_page,
    with_summary,
    worst_of,
)
from raftviz.core.explain.pages.roll_calls import copies_roll_call, read_roll_call
from raftviz.core.sim.clients import client as clients
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.units import NEVER
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.sentences import NOTHING_SAID, Phrase
from raftviz.raft.server import Follower, Leader


def waiting_answer(course: RequestCourse, client: Client, title: Phrase) -> WhyAnswer:
    """Say why a client has no result yet, and whether it will retry by itself."""
    last, moment = course.outcomes[-1], course.past.moment
    findings: list[RequestFinding | None] = [*(_uncommitted(course) or _pending_read(course))]
    has_timeout = client.retries and client.wake_us < NEVER and not moment.network.is_whiteboard
    is_idle = not (has_timeout or moment.history.is_recording)
    idle = RequestFinding(course.say("{client} won't retry until you say so."))
    attempt = course.attempts[-1]
    appended = course.entry_of(attempt)
    if is_idle and last.rule == clients.RETRY.rule:
        last = attrs.evolve(
            last, rule="answer-committed" if appended and not attempt.response else ""
        )
    is_pending = attempt.fate in (Fate.ON_ITS_WAY, Fate.BEING_SAVED)
    if findings:
        findings.append(last if last.setback is not Setback.UNANSWERED else None)
    elif is_pending and attempt.agrees:
        findings.append(last)
    else:
        worst = worst_of(course.outcomes[:-1])
        is_worse = worst and worst.setback > max(last.setback, Setback.REDIRECTED)
        replaced = _replacement(course)
        findings += [
            attrs.evolve(last, rule=replaced.rule) if replaced and appended else last,
            _unknown_commit(course),
            worst.as_earlier if worst and is_worse else None,
            replaced,
        ]
        findings.append(_choice_of_server(course))
        findings.append(idle if is_idle and moment.is_free_play and not is_pending else None)
    page = request_page(course, title, findings)
    what_follows = NOTHING_SAID
    if is_idle and moment.is_free_play and idle.sentence not in page.sentences:
        what_follows = idle.text
    elif has_timeout and moment.secrecy.shows_forecasts and not moment.history.is_recording:
        settings = moment.grown_settings
        retrying, _ = clients.time_out(client, settings.servers, client.wake_us, settings)
        assert retrying.operation is not None
        when = moment.history.times.when("at", client.wake_us, 0)
        template = "If there's no response, {client} will try {server}{when}."
        what_follows = course.say(template, server=retrying.operation.asked, when=when)
    return attrs.evolve(page, what_follows=what_follows, idle_client=client.id if is_idle else 0)


def _uncommitted(course: RequestCourse) -> list[RequestFinding]:
    """If a leader still tries to commit the request, say which copies are missing."""
    past = course.past
    if (appended := open_entry(past, course.entries)) is None:
        return []
    leader, index = appended.leader, appended.entry.index
    roll_call = copies_roll_call(past, leader, index)
    count, template = roll_call.count if roll_call else None, "hasn't <committed> it yet"
    if count and count.is_plain and len(count.groups) == 1 and not count.is_reached:
        have, need = len(count.agreed), count.needed_text
        template = (
            f"has counted only {have} of the {need} copies it needs to <commit> it"
            if have
            else template
        )
    start, other = "{leader} appended {client}'s", 0
    if course.outcomes[1:] and course.outcomes[-2].setback is Setback.REDIRECTED:
        asked = course.attempts[-2]
        if (
            past.before(asked.arrived).host(asked.receiver).server.leader_id == leader
            and course.attempts[-1].arrived == appended.event
        ):
            start = "{other} redirected {client} to {leader}, which appended the"
            other = asked.receiver
    template = f"{start} {{request}} as {{index:entry}} but {template}."
    text = course.say(template, leader=leader, index=index, other=other)
    events = (appended.event, *(course.outcomes[-2].events if other else ()))
    return with_summary(
        past, RequestFinding(text, events, (), "answer-committed", roll_call=roll_call)
    )


def _replacement(course: RequestCourse) -> RequestFinding | None:
    """Say which leader's entry has replaced the last entry of a request."""
    past = course.past
    if not course.entries or (deletion := deletion_of(past, course.entries[-1])) < 0:
        return None
    record = past.record(deletion)
    if not (isinstance(record.event, Delivered) and record.has(why.REPLACE_ENTRIES)):
        return None
    leader, entry = record.event.flight.source, course.entries[-1].entry
    win = past.as_of(record.cause).leader_since(leader)
    winner = past.as_of(win).host(leader).server
    if win < 0 or winner.log.term_at(entry.index) == entry.term:
        return None
    template = (
        "{leader} won <term> {term} without having the {request} in its log, and its own entry then overwrote "
        "the {request}."
    )
    text = course.say(template, leader=leader, term=winner.current_term)
    return RequestFinding(text, (deletion, win), rule=why.REPLACE_ENTRIES.rule)


def _unknown_commit(course: RequestCourse) -> RequestFinding | None:
    """Say that the request is committed, if it is."""
    for appended in course.entries:
        if (commit := commit_of(course.past, appended)) >= 0:
            template = (
                "The {request} is <committed> as {index:entry}, but {client} doesn't know that."
            )
            return RequestFinding(course.say(template, index=appended.entry.index), (commit,))
    return None


def _pending_read(course: RequestCourse) -> list[RequestFinding]:
    """If the request is a pending read, or is held during a leadership transfer, say what the server waits for."""
    past, attempt, command = course.past, course.attempts[-1], course.request.command
    server, roll_call = attempt.receiver, None
    role = past.host(server).server.role
    if attempt.fate is not Fate.ARRIVED:
        return []
    if isinstance(role, Leader) and any(read.command == command for read in role.tasks.reads):
        roll_call, rule = read_roll_call(past, server), extensions.CONFIRM_LEADER.rule
        template = "{server} won't answer the read until enough <servers> confirm that it's still the leader."
        if roll_call and roll_call.count and roll_call.count.is_reached:
            template = "{server} won't answer the read until its state machine is up to date."
            roll_call = None
    elif isinstance(role, Follower) and (own := [it for it in role.reads if it.command == command]):
        rule = extensions.ASK_READ_INDEX.rule
        template = "{server} won't answer the read until the <leader> tells it what's committed."
        if own[0].index is not None:
            text = course.say(
                "{server} won't answer the read until it has applied {index:entry}.",
                server=server,
                index=own[0].index,
            )
            return [RequestFinding(text, (attempt.arrived, *attempt.events), rule=rule)]
    elif held := past.record(attempt.arrived).find(extensions.HOLD_COMMAND):
        if not (isinstance(role, Leader) and role.tasks.transfer):
            return []
        rule, template = (
            held.reason.rule,
            "{server} is holding the {request} while it transfers <leadership>.",
        )
    else:
        return []
    text, events = course.say(template, server=server), (attempt.arrived, *attempt.events)
    return with_summary(past, RequestFinding(text, events, rule=rule, roll_call=roll_call))


def _choice_of_server(course: RequestCourse) -> RequestFinding | None:
    """If another server redirected the client to the server of its last attempt, say so."""
    attempts, past = course.attempts, course.past
    server = attempts[-1].receiver
    others = [at for at, attempt in enumerate(attempts) if attempt.receiver != server]
    if not others or attempts[others[-1]].ended != attempts[others[-1] + 1].sent:
        return None
    hint, retry = course.outcomes[others[-1]], past.record(attempts[-1].sent)
    if hint.setback is not Setback.REDIRECTED:
        return None
    sender = retry.before
    if (
        retry.has(clients.RETRY)
        and isinstance(sender, Client)
        and sender.retries
        and not sender.leader
    ):
        template = "{other} had said {server} was the <leader>, and {server} was the next server to try anyway."
        other = attempts[others[-1]].receiver
        if server == other % len(past.moment.servers) + 1:
            return attrs.evolve(hint, text=course.say(template, other=other, server=server))
    return hint.as_earlier
