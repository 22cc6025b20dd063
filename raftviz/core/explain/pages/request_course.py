"""Tell what has become of each attempt of a client's request, as sentences and as steps (§8)."""

from collections.abc import Iterator, Sequence
from enum import IntEnum, auto
from itertools import groupby, pairwise

import attrs

from raftviz.core.explain.causes.blames import Blame, blamed_by, cause_words
from raftviz.core.explain.causes.fates import Exchange, Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.request_attempts import (
    AppendedRequest,
    SentRequest,
    attempts_of,
    deletion_of,
    entries_of,
    in_order,
)
from raftviz.core.explain.findings.copies import is_duplicated
from raftviz.core.explain.pages.answer import RollCall, WhyAnswer, WhySentence, WhyStep
from raftviz.core.explain.pages.answer_form import MOST_WORDS, has_room
from raftviz.core.explain.pages.roll_calls import copies_roll_call
from raftviz.core.explain.pages.roll_words import sum_up
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Lost
from raftviz.core.sim.host import CRASHED
from raftviz.raft import reasons as why
from raftviz.raft.sentences import NOTHING_SAID, Phrase, capitalized, say
from raftviz.raft.server import Candidate, Leader
from raftviz.raft.state_machine import passenger_of


class Setback(IntEnum):
    """Why an attempt has brought no result. If several attempts failed, the highest value explains the delay."""

    NONE = auto()
    REDIRECTED = auto()
    REJECTED = auto()
    LOST = auto()
    UNANSWERED = auto()


@attrs.frozen
class RequestFinding:
    """A sentence about a request, with its evidence. ``label`` is a short form for the list of steps."""

    text: Phrase
    events: tuple[int, ...] = ()
    blamed: Blame = ()
    rule: str = ""
    label: Phrase = NOTHING_SAID
    setback: Setback = Setback.NONE
    roll_call: RollCall | None = None

    @property
    def sentence(self) -> WhySentence:
        """This finding as a sentence of an answer."""
        return WhySentence(self.text, self.events)

    @property
    def as_earlier(self) -> "RequestFinding":
        """This finding with “Earlier, ” in front, for use after a sentence about a later event."""
        return attrs.evolve(self, text=say("Earlier, {text}.", text=self.text.clause))


