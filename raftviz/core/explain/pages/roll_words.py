"""Word a roll call (see ``roll_calls``): the line of each server, and a fragment that sums up the lines."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, pairwise

import attrs

from raftviz.core.explain.causes.blames import (
    Blame,
    action_words,
    blame_for_link,
    blamed_by,
    cause_words,
)
from raftviz.core.explain.causes.fates import Exchange, Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages.answer import RollCall, RollLine
from raftviz.core.reason_words.table import reason_title, say_about, words_for
from raftviz.core.sim.events import Lost
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.quorum_counts import Counted, QuorumCount
from raftviz.raft.messages import AppendEntriesResponse, InstallSnapshotResponse, term_of
from raftviz.raft.sentences import NOTHING_SAID, Phrase, Text, about_each, say, split_reason


@attrs.frozen
class RollWording:
    """The templates for one kind of roll call, such as that of votes.

    ``label`` names what is counted, and ``request`` names the message. ``agreed`` says what a server did if it agreed,
    and ``own`` says this of the server that counts.
    """

    label: str
    request: str
    agreed: str
    own: str = "counts itself"
    response: str = "response"
    refused: str = "refused"
    index: int = 0
    term: int = 0
    is_partial: bool = False
    """Whether the lines leave out later requests, so that a summary may not speak of all of them."""


VOTES = RollWording(
    "<votes>", "<vote> request", "<voted> for {leader}", "<voted> for itself", "<vote>", "voted no"
)
PRE_VOTES = RollWording(
    "pre-<votes>", "pre-<vote> request", "would <vote> for {leader}", "would <vote> for itself"
)
READ = RollWording("confirmations", "<heartbeat>", "confirmed {leader} as the <leader>")
CONTACTS = RollWording("responses", "<heartbeat>", "responded")
HEARTBEATS = RollWording("", "<heartbeat>", "responded", refused="rejected the <heartbeat>")


def copies(index: int) -> RollWording:
    """Return the templates for a roll call of the copies of an entry."""
    stored = "stored {index:entry}"
    return RollWording("", "message", stored, stored, refused="rejected the message", index=index)


@attrs.frozen
class ExchangeLine(RollLine):
    """A line of a roll call, with the exchanges that it describes. The first sets its fate; the others are earlier."""

    exchanges: tuple[Exchange, ...] = ()
    wording: RollWording = VOTES


@attrs.frozen
class WhyFragment:
    """A fragment for use in a sentence, with the events that it describes and the actions that it names."""

    text: Phrase = NOTHING_SAID
    events: tuple[int, ...] = ()
    blamed: Blame = ()

    def __bool__(self) -> bool:
        return bool(self.text)


_WORDS = {
    "counted": ("{server} {agreed}", "{servers} {agreed}"),
    "miscounted": ("{server} was wrongly counted", "{servers} {was} wrongly counted"),
    "counted somehow": ("{server} was counted", "{servers} {was} counted"),
    "old vote": (
        "{server}'s <vote> from an earlier <term> was counted",
        "{leader} counted {messages} in the wrong <term>",
    ),
    "uncounted": ("{server} responded but wasn't counted", "{servers} responded but {was}n't counted"),
    "arrived": ("{server} received the {request}{when}", "{servers} received the {requests}"),
    "refused": ("{server} {refused}", "{servers} {refused}{because}"),
    "lost": ("{about} was lost", "the network lost {messages}"),
    "down": ("{server} was down", "{servers} {was} down"),
    "sender down": ("{about} was lost", "{leader} was down"),
    "unsent by crash": ("{about} was never sent", "{messages} never went out because of a crash"),
    "stopped sender": ("{leader} stopped sending {request}s to {server}", "{leader} had stopped"),
    "on its way": ("{about} {be} still on its way", "{messages} {are} still on {their} way"),
    "doomed": ("{about} is on its way but can't arrive", "{messages} can't arrive"),
    "held": ("{about} {be} delayed", "{messages} {are} delayed"),
    "saving": ("{about} {be} waiting for a disk write", "{messages} {are} waiting for a disk write"),
    "ignored": ("{server} ignored the {request}", "{servers} ignored the {request}{because}"),
    "ignored response": ("{about} was ignored", "{leader} ignored {messages}{because}"),
    "unsent": ("No {request} was sent to {server}", "{leader} didn't send a {request} to {servers}"),
    "unsent entry": ("{index:Entry} wasn't sent to {server}", "{leader} {has}n't sent {index:entry} to {servers}"),
    "no more": (
        "{leader} stopped sending {request}s to {server}",
        "{leader} was no longer the leader, so it sent no {request}s",
    ),
    "no move": ("No move delivered the {request} to {server}", "no move {has} delivered {messages}"),
    "unknown": ("{server}: not in the recording", "the recording doesn't show what happened to {messages}"),
}  # fmt: skip
"""For each result of ``_situation``, the template of one server's line and that of a summary fragment."""

