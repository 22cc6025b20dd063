"""A table of the logs that is updated equals a table that is rebuilt."""

from random import Random

import attrs
import pytest

from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy import NO_SECRETS, OPEN_QUESTION, Secrecy
from raftviz.raft.cluster import Options
from raftviz.ui.stage.logs import model
from raftviz.ui.stage.logs.model import TableSequence, is_unchanged_by, table_at
from raftviz.ui.stage.logs.table_reader import TableReader
from tests.core.sim.random_faults import random_scenario
from tests.core.sim.worlds import do, led_by, played, run, wait
from tests.random_runs import runs
from tests.ui.stage.logs.test_model import moments, now

SEEDS = pytest.mark.parametrize("seed", range(runs(6, 300)))
SECRECIES = NO_SECRETS, NO_SECRETS, OPEN_QUESTION, Secrecy(hides_terms=True)


def random_branches(random: Random) -> list[list[Moment]]:
    """Return all moments of each branch of a random run."""
    history = played(random_scenario(random, 3)).history
    return [
        [Moment(history, one, count, one.time_at(count)) for count in range(len(one) + 1)]
        for one in history.branches
    ]


@SEEDS
def test_a_sequence_that_begins_at_any_moment_has_the_table_of_each_later_moment(seed):
    random = Random(seed)
    for branch in random_branches(random):
        start, *later = branch[random.randrange(len(branch) // 2) :]
        tables, secrecy = TableSequence(start), NO_SECRETS
        for plain in later:
            if random.random() < 0.02:
                secrecy = random.choice(SECRECIES)
            moment, before = attrs.evolve(plain, secrecy=secrecy), tables.table
            can_differ = tables.follow(moment)
            assert tables.table == table_at(moment), moment.count
            assert can_differ == (tables.table is not before)


@SEEDS
def test_a_reader_has_the_table_of_each_moment_after_steps_jumps_and_other_branches(seed):
    random = Random(seed)
    branches, reader = random_branches(random), TableReader()
    branch, count, selected, secrecy = branches[0], 0, 0, NO_SECRETS
    for _ in range(200):
        if random.random() < 0.1:
            branch = random.choice(branches)
        if random.random() < 0.1:
            selected = random.randrange(4)
        if random.random() < 0.05:
            secrecy = random.choice(SECRECIES)
        count = (count + random.choice((1, 1, 1, 1, 2, 5, 0, -1, -7, 45))) % len(branch)
        moment = attrs.evolve(branch[count], secrecy=secrecy)
        assert reader.read(moment, selected) == table_at(moment, selected), count


def test_a_sequence_rebuilds_no_table_while_a_leader_replicates_commands(monkeypatch):
    world = led_by(1, 3)
    first = len(world.branch)
    do(world, "request x=1 to S1")
    run(world, 60)
    second = len(world.branch)
    do(world, "request x=2 to S1")
    run(world, 100)
    tables, rebuilt = TableSequence(moments(world)[first - 1]), []
    monkeypatch.setattr(model, "table_at", lambda one: rebuilt.append(one.count) or table_at(one))
    for moment in moments(world)[first:]:
        tables.follow(moment)
    assert max(rebuilt) <= second
    assert tables.table.last_committed == 3


def test_a_request_that_a_client_repeats_does_not_change_the_table():
    world = led_by(1, 3)
    do(world, "crash S1", "crash S2", "crash S3", "request x=1 to S1")
    run(world, 100)
    first, table = len(world.branch), table_at(now(world))
    run(world, 400)
    assert {is_unchanged_by(table, record) for record in world.branch.records(first)} == {True}


def test_entries_that_are_only_in_flight_keep_their_columns_after_their_leader_has_crashed():
    world = led_by(
        1,
        5,
        options=Options(parallel_write=True),
        latency_us=(5_000, 5_000),
        client_timeout_us=1_000_000,
    )
    do(world, "disk 1s for S1", *(f"latency 1s on S1 <-> S{n}" for n in range(2, 6)))
    do(world, *(f"request x=1 to S1 from C{client}" for client in range(1, 5)))
    wait(world, "S1.last_log_index == 5")
    do(world, "timeout S1", "timeout S1", "crash S1")
    first = len(world.branch)
    run(world, 400)
    start, *later = moments(world)[first - 1 :]
    tables = TableSequence(start)
    for moment in later:
        tables.follow(moment)
        assert (tables.table, tables.table.last_index) == (table_at(moment), 5)
    assert tables.table.leader


def test_each_event_after_a_loss_of_entries_changes_the_table():
    world = led_by(1, 3)
    do(world, "disk 1s for S1", "request x=1 to S1")
    run(world, 100)
    heartbeat = world.branch[len(world.branch) - 1]
    assert is_unchanged_by(table_at(now(world)), heartbeat)
    do(world, "crash S1")
    assert not is_unchanged_by(table_at(now(world)), heartbeat)


def test_a_sequence_updates_the_roles_if_a_partition_changes_the_members_of_a_side():
    world = led_by(1, 5, members=3)
    do(world, "partition S1 S2 S4 | S3 S5", "members S1 S2 S4")
    run(world, 200)
    wait(world, "messages == 0")
    do(world, "partition S1 S2 S3 S4 | S5")
    start, *later = moments(world)
    tables = TableSequence(start)
    for moment in later:
        tables.follow(moment)
        assert tables.table == table_at(moment), moment.count
