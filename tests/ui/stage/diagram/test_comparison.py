"""Two diagrams differ only where their runs do."""

import attrs
import pytest

from raftviz.core.sim.secrecy.rules import NO_SECRETS, OPEN_QUESTION
from raftviz.ui.stage.diagram.events.comparison import compared
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.diagram.sheets import story_scopes


@pytest.mark.parametrize(("secrecy", "is_told"), [(NO_SECRETS, True), (OPEN_QUESTION, False)])
def test_a_differing_field_is_named_unless_a_question_is_open(secrecy, is_told):
    yours, _ = compared(*story_scopes("last_index_off_by_one"))
    marks = DiagramDraft(yours.until(attrs.evolve(yours.end, secrecy=secrecy))).marks
    assert any("sends lastLogIndex 0" in mark.words for mark in marks) == is_told


@pytest.mark.parametrize("bug", ["commit_any_term", "no_log_check"])
def test_diagrams_that_are_shown_in_turn_have_the_same_past(bug):
    drafts = [*map(DiagramDraft, compared(*story_scopes(bug)))]
    pasts = []
    for side in 0, 1:
        (panel,) = lay_out(drafts, 1500, 400, DiagramSizes(FixedTypeface(), 13), side).panels
        diagram = panel.places.diagram
        assert diagram.scope is drafts[side].scope
        pasts.append({it.flight.id for it in diagram.arrows if it.origin < diagram.scope.focus})
    assert pasts[0] == pasts[1] != set()
