"""Prepare the slides of a class plan: their runs, and the stops between which a teacher moves with two keys.

A slide stops at its start, at each important event, at each question, at each answer and at its end.
The teacher can choose other stops (``stop_choices.py``).
"""

import re
from collections import Counter
from collections.abc import Generator, Iterable, Iterator, Sequence
from fractions import Fraction
from pathlib import Path

import attrs

from raftviz.core.session.selection import Picked, server_of
from raftviz.core.session.session import Session
from raftviz.core.session.stretch import Stretch
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.secrecy import Secrecy
from raftviz.core.sim.units import instant_text
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons import catalog, model
from raftviz.teaching.lessons.pointing import without_answers
from raftviz.teaching.lessons.running.correct_answer import CorrectAnswer
from raftviz.teaching.lessons.running.deciding_event import stop_position
from raftviz.teaching.lessons.running.run_progress import LessonState
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer, StepProgress
from raftviz.teaching.lessons.sharing.shared_run import Prediction, SharedRun, shared_step, sides_of
from raftviz.teaching.lessons.slides.class_plan import Slide
from raftviz.teaching.lessons.slides.embedded_files import embedded_lesson, homework_lesson
from raftviz.teaching.lessons.slides.moments import (
    SPEEDS,
    ShownMoment,
    later_bookmarks,
    reading_moment,
)
from raftviz.teaching.lessons.slides.stop_choices import (
    StopChoices,
    check_names,
    read_choices,
    stop_name,
)
from raftviz.teaching.lessons.source import LessonNotFoundError, LessonText, errors_of

_FIGURE_SPEED = Fraction(1, 5)
"""A figure shows no messages, so the class need not wait for them."""


class SlideError(ValueError):
    """Raised if a slide cannot be shown. The message says what is missing."""


@attrs.frozen
class Stop:
    """A position in a slide. If the slide has a lesson or a question, ``state`` is what the class sees of it.

    ``approach`` is what the class sees while the run plays from the previous stop to this one.
    """

    cursor: Cursor
    state: LessonState | None = None
    approach: LessonState | None = None
    name: str = ""
    """The name in the plan's file: a bookmark, a time, or the step of a lesson and a number."""
    sentence: str = ""
    """The teacher's sentence, or else the note of the bookmark. It replaces the sentence about the event."""
    is_main: bool = True
    """Whether the stop is at a bookmark, a question, an answer, or a new text of a lesson."""


