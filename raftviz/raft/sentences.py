"""Generated sentences as values, which know what they name and become text last.

``say`` turns a template into a ``Phrase``. So no code has to search a finished text: the stage asks a phrase for
its ``servers``, and a lesson that has not introduced terms shows it ``without("terms")``.

| in a template | meaning |
|---|---|
| ``{me}``, ``{count:,}`` | a value as in ``str.format``, or another phrase, such as ``naming.mention(3)`` |
| ``{index:entry}``, ``{index:Entry}`` | “entry 4”, which names this entry |
| ``<term>`` | a word of ``WORDS``, which stands for an idea. One mark for each idea is enough |
| ``[ in <term> {term}]`` | an optional part. ``without`` omits it instead of the whole sentence |
| `` <because> `` | the beginning of a reason, which ``split_reason`` can separate |
| ``, <so> `` | the end of a reason that comes first: “S4 was missing entry 1, so it rejected the request” |
| ``{me}'s`` | a possessive, which turns “you” into “your” |
| a full stop before a space or at the end | the end of a sentence |
| a backslash | makes the next character plain |
"""

import re
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from typing import Literal, NamedTuple

import msgspec
from msgspec.structs import replace

from raftviz.system.word_lists import with_joints

Idea = Literal[
    "terms", "roles", "commits", "heartbeats", "other_servers", "timers", "log_checks", "clients",
    "subclause",
]  # fmt: skip
"""What a lesson or an exported picture can hide, and the point of grammar that matters when clauses are joined."""

Ideas = frozenset[Idea]

_WORDS_OF_IDEAS: dict[Idea, str] = {
    "terms": "term terms current_term",
    "roles": "leader leaders leadership follower followers candidate election elected majority "
    "vote votes voted commit committed",
    "commits": "can_commit",
    "heartbeats": "heartbeat heartbeats",
    "other_servers": "servers",
    "timers": "timer timers timeout timeouts",
    "clients": "client clients",
    "subclause": "because that",
}

WORDS = {word: idea for idea, words in _WORDS_OF_IDEAS.items() for word in words.split()}


NAME, NAMES, ENTRY_NUMBER = "name", "names", "entry"
"""The kinds of the phrases for a server or client, for a list of them, and for a field such as ``{index:entry}``."""


class Mention(NamedTuple):
    """What a phrase names: the addresses of servers or clients, the indexes of entries, or the ids of messages."""

    kind: Literal["address", "entry", "message"]
    numbers: range | tuple[int, ...]
    term: int | None = None
    """The term of an entry that is named by its command. Other entries can have the same index."""


