"""A simulated student who works through a lesson in the window."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.markdown import rich_sentences
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from raftviz.ui.teaching.lessons.questions.question_card import PredictCard
from tests.ui.answering import give_answer
from tests.ui.user import Person, SharedWindow

_FRAMES = 800
"""The maximum number of frames, a quarter of a second each, that a student waits."""


class Student:
    """A student who performs tasks, predicts results and opens the next step."""

    def __init__(self, person: Person, lesson: str = "") -> None:
        self.person = person
        assert not lesson or person.window.lessons.open(lesson)
        view = person.window.panels["lessons"].view
        assert isinstance(view, LessonPanel)
        self.place = view

    def go_to(self, step: str) -> None:
        """Go to the step with this id. The lesson plays the solutions of the steps before it."""
        self.person.window.lessons.steps.begin_at(self.run.lesson.ids.steps.index(step))

    @property
    def is_done(self) -> bool:
        """Return whether all tasks before the next question are done."""
        step = self.run.current
        return {*step.current_tasks} <= step.done_tasks.keys()

    @property
    def run(self) -> LessonRun:
        run = self.person.window.lessons.run
        assert run is not None
        return run

    def press(self, *keys: str) -> None:
        for key in keys:
            self.person.press(key)

    def wait(self) -> None:
        """Play until playback pauses because a step is done or a question is asked."""
        if not self.person.session.playback.playing:
            self.person.press("Space")
        for _ in range(_FRAMES):
            if not self.person.session.playback.playing:
                if not self._is_paused_by_violation():
                    return
                self.person.press("Space")
            self.person.wait(0.25, frames=1)
        raise AssertionError(f"step {self.run.number + 1} does not end")

    def _is_paused_by_violation(self) -> bool:
        """Return whether playback paused because of a violation, and not because of the lesson."""
        run, session = self.run.current, self.person.session
        at_it = any(breach.event == session.count - 1 for breach in session.violations)
        return at_it and not run.is_done and (run.hidden_answer is not None or run.question is None)

    def answer(self, place: int) -> float | None:
        """Give the answer with this value, and wait for the correct answer. Return its value."""
        step = self.run.current
        at = step.block_index
        give_answer(self.place, place)
        if self.run.current.hidden_answer is not None:
            self.wait()
        question = step.step.blocks[at]
        assert isinstance(question, Question)
        cards = self.place.findChildren(PredictCard)
        assert any(rich_sentences(question.because, LIGHT) in card.verdict.text() for card in cards)
        return step.answers[at].correct.value

    @property
    def card(self) -> PredictCard:
        """Return the last question that is shown."""
        return self.place.findChildren(PredictCard)[-1]

    def go_on(self) -> None:
        """Check that the step is done, and open the next step or the next lesson."""
        assert self.place.buttons.on.isEnabled(), f"step {self.run.number + 1} is not done"
        if self.place.lessons.can_finish:
            self.place.buttons.on.click()
        QTest.mouseClick(self.place.buttons.on, Qt.MouseButton.LeftButton)


def at_step(window: SharedWindow, lesson: str, step: str) -> Student:
    student = Student(window.open(Session.of_settings(Settings())), lesson)
    student.go_to(step)
    look_ahead(student)
    return student


def look_ahead(student: Student) -> None:
    while student.person.window.lessons.tasks.is_looking:
        QApplication.processEvents()
