"""No index of a panel exists without its tables."""

from functools import partial

import pytest

from raftviz.core.session.branch_index import Indexes
from raftviz.core.sim.world import World
from raftviz.ui.panels.clients.model import Operations
from raftviz.ui.panels.plots.data_series import Measures
from raftviz.ui.stage.timeline.index import TimelineIndex
from tests.core.sim.worlds import do
from tests.ui.worlds import world

ROWS = {
    TimelineIndex: lambda index: index.legs.column("id").tolist(),
    Measures: lambda index: index.servers[1].column("event").tolist(),
    Operations: lambda index: [operation.text for operation in index.all],
}


@pytest.fixture(scope="module")
def child() -> World:
    """A branch without events of its own, after an election and a request."""
    seen = world(until_ms=600)
    do(seen, "request x=1")
    return World.at(seen.history, seen.branch, count=len(seen.branch), new_branch="child")


@pytest.mark.parametrize("kind", ROWS)
def test_a_new_index_has_the_rows_of_its_parent(child, kind) -> None:
    parent = kind(child.history, child.history.root, None)

    rows = ROWS[kind](kind(child.history, child.branch, parent))

    assert rows == ROWS[kind](parent) != []


@pytest.mark.parametrize("kind", ROWS)
def test_a_panel_gets_only_indexes_that_have_read_all_events(child, kind) -> None:
    indexes = Indexes(partial(kind, child.history))

    assert indexes.of(child.history.root).read == len(child.history.root)
