"""The grammar of a story, in which the reader can be one of the servers."""

from collections.abc import Collection, Iterable
from itertools import groupby
from typing import NamedTuple

import attrs

from raftviz.raft.addresses import name
from raftviz.system.word_lists import listed

_THIRD_PERSON = {"copy": "copies", "crash": "crashes", "will": "will"}
"""The verbs that do not simply add an “s”."""


class StoryClause(NamedTuple):
    """A subject and its predicate. A whole sentence has no predicate."""

    subject: str
    predicate: str = ""


@attrs.frozen
class StoryVoice:
    """Calls the server ``you`` “you”, and all others by their names. With 0, the reader only watches."""

    you: int = 0

    def name(self, server: int) -> str:
        """Return “you” or a name such as “S2”."""
        return "you" if self.you and server == self.you else name(server)

    def names(self, servers: Iterable[int]) -> str:
        """Return a list such as “you, S1 and S3”."""
        ordered = sorted(servers, key=lambda server: (server != self.you, server))
        return listed(map(self.name, ordered)) or "none"

    def possessive(self, server: int) -> str:
        """Return “your” or “its”."""
        return "your" if server == self.you else "its"

    def clause(self, who: int | Collection[int], verb: str, rest: str = "") -> StoryClause:
        """Return what one or several servers do. The ``verb`` is an infinitive."""
        servers = (who,) if isinstance(who, int) else who
        if len(servers) == 1 and self.you not in servers:
            verb = _THIRD_PERSON.get(verb, f"{verb}s")
        return StoryClause(self.names(servers), f"{verb} {rest}" if rest else verb)

    def bad_luck(self, clause: StoryClause) -> StoryClause:
        """Mark something that the reader's answer has not caused."""
        if not self.you:
            return clause
        return StoryClause(f"bad luck: {clause.subject}", clause.predicate)


def story_sentences(clauses: Iterable[StoryClause]) -> str:
    """Join clauses. Only neighbors with one subject share a sentence, so no effect precedes its cause."""
    sentences = []
    for subject, group in groupby(dict.fromkeys(clauses), key=lambda clause: clause.subject):
        *earlier, last = (clause.predicate for clause in group)
        # A predicate can contain a list of its own, so a comma precedes the last one.
        joint = ", and " if earlier else ""
        sentence = f"{subject} {', '.join(earlier)}{joint}{last}".strip()
        sentences.append(f"{sentence[0].upper()}{sentence[1:]}.")
    return " ".join(sentences)
