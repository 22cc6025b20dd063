"""Find the stops of a slide that shows a lesson."""

import re
from collections.abc import Generator, Iterator, Sequence
from pathlib import Path

import attrs

from raftviz.core.session.moves import end_of_move
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.library.source import LessonSource, LessonText, errors_of
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.running.attacks import attack_in, solution_attack
from raftviz.teaching.lessons.running.run_progress import LessonState
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import (
    StepPart,
    WalkPosition,
    begin_steps,
    walk_step,
)
from raftviz.teaching.lessons.running.step_progress import shared_events
from raftviz.teaching.slides.case_stops import with_case_stops
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.embedded_files import embedded_lesson, homework_lesson, linked_sources
from raftviz.teaching.slides.prepared_slide import PreparedSlide, SlideError, Stop
from raftviz.teaching.slides.slide_diagrams import stage_diagrams
from raftviz.teaching.slides.slider_stops import slider_lesson, with_slider_stops
from raftviz.teaching.slides.stop_choices import read_choices, unknown_stops
from raftviz.teaching.slides.stop_names import PAUSE, named_stops


def preparing_lesson(slide: Slide, folders: Sequence[Path]) -> Generator[None, None, PreparedSlide]:
    """Prepare a slide that shows its own sliders or a lesson from one of the folders, in small steps."""
    name = slide.lesson_name
    if {*name} & {*"/\\."}:  # A plan from a stranger must not read other files.
        raise SlideError(f"“{name}” isn't a valid lesson name")
    embedded = homework_lesson(slide) if slide.points else embedded_lesson(slide)
    own = slider_lesson(slide) or embedded
    return (yield from preparing_best(slide, [own] if own else linked_sources(slide, folders)))


def preparing_best(
    slide: Slide, sources: Sequence[LessonSource]
) -> Generator[None, None, PreparedSlide]:
    """Prepare a slide with the first lesson, or with a later one if that restores named stops and loses none."""
    prepared = yield from _preparing(slide, sources[0])
    for source in sources[1:]:
        if not (missing := (yield from _missing_names(slide, prepared))):
            break
        other = yield from _preparing(slide, source)
        if (yield from _missing_names(slide, other)) < missing:
            prepared = other
    return prepared


def _missing_names(slide: Slide, prepared: PreparedSlide) -> Generator[None, None, set[str]]:
    """Return the names in ``{stops}`` that the prepared slide lacks. Simulate only until all are found."""
    rehearsal, missing = prepared.rehearsal, read_choices(slide.stops).names
    assert rehearsal is not None
    while True:
        for stop in rehearsal.all_stops:
            missing -= {stop.name, stop.numbered_name}
        if not (missing and rehearsal.find_more_stops()):
            return missing
        yield


def _preparing(slide: Slide, source: LessonSource) -> Generator[None, None, PreparedSlide]:
    text, step = LessonText.read(source), slide.lesson.partition("#")[2]
    with errors_of(text.source):
        lesson = text.parse_with_pictures()
        at = lesson.ids.step_index(step)
        steps = range(len(lesson.steps)) if at is None else range(at, at + 1)
        yield
        prepared = _without_stops(slide, lesson, text, steps)
        prepared.find_more_stops()
    prepared.step_fault = lesson.step_fault(step)
    prepared.rehearsal = _without_stops(slide, lesson, text, steps)
    prepared.unknown_stops = yield from _checking_names(slide, lesson, prepared.rehearsal)
    stage_diagrams(prepared)
    return prepared


def _without_stops(slide: Slide, lesson: Lesson, text: LessonText, steps: range) -> PreparedSlide:
    """Return a slide with a run of its own, which finds its stops when they are needed."""
    run = LessonRun(lesson)
    coming = named_stops(run, with_slider_stops(with_case_stops(_lesson_stops(run, steps))))
    return PreparedSlide(run.session, read_choices(slide.stops), run, None, text, steps, coming)


def _checking_names(
    slide: Slide, lesson: Lesson, rehearsal: PreparedSlide
) -> Generator[None, None, list[ScriptError]]:
    """Return an error for each named stop that the steps lack."""
    ids = [re.escape(step.id) for step in lesson.steps]
    unchecked = "|".join(
        rf"{step} \d+" if number in rehearsal.steps else f"{step} .+"
        for number, step in enumerate(ids)
    )
    wanted = {name for name in read_choices(slide.stops).names if not re.fullmatch(unchecked, name)}
    if not wanted:
        return []
    names: list[str] = []
    while rehearsal.find_more_stops():
        names = [stop.name for stop in rehearsal.all_stops]
        if wanted.issubset(names):
            return []
        yield
    return [*unknown_stops(slide.stops, names, unchecked)]


