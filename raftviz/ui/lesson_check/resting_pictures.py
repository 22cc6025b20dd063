"""Plays a lesson in the main window as a student does, and stops wherever the window comes to rest.

The student uses the controllers of the window, so this module knows nothing about where playback stops or
what the stage then shows. Only the clock is replaced, and no frame is painted on the way.

In the pictures of wrong answers, a number is too high by 1, and a selection has at most one item.
"""

from collections.abc import Iterator
from fractions import Fraction
from functools import partial
from itertools import dropwhile

import attrs

from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement
from raftviz.core.session.playback import LONGEST_TICK_S
from raftviz.core.sim.units import US_PER_S, ms
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.checker import WAITING_US
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.blocks import PlayedAction, Solution
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.stories.player import StoryPlayer

_SHORTEST_FRAME_US, _LONGEST_FRAME_US = ms(1), ms(1_000)


@attrs.frozen
class RestingPicture:
    """A place at which the window waits. ``step`` counts from 1, and ``name`` is such as ``question-1-right``."""

    step: int
    name: str
    is_direct: bool = False
    """Whether a student sees the picture with only the solutions and the right answers."""


@attrs.frozen
class _Detour:
    """A picture in the step with this index that a student does not see on the direct way.

    The student gives a wrong ``answer`` to the question in ``block``, or omits the last statements of the solution.
    """

    step: int
    name: str
    block: int = -1
    answer: float = 0.0
    omitted: int = 0


