"""The headline of a step, its check, its outline, its line of *History* and *Why?* have one subject."""

import pytest

from raftviz.core.explain.captions.point import shown_point
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.topics import own_answer
from raftviz.core.explain.wordings.clauses import subject_name
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim.actions.variants import EnableVariant
from raftviz.core.sim.events import Acted, Lost
from raftviz.ui.panels.history.model import HistoryModel
from tests.core.explain.answer_texts import cited_events
from tests.core.session.stepped_runs import random_steps

BUGS = (
    "",
    "no_log_check",
    "",
    "vote_never_saved",
    "follower_deletes_uncommitted",
    "wins: votes >= 2",
)


def steps(seed):
    """Yield the session and its point after each step of a run with faults, and often with a bug."""
    for place, (session, _) in enumerate(random_steps(seed)):
        if not place and (bug := BUGS[seed % len(BUGS)]):
            session.dispatch(EnableVariant(bug))
        yield session, shown_point(session, session.told_moment)


def strays(session, point, history):
    """Yield the parts of the window that are about something else than the headline."""
    number, record = point.explained.count - 1, point.explained.last
    first = point.phrase.items[0]
    if not (point.headline.violation or isinstance(record.event, Acted | Lost)):
        name = subject_name(first) or first
        actors = name.servers | name.clients
        if record.part not in actors:  # The caption shows the check of this record.
            yield "check"
        if not {record.part} <= {*point.subject.actors} <= actors:
            yield "outline"
    session.milestones.newest(session.branch, session.count)  # The window reads in the background.
    history.update(session)
    rows, count = history.marked_rows(session, point)
    marked = [row for row in rows if row.is_line and row.number < count][-1]
    if marked.number != number:
        yield "history"


@pytest.mark.long
@pytest.mark.parametrize("seed", range(12))
def test_each_step_has_one_subject(seed):
    history, causality = HistoryModel(), None
    for session, point in steps(seed):
        assert not [*strays(session, point, history)], str(point.phrase)
        causality = causality or CausalityIndex(session.history, session.branch)
        answer = answer_for(causality, session.moment, PickedEvent(point.event), session.checker)
        assert point.subject.number == point.event, str(point.phrase)
        assert point.event in (answer.event, *cited_events(answer), *answer.blamed), str(
            point.phrase
        )
        if point.headline.reason and not own_answer(
            RunPast(causality, session.moment), point.event
        ):
            assert {*point.subject.actors} <= answer.question.servers | answer.question.clients
