"""Run a lesson for a student: the current step, finished tasks, answers and hints.

A step consists of blocks, which are processed in order. If several tasks follow each other, the student
can finish them in any order. After a question, the lesson waits for the student's answer, and then
until the correct answer is visible. The student can use all functions of raftviz at any time.
"""

from collections.abc import Collection, Iterator
from contextlib import suppress
from itertools import chain

import attrs

from raftviz.checks.properties import Violation
from raftviz.lessons import model
from raftviz.lessons.assumptions import AssumptionGuard, Place, Situation
from raftviz.lessons.challenge import ActionCount, Part, is_in
from raftviz.lessons.correct_answer import CorrectAnswer, find_correct_answer
from raftviz.lessons.hidden_variants import hidden_variants
from raftviz.lessons.open_questions import secrecy_of
from raftviz.lessons.replays import Demonstration, repeat_without_bug
from raftviz.lessons.step_progress import Answer, Poll, StepProgress
from raftviz.scenario.errors import ScriptError
from raftviz.scenario.runner import Failure
from raftviz.scenario.syntax_tree import NumberedStatement, RunUntilTime
from raftviz.session.session import Session
from raftviz.session.state_cursor import StateCursor
from raftviz.session.undo import Cursor
from raftviz.sim.events import Acted
from raftviz.sim.history import Branch
from raftviz.sim.secrecy import Secrecy


@attrs.frozen
class LessonState:
    """A copy of the progress in a lesson. ``number`` is the index of the current step."""

    number: int
    steps: dict[int, StepProgress]
    aliases: dict[str, int]

    @property
    def place(self) -> tuple[int, ...]:
        """A value that increases with each step, each finished task and each answer."""
        step = self.steps[self.number]
        return self.number, step.block_index, len(step.done_tasks), len(step.answers)

    @property
    def is_asking(self) -> bool:
        """Whether a question waits for an answer."""
        return self.steps[self.number].question is not None

    @property
    def revealed(self) -> int:
        """The number of correct answers that are visible in the current step."""
        return sum(answer.is_revealed for answer in self.steps[self.number].answers.values())