class WindowStudent:
    """Plays lessons in ``window``, and takes over its clock."""

    def __init__(self, window: MainWindow) -> None:
        self._controller, self._lessons = window.controller, window.lessons
        self._now_s = 0.0
        self._controller.clock = lambda: self._now_s
        self._detours: list[_Detour] = []

    @property
    def _run(self) -> LessonRun:
        assert self._lessons.run is not None
        return self._lessons.run

    def resting_pictures(self, text: LessonText, step: int = 0) -> Iterator[RestingPicture]:
        """Yield while the window shows each resting picture of a lesson, or of the step with this number.

        Raises LessonNotFoundError, or ScriptError if a solution does not finish its step.
        """
        self._detours = []
        self._lessons.active.start(text, max(0, step - 1))
        for _ in range(1 if step else len(self._run.lesson.steps)):
            yield from self._pictures(self._doing_step(), is_direct=True)
            self._leave_step()
        begun = None
        for detour in self._detours:
            if detour.step == begun:
                self._lessons.steps.reset()
            else:
                self._lessons.active.start(text, detour.step)
            begun = detour.step
            yield from self._pictures(self._taking(detour), is_direct=False)

    def _leave_step(self) -> None:
        self._lessons.steps.next()

    def _pictures(self, names: Iterator[str], *, is_direct: bool) -> Iterator[RestingPicture]:
        return (RestingPicture(self._run.number + 1, name, is_direct) for name in names)

    def _taking(self, detour: _Detour) -> Iterator[str]:
        for name in dropwhile(lambda name: name != detour.name, self._doing_step(detour)):
            yield name
            if player := self._lessons.side_trips.player:
                yield from (f"{name}-{part}" for part in self._watching(player))
                self._lessons.side_trips.continue_story()
                if waiting := self._run.current.hidden_answer:
                    self._wait(waiting.question.within_us)
                yield f"{name}-return"
                if self._run.current.block_index == detour.block and (
                    question := self._run.current.question
                ):
                    self._lessons.steps.answer(self._right_answer(question))
                    self._wait(question.within_us)
                    yield f"{name}-second-try"
            return

    def _doing_step(self, detour: _Detour | None = None) -> Iterator[str]:
        step = self._run.current.step
        yield "opening"
        statements = [placed for block in step.all(Solution) for placed in block.statements]
        while not (progress := self._run.current).is_done:
            if progress.question is not None:
                yield from self._answering(progress.question, detour)
            elif self._lessons.steps.read_on():
                yield f"passage-{progress.passage + 1}"
            elif action := progress.action_to_play:
                self._lessons.steps.play_action()
                self._wait()
                yield f"play-{step.all(PlayedAction).index(action) + 1}"
            elif progress.open_fix:
                yield from self._trying_rules(progress.open_fix)
            elif progress.open_measurements:  # Measurements do not change the stage.
                self._run.observer.accept_measurements(progress.open_measurements)
                self._lessons.active.update()
                self._controller.refresh()
                yield f"passage-{progress.passage + 1}"
            elif statements:
                yield from self._doing_tasks(statements, detour)
                tells_result = progress.action_to_play and self._run.passages.shows_narration
                if tells_result or not self._has_tasks():
                    yield f"task-{len(progress.done_tasks)}-done"
            else:
                message = f"the solution doesn't finish the step “{step.title}” when it's played in the app"
                raise ScriptError(message, step.line)
        if self._lessons.steps.read_on():
            yield f"passage-{progress.passage + 1}"

    def _trying_rules(self, fix: Fix) -> Iterator[str]:
        """Watch the end of each wrong rule's stories, and then keep Raft's rule."""
        fixes = self._lessons.fixes
        for at, option in sorted(enumerate(fix.options), key=lambda rule: rule[1].is_rafts):
            if not fixes.fault:
                fixes.choose(at)
            if fixes.fault:
                raise ScriptError(fixes.fault, option.line)
            while player := fixes.player:
                player.go_to_harm()
                number = fixes.story_number
                counter = f"attack-{number}" if option.is_rafts else "counterattack"
                yield f"rule-{at + 1}-{counter if number else 'replay'}"
                fixes.go_on()
        yield "rule-kept"

    # Do tasks

    def _doing_tasks(
        self, statements: list[NumberedStatement], detour: _Detour | None
    ) -> Iterator[str]:
        """Perform and remove statements of the solution, until the open tasks are done."""
        progress, tasks = self._run.current, self._lessons.tasks
        omitted, passage = 0, progress.passage
        while statements and self._has_tasks() and not progress.action_to_play:
            if progress.passage > passage and self._run.passages.shows_narration:
                passage = progress.passage
                yield f"passage-{passage + 1}"
            if _has_action(statements):
                # The next action must happen at its exact time.
                placed, done = statements.pop(0), len(progress.done_tasks)
                self._perform(placed)
                if isinstance(placed.statement, ActionStatement):
                    omitted = len(statements)
                is_halfway = len(progress.done_tasks) > done and self._has_tasks()
                if detour is None and is_halfway and omitted and self._pauses_before(statements):
                    name = f"task-{len(progress.done_tasks)}-halfway"
                    self._detours.append(_Detour(self._run.number, name, omitted=omitted))
                elif detour and omitted and omitted == detour.omitted:
                    tasks.finish_looking()
                    self._wait()
                    yield detour.name
                continue
            tasks.finish_looking()
            if not self._controller.session.playback.playing:
                tasks.play()
            count = self._run.session.count
            if not self._wait() or self._run.session.count == count:
                statements.clear()
            elif self._has_tasks() and self._is_at_violation:
                yield f"task-{len(progress.done_tasks) + 1}-violation"

    def _has_tasks(self) -> bool:
        progress = self._run.current
        return not (progress.is_done or progress.question or progress.open_measurements)

    def _pauses_before(self, statements: list[NumberedStatement]) -> bool:
        """Return whether playback waits for a further action. In a challenge, only the student pauses."""
        return _has_action(statements) and not self._run.lesson.is_challenge

    @property
    def _is_at_violation(self) -> bool:
        return self._run.session.is_violation(self._run.session.count - 1)

    def _perform(self, placed: NumberedStatement) -> None:
        session, statement = self._run.session, placed.statement
        if isinstance(statement, ActionStatement) and not statement.name:
            aliases = session.server_aliases
            self._controller.actions.dispatch(
                statement.act.with_targets(lambda target: aliases.get(str(target), target))
            )
            self._wait()  # A move on the whiteboard plays at once.
        else:
            self._run.reveals.leave()
            session.run_statements((placed,))
            self._controller.refresh()

    # Answer questions

    def _answering(self, question: Question, detour: _Detour | None) -> Iterator[str]:
        run = self._run
        block, name = run.current.block_index, f"question-{len(run.current.answers) + 1}"
        if self._lessons.steps.read_on():
            yield f"{name}-asked"
        run.reveals.leave()
        right = self._right_answer(question)
        answer, outcome = right, f"{name}-right"
        if detour is None:
            self._detours += (
                _Detour(run.number, f"{name}-wrong-{number}", block, wrong)
                for number, wrong in enumerate(self._wrong_answers(question, right), 1)
            )
        elif detour.block == block:
            answer, outcome = detour.answer, detour.name
        self._lessons.steps.answer(answer)
        if player := self._lessons.side_trips.player:
            player.finish_search()
            player.rest()
        self._wait(question.within_us)
        if answer == right and run.current.block_index == block:
            raise ScriptError("this question can't be answered in the app", question.line)
        yield outcome

    def _right_answer(self, question: Question) -> float:
        return self._run.questions.correct_answer(question).value or 0.0

    def _wrong_answers(self, question: Question, right: float) -> list[float]:
        choices = sorted(question.choices(self._run.lesson.servers)) or [right + 1]
        if isinstance(question, CaseQuestion):  # One wrong rule for each move stands for all.
            rule = question.accusation(right).rule
            choices = choices[int(rule == 0) :: len(question.rules)]
        return [answer for answer in choices if not question.accepts(answer, right)]

    def _watching(self, player: StoryPlayer) -> Iterator[str]:
        """Watch the scenes after the student's wrong answer up to the harm, and then open its diagram."""
        assert player.story is not None
        player.show()
        for number in range(player.story.moves):
            self._controller.travel(partial(player.story.run.finish, number))
            yield f"scene-{number + 1}"
        if player.story.endings:
            player.show(at_end=True)
            yield "endings"

    # Play

    def _wait(self, expected_us: int = 0) -> bool:
        """Play until the window pauses. If it plays far longer than expected, pause it and return False."""
        session = self._controller.session
        playback, limit_us = session.playback, session.time_us + expected_us + 3 * WAITING_US
        if not session.playback.playing:
            return True
        speed = playback.speed
        while playback.playing and session.time_us < limit_us:
            playback.speed = Fraction(self._frame_us() / US_PER_S / LONGEST_TICK_S)
            self._now_s += LONGEST_TICK_S
            self._controller.tick()
        has_paused, playback.speed = not playback.playing, speed
        self._controller.pause()
        return has_paused

    def _frame_us(self) -> float:
        """Return the simulated time of the next frame. If playback knows where it stops, frames can be long."""
        session, progress = self._controller.session, self._run.current
        if session.pauses_after is not None and not progress.waiting_actions:
            return _LONGEST_FRAME_US
        until_us = session.next_us
        if progress.hidden_answer is not None:
            until_us = min(until_us, progress.hidden_answer.correct.time_us)
        return min(max(until_us - session.time_us, _SHORTEST_FRAME_US), _LONGEST_FRAME_US)


def _has_action(statements: list[NumberedStatement]) -> bool:
    return any(isinstance(placed.statement, ActionStatement) for placed in statements)


def versions_of(text: LessonText) -> dict[str, LessonText]:
    """Return a lesson by its name. If students must find one of several bugs, return it with each bug."""
    return {
        f"{text.name}-{variant}": attrs.evolve(text, draw=draw)
        for draw, variant in enumerate(text.parse().candidates)
    } or {text.name: text}
