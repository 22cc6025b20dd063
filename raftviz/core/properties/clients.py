"""Check that the responses to clients are true: commands are committed and executed once (§8)."""

from raftviz.core.properties.branch_facts import BranchFacts, Fact
from raftviz.core.properties.check_context import CheckContext, CheckFailure
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Record
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientResponse
from raftviz.raft.sentences import Phrase, say
from raftviz.raft.state_machine import SESSION_EXPIRED


def note_request(facts: BranchFacts, client: Client, event: int) -> None:
    """If a client sends a new read request, store the highest index that is committed at this time."""
    operation = client.operation
    if operation is not None and facts.history.settings.options.blank.is_read(
        operation.command.text
    ):
        facts.first(("read", client.id, client.serial), facts.committed(), client.id, event)


def correct_responses(context: CheckContext) -> CheckFailure | None:
    """Clients receive only correct results, and only for committed commands.

    When a server sends a client the result of a command, at least one server must know that the
    command is committed. No server may ever apply a different entry at the index of this command.
    If the log contains the command twice, the result in the response must be the result of the first
    execution.

    Some cases are allowed. A server may send a lost response again. If a client has received no
    response to a command, or if its session has expired, the command may be executed or not.
    Servers can answer a read without the log: see ``current_reads``.
    """
    for flight in context.flights:
        message = flight.message
        if (
            isinstance(message, ClientResponse)
            and not _is_committed(context, flight.target, message.serial)
            and fast_read(context.facts, flight.target, message.serial) is None
            and not any(host.unknown & _OF_COMMITS for host in context.facts.hosts.values())
        ):
            return CheckFailure(
                say(
                    "{server} sent {target} the result of request {serial}, but {fault}.",
                    fault=_why_uncommitted(context, flight.target, message.serial),
                    server=context.naming.mention(context.new.id),
                    target=context.naming.mention(flight.target),
                    serial=message.serial,
                ),
                frozenset({context.new.id}),
                context.record.cause,
                key=(flight.target, message.serial),
            )
    return None


_OF_COMMITS = frozenset({"commit_index", "log", "entries", "clients"})
"""The fields of all servers that show which commands are committed. If a recording does not contain
them, some checks are skipped.
"""


def _is_committed(context: CheckContext, client: int, serial: int) -> bool:
    known = context.find(("command", client, serial))
    if known is None:
        return False
    context.first(("told", client, serial), known.value)
    return True


def _why_uncommitted(context: CheckContext, client: int, serial: int) -> Phrase:
    """Say what is wrong with a response. Its sender can have committed the rival of a committed entry."""
    for entry in context.new.log:
        request = entry.command and (entry.command.client, entry.command.serial)
        if request == (client, serial) and context.facts.find(("committed", entry.index)):
            return say("a different entry had been <committed> at index {at}", at=entry.index)
    return say("at that point no server knew the command was <committed>")


def fast_read(facts: BranchFacts, client: int, serial: int) -> Fact | None:
    """Return the fact that a client sent this read request.

    If the request needs the log, return None.

    The value of this fact is the highest index that was committed when the client sent the request.
    """
    known = facts.find(("read", client, serial))
    if known is None or facts.options_since >= known.event:
        return known
    servers = facts.hosts if facts.network.overrides else (0,)
    return (
        known
        if any(facts.settings_of(server).options.reads != "log" for server in servers)
        else None
    )


def stays_acknowledged(context: CheckContext) -> CheckFailure | None:
    """Check the property ``correct_responses`` when a server applies entries."""
    known = context.conflict
    command: Command | None = known.value.command if known is not None else None
    if known is None or command is None:
        return None
    told = context.find(("told", command.client, command.serial))
    if told is None:
        return None
    return CheckFailure(
        say(
            "{server} sent {client} the result of “{text}”, and {other_server} executed that command. But "
            "{witness} applied a different entry at the same index.",
            server=context.naming.mention(told.server),
            client=context.naming.mention(command.client),
            text=command.text,
            other_server=context.naming.mention(known.server),
            witness=context.naming.mention(context.new.id),
        ),
        frozenset({told.server, known.server, context.new.id}),
        told.event,
        told.value,
        violator=told.server,
    )


def check_client_response(facts: BranchFacts, _: int, record: Record) -> CheckFailure | None:
    """Check the property ``correct_responses`` when a client receives a result."""
    before, after, event = record.before, record.after, record.event
    if not isinstance(before, Client) or not isinstance(event, Delivered):
        return None
    assert isinstance(after, Client)
    operation = before.operation
    if operation is None or after.answered == before.answered:
        return None
    command = operation.command
    if fast_read(facts, command.client, command.serial) is not None:
        return None
    result = _correct_result(facts, command)
    if result is None or after.last_result in (result, SESSION_EXPIRED):
        return None
    server = event.flight.source
    return CheckFailure(
        say(
            "{server} sent {other_server} the result “{last_result}” for “{text}”, but the correct result is "
            "“{result}”.",
            server=facts.history.naming.mention(server),
            other_server=facts.history.naming.mention(after.id),
            last_result=after.last_result,
            text=command.text,
            result=result,
        ),
        frozenset({server}),
        event.flight.cause,
        key=(after.id, command.serial),
    )


def _correct_result(facts: BranchFacts, command: Command) -> str | None:
    """Return the correct result of a command's first execution, or None if no server has executed it."""
    where = facts.find(("command", command.client, command.serial))
    applied = facts.find(("applied", where.value)) if where is not None else None
    if applied is None:
        return None
    known = facts.find(("replica", applied.value.index, applied.value.term))
    if known is None:
        return None
    serial, result = known.value.sessions.get(command.session_key, (0, ""))
    return str(result) if serial == command.serial else None
