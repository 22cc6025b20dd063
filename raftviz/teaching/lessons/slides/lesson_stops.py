"""Find the stops of a slide that shows a lesson."""

import re
from collections.abc import Generator, Iterator, Sequence
from pathlib import Path

import attrs

from raftviz.core.session.moves import end_of_move
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons import catalog
from raftviz.teaching.lessons.model import Lesson
from raftviz.teaching.lessons.running.deciding_event import stop_position
from raftviz.teaching.lessons.running.run_progress import LessonState
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.slides.class_plan import Slide
from raftviz.teaching.lessons.slides.embedded_files import (
    embedded_lesson,
    homework_lesson,
    lesson_of_stops,
)
from raftviz.teaching.lessons.slides.prepared_slide import (
    PreparedSlide,
    SlideError,
    Stop,
)
from raftviz.teaching.lessons.slides.stop_choices import (
    read_choices,
    unknown_stops,
)
from raftviz.teaching.lessons.slides.stop_names import PAUSE, named_stops
from raftviz.teaching.lessons.source import LessonText, errors_of


def preparing_lesson(slide: Slide, folders: Sequence[Path]) -> Generator[None, None, PreparedSlide]:
    """Prepare a slide that shows a lesson from one of the folders, in small steps."""
    name, _, step = slide.lesson.partition("#")
    if {*name} & {*"/\\."}:  # A plan from a stranger must not read other files.
        raise SlideError(f"“{name}” is not the name of a lesson")
    embedded = homework_lesson(slide) if slide.points else embedded_lesson(slide.directives, name)
    text = LessonText.read(
        embedded or lesson_of_stops(slide) or catalog.find_lesson(name, folders, step)
    )
    with errors_of(text.source):
        lesson = text.parse_with_pictures()
        at = lesson.ids.step_index(step)
        steps = range(len(lesson.steps)) if at is None else range(at, at + 1)
        yield
        run = _begun(lesson, steps)
    coming = named_stops(run, _lesson_stops(run, steps))
    prepared = PreparedSlide(run.session, read_choices(slide.stops), run, None, text, steps, coming)
    prepared.unknown_stops = yield from _checking_names(slide, lesson, steps)
    prepared.add(next(coming))
    return prepared


def _begun(lesson: Lesson, steps: range) -> LessonRun:
    run = LessonRun(lesson)
    run.is_slide = True
    if steps.start:
        run.go(steps.start)
    return run


def _checking_names(
    slide: Slide, lesson: Lesson, steps: range
) -> Generator[None, None, list[ScriptError]]:
    """Return an error for each named stop that the steps lack. A separate run finds their stops."""
    ids = [re.escape(step.id) for step in lesson.steps]
    unchecked = "|".join(
        rf"{step} \d+" if number in steps else f"{step} .+" for number, step in enumerate(ids)
    )
    wanted = {name for name in read_choices(slide.stops).names if not re.fullmatch(unchecked, name)}
    if not wanted:
        return []
    run, names = _begun(lesson, steps), []
    for group in named_stops(run, _lesson_stops(run, steps)):
        names += [stop.name for stop in group]
        if wanted.issubset(names):
            return []
        yield
    return [*unknown_stops(slide.stops, names, unchecked)]


def _lesson_stops(run: LessonRun, steps: range) -> Iterator[list[Stop]]:
    """Solve the steps. Yield the new stops at each question, answer and ``{play}``, and at the end of each step."""
    session = run.session
    for number in steps:
        if number > steps.start and not run.next():
            run.begin(number)
        yield [Stop(session.cursor, run.state)]
        before = run.state
        passed = [Stop(session.cursor, before)]
        for _ in run.solving(run.current.step):
            now = run.state
            passed.append(Stop(session.cursor, now))
            is_pause = now.is_asking or now.awaits_play or before.awaits_play
            if now.revealed > before.revealed or (is_pause and now.place != before.place):
                is_answer = now.revealed > before.revealed
                stops = _stops_of(session, _until_answer(run, passed) if is_answer else passed)
                yield [*stops, passed[-1]] if is_answer and now.is_asking else stops
                session.restore_cursor(passed[-1].cursor)
                passed, before = passed[-1:], now
        if passed[0].cursor != session.cursor or before.place != run.state.place:
            yield _stops_of(session, [*passed, Stop(session.cursor, run.state)])