@attrs.define(eq=False)
class PreparedSlide:
    """The run of a slide, and its stops. A question about a moment is a lesson with one step and no text."""

    session: Session
    choices: StopChoices
    run: LessonRun | None = None
    moment: ShownMoment | None = None
    text: LessonText | None = None
    """The text of the lesson, if the slide shows a lesson."""
    steps: range = range(0)
    """The indexes of the lesson's steps that the slide shows."""
    _coming: Iterator[Sequence[Stop]] = attrs.field(factory=lambda: iter(()))
    stops: list[Stop] = attrs.field(factory=list)
    all_stops: list[Stop] = attrs.field(factory=list)
    """The stops, and those that the teacher has removed."""

    def add(self, stops: Iterable[Stop]) -> None:
        """Append stops, with the teacher's choices."""
        choices = self.choices
        for stop in stops:
            chosen = attrs.evolve(stop, sentence=choices.sentences.get(stop.name, stop.sentence))
            self.all_stops.append(chosen)
            if stop.name not in choices.removed and (stop.is_main or not choices.only_bookmarks):
                self.stops.append(chosen)

    @property
    def current_stop(self) -> Stop | None:
        """The stop at which the session is, or None."""
        cursor, run = self.session.cursor, self.run
        here = (stop for stop in self.stops if stop.cursor == cursor)
        return next(
            (
                stop
                for stop in here
                if not (run and stop.state) or stop.state.place == run.state.place
            ),
            None,
        )

    @property
    def has_cluster(self) -> bool:
        """Whether the slide shows a cluster, and not only a question."""
        return self.run is None or self.run.lesson.has_cluster

    @property
    def picture(self) -> str:
        """One of ``PICTURES``."""
        return self.moment.picture if self.moment else "stage"

    @property
    def labels(self) -> tuple[str, ...]:
        """The words before the rows of a figure."""
        return self.moment.labels if self.moment else ()

    @property
    def panels(self) -> tuple[str, ...]:
        """The ids of the panels that belong to a moment."""
        return self.moment.panels if self.moment else ()

    @property
    def selected(self) -> Picked | None:
        """The object that the slide selects. If this could answer the question, it waits for the answer."""
        selected = self.moment.selected if self.moment else None
        unmarked = self.session.spoilers.secrecy.unmarked_servers
        return None if unmarked and server_of(selected) in (None, *unmarked) else selected

    @property
    def speed(self) -> Fraction | None:
        """The playback speed, or None for the automatic speed."""
        speed = SPEEDS[self.moment.play] if self.moment else None
        return speed or (_FIGURE_SPEED if self.picture == "figure" else None)

    @property
    def is_outdated(self) -> bool:
        """Whether the lesson's file has changed or is gone."""
        try:
            return self.text is not None and LessonText.read(self.text.source) != self.text
        except LessonNotFoundError:
            return True

    def has_stop(self, index: int) -> bool:
        """Return whether the stop with this index exists. This can move the session. Raises SlideError.

        A lesson is simulated only when it is needed, so that a teacher can also do its tasks by hand.
        """
        while index >= len(self.stops) and self.text is not None:
            self.restore(self.all_stops[-1])
            try:
                more = next(self._coming, None)
            except ScriptError as error:
                raise SlideError(f"the lesson has an error: {error}") from error
            if more is None:
                break
            self.add(more)
        return 0 <= index < len(self.stops)

    def restore(self, stop: Stop) -> None:
        """Move the session and the lesson to a stop."""
        self.session.restore_cursor(stop.cursor)
        if self.run is not None and stop.state is not None:
            self.run.restore(stop.state)

    def correct_answer(self, question: model.Question) -> float | None:
        """Return the correct answer to the open question. The session must be at this question."""
        assert self.run is not None
        if self.moment is not None and self.moment.prediction is not None:
            return self.moment.prediction.correct
        try:
            return self.run.questions.correct_answer(question).value
        except ScriptError:
            return None

    def shared_runs(self, title: str) -> list[SharedRun]:
        """Return what a page shows of the slide. The session must be at the first stop. Raises ScriptError."""
        if self.moment is None:
            assert self.run is not None
            lesson = self.run.lesson
            # The title of a step on a page begins with the title of its lesson.
            if all(title != lesson.steps[number].title for number in self.steps):
                lesson = attrs.evolve(lesson, title=title)
            return [
                shared_step(lesson, number, self.session.spoilers.level) for number in self.steps
            ]
        start, end, prediction = self.moment.start, self.moment.end, self.moment.prediction
        asking = [stop.sentence for stop in self.stops if stop.state and stop.state.is_asking]
        stretches = tuple(
            Stretch(side, start, end)
            if side is self.session
            else Stretch.of_times(side, start.time_us, side.simulate_until(end.time_us))
            for side in sides_of(self.session)
        )
        questions = tuple(filter(None, [prediction]))
        secrecy = Secrecy(details=self.session.spoilers.details)
        secrecy = without_answers(secrecy, (prediction.question for prediction in questions))
        passages: tuple[str | Prediction, ...] = (*filter(None, asking), *questions)
        shared = SharedRun(title, stretches, passages, shows_notes=False, secrecy=secrecy)
        return [attrs.evolve(shared, has_cluster=self.has_cluster)]


class SharedSlides:
    """Collects the slides of a class plan for a page."""

    def __init__(self) -> None:
        self.runs: list[SharedRun] = []
        self._first_texts: list[str] = []

    def add(self, slide: Slide, prepared: PreparedSlide | None) -> None:
        """Add the next slide. Raises ScriptError."""
        runs = self.runs
        if prepared is not None:
            runs += prepared.shared_runs(slide.title)
            runs[0] = attrs.evolve(runs[0], passages=(*self._first_texts, *runs[0].passages))
            self._first_texts = []
        elif runs:  # A slide with only a text follows the questions of the previous run.
            runs[-1] = attrs.evolve(runs[-1], passages=(*runs[-1].passages, slide.title))
        else:
            self._first_texts.append(slide.title)


def preparing(
    slide: Slide, folder: Path | None, lesson_folders: Iterable[Path]
) -> Generator[None, None, PreparedSlide | None]:
    """Prepare a slide in small steps. If it has only a title, return None. Raises SlideError.

    ``folder`` contains the class plan.
    """
    if not slide.lesson and not slide.directives:
        return None
    try:
        if slide.lesson:
            prepared = yield from _lesson(slide, [*filter(None, [folder]), *lesson_folders])
        else:
            prepared = _moment(slide, (yield from reading_moment(slide.directives, folder)))
    except ScriptError as error:
        raise SlideError(str(error) if slide.source else error.message) from error
    except LessonNotFoundError as error:
        raise SlideError(str(error)) from error
    if not prepared.has_stop(0):
        raise SlideError("all stops of the slide are removed; keep at least one")
    prepared.restore(prepared.stops[0])
    return prepared


