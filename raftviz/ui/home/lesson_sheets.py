"""The sheets that list lessons: the course, an optional chapter, the tests, and the user's own lessons."""

import time
from collections.abc import Callable, Sequence
from functools import partial
from itertools import cycle
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QWidget

from raftviz.core.reference.questions import SUMMARY_GUIDE
from raftviz.files.scenario_files import path_exists
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.library.catalog import find_lesson, own_lessons, read_file
from raftviz.teaching.lessons.library.source import weekly_bug_source
from raftviz.teaching.lessons.model import weekly_bug
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.outline import BUG_HUNTS, CASES, FURTHER_TOPICS
from raftviz.teaching.lessons.progress.course import (
    Course,
    CourseItem,
    LastChapter,
    course_item,
    final_test_item,
)
from raftviz.teaching.lessons.running.challenge import best_known
from raftviz.teaching.practice.schedule import Mastery, standings
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence, with_full_stop
from raftviz.ui.help.opening import show_guides
from raftviz.ui.home.course_sheet import CourseSheet, chapter_card, course_row, last_chapter_card
from raftviz.ui.home.entrances import LEARN, OWN_LESSONS, PRACTICE, TESTS
from raftviz.ui.home.job_sheets import command_tile
from raftviz.ui.home.pictures import CHAPTER_MOTIFS, MOTIFS, Motif
from raftviz.ui.home.sheet import HomeRequests, HomeSheet, text_button
from raftviz.ui.home.tiles import CourseProgress, Tile, TileGrid
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.menus.final_tests import open_final_test
from raftviz.ui.teaching.lessons.menus.students import Students

_COURSE = LEARN, "Learn Raft"

_TOPICS = {
    CASES: "In each run, one move breaks a Raft rule",
    FURTHER_TOPICS: "Go beyond the course",
}
"""The optional chapters, which have their own sheets."""


