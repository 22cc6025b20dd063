"""Finds the rules of Raft that have kept a move from having its effect."""

from collections.abc import Iterator

from raftviz.core.reference.rulebook import RULES, Rule, fired
from raftviz.core.session.moves import rests
from raftviz.core.sim.events import ActionPerformed, Delivered
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extension
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Candidate, Follower, Leader, Server

_REFUSING = frozenset({
    "refuse-old-candidate", "vote-once", "up-to-date", "protect-leader",
    "refuse-old-leader", "entries-match", "ignore-stale", "own-term-only",
    "name-leader", "confirm-leader",
})  # fmt: skip
"""The rules that a server gives as its reason only if it rejects, ignores or postpones something."""

_LATE = why.IGNORE_LATE_VOTE, why.IGNORE_LATE_ANSWER

_SUCCESSES = (
    why.WIN_ELECTION,
    why.STORE_ENTRIES,
    why.REPLACE_ENTRIES,
    why.LEADER_COMMITS,
    extension.ANSWER_READS,
)
"""After these events, the server's earlier refusals in the same move no longer matter."""


def refusing_rules(moment: Moment) -> list[Rule]:
    """Return the rules behind the refusals in the move that has just ended, in the order of events."""
    if not rests(moment):
        return []
    first = next(moment.branch.act_numbers(0, moment.count), 0)
    refusals, deposed = list[tuple[int, str]](), set[int]()
    for record in moment.branch.records(first, moment.count):
        if record.part in deposed and record.has(*_LATE):
            continue  # This only follows from the refusal that has made the server step down.
        if record.has(why.STEP_DOWN):
            deposed.add(record.part)
        if record.has(*_SUCCESSES):
            refusals = [(server, rule) for server, rule in refusals if server != record.part]
        elif isinstance(record.before, Host):
            refusals += [(record.part, rule) for rule in _refusals(record, record.before.server)]
    ids = dict.fromkeys(rule for _, rule in refusals)
    return [RULES[rule] for rule in ids]


def _refusals(record: Record, server: Server) -> Iterator[str]:
    """Yield the ids of the rules by which ``server`` has refused something in this event."""
    event, role = record.event, server.role
    rules = [because.reason.rule for because in record.because]
    is_late = isinstance(role, Follower) and record.has(*_LATE)
    if "own-entry-first" in fired(record):
        yield "own-entry-first"
    elif (
        is_late
        or (isinstance(event, ActionPerformed) and event.note)
        or record.has(extension.HAS_NO_VOTE)
    ):
        yield from filter(None, rules)
    else:
        yield from (rule for rule in rules if rule in _REFUSING)
    if not isinstance(event, Delivered):
        return
    # In these refusals, a server accepts the message, but does less than the student has hoped.
    message, log = event.flight.message, server.log
    if isinstance(role, Candidate) and record.has(why.COUNT_VOTE):
        yield "count-votes" if event.flight.source in role.granted else "win"
    elif isinstance(message, AppendEntriesRequest) and _REFUSING.isdisjoint(rules):
        if rules and message.prev_log_index + len(message.entries) < log.last_index:
            yield "store-entries"
    elif isinstance(role, Leader) and role.tasks.reads and record.has(why.STEP_DOWN):
        yield "confirm-leader"
    elif isinstance(role, Leader) and role.tasks.reads and rules:
        has_own_commit = log.term_at(server.commit_index) == server.current_term
        yield "confirm-leader" if has_own_commit else "read-index"
