"""Find the place of a student in a run, and build the run again from this place.

A place consists of the same progress changes as the evidence for homework. Points depend on who gave an answer and on
what the student has seen, so the place also says which steps and answers were not the student's own.
"""

from contextlib import suppress

from raftviz.core.session.undo import Cursor
from raftviz.system.text_file import decode_text
from raftviz.teaching.lessons.model.evidence import ProgressChange
from raftviz.teaching.lessons.model.final_test_numbers import number_of_test
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.progress.evidence_replay import (
    REPLAY_ERRORS,
    ChangePlayer,
    before_correction,
    change_progress,
    needs_travel,
)
from raftviz.teaching.lessons.progress.place import LessonPlace
from raftviz.teaching.lessons.running.challenge import is_in
from raftviz.teaching.lessons.running.change_log import ChangeLog
from raftviz.teaching.lessons.running.passage_texts import leads_to
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.slider_goals import numbered_positions, positions_number
from raftviz.teaching.lessons.running.step_progress import StepProgress

MAX_WAY_EVENTS = 5_000
"""If more events follow the last change, the lesson resumes at this change. Their replay would be a visible pause."""


def place_of(run: LessonRun) -> LessonPlace | None:
    """Return the student's place. A finished lesson has none, and a final test needs none."""
    end = run.steps.get(len(run.lesson.steps) - 1)
    if (end is not None and end.is_done) or number_of_test(run.lesson.name):
        return None
    number, current = run.number, run.current
    while run.steps[number].is_done and run.leads_to(number + 1):
        number += 1
    steps = {at: step for at, step in run.steps.items() if at <= number}
    last = steps[number]
    cursor = run.session.cursor if last.is_done else run.reveals.present
    if run.passages.opened:
        cursor = run.passages.opened.present
    log = last.log
    if last.is_solved_by_lesson and not last.is_done:
        # The student has not watched the solution to its end, so the step begins again.
        log, cursor = ChangeLog(last.first_changes, last.student_start), last.student_start
        del steps[number]
    answers = [answer for step in steps.values() for answer in step.answers.values()]
    tried = (wrong_try.answer for step in steps.values() for wrong_try in step.wrong_tries)
    return LessonPlace(
        current.step.id,
        run.lesson.draw,
        log.changes,
        way=log.plus("observe", cursor, cursor).changes[-1],
        hints=current.hints,
        solved=tuple(at for at, step in steps.items() if step.is_solved_by_lesson),
        skipped=tuple(at for at, step in steps.items() if step.is_skipped),
        not_own=tuple(answer.question.id for answer in answers if not answer.is_own),
        warned=tuple(answer.question.id for answer in answers if answer.was_warned),
        carried=run.progress.carried,
        text=decode_text(run.lesson.data, len(run.lesson.data), "lesson"),
        tried=tuple((answer.question.id, answer.value) for answer in tried),
        sliders=tuple(
            (at, positions_number(step.study, step.slider_positions))
            for at, step in steps.items()
            if step.study and step.slider_positions
        ),
        future=_future(run, log, cursor) if number in steps else (),
        tried_rules=tuple(
            (at, rule) for at, step in steps.items() for rule in sorted(step.tried_rules)
        ),
        lost_moves=tuple(at for at, step in steps.items() if _loses_moves(step, log)),
    )


def _loses_moves(step: StepProgress, log: ChangeLog) -> bool:
    """Return whether the log has replaced the moves with which the student finished a step's tasks."""
    own = step.log.changes
    return bool(step.done_tasks) and (step.has_lost_moves or log.changes[: len(own)] != own)


def _future(run: LessonRun, log: ChangeLog, shown: Cursor) -> tuple[ProgressChange, ...]:
    """Return a change that simulates the events after both ``shown`` and the logged changes, if any.

    The change ends before the lesson's next action, which a replay would attribute to the student.
    """
    branch, start = shown.branch, max(shown, log.end, key=lambda cursor: cursor.count)
    if start.count >= len(branch):
        return ()
    count = min(len(branch), start.count + MAX_WAY_EVENTS)
    actions = branch.act_numbers(start.count, count)
    count = min(
        (at for at in actions if is_in(at, branch, run.blocks.lesson_events)), default=count
    )
    end = Cursor(branch, count, float(branch.time_at(count)))
    return ChangeLog((), start).plus("observe", end, end).changes if count > start.count else ()


