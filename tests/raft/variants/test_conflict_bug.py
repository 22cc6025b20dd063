"""Tests of the bug with which a conflict makes a follower delete all entries after its commit index."""

import pytest

from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster
from raftviz.raft.variants import variant_rules
from tests.raft.builders import THREE, append, receive, server

WITH_BUG = Cluster.of_size(3, rules=variant_rules("conflict_deletes_uncommitted"))


def test_a_conflict_deletes_all_entries_after_the_commit_index() -> None:
    done = receive(WITH_BUG, server(4, (1, 1, 2), commit=1), 2, append(4, (2, 1), (4,)))

    assert done.server.log.last_index == done.persist.log.last_index == 1


def test_the_follower_asks_for_the_entries_that_it_has_deleted() -> None:
    done = receive(WITH_BUG, server(4, (1, 1, 2), commit=1), 2, append(4, (2, 1), (4,)))

    ((_, response),) = done.messages
    assert (response.success, response.conflict_index) == (False, 2)
    assert [because.reason for because in done.because[-2:]] == [
        why.DELETE_BEFORE_CONFLICT,
        why.REJECT_MISSING,
    ]


@pytest.mark.parametrize(
    ("commit", "message"),
    [
        pytest.param(0, append(4, (2, 1)), id="heartbeat of a new leader"),
        pytest.param(0, append(4, (2, 1), (2, 4)), id="entries without a conflict"),
        pytest.param(0, append(4, (3, 3), (4,)), id="failed consistency check"),
        pytest.param(2, append(4, (2, 1), (4,)), id="conflict after the commit index"),
        pytest.param(0, append(4, (0, 0), (1, 1, 4)), id="request with all uncommitted entries"),
    ],
)
def test_otherwise_the_follower_behaves_as_in_raft(commit, message) -> None:
    follower = server(4, (1, 1, 2), commit=commit)

    assert receive(WITH_BUG, follower, 2, message) == receive(THREE, follower, 2, message)
