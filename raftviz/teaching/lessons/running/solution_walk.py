"""Walk through the solution of a lesson, for slides, handouts and web pages.

Each part of the walk is a passage of a step (``passages.py``), with the positions of its solution.
The walk decides where the result of each part is visible, and what must stay secret there.

A part is simulated only when the caller asks for it, so that the window stays responsive.
"""

from collections.abc import Generator, Iterator

import attrs

from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.details import USUAL_DETAILS, Details
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.staging import Staging
from raftviz.raft.variants import VARIANTS
from raftviz.teaching.lessons.model.blocks import Block, Prose, ViewDirective
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.paper_text import rules_on_paper
from raftviz.teaching.lessons.running.deciding_event import stop_position
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.open_questions import secrecy_of, staging_of
from raftviz.teaching.lessons.running.run_progress import LessonState
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_diagrams import seen_with_result, step_diagram
from raftviz.teaching.lessons.running.step_progress import Answer


@attrs.frozen
class WalkPosition:
    """The session and the lesson after one change. ``moment`` hides what the window would hide there."""

    cursor: Cursor
    state: LessonState
    moment: Moment
    view_directive: ViewDirective | None


@attrs.frozen
class StepPart:
    """A student reads ``blocks`` at the first position. The solution then leads through the other positions."""

    blocks: tuple[Block, ...]
    positions: tuple[WalkPosition, ...]
    result: Cursor
    """The position that shows the answer, or what the actions have caused. The lesson can continue later."""
    secrecy: Secrecy
    """What must stay secret on the way to the result."""
    staging: Staging
    answer: Answer | None = None
    """The correct answer, if the last block is a question."""
    is_decided_by_event: bool = False
    """Whether the last event before ``result`` decides the question."""
    is_last: bool = False

    @property
    def start(self) -> WalkPosition:
        """The position at which the lesson waits."""
        return self.positions[0]

    @property
    def end(self) -> WalkPosition:
        """The position at which the next part begins."""
        return self.positions[-1]


def begin_steps(run: LessonRun, steps: range) -> Iterator[int]:
    """Begin each of these steps in a new run, and yield its index. The caller walks through the step."""
    for number in steps:
        if number == steps.start > 0:
            run.go(number)
        elif number and not run.next():
            run.begin(number)
        yield number


def walk_step(run: LessonRun) -> Iterator[StepPart]:
    """Solve the current step, and yield its parts. Raises ScriptError.

    If the solution does not finish the step, the last part has all open blocks.
    """
    positions, first = [_position(run)], 0
    for _ in run.solving(run.current.step):
        positions.append(_position(run))
        waiting, progress = positions[0].state.current, positions[-1].state.current
        last = waiting.last_open_block
        if progress.first_open_block > last:
            blocks = tuple(map(progress.block_at, range(first, last + 1)))
            yield _solved_part(run.session, blocks, tuple(positions))
            positions, first = positions[-1:], last + 1
    progress, end = positions[-1].state.current, positions[-1].moment
    blocks = (*progress.step.blocks[first:], *rules_on_paper(progress.step))
    yield StepPart(
        blocks, tuple(positions), progress.position, end.secrecy, end.staging, is_last=True
    )


def walk(run: LessonRun, steps: range) -> Iterator[StepPart]:
    """Yield the parts of these steps in a new run, up to the first unfinished step. Raises ScriptError."""
    for _ in begin_steps(run, steps):
        # An answer can reveal a bug, but a page can show the whole step before this answer.
        run.session.history.hidden_variants = hidden_variants(run.lesson, run.steps)
        yield from walk_step(run)
        if not run.current.is_done:
            return


def solving_lesson(
    lesson: Lesson, steps: int, level: Details = USUAL_DETAILS
) -> Generator[None, None, dict[int, StepPart]]:
    """Return the parts of the first ``steps`` steps, by the lines of their blocks. Raises ScriptError.

    Readers can see these parts in any order, so no moment names a bug.
    """
    run, parts = LessonRun(lesson), dict[int, StepPart]()
    run.session.spoilers.level = level
    for part in walk(run, range(steps)):
        parts |= {block.line: part for block in part.blocks if not isinstance(block, Prose)}
        yield
    run.session.history.hidden_variants = frozenset(VARIANTS)
    return parts


def _position(run: LessonRun) -> WalkPosition:
    session = run.session
    return WalkPosition(session.cursor, run.state, session.moment, run.blocks.view_directive)


def _solved_part(
    session: Session, blocks: tuple[Block, ...], positions: tuple[WalkPosition, ...]
) -> StepPart:
    start, progress = positions[0], positions[-1].state.current
    at = start.state.current.first_open_block
    if answer := progress.answers.get(at):
        deciding = stop_position(session.history, answer)
        result = deciding or Cursor(answer.branch, answer.count, answer.correct.time_us)
        secrecy = secrecy_of(
            progress,
            len(session.moment.servers),
            session.spoilers.details,
            session.spoilers.given,
        )
        seen = seen_with_result(progress, progress.step.passage_at(at))
        staging = staging_of(
            session.history, progress, diagram=step_diagram(session, progress, seen)
        )
        return StepPart(blocks, positions, result, secrecy, staging, answer, deciding is not None)
    result, branch = progress.position, progress.done_tasks.get(at, start.cursor).branch
    shared = max(start.cursor.count, result.branch.shared_with(branch))
    if result.branch is not branch and len(branch) > shared:  # A later block has gone back in time.
        result = Cursor(branch, len(branch), branch.time_at(len(branch)))
    return StepPart(blocks, positions, result, start.moment.secrecy, start.moment.staging)
