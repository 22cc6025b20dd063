"""Describe events, messages and log entries in plain English."""

from collections.abc import Set

import attrs

from raftviz.core.explain.action_text import act_sentence
from raftviz.core.sim.actions.targets import KIND_WORDS
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Acted, Applied, Delivered, Lost, Noted, TimedOut, Woke, Wrote
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft import messages
from raftviz.raft.addresses import STANDARD_NAMING, Address, Naming
from raftviz.raft.log import Command, Entry
from raftviz.raft.phrases import entries_text, members_words
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import command_words
from raftviz.system.immutable import NOTHING

_WHY_LOST = {
    "loss": "was lost in the network",
    "cut": "was lost, because the link was cut",
    "dropped": "was dropped",
    "crashed": "was lost, because {receiver} had crashed",
    "untold": "does not appear again in the recording",
}


def lost_words(flight: Flight, why: str, naming: Naming) -> str:
    """Return what happened to a lost message, as the end of a sentence: “was dropped”."""
    return _WHY_LOST.get(why, "was lost").format(receiver=naming.name(flight.target))


def message_words(message: messages.Message, unknown: Set[str] = NOTHING) -> str:
    """Return a message in a few words, such as “a heartbeat” or “a vote request for term 2”.

    ``unknown`` contains the names of fields that a recording does not contain.
    """
    kind, preposition, content = _words(message, unknown)
    return f"{kind} {preposition} {content}" if content else kind


def flight_words(flight: Flight, naming: Naming, *, sender: bool = True) -> str:
    """Return a message with its sender and receiver: “a vote request from S1 to S2 (term 2)”.

    With ``sender=False``, omit the sender: “a vote request to S2 (term 2)”.
    """
    kind, _, content = _words(flight.message, flight.unknown)
    source = f" from {naming.name(flight.source)}" if sender else ""
    return f"{kind}{source} to {naming.name(flight.target)}{f' ({content})' if content else ''}"


def capitalized(text: str, naming: Naming = STANDARD_NAMING) -> str:
    """Return a text with a capital letter at the beginning, unless it begins with the name of a server."""
    if any(text.startswith((f"{name} ", f"{name}'")) or text == name for name in naming.given):
        return text
    return text[:1].upper() + text[1:]


_FIELD: dict[type, str] = {
    messages.RequestVoteRequest: "term",
    messages.RequestVoteResponse: "vote_granted",
    messages.PreVoteRequest: "term",
    messages.PreVoteResponse: "vote_granted",
    messages.AppendEntriesRequest: "entries",
    messages.AppendEntriesResponse: "success",
    messages.InstallSnapshotResponse: "installed",
    messages.ClientRequest: "command",
}
"""For each message type, the field that the description of a message contains."""


def _words(message: messages.Message, unknown: Set[str]) -> tuple[str, str, str]:
    """Return the kind of a message, a preposition and the content: “a vote request”, “for”, “term 2”.

    If the kind says everything, the preposition and the content are empty.
    """
    if _FIELD.get(type(message)) in unknown:
        return _type_words(messages.message_name(message)), "", ""
    if isinstance(message, messages.RequestVoteRequest):
        return "a vote request", "for", f"term {message.term}"
    if isinstance(message, messages.AppendEntriesRequest) and message.entries:
        sent = entries_text(message.entries[0].index, message.entries[-1].index)
        return "an AppendEntries request", "with", sent
    return _kind(message), "", ""


def _type_words(kind: str) -> str:
    """Return the words for a type of messages with an article, such as “an AppendEntries request”."""
    words = KIND_WORDS[kind]
    if words.startswith(("response “", "request to")):
        return f"the {words}"
    return f"{'an' if words[0] in 'AI' else 'a'} {words}"


def _kind(message: messages.Message) -> str:  # noqa: PLR0911 - one return for each type
    match message:
        case messages.AppendEntriesRequest():
            return "a heartbeat"
        case messages.AppendEntriesResponse(success=False):
            return "an AppendEntries rejection"
        case messages.ClientRequest(command=command):
            return f"the request “{command_words(command.text)}”"
        case messages.InstallSnapshotResponse(installed=installed):
            return f"the response “snapshot {'installed' if installed else 'part received'}”"
        case messages.RequestVoteResponse(vote_granted=granted):
            return "a vote" if granted else "the response “vote refused”"
        case messages.PreVoteRequest(term=term):
            return f"a pre-vote request for term {term}"
        case messages.PreVoteResponse(vote_granted=granted):
            return f"the pre-vote response “{'yes' if granted else 'no'}”"
        case messages.ReadIndexRequest(command=command):
            return f"a read index request for “{command_words(command.text)}”"
        case messages.ReadIndexResponse(read_index=index):
            return f"a read index response with entry {index}"
    return _type_words(messages.message_name(message))


def entry_content(entry: Entry, naming: Naming) -> str:
    """Return the content of an entry as text: “x=1”, “no-op” or “members S1, S2 and S3”."""
    if entry.configuration is None:
        return command_words(entry.text)
    words = members_words(entry.configuration.text_in(naming))
    if entry.configuration.outgoing:
        return words
    return f"{'members' if len(entry.configuration.members) > 1 else 'only member'} {words}"