_BLAMING = {
    "doomed": "{blame} will block {messages}",
    "down": "{messages} never arrived {after}",
    "unsent entry": "{blame} kept {leader} from sending {index:entry} to {servers}",
    "unsent by crash": "{messages} never went out {after}",
    "stopped sender": "the {request}s stopped {after}",
    "on its way": "{messages} {are} on {their} way again after {blame}",
    "saving": "{messages} {are} waiting for a disk write after {blame}",
}
"""Summary fragments that blame an action, for the situations in which “{blame} blocked {messages}” does not fit."""

_SITUATIONS = {
    Fate.ARRIVED: ("arrived", "uncounted"),
    Fate.REFUSED: ("refused", "refused"),
    Fate.LOST: ("lost", "lost"),
    Fate.CRASHED: ("down", "sender down"),
    Fate.BEING_SAVED: ("saving", "saving"),
    Fate.IGNORED: ("ignored", "ignored response"),
    Fate.UNKNOWN: ("unknown", "unknown"),
}
"""For each fate, two keys of ``_WORDS``: one if it is a request's fate, and one if it is a response's."""


def line_of(
    past: RunPast, wording: RollWording, exchanges: Sequence[Exchange], *, decides: bool
) -> ExchangeLine:
    """Return the roll call's line for the receiver of these exchanges. The first exchange sets the line's fate."""
    if barrier := _barrier(past, exchanges[0]):
        exchanges = [attrs.evolve(exchanges[0], blamed=barrier)]
    main = exchanges[0]
    blamed = blamed_by(exchange.blamed for exchange in exchanges)
    events = tuple(dict.fromkeys(event for exchange in exchanges for event in exchange.events))
    line = ExchangeLine(
        main.receiver, main.fate, NOTHING_SAID, NOTHING_SAID, events, blamed, decides,
        tuple(exchanges), wording,
    )  # fmt: skip
    text = _filled(past, _WORDS[_situation(past, line)][0], [line])
    return attrs.evolve(line, text=text, cause=_cause(past, exchanges))


def _cause(past: RunPast, exchanges: Sequence[Exchange]) -> Phrase:
    """Say why the first exchange had its fate. What stopped only earlier exchanges is told apart from that."""
    main, *others = exchanges
    # What stopped an earlier request has not stopped this response, and vice versa.
    if main.blamed:
        others = [it for it in others if it.concerns_response == main.concerns_response]
    earlier = [it.blamed for it in others if not {*it.blamed} <= {*main.blamed}]
    own = NOTHING_SAID
    if main.blamed:
        own = cause_words(past, *main.blamed)
    elif main.fate in (Fate.REFUSED, Fate.IGNORED) and (reason := _reason(past, main)):
        own = say("<because> {reason}", reason=reason)
    elif _is_random(past, main):
        own = say("at random")
    if not earlier:
        return own
    if main.is_stopped or main.fate is Fate.REFUSED:
        template = "{blame} blocked " + ("earlier ones" if earlier[1:] else "an earlier one")
        template = "{own}; " + template if own else template
    elif main.fate is Fate.NEVER_SENT:
        template = "because {leader} was still waiting for a response after {blame}"
    else:
        template = "resent after {blame}"
    blame = action_words(past, *blamed_by(earlier))
    return past.say(template, own=own, leader=main.sender, blame=blame)


