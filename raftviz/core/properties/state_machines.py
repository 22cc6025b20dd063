"""Check that state machines and snapshots have the state that results from the log entries."""

from raftviz.core.properties.branch_facts import Fact
from raftviz.core.properties.check_context import CheckContext, CheckFailure, is_correct
from raftviz.core.sim.host import Host
from raftviz.raft.log import Command, Entry
from raftviz.raft.sentences import Text, say
from raftviz.raft.state_machine import Replica
from raftviz.system.plurals import counted


def applied_in_order(context: CheckContext) -> CheckFailure | None:
    """A running server applies the entries of its log in order, each exactly once.

    While a server runs, last_applied never decreases. Its state machine always equals the result of
    entries 1 to last_applied, each executed once and in order.

    If a server skips, repeats or swaps entries, its state becomes wrong. So the check compares the
    state with the correct state, which was stored when the first server applied the same entry. If
    a client's command is executed twice, this violates ``exactly_once_execution`` instead.
    """
    old, new = context.old, context.new
    if context.runs and new.last_applied < old.last_applied:
        return CheckFailure(
            say(
                "{server} had applied up to {last_applied:entry}, but now it's back at "
                "{other_last_applied:entry}. The last applied index must never decrease while a server is "
                "running.",
                server=context.naming.mention(new.id),
                last_applied=old.last_applied,
                other_last_applied=new.last_applied,
            ),
            frozenset({new.id}),
            context.last_change(new.id, "server.last_applied"),
            old.last_applied,
        )
    known = context.replayed
    if known is None or not context.contradicted or _repeated(context):
        return None
    mistake = say(
        "{server} skipped an entry or applied one incorrectly.",
        server=context.naming.mention(new.id),
    )
    witness = known.server if _had_state(context, known) else new.id
    if witness != new.id:
        mistake = say(
            "After the same number of entries, {server} had a different state.",
            server=context.naming.mention(known.server),
        )
    return CheckFailure(
        say(
            "{server} has applied {count}, but its state machine is in the wrong state. {mistake}",
            server=context.naming.mention(new.id),
            count=counted(new.last_applied, "entry"),
            mistake=mistake,
        ),
        frozenset({new.id, witness}),
        _earlier(context),
        new.last_applied,
    )


def exactly_once_execution(context: CheckContext) -> CheckFailure | None:
    """If a log contains a command of a client several times, each server executes it only once.

    If a client receives no response, it sends its request again, with the same serial number. So a log
    can contain a command twice (§8). A server has executed the second entry if this made its state
    wrong, or if it had not stored the result of the first entry.
    """
    repeated = _repeated(context) if context.deviates or context.conflict else None
    if repeated is None:
        return None
    entry, command, first_index = repeated
    if not context.contradicted and _remembers(context.new.replica, command):
        return None
    first = context.find(("applied", first_index))
    return CheckFailure(
        say(
            "{server} executed {client}'s command “{text}” a second time. The command is in the log twice, as "
            "{first_index:entry} and {index:entry}.",
            server=context.naming.mention(context.new.id),
            text=command.text,
            client=context.naming.mention(command.client),
            first_index=first_index,
            index=entry.index,
        ),
        frozenset({context.new.id}),
        -1 if first is None else first.event,
        entry.index,
    )


def _repeated(context: CheckContext) -> tuple[Entry, Command, int] | None:
    """Return an entry that the server has applied in this event, and that repeats an earlier command.

    Also return this command, and the index of the first entry with this command. Commands that only
    read data do not count, because repeating them has no effect.
    """
    for entry in context.new.log.slice_with_compacted(
        context.old.last_applied + 1, context.new.last_applied
    ):
        command = entry.command
        if command is None or not command.client or context.new.replica.is_read(command.text):
            continue
        known = context.find(("command", command.client, command.serial))
        if known is not None and known.value != entry.index:
            return entry, command, known.value
    return None


def _remembers(replica: Replica, command: Command) -> bool:
    """Return whether a server recognizes a repeated command, or rejects it because the session has expired."""
    serial, _ = replica.sessions.get(command.session_key, (0, ""))
    return serial >= command.serial or (command.session > 0 and not serial)


def correct_snapshots(context: CheckContext) -> CheckFailure | None:
    """A snapshot contains exactly the state that results from the log entries that it replaces.

    The property applies to each snapshot that a server creates, receives or starts with. The
    snapshot contains the state and the results for clients after entry last_included_index. This
    entry has the term last_included_term, and the server's log starts directly after this entry.
    """
    snapshot, log, me = context.new.snapshot, context.new.log, context.new.id
    if snapshot is None:
        return None
    index, term = snapshot.last_included_index, snapshot.last_included_term
    known = context.find(("replica", index, term))
    servers = {me}
    if known is None:
        why: Text = "no server has applied that entry yet"
    elif (log.snapshot_index, log.snapshot_term) != (index, term):
        why = say(
            "{me}'s log starts after {snapshot_index:entry}[ (<term> {snapshot_term})]",
            me=context.naming.mention(me),
            snapshot_index=log.snapshot_index,
            snapshot_term=log.snapshot_term,
        )
    elif not is_correct(snapshot.replica, known.value):
        if context.contradicted and index == context.new.last_applied:
            # The wrong state of this server is already reported. Do not also report the server's
            # snapshot of this state.
            return None
        why = "the entries it covers produce a different state"
        if _had_state(context, known):
            servers.add(known.server)
            why = say(
                "{server} had a different state after that entry",
                server=context.naming.mention(known.server),
            )
    else:
        return None
    return CheckFailure(
        say(
            "{me}'s snapshot ends at {index:entry}[ (<term> {term})], but {why}.",
            me=context.naming.mention(me),
            index=index,
            term=term,
            why=why,
        ),
        frozenset(servers),
        -1 if known is None else known.event,
        index,
    )


def _had_state(context: CheckContext, known: Fact) -> bool:
    """Return whether a server really had the correct state that was calculated when it applied an entry."""
    host = context.facts.branch[known.event].after if 0 <= known.event < context.number else None
    return isinstance(host, Host) and is_correct(host.server.replica, known.value)


def _earlier(context: CheckContext) -> int:
    return -1 if context.replayed is None else context.replayed.event
