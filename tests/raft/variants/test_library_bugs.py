"""Tests of two mistakes that real libraries made: one with PreVote, and one in a follower's response."""

import pytest

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.sim.moment_counts import counts_at
from raftviz.raft.cluster import Cluster
from raftviz.raft.messages import PreVoteRequest
from raftviz.raft.variants import variant_rules
from raftviz.tools.search.random.run_generator import generate_run
from raftviz.tools.search.run_plan import SearchGoal
from tests.core.sim.whiteboards import board
from tests.raft.builders import THREE, append, receive, server

IGNORING = Cluster.of_size(3, rules=variant_rules("pre_vote_needs_same_term"))
OVERSTATING = Cluster.of_size(3, rules=variant_rules("follower_reports_own_end"))

RUNS = {
    "pre_vote_needs_same_term": """cluster 4 pre_vote=on
        server S1 term=3 log=1
        server S2 term=1 log=1
        server S3 term=3 log=1
        server S4 term=3 log=1
        crash S1
        crash S2
        run 1s
        expect leaders == 0
        restart S2
        until leader within 5s""",
    "follower_reports_own_end": """cluster 3 no_op=off
        server S1 term=1 log=1
        server S2 term=1 log=1,1,1
        server S3 term=1 log=1
        cut S1 <-> S2
        timeout S1
        until leader
        restore S1 <-> S2
        run 100ms
        isolate S3
        request y=7 to S1 wait
        expect S1.commit_index < 2
        until answered == 1 within 1s
        expect entry(S2, 2).term == leader.term""",
}


@pytest.mark.parametrize("has_bug", [False, True])
@pytest.mark.parametrize("bug", RUNS)
def test_a_run_only_fails_with_its_bug(bug, has_bug) -> None:
    cluster, *lines = map(str.strip, RUNS[bug].splitlines())
    variants = [f"variant {bug}"] if has_bug else []
    runner = ScenarioRunner(parse_scenario("\n".join(["raft 2", cluster, *variants, *lines])))
    runner.play()
    assert bool(runner.failures) == has_bug


@pytest.mark.parametrize(("term", "is_answered"), [(3, False), (4, True), (5, False)])
def test_with_the_bug_only_a_server_in_the_same_term_answers_a_pre_vote(term, is_answered) -> None:
    request = PreVoteRequest(5, 2, 0, 0)
    assert receive(THREE, server(term), 2, request).messages
    assert bool(receive(IGNORING, server(term), 2, request).messages) == is_answered


@pytest.mark.parametrize(("cluster", "index"), [(THREE, 1), (OVERSTATING, 3)])
def test_only_with_the_bug_a_follower_acknowledges_entries_past_the_request(cluster, index) -> None:
    ((_, response),) = receive(cluster, server(4, (1, 1, 1)), 2, append(4, (1, 1))).messages
    assert response.match_index == index


def test_a_count_of_copies_omits_a_follower_that_acknowledged_another_entry() -> None:
    session = board(
        "elect S1 with S2 S3; request x=1 to S1; elect S2 with S3 S4; copy S2 -> S1 but hold response; "
        "request y=2 to S2; release AppendEntriesResponse S1 -> S2",
        "5\nvariant follower_reports_own_end",
    )
    moment = session.moment
    assert [count.miscounted for count in counts_at(moment, moment.state.hosts[2]).values()] == [
        (1,)
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("bug", "seed"), [("pre_vote_needs_same_term", 15), ("follower_reports_own_end", 76)]
)
def test_the_search_finds_the_bug(bug, seed) -> None:
    assert any(generate_run(it, SearchGoal.of(bug)) for it in (seed, *range(150)))
