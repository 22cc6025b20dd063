"""Describes the events that differ between two branches, how they differ, and their causes."""

from collections.abc import Iterator

import attrs

from raftviz.core.compare.event_differences import Comparison, Side
from raftviz.core.compare.root_cause import CauseKind, CauseLink, cause_chain, counterpart_flight
from raftviz.core.compare.state_differences import RULES, differing_fields, value_of
from raftviz.core.explain.action_text import act_sentence, event_words
from raftviz.core.explain.event_text import capitalized, event_sentence, lost_words, message_words
from raftviz.core.explain.field_text import field_words, value_words, whose_words
from raftviz.core.explain.termless_text import LATER_LESSON, text_without_terms
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.types import Action, MessageAction
from raftviz.core.sim.events import Acted, Delivered, Lost
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.units import ms_text
from raftviz.raft.addresses import Address, Naming
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import Message
from raftviz.raft.reasons import Explanation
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
    sentence: str
    reason: str
    because: tuple[Explanation, ...]
    link: str


def divergence_text(comparison: Comparison, sides: Sides) -> str:
    """Describe when and how the branches diverge. Return "" if they have not diverged."""
    if unlike := comparison.settings_differ:
        return f"{SETTINGS_DIFFER}: {_settings_words(comparison, unlike, sides)}."
    if not len(comparison):
        return ""
    label = divergence_label(comparison, sides)
    when, kind = ms_text(comparison.time_us(0)), comparison[0].kind
    text = (
        f"The branches diverge at {when} ms. {capitalized(label, comparison.left.history.naming)}."
    )
    action = "" if kind is Side.BOTH else _first_action(comparison, kind.other)
    return f"{text} Only in {sides.of(kind.other)}: {action}." if action else text


def _first_action(comparison: Comparison, kind: Side) -> str:
    """Describe the first action that only one branch contains. If there is none, return ""."""
    others = _actions(comparison, kind.other)
    for key, (event, part) in _actions(comparison, kind).items():
        if key not in others:
            return event_words(event, part, naming=comparison.left.history.naming)
    return ""


def _actions(comparison: Comparison, kind: Side) -> dict[tuple[int, Action], tuple[Acted, Address]]:
    """Return the actions of one branch since the two branches diverged."""
    branch = comparison.branch_on(kind).branch
    return {
        (record.time_us, without_message_id(record.event.act)): (record.event, record.part)
        for record in reversed(list(branch.acts(comparison.shared, len(branch))))
        if isinstance(record.event, Acted)
    }


def divergence_label(comparison: Comparison, sides: Sides) -> str:
    """Return the text that the timeline shows at the first difference."""
    if comparison.settings_differ or not len(comparison):
        return ""
    event = _sentence(comparison, 0, sides).removeprefix("Action: ").removesuffix(".")
    return f"{_where(comparison, 0, sides)}: {event}"


def _where(comparison: Comparison, index: int, sides: Sides) -> str:
    kind = comparison[index].kind
    return "in both branches" if kind is Side.BOTH else f"only in {sides.of(kind)}"


def _settings_words(comparison: Comparison, unlike: tuple[str, ...], sides: Sides) -> str:
    left, right = comparison.left.history.settings, comparison.right.history.settings
    words = []
    for field in unlike[:3]:
        here, there = getattr(left, field), getattr(right, field)
        if field == RULES.name:
            values = (
                value_words(RULES, value, comparison.left.history.naming) for value in (here, there)
            )
            words.append(f"the servers have {sides.both(*values)}")
        else:
            title = field.removesuffix("_us").replace("_", " ")
            words.append(
                f"{title} {sides.both(_short(here, comparison.left.history.naming), _short(there, comparison.left.history.naming))}"
            )
    return "; ".join(words)


def steps(comparison: Comparison, sides: Sides, index: int) -> Iterator[CauseStep]:
    """Yield a difference, its cause, the cause of this cause, and so on."""
    return (_step(comparison, sides, at, link) for at, link in cause_chain(comparison, index))


def step_without_terms(step: CauseStep, moment: Moment) -> CauseStep:
    """If a lesson hides terms, remove them from a cause."""
    texts = step.sentence, step.reason, step.link
    sentence, reason, link = (text_without_terms(text, moment) for text in texts)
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
        _reasons(left, right, sides),
        (*left.because, *right.because) if left and right else record.because,
        link_words(comparison, sides, index, link),
    )


def _sentence(comparison: Comparison, index: int, sides: Sides) -> str:
    left, right = comparison.records(index)
    here, there = (
        _said(comparison, index, kind, record)
        for kind, record in ((Side.LEFT, left), (Side.RIGHT, right))
    )
    if left is None or right is None:
        return here or there
    if here != there:
        return f"In {sides.of(Side.LEFT)}: {here} In {sides.of(Side.RIGHT)}: {there}"
    return f"{here} {_event_difference(left, right, sides, comparison.left.history.naming)}"


