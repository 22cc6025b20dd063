"""The content of the page *Why?*."""

import attrs

from raftviz.core.properties.properties import Violation
from raftviz.raft.sentences import NOTHING_SAID, Phrase


@attrs.frozen
class WhySentence:
    """A numbered sentence, with the events that it tells. A click asks about the first of these events.

    A sentence about the initial or the present state has no events.
    """

    text: Phrase = NOTHING_SAID
    events: tuple[int, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.text)


@attrs.frozen
class WhyAnswer:
    """A question about ``event``, and sentences that lead from its root to the deciding check."""

    question: Phrase
    sentences: tuple[WhySentence, ...]
    event: int
    rule: str = ""
    """The id of the deciding rule in the rule book, or an empty text."""
    compared: frozenset[tuple[int, int]] = frozenset()
    """The entries that the rule has compared, each as a server and an index."""
    violations: tuple[Violation, ...] = ()