def resumed_run(lesson: Lesson, place: LessonPlace) -> LessonRun | None:
    """Return the run at this place, or None if the changes do not fit the lesson."""
    if place.draw != lesson.draw:
        return None
    run, player = LessonRun(lesson), ChangePlayer(extends=True)
    run.progress.carried = place.carried
    try:
        _restore_tries(run, place)
        for change in place.changes:
            _play(run, player, change, place)
            _restore_tries(run, place)
        number = lesson.ids.steps.index(place.step)
    except (*REPLAY_ERRORS, ValueError):
        former = before_correction(lesson, place.changes)
        return None if former is None else resumed_run(former, place)
    if number not in run.steps:
        return None
    if number != run.number:
        run.go(number)
    elif place.way.events - place.way.kept <= MAX_WAY_EVENTS:
        with suppress(*REPLAY_ERRORS):
            _travel(run, player, place.way)
            _restore_future(run, player, place)
    run.current.hints = max(0, min(place.hints, len(run.current.step.hints)))
    run.observer.skip_events()
    run.questions.check_assumptions()
    _show_closing_explanation(run)
    return run


def _restore_future(run: LessonRun, player: ChangePlayer, place: LessonPlace) -> None:
    """Simulate the events after the displayed time again, without changing the displayed time."""
    shown = run.session.cursor
    try:
        for change in place.future:
            if change.kept == len(shown.branch):
                _travel(run, player, change)
    finally:
        run.session.restore_cursor(shown)


def _restore_tries(run: LessonRun, place: LessonPlace) -> None:
    """Restore the current step's sliders, tried rules and wrong answers. No progress change has them."""
    step, sliders = run.current, dict(place.sliders)
    step.tried_rules = frozenset(rule for at, rule in place.tried_rules if at == run.number)
    if step.study and run.number in sliders:
        step.slider_positions = numbered_positions(step.study, sliders[run.number])
    if (question := step.question) and not step.tried(question):
        for id_, value in place.tried:
            if id_ == question.id and question.is_offered(value):
                run.questions.add_wrong_try(run.questions.judge(question, value))


def _show_closing_explanation(run: LessonRun) -> None:
    """Unless the student has moved on, a step that ends with a question resumes at its explanation."""
    step, shown = run.current, run.session.cursor
    text = run.passages.explanation if step.is_done else None
    if text and leads_to(text.moment, shown) and leads_to(shown, step.position):
        run.reveals.forget()
        run.session.restore_cursor(step.position)
        run.passages.show_explanation()


def _travel(run: LessonRun, player: ChangePlayer, change: ProgressChange) -> None:
    """Go to the position of a change. If one of its actions is a dead end, the student can still undo it."""
    player.travel(run.session, change)
    for action in change.actions:
        at = Cursor(run.session.branch, action.events, action.time_us)
        run.look_ahead.note_action(run.current, at)


def _play(run: LessonRun, player: ChangePlayer, change: ProgressChange, place: LessonPlace) -> None:
    """Perform a change, and restore whose work it was."""
    number, step = run.number, run.current
    step.is_solved_by_lesson, step.is_skipped = number in place.solved, number in place.skipped
    step.has_lost_moves = number in place.lost_moves
    if needs_travel(run, change):
        _travel(run, player, change)
        if step.is_solved_by_lesson:
            run.blocks.lesson_events.append((run.session.branch, change.kept, change.events))
    if change.kind == "reveal":
        run.questions.reveal()  # This notices actions between the answer and its result.
    change_progress(run, change)
    for answer in step.answers.values():
        answer.by_lesson = answer.question.id in place.not_own
        answer.was_warned = answer.question.id in place.warned