def _until_answer(run: LessonRun, passed: Sequence[Stop]) -> Sequence[Stop]:
    """Move the last position, which shows an answer, back to the event that decides this answer.

    If another question follows, hide it there, so that it gets a stop of its own.
    """
    step, end = run.current, passed[-1]
    at = max(step.answers)
    stop = stop_position(run.session.history, step.answers[at])
    if stop is not None and stop.branch.shared_with(end.cursor.branch) >= stop.count:
        end = attrs.evolve(end, cursor=attrs.evolve(stop, branch=end.cursor.branch))
    if step.question is not None:
        state = run.state
        shown = state.steps[run.number]
        shown.step = attrs.evolve(step.step, blocks=step.step.blocks[: at + 1])
        shown.block_index = at
        end = attrs.evolve(end, state=state)
    return [*passed[:-1], end]


def _counts_of_stops(session: Session, end: Cursor, first: int) -> list[int]:
    """Return the positions after the important events. On the whiteboard, these are the ends of their moves."""
    counts = session.milestones.stops(end.branch, first, end.count)
    if not session.history.network_at(end.branch, end.count).is_whiteboard:
        return counts
    ends = {end_of_move(end.branch, count) for count in counts}
    return sorted(count for count in ends if count < end.count)


def _stops_of(session: Session, passed: Sequence[Stop]) -> list[Stop]:
    """Return the stops after the first position in ``passed``: the important events, and the last position."""
    start, end = passed[0].cursor, passed[-1].cursor
    first = min(start.count, start.branch.shared_with(end.branch))
    stops, approach, begin = [], passed[1].state, passed[0].state
    # While a decision is open, the time cannot pass its message.
    awaits_decision = begin and begin.steps[begin.number].open_decision
    for count in _counts_of_stops(session, end, first):
        cursor = Cursor(end.branch, count, end.branch.time_at(count))
        # After a question, do not stop at the actions with which the lesson begins to answer it.
        is_setup = cursor.time_us == start.time_us and begin and begin.is_asking
        if cursor.time_us < end.time_us and not (is_setup or awaits_decision):
            stops.append(_stop_between(cursor, passed))
    follows_pause = bool(stops) and stops[-1].name == PAUSE
    stops.append(attrs.evolve(passed[-1], follows_pause=follows_pause))
    if passed[1].cursor == start:
        stops[0] = attrs.evolve(stops[0], approach=approach)
    return stops


def _stop_between(cursor: Cursor, passed: Sequence[Stop]) -> Stop:
    """Return the stop at an event between the first and the last position. Only these two can ask the class."""
    first, *later = passed
    reached = [first, *(stop for stop in later if stop.cursor.count <= cursor.count)]
    name, last = "", passed[-1].state
    assert last is not None
    if reached[-1] is passed[-1] and last.is_asking:  # Only time passes until the question.
        reached.pop()
        name = PAUSE
    state = reached[-1].state
    assert state is not None
    return Stop(cursor, _awaiting_answer(state, last) if state.is_asking else state, name=name)


def _awaiting_answer(asking: LessonState, answered: LessonState) -> LessonState:
    """Return the state in which the vote on the open question is over, but its answer is still hidden."""
    step = asking.steps[asking.number]
    answer = answered.steps[asking.number].answers[step.block_index]
    answers = {**step.answers, step.block_index: attrs.evolve(answer, is_revealed=False)}
    return attrs.evolve(
        asking, steps={**asking.steps, asking.number: attrs.evolve(step, answers=answers)}
    )
