"""Rewrite a condition from the spelling of Go, Java, C or Python into the usual one."""

import re
from collections.abc import Iterable, Sequence

from raftviz.system import condition_syntax as syntax

_REWRITES = (
    (r"#.*|/\*.*?\*/|(?<=[;{])\s*//.*", " "),
    (r"^\s*(if|return)\b|[\s;:{]+$", ""),
    (r"([=!]=)=", r"\1"),
    (r"\bmath\.|\bstd::", ""),
    (r"\b(?:len|size)\((votes|copies|servers)\)", r"\1"),
    (r"\b(votes|copies|servers)\.(?:size|length|len)\b(?:\(\))?", r"\1"),
    (r"\b(double|float32|float64)\b", "float"),
    (r"\((int|float)\)\s*([\w.]+(?:\((?:[^()]|\([^()]*\))*\))?)", r"\1(\2)"),
    (r"(\.\d+)f\b", r"\1"),
    *syntax.OTHER_OPERATORS,
)
"""Regular expressions, and what replaces them, in this order."""

_FIELD = re.compile(r"\b([A-Za-z]+)(?:\.|->)(\w+)(?:\(\))?")
_SERVER_OBJECTS = ("self", "this", "rf", "raft")
_REQUEST_OBJECTS = ("args", "req", "request", "msg", "message")
_REQUEST_FIELDS = ("term", "lastLogTerm", "lastLogIndex", "prevLogTerm", "prevLogIndex")

_OWN_NAMES = {
    "myterm": "currentTerm",
    "mycurrentterm": "currentTerm",
    "mylastlogterm": "myLastTerm",
    "mylastlogindex": "myLastIndex",
    "mycommitindex": "commitIndex",
}


def usual_name(typed: str, names: Iterable[str]) -> str:
    """Return the name that differs from ``typed`` only in capitals and separators, or else ``typed``."""
    return next((name for name in names if _letters(name) == _letters(typed)), typed)


def _letters(name: str) -> str:
    return re.sub(r"[\s_\-\u2010-\u2015]", "", name.lower())


def respelled(typed: str, words: Sequence[str]) -> str:
    """Return a condition with Python's operators and with these words, and without the statement around it."""

    def spelling(word: str) -> str:
        own = _OWN_NAMES.get(_letters(word), "")
        return own if own in words else usual_name(word, words)

    def field(found: re.Match[str]) -> str:
        owner, name = found[1].lower(), found[2]
        # In “args.lastLogTerm > rf.lastLogTerm”, only the object tells the two logs apart.
        if owner in _SERVER_OBJECTS and (own := spelling(f"my{name}")) in words:
            return own
        owners = _REQUEST_OBJECTS if name in _REQUEST_FIELDS else _SERVER_OBJECTS
        return name if owner in owners else found[0]

    text = _FIELD.sub(field, " ".join(syntax.with_usual_spelling(typed, spelling).split()))
    for other, usual in _REWRITES:
        text = re.sub(other, usual, text, flags=re.IGNORECASE)
    return " ".join(text.split())
