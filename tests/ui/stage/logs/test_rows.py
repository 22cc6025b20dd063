"""The rows of the logs for given logs, also if a recording lacks some values."""

import attrs
import pytest

from raftviz.core.sim.history import hosts_at
from raftviz.core.sim.host import Host
from raftviz.core.sim.partial_state import PartlyKnownHost
from raftviz.core.sim.secrecy import Secrecy
from raftviz.raft.log import Entry, Log
from raftviz.system.immutable import replace
from raftviz.ui.stage.logs.model import LogsTable, cells, commit_words, table_at, table_of
from raftviz.ui.stage.logs.replication import Arrival, Replication
from tests.core.sim.worlds import do, led_by, wait
from tests.ui.stage.logs.test_model import now


def lacking(host: Host, *names: str) -> Host:
    """Return a server as a recording without these fields has it."""
    return PartlyKnownHost(host.server, host.disk, host.status, unknown=frozenset(names))


def table_with_unknown(*names: str) -> LogsTable:
    """Return the table of a leader, a follower and a crashed server."""
    world = led_by(1, 3)
    do(world, "crash S3")
    hosts = {n: lacking(host, *names) for n, host in world.hosts.items()}
    return table_of(hosts, None, now(world).committed)


@pytest.mark.parametrize(
    ("unknown", "roles"),
    [
        ("log", ["leader", "follower", "crashed"]),
        ("role", ["", "", "crashed"]),
        ("status", ["", "", ""]),
    ],
)
def test_a_row_names_the_role_or_the_status_if_it_is_known(unknown, roles):
    assert [row.role for row in table_with_unknown(unknown).rows] == roles


def test_only_the_row_of_the_leader_leads():
    assert [row.leads for row in table_with_unknown().rows] == [True, False, False]


def test_a_table_knows_whether_logs_are_missing():
    assert [table_with_unknown(name).has_all_logs for name in ("log", "role")] == [False, True]


def test_the_table_has_a_column_for_the_entry_before_each_next_index():
    world = led_by(1, 3)
    leader = world.hosts[1]
    role = attrs.evolve(leader.server.role, next_index={2: 5, 3: 1})
    hosts = {**world.hosts, 1: replace(leader, server=replace(leader.server, role=role))}
    assert table_of(hosts, None, now(world).committed).last_index == 4


def test_entries_up_to_each_index_of_a_row_are_marked():
    row = table_with_unknown().rows[0]
    row = attrs.evolve(row, log=Log.of_terms(1, 1, 1, 1), last_applied=1, commit_index=2)
    marks = [(one.applied, one.known_committed) for one in cells(row, 1, 3)]
    assert marks == [(True, True), (False, True), (False, False)]


def test_entries_in_the_snapshot_of_the_leader_do_not_conflict():
    world = led_by(1, 3)
    do(world, "timeout S2")
    wait(world, "S2.last_applied == 2")
    do(world, "compact S2")
    row = attrs.evolve(table_at(now(world)).rows[0], log=Log.of_terms(1, 1, 1))
    assert [one.conflicts for one in cells(row, 1, 3)] == [False, False, True]


@pytest.mark.parametrize(("unknown", "is_shown"), [("", True), ("entries", True), ("log", False)])
def test_deleted_entries_are_shown_if_the_recording_contains_them(unknown, is_shown):
    moment = now(led_by(1, 3))
    host = lacking(hosts_at(moment)[2], unknown)
    before = replace(host, server=replace(host.server, log=Log.of_terms(7, 7)))
    last = attrs.evolve(moment.last, part=2, before=before, after=host)
    [row] = table_of({2: host}, last, moment.committed).rows
    assert (row.gone is not None, row.gone_after) == (is_shown, 0)


@pytest.mark.parametrize(
    ("sender", "newest", "committed", "sent", "expected"),
    [(1, 3, 2, 2, True), (1, 3, 2, 1, False), (1, 3, 1, 2, False), (3, 3, 2, 2, False), (1, 0, 2, 2, False)],
)  # fmt: skip
def test_a_row_diverges_if_an_old_leader_sends_an_entry_for_a_committed_index(
    sender, newest, committed, sent, expected
):
    arrival = Arrival(sender, 2, tuple(Log.of_terms(*[1] * sent)))
    table = attrs.evolve(
        table_with_unknown(),
        newest_leader=newest,
        last_committed=committed,
        replication=Replication(arrivals=(arrival,)),
    )
    assert table.diverged == [False, expected, False]


def test_a_lesson_can_hide_the_terms_of_all_rows():
    moment = attrs.evolve(now(led_by(1, 3)), secrecy=Secrecy(hides_terms=True))
    assert {row.shows_terms for row in table_at(moment).rows} == {False}


def test_the_table_has_no_newest_leader_if_the_leader_has_crashed():
    world = led_by(1, 3)
    do(world, "crash S1")
    table = table_at(now(world))
    assert (table.newest_leader, table.rows[0].leads) == (0, False)


def test_the_indexes_are_shown_only_if_a_leader_is_selected():
    world = led_by(1, 3)
    assert [table_at(now(world), server).shows_indexes for server in (1, 2)] == [True, False]
    do(world, "crash S1")
    assert not table_at(now(world)).shows_indexes


def test_a_missing_leader_is_not_mentioned_if_all_entries_are_committed():
    table = attrs.evolve(table_with_unknown(), replication=Replication(lacks_leader=True))
    assert commit_words(table) == []


@pytest.mark.parametrize(
    ("newest", "committed", "is_counted"), [(1, 2, True), (2, 1, True), (2, 2, False)]
)
def test_the_copies_of_an_old_leader_are_counted_only_for_an_uncommitted_index(
    newest, committed, is_counted
):
    world = led_by(1, 3)
    do(world, "request x=1 to S1")
    wait(world, "S1.last_log_index == 2")
    table = attrs.evolve(table_at(now(world)), newest_leader=newest, last_committed=committed)
    [tally] = table.replication.tallies
    assert (commit_words(table) == [tally.words(2, table.rows[0].naming)]) is is_counted


@pytest.mark.parametrize(("term", "is_durable"), [(1, True), (2, False)])
def test_an_entry_is_durable_if_the_disk_has_an_equal_one(term, is_durable):
    row = table_with_unknown().rows[0]
    row = attrs.evolve(row, log=Log.of_terms(1), durable=Log.of_terms(term))
    assert cells(row, 1, 1)[0].durable is is_durable


def test_the_entries_of_a_snapshot_on_the_disk_are_durable():
    row, snapshot = table_with_unknown().rows[0], Log(snapshot_index=2, snapshot_term=1)
    row = attrs.evolve(row, log=Log.of_terms(1, 1, 1), durable=snapshot)
    assert [one.durable for one in cells(row, 1, 3)] == [True, True, False]


def test_entries_that_a_recording_has_omitted_are_not_shown_as_deleted():
    moment = now(led_by(1, 3))
    host = hosts_at(moment)[2]
    omitted = Log([Entry(4, 7)], snapshot_index=3, snapshot_term=7)
    before = lacking(replace(host, server=replace(host.server, log=omitted)), "entries")
    last = attrs.evolve(moment.last, part=2, before=before, after=host)
    [row] = table_of({2: host}, last, moment.committed).rows
    assert (row.gone, row.gone_after) == (None, 0)
