"""Read the new events of the session, and mark the tasks that they finish.

In a challenge, a task counts only on a single branch, and only if the student has followed the rules.
"""

from collections.abc import Collection

from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.action import Action
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch
from raftviz.teaching.lessons.model.lesson import ChallengeRules
from raftviz.teaching.lessons.running.block_runner import BlockRunner
from raftviz.teaching.lessons.running.challenge import ActionCount, counted_events, is_in
from raftviz.teaching.lessons.running.question_runner import QuestionRunner
from raftviz.teaching.lessons.running.run_progress import RunProgress
from raftviz.teaching.lessons.running.slider_goals import positions_number, solution_of
from raftviz.teaching.lessons.running.step_progress import shared_events
from raftviz.tools.experiments.studies import Positions


class StepObserver:
    """Compares each event with the tasks of the current step. Only challenges have ``rules``."""

    def __init__(
        self,
        session: Session,
        progress: RunProgress,
        blocks: BlockRunner,
        questions: QuestionRunner,
        rules: ChallengeRules | None,
    ) -> None:
        self._session, self._progress, self._rules = session, progress, rules
        self._blocks, self._questions = blocks, questions
        self._seen: tuple[int, int] = (-1, -1)
        self.challenge_result: ActionCount | None = None
        """The actions with which the student last reached the goal of the challenge."""

    @property
    def _position(self) -> tuple[int, int]:
        return self._session.branch.number, self._session.count

    def skip_events(self) -> None:
        """Ignore the events before the displayed time, so that they finish no task."""
        self._seen = self._position

    def observe(self) -> bool:
        """Update the student's progress after new events or a change of the displayed time.

        Return whether the progress has changed.
        """
        if self._progress.current.is_done:
            self.skip_events()
            return False
        branch, count = self._position
        before_branch, before = self._seen
        first = before + 1 if branch == before_branch and count > before else count
        self.skip_events()
        line = self._session.branch
        changed = self._questions.reveal(has_played=branch == before_branch and count > before)
        # If an action of the lesson created a new branch, continue on this branch.
        # The lesson's own moves finish no task.
        if self._session.branch is not line or (changed and self._session.is_on_whiteboard):
            self._seen = branch, count = self._position
            first = count
        # A challenge must be solved on a single branch. So after a change to another branch,
        # check the events of this step from the beginning.
        if self._rules is not None and branch != before_branch:
            first = min(self._since, count)
        changed |= self.observe_states(first, count)
        return self._questions.check_assumptions() or changed

    @property
    def _since(self) -> int:
        """The number of events on the displayed branch before the student's part of the step."""
        return shared_events(self._progress.current.student_start, self._session.branch)

    def observe_states(self, first: int, last: int, view: type[StateCursor] = StateCursor) -> bool:
        """Check the tasks in the states after ``first`` to ``last`` events. Return whether any has changed."""
        session, step, at = self._session, self._progress.current, self._session.cursor
        changed = self._rules is not None and self._reopen_tasks()
        scenes = view(session.history, session.branch, first, self._since, session.checker)
        for number in range(first, last + 1):
            changed |= self._observe_state(scenes.at(number))
            if session.count != at.count and session.is_on_whiteboard:
                self.skip_events()  # The lesson has moved, so the other states are outdated.
                break
        if changed:
            step.log = step.log.plus("observe", at, session.cursor, first, last)
        return changed

    def _observe_state(self, scene: StateCursor) -> bool:
        step = self._progress.current
        changed = False
        for do in [*step.waiting_actions]:
            if do.when is not None and do.when.holds(scene):
                step.waiting_actions.remove(do)
                self._blocks.perform(do.statements)
                changed = True
        for at, task in step.current_tasks.items():
            if at in step.done_tasks or not task.condition.holds(scene):
                continue
            rules = self._rules
            # In a challenge, a task counts only if the student has followed the rules.
            if rules is None or not self.count_actions(*scene.place).obstacle(rules):
                self._progress.latest_success = Cursor(*scene.place, scene.time_us)
                step.done_tasks[at] = self._progress.latest_success
                changed = True
        if changed:
            self._blocks.advance()
            if self._rules is not None and step.is_done:
                self.challenge_result = self.count_actions(*scene.place)
        return changed

    def accept_measurements(self, tasks: Collection[int], positions: Positions = ()) -> None:
        """Finish the measurements with these indexes among the blocks of the step.

        ``positions`` meet the goal of sliders. Without them, use the solution, or raise ScriptError.
        """
        step = self._progress.current
        for task in tasks:
            number = 0
            if goal := step.slider_task:
                step.slider_positions = positions or solution_of(goal.study, goal.line)
                number = positions_number(goal.study, step.slider_positions)
            step.done_tasks[task] = at = self._session.cursor
            self._blocks.advance()
            step.log = step.log.plus("measure", at, self._session.cursor, task, number)

    # Check the solution of a challenge

    def count_actions(self, branch: Branch | None = None, count: int | None = None) -> ActionCount:
        """Count the student's actions in this step, up to a given event or up to the displayed time.

        The actions of the lesson do not count, except for those of the solution.
        """
        rules = self._rules or ChallengeRules()
        branch = branch or self._session.branch
        count = self._session.count if count is None else count
        first = shared_events(self._progress.current.start, branch)
        own, by_lesson = dict[int, Action](), False
        for number in reversed([*branch.act_numbers(first, count)]):
            event = branch[number].event
            is_solution = is_in(number, branch, self._blocks.solution_events)
            is_own = is_solution or not is_in(number, branch, self._blocks.lesson_events)
            if isinstance(event, ActionPerformed) and not event.note and is_own:
                own[number] = event.act
                by_lesson |= is_solution
        words = dict.fromkeys(word for act in own.values() for word in act.needed_permissions)
        forbidden = tuple(word for word in words if not rules.allows(word))
        if not rules.lists_moves:
            return ActionCount(len(own), forbidden, by_lesson)
        moves = counted_events(own, rules)
        start = self._progress.current.student_start
        leaves = shared_events(start, branch) < start.count
        return ActionCount(len(moves), forbidden, by_lesson, moves, leaves)

    def _reopen_tasks(self) -> bool:
        """If the student has gone back in time, mark the tasks that were finished later as unfinished.

        Return whether there were such tasks.
        """
        branch, count = self._session.branch, self._session.count
        tasks = self._progress.current.done_tasks
        lost = [
            at
            for at, done in tasks.items()
            if min(branch.shared_with(done.branch), count) < done.count
        ]
        for at in lost:
            del tasks[at]
            self._progress.current.note_passages(self._session.cursor, self._session.cursor)
        return bool(lost)
