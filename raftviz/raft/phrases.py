"""Phrases for entries and members, and for the fields in the statements of reasons."""

import re
from collections.abc import Mapping
from typing import Any

from raftviz.raft.addresses import Naming
from raftviz.raft.quorum import read_members
from raftviz.raft.sentences import Phrase, Text, about_entries, about_servers, filled, needing, say
from raftviz.system.word_lists import listed


class Values(dict[str, Any]):
    """The values of an event, and the names of the servers in its run."""

    def __init__(self, values: Mapping[str, Any], naming: Naming) -> None:
        super().__init__(values)
        self.naming = naming

    def field(self, key: str) -> object:
        """Return the words for a field of a template, such as ``{me}``."""
        if key not in self:
            return _STATEMENT_FIELDS[key](self)
        value = self[key]
        if key in ("me", "other", "leader", "voted_for") and isinstance(value, int):
            return self.naming.mention(value)
        if isinstance(value, (frozenset, tuple)):
            return self.naming.mentions(value)
        return members_phrase(value) if key == "members" and isinstance(value, str) else value

    def say(self, template: str, **more: object) -> Phrase:
        """Return the phrase for a template whose fields are these values, and ``more``."""
        return filled(template, Values(self | more, self.naming).field, template)


def entries_up_to(index: int) -> Phrase:
    """Return the phrase “all entries up to entry 4”. For the first entry, return “entry 1”."""
    if index == 1:
        return entries_text(1, 1)
    return about_entries(f"all entries up to entry {index}", 1, index)


def entries_text(first: int, last: int) -> Phrase:
    """Return a phrase for several log entries: “entry 4”, “entries 4 and 5” or “entries 4 to 7”."""
    if first == last:
        return say("{last:entry}", last=last)
    return about_entries(
        f"entries {first} {'and' if last == first + 1 else 'to'} {last}", first, last
    )


def members_words(text: str) -> str:
    """Write the members of a cluster as a phrase, such as “S1, S2 and S3” for “S1 S2 S3”."""
    old, new, learners = read_members(text)
    words = listed(new)
    if old:
        words = f"the old members ({listed(old)}) and the new members ({words})"
    return f"{words}, plus {listed(learners)} without a vote" if learners else words


def members_phrase(text: str) -> Phrase:
    """Return ``members_words`` for the notation in which events and recordings store members."""
    phrase = about_servers(members_words(text), map(int, re.findall(r"\bS(\d{1,9})\b", text)))
    *_, learners = read_members(text)
    return needing("roles", phrase) if learners else phrase


def _why_not_next(values: Values) -> Text:
    if values["other"] == values["me"]:
        return say("it was already the <leader>")
    if values.get("is_learner"):
        return values.say("{other} was a learner, and learners can't <vote> or be elected")
    return values.say("{other} wasn't a voting member of the cluster")


def _missing_commit(values: Values) -> Text:
    """Return what a leader must commit before it can change the members of the cluster."""
    if "committed_term" not in values:
        return "the necessary entries"
    if values["committed_term"] != values["term"]:
        return say("an entry from its own <term>")
    return "the previous membership change"


_STATEMENT_FIELDS = {"why_not_next": _why_not_next, "missing_commit": _missing_commit}
"""The functions that fill these fields of a ``Reason.statement`` from the values of an event."""
