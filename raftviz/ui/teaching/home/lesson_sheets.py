"""The sheets that list lessons: the course, a chapter, the tests, and the user's own lessons."""

from functools import partial
from itertools import chain
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QWidget

from raftviz.files.scenario_files import path_exists
from raftviz.system.plurals import counted
from raftviz.teaching.lessons import weekly_bug
from raftviz.teaching.lessons.catalog import all_lessons, find_lesson, own_file, read_file
from raftviz.teaching.lessons.model import Lesson
from raftviz.teaching.lessons.source import weekly_bug_source
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence, with_full_stop
from raftviz.ui.teaching.home.course import TOPICS, Course, CourseItem, course_item, final_test_item
from raftviz.ui.teaching.home.entrances import LEARN, OWN_LESSONS, PRACTICE, TESTS
from raftviz.ui.teaching.home.job_sheets import command_tile
from raftviz.ui.teaching.home.sheet import HomeRequests, HomeSheet, text_button
from raftviz.ui.teaching.home.tiles import ProgressDots, Tile
from raftviz.ui.teaching.lessons.controller import LessonController
from raftviz.ui.teaching.lessons.final_tests import open_final_test
from raftviz.ui.teaching.lessons.students import Students

_COURSE = LEARN, "Learn Raft"


class LessonSheets:
    """Creates the sheets with the progress of the current student."""

    def __init__(self, context: AppContext, wanted: HomeRequests) -> None:
        self._context, self._wanted = context, wanted
        self._progress = context.get(LessonController).progress

    def sheet(self, id_: str) -> HomeSheet:
        """Return the sheet with this id."""
        create = {LEARN: self._course, TESTS: self._tests, OWN_LESSONS: self._own}.get(id_)
        sheet = create() if create else self._chapter(id_)
        sheet.column.addStretch(1)
        return sheet

    def _course(self) -> HomeSheet:
        course = Course(self._progress.store)
        sheet = HomeSheet(*_COURSE, _progress_text(course.lessons), self._wanted)
        chapters, optional = list[Tile](), list[Tile]()
        for title, items in course.chapters.items():
            numbered = [item for item in items if item in course.lessons]
            topics, progress = TOPICS.get(title, ""), _progress_text(numbered or items)
            tile = self._entrance(title, title, topics)
            tile.setAccessibleDescription(f"{topics}. {progress}.")
            tile.setToolTip(progress)
            (chapters if numbered else optional).append(
                tile.arrange(ProgressDots(numbered or items))
            )
        sheet.add_section("The course", chapters, narrowest=210, most=4)
        others = (
            self._entrance(PRACTICE, "Practice", "Five minutes in which you are the server"),
            self._entrance(TESTS, "Test yourself", "Final test, bug of the week"),
        )
        tiles = [tile.arrange() for tile in others]
        sheet.add_section("Use what you have learned", tiles, narrowest=210, most=4)
        sheet.add_section("Optional", optional, narrowest=210, most=4)
        return sheet

    def _entrance(self, id_: str, title: str, about: str) -> Tile:
        return Tile(id_, title, about, partial(self._wanted.sheet.emit, id_))

    def _chapter(self, title: str) -> HomeSheet:
        sheet = HomeSheet(title, title, TOPICS.get(title, ""), self._wanted, _COURSE)
        course = Course(self._progress.store)
        sections: dict[str, list[Tile]] = {}
        unfinished = []
        for item in course.chapters[title]:
            tile = self._tile(read_file(find_lesson(item.name)), item)
            heading = "Optional challenges" if item in course.challenges else ""
            sections.setdefault(heading, []).append(tile)
            if not item.is_finished:
                unfinished.append(tile)
        for heading, tiles in sections.items():
            sheet.add_section(heading, tiles)
        sheet.main_button = next(chain(unfinished, *sections.values()))
        return sheet

    def _tests(self) -> HomeSheet:
        context, wanted = self._context, self._wanted
        sheet = HomeSheet(
            TESTS, "Test yourself", "Use what you have learned on new clusters", wanted, _COURSE
        )
        number = context.preferences.final_test
        item = final_test_item(self._progress.store, number)
        title, about = item.title if number else "Final test", "Ten questions on all lessons."
        test = _with_progress(Tile("test", title, about, partial(open_final_test, context)), item)
        about = "Start a test with new questions, or with the same questions as your class."
        other = Tile("final-test", "Other test…", about, partial(wanted.command.emit, "final-test"))
        weekly = self._tile(read_file(weekly_bug_source(weekly_bug.today())))
        weekly.about.setText(context.actions["weekly-bug"].statusTip())
        sheet.add_section("", [test, other.arrange(), weekly])
        sheet.add_section("From your teacher", self._commands("homework", "hand-in"))
        return sheet

    def _own(self) -> HomeSheet:
        preferences = self._context.preferences
        folder = preferences.lesson_folder
        about = f"From the folder “{Path(folder).name}”" if folder else "You have no folder yet"
        sheet = HomeSheet(OWN_LESSONS, "My lessons", about, self._wanted)
        files = [
            lesson_file
            for lesson_file in all_lessons(preferences.lesson_folders)
            if own_file(lesson_file.path)
        ]
        parts: dict[str, list[Tile]] = {}
        for lesson in (
            lesson_file.lesson for lesson_file in files if lesson_file.lesson is not None
        ):
            parts.setdefault(lesson.part, []).append(self._tile(lesson))
        for part, tiles in parts.items():
            sheet.add_section(part if len(parts) > 1 else "", tiles)
        faults = [lesson_file.fault for lesson_file in files if lesson_file.fault]
        if folder and not path_exists(folder):
            faults.append(f"The folder {folder} was not found. Choose another folder")
        for fault in faults:
            sheet.column.addWidget(text_label(with_full_stop(fault), tone="broken"))
        commands = self._commands("my-lessons", "own-lessons", "no-own-lessons")
        sheet.add_section("Change the list", commands)
        return sheet

    def _commands(self, *ids: str) -> list[Tile]:
        return [command_tile(self._context.actions[id_], self._wanted) for id_ in ids]

    def _tile(self, lesson: Lesson, item: CourseItem | None = None) -> Tile:
        """Return the tile of a lesson. Its context menu resets the progress."""
        store = self._progress.store
        item = item or course_item(
            store, lesson.ids, lesson.title, lesson.minutes, data=lambda: lesson.data
        )
        topics = as_sentence(", ".join(lesson.goals)) if lesson.goals else ""
        tile = Tile(lesson.name, item.title, topics, partial(self._wanted.lesson.emit, lesson.name))
        if item.done or item.best or store.answers(lesson.ids):
            forget = QAction("Reset progress in this lesson…", tile)
            students = self._context.get(Students)
            forget.triggered.connect(lambda _=False: students.ask_to_forget(lesson))
            tile.addAction(forget)
            tile.setContextMenuPolicy(Qt.ContextMenuPolicy.ActionsContextMenu)
        if not item.best:
            return _with_progress(tile, item)
        play = partial(self._progress.replay, lesson)
        replay = text_button(f"replay-{lesson.name}", "Replay", play, "Play your best solution.")
        replay.setAccessibleName(f"Replay your best solution: {lesson.title}")
        replay.setProperty("accent", "true")
        return _with_progress(tile, item, replay)


def _progress_text(items: list[CourseItem]) -> str:
    return f"{sum(item.is_finished for item in items)} of {counted(len(items), 'lesson')} finished"


def _with_progress(tile: Tile, item: CourseItem, *buttons: QWidget) -> Tile:
    """Arrange a tile with the student's progress at its bottom, and return it."""
    state = text_label(item.state, tone="accent" if item.done else "muted")
    foot = row_layout(None, ProgressDots([item]), (state, 1), *buttons, spacing=4)
    column_layout(tile, tile.title, tile.about, None, 6, foot, margins=(18, 14, 16, 12), spacing=3)
    tile.setAccessibleDescription(item.state)
    return tile
