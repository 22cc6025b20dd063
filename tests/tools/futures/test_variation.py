"""The settings that can vary, their typed values, and the plans that follow from them."""

import pytest

from raftviz.core.sim.actions import types as acts
from raftviz.tools.futures import plan
from raftviz.tools.futures.question import FollowedEntry, FuturesError
from raftviz.tools.futures.request import outcomes_question
from raftviz.tools.futures.variation import varied_settings
from tests.tools.futures.moments import CRASH, SITES, outcomes_of, session_at_end


def plans(text, key, values, **changes):
    return [row.start.plan for row in outcomes_of(text, key, values, **changes).rows]


@pytest.mark.parametrize(
    ("key", "typed", "labels"),
    [
        ("election_timeout", "150-300, 500–1000 ms", ["150–300 ms", "500–1,000 ms"]),
        ("election_timeout", "1s;1,000–2,000 ms, 0.2..0.2s", ["1,000–2,000 ms", "200 ms"]),
        ("heartbeat", "20,100,1,000", ["20 ms", "100 ms", "1,000 ms"]),
        ("loss", "0, 1, 2.5 %", ["0%", "1%", "2.5%"]),
        ("Pre_Vote", "Off, ON", ["off", "on"]),
        ("servers_per_site", "2 + 2 + 1, 3+2", ["2+2+1", "3+2+0"]),
        ("round-trip oslo rome", "10, 0.2 s", ["10 ms", "200 ms"]),
        ("leader", "rome, s3", ["Rome", "S3"]),
    ],
)
def test_values_are_read_as_people_type_them(key, typed, labels):
    assert [it.label for it in plans(SITES, key, typed)] == labels


@pytest.mark.parametrize(
    ("key", "typed", "cause"),
    [
        ("electon_timeout", "1", "election_timeout"),
        ("seed", "1", "seed"),
        ("election_timeout", "300-150", "backward"),
        ("election_timeout", "1,500 s, 2s", "1,500"),
        ("heartbeat", "soon", "soon"),
        ("heartbeat", ",".join(map(str, range(1, 14))), "12"),
        ("loss", "200", "100%"),
        ("servers_per_site", "1+1+1+1", "Oslo"),
        ("servers_per_site", "50+50", "51"),
        ("round-trip Oslo Rome", "0", "longer than 0"),
        ("leader", "Bern", "Paris"),
    ],
)
def test_a_wrong_value_is_refused_with_its_cause(key, typed, cause):
    with pytest.raises(FuturesError, match=cause):
        plans(SITES, key, typed)


@pytest.mark.parametrize("text", [CRASH, f"{SITES}crash Oslo"], ids=["plain", "sites"])
def test_all_suggested_values_can_run(text):
    session = session_at_end(text)
    for setting in varied_settings(session.moment):
        assert [*filter(None, (it.obstacle for it in plans(session, setting.key, "")))] == []


def test_a_short_timeout_gets_a_shorter_heartbeat():
    found = plans(CRASH, "election_timeout", "30, 150, 900")
    assert [it.settings.heartbeat_us for it in found] == [10_000, 50_000, 50_000]


def test_the_watched_time_grows_with_the_longest_timeout():
    moment = session_at_end(CRASH).moment
    questions = (outcomes_question(moment, "election_timeout", it) for it in ("150", "150, 2s"))
    assert [question.duration_us for question in questions] == [5_000_000, 24_000_000]


def test_a_watched_time_that_is_too_short_is_named():
    assert plan.TOO_SHORT in plans(CRASH, "election_timeout", "2s")[0].notes


def test_the_load_is_that_of_the_user():
    question = outcomes_question(session_at_end(f"{CRASH}load 7 deadline 300ms").moment)
    assert (question.load, question.deadline_us) == (7, 300_000)


def test_the_failure_meets_the_heartbeats_at_every_phase():
    start = outcomes_of(CRASH, runs=60).rows[0].start
    phases = {start.schedule(number).failure_us % 50_000 // 10_000 for number in range(1, 61)}
    assert phases == {0, 1, 2, 3, 4}


def test_a_new_cluster_crashes_its_leader_at_the_same_site():
    text = SITES.replace("timeout S2", "timeout S4") + "crash leader"
    (found,) = plans(text, "servers_per_site", "1+1+1")
    assert (found.leader, found.steps[0].act) == (2, acts.Crash(2))


def test_a_partition_of_a_whole_site_grows_with_the_site():
    (found,) = plans(f"{SITES}partition S1 S2 | S3 S4 S5", "servers_per_site", "3+1+1")
    assert found.steps[0].act.groups == ((1, 2, 3),)


def test_a_placement_without_the_site_of_the_leader_has_no_runs():
    futures = outcomes_of(f"{SITES}crash Rome", "servers_per_site", "0+2+1, 1+1+1")
    assert ("Oslo" in futures.rows[0].obstacle, futures.total) == (True, 1)


def test_a_new_cluster_does_not_forget_an_earlier_fault():
    (found,) = plans(f"{SITES}cut S1 -> S3\nrun 6s\ncrash S4", "pipeline", "4")
    assert found.obstacle == plan.NOT_HEALTHY


def test_no_new_cluster_gives_away_a_hidden_bug():
    session = session_at_end(CRASH)
    session.history.hidden_variants = frozenset({"no_log_check"})
    assert plans(session, "servers", "3")[0].obstacle == plan.NOT_HEALTHY


def test_a_new_cluster_has_no_followed_entry():
    (found,) = plans(CRASH, "servers", "3", followed=FollowedEntry(1, 1))
    assert found.obstacle == plan.NO_ENTRY


def test_a_client_timeout_that_grows_is_labeled_with_the_time_that_runs():
    far = SITES.replace("Rome 60ms", "Rome 200ms")
    rows = outcomes_of(far, "client_timeout", "300, 400").rows
    assert [row.label for row in rows] == ["611 ms (default)", "400 ms"]


@pytest.mark.long
@pytest.mark.parametrize("deadline", ["1s", "60s"])
def test_a_patient_client_gets_a_watched_time_that_can_run(deadline):
    text = CRASH.replace("seed=3", f"seed=3 client_timeout=60s load=20 deadline={deadline}")
    futures = outcomes_of(text, duration_us=None)
    futures.complete()
    assert len(futures.rows[0].outcomes) == 1


def test_the_suggested_timeouts_begin_with_the_clusters_own():
    session = session_at_end("cluster 3 election_timeout=250ms..500ms\nuntil leader\n")
    assert varied_settings(session.moment)[0].suggested == "250–500, 500–1000, 1000–2000"
