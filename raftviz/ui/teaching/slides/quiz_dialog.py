"""The dialog in which a teacher chooses the topics and the length of a test, and reads sample questions."""

from collections.abc import Callable, Generator, Iterator
from html import escape
from time import monotonic

import attrs
from PySide6.QtWidgets import QWidget

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.quiz_pool import QuizPool, pool_of
from raftviz.teaching.lessons.final_test.generator import prepare_questions
from raftviz.teaching.lessons.final_test.links import link_of, read_link
from raftviz.teaching.lessons.library.source import LessonNotFoundError, LessonText
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.final_test_numbers import (
    CORE_TOPICS,
    MOST_QUESTIONS,
    TOPIC_NAMES,
    Selection,
)
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.running.solution_walk import StepPart, solving_lesson
from raftviz.teaching.rounds.topics import SUBJECTS
from raftviz.teaching.slides.class_plan import Slide
from raftviz.ui.base.widgets.buttons import CheckBox, push_button
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.dialog import Dialog
from raftviz.ui.base.widgets.input_guard import check_fields
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.number_input import SpinBox
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.base.widgets.safe_html import PageBrowser, PageDocument
from raftviz.ui.teaching.lessons.handouts.handout_picture import picture_html

_STORED_ROUNDS = "Practice"
"""In assignments of earlier releases, the generated title of rounds begins with this word."""


def _title(kind: str, chosen: Selection) -> str:
    if chosen.topics in (CORE_TOPICS, TOPIC_NAMES):
        return kind
    return f"{kind}: {', '.join(SUBJECTS[name][0] for name in chosen.topics)}"


def quiz_slide(chosen: Selection) -> Slide:
    """Return the item for a selection, with a point for each question."""
    title = _title(chosen.title, chosen)
    minutes = chosen.questions * (1 if chosen.is_practice else 2)
    return Slide(minutes, title, points=chosen.questions, activity=link_of(chosen))


