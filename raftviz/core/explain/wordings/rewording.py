"""Derive the former wordings of a text from pairs of former words and their successors."""

import re
from collections import defaultdict
from collections.abc import Sequence


def former_wordings(text: str, quote: str, reworded: Sequence[tuple[str, str]]) -> list[str]:
    """Return a drawn text and its former wordings. If the text lacks a former value, that of ``quote`` fits."""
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
