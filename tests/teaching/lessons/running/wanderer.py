"""A simulated student who acts at random, and then does what the lesson advises."""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import chain, islice
from random import Random

from raftviz.core.scenario.condition_parser import Condition
from raftviz.core.scenario.syntax_tree import RunFor, RunUntilCondition
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import next_command, possible_moves, reachable
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.running.look_ahead import TaskForecast
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.trials import (
    WAITING_US,
    Plan,
    StepTrial,
    action_of,
    solution_of,
)

MOST_HINTS = 25


def make_move(run: LessonRun, move: acts.Action) -> None:
    """Make a move, and watch it to its end."""
    run.guide_user()
    run.session.dispatch(move)
    run.observe()
    run.reveals.leave()


def forecast_of(run: LessonRun, *, is_paused: bool = False) -> TaskForecast:
    """Return what the lesson knows about the student's position."""
    return result_of(
        run.look_ahead.looking(run.current.copy(), run.session.cursor, is_paused=is_paused)
    )


def wander(run: LessonRun, chance: Random) -> None:
    """Make one to three random moves, unless they finish the current tasks. Each kind is equally likely."""
    block = run.current.block_index
    for _ in range(chance.randint(1, 3)):
        if run.current.block_index != block:
            return
        state = run.session.moment.state
        moves = [*possible_moves(state, run.lesson.settings.options.machine)]
        for kind in (acts.Copy, acts.ReachVoters):
            everyone = {server: reachable(state, kind, server) for server in state.hosts}
            moves += [kind(server, others) for server, others in everyone.items() if others]
        word = chance.choice(sorted({move.word for move in moves}))
        make_move(run, chance.choice([move for move in moves if move.word == word]))


def follow_advice(run: LessonRun, block: int) -> list[str]:
    """Finish the tasks at a block with only hints and Undo. Return the sentences about dead ends."""
    told = []
    for _ in range(MOST_HINTS):
        if run.current.block_index != block or not run.session.is_on_whiteboard:
            return told
        forecast = forecast_of(run)
        if forecast.dead_end:
            told.append(forecast.dead_end.sentence)
            run.undo(forecast.dead_end)
            run.observe()
        else:
            assert forecast.next_move, "the lesson is silent"
            make_move(run, forecast.next_move.move)
    raise AssertionError(f"the advice does not lead to the goal: {told}")


def wait(run: LessonRun, duration_us: int, until: Callable[[], bool] = lambda: False) -> None:
    """Let the clock run, at most until the current tasks are done."""
    session, block = run.session, run.current.block_index
    end_us = session.time_us + duration_us
    while run.current.block_index == block and not until():
        if session.next_us > end_us:
            session.advance_to(end_us)
            run.observe()
            return
        session.step()
        run.observe()


def act_and_watch(run: LessonRun, action: acts.Action) -> None:
    """Act while the clock runs, and watch for as long as the window plays."""
    block = run.current.block_index
    make_move(run, action)
    if run.current.block_index == block and (stop := forecast_of(run).stop_count):
        wait(run, 10 * WAITING_US, lambda: run.session.count >= stop)


def wander_with_clock(run: LessonRun, chance: Random) -> None:
    """Act or wait one to three times, unless this finishes the current tasks."""
    block = run.current.block_index
    for _ in range(chance.randint(1, 3)):
        if run.current.block_index != block:
            return
        state = run.session.moment.state
        server = chance.choice([*state.hosts])
        actions = [
            acts.Crash(server),
            acts.Restart(server),
            acts.Timeout(server),
            acts.Request(next_command(state, run.lesson.settings.options.machine), server),
            acts.Partition(((server,),)),
            acts.Heal(),
        ]
        possible = [action for action in actions if not action.why_not(state)]
        if action := chance.choice([*possible, None]):
            act_and_watch(run, action)
        else:
            wait(run, chance.randrange(WAITING_US // 8))


def holds(run: LessonRun, condition: Condition) -> bool:
    """Return whether a condition of the current step is true now."""
    return condition.holds(StepTrial(run.session, run.session.cursor, run.current).world)


def is_possible(run: LessonRun, action: acts.Action) -> bool:
    """Return whether an action would have an effect now."""
    return not action.why_not(run.session.moment.state)


def follow_way(run: LessonRun, way: Plan) -> None:
    """Perform statements as the student's own actions, and then wait."""
    block = run.current.block_index
    for placed in way:
        statement = placed.statement
        if action := action_of(placed):
            if isinstance(action, acts.MessageAction):
                wait(run, WAITING_US, partial(is_possible, run, action))
            make_move(run, action)
        elif isinstance(statement, RunFor):
            wait(run, statement.duration_us)
        elif isinstance(statement, RunUntilCondition):
            wait(run, statement.within_us, partial(holds, run, statement.condition))
        else:
            run.blocks.perform((placed,), solving=True)
            run.observe()
        if run.current.block_index != block:
            return
    wait(run, WAITING_US)


def finishes_or_is_told(run: LessonRun, block: int) -> bool:
    """Return whether the lesson reports a dead end, or its way really finishes the tasks at a block."""
    for _ in range(len(run.current.step.tasks) + 1):
        if run.current.block_index != block:
            return True
        forecast, done = forecast_of(run, is_paused=True), len(run.current.done_tasks)
        if forecast.dead_end and not forecast.way:
            return True
        if not forecast.needs_time:
            follow_way(run, forecast.way or solution_of(run.current))
            break
        wait(run, 10 * WAITING_US, lambda done=done: len(run.current.done_tasks) > done)
    return run.current.block_index != block


def tasks_with_moves(run: LessonRun, *, on_whiteboard: bool) -> Iterator[int]:
    """Follow the solutions of a lesson, and yield the index of each block that waits for moves."""
    for step in run.lesson.steps:
        block = -1
        for _ in chain([None], run.solving(step)):
            current = run.current
            has_tasks = current.current_tasks and not current.open_measurements
            is_wanted = has_tasks and run.session.is_on_whiteboard == on_whiteboard
            if is_wanted and current.block_index != block:
                block = current.block_index
                yield block
        run.next()


def runs_at_tasks(lesson: Lesson, *, on_whiteboard: bool = True) -> Iterator[LessonRun]:
    """Yield a run of its own for each place at which a lesson waits for moves."""
    for number, _ in enumerate(tasks_with_moves(LessonRun(lesson), on_whiteboard=on_whiteboard)):
        run = LessonRun(lesson)
        next(islice(tasks_with_moves(run, on_whiteboard=on_whiteboard), number, None))
        yield run
