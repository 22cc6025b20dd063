"""The diagrams of two branches show which vote was lost, and that the others were not."""

import attrs
import pytest

from raftviz.raft.messages import RequestVoteResponse
from raftviz.ui.stage.diagram.events.branches import forked
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.folding import columns_of
from tests.ui.stage.diagram.sheets import after_script, sheet_of

ELECTION = "raft 1\ncluster 5 latency=10ms disk=0ms\ntimeout S3\nrun 15ms\n"


@pytest.fixture
def places():
    rests = "drop RequestVoteResponse S5 -> S3\nrun 40ms", "run 40ms"
    scopes = (DiagramScope(after_script(ELECTION + rest).moment) for rest in rests)
    return sheet_of(*forked(*scopes, after_script(ELECTION).count), width=1300).panels[0].places


def votes(places):
    arrows = (it for it in places.arrows if type(it.arrow.flight.message) is RequestVoteResponse)
    return {it.arrow.flight.source: it for it in arrows}


def test_a_vote_that_comes_too_late_has_an_arrow(places):
    assert votes(places).keys() == {1, 2, 4, 5}


def test_the_cross_of_a_lost_vote_stays_away_from_the_other_votes(places):
    assert places.ys[4] < votes(places)[5].path[-1][1] < places.ys[5]


def test_no_comb_moves_an_event_before_the_fork(places):
    fork = sorted(vote.arrow.origin for vote in votes(places).values())[2]
    diagram = attrs.evolve(places.diagram, scope=attrs.evolve(places.diagram.scope, fork=fork))
    for column in columns_of(diagram, (), is_tight=False):
        assert len({station.spot[0] < fork for station in column}) == 1
