"""Answer “What did this fault do?” with the messages that it stopped, and with what has followed."""

from collections.abc import Iterable, Iterator
from itertools import islice, permutations
from typing import NamedTuple

from raftviz.core.explain.causes.blames import action_of, action_words, blame_for, blamed_by
from raftviz.core.explain.causes.fates import Fate, exchange_of
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.stopped_messages import PastFault, StoppedMessage, events_of
from raftviz.core.explain.pages.answer import (
    QuestionGroup,
    WhyAnswer,
    WhyQuestion,
    WhySentence,
    WhyStep,
)
from raftviz.core.explain.pages.answer_form import MOST_SENTENCES, MOST_WORDS
from raftviz.core.explain.pages.fault_copies import client_effects, copy_effects, news_of
from raftviz.core.explain.pages.fault_effects import (
    EffectRank,
    FaultEffect,
    leader_effects,
    leads,
    states_rules,
)
from raftviz.core.explain.pages.fault_elections import timer_effects, vote_effects
from raftviz.core.reason_words.table import reason_title, say_about, words_for
from raftviz.core.session.selection import PickedQuestion, QuestionKind
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.fault_reasons import CRASH
from raftviz.core.sim.host import Status
from raftviz.core.sim.links.network import Link
from raftviz.raft import messages as raft
from raftviz.raft import reasons as why
from raftviz.raft.sentences import NOTHING_SAID, Idea, Phrase, enumerated, needing, paragraph
from raftviz.raft.server import Follower
from raftviz.system.plurals import counted

_FAULTS = acts.Drop, acts.Hold, acts.Cut, acts.SplitAction, acts.Crash, acts.Tear, acts.Pause

_MOST_ACTIONS, _MOST_QUESTIONS, _LISTED = 500, 20, 2
_MOST_KINDS, _MOST_STEPS, _MOST_EFFECTS = 2, 3, 6


class _MessageNoun(NamedTuple):
    """What a kind of message is called, and the idea that a lesson must have introduced before this word."""

    word: str
    idea: Idea | None = None


_NOUNS: dict[type, _MessageNoun] = {
    raft.RequestVoteRequest: _MessageNoun("vote request", "roles"),
    raft.RequestVoteResponse: _MessageNoun("vote", "roles"),
    raft.PreVoteRequest: _MessageNoun("pre-vote request", "roles"),
    raft.PreVoteResponse: _MessageNoun("pre-vote", "roles"),
    raft.AppendEntriesRequest: _MessageNoun("heartbeat", "heartbeats"),
    raft.InstallSnapshotRequest: _MessageNoun("snapshot chunk"),
    raft.ClientRequest: _MessageNoun("request"),
    raft.ReadIndexRequest: _MessageNoun("request"),
    raft.TimeoutNowRequest: _MessageNoun("request"),
}
"""The noun for each type of message. All other types are called “response”."""

_COPY = _MessageNoun("log update")


def questions(past: RunPast) -> Iterable[WhyQuestion]:
    """Yield a question for each of the latest faults."""
    actions = islice(past.moment.branch.act_and_part_numbers(0, past.moment.count), _MOST_ACTIONS)
    faults = (number for number in actions if _is_fault(past, number))
    for place, number in enumerate(islice(faults, _MOST_QUESTIONS)):
        group = QuestionGroup.FAULT if place < _LISTED else QuestionGroup.ON_REQUEST
        picked = PickedQuestion(QuestionKind.FAULT, event=number)
        yield WhyQuestion(picked, _title(past, number), group, number, _concerned(past, number))


def about_event(past: RunPast, number: int) -> PickedQuestion | None:
    """Return the question about the fault that began in this event, or that caused the loss in this event."""
    faults = [event for event in (number, *blame_for(past, number)) if _is_fault(past, event)]
    return PickedQuestion(QuestionKind.FAULT, event=faults[-1]) if faults else None


