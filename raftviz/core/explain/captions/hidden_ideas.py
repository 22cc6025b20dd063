"""Omit from sentences the ideas that a lesson has not introduced yet, such as terms.

Each sentence passes through here on its way to the screen, so its clients also get their names here.
"""

from typing import TYPE_CHECKING

import attrs
from msgspec.structs import replace

from raftviz.core.explain.event_words.event_text import event_sentence
from raftviz.core.explain.event_words.introduced_ideas import shown_phrase
from raftviz.core.explain.events.outcomes import Headline
from raftviz.core.properties.properties import CORRECT_RESPONSES, Violation
from raftviz.core.reason_words.table import say_about, words_for
from raftviz.core.sim.history import Moment, Record
from raftviz.raft.messages import ClientResponse
from raftviz.raft.sentences import NAME, NOTHING_SAID, Phrase, Text, as_phrase, say
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import for_display

if TYPE_CHECKING:
    from raftviz.core.explain.history.chronicle_lines import ChronicleLine


_SUBJECTS = frozenset({"other_servers", "roles", "heartbeats"})
"""A headline with one of these ideas is omitted while the stage hides the detail with the same name."""

_UNTOLD_HARM = "A guarantee was violated."


def shown_headline(told: Headline, moment: Moment) -> Headline:
    """Remove from a headline what the stage hides, such as terms."""
    told = _without_hidden_ideas(told, moment)
    phrase, passengers = moment.naming.renamed(told.phrase), moment.naming.clients
    if moment.network.is_whiteboard and phrase.clients and phrase.clients.isdisjoint(passengers):
        phrase = _without_client_names(phrase)
    if moment.staging.is_figure:
        phrase = _without_commands(phrase)
    return told if phrase is told.phrase else attrs.evolve(told, phrase=phrase)


def _without_commands(phrase: Phrase) -> Phrase:
    """Say “entry 2 (t3)” instead of “x=1”, and “entry 2 (t3)” instead of “entry 2 (x=1)”."""
    parts: list[Text] = []
    for part in phrase.parts:
        is_in_brackets = bool(parts) and str(parts[-1]).endswith("(")
        if isinstance(part, str):
            parts.append(part)
        elif part.mention and part.mention.term is not None:
            index, term = part.mention.numbers[0], f"t{part.mention.term}"
            words = term if is_in_brackets else f"entry {index} ({term})"
            parts.append(replace(part, parts=(words,)))
        else:
            parts.append(_without_commands(part))
    return replace(phrase, parts=tuple(parts))


def _without_client_names(phrase: Phrase, *, begins_sentence: bool = True) -> Phrase:
    """Say “a client” instead of “C1”, because the whiteboard names only passengers."""
    if phrase.subject < 0 and phrase.is_optional:
        return NOTHING_SAID
    if phrase.subject < 0 and phrase.kind == NAME:
        return replace(phrase, parts=("A client" if begins_sentence else "a client",))
    parts: list[Text] = []
    for part in filter(None, phrase.parts):
        if isinstance(part, str):
            parts.append(part)
        else:
            parts.append(_without_client_names(part, begins_sentence=begins_sentence))
        begins_sentence = isinstance(part, Phrase) and bool(part.end)
    return replace(phrase, parts=tuple(parts))


def _without_hidden_ideas(told: Headline, moment: Moment) -> Headline:
    secrecy, phrase = moment.secrecy, told.phrase
    if (
        told.violation
        and not secrecy.shows("commits")
        and (early := _early_ticket(told.violation, moment))
    ):
        return Headline(early, "")
    if told.violation is not None and (told.is_violation or not secrecy.shows_terms):
        phrase = phrase if told.is_violation else told.violation.account
        phrase = phrase if secrecy.shows_terms else _whole_without_terms(phrase)
        phrase = phrase if secrecy.shows("roles") else phrase.without("roles")
        is_told = phrase and not _has_hidden_subject(phrase, moment)
        return attrs.evolve(told, phrase=phrase if is_told else _UNTOLD_HARM)
    if not secrecy.shows_terms and moment.last is not None and "terms" in phrase.ideas:
        phrase = phrase.without("terms") or _bare_event(moment.last, moment)
    if not secrecy.shows("commits"):
        phrase = phrase.without("commits")
    if _has_hidden_subject(phrase, moment):
        return Headline(NOTHING_SAID, "")
    return told if phrase is told.phrase else attrs.evolve(told, phrase=phrase)


def _early_ticket(violation: Violation, moment: Moment) -> Phrase:
    """Tell of a ticket for an uncommitted booking without the idea of a commit. Nobody is harmed yet."""
    if (
        violation.property is not CORRECT_RESPONSES
        or violation.index
        or violation.event >= moment.count
    ):
        return NOTHING_SAID
    flights = moment.branch[violation.event].flights
    answered = {
        (it.target, it.message.serial) for it in flights if isinstance(it.message, ClientResponse)
    }
    copies = [
        (host.id, passenger_of(command.text))
        for host in moment.state.hosts.values()
        for entry in host.server.log
        if (command := entry.command) and (command.client, command.serial) in answered
    ]
    passengers = {passenger for _, passenger in copies}
    if len(passengers) != 1 or not all(passengers) or 2 * len(copies) > len(moment.state.hosts):
        return NOTHING_SAID
    return say(
        "{passenger} gets a ticket, but the booking is only on {servers}.",
        passenger=for_display(passengers.pop()),
        servers=moment.naming.mentions([server for server, _ in copies]),
    )


def _has_hidden_subject(phrase: Phrase, moment: Moment) -> bool:
    hidden = _SUBJECTS - moment.secrecy.shown_details
    return bool(hidden and hidden & phrase.ideas)


def _whole_without_terms(text: Text) -> Phrase:
    """Return nothing if a part of a text needs terms, because the other parts build on it."""
    phrase = as_phrase(text)
    is_whole = all(item.without("terms") for item in phrase.items)
    return phrase.without("terms") if is_whole else NOTHING_SAID


def _bare_event(record: Record, moment: Moment) -> Phrase:
    """Say only what happened in an event."""
    for because in record.because:
        if template := words_for(because.reason).cases.get("without_terms"):
            return say_about(because, template)
    return event_sentence(record, moment.naming).without("terms")


def shown_text(text: Text, moment: Moment) -> str:
    """Return ``shown_phrase`` as text."""
    return str(shown_phrase(text, moment))


def shown_chronicle(lines: "list[ChronicleLine]", moment: Moment) -> "list[ChronicleLine]":
    """If a lesson hides terms, remove them from a chronicle. Omit the headings and the lines that need them."""
    if (naming := moment.naming).clients:
        lines = [attrs.evolve(line, phrase=naming.renamed(line.phrase)) for line in lines]
    if not moment.secrecy.precedes_terms:
        return lines
    violated = f"{moment.property_name('')} was violated."
    plain = (
        attrs.evolve(line, phrase=violated if line.is_violation else line.phrase.without("terms"))
        for line in lines
        if not line.is_heading
    )
    return [line for line in plain if line.phrase]
