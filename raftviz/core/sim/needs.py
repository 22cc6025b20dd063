"""What the texts of a step or a slide need on the screen. The table in ``need_words.py`` describes each kind."""

import re
from collections import defaultdict
from collections.abc import Sequence
from functools import lru_cache
from typing import Literal, NamedTuple

from raftviz.system.wide_text import with_word_gaps

NeedKind = Literal[
    "applied", "bug_badge", "bug_link", "clients", "commit_index", "explained_server", "members", "messages",
    "name", "offered_server", "panel", "quote", "repeat", "rewinding", "rules", "server", "sessions", "timeline",
    "tool", "value", "votes",
]  # fmt: skip


class Need(NamedTuple):
    """Something that must be shown. If its kind has several things, ``subject`` says which one."""

    kind: NeedKind
    subject: str = ""


Needs = frozenset[Need]

NO_NEEDS: Needs = frozenset()


def subjects(needs: Needs, kind: NeedKind) -> list[str]:
    """Return the subjects of the needs of this kind, in no particular order."""
    return [need.subject for need in needs if need.kind == kind]


@lru_cache(maxsize=256)
def spaced(label: str) -> str:
    """Return a name, a value or a quote as a subject: in lower case, with spaces around words and signs."""
    return " {} ".format(" ".join(re.findall(r"\w+|\S", with_word_gaps(label).casefold())))


def former_wordings(text: str, quote: str, reworded: Sequence[tuple[str, str]]) -> list[str]:
    """Return a drawn text, followed by the wordings that it had in earlier releases.

    ``reworded`` holds pairs of an old template and its successor. If an old template has a field that its successor
    lacks, the value is taken from ``quote``.
    """
    texts = [" ".join(text.split())]
    for former, successor in reversed(reworded):
        for found in [it for known in texts for it in _pattern(successor).finditer(known)]:
            quoted = _pattern(former).search(quote)
            values = defaultdict(lambda: "…", quoted.groupdict() if quoted else {})
            words = former.format_map(values | found.groupdict())
            texts.append(found.string[: found.start()] + words + found.string[found.end() :])
    return texts


def _pattern(words: str) -> re.Pattern[str]:
    escaped = re.sub(r"[^\w\s{}]", lambda sign: f" ?{re.escape(sign[0])} ?", words)
    groups = re.sub(r"{(\w+)}", r"(?P<\1>[\\w–]+)", escaped)
    return re.compile(rf"(?<!\w){groups}(?!\w)", re.IGNORECASE)
