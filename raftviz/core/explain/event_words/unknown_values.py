"""Write “unknown” for values that a recording does not contain."""

from typing import Protocol

from raftviz.raft.sentences import Phrase, Text

UNKNOWN = "unknown"


class PartlyKnown(Protocol):
    """A server, client, message or network from a recording, which may lack some fields."""

    @property
    def unknown(self) -> frozenset[str]:
        """The names of the fields that the recording does not contain."""


def value_or_unknown(thing: PartlyKnown, field: str, words: object) -> Text:
    """If the field is unknown, return “unknown”. Otherwise, return ``words``."""
    if field in thing.unknown:
        return UNKNOWN
    return words if isinstance(words, Phrase) else str(words)
