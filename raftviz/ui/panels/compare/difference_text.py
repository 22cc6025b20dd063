"""Describes the events that differ between two branches, how they differ, and their causes."""

from collections.abc import Iterator

import attrs

from raftviz.core.compare.action_differences import ActionDifference, action_differences
from raftviz.core.compare.event_differences import Comparison, Side
from raftviz.core.compare.root_cause import CauseKind, CauseLink, cause_chain, counterpart_flight
from raftviz.core.compare.state_differences import RULES, differing_fields, value_of
from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.wordings.action_text import ACTION_LABEL, act_sentence, event_words
from raftviz.core.explain.wordings.bug_text import titled_reasons
from raftviz.core.explain.wordings.event_text import (
    event_sentence,
    field_name,
    lost_words,
    message_words,
)
from raftviz.core.explain.wordings.field_text import field_words, value_words, whose_words
from raftviz.core.explain.wordings.introduced_ideas import LATER_LESSON
from raftviz.core.sim.actions.types import MessageAction
from raftviz.core.sim.events import Acted, Delivered, Lost
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.units import ms_text
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import Message
from raftviz.raft.reasons import Explanation
from raftviz.raft.sentences import Phrase, Text, as_phrase, capitalized, joined, paragraph, say
from raftviz.system.class_fields import fields_of
from raftviz.ui.panels.compare.difference_summary import Sides

SETTINGS_DIFFER = "The settings differ"

DIFFERENT_RULES = "The cause is that the branches use different rules of Raft."
DIFFERENT_START = "The branches already differ at the start of the simulation."


@attrs.frozen
class CauseStep:
    """An event in the list of causes of a difference. The list begins with the latest event.

    ``where`` names the branch in which the event happened. ``link`` describes how this event was
    caused by the next event in the list.
    """

    index: int
    time_us: int
    where: str
    sentence: Text
    reason: Text
    because: tuple[Explanation, ...]
    link: Text


def divergence_text(comparison: Comparison, sides: Sides) -> Text:
    """Describe when and how the branches diverge. Return "" if they have not diverged."""
    if unlike := comparison.settings_differ:
        return say(
            "{settings_differ}: {settings}.",
            settings_differ=SETTINGS_DIFFER,
            settings=_settings_words(comparison, unlike, sides),
        )
    if not len(comparison):
        return ""
    when, kind = ms_text(comparison.time_us(0)), comparison[0].kind
    event = as_phrase(_sentence(comparison, 0, sides)).clause
    if kind is not Side.BOTH:
        event = event.replaced(ACTION_LABEL, "")
    label = say("{where}: {event}", where=_where(comparison, 0, sides), event=event)
    first = _action_at(comparison, 0)
    if first and first.is_in_both:
        label = _action_words(comparison, first, sides)
    text = say("The branches diverge at {when} ms. {label}.", when=when, label=capitalized(label))
    if kind is Side.BOTH:
        return text
    others = action_differences(comparison, kind.other).values()
    untold = (other for other in others if other.other_us != comparison.time_us(0))
    # An action that one branch lacks says more than one that it has at another time.
    action = min(untold, key=lambda other: other.other_us is not None, default=None)
    if action is None:
        return text
    return paragraph(text, say("{action}.", action=_action_words(comparison, action, sides)))


def _action_at(comparison: Comparison, index: int) -> ActionDifference | None:
    """If the difference at ``index`` is an action of one side, return how the other side differs."""
    difference = comparison[index]
    if difference.kind is Side.BOTH:
        return None
    return action_differences(comparison, difference.kind).get(difference.at(difference.kind))