class Phrase(msgspec.Struct, frozen=True, gc=False):
    """Words, a sentence, or several sentences. ``str`` returns the text.

    ``kind`` is the id of a reason or a milestone, or else the template. A phrase with an ``end`` is a sentence.
    A phrase with a ``joint`` is a list of independent parts, such as the lines of a tooltip.
    """

    parts: "tuple[Text, ...]"
    kind: str = ""
    end: str = ""
    joint: str = ""
    mention: Mention | None = None
    idea: Idea | None = None
    is_optional: bool = False

    def __str__(self) -> str:
        return self.joint.join(map(str, self.parts)) + self.end

    def __bool__(self) -> bool:
        return any(self.parts)

    def walk(self) -> "Iterator[Phrase]":
        """Yield this phrase and all phrases inside it, in the order of the text."""
        yield self
        for part in self.parts:
            if not isinstance(part, str):
                yield from part.walk()

    def _named(self, kind: str) -> set[int]:
        named: set[int] = set()
        parts: list[Text] = [self]
        for part in parts:  # A growing list is faster than the nested generators of ``walk``.
            if isinstance(part, Phrase):
                parts += part.parts
                if part.mention and part.mention.kind == kind:
                    named.update(part.mention.numbers)
        return named

    @property
    def addresses(self) -> set[int]:
        """The servers and clients that the phrase names."""
        return self._named("address") - {0}

    @property
    def servers(self) -> set[int]:
        """The servers that the phrase names."""
        return {address for address in self._named("address") if address > 0}

    @property
    def clients(self) -> set[int]:
        """The addresses of the clients that the phrase names."""
        return {address for address in self._named("address") if address < 0}

    @property
    def entries(self) -> set[int]:
        """The indexes of the entries that the phrase names."""
        return self._named("entry")

    def terms_of(self, index: int) -> set[int]:
        """Return the terms of the entries with this index that the phrase names by their commands."""
        mentions = (phrase.mention for phrase in self.walk() if phrase.mention)
        return {found.term for found in mentions if found.term and index in found.numbers}

    @property
    def messages(self) -> set[int]:
        """The ids of the messages that the phrase names."""
        return self._named("message")

    @property
    def ideas(self) -> set[Idea]:
        """The ideas that a reader of the phrase must know."""
        return {phrase.idea for phrase in self.walk() if phrase.idea}

    @property
    def subject(self) -> int:
        """The address of the server or client with whose name the phrase begins, or 0."""
        if self.kind == NAME and self.mention:
            return self.mention.numbers[0]
        first = self.parts[0] if self.parts else ""
        return first.subject if isinstance(first, Phrase) else 0

    @property
    def items(self) -> "tuple[Phrase, ...]":
        """The sentences of a paragraph, or the parts of another list. Otherwise, only this phrase."""
        return tuple(map(as_phrase, self.parts)) if self.joint else (self,)

    @property
    def clause(self) -> "Phrase":
        """This phrase without its last full stop, as a part of another sentence."""
        last = self.parts[-1] if self.parts else ""
        if self.end or isinstance(last, str):
            return replace(self, end="")
        return replace(self, parts=(*self.parts[:-1], last.clause))

    def of_kind(self, kind: str) -> "Phrase":
        """Return the same words with this ``kind``."""
        return replace(self, kind=kind)

    def without(self, *ideas: Idea) -> "Phrase":
        """Omit ideas: each optional part that needs one, or else the sentence or the item of a list."""
        return (self._without(ideas) or NOTHING_SAID) if ideas else self

    def _without(self, ideas: tuple[Idea, ...]) -> "Phrase | None":
        """Return None if the phrase around this one must be omitted, too."""
        parts = [part if isinstance(part, str) else part._without(ideas) for part in self.parts]
        omitted = [part is None for part in parts]
        is_lost = any(omitted) and (all(omitted) or not self.joint)
        if is_lost and _SO in self.parts:
            return split_reason(self)[0]._without(ideas)
        if self.idea in ideas or is_lost:
            return NOTHING_SAID if self.is_optional else None
        return replace(self, parts=tuple(filter(None, parts)))

    def replaced(self, old: "Phrase", new: "Text") -> "Phrase":
        """Return this phrase with ``new`` in place of ``old``, which is a result of ``walk``."""
        if self is old:
            return as_phrase(new)
        parts = (part if isinstance(part, str) else part.replaced(old, new) for part in self.parts)
        return replace(self, parts=tuple(parts))


Text = str | Phrase
"""A phrase, or plain words that name nothing and need no idea."""

NOTHING_SAID = Phrase(())

POSSESSIVE = Phrase(("'s",))
"""The ending of a field such as ``{me}'s``."""

_BECAUSE, _SO = Phrase((" because ",), idea="subclause"), Phrase((", so ",), idea="subclause")

_MARKS = {" <because> ": _BECAUSE, ", <so> ": _SO, "'s": POSSESSIVE}

_PRONOUNS = "it", "they", "you"


def split_reason(sentence: Phrase) -> tuple[Phrase, Phrase]:
    """Return a sentence without its reason, and the clause of this reason. The clause can be empty."""
    for phrase in sentence.walk():
        if _BECAUSE in phrase.parts:
            at = phrase.parts.index(_BECAUSE)
            fact = replace(phrase, parts=phrase.parts[:at])
            return sentence.replaced(phrase, fact), Phrase(phrase.parts[at + 1 :])
        if _SO in phrase.parts:
            at = phrase.parts.index(_SO)
            reason, result = phrase.parts[:at], phrase.parts[at + 1 :]
            pronoun, space, words = str(result[0]).partition(" ")
            if pronoun in _PRONOUNS:  # The fact gets the name, and the reason gets the pronoun.
                reason, result = (pronoun, *reason[1:]), (reason[0], space + words, *result[1:])
            fact = replace(phrase, parts=result)
            fact = as_phrase(capitalized(fact)) if fact.end else fact
            return sentence.replaced(phrase, fact), Phrase(reason)
    return sentence, NOTHING_SAID


def about_each(reason: Phrase) -> Phrase:
    """Return a reason that several servers share: “it had voted” becomes “each had voted”."""
    pronoun, space, words = str(reason.parts[0] if reason.parts else "").partition(" ")
    return Phrase(("each" + space + words, *reason.parts[1:])) if pronoun == "it" else reason


def as_phrase(text: Text) -> Phrase:
    """Return a phrase with this text."""
    return text if isinstance(text, Phrase) else Phrase((text,))


def joined(joint: str, items: Iterable[Text]) -> Phrase:
    """Return a list of independent parts, such as sentences or lines. Omit the empty ones."""
    parts: list[Text] = []
    for item in filter(None, items):
        parts += item.parts if isinstance(item, Phrase) and item.joint == joint else (item,)
    return Phrase(tuple(parts), joint=joint)


