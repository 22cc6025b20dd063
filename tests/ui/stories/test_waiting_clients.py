"""The ending of a too careful answer shows who still waits."""

import pytest

from raftviz.core.sim.decisions.decision import NO
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.stage.model.ring import shown_clients
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.teaching.student_decisions.decision_stories import decision_story
from raftviz.ui.teaching.student_decisions.played_consequence import of_decision
from tests.core.sim.whiteboards import COMMITTED, board
from tests.teaching.lessons.lesson_steps import step_of
from tests.tools.consequences.decisions import decisions_in

pytestmark = pytest.mark.usefixtures("qapp")


def story_without_commit(moves):
    session = board(moves)
    start, decision = next(
        (start, it) for start, it in decisions_in(session) if it.name == "commit" and it.right
    )
    found = result_of(find_consequence(session.checker, start, decision, 0))
    return of_decision(session, start, decision, found)


def test_a_crowded_stage_shows_all_clients_that_still_wait():
    requests = "".join(f"request x={number} to S1 from C{number}; " for number in range(1, 7))
    run = story_without_commit(f"elect S1 with S2 S3; {requests}copy S1 -> S2 S3").run
    run.finish(-1)
    assert len(shown_clients(stage_state(run.moment), named=())) == 6


def test_only_the_leader_that_does_not_commit_has_a_note():
    endings = story_without_commit(COMMITTED).endings
    assert [[row.server for row in it.table.rows if row.note] for it in endings] == [[1], []]


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
def test_the_note_stays_at_the_server_where_the_passengers_have_booked():
    run = step_of("who-may-lead", "s2-needs-your-vote")
    decision = run.current.open_decision
    start = run.questions.answer(decision.right).asked_at
    yours, _ = result_of(decision_story(run.session, decision, start, NO)).endings
    assert [row.server for row in yours.table.rows if row.note] == [5]
