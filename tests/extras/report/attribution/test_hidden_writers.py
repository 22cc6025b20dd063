"""A file can contain the lines of a second server that never names itself."""

import pytest

from raftviz.extras.report.attribution.writers import UNKNOWN_WRITERS
from raftviz.extras.report.reading.file_notes import file_note
from tests.extras.report.attribution.log_lines import (
    campaign,
    follower,
    hclog,
    library,
    members,
    pipelining,
    unknown_lines,
    winners,
)
from tests.extras.report.sample_logs import cluster_logs, report

STEP_DOWN = 2, "failed to contact quorum of nodes, stepping down"

NO_LEADER = 2, "not part of stable configuration, aborting election"


START = "==> Vault server configuration:\n"


@pytest.mark.parametrize(("file", "unknown"), [("all", {4}), ("vault", {4}), ("n1", set())])
def test_a_line_after_the_last_name_needs_a_file_of_one_server(tmp_path, file, unknown):
    (log,) = cluster_logs(tmp_path, **{file: hclog(*campaign(1, "a:1", 2), STEP_DOWN)})
    assert unknown_lines(log) == unknown
    assert log.notes == ([file_note(UNKNOWN_WRITERS, f"{file}.log")] if unknown else [])


@pytest.mark.parametrize(("start", "unknown"), [("", {5}), (START, set())])
def test_a_line_between_two_names_needs_a_log_from_the_start_on(tmp_path, start, unknown):
    text = hclog(follower(0, "a:1"), *campaign(1, "a:1", 2), NO_LEADER, follower(3, "a:1"))
    assert unknown_lines(cluster_logs(tmp_path, all=start + text)[0]) == unknown


@pytest.mark.parametrize(
    "next_log", ["", START + hclog(follower(0, "b:1"))], ids=["alone", "joined"]
)
def test_a_piece_of_another_log_can_follow_a_log_that_begins_with_its_start(tmp_path, next_log):
    text = START + hclog(follower(0, "a:1"), *campaign(1, "a:1", 2), STEP_DOWN)
    assert 6 in unknown_lines(cluster_logs(tmp_path, all=text + next_log)[0])


def test_rotated_files_do_not_prove_that_each_has_one_writer(tmp_path):
    (tmp_path / "all.log.1").write_text(hclog(follower(0, "a:1")))
    (tmp_path / "all.log").write_text(hclog(*campaign(1, "a:1", 2), STEP_DOWN))
    assert unknown_lines(report(*tmp_path.iterdir()).account.log) == {4}


@pytest.mark.parametrize(("file", "found"), [("all", []), ("vault", [(2, "vault"), (3, "vault")])])
def test_the_next_process_in_a_log_without_names_can_be_another_server(tmp_path, file, found):
    first = hclog(follower(1, "[::]:8201"), *campaign(2, "[::]:8201", 2))
    second = hclog(follower(5, "[::]:8201"), *campaign(6, "[::]:8201", 3))
    assert winners(cluster_logs(tmp_path, **{file: START + first + START + second})[0]) == found


@pytest.mark.parametrize(
    "line",
    ["Election timeout reached, restarting election", "failed to contact: server-id=b time=1s"],
)
def test_a_line_that_contradicts_the_role_shows_a_second_writer(tmp_path, line):
    text = START + hclog(follower(1, "a:1"), (2, line), follower(3, "a:1"))
    (log,) = cluster_logs(tmp_path, all=text)
    assert 3 in unknown_lines(log)


def test_a_shutdown_at_the_moment_of_a_named_line_can_be_that_of_another_server(tmp_path):
    text = hclog((1, "==> Vault shutdown triggered"), follower(1, "a:1"))
    assert unknown_lines(cluster_logs(tmp_path, all=text)[0]) == {1}


def test_a_second_victory_of_a_leader_shows_a_second_writer(tmp_path):
    text = hclog(*campaign(1, "[::]:8201", 2), *campaign(5, "[::]:8201", 3)[1:])
    assert winners(cluster_logs(tmp_path, all=text)[0]) == []


def test_a_heartbeat_after_a_campaign_without_a_victory_shows_a_second_writer(tmp_path):
    heartbeat = 2, 'failed to heartbeat to: peer=b:1 error="EOF"'
    text = START + hclog(campaign(1, "a:1", 2)[0], heartbeat, follower(3, "a:1"))
    (log,) = cluster_logs(tmp_path, all=text)
    assert 3 in unknown_lines(log)


def test_a_decreasing_term_shows_a_second_writer(tmp_path):
    text = hclog(campaign(1, "[::]:8201", 9)[0], campaign(2, "[::]:8201", 4)[0])
    assert unknown_lines(cluster_logs(tmp_path, all=text)[0]) == {1, 2}


def test_the_name_in_a_cut_start_is_not_that_of_the_next_server(tmp_path):
    start = 1, 'creating Raft: config="{LocalID:\\"x\\"}"'
    (log,) = cluster_logs(tmp_path, all=hclog(start, *campaign(2, "b:1", 2)))
    assert winners(log) == [(2, "b:1")]


def test_the_name_in_a_cut_start_is_not_that_of_the_previous_server(tmp_path):
    start = 3, 'creating Raft: config="{LocalID:\\"x\\"}"'
    (log,) = cluster_logs(tmp_path, all=hclog(*campaign(2, "b:1", 2), start))
    assert winners(log) == [(2, "b:1")]


@pytest.mark.parametrize(("file", "name"), [("all", "all"), ("vault", "y")])
def test_only_the_file_of_one_server_can_be_that_of_the_last_member(tmp_path, file, name):
    text = hclog(
        members(0, x="x:1", y="y:1", z="z:1"),
        *campaign(1, "[::]:8201", 2),
        pipelining(2, "x", "x:1"),
        pipelining(2, "z", "z:1"),
        follower(3, "[::]:8201"),
        *campaign(4, "[::]:8201", 3),
        pipelining(5, "z", "z:1"),
    )
    assert winners(cluster_logs(tmp_path, **{file: text})[0]) == [(2, name), (3, name)]


def test_a_banner_between_two_joined_logs_can_belong_to_either(tmp_path):
    first, second = (hclog(follower(0, name), follower(5, name)) for name in ("a:1", "b:1"))
    text = f"{first}==> Vault server configuration:\n{second}"
    assert unknown_lines(cluster_logs(tmp_path, all=text)[0]) == {3}


def test_joined_logs_in_whole_seconds_can_have_the_newest_line_first(tmp_path):
    path = tmp_path / "all.log"
    lines = (
        (2, "1 became leader at term 4"),
        (1, "1 became candidate at term 4"),
        (1, "1 became pre-candidate at term 3"),
        (2, "2 became follower at term 4"),
    )
    path.write_text(library(*lines))
    assert report(path).violations == []


def test_short_joined_logs_are_not_taken_for_a_reversed_one(tmp_path):
    path = tmp_path / "all.log"
    lines = (
        (5, "1 became follower at term 2"),
        (6, "1 became candidate at term 3"),
        (4, "2 became follower at term 1"),
        (4, "2 became candidate at term 2"),
        (3, "3 became follower at term 2"),
    )
    path.write_text(library(*lines))
    assert report(path).violations == []
