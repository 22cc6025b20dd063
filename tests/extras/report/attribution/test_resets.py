"""Lines that are far apart are not joined because their terms are equal."""

import pytest

from raftviz.extras.report.sentences.wording import limit_text
from tests.extras.report.sample_logs import report

SPRING, LATER, WINTER = "2025-04-02 08:00", "2025-04-02 13:00", "2026-02-03 08:00"


def lines(time, *texts):
    return "".join(f"{time}:0{at}.000000 I | raft: {text}\n" for at, text in enumerate(texts))


def wins(server, term):
    return f"{server} became candidate at term {term}", f"{server} became leader at term {term}"


def follows(server, leader, term):
    return f"raft.node: {server} elected leader {leader} at term {term}"


def votes(server, candidate, term):
    log = "[logterm: 1, index: 3"
    return f"{server} {log}, vote: 0] cast MsgVote for {candidate} {log}] at term {term}"


def asks(server, other, term):
    return f"{server} [logterm: 1, index: 3] sent MsgVote request to {other} at term {term}"


@pytest.fixture
def read(tmp_path):
    def reading(*texts):
        (tmp_path / "all.log").write_text("".join(texts), encoding="utf-8")
        return report(tmp_path / "all.log")

    return reading


RESETS = {
    "another winner": (wins("a1", 7), WINTER, wins("b2", 7)),
    "the same winner": (wins("a1", 7), WINTER, wins("a1", 7)),
    "a lower term": (wins("a1", 40), WINTER, wins("b2", 3)),
    "only candidates": (wins("a1", 7)[:1], WINTER, wins("b2", 7)[:1]),
    "votes of one server": ([votes("c3", "a1", 7)], WINTER, [votes("c3", "b2", 7)]),
    "votes for two candidates": ([votes("c3", "a1", 7)], WINTER, [votes("d4", "b2", 7)]),
    "a candidate and a vote": (wins("a1", 7)[:1], WINTER, [votes("c3", "b2", 7)]),
    "only requests": ([asks("a1", "c3", 7)], WINTER, [asks("b2", "c3", 7)]),
    "a voter becomes a candidate": (
        [votes("c3", "a1", 7)],
        WINTER,
        [asks("c3", "b2", 7), *wins("c3", 7)[:1]],
    ),
    "only a follower": ([follows("c3", "a1", 9)], WINTER, [follows("c3", "b2", 4)]),
    "another leader": ([follows("c3", "a1", 9)], WINTER, [follows("c3", "b2", 9)]),
    "the first term on the same day": (wins("a1", 2), LATER, wins("b2", 2)),
}


@pytest.mark.parametrize(("first", "time", "second"), RESETS.values(), ids=RESETS)
def test_terms_that_begin_again_are_another_cluster(read, first, time, second):
    found = read(lines(SPRING, *first), lines(time, *second))
    assert [len(part.account.log) for part in (*found.earlier, found)] == [len(first), len(second)]


ONE_CLUSTER = {
    "the next term": (WINTER, wins("b2", 8)),
    "the same leader": (WINTER, [follows("c3", "a1", 7)]),
    "a server that catches up": (WINTER, [wins("c3", 4)[0], follows("c3", "a1", 7)]),
    "a voter with a wrong clock": (WINTER, [votes("c3", "a1", 7)]),
    "a vote in the next term": (WINTER, [votes("a1", "b2", 8)]),
    "a server without data": (WINTER, ["c3 became follower at term 0"]),
    "another time zone": (LATER, wins("b2", 7)[:1]),
}


@pytest.mark.parametrize(("time", "second"), ONE_CLUSTER.values(), ids=ONE_CLUSTER)
def test_a_long_pause_alone_begins_no_cluster(read, time, second):
    assert not read(lines(SPRING, *wins("a1", 7)), lines(time, *second)).earlier


def test_a_vote_and_its_arrival_show_a_wrong_clock_and_no_reset(read):
    vote = "b2 [logterm: 1, index: 3, vote: 0] cast MsgVote for a1 [logterm: 1, index: 3] at term 7"
    candidate, leader = wins("a1", 7)
    later = lines(WINTER, candidate, "a1 received MsgVoteResp from b2 at term 7", leader)
    assert not read(lines(SPRING, vote), later).earlier


def test_a_line_without_a_term_belongs_to_the_cluster_that_follows_at_once(read):
    early = "b2 stepped down to follower since quorum is not active"
    found = read(lines(SPRING, *wins("a1", 7)), lines(WINTER, early, *wins("b2", 7)))
    assert len(found.account.log) == 3


@pytest.mark.parametrize("term", [7, 8])
def test_times_of_several_years_show_their_years(read, term):
    found = read(lines(SPRING, *wins("a1", 7)), lines(WINTER, *wins("b2", term)))
    assert f"{WINTER}:01" in found.headlines()[0].text


def test_starts_with_clocks_that_cannot_be_compared_are_not_joined(read):
    start = "{}:00.000000 I | etcdserver: starting member {} in cluster e5\n".format
    assert len(read(start(SPRING, "a1"), start(LATER, "b2")).sentences()) == 2


def test_a_limit_of_many_days_still_holds():
    duration_us = (10 * 24 * 60 + 1) * 60_000_000
    limits = [limit_text(duration_us, is_upper=is_upper) for is_upper in (False, True)]
    assert limits == ["10 days 0 h", "10 days 1 h"]


@pytest.mark.parametrize(("candidate", "count"), [(2, 0), (3, 1)])
def test_only_another_vote_in_a_state_begins_a_cluster(read, candidate, count):
    line = (
        "[{}:00,000] INFO [RaftManager id=1] Completed transition to Voted(epoch=8, votedId={})\n"
    )
    assert len(read(line.format(SPRING, 2), line.format(WINTER, candidate)).earlier) == count