# Lessons


def lesson_slide(lesson: model.Lesson, step: model.LessonStep | None = None) -> Slide:
    """Return a slide that shows a lesson, or only one of its steps."""
    if step is None:
        return Slide(lesson.minutes, lesson.title, lesson=lesson.name)
    return Slide(2, step.title, lesson=f"{lesson.name}#{step.id}")


def _lesson(slide: Slide, folders: Sequence[Path]) -> Generator[None, None, PreparedSlide]:
    name, _, step = slide.lesson.partition("#")
    if {*name} & {*"/\\."}:  # A plan from a stranger must not read other files.
        raise SlideError(f"“{name}” is not the name of a lesson")
    embedded = homework_lesson(slide) if slide.points else embedded_lesson(slide.directives, name)
    text = LessonText.read(embedded or catalog.find_lesson(name, folders, step))
    with errors_of(text.source):
        lesson = text.parse_with_pictures()
        at = lesson.ids.step_index(step)
        steps = range(len(lesson.steps)) if at is None else range(at, at + 1)
        yield
        run = LessonRun(lesson)
        run.is_slide = True
        if steps.start:
            run.go(steps.start)
    ids = "|".join(re.escape(step.id) for step in lesson.steps)
    check_names(slide.stops, [f"{step.id} 1" for step in lesson.steps], rf"(?:{ids}) \d+")
    coming = _named(_lesson_stops(run, steps))
    prepared = PreparedSlide(run.session, read_choices(slide.stops), run, None, text, steps, coming)
    prepared.add(next(coming))
    return prepared


def _named(groups: Iterable[list[Stop]]) -> Iterator[list[Stop]]:
    """Number the stops in each step of a lesson, and find the main stops."""
    counts, before = Counter[str](), None
    for group in groups:
        for at, stop in enumerate(group):
            assert stop.state is not None
            step = stop.state.steps[stop.state.number]
            counts[step.step.id] += 1
            now = step.step.id, step.block_index, stop.state.is_asking, stop.state.revealed
            is_main = now != before and step.hidden_answer is None
            name, before = f"{step.step.id} {counts[step.step.id]}", now
            group[at] = attrs.evolve(stop, name=name, is_main=is_main)
        yield group


def _lesson_stops(run: LessonRun, steps: range) -> Iterator[list[Stop]]:
    """Solve the steps. Yield the new stops at each question, at each answer and at the end of each step."""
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
            if now.revealed > before.revealed or (now.is_asking and now.place != before.place):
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


def _stops_of(session: Session, passed: Sequence[Stop]) -> list[Stop]:
    """Return the stops after the first position in ``passed``: the important events, and the last position."""
    start, end = passed[0].cursor, passed[-1].cursor
    first = min(start.count, start.branch.shared_with(end.branch))
    stops, approach, begin = [], passed[1].state, passed[0].state
    # While a decision is open, the time cannot pass its message.
    awaits_decision = begin and begin.steps[begin.number].open_decision
    for count in session.milestones.stops(end.branch, first, end.count):
        cursor = Cursor(end.branch, count, end.branch.time_at(count))
        # After a question, do not stop at the actions with which the lesson begins to answer it.
        is_setup = cursor.time_us == start.time_us and begin and begin.is_asking
        if cursor.time_us < end.time_us and not (is_setup or awaits_decision):
            earlier = (stop for stop in reversed(passed[1:]) if stop.cursor.count <= count)
            state = next(earlier, passed[0]).state
            stops.append(Stop(cursor, state))
    stops.append(passed[-1])
    if passed[1].cursor == start:
        stops[0] = attrs.evolve(stops[0], approach=approach)
    return stops


# Moments


