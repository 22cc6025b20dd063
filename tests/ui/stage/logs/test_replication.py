"""What the logs show of replication, and how they fit into their room."""

from functools import cache
from itertools import combinations, pairwise

import attrs
import pytest

from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy import OPEN_QUESTION
from raftviz.core.sim.units import ms
from raftviz.raft.log import Entry, Log
from raftviz.raft.server import Persistent
from raftviz.ui.stage.logs import replication, scene
from raftviz.ui.stage.logs.layout import cell_words, grid_for
from raftviz.ui.stage.logs.model import commit_words, is_unchanged_by, table_at
from raftviz.ui.stage.logs.pieces import AreaLook, TextLook, TileLook
from tests.core.sim.worlds import a_world, do, led_by, run, wait
from tests.core.sim.worlds import played as played_scenario
from tests.ui.stage.logs.test_model import moments, now, played

ROOM = 390, 410


def pieces(moment, selected=0, unit=1.0):
    table = table_at(moment, selected)
    return scene.logs_pieces(table, grid_for(table, *ROOM, unit), selected)


def texts(moment, selected=0):
    return [p.look.text for p in pieces(moment, selected) if isinstance(p.look, TextLook)]


def sending():
    world = led_by()
    do(world, "request x=5 to S1")
    wait(world, "S1.last_log_index == 2")
    while not table_at(now(world)).replication.arrivals:
        world.step()
    return world


@cache
def repair():
    """S2 lacks entries, and S3 has conflicting entries."""
    logs = (1, 1, 3, 3), (1,), (1, 1, 2, 2, 2)
    start = {n: Persistent(3, 0, Log.of_terms(*terms)) for n, terms in enumerate(logs, 1)}
    return led_by(1, 3, start=start)


@cache
def troubled():
    world = played(ms(500), requests_us=ms(45))
    for action in ("partition S1 S2 | S3 S4 S5", "crash leader", "heal", "pause S2", "resume S2"):
        do(world, action)
        run(world, 350)
    return world


def test_the_logs_say_if_nothing_is_committed():
    world = a_world(3)
    do(world, "timeout S1")
    while not world.hosts[1].server.log.last_index:
        world.step()
    assert set(scene.NOTHING_COMMITTED) <= set(texts(now(world)))


@pytest.mark.parametrize("fault", ["crash S3", "partition S3"])
def test_no_entry_is_on_its_way_to_a_server_that_cannot_get_it(fault):
    world = led_by()
    do(world, fault, "request x=1 to S1")
    while not table_at(now(world)).replication.arrivals:
        world.step()
    assert len(table_at(now(world)).replication.arrivals) == len(world.hosts) - 2


def test_each_follower_has_a_slot_while_the_entry_travels():
    shown = pieces(now(sending()))
    assert sum(isinstance(p.look, AreaLook) and p.look.dotted for p in shown) == 4


def test_a_tile_lands_in_its_slot_until_the_request_arrives():
    moment = now(sending())
    table = table_at(moment)
    grid, arrival = grid_for(table, *ROOM, 1), table.replication.arrivals[0]
    slot = grid.cell(2, grid.y(arrival.follower - 1))
    tile = next(p for p in pieces(moment) if p.motion and p.motion.appears and p.box == slot)
    early, late = tile.at(arrival.lands_us + 1), tile.at(arrival.arrives_us - 1)
    assert early[0].x > late[0].x == pytest.approx(slot.x, abs=0.1)
    assert tile.at(None)[1] == tile.at(moment.time_us)[1] == 0 < early[1] < late[1]


def test_the_copies_are_those_that_the_leader_knows_of():
    world = sending()
    first = len(world.branch)
    wait(world, "S1.commit_index == 2")
    tallies = [table_at(moment).replication.tallies for moment in moments(world)[first:]]
    assert sorted({one[0].copies(2)[0] for one in tallies if one})[-2:] == [(1, 3), (2, 3)]
    assert tallies[-1] == ()


