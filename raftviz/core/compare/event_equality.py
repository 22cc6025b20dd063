"""Decide whether two events of different branches are equivalent.

Two events are equivalent if the same thing happened and had the same effect. The state before the
events can differ. For example, the same response from S3 is equivalent in both branches, even if the
leader also waits for S2 in one branch.

Two events are *counterparts* if they correspond to each other, but may have different content.
"""

from collections.abc import Callable, Mapping
from functools import cache
from operator import attrgetter
from typing import Any

from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.events import ActionPerformed, Delivered, Event, Lost
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import PendingApply, Write
from raftviz.core.sim.links.network import Flight
from raftviz.raft.log import Entry, Log
from raftviz.raft.server import Role, Server
from raftviz.system.class_fields import fields_of


def is_equivalent(a: Record, b: Record) -> bool:
    """Return whether the same thing happened in two events, with the same effect."""
    if a.part != b.part or not _same_event(a.event, b.event):
        return False
    if (a.flights or b.flights) and not _same_sends(a.flights, b.flights):
        return False
    a0, a1, b0, b1 = a.before, a.after, b.before, b.after
    if a0 is None or b0 is None:
        return a0 is b0 and a1 == b1
    return (a0 is a1 and b0 is b1) or _same_in_fields(a0, a1, b0, b1)


def is_counterpart(a: Record, b: Record) -> bool:
    """Return whether two events at the same time correspond, even if their content differs.

    For example, two messages correspond if they were sent at the same time on the same link. They
    usually also arrive at the same time, because the latency does not depend on the content.
    """
    x, y = a.event, b.event
    if isinstance(x, Delivered | Lost):
        if not isinstance(y, Delivered | Lost):
            return False
        return are_counterpart_flights(x.flight, y.flight)
    if isinstance(x, ActionPerformed):
        return isinstance(y, ActionPerformed) and without_message_id(x.act) == without_message_id(
            y.act
        )
    return type(x) is type(y) and a.part == b.part


def are_counterpart_flights(f: Flight, g: Flight) -> bool:
    """Return whether two messages of the same type were sent at the same time on the same link."""
    return f is g or (
        f.sent_us == g.sent_us
        and f.source == g.source
        and f.target == g.target
        and type(f.message) is type(g.message)
    )


def _same_event(x: Event, y: Event) -> bool:
    if type(x) is Delivered and type(y) is Delivered:
        return x.waits is y.waits and _same_flight(x.flight, y.flight)
    if type(x) is Lost and type(y) is Lost:
        return x.why == y.why and _same_flight(x.flight, y.flight)
    if type(x) is ActionPerformed and type(y) is ActionPerformed:
        return x.note == y.note and without_message_id(x.act) == without_message_id(y.act)
    return x == y


def _same_flight(f: Flight, g: Flight) -> bool:
    return f is g or (are_counterpart_flights(f, g) and f.message == g.message)


def _same_sends(fs: tuple[Flight, ...], gs: tuple[Flight, ...]) -> bool:
    """Return whether two events sent the same messages. The messages may arrive at different times."""
    if len(fs) != len(gs):
        return False
    for f, g in zip(fs, gs, strict=True):
        if f.target != g.target or f.source != g.source or f.message != g.message:
            return False
    return True


# The next functions test whether two events change a value in the same way. ``a0`` and ``a1`` are
# the values before and after the first event. ``b0`` and ``b1`` are the values before and after the
# second event. An unchanged value is still the same object, so ``is`` recognizes it quickly.


def _alike(a0: object, a1: object, b0: object, b1: object) -> bool:
    """Return whether two events changed a value to the same new value, or both left it unchanged."""
    return (b0 == b1) if a0 == a1 else (b0 != b1 and a1 == b1)


def _same_in_fields(a0: Any, a1: Any, b0: Any, b1: Any) -> bool:
    """Return whether two events changed all fields of an object in the same way."""
    read, tests = _fields_of(a1.__class__)
    values = zip(tests, read(a0), read(a1), read(b0), read(b1), strict=True)
    for is_same, was, now, then, there in values:
        if (was is not now or then is not there) and not is_same(was, now, then, there):
            return False
    return True


_Test = Callable[[Any, Any, Any, Any], bool]


@cache
def _fields_of(kind: type) -> tuple[Callable[[Any], tuple[Any, ...]], tuple[_Test, ...]]:
    """Return a function that reads all compared fields of an object, and a test for each field."""
    names = [name for name in fields_of(kind) if name not in _IGNORED]
    return attrgetter(*names), tuple(_TESTS.get(name, _alike) for name in names)


