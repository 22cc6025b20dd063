"""Tests of the shipped scenarios: each of them shows the behaviour that the paper describes."""

import re
from collections import Counter
from functools import cache

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.sim.actions.types import (
    Action,
    Crash,
    DisableVariant,
    Partition,
    Restart,
    SetOption,
)
from raftviz.core.sim.clients.confirmations import response_in
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch
from raftviz.core.sim.host import Host
from raftviz.files.scenario_files import read_scenario, shipped_scenarios
from raftviz.raft import reasons as why
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import passenger_of
from tests.core.scenario.comparisons import COMPARISONS
from tests.core.sim.worlds import commands, terms
from tests.golden.regenerate import GOLDEN, golden_path, trace_of

NAMES = tuple(shipped_scenarios())


@cache
def play(name: str) -> tuple[ScenarioRunner, Checker]:
    """Play a shipped scenario with a checker."""
    player = ScenarioRunner(read_scenario(name))
    checker = Checker(player.history)
    player.watch(checker)
    player.play()
    return player, checker


def hosts(name: str) -> dict[int, Host]:
    """Return the servers at the end of a scenario."""
    return play(name)[0].world.hosts


def logs(name: str) -> set[tuple[str, ...]]:
    """Return the different logs at the end of a scenario, as commands."""
    return {tuple(commands(host)) for host in hosts(name).values()}


def reasons(name: str) -> set[why.Reason]:
    """Return the reasons of all events in a scenario."""
    records = play(name)[0].branch.records()
    return {because.reason for record in records for because in record.because}


def branches(name: str) -> tuple[Branch, Branch]:
    """The two branches of a comparison: with the problem, and without it."""
    with_problem, without = play(name)[0].history.branches
    return with_problem, without


def violated(name: str, branch: int) -> set[str]:
    """The properties that one branch of a scenario violates."""
    player, checker = play(name)
    of = player.history.branches[branch]
    return {violation.property.title for violation in checker.violations_at(of, len(of))}


def test_the_basic_scenarios_are_included() -> None:
    assert set(NAMES) >= {
        "quiet-cluster",
        "leader-crashes",
        "split-vote",
        "partition",
        "figure-7",
    }


@pytest.mark.parametrize("name", NAMES)
def test_all_expectations_of_a_shipped_scenario_are_true(name: str) -> None:
    assert play(name)[0].failures == []


@pytest.mark.parametrize("name", NAMES)
def test_each_action_of_a_shipped_scenario_has_an_effect(name: str) -> None:
    assert play(name)[0].notes == []


@pytest.mark.parametrize("name", NAMES)
def test_the_last_branch_of_a_shipped_scenario_violates_no_property(name: str) -> None:
    assert violated(name, -1) == set()


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_playing_a_shipped_scenario_twice_gives_the_same_trace(name: str) -> None:
    again = ScenarioRunner(read_scenario(name))
    again.play()
    assert trace_hash(again.history) == trace_hash(play(name)[0].history)


@pytest.mark.parametrize("name", NAMES)
def test_a_shipped_scenario_has_a_title_and_a_seed(name: str) -> None:
    scenario = read_scenario(name)
    assert scenario.title
    assert "seed=" in shipped_scenarios()[name].read_text(encoding="utf-8")


# Results of the scenarios


def test_the_quiet_cluster_needs_only_one_election() -> None:
    assert {host.server.current_term for host in hosts("quiet-cluster").values()} == {1}
    assert why.BACK_OFF not in reasons("quiet-cluster")


def test_all_logs_of_the_quiet_cluster_are_equal_and_committed() -> None:
    assert len(logs("quiet-cluster")) == 1
    for host in hosts("quiet-cluster").values():
        assert host.server.commit_index == host.server.log.last_index >= 9


def test_the_client_retries_the_entry_that_the_crashed_leader_lost() -> None:
    """The new leader may delete uncommitted entries (§5.3). The client then retries (§8)."""
    (log,) = logs("leader-crashes")
    assert [command for command in log if command] == ["x=1", "z=1", "y=1"]


def test_after_the_crash_of_the_leader_all_servers_reach_the_new_term() -> None:
    found = hosts("leader-crashes")
    (leader,) = (host for host in found.values() if isinstance(host.server.role, Leader))
    assert {host.server.current_term for host in found.values()} == {leader.server.current_term}
    assert leader.server.current_term >= 2
    assert why.REPLACE_ENTRIES in reasons("leader-crashes")


def test_the_new_leader_commits_a_request_after_a_single_election() -> None:
    up = [host for host in hosts("new-leader").values() if host.is_up]
    assert {host.server.current_term for host in up} == {2}
    assert "x=1" in {command for host in up for command in commands(host)}


def test_a_term_with_a_split_vote_has_no_leader() -> None:
    branch = play("split-vote")[0].branch
    led = {
        record.after.server.current_term
        for record in branch.records()
        if isinstance(record.after, Host) and isinstance(record.after.server.role, Leader)
    }
    assert 1 in led
    assert 2 not in led
    assert max(led) >= 3


def test_after_a_split_vote_requests_are_committed_again() -> None:
    up = [host for host in hosts("split-vote").values() if host.is_up]
    assert any("y=1" in commands(host) for host in up)


def test_after_the_partition_all_logs_are_equal_and_lack_the_uncommitted_entry() -> None:
    """The client may retry the lost entry, which then has a later term."""
    (log,) = logs("partition")
    assert "x=1" in log
    assert "y=1" in log
    for host in hosts("partition").values():
        assert all(
            entry.term > 1
            for entry in host.server.log
            if entry.command and entry.command.text == "y=0"
        )


