"""Find out why a message was lost or delayed, and which earlier event made an action possible."""

from collections.abc import Iterator

from raftviz.core.explain.causes.cause_lookup import Cause, CauseLookup
from raftviz.core.explain.wordings.event_text import flight_words
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.types import Action
from raftviz.core.sim.events import Acted, Delivered, Lost
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Record
from raftviz.core.sim.links.network import Flight, Network
from raftviz.raft.addresses import Naming
from raftviz.raft.sentences import Text, about_message, say

_WORDS = {
    acts.Drop: "{message} was dropped",
    acts.Deliver: "{message} was delivered early",
    acts.Decide: "you made the decision of {receiver} about {message}",
    acts.Delay: "{message} was delayed",
    acts.Duplicate: "{message} was duplicated",
    acts.Hold: "{message} was held in the network",
    acts.Release: "the held message from {sender} to {receiver} was released",
    acts.Resume: "{message} had waited until {receiver} was resumed",
    acts.Heal: "the partition was healed while {message} was in flight",
    acts.Restore: "the link was restored while {message} was in flight",
    acts.Partition: "the network was partitioned",
    acts.Cut: "the link was cut",
}
"""The effects of actions on a message. The words in braces stand for the message, its sender and
its receiver.
"""


def causes_of_ending(lookup: CauseLookup, flight: Flight) -> Iterator[Cause]:
    """Yield the actions that changed a message on its way.

    If the message was lost, also explain the loss.
    """
    for number, _ in lookup.past.facts.backwards(("changed in flight", flight.id), lookup.number):
        yield Cause(number, _act_words(lookup.past.branch[number], flight, lookup.naming))
    if lookup.number and lookup.record.time_us == lookup.past.branch[lookup.number - 1].time_us:
        previous = lookup.past.branch[lookup.number - 1]
        if _is_about(previous, flight):
            yield Cause(lookup.number - 1, _act_words(previous, flight, lookup.naming))
    event = lookup.record.event
    if isinstance(event, Lost):
        yield from _lost(lookup, flight, event.why)
    elif isinstance(event, Delivered) and event.waits:
        yield from lookup.stop_of(flight.target)


def _is_about(record: Record, flight: Flight) -> bool:
    event = record.event
    return (
        isinstance(event, Acted)
        and isinstance(event.act, acts.MessageAction)
        and not event.note
        and event.act.choice.id == flight.id
    )


def _act_words(record: Record, flight: Flight, naming: Naming) -> Text:
    """Return a text that says what an action did to a message in flight."""
    act = record.event.act if isinstance(record.event, Acted) else None
    sender, receiver = naming.mention(flight.source), naming.mention(flight.target)
    message = say("the message from {sender} to {receiver}", sender=sender, receiver=receiver)
    words = _WORDS.get(type(act), "{message} was changed in flight")
    return say(words, message=about_message(message, flight.id), sender=sender, receiver=receiver)


def _lost(lookup: CauseLookup, flight: Flight, why: str) -> Iterator[Cause]:
    if why == "crashed":
        yield from lookup.stop_of(flight.target)
    elif why == "cut":
        event = _cut_since(lookup, flight)
        yield Cause(event, _cut_words(lookup, flight, event))
    elif why == "loss":
        yield from _random_loss(lookup, flight)


def _cut_words(lookup: CauseLookup, flight: Flight, event: int) -> Text:
    """Name the link or the sides of the partition that an action has made."""
    network = lookup.past.history.network_at(lookup.past.branch, event + 1)
    action, ends = lookup.event_at(event), {flight.source, flight.target}
    sides = [lookup.naming.mentions(side) for side in network.groups if side & ends]
    if isinstance(action, Acted) and isinstance(action.act, acts.Partition):
        if not sides[1:]:
            return _WORDS[acts.Partition]
        return say("a partition separated {first} from {second}", first=sides[0], second=sides[1])
    template = "the link from {source} to {target} was cut"
    return lookup.say(template, source=flight.source, target=flight.target)


def _cut_since(lookup: CauseLookup, flight: Flight) -> int:
    """Return the action that cut the link before the message was lost."""
    for event, _ in lookup.past.facts.backwards("network", lookup.number):
        record = lookup.past.branch[event]
        if _is_cut(record.after, flight) and not _is_cut(record.before, flight):
            return event
    return -1


def _is_cut(network: object, flight: Flight) -> bool:
    return isinstance(network, Network) and network.is_cut(flight.source, flight.target)


def _random_loss(lookup: CauseLookup, flight: Flight) -> Iterator[Cause]:
    """Yield the share of messages that the link loses at random, and the action that set this share."""
    branch = lookup.past.branch
    for event, _ in lookup.past.facts.backwards("network", flight.cause):
        record = branch[event]
        if _loss(record.after, flight) != _loss(record.before, flight):
            yield Cause(event, _loss_words(flight, _loss(record.after, flight), lookup.naming))
            return
    loss = _loss(lookup.past.history.start.network, flight)
    yield Cause(-1, _loss_words(flight, loss, lookup.naming))


def _loss_words(flight: Flight, loss: float, naming: Naming) -> Text:
    link = say(
        "the link from {source} to {target}",
        source=naming.mention(flight.source),
        target=naming.mention(flight.target),
    )
    return say("{link} loses {loss:.0%} of its messages at random", link=link, loss=loss)


def _loss(network: object, flight: Flight) -> float:
    if not isinstance(network, Network):
        return 0.0
    return network.quality_of(flight.source, flight.target).loss


def act(lookup: CauseLookup, done: Action) -> Iterator[Cause]:
    """Yield the earlier event without which an action is impossible, such as the crash before a restart."""
    if isinstance(done, acts.MessageAction) and done.choice.id is not None:
        flight = _named(lookup, done.choice.id)
        if flight is not None:
            sent = lookup.say(
                "{source} sent {flight}",
                source=flight.source,
                flight=flight_words(flight, lookup.naming, sender=False),
            )
            yield Cause(flight.cause, sent)
    elif isinstance(done, acts.Restart | acts.Resume):
        yield from lookup.stop_of(lookup.record.part)


def _named(lookup: CauseLookup, flight_id: int) -> Flight | None:
    number = flight_id // FLIGHTS_PER_EVENT
    if number >= lookup.number:
        return None
    return next((f for f in lookup.past.branch[number].flights if f.id == flight_id), None)
