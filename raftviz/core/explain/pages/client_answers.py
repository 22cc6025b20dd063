"""Answer why a client waits, how it got its result, and why its request is in the log twice (§8)."""

from collections.abc import Iterator
from heapq import nlargest
from itertools import pairwise

import attrs

from raftviz.core.explain.causes.blames import blamed_by
from raftviz.core.explain.causes.entry_facts import commit_event, creation
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.request_attempts import (
    AppendedRequest,
    SentRequest,
    entries_of,
    in_order,
    request_at,
    request_with,
)
from raftviz.core.explain.findings.copies import is_duplicated, is_retry
from raftviz.core.explain.findings.receipts import Receipt, receipt_in, result_words
from raftviz.core.explain.pages.answer import (
    QuestionGroup,
    WhyAnswer,
    WhyQuestion,
    WhyStep,
)
from raftviz.core.explain.pages.request_course import (
    RequestCourse,
    RequestFinding,
    Setback,
    request_page,
    with_summary,
    worst_of,
)
from raftviz.core.explain.pages.roll_calls import read_roll_call
from raftviz.core.explain.pages.waiting_answers import waiting_answer
from raftviz.core.explain.pages.waiting_clients import why_waiting
from raftviz.core.reason_words.table import reason_title
from raftviz.core.session.selection import PickedQuestion, QuestionKind
from raftviz.core.sim.clients import client as clients
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.clients.confirmations import entries_with
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import known_variants
from raftviz.core.sim.repeats import skipped_with_compacted
from raftviz.core.sim.server_settings import client_timeout_us
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.messages import ClientRequest, ClientResponse, NotLeader
from raftviz.raft.sentences import NOTHING_SAID, Phrase
from raftviz.raft.state_machine import SESSION_EXPIRED, command_words, passenger_of
from raftviz.raft.variants import VARIANTS

_KINDS = QuestionKind.WAITS, QuestionKind.RESULT, QuestionKind.REPEATED

_MOST_COMPARED = 12
"""To find bookings that overtook each other, only this many of the most recently active clients are compared."""


def questions(past: RunPast) -> Iterator[WhyQuestion]:
    """Yield the questions about the latest request of each client."""
    moment, tickets = past.moment, _tickets(past)
    if moment.secrecy.hides_clients:
        return
    for client in moment.state.own_clients.values():
        if (request := request_at(past, client.id)) is None:
            continue
        about, group = frozenset({client.id}), QuestionGroup.BOOKING
        if operation := client.operation:
            waited_us = moment.time_us - operation.invoked_us
            is_late = waited_us > client_timeout_us(moment.history.settings, moment.network)
            group = QuestionGroup.ODD if is_late or why_waiting(moment, client) else group
        elif (ticket := tickets.get(request)) and (rival := _rival(request, ticket, tickets)):
            # Both bookings have the same answer, so the list shows it once.
            group = QuestionGroup.ODD if rival.first < request.first else QuestionGroup.ON_REQUEST
        if operation or request.done >= 0:
            title = _title(past, request, tickets)
            yield WhyQuestion(_subject(request), title, group, request.first, about)
        if copies := _repeats(past, request):
            entry = copies[-1].entry
            subject = PickedQuestion(
                QuestionKind.REPEATED, client.id, entry.index, entry.term, request.first
            )
            title = _repeat_title(past, request)
            yield WhyQuestion(subject, title, QuestionGroup.ODD, copies[-1].event, about)


def about_event(past: RunPast, number: int) -> PickedQuestion | None:
    """Return the question about the request that a client sends, or whose message arrives, in an event."""
    record, request = past.record(number), None
    if isinstance(record.event, Delivered) and not record.event.waits:
        flight = record.event.flight
        if isinstance(flight.message, ClientRequest):
            request = request_with(past, flight.source, flight.message.command.serial)
        elif isinstance(flight.message, ClientResponse | NotLeader):
            request = request_with(past, flight.target, flight.message.serial)
    elif isinstance(record.after, Client) and record.flights:
        request = request_at(past, record.part, number)
    if request is None:
        return None
    if any(copy.event == number for copy in _repeats(past, request)[1:]):
        return attrs.evolve(_subject(request), kind=QuestionKind.REPEATED)
    return _subject(request)


