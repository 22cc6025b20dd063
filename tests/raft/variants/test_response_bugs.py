"""Tests of the bugs with a late response to a server, and with a wrong response to a client."""

import pytest

from raftviz.raft.cluster import Cluster
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.raft.variants import variant_rules
from raftviz.tools.search.random.run_generator import generate_run
from raftviz.tools.search.run_plan import SearchGoal
from tests.core.sim.whiteboards import board, play
from tests.core.sim.whiteboards import server as server_of
from tests.raft.builders import THREE, receive, server

RETURNING = Cluster.of_size(3, rules=variant_rules("late_response_lowers_term"))
BY_INDEX = "3\nvariant result_matched_by_index"
WAITING = "elect S1 with S2; request a=1 to S1 from C1"
REPLACED = f"{WAITING}; elect S2 with S3; request b=2 to S2 from C2; copy S2 -> S1"


@pytest.mark.parametrize(("cluster", "term"), [(THREE, 6), (RETURNING, 3)])
def test_only_with_the_bug_a_late_rejection_lowers_the_term(cluster, term) -> None:
    rejection = AppendEntriesResponse(3, success=False)
    assert receive(cluster, server(6), 2, rejection).server.current_term == term


@pytest.mark.parametrize(
    "response",
    [AppendEntriesResponse(3, success=True), AppendEntriesResponse(3, False, conflict_index=1)],
)
def test_a_response_with_the_term_of_its_request_lowers_no_term(response) -> None:
    assert receive(RETURNING, server(6), 2, response).server.current_term == 6


@pytest.mark.parametrize(("cluster", "waits"), [("3", True), (BY_INDEX, False)])
def test_only_with_the_bug_a_replaced_command_gets_a_result(cluster, waits) -> None:
    session = board(REPLACED, cluster)
    assert server_of(session, 1).last_applied == 0
    clients = play(session, "copy S2 -> S1").moment.state.clients.values()
    assert any(client.operation for client in clients) == waits


def test_a_server_forgets_a_client_once_it_has_applied_its_index() -> None:
    session = board(WAITING, BY_INDEX)
    assert server_of(session, 1).waiting_clients
    assert not server_of(play(session, "copy S1 -> S2"), 1).waiting_clients


def test_the_search_soon_finds_a_result_that_goes_to_the_wrong_client() -> None:
    goal = SearchGoal.of("result_matched_by_index")
    assert any(generate_run(seed, goal) for seed in range(10))
