"""Replay a student's evidence with ``LessonRun``, and return the first answers and the finished tasks."""

from collections import defaultdict
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import lru_cache

import attrs

from raftviz.core.properties.former_lost_tickets import FormerView
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.undo import Cursor, free_name
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.decisions import Decide
from raftviz.core.sim.settings import CORRECTIONS, without_corrections
from raftviz.core.sim.world import World
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.answer_settings import without_settings
from raftviz.teaching.lessons.model.evidence import Attempt, Evidence, ProgressChange
from raftviz.teaching.lessons.model.final_test_numbers import number_of_test
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.answers import stored_words
from raftviz.teaching.lessons.running.assumptions import Place, StepCircumstances
from raftviz.teaching.lessons.running.runner import LessonRun, solved_situations
from raftviz.teaching.lessons.running.slider_goals import meets_goal, numbered_positions

MAX_EVENTS = 300_000
"""The maximum number of events that the replay of one item simulates. This takes some seconds."""

MAX_CHANGES = 5_000
"""The maximum number of progress changes and actions in the replay of one item."""


@attrs.frozen
class FirstAnswer:
    """A student's first answer to a question. ``answer_words`` returns the text of ``value``."""

    question: Question
    value: float
    is_right: bool
    correct: float | None = None


@attrs.define
class ReplayResult:
    """What the replay has confirmed."""

    answers: dict[str, FirstAnswer] = attrs.field(factory=dict)
    """The first answers by the id of the question. Answers after *Show me* are omitted."""
    tasks: set[str] = attrs.field(factory=set)
    """The ids of the tasks that the student finished. See ``evidence.task_id``.

    The tasks of a challenge are included only if the whole challenge was solved within its rules.
    """
    problem: str = ""
    """Why a part of the evidence could not be replayed, or an empty text. The other parts still count."""


class ReplayError(ValueError):
    """A change does not fit the lesson, or exceeds a limit."""


REPLAY_ERRORS = (ReplayError, ScriptError, ActionError)
"""The errors that invalid changes cause."""


def replay(
    evidence: Evidence, lesson_of: Callable[[int], Lesson], runs: list[LessonRun] | None = None
) -> ReplayResult:
    """Replay the evidence. ``lesson_of`` returns the lesson for a value of ``LessonText.draw``.

    The same arguments always give the same result. Invalid changes raise no error, but earn nothing.
    ``runs`` receives the run of each attempt.
    """
    result = ReplayResult()
    # Each release has its own limits, so that a replay with a wrong release uses up nothing.
    players: dict[int, ChangePlayer] = defaultdict(lambda: ChangePlayer(extends=runs is not None))
    for attempt in evidence.attempts:
        lesson = lesson_of(attempt.draw)
        run, problem = _played(players[0], lesson, attempt)
        age = 0
        while problem and (former := before_correction(lesson, attempt.changes)):
            lesson, age = former, age + 1
            former_run, former_problem = _played(players[age], lesson, attempt)
            if not former_problem:
                run, problem = former_run, ""
        result.problem = result.problem or problem
        _add_results(result, run, attempt)
        if runs is not None:
            runs.append(run)
    if evidence.chosen:
        _add_chosen(result, lesson_of(0), dict(evidence.chosen))
    return result


def _played(player: "ChangePlayer", lesson: Lesson, attempt: Attempt) -> tuple[LessonRun, str]:
    """Return the run after the valid changes of an attempt, and the problem of the first invalid change."""
    run = _new_run(lesson, attempt)
    try:
        player.play(run, attempt.changes)
    except REPLAY_ERRORS as error:
        return run, f"the work can't be replayed: {error}"
    return run, ""


def before_correction(lesson: Lesson, changes: tuple[ProgressChange, ...]) -> Lesson | None:
    """Return the lesson without its newest correction of the simulator that can matter for the changes.

    Changes do not name their release, so try this lesson if they do not fit.
    """
    actions = (action for change in changes for action in change.actions)
    can_matter = {
        "retries_in_turn": False,
        "rechecks": any(action.text.startswith(Decide.word) for action in actions),
        "inherits_links": lesson.new_servers > 0,
    }
    for name in reversed(CORRECTIONS):
        if getattr(lesson.settings, name) and can_matter.get(name, True):
            return attrs.evolve(lesson, settings=without_corrections(lesson.settings, [name]))
    return None


def _new_run(lesson: Lesson, attempt: Attempt) -> LessonRun:
    """Start a run that does not solve the lesson again for each student."""
    if not lesson.is_test:
        return LessonRun(lesson, solved=iter(_solved(_SameLesson(lesson))))
    # Each question of a generated test has its own branch, so only an action can make it depart from its text.
    can_depart = not number_of_test(lesson.name) or any(each.actions for each in attempt.changes)
    return LessonRun(lesson, solved=None if can_depart else iter(()))


@attrs.frozen(unsafe_hash=True)
class _SameLesson:
    """A lesson as the key of a cache. Lessons themselves cannot be hashed."""

    lesson: Lesson = attrs.field(eq=id)


@lru_cache(maxsize=16)
def _solved(key: _SameLesson) -> tuple[tuple[Place, StepCircumstances], ...]:
    return tuple(solved_situations(key.lesson))


def _add_results(result: ReplayResult, run: LessonRun, attempt: Attempt) -> None:
    for step in run.steps.values():
        if step.is_done or not run.lesson.is_challenge:
            result.tasks.update(id_ for id_ in step.done_task_ids if id_ in attempt.ids)
        for answer in step.answers.values():
            question = answer.question
            if question.is_offered(answer.value) and question.id in attempt.ids:
                correct = answer.departure.expected if answer.departure else answer.correct.value
                first = FirstAnswer(question, answer.value, answer.is_right, correct)
                result.answers.setdefault(question.id, first)