def test_the_minority_commits_no_entries_during_the_partition() -> None:
    player = play("partition")[0]
    cut = player.bookmarks["cut in two"]
    before = player.history.host_at(cut.branch, 1, cut.count).server.commit_index
    for record in player.branch.records(cut.count):
        if record.part == 1 and isinstance(record.after, Host):
            if not isinstance(record.after.server.role, Leader):
                break
            assert record.after.server.commit_index == before
    else:
        pytest.fail("S1 was never deposed")


def test_the_scenario_of_figure_7_starts_with_the_logs_of_the_paper() -> None:
    start = play("figure-7")[0].history.start
    assert {n: terms(host) for n, host in start.hosts.items()} == {
        1: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
        2: [1, 1, 1, 4, 4, 5, 5, 6, 6],
        3: [1, 1, 1, 4],
        4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        6: [1, 1, 1, 4, 4, 4, 4],
        7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    }


@pytest.mark.parametrize(
    ("bookmark", "logs_of_paper", "leader", "term"),
    [
        ("(a)", "12 12 1 1 1", 1, 2),
        ("(b)", "12 12 1 1 13", 5, 3),
        ("(c)", "124 12 12 1 13", 1, 4),
        ("(d)", "13 13 13 13 13", 5, 5),
        ("(e)", "124 124 124 1 13", 1, 4),
    ],
)
def test_the_bookmarks_of_figure_8_have_the_logs_of_the_paper(
    bookmark: str, logs_of_paper: str, leader: int, term: int
) -> None:
    found = play("figure-8")[0].bookmarks[bookmark].state.hosts
    assert " ".join("".join(map(str, terms(host))) for host in found.values()) == logs_of_paper
    assert found[leader].is_up
    assert isinstance(found[leader].server.role, Leader)
    assert found[leader].server.current_term == term


def test_in_figure_7_all_servers_end_with_the_log_of_the_leader() -> None:
    """§5.3: the leader forces the followers' logs to duplicate its own."""
    for host in hosts("figure-7").values():
        assert terms(host) == [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]
        assert host.server.commit_index == 11


def test_in_figure_7_the_two_servers_with_more_up_to_date_logs_reject_the_candidate() -> None:
    """The log of S4 is longer, and the last term of S5 is higher (§5.4.1)."""
    player = play("figure-7")[0]
    state = player.history.state_at(player.branch, len(player.branch))
    assert {n for n in state.hosts if state.hosts[n].server.voted_for != 1} == {4, 5}


# The scenarios that compare two branches


def test_the_comparisons_are_the_scenarios_that_compare_two_branches() -> None:
    looks = {name: read_scenario(name).look for name in NAMES}
    assert {name for name, look in looks.items() if look and look.compared} == {*COMPARISONS}


@pytest.mark.parametrize("name", COMPARISONS)
def test_the_compared_branches_differ_in_only_one_action(name: str) -> None:
    def actions(branch: Branch) -> list[tuple[int, Action]]:
        return [
            (record.time_us, record.event.act)
            for record in branch.acts(0, len(branch))
            if isinstance(record.event, ActionPerformed)
            and not isinstance(record.event.act, SetOption | DisableVariant)
        ]

    with_problem, without = branches(name)
    assert actions(with_problem) == actions(without)
    assert len(list(without.acts(0, len(without)))) == len(actions(without)) + 1


@pytest.mark.parametrize("name", COMPARISONS)
def test_a_comparison_opens_before_the_last_action_of_both_branches(name: str) -> None:
    player = play(name)[0]
    assert player.look is not None
    for branch in branches(name):
        assert list(branch.acts(branch.count_at(player.look.time_us), len(branch)))


def led_terms(branch: Branch) -> set[int]:
    """The terms in which a server was the leader."""
    return {
        record.after.server.current_term
        for record in branch.records()
        if isinstance(record.after, Host) and isinstance(record.after.server.role, Leader)
    }


def test_a_returning_server_needs_another_election_only_without_pre_vote() -> None:
    """Dissertation §9.6."""
    disrupted, steady = branches("returning-server")
    assert len(led_terms(disrupted)) == 2
    assert led_terms(steady) == {1}


def test_only_a_leader_that_does_not_contact_a_majority_returns_an_old_value() -> None:
    """Dissertation §6.4."""
    assert violated("stale-read", 0) == {"Linearizability"}
    assert violated("stale-read", 1) == set()


def test_only_a_membership_change_in_one_step_loses_a_committed_entry() -> None:
    """§6, Figure 10."""
    assert "Committed Entries Kept" in violated("lost-entry", 0)
    assert violated("lost-entry", 1) == set()


def test_the_last_caption_of_the_storm_counts_its_faults_and_tickets() -> None:
    player, _ = play("storm")
    branch, (_, caption) = player.branch, player.captions[-1]
    faults = Counter(type(record.event.act) for record in branch.acts(0, len(branch)))
    tickets = [*filter(None, map(response_in, branch.records()))]
    counts = [faults[Crash], faults[Restart], faults[Partition], len(tickets)]
    assert [int(number) for number in re.findall(r"\d+", caption)] == counts


def test_each_server_has_the_seat_of_each_ticket_after_the_storm() -> None:
    tickets = filter(None, map(response_in, play("storm")[0].branch.records()))
    seats = {seat: passenger_of(command.text) for command, seat in tickets}
    assert len(seats) == 10
    for host in hosts("storm").values():
        assert dict(host.server.replica.values) == seats


# Golden traces


@pytest.mark.parametrize("name", GOLDEN)
def test_the_trace_matches_the_golden_file(name: str) -> None:
    """After an intended change, run ``python -m tests.golden.regenerate`` and check the diff."""
    assert trace_of(name).splitlines() == golden_path(name).read_text("utf-8").splitlines()
