"""The reports, grades and stories of stored files, as JSON values. The rules of ``stored_meaning.py`` apply."""

from collections.abc import Iterable
from pathlib import Path
from typing import Any

from raftviz.system.generators import result_of
from raftviz.teaching.classes.asked_question import asked_question
from raftviz.teaching.classes.class_plan import Slide
from raftviz.teaching.homework.gradebook import Gradebook
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.progress.class_report import class_report
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.teaching.classes.vote_stories import following_answer
from tests.files.stored_meaning import _position, _with_all_stops


def report(store: ProgressStore, names: Iterable[str]) -> list[Any]:
    """Return each lesson's numbers of students, answers, correct answers and students with each mistake."""
    lessons = (LessonText.read(find_lesson(name)).parse() for name in names)
    return [
        [row.students, row.answers, row.correct, [mistake.students for mistake in row.mistakes]]
        for row in class_report(lessons, [store])
    ]


def grades(book: Gradebook) -> dict[str, Any]:
    """Return each student's points, the file that counts, and the files with better results."""
    return {
        row.name: [
            [*row.points],
            Path(row.file).name,
            [Path(file).name for file in book.other_sources(row.student_id).values()],
        ]
        for row in book.rows
    }


def idea_stops(slide: Slide, folder: Path) -> list[Any]:
    """Return each wrong idea of a slide's last question, with the positions and the author's sentences."""
    prepared, found = _with_all_stops(slide, folder), []
    prepared.restore(prepared.stops[-1])
    asked = asked_question(prepared)
    for answer in sorted(filter(asked.question.idea, asked.wrong_answers)):
        story, positions = result_of(following_answer(asked, answer)), []
        for cursor in story.run.stops:
            story.run.restore_cursor(cursor)
            positions.append(_position(story.run))
        found.append([answer, positions, [*story.run.texts], story.outcome])
    return found
