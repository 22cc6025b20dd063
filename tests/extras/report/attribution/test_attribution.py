"""Which server wrote a line, which names are one server, and which lines are one cluster."""

import re

import pytest

from raftviz.extras.report.attribution.writers import NO_WRITERS, OVERLAPPING, UNKNOWN_WRITERS
from raftviz.extras.report.log_files import LogOpening
from raftviz.extras.report.patterns.log_pattern import read_pattern
from raftviz.extras.report.reading.file_notes import file_note
from raftviz.system.input_errors import ScriptError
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
from tests.extras.report.sample_logs import ETCD, IDS, cluster_logs, etcd_lines, report

NAMES = ["n1", "n2", "n3"]

WINNERS = [(2, "n1"), (3, "n2")]


def summary(logs):
    return [(list(log.distinct_servers), winners(log)) for log in logs]


def prefixed(prefix, text):
    return "".join(f"{prefix}{line}" for line in text.splitlines(keepends=True))


def by_time(text):
    return "".join(
        sorted(text.splitlines(keepends=True), key=lambda line: line.split('"ts"')[1][:27])
    )


# Several servers in one file

FORMS = {
    "cat": lambda name, text: text,
    "grep": lambda name, text: prefixed(f"{name}.log:", text),
    "tail": lambda name, text: f"==> {name}.log <==\n{text}\n",
    "one host": lambda name, text: prefixed(f"May 06 07:08:00 laptop etcd[8{name[1]}]: ", text),
}


@pytest.mark.parametrize("form", FORMS.values(), ids=FORMS)
def test_the_servers_in_one_file_stay_apart(tmp_path, form):
    text = "".join(form(name, etcd_lines(name)) for name in NAMES)
    assert summary(cluster_logs(tmp_path, all=text)) == [(NAMES, WINNERS)]


def test_lines_in_the_order_of_time_belong_to_the_servers_that_they_name(tmp_path):
    text = by_time("".join(map(etcd_lines, NAMES)))
    assert summary(cluster_logs(tmp_path, all=text)) == [(NAMES, WINNERS)]


def test_a_line_without_a_name_among_several_servers_has_no_writer(tmp_path):
    timeout = 3, "heartbeat timeout reached, starting election: last-leader="
    text = hclog(*campaign(1, "a:1", 2), timeout, follower(3, "b:1"), *campaign(4, "b:1", 3))
    (log,) = cluster_logs(tmp_path, all=text)
    assert unknown_lines(log) == {4}
    assert (winners(log), log.notes) == (
        [(2, "a:1"), (3, "b:1")],
        [file_note(UNKNOWN_WRITERS, "all.log")],
    )


def test_the_timeout_just_before_a_campaign_is_that_of_the_candidate(tmp_path):
    timeout = 3, "heartbeat timeout reached, starting election: last-leader="
    (log,) = cluster_logs(
        tmp_path, all=hclog(*campaign(1, "a:1", 2), timeout, *campaign(3, "b:1", 3))
    )
    assert [sight.server for sight in log.sights(frozenset({"event"}))] == [2]


def test_a_shutdown_without_a_name_has_no_writer(tmp_path):
    text = library(
        (1, "1 became leader at term 2"),
        (1, "received signal; shutting down"),
        (9, "2 became leader at term 3"),
    )
    assert not list(cluster_logs(tmp_path, all=text)[0].sights(frozenset({"event"})))


def test_a_victory_has_no_writer_if_two_servers_are_candidates(tmp_path):
    first, won, _ = campaign(1, "a:1", 2)
    (log,) = cluster_logs(tmp_path, all=hclog(first, campaign(1.01, "b:1", 2)[0], won))
    assert not any(sight.facts.get("role") == "leader" for sight in log.sights())


def test_mixed_lines_without_any_name_are_refused(tmp_path):
    any_address = "[::]:8201"
    text = hclog(
        follower(0, any_address), *campaign(1, any_address, 2), *campaign(3, any_address, 3)
    )
    with pytest.raises(ScriptError, match=NO_WRITERS):
        cluster_logs(tmp_path, all=text)


