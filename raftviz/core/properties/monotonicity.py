"""Check that terms and commit indexes never decrease, and that votes and committed entries remain."""

from raftviz.core.properties.check_context import CheckContext, CheckFailure
from raftviz.core.properties.commit_terms import deleted_commits, must_keep
from raftviz.core.reason_words.table import reason_phrase
from raftviz.core.sim.fault_reasons import PANIC
from raftviz.core.sim.host import begins_with_part
from raftviz.raft.log import Log
from raftviz.raft.messages import RequestVoteRequest, RequestVoteResponse
from raftviz.raft.sentences import say
from raftviz.raft.server import Follower, Leader


def monotonic_term(context: CheckContext) -> CheckFailure | None:
    """The current term of a server never decreases.

    The term in memory never decreases while the server runs. The term on disk never decreases, even
    if the server crashes. A server starts with the term from its disk.

    If a term is not on disk yet, the server may lose it in a crash. No other server has received
    this term (see ``write_before_sending``).
    """
    me = context.new.id
    if context.runs:
        old, new = context.old.current_term, context.new.current_term
    else:
        old, new = context.before.disk.durable.current_term, context.new.current_term
    uses_disk = not context.runs
    if new >= old:
        old = context.before.disk.durable.current_term
        new, uses_disk = context.after.disk.durable.current_term, True
    if new >= old or (uses_disk and "durable" in context.unknown):
        return None
    return CheckFailure(
        say(
            "{me}'s <term> decreased from {old} to {new}.",
            me=context.naming.mention(me),
            old=old,
            new=new,
        ),
        frozenset({me}),
        context.last_change(me, "server.current_term"),
        key=old,
    )


def monotonic_commit_index(context: CheckContext) -> CheckFailure | None:
    """While a server runs, its commit index never decreases. A restart may decrease it (§5.5)."""
    old, new = context.old, context.new
    if new.commit_index >= old.commit_index or not context.runs:
        return None
    return CheckFailure(
        say(
            "{server}'s <commit> index decreased from {commit_index} to {other_commit_index} while it was running.",
            server=context.naming.mention(new.id),
            commit_index=old.commit_index,
            other_commit_index=new.commit_index,
        ),
        frozenset({new.id}),
        context.last_change(new.id, "server.commit_index"),
        old.commit_index,
    )


def vote_once(context: CheckContext) -> CheckFailure | None:
    """A server votes for at most one candidate in each term, even if it crashes.

    The check compares all votes of a server in a term: in its memory while the server runs, on its
    disk, and in its messages. A vote request counts as the candidate's vote for itself.

    A crash can delete a vote that is not on disk yet. This is no violation, because no other server
    has received this vote. For the same reason, the disk is not checked between two writes of one change.
    """
    old, new = context.old, context.new
    same_term = context.runs and old.current_term == new.current_term
    if same_term and old.voted_for not in (0, new.voted_for):
        event = context.last_change(new.id, "server.voted_for")
        return _voted_twice(context, new.current_term, old.voted_for, new.voted_for, event)
    durable, before = context.after.disk.durable, context.before.disk.durable
    if durable.voted_for and (durable.voted_for, durable.current_term) != (
        before.voted_for,
        before.current_term,
    ):
        if begins_with_part(context.before.disk.writes):
            return None
        broken = _cast(context, durable.current_term, durable.voted_for)
        if broken is not None:
            return broken
    return None


def disclosed_votes(context: CheckContext) -> CheckFailure | None:
    """Check the property ``vote_once`` for the votes in a server's messages."""
    for flight in context.flights:
        message = flight.message
        if isinstance(message, RequestVoteRequest):
            broken = _cast(context, message.term, message.candidate_id)
        elif isinstance(message, RequestVoteResponse) and message.vote_granted:
            broken = _cast(context, message.term, flight.target)
        else:
            continue
        if broken is not None:
            return broken
    return None


