"""Reads what a pointer such as ``entry:S2 3`` names. Only the stage knows whether this thing is drawn."""

import re

import attrs

from raftviz.compat.quotes import Quote, read_quote
from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.scenario.tokens import MESSAGE_KINDS
from raftviz.core.scenario.typed_text import known_word
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.teaching.lessons.markup.pointer_marks import POINTER_EXAMPLES

_SERVER = r"(?P<server>S\d{1,3}|leader)"
_FORMS = {
    **dict.fromkeys(("server", "card", "timer", "side"), _SERVER),
    **dict.fromkeys(("snapshot", "value", "count"), rf"{_SERVER}(?: (?P<words>.+))?"),
    **dict.fromkeys(("ticket", "client", "fact"), r"(?P<words>.+)"),
    **dict.fromkeys(("button", "text"), rf"(?:{_SERVER} )?(?P<words>.+)"),
    "entry": rf"(?:{_SERVER} )?#?(?P<first>[1-9]\d{{0,5}})(?: ?[-–] ?(?P<last>\d{{1,6}}))?",
    "message": r"(?P<words>\w+)(?: (?P<source>\w+) ?(?:->|→) ?(?P<target>\w+))?",
}


@attrs.frozen
class TextPointer:
    """The target of a pointer. Without a ``server``, the thing can be anywhere on the stage."""

    kind: str
    server: str = ""
    words: str = ""
    """What the thing must say, or the type of a message."""
    indexes: range = range(0)
    ends: tuple[str, ...] = ()
    """The names of the sender and the receiver of a message."""
    fact: Condition | None = None
    quote: Quote = attrs.Factory(Quote)
    """The ``words`` as the stage says them today."""


def read_pointer(link: str, servers: int) -> TextPointer:
    """Parse a pointer or a link to a server, in a cluster of this size. Raises ScriptError."""
    kind, _, target = link.partition(":")
    if kind == "island":  # Lessons of earlier releases use this name.
        kind = "side"
    found = re.fullmatch(_FORMS[kind], target, re.IGNORECASE)
    if found is None:
        raise _error(f"write it like this: {kind}:{POINTER_EXAMPLES.get(kind, 'S2')}")
    parts = found.groupdict("")
    server, words = _name(parts.get("server", ""), servers), parts.get("words", "")
    if kind == "fact":
        return TextPointer(kind, fact=parse_condition(words, servers))
    if kind == "entry":
        indexes = range(int(parts["first"]), int(parts["last"] or parts["first"]) + 1)
        if not indexes:
            raise _error("put the lower index first")
        return TextPointer(kind, server, indexes=indexes)
    if kind == "message":
        known = known_word(words, MESSAGE_KINDS)
        if known is None:
            raise _error(f"unknown message type “{words}”{did_you_mean(words, MESSAGE_KINDS)}")
        ends = tuple(_name(parts[end], servers) for end in ("source", "target") if parts[end])
        return TextPointer(kind, words=known, ends=ends)
    quote = Quote((words,)) if kind == "client" else read_quote(kind, words)
    return TextPointer(kind, server, words, quote=quote)


def _name(word: str, servers: int) -> str:
    """Return the usual spelling of a server's name. The name of a client stays as it is."""
    if not re.fullmatch(_SERVER, word, re.IGNORECASE):
        return word
    if word.isalpha():
        return "leader"
    if not 1 <= int(word[1:]) <= servers:
        raise _error(f"there's no server {word} in this cluster")
    return f"S{int(word[1:])}"


def _error(message: str) -> ScriptError:
    return ScriptError(message, 0, 0)
