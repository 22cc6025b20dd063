"""The symbols and words on the ring keep clear of each other."""

import attrs
import pytest

from raftviz.core.explain.majorities.argument import Argument, ServerGroup
from raftviz.core.explain.subject import SentenceSubject
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.sentences import say
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.ring.frames import cluster_picture
from tests.core.sim.whiteboards import board
from tests.ui.stage.ring.overlaps import overlaps, pauses

RING = 382, 551
"""The size of the ring in a window of 1366×768."""


@pytest.mark.long
@pytest.mark.parametrize("seed", [1, 3])
def test_in_the_pauses_of_a_long_run_only_lines_pass_behind_tallies(seed):
    rings = (cluster_picture(still_frame(moment), RING) for moment in pauses(seed, 30))
    assert {kind for ring in rings for kind in overlaps(ring)} <= {"tally on line"}


@pytest.mark.parametrize(("asked", "is_drawn"), [(set(), False), ({"majorities"}, True)])
def test_majorities_lie_over_a_tear_only_if_an_author_asks(asked, is_drawn):
    secrecy = Secrecy(details=USUAL_DETAILS | asked)
    moment = attrs.evolve(board("partition S1 S2").moment, secrecy=secrecy)
    argument = Argument((ServerGroup(frozenset({1, 2, 3}), "a majority"),), 0, say(""))
    ring = cluster_picture(still_frame(moment, (), SentenceSubject(argument=argument)), RING)
    assert bool(ring.groups) is is_drawn
