"""The content of a page in *History*, such as an event with its causes and effects."""

import attrs

from raftviz.core.explain.causes.cause_lookup import Cause
from raftviz.core.explain.events.outcomes import outcome, own_reasons
from raftviz.core.explain.wordings.event_text import event_sentence
from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedEvent,
    PickedServer,
    PickedViolation,
)
from raftviz.core.sim.events import Acted
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.time_display import TimeDisplay
from raftviz.raft.addresses import Address
from raftviz.raft.reasons import Explanation, cited_sections
from raftviz.raft.sentences import Phrase, Text, capitalized, joined

MAX_LINKS_SHOWN = 12
"""The maximum number of causes or effects that a page shows at first. The user can show the others.
"""


@attrs.frozen
class PageLink:
    """A link to the page of a cause or an effect.

    ``words`` is the text of the link. ``about`` contains the number and the time of the event. If
    ``words`` does not say the result of the event, ``about`` contains it, too. If ``target`` is
    None, the text is not a link.
    """

    words: Text
    about: Text = ""
    target: PickedEvent | PickedViolation | None = None


@attrs.frozen
class ReasonText:
    """A sentence that says why something happened, with the sections of the paper that explain it.

    ``rule`` is the id of the related rule in the rule book. If there is none, ``rule`` is empty.
    """

    sentence: Text
    rule: str = ""
    sections: tuple[str, ...] = ()

    @classmethod
    def of(cls, because: Explanation) -> "ReasonText":
        """Return the sentence for an explanation, with its sections of the paper and its rule."""
        reason = because.reason
        return cls(because.phrase, reason.rule, cited_sections(reason.section))


@attrs.frozen
class ExplanationPage:
    """The explanation of an event or a violation, with its causes and effects.

    For an event, ``title`` is its result, and ``about`` has its number, its time and what happened.
    The cluster diagram highlights the items in ``highlighted``.
    """

    subject: PickedEvent | PickedViolation
    title: Text
    about: Text
    reasons: tuple[ReasonText, ...]
    causes: tuple[PageLink, ...]
    effects: tuple[PageLink, ...]
    event: int
    highlighted: frozenset[Picked]


def part_picked(part: Address) -> Picked:
    """Return a selection that contains only this server or client."""
    return PickedServer(part) if part > 0 else PickedClient(part)


def details(*parts: Text) -> Phrase:
    """Return a line such as “Event 4 at 12.00 ms · S1 timed out”."""
    return joined(" · ", parts)


def event_position_text(
    number: int, record: Record, times: TimeDisplay, *, is_later: bool = False
) -> str:
    """Return the number and the time of an event: ``Event 412 at 1,284.20 ms``."""
    return f"{'Later: event' if is_later else 'Event'} {number + 1:,}{times.when('at', record.time_us)}"


def link_to_cause(branch: Branch, cause: Cause, history: History) -> PageLink:
    """Return a link to the page of a cause. If the cause is no event, return only its text."""
    if cause.event < 0:
        return PageLink(capitalized(cause.words))
    return link_to_event(branch, cause.event, cause.words, history=history)


def link_to_event(
    branch: Branch, number: int, words: Text = "", count: int | None = None, *, history: History
) -> PageLink:
    """Return a link to the page of an event. Without ``words``, the text is the result of the event.

    ``count`` is the position of the selected time. Events from this position on are marked as
    later.
    """
    record, naming = branch[number], history.naming_in(branch)
    came = outcome(record, naming)
    words = words or came
    is_repeated = str(words) == str(came)
    told = event_sentence(record, naming).clause if is_repeated else came
    later = count is not None and number >= count
    position = event_position_text(number, record, history.times, is_later=later)
    about = details(position, told if str(told) != str(words) else "")
    return PageLink(capitalized(words), about, PickedEvent(number))


def is_only_action(record: Record) -> bool:
    """Return whether an event is an action of the user to which no server reacted.

    For example, no server reacts when the user holds a message in the network.
    """
    return isinstance(record.event, Acted) and not own_reasons(record)
