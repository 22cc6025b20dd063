"""A story in which a server decides against Raft says so."""

import attrs
import pytest

from raftviz.core.explain.event_words.bug_text import WRONG_RULE
from raftviz.core.sim.staging import WATCHED_STORY
from raftviz.ui.stage.model.state import quieted, stage_state
from tests.core.sim.worlds import do
from tests.ui.stage.logs.tables import now
from tests.ui.stage.model.cards.scripts import after

ASKED = "cluster 3; timeout S1; run 5ms"


@pytest.mark.parametrize(("vote", "badge"), [("no", (WRONG_RULE,)), ("yes", ())])
def test_a_story_has_the_badge_after_a_wrong_decision(vote, badge):
    world = after(ASKED)
    do(world, f"decide RequestVote S1 -> S2 with vote {vote}")
    moment = attrs.evolve(now(world), staging=WATCHED_STORY)
    assert quieted(stage_state(moment)).backdrop.bug_words == badge