def _said(comparison: Comparison, index: int, kind: Side, record: Record | None) -> str:
    if record is None:
        return ""
    event = record.event
    if not isinstance(event, Acted) or not isinstance(event.act, MessageAction):
        return event_sentence(record, comparison.left.history.naming)
    flying = comparison.branch_on(kind).branch.flights(comparison[index].at(kind))
    flight = flying.get(event.act.choice.id or 0)
    if flight is None:
        return event_sentence(record, comparison.left.history.naming)
    message = f"{message_words(flight.message)} {comparison.left.history.naming.name(flight.source)} → {comparison.left.history.naming.name(flight.target)}"
    return act_sentence(event, record.part, message, naming=comparison.left.history.naming)


def _reasons(left: Record | None, right: Record | None, sides: Sides) -> str:
    """Return the explanations of an event. If they differ between the branches, return both."""
    here, there = (
        " ".join(because.sentence for because in record.because) if record is not None else ""
        for record in (left, right)
    )
    if left is None or right is None or here == there:
        return here or there
    reasons = ((Side.LEFT, here), (Side.RIGHT, there))
    return " ".join(f"In {sides.of(side)}: {reason}" for side, reason in reasons if reason)


# Causes


def link_words(comparison: Comparison, sides: Sides, index: int, link: CauseLink) -> str:
    """Describe how an earlier difference caused the difference at ``index``."""
    kind = comparison[index].kind
    match link.why:
        case CauseKind.FATE:
            words = _fate_words(comparison, sides, index)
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
            return (
                "This is the first difference between the branches."
                if index == 0
                else "This action was performed in only one of the branches."
            )
    return f"{words}. See the cause below."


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
        return f"In {other}, this message {lost_words(ending.event.flight, ending.event.why, comparison.left.history.naming)} at {when} ms"
    return f"In {other}, this message arrived at {when} ms"


def _state_words(comparison: Comparison, sides: Sides, index: int, link: CauseLink) -> str:
    if link.field is None:
        return "Different messages were in flight in the two branches"
    if link.field == RULES and comparison.left.history.hidden_variants:
        return "Different bugs were enabled in the two branches"
    difference = comparison[index]
    values = [
        value_words(
            link.field,
            value_of(line.history.part_at(line.branch, link.part, difference.at(kind)), link.field),
            comparison.left.history.naming,
        )
        for kind, line in ((Side.LEFT, comparison.left), (Side.RIGHT, comparison.right))
    ]
    if link.field == RULES:
        return f"The servers had {sides.both(*values)}"
    naming = comparison.left.history.naming
    whose = capitalized(whose_words(link.part, link.field, naming), naming)
    return f"{whose}: {field_words(link.field, comparison.left.history.naming)} was {sides.both(*values)}"


# Describe the differences between two matching events


def _event_difference(left: Record, right: Record, sides: Sides, naming: Naming) -> str:
    """Describe how two events differ: in the received message, the new state or the sent messages."""
    f, g = left.event, right.event
    if (
        isinstance(f, Delivered | Lost)
        and isinstance(g, Delivered | Lost)
        and (difference := _message_difference(f.flight.message, g.flight.message, sides, naming))
    ):
        return f"The messages differ: {difference}."
    if difference := _change_difference(left, right, sides, naming):
        return f"The event had different effects: {difference}."
    here, there = (_sent_words(record) for record in (left, right))
    if here != there:
        return f"The sent messages differ: {sides.both(here, there)}."
    for first, second in zip(left.flights, right.flights, strict=False):
        if difference := _message_difference(first.message, second.message, sides, naming):
            return f"The sent messages differ: {difference}."
    return "The event had different effects."


def _message_difference(f: Message, g: Message, sides: Sides, naming: Naming) -> str:
    """Describe the first field in which two messages of the same kind differ."""
    for field in attrs.fields(type(f)):
        here, there = getattr(f, field.name), getattr(g, field.name, None)
        if here != there:
            return f"{field.name} {sides.both(_short(here, naming), _short(there, naming))}"
    return ""


def _change_difference(left: Record, right: Record, sides: Sides, naming: Naming) -> str:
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
                return f"according to {owner}, the leader was {sides.both(here, there)}"
            return f"{field_words(field, naming)} {sides.both(here, there)}"
        if (was[0] == became[0]) != (was[1] == became[1]):
            here, there = (value_words(field, value, naming) for value in was)
            return f"{field_words(field, naming)} was {sides.both(here, there)}"
    return ""


def _sent_words(record: Record) -> str:
    sent = [message_words(flight.message) for flight in record.flights]
    if not sent:
        return "nothing"
    return f"{sent[0]} and {len(sent) - 1} more" if len(sent) > 1 else sent[0]


def _short(value: object, naming: Naming) -> str:
    """Return a short text for the value of a field or of a setting."""
    if isinstance(value, tuple) and all(isinstance(each, Entry) for each in value):
        return ", ".join(entry.text_in(naming) for entry in value) or "none"
    if isinstance(value, tuple) and all(isinstance(each, str) for each in value):
        return ", ".join(value)
    if isinstance(value, Command):
        return value.text
    return str(value) if isinstance(value, int | float | str) else "other"
