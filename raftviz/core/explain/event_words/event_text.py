"""Describe events, messages and log entries in plain English."""

from collections.abc import Set
from functools import partial
from typing import assert_never

from raftviz.core.explain.event_words.action_text import act_sentence, event_words
from raftviz.core.reason_words.table import words_for
from raftviz.core.sim.actions.targets import KIND_WORDS
from raftviz.core.sim.clients.client import GIVE_UP, RETRY, Client
from raftviz.core.sim.events import (
    ActionPerformed,
    Applied,
    Delivered,
    Lost,
    TimedOut,
    UnexplainedChange,
    Woke,
    Wrote,
)
from raftviz.core.sim.fault_reasons import LOST
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import NOTHING, Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft import messages
from raftviz.raft.addresses import LOAD_CLIENTS, Address, Naming
from raftviz.raft.log import Command, Entry
from raftviz.raft.phrases import entries_text, members_words
from raftviz.raft.quorum import Configuration
from raftviz.raft.sentences import Phrase, Text, about_message, capitalized, needing, say
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import command_words, named_command, passenger_of
from raftviz.system.class_fields import fields_of
from raftviz.system.text_rules import for_display

_NOTE_WORDS = {
    "": "the recording shows a new state",
    "its timer began again": "its timer restarted",
    "its timers have changed.": "its timers changed",
}
"""How captions word the text of a note. The text itself can't change, because it's part of ``trace_hash``."""


def lost_words(flight: Flight, why: str, naming: Naming) -> Phrase:
    """Return what happened to a lost message, as the end of a sentence: “was dropped”."""
    fate = words_for(LOST[why]).cases["fate"] if why in LOST else "was lost"
    return say(fate, receiver=naming.mention(flight.target))


def message_description(message: messages.Message, unknown: Set[str] = NOTHING) -> Text:
    """Return a message in a few words, such as “a heartbeat” or “a vote request for term 2”.

    ``unknown`` contains the names of fields that a recording does not contain.
    """
    kind, preposition, content = _words(message, unknown)
    if not content:
        return kind
    return say("{kind}[ {joint} {content}]", kind=kind, joint=preposition, content=content)


def flight_words(flight: Flight, naming: Naming, *, sender: bool = True) -> Text:
    """Return a message with its sender and receiver: “a vote request from S1 to S2 (term 2)”.

    With ``sender=False``, omit the sender: “a vote request to S2 (term 2)”.
    """
    kind, _, content = _words(flight.message, flight.unknown)
    needs_sender = sender and not _is_own_booking(flight, naming)
    source = say(" from {source}", source=naming.mention(flight.source)) if needs_sender else ""
    template = "{kind}{source} to {target}" + ("[ ({content})]" if content else "")
    words = say(
        template, kind=kind, source=source, target=naming.mention(flight.target), content=content
    )
    return about_message(words, flight.id)


def _is_own_booking(flight: Flight, naming: Naming) -> bool:
    """Return whether the words for a message already name its sender, as “Ann's booking” does."""
    message = flight.message
    return (
        isinstance(message, messages.ClientRequest)
        and "command" not in flight.unknown
        and passenger_of(message.command.text) == naming.name(flight.source)
    )


_FIELD: dict[type, str] = {
    messages.RequestVoteRequest: "term",
    messages.RequestVoteResponse: "vote_granted",
    messages.PreVoteRequest: "term",
    messages.PreVoteResponse: "vote_granted",
    messages.AppendEntriesRequest: "entries",
    messages.AppendEntriesResponse: "success",
    messages.InstallSnapshotResponse: "installed",
    messages.ClientRequest: "command",
    messages.ClientResponse: "result",
}
"""For each message type, the field that the description of a message contains."""


def _words(message: messages.Message, unknown: Set[str]) -> tuple[Text, Text, Text]:
    """Return the kind of a message, a preposition and the content: “a vote request”, “for”, “term 2”.

    If the kind says everything, the preposition and the content are empty.
    """
    if _FIELD.get(type(message)) in unknown:
        return _type_words(messages.message_name(message)), "", ""
    if isinstance(message, messages.RequestVoteRequest):
        return say("a <vote> request"), "for", say("<term> {term}", term=message.term)
    if isinstance(message, messages.AppendEntriesRequest) and message.entries:
        sent = entries_text(message.entries[0].index, message.entries[-1].index)
        return "an AppendEntries request", "with", sent
    return _kind(message), "", ""