def own_line(
    past: RunPast, wording: RollWording, server: int, *, is_counted: bool, count: QuorumCount
) -> RollLine:
    """Return the line for the candidate or leader itself, which says whether its own vote or copy counts."""
    if is_counted:
        text = past.say("{server} " + wording.own, server=server, index=wording.index)
        return RollLine(server, Fate.COUNTED, text)
    is_saving = bool(past.host(server).disk.writes)
    template = (
        "{server} {be} still writing to disk" if is_saving else "{server} hasn't counted itself"
    )
    text = past.say(template, server=server, be="was" if past.is_over else "is")
    is_needed = not count.is_reached and count.what is Counted.COPIES
    return RollLine(
        server, Fate.BEING_SAVED if is_saving else Fate.ARRIVED, text, decides=is_needed
    )


def sum_up(past: RunPast, roll_call: RollCall, most_words: int = 28) -> WhyFragment:
    """Return the deciding lines as a fragment: “your partition at 404 ms blocked the vote requests to S1 and S2”.

    Servers with the same fate and the same blamed actions are named together. A fragment with more than ``most_words`` is
    shortened: first the reasons for refusals and the earlier exchanges are omitted, then the times, and then its smallest
    parts, unless they are needed to prevent the majority. The fragment is empty if no line about another server decides.
    """
    deciding = [line for line in roll_call.lines if line.decides and isinstance(line, ExchangeLine)]
    deciding = [_without_futile_repeat(past, line) for line in deciding]
    brief = _grouped(past, [*map(_brief, deciding)])
    attempts = [(_grouped(past, deciding), True), (brief, True), (brief, False)]
    brief = sorted(brief, key=lambda group: (not group[0].blamed, -len(group)))
    is_prevented = prevents_majority(roll_call.count, deciding)
    for size in range(len(brief) - 1, 0, -1):
        if prevents_majority(roll_call.count, chain(*brief[:size])) == is_prevented:
            attempts += [(brief[:size], True), (brief[:size], False)]
    text, parts = NOTHING_SAID, brief
    for groups, has_times in attempts:
        fragments = [
            _fragment(past, lines, earlier, has_times=has_times)
            for earlier, lines in pairwise([[], *groups])
        ]
        text, parts = Phrase(tuple(_with_joints(fragments))), groups
        if len(str(text).split()) <= most_words:
            break
    told = [line for lines in parts for line in lines]
    endings = (line.exchanges[0].ended for line in told)
    events = dict.fromkeys((*endings, *(event for line in told for event in line.events)))
    events.pop(-1, None)
    blamed = blamed_by(line.blamed for line in told)
    return WhyFragment(text, tuple(events), blamed)


def prevents_majority(count: QuorumCount | None, lines: Iterable[RollLine]) -> bool:
    """Return whether actions stopped the messages of so many of these lines that the other servers are too few."""
    return is_denied_by(count, (line for line in lines if line.decides and line.blamed))


def is_denied_by(count: QuorumCount | None, lines: Iterable[RollLine]) -> bool:
    """Return whether the voters are too few for a majority without the servers of these lines."""
    missing = {line.server for line in lines}
    groups = count.groups if count else ()
    return any(len({*group.voters} - missing) < (group.needed or 0) for group in groups)


def _with_joints(fragments: list[Phrase]) -> Iterator[Text]:
    for place, fragment in enumerate(fragments):
        if place:
            yield ", " if place + 1 < len(fragments) else ", and "
        yield fragment


def _without_futile_repeat(past: RunPast, line: ExchangeLine) -> ExchangeLine:
    """Remove from a line a retry that came too late to matter, so that it describes the stopped messages before it."""
    main, *earlier = line.exchanges
    is_pending = main.fate in (Fate.ON_ITS_WAY, Fate.BEING_SAVED) and not main.blamed
    if past.is_over and is_pending and line.blamed and not main.agrees:
        return line_of(past, line.wording, earlier, decides=line.decides)
    return line


def _brief(line: ExchangeLine) -> ExchangeLine:
    main = attrs.evolve(line.exchanges[0], reason=None)
    if line.blamed and not main.blamed:
        return attrs.evolve(line, blamed=next(it.blamed for it in line.exchanges if it.blamed))
    return attrs.evolve(line, exchanges=(main,), blamed=main.blamed, cause=NOTHING_SAID)


