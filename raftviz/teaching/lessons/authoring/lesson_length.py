"""Count the words of a lesson, and estimate how much time students need."""

from itertools import pairwise

from raftviz.core.session.auto_speed import silent_playback_s
from raftviz.core.session.session import Session
from raftviz.core.sim.units import US_PER_S
from raftviz.system.wide_text import estimated_words
from raftviz.teaching.lessons.markup.markdown import words_in
from raftviz.teaching.lessons.model.blocks import PlayedAction, Prose, ViewDirective
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import StepPart, walk


def words_of(step: LessonStep, *, only_spaced: bool = False) -> int:
    """Return the number of words in the text that all students read in a step."""
    return sum(words_in(block.text, only_spaced=only_spaced) for block in step.all(Prose))


_WORDS_PER_S = 2.5
"""The reading speed, in words per second.

The value is low, because many students do not read in their first language.
"""
_TASK_S = 30
"""The time in seconds that students need for a task: to find an action in the window and perform it."""
_QUESTION_S = 30
"""The time in seconds in which students think about a question."""
_MOVE_S = 20
"""The time in seconds in which students examine a move of a case."""
_RULE_S = 20
"""The time in seconds for each rule of a ``{fix}``. Students read all of them, and try some."""

_FRAME_S = 0.25


def estimated_minutes(lesson: Lesson, steps: range | None = None) -> float:
    """Estimate how many minutes students need for a lesson or some of its steps, including tasks, questions and playback.

    Raises ScriptError if a solution of the lesson cannot be run.
    """
    run, steps = LessonRun(lesson), steps or range(len(lesson.steps))
    parts = [*walk(run, steps)]
    playback_s = sum(_playback_s(run.session, part) for part in parts)
    return (sum(_text_s(lesson.steps[number]) for number in steps) + playback_s) / 60


def _text_s(step: LessonStep) -> float:
    words = words_of(step) + sum(words_in(action.sentence) for action in step.all(PlayedAction))
    for question in step.predictions:
        options = () if step.case else question.options
        texts = (question.question, question.because, *(option.text for option in options))
        words += sum(map(estimated_words, texts))
    moves = len(step.case.own_reasons) if step.case else 0
    work_s = _TASK_S * len(step.tasks) + _QUESTION_S * len(step.predictions) + _MOVE_S * moves
    if step.fix:
        work_s += _RULE_S * len(step.fix.options)
    return words / _WORDS_PER_S + work_s


def _playback_s(session: Session, part: StepPart) -> float:
    """Return how many seconds students watch the simulation in a part of a step."""
    played = [
        (before, now.time_us)
        for before, now in pairwise(position.cursor for position in part.positions)
        if now.branch is before.branch and now.time_us > before.time_us
    ]
    step = part.start.state.current.step
    speeds = [block.speed for block in step.all(ViewDirective) if block.speed]
    if speeds:
        simulated_us = sum(end_us - start.time_us for start, end_us in played)
        return simulated_us / US_PER_S / float(speeds[-1])
    total_s = 0.0
    for start, end_us in played:
        session.restore_cursor(start)
        total_s += silent_playback_s(session, start.time_us, end_us, _FRAME_S)
    return total_s