def paragraph(*sentences: Text) -> Phrase:
    """Return these sentences, one after the other."""
    return joined(" ", sentences)


def enumerated(items: Iterable[Text], conjunction: str = "and") -> Phrase:
    """Return “a, b and c”."""
    return Phrase(tuple(with_joints(items, conjunction)))


def needing(idea: Idea, words: Text) -> Phrase:
    """Return words that need an idea, although none of them is marked."""
    return Phrase((words,), idea=idea)


def about_servers(words: Text, servers: Iterable[int]) -> Phrase:
    """Return words that name these servers."""
    return Phrase((words,), mention=Mention("address", tuple(servers)))


def about_entries(words: Text, first: int, last: int) -> Phrase:
    """Return words that name the entries with the indexes from ``first`` to ``last``."""
    return Phrase((words,), mention=Mention("entry", range(first, last + 1)))


def about_message(words: Text, flight_id: int) -> Phrase:
    """Return words that name a message."""
    return Phrase((words,), mention=Mention("message", (flight_id,)))


def capitalized(text: Text) -> Text:
    """Return a text with a capital letter at the beginning, unless it begins with the name of a server."""
    if isinstance(text, str):
        return text[:1].upper() + text[1:]
    if not text or text.subject:
        return text
    first, *rest = filter(None, text.parts)
    return replace(text, parts=(capitalized(first), *rest))


# Templates


_TOKEN = re.compile(
    r"\\.|\{[^{}]*\}|'s\b| <because> |, <so> |<[\w ]+>|[\[\]]|\.(?: |\Z)|(?:(?! <because> )[^\\{<\[\].,])+|.",
    re.DOTALL,
)


class _Field(NamedTuple):
    name: str
    form: str


_Pieces = list["Text | _Field | _Pieces"]
"""A parsed sentence. A list inside it is an optional part."""


def say(template: str, /, **values: object) -> Phrase:
    """Return the phrase for a template and the values of its fields."""
    return filled(template, values.__getitem__, template)


def filled(
    template: str, value_of: Callable[[str], object], kind: str, most: int | None = None
) -> Phrase:
    """Return ``say`` for at ``most`` this number of sentences. ``value_of`` returns the value of a field."""
    sentences = [
        Phrase(_parts(pieces, value_of), kind, end) for pieces, end in _parsed(template)[:most]
    ]
    return (
        sentences[0]
        if len(sentences) == 1
        else Phrase(tuple(filter(None, sentences)), kind, joint=" ")
    )


def as_template(text: str) -> str:
    """Return a template for a text from a file, in which no character is a mark."""
    return re.sub(r"[\\{}<\[\]]", r"\\\g<0>", text)


def _parts(pieces: _Pieces, value_of: Callable[[str], object]) -> tuple[Text, ...]:
    parts: list[Text] = []
    for piece in pieces:
        if isinstance(piece, _Field):
            parts.append(_field_text(value_of(piece.name), piece.form))
        elif isinstance(piece, list):
            parts.append(Phrase(_parts(piece, value_of), is_optional=True))
        elif piece is POSSESSIVE and parts and str(parts[-1]) == "you":
            parts[-1] = about_servers("your", as_phrase(parts[-1]).servers)
        else:
            parts.append(piece)
    return tuple(parts)


def _field_text(value: object, form: str) -> Text:
    if isinstance(value, Phrase):
        return value
    if form not in ("entry", "Entry"):
        return format(value, form)
    if not isinstance(value, int):  # A recording can contain any value.
        return f"{form} {value}"
    return Phrase((f"{form} {value}",), form, mention=Mention("entry", (value,)))


@lru_cache(maxsize=2048)
def _parsed(template: str) -> list[tuple[_Pieces, str]]:
    """Return the sentences of a template, each with its full stop, if it has one."""
    sentences: list[tuple[_Pieces, str]] = []
    open_lists: list[_Pieces] = [[]]
    for found in _TOKEN.finditer(template):
        token = found[0]
        if token == "[":
            open_lists.append([])
        elif token == "]":
            optional = open_lists.pop()
            open_lists[-1].append(optional)
        elif token == ". " or (token == "." and found.end() == len(template)):
            sentences.append((open_lists.pop(), "."))
            open_lists.append([])
        else:
            open_lists[-1].append(_piece(token))
    return [*sentences, (open_lists[0], "")] if open_lists[0] else sentences


def _piece(token: str) -> Text | _Field:
    inner = token[1:-1]
    if inner and token[0] == "{":
        name, _, form = inner.partition(":")
        return _Field(name, form)
    if inner and token[0] == "<":
        return Phrase((inner,), idea=WORDS[inner.lower().replace(" ", "_")])
    return _MARKS.get(token) or token.removeprefix("\\")
