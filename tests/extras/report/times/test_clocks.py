"""How far the lines of several servers prove that their clocks differ."""

import pytest

from raftviz.extras.report.cluster_log import AMBIGUOUS_CLOCKS
from tests.extras.report.sample_logs import cluster_logs, etcd_lines

HOUR_S = 3_600


def shifted(folder, **shifts_s):
    texts = {name: etcd_lines(name, shifts_s.get(name, 0)) for name in ("n1", "n2", "n3")}
    return cluster_logs(folder, **texts)[0]


@pytest.mark.parametrize("shift_s", [0, 0.001, -0.04, 2.7183, -90, 5.5 * HOUR_S])
def test_the_true_difference_is_within_the_error(tmp_path, shift_s):
    log = shifted(tmp_path, n1=shift_s)
    wrong_us = abs(log.shifted_clocks.get("n1.log", 0) - shift_s * 1_000_000)
    assert wrong_us <= log.clock_error_us(1, 2) <= 10_000


def test_a_clock_that_no_line_contradicts_is_not_corrected(tmp_path):
    assert shifted(tmp_path, n1=0.001).shifted_clocks == {}


def two_servers(folder, first, second):
    texts = {
        name: "".join(f"2026-05-06 {time} I | raft: {name} {text}\n" for time, text in lines)
        for name, lines in (("a1", first), ("a2", second))
    }
    return cluster_logs(folder, **texts)[0]


ASKS = [("10:00:01.000001", "became candidate at term 2")]

VOTES = "[logterm: 1, index: 3, vote: 0] cast MsgVote for a1 [logterm: 1, index: 3] at term 2"


def test_without_a_sign_of_a_wrong_clock_the_clocks_only_count_as_equal(tmp_path):
    log = two_servers(tmp_path, ASKS, [("10:00:01.200001", VOTES)])
    assert (log.clock_error_us(1, 2), log.are_clocks_checked(1, 2)) == (0, False)


def test_a_clock_that_is_wrong_by_an_unknown_time_gives_no_error(tmp_path):
    log = two_servers(tmp_path, ASKS, [("09:59:58.000001", VOTES)])
    assert (log.clock_error_us(1, 2), AMBIGUOUS_CLOCKS in log.notes) == (None, True)
    assert [sight.server for sight in log.sights()] == [1, 2]


def test_local_times_that_are_hours_apart_are_not_compared(tmp_path):
    assert two_servers(tmp_path, ASKS, [("15:30:01.200001", VOTES)]).clock_error_us(1, 2) is None


def test_the_lines_of_each_server_in_a_common_file_have_their_own_clock(tmp_path):
    text = etcd_lines("n1") + etcd_lines("n2", -8 * HOUR_S) + etcd_lines("n3")
    assert cluster_logs(tmp_path, all=text)[0].shifted_clocks == {"n2": -8 * HOUR_S * 1_000_000}


def test_two_servers_that_notice_a_leader_late_show_that_its_clock_is_behind(tmp_path):
    lines = {
        "n1": ("01.000", 'entering leader state: leader="Node at a:1 [Leader]"'),
        "n2": ("04.100", "New leader elected: payload=n1"),
        "n3": ("04.200", "New leader elected: payload=n1"),
    }
    texts = {
        name: f"2026-05-06T07:08:{at}Z [INFO]  storage.raft: {text}\n"
        for name, (at, text) in lines.items()
    }
    assert cluster_logs(tmp_path, **texts)[0].shifted_clocks == {"n1.log": -3_000_000}


def test_a_clock_between_wide_limits_is_corrected_only_as_far_as_they_prove(tmp_path):
    counts = ("10:00:04.000001", "received MsgVoteResp from a2 at term 2")
    log = two_servers(tmp_path, [*ASKS, counts], [("10:00:09.000001", VOTES)])
    assert [abs(clock) for clock in log.shifted_clocks.values()] == [pytest.approx(5e6, abs=10)]
