"""The variables of a server and the fields of a message, under the paper's names."""

from collections.abc import Iterator, Set

from raftviz.core.explain.event_words.event_text import (
    is_unused_field,
    message_field_text,
    message_fields,
    paper_spelling,
)
from raftviz.core.explain.event_words.message_words import index_span
from raftviz.core.explain.trace.line import TracedField, Variable, Variables
from raftviz.core.reference.rulebook.differences import EXTRA_FIELDS
from raftviz.core.sim.host import Host
from raftviz.raft import messages
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Command, Log
from raftviz.raft.messages import Message
from raftviz.raft.server import Candidate, Leader, Persistent, role_name
from raftviz.raft.state_machine import command_words
from raftviz.system.text_rules import for_display

TERM, VOTE, ROLE, VOTES = ("currentTerm", 0), ("votedFor", 0), ("role", 0), ("votes", 0)
LOG, SNAPSHOT = ("last entry", 0), ("lastIncludedIndex", 0)
COMMIT, APPLIED = ("commitIndex", 0), ("lastApplied", 0)
NEXT, MATCH = "nextIndex", "matchIndex"

_RECORDED_AS = {
    "currentTerm": "current_term", "votedFor": "voted_for", "role": "role", "votes": "votes",
    "last entry": "log", "lastIncludedIndex": "entries", "commitIndex": "commit_index",
    "lastApplied": "last_applied", NEXT: "next_index", MATCH: "match_index",
}  # fmt: skip
"""For each variable, its name in ``Host.unknown``."""

_OF_FIGURE = (
    messages.AppendEntriesRequest,
    messages.AppendEntriesResponse,
    messages.RequestVoteRequest,
    messages.RequestVoteResponse,
)


def last_entry(log: Log) -> str:
    """Return the index and the term with which a log ends. By Log Matching, they identify the whole log."""
    return f"#{log.last_index} (term {log.last_term})" if log.last_index else "none"


def stored_variables(stored: Persistent, naming: Naming) -> Variables:
    """Return the variables that belong on a disk."""
    return {
        TERM: str(stored.current_term),
        VOTE: naming.name(stored.voted_for),
        LOG: last_entry(stored.log),
        SNAPSHOT: str(stored.log.snapshot_index),
    }


def variables(host: Host, naming: Naming) -> Variables:
    """Return a server's variables, as far as they're known."""
    server, role = host.server, host.server.role
    found = stored_variables(server.persistent, naming) | {
        ROLE: role_name(server),
        COMMIT: str(server.commit_index),
        APPLIED: str(server.last_applied),
    }
    if isinstance(role, Candidate):
        found[VOTES] = naming.names(role.granted)
    if isinstance(role, Leader):
        for name, indexes in ((NEXT, role.next_index), (MATCH, role.match_index)):
            found |= {(name, other): str(index) for other, index in sorted(indexes.items())}
    return {key: value for key, value in found.items() if not is_unknown(key, host)}


def is_unknown(variable: Variable, host: Host) -> bool:
    """Return whether a recording lacks a variable of a server."""
    return _RECORDED_AS[variable[0]] in host.unknown


def rpc_name(message: Message) -> str:
    """Return the name of a message. In Figure 2, a response has none."""
    is_reply = isinstance(message, messages.AppendEntriesResponse | messages.RequestVoteResponse)
    return "Reply" if is_reply else messages.message_name(message)


def fields(message: Message, unknown: Set[str], naming: Naming) -> Iterator[TracedField]:
    """Yield the fields that a message uses, as far as they're known."""
    for name in message_fields(message):
        if name in unknown or name == "data" or is_unused_field(message, name):
            continue
        is_extra = isinstance(message, _OF_FIGURE) and name in EXTRA_FIELDS
        yield TracedField(
            paper_spelling(name), _text(name, getattr(message, name), naming), is_extra
        )


def _text(name: str, value: object, naming: Naming) -> str:
    match value:
        case bool():
            return "true" if value else "false"
        case tuple():
            return index_span(value[0].index, value[-1].index) if value else "none"
        case Command():
            return command_words(value.text)
    return for_display(message_field_text(name, value, naming))