def _action_words(comparison: Comparison, action: ActionDifference, sides: Sides) -> Phrase:
    """Describe an action, and say which branches have it."""
    record = comparison.branch_on(action.side).branch[action.number]
    assert isinstance(record.event, Acted)
    words = event_words(record.event, record.part, naming=_naming(comparison, action.side))
    if action.other_us is None:
        template = (
            "More often in {side}: {words}" if action.is_in_both else "Only in {side}: {words}"
        )
        return say(template, side=sides.of(action.side), words=words)
    times = {action.side: record.time_us, action.side.other: action.other_us}
    both = sides.both(*(f"at {ms_text(times[side])} ms" for side in (Side.LEFT, Side.RIGHT)))
    return say("In both branches, at different times: {words} ({both})", words=words, both=both)


def _where(comparison: Comparison, index: int, sides: Sides) -> str:
    kind = comparison[index].kind
    return "in both branches" if kind is Side.BOTH else f"only in {sides.of(kind)}"


def _settings_words(comparison: Comparison, unlike: tuple[str, ...], sides: Sides) -> Text:
    left, right = comparison.left.history.settings, comparison.right.history.settings
    words: list[Text] = []
    for field in unlike[:3]:
        here, there = getattr(left, field), getattr(right, field)
        if field == RULES.name:
            values = (value_words(RULES, value, _naming(comparison)) for value in (here, there))
            words.append(say("the <servers> have {both}", both=sides.both(*values)))
        else:
            title = field.removesuffix("_us").replace("_", " ")
            words.append(
                f"{title} {sides.both(_short(here, _naming(comparison)), _short(there, _naming(comparison)))}"
            )
    return joined("; ", words)


def steps(comparison: Comparison, sides: Sides, index: int) -> Iterator[CauseStep]:
    """Yield a difference, its cause, the cause of this cause, and so on."""
    return (_step(comparison, sides, at, link) for at, link in cause_chain(comparison, index))


def shown_step(step: CauseStep, moment: Moment) -> CauseStep:
    """If a lesson hides terms, remove them from a cause."""
    texts = step.sentence, step.reason, step.link
    sentence, reason, link = (shown_text(text, moment) for text in texts)
    return attrs.evolve(step, sentence=sentence or f"{LATER_LESSON}.", reason=reason, link=link)


def _step(comparison: Comparison, sides: Sides, index: int, link: CauseLink) -> CauseStep:
    left, right = comparison.records(index)
    record = left or right
    assert record is not None
    return CauseStep(
        index,
        comparison.time_us(index),
        _where(comparison, index, sides),
        _sentence(comparison, index, sides),
        _reasons(comparison, left, right, sides),
        (*left.because, *right.because) if left and right else record.because,
        link_words(comparison, sides, index, link),
    )


def _sentence(comparison: Comparison, index: int, sides: Sides) -> Text:
    left, right = comparison.records(index)
    here, there = (
        _said(comparison, index, kind, record)
        for kind, record in ((Side.LEFT, left), (Side.RIGHT, right))
    )
    if left is None or right is None:
        return here or there
    if str(here) != str(there):
        return paragraph(
            _in_branch(sides.of(Side.LEFT), here), _in_branch(sides.of(Side.RIGHT), there)
        )
    return paragraph(
        here,
        _event_difference(left, right, sides, _naming(comparison)),
    )


def _said(comparison: Comparison, index: int, kind: Side, record: Record | None) -> Text:
    if record is None:
        return ""
    event, naming = record.event, _naming(comparison, kind)
    if not isinstance(event, Acted) or not isinstance(event.act, MessageAction):
        return event_sentence(record, naming)
    flying = comparison.branch_on(kind).branch.flights(comparison[index].at(kind))
    flight = flying.get(event.act.choice.id or 0)
    if flight is None:
        return event_sentence(record, naming)
    message = say(
        "{message} {source} → {target}",
        message=message_words(flight.message),
        source=naming.name(flight.source),
        target=naming.name(flight.target),
    )
    return act_sentence(event, record.part, message, naming=naming)


def _naming(comparison: Comparison, kind: Side = Side.LEFT) -> Naming:
    side = comparison.branch_on(kind)
    return side.history.naming_in(side.branch)


