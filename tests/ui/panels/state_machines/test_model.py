"""The data of the state machines panel: changes, and servers that are behind or differ."""

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.sim.events import Woke
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Status
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Options
from raftviz.raft.state_machine import KeyValueMachine
from raftviz.ui.panels.state_machines.model import (
    Compared,
    MachineRow,
    MachinesTable,
    applications,
    cell_words,
    machines_table,
    standing_words,
    value_words,
)
from tests.core.sim.worlds import do, led_by, wait
from tests.ui.worlds import now


def table(world: World) -> MachinesTable:
    return table_at(now(world))


def table_at(moment: Moment) -> MachinesTable:
    index = applications(moment.branch, None)
    index.extend()
    return machines_table(moment, index)


def row(seen: MachinesTable, server: int) -> MachineRow:
    return seen.rows[server - 1]


def agreed(world: World) -> None:
    wait(world, "logs_agree and messages == 0")
    world.run_until(world.time_us + ms(150))


def test_there_are_no_values_before_the_first_entry() -> None:
    assert table(World.at(new_history(Settings()))).is_empty


def test_servers_that_applied_the_same_entries_have_equal_values() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1", "request y=2 to S1")
    agreed(world)
    seen = table(world)

    assert not seen.is_empty
    assert seen.yardstick == 1
    assert seen.names == ("x", "y")
    assert {r.compared for r in seen.rows} == {Compared.SAME}
    assert [dict(r.values) for r in seen.rows] == [{"x": "1", "y": "2"}] * 5


def test_the_last_change_is_shown_with_the_previous_value() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    agreed(world)
    do(world, "request x=4 to S1")
    agreed(world)
    mine = row(table(world), 3)

    assert mine.was == {"x": "1"}
    assert mine.entry is not None
    assert mine.entry.command is not None
    assert mine.entry.command.text == "x=4"
    assert value_words(mine, "x") == "1 → 4"
    assert not mine.just_now
    assert "Previous value: 1." in cell_words(mine, "x", 1)


def test_only_a_change_by_the_last_event_counts_as_new() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    wait(world, 'committed("x=1")')
    mine = row(table(world), 1)

    assert mine.just_now
    assert mine.applied_at == len(world.branch) - 1
    assert value_words(mine, "x") == "– → 1"


def test_an_earlier_moment_shows_the_earlier_state() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    agreed(world)
    before = len(world.branch)
    do(world, "request x=2 to S1")
    agreed(world)

    assert row(table_at(Moment(world.history, world.branch, before, 0)), 1).values == {"x": "1"}


def test_a_server_without_the_latest_entries_is_marked_as_behind() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    agreed(world)
    do(world, "partition S2 | S1 S3 S4 S5", "request x=2 to S1")
    wait(world, 'committed("x=2")')
    behind = row(table(world), 2)

    assert behind.compared is Compared.BEHIND
    assert behind.behind == 1
    assert behind.stale == {"x"}
    assert not behind.wrong
    assert standing_words(behind) == "1 entry behind"
    assert "1 entry behind" in cell_words(behind, "x", 1)


def test_a_crashed_server_has_lost_its_memory_but_not_its_snapshot() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1")
    agreed(world)
    do(world, "compact S4")
    world.run_until(world.time_us + ms(10))
    do(world, "crash S4", "crash S5")
    kept, lost = row(table(world), 4), row(table(world), 5)

    assert kept.compared is lost.compared is Compared.DOWN
    assert kept.values == {"x": "1"}
    assert lost.values == {}
    assert kept.snapshot_index
    assert "lost everything in memory" in cell_words(kept, "x", 1)
    assert standing_words(lost) == "crashed"
    assert lost.status is Status.CRASHED


def with_machine(world: World, server: int, **values: str) -> None:
    """Replace a server's state with one that correct Raft cannot produce."""
    host = world.hosts[server]
    replica = attrs.evolve(host.server.replica, machine=KeyValueMachine(values))
    forged = replace(host, server=attrs.evolve(host.server, replica=replica))
    world.record(Woke(server), -1, server, forged, ())


def test_different_values_for_the_same_entries_are_marked() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1", "request y=1 to S1")
    agreed(world)
    with_machine(world, 2, x="7", y="1")
    seen = table(world)

    assert row(seen, 2).compared is Compared.DIFFERS
    assert row(seen, 2).wrong == {"x"}
    assert row(seen, 3).compared is Compared.SAME
    assert "a different value" in cell_words(row(seen, 2), "x", 1)
    assert standing_words(row(seen, 2)) == "differs"


def test_a_server_behind_with_wrong_values_is_marked_as_different() -> None:
    world = led_by(1)
    do(world, "request x=1 to S1", "request y=1 to S1")
    agreed(world)
    do(world, "partition S2 | S1 S3 S4 S5", "request x=2 to S1")
    wait(world, 'committed("x=2")')
    with_machine(world, 2, x="1", y="7")

    assert row(table(world), 2).compared is Compared.DIFFERS
    assert row(table(world), 2).wrong == {"y"}


@pytest.mark.parametrize(("machine", "command", "names"), [
    ("counter", "+3", ("count",)),
    ("lock", "lock C1", ("holder",)),
])  # fmt: skip
def test_other_kinds_of_state_machines_are_shown(
    machine: str, command: str, names: tuple[str, ...]
) -> None:
    world = led_by(1, options=Options(machine=machine))
    do(world, f'request "{command}" to S1')
    agreed(world)
    seen = table(world)

    assert seen.kind == machine
    assert seen.names == names
    assert seen.sessions == (-1,)
    assert row(seen, 1).sessions[-1][0] == 1


def test_a_restarted_server_shows_no_change_from_before_its_crash() -> None:
    world = led_by(1, 3)
    for command in ("x=3", "x=4"):
        do(world, f"request {command} to S1")
        agreed(world)
    do(world, "crash S2", "restart S2")
    assert value_words(row(table(world), 2), "x") == "–"


def test_a_change_by_several_entries_is_not_ascribed_to_the_last_one() -> None:
    world = led_by(1, 3)
    for command in ("x=3", "y=4"):
        do(world, f"request {command} to S1")
        agreed(world)
    do(world, "crash S2", "restart S2")
    wait(world, "S2.last_applied == 3")
    assert "entry 3" not in cell_words(row(table(world), 2), "x", 1)