def _lesson_stops(run: LessonRun, steps: range) -> Iterator[list[Stop]]:
    """Solve the steps. Yield the new stops at each question, answer and ``{play}``, and at the end of each step."""
    session, run.is_slide = run.session, True
    for _ in begin_steps(run, steps):
        first = session.cursor
        yield [Stop(_first_picture(run), run.state)]
        session.restore_cursor(first)
        passed: list[WalkPosition] = []
        for part in walk_step(run):
            passed = [*passed[:-1], *part.positions]
            start, end = passed[0], part.end
            if part.answer:
                stops = _stops_of(session, [*passed[:-1], _at_answer(part)])
                yield [*stops, Stop(end.cursor, end.state)] if end.state.is_asking else stops
            elif part.is_last:
                if (start.cursor, start.state.place) != (end.cursor, end.state.place):
                    yield _stops_of(session, passed)
                break
            elif (
                start.state.awaits_play
                or end.state.awaits_play
                or end.state.is_asking
                or end.state.current.slider_task
            ):
                yield _stops_of(session, passed)
            else:
                continue  # A slide plays all tasks that follow each other together.
            session.restore_cursor(end.cursor)
            passed = []


def _first_picture(run: LessonRun) -> Cursor:
    """Return the position that the class sees when a step begins. A ``{fix}`` shows how its attack ended."""
    if (fix := run.current.open_fix) is None:
        return run.session.cursor
    attack = attack_in(run, solution_attack(run.lesson, fix).number)
    assert attack is not None
    end = attack.end
    return Cursor(end.branch, end.count, end.time_us)


def _at_answer(part: StepPart) -> WalkPosition:
    """Return the end of a question's part, moved back to the event that decides the answer.

    If another question follows, hide it there, so that it gets a stop of its own.
    """
    end, result, progress = part.end, part.result, part.end.state.current
    if part.is_decided_by_event and shared_events(result, end.cursor.branch) == result.count:
        end = attrs.evolve(end, cursor=attrs.evolve(result, branch=end.cursor.branch))
    if progress.question is None:
        return end
    at = max(progress.answers)
    step = attrs.evolve(progress.step, blocks=progress.step.blocks[: at + 1])
    shown = attrs.evolve(progress, step=step, block_index=at)
    return attrs.evolve(end, state=end.state.with_current(shown))


def _counts_of_stops(session: Session, end: Cursor, first: int) -> list[int]:
    """Return the positions after the important events. On the whiteboard, these are the ends of their moves."""
    counts = session.milestones.stops(end.branch, first, end.count)
    if not session.history.network_at(end.branch, end.count).is_whiteboard:
        return counts
    ends = {end_of_move(end.branch, count) for count in counts}
    return sorted(count for count in ends if count < end.count)


def _stops_of(session: Session, passed: Sequence[WalkPosition]) -> list[Stop]:
    """Return the stops after the first position in ``passed``: the important events, and the last position."""
    start, end = passed[0].cursor, passed[-1].cursor
    first = shared_events(start, end.branch)
    stops, approach, begin = [], passed[1].state, passed[0].state
    # While a decision is open, the time cannot pass its message.
    awaits_decision = begin.current.open_decision
    for count in _counts_of_stops(session, end, first):
        cursor = Cursor(end.branch, count, end.branch.time_at(count))
        # After a question, do not stop at the actions with which the lesson begins to answer it.
        is_setup = cursor.time_us == start.time_us and begin.is_asking
        if cursor.time_us < end.time_us and not (is_setup or awaits_decision):
            stops.append(_stop_between(cursor, passed))
    follows_pause = bool(stops) and stops[-1].name == PAUSE
    stops.append(Stop(end, passed[-1].state, follows_pause=follows_pause))
    if passed[1].cursor == start or approach.current.hidden_answer:
        stops[0] = attrs.evolve(stops[0], approach=approach)
    return stops


def _stop_between(cursor: Cursor, passed: Sequence[WalkPosition]) -> Stop:
    """Return the stop at an event between the first and the last position. Only these two can ask the class."""
    first, *later = passed
    reached = [first, *(position for position in later if position.cursor.count <= cursor.count)]
    name, last = "", passed[-1].state
    if reached[-1] is passed[-1] and last.is_asking:  # Only time passes until the question.
        reached.pop()
        name = PAUSE
    state = reached[-1].state
    return Stop(cursor, _awaiting_answer(state, last) if state.is_asking else state, name=name)


def _awaiting_answer(asking: LessonState, answered: LessonState) -> LessonState:
    """Return the state in which the vote on the open question is over, but its answer is still hidden."""
    step = asking.current
    answer = answered.current.answers[step.block_index]
    answers = {**step.answers, step.block_index: attrs.evolve(answer, is_revealed=False)}
    return asking.with_current(attrs.evolve(step, answers=answers))
