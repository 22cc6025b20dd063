"""Decide whether the sentence of a story's step can give away the answer to a later question."""

from raftviz.core.explain.events.milestone_text import milestone_words
from raftviz.core.session.milestone_index import Milestones
from raftviz.core.session.milestones import MilestoneKind as Kind
from raftviz.core.session.moves import last_move
from raftviz.core.session.session import Session
from raftviz.core.session.significance import after_main_event
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.types import SplitAction
from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.slides.story_steps import slide_moment, step_sentence

_COPIES = {Kind.FIRST_COPY, Kind.COPY, Kind.MAJORITY}

_TELLING_KINDS: dict[str, set[Kind | None]] = {
    d.VOTE: {Kind.VOTE, Kind.LOG_BEHIND, Kind.TIE},
    d.LEAD: {Kind.VOTE, Kind.LOG_BEHIND, Kind.TIE, Kind.WIN},
    d.STEP_DOWN: {Kind.STEP_DOWN, Kind.REPAIR},
    d.ACCEPT: {Kind.REPAIR, Kind.OVERWRITE},
    d.DELETE: {Kind.OVERWRITE},
    d.KEEP: {Kind.OVERWRITE, Kind.CATCH_UP, Kind.OTHER},
    d.COMMIT: {*_COPIES, Kind.COMMIT, Kind.OTHER, None},
    d.EXECUTE: {Kind.APPEND, Kind.COMMIT, Kind.DETOUR, Kind.OTHER},
    d.READ: {Kind.DETOUR, Kind.OTHER, None},
    d.SAVE: {Kind.ACTION, Kind.MAJORITY, None},
}
"""For each decision, the milestones whose sentences can state its rule. None stands for minor events."""

_BY_MAJORITY = (d.LEAD, d.COMMIT, d.READ)
"""The sentence about a partition says that a group needs a majority, which answers these decisions."""

_UNDECIDED = {*_COPIES, Kind.VOTE, Kind.LOG_BEHIND, Kind.TIE, Kind.OTHER, None}
"""The sentences about these events say what a result still needs, which helps to predict it."""

_DECIDED = {Kind.WIN, Kind.COMMIT, Kind.OVERWRITE}


def sentence_before(session: Session, cursor: Cursor, question: Question) -> str:
    """Return the sentence of a step. If it can give away the answer to a later question, return only facts."""
    step, milestones = slide_moment(session, cursor), session.milestones
    if not _gives_away(step, milestones, question):
        return step_sentence(session, cursor)
    told = after_main_event(step)
    milestone = milestones.at(told.branch, told.count - 1)
    if milestone and milestone.kind is Kind.COMMIT and not step.network.is_whiteboard:
        return str(milestone_words(milestone, told).sentence)  # The picture shows this commit.
    return step_sentence(session, cursor, is_before_vote=True)


def can_depend_on_majority(question: Question) -> bool:
    """Return whether a hint such as “cannot commit” can answer a question."""
    decision = question.decision if isinstance(question, DecisionQuestion) else None
    return decision is None or decision.name in _BY_MAJORITY


def asks_for_win(question: Question) -> bool:
    """Return whether a question asks if a candidate has enough votes."""
    decision = question.decision if isinstance(question, DecisionQuestion) else None
    return decision is not None and decision.name == d.LEAD


def _gives_away(step: Moment, milestones: Milestones, question: Question) -> bool:
    """Return whether the whole sentence of a step can state the rule or the result that a question asks for."""
    if not step.count:
        return False
    move = last_move(step)
    last = step.count if move else after_main_event(step).count
    first = move.first if move else last - 1
    told = milestones.between(step.branch, first, last)
    kinds: set[Kind | None] = {milestone.kind for milestone in told} or {None}
    if Kind.VIOLATION in kinds:  # Its sentence can name any rule.
        return True
    event = step.branch[first].event
    if isinstance(event, ActionPerformed) and isinstance(event.act, SplitAction):
        return can_depend_on_majority(question)
    if isinstance(question, DecisionQuestion) and question.decision:
        return bool(kinds & _TELLING_KINDS[question.decision.name])
    return bool(kinds & _UNDECIDED and not kinds & _DECIDED)
