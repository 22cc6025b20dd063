"""Creates pairs of branches, and compares events in a slow but simple way."""

from collections.abc import Sequence

import attrs

from raftviz.core.compare.event_differences import ComparedBranch, Comparison, Side
from raftviz.core.sim.actions.types import MessageAction
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.world import World, new_history
from raftviz.raft.server import Leader, Server
from raftviz.system.class_fields import fields_of, with_changes
from raftviz.tools.search.random.campaign import random_settings
from raftviz.tools.search.random.random_user import RandomUser
from tests.core.sim.worlds import do, led_by, run


def compare_with_actions(
    world: World, *acts: str, later_ms: float = 1_000
) -> tuple[World, Comparison]:
    """Compare the current branch with a new branch in which ``acts`` are performed now."""
    other = World.at(world.history, world.branch, time_us=world.time_us, new_branch="with acts")
    if acts:
        do(other, *acts)
    for each in (world, other):
        run(each, later_ms)
    return other, compare_worlds(world, other)


def compare_worlds(a: World, b: World) -> Comparison:
    """Compare two branches up to the time that both have reached."""
    comparison = Comparison(
        ComparedBranch(a.history, a.branch), ComparedBranch(b.history, b.branch)
    )
    assert comparison.read(min(a.time_us, b.time_us))
    return comparison


def busy_world(seed: int = 1, *acts: str, every_ms: int = 20) -> World:
    """Return a cluster with leader S1, client requests and messages in flight."""
    world = led_by(1, seed=seed)
    do(world, f"requests every {every_ms}ms", *acts)
    run(world, 2 * every_ms)
    while not world.flights:
        world.step()
    return world


def random_branch_pair(seed: int, before: int, left: int, right: int) -> tuple[World, World]:
    """Return two branches with the same beginning and different random actions after it."""
    world = World.at(new_history(random_settings(seed)))
    RandomUser(world).visit(before)
    other = World.at(world.history, world.branch, time_us=world.time_us, new_branch="other")
    RandomUser(world, KeyedRandom(seed + 1)).visit(left)
    RandomUser(other, KeyedRandom(seed + 2)).visit(right)
    until = max(world.time_us, other.time_us) + 50_000
    for each in (world, other):
        each.run_until(until)
    return world, other


# What an event is, without numbers and ids


def content(record: Record) -> object:
    """Return the time of an event, its cause, the messages that it sent and the values that it changed."""
    event = record.event
    if isinstance(event, Delivered | Lost):
        told: object = with_changes(event, flight=_bare(event.flight))
    elif isinstance(event, ActionPerformed) and isinstance(event.act, MessageAction):
        told = attrs.evolve(
            event, act=attrs.evolve(event.act, choice=attrs.evolve(event.act.choice, id=None))
        )
    else:
        told = event
    sent = [(flight.source, flight.target, flight.message) for flight in record.flights]
    return record.time_us, told, record.part, sent, _changes(record)


def _bare(flight: Flight) -> Flight:
    return Flight(0, flight.source, flight.target, flight.message, 0, flight.sent_us, 0)


def _changes(record: Record) -> object:
    before, after = record.before, record.after
    if not isinstance(before, Host) or not isinstance(after, Host):
        if before is None:
            return after
        return _changed(
            *({name: getattr(it, name) for name in fields_of(type(it))} for it in (before, after))
        )
    changed = _changed(_known(before), _known(after))
    if "role" in changed:
        # The values of the earlier role do not matter.
        changed = {key: value for key, value in changed.items() if not key.startswith("its ")}
        changed["role"] = type(before.server.role), after.server.role
    # Do not list the entries that a snapshot replaces.
    for log, where in ((after.server.log, ""), (after.disk.durable.log, " on disk")):
        for index in range(log.snapshot_index + 1):
            changed.pop(f"entry {index}{where}", None)
    return changed


def _changed(before: dict[str, object], after: dict[str, object]) -> dict[str, object]:
    return {key: after.get(key) for key in {*before, *after} if before.get(key) != after.get(key)}


def _known(host: Host) -> dict[str, object]:
    """All that a host holds, entry by entry."""
    server, durable = host.server, host.disk.durable
    known: dict[str, object] = {
        "timer": host.timer_us,
        "status": host.status,
        "mail": [(f.source, f.target, f.sent_us, f.message) for f in host.backlog],
        "batch": host.batch_us,
        "refuses": host.refuses,
        "torn": host.disk.torn,
        "bad bits": host.disk.bad_bits,
        "full": host.disk.full,
        "fails": host.disk.fails,
        "writes": [
            (
                w.done_us,
                w.messages,
                w.persistent.current_term,
                w.persistent.voted_for,
                w.persistent.log.last_index,
                w.persistent.log.last_term,
            )
            for w in host.disk.writes
        ],
        "term": server.current_term,
        "vote": server.voted_for,
        "commit": server.commit_index,
        "snapshot": server.snapshot,
        "fails once": server.replica.fails,
        "role": type(server.role),
        "term on disk": durable.current_term,
        "vote on disk": durable.voted_for,
        "snapshot on disk": durable.snapshot,
        "log begins": server.log.snapshot_index,
        "log begins on disk": durable.log.snapshot_index,
        **_applied(server),
        **{f"entry {entry.index}": entry for entry in server.log},
        **{f"entry {entry.index} on disk": entry for entry in durable.log},
    }
    if isinstance(server.role, Leader):
        known["its batched"] = server.role.batched
        tasks = attrs.asdict(server.role.tasks, recurse=False)
        known |= {f"its contact with {s}": True for s in tasks.pop("heard")}
        for name in ("next_index", "match_index", "flow"):
            known |= {f"its {name} {s}": row for s, row in getattr(server.role, name).items()}
        known |= {f"its confirmed {s}": beat for s, beat in tasks.pop("confirmed").items()}
    else:
        tasks = attrs.asdict(server.role, recurse=False)
    known |= {f"its {name}": task for name, task in tasks.items()}
    return known


def _applied(server: Server) -> dict[str, object]:
    return {
        f"applied {index}": server.log[index]
        for index in range(server.log.snapshot_index + 1, server.last_applied + 1)
    } | {"applied": server.last_applied}


def common_subsequence_length(a: Sequence[object], b: Sequence[object]) -> int:
    """How many of two sequences are the same in order, at best."""
    row = [0] * (len(b) + 1)
    for x in a:
        new = [0]
        for j, y in enumerate(b):
            new.append(row[j] + 1 if x == y else max(row[j + 1], new[j]))
        row = new
    return row[-1]


def paired_events(comparison: Comparison, *, only_equal: bool = True) -> list[tuple[int, int]]:
    """Return the numbers of the left and the right events that a comparison has matched."""
    differences = [comparison[index] for index in range(len(comparison))]

    def matched(side: Side) -> list[int]:
        kinds = (side, Side.BOTH) if only_equal else (side,)
        unmatched = {it.at(side) for it in differences if it.kind in kinds}
        end = comparison.branch_on(side).branch.count_at(comparison.read_us)
        return [number for number in range(comparison.shared, end) if number not in unmatched]

    return list(zip(matched(Side.LEFT), matched(Side.RIGHT), strict=True))