def answer(past: RunPast, picked: PickedQuestion) -> WhyAnswer | None:
    """Say which messages a fault stopped, and its most important effects. Further effects are listed as steps."""
    if picked.kind is not QuestionKind.FAULT or not _is_fault(past, picked.event):
        return None
    fault = PastFault.of(past, picked.event)
    kinds = _by_kind(fault)
    sentences = [WhySentence(_summary(fault, kinds), (*events_of(fault.messages), fault.number))]
    template = "Blocked {messages}" if fault.is_complete else "Blocked at least {messages}"
    steps = [
        WhyStep(past.say(template, messages=_named(past, *kind)), events_of(kind[1]))
        for kind in islice(kinds.items(), _MOST_STEPS)
    ]
    finders = _server_effects, _idle_effects, timer_effects, vote_effects, leader_effects
    found = (each for find in (*finders, copy_effects, client_effects) for each in find(fault))
    told: list[FaultEffect] = []
    for effect in sorted(found, key=lambda effect: effect.rank):
        events = tuple(dict.fromkeys(event for event in effect.events if event >= 0))
        if any((each.reason, each.events[0]) == (effect.reason, events[0]) for each in told):
            continue
        words = len(str(paragraph(*(each.text for each in sentences), effect.text)).split())
        if len(sentences) < MOST_SENTENCES and words <= MOST_WORDS:
            sentences.append(WhySentence(effect.text, events))
        elif len(told) < _MOST_EFFECTS:
            steps.append(WhyStep(effect.text.clause, events))
        else:
            continue
        told.append(effect)
    return WhyAnswer(
        _title(past, fault.number),
        tuple(sentences),
        fault.number,
        next((effect.reason.rule for effect in told if effect.reason), ""),
        steps=tuple(sorted(steps, key=lambda step: step.events[0])),
        blamed=blamed_by([(fault.number,), *(effect.blamed for effect in told)]),
        what_follows=next(
            (effect.what_follows for effect in told if effect.what_follows), NOTHING_SAID
        ),
    )


def _is_fault(past: RunPast, number: int) -> bool:
    return 0 <= number < past.moment.count and isinstance(action_of(past.record(number)), _FAULTS)


def _title(past: RunPast, number: int) -> Phrase:
    """Return the question about a fault. Drops or holds at one instant differ by their links."""
    record, action = past.record(number), action_words(past, number)
    near = (at for at in range(number - 2, number + 3) if at != number and _is_fault(past, at))
    is_single = isinstance(action_of(record), acts.Drop | acts.Hold)
    if is_single and any(action_words(past, at) == action for at in near):
        link = {"source": record.flights[0].source, "target": record.flights[0].target}
        action = past.say("{action} ({source} → {target})", action=action, **link)
    return past.say("What did {action} do?", action=action)


def _concerned(past: RunPast, number: int) -> frozenset[int]:
    record = past.record(number)
    if record.part:
        return frozenset([record.part])
    links = _new_cuts(past, number) or [(each.source, each.target) for each in record.flights]
    return frozenset(end for link in links for end in link)


def _new_cuts(past: RunPast, number: int) -> list[Link]:
    old, new = past.network_after(number - 1), past.network_after(number)
    links = permutations(past.as_of(number).moment.servers, 2)
    return [link for link in links if new.is_cut(*link) and not old.is_cut(*link)]


# The stopped messages


def _by_kind(fault: PastFault) -> dict[_MessageNoun, list[StoppedMessage]]:
    kinds: dict[_MessageNoun, list[StoppedMessage]] = {}
    for stopped in fault.messages:
        message = stopped.flight.message
        noun = _NOUNS.get(type(message), _MessageNoun("response"))
        if raft.agreement_of(message) is False:
            noun = _MessageNoun("refusal")
        elif raft.entries_of(message):
            noun = _COPY
        kinds.setdefault(noun, []).append(stopped)
    return kinds


def _amount(noun: _MessageNoun, messages: list[StoppedMessage]) -> Phrase:
    words = counted(len(messages), noun.word)
    return needing(noun.idea, words) if noun.idea else Phrase((words,))


def _route(past: RunPast, messages: Iterable[StoppedMessage], most: int) -> Phrase:
    """Return words such as “ from S1 to S2”. If there are more than ``most`` senders or receivers, omit that part."""
    links = {(each.flight.source, each.flight.target) for each in messages}
    sources, targets = ({link[end] for link in links} for end in (0, 1))
    mentions = past.moment.naming.mentions
    if sources & targets:
        common = [end for end in sorted(sources) if all(end in link for link in links)]
        word, ends = ("between", common) if common[1:] else ("to and from", common)
        return Phrase((f" {word} ", mentions(ends))) if common else NOTHING_SAID
    named = (("sent by" if len(sources) > 1 else "from", sources), ("to", targets))
    return Phrase(
        tuple(Phrase((f" {word} ", mentions(ends))) for word, ends in named if len(ends) <= most)
    )


