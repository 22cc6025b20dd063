"""Tells a step of a lesson as a series of still pictures, for a page that cannot simulate."""

from collections.abc import Iterator
from itertools import chain

import attrs

from raftviz.core.explain.point import StagePoint, point_at, resting_point
from raftviz.core.properties.properties import Violation
from raftviz.core.session.concern import NO_CONCERN, Concern
from raftviz.core.session.selection import Picked
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy import Secrecy
from raftviz.raft.sentences import Text
from raftviz.teaching.lessons.blocks import Block, Prose, ViewDirective
from raftviz.teaching.lessons.highlights import highlighted_objects
from raftviz.teaching.lessons.running.concerns import answer_concern
from raftviz.teaching.lessons.running.deciding_event import stop_position
from raftviz.teaching.lessons.running.open_questions import continued_question, secrecy_of
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer

_MOST_STILLS = 8
"""A film with more milestones shows only the most important ones before its end."""


@attrs.frozen
class Still:
    """A moment with its sentence."""

    moment: Moment
    point: StagePoint
    violations: tuple[Violation, ...]
    highlighted: frozenset[Picked] = frozenset()


@attrs.frozen
class StepPart:
    """The student reads ``blocks`` at the picture ``rest``. After an answer or a click, ``film`` plays.

    If the last block is a question, ``answer`` is its correct answer.
    """

    blocks: tuple[Block, ...]
    rest: Still
    film: tuple[Still, ...] = ()
    answer: Answer | None = None


def shown_still(session: Session, caption: Text = "") -> Still:
    """Return what the window would show of a session."""
    return Still(session.moment, resting_point(session, caption), tuple(session.violations))


def stills_before(session: Session, first: int, end: Cursor, secrecy: Secrecy) -> Iterator[Still]:
    """Yield the results of the moves or the milestones from the event ``first`` on, but not the end."""
    branch = end.branch
    if session.history.network_at(branch, end.count).is_whiteboard:
        counts = [*branch.act_numbers(first + 1, end.count)]
    else:
        told = session.milestones.told_between(branch, first, end.count - 1)
        told = sorted(told, key=lambda milestone: -milestone.weight)[:_MOST_STILLS]
        counts = [milestone.number + 1 for milestone in told]
    for count in sorted(counts):
        position = Cursor(branch, count, branch.time_at(count))
        yield _still(session, _moment(session, position, secrecy), Concern(count - 1, since=first))


def step_parts(run: LessonRun) -> Iterator[StepPart]:
    """Solve the current step, and yield its parts. The last one has only texts. Raises ScriptError."""
    step, session = run.current, run.session
    blocks, first = step.step.blocks, 0
    solving = run.solving(step.step)
    while not step.is_done:
        at, rest = (
            step.first_open_block,
            _with_highlights(shown_still(session), run.blocks.view_directive),
        )
        # A text between two tasks can tell the result of the first one.
        tasks = (task for task in step.current_tasks if not _has_prose(blocks[at:task]))
        last = max(tasks, default=at)
        if not any(step.first_open_block > last for _ in chain(solving, [None])):
            break  # The step has no solution.
        answer = step.answers.get(at)
        film = _answer_film(run, answer) if answer else _action_film(run, rest.moment, at)
        yield StepPart(blocks[first : last + 1], rest, tuple(film), answer)
        first = last + 1
    for _ in solving:
        pass
    end = _still(session, _moment(session, step.position, run.secrecy), session.concern())
    yield StepPart(blocks[first:], _with_highlights(end, run.blocks.view_directive))


def _has_prose(blocks: tuple[Block, ...]) -> bool:
    return any(isinstance(block, Prose) for block in blocks)


def _with_highlights(still: Still, watch: ViewDirective | None) -> Still:
    names = (*watch.highlight, *watch.select) if watch else ()
    return attrs.evolve(still, highlighted=frozenset(highlighted_objects(names, still.moment)))


def _answer_film(run: LessonRun, answer: Answer) -> Iterator[Still]:
    session, step = run.session, run.current
    secrecy = secrecy_of(step, run.lesson.settings.servers, session.spoilers.details)
    if continued_question(step):  # The other servers would answer the next question.
        yield shown_still(session)
        return
    stop = stop_position(session.history, answer)
    end = stop or Cursor(answer.branch, answer.count, answer.correct.time_us)
    moment = _moment(session, end, secrecy)
    yield from stills_before(session, answer.asked_at.count, end, secrecy)
    concern = answer_concern(answer.question, stop, moment) if stop else NO_CONCERN
    yield _still(session, moment, concern)


def _action_film(run: LessonRun, start: Moment, at: int) -> Iterator[Still]:
    """Yield the film of a ``{play}``, or of the solution of the tasks from the block ``at`` on."""
    session, step = run.session, run.current
    end = step.position
    branch = step.done_tasks[at].branch if at in step.done_tasks else start.branch
    if end.branch is not branch and len(branch) > max(start.count, end.branch.shared_with(branch)):
        # A later block has gone back in time.
        end = Cursor(branch, len(branch), branch.time_at(len(branch)))
    first = min(start.count, start.branch.shared_with(end.branch))
    yield from stills_before(session, first, end, start.secrecy)
    if end == session.cursor:
        yield shown_still(session)
    else:
        yield _still(session, _moment(session, end, start.secrecy), Concern(since=first))


def _moment(session: Session, position: Cursor, secrecy: Secrecy) -> Moment:
    return Moment(session.history, position.branch, position.count, int(position.time_us), secrecy)


def _still(session: Session, moment: Moment, concern: Concern) -> Still:
    violations = session.checker.violations_at(moment.branch, moment.count)
    return Still(moment, point_at(moment, session.milestones, concern), tuple(violations))
