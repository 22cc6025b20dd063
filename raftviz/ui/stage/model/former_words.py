"""The words that earlier releases drew on the stage. The pointers of users' lessons still quote them."""

import re
from collections import defaultdict

REWORDED = (
    ("committed to #{index}", "committed"),
    ("committed this", "committed"),
    ("vote?", "vote {server}?"),
)
"""Former words and their successors, oldest first. A placeholder stands for one name, number or range."""

_LOST_WORDS = (
    # What a server waits for
    "vote votes pre from has its own needs more confirmed by not yet copy copies count read waits for",
    "leadership leads check checks entry newer unknown number enough catch up confirm",
    # The sides of a partition
    "of server servers running can cannot may still no commit commits elect",
    # The lines above the columns
    "committed to this is was with as at client clients got told",
    # Harm
    "led without lost executed again stored same different became log says sent missed first second",
    "empty config ✗ booked too early miscounted",
    # Members, votes and state machines
    "voter voters old new names voted refuses refused ignores ignored applied skipped request +",
    "free none members",
    # The marks of a diagram
    "stores timeouts tickets results",
)

_FORMER_BUTTONS = re.compile(
    r"ask (all )?to vote|copy here|send the snapshot|heartbeat|(cut|restore) this link"
    r"|(add to|remove from) the cluster|(lose|hold) the .+"
    r"|restart step|try again|try the next term|finish|back"
)
"""The former titles of buttons, without the names of servers."""


def wordings_of(text: str, quote: str) -> list[str]:
    """Return a drawn text and its former wordings. If the text lacks a former value, that of ``quote`` fits."""
    texts = [" ".join(text.split())]
    for former, successor in reversed(REWORDED):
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


def quotes_lost_words(kind: str, quote: str) -> bool:
    """Return whether an earlier release may have drawn a quote, in words that have no successor."""
    words = re.findall(r"[^\W\d]{2,}|[+✗]", quote.casefold())
    if kind == "count" or (kind == "text" and not words):
        return bool(quote)  # Names and numbers alone can be part of any text.
    if kind == "button" and _FORMER_BUTTONS.fullmatch(" ".join(words)):
        return True
    is_quote = kind in ("text", "value", "snapshot", "ticket")
    return is_quote and not set(words).isdisjoint(" ".join(_LOST_WORDS).split())
