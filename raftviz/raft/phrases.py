"""Phrases for the sentences that explain events, such as “all entries up to entry 4”.

A sentence in ``raftviz.raft.reasons`` can contain a field such as ``{up_to}``. The function ``_up_to``
then receives the values of the event, such as the servers and the term, and returns the phrase.
Recordings of earlier versions do not contain all values, so some functions also work without a value.
"""

from collections.abc import Callable, Mapping
from typing import Any

from raftviz.raft.addresses import Naming
from raftviz.raft.state_machine import command_words, session_limit
from raftviz.system.plurals import counted


class Values(dict[str, Any]):
    """The values of an event, and the names of the servers in its run."""

    def __init__(self, values: Mapping[str, Any], naming: Naming) -> None:
        super().__init__(values)
        self.naming = naming

    def name(self, key: str) -> str:
        """Return the name of the server or client that is the value of this key."""
        return self.naming.name(self[key])


Phrase = Callable[[Values], str]

PHRASES: dict[str, Phrase] = {}
"""The functions that create phrases, by the names of the fields."""


def _phrase(create: Phrase) -> Phrase:
    PHRASES[create.__name__.removeprefix("_")] = create
    return create


def entries_up_to(index: int) -> str:
    """Return the phrase “all entries up to entry 4”. For the first entry, return “entry 1”."""
    return "entry 1" if index == 1 else f"all entries up to entry {index}"


def entries_text(first: int, last: int) -> str:
    """Return a phrase for several log entries: “entry 4”, “entries 4 and 5” or “entries 4 to 7”."""
    if first == last:
        return f"entry {last}"
    return f"entries {first} {'and' if last == first + 1 else 'to'} {last}"


def members_words(text: str) -> str:
    """Write the members of a cluster as a phrase, such as “S1, S2 and S3” for “S1 S2 S3”."""
    voters, _, learners = text.partition(" + learner ")
    old, _, new = voters.rpartition(" → ")
    words = _listed(new)
    if old:
        words = f"the old members ({_listed(old)}) and the new members ({words})"
    return f"{words}, plus {_listed(learners)} without a vote" if learners else words


def _listed(text: str) -> str:
    *first, last = text.split(" ")
    return f"{', '.join(first)} and {last}" if first else last


# Elections


@_phrase
def _my_log(values: Values) -> str:
    return _end_of_log(values["last_index"], values.get("last_term"))


@_phrase
def _their_log(values: Values) -> str:
    return _end_of_log(values["their_index"], values["their_term"])


def _end_of_log(index: int, term: int | None) -> str:
    if not index:
        return "was empty"
    return f"ended with entry {index}" + ("" if term is None else f" (term {term})")


@_phrase
def _candidate(values: Values) -> str:
    return "itself" if values["voted_for"] == values["me"] else values.name("voted_for")


@_phrase
def _needed_votes(values: Values) -> str:
    majority = values["majority"]
    if isinstance(majority, int):
        return counted(majority, "vote")
    # While the members of the cluster change, ``majority`` is a text, for example “2 of 3 old and 2
    # of 3 new”.
    return f"votes from {majority} members"


@_phrase
def _wrongly(values: Values) -> str:
    if "their_term" in values:
        return f"in term {values['term']}, although this vote is from term {values['their_term']}"
    return f"twice in term {values['term']}"


@_phrase
def _why_no_vote(values: Values) -> str:
    if "my_term" not in values:
        return "it had already voted in this term or moved to a higher term"
    if values["my_term"] > values["term"]:
        return f"it was already in term {values['my_term']}"
    return f"it had already voted for {_candidate(values)} in this term"


@_phrase
def _working_leader(values: Values) -> str:
    """Return why a server rejects vote requests: a leader may still be working."""
    leader = values.get("leader", 0)
    if leader == values["me"]:
        return "it was the leader itself"
    if leader:
        return f"it had recently received a message from the leader {values.name('leader')}"
    return "it had recently reset its election timer, so a leader could still be working"


# Entries


@_phrase
def _up_to(values: Values) -> str:
    return entries_up_to(values["index"])


@_phrase
def _these(values: Values) -> str:
    return "this entry" if values["index"] == 1 else "these entries"


@_phrase
def _new_entries(values: Values) -> str:
    return entries_text(_first_new(values), values["index"])


@_phrase
def _matching_logs(values: Values) -> str:
    me, first = values.name("me"), _first_new(values)
    if first == 1:
        return f"The log of {me} was still empty"
    return f"The logs of {me} and {values.name('leader')} already matched up to entry {first - 1}"


def _first_new(values: Values) -> int:
    first: int = values.get("first", values["index"])
    return first


@_phrase
def _stored_by(values: Values) -> str:
    holders = values["holders"]
    if not holders:
        return "no server stores it"
    listed = values.naming.names(holders)
    return f"only {listed} stores it" if len(holders) == 1 else f"{listed} store it"


@_phrase
def _new_entries_count(values: Values) -> str:
    return counted(values["count"], "new entry")


@_phrase
def _deleted_change(values: Values) -> str:
    """Return a sentence about the members if the deleted entries contained a change of the members."""
    if not values.get("members"):
        return ""
    return (
        f"The deleted entries contained a change of the members. So {values.name('me')} now uses these "
        f"members: {members_words(values['members'])}. "
    )


@_phrase
def _why_not_on_disk(values: Values) -> str:
    if "was_writing" not in values:
        return "this data was not on its disk"
    if values["was_writing"]:
        return "it had not finished writing this data to its disk"
    return "an enabled bug had kept it from writing this data to its disk"


# Snapshots, clients and extensions


@_phrase
def _received_part(values: Values) -> str:
    return f"the first {counted(values['offset'], 'byte')}" if values["offset"] else "no part"


@_phrase
def _request(values: Values) -> str:
    return command_words(values["command"])


@_phrase
def _reads(values: Values) -> str:
    return counted(values["count"], "read request")


@_phrase
def _known_leader(values: Values) -> str:
    if not values["leader"]:
        return f"{values.name('me')} did not know which server was the leader"
    return f"In its response, {values.name('me')} named {values.name('leader')} as the leader"


@_phrase
def _effect_of_repetition(values: Values) -> str:
    if session_limit(values["command"]):
        return (
            "If several of these requests arrive, the servers open several sessions, but "
            f"{values.name('me')} uses only one"
        )
    return "The request has the same serial number as before, so the servers execute its command only once"


@_phrase
def _disk_content(values: Values) -> str:
    last = values["last_index"]
    return f"term {values['term']} and {entries_text(1, last) if last else 'an empty log'}"


@_phrase
def _why_not_next(values: Values) -> str:
    if values["other"] == values["me"]:
        return "it was already the leader"
    if values.get("is_learner"):
        return f"{values.name('other')} was a learner, which has no vote and cannot be elected"
    return f"{values.name('other')} was not a voting member of the cluster"


@_phrase
def _missing_commit(values: Values) -> str:
    """Return what a leader must commit before it can change the members of the cluster."""
    if "committed_term" not in values:
        return "the necessary entries"
    if values["committed_term"] != values["term"]:
        return "an entry of its own term"
    return "the previous change of the members"