class RequestCourse:
    """The story of a client's request: its ``attempts``, their ``outcomes``, and its log ``entries``, oldest first."""

    def __init__(
        self, past: RunPast, request: SentRequest, repeats: Sequence[AppendedRequest] = ()
    ) -> None:
        """If ``repeats`` are given, follow only the attempts up to the last of these entries."""
        self.past, self.request = past, request
        self.attempts = attempts_of(past, request, repeats)
        self.entries = in_order([*entries_of(past, request), *repeats])
        # The next attempt can be missing from ``attempts``, which leaves out the middle of a long series.
        retries = [past.first_after(("asked", request.client), it.sent) for it in self.attempts]
        ends = [retry if 0 <= retry < request.end else request.done for retry in retries]
        self.outcomes = [self._outcome(*pair) for pair in zip(self.attempts, ends, strict=True)]

    def say(self, template: str, /, **values: object) -> Phrase:
        """Fill a template, which can also have the fields ``{client}`` and ``{request}``."""
        noun = "booking" if passenger_of(self.request.command.text) else "request"
        return self.past.say(template, client=self.request.client, request=noun, **values)

    def entry_of(self, attempt: Exchange) -> AppendedRequest | None:
        """Return the entry that a leader appended when an attempt arrived."""
        return next((entry for entry in self.entries if entry.event == attempt.arrived), None)

    def _outcome(self, attempt: Exchange, given_up: int) -> RequestFinding:
        """Say what became of an attempt, for which the client waited until the event ``given_up``."""
        if attempt.arrived >= 0 and attempt.fate is not Fate.UNKNOWN:
            if attempt.agrees is False and attempt.fate in (Fate.REFUSED, Fate.ON_ITS_WAY):
                return self._rejection(attempt)
            # What became of a response that was sent after the next attempt can't have caused that attempt.
            if attempt.response is None or attempt.arrived < given_up < attempt.response.cause:
                # A crash is the cause only if no other fault had already blocked the commit.
                unanswered = self._unanswered(attempt, given_up)
                if unanswered.blamed or attempt.response or attempt.fate is not Fate.CRASHED:
                    return unanswered
        setback = Setback.LOST if attempt.is_stopped else Setback.NONE
        subject, label = "{client}'s {request} to {server}", "the {request} {verb}{state}"
        if attempt.concerns_response:
            subject = "{server}'s rejection" if attempt.agrees is False else "{server}'s response"
            label = "the response {verb}{state}"
        if appended := self.entry_of(attempt):
            subject = "{server} appended {client}'s {request} as {index:entry}, but its response"
            if attempt.fate is Fate.ON_ITS_WAY:
                subject = "{server} has responded to {client}'s {request}, and the result"
            label = "appended as #{index}"
            if attempt.fate is not Fate.COUNTED:
                label += ", and the response {verb}{state}"
            setback = Setback.UNANSWERED if attempt.is_stopped else setback
        values = {"server": attempt.receiver, "index": appended.entry.index if appended else 0}
        verb, state = self._state(attempt)
        is_sent = attempt.fate is Fate.ON_ITS_WAY and not attempt.concerns_response
        is_futile = is_sent and self.past.host(attempt.receiver).status is CRASHED
        ending = ", but {server} is down" if is_futile else ""
        text = self.say(f"{subject} {verb}{{state}}{ending}.", state=state, **values)
        events = (attempt.ended, *attempt.events) if attempt.ended >= 0 else attempt.events
        short = self.say(label, verb=verb, state=state, **values)
        return RequestFinding(text, events, attempt.blamed, "ask-again", short, setback)

    def _state(self, attempt: Exchange) -> tuple[str, Phrase]:
        """Return what became of an attempt's request or response, in two parts, such as “was ” and “lost at random”."""
        past, cause = self.past, ""
        if attempt.blamed:
            cause = " {blame}"
        elif attempt.fate is Fate.CRASHED:
            cause = " because {server} had crashed"
        elif attempt.fate is Fate.LOST and not past.moment.history.is_recording:
            loss = past.record(attempt.ended).event
            cause = " at random" if isinstance(loss, Lost) and loss.why == "loss" else ""
        if attempt.fate in (Fate.LOST, Fate.CRASHED):
            verb, state = "was ", "lost" if attempt.flight else "never sent"
        elif attempt.fate is Fate.ON_ITS_WAY:
            verb, state = "is ", "delayed" if attempt.blamed or attempt.waits else "on its way"
        elif attempt.fate is Fate.BEING_SAVED:
            verb, state = "is ", "waiting for a disk write"
        elif attempt.fate is Fate.UNKNOWN:
            verb, state = "is ", "missing from the recording"
        else:
            verb, state = "has ", "arrived"
        blame = cause_words(past, *attempt.blamed)
        return verb, self.say(state + cause, blame=blame, server=attempt.receiver)

    def _rejection(self, attempt: Exchange) -> RequestFinding:
        server, then = attempt.receiver, self.past.before(attempt.arrived)
        state = then.host(server).server
        start = then.last_change("status", server)
        has_restarted = start >= 0 and then.before(start).host(server).status is CRASHED
        leader, label = state.leader_id, "rejected, no known <leader>"
        if leader:
            named, label = then.host(leader), "redirected to {leader}"
            template = "{client} asked {server}, a <follower>, and was redirected to {leader}."
            if named.status is CRASHED or not isinstance(named.server.role, Leader):
                template = "{server} still thought {leader} was the <leader>, so it redirected {client} there."
        elif isinstance(state.role, Candidate):
            template = "{server} was a <candidate>, so it rejected {client}'s {request} without naming a leader."
        elif has_restarted and then.last_change("role", server) <= start:
            template = "{server} had restarted and didn't know of a <leader> yet, so it rejected {client}'s {request}."
        else:
            template = "{server} didn't know of a <leader>, so it rejected {client}'s {request}."
        return RequestFinding(
            self.say(template, server=server, leader=leader),
            (attempt.arrived, *attempt.events),
            rule=why.SEND_TO_LEADER.rule,
            label=self.say(label, leader=leader),
            setback=Setback.REDIRECTED if leader else Setback.REJECTED,
        )

    def _unanswered(self, attempt: Exchange, given_up: int) -> RequestFinding:
        """Say why a server has sent no result, although it has accepted the request."""
        server, appended = attempt.receiver, self.entry_of(attempt)
        then = self.past.before(given_up) if given_up > attempt.arrived else self.past
        change = then.first_after(("role", server), attempt.arrived)
        ending = "didn't respond in time" if then.is_over else "hasn't responded yet"
        events, blamed, stopped = attempt.events, Blame(), NOTHING_SAID
        if change >= 0:
            was_leader = isinstance(then.before(change).host(server).server.role, Leader)
            ending = "stepped down before it could respond" if was_leader else "then forgot it"
            then, events = then.before(change), (*events, change)
        has, label, index = "got {client}'s {request}", "no response", 0
        if appended:
            has, label = "appended {client}'s {request} as {index:entry}", "appended as #{index}"
            index = appended.entry.index
            roll_call = copies_roll_call(then, server, index, self.past)
            if roll_call and _is_blocked(roll_call):
                summary = sum_up(then, roll_call, 16)
                stopped = summary.text
                events, blamed = (*events, *summary.events), summary.blamed
        values = {"server": server, "index": index, "stopped": stopped}
        template = f"{{server}} {has} but {ending}"
        if blamed:
            template = "{server} couldn't <commit> {client}'s {request} as {index:entry} {blame}"
        if appended and (deletion := deletion_of(self.past, appended)) >= 0:
            template, events = f"{template}, and it later deleted the entry", (*events, deletion)
        elif attempt.fate is Fate.CRASHED and attempt.response is None:
            template += ", and {server} later crashed"
        text = self.say(f"{template}.", blame=cause_words(self.past, *blamed), **values)
        short = self.say(label + (", but {stopped}" if stopped else ""), **values)
        events, rule = (attempt.arrived, *events), "answer-committed" if appended else ""
        return RequestFinding(text, events, blamed, rule, short, Setback.UNANSWERED)

    def steps(self, deciding: Sequence[RequestFinding]) -> list[WhyStep]:
        """Return a step for each attempt, duplicate and deleted entry. Consecutive attempts that went alike share a step."""
        steps, pairs = [], zip(self.attempts, self.outcomes, strict=True)
        for (server, _), group in groupby(pairs, lambda it: (it[0].receiver, str(it[1].label))):
            attempts, found = zip(*group, strict=True)
            times = {1: "", 2: " twice"}.get(len(found), f" {len(found)} times")
            template = "{client} tried {server}{times}: {label}"
            text = self.say(template, server=server, times=times, label=found[-1].label)
            events = attempts[0].sent, *(event for outcome in found for event in outcome.events)
            decides = any(outcome.events == told.events for outcome in found for told in deciding)
            steps.append(WhyStep(text, tuple(dict.fromkeys(events)), decides))
        steps += self._omitted_attempts()
        for appended in self.entries:
            values = {"server": appended.leader, "index": appended.entry.index}
            is_told = any(attempt.arrived == appended.event for attempt in self.attempts)
            if not is_told and is_duplicated(self.past.moment.branch, appended.event):
                text = self.say(
                    "The network's duplicate reached {server}: appended as #{index}", **values
                )
                decides = any(appended.event in told.events for told in deciding)
                steps.append(WhyStep(text, (appended.event,), decides))
            if (deletion := deletion_of(self.past, appended)) >= 0:
                steps.append(WhyStep(self.say("{server} deleted #{index}", **values), (deletion,)))
        return steps

    def _omitted_attempts(self) -> Iterator[WhyStep]:
        """Yield a step for each series of attempts that ``attempts`` leaves out."""

        def place(attempt: Exchange) -> int:
            sender = self.past.record(attempt.sent).after
            return (
                sender.operation.attempts if isinstance(sender, Client) and sender.operation else 0
            )

        for earlier, later in pairwise(self.attempts):
            if (omitted := place(later) - place(earlier) - 1) > 0:
                times = "one more time" if omitted == 1 else f"{omitted:,} more times"
                first = self.past.first_after(("asked", self.request.client), earlier.sent)
                yield WhyStep(self.say("{client} tried {times}", times=times), (first,))