def test_the_commit_line_moves_after_a_commit():
    world = sending()
    wait(world, "S1.commit_index == 2")
    line = next(p for p in pieces(now(world)) if p.look == AreaLook("good"))
    assert line.at(world.time_us + 1)[0].x < line.at(world.time_us + 999)[0].x < line.box.x
    assert line.at(world.time_us) == line.at(None) == (line.box, 1)


def test_the_commit_line_skips_a_log_with_another_entry():
    world = sending()
    wait(world, "S1.commit_index == 2")
    table = table_at(now(world), 0)
    stale = attrs.evolve(table.rows[1], log=Log.of_terms(1, 2), last_committed=1)
    table = attrs.evolve(table, rows=(table.rows[0], stale, *table.rows[2:]))
    grid = grid_for(table, *ROOM, 1.0)
    line = [p.box for p in scene.LogsScene(table, grid).commit_line() if not p.motion]
    crossed = [any(box.contains(grid.x(3), grid.y(at) + 9) for box in line) for at in range(3)]
    assert crossed == [True, False, True]


def test_each_result_of_the_consistency_check_marks_both_entries():
    labels = {replication.MATCH, replication.OTHER_TERM, replication.MISSING}
    seen = [set(texts(moment)) for moment in moments(repair())]
    assert labels <= set().union(*seen)
    assert all(scene.COMPARED in one for one in seen if one & labels)


def test_the_result_of_a_check_stands_below_its_entry():
    for moment in moments(repair()):
        table = table_at(moment)
        grid = grid_for(table, *ROOM, 1)
        for check in table.replication.checks:
            marks = scene.LogsScene(table, grid).marks(check.follower - 1)
            box = next(p.box for p in marks if getattr(p.look, "text", "") == check.label)
            assert box.x < grid.x(check.index) + grid.column / 2 < box.x + box.w


def test_a_conflicting_entry_is_struck_out_before_it_is_deleted():
    before = next(a for a, b in pairwise(moments(repair())) if table_at(b).rows[2].gone)
    struck = [p.look.entry.term for p in pieces(before) if getattr(p.look, "struck", False)]
    assert struck == [2, 2, 2]
    table = table_at(before)
    assert "S1" in cell_words(table, table.rows[2], 5).splitlines()[-1]


def test_entries_of_an_earlier_term_are_not_counted():
    tallies = (one for m in moments(repair()) for one in table_at(m).replication.tallies)
    tally = next(tallies)
    assert [tally.labels(index) == (replication.OLD_TERM,) for index in (4, 5)] == [True, False]


def test_each_of_two_leaders_has_its_own_count():
    world = led_by()
    do(world, "partition S1 S2 | S3 S4 S5", "request x=1 to S1")
    run(world, 60)
    do(world, "timeout S3")
    wait(world, "S3.last_log_index == 2")
    table = table_at(now(world))
    assert [one.leader for one in table.replication.tallies] == [3, 1]
    assert table.replication.tallies[1].copies(2) == [(2, 3)]
    assert len(commit_words(table)) == 2


def test_joint_consensus_counts_the_old_and_the_new_members():
    world = led_by(1, 5, members=3)
    do(world, "members S1 S2 S3 S4 S5")
    run(world, 400)
    tallies = [one for m in moments(world) for one in table_at(m).replication.tallies]
    assert (2, 3) in {tuple(needed for _, needed in one.copies(one.first)) for one in tallies}


def test_without_a_leader_a_sentence_replaces_the_counts():
    world = sending()
    wait(world, "S2.last_log_index == 2")
    do(world, "crash S1")
    table = table_at(now(world))
    assert not table.replication.tallies
    assert commit_words(table)


@pytest.mark.parametrize(("selected", "count"), [(0, 0), (2, 0), (1, 8)])
def test_the_indexes_of_the_leader_are_named_only_if_it_is_selected(selected, count):
    assert sum("_index" in text for text in texts(now(led_by()), selected)) == count


