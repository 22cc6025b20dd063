"""Store the answers to the questions of a step, and show each correct answer when it is certain."""

from collections.abc import Callable

from raftviz.core.properties.properties import Violation
from raftviz.core.scenario.syntax_tree import NumberedStatement
from raftviz.core.session.session import Session
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.blocks import LessonAction, PlayedAction
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.arrival import decided
from raftviz.teaching.lessons.running.assumptions import AssumptionGuard
from raftviz.teaching.lessons.running.block_runner import BlockRunner
from raftviz.teaching.lessons.running.correct_answer import CorrectAnswer, find_correct_answer
from raftviz.teaching.lessons.running.run_progress import RunProgress
from raftviz.teaching.lessons.running.step_progress import Answer, Poll, WrongTry, shared_events


class QuestionRunner:
    """Leads from the student's answer to the moment at which the simulation shows the correct answer."""

    def __init__(
        self, session: Session, progress: RunProgress, blocks: BlockRunner, guard: AssumptionGuard
    ) -> None:
        self._session, self._progress, self._blocks, self._guard = session, progress, blocks, guard

    def answer(
        self,
        value: float,
        poll: Poll | None = None,
        *,
        by_lesson: bool = False,
        may_retry: bool = False,
        has_story: Callable[[Answer], bool] = lambda _: False,
    ) -> Answer | None:
        """Store the student's answer, and find the correct answer.

        The student sees the correct answer as soon as the simulation shows it. If a class answers
        together, ``poll`` contains the number of students for each answer.

        If the student has performed an action since the question was asked, the correct answer
        takes this action into account. Otherwise, go back to the time of the question. A question
        about a hidden bug needs no simulation, so the event that the student has found stays visible.

        After a decision, the message arrives at once, and its receiver does what Raft does.

        With ``may_retry``, the question stays open after a wrong answer that ``has_story``, or if its author
        allows it. The result is then None.
        """
        step, session = self._progress.current, self._session
        question = step.question
        if question is None:
            return None
        if step.case:  # The student has looked at an earlier move, which needs no new branch.
            session.restore_cursor(step.position)
        first = shared_events(step.position, session.branch)
        is_decision = isinstance(question, DecisionQuestion)
        if is_decision or not (
            question.about_bug or any(session.branch.acts(first, session.count))
        ):
            self._blocks.return_to_lesson(f"step {self._progress.number + 1}, question")
        made = step.answers[step.block_index] = self.judge(question, value)
        made.poll, made.by_lesson = poll, by_lesson
        correct, asked_at = made.correct, session.cursor
        self._guard.check_answer(self._progress.number, step, made)
        is_mistake = made.is_own and not made.is_right and made.departure is None
        may_retry = may_retry and is_mistake and correct.value is not None
        if may_retry and (question.allows_retry or has_story(made)):
            self.add_wrong_try(step.answers.pop(step.block_index))
            return None
        if step.case and (solution := step.case.solution):
            made.explained_at = step.position_after(solution.move)
        actions = self._actions_after_question()
        for at, action in actions.items():
            step.early_blocks.add(at)
            ends_move = question.until is None or at != max(actions)
            self._blocks.perform(action.statements, ends_move=ends_move)
        if is_decision:
            step.decided_count = asked_at.count
        if is_decision and correct.events:
            self._blocks.run_to(made.count, correct.time_us)
        made.branch, made.branch_count = session.branch, len(session.history.branches)
        step.log = step.log.plus("answer", asked_at, session.cursor, value)
        if is_decision or correct.events == 0:
            self.reveal()
        return made

    def judge(self, question: Question, value: float) -> Answer:
        """Return an answer to the current question at the displayed time, without storing it."""
        correct, at = self.correct_answer(question), self._session.cursor
        count = at.count + correct.events
        return Answer(question, value, correct, at.branch, count, asked_us=at.time_us)

    def add_wrong_try(self, answer: Answer) -> None:
        """Store a wrong answer, and leave its question open."""
        step, at = self._progress.current, self._session.cursor
        changes = step.log.plus("answer", at, at, answer.value).changes
        step.wrong_tries += (WrongTry(answer, changes),)

    def _actions_after_question(self) -> dict[int, LessonAction]:
        """Return the lesson's actions that directly follow the current question, by their indexes.

        The lesson performs these actions before the correct answer is known, because they influence
        it. Nothing influences a decision.
        """
        first, found = self._progress.current.block_index + 1, dict[int, LessonAction]()
        if self._progress.current.block_index in self._progress.current.posed:
            return found
        for at, block in enumerate(self._progress.current.step.blocks[first:], first):
            if not isinstance(block, LessonAction) or block.when is not None:
                break
            is_decided = self._progress.current.leads_to_decision(at)
            if isinstance(block, PlayedAction) or (is_decided and self._session.is_on_whiteboard):
                break
            found[at] = block
        return found

    def correct_answer(self, question: Question, *extra: NumberedStatement) -> CorrectAnswer:
        """Find the answer to the current question. If ``extra`` statements are given, suppose they run first."""
        session, actions = self._session, self._actions_after_question().values()
        if isinstance(question, DecisionQuestion):
            step = self._progress.current
            later = step.step.blocks[step.block_index + 1 :]
            return decided(session.history, step.position, question, later)
        first = extra + tuple(placed for action in actions for placed in action.statements)
        names = session.server_aliases
        return find_correct_answer(session.history, session.cursor, question, first, names)

    def reveal(self, *, has_played: bool = False) -> bool:
        """Show the correct answer if it is certain now, or if the student has acted since the answer.

        A switch to another branch shows nothing until the student plays it to the time of the result.
        Return whether the answer is now shown.
        """
        step = self._progress.current
        waiting = step.hidden_answer
        if waiting is None:
            return False
        session = self._session
        is_known = waiting.is_known_at(session.count, session.time_us)
        if waiting.by_lesson:
            # The class has not answered yet, so an experiment of the teacher must reveal nothing.
            shared = session.branch.shared_with(waiting.branch)
            is_experiment = shared < waiting.count and any(
                session.branch.acts(shared, session.count)
            )
            if is_experiment or not is_known:
                return False
        elif session.branch is waiting.branch:
            if not (self._guard.check_result(waiting) or is_known):
                return False
        elif has_played and session.time_us >= waiting.correct.time_us:
            self._guard.check_result(waiting)
        elif session.branch.number < waiting.branch_count or not self._guard.check_result(waiting):
            return False
        self.show_answer()
        return True

    def show_answer(self) -> None:
        """If the correct answer is still hidden, show it now, and continue with the step."""
        step, at = self._progress.current, self._session.cursor
        if (waiting := step.hidden_answer) is not None:
            waiting.is_revealed = True
            self._blocks.advance()
            step.log = step.log.plus("reveal", at, self._session.cursor)

    def stops_at(self, violation: Violation) -> bool:
        """Return whether playback should stop when a property of Raft is violated.

        Playback stops only at the first violation of a step. It does not stop while the student
        waits for the correct answer to a question.
        """
        waiting = self._progress.current.hidden_answer
        if waiting is not None:
            return waiting.is_known_at(violation.event + 1, violation.time_us)
        branch = self._session.branch
        first = shared_events(self._progress.current.start, branch)
        earlier = self._session.checker.violations_at(branch, violation.event)
        return all(other.event < first for other in earlier)

    def check_verdict(self) -> bool:
        """Simulate the open question, and return whether an answer would get a verdict. If not, note why."""
        step, session = self._progress.current, self._session
        self.check_assumptions()
        question, shown = step.question, session.cursor
        if question is None or question.about_bug or step.case or step.question_departure:
            return step.question_departure is None
        if not any(session.branch.acts(shared_events(step.position, shown.branch), shown.count)):
            if step.returned_to == step.block_index:
                return True
            if shown != step.position:
                session.restore_cursor(step.position)
        try:
            correct = self.correct_answer(question).value
        except ScriptError:  # The lesson's actions are impossible in this cluster.
            correct = None
        self._guard.check_verdict(self._progress.number, step, correct)
        if session.cursor != shown:
            session.restore_cursor(shown)
        return step.question_departure is None

    def check_assumptions(self) -> bool:
        """Check whether the cluster contradicts the open question. Return whether this has changed."""
        return self._guard.check_question(self._progress.number, self._progress.current)