def test_roles_that_belong_to_no_server_of_a_common_file_are_refused(tmp_path):
    starts = [(at, f'creating Raft: config="{{LocalID:\\"n{at}\\"}}"') for at in (1, 2)]
    with pytest.raises(ScriptError, match=NO_WRITERS):
        cluster_logs(tmp_path, all=hclog(*starts, *campaign(3, "[::]:8201", 2)))


def test_another_program_on_the_host_of_a_server_is_no_server(tmp_path):
    text = prefixed(
        "May 06 07:08:01 db vault[7]: ", hclog(*campaign(1, "a:1", 2), follower(3, "a:1"))
    )
    text += prefixed("May 06 07:08:02 db agent[8]: ", hclog((2, "==> Vault shutdown triggered")))
    assert summary(cluster_logs(tmp_path, all=text)) == [(["db"], [(2, "db")])]


def test_a_restart_with_another_pid_is_the_same_server(tmp_path):
    text = "".join(
        prefixed(f"May 06 07:08:0{at} db vault[{at}]: ", hclog(*campaign(at, "[::]:8201", at)))
        for at in (2, 5)
    )
    assert summary(cluster_logs(tmp_path, all=text)) == [(["db"], [(2, "db"), (5, "db")])]


def test_an_excerpt_can_lack_the_candidate_that_wins(tmp_path):
    _, won, leader = campaign(2, "b:1", 2)
    (log,) = cluster_logs(tmp_path, all=hclog(campaign(1, "a:1", 2)[0], won, leader))
    assert winners(log) == [(2, "b:1")]


def test_servers_that_start_together_are_not_one_log_with_doubled_lines(tmp_path):
    twice = hclog(follower(0, "[::]:8201")) * 2
    text = f"{twice}==> Vault server configuration:\n{hclog(*campaign(1, '[::]:8201', 2))}"
    with pytest.raises(ScriptError, match=NO_WRITERS):
        cluster_logs(tmp_path, all=text)


# One server in several files

LINES = etcd_lines("n1").splitlines(keepends=True)

PIECES = {
    "the same file twice": (LINES, LINES),
    "overlapping excerpts": (LINES[:8], LINES[5:]),
    "rotated": (LINES[8:], LINES[:8]),
}


@pytest.mark.parametrize("pieces", PIECES.values(), ids=PIECES)
def test_each_line_of_a_server_counts_once(tmp_path, pieces):
    (whole,) = cluster_logs(tmp_path, n1="".join(LINES))
    (log,) = cluster_logs(tmp_path, one="".join(pieces[0]), other="".join(pieces[1]))
    assert [sight.facts for sight in log.sights()] == [sight.facts for sight in whole.sights()]


def test_two_different_logs_of_a_server_at_one_time_prove_nothing(tmp_path):
    other = [(at + 0.5, name, text.replace("term 2", "term 7")) for at, name, text in ETCD]
    (log,) = cluster_logs(tmp_path, n1=etcd_lines("n1"), copy=etcd_lines("n1", 0.1, other))
    assert (winners(log)[:-1], len(log.notes)) == ([], 1)
    assert log.notes[0] == OVERLAPPING.format("n1.log and copy.log")


# Names


@pytest.mark.parametrize("address", ["[::]:8201", "0.0.0.0:8201", "127.0.0.1:8201"])
def test_servers_that_call_themselves_by_the_same_address_stay_apart(tmp_path, address):
    texts = {
        name: hclog(follower(at / 10, address), *campaign(at, address, at), follower(9, address))
        for at, name in enumerate(NAMES, 2)
    }
    assert summary(cluster_logs(tmp_path, **texts)) == [(NAMES, [(2, "n1"), (3, "n2"), (4, "n3")])]


def test_servers_with_the_same_name_and_different_ids_stay_apart(tmp_path):
    text = re.sub(r"\bn\d\b", "default", by_time("".join(map(etcd_lines, NAMES))))
    assert [winners(log) for log in cluster_logs(tmp_path, all=text)] == [
        [(2, IDS["n1"]), (3, IDS["n2"])]
    ]


