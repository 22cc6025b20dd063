"""The texts that a student has reached in a step, each with its moment in the student's own run.

A passage has up to two texts. Its *narration* belongs to the moment at which the lesson waits. Its *result*,
such as an answer with its explanation, belongs to the moment that shows this result.
"""

from collections.abc import Iterator

import attrs

from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import History
from raftviz.teaching.lessons.model.blocks import PlayedAction
from raftviz.teaching.lessons.model.passages import acts_at_once, is_narration, is_work
from raftviz.teaching.lessons.running.deciding_event import stop_position
from raftviz.teaching.lessons.running.step_progress import StepProgress, shared_events


@attrs.frozen
class PassageText:
    """Blocks that fold together. ``passage`` and ``blocks`` are indexes in the step."""

    passage: int
    blocks: tuple[int, ...]
    moment: Cursor
    is_result: bool = False


def is_same_moment(first: Cursor, second: Cursor) -> bool:
    """Return whether the same events lead to two positions."""
    return first.count == second.count and leads_to(first, second)


def leads_to(first: Cursor, second: Cursor) -> bool:
    """Return whether all events before the first position also precede the second."""
    return first.count <= second.count and shared_events(first, second.branch) == first.count


def narration_of(step: StepProgress, number: int) -> tuple[int, ...]:
    """Return the indexes of the prose and the code in a passage."""
    return tuple(at for at in step.step.passages[number] if is_narration(step.step.blocks[at]))


def work_of(step: StepProgress, number: int) -> tuple[int, ...]:
    """Return the indexes of the question, the ``{play}`` or the tasks with which a passage ends."""
    return tuple(at for at in step.step.passages[number] if is_work(step.step.blocks[at]))


def texts_up_to(history: History, step: StepProgress, present: int) -> Iterator[PassageText]:
    """Yield the texts in order, up to the narration of the passage with the index ``present``."""
    for number in range(present + 1):
        moment = step.start_of(number).waiting
        if number:
            result = _result_moment(history, step, number - 1)
            yield PassageText(number - 1, work_of(step, number - 1), result, is_result=True)
            moment = result if continues_result(step, number) else moment
        if blocks := narration_of(step, number):
            yield PassageText(number, blocks, moment)


def continues_result(step: StepProgress, number: int) -> bool:
    """Return whether a passage only adds closing words to the result before it."""
    return not (work_of(step, number) or _moves_picture(step, number))


def _moves_picture(step: StepProgress, number: int) -> bool:
    """Return whether the lesson acts between the previous result and the words of a passage."""
    own = [at for at in step.step.passages[number] if at not in step.early_blocks]
    blocks = (step.step.blocks[at] for at in own)
    return any(acts_at_once(block) and not isinstance(block, PlayedAction) for block in blocks)


def _result_moment(history: History, step: StepProgress, number: int) -> Cursor:
    following = step.start_of(number + 1)
    answer = step.answers.get(step.step.passages[number][-1])
    if answer is None:
        has_words = narration_of(step, number + 1) or work_of(step, number + 1)
        is_earlier = has_words and _moves_picture(step, number + 1)
        return following.reached if is_earlier else following.waiting
    if answer.explained_at is None:
        answer.explained_at = stop_position(history, answer) or following.reached
    return answer.explained_at