def _is_blocked(roll_call: RollCall) -> bool:
    """Return whether actions have stopped the messages of so many servers that the others are no majority."""
    stopped = {line.server for line in roll_call.lines if line.blamed}
    groups = roll_call.count.groups if roll_call.count else ()
    return any(len(set(group.voters) - stopped) < (group.needed or 0) for group in groups)


def request_page(
    course: RequestCourse,
    title: Phrase,
    findings: Sequence[RequestFinding | None],
    steps: Sequence[WhyStep] = (),
) -> WhyAnswer:
    """Return an answer with the first finding, and with each further finding that fits the length limit."""
    main, *others = filter(None, findings)
    event = main.events[0] if main.events else course.request.first
    page, told = WhyAnswer(title, (main.sentence,), event, main.rule), [main]
    for finding in others:
        is_told = any(str(finding.text) == str(known.text) for known in told)
        if not is_told and has_room(page, finding.sentence):
            page = attrs.evolve(page, sentences=(*page.sentences, finding.sentence))
            told.append(finding)
    if roll_call := next((finding.roll_call for finding in told if finding.roll_call), None):
        blamed = blamed_by(finding.blamed for finding in told)
        return attrs.evolve(page, roll_call=roll_call, blamed=blamed)
    ordered = sorted((*course.steps(told), *steps), key=lambda step: step.events[0])
    blamed = blamed_by(finding.blamed for finding in (*told, *course.outcomes))
    return attrs.evolve(page, steps=tuple(ordered), blamed=blamed)


def worst_of(outcomes: Sequence[RequestFinding]) -> RequestFinding | None:
    """Return the failed outcome with the highest ``Setback``, or None. In a tie, return the first."""
    failed = (outcome for outcome in outcomes if outcome.setback is not Setback.NONE)
    return max(failed, key=lambda outcome: outcome.setback, default=None)


def with_summary(past: RunPast, finding: RequestFinding) -> list[RequestFinding]:
    """Return a list with the finding and, if it has a roll call, a second finding that sums up the roll call."""
    room = MOST_WORDS - len(str(finding.text).split())
    if finding.roll_call is None or not (summary := sum_up(past, finding.roll_call, room)):
        return [finding]
    text = past.say("{summary}.", summary=capitalized(summary.text))
    return [finding, RequestFinding(text, summary.events, summary.blamed)]