def _named(past: RunPast, noun: _MessageNoun, messages: list[StoppedMessage]) -> Phrase:
    return Phrase((_amount(noun, messages), _route(past, messages, 2)))


def _summary(fault: PastFault, kinds: dict[_MessageNoun, list[StoppedMessage]]) -> Phrase:
    """Return the first sentence of the answer, which says what the fault has stopped."""
    past, messages = fault.past, list(fault.messages)
    act, parts = action_of(past.record(fault.number)), []
    if leader := fault.stopped_leader:
        is_whiteboard = past.network_after(fault.number).is_whiteboard
        verb, work = ("ended", "<leadership>") if is_whiteboard else ("stopped", "<heartbeats>")
        verb = "interrupted" if isinstance(act, acts.Pause) else verb
        parts.append(past.say("{verb} {me}'s " + work, verb=verb, me=leader.id))
    cuts = _new_cuts(past, fault.number)
    if len(cuts) == 1 and not past.network_after(fault.number).is_cut(*reversed(cuts[0])):
        parts.append(past.say("was one-way"))
    if messages:
        amounts, news = enumerated(_amount(*kind) for kind in kinds.items()), NOTHING_SAID
        if not fault.is_complete:
            amounts = Phrase(("at least ", _amount(_MessageNoun("message"), messages)))
        elif len(kinds) > _MOST_KINDS:
            amounts = _amount(_MessageNoun("message"), messages)
        elif fault.is_single and (index := news_of(past, messages[0])):
            does = "carried" if _COPY in kinds else "acknowledged"
            news = past.say(", which {does} {index:entry}", does=does, index=index)
        verb = "held back" if isinstance(act, acts.Hold | acts.Pause) else "blocked"
        parts.append(Phrase((f"{verb} ", amounts, _route(past, messages, 2), news)))
    elif not leader:
        if not fault.is_complete:
            return past.say(
                "So many messages were lost that raftviz can't tell which ones this blocked."
            )
        if past.moment.history.is_recording:
            return past.say("The recording doesn't show which messages it blocked.")
        parts.append(
            past.say(
                "hasn't blocked any messages yet" if fault.end < 0 else "didn't block any messages"
            )
        )
    return past.say("It {did}.", did=enumerated(parts))


# The effects that need no later event


def _server_effects(fault: PastFault) -> Iterator[FaultEffect]:
    """Tell what a crashed server has forgotten, and which receivers had crashed anyway."""
    past = fault.past
    crash = past.record(fault.number).find(CRASH)
    if crash and crash.form == "exception":
        yield FaultEffect(EffectRank.LOST_DATA, reason_title(crash), (fault.number,))
    elif crash and crash.form == "usual":
        text = say_about(crash, words_for(CRASH).cases["forgotten"])
        rank, host = EffectRank.DETAIL, fault.stopped_host
        if (
            host
            and states_rules(past)
            and host.server.commit_index > host.server.log.snapshot_index
        ):
            template = "{me} kept its log but forgot which entries are <committed>, though they stay committed."
            rank, text = EffectRank.FORGOTTEN, past.say(template, me=host.id)
        yield FaultEffect(rank, text, (fault.number,))
    if fault.stopped_host or not (fault.messages and fault.is_complete):
        return
    crashes = {}
    for stopped in fault.messages:
        target = stopped.flight.target
        if target < 0 or past.as_of(stopped.event).host(target).status is not Status.CRASHED:
            return
        restart = past.first_after(("status", target), stopped.event)
        if restart >= 0 and past.record(restart).time_us <= stopped.flight.arrives_us:
            return
        crashes[target] = past.as_of(stopped.event).stopped_at(target)
    template = "That made no difference <because> {all} had already crashed."
    text = past.say(template, all=past.moment.naming.mentions(crashes))
    yield FaultEffect(EffectRank.NEEDLESS, text, tuple(crashes.values()))