def _cast(context: CheckContext, term: int, candidate: int) -> CheckFailure | None:
    known = context.first(("vote", context.new.id, term), candidate)
    if known is None or known.value == candidate:
        return None
    return _voted_twice(context, term, known.value, candidate, known.event)


def _voted_twice(
    context: CheckContext, term: int, once: int, twice: int, event: int
) -> CheckFailure:
    me = context.naming.mention(context.new.id)
    again = (
        say("<voted> for {twice}", twice=context.naming.mention(twice))
        if twice
        else say("cleared that <vote>")
    )
    return CheckFailure(
        say(
            "{me} <voted> for {once} in <term> {term} and then {again} in the same term.",
            me=me,
            once=context.naming.mention(once),
            term=term,
            again=again,
        ),
        frozenset({context.new.id, once, twice} - {0}),
        event,
        key=term,
    )


def leader_append_only(context: CheckContext) -> CheckFailure | None:
    """A leader never deletes or replaces entries in its own log, not even in the event of its election."""
    old, new = context.old, context.new
    if (
        new.log is old.log  # Only the disk has changed.
        or context.last_common_index >= old.log.last_index
        or isinstance(old.role, Follower)
        or not isinstance(new.role, Leader)
        or old.current_term != new.current_term
    ):
        return None
    lost = context.last_common_index + 1
    return CheckFailure(
        say(
            "{server} is the <leader>[ in <term> {term}], but it deleted or replaced {lost:entry} in its own log.",
            server=context.naming.mention(new.id),
            term=new.current_term,
            lost=lost,
        ),
        frozenset({new.id}),
        context.entry_event(lost, old.log.term_at(lost)),
        lost,
    )


def committed_entries_kept(context: CheckContext) -> CheckFailure | None:
    """A server that has reached the commit term of an entry never deletes the entry.

    The entry stays in the log of such a running server, and on its disk. But a crash may lose an unsaved
    copy, and a snapshot may replace the entry. A server that knows of the commit has reached its term.

    A disk is judged by what it stored before the event, because one write can save both an earlier
    deletion and a later term.
    """
    old, new = context.old, context.new
    if context.runs and new.log is not old.log:
        term = max(old.current_term, new.current_term)
        broken = _lost(context, old.log, new.log, term, old.commit_index, "log")
        if broken is not None:
            return broken
    disk, written = context.before.disk.durable, context.after.disk.durable.log
    if disk.log is written or "durable" in context.unknown:
        return None
    return _lost(context, disk.log, written, disk.current_term, disk.log.snapshot_index, "disk")


def no_panic(context: CheckContext) -> CheckFailure | None:
    """The algorithm never stops a server because of an impossible state.

    Only a bug can cause such a state. For example, the server needs an entry that does not exist,
    or it must replace an entry that is already in a snapshot.
    """
    because = next((b for b in context.record.because if b.reason == PANIC), None)
    if because is None:
        return None
    return CheckFailure(
        reason_phrase(because),
        frozenset({context.new.id}),
        context.record.cause,
        key=context.number,
    )


def _lost(
    context: CheckContext, old: Log, new: Log, term: int, commit_index: int, where: str
) -> CheckFailure | None:
    """Return a failure if the log ``new`` lacks a committed entry of ``old`` that the server had to keep.

    ``where`` is the word for the place of these logs in the explanation, such as “disk”.
    """
    lost = [
        commit
        for commit in deleted_commits(context.facts, old, new)
        if commit.value[1].index <= commit_index or must_keep(old, term, commit.value[0])
    ]
    if not lost:
        return None
    known, index = lost[0], lost[0].value[1].index
    return CheckFailure(
        say(
            "{server} lost {lost:entry} from its {where}, even though {other_server} knew it was <committed>.",
            server=context.naming.mention(context.new.id),
            lost=index,
            where=where,
            other_server=context.naming.mention(known.server),
        ),
        frozenset({context.new.id, known.server}),
        known.event,
        index,
        key=lost[-1].value[1].index,
        lost=tuple([commit.value[1] for commit in lost]),
    )
