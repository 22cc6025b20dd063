"""A dense story loses its repeated labels, and nothing else."""

import pytest

from raftviz.ui.stage.diagram.events.comparison import compared
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.diagram.sheets import story_scopes


def panels(only=None):
    drafts = [*map(DiagramDraft, compared(*story_scopes("commit_any_term")))]
    return lay_out(drafts, 1500, 700, DiagramSizes(FixedTypeface(), 13), only).panels


def has_labeled_win(panel):
    return any(note.text.startswith("wins") for it in panel.places.marks for note, _ in it.notes)


def test_a_win_of_both_runs_has_its_label_only_above():
    assert [*map(has_labeled_win, panels())] == [True, False]


@pytest.mark.parametrize("side", [0, 1])
def test_a_run_that_is_shown_alone_keeps_the_labels_of_its_results(side):
    assert has_labeled_win(*panels(side))


def test_the_decision_keeps_its_label_in_both_runs():
    for places in (panel.places for panel in panels()):
        assert any(it.notes for it in places.marks if places.diagram.scope.is_focus(*it.mark.spot))
