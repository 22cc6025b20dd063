"""Carry a student's place over to a changed lesson, if the step begins as it did, from the same position.

Progress changes have a meaning only for the former text. So this module replays them there, and repeats them step by
step in the changed lesson. The carried answers and tasks are no evidence for homework on the new edition.
If they do not fit, the student still continues at the same step, or after it if its work was done.
A rebuilt lesson tells another story, so there the student continues at the first step that is new or unfinished.
"""

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress

import attrs

from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.library.source import LessonNotFoundError, LessonText
from raftviz.teaching.lessons.model.evidence import ProgressChange, step_ids
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.parsing.editions import archived_edition, edition_of
from raftviz.teaching.lessons.parsing.step_contents import EARLY_ACTION, replayed_contents
from raftviz.teaching.lessons.progress.evidence_replay import REPLAY_ERRORS, ChangePlayer
from raftviz.teaching.lessons.progress.place import LessonPlace
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import StepProgress


@attrs.frozen
class LeftStep:
    """Where a student continues whose progress changes cannot be replayed."""

    number: int | None
    """The index of the step. It is None if the lesson no longer has the step, or the bug that it hid."""
    draw: int
    """The value of ``Lesson.draw`` that hides the same bug as before."""
    has_work: bool
    """False if the student has only opened the lesson."""
    following: int | None = None
    """The index of the step to continue with, if the student has finished the step or must do others first."""
    passed_over: tuple[str, ...] = ()
    """The ids of the steps that an update has inserted before this step. They count as finished,
    so a ``{fix}`` isn't among them.
    """
    is_rebuilt: bool = False


def find_place(store: ProgressStore, text: LessonText) -> LessonPlace | None:
    """Return the student's place in this edition, or else the latest place if it can be carried over."""
    edition, place = _stored_place(store, text)
    if place is None:
        return None
    is_own = edition == edition_of(text.data)
    if is_own and any(change.kind == "measure" for change in place.changes):
        with suppress(LessonNotFoundError):
            place = place._replace(changes=tuple(_changes_in_same_edition(text, place)))
    if text.path is None:  # In an assignment, the student must be able to earn all points.
        return place if is_own and not place.carried else None
    with suppress(LessonNotFoundError, *REPLAY_ERRORS):
        lesson = attrs.evolve(text, draw=place.draw).parse()
        if is_own:  # The ids of steps do not affect the edition.
            return place._replace(step=lesson.ids.former_steps.get(place.step, place.step))
        former, ids = _former_lesson(text, edition, place), lesson.ids
        has_gap = store.first_unfinished_step(ids) < (ids.step_index(place.step) or 0)
        if has_gap and ids.is_rebuilt_from(former.ids.steps) and not lesson.candidates:
            return None
        if run := resumed_run(former, place):
            return _carried(run, place.way, lesson)
    return None


def left_step(store: ProgressStore, text: LessonText) -> LeftStep | None:
    """Return the step at which the student has left any edition of a lesson. Raises LessonNotFoundError."""
    edition, place = _stored_place(store, text)
    if place is None:
        return None
    lesson, draw = attrs.evolve(text, draw=place.draw).parse(), place.draw
    number = lesson.ids.step_index(place.step)
    if edition == edition_of(text.data):
        return LeftStep(number, draw, place.has_work)
    try:
        former = _former_lesson(text, edition, place)
        if lesson.candidates and former.hidden_variant != lesson.hidden_variant:
            draw = lesson.candidates.index(former.hidden_variant)
    except (LessonNotFoundError, ValueError):
        # In a hunt, a later step could reveal a bug that the student has not searched for.
        if lesson.candidates:
            return LeftStep(None, draw, place.has_work)
        return LeftStep(
            number,
            draw,
            place.has_work,
            None,
            _without_fixes(lesson, lesson.ids.steps[: number or 0]),
        )
    if lesson.ids.is_rebuilt_from(former.ids.steps) and not lesson.candidates:
        first = store.first_unfinished_step(lesson.ids)
        return LeftStep(number, draw, place.has_work, first, is_rebuilt=True)
    following = following_step(lesson, former.ids.steps, place.step, _finished_steps(former, place))
    passed_over = lesson.ids.steps_passed_over(place.step, former.ids.steps)
    return LeftStep(number, draw, place.has_work, following, _without_fixes(lesson, passed_over))


