"""The reports, grades, stories, runs and diagrams of stored files, as JSON values.

The rules of ``stored_meaning.py`` apply.
"""

from collections.abc import Iterable
from pathlib import Path
from typing import Any

from raftviz.core.compare.write_counts import counts_at
from raftviz.core.session.session import Session
from raftviz.core.session.staged_diagram import diagram_of
from raftviz.core.sim.history import Moment
from raftviz.system.generators import result_of
from raftviz.teaching.homework.gradebook import Gradebook
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.progress.class_report import class_report
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.chapters import chapters_of
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.class_question import asked_question
from raftviz.teaching.slides.stop_pages import _box
from raftviz.ui.teaching.slides.vote_stories import following_answer
from tests.compat.stored_meaning import _position, _with_all_stops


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


def question_counts(book: Gradebook) -> list[Any]:
    """Return each question's item, its numbers of answers and correct answers, and the count of each mistake."""
    return sorted(
        [row.item_title, row.asked, row.correct, [answer.count for answer in row.wrong_answers]]
        for row in book.questions
    )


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


def slide_captions(slide: Slide, folder: Path) -> list[str]:
    """Return the caption at each stop. In a story from the editor, the plan's file contains all of them."""
    return [stop.sentence for stop in _with_all_stops(slide, folder).stops]


def marked_run(session: Session) -> dict[str, Any]:
    """Return each bookmark's name and position, and the time and owner of each event on each branch."""
    return {
        "bookmarks": [
            [bookmark.name, bookmark.branch.name, bookmark.count, bookmark.time_us]
            for bookmark in session.bookmarks
        ],
        "events": {
            branch.name: " ".join(
                f"{branch.time_at(count)}:{record.part}"
                for count, record in enumerate(branch.records(), 1)
            )
            for branch in session.history.visible
        },
    }


def run_texts(session: Session) -> list[list[str]]:
    """Return each note and caption, after the name of its bookmark or branch. It can be public or private."""
    described = *session.bookmarks, *(branch.label for branch in session.history.visible)
    texts = {(item.name, text) for item in described for text in (item.note, item.caption)}
    for branch in session.history.visible:
        end = Moment(session.history, branch, len(branch), int(session.end_of(branch)))
        texts.update(("caption", str(note.phrase)) for note in session.narration.notes(end))
    return sorted([name, text] for name, text in texts if text)


def sites_and_writes(session: Session) -> dict[str, Any]:
    """Return the shown position, each site's servers, and what has become of the writes up to there."""
    writes = counts_at(session.moment)
    return {
        "position": _position(session),
        "sites": {site.name: [*site.servers] for site in session.history.settings.sites},
        "writes": [writes.succeeded, writes.failed, writes.unknown, writes.open],
        "stall": [writes.stall.start_us, writes.stall.end_us],
    }


def talk(session: Session) -> list[dict[str, Any]]:
    """Return the slides that present a run, each with the time, the position and the caption of its stops."""
    slides = []
    for chapter in chapters_of(session):
        prepared, stops, captions = result_of(chapter.preparing()), [], []
        for stop in prepared.stops:
            prepared.restore(stop)
            stops.append([int(prepared.session.time_us), _position(prepared.session)])
            captions.append(str(stop.sentence))
        slides.append(
            {"title": chapter.title, "note": chapter.note, "stops": stops, "captions": captions}
        )
    return slides


def slide_boxes(slide: Slide, folder: Path) -> list[Any]:
    """Return the ids of the rules of Figure 2 that each stop shows, and the id of the one that decided."""
    prepared, found = _with_all_stops(slide, folder), []
    for stop in prepared.stops:
        prepared.restore(stop)
        box = _box(prepared, stop)
        found.append(box and [[rule.id for it in box.chapters for rule in it.rules], box.deciding])
    return found


def _diagram(session: Session) -> list[Any] | None:
    """Return the shown diagram's first and last event, its chosen servers, and the entry that it follows."""
    diagram = diagram_of(session.moment)
    if diagram is None:
        return None
    entry = diagram.entry_until(session.moment)
    followed = [*diagram.followed, entry and entry.term] if diagram.followed else None
    return [diagram.first, session.count, sorted(diagram.servers), followed]


def slide_diagrams(slide: Slide, folder: Path) -> list[Any]:
    """Return the diagram at each stop of a slide."""
    prepared, found = _with_all_stops(slide, folder), []
    for stop in prepared.stops:
        prepared.restore(stop)
        found.append(_diagram(prepared.session))
    return found


def lesson_diagrams(lesson: Lesson) -> dict[str, Any]:
    """Return the diagrams at the start and at the end of each step."""
    run, found = LessonRun(lesson), {}
    for step in lesson.steps:
        at_start = _diagram(run.session)
        run.solve(step)
        found[step.id] = [at_start, _diagram(run.session)]
        run.next()
    return found