def _grouped(past: RunPast, lines: list[ExchangeLine]) -> list[list[ExchangeLine]]:
    """Group the lines that can share a fragment. Groups that blame actions come first, those with a reason last."""
    groups: dict[object, list[ExchangeLine]] = {}
    for line in lines:
        situation = _situation(past, line)
        is_own_crash = situation == "down" and line.blamed == line.exchanges[0].blamed
        cause = bool(line.blamed) if is_own_crash else (line.blamed, str(line.cause))
        direction = "" if situation in ("refused", "unsent entry") else _direction(line)
        key = "pending" if _is_pending(past, line) else (situation, direction, cause)
        groups.setdefault(key, []).append(line)
    return sorted(groups.values(), key=lambda group: (not group[0].blamed, bool(group[0].cause)))


def _is_pending(past: RunPast, line: ExchangeLine) -> bool:
    """Return whether a server's vote or acknowledgment just needs more time."""
    is_coming = _situation(past, line) in ("on its way", "saving")
    return is_coming and not line.blamed and line.wording is not HEARTBEATS


def _fragment(
    past: RunPast, lines: list[ExchangeLine], earlier: list[ExchangeLine], *, has_times: bool
) -> Phrase:
    line = lines[0]
    situation, main = _situation(past, line), line.exchanges[0]
    template = _WORDS[situation][1]
    if _is_pending(past, line) and len({(each.fate, _direction(each)) for each in lines}) > 1:
        template = "{leader} {be} still waiting to hear from {servers}"
    if blamed := blamed_by(each.blamed for each in lines):
        is_alone = line.blamed == main.blamed or not main.is_stopped
        template = _BLAMING.get(situation if is_alone else "", "{blame} blocked {messages}")
        if not main.blamed and main.fate is Fate.REFUSED:
            template = "{servers} {refused}{because}, and {blame} had blocked an earlier one"
        elif not main.blamed and _is_random(past, main):
            template = "{blame} and random loss stopped {messages}"
    reason = about_each(_reason(past, main)) if lines[1:] else _reason(past, main)
    is_named = len(blamed) == 1 and blamed == blamed_by(each.blamed for each in earlier)
    return _filled(
        past,
        template,
        lines,
        blame="it" if is_named else action_words(past, *blamed, has_times=has_times),
        after=cause_words(past, *blamed, link="after", has_times=has_times),
        because=say(" <because> {reason}", reason=reason) if reason else "",
    )


def _situation(past: RunPast, line: ExchangeLine) -> str:
    """Return the key in ``_WORDS`` whose templates describe a line."""
    main = line.exchanges[0]
    if main.fate is Fate.COUNTED:
        return _counted_situation(past, line.wording, main)
    if _barrier(past, main):
        return "doomed"
    if main.fate is Fate.ON_ITS_WAY:
        return "held" if main.blamed or main.waits else "on its way"
    if main.fate is Fate.CRASHED and main.flight is None:
        return "unsent by crash" if main.concerns_response else "stopped sender"
    if main.fate is Fate.NEVER_SENT:
        is_held_back = line.wording.index and line.exchanges[1:]
        return "unsent entry" if is_held_back else _unsent_situation(past, line.wording, main)
    return _SITUATIONS[main.fate][1 if main.concerns_response else 0]


def _barrier(past: RunPast, exchange: Exchange) -> Blame:
    """Return the faults that will stop a message in flight, unless the user removes them first."""
    if exchange.fate is not Fate.ON_ITS_WAY or exchange.flight is None:
        return ()
    flying = past.present.moment.state.flights.get(exchange.flight.id)
    if flying is None or flying.lost_why != "cut" or isinstance(flying, HeldFlight):
        return ()
    faults = blame_for_link(past.present, (flying.source, flying.target))
    return tuple(fault for fault in faults if fault < past.moment.count)


def _counted_situation(past: RunPast, wording: RollWording, exchange: Exchange) -> str:
    """Return the key in ``_WORDS`` for a counted server. A bug can count a refusal, an old vote or a missing copy."""
    request = exchange.request
    if request is None or request.unknown:
        return "counted"
    wrongly = "counted somehow" if past.moment.hides_bug else "miscounted"
    if wording.index:
        host = past.as_of(exchange.arrived).host(exchange.receiver)
        is_stored = host.server.log.last_index >= wording.index or "log" in host.unknown
        return "counted" if is_stored else wrongly
    if wording.term and exchange.agrees is False:
        return wrongly
    return "old vote" if term_of(request.message) < wording.term else "counted"


