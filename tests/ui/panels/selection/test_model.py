"""The rows of the inspector, and the fields that can be explained."""

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.session.selection import PickedClient, PickedServer
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.phrases import entries_text
from raftviz.ui.panels.selection.model import inspect
from tests.as_text import as_text
from tests.core.sim.worlds import a_world, do, led_by, wait
from tests.ui.worlds import leader as leader_of
from tests.ui.worlds import now, step_until


def test_every_value_with_an_explanation_was_set_by_an_event() -> None:
    world = led_by(1, 3)
    do(world, "request x=1 to S1", "request y=2 to S1")
    wait(world, "answered == 1")
    causality = CausalityIndex(world.history, world.branch)
    causality.extend()
    rows = [
        row
        for picked in (PickedServer(1), PickedServer(2), PickedClient(-1), PickedClient(-2))
        for shown in [as_text(inspect(now(world), picked))]
        for row in (*shown.rows, *(follower.match_index for follower in shown.followers))
        if row.field is not None
    ]
    assert len(rows) > 20
    for row in rows:
        assert row.field is not None
        assert event_of(causality, now(world), row.field) is not None, row.title


def test_initial_values_have_no_explanation() -> None:
    rows = as_text(inspect(now(a_world(3)), PickedServer(1))).rows
    assert [row.field.field for row in rows if row.field is not None] == ["timer", "durable"]


def test_a_leaders_row_about_a_follower_explains_its_match_index() -> None:
    rows = [
        row.match_index for row in as_text(inspect(now(led_by(1, 3)), PickedServer(1))).followers
    ]
    asked = [row.field for row in rows if row.field is not None]
    assert [field.of for field in asked if field.field == "match_index"] == [2, 3]


def test_the_cluster_page_says_when_no_majority_is_running() -> None:
    def leader(crashes: int) -> str:
        world = a_world(3)
        do(world, *(f"crash S{server}" for server in range(1, crashes + 1)))
        return next(
            row.text for row in as_text(inspect(now(world), None)).rows if row.title == "leader"
        )

    assert leader(1) == "none"
    assert "too few servers are running for a majority" in leader(2)


def test_only_a_running_leader_has_a_table_of_followers() -> None:
    world = led_by(1, 3)
    role = world.hosts[1].server.role
    table = as_text(inspect(now(world), PickedServer(1))).followers
    assert [(row.name, row.next_index.text, row.match_index.text) for row in table] == [
        (f"S{server}", str(role.next_index[server]), str(role.match_index[server]))
        for server in (2, 3)
    ]
    assert not as_text(inspect(now(world), PickedServer(2))).followers
    do(world, "crash S1")
    assert not as_text(inspect(now(world), PickedServer(1))).followers


def test_the_disk_names_the_entries_that_it_lacks() -> None:
    world = World.at(new_history(Settings(servers=3)))
    step_until(world, lambda it: any(host.server.log.last_index for host in it.hosts.values()))
    rows = as_text(inspect(now(world), PickedServer(leader_of(world)))).rows
    (disk,) = (row for row in rows if row.field and row.field.field == "durable")
    assert disk.text.endswith(str(entries_text(1, 1)))