def _type_words(kind: str) -> str:
    """Return the words for a type of messages with an article, such as “an AppendEntries request”."""
    words = KIND_WORDS[kind]
    if kind in ("ClientResponse", "NotLeader", "TimeoutNow"):
        return f"the {words}"
    return f"{'an' if words[0] in 'AI' else 'a'} {words}"


def _kind(message: messages.Message) -> Text:  # noqa: C901, PLR0911 - one return for each type
    match message:
        case messages.AppendEntriesRequest():
            return say("a <heartbeat>")
        case messages.AppendEntriesResponse(success=False):
            return "an AppendEntries rejection"
        case messages.ClientRequest(command=command):
            return named_command(command.text)
        case messages.ClientResponse(result=result) if result:
            return f"the response “{for_display(result)}”"
        case messages.InstallSnapshotResponse(installed=installed):
            return f"the response “snapshot {'installed' if installed else 'part received'}”"
        case messages.RequestVoteResponse(vote_granted=granted):
            return say("a <vote>") if granted else say("the response “<vote> refused”")
        case messages.PreVoteRequest(term=term):
            return say("a pre-<vote> request[ for <term> {term}]", term=term)
        case messages.PreVoteResponse(vote_granted=granted):
            return say("the pre-<vote> response “{answer}”", answer="yes" if granted else "no")
        case messages.ReadIndexRequest(command=command):
            return f"a read index request for “{command_words(command.text)}”"
        case messages.ReadIndexResponse(read_index=index):
            return say("a read index response with {index:entry}", index=index)
    return _type_words(messages.message_name(message))


def entry_content(entry: Entry, naming: Naming) -> str:
    """Return the content of an entry as text: “x=1”, “no-op” or “members S1, S2 and S3”."""
    if entry.configuration is None:
        return command_words(entry.text)
    words = members_words(entry.configuration.text_in(naming))
    if entry.configuration.outgoing:
        return words
    return f"{'members' if len(entry.configuration.members) > 1 else 'only member'} {words}"


def event_sentence(record: Record, naming: Naming) -> Phrase:  # noqa: C901, PLR0911 - one return for each type
    """Return what happened in an event, as a sentence."""

    def about(who: Address, template: str, **values: object) -> Phrase:
        return say(template, me=naming.mention(who), **values)

    event = record.event
    match event:
        case Delivered(flight=flight, waits=True):
            words = capitalized(flight_words(flight, naming))
            return about(flight.target, "{flight} is waiting because {me} is paused.", flight=words)
        case Delivered(flight=flight):
            received = about_message(_received_words(flight, naming), flight.id)
            return about(flight.target, "{me} received {received}.", received=received)
        case Lost(flight=flight, why=why):
            words = capitalized(flight_words(flight, naming))
            return say("{flight} {lost}.", flight=words, lost=lost_words(flight, why, naming))
        case TimedOut(server=server):
            return about(server, "{me}'s {timer} expired.", timer=timer_words(record.before))
        case Wrote(server=server, failed=failed):
            did = "couldn't write" if failed else "finished writing"
            return about(server, "{me} {did} to disk.", did=did)
        case Applied(server=server):
            return about(server, "{me}'s state machine was ready for <committed> entries.")
        case Woke(address=address) if address > 0:
            return about(
                address,
                "{me} is done waiting for more commands to batch into one AppendEntries request.",
            )
        case Woke(address=client):
            return about(client, _client_timer_template(record))
        case UnexplainedChange(address=address, text=text):
            return about(address, "{me}: {text}.", text=_NOTE_WORDS.get(text, text))
        case ActionPerformed():
            return act_sentence(event, record.part, naming=naming)
        case _:
            assert_never(event)


def event_clause(record: Record, naming: Naming) -> Phrase:
    """Return what happened, after a label."""
    if isinstance(record.event, ActionPerformed):
        return event_words(record.event, record.part, naming=naming)
    return event_sentence(record, naming).clause


