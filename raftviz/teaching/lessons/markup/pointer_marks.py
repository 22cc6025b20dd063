"""The links that tie words to the picture, such as ``[Bob's entry](entry:S2 3)``.

Unlike other links, their targets can contain arrows, comparisons and parentheses.
"""

import re
from collections.abc import Iterator

POINTER_EXAMPLES = {
    "card": "S2",
    "entry": "S2 3",
    "snapshot": "S2",
    "value": "S2 x=1",
    "count": "S2",
    "ticket": "Bob",
    "client": "Bob",
    "message": "RequestVote S1 -> S2",
    "timer": "S2",
    "side": "S2",
    "island": "S2",
    "button": "S2 Crash",
    "text": "S2 voted for S1",
    "fact": "leader == S2",
}
"""The kinds of pointers, each with a possible target."""

FACT = "fact:"

_BALANCED = r"(?:[^()]|\(" * 4 + r"[^()]{0,400}+" + r"\)){0,400}+" * 4
_START = rf"\[(?P<words>[^\[\]]++)\]\((?P<kind>{'|'.join(POINTER_EXAMPLES)}):"

POINTER = re.compile(rf"{_START}(?P<target>{_BALANCED})\)")


def is_pointer(link: str) -> bool:
    """Return whether a link names a drawn thing or a fact."""
    kind, colon, _ = link.partition(":")
    return bool(colon) and kind in POINTER_EXAMPLES


def link_of(found: re.Match[str]) -> str:
    """Return the link in a match of ``POINTER``, with single spaces."""
    return f"{found['kind']}:{' '.join(found['target'].split())}"


def pointers_in(text: str, first_line: int = 0) -> Iterator[tuple[str, int]]:
    """Yield the link and the line of each pointer in a text."""
    for found in POINTER.finditer(text):
        yield link_of(found), first_line + text.count("\n", 0, found.start())


def pointer_mistake(text: str) -> str:
    """If a pointer in a text does not end, return a sentence that says so."""
    found = re.search(_START, without_pointers(text))
    return f"the link “{found[0]}…” is missing its closing parenthesis" if found else ""


def without_pointers(text: str) -> str:
    """Return a text in which each pointer is replaced by its words."""
    return POINTER.sub(r"\g<words>", text)
