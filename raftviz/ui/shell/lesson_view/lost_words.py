"""Words that only earlier releases drew on the stage. Users' lessons still quote them."""

import re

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


def quotes_lost_words(kind: str, quote: str) -> bool:
    """Return whether a quote may refer to words that only an earlier release drew on the stage."""
    words = re.findall(r"[^\W\d]{2,}|[+✗]", quote.casefold())
    if kind == "count" or (kind == "text" and not words):
        return bool(quote)  # Names and numbers alone can be part of any text.
    if kind == "button" and _FORMER_BUTTONS.fullmatch(" ".join(words)):
        return True
    is_quote = kind in ("text", "value", "snapshot", "ticket")
    return is_quote and not set(words).isdisjoint(" ".join(_LOST_WORDS).split())
