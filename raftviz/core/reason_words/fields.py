"""Phrases for the sentences of reasons, such as “all entries up to entry 4”.

A sentence can contain a field such as ``{up_to}``. The function ``_up_to`` then receives the values of the event,
such as the servers and the term, and returns the phrase.
Recordings of earlier versions do not contain all values, so some functions also work without a value.
"""

from collections.abc import Callable

from raftviz.core.sim.server_settings import option_title
from raftviz.raft.phrases import Values, entries_text, entries_up_to
from raftviz.raft.quorum import read_members
from raftviz.raft.sentences import Text, needing, say
from raftviz.raft.state_machine import command_words, named_command, session_limit
from raftviz.system.plurals import counted

PhraseWriter = Callable[[Values], Text]

FIELDS: dict[str, PhraseWriter] = {}
"""The functions that create phrases, by the names of the fields."""


def _phrase(create: PhraseWriter) -> PhraseWriter:
    FIELDS[create.__name__.removeprefix("_")] = create
    return create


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
    template = "ended with {index:entry}" + ("" if term is None else "[ from <term> {term}]")
    return say(template, index=index, term=term)


@_phrase
def _candidate(values: Values) -> Text:
    vote = values["voted_for"]
    return "itself" if vote == values["me"] else values.naming.mention(vote)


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
        return values.say("in <term> {term}, even though the <vote> is from term {their_term}")
    return values.say("twice[ in <term> {term}]")


@_phrase
def _why_no_vote(values: Values) -> Text:
    if "my_term" not in values:
        return say("it had already <voted> in this <term> or moved to a higher term")
    if values["my_term"] > values["term"]:
        return values.say("it was already[ in <term> {my_term}]")
    return say("it had already <voted> for {whom}[ in this <term>]", whom=_candidate(values))


@_phrase
def _working_leader(values: Values) -> Text:
    """Return why a server ignores vote requests: a leader may still be working."""
    leader = values.get("leader", 0)
    if leader == values["me"]:
        return say("it was the <leader> itself")
    if leader:
        return values.say("it had recently heard from the <leader>, {leader}")
    return say("there might still be a working <leader>")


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
    if last := _first_new(values) - 1:
        return values.say("Its log already matched {leader}'s up to entry {last}", last=last)
    return values.say("Its log was empty until then")


def _first_new(values: Values) -> int:
    first: int = values.get("first", values["index"])
    return first


@_phrase
def _stored_by(values: Values) -> Text:
    holders = values["holders"]
    if not holders:
        return "no server has it"
    return values.say("only {holders} has it" if len(holders) == 1 else "{holders} have it")


@_phrase
def _new_entries_count(values: Values) -> str:
    return counted(values["count"], "new entry")


@_phrase
def _deleted_change(values: Values) -> Text:
    """Return a sentence about the members if the deleted entries contained a change of the members."""
    if not values.get("members"):
        return ""
    return values.say(
        "The deleted entries included a membership change, so {me}'s member list is now {members}"
    )


@_phrase
def _why_not_on_disk(values: Values) -> str:
    if "was_writing" not in values:
        return "that data wasn't on disk"
    if values["was_writing"]:
        return "it hadn't finished writing that data to disk"
    return "it never wrote that data to disk"


# Snapshots, clients and extensions


@_phrase
def _received_part(values: Values) -> str:
    return f"the first {counted(values['offset'], 'byte')}" if values["offset"] else "none"


@_phrase
def _request(values: Values) -> str:
    return command_words(values["command"])


@_phrase
def _the_request(values: Values) -> str:
    return named_command(values["command"])


@_phrase
def _set_members(values: Values) -> str:
    old, *_ = read_members(values["members"])
    return "began joint consensus between" if old else "set the membership to"


@_phrase
def _plan_for_learners(values: Values) -> Text:
    if learners := values.get("promoted"):
        template = "started promoting {learners}, who must catch up before getting a <vote>"
    else:
        learners = values["learners"]
        template = "recorded that {learners} " + (
            "are still learners" if len(learners) > 1 else "is still a learner"
        )
    return needing("roles", say(template, learners=values.naming.mentions(learners)))


@_phrase
def _slow_learners(values: Values) -> Text:
    # The reason records all learners. Only a caller that knows the leader's state can add ``slow``.
    learners = values.naming.mentions(values.get("slow") or values["learners"])
    is_exact = values.get("slow") or len(values["learners"]) == 1
    return learners if is_exact else say("at least one of {learners}", learners=learners)


@_phrase
def _with_option(values: Values) -> Text:
    # The reason records only the option's name. Only a caller that knows the action can add ``value``.
    title, value = option_title(values["option"]), values.get("value")
    if value is None:
        return f"with a different setting for {title}"
    if value is True or not value:
        return f"{'with' if value else 'without'} {title}"
    return f"with {title} set to “{value}”"


@_phrase
def _answered(values: Values) -> Text:
    # The reason counts the requests of clients and followers together. Only a caller can add ``asking``.
    asking = values.get("asking", ())
    count = values["count"] - len(asking)
    own = "a read request" if count == 1 else counted(count, "read request")
    if not asking:
        return f"answered {own}"
    sent = say("sent the read index to {followers}", followers=values.naming.mentions({*asking}))
    return (
        say("answered {own} and {sent}", own=own, sent=sent)
        if values["count"] > len(asking)
        else sent
    )


@_phrase
def _known_leader(values: Values) -> Text:
    if values["leader"]:
        return values.say("It replied that {leader} was the <leader>")
    return values.say("It didn't know who the <leader> was")


@_phrase
def _effect_of_repetition(values: Values) -> Text:
    return values.say(
        "If more than one of these requests arrives, the <servers> open several sessions, but {me} only uses one"
        if session_limit(values["command"])
        else "The retry has the same serial number, so the <servers> only execute the command once"
    )


@_phrase
def _disk_content(values: Values) -> Text:
    last = values["last_index"]
    entries = entries_text(1, last) if last else "an empty log"
    return values.say("<term> {term} and {entries}", entries=entries)