def answer(past: RunPast, picked: PickedQuestion) -> WhyAnswer | None:
    """Answer why a client waits, how it got its result, or why its request is in the log twice."""
    if picked.kind not in _KINDS or past.moment.secrecy.hides_clients:
        return None
    request = request_at(past, picked.who, picked.event)
    if request is None or picked.event >= past.moment.count:
        return None
    copies = _repeats(past, request) if picked.kind is QuestionKind.REPEATED else []
    course = RequestCourse(past, request, copies)
    if not course.attempts:
        return None
    if picked.kind is QuestionKind.REPEATED:
        return _repeat_answer(course, copies) if copies else None
    assert picked.kind in (QuestionKind.WAITS, QuestionKind.RESULT)
    if request.done >= 0:
        return _result_answer(course)
    client = past.moment.state.clients[request.client]
    is_waiting = client.operation and request.end == past.moment.count
    return waiting_answer(course, client, _title(past, request, {})) if is_waiting else None


def _subject(request: SentRequest) -> PickedQuestion:
    kind = QuestionKind.WAITS if request.done < 0 else QuestionKind.RESULT
    return PickedQuestion(kind, request.client, event=request.first)


def _title(past: RunPast, request: SentRequest, tickets: dict[SentRequest, Receipt]) -> Phrase:
    text, receipt = request.command.text, _receipt(past, request)
    values: dict[str, object] = {"client": request.client, "command": command_words(text)}
    if request.done < 0:
        goal = "a seat" if passenger_of(text) else "the result of “{command}”"
        return past.say(f"Why is {{client}} still waiting for {goal}?", **values)
    if receipt is None:
        return past.say("How did {client} get the result of “{command}”?", **values)
    values["result"] = result_words(text, receipt.result)
    if not receipt.passenger:
        return past.say("How did {client} get “{result}” for “{command}”?", **values)
    if (rival := _rival(request, receipt, tickets)) is None:
        return past.say("How did {client} get {result}?", **values)
    order = "behind {other}, who booked later"
    if rival.first < request.first:
        order = "ahead of {other}, who booked earlier"
    return past.say(f"Why did {{client}} get {{result}}, {order}?", other=rival.client, **values)


def _changed_rule(course: RequestCourse, server: int, rule: str, event: int) -> Phrase:
    """Return “, because of the bug …” if a bug had changed this rule of a server, unless the bug is secret."""
    names = known_variants(course.past.as_of(event).moment)(server)
    for variant in filter(None, map(VARIANTS.get, names)):
        if variant.rule == rule:
            return course.say(" <because> of the bug “{title}”", title=variant.title)
    return NOTHING_SAID


# Results


def _receipt(past: RunPast, request: SentRequest) -> Receipt | None:
    return receipt_in(past.moment.branch, request.done) if request.done >= 0 else None


def _tickets(past: RunPast) -> dict[SentRequest, Receipt]:
    """Return the ticket for the latest request of each recently active client, if the request is a booking."""
    latest = nlargest(
        _MOST_COMPARED, past.moment.state.own_clients, key=lambda it: past.last_change("asked", it)
    )
    requests = filter(None, (request_at(past, client) for client in latest))
    receipts = ((request, _receipt(past, request)) for request in requests)
    return {request: receipt for request, receipt in receipts if receipt and receipt.passenger}


def _rival(
    request: SentRequest, receipt: Receipt, tickets: dict[SentRequest, Receipt]
) -> SentRequest | None:
    """Return the latest booking that entered the log out of order with ``request``, or None.

    Such a booking was sent later but has a lower index, or was sent earlier but has a higher index.
    """
    if not (receipt.passenger and receipt.entry):
        return None
    index = receipt.entry.index
    swapped = (
        other
        for other, ticket in tickets.items()
        if ticket.entry and (other.first - request.first) * (ticket.entry.index - index) < 0
    )
    return max(swapped, key=lambda other: other.first, default=None)


