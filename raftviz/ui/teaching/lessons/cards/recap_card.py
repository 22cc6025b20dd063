"""The closing screen of a lesson: what the student can now do, the steps worth another look, and practice."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel

from raftviz.system.plurals import counted
from raftviz.system.word_lists import listed
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.parts import steps_text
from raftviz.teaching.lessons.parsing.outline import main_path
from raftviz.teaching.lessons.progress.course import Course
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.rounds.topics import TOPICS
from raftviz.ui.base.widgets.buttons import push_button, small_button
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.lessons.cards.boxes import StepCard
from raftviz.ui.teaching.lessons.control.controller import LessonController

SKIPPED = "You've reached the end of this lesson. To finish it, go back and do {steps}."
OPTIONAL = "We'll skip lesson {number} for now. It's optional, and it makes more sense after lesson {later}."


def _ending(lesson: Lesson, store: ProgressStore) -> tuple[str, bool]:
    """Return the first sentence of the recap, and whether the lesson is finished without skipped steps."""
    done = store.progress_in(lesson.ids).steps
    skipped = [at for at, step in enumerate(lesson.steps) if step.id not in done]
    if skipped and not store.problem:
        return SKIPPED.format(steps=steps_text(lesson.parts, skipped)), False
    ends_course = lesson.name in main_path()[-1:]
    finished = "the last lesson in the course" if ends_course else "this lesson"
    return f"You've finished {finished}.", True


class RecapCard(StepCard):
    """Shows what the student has learned. ``prose`` returns a label for a text in Markdown."""

    def __init__(
        self, run: LessonRun, lessons: LessonController, prose: Callable[[str], QLabel]
    ) -> None:
        super().__init__("")
        lesson, answers = run.lesson, lessons.progress.store.counted_answers(run.lesson.ids)
        sentence, is_finished = _ending(lesson, lessons.progress.store)
        ending = prose(sentence)
        ending.setProperty("verdict", "true")
        ending.setProperty("tone", "good" if is_finished else "")
        self.add(ending)
        if lesson.skill and is_finished:
            self.add(prose(with_full_stop(f"You can now {lesson.skill}")))
        result = f"You got {sum(answers.values())} of {len(answers)} right on the first try."
        if lesson.ids.guesses:
            result += " Guesses don't count."
        if earlier := len(answers.keys() - lesson.ids.questions.keys()):
            result += f" That includes {counted(earlier, 'question')} from an earlier version of this lesson."
        if any(answers.values()):
            self.add(prose(result))
        missed = [
            number
            for number, step in enumerate(lesson.steps)
            if any(answers.get(question.id) is False for question in step.predictions)
        ]
        if missed:
            self.add(prose("**Worth another look**"))
        for number in missed:
            self._add_step(run, number, partial(lessons.steps.go, number))
        if lesson.goals:
            links = [f"[{goal}](word:{goal})" for goal in lesson.goals]
            self.add(prose(f"The glossary explains {listed(links)}."))
        if len(lesson.candidates) > 1:
            again = push_button(
                "Find another bug", lambda: lessons.ask_to_open(str(lessons.source))
            )
            again.setObjectName("find-another-bug")
            self.add(again)
        if lessons.is_in_course:
            self._add_ways_on(lesson.name, lessons, prose)

    def _add_ways_on(
        self, name: str, lessons: LessonController, prose: Callable[[str], QLabel]
    ) -> None:
        """Offer practice if it has a rule of this lesson, and say if the next lesson is skipped."""
        if any(name in topic.place.lessons for topic in TOPICS.values()):
            self.add(prose("*Practice* lets you apply these rules in a few short rounds."))
            button = small_button("practice", "Open Practice", lessons.practice_wanted.emit, "")
            self.add(row_layout(None, button, None, margins=0))
        for item in Course(lessons.progress.store).skipped_after(name):
            self.add(prose(OPTIONAL.format(number=item.number, later=item.best_after)))

    def _add_step(self, run: LessonRun, number: int, go: Callable[[], object]) -> None:
        """Name a step to repeat. Its question and answer are true only beside its own cluster."""
        title = run.lesson.steps[number].title
        row = row_layout(None, (text_label(title, scale=READING_SCALE), 1), spacing=8)
        self.add(row)
        step = steps_text(run.lesson.parts, [number])
        back = small_button("back-to-step", f"Go to {step}", go, title)
        row.addWidget(back, 0, Qt.AlignmentFlag.AlignTop)