def _moment(slide: Slide, moment: ShownMoment) -> PreparedSlide:
    session, prediction, choices = moment.session, moment.prediction, read_choices(slide.stops)
    for side in sides_of(session):
        side.spoilers = session.spoilers
    marked = _bookmark_stops(session)
    check_names(slide.stops, [stop.name for stop in marked], r"[\d.]+ms|start|question|answer")
    if slide.stops and choices.only_bookmarks and not marked:
        raise slide.stops.error("the run has no bookmark after the start of the slide")
    stops = marked if choices.only_bookmarks else _event_stops(moment)
    prepared = PreparedSlide(session, choices, None, moment)
    if prediction is not None:
        if choices.only_bookmarks and not prediction.question.is_simulated:
            prediction = attrs.evolve(prediction, known=prediction.asked)
        step = model.LessonStep("", 0, (prediction.question,), "")
        settings, has_cluster = (
            session.history.settings,
            any(directive.name != "predict" for directive in slide.directives),
        )
        lesson = model.Lesson(
            "",
            slide.title,
            "",
            0,
            0,
            (),
            settings,
            seeded=True,
            start=(),
            steps=(step,),
            has_cluster=has_cluster,
        )
        session.restore_cursor(prediction.asked)
        prepared.run = LessonRun(lesson, session)
        stops = _with_question(stops, prediction, prepared.run, choices)
    prepared.add(stops)
    return prepared


def _bookmark_stops(session: Session) -> list[Stop]:
    """Return a stop for each bookmark. Stops with the same name get a number."""
    stops, counts = [], Counter[str]()
    for mark in later_bookmarks(session):
        counts[name := stop_name(mark.name)] += 1
        branch = session.branch if mark.is_on(session.branch) else mark.branch
        name = name if counts[name] == 1 else f"{name} {counts[name]}"
        stops.append(Stop(Cursor(branch, mark.count, mark.time_us), name=name, sentence=mark.note))
    return stops


def _event_stops(moment: ShownMoment) -> list[Stop]:
    """Return the stops at the start, at the important events, at the question, at its answer and at the end."""
    session, prediction = moment.session, moment.prediction
    start, end, branch = session.cursor, moment.end, session.branch
    positions = {end, prediction.known if prediction else end}
    for side in sides_of(session) if moment.play == "steps" else ():
        line = side.branch
        first = start.count if side is session else line.count_at(start.time_us)
        last = end.count if side is session else line.count_at(side.simulate_until(end.time_us))
        for count in side.milestones.stops(line, first, last):
            time_us = line.time_at(count)
            positions.add(
                Cursor(branch, count if side is session else branch.count_at(time_us), time_us)
            )
    by_time = {
        cursor.time_us: cursor
        for cursor in sorted(positions, key=lambda cursor: (cursor.time_us, cursor.count))
    }
    later = (cursor for cursor in by_time.values() if cursor != start)
    return [
        Stop(start, name="start"),
        *(Stop(cursor, name=instant_text(int(cursor.time_us))) for cursor in later),
    ]


def _with_question(
    stops: Sequence[Stop], prediction: Prediction, run: LessonRun, choices: StopChoices
) -> list[Stop]:
    """Return the stops with what the class sees of the question. Add missing stops for it and its answer."""
    asked, known, asking = prediction.asked, prediction.known, run.state
    silent = StepProgress(attrs.evolve(run.current.step, blocks=()), asked, asked)
    before = attrs.evolve(asking, steps={0: silent})
    correct = CorrectAnswer(prediction.correct, int(known.time_us), known.count - asked.count)
    run.current.answers[0] = Answer(
        prediction.question, -1, correct, asked.branch, known.count, by_lesson=True
    )
    waiting = run.state
    run.current.answers[0].is_revealed, run.current.block_index = True, 1
    revealed = run.state

    def is_before(stop: Stop, position: Cursor) -> bool:
        cursor = stop.cursor
        return cursor.branch is position.branch and (cursor.count, cursor.time_us) < (
            position.count,
            position.time_us,
        )

    earlier = [attrs.evolve(stop, state=before) for stop in stops if is_before(stop, asked)]
    rest = [*stops[len(earlier) :]]
    question = rest.pop(0) if rest and rest[0].cursor == asked else Stop(asked, name="question")
    if known == asked and not choices.only_bookmarks:  # Show the answer in the question's picture.
        rest.insert(0, Stop(known, name="answer"))
    elif all(is_before(stop, known) or stop.name in choices.removed for stop in rest):
        rest.append(Stop(known, name="answer"))
    # Until the answer, the note of a bookmark could give it away.
    later = [
        attrs.evolve(stop, state=waiting, sentence="")
        if is_before(stop, known)
        else attrs.evolve(stop, state=revealed)
        for stop in rest
    ]
    later[0] = attrs.evolve(later[0], approach=waiting)
    return [*earlier, attrs.evolve(question, state=asking, sentence=""), *later]
