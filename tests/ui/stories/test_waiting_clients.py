"""The ending of a too careful answer shows who still waits."""

import pytest

from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.teaching.decisions.played_consequence import of_decision
from tests.core.sim.whiteboards import COMMITTED, board
from tests.tools.consequences.decisions import decisions_in


@pytest.mark.usefixtures("qapp")
def test_only_the_leader_that_does_not_commit_has_a_note():
    session = board(COMMITTED)
    start, decision = next(
        (start, it) for start, it in decisions_in(session) if it.name == "commit" and it.right
    )
    found = result_of(find_consequence(session.checker, start, decision, 0))
    endings = of_decision(session, start, decision, found).endings
    assert [[row.server for row in it.table.rows if row.note] for it in endings] == [[1], []]
