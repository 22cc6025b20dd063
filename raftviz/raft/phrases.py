"""Phrases for the sentences that explain events, such as “all entries up to entry 4”.

A sentence in ``raftviz.raft.reasons`` can contain a field such as ``{up_to}``. The function ``_up_to``
then receives the values of the event, such as the servers and the term, and returns the phrase.
Recordings of earlier versions do not contain all values, so some functions also work without a value.
"""

import re
from collections.abc import Callable, Mapping
from typing import Any

from raftviz.raft.addresses import Naming
from raftviz.raft.quorum import read_members
from raftviz.raft.sentences import Phrase, Text, about_entries, about_servers, needing, say
from raftviz.raft.state_machine import command_words, named_command, session_limit
from raftviz.system.plurals import counted
from raftviz.system.word_lists import listed


class Values(dict[str, Any]):
    """The values of an event, and the names of the servers in its run."""

    def __init__(self, values: Mapping[str, Any], naming: Naming) -> None:
        super().__init__(values)
        self.naming = naming

    def name(self, key: str) -> Text:
        """Return the name of the server or client that is the value of this key."""
        return self.naming.mention(self[key])


PhraseWriter = Callable[[Values], Text]

PHRASES: dict[str, PhraseWriter] = {}
"""The functions that create phrases, by the names of the fields."""


def _phrase(create: PhraseWriter) -> PhraseWriter:
    PHRASES[create.__name__.removeprefix("_")] = create
    return create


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


# Elections


@_phrase
def _my_log(values: Values) -> Text:
    return _end_of_log(values["last_index"], values.get("last_term"))


@_phrase
def _their_log(values: Values) -> Text:
    return _end_of_log(values["their_index"], values["their_term"])


def _end_of_log(index: int, term: int | None) -> Text:
    if not index:
        return "was empty"
    template = "ended" + ("" if term is None else "[ in <term> {term}]") + " with {index:entry}"
    return say(template, index=index, term=term)


@_phrase
def _candidate(values: Values) -> Text:
    return "itself" if values["voted_for"] == values["me"] else values.name("voted_for")


@_phrase
def _needed_votes(values: Values) -> Text:
    majority = values["majority"]
    if isinstance(majority, int):
        return counted(majority, "vote")
    if not majority:  # a written condition decides
        return say("more <votes> under its changed rule")
    # While the members of the cluster change, ``majority`` is a text, for example “2 of 3 old and 2
    # of 3 new”.
    return say("<votes> from {majority} members", majority=majority)


@_phrase
def _wrongly(values: Values) -> Text:
    if "their_term" in values:
        return say(
            "in <term> {term}, although this <vote> is from term {their_term}",
            term=values["term"],
            their_term=values["their_term"],
        )
    return say("twice[ in <term> {term}]", term=values["term"])


@_phrase
def _why_no_vote(values: Values) -> Text:
    if "my_term" not in values:
        return say("it had already <voted> in this <term> or moved to a higher term")
    if values["my_term"] > values["term"]:
        return say("it was already[ in <term> {my_term}]", my_term=values["my_term"])
    return say(
        "it had already <voted> for {candidate}[ in this <term>]", candidate=_candidate(values)
    )


@_phrase
def _working_leader(values: Values) -> Text:
    """Return why a server rejects vote requests: a leader may still be working."""
    leader = values.get("leader", 0)
    if leader == values["me"]:
        return say("it was the <leader> itself")
    if leader:
        return say(
            "it had recently received a message from the <leader> {leader}",
            leader=values.name("leader"),
        )
    return say("it had recently reset its <election> <timer>, so a leader could still be working")


# Entries


@_phrase
def _up_to(values: Values) -> Text:
    return entries_up_to(values["index"])


@_phrase
def _these(values: Values) -> str:
    return "this entry" if values["index"] == 1 else "these entries"


@_phrase
def _new_entries(values: Values) -> Text:
    return entries_text(_first_new(values), values["index"])


@_phrase
def _matching_logs(values: Values) -> Text:
    me, first = values.name("me"), _first_new(values)
    if first == 1:
        return say("The log of {me} was still empty", me=me)
    return say(
        "The logs of {me} and {leader} already matched up to entry {first}",
        me=me,
        leader=values.name("leader"),
        first=first - 1,
    )


