"""The inspector and the tooltips say what a log and a disk really contain."""

from raftviz.core.session.selection import PickedMessage, PickedServer
from raftviz.ui.panels.selection.model import inspect
from tests.as_text import as_text
from tests.core.properties.forged_records import watched_with_leader
from tests.core.sim.worlds import do, run
from tests.ui.stage.descriptions import item_lines
from tests.ui.worlds import now


def rows(world, picked):
    return {row.title: row.text for row in as_text(inspect(now(world), picked)).rows}


def compacted():
    world = watched_with_leader(3).world
    do(world, "compact S1")
    return world


def test_the_entries_of_a_snapshot_are_not_counted_in_the_log():
    world = compacted()
    assert "2 entries" not in rows(world, PickedServer(1))["log"]
    assert "2 log entries" not in item_lines(now(world), world.time_us, PickedServer(1))


def test_a_snapshot_is_on_disk_only_after_its_write():
    world = compacted()
    before = rows(world, PickedServer(1))["on disk"]
    run(world, 20)
    assert before != rows(world, PickedServer(1))["on disk"]


def test_the_row_about_the_disk_names_what_is_stored():
    assert "log" in rows(watched_with_leader(3).world, PickedServer(1))["on disk"]


def test_a_message_on_a_cut_link_does_not_arrive():
    world = watched_with_leader(3).world
    do(world, "partition S2", "timeout S2")
    run(world, 3)
    flight = next(
        flight for flight in world.flights.values() if flight.source == 2 and flight.lost_us
    )
    assert "arrives in" not in rows(world, PickedMessage(flight.id))