def test_an_open_question_hides_counts_and_predictions():
    for moment in moments(repair()):
        table = table_at(attrs.evolve(moment, secrecy=OPEN_QUESTION))
        assert not commit_words(table)
        assert not any(one.conflict for one in table.replication.arrivals)


def test_a_hidden_bug_hides_counts_and_checks():
    world = led_by(1, variants=("no_no_op",))
    do(world, "request x=5 to S1")
    run(world, 100)
    world.history.hidden_variants = frozenset({"no_no_op"})
    for moment in moments(world):
        shown = table_at(moment).replication
        assert not shown.tallies + shown.checks


@pytest.mark.parametrize("world", [repair, troubled])
def test_events_are_skipped_only_if_they_change_nothing(world):
    for before, after in pairwise(moments(world())):
        table = table_at(before)
        assert not is_unchanged_by(table, after.last) or table == table_at(after)


def test_heartbeats_are_skipped():
    world = led_by()
    run(world, 100)
    first, table = len(world.branch), table_at(now(world))
    run(world, 300)
    assert {is_unchanged_by(table, record) for record in world.branch.records(first)} == {True}


@pytest.mark.parametrize("unit", [1, 1.35, 1.5, 2.2])
@pytest.mark.parametrize("servers", [5, 9])
def test_all_rows_and_six_entries_fit(servers, unit):
    table = table_at(now(played(ms(900), servers=servers, requests_us=ms(20))))
    grid = grid_for(table, *ROOM, unit)
    assert grid.row_count >= servers
    assert grid.column_count >= 6
    assert 1 < grid.columns[0] < table.last_committed <= grid.columns[1]
    assert servers > 5 or min(grid.cell(1, 0)[2:]) >= 32


def test_a_long_log_shows_where_a_follower_is_repaired():
    logs = [1] * 40, [1] * 40, [1] * 5
    start = {n: Persistent(1, 0, Log.of_terms(*terms)) for n, terms in enumerate(logs, 1)}
    tables = map(table_at, moments(led_by(1, 3, start=start)))
    repairs = [
        t for t in tables if any(one.entries[0].index == 6 for one in t.replication.arrivals)
    ]
    first, last = grid_for(repairs[0], *ROOM, 1).columns
    assert {5, 6} <= set(range(first, last))


@pytest.mark.parametrize("unit", [1, 1.5])
@pytest.mark.parametrize("world", [repair, troubled])
def test_texts_stay_inside_and_never_cover_each_other(world, unit):
    for moment in moments(world())[::3]:
        shown = pieces(moment, table_at(moment).leader, unit)
        boxes = [p.box.grown(-1, -1) for p in shown if isinstance(p.look, TextLook)]
        assert all(0 <= box.x <= ROOM[0] - box.w and box.y + box.h <= ROOM[1] for box in boxes)
        assert not [pair for pair in combinations(boxes, 2) if pair[0].touches(pair[1])]


def test_equal_entries_at_different_indexes_have_one_look():
    start = {n: Persistent(1, 0, Log([Entry(i, 1) for i in (1, 2, 3)])) for n in (1, 2, 3)}
    history = a_world(3, start=start).history
    shown = pieces(Moment(history, history.root, 0, 0))
    assert len({p.look for p in shown if isinstance(p.look, TileLook)}) == 1


def test_the_commit_line_skips_a_row_that_expects_an_entry_of_an_old_leader():
    runner = played_scenario(
        "cluster 5 seed=1\ntimeout S1\nrun 100ms\npartition S1 S2 | S3 S4 S5\nrun 160ms\n"
        "timeout S4\nrun 200ms\nrequest x=1 to S1\nrun 23ms"
    )
    table = table_at(now(runner.world))
    assert table.rows[1].log.last_index == 1
    assert table.diverged == [True, True, False, False, False]
