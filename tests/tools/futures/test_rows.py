"""The figures of the table of outcomes, and the runs behind its dots."""

import csv
import io
import time

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.compare.write_counts import Stall, WriteReader
from raftviz.core.properties.checker import Checker
from raftviz.core.sim.history import Moment
from raftviz.files.session_file import SessionLoader
from raftviz.system.measured import Measured
from raftviz.system.worker_pools import ProcessPool
from raftviz.tools.futures import table
from raftviz.tools.futures.opening import open_future, run_text, stall_marks
from raftviz.tools.futures.outcome import Outcome
from tests.tools.futures.moments import CRASH, SITES, outcomes_of, session_at_end
from tests.work_counter import work_of

PLAIN = Outcome(1, None, 0, 0, False, None, (), False, False, 0, 0)


def row_of(text, *words, **options):
    (row,) = outcomes_of(text, *words, **options).finish()
    return row


def row_with(*stalls_ms, **fields):
    """Return a row of runs with these stalls. None is a run that doesn't recover."""
    runs = (
        replace(PLAIN, stall=Stall(0, 1000 * (it or 1), not it), has_recovered=bool(it), **fields)
        for it in stalls_ms
    )
    return attrs.evolve(outcomes_of("cluster 3").rows[0], outcomes=tuple(runs))


def test_a_run_that_never_recovers_ranks_last_and_is_no_number():
    row = row_with(300, None, 200)
    assert (row.typical_stall, row.worst_stall) == (Measured(300_000), None)
    assert table.cells([row], "")[1][1:4] == ("2 of 3", "300 ms", table.NO_RECOVERY)


def test_a_stall_that_was_cut_off_is_a_bound():
    row = row_with(300)
    cut_off = replace(row.outcomes[0], stall=Stall(0, 300_000, is_cut_off=True))
    assert attrs.evolve(row, outcomes=(cut_off,)).worst_stall.exact is None


def test_one_lost_write_among_thousands_is_not_rounded_away():
    row = row_with(1, latencies_us=(1,) * 9_999, unknown=1)
    assert table.cells([row], "")[1][4:7] == ("99.9%", "0%", "0.1%")


def test_a_spreadsheet_runs_no_site_name_as_a_formula():
    rows = outcomes_of(SITES.replace("Rome", '"=1+1"'), "leader", "=1+1").rows
    assert list(csv.reader(io.StringIO(table.csv_text(rows, "leader"))))[1][0] == "'=1+1"


def test_a_majority_in_one_site_never_recovers_from_its_crash():
    rows = outcomes_of(f"{SITES}crash Oslo", "servers_per_site", "2+2+1, 3+2").finish()
    assert [(row.recovered.count, bool(row.worst_stall)) for row in rows] == [(1, True), (0, False)]


def test_every_write_of_the_watched_time_gets_a_result():
    row = row_of(f"{SITES}crash Oslo\ncrash Paris")
    assert (row.succeeded.count, row.succeeded.total) == (0, 30)


def test_a_repair_is_repeated_too():
    row = row_of(f"{SITES}crash Oslo\ncrash Paris\nrun 800ms\nrestart Paris")
    assert row.worst_stall.exact > 700_000


def test_the_stall_follows_the_election_timeout():
    short, long = outcomes_of(CRASH, "election_timeout", "100-150, 600-700").finish()
    assert short.worst_stall.exact < 550_000 < long.outcomes[0].stall.length_us.number


@pytest.mark.parametrize("lead", ["timeout S1\nrun 115ms\n", ""], ids=["leader", "no leader"])
def test_no_timer_keeps_the_old_timeout(lead):
    text = f"cluster 3 latency=1ms disk=0ms\n{lead}crash S1"
    row = row_of(text, "election_timeout", "1s", runs=8, duration_us=500_000)
    assert {run.leader for run in row.outcomes} == {None}


def test_only_the_crash_of_the_site_with_the_leader_needs_an_election():
    rows = outcomes_of(f"{SITES}crash Oslo", "leader", "Oslo, Rome").finish()
    assert [row.outcomes[0].leader is not None for row in rows] == [True, False]


def test_a_timeout_that_is_too_short_for_the_distances_does_not_recover():
    row = row_of(f"{SITES}crash Oslo", "election_timeout", "15-25", duration_us=500_000)
    assert row.recovered.count == 0


def test_a_leader_that_keeps_changing_is_named():
    (run,) = row_of(CRASH, "heartbeat", "400", load=1).outcomes
    assert run.is_unstable