def test_a_server_that_replicates_to_all_other_members_is_the_last_one(tmp_path):
    text = hclog(
        members(0, x="x:1", y="y:1", z="z:1"),
        *campaign(1, "[::]:8201", 2),
        pipelining(2, "x", "x:1"),
        pipelining(2, "z", "z:1"),
    )
    assert summary(cluster_logs(tmp_path, vault=text)) == [(["x", "y", "z"], [(2, "y")])]


def test_a_leader_that_may_have_removed_itself_is_not_the_last_member(tmp_path):
    _, listed = members(0, x="x:1", y="y:1")
    change = listed.replace(
        "initial configuration: index=1", "updating configuration: command=RemoveServer server-id=z"
    )
    text = hclog(*campaign(1, "[::]:8201", 2), pipelining(2, "x", "x:1"), (3, change))
    assert winners(cluster_logs(tmp_path, vault=text)[0]) == [(2, "vault")]


def test_the_name_of_a_file_does_not_beat_the_name_in_its_lines(tmp_path):
    logs = cluster_logs(tmp_path, n1=etcd_lines("n2"), n2=etcd_lines("n1"), n3=etcd_lines("n3"))
    assert summary(logs) == [(NAMES, WINNERS)]


def test_a_single_excerpt_is_not_the_name_of_its_server(tmp_path):
    (log,) = cluster_logs(tmp_path, incident="".join(LINES[3:]))
    assert winners(log) == [(2, IDS["n1"])]


def test_an_address_means_the_member_that_had_it_at_the_time(tmp_path):
    text = hclog(
        *campaign(1, "a:1", 2),
        pipelining(2, "old", "b:1"),
        (3, 'failed to heartbeat to: peer=b:1 error="EOF"'),
        pipelining(4, "new", "b:1"),
        (5, 'failed to heartbeat to: peer=b:1 error="EOF"'),
    )
    (log,) = cluster_logs(tmp_path, n1=text)
    lost = [sight.facts["unreachable"] for sight in log.sights(frozenset({"unreachable"}))]
    assert [log.servers[server - 1] for server in lost] == ["old", "new"]


def test_an_id_and_an_address_that_no_line_joins_may_be_one_server(tmp_path):
    text = hclog(
        *campaign(1, "a:1", 2),
        (2, "failed to contact: server-id=0b5d5c83-e431 time=1s"),
        (3, 'failed to heartbeat to: peer=b:1 error="EOF"'),
    )
    (log,) = cluster_logs(tmp_path, n1=text)
    assert (len(log.servers), len(log.distinct_servers)) == (3, 2)


def test_a_server_that_is_only_mentioned_has_no_log(tmp_path):
    (log,) = cluster_logs(tmp_path, n1=etcd_lines("n1"))
    assert {name: log.has_own_log(at) for at, name in enumerate(log.servers, 1)} == {
        "n1": True,
        IDS["n2"]: False,
    }


# Several clusters

TESTS = {
    "go test": "=== RUN   TestA\n000100 LEAD S0 becomes leader T1\n=== RUN   TestB\n000900 LEAD S1 becomes leader T1\n",
    "two runs": "000100 TERM S1 becomes follower T1\n009000 LEAD S0 becomes leader T1\n"
    "000100 TERM S0 becomes follower T1\n000900 LEAD S1 becomes leader T1\n",
}


@pytest.mark.parametrize("text", TESTS.values(), ids=TESTS)
def test_each_test_is_a_cluster(tmp_path, text):
    assert [winners(log) for log in cluster_logs(tmp_path, lab=text)] == [[(1, "S0")], [(1, "S1")]]


FIRST, SECOND = library((1, "1 became leader at term 2")), library((1, "2 became leader at term 2"))

SEVERAL = {
    "tests in one second": f"=== RUN   TestA\n{FIRST}=== RUN   TestB\n{SECOND}",
    "groups": library(
        (1, "[n1,s1,r5/1:a] 1 became leader at term 2"),
        (2, "[n1,s1,r9/2:b] 2 became leader at term 2"),
    ),
    "fresh start": FIRST
    + library(
        *((5, f"{server} became follower at term 0") for server in "12"),
        (6, "2 became leader at term 2"),
    ),
}


