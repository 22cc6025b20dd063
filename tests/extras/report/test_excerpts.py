"""What the report says about pieces of etcd's logs that were cut, shortened or pasted together."""

import pytest

from raftviz.extras.report.log_report import LogReport
from tests.extras.report.log_accounts import account_of, at


@pytest.fixture
def account(tmp_path):
    return lambda *lines: account_of(tmp_path, "etcd", *lines, file="a1.log")


@pytest.fixture
def report(account):
    return lambda *lines: "\n".join(LogReport(account(*lines)).as_text())


@pytest.mark.parametrize(
    "lines",
    [
        [at(1, "a1 became follower at term 57"), at(2, "a1 became leader at term 5")],
        [at(1, "a1 became follower at term 57"), at(2, "b2 became leader at term 5>")],
        [at(1, "a1 became follower at term 57"), '{"level":"info","msg":"b2 became leader at term 5'],
    ],
)  # fmt: skip
def test_a_term_that_is_cut_off_is_not_used(account, lines):
    assert not account(*lines).leaderships


def test_a_duration_that_is_cut_off_is_not_used(account):
    text = "failed to send out heartbeat on time (exceeded the 100ms timeout for 31"
    assert [event.longest_us for event in account(at(1, text, "etcdserver")).events] == [0]


@pytest.mark.parametrize(
    "text", ["raft.node: xxx elected leader xxx at term 3", "a1b2...d became leader at term 3"]
)
def test_a_hidden_or_shortened_id_is_no_server(account, text):
    assert not account(at(1, "a1 became follower at term 3"), at(2, text)).leaderships


@pytest.mark.parametrize(
    "rest",
    [
        [at(600, "a1 became candidate at term 6")],
        [at(9, "a1 became candidate at term 9")],
        ["[...]", at(9, "a1 became candidate at term 6")],
    ],
)
def test_an_outage_does_not_continue_across_missing_lines(account, rest):
    (outage,) = account(at(1, "a1 became candidate at term 5"), *rest).outages
    assert outage.first.line == 1 + len(rest)


def test_an_outage_whose_beginning_is_missing_can_be_older(report):
    assert "since 10:00:01.000 or earlier" in report(at(1, "a1 became candidate at term 5"))


def test_a_candidate_that_has_just_given_up_can_have_a_leader(account):
    texts = "a1 became candidate at term 5", "raft.node: a1 lost leader b2 at term 5"
    lines = *(at(1, text) for text in texts), at(2, "a1 became follower at term 5")
    assert not account(*lines).state.is_known


def test_two_named_servers_are_not_the_whole_cluster(report):
    vote = "a1 [logterm: 4, index: 9] sent MsgVote request to b2 at term 5"
    assert "the cluster has no leader" not in report(
        at(1, "a1 became candidate at term 5"), at(1, vote)
    )


@pytest.mark.parametrize(("between", "kind"), [("", "crashed"), ("...", "ended")])
def test_lines_that_are_left_out_can_contain_a_shutdown(account, between, kind):
    start = (
        at(9, "etcd Version: 3.3.1", "etcdmain"),
        at(9, "restarting member a1 in cluster c0 at commit index 3", "etcdserver"),
    )
    long_log = [at(0, "other work", "etcdserver")] * 200
    found = account(*long_log, at(1, "a1 became leader at term 5"), between, *start)
    assert found.events[0].kind == kind


def test_a_removal_in_an_excerpt_can_be_an_old_one(report):
    assert "b2 was removed from the cluster at this time or earlier." in report(
        at(1, "removed member b2 from cluster c0", "etcdserver/membership")
    )


def test_a_request_for_a_pre_vote_shows_that_there_is_no_leader(report):
    text = report(at(1, "a1 [logterm: 4, index: 9] sent MsgPreVote request to b2 at term 4"))
    assert text.startswith("At the end, a1 has no leader")
    assert "It asked for pre-votes." in text


def test_one_refusal_has_its_reason_if_no_leader_follows(report):
    text = "a1 [logterm: 4, index: 9, vote: 0] rejected MsgVote from b2 [logterm: 4, index: 7] at term 5"
    assert "the candidate's log was behind" in report(at(1, text))


@pytest.mark.parametrize(
    ("error", "details"), [("i/o timeout", [{"timeout"}]), ("cluster ID mismatch", [])]
)
def test_only_a_server_that_does_not_respond_is_unreachable(account, error, details):
    line = at(2, f"failed to dial b2 on stream Message ({error})", "etcd")
    events = account(at(1, "a1 became follower at term 3"), line).events
    assert [set(event.details) for event in events] == details


def test_whole_seconds_among_exact_times_do_not_reverse_a_log(account):
    rough = "raft2026/01/06 10:00:01 INFO: a1 became follower at term 3"
    lines = at(1.2, "one", "embed"), rough, at(1.3, "two", "embed"), rough
    assert not account(*lines).log.files[0].is_reversed


def test_whole_seconds_do_not_give_an_exact_span(report):
    assert "cover less than 1 s" in report("2026/01/06 10:00:01 a1 became follower at term 3")


FOLLOWS = at(1, "raft.node: a1 elected leader b2 at term 2")


def test_a_leader_of_an_earlier_term_is_not_the_leader_at_the_end(account):
    assert not account(FOLLOWS, at(5, "a1 became follower at term 3")).state.leader


def test_a_leader_that_wins_again_at_an_unknown_time_has_not_changed(report):
    text = report(FOLLOWS, at(500, "raft.node: a1 elected leader b2 at term 9"))
    assert "Before 10:08:20.000, there was an election." in text


def test_a_server_that_protects_its_leader_has_one(account):
    text = "a1 [logterm: 3, index: 5, vote: 0] ignored MsgVote from c3 [logterm: 2, index: 4] at term 3"
    assert not account(at(1, "raft.node: a1 lost leader b2 at term 3"), at(9, text)).state.outage


def test_an_election_at_the_moment_of_a_start_is_no_timeout(account):
    state = "newRaft a1 [peers: [a1], term: 3, commit: 5, applied: 0, lastindex: 5, lastterm: 3]"
    texts = state, "a1 is starting a new election at term 3", "a1 became candidate at term 4"
    assert [election.kind for election in account(*(at(1, text) for text in texts)).elections] == [
        "unknown"
    ]


def test_a_start_that_fails_is_no_shutdown(account):
    line = '{{"level":"{}","ts":"2026-01-06T10:00:01.000Z","caller":"etcdmain/etcd.go:1","msg":"{}"}}'.format
    texts = ("info", "starting an etcd server"), ("info", "closing etcd server"), ("fatal", "no")
    assert [event.kind for event in account(*(line(*it) for it in texts)).events] == [
        "started",
        "panic",
    ]