def event_sentence(record: Record, naming: Naming) -> str:  # noqa: C901, PLR0911 - one return for each type
    """Return what happened in an event, as a sentence."""
    event = record.event
    match event:
        case Delivered(flight=flight, waits=waits):
            target = naming.name(flight.target)
            if waits:
                return f"{capitalized(flight_words(flight, naming))} waits, because {target} is paused."
            return f"{target} received {_received_words(flight, naming)}."
        case Lost(flight=flight, why=why):
            return f"{capitalized(flight_words(flight, naming))} {lost_words(flight, why, naming)}."
        case TimedOut(server=server):
            return f"{naming.name(server)}'s {timer_words(record.before)} expired."
        case Wrote(server=server, failed=failed):
            did = "failed to write" if failed else "finished a write"
            return f"{naming.name(server)} {did} to its disk."
        case Applied(server=server):
            return f"The state machine of {naming.name(server)} was ready for committed entries."
        case Woke(address=address) if address > 0:
            return f"The time in which {naming.name(address)} collects commands for one AppendEntries request has ended."
        case Woke(address=client):
            return _client_timer_words(client, record.before, naming)
        case Noted(address=address, text=text):
            return f"{naming.name(address)}: {text or 'the recording contains a new state'}."
        case Acted():
            return act_sentence(event, record.part, naming=naming)
    raise TypeError(event)


def _received_words(flight: Flight, naming: Naming) -> str:
    """Return a message and its sender. For a pre-vote, also say what the message means."""
    source, target = naming.name(flight.source), naming.name(flight.target)
    match flight.message:
        case messages.PreVoteRequest(term=term) if "term" not in flight.unknown:
            return f"a pre-vote request: {source} asks whether {target} would vote for {source} in term {term}"
        case messages.PreVoteResponse(vote_granted=granted) if "vote_granted" not in flight.unknown:
            would = "would" if granted else "would not"
            return f"a pre-vote response: {source} {would} vote for {target}"
    return f"{message_words(flight.message, flight.unknown)} from {source}"


def timer_words(before: object) -> str:
    """Return the name of a server's timer: “heartbeat timer” for a leader, otherwise “election timer”."""
    if not isinstance(before, Host) or "role" in before.unknown:
        return "timer"
    return "heartbeat timer" if isinstance(before.server.role, Leader) else "election timer"


def _client_timer_words(client: Address, before: object, naming: Naming) -> str:
    if not isinstance(before, Client) or before.alarm_us >= NEVER:
        # A recording does not say which timer expired.
        return f"The timer of {naming.name(client)} expired."
    if before.wake_us <= before.next_us:
        return f"{naming.name(client)}'s retry timer expired."
    return f"{naming.name(client)}'s timer for the next request expired."


def flight_title(flight: Flight, naming: Naming) -> str:
    """Return a message's type, sender and receiver: ``AppendEntries S1 → S2``."""
    return f"{messages.message_name(flight.message)} {naming.name(flight.source)} → {naming.name(flight.target)}"


def is_unused_field(message: messages.Message, field: str) -> bool:
    """Return whether a message does not use this field.

    For example, a successful response does not use ``conflict_index``.
    """
    if isinstance(message, messages.AppendEntriesResponse):
        if message.success:
            return field.startswith("conflict")
        return field == "match_index" or not getattr(message, field)
    return isinstance(message, messages.NotLeader) and field == "serial"


_OPTIONAL_FIELDS = frozenset({"leadership_transfer", "round", "configuration"})
"""The message fields that are used only with an option of the cluster, such as fast reads."""


def message_fields(message: messages.Message) -> tuple[str, ...]:
    """Return the names of a message's fields. Omit optional fields without a value."""
    return tuple(
        [
            field.name
            for field in attrs.fields(type(message))
            if field.name not in _OPTIONAL_FIELDS or getattr(message, field.name)
        ]
    )


def message_field_text(field: str, value: object, naming: Naming) -> str:
    """Return the value of a message field as text. The field must not contain log entries."""
    if field in ("candidate_id", "leader_id") and isinstance(value, int):
        return naming.name(value)
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, Configuration):
        return value.text_in(naming)
    return value.text if isinstance(value, Command) else str(value)


def message_title(flight: Flight, naming: Naming) -> str:
    """Return a message's type, sender, receiver and content: ``AppendEntries S1 → S2, term 2, entry 4``."""
    message = flight.message
    title = flight_title(flight, naming)
    if isinstance(message, messages.ClientRequest):
        return f"{title}: {command_words(message.command.text)}"
    term = getattr(message, "term", 0)
    title = f"{title}, term {term}" if term else title
    if isinstance(message, messages.AppendEntriesRequest):
        first, last = message.prev_log_index + 1, message.last_new_index
        if not message.entries:
            return f"{title}, heartbeat"
        return f"{title}, entry {last}" if first == last else f"{title}, entries {first}–{last}"
    if isinstance(message, messages.RequestVoteResponse | messages.PreVoteResponse):
        return f"{title}, {'granted' if message.vote_granted else 'rejected'}"
    if isinstance(message, messages.AppendEntriesResponse):
        return f"{title}, {'accepted' if message.success else 'rejected'}"
    return title