class LessonRun:
    """Runs a lesson in a new session, or in ``session``. Call ``observe`` after each change of the session.

    To create a run, raises ScriptError if the lesson's first statements fail.
    """

    def __init__(self, lesson: model.Lesson, session: Session | None = None) -> None:
        self.lesson = lesson
        # The solutions start with a new session, so they say nothing about another session.
        solved = _solved_situations(lesson) if session is None else iter(())
        self.session = session = session or Session.of_settings(lesson.settings, lesson.title)
        self.number = 0
        self.steps: dict[int, StepProgress] = {}
        self.polls: dict[tuple[int, int], Poll] = {}
        """The votes that a teacher has entered, by the indexes of the step and of the question's block."""
        self.view_directive: model.ViewDirective | None = None
        """The changes that the window should make for the lesson. When the window has made them,
        this is None.
        """
        self.latest_success: Cursor | None = None
        """The position at which the student finished the latest task."""
        self._seen: tuple[int, int] = (-1, -1)
        self.lesson_events: list[Part] = []
        """Ranges of events that the lesson caused, not the student.

        Each range consists of a branch, the index of its first event, and the index after its last
        event.
        """
        self._guard = AssumptionGuard(session, self.lesson_events, solved)
        self.solution_events: list[Part] = []
        """Ranges of events that happened while the lesson showed a solution. ``lesson_events``
        contains these ranges, too.
        """
        self.challenge_result: ActionCount | None = None
        """The actions with which the student last reached the goal of the challenge."""
        self._demonstration: Demonstration | None = None
        self.failures: list[Failure] = []
        """Checks in the lesson's statements and solutions that failed, because the lesson has an error."""
        self._hide_causes()
        if lesson.hidden_variant:
            session.history.hidden_variants = frozenset({lesson.hidden_variant})
        self.start_failures = session.run_statements(lesson.start)
        self.begin(0)
        session.spoilers.of_lesson = lambda: self.secrecy

    @property
    def current(self) -> StepProgress:
        """The student's progress in the current step of the lesson."""
        return self.steps[self.number]

    @property
    def secrecy(self) -> Secrecy:
        """What must not be shown, because it would answer an open question."""
        return secrecy_of(self.current, len(self.session.history.start.hosts))

    @property
    def is_finished(self) -> bool:
        """Whether the student has finished the last step of the lesson."""
        return self.number == len(self.lesson.steps) - 1 and self.current.is_done

    @property
    def own_answers(self) -> dict[str, bool]:
        """The ids of the questions that the student has answered, and whether each answer is correct."""
        return {
            answer.question.id: answer.is_right
            for step in self.steps.values()
            for answer in step.answers.values()
            if answer.is_scored
        }

    @property
    def poll(self) -> Poll:
        """The votes on the current question."""
        return self.polls.get((self.number, self.current.block_index), Poll(()))

    @poll.setter
    def poll(self, poll: Poll) -> None:
        self.polls[self.number, self.current.block_index] = poll

    @property
    def state(self) -> LessonState:
        """The progress, to which ``restore`` can return."""
        steps = self.steps | {self.number: self.current.copy()}
        return LessonState(self.number, steps, dict(self.session.server_aliases))

    def restore(self, state: LessonState) -> None:
        """Return to an earlier progress, but keep the votes. First move the session to its position."""
        self.number = state.number
        self.steps = {number: step.copy() for number, step in state.steps.items()}
        for at, answer in self.current.answers.items():
            poll = self.polls.get((self.number, at))
            answer.poll = poll if poll and (poll.all or poll.first) else None
        self.session.server_aliases = dict(state.aliases)
        self._seen, self._demonstration = self._position, None
        self._hide_causes()
        self.repeat_view_directive()

    # Go to another step

    def begin(self, number: int) -> None:
        """Begin the step with this index at the time that the window shows."""
        self.number = number
        start = self.session.cursor
        self.steps[number] = StepProgress(self.lesson.steps[number], start, start)
        self._demonstration = None
        self.view_directive = None
        self._hide_causes()
        self._advance()
        # The first actions of a step belong to the lesson. Only later events can finish a task.
        self.current.student_start = self.session.cursor
        self._guard.check_start(self.lesson, number, self.current)
        self._seen = self._position

    def _hide_causes(self) -> None:
        """If the lesson has not explained its bugs yet, hide the reasons for new events."""
        self.session.history.is_bug_hunt = bool(hidden_variants(self.lesson, self.steps))

    def next(self) -> bool:
        """Begin the next step. Return False if the current step is unfinished or the last one.

        The next step begins where the current step was finished, even if the student has continued the
        simulation.
        """
        if not self.current.is_done or self.number + 1 >= len(self.lesson.steps):
            return False
        self._return_to_lesson(f"step {self.number + 2}")
        self.begin(self.number + 1)
        return True

    def go(self, number: int) -> None:
        """Go to the step with this index. If this skips steps, run the solutions of these steps first."""
        if not 0 <= number < len(self.lesson.steps):
            raise IndexError(number)
        self._demonstration = None
        known = self.steps.get(number)
        if known is not None:
            self.number = number
            if known.is_done:
                self.session.restore_cursor(attrs.evolve(known.start))
                self._seen = self._position
                self.repeat_view_directive()
            else:
                self.reset()
            return
        last = max(at for at in self.steps if at < number)
        self._solve_steps(last, number)
        self.begin(number)

    def _solve_steps(self, first: int, number: int) -> None:
        """On a new branch, run the solutions from the step ``first`` up to the start of step ``number``."""
        self._open_branch(self.steps[first].start, f"solutions before step {number + 1}")
        for at in range(first, number):
            self.begin(at)
            self.solve(self.lesson.steps[at])
            if self.current.is_done:
                self._return_to_lesson(f"step {at + 2}")

    def _start_of_attempt(self) -> Cursor:
        """Return the position at which the current step begins again.

        If earlier steps have left a cluster that contradicts the text, run their solutions first.
        """
        if not self.current.has_inherited_departure:
            return self.current.start
        number, steps = self.number, dict(self.steps)
        try:
            self._solve_steps(0, number)
        finally:
            self.number, self.steps = number, steps
        return self.session.cursor

    def repeat_view_directive(self) -> None:
        """Let the window repeat the latest changes that the current step asked for, such as opened panels."""
        reached = self.current.step.blocks[: self.current.block_index]
        directives = [block for block in reached if isinstance(block, model.ViewDirective)]
        self.view_directive = directives[-1] if directives else None

    def reset(self) -> None:
        """Restart the current step on a new branch. Keep the previous branch with the student's actions."""
        start = self._start_of_attempt()
        self.polls = {key: poll for key, poll in self.polls.items() if key[0] != self.number}
        if self.session.branch is not start.branch or len(start.branch) > start.count:
            self._open_branch(start, f"step {self.number + 1}, new attempt")
        self.begin(self.number)

    def _return_to_lesson(self, branch_name: str) -> None:
        """If the student has left the position that the lesson describes, go back to it on a new branch."""
        position = self.current.position
        if self.session.cursor != position:
            self._open_branch(position, branch_name)

    def _open_branch(self, cursor: Cursor, name: str) -> None:
        self.session.restore_cursor(cursor)
        self.session.open_branch_without_undo(name)

    # React to new events in the session

    @property
    def _position(self) -> tuple[int, int]:
        return self.session.branch.number, self.session.count

    def observe(self) -> bool:
        """Update the student's progress after new events or a change of the displayed time.

        Return whether the progress has changed.
        """
        if self._demonstration is not None and self._demonstration.is_watched:
            return self._follow(self._demonstration)
        if self.current.is_done:
            self._seen = self._position
            return False
        branch, count = self._position
        before_branch, before = self._seen
        first = before + 1 if branch == before_branch and count > before else count
        self._seen = self._position
        line = self.session.branch
        changed = self._reveal(has_played=branch == before_branch and count > before)
        # If an action of the lesson created a new branch, continue on this branch.
        if self.session.branch is not line:
            self._seen = branch, count = self._position
            first = count
        since = _shared_events(self.current.student_start, self.session.branch)
        if self.lesson.rules is not None:
            changed |= self._reopen_tasks()
            # A challenge must be solved on a single branch. So after a change to another branch,
            # check the events of this step from the beginning.
            if branch != before_branch:
                first = min(since, count)
        scenes = StateCursor(
            self.session.history, self.session.branch, first, since, self.session.checker
        )
        for number in range(first, count + 1):
            changed |= self._observe_state(scenes.at(number))
        return self._guard.check_question(self.number, self.current) or changed

    def _observe_state(self, scene: StateCursor) -> bool:
        run = self.current
        changed = False
        for do in [*run.waiting_actions]:
            if do.when is not None and do.when.holds(scene):
                run.waiting_actions.remove(do)
                self._perform(do.statements)
                changed = True
        for at, task in run.current_tasks.items():
            if at in run.done_tasks or not task.condition.holds(scene):
                continue
            rules = self.lesson.rules
            # In a challenge, a task counts only if the student has followed the rules.
            if rules is None or not self.count_actions(*scene.place).obstacle(rules):
                self.latest_success = Cursor(*scene.place, scene.time_us)
                run.done_tasks[at] = self.latest_success
                changed = True
        if changed:
            self._advance()
            if self.lesson.rules is not None and run.is_done:
                self.challenge_result = self.count_actions(*scene.place)
        return changed

    # Check the solution of a challenge

    def count_actions(self, branch: Branch | None = None, count: int | None = None) -> ActionCount:
        """Count the student's actions in this step, up to a given event or up to the displayed time.

        The actions of the lesson do not count, except for those of the solution.
        """
        rules = self.lesson.rules or model.ChallengeRules()
        branch = branch or self.session.branch
        count = self.session.count if count is None else count
        first = _shared_events(self.current.start, branch)
        acts, by_lesson, forbidden = 0, False, dict[str, None]()
        for number in reversed([*branch.act_numbers(first, count)]):
            event, is_solution = branch[number].event, is_in(number, branch, self.solution_events)
            is_own = is_solution or not is_in(number, branch, self.lesson_events)
            if isinstance(event, Acted) and not event.note and is_own:
                acts += 1
                by_lesson |= is_solution
                if not rules.allows(event.act.word):
                    forbidden[event.act.word] = None
        return ActionCount(acts, tuple(forbidden), by_lesson)

    def _reopen_tasks(self) -> bool:
        """If the student has gone back in time, mark the tasks that were finished later as unfinished.

        Return whether there were such tasks.
        """
        branch, count, tasks = self.session.branch, self.session.count, self.current.done_tasks
        lost = [
            at
            for at, done in tasks.items()
            if min(branch.shared_with(done.branch), count) < done.count
        ]
        for at in lost:
            del tasks[at]
        return bool(lost)

    def _advance(self) -> None:
        """Process blocks until one of them waits for the student. Store the position that is then reached."""
        run, first = self.current, self.current.block_index
        while not run.is_done and self._process(run.step.blocks[run.block_index]):
            run.block_index += 1
        if run.block_index != first:
            run.position = self.session.cursor

    def _process(self, block: model.Block) -> bool:
        """Process the current block. Return False if the block waits for the student."""
        run = self.current
        if isinstance(block, model.Question):
            return run.is_revealed(run.block_index)
        if isinstance(block, model.Task):
            if not run.current_tasks.keys() <= run.done_tasks.keys():
                return False
            run.block_index = max(run.current_tasks)
        elif isinstance(block, model.ViewDirective):
            self.view_directive = block
        elif isinstance(block, model.RunComparison) and self.latest_success is not None:
            run.compared_runs = repeat_without_bug(self.session, self.latest_success)
        elif isinstance(block, model.LessonAction) and block.when is not None:
            run.waiting_actions.append(block)
        elif isinstance(block, model.LessonAction) and run.block_index not in run.early_blocks:
            self._perform(block.statements)
        return True

    def _perform(self, statements: tuple[NumberedStatement, ...], *, solving: bool = False) -> None:
        session = self.session
        branch, count = session.branch, session.count
        self.failures += session.run_statements(statements)
        first = count if session.branch is branch else session.branch.fork
        self.lesson_events.append((session.branch, first, session.count))
        if solving:
            self.solution_events.append(self.lesson_events[-1])

    # Answer questions

    def answer(
        self, value: float, poll: Poll | None = None, *, by_lesson: bool = False
    ) -> Answer | None:
        """Store the student's answer, and find the correct answer.

        The student sees the correct answer as soon as the simulation shows it. If a class answers
        together, ``poll`` contains the number of students for each answer.

        If the student has performed an action since the question was asked, the correct answer
        takes this action into account. Otherwise, go back to the time of the question.
        """
        run, session = self.current, self.session
        question = run.question
        if question is None:
            return None
        first = _shared_events(run.position, session.branch)
        if not any(session.branch.acts(first, session.count)):
            self._return_to_lesson(f"step {self.number + 1}, question")
        correct = self.correct_answer(question)
        count = session.count + correct.events
        made = run.answers[run.block_index] = Answer(
            question, value, correct, session.branch, count, poll=poll, by_lesson=by_lesson
        )
        self._guard.check_answer(self.number, run, made)
        for at, action in self._actions_after_question().items():
            run.early_blocks.add(at)
            self._perform(action.statements)
        made.branch, made.branch_count = session.branch, len(session.history.branches)
        if correct.events == 0:
            self._reveal()
        return made

    def _actions_after_question(self) -> dict[int, model.LessonAction]:
        """Return the lesson's actions that directly follow the current question, by their indexes.

        The lesson performs these actions before the correct answer is known, because they influence
        it.
        """
        first, found = self.current.block_index + 1, dict[int, model.LessonAction]()
        for at, block in enumerate(self.current.step.blocks[first:], first):
            if not isinstance(block, model.LessonAction) or block.when is not None:
                break
            found[at] = block
        return found

    def correct_answer(self, question: model.Question, *extra: NumberedStatement) -> CorrectAnswer:
        """Find the answer to the current question. If ``extra`` statements are given, suppose they run first."""
        session, actions = self.session, self._actions_after_question().values()
        first = extra + tuple(placed for action in actions for placed in action.statements)
        names = session.server_aliases
        return find_correct_answer(session.history, session.cursor, question, first, names)

    def _reveal(self, *, has_played: bool = False) -> bool:
        """Show the correct answer if it is certain now, or if the student has acted since the answer.

        A switch to another branch shows nothing until the student plays it to the time of the result.
        Return whether the answer is now shown.
        """
        run = self.current
        waiting = run.hidden_answer
        if waiting is None:
            return False
        session = self.session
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
        waiting.is_revealed = True
        self._advance()
        return True

    def stops_at(self, violation: Violation) -> bool:
        """Return whether playback should stop when a property of Raft is violated.

        Playback stops only at the first violation of a step. It does not stop while the student
        waits for the correct answer to a question.
        """
        waiting = self.current.hidden_answer
        if waiting is not None:
            return waiting.is_known_at(violation.event + 1, violation.time_us)
        branch = self.session.branch
        first = _shared_events(self.current.start, branch)
        earlier = self.session.checker.violations_at(branch, violation.event)
        return all(other.event < first for other in earlier)

    # Write rules

    def accept_rules(self, rules: Collection[str]) -> bool:
        """Mark these rules as written by the student.

        Return whether any of them was not marked before.
        """
        accepted = False
        for step in self.steps.values():
            accepted |= not step.open_rules.isdisjoint(rules)
            step.open_rules.difference_update(rules)
        return accepted

    # Measure elections

    def accept_measurement(self, graph: str) -> bool:
        """Finish the current tasks that wait for the graph with this title. Return whether there were any."""
        tasks = [at for at, title in self.current.open_measurements.items() if title == graph]
        if tasks:
            self.current.done_tasks |= dict.fromkeys(tasks, self.session.cursor)
            self._advance()
        return bool(tasks)

    # Show hints and solutions

    def hint(self) -> model.Hint | None:
        """Show the next hint of the current step. Return the hint, or None if all hints are visible."""
        run = self.current
        if run.hints >= len(run.step.hints):
            return None
        run.hints += 1
        return run.step.hints[run.hints - 1]

    def show_solution(self) -> None:
        """Run the solution of the step on a new branch.

        Then go back to the start of the step, so that the student can watch the solution.
        """
        self._open_branch(self._start_of_attempt(), f"step {self.number + 1}, solution")
        self.begin(self.number)
        session = self.session
        states = [(session.cursor, self.current.copy())]
        playing = self.solving(self.current.step)
        states.extend((session.cursor, self.current.copy()) for _ in playing)
        session.restore_cursor(states[0][0])
        self._demonstration = Demonstration(session, states)
        self._follow(self._demonstration)

    @property
    def shows_action(self) -> bool:
        """Whether the student has just seen an action of the solution."""
        return self._demonstration is not None and self._demonstration.is_at_action

    def _follow(self, demonstration: Demonstration) -> bool:
        """While the student watches the solution, mark the tasks that are finished at the displayed time.

        Return whether the progress has changed.
        """
        reached = demonstration.reached()
        if reached:
            self.steps[self.number] = attrs.evolve(reached[-1], hints=self.current.hints)
        self._seen = self._position
        return bool(reached)

    def solve(self, step: model.LessonStep) -> None:
        """Perform the solution of a step, and answer its questions correctly."""
        for _ in self.solving(step):
            pass

    def solving(self, step: model.LessonStep, delay_us: int = 0) -> Iterator[None]:
        """Perform the solution of a step, and answer its questions correctly. Yield after each change.

        After each statement and each answer, continue the simulation for ``delay_us``.
        """
        yield from self._answering(delay_us)
        for solution in step.all(model.Solution):
            for placed in solution.statements:
                self._perform((placed,), solving=True)
                self._wait(delay_us)
                yield
                self.observe()
                yield
                yield from self._answering(delay_us)

    def _answering(self, delay_us: int) -> Iterator[None]:
        """Answer the current questions correctly, and continue the simulation until the answers are visible.

        Measurements count as finished, because they do not change the cluster.
        """
        while (question := self.current.question) is not None or self.current.open_measurements:
            if question is None:
                self.accept_measurement(min(self.current.open_measurements.values()))
                yield
                continue
            correct = self.correct_answer(question)
            self.answer(-1.0 if correct.value is None else correct.value, by_lesson=True)
            yield
            waiting = self.current.hidden_answer
            if waiting is not None:
                self._perform(
                    (NumberedStatement(RunUntilTime(waiting.correct.time_us), question.line),)
                )
                self._wait(delay_us)
                yield
                self.observe()
                yield

    def _wait(self, duration_us: int) -> None:
        if duration_us:
            self.session.advance_to(self.session.time_us + duration_us)


def _solved_situations(lesson: model.Lesson) -> Iterator[tuple[Place, Situation]]:
    """Run the solutions of a lesson. Yield the situation at the start of each step and at each question."""
    session = Session.of_settings(lesson.settings)
    with suppress(ScriptError):  # `lessons check` reports the error
        run = LessonRun(lesson, session)
        for number, step in enumerate(lesson.steps):
            yield (number, None), Situation.at(session, session.cursor, run.current)
            for _ in chain([None], run.solving(step)):
                if question := run.current.question:
                    answer = run.correct_answer(question).value
                    situation = Situation.at(session, session.cursor, run.current, answer)
                    yield (number, run.current.block_index), situation
            if not run.next():
                return


def _shared_events(position: Cursor, branch: Branch) -> int:
    """Return how many of the events before this position are also on ``branch``."""
    return min(position.count, position.branch.shared_with(branch))
