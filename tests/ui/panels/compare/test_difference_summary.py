"""The summary and the groups of differences between two branches."""

from raftviz.core.explain.wordings.bug_text import title_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.ui.panels.compare.difference_summary import (
    COMMITS,
    IDENTICAL,
    LEADERS,
    LOGS,
    NETWORK_SETTINGS,
    ONLY_TIMERS_DIFFER,
    REQUESTS,
    Sides,
    difference_groups,
    summary,
)
from tests.core.sim.worlds import a_world, do, led_by, run

SIDES = Sides("main", "other")


def two_worlds() -> tuple[World, World]:
    """Create two branches of a cluster with the leader S1. They have no events yet."""
    world = led_by(1)
    return world, World.at(
        world.history, world.branch, time_us=world.time_us, new_branch=SIDES.right
    )


def moment(world: World) -> Moment:
    return Moment(world.history, world.branch, len(world.branch), world.time_us)


def sentence(left: World, right: World, *, have_diverged: bool = True) -> str:
    here, there = moment(left), moment(right)
    groups = difference_groups(here, there)
    return str(summary(here, there, groups, SIDES, have_diverged=have_diverged))


def group(left: World, right: World, title: str) -> list[tuple[str, str, str]]:
    rows = difference_groups(moment(left), moment(right)).get(title, ())
    return [(row.title, row.left, row.right) for row in rows]


def test_the_summary_begins_with_the_leaders() -> None:
    left, right = two_worlds()
    do(left, "request x=1")
    run(left, 100)
    do(right, "crash S1")
    assert (
        sentence(left, right)
        == "In “main”, S1 is the leader of term 1; in “other”, no server is the leader."
    )


def test_a_leader_without_a_majority_is_not_called_the_leader() -> None:
    left, right = two_worlds()
    do(right, "partition S1")
    assert sentence(left, right).endswith("in “other”, S1 leads term 1 without a majority.")


def test_with_equal_leaders_the_summary_counts_committed_entries() -> None:
    left, right = two_worlds()
    do(left, "request x=1")
    do(right, "crash S2")
    run(left, 100)
    run(right, 100)
    assert sentence(left, right) == (
        "In “main”, 2 entries are committed; in “other”, 1 entry is committed."
    )


def test_the_summary_counts_entries_that_only_a_crashed_leader_knew_to_be_committed() -> None:
    left, right = two_worlds()
    do(left, "request x=1 to S1")
    while left.hosts[1].server.commit_index < 2:
        left.step()
    do(left, "crash S1")
    do(right, "crash S1")
    assert sentence(left, right).startswith("In “main”, 2 entries are committed;")


def test_with_equal_commits_the_summary_names_crashed_servers() -> None:
    left, right = two_worlds()
    do(right, "crash S2")
    assert (
        sentence(left, right) == "In “main”, all servers are running; in “other”, S2 has crashed."
    )


def test_otherwise_the_summary_is_the_first_difference_of_the_list() -> None:
    left, right = two_worlds()
    do(left, "request x=1 to S1")
    while left.hosts[1].server.log.last_index < 2:
        left.step()
    assert (
        sentence(left, right) == "From entry 2, S1 has x=1 (term 1) in “main” and none in “other”."
    )


def test_identical_branches_are_reported_as_identical() -> None:
    left, right = two_worlds()
    assert sentence(left, right, have_diverged=False) == IDENTICAL


def test_after_equal_states_only_timers_and_messages_can_differ() -> None:
    left, right = two_worlds()
    run(left, 5)
    assert sentence(left, right) == ONLY_TIMERS_DIFFER


def test_a_server_that_crashed_in_one_branch_differs_in_its_role_and_log_only() -> None:
    left, right = two_worlds()
    do(right, "crash S1")
    shown = difference_groups(moment(left), moment(right))
    assert list(shown) == [LEADERS]
    assert group(left, right, LEADERS) == [("S1", "leader of term 1", "crashed")]


def test_servers_with_the_same_difference_share_a_row() -> None:
    left, right = two_worlds()
    do(left, "request x=1")
    run(left, 200)
    servers = "S1, S2, S3, S4 and S5"
    assert group(left, right, COMMITS) == [(servers, "commitIndex 2", "commitIndex 1")]
    assert group(left, right, LOGS) == [(f"{servers}, from entry 2", "x=1 (term 1)", "none")]


def test_long_differences_between_logs_are_shortened() -> None:
    left, right = two_worlds()
    for number in range(5):
        do(left, f"request x={number} to S1")
        run(left, 50)
    ((_, here, _),) = group(left, right, LOGS)
    assert here.endswith("x=2 (term 1) and 2 more")


def test_a_partition_names_its_sides() -> None:
    left, right = two_worlds()
    do(left, "partition S1 S2 | S3 S4 S5")
    assert group(left, right, NETWORK_SETTINGS) == [
        ("partition", "S1 and S2 | S3, S4 and S5", "none")
    ]


def test_the_summary_begins_with_a_property_that_only_one_branch_violates() -> None:
    left, right = two_worlds()
    do(right, "crash S1")
    here, there = moment(left), moment(right)
    groups = difference_groups(here, there)
    text = str(summary(here, there, groups, SIDES, ("Log Matching", ""), have_diverged=True))
    assert text.startswith("In “main”, Log Matching is violated; ")


def test_a_client_that_waits_differs_from_a_client_with_a_response() -> None:
    left, right = two_worlds()
    for world in (left, right):
        do(world, "request x=1 to S1")
    run(left, 100)
    ((client, here, there),) = group(left, right, REQUESTS)
    assert client == "C1"
    assert "ok" in here
    assert "x=1" in there


def test_clients_with_different_responses_differ() -> None:
    left, right = two_worlds()
    do(left, "request x=1 to S1")
    do(right, "request get x to S1")
    for world in (left, right):
        run(world, 100)
    assert len(group(left, right, REQUESTS)) == 1


def test_a_bug_in_one_branch_appears_with_its_title() -> None:
    world = a_world()
    other = World.at(world.history, world.branch, new_branch="other")
    do(other, "variant-on no_log_check")
    left, right = (Moment(w.history, w.branch, len(w.branch), 0) for w in (world, other))
    sides, groups = Sides.named("main", "other"), difference_groups(left, right)
    told = str(summary(left, right, groups, sides, have_diverged=True))
    assert title_of("no_log_check") in told
    assert "no_log_check" not in told