def _result_answer(course: RequestCourse) -> WhyAnswer:
    """Answer how a client got its result: from a read, or from an entry and its commit."""
    past, request, tickets = course.past, course.request, _tickets(course.past)
    receipt, title = _receipt(past, request), _title(past, request, tickets)
    response = past.record(request.done).event
    if receipt is None or not isinstance(response, Delivered) or response.flight.cause < 0:
        text = course.say("{client} got a response, but the recording doesn't show what led to it.")
        return request_page(course, title, [RequestFinding(text, (request.done,))])
    server, responded = response.flight.source, response.flight.cause
    got = course.say(
        "{client} got “{result}”", result=result_words(request.command.text, receipt.result)
    )
    steps, worst = [WhyStep(got, (request.done, responded))], worst_of(course.outcomes[:-1])
    delay = worst.as_earlier if worst else None
    if receipt.entry is None:
        return request_page(course, title, [*_read_result(course, server, responded), delay], steps)
    entry = receipt.entry
    appended = next((it for it in course.entries if it.entry == entry), None)
    commit = commit_event(past.moment, entry)
    values = {"server": server, "index": entry.index, "result": receipt.result}
    if commit is not None and commit >= 0:
        text = course.say(
            "{server} <committed> #{index}", **values | {"server": past.record(commit).part}
        )
        steps.insert(0, WhyStep(text, (commit,)))
    if rival := _rival(request, receipt, tickets):
        return _order_answer(
            course, RequestCourse(past, rival), tickets[rival], receipt, title, steps
        )
    bug = _changed_rule(course, server, "may_answer", responded)
    ending = "{server} responded once that entry was <committed> and applied"
    if commit is None or commit > responded:
        ending = "{server} responded before that entry was <committed>{bug}"
        ending = "{server} responded" if past.moment.history.is_recording else ending
    text = course.say(
        f"{{client}}'s {{request}} became {{index:entry}}, and {ending}.", bug=bug, **values
    )
    events = (responded, request.done, *([appended.event] if appended else []))
    findings = [RequestFinding(text, events, rule="answer-committed"), delay]
    if receipt.passenger:
        findings.append(
            RequestFinding(course.say("Seats go to <committed> bookings in log order."))
        )
    elif receipt.result == SESSION_EXPIRED:
        text = course.say(
            "{client}'s session had expired, so {index:entry} had no effect.", **values
        )
        findings[0] = RequestFinding(text, events, rule=clients.SESSION_LOST.rule)
    return request_page(course, title, findings, steps)


def _order_answer(
    course: RequestCourse,
    rival: RequestCourse,
    ticket: Receipt,
    own: Receipt,
    title: Phrase,
    steps: list[WhyStep],
) -> WhyAnswer:
    """Say why two bookings are in the log in the reverse of the order in which they were sent."""
    past, places, events = course.past, list[Phrase](), list[int]()
    pairs = sorted(((course, own), (rival, ticket)), key=lambda pair: -pair[0].request.first)
    for booking, receipt in pairs:
        assert receipt.entry is not None
        event = next((it.event for it in booking.entries if it.entry == receipt.entry), -1)
        places.append(
            booking.say("{client}'s {request} became {index:entry}", index=receipt.entry.index)
        )
        events += [event] if event >= 0 else []
    template = "Seats are given out in log order: {first}, and {second}."
    text = past.say(template, first=places[0], second=places[1])
    overtaken = pairs[1][0]
    failed = [
        outcome
        for attempt, outcome in zip(overtaken.attempts, overtaken.outcomes, strict=True)
        if not events or attempt.arrived != events[-1]
    ]
    delay = worst_of(failed) or RequestFinding(
        overtaken.say("{client}'s {request} took longer to reach the <leader>."),
        overtaken.attempts[0].events,
    )
    delay = delay if delay.setback is Setback.NONE else delay.as_earlier
    findings = [RequestFinding(text, tuple(events), rule="apply"), delay]
    page = request_page(course, title, findings, [*steps, *rival.steps(findings)])
    blamed = blamed_by([page.blamed, *(outcome.blamed for outcome in rival.outcomes)])
    return attrs.evolve(page, blamed=blamed)


def _read_result(course: RequestCourse, server: int, responded: int) -> list[RequestFinding]:
    """Say how a server has answered a request that is in no log."""
    past = course.past
    then, record = past.as_of(responded), past.record(responded)
    asked = [attempt.arrived for attempt in course.attempts if attempt.receiver == server]
    events = (responded, course.request.done, *(event for event in asked[-1:] if event >= 0))
    if because := record.find(extensions.READ_LOCALLY, extensions.READ_WITH_LEASE):
        text = past.moment.naming.renamed(reason_title(because))
        return [RequestFinding(text, events, rule=because.reason.rule)]
    roll_call, rule = read_roll_call(then, server), extensions.CONFIRM_LEADER.rule
    if not record.has(extensions.ANSWER_READS):
        roll_call, rule, template = None, "be-answered", "{server} sent {client} this result."
    elif roll_call:
        template = (
            "{server} made sure it was still the <leader> and then answered from its state machine."
        )
    else:
        rule = extensions.ASK_READ_INDEX.rule
        template = "{server} asked the <leader> what was committed and answered once it had applied those entries."
    text = course.say(template, server=server)
    return with_summary(then, RequestFinding(text, events, rule=rule, roll_call=roll_call))