def _idle_effects(fault: PastFault) -> Iterator[FaultEffect]:
    """Explain why a fault made no difference: it stopped no message, or only one that was useless or lost anyway."""
    past = fault.past
    is_unused = not (fault.messages or fault.stopped_host or fault.is_single)
    if is_unused and fault.is_complete and not past.moment.history.is_recording:
        yield FaultEffect(EffectRank.DETAIL, _why_unused(fault), (fault.number,))
    if fault.is_single and fault.messages:
        flight = past.before(fault.number).moment.state.flights.get(fault.messages[0].flight.id)
        if flight and flight.lost_why == "cut":
            text = past.say("The link was already blocked.")
            yield FaultEffect(EffectRank.NEEDLESS, text, (fault.number,))
    if fault.is_single and (responses := fault.of_type(raft.AppendEntriesResponse)):
        yield from _response_effects(past, responses[0])
    votes = fault.of_type(raft.RequestVoteResponse, raft.PreVoteResponse)
    if fault.is_single and votes and raft.agreement_of(votes[0].flight.message) is False:
        template = "The answer was no, so {me} wouldn't have gained a <vote> anyway."
        text = past.say(template, me=votes[0].flight.target)
        yield FaultEffect(EffectRank.REPLACED, text, (votes[0].event,), why.COUNT_VOTE)


def _why_unused(fault: PastFault) -> Phrase:
    """Say why a fault that blocked links has not stopped any message."""
    past, links = fault.past, _new_cuts(fault.past, fault.number)
    then = past if fault.end < 0 else past.before(fault.end)
    steady = [
        then.host(end)
        for end in {end for link in links for end in link}
        if max(then.last_change(fact, end) for fact in ("role", "status")) < fault.number
    ]
    followers = {host.id for host in steady if isinstance(host.server.role, Follower)}
    down = {host.id for host in steady if host.status is Status.CRASHED}
    if not links and isinstance(action_of(past.record(fault.number)), acts.IsolateSite):
        template = "It didn't separate any servers that could still reach each other."
    elif not links:
        template = "These links were already blocked."
    elif past.network_after(fault.number).is_whiteboard:
        template = "On the whiteboard, messages are only sent in moves, and a move can't use a blocked link."
    elif all(down.intersection(link) for link in links):
        template = "{down} had already crashed."
    elif all(followers.issuperset(link) for link in links):
        template = "It only separated <followers>, and they don't talk to each other unless there's an <election>."
    elif any(then.first_after(("lost", *link), fault.number) >= 0 for link in links):
        template = "Messages on these links were lost for another reason."
    else:
        template = "A blocked link only stops messages that haven't passed the halfway point."
    return past.say(template, down=past.moment.naming.mentions(down))


def _response_effects(past: RunPast, stopped: StoppedMessage) -> Iterator[FaultEffect]:
    """Explain why a follower's stopped response did no harm: it said nothing new, or a later response replaced it."""
    flight, request = stopped.flight, exchange_of(past, stopped.flight).request
    me, leader = flight.source, flight.target
    if index := news_of(past, stopped):
        again = past.acknowledged_at(leader, me, index)
        if again > stopped.event and leads(
            past.as_of(again).host(leader), raft.term_of(flight.message)
        ):
            template = "{me} acknowledged it in another response{when}."
            text = past.say(template, me=me, when=past.when(again))
            yield FaultEffect(EffectRank.IN_TIME, text, (again,), why.RESEND_ENTRIES)
        return
    if request is None:
        return
    if raft.agreement_of(flight.message) and not raft.round_of(flight.message):
        template = "This response wouldn't have told {leader} anything new about the log."
        if not raft.entries_of(request.message):
            template = (
                "This was only a response to a <heartbeat>, so it wouldn't have told {leader} anything new "
                "about the log."
            )
        text = past.say(template, leader=leader)
        yield FaultEffect(EffectRank.REPLACED, text, (stopped.event,), why.NOTHING_NEW)
    sent = past.index.facts.forwards(
        (raft.AppendEntriesRequest, leader, me), request.cause + 1, past.moment.count
    )
    for number, flight_id in islice(sent, 1):
        (later,) = (each for each in past.record(number).flights if each.id == flight_id)
        exchange = exchange_of(past, later)
        if exchange.fate in (Fate.COUNTED, Fate.REFUSED):
            text = past.say(
                "{me}'s next response arrived{when}.", me=me, when=past.when(exchange.ended)
            )
            yield FaultEffect(EffectRank.IN_TIME, text, (exchange.ended,))
