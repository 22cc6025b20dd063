"""Name the value in which the same event differs in two runs, although it has the same mark in both."""

from collections.abc import Iterator

from raftviz.core.explain.wordings.event_text import paper_spelling
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.system.text_rules import elided

_LONGEST_VALUE = 22


def contrast(number: int, own: Moment, other: Moment) -> str:
    """Return the first fact about an event that is not true of the ``other`` run, or an empty text."""
    hosts = own.branch[number].after, other.branch[number].after
    keys = {key for host in hosts if isinstance(host, Host) for key in host.server.replica.values}
    ours, theirs = (dict(_facts(number, run, sorted(keys))) for run in (own, other))
    return next((words for topic, words in ours.items() if theirs.get(topic, words) != words), "")


def outgoing(record: Record) -> list[tuple[int, object]]:
    """Return what a server has sent in an event, or will send after a write."""
    if not isinstance(host := record.after, Host):
        return []
    waiting = (pair for write in host.disk.writes for pair in write.messages)
    return [*((flight.target, flight.message) for flight in record.flights), *waiting]


def _facts(number: int, run: Moment, keys: list[str]) -> Iterator[tuple[object, str]]:
    """Yield topics with their words. A cause comes before its effects."""
    record = run.branch[number]
    if not (isinstance(before := record.before, Host) and isinstance(host := record.after, Host)):
        return
    server, log = host.server, host.server.log
    yield "term", f"has term {server.current_term}"
    if entries := log.slice(log.last_index, log.last_index):
        yield ("entry", log.last_index), f"#{log.last_index} has term {log.last_term}"
        if command := entries[0].command:
            yield ("session", log.last_index), f"session {command.session}"
    yield "snapshot", f"compacted up to #{log.snapshot_index}"
    yield "applied", f"applied up to #{server.last_applied}"
    for key in keys:
        value = server.replica.values.get(key, "empty")
        yield ("value", key), elided(f"{key}: {value}", _LONGEST_VALUE)
    writes = max(0, len(host.disk.writes) - len(before.disk.writes))
    yield "disk", {0: "does not save", 1: "begins to save"}.get(writes, f"saves in {writes} parts")
    if writes and outgoing(record):
        is_early = any(flight.target > 0 for flight in record.flights)
        yield "order", "sends first" if is_early else "saves first"
    sent = [(target, message) for target, message in outgoing(record) if target > 0]
    if receivers := sorted({target for target, _ in sent}):
        yield "receivers", f"sends to {', '.join(map(run.naming.name, receivers))}"
    for target, message in sent:
        for field in type(message).__annotations__:
            if type(content := getattr(message, field)) is int:
                yield (target, type(message), field), f"sends {paper_spelling(field)} {content}"
