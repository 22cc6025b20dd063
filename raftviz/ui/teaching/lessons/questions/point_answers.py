"""Connects a question about servers, entries or messages with their objects on the stage."""

from collections.abc import Iterable

from PySide6.QtWidgets import QLabel

from raftviz.core.session.selection import Picked, PickedMessage, PickedServer, server_of
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.model.pointing import (
    EntryTarget,
    MessageTarget,
    ServerTarget,
    marked_words,
    targets_of,
)
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.session.picture_form import PictureAnswers, StageLease
from raftviz.ui.base.session.picture_question import PictureQuestion

_NOUNS = {ServerTarget: "server", EntryTarget: "entry", MessageTarget: "message"}


def point_answers(question: Question, run: LessonRun, asked: Cursor) -> PictureAnswers:
    """Return the answers to a question that is asked at this position."""
    scene = StateCursor(run.session.history, asked.branch, asked.count)
    servers, several = run.lesson.servers, question.kind == "several"
    targets = targets_of(question, servers)
    return PictureAnswers(
        {picked: value for value, target in targets.items() if (picked := target.picked(scene))},
        lambda answer: marked_words(question, servers, answer),
        several,
        0.0 if several else None,
    )


def are_all_drawn(objects: Iterable[Picked], question: Question, moment: Moment) -> bool:
    """Return whether the stage shows these objects. The open question or its step can hide other servers."""
    seen = question.viewpoint_at(moment)
    if seen is None:
        return moment.secrecy.may_add("other_servers") or {*map(server_of, objects)} == {1}
    return all(
        isinstance(picked, PickedServer)
        or server_of(picked) == seen.server
        or picked == PickedMessage(seen.flight_id)
        for picked in objects
    )


def point_instruction(question: Question, servers: int) -> str:
    """Return what the student clicks."""
    nouns = dict.fromkeys(_NOUNS[type(target)] for target in targets_of(question, servers).values())
    what = " or ".join(nouns)
    if question.kind == "several":
        return f"Click every matching {what} in the picture."
    return f"Click one {what} in the picture."


class PointResult(QLabel):
    """Shows on the stage which objects of an answer are right. On a slide, it also names them."""

    def __init__(self, answer: Answer, run: LessonRun) -> None:
        super().__init__(wordWrap=True)
        self._answer, self._session, self._count = answer, run.session, run.session.count
        self._answers = point_answers(answer.question, run, answer.asked_at)

    def add_correct_answer(self, correct: float) -> None:
        """Name the correct answer."""
        self.setText(f"Correct answer: {self._answers.words(correct)}.")

    def show_on_stage(self, controller: SessionController, *, is_guess: bool) -> None:
        """Show the verdicts on the stage, until it shows another moment. A guess gets no crosses."""
        answer, answers = self._answer, self._answers
        correct = answers.objects(answer.correct.value)
        # Without an own answer, nothing is missed.
        marked = answers.objects(answer.value) if answer.is_own else correct
        marked = marked & correct if is_guess else marked
        self._lease = StageLease(controller, self)
        self._lease.ask(PictureQuestion(frozenset(answers.values), marked=marked, correct=correct))
        controller.state_changed.connect(self._end_at_other_moment)

    def _end_at_other_moment(self) -> None:
        if self._session.count != self._count:
            self._lease.withdraw()
