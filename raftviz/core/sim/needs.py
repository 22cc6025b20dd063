"""What the texts of a step or a slide need on the screen. The table in ``need_words.py`` describes each kind."""

import re
from functools import lru_cache
from typing import Literal, NamedTuple

from raftviz.system.wide_text import with_word_gaps

CardControl = Literal["crash", "timeout", "copy", "write", "indexes"]
"""What the cards show only in some steps: four kinds of buttons, and the indexes of a selected or sending leader."""

NeedKind = Literal[
    "applied", "bug_badge", "bug_link", "clients", "commit_index", "explained_server", "members", "messages",
    "name", "offered_server", "panel", "quote", "repeat", "rewinding", "rules", "server", "sessions", "timeline",
    "tool", "value", "votes", CardControl,
]  # fmt: skip


class Need(NamedTuple):
    """Something that must be shown. If its kind has several things, ``subject`` says which one."""

    kind: NeedKind
    subject: str = ""


Needs = frozenset[Need]

NO_NEEDS: Needs = frozenset()

BLANK = "___"
"""In a quote, this stands for any name, number or range."""


def subjects(needs: Needs, kind: NeedKind) -> list[str]:
    """Return the subjects of the needs of this kind, in no particular order."""
    return [need.subject for need in needs if need.kind == kind]


@lru_cache(maxsize=256)
def spaced(label: str) -> str:
    """Return a name, a value or a quote as a subject: in lower case, with spaces around words and signs."""
    return " {} ".format(" ".join(re.findall(r"\w+|\S", with_word_gaps(label).casefold())))


def has_quote(text: str, quote: str) -> bool:
    """Return whether a text contains a quote as whole words. For example, “x=10” doesn't contain “x=1”."""
    words = re.escape(with_word_gaps(quote)).replace(BLANK, r"\w+(?: ?– ?\w+)?")
    line = " ".join(with_word_gaps(text).split())
    return not quote or bool(re.search(rf"(?<!\w){words}(?!\w)", line, re.IGNORECASE))
