"""Find the correct answer to a question by simulating the future on a temporary branch."""

from collections.abc import Mapping

import attrs

from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement, Scenario
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.world import World
from raftviz.teaching.lessons.model.questions import Question

MAX_EVENTS = 50_000
"""The maximum number of events that are simulated for one question. This takes about a second."""


@attrs.frozen
class CorrectAnswer:
    """The correct answer to a question: the index of an option, a server's number or another number.

    ``value`` is None if there is no single correct answer. The simulation shows the answer at
    ``time_us``, which is ``events`` events after the question.
    """

    value: float | None
    time_us: int
    events: int
    is_visible: bool = False
    """Whether the answer was already visible when the question was asked."""
    future: Branch | None = attrs.field(default=None, eq=False, repr=False)
    """The temporary branch with the events after the question."""


def find_correct_answer(
    history: History,
    start: Cursor,
    question: Question,
    first: tuple[NumberedStatement, ...] = (),
    names: Mapping[str, int] | None = None,
) -> CorrectAnswer:
    """Find the answer to a question that is asked at the position ``start``.

    ``first`` contains the statements that the lesson runs after the student's answer. ``names``
    contains the lesson's names for some servers, with the numbers of these servers. Raises
    ScriptError if a statement cannot be run.
    """
    branch, count, time_us = start.branch, start.count, int(start.time_us)
    world = World.aside(Moment(history, branch, count, time_us))
    aside = world.branch
    question = question.asked_in(world)
    shown, was_due = question.answer_in(world), _is_due(question, world)
    if question.about_bug:
        return CorrectAnswer(shown, time_us, 0)
    runner = ScenarioRunner(
        Scenario(history.settings, first), world, dict(names or {}), most=MAX_EVENTS
    )
    runner.ends_move = question.until is None
    runner.play()
    most = MAX_EVENTS - len(aside) + count
    is_due = question.is_simulated and _run_until_due(question, world, most)
    value = question.answer_in(world)
    # Some questions ask for a prediction, such as “Who is the leader after S3 crashes?”. The window
    # does not show the answer yet, even if the leader will stay the same.
    acts = any(isinstance(placed.statement, ActionStatement) for placed in first)
    waits = question.until is not None and not was_due and (is_due or question.asks_whether)
    is_prediction = question.is_simulated and not question.is_marked
    is_visible = is_prediction and value is not None and value == shown and not (acts or waits)
    return CorrectAnswer(value, world.time_us, len(aside) - count, is_visible, aside)


def _run_until_due(question: Question, world: World, most: int) -> bool:
    """Continue the simulation until the condition ``until`` of the question is true.

    Return False if the condition stays false.
    """
    end_us = world.time_us + question.within_us
    for _ in range(max(0, most)):
        if _is_due(question, world):
            return True
        if world.is_resting:
            world.finish_move()
            return False
        if world.next_us() > end_us:
            break
        world.step()
    world.run_until(min(end_us, world.next_us()))
    return _is_due(question, world)


def _is_due(question: Question, world: World) -> bool:
    return question.until is not None and question.until.holds(world)