def first_step(store: ProgressStore, lesson: Lesson, left: LeftStep | None) -> int:
    """Return the index of the step at which a student continues whose progress changes are lost."""
    if left and left.number is not None:
        return left.number if left.following is None else left.following
    if lesson.candidates:
        # The finished steps can be about another bug, and later steps would reveal this one.
        found = store.found_bugs(lesson.ids)
        has_answered = store.answers(lesson.ids).keys() & lesson.ids.questions
        if left or not has_answered or (found and lesson.hidden_variant not in found):
            return 0
    return store.first_unfinished_step(lesson.ids)


def _without_fixes(lesson: Lesson, ids: Collection[str]) -> tuple[str, ...]:
    return tuple(step.id for step in lesson.steps if step.id in ids and not step.fix)


def following_step(
    lesson: Lesson, former_order: Sequence[str], step: str, finished: Collection[LessonStep]
) -> int | None:
    """Return ``LeftStep.following`` for a student who has left another edition at the id ``step``.

    ``former_order`` has the step ids of that edition, and ``finished`` the steps that need no repetition.
    """
    ids = lesson.ids
    if (left := ids.step_index(step)) is None:
        return None
    # A removed step can lead far ahead, and a later step can have moved to the front.
    ahead = (at for at in ids.steps_ahead(step, former_order) if lesson.steps[at].has_work)
    number = min(left, next(ahead, left))
    steps = {ids.step_index(done.id) for done in finished}
    work = {id_ for done in finished for id_ in step_ids(done)}
    # A step without work is finished as soon as it opens, so the student may not have read it yet.
    # A step that has replaced a finished step can have other questions and tasks.
    while (
        number in steps
        and lesson.steps[number].has_work
        and work.issuperset(step_ids(lesson.steps[number]))
        and number + 1 < len(lesson.steps)
    ):
        number += 1
    return number if finished or number != left else None


def _finished_steps(former: Lesson, place: LessonPlace) -> list[LessonStep]:
    """Return the steps that the student has finished in the run, or none if the shown step is half done.

    Only a replay can tell, because the student may be repeating the lesson.
    """
    with suppress(*REPLAY_ERRORS):
        if (run := resumed_run(former, place)) and run.current.is_done:
            return [
                step.step for step in run.steps.values() if step.is_done and not step.is_skipped
            ]
    return []


def _stored_place(store: ProgressStore, text: LessonText) -> tuple[str, LessonPlace | None]:
    """Return the student's place in this edition, or else the latest place, with its edition."""
    places, own = store.places(store.name_of_places(text.parse().ids)), edition_of(text.data)
    edition = own if own in places else next(iter(places), own)
    return edition, places.get(edition)


def _former_lesson(text: LessonText, edition: str, place: LessonPlace) -> Lesson:
    """Return the lesson as it was when the student left it. Raises LessonNotFoundError."""
    data = place.text.encode() or archived_edition(text.name, edition)
    return LessonText(text.source, data, place.draw).parse()


def _changes_in_same_edition(text: LessonText, place: LessonPlace) -> Iterator[ProgressChange]:
    """Yield the progress changes for a text that can have more or fewer blocks. Raises LessonNotFoundError."""
    former = _former_lesson(text, edition_of(text.data), place)
    lesson, number = attrs.evolve(text, draw=place.draw).parse(), 0
    steps = dict(enumerate(zip(former.steps, lesson.steps, strict=False)))
    for change in place.changes:
        if change.kind == "next" and change.value in steps:
            number = int(change.value)
        yield _with_new_index(change, *steps[number])


def _with_new_index(change: ProgressChange, former: LessonStep, step: LessonStep) -> ProgressChange:
    """If a change finishes a measurement, give it the index that the block of this task has now."""
    for former_task, task in zip(former.tasks, step.tasks, strict=False):
        if change.kind == "measure" and change.value == former.blocks.index(former_task):
            return change._replace(value=step.blocks.index(task))
    return change


def _carried(former: LessonRun, way: ProgressChange, lesson: Lesson) -> LessonPlace | None:
    """Return the place in the lesson that equals the end of the former run, or None."""
    left, last = former.current, lesson.ids.step_index(former.current.step.id)
    if last is None or former.number < max(former.steps):
        return None
    merged = [old for old in former.steps.values() if lesson.ids.step_index(old.step.id) == last]
    parts = [left]
    if (added := _added_contents(former.lesson, parts, lesson, last)) is None:
        parts, added = merged, _added_contents(former.lesson, merged, lesson, last)
    if added is None:
        return None
    left = _joined(parts)
    if following_step(lesson, former.lesson.ids.steps, left.step.id, ()) is not None:
        return None  # The student would skip a step that has moved to the front.
    run = LessonRun(lesson)
    while run.number < last:
        _pass_step(former, run)
    step = run.current
    if _cluster(former, left.student_start) != _cluster(run, step.student_start):
        return None
    _repeat(left, run)
    end, goes_on = step.log.end, bool(added) and left.is_done
    if goes_on:  # The added actions have already run.
        count = step.student_start.count + left.log.end.count - left.student_start.count
        end = attrs.evolve(end, count=min(count, end.count))
        run.reveals.forget()
        run.session.restore_cursor(step.position)
    if _cluster(former, left.log.end) != _cluster(run, end):
        return None
    place = place_of(run)
    if place and not goes_on:
        place = place._replace(way=_shifted(way, left, step), hints=left.hints)
    return place


