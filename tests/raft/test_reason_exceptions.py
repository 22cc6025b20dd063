"""Tests of the exception sentences: a reason uses them if its usual sentence would be wrong."""

import pytest

from raftviz.core.reason_words.table import reason_sentence, say_about, words_for
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster
from raftviz.raft.inputs import ApplyDue, TimerFired
from raftviz.raft.transition import Transition
from raftviz.raft.variants import variant_rules
from tests.raft.builders import (
    THREE,
    append,
    append_success,
    candidate,
    compact,
    fire,
    leader,
    receive,
    request,
    server,
    vote,
    vote_request,
)
from tests.raft.reason_examples import ONE_OF_EACH, REASONS


def with_bug(variant: str, servers: int = 3) -> Cluster:
    """Return a cluster with a variant."""
    return Cluster.of_size(servers, rules=variant_rules(variant))


def vote_twice(servers: int) -> Transition:
    """Return the second transition of a candidate that counts a duplicate vote twice."""
    cluster = with_bug("votes_counted_not_set", servers)
    once = receive(cluster, candidate(4), 2, vote(4))
    return receive(cluster, once.server, 2, vote(4))


EXCEPTIONS: dict[str, Transition] = {
    "START_ELECTION": step(THREE, server(4), TimerFired(early=True)),
    "GRANT_VOTE": receive(with_bug("no_log_check"), server(4, (4,)), 2, vote_request(4)),
    "COUNT_VOTE": vote_twice(servers=7),
    "WIN_ELECTION": vote_twice(servers=5),
    "STORE_ENTRIES": receive(
        with_bug("pipeline_unchecked"), server(4, (1,)), 2, append(4, (1, 3), (4,))
    ),
    # The second command must wait, because the followers have not confirmed the first one yet.
    "LEADER_APPENDS": receive(
        THREE, receive(THREE, leader(4), -1, request()).server, -1, request()
    ),
    "LEADER_COMMITS": receive(
        with_bug("commit_any_term"), leader(4, (3,)), 2, append_success(4, 1)
    ),
    "STAY_LEADER": receive(with_bug("leader_ignores_higher_term"), leader(4), 2, vote(5)),
    "DELETE_ENTRIES": receive(
        with_bug("leader_deletes_uncommitted"), candidate(4, (3,)), 2, vote(4)
    ),
    "REJECT_STALE_LEADER": receive(with_bug("follows: false"), server(4), 2, append(4)),
    "REJECT_MISMATCH": receive(with_bug("matches: false"), server(4, (1,)), 2, append(4, (1, 1))),
    "HOLD_COMMIT": receive(with_bug("commits: false"), leader(4, (4,)), 2, append_success(4, 1)),
    "APPLY_LATE": step(THREE, server(4, (4,), commit=1), ApplyDue(2)),
    "COMPACT": compact(with_bug("compact_uncommitted"), server(4, (1, 2))),
}


@pytest.mark.parametrize("key", EXCEPTIONS)
def test_a_reason_uses_its_exception_sentence_after_a_bug_or_a_manual_action(key: str) -> None:
    (because,) = (
        explanation for explanation in EXCEPTIONS[key].because if explanation.reason is REASONS[key]
    )
    assert because.values["exception"]
    assert reason_sentence(because) == str(say_about(because, words_for(REASONS[key]).exception))


def test_a_leader_with_half_of_the_votes_has_no_majority() -> None:
    won = receive(with_bug("half_of_votes_wins", servers=4), candidate(4), 2, vote(4))
    (because,) = (
        explanation for explanation in won.because if explanation.reason is REASONS["WIN_ELECTION"]
    )
    assert because.values["exception"]


def test_each_reason_with_an_exception_sentence_has_an_example_in_this_file() -> None:
    assert {
        key for key, reason in REASONS.items() if words_for(reason).exception
    } == EXCEPTIONS.keys()


@pytest.mark.parametrize("key", EXCEPTIONS)
def test_a_reason_uses_its_usual_sentence_in_normal_events(key: str) -> None:
    assert all("exception" not in because.values for because in ONE_OF_EACH[key].because)


def test_an_election_after_a_normal_timeout_has_the_usual_sentence() -> None:
    assert "exception" not in fire(THREE, server(4)).because[0].values
