"""The data of the logs panel: the contents and positions of cells."""

import attrs
import pytest

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.commit_history import CommitHistory, Committed
from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.host import Disk, Host
from raftviz.core.sim.secrecy import OPEN_QUESTION
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.server import IDLE, Follower, Leader, Persistent, Role, Server
from raftviz.ui.stage.logs.layout import LogGrid, cell_words, mark_words, row_words
from raftviz.ui.stage.logs.model import (
    FIRST_LEADER_APPENDS,
    NO_ENTRIES,
    Cell,
    LogRow,
    LogsTable,
    cells,
    no_entries_words,
    table_of,
)
from tests.core.sim.worlds import a_world, do, run, wait

GRID = LogGrid(left=90, top=40, column=70, pitch=28, marks=8, width=800, height=180)


def played(until_us: int, **settings: object) -> World:
    world = World.at(new_history(Settings(**settings)))
    world.run_until(until_us)
    return world


def now(world: World) -> Moment:
    return Moment(world.history, world.branch, len(world.branch), world.time_us)


def logs_table(moment: Moment, selected: int = 0) -> LogsTable:
    return table_of(hosts_at(moment), moment.last, moment.committed, selected)


def row_of(table: LogsTable, server: int) -> LogRow:
    return next(row for row in table.rows if row.server == server)


def all_cells(row: LogRow) -> tuple[Cell, ...]:
    return cells(row, 1, 1_000_000)


def moments(world: World) -> list[Moment]:
    return [
        Moment(world.history, world.branch, n, world.branch.time_at(n))
        for n in range(1, len(world.branch) + 1)
    ]


def test_each_server_has_a_row_in_order() -> None:
    assert [row.server for row in logs_table(now(played(0))).rows] == [1, 2, 3, 4, 5]


def test_the_rows_are_empty_before_the_first_event() -> None:
    table = logs_table(now(played(0)))

    assert table.last_index == 0
    assert all(all_cells(row) == () for row in table.rows)


def test_an_entry_without_a_command_is_a_no_op() -> None:
    assert Entry(1, 1).text == "no-op"
    assert Entry(1, 1, Command("x=1")).text == "x=1"


def committed(moment: Moment) -> dict[int, list[int]]:
    """Return the committed entries of each server."""
    rows = logs_table(moment).rows
    return {row.server: [cell.index for cell in all_cells(row) if cell.committed] for row in rows}


def test_an_entry_known_to_be_committed_is_committed_in_all_logs() -> None:
    world = played(ms(700), requests_us=ms(30))
    for moment in moments(world):
        hosts = hosts_at(moment)
        most = max(host.server.commit_index for host in hosts.values())
        for server, indexes in committed(moment).items():
            assert len(indexes) == min(most, hosts[server].server.log.last_index)


def test_entries_stay_committed_while_all_servers_are_crashed_and_after_restarts() -> None:
    world = played(ms(700))
    every = range(1, 6)
    before = committed(now(world))
    do(world, *(f"crash S{server}" for server in every))
    assert committed(now(world)) == before
    do(world, *(f"restart S{server}" for server in every))
    assert before == {server: [1] for server in every}
    assert committed(now(world)) == before


def test_another_entry_at_a_committed_index_is_not_committed() -> None:
    """S1 appends an entry that no other server receives; then S2 commits one at the same index."""
    world = a_world(3)
    do(world, "timeout S1")
    run(world, 50)
    do(world, "partition S1 | S2 S3", "request x=1 to S1")
    run(world, 20)
    do(world, "timeout S2")
    run(world, 60)
    do(world, "crash S1")
    indexes = committed(now(world))
    assert indexes[1] == [1]
    assert indexes[2] == [1, 2]


def test_an_earlier_moment_shows_the_entries_committed_at_that_time() -> None:
    world = played(ms(700))
    log = world.hosts[1].server.log
    assert world.branch.committed(len(world.branch)).last_index_in(log) == 1
    assert world.branch.committed(0).last_index_in(log) == 0


def test_entries_that_are_not_on_disk_yet_are_marked() -> None:
    world = played(ms(900), requests_us=ms(25))
    seen = [
        cell.durable
        for moment in moments(world)
        for row in logs_table(moment).rows
        for cell in all_cells(row)[-1:]
    ]

    assert set(seen) == {True, False}


def test_only_servers_with_unfinished_disk_writes_have_entries_that_are_not_durable() -> None:
    world = played(ms(900), requests_us=ms(25))
    for moment in moments(world):
        for row in logs_table(moment).rows:
            waiting = [cell for cell in all_cells(row) if not cell.durable]
            host = moment.history.host_at(moment.branch, row.server, moment.count)

            assert not waiting or host.disk.writes