def _add_chosen(result: ReplayResult, lesson: Lesson, chosen: dict[str, str]) -> None:
    """Compare answers without progress changes with the answers in the run of the lesson's solutions."""
    run = LessonRun(lesson)
    for step in lesson.steps:
        run.solve(step)
        for answer in run.current.answers.values():
            question = answer.question
            text = chosen.get(question.id)
            if text is not None and (value := _value_of(question, text)) is not None:
                result.answers[question.id] = FirstAnswer(
                    question, value, value == answer.value, answer.value
                )
        if not run.next():
            return


def _value_of(question: Question, text: str) -> float | None:
    """Return the answer for which ``stored_words`` returns this text, or None."""
    if question.kind == "choose":
        values = range(len(question.options))
        texts = text, without_settings(text).rstrip(".")
        return next((at for at in values if stored_words(question, at) in texts), None)
    if question.kind == "several":
        value = sum(
            choice for choice, name in question.choices(0).items() if name in text.split(", ")
        )
        return value if stored_words(question, value) == text else None
    with suppress(ValueError):
        if abs(value := float(text.removeprefix("S"))) < 1e308:
            return value
    return None


class ChangePlayer:
    """Performs progress changes. The limits apply to all runs together.

    If ``extends`` is True, a change at the end of a branch continues this branch, as it did for the student.
    """

    def __init__(self, *, extends: bool = False) -> None:
        self._extends = extends
        self._events_left, self._changes_left = MAX_EVENTS, MAX_CHANGES
        self._states_left: float = MAX_EVENTS

    def play(self, run: LessonRun, changes: Iterable[ProgressChange]) -> None:
        """Perform the changes in a run that has just begun."""
        for change in changes:
            self._changes_left -= 1 + len(change.actions)
            if change.kind == "observe":
                self._states_left -= max(0, change.last - change.value)
            if self._states_left < 0:
                raise ReplayError(f"it has more than {MAX_EVENTS:,} events")
            if self._changes_left < 0:
                raise ReplayError(f"it has more than {MAX_CHANGES:,} moves and actions")
            if needs_travel(run, change):
                self.travel(run.session, change)
            change_progress(run, change)

    def travel(self, session: Session, change: ProgressChange) -> None:
        """Go to the position of a change."""
        branch = session.branch
        if change.kept > min(len(branch), change.events):
            raise ReplayError("a move starts after an event that never happened")
        if change.actions or change.events > change.kept:
            is_same = self._extends and change.kept == len(branch)
            world = World.at(
                session.history,
                branch,
                count=change.kept,
                time_us=branch.time_at(change.kept),
                new_branch=None if is_same else free_name("your run", session.branch_names()),
                watcher=session.checker,
            )
            for action in change.actions:
                self._simulate(world, action.events, action.time_us)
                perform(world, act_from_text(action.text, session.history.most_servers))
            self._simulate(world, change.events, change.time_us)
            branch = session.use_world(world).branch if is_same else world.branch
        session.restore_cursor(Cursor(branch, change.events, change.time_us))

    def _simulate(self, world: World, events: int, time_us: int) -> None:
        """Continue until ``events`` events have happened, and the time is ``time_us``."""
        missing = events - len(world.branch)
        if missing > self._events_left:
            raise ReplayError(f"it has more than {MAX_EVENTS:,} events")
        self._events_left -= max(0, missing)
        world.run_events(time_us, missing)
        if len(world.branch) != events or not world.time_us <= time_us <= world.next_us():
            raise ReplayError("its event times don't match the simulation")
        world.time_us = time_us


def needs_travel(run: LessonRun, change: ProgressChange) -> bool:
    """Return whether a replay has to go to a change's position first.

    An answer can reveal itself at once, and the step can then rewind to before the position of its "reveal".
    """
    is_past = change.kind == "reveal" and run.current.hidden_answer is None
    return change.kind != "next" and not (is_past and change.kept > len(run.session.branch))


def _begin(run: LessonRun, number: float) -> None:
    if not run.number < number < len(run.lesson.steps):
        raise ReplayError("the lesson has no such step")
    if run.current.is_done and number == run.number + 1:
        run.next()
    else:
        run.begin(int(number))


class _FormerStateCursor(StateCursor, FormerView):
    """A state whose conditions mean what they meant in earlier releases."""


def _observe(run: LessonRun, change: ProgressChange) -> None:
    if not 0 <= change.value <= change.last <= change.events:
        raise ReplayError("a move refers to events that never happened")
    if not run.observer.observe_states(int(change.value), change.last):
        # This observation was stored because it changed the progress, so an earlier release has judged it.
        run.observer.observe_states(int(change.value), change.last, _FormerStateCursor)


def change_progress(run: LessonRun, change: ProgressChange) -> None:
    """Perform a change in a run that is at the position of the change."""
    if change.kind == "next":
        _begin(run, change.value)
    elif change.kind == "observe":
        _observe(run, change)
    elif change.kind == "reveal":
        run.questions.show_answer()
    elif change.kind == "play":
        run.play_action()
    elif change.kind == "fix":
        run.blocks.finish_fix()
    elif change.kind == "measure" and (task := run.current.slider_task):
        positions = numbered_positions(task.study, change.last)
        if not meets_goal(task.study, positions):
            raise ReplayError("its slider positions don't meet the goal")
        run.observer.accept_measurements(run.current.open_measurements, positions)
    elif change.kind == "measure":
        run.observer.accept_measurements(run.current.open_measurements.keys() & {change.value})
    elif run.questions.answer(change.value) is None:
        raise ReplayError("it has an answer to a question that wasn't being asked")