def _unsent_situation(past: RunPast, wording: RollWording, exchange: Exchange) -> str:
    if exchange.ended >= 0:
        return "stopped sender"
    if wording is HEARTBEATS and past.leader_until(exchange.sender) >= 0:
        return "no more"
    if past.moment.network.is_whiteboard:
        return "no move"
    return "unsent entry" if wording.index else "unsent"


def _direction(line: ExchangeLine) -> str:
    """Return "to" if a line is about requests, "from" if it is about responses, and "between" if it is about both."""
    main, *others = line.exchanges
    told = {each.concerns_response for each in (main, *(e for e in others if e.is_stopped))}
    return "between" if len(told) > 1 else "from" if main.concerns_response else "to"


def _filled(past: RunPast, template: str, lines: list[ExchangeLine], **more: Text) -> Phrase:
    """Fill a template about one or several lines of a roll call, with the right number and tense."""
    line, naming = lines[0], past.moment.naming
    wording, main, direction = line.wording, line.exchanges[0], _direction(line)
    servers, is_many = naming.mentions(each.server for each in lines), bool(lines[1:])
    values: dict[str, object] = {
        "leader": main.sender,
        "server": line.server,
        "index": wording.index,
    }
    for key in ("request", "agreed", "refused", "response"):
        values[key] = past.say(getattr(wording, key), **values)
    is_stored = main.agrees and (not wording.index or _has_stored(main, wording.index))
    about = "The {request} to {server}"
    if main.concerns_response:
        is_told = is_stored and wording.agreed != "responded" and main.response
        about = "{server} {agreed}, but its response" if is_told else "{server}'s response"
    is_repeated = main.is_stopped and sum(each.is_stopped for each in line.exchanges) > 1
    values["s"] = "s" if is_many or is_repeated else ""
    some = "{requests}" if values["s"] else "a {request}"
    messages = {
        "to": (some if wording.is_partial else "{whose} {requests}") + " to {servers}",
        "from": "the {response}{s} from {servers}",
        "between": "the messages to and from {servers}",
    }[direction]
    whose = past.say("{leader}'s" if wording.request == HEARTBEATS.request else "the", **values)
    requests = say(wording.request + "s") if values["s"] else values["request"]
    values |= {"servers": servers, "whose": whose, "requests": requests}
    is_plural = bool(values["s"]) or direction == "between"
    was, are = ("were", "are") if is_plural else ("was", "is")
    return past.say(
        template,
        **values,
        **more,
        about=past.say(about, **values),
        messages=past.say(messages, **values),
        when=past.when(main.arrived),
        be="was" if past.is_over else "is",
        are=was if past.is_over else are,
        was="were" if is_many else "was",
        their="their" if is_plural else "its",
        has="had" if past.is_over else "has",
    )


def _has_stored(exchange: Exchange, index: int) -> bool:
    message = exchange.response.message if exchange.response else None
    if isinstance(message, InstallSnapshotResponse):
        return message.installed
    return isinstance(message, AppendEntriesResponse) and message.match_index >= index


def _reason(past: RunPast, exchange: Exchange) -> Phrase:
    """Return what follows “because” in the sentence of the recorded reason, or else in its caption."""
    if exchange.reason is None or past.moment.secrecy.hides_explanations:
        return NOTHING_SAID
    _, reason = split_reason(reason_title(exchange.reason))
    if not reason and exchange.reason.form == "usual":
        row = attrs.evolve(words_for(exchange.reason.reason), sentence="{cause}")
        reason = say_about(exchange.reason, row.template("usual")) if row.cause else reason
    return past.moment.naming.renamed(reason)


def _is_random(past: RunPast, exchange: Exchange) -> bool:
    event = past.record(exchange.ended).event if exchange.fate is Fate.LOST else None
    return isinstance(event, Lost) and event.why == "loss" and not past.moment.history.is_recording
