"""The diagram names the actions on sites."""

import pytest

from raftviz.ui.stage.diagram.events.model import NETWORK
from raftviz.ui.stage.diagram.events.silences import TimedDraft
from tests.core.sim.placements import THREE_SITES
from tests.core.sim.worlds import HEAD
from tests.ui.stage.diagram.sheets import after_script, scope_of


@pytest.mark.parametrize(
    ("actions", "names"),
    [
        ("crash Oslo", ["crash all servers in Oslo"]),
        ("isolate S3", ["partition: S3"]),
        ("isolate Oslo\nisolate Rome\nheal", ["isolate Oslo", "isolate Rome", "partition heals"]),
        ("place S3 in Rome", ["move S3 to Rome"]),
    ],
)
def test_an_action_on_a_site_has_one_name(actions, names):
    draft = TimedDraft(scope_of(after_script(f"{HEAD}{THREE_SITES}run 10ms\n{actions}")))
    assert [it.text for mark in draft.marks if mark.lane == NETWORK for it in mark.notes] == names