def _received_words(flight: Flight, naming: Naming) -> Text:
    """Return a message and its sender. For a pre-vote, also say what the message means."""
    tell = partial(say, source=naming.mention(flight.source), target=naming.mention(flight.target))
    match flight.message:
        case messages.PreVoteRequest(term=term) if "term" not in flight.unknown:
            return tell(
                "a pre-<vote> request: {source} is asking if {target} would vote for it[ in <term> {term}]",
                term=term,
            )
        case messages.PreVoteResponse(vote_granted=granted) if "vote_granted" not in flight.unknown:
            would = "would" if granted else "wouldn't"
            return tell("a pre-<vote> response: {source} {would} vote for {target}", would=would)
    if _is_own_booking(flight, naming):
        return message_description(flight.message)
    return tell(
        "{message} from {source}", message=message_description(flight.message, flight.unknown)
    )


def timer_words(before: object) -> Text:
    """Return the name of a server's timer: “heartbeat timer” for a leader, otherwise “election timer”."""
    if not isinstance(before, Host) or "role" in before.unknown:
        return say("<timer>")
    return (
        say("<heartbeat> <timer>")
        if isinstance(before.server.role, Leader)
        else say("<election> <timer>")
    )


def _client_timer_template(record: Record) -> str:
    if record.part in LOAD_CLIENTS and not record.has(RETRY):
        is_over = record.has(GIVE_UP)
        return "{me}'s deadline passed." if is_over else "It was {me}'s turn to send a write."
    before = record.before
    if not isinstance(before, Client) or before.alarm_us >= NEVER:
        return "{me}'s <timer> expired."  # A recording does not say which timer expired.
    if before.wake_us <= before.next_us:
        return "{me}'s retry <timer> expired."
    return "{me}'s <timer> for the next command expired."


def message_title(message: messages.Message, *, is_plain: bool) -> str:
    """Return the paper's name for a message, or a plain word for students who do not know this name yet."""
    if not is_plain:
        return messages.message_name(message)
    if isinstance(message, messages.AppendEntriesRequest):
        return "Copy" if message.entries else "Heartbeat"
    return "Request" if type(message).__name__.endswith("Request") else "Response"


def flight_title(flight: Flight, naming: Naming, *, is_plain: bool = False) -> Text:
    """Return a message's type, sender and receiver: ``AppendEntries S1 → S2``."""
    return say(
        "{message_name} {source} → {target}",
        message_name=message_title(flight.message, is_plain=is_plain),
        source=naming.mention(flight.source),
        target=naming.mention(flight.target),
    )


def paper_spelling(field: str) -> str:
    """Return the name of a field as the paper spells it: ``prevLogTerm`` for ``prev_log_term``."""
    first, *others = field.split("_")
    return "".join([first, *map(str.capitalize, others)])


def field_name(field: str) -> Text:
    """Return the name of a field of a message or a server, such as ``prev_log_term``, for a sentence."""
    name = paper_spelling(field)
    return needing("terms", name) if field.rpartition("_")[2] == "term" else name


def is_unused_field(message: messages.Message, field: str) -> bool:
    """Return whether a message does not use this field.

    For example, a successful response does not use ``conflict_index``.
    """
    if isinstance(message, messages.AppendEntriesResponse):
        if message.success:
            return field.startswith("conflict")
        return field == "match_index" or (field != "success" and not getattr(message, field))
    return isinstance(message, messages.NotLeader) and field == "serial"


ID_FIELDS = ("candidate_id", "leader_id")
"""The message fields that name a server."""

_OPTIONAL_FIELDS = frozenset({"leadership_transfer", "round", "configuration"})
"""The message fields that are used only with an option of the cluster, such as fast reads."""


def message_fields(message: messages.Message) -> tuple[str, ...]:
    """Return the names of a message's fields. Omit optional fields without a value."""
    return tuple(
        [
            name
            for name in fields_of(type(message))
            if name not in _OPTIONAL_FIELDS or getattr(message, name)
        ]
    )


def message_field_text(field: str, value: object, naming: Naming) -> str:
    """Return the value of a message field as text. The field must not contain log entries."""
    if field in ID_FIELDS and isinstance(value, int):
        return naming.name(value)
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, Configuration):
        return value.text_in(naming)
    return value.text if isinstance(value, Command) else str(value)