# Repeated requests


def _repeats(past: RunPast, request: SentRequest) -> list[AppendedRequest]:
    """Return the duplicate entries of a request, from the log that has the most. Return [] if no log has two."""
    entries = entries_of(past, request)
    if not entries[1:]:
        return []

    def kept_by(host: Host) -> list[AppendedRequest]:
        return [it for it in entries if host.server.log.term_at(it.entry.index) == it.entry.term]

    host = max(map(past.host, past.moment.servers), key=lambda host: len(kept_by(host)))
    if not (kept := kept_by(host))[1:]:
        return []
    # ``entries`` omits the middle of a long series, where this log's first two can be.
    for entry in entries_with(request.command, host)[:2]:
        if (event := creation(past, entry.index, entry.term)) >= 0:
            kept.append(AppendedRequest(event, past.record(event).part, entry))
    return in_order(kept)


def _repeat_title(past: RunPast, request: SentRequest) -> Phrase:
    what = "booking" if passenger_of(request.command.text) else "request"
    times = "more than once" if entries_of(past, request)[2:] else "twice"
    return past.say(f"Why is {{client}}'s {what} in the log {times}?", client=request.client)


def _repeat_answer(course: RequestCourse, copies: list[AppendedRequest]) -> WhyAnswer:
    """Answer why a request is in the log twice, and say whether the servers execute the repeat."""
    past, (first, repeat) = course.past, copies[:2]
    values = {"server": repeat.leader, "index": repeat.entry.index}
    findings = _repeat_causes(course, copies)
    steps, what_follows, moment = [], NOTHING_SAID, past.moment
    if (
        stored := past.appended_at(repeat.leader, first.entry.index, first.entry.term)
    ) > first.event:
        text = course.say("{server} stored #{index}", server=repeat.leader, index=first.entry.index)
        steps.append(WhyStep(text, (stored,), decides=True))
    holders = (
        host
        for host in moment.state.hosts.values()
        if host.server.log.term_at(repeat.entry.index) == repeat.entry.term
    )
    host = max(holders, key=lambda holder: holder.server.last_applied)
    applied, values["server"] = past.applied_at(host.id, repeat.entry.index), host.id
    if repeat.entry.index in skipped_with_compacted(moment, host) and applied >= 0:
        what_follows = course.say(
            "{server} recognized the serial number and skipped {index:entry}.", **values
        )
        steps.append(
            WhyStep(course.say("{server} skipped the duplicate (#{index})", **values), (applied,))
        )
    elif applied >= 0 and (bug := _changed_rule(course, host.id, "execute", applied)):
        what_follows = course.say("{server} also executed {index:entry}{bug}.", bug=bug, **values)
    elif not (moment.variants or moment.history.is_recording) and moment.secrecy.shows_forecasts:
        what_follows = course.say(
            "The duplicate has the same serial number, so the <servers> execute the command at most once."
        )
    page = request_page(course, _repeat_title(past, course.request), findings, steps)
    return attrs.evolve(page, what_follows=what_follows)


def _repeat_causes(course: RequestCourse, copies: list[AppendedRequest]) -> list[RequestFinding]:
    """Say whether the network or a retry caused the repeats. If both did, tell the first repeat of each kind."""
    past, findings, delays = course.past, dict[str, RequestFinding](), list[RequestFinding]()
    for earlier, repeat in pairwise(copies):
        sendings = sorted(past.record(it.event).cause for it in (earlier, repeat))
        if is_duplicated(past.moment.branch, repeat.event):
            template = "The network duplicated {client}'s {request}, so {server} appended it again as {index:entry}."
        elif not is_retry(past.moment.branch, sendings[1]):
            template = "{server} appended the {request} again as {index:entry}, but the recording doesn't show why."
        else:
            template = "{client} didn't get a result and retried, so {server} appended a duplicate as {index:entry}."
            pairs = zip(course.attempts, course.outcomes, strict=True)
            delays += [outcome for attempt, outcome in pairs if attempt.sent == sendings[0]]
        text = course.say(template, server=repeat.leader, index=repeat.entry.index)
        findings.setdefault(template, RequestFinding(text, (repeat.event,), rule="execute-once"))
    delay = worst_of(delays[:1])
    return [*findings.values(), *([delay.as_earlier] if delay else [])]
