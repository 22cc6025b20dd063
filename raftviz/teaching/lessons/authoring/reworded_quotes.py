"""Recognizes pointers that quote a text of the stage which earlier releases worded differently.

A lesson that has passed its check must keep passing it. So if you reword a text of the stage, add its
former words here.
"""

import re

from raftviz.teaching.lessons.model.pointers import TextPointer

_FORMER_COMMIT_LABELS = "committed to #{last_index}", "committed this"
"""The former labels above the committed entries. Their quotes point at the committed log."""

_FORMER_WORDS = (
    # What a server waits for
    "vote votes pre from has its own needs more confirmed by not yet copy copies count read waits for",
    "leadership leads check checks entry newer unknown number enough catch up confirm",
    # The sides of a partition
    "of server servers running can cannot may still no commit commits elect",
    # The lines above the columns
    *_FORMER_COMMIT_LABELS,
    "is was with as at client clients got told",
    # Harm
    "led without lost executed again stored same different became log says sent missed first second",
    "empty config ✗ booked too early miscounted",
    # Members, votes and state machines
    "voter voters old new names voted refuses refused ignores ignored applied skipped request +",
    "free none members",
    # The marks of a diagram
    "stores timeouts tickets results",
)

_REWORDED = frozenset(" ".join(_FORMER_WORDS).split())

_FORMER_BUTTONS = re.compile(
    r"ask (all )?to vote|copy here|send the snapshot|heartbeat|(cut|restore) this link"
    r"|(add to|remove from) the cluster|(lose|hold) the .+"
    r"|restart step|try again|try the next term|finish|back"
)
"""The former titles of buttons, without the names of servers."""


def is_former_commit_label(words: str, last_index: int) -> bool:
    """Return whether an earlier release drew these words above the entries committed up to an index."""
    return words.lower() in [label.format(last_index=last_index) for label in _FORMER_COMMIT_LABELS]


def quotes_reworded_text(pointer: TextPointer) -> bool:
    """Return whether an earlier release may have drawn the words of a pointer, although this one does not."""
    words = re.findall(r"[^\W\d]{2,}|[+✗]", pointer.words.casefold())
    if pointer.kind == "count" or (pointer.kind == "text" and not words):
        return bool(pointer.words)  # Names and numbers alone can be part of any text.
    if pointer.kind == "button" and _FORMER_BUTTONS.fullmatch(" ".join(words)):
        return True
    is_quote = pointer.kind in ("text", "value", "snapshot", "ticket")
    return is_quote and not _REWORDED.isdisjoint(words)
