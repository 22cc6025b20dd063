"""Write the events of a run as text, in the format of ``raftviz run --trace``.

The text contains every decision of the algorithm and the simulator. If two runs have the same text,
the runs are equal. Equal runs have the same text on every computer. Only lists of members use the names
that a recording gives to its servers.
"""

from collections.abc import Collection, Iterator

from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.events import (
    Applied,
    Delivered,
    Event,
    Lost,
    TimedOut,
    UnexplainedChange,
    Woke,
    Wrote,
)
from raftviz.core.sim.history import Branch, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import US_PER_MS
from raftviz.raft import messages
from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.raft.addresses import standard_name as name
from raftviz.raft.quorum import Configuration
from raftviz.raft.reasons import Explanation
from raftviz.raft.server import Candidate, Leader, PreCandidate, Server, role_name


def message_text(message: messages.Message, naming: Naming = STANDARD_NAMING) -> str:
    """Describe a message in one line: its type and its fields."""
    return f"{messages.message_name(message)} {_fields(message, naming)}"


def _fields(message: messages.Message, naming: Naming) -> str:  # noqa: C901, PLR0911 - one line for each type
    """Return the fields of a message as short text, such as “term=1 last=0:0”."""
    if isinstance(message, messages.RequestVoteRequest | messages.PreVoteRequest):
        last = f"term={message.term} last={message.last_log_index}:{message.last_log_term}"
        is_transfer = (
            isinstance(message, messages.RequestVoteRequest) and message.leadership_transfer
        )
        return f"{last} transfer" if is_transfer else last
    if isinstance(message, messages.AppendEntriesRequest):
        entries = ",".join(f"{e.index}:{e.term}:{e.text_in(naming)}" for e in message.entries)
        return (
            f"term={message.term} prev={message.prev_log_index}:{message.prev_log_term} "
            f"entries=[{entries}] commit={message.leader_commit}{_round(message)}"
        )
    if isinstance(message, messages.AppendEntriesResponse):
        if message.success:
            return f"term={message.term} yes match={message.match_index}{_round(message)}"
        conflict = f"{message.conflict_index}:{message.conflict_term}"
        return f"term={message.term} no conflict={conflict}{_round(message)}"
    if isinstance(message, messages.InstallSnapshotRequest):
        last = f"{message.last_included_index}:{message.last_included_term}"
        size = f"{message.offset}+{len(message.data)}{' done' if message.done else ''}"
        return (
            f"term={message.term} last={last} data={size}{_members(message.configuration, naming)}"
        )
    if isinstance(message, messages.InstallSnapshotResponse):
        state = "installed" if message.installed else f"has={message.offset}"
        return f"term={message.term} last={message.last_included_index} {state}"
    if isinstance(message, messages.TimeoutNowRequest):
        return f"term={message.term}"
    if isinstance(message, messages.ReadIndexRequest):
        return f"term={message.term} #{message.command.serial} {message.command.text}"
    if isinstance(message, messages.ReadIndexResponse):
        return f"term={message.term} #{message.command.serial} index={message.read_index}"
    if isinstance(message, messages.ClientRequest):
        return f"#{message.command.serial} {message.command.text}"
    if isinstance(message, messages.ClientResponse):
        return f"#{message.serial} {message.result}"
    if isinstance(message, messages.NotLeader):
        return f"#{message.serial} leader={name(message.leader_id)}"
    return f"term={message.term} {'yes' if message.vote_granted else 'no'}"


def _round(message: messages.AppendEntriesRequest | messages.AppendEntriesResponse) -> str:
    return f" round={message.round}" if message.round else ""


def _members(configuration: Configuration | None, naming: Naming) -> str:
    return f" members=[{configuration.text_in(naming)}]" if configuration is not None else ""


def event_text(event: Event, naming: Naming = STANDARD_NAMING) -> str:  # noqa: PLR0911 - one line for each type
    """Describe an event in one line."""
    if isinstance(event, Delivered):
        return f"{'waits' if event.waits else 'deliver'} {_flight(event.flight, naming)}"
    if isinstance(event, Lost):
        return f"lost ({event.why}) {_flight(event.flight, naming)}"
    if isinstance(event, TimedOut):
        return f"timer {name(event.server)}"
    if isinstance(event, Wrote):
        return f"disk {name(event.server)}{' (failed)' if event.failed else ''}"
    if isinstance(event, Applied):
        return f"apply {name(event.server)}"
    if isinstance(event, Woke):
        return f"{'client' if event.address < 0 else 'batch'} {name(event.address)}"
    if isinstance(event, UnexplainedChange):
        return f"note {name(event.address)} {event.text}".rstrip()
    return f"action {act_to_text(event.act)}{' (no effect)' if event.note else ''}"


def _flight(flight: Flight, naming: Naming) -> str:
    ends = f"{name(flight.source)} -> {name(flight.target)}"
    return f"{ends} {message_text(flight.message, naming)}"


def server_text(server: Server, naming: Naming = STANDARD_NAMING) -> str:
    """Describe the state of a server in one line."""
    role = server.role
    vote = name(server.voted_for) if server.voted_for else "-"
    text = (
        f"{name(server.id)} {role_name(server)} term={server.current_term} vote={vote} "
        f"log={server.log.last_index}:{server.log.last_term} "
        f"commit={server.commit_index} applied={server.last_applied}"
    )
    if server.log.snapshot_index:
        text += f" snapshot={server.log.snapshot_index}:{server.log.snapshot_term}"
    text += _members(server.log.configuration, naming)
    if isinstance(role, PreCandidate | Candidate):
        tally = role.tally if isinstance(role, Candidate) else role.granted
        text += " votes=" + ",".join(name(voter) for voter in sorted(tally))
    elif isinstance(role, Leader):
        text += " match=" + ",".join(f"{name(s)}:{m}" for s, m in sorted(role.match_index.items()))
    return text


def record_lines(
    record: Record, naming: Naming = STANDARD_NAMING, *, explained: bool = False
) -> Iterator[str]:
    """Yield the lines that describe an event: its time and type, the changed server, and the reasons.

    Usually, a reason consists of its id and some values. If ``explained`` is True, it is a
    sentence.
    """
    ms, us = divmod(record.time_us, US_PER_MS)
    yield f"{ms:6d}.{us:03d} {event_text(record.event, naming)}"
    before, after = record.before, record.after
    if isinstance(after, Host) and isinstance(before, Host):
        if after.status is not before.status:
            yield f"           {name(after.id)} is {after.status.value}"
        if after.server is not before.server:
            yield f"           {server_text(after.server, naming)}"
    for because in record.because:
        reason = because.reason
        text = (
            f"{reason.section}: {reason_sentence(because)}" if explained else _reason_text(because)
        )
        yield f"           {text}"


def _reason_text(because: Explanation) -> str:
    """Return the id and the values of a reason.

    Sentences are left out, because their wording can change. The votes are those that the rules count.
    """
    known = because.values
    if because.padding and isinstance(granted := known["granted"], frozenset):
        known = {**known, "granted": granted.union(dict(because.padding))}
    values = (
        f" {key}={','.join(map(str, sorted(value))) if isinstance(value, Collection) else value}"
        for key, value in known.items()
        if not isinstance(value, str)
    )
    return f"{because.reason.id}{''.join(values)}"


def trace_lines(
    branch: Branch, first: int = 0, *, explained: bool = False, naming: Naming = STANDARD_NAMING
) -> Iterator[str]:
    """Yield the lines of all events of a branch, starting with the event at the index ``first``."""
    for record in branch.records(first):
        yield from record_lines(record, naming, explained=explained)