def _reasons(
    comparison: Comparison, left: Record | None, right: Record | None, sides: Sides
) -> Text:
    """Return the explanations of an event. If they differ between the branches, return both."""
    here, there = (
        _naming(comparison, kind).renamed(
            paragraph(*(why.phrase for why in titled_reasons(record)))
        )
        if record is not None
        else ""
        for kind, record in ((Side.LEFT, left), (Side.RIGHT, right))
    )
    if left is None or right is None or str(here) == str(there):
        return here or there
    reasons = ((Side.LEFT, here), (Side.RIGHT, there))
    return paragraph(*(_in_branch(sides.of(side), reason) for side, reason in reasons if reason))


def _in_branch(name: str, sentences: Text) -> Phrase:
    return say("In {name}: {sentences}", name=name, sentences=sentences)


# Causes


def link_words(comparison: Comparison, sides: Sides, index: int, link: CauseLink) -> Text:
    """Describe how an earlier difference caused the difference at ``index``."""
    kind = comparison[index].kind
    match link.why:
        case CauseKind.FATE:
            words: Text = _fate_words(comparison, sides, index)
        case CauseKind.STATE:
            words = _state_words(comparison, sides, index, link)
        case CauseKind.LINK:
            words = "The link of this message has different settings in each branch"
        case CauseKind.SENT:
            never = f"In {sides.of(kind.other)}, this message was never sent"
            different = "The message was sent with different content in each branch"
            words = different if kind is Side.BOTH else never
        case CauseKind.START:
            return first_cause(comparison)
        case _:
            return _origin_text(comparison, sides, index)
    return say("{words}. See the cause below.", words=words)


def _origin_text(comparison: Comparison, sides: Sides, index: int) -> str:
    """Describe a difference with which a list of causes ends."""
    action = _action_at(comparison, index)
    if action and action.other_us is not None:
        other, when = sides.of(action.side.other), ms_text(action.other_us)
        return f"In {other}, this action was performed at {when} ms."
    if index == 0:
        return "This is the first difference between the branches."
    if action and action.is_in_both:
        return f"This action was performed more often in {sides.of(action.side)}."
    return "This action was performed in only one of the branches."


def first_cause(comparison: Comparison) -> str:
    """Describe the cause of a difference that no earlier event has caused."""
    if comparison.left.history is comparison.right.history:
        # Both branches have the same settings and the same initial state.
        return DIFFERENT_RULES
    return DIFFERENT_START


def _fate_words(comparison: Comparison, sides: Sides, index: int) -> str:
    left, right = comparison.records(index)
    side = Side.LEFT if left is not None else Side.RIGHT
    record = left or right
    event = record.event if record is not None else None
    if comparison[index].kind is Side.BOTH or not isinstance(event, Delivered | Lost):
        return "The network handled this message differently in each branch"
    other, branch = sides.of(side.other), comparison.branch_on(side.other).branch
    twin = counterpart_flight(comparison, side, event.flight)
    number = branch.ending_of(twin.id) if twin is not None else None
    if number is None:
        return f"In {other}, this message has neither arrived nor been lost yet"
    ending, when = branch[number], ms_text(branch[number].time_us)
    if isinstance(ending.event, Lost):
        return f"In {other}, this message {lost_words(ending.event.flight, ending.event.why, _naming(comparison, side.other))} at {when} ms"
    return f"In {other}, this message arrived at {when} ms"