def test_only_requested_columns_are_created() -> None:
    log = Log.of_terms(*[1] * 1_000)
    world = played(0, start={1: Persistent(1, 0, log)})
    row = row_of(logs_table(now(world)), 1)

    assert [cell.index for cell in cells(row, 400, 404)] == [400, 401, 402, 403, 404]


def test_entries_in_a_snapshot_have_no_cells() -> None:
    log = Log([Entry(4, 2, Command("x=1"))], snapshot_index=3, snapshot_term=1)
    world = played(0, start={1: Persistent(2, 0, log)})
    row = row_of(logs_table(now(world)), 1)

    assert [cell.index for cell in all_cells(row)] == [4]
    assert "snapshot" in cell_words(logs_table(now(world)), row, 2)


def test_next_index_and_match_index_of_the_leader_are_shown() -> None:
    table = logs_table(now(played(ms(600))))

    assert table.leader
    for row in table.rows:
        if row.server != table.leader:
            assert row.match_index == 1
            assert row.next_index == 2


def test_without_a_leader_no_next_index_is_shown() -> None:
    table = logs_table(now(played(ms(50))))

    assert table.leader == 0
    assert all(row.next_index is None for row in table.rows)


def test_a_selected_stale_leader_shows_its_own_indexes() -> None:
    world = played(ms(500))
    old = logs_table(now(world)).leader
    rest = tuple(server for server in range(1, 6) if server != old)
    perform(world, acts.Partition(((old,), rest)))
    world.run_until(ms(1_500))

    assert logs_table(now(world)).leader != old
    assert logs_table(now(world), selected=old).leader == old


def test_a_crashed_server_shows_the_log_on_its_disk() -> None:
    world = played(ms(600), requests_us=ms(20))
    leader = logs_table(now(world)).leader
    perform(world, acts.Crash(leader))
    row = row_of(logs_table(now(world)), leader)

    assert row.log is world.hosts[leader].disk.durable.log
    assert "crashed" in row_words(row)


def test_entries_lost_in_a_crash_are_shown_once() -> None:
    world = World.at(new_history(Settings(requests_us=ms(20))))
    while all(
        h.server.log.last_index == h.disk.durable.log.last_index for h in world.hosts.values()
    ):
        world.step()
    host_with_unwritten_entries = next(
        h for h in world.hosts.values() if h.server.log.last_index > h.disk.durable.log.last_index
    )
    lost = host_with_unwritten_entries.server.log.last_index
    perform(world, acts.Crash(host_with_unwritten_entries.id))
    gone = all_cells(row_of(logs_table(now(world)), host_with_unwritten_entries.id))[-1]
    world.step()
    later = row_of(logs_table(now(world)), host_with_unwritten_entries.id)

    assert gone.index == lost
    assert gone.entry is None
    assert gone.gone is not None
    assert later.gone is None


def test_replaced_entries_are_shown_beside_the_new_ones() -> None:
    stale = Log.of_terms(1, 1, 2, 2)
    fresh = Log.of_terms(1, 1, 3, 3)
    start = {n: Persistent(3, 0, stale if n == 5 else fresh) for n in range(1, 6)}
    world = played(ms(900), start=start)
    taken = {
        cell.index: cell.gone.term
        for moment in moments(world)
        for cell in all_cells(row_of(logs_table(moment), 5))
        if cell.gone is not None
    }

    assert taken == {3: 2, 4: 2}


def test_appending_entries_shows_no_deleted_entries() -> None:
    world = played(ms(700), requests_us=ms(30))

    assert not any(row.gone for moment in moments(world) for row in logs_table(moment).rows)


def test_an_entry_shows_where_it_is_committed_and_durable() -> None:
    world = played(ms(900))
    table = logs_table(now(world))

    words = cell_words(table, table.rows[0], 1)
    assert words.startswith("Entry 1, term 1, no-op")
    assert "S1, S2, S3, S4, S5" in words


def test_the_tooltip_shows_next_index_and_match_index() -> None:
    table = logs_table(now(played(ms(600))))
    row = next(row for row in table.rows if row.server != table.leader)

    assert mark_words(table, row, 1).endswith("match_index 1, next_index 2")
    assert mark_words(table, row, 5) == ""


# The grid


@pytest.mark.parametrize("index", [1, 7, 100_000])
def test_the_position_of_a_column_returns_its_index(index: int) -> None:
    assert GRID.index_at(GRID.x(index) + 5) == index


def test_positions_left_of_the_columns_return_zero() -> None:
    assert GRID.index_at(30) == 0


def test_the_number_of_visible_columns_does_not_depend_on_the_log() -> None:
    first, last = LogGrid(90, 40, 70, 28, 8, 800, 180, folded=50_000).columns

    assert first == 50_001
    assert last - first < 13


