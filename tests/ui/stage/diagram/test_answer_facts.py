"""In seeded runs with faults and extensions, the diagram of each answer of *Why?* has its evidence."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.questions import all_questions
from raftviz.ui.stage.diagram.events.causes import why_scope
from tests.ui.stage.diagram import oracle
from tests.ui.stage.diagram.sheets import (
    WHOLE_WIDTH,
    in_recording,
    labels_of,
    moment_at,
    of_correct_raft,
    on_clock,
    on_whiteboard,
    sheet_of,
)


def scopes_in(run):
    causality = CausalityIndex(run.end.history, run.end.branch)
    for now in (moment_at(run.end, run.end.count // 2), run.end):
        for question in all_questions(causality, now):
            if answer := answer_for(causality, now, question.subject, None):
                yield why_scope(now, answer)


def drawn_events(places):
    """Return the events of the marks and arrows. Among rivals, a refusal's pill stands for its messages."""
    arrows = [placed.arrow for placed in places.arrows]
    arrows += (arrow for arrow in places.diagram.arrows if arrow.is_implied)
    ends = {at for it in arrows for at in (it.origin, it.flight.cause, it.end)}
    return ends | {placed.mark.number for placed in places.marks if not placed.mark.covered}


@pytest.mark.long
@pytest.mark.parametrize("run", [on_clock, of_correct_raft, on_whiteboard, in_recording])
@pytest.mark.parametrize("seed", range(4))
def test_each_cited_event_and_each_line_is_drawn_and_nothing_is_covered(run, seed):
    scopes = [*scopes_in(run(seed))]
    assert scopes
    for scope in scopes:
        sheet = sheet_of(scope, width=WHOLE_WIDTH)
        (panel,) = sheet.panels
        assert drawn_events(panel.places) >= scope.cited.events, str(scope.cited.answer.question)
        oracle.check_covering(panel.places)
        text = " ".join(label.text for label in labels_of(sheet))
        for line in (*scope.cited.lines, *scope.cited.steps):
            assert str(line.text).replace(" ", "") in text.replace(" ", "")
