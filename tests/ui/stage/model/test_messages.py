"""What the ring shows of a message."""

import attrs
import pytest

from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.events import Lost
from raftviz.core.sim.secrecy import Secrecy
from raftviz.ui.stage.model.messages import lost_message
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import played
from tests.ui.worlds import now


@pytest.mark.parametrize("hidden", [set(), {"roles", "terms", "votes"}])
def test_a_lost_vote_request_has_a_cross_only_if_elections_are_shown(hidden):
    moment = now(played("cluster 3\ncut S1 -> S2\ntimeout S1\nrun 40ms").world)
    loss = next(at for at in range(moment.count) if isinstance(moment.branch[at].event, Lost))
    state = stage_state(attrs.evolve(moment, secrecy=Secrecy(details=USUAL_DETAILS - hidden)))

    assert (lost_message(state, loss, has_words=True) is None) == bool(hidden)
