"""Choose the pictures that show a part of a step, for a page that cannot simulate."""

from collections.abc import Iterator

import attrs

from raftviz.core.explain.captions.caption import caption_at
from raftviz.core.session.session import Session
from raftviz.core.session.staged_diagram import DiagramStop, diagram_of, with_diagram
from raftviz.core.session.stop_context import NO_STOP_CONTEXT, StopContext
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.staging import Staging
from raftviz.raft.sentences import Text
from raftviz.teaching.lessons.model.cases import CaseMove
from raftviz.teaching.lessons.running.open_questions import continued_question
from raftviz.teaching.lessons.running.passage_texts import is_same_moment
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import StepPart, WalkPosition
from raftviz.teaching.lessons.running.step_progress import shared_events
from raftviz.teaching.lessons.running.stop_contexts import answer_context, stop_context_of
from raftviz.teaching.lessons.sharing.picture_pages import PictureSide

_MOST_MILESTONES = 8
"""If more milestones lead to a result, only the most important ones get a picture."""


def resting_picture(session: Session, given_caption: Text = "") -> PictureSide:
    """Return what the window would show of a session."""
    return _picture(session, session.moment, session.lesson.stop_context(), given_caption)


def pictures_before(
    session: Session, first: int, end: Cursor, secrecy: Secrecy, staging: Staging
) -> Iterator[PictureSide]:
    """Yield the results of the moves or the milestones from the event ``first`` on, but not the end."""
    branch = end.branch
    if session.history.network_at(branch, end.count).is_whiteboard:
        counts = [*branch.act_numbers(first + 1, end.count)]
    else:
        milestones = session.milestones.told_between(branch, first, end.count - 1)
        milestones = sorted(milestones, key=lambda milestone: -milestone.priority)
        counts = [milestone.number + 1 for milestone in milestones[:_MOST_MILESTONES]]
    for count in sorted(counts):
        moment = Moment(session.history, branch, count, branch.time_at(count), secrecy, staging)
        yield _picture(session, moment, StopContext(count - 1, since=first))


def part_pictures(run: LessonRun, part: StepPart) -> Iterator[PictureSide]:
    """Yield the picture beside the texts of a part, and then the pictures that lead to its result."""
    session, start, result, answer = run.session, part.start, part.result, part.answer
    moment = Moment(
        session.history,
        result.branch,
        result.count,
        int(result.time_us),
        part.secrecy,
        part.staging,
    )
    if part.is_last:
        yield _picture(session, moment, _context_at(part.end))
        return
    yield _picture(session, start.moment, _context_at(start))
    first = shared_events(start.cursor, result.branch)
    # If the student decides for the same server again, the other servers would give the answer away.
    if answer and (continued := continued_question(part.end.state.current)):
        secrecy = part.end.moment.secrecy.with_viewpoint(continued.viewpoint_at(moment))
        is_same = is_same_moment(result, part.end.cursor) or secrecy.viewpoint is None
        seen = part.end.moment if is_same else attrs.evolve(moment, secrecy=secrecy)
        yield _picture(session, seen, stop_context_of(part.end.state.current, seen))
        return
    if diagram := diagram_of(moment):
        stop = DiagramStop.at(session, result, part.secrecy)
        moment = with_diagram(moment, attrs.evolve(diagram, stops=(stop,)))
    yield from pictures_before(session, first, result, part.secrecy, moment.staging)
    if not answer and result == part.end.cursor:
        yield _picture(session, part.end.moment, _context_at(part.end))
    elif answer and part.is_decided_by_event:
        yield _picture(session, moment, answer_context(answer.question, result, moment))
    else:
        yield _picture(session, moment, NO_STOP_CONTEXT if answer else StopContext(since=first))


def move_picture(session: Session, move: CaseMove, end: Moment) -> PictureSide:
    """Return the stage after a move of a case that is open at the moment ``end``. It has no sentence."""
    moment = attrs.evolve(end, count=move.end, time_us=end.branch.time_at(move.end))
    picture = _picture(session, with_diagram(moment, None), StopContext(since=move.first))
    return attrs.evolve(picture, phrase="", is_violation=False)


def _context_at(position: WalkPosition) -> StopContext:
    return stop_context_of(position.state.current, position.moment)


def _picture(
    session: Session, moment: Moment, context: StopContext, given_caption: Text = ""
) -> PictureSide:
    caption = caption_at(moment, session.milestones, context, given_caption)
    violations = session.checker.violations_at(moment.branch, moment.count)
    shown = () if moment.secrecy.hides_harm_on_stage(moment.count) else violations
    return PictureSide(
        moment, shown, caption.phrase, caption.headline.is_violation, caption.subject
    )
