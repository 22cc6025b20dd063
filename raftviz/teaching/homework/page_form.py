"""Prepare an assignment for a web page, which has no simulator and computes no points.

The run of a lesson does not depend on a student's answers. So the page gets the progress changes of the
solution without their answers, and ``ui/teaching/export/web/hand_in.js`` inserts those of the student. Grading replays
them like all others.

Such an assignment has the same rules on the page and in the window. Tasks give no points, and *Play* does them.
Each question is asked once, and its result follows at once. Only the questions of a test can be put off.
A case stays open after a wrong accusation, but only the first one counts.
"""

from collections.abc import Iterable, Iterator
from hashlib import blake2b

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.assignment import Assignment, AssignmentItem
from raftviz.teaching.homework.submission import FORMAT, SUFFIX, VERSION
from raftviz.teaching.homework.work_matching import version_of
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.evidence import ProgressChange
from raftviz.teaching.lessons.model.final_test_numbers import number_of_test
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.editions import edition_of, evenly_spaced
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk
from raftviz.teaching.lessons.running.step_progress import Answer


@attrs.frozen
class PageQuestion:
    """A question with its ``answer`` in the lesson's solution."""

    answer: Answer
    key: str
    """The name under which the page stores the first answer. Only a rewording of its texts keeps it."""
    change_index: int
    """The index of the answer in ``PageLesson.changes``."""


@attrs.frozen
class PageLesson:
    """A lesson, a test or a teacher's question. ``steps`` has the indexes of the steps that the page shows."""

    text: LessonText
    lesson: Lesson
    steps: range
    questions: tuple[PageQuestion, ...]
    changes: tuple[ProgressChange, ...]
    """The changes of the solution from the start of the lesson. Each answer has the value 0."""


@attrs.frozen
class PageItem:
    """An item on the page. A personal test has the variants of its pool, and each other item has one."""

    item: AssignmentItem
    variants: tuple[PageLesson, ...]


def page_variants(item: AssignmentItem) -> Iterator[PageLesson]:
    """Yield the variants of one item. Each can take a second.

    Raises LessonNotFoundError or ScriptError.
    """
    if pool := item.pool:
        for number in item.page_numbers:
            yield _solved(item, LessonText.read(pool.source(number)))
    else:
        yield _solved(item, item.text_for("", 0))


def _solved(item: AssignmentItem, text: LessonText) -> PageLesson:
    lesson = text.parse_with_pictures()
    steps, run = item.steps_of(lesson), LessonRun(lesson, solved=iter(()))
    answered = [part for part in walk(run, range(steps.stop)) if part.answer]
    if not run.current.is_done:
        title = run.current.step.title
        message = (
            f"to put “{item.title}” on a web page, add a solution that finishes the step “{title}”"
        )
        raise ScriptError(message, item.line, 1)
    changes = run.current.log.changes
    places = (place for place, change in enumerate(changes) if change.kind == "answer")
    questions = tuple(
        PageQuestion(
            part.answer, _key(item, lesson, part.answer.question, evenly_spaced(lesson.data)), place
        )
        for part, place in zip(answered, places, strict=True)
        if part.answer and part.start.state.number in steps
    )
    blank = tuple(each._replace(value=0) if each.kind == "answer" else each for each in changes)
    return PageLesson(text, lesson, steps, questions, blank)


def _key(item: AssignmentItem, lesson: Lesson, question: Question, data: bytes) -> str:
    """If a lesson and one of its steps are both items, they share their first answers, as in the window."""
    meaning = (
        item.id.partition("#")[0],
        number_of_test(lesson.name),
        edition_of(data, with_questions=False),
        question.id,
        question.first_question,
        [option.first_text + option.hashed_suffix for option in question.options],
    )
    return blake2b(ascii(meaning).encode(), digest_size=8).hexdigest()


def hand_in_data(assignment: Assignment, items: Iterable[PageItem]) -> dict[str, object]:
    """Return the JSON object from which ``hand_in.js`` writes a student's file."""
    items = tuple(items)
    return {
        "head": {
            "format": FORMAT,
            "version": VERSION,
            "assignment": assignment.id,
            "title": assignment.title,
            "fingerprint": assignment.fingerprint,
        },
        "suffix": SUFFIX,
        "formerKeys": dict(pair for page_item in items for pair in _former_keys(page_item)),
        "version": version_of(assignment).text,
        "items": {
            page_item.item.id: [*map(_variant_data, page_item.variants)] for page_item in items
        },
    }


def _former_keys(page_item: PageItem) -> Iterator[tuple[str, str]]:
    """Yield each key that depends on the lesson's spacing in pages of earlier releases, with its current key."""
    for variant in page_item.variants:
        for asked in variant.questions:
            former = _key(
                page_item.item, variant.lesson, asked.answer.question, variant.lesson.data
            )
            if former != asked.key:
                yield former, asked.key


def _variant_data(variant: PageLesson) -> dict[str, object]:
    return {
        "edition": edition_of(variant.text.data),
        "moves": variant.changes,
        "questions": [
            {"id": question.answer.question.id, "key": question.key, "move": question.change_index}
            for question in variant.questions
        ],
    }
