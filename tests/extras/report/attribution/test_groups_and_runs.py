"""Lines of several groups of Raft, or of several runs of a cluster, are not read as one account."""

import pytest

from raftviz.extras.report.conclusions import continuity, proofs
from raftviz.extras.report.log_report import LogReport
from raftviz.extras.report.sentences.leader_sentences import MIXED_GROUPS
from tests.extras.report.log_accounts import account_of, at

FIRST = [at(1, "a1 received MsgVoteResp from b2 at term 4"), at(1, "a1 became leader at term 4")]


def start(seconds, server):
    return at(seconds, f"{server} became follower at term 0")


def wins(seconds):
    return at(seconds, "c3 became leader at term 4")


@pytest.mark.parametrize(
    ("rest", "doubt"),
    [
        (["...", wins(5)], continuity.PASTED),
        (["Then I tried it again:", wins(5)], continuity.PASTED),
        ([start(3, "c3"), wins(5)], continuity.FRESH_START),
        ([wins(200)], continuity.FAR_APART),
    ],
)
def test_leaders_of_two_runs_are_no_violation(tmp_path, rest, doubt):
    account = account_of(tmp_path, "etcd", *FIRST, *rest)
    assert (account.violations, [suspicion.doubt for suspicion in account.suspicions]) == (
        [],
        [doubt],
    )


def test_terms_of_two_runs_are_no_violation(tmp_path):
    again = ["Second attempt", at(9, "a1 became candidate at term 2")]
    assert not account_of(tmp_path, "etcd", *FIRST, *again).violations


@pytest.mark.parametrize(
    "lines",
    [
        [*FIRST, wins(2)],
        [start(0, "a1"), start(0, "c3"), *FIRST, wins(200)],
        [start(0, "a1"), *FIRST, start(3, "c3"), wins(5), at(6, "a1 became follower at term 5")],
    ],
)
def test_two_leaders_in_a_continuous_log_are_a_violation(tmp_path, lines):
    assert len(account_of(tmp_path, "etcd", *lines).violations) == 1


def member(seconds, server, term=None):
    lines = [at(seconds, f"restarting member {server} in cluster e5", "etcdserver")]
    return lines + [at(seconds, f"{server} became follower at term {term}")] * (term is not None)


NAMED = [*member(0, "a1"), *member(0, "c3"), *FIRST, at(1, "c3 became follower at term 4")]


@pytest.mark.parametrize(
    "rest",
    [
        [*member(3, "c3"), wins(5)],
        [*member(3, "c3", 3), wins(5)],
        [*member(2, "a1", 4), *member(3, "c3", 3), wins(5)],
        [*member(900, "c3"), wins(905)],
        [*member(3, "c3", 0), wins(5), at(6, "a1 became follower at term 5")],
        [*member(3, "a1", 0), wins(5)],
    ],
)
def test_two_leaders_of_a_named_cluster_are_a_violation_across_a_restart(tmp_path, rest):
    account = account_of(tmp_path, "etcd", *NAMED, *rest)
    assert [violation.property.name for violation in account.violations] == ["election_safety"]


@pytest.mark.parametrize(
    "starts",
    [member(3, "c3", 0), [*member(2, "a1", 3), *member(3, "c3", 3)]],
    ids=["wipe", "backup"],
)
def test_lost_data_explains_two_leaders_of_a_named_cluster(tmp_path, starts):
    account = account_of(tmp_path, "etcd", *NAMED, *starts, wins(5))
    assert (account.violations, account.suspicions[-1].doubt) == ([], proofs.LOST_DATA)


@pytest.mark.parametrize(
    "texts",
    [
        ["became follower at term 40", "became candidate at term 8"],
        ["became leader at term 8", "is starting a new election at term 40"],
        ["became candidate at term 8", "became candidate at term 8"],
    ],
)
def test_mixed_groups_have_no_common_state(tmp_path, texts):
    lines = [at(1 + step / 10, f"2 {text}") for step, text in enumerate(texts)]
    account = account_of(tmp_path, "etcd", *lines)
    assert [statement.text for statement in LogReport(account).headlines()] == [
        MIXED_GROUPS.format("Server 2")
    ]
    assert [*account.outages, *account.elections, *account.violations] == []


def test_a_victory_in_one_of_the_groups_is_told(tmp_path):
    lines = at(1, "2 became leader at term 8"), at(2, "2 became leader at term 3")
    told = LogReport(account_of(tmp_path, "etcd", *lines)).sentences()
    assert told[0].text == "Server 2 became leader of term 8 in one of the groups or runs."


@pytest.mark.parametrize("form", ["group={}", "[shard {}]", "region_id: {}"])
def test_named_groups_are_clusters(tmp_path, form):
    lines = [
        at(server, f"{form.format(server)} {server} became leader at term 3") for server in (1, 2)
    ]
    account = account_of(tmp_path, "etcd", *lines)
    assert (account.log.title, account.violations) == ("cluster 2", [])


def test_whole_seconds_give_no_span_in_milliseconds(tmp_path):
    lines = (
        at(1.5, "a1 became follower at term 1"),
        "raft2026/01/06 10:00:01 INFO: a1 became candidate at term 2",
        "raft2026/01/06 10:00:01 INFO: a1 became leader at term 2",
    )
    assert "cover less than" in LogReport(account_of(tmp_path, "etcd", *lines)).summary()[0]