def _same_in_server(a0: Server, a1: Server, b0: Server, b1: Server) -> bool:
    """Return whether two events changed a server in the same way, and applied the same entries."""
    if not _same_in_fields(a0, a1, b0, b1):
        return False
    p0, p1, q0, q1 = a0.replica, a1.replica, b0.replica, b1.replica
    if p0 is p1 and q0 is q1:
        return True
    return _applied(a0, a1) == _applied(b0, b1) and _alike(p0.fails, p1.fails, q0.fails, q1.fails)


def _applied(before: Server, after: Server) -> tuple[Entry, ...]:
    return after.log.slice(before.last_applied + 1, after.last_applied)


def _same_in_log(a0: Log, a1: Log, b0: Log, b1: Log) -> bool:
    """Return whether both events deleted the same log entries and appended the same entries."""
    kept_a, kept_b = a0.last_common_index(a1), b0.last_common_index(b1)
    return (
        _alike(a0.snapshot_index, a1.snapshot_index, b0.snapshot_index, b1.snapshot_index)
        and a1.slice(kept_a + 1, a1.last_index) == b1.slice(kept_b + 1, b1.last_index)
        and a0.slice(kept_a + 1, a0.last_index) == b0.slice(kept_b + 1, b0.last_index)
    )


def _same_in_role(a0: Role, a1: Role, b0: Role, b1: Role) -> bool:
    if type(a0) is type(a1) is type(b0) is type(b1):
        return _same_in_fields(a0, a1, b0, b1)
    return (a0 == a1 and b0 == b1) or (type(a0) is type(b0) and _alike(a0, a1, b0, b1))


def _same_in_set(
    a0: frozenset[int], a1: frozenset[int], b0: frozenset[int], b1: frozenset[int]
) -> bool:
    """Return whether two events added and removed the same servers.

    For example, a leader collects the responses to its heartbeats. If it receives the same response
    in both branches, the change is the same. It does not matter which responses it already had.
    """
    return a1 - a0 == b1 - b0 and a0 - a1 == b0 - b1


def _same_in_rows(
    a0: Mapping[int, object],
    a1: Mapping[int, object],
    b0: Mapping[int, object],
    b1: Mapping[int, object],
) -> bool:
    """Return whether two events changed a table of a leader in the same way.

    The table has one row for each follower, for example with the follower's ``next_index``.
    """
    return all(
        _alike(a0.get(key), a1.get(key), b0.get(key), b1.get(key))
        for key in {**a0, **a1, **b0, **b1}
    )


def _same_without_ids(form: Callable[[Any], object]) -> _Test:
    return lambda *values: _alike(*map(form, values))


def flights_without_ids(flights: tuple[Flight, ...]) -> tuple[object, ...]:
    """Return messages in a form that can be compared between branches."""
    return tuple((f.source, f.sent_us, f.message) for f in flights)


def applies_without_ids(applies: tuple[PendingApply, ...]) -> tuple[tuple[int, int], ...]:
    """Return the commits that wait for a slow state machine, without the numbers of their events."""
    return tuple((pending_apply.index, pending_apply.due_us) for pending_apply in applies)


def writes_without_ids(writes: tuple[Write, ...]) -> tuple[object, ...]:
    """Return unfinished disk writes in a form that can be compared between branches."""
    return tuple(map(_write, writes))


def _write(write: Write) -> object:
    kept = write.persistent
    return (
        write.done_us,
        kept.current_term,
        kept.voted_for,
        kept.log.last_index,
        kept.log.last_term,
        write.messages,
    )


_TESTS: dict[str, _Test] = {
    "server": _same_in_server,
    "role": _same_in_role,
    "log": _same_in_log,
    "heard": _same_in_set,
    **dict.fromkeys(("match_index", "next_index", "flow", "confirmed"), _same_in_rows),
    **dict.fromkeys(("tasks", "disk", "durable"), _same_in_fields),
    "backlog": _same_without_ids(flights_without_ids),
    "writes": _same_without_ids(writes_without_ids),
    "applies": _same_without_ids(applies_without_ids),
}
"""The tests for fields that two events can change in the same way although the old values differ."""

_IGNORED = ("id", "unknown", "replica", "timer_from_us", "timer_cause", "heard_us")
"""Fields that the comparison ignores, or that ``_same_in_server`` compares."""