class LessonSheets:
    """Creates the sheets with the progress of the current student."""

    def __init__(self, context: AppContext, wanted: HomeRequests) -> None:
        self._context, self._wanted = context, wanted
        self._progress = context.get(LessonController).progress
        self._course_sheet: HomeSheet | None = None
        self._course_contents: object = None
        """All values from which the sheet of the course was built."""

    def sheet(self, id_: str) -> HomeSheet:
        """Return the sheet with this id. The title of a chapter of the course leads to the course."""
        create = {TESTS: self._tests, OWN_LESSONS: self._own}.get(id_)
        with self._progress.store.reading():
            if create is None and id_ not in _TOPICS:
                return self._course()
            sheet = create() if create else self._optional(id_)
        sheet.column.addStretch(1)
        return sheet

    def _course(self) -> HomeSheet:
        """Return the sheet of the last visit, or a new one if its contents have changed."""
        store, preferences = self._progress.store, self._context.preferences
        course = Course(store, preferences.lesson_folders)
        chapters, following = course.chapters, course.next_step(preferences.last_opened)
        due = sum(rule.mastery is Mastery.DUE for rule in standings(store, time.time()).values())
        practice = f"{counted(due, 'rule')} to review" if due else "Quick rounds and puzzles"
        cases, needed = chapters[CASES], course.needed_lessons
        first = min((needed[case.name].number for case in cases if case.name in needed), default=1)
        invitation = f"{counted(len(cases), 'case')} to solve from lesson {first} on"
        further = _TOPICS[FURTHER_TOPICS]
        entrances = (
            (PRACTICE, "Practice", practice),
            (CASES, CASES, _progress_text(cases + chapters.get(BUG_HUNTS, [])) or invitation),
            (FURTHER_TOPICS, FURTHER_TOPICS, _progress_text(chapters[FURTHER_TOPICS]) or further),
            (TESTS, "Test yourself", "Final test, bug of the week"),
        )
        last_chapter = course.last_chapter
        contents = chapters, last_chapter, following, entrances, word_scale()
        if self._course_sheet is None or contents != self._course_contents:
            if self._course_sheet is not None:
                self._course_sheet.deleteLater()
            self._course_contents = contents
            self._course_sheet = self._build_course(chapters, last_chapter, following, entrances)
            self._course_sheet.is_kept = True
        return self._course_sheet

    def _build_course(
        self,
        chapters: dict[str, list[CourseItem]],
        last_chapter: LastChapter,
        following: CourseItem | None,
        entrances: Sequence[tuple[str, str, str]],
    ) -> HomeSheet:
        motifs = cycle(CHAPTER_MOTIFS)
        cards = [
            chapter_card(
                title,
                next(motifs),
                [self._row(item, following) for item in items if not item.is_challenge],
                [self._row(item, following) for item in items if item.is_challenge],
            )
            for title, items in chapters.items()
            if title not in (*_TOPICS, BUG_HUNTS)
        ]
        cards.append(
            last_chapter_card(last_chapter, self._wanted, is_next=following == last_chapter)
        )
        tiles = [
            Tile(id_, title, about, partial(self._wanted.sheet.emit, id_)).arrange()
            for id_, title, about in entrances
        ]
        summary = partial(show_guides, self._context, SUMMARY_GUIDE)
        tiles.append(Tile(SUMMARY_GUIDE, "Summary", "Raft in ten pictures", summary).arrange())
        sheet = CourseSheet(*_COURSE, self._wanted, following)
        sheet.column.addWidget(TileGrid(cards, narrowest=210, most=len(cards), fills_row=True), 1)
        sheet.add_section("", tiles, narrowest=165, most=5)
        return sheet

    def _row(self, item: CourseItem, following: CourseItem | None) -> QWidget:
        """Return the row of a lesson. Only a solved challenge needs more than the outline of its file."""
        replay, has_star = None, False
        if item.progress.best:
            lesson = _read(item)
            replay = self._replay_button(lesson, item.result)
            has_star = item.progress.best <= best_known(lesson)
        row = course_row(item, self._wanted, replay, is_next=item == following, has_star=has_star)
        self._offer_reset(row, item, partial(_read, item))
        return row

    def _optional(self, title: str) -> HomeSheet:
        sheet = HomeSheet(title, title, _TOPICS[title], self._wanted, _COURSE)
        course = Course(self._progress.store)
        chapters, needed = course.chapters, course.needed_lessons
        sections = {"": chapters[title]}
        if title == CASES and BUG_HUNTS in chapters:
            sections[f"{BUG_HUNTS}: hunts you've started"] = chapters[BUG_HUNTS]
        for heading, items in sections.items():
            tiles = [self._optional_tile(item, needed.get(item.name)) for item in items]
            for item, tile in zip(items, tiles, strict=True):
                if not item.is_finished:
                    sheet.main_button = sheet.main_button or tile
            sheet.add_section(heading, tiles)
        return sheet

    def _optional_tile(self, item: CourseItem, needed: CourseItem | None) -> Tile:
        """Return a tile. If it needs a lesson, it omits its topics, which would reveal its bug."""
        tile = self._tile(lesson := _read(item))
        if needed is not None:
            # The title of the lesson could name the rule that a case breaks.
            needs = f"Builds on lesson {needed.number if lesson.part == CASES else needed.numbered_title}"
            tile.about.setText(f"{lesson.about}\n{needs}".strip())
            tile.setAccessibleDescription(f"{lesson.about} {needs}. {item.state}".strip())
        return tile

    def _tests(self) -> HomeSheet:
        context, wanted = self._context, self._wanted
        sheet = HomeSheet(
            TESTS, "Test yourself", "Apply what you've learned to new clusters", wanted, _COURSE
        )
        number = context.preferences.final_test
        item = final_test_item(self._progress.store, number)
        title, about = (
            item.title if number else "Final test",
            "Ten questions from across the course.",
        )
        test = _with_progress(Tile("test", title, about, partial(open_final_test, context)), item)
        about = "Get new questions, or take the same test as your class."
        other = Tile(
            "final-test", "Another test…", about, partial(wanted.command.emit, "final-test")
        )
        weekly = self._tile(read_file(weekly_bug_source(weekly_bug.today())), MOTIFS["weekly-bug"])
        weekly.about.setText(context.actions["weekly-bug"].statusTip())
        sheet.add_section("", [test, other.arrange(), weekly])
        sheet.add_section("From your teacher", self._commands("homework", "hand-in"))
        return sheet

    def _own(self) -> HomeSheet:
        preferences = self._context.preferences
        folder = preferences.lesson_folder
        about = (
            f"From the folder “{Path(folder).name}”"
            if folder
            else "You haven't chosen a folder yet"
        )
        sheet = HomeSheet(OWN_LESSONS, "My lessons", about, self._wanted)
        files = own_lessons(preferences.lesson_folders)
        parts: dict[str, list[Tile]] = {}
        for lesson in (
            lesson_file.lesson for lesson_file in files if lesson_file.lesson is not None
        ):
            parts.setdefault(lesson.part, []).append(self._tile(lesson))
        for part, tiles in parts.items():
            sheet.add_section(part if len(parts) > 1 else "", tiles)
        faults = [lesson_file.fault for lesson_file in files if lesson_file.fault]
        if folder and not path_exists(folder):
            faults.append(f"Couldn't find the folder {folder}. Choose another one")
        for fault in faults:
            sheet.column.addWidget(text_label(with_full_stop(fault), tone="broken"))
        commands = self._commands("my-lessons", "own-lessons", "no-own-lessons")
        sheet.add_section("Manage your lessons", commands)
        return sheet

    def _commands(self, *ids: str) -> list[Tile]:
        return [command_tile(self._context.actions[id_], self._wanted) for id_ in ids]

    def _tile(self, lesson: Lesson, motif: Motif | None = None) -> Tile:
        store, rules = self._progress.store, lesson.rules
        item = course_item(
            store, lesson.ids, lesson.title, lesson.minutes, data=lambda: lesson.data
        )
        item = item._replace(counts_moves=bool(rules and rules.counts_moves))
        topics = as_sentence(", ".join(lesson.goals)) if lesson.goals else ""
        start = partial(self._wanted.lesson.emit, lesson.name)
        tile = Tile(lesson.name, item.title, lesson.about or topics, start)
        tile.motif = motif
        self._offer_reset(tile, item, lambda: lesson)
        if not item.progress.best:
            return _with_progress(tile, item)
        return _with_progress(tile, item, self._replay_button(lesson, "Replay"))

    def _offer_reset(self, tile: QWidget, item: CourseItem, lesson: Callable[[], Lesson]) -> None:
        """If a lesson has progress, let the context menu of its tile reset it."""
        if item.done or item.progress.best or item.progress.answered_questions:
            forget = QAction("Reset progress in this lesson…", tile)
            students = self._context.get(Students)
            forget.triggered.connect(lambda _=False: students.ask_to_forget(lesson()))
            tile.addAction(forget)
            tile.setContextMenuPolicy(Qt.ContextMenuPolicy.ActionsContextMenu)

    def _replay_button(self, lesson: Lesson, text: str) -> QWidget:
        play = partial(self._context.get(LessonController).replay_best, lesson)
        replay = text_button(f"replay-{lesson.name}", text, play, "Replay your best solution.")
        replay.setAccessibleName(f"Replay your best solution: {lesson.title}")
        replay.setProperty("accent", "true")
        return replay


def _read(item: CourseItem) -> Lesson:
    return read_file(find_lesson(item.name))


def _progress_text(items: list[CourseItem]) -> str:
    finished = sum(item.is_finished for item in items)
    return f"{finished} of {len(items)} finished" if finished else ""


def _with_progress(tile: Tile, item: CourseItem, *buttons: QWidget) -> Tile:
    """Arrange a tile with the student's progress at its bottom, and return it."""
    state = text_label(item.state, tone="accent" if item.done else "muted")
    bar = [CourseProgress([item])] if item.done or item.is_finished else []
    tile.arrange(row_layout(None, (state, 1), *buttons, margins=(0, 4, 0, 0), spacing=4), *bar)
    tile.setAccessibleDescription(item.state)
    return tile