class QuizDialog(Dialog):
    """Edits a slide with a test or with rounds. Calls ``save`` with the result. Raises ValueError."""

    def __init__(self, parent: QWidget, slide: Slide, save: Callable[[Slide], object]) -> None:
        """Fill the form with the topics and the number of questions that ``slide`` has now."""
        old = read_link(slide.activity).chosen
        super().__init__(old.title, parent, width=980, height=660)
        self._slide, self._old, self._student = slide, old, 0
        nouns = f"{old.question_noun}s"
        self.topics = {name: CheckBox(SUBJECTS[name][0]) for name in TOPIC_NAMES}
        for name, box in self.topics.items():
            box.setChecked(name in old.topics)
            box.toggled.connect(self._show_sample)
        self.count = SpinBox(
            1, MOST_QUESTIONS, old.questions, f"How many {nouns} each student gets."
        )
        self.count.valueChanged.connect(self._show_sample)
        self.preview = PageBrowser("Preview")
        # As the parent of the document, the browser would replace its pictures by empty ones.
        self.preview.setDocument(PageDocument(self))
        self.preview.document().setDocumentMargin(10)
        self._background = BackgroundTask(
            self, monotonic, self._show_error, (LessonNotFoundError, ScriptError)
        )
        self.finished.connect(self._background.stop)
        self.accepted.connect(lambda: save(self._result()))
        self.ok = push_button("OK", self._submit)
        self.ok.setProperty("primary", "true")
        other = push_button("Another student", self._show_another)
        other.setAutoDefault(False)
        about = (
            f"The clusters in the {nouns} depend on the student ID. Only the first answer counts."
        )
        left = column_layout(
            None,
            field_label("Topics", self.topics[TOPIC_NAMES[0]]),
            *self.topics.values(),
            row_layout(None, field_label(nouns.capitalize(), self.count), self.count, None),
            text_label(about, tone="muted"),
            None,
            spacing=10,
        )
        heading = field_label(f"One student's {nouns}, with answers", self.preview)
        right = column_layout(None, row_layout(None, (heading, 1), other), (self.preview, 1))
        column_layout(
            self,
            (row_layout(None, (left, 1), (right, 4), spacing=14), 1),
            row_layout(None, None, push_button("Cancel", self.reject), self.ok),
            margins=18,
            spacing=10,
        )
        self.ok.setDefault(True)
        self._show_sample()

    @property
    def _chosen(self) -> Selection:
        topics = tuple(name for name, box in self.topics.items() if box.isChecked())
        return Selection(topics, self.count.value(), self._old.is_practice)

    def _result(self) -> Slide:
        """Return the changed slide. It keeps a title and points that the teacher has set."""
        slide, old, new = self._slide, quiz_slide(self._old), quiz_slide(self._chosen)
        if self._chosen == self._old:
            return slide  # Students may have answered its questions.
        is_generated = slide.title in (old.title, _title(_STORED_ROUNDS, self._old))
        title = new.title if is_generated else slide.title
        points = new.points if slide.points == old.points else slide.points
        return attrs.evolve(new, title=title, points=points, note=slide.note)

    def _show_error(self, error: Exception | None) -> None:
        if error:
            self.preview.setPlaceholderText(as_sentence(str(error)))

    def _submit(self) -> None:
        if check_fields(self):
            self.accept()

    def _show_another(self) -> None:
        self._student += 1
        self._show_sample()

    def _show_sample(self) -> None:
        chosen = self._chosen
        self._background.stop()
        self.ok.setEnabled(bool(chosen.topics))
        self.preview.clear()
        self.preview.setPlaceholderText(
            f"Preparing the {chosen.question_noun}s…"
            if chosen.topics
            else "Select at least one topic."
        )
        if chosen.topics:
            self._background.begin(self._sampling(self._result()))

    def _sampling(self, slide: Slide) -> Generator[None, None, None]:
        pool = pool_of(slide, "") or QuizPool(self._chosen.numbers)
        number = pool.numbers[self._student % len(pool.numbers)]
        if not pool.lines:
            yield from prepare_questions(number)
        lesson = LessonText.read(pool.source(number)).parse()
        solved = yield from solving_lesson(lesson, len(lesson.steps))
        parts = [f"<p>{escape(_needed_lessons(lesson))}</p>"]
        if (chosen := self._chosen).questions < len(chosen.topics):
            parts.insert(
                0,
                f"<p><b>Add more {chosen.question_noun}s to cover all the topics you selected.</b></p>",
            )
        for step in lesson.steps:
            parts += _question_html(
                lesson, step, solved[step.predictions[0].line], self.devicePixelRatioF()
            )
            yield
        self.preview.setHtml("".join(parts))


def _needed_lessons(test: Lesson) -> str:
    """Return a sentence that names the lessons which explain the questions of a test."""
    names = {question.lesson for step in test.steps for question in step.predictions}
    titles = (f"“{lesson.title}”" for lesson in shipped_summaries() if lesson.name in names)
    return f"Students will need these lessons: {', '.join(titles)}."


def _question_html(lesson: Lesson, step: LessonStep, part: StepPart, ratio: float) -> Iterator[str]:
    """Yield what a student sees of a question, with the correct answer and its reason."""
    assert part.answer is not None
    question, moment = part.answer.question, part.start.moment
    facts = question.facts or [without_markup(prose.text) for prose in step.all(Prose)]
    picture = picture_html(attrs.evolve(moment, secrecy=moment.secrecy.with_open_question), ratio)
    yield f"<h3>{escape(step.title)}</h3><p>{picture}</p>"
    yield f"<p>{escape(' '.join(facts))} <b>{escape(question.question)}</b></p><ul>"
    for value, text in question.choices(lesson.servers).items():
        yield (
            f"<li><b>{escape(text)} (correct)</b></li>"
            if value == part.answer.correct.value
            else f"<li>{escape(text)}</li>"
        )
    yield f"</ul><p>{escape(without_markup(question.because))}</p><hr>"