def test_clients_that_are_cut_off_with_their_site_do_not_count():
    (run,) = row_of(f"{SITES}isolate Rome").outcomes
    assert (run.cut_off_sites, run.cut_off, run.unknown) == (("Rome",), 10, 0)
    assert run.stall.length_us.exact < 100_000


def test_without_other_clients_there_is_no_verdict():
    row = row_of(SITES.replace("Rome S5", "Rome S5 clients") + "isolate Rome")
    assert table.cells([row], "")[1][1:] == (table.NOTHING,) * 8
    assert "Rome" in table.notes_of(row)[0]


def test_an_isolated_majority_is_an_outage_for_the_other_clients():
    row = row_of(f"{SITES}isolate Oslo", "servers_per_site", "3+2")
    assert (row.recovered.count, row.outcomes[0].cut_off) == (0, 0)


@pytest.mark.parametrize(
    ("actions", "is_checked"),
    [
        ("", False),
        ("wipe S2", True),
        ("variant-on no_log_check", True),
        ("option reads local", True),
    ],
)
def test_the_properties_are_checked_if_they_can_break(actions, is_checked):
    assert outcomes_of(f"{CRASH}{actions}\nrun 6s\npause S4").rows[0].start.is_checked == is_checked


def test_a_violation_is_named():
    text = 'cluster 5\nvariant "wins: votes >= 1"\ntimeout S1\nrun 200ms\ncrash S1'
    row = row_of(text, "election_timeout", "150-151", duration_us=400_000)
    assert "Election Safety" in " ".join(table.notes_of(row))


def test_a_check_that_gave_up_is_no_pass(monkeypatch):
    monkeypatch.setattr(Checker, "has_given_up", lambda *_: True)
    row = row_of(CRASH, condition="term > 9", duration_us=100_000)
    assert (row.outcomes[0].is_checked, len([*table.warnings_of(row)])) == (False, 1)


def test_the_rows_fill_evenly():
    futures = outcomes_of(CRASH, "loss", "0, 1, 2", runs=2, duration_us=100_000)
    while futures.finished < 3:
        futures.poll(slice_s=1e-9)
    assert [len(row.outcomes) for row in futures.rows] == [1, 1, 1]


def measured_again(session, row):
    """Return the stall and the latencies of the shown branch, and when it ends."""
    schedule, branch = row.start.schedule(1), session.branch
    count = branch.count_at(schedule.failure_us - 1)
    start = Moment(session.history, branch, count, schedule.failure_us)
    reader = WriteReader(session.history.settings, start.state)
    reader.read(branch.records(count))
    end_us = session.end_of(branch)
    return reader.counts(schedule.end_us).stall, reader.counts(end_us).latencies_us, end_us


REPAIRED = f"{SITES}crash Oslo\npause S5\nrun 200ms\nresume S5\nrun 50ms"


@pytest.mark.slow
@pytest.mark.parametrize(
    "text", [REPAIRED, "cluster 3\nwhiteboard on\nelect S1\ncrash S1"], ids=["clock", "whiteboard"]
)
def test_a_run_opens_as_a_branch_exactly_as_it_was_measured(text):
    session = session_at_end(text)
    futures = outcomes_of(session, "election_timeout", "100, 200")
    row = futures.finish()[1]
    (run,) = row.outcomes
    open_future(session, session.moment, futures.question, run)
    assert measured_again(session, row) == (run.stall, run.latencies_us, run.end_us)


def test_a_run_of_a_new_cluster_opens_exactly_as_it_was_measured():
    row = row_of(REPAIRED, "servers_per_site", "1+3+1")
    (run,), loader = row.outcomes, SessionLoader(run_text(row, 1))
    for _ in loader.working():
        pass
    assert measured_again(loader.session, row) == (run.stall, run.latencies_us, run.end_us)
    assert {mark.name: mark.time_us for mark in loader.session.bookmarks} == stall_marks(run)


@pytest.mark.long
@pytest.mark.parametrize("varied", ["election_timeout", "servers_per_site"])
def test_the_rows_do_not_depend_on_the_processes(varied):
    futures = outcomes_of(REPAIRED, varied, runs=2)
    futures.use_pool(ProcessPool(2))
    while not futures.is_complete:
        futures.poll(slice_s=0)
        time.sleep(0.01)
    assert futures.rows == outcomes_of(REPAIRED, varied, runs=2).finish()


@pytest.mark.long
@pytest.mark.parametrize("failure", ["crash Oslo", "crash Oslo\ncrash Paris"])
def test_ten_times_the_load_is_at_most_twelve_times_the_work(failure):
    usual, tenfold = (
        work_of(outcomes_of(SITES + failure, load=load, duration_us=5_000_000).finish)
        for load in (20, 200)
    )
    assert tenfold <= 12 * usual
