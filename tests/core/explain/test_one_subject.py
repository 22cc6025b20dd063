"""The headline of a step, its check, its outline, its line of *History* and *Why?* have one subject."""

import pytest

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.event_words.clauses import subject_name
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.topics import TOPICS, own_answer
from raftviz.core.session.selection import PickedEvent, QuestionKind
from raftviz.core.sim.actions.variants import EnableVariant
from raftviz.core.sim.events import ActionPerformed, Lost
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
    """Yield the session and its caption after each step of a run with faults, and often with a bug."""
    for place, (session, _) in enumerate(random_steps(seed)):
        if not place and (bug := BUGS[seed % len(BUGS)]):
            session.dispatch(EnableVariant(bug))
        yield session, shown_caption(session, session.told_moment)


def strays(session, caption, history):
    """Yield the parts of the window that are about something else than the headline."""
    number, record = caption.explained.count - 1, caption.explained.last
    first = caption.phrase.items[0]
    if not (caption.headline.violation or isinstance(record.event, ActionPerformed | Lost)):
        name = subject_name(first) or first
        actors = name.servers | name.clients
        if record.part not in actors:  # The caption shows the check of this record.
            yield "check"
        if not {record.part} <= {*caption.subject.actors} <= actors:
            yield "outline"
    session.milestones.newest(session.branch, session.count)  # The window reads in the background.
    history.update(session)
    rows, count = history.marked_rows(session, caption)
    marked = [row for row in rows if row.is_line and row.number < count][-1]
    if marked.number != number:
        yield "history"


OF_A_COURSE = QuestionKind.WAITS, QuestionKind.RESULT, QuestionKind.REPEATED, QuestionKind.FAULT
"""These questions are about a whole request or fault, which another of its events can decide."""


def own_question(past, number):
    asked = ((topic, topic.about_event(past, number)) for topic in TOPICS)
    return next(picked for topic, picked in asked if picked and topic.answer(past, picked))


@pytest.mark.long
@pytest.mark.parametrize("seed", range(12))
def test_each_step_has_one_subject(seed):
    history, causality = HistoryModel(), None
    for session, caption in steps(seed):
        assert not [*strays(session, caption, history)], str(caption.phrase)
        causality = causality or CausalityIndex(session.history, session.branch)
        answer = answer_for(causality, session.moment, PickedEvent(caption.event), session.checker)
        assert caption.subject.number == caption.event, str(caption.phrase)
        past = RunPast(causality, session.moment)
        own = own_answer(past, caption.event) and own_question(past, caption.event)
        if own and own.kind in OF_A_COURSE and answer.event != caption.event:
            assert caption.event in cited_events(answer), str(caption.phrase)
        else:
            assert answer.event == caption.event, str(caption.phrase)
        actors, named = {*caption.subject.actors}, answer.question.servers | answer.question.clients
        if caption.headline.reason and not own:
            assert actors <= named, str(caption.phrase)
        elif caption.headline.reason and own.kind not in OF_A_COURSE:
            assert actors & named, str(caption.phrase)  # A caption tells alike events together.
