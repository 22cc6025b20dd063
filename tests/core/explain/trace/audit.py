"""Compares the text of a trace with the record of its event. It shares no code with the trace."""

import operator
import re
from collections import Counter

from raftviz.core.sim.events import ActionPerformed, Delivered
from raftviz.core.sim.host import Host
from raftviz.raft import messages
from raftviz.raft.addresses import STANDARD_NAMING as NAMING
from raftviz.raft.server import Candidate, Leader, role_name

_RESET = "restart stable-storage"

MAY_SET = {
    "currentTerm": f"step-down start-election {_RESET}",
    "votedFor": f"step-down start-election grant-vote {_RESET}",
    "role": "step-down time-out start-election win follow-leader hear-leader ask-pre-votes check-quorum "
    f"leave-cluster install store-chunk snapshot-known later-snapshot repeat-chunk {_RESET}",
    "votes": "start-election count-votes",
    "last entry": f"store-entries take-command no-op install append-configuration {_RESET}",
    "lastIncludedIndex": f"compact install {_RESET}",
    "commitIndex": f"commit follower-commits install {_RESET}",
    "lastApplied": f"apply install {_RESET}",
    "nextIndex": "next-index count-copies back-off skip-term pipeline append-configuration resend-lost catch-up",
    "matchIndex": "match-index count-copies own-copy append-configuration resend-lost",
}
"""The lines whose text allows a server to set each variable."""

MAY_SEND = {
    "RequestVote": "request-votes",
    "Reply": "respond",
    "AppendEntries": "heartbeat send-entries confirm-leader",
    "ClientResponse": "answer-committed read-index lease-read local-read",
    "NotLeader": "name-leader",
    "PreVote": "ask-pre-votes",
    "PreVoteResponse": "answer-pre-votes protect-leader",
    "InstallSnapshot": "send-chunks",
    "InstallSnapshotResponse": "install snapshot-known later-snapshot repeat-chunk refuse-old-leader store-chunk",
    "TimeoutNow": "timeout-now",
    "ReadIndex": "follower-read",
    "ReadIndexResponse": "follower-read",
}

_OPERAND = r"((?:own last |entry \d+'s )?[\w.\[\]]+) (S?\d+)"
_COMPARISON = re.compile(f"{_OPERAND} ([<=>≠]) {_OPERAND}")
_SIGNS = {"<": operator.lt, "=": operator.eq, ">": operator.gt, "≠": operator.ne}


def state_of(server):
    log, role = server.log, server.role
    state = {
        "currentTerm": server.current_term,
        "votedFor": NAMING.name(server.voted_for),
        "role": role_name(server),
        "last entry": f"#{log.last_index} (term {log.last_term})" if log.last_index else "none",
        "lastIncludedIndex": log.snapshot_index,
        "commitIndex": server.commit_index,
        "lastApplied": server.last_applied,
    }
    if isinstance(role, Candidate):
        state["votes"] = NAMING.names(role.granted)
    if isinstance(role, Leader):
        state |= {f"nextIndex[S{other}]": index for other, index in role.next_index.items()}
        state |= {f"matchIndex[S{other}]": index for other, index in role.match_index.items()}
    return {name: str(value) for name, value in state.items()}


def value_in(message, name):
    """Return the field of a message with the paper's name as text, or None."""
    value = getattr(message, re.sub("[A-Z]", lambda it: f"_{it[0].lower()}", name), None)
    if name in ("leaderId", "candidateId") and value is not None:
        return NAMING.name(value)
    if isinstance(value, tuple):
        return (
            "#" + "–".join(dict.fromkeys(str(value[at].index) for at in (0, -1)))
            if value
            else "none"
        )
    return str(value).lower() if isinstance(value, int) else None


def faults(moment, lines):
    """Yield what's wrong with the lines of the last event."""
    record = moment.last
    if not isinstance(record.before, Host) or not isinstance(record.after, Host):
        return
    state = state_of(record.before.server)
    for line in lines:
        yield from _false_checks(line, state, record)
        for text in line.assignments(NAMING):
            name, servers, value = re.fullmatch(r"([\w ]+)(?:\[(.*)\])? = (.*)", text).groups()
            is_users = not line.rule and isinstance(record.event, ActionPerformed)
            if line.rule not in MAY_SET[name].split() and not is_users:
                yield f"{line.rule} sets {name}"
            names = [f"{name}[{server}]" for server in servers.split(", ")] if servers else [name]
            state |= dict.fromkeys(names, value)
    for name, value in state_of(record.after.server).items():
        if state.get(name) != value:
            yield f"{name} is {value}, not {state.get(name)}"
    yield from _wrong_messages(moment, lines)


def _false_checks(line, state, record):
    message = record.event.flight.message if isinstance(record.event, Delivered) else None
    logs = record.before.server.log, record.after.server.log

    def recorded(name):
        if index := re.fullmatch(r"entry (\d+)'s term", name):
            return {str(log.term_at(int(index[1]))) for log in logs}
        if name.startswith("own last"):
            return {str(getattr(logs[0], f"last_{name.split()[-1]}"))}
        return {state[name] if name in state else value_in(message, name)}

    for index, term, age in re.findall(r"entry (\d+) is from term (\d+), (not|the)", line.check):
        is_current = term == state["currentTerm"]
        if term not in recorded(f"entry {index}'s term") or is_current != (age == "the"):
            yield f"{line.rule} says {line.check}"
    for left, one, sign, right, other in _COMPARISON.findall(line.check):
        is_true = _SIGNS[sign](int(one.lstrip("S")), int(other.lstrip("S")))
        if not is_true or one not in recorded(left) or other not in recorded(right):
            yield f"{line.rule} says {line.check}"


def _wrong_messages(moment, lines):
    record = moment.last
    flights = [
        flight
        for flight in record.flights
        if (flight.source, flight.cause) == (record.part, moment.count - 1)
    ]
    unclaimed = Counter(flight.id for flight in flights)
    for line in lines:
        for traced in line.messages:
            if traced.is_received and not _is_about(traced, record.event.flight.message):
                yield f"{traced} has not arrived"
            if traced.is_received or traced.waits:
                continue
            if line.rule not in MAY_SEND[traced.name].split():
                yield f"{line.rule} sends {traced.name}"
            for peer in traced.peers:
                sent = [it for it in flights if it.target == peer and _is_about(traced, it.message)]
                if not sent:
                    yield f"{traced} was not sent"
                unclaimed -= Counter(flight.id for flight in sent)
    yield from (f"no line sends message {flight}" for flight in unclaimed)


def _is_about(traced, message):
    name = messages.message_name(message)
    is_reply = name in ("AppendEntriesResponse", "RequestVoteResponse")
    return traced.name == ("Reply" if is_reply else name) and all(
        field.value == value_in(message, field.name)
        for field in traced.fields
        if field.name not in ("result", "command", "configuration")
    )