def _first_new(values: Values) -> int:
    first: int = values.get("first", values["index"])
    return first


@_phrase
def _stored_by(values: Values) -> Text:
    holders = values["holders"]
    if not holders:
        return "no server stores it"
    names = values.naming.mentions(holders)
    return (
        say("only {names} stores it", names=names)
        if len(holders) == 1
        else say("{names} store it", names=names)
    )


@_phrase
def _new_entries_count(values: Values) -> str:
    return counted(values["count"], "new entry")


@_phrase
def _deleted_change(values: Values) -> Text:
    """Return a sentence about the members if the deleted entries contained a change of the members."""
    if not values.get("members"):
        return ""
    return say(
        "The deleted entries contained a change of the members. So {me} now uses these members: "
        "{members}",
        me=values.name("me"),
        members=members_phrase(values["members"]),
    )


@_phrase
def _why_not_on_disk(values: Values) -> str:
    if "was_writing" not in values:
        return "this data was not on its disk"
    if values["was_writing"]:
        return "it had not finished writing this data to its disk"
    return "a changed rule had kept it from writing this data to its disk"


# Snapshots, clients and extensions


@_phrase
def _received_part(values: Values) -> str:
    return f"the first {counted(values['offset'], 'byte')}" if values["offset"] else "no part"


@_phrase
def _request(values: Values) -> str:
    return command_words(values["command"])


@_phrase
def _the_request(values: Values) -> str:
    return named_command(values["command"])


@_phrase
def _set_members(values: Values) -> str:
    old, *_ = read_members(values["members"])
    return "began joint consensus of" if old else "set the members to"


@_phrase
def _plan_for_learners(values: Values) -> Text:
    if learners := values.get("promoted"):
        template = "began to promote {learners}, which must catch up to get a <vote>"
    else:
        learners = values["learners"]
        template = "recorded that {learners} " + (
            "stay learners" if len(learners) > 1 else "stays a learner"
        )
    return needing("roles", say(template, learners=values.naming.mentions(learners)))


@_phrase
def _slow_learners(values: Values) -> Text:
    # The reason records all learners. Only a caller that knows the leader's state can add ``slow``.
    learners = values.naming.mentions(values.get("slow") or values["learners"])
    is_exact = values.get("slow") or len(values["learners"]) == 1
    return learners if is_exact else say("at least one of {learners}", learners=learners)


@_phrase
def _reads(values: Values) -> str:
    return counted(values["count"], "read request")


@_phrase
def _known_leader(values: Values) -> Text:
    if not values["leader"]:
        return say("{me} did not know which server was the <leader>", me=values.name("me"))
    return say(
        "In its response, {me} named {leader} as the <leader>",
        me=values.name("me"),
        leader=values.name("leader"),
    )


@_phrase
def _effect_of_repetition(values: Values) -> Text:
    if session_limit(values["command"]):
        return say(
            "If several of these requests arrive, the <servers> open several sessions, but {me} uses "
            "only one",
            me=values.name("me"),
        )
    return say(
        "The request has the same serial number as before, so the <servers> execute its command only "
        "once"
    )


@_phrase
def _disk_content(values: Values) -> Text:
    last = values["last_index"]
    return say(
        "<term> {term} and {entries}",
        term=values["term"],
        entries=entries_text(1, last) if last else "an empty log",
    )


@_phrase
def _why_not_next(values: Values) -> Text:
    if values["other"] == values["me"]:
        return say("it was already the <leader>")
    if values.get("is_learner"):
        return say(
            "{other} was a learner, which has no <vote> and cannot be elected",
            other=values.name("other"),
        )
    return say("{other} was not a voting member of the cluster", other=values.name("other"))


@_phrase
def _missing_commit(values: Values) -> Text:
    """Return what a leader must commit before it can change the members of the cluster."""
    if "committed_term" not in values:
        return "the necessary entries"
    if values["committed_term"] != values["term"]:
        return say("an entry of its own <term>")
    return "the previous change of the members"
