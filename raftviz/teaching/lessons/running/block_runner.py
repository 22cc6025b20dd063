"""Process the blocks of a step in order, and perform the actions that they contain."""

import attrs

from raftviz.core.scenario.runner import Failure
from raftviz.core.scenario.syntax_tree import NumberedStatement
from raftviz.core.session.moves import rests
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.whiteboard import REST_US
from raftviz.teaching.lessons.model.blocks import (
    Block,
    LessonAction,
    PlayedAction,
    Task,
    ViewDirective,
)
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.arrival import find_arrival
from raftviz.teaching.lessons.running.case_moves import case_moves
from raftviz.teaching.lessons.running.challenge import Part
from raftviz.teaching.lessons.running.run_progress import RunProgress


class BlockRunner:
    """Changes the session for the lesson, and remembers which events the lesson has caused."""

    def __init__(self, session: Session, progress: RunProgress) -> None:
        self._session, self._progress = session, progress
        self.view_directive: ViewDirective | None = None
        """The changes that the window should make for the lesson. When the window has made them,
        this is None.
        """
        self.lesson_events: list[Part] = []
        """Ranges of events that the lesson caused, not the student.

        Each range consists of a branch, the index of its first event, and the index after its last
        event.
        """
        self.solution_events: list[Part] = []
        """Ranges of events that happened while the lesson showed a solution. ``lesson_events``
        contains these ranges, too.
        """
        self.failures: list[Failure] = []
        """Checks in the lesson's statements and solutions that failed, because the lesson has an error."""

    def advance(self) -> None:
        """Process blocks until one of them waits for the student. Store the position that is then reached."""
        step, first = self._progress.current, self._progress.current.block_index
        reached = self._session.cursor
        while not step.is_done and self._process(step.step.blocks[step.block_index]):
            step.block_index += 1
        if step.block_index != first and (step.question is None or self._rests):
            self._finish_move()
        if self._pose() or step.block_index != first:
            step.position = self._session.cursor
        step.note_passages(reached, self._session.cursor)

    def play(self) -> Cursor | None:
        """Perform the action that waits for a click. Return the position before it, or None if none waits."""
        step, session = self._progress.current, self._session
        if (action := step.action_to_play) is None:
            return None
        self.return_to_lesson(f"step {self._progress.number + 1}")
        start = session.cursor
        self.perform(action.statements, ends_move=not step.leads_to_decision(step.block_index))
        played = Cursor(session.branch, start.count, start.time_us)
        step.block_index += 1
        step.position = session.cursor
        self.advance()
        step.log = step.log.plus("play", start, session.cursor)
        return played

    def finish_fix(self) -> None:
        """Go on after the open ``{fix}``, if there is one, because Raft's rule has held."""
        step = self._progress.current
        if step.open_fix is None:
            return
        self.return_to_lesson(f"step {self._progress.number + 1}")
        start = self._session.cursor
        step.block_index += 1
        self.advance()
        step.log = step.log.plus("fix", start, self._session.cursor)

    @property
    def _rests(self) -> bool:
        return self._session.is_on_whiteboard and rests(self._session.moment)

    def _finish_move(self) -> None:
        """On the whiteboard, go to the time of the next move. Only questions wait in the middle of a move."""
        session = self._session
        if not session.is_on_whiteboard:
            return
        if self._rests and session.time_us >= session.branch.time_at(session.count) + REST_US:
            return
        if not session.can_extend_branch:
            session.open_branch_without_undo("lesson")
        session.finish_move()

    def _pose(self) -> bool:
        """If the step has just reached a decision, run until its message is on its way, and return True.

        If it has reached a case, find the moves of this case.
        """
        step, session = self._progress.current, self._session
        question, start = step.question, session.cursor
        if isinstance(question, CaseQuestion) and step.block_index not in step.posed:
            moves = case_moves(session.moment, len(question.own_reasons))
            step.posed[step.block_index] = question.posed(moves)
        if not isinstance(question, DecisionQuestion) or step.block_index in step.posed:
            return False
        # A slide has already found the decision in its own run.
        arrival = None if question.decision else find_arrival(session.history, start, question)
        if arrival and (decision := arrival.decision_for(question)):
            # Each decision depends on terms, so it names them even if the step hides them.
            untaught, withholds = step.step.details.untaught - {"terms"}, step.step.precedes_fix
            decision = attrs.evolve(decision, untaught=untaught, withholds_rule=withholds)
            question = question.posed(decision, len(session.moment.servers))
            self.run_to(*arrival.on_its_way(start))
        step.posed[step.block_index] = question
        return True

    def run_to(self, count: int, time_us: int) -> None:
        """Simulate without any action until ``count`` events have happened, and show this time."""
        session = self._session
        if not session.can_extend_branch:
            session.open_branch_without_undo("lesson")
        for _ in range(count - session.count):
            session.step()
        session.restore_cursor(Cursor(session.branch, count, float(time_us)))

    def _process(self, block: Block) -> bool:
        """Process the current block. Return False if the block waits for the student."""
        step = self._progress.current
        if isinstance(block, Question):
            return step.is_revealed(step.block_index)
        if isinstance(block, PlayedAction | Fix):
            return False
        if isinstance(block, Task):
            if not step.current_tasks.keys() <= step.done_tasks.keys():
                return False
            step.block_index = max(step.current_tasks)
            self._finish_move()
        elif isinstance(block, ViewDirective):
            self.view_directive = block
        elif isinstance(block, LessonAction) and block.when is not None:
            step.waiting_actions.append(block)
        elif isinstance(block, LessonAction) and step.block_index not in step.early_blocks:
            self._finish_move()
            self.perform(block.statements, ends_move=not step.leads_to_decision(step.block_index))
        return True

    def perform(
        self,
        statements: tuple[NumberedStatement, ...],
        *,
        solving: bool = False,
        ends_move: bool = True,
    ) -> None:
        """Run statements of the lesson. ``solving`` says whether they belong to a solution."""
        session = self._session
        branch, count = session.branch, session.count
        self.failures += session.run_statements(statements, ends_move=ends_move)
        first = count if session.branch is branch else session.branch.fork
        self.lesson_events.append((session.branch, first, session.count))
        if solving:
            self.solution_events.append(self.lesson_events[-1])

    def repeat_view_directive(self) -> None:
        """Let the window repeat the latest changes that the current step asked for, such as opened panels."""
        reached = self._progress.current.step.blocks[: self._progress.current.block_index]
        directives = [block for block in reached if isinstance(block, ViewDirective)]
        self.view_directive = directives[-1] if directives else None

    def return_to_lesson(self, branch_name: str) -> None:
        """If the student has left the position that the lesson describes, go back to it on a new branch."""
        position = self._progress.current.position
        if self._session.cursor != position:
            self.open_branch(position, branch_name)

    def open_branch(self, cursor: Cursor, name: str) -> None:
        """Open a branch at this position. The student cannot undo this."""
        self._session.restore_cursor(cursor)
        self._session.open_branch_without_undo(name)