@pytest.mark.parametrize("text", SEVERAL.values(), ids=SEVERAL)
def test_one_term_in_two_clusters_of_a_library(tmp_path, text):
    assert [winners(log) for log in cluster_logs(tmp_path, all=text)] == [[(2, "1")], [(2, "2")]]


def test_the_pattern_of_a_user_needs_no_line_for_the_start_of_a_test(tmp_path):
    path = tmp_path / "lab.log"
    path.write_text("Test (3A): one\nS0 leader 1\nTest (3A): two\nS1 leader 1\n")
    pattern = read_pattern(
        "[[line]]\nexpression = '(?P<server>S.) (?P<role>leader) (?P<term>.)'", "own"
    )
    opening = LogOpening([str(path)], pattern)
    list(opening.working())
    assert (len(opening.report.as_json()["clusters"]), opening.report.violations) == (2, [])


def test_two_clusters_with_the_same_names_stay_apart(tmp_path):
    first = "".join(map(etcd_lines, NAMES))
    second = first.replace("c0ffee", "beef").replace("a1b2", "ffff")
    assert summary(cluster_logs(tmp_path, all=first + second)) == [(NAMES, WINNERS)] * 2


def test_a_cluster_that_starts_again_without_its_data_is_another_one(tmp_path):
    texts = {name: etcd_lines(name) + etcd_lines(name, 60) for name in NAMES}
    assert summary(cluster_logs(tmp_path, **texts)) == [(NAMES, WINNERS)] * 2


def test_a_term_that_is_won_again_while_other_servers_run_is_the_same_cluster(tmp_path):
    later = [*ETCD, (70, "n3", "became follower at term 3")]
    texts = {"n1": etcd_lines("n1") + etcd_lines("n1", 60), "n3": etcd_lines("n3", 0, later)}
    assert len(cluster_logs(tmp_path, **texts)) == 1


def test_servers_with_different_members_are_different_clusters(tmp_path):
    texts = {
        name: hclog(
            members(0, **{name: f"{name}:1", f"{name}2": f"{name}:2"}), *campaign(1, f"{name}:1", 2)
        )
        for name in "ab"
    }
    assert [winners(log) for log in cluster_logs(tmp_path, **texts)] == [[(2, "a")], [(2, "b")]]


# Members that are replaced


def member(at, name, number):
    told = (
        f'starting an etcd server","name":"{name}","initial-advertise-peer-urls":["http://h:1"],"x":"',
        f'starting local member","local-member-id":"{number}","cluster-id":"c0',
        f"{number} became leader at term {at}",
        "the member has been permanently removed from the cluster",
    )
    return "".join(
        f'{{"level":"info","ts":"2026-05-06T07:{at:02}:0{second}.001Z","msg":"{text}"}}\n'
        for second, text in enumerate(told)
    )


@pytest.mark.parametrize("name", ["old", "new"])
def test_a_member_with_the_address_of_a_removed_one_has_its_own_name(tmp_path, name):
    text = member(2, "old", "b2b2b2b2") + member(3, name, "d4d4d4d4")
    assert summary(cluster_logs(tmp_path, host=text)) == [
        (sorted({"old", name}), [(2, "old"), (3, name)])
    ]


def test_a_member_that_is_removed_and_added_again_did_not_crash(tmp_path):
    added = '{"level":"info","ts":"2026-05-06T07:02:30.001Z","msg":"added member","added-peer-id":"d4d4d4d4"}\n'
    path = tmp_path / "host.log"
    path.write_text(member(2, "old", "b2b2b2b2") + added + member(3, "old", "d4d4d4d4"))
    assert "crashed" not in [event["kind"] for event in report(path).as_json()["events"]]


def test_0_is_a_server_if_the_program_counts_from_0(tmp_path):
    path = tmp_path / "kafka.log"
    path.write_text(
        "[2026-05-06 07:08:01,000] INFO [RaftManager id=1] Completed transition to "
        "FollowerState(fetchTimeoutMs=2000, epoch=4, leaderId=0)\n"
    )
    assert report(path).as_json()["servers"] == ["0", "1"]
