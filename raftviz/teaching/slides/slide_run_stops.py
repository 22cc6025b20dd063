"""Find the stops of a slide run."""

from collections import Counter
from collections.abc import Sequence

import attrs

from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.clients.client_names import ClientPlan
from raftviz.core.sim.units import instant_text
from raftviz.teaching.lessons.model.blocks import ViewDirective
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.running.correct_answer import CorrectAnswer
from raftviz.teaching.lessons.running.run_progress import LessonState
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer, StepProgress
from raftviz.teaching.lessons.sharing.shared_run import Prediction, sides_of
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.figure_boxes import BOXES, SENTENCES, WHOLE
from raftviz.teaching.slides.prepared_slide import PreparedSlide, Stop
from raftviz.teaching.slides.slide_diagrams import stage_diagrams
from raftviz.teaching.slides.slide_runs import SlideRun, later_bookmarks
from raftviz.teaching.slides.stop_choices import (
    StopChoices,
    read_choices,
    stop_name,
    unknown_stops,
)
from raftviz.teaching.slides.story_spoilers import asks_for_win, can_depend_on_majority
from raftviz.teaching.slides.story_steps import STEP_NAME, step_sentence

ADDED_STOPS = ("question", "answer")
"""The names of the stops that a question adds to those of the run."""


def prepare_slide_run(slide: Slide, slide_run: SlideRun) -> PreparedSlide:
    """Return a slide run with its stops."""
    session, prediction = slide_run.session, slide_run.prediction
    choices = read_choices(slide.stops)
    for side in sides_of(session):
        side.spoilers = session.spoilers
    marked = bookmark_stops(session) if slide_run.has_run else _figure_stops(slide_run)
    if slide.stops and choices.only_bookmarks and not marked:
        raise slide.stops.error("the run has no bookmarks after the start of the slide")
    stops = marked if choices.only_bookmarks or not slide_run.has_run else _event_stops(slide_run)
    prepared = PreparedSlide(session, choices, None, slide_run)
    names = [stop.name for stop in marked]
    prepared.unknown_stops += unknown_stops(slide.stops, names, r"[\d.]+ms|start|question|answer")
    if prediction is not None:
        if choices.only_bookmarks and not prediction.question.is_simulated:
            prediction = attrs.evolve(prediction, known=prediction.asked)
        step = LessonStep("", 0, (prediction.question,), "")
        settings, has_cluster = (
            session.history.settings,
            any(directive.name != "predict" for directive in slide.directives),
        )
        lesson = Lesson(
            "",
            slide.shown_title,
            "",
            0,
            0,
            (),
            settings,
            seeded=True,
            start=(),
            steps=(step,),
            has_cluster=has_cluster,
            new_servers=len(prediction.asked.branch.creations),
        )
        session.restore_cursor(prediction.asked)
        prepared.run = LessonRun(lesson, session)
        session.history.client_plan = ClientPlan()  # No statement follows the slide run.
        session.history.planned_servers = 0
        if slide_run.asks_at_stop and session.compared is None:
            stops = [_before_vote(session, stop, prediction.asked) for stop in stops]
        stops = _with_question(stops, prediction, prepared.run, choices)
    prepared.add(stops)
    stage_diagrams(prepared)
    return prepared


def _figure_stops(slide_run: SlideRun) -> list[Stop]:
    """Return a stop for each box of a slide that has only Figure 2. A microsecond tells them apart."""
    names = BOXES if slide_run.figure == WHOLE else (slide_run.figure,)
    return [
        Stop(attrs.evolve(slide_run.start, time_us=at), name=name, sentence=SENTENCES[name])
        for at, name in enumerate(names)
    ]


def _before_vote(session: Session, stop: Stop, asked: Cursor) -> Stop:
    """Give a stop before the question a sentence that has only facts."""
    if stop.sentence or stop.cursor.count > asked.count:
        return stop
    return attrs.evolve(stop, sentence=step_sentence(session, stop.cursor, is_before_vote=True))


def bookmark_stops(session: Session) -> list[Stop]:
    """Return a stop for each bookmark. Stops with the same name get a number."""
    stops, counts = [], Counter[str]()
    for mark in later_bookmarks(session):
        counts[name := stop_name(mark.name)] += 1
        branch = session.branch if mark.is_on(session.branch) else mark.branch
        name = name if counts[name] == 1 else f"{name} {counts[name]}"
        cursor = Cursor(branch, mark.count, mark.time_us)
        stops.append(Stop(cursor, name=name, sentence=mark.caption))
    return stops


def _event_stops(slide_run: SlideRun) -> list[Stop]:
    """Return the stops at the start, at the important events, at the question, at its answer and at the end."""
    session, prediction = slide_run.session, slide_run.prediction
    start, end, branch = session.cursor, slide_run.end, session.branch
    positions = {end, prediction.known if prediction else end}
    for side in sides_of(session) if slide_run.play == "steps" else ():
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


def _without_question(run: LessonRun, asked: Cursor, *, hides_conclusions: bool) -> LessonState:
    """Return the state in which the class only watches."""
    hiding = ViewDirective(0, (), None, (), pause=False, hides_conclusions=True)
    step = attrs.evolve(run.current.step, blocks=(hiding,) if hides_conclusions else ())
    return attrs.evolve(run.state, steps={0: StepProgress(step, asked, asked, len(step.blocks))})


def _with_question(
    stops: Sequence[Stop], prediction: Prediction, run: LessonRun, choices: StopChoices
) -> list[Stop]:
    """Return the stops with what the class sees of the question. Add missing stops for it and its answer."""
    asked, known, asking = prediction.asked, prediction.known, run.state
    is_played = any(STEP_NAME.fullmatch(stop.name) for stop in stops)
    hides_hints = can_depend_on_majority(prediction.question)
    approach = _without_question(run, asked, hides_conclusions=hides_hints)
    after = _without_question(run, asked, hides_conclusions=False)
    before = approach if is_played else after  # An author's stop can be about a conclusion.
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
    if prediction.question.kind == "decide" and not choices.only_bookmarks:
        # These stops show more than the server knows. Keep only those with a sentence of their own.
        earlier = [stop for stop in earlier if stop.sentence or stop.name in choices.sentences]
    if earlier and asks_for_win(prediction.question):  # Any tally shows how many votes are needed.
        earlier[-1] = attrs.evolve(earlier[-1], state=approach)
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
    if is_played and prediction.question.kind == "decide":
        # After the answer, the class no longer plays a server.
        kept = (at for at, stop in enumerate(later) if stop.name not in choices.removed)
        end = next((at + 1 for at in kept if later[at].state is revealed), len(later))
        later[end:] = [attrs.evolve(stop, state=after) for stop in later[end:]]
    later[0] = attrs.evolve(later[0], approach=waiting)
    # The note of a played step has only facts. A decision needs the room for its own facts.
    if prediction.question.kind == "decide" or not STEP_NAME.fullmatch(question.name):
        question = attrs.evolve(question, sentence="")
    return [*earlier, attrs.evolve(question, state=asking, approach=approach), *later]
