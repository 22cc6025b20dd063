"""Clauses about one or several servers, and how they are joined."""

import re
from collections.abc import Iterable, Mapping, Sequence
from itertools import pairwise, starmap

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.core.changes.change import Change
from raftviz.raft.addresses import Address, Naming
from raftviz.raft.sentences import (
    NAME,
    NAMES,
    POSSESSIVE,
    Phrase,
    Text,
    about_servers,
    as_phrase,
    capitalized,
    enumerated,
    filled,
    paragraph,
    say,
    split_reason,
)

_FORMS = {"it": "it|they|you", "its": "its|their|your", "s": "|s|"}


class EventClause(msgspec.Struct, frozen=True):
    """A template about the servers ``who``, with its values and the ``changes`` that it tells.

    ``{me}`` names the servers. ``{it}``, ``{its}`` and the ``{s}`` of a noun agree with them. So does a verb
    such as ``{votes|vote}``, whose second form is for several servers and for “you”.
    """

    who: tuple[Address, ...]
    template: str
    values: Mapping[str, object] = {}
    changes: tuple[Change, ...] = ()
    events: tuple[int, ...] = ()
    """In a wave, the numbers of the events that the clause tells."""

    @property
    def key(self) -> tuple[str, ...]:
        """A value that is equal for clauses that say the same about different servers."""
        return self.template, *map(str, self.values.values())


def finished(text: Text, *changes: Change) -> EventClause:
    """Return a clause for a text that needs no more values."""
    return EventClause((), "{text}", {"text": as_phrase(text)}, changes)


def shared(clauses: Iterable[EventClause]) -> list[EventClause]:
    """Merge the clauses that say the same about different servers."""
    groups: dict[tuple[str, ...], EventClause] = {}
    for clause in clauses:
        key = clause.key
        if (known := groups.setdefault(key, clause)) is not clause:
            who = tuple({*known.who, *clause.who})
            changes, events = known.changes + clause.changes, known.events + clause.events
            groups[key] = EventClause(who, known.template, known.values, changes, events)
    return [*groups.values()]


@attrs.frozen
class Voice:
    """Calls the server ``you`` “you”, and all others by their names. With 0, the reader only watches."""

    naming: Naming
    you: int = 0

    def names(self, *servers: Address) -> Phrase:
        """Return a name, or a list such as “you, S1 and S3”."""
        if not self.you or self.you not in servers:
            return self.naming.mentions(servers)
        others = map(self.naming.mention, sorted({*servers} - {self.you}))
        return enumerated((about_servers("you", [self.you]), *others)).of_kind(NAMES)

    def phrase(self, clause: EventClause) -> Phrase:
        """Return the words of a clause."""
        if not clause.who and isinstance(text := clause.values.get("text"), Phrase):
            return text
        form = -1 if self.you and self.you in clause.who else int(len(clause.who) > 1)

        def value_of(field: str) -> object:
            if field == "me":
                return self.names(*clause.who)
            forms = _FORMS.get(field, field).split("|")
            if forms[1:] and clause.who[1:] and field not in ("it", "its"):
                return forms[1]  # “You and S2” is a plural, but its pronouns are those of “you”.
            return forms[form] if forms[1:] else clause.values[field]

        return filled(clause.template, value_of, clause.template)

    def tell(self, *clauses: EventClause) -> Phrase:
        """Return sentences. Only neighbors with one subject share a sentence, so no effect precedes its cause."""
        runs: list[list[Phrase]] = []
        for phrase in filter(None, map(self.phrase, clauses)):
            # After a reason, another predicate would read as a part of this reason.
            if (
                runs
                and _share_subject(runs[-1][-1], phrase)
                and "subclause" not in runs[-1][-1].ideas
            ):
                runs[-1].append(phrase)
            else:
                runs.append([phrase])
        sentences = paragraph(*(as_sentence(join_clauses(run)) for run in runs)).items
        if len(sentences) == 1:
            return sentences[0]
        return paragraph(*sentences[:1], *starmap(_with_pronoun, pairwise(sentences)))


def as_sentence(phrase: Phrase) -> Phrase:
    """Give a clause a capital letter and a full stop."""
    if not phrase or phrase.end or phrase.joint or str(phrase).endswith("."):
        return phrase
    return replace(as_phrase(capitalized(phrase)), end=".")


def join_clauses(texts: Sequence[Text]) -> Phrase:
    """Join “S3 moved to term 2” and “S3 voted” to “S3 moved to term 2 and voted”. Different subjects stay."""
    first, *others = map(as_phrase, texts)
    if not others:
        return first
    has_one_subject = all(_share_subject(first, other) for other in others)
    parts: list[Text] = [first]
    # A comma keeps the last “and” apart from a list or a reason before it.
    predicate = str(first).removeprefix(str(subject_name(first)))
    is_simple = not (others[1:] or "subclause" in first.ideas or re.search(",| and ", predicate))
    last_joint = " and" if has_one_subject and is_simple else ", and"
    for other in others:
        fact, reason = split_reason(other)  # In a list of predicates, a reason can't come first.
        words = say("{fact}[ <because> {reason}]", fact=fact, reason=reason) if reason else other
        name = subject_name(words) if has_one_subject else None
        parts.append(last_joint if other is others[-1] else ",")
        parts += (words.replaced(name, ""),) if name else (" ", other)
    return Phrase(tuple(parts), first.kind)


def subject_name(text: Text) -> Phrase | None:
    """Return the name or the list of names with which a text begins, or None. “S2's” is no subject."""
    if isinstance(text, str) or not text.parts or POSSESSIVE in text.parts[1:2]:
        return None
    return text if text.kind in (NAME, NAMES) else subject_name(text.parts[0])


def _share_subject(first: Phrase, second: Phrase) -> bool:
    name, is_finished = subject_name(first), first.end or first.joint or second.end or second.joint
    return name is not None and not is_finished and str(name) == str(subject_name(second))


def _with_pronoun(previous: Phrase, sentence: Phrase) -> Phrase:
    """Begin a sentence with “It” or “They”, if this can only mean the subject of the previous sentence."""
    first, name = subject_name(previous), subject_name(sentence)
    if not (first and name and name.subject > 0 and first.servers == name.servers):
        return sentence
    if "subclause" in previous.ideas and previous.servers != name.servers:
        return sentence
    return sentence.replaced(
        name, about_servers("They" if len(name.servers) > 1 else "It", name.servers)
    )