def test_rows_are_found_by_their_position() -> None:
    assert [GRID.row_at(GRID.y(n) + 3, 5) for n in range(6)] == [0, 1, 2, 3, 4, None]


def test_a_short_log_needs_no_scrolling() -> None:
    assert GRID.farthest(5) == 0


def test_scrolling_to_the_end_shows_the_last_entry_in_the_last_column() -> None:
    scroll = GRID.farthest(100_000)
    first, last = LogGrid(90, 40, 70, 28, 8, 800, 180, folded=scroll).columns

    assert first < 100_000 == last


_NOTHING = Committed(CommitHistory(), 0)


class TestConflicts:
    """Entries of a follower that the leader does not have, until the leader replaces them (§5.3)."""

    def of_two(self, leads: tuple[int, ...], follows: tuple[int, ...]) -> LogRow:
        hosts = {
            1: _host(1, leads, Leader({2: 1}, {1: 0, 2: 0}, {2: IDLE})),
            2: _host(2, follows, Follower(1)),
        }
        return table_of(hosts, None, _NOTHING).rows[1]

    def test_an_entry_of_another_term_conflicts(self) -> None:
        row = self.of_two((1, 1, 4), (1, 1, 2))

        assert [cell.conflicts for cell in cells(row, 1, 3)] == [False, False, True]

    def test_an_entry_that_the_leader_does_not_have_conflicts(self) -> None:
        row = self.of_two((1, 1), (1, 1, 1))

        assert [cell.conflicts for cell in cells(row, 1, 3)] == [False, False, True]

    def test_the_tooltip_describes_the_entry_of_the_leader(self) -> None:
        row = self.of_two((1, 4), (1, 2))

        assert "S1" in _words(row, 2)
        assert "term 4" in _words(row, 2)

    def test_entries_in_the_leaders_snapshot_are_not_marked(self) -> None:
        row = self.of_two((1, 1), (2, 2))
        compacted = attrs.evolve(row, leader_log=Log.of_terms(1, 1).compact(2))

        assert not any(cell.conflicts for cell in cells(compacted, 1, 2))

    def test_a_cluster_without_a_leader_shows_no_conflicts(self) -> None:
        hosts = {1: _host(1, (1, 1), Follower()), 2: _host(2, (1, 2), Follower())}
        rows = table_of(hosts, None, _NOTHING).rows

        assert not any(cell.conflicts for row in rows for cell in cells(row, 1, 2))


def _host(server: int, terms: tuple[int, ...], role: Role) -> Host:
    log = Log.of_terms(*terms)
    held = Server(server, 4, 0, log, role)
    return Host(held, Disk(Persistent(4, 0, log)))


def _words(row: LogRow, index: int) -> str:
    return cell_words(LogsTable((row, row), 1, 0, 3), row, index)


@pytest.mark.parametrize(
    ("options", "variants", "entries"),
    [(Options(), (), 1), (Options(no_op=False), (), 0), (Options(), ("no_no_op",), 0)],
    ids=["no-op", "option off", "variant"],
)
def test_an_empty_log_announces_the_no_op_entry_of_the_first_leader(
    options: Options, variants: tuple[str, ...], entries: int
) -> None:
    world = a_world(options=options, variants=variants)
    announced = no_entries_words(now(world)) == FIRST_LEADER_APPENDS
    do(world, "timeout S1")
    wait(world, "leader == S1 and messages == 0")
    assert logs_table(now(world)).last_index == entries
    assert announced is (entries > 0)


@pytest.mark.parametrize("no_op", [True, False])
def test_an_empty_log_announces_nothing_while_a_question_is_open(no_op: bool) -> None:
    moment = now(a_world(options=Options(no_op=no_op)))
    assert no_entries_words(moment) != NO_ENTRIES
    assert no_entries_words(attrs.evolve(moment, secrecy=OPEN_QUESTION)) == NO_ENTRIES


def test_scrolling_to_the_bottom_shows_whole_rows_and_the_last_server() -> None:
    scrolled = attrs.evolve(GRID, scroll_y=(9 - GRID.row_count) * GRID.pitch)

    assert scrolled.rows(9)[-1] == 8
    assert scrolled.y(9) <= GRID.height


def test_the_tooltip_of_a_configuration_entry_names_the_members() -> None:
    world = World.at(new_history(Settings(servers=4, members=3)))
    do(world, "timeout S1")
    wait(world, "leader == S1 and S1.commit_index == 1")
    do(world, "members S1 S2 S3 S4")
    table = logs_table(now(world))
    assert "members S1 S2 S3 + learner S4" in cell_words(table, row_of(table, 1), 2)
