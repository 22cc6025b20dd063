"""Check election safety, log matching and state machine safety (Figure 3).

The docstring of each check defines a property. Each check returns the first violation in an event.
"""

from raftviz.core.properties.check_context import CheckContext, CheckFailure
from raftviz.core.properties.commit_terms import DIVERGED
from raftviz.raft.reasons import STAY_LEADER
from raftviz.raft.sentences import say


def election_safety(context: CheckContext) -> CheckFailure | None:
    """In each term, at most one server is elected leader."""
    leader = context.new
    known = context.first(("leader", leader.current_term), leader.id)
    if known is None or known.server == leader.id:
        return None
    began = "stayed leader in" if context.record.has(STAY_LEADER) else "was <elected> leader in"
    return CheckFailure(
        say(
            "{leader} "
            + began
            + " <term> {term}, even though {server} had already become leader in that term.",
            leader=context.naming.mention(leader.id),
            term=leader.current_term,
            server=context.naming.mention(known.server),
        ),
        frozenset({leader.id, known.server}),
        known.event,
        key=leader.current_term,
    )


def log_matching(context: CheckContext) -> CheckFailure | None:
    """If two logs contain an entry with the same index and term, they are equal up to this entry.

    The check compares all entries that ever had the same index and term. These entries must have
    the same content, and the entries directly before them must have the same term. By induction,
    the logs are then equal up to this entry. Only a new entry can violate the property. So each new
    entry is compared with the first entry that had the same index and term.
    """
    log, facts, unchanged = context.new.log, context.facts, context.last_common_index
    if log.snapshot_term and _has_installed_conflicting_snapshot(context):
        # Entries that stay after a conflicting snapshot count as new.
        unchanged = min(unchanged, log.snapshot_index)
    previous = log.term_at(unchanged)
    for entry in log.slice_with_compacted(unchanged + 1, log.last_index):
        if previous is None:  # the term of the previous entry is unknown
            previous = log.term_at(entry.index - 1)
        if previous is None:
            previous = entry.term
            continue
        shown = (previous, entry.content)
        known = facts.first(
            ("entry", entry.index, entry.term), shown, context.new.id, context.number
        )
        if known is not None and known.value != shown:
            context.first(DIVERGED, None)
            differs = (
                "their commands are different"
                if known.value[1] != entry.content
                else say("the entries before them are from different <terms>")
            )
            # A server can lose an entry in a crash, and then store a different entry with the same
            # index and term. So ``known.server`` can be the same server as ``context.new``.
            return CheckFailure(
                say(
                    "{server} has an entry with index {index} and <term> {term}. {other_server} had an entry "
                    "with the same index and <term>, but {differs}.",
                    server=context.naming.mention(context.new.id),
                    index=entry.index,
                    term=entry.term,
                    other_server=context.naming.mention(known.server),
                    differs=differs,
                ),
                frozenset({context.new.id, known.server}),
                known.event,
                entry.index,
            )
        previous = entry.term
    return None


def _has_installed_conflicting_snapshot(context: CheckContext) -> bool:
    """Return whether a simulated server's snapshot has replaced an entry of another term.

    A recording can report a snapshot before it reports the deletion of the later entries, so it does not count.
    """
    log = context.new.log
    replaced = context.old.log.term_at(log.snapshot_index)
    return replaced not in (None, 0, log.snapshot_term) and not context.facts.history.is_recording


def state_machine_safety(context: CheckContext) -> CheckFailure | None:
    """No two servers ever apply different entries at the same index."""
    new, facts = context.new, context.facts
    for entry in new.log.slice_with_compacted(context.old.last_applied + 1, new.last_applied):
        known = facts.first(("applied", entry.index), entry, new.id, context.number)
        if known is not None and known.value is not entry and known.value != entry:
            context.conflict = known
            # After a restart, a server applies its entries again. So a single server can apply two
            # different entries at the same index.
            who = (
                say("{server} applied two", server=context.naming.mention(new.id))
                if new.id == known.server
                else say(
                    "{server} and {other_server} applied",
                    server=context.naming.mention(new.id),
                    other_server=context.naming.mention(known.server),
                )
            )
            return CheckFailure(
                say("{who} different entries at index {index}.", who=who, index=entry.index),
                frozenset({new.id, known.server}),
                known.event,
                entry.index,
            )
    return None


def ordering(context: CheckContext) -> CheckFailure | None:
    """The indexes and terms of a server are in the correct order.

    For each server: snapshot index ≤ last_applied ≤ commit_index ≤ last log index. The terms of the
    log entries never decrease. The first term is at least the term of the snapshot, and the last
    term is at most the current term.
    """
    server, log = context.new, context.new.log
    if not (
        log.snapshot_index <= server.last_applied <= server.commit_index <= log.last_index
        and log.last_term <= server.current_term
    ):
        failure = _disorder(context)
        if failure is not None:
            return failure
    if log is not context.old.log:
        previous = log.term_at(context.last_common_index) or 0
        for entry in log.slice(context.last_common_index + 1, log.last_index):
            if entry.term < previous:
                return CheckFailure(
                    say(
                        "{server}'s {index:entry} is[ from <term> {term}], but the entry before it is[ from "
                        "<term> {previous}]. <Terms> in a log must never decrease.",
                        index=entry.index,
                        server=context.naming.mention(server.id),
                        term=entry.term,
                        previous=previous,
                    ),
                    frozenset({server.id}),
                    context.last_change(server.id, "server.log"),
                    entry.index,
                )
            previous = entry.term
    return None


def _disorder(context: CheckContext) -> CheckFailure | None:
    """Describe the first two indexes or terms of a server that are in the wrong order. Skip unknown values."""
    server, log = context.new, context.new.log
    marks = (
        (
            "snapshot ends at entry",
            log.snapshot_index,
            "last applied entry is",
            server.last_applied,
        ),
        (
            "last applied entry is",
            server.last_applied,
            say("<commit> index is"),
            server.commit_index,
        ),
        (say("<commit> index is"), server.commit_index, "log ends at entry", log.last_index),
        (
            say("last log entry is from <term>"),
            log.last_term,
            say("current <term> is"),
            server.current_term,
        ),
    )
    known = zip(marks, _DISORDER_NEEDS, strict=True)
    wrong = (mark for mark, needs in known if mark[1] > mark[3] and not needs & context.unknown)
    mark = next(wrong, None)
    if mark is None:
        return None
    less, low, more, high = mark
    return CheckFailure(
        say(
            "On {server}, the {less} {low}, but the {more} {high}.",
            server=context.naming.mention(server.id),
            less=less,
            low=low,
            more=more,
            high=high,
        ),
        frozenset({server.id}),
        context.last_change(server.id, "server"),
        log.last_index if mark is marks[-1] else low,
        key=str(less),
    )


_DISORDER_NEEDS = (
    frozenset({"log", "entries", "last_applied"}),
    frozenset({"last_applied", "commit_index"}),
    frozenset({"commit_index", "log"}),
    frozenset({"log", "current_term"}),
)
"""The function ``ordering`` makes four comparisons. Each row contains the fields of a server that
one comparison needs.
"""