def _added_contents(
    former: Lesson, parts: list[StepProgress], lesson: Lesson, number: int
) -> list[list[str]] | None:
    """Return what a step has after the contents of these former steps, or None if it can't keep their work."""
    if (former.rules, former.hidden_variant) != (lesson.rules, lesson.hidden_variant):
        return None
    old = [words for part in parts for words in replayed_contents(former, part.step)]
    new = [*replayed_contents(lesson, lesson.steps[number])]
    added = new[len(old) :]
    if new[: len(old)] != old or any(part.is_solved_by_lesson for part in parts):
        return None
    return None if added and (not old or added[0][0] == EARLY_ACTION) else added


def _joined(parts: list[StepProgress]) -> StepProgress:
    """Return the work on consecutive steps as one step that ``_repeat`` can perform."""
    return attrs.evolve(
        parts[-1],
        first_changes=parts[0].first_changes,
        student_start=parts[0].student_start,
        answers=dict(enumerate(answer for part in parts for answer in part.answers.values())),
        wrong_tries=tuple(wrong_try for part in parts for wrong_try in part.wrong_tries),
    )


def _pass_step(former: LessonRun, run: LessonRun) -> None:
    """Go to the next step with the student's work, or else with the solution. A changed step counts as skipped."""
    step, number = run.current, run.number
    begun = {old.step.id: old for old in former.steps.values()}
    ids = step.step.id, *step.step.former_ids
    if left := next((begun[id_] for id_ in ids if id_ in begun), None):
        is_own = _added_contents(former.lesson, [left], run.lesson, number) == []
        step.is_skipped = step.is_solved_by_lesson = not is_own
        with suppress(*REPLAY_ERRORS):
            _repeat(left, run)
    if not run.next():
        run.go(number + 1)


def _repeat(left: StepProgress, run: LessonRun) -> None:
    """Perform the progress changes of a former step in the current step. In a skipped step, give the correct answers."""
    step, player = run.current, ChangePlayer(extends=True)
    for former_change in left.log.changes[len(left.first_changes) :]:
        change = _shifted(former_change, left, step)
        if step.is_skipped and change.kind == "answer" and step.question:
            change = change._replace(value=run.questions.correct_answer(step.question).value or 0)
        if change.kind != "next":  # Merged steps follow each other without it.
            player.play(run, [change])
    for answer, former_answer in zip(step.answers.values(), left.answers.values(), strict=False):
        answer.by_lesson = step.is_skipped or not former_answer.is_own
        answer.was_warned = former_answer.was_warned
    if not step.is_skipped:
        step.wrong_tries, step.slider_positions = left.wrong_tries, left.slider_positions
        tried = (wrong_try.answer for wrong_try in step.wrong_tries)
        answered = (answer.question.id for answer in (*tried, *step.answers.values()))
        run.progress.carried += (*answered, *step.done_task_ids)


def _shifted(change: ProgressChange, left: StepProgress, step: StepProgress) -> ProgressChange:
    """Return a change of a former step for a step that can begin after more or fewer events."""
    events = step.student_start.count - left.student_start.count
    delay_us = int(step.student_start.time_us) - int(left.student_start.time_us)
    if change.kind == "observe":
        first, last = max(0, change.value + events), max(0, change.last + events)
        change = change._replace(value=first, last=last)
    return _with_new_index(change, left.step, step.step)._replace(
        kept=max(0, change.kept + events),
        actions=tuple(
            action._replace(events=action.events + events, time_us=action.time_us + delay_us)
            for action in change.actions
        ),
        events=change.events + events,
        time_us=change.time_us + delay_us,
    )


def _cluster(run: LessonRun, at: Cursor) -> object:
    """Return the servers and the network at a position, without its time."""
    moment = Moment(run.session.history, at.branch, at.count, int(at.time_us))
    servers = [(host.server, host.status) for host in moment.state.hosts.values()]
    return servers, moment.network, len(moment.state.flights)