def _state_words(comparison: Comparison, sides: Sides, index: int, link: CauseLink) -> Text:
    if link.field is None:
        return "Different messages were in flight in the two branches"
    if link.field == RULES and comparison.left.history.hidden_variants:
        return "Different bugs were enabled in the two branches"
    difference = comparison[index]
    values = [
        value_words(
            link.field,
            value_of(line.history.part_at(line.branch, link.part, difference.at(kind)), link.field),
            _naming(comparison),
        )
        for kind, line in ((Side.LEFT, comparison.left), (Side.RIGHT, comparison.right))
    ]
    if link.field == RULES:
        return say("The <servers> had {both}", both=sides.both(*values))
    naming = _naming(comparison)
    whose = capitalized(whose_words(link.part, link.field, naming))
    return say(
        "{whose}: {field} was {both}",
        whose=whose,
        field=field_words(link.field, _naming(comparison)),
        both=sides.both(*values),
    )


# Describe the differences between two matching events


def _event_difference(left: Record, right: Record, sides: Sides, naming: Naming) -> Text:
    """Describe how two events differ: in the received message, the new state or the sent messages."""
    f, g = left.event, right.event
    if (
        isinstance(f, Delivered | Lost)
        and isinstance(g, Delivered | Lost)
        and (difference := _message_difference(f.flight.message, g.flight.message, sides, naming))
    ):
        return say("The messages differ: {difference}.", difference=difference)
    if difference := _change_difference(left, right, sides, naming):
        return say("The event had different effects: {difference}.", difference=difference)
    here, there = (_sent_words(record) for record in (left, right))
    if str(here) != str(there):
        return say("The sent messages differ: {both}.", both=sides.both(here, there))
    for first, second in zip(left.flights, right.flights, strict=False):
        if difference := _message_difference(first.message, second.message, sides, naming):
            return say("The sent messages differ: {difference}.", difference=difference)
    return "The event had different effects."


def _message_difference(f: Message, g: Message, sides: Sides, naming: Naming) -> Text:
    """Describe the first field in which two messages of the same kind differ."""
    for field in fields_of(type(f)):
        here, there = getattr(f, field), getattr(g, field, None)
        if here != there:
            return Phrase(
                (
                    field_name(field),
                    " ",
                    sides.both(_short(here, naming), _short(there, naming)),
                )
            )
    return ""


def _change_difference(left: Record, right: Record, sides: Sides, naming: Naming) -> Text:
    """Describe the most important field whose value differs after the two events."""
    changed = (
        *differing_fields(left.before, left.after),
        *differing_fields(right.before, right.after),
    )
    # A leader's open requests and its batch only follow from other differences, such as a new entry.
    for field in sorted(
        dict.fromkeys(changed), key=lambda field: field.name in ("flow", "batched")
    ):
        was = [value_of(record.before, field) for record in (left, right)]
        became = [value_of(record.after, field) for record in (left, right)]
        if became[0] != became[1]:
            here, there = (value_words(field, value, naming) for value in became)
            if field.name == "leader":  # Without its owner, this would read like the real leader.
                owner = naming.name(left.part)
                return say(
                    "according to {owner}, the leader was {both}",
                    owner=owner,
                    both=sides.both(here, there),
                )
            return say(
                "{field} {both}", field=field_words(field, naming), both=sides.both(here, there)
            )
        if (was[0] == became[0]) != (was[1] == became[1]):
            here, there = (value_words(field, value, naming) for value in was)
            return say(
                "{field} was {both}", field=field_words(field, naming), both=sides.both(here, there)
            )
    return ""


def _sent_words(record: Record) -> Text:
    sent = [message_words(flight.message) for flight in record.flights]
    if not sent:
        return "nothing"
    return Phrase((sent[0], f" and {len(sent) - 1} more")) if len(sent) > 1 else sent[0]


def _short(value: object, naming: Naming) -> str:
    """Return a short text for the value of a field or of a setting."""
    if isinstance(value, tuple) and all(isinstance(each, Entry) for each in value):
        return ", ".join(entry.text_in(naming) for entry in value) or "none"
    if isinstance(value, tuple) and all(isinstance(each, str) for each in value):
        return ", ".join(value)
    if isinstance(value, Command):
        return value.text
    return str(value) if isinstance(value, int | float | str) else "other"
