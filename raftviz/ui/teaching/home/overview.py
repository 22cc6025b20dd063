"""The first sheet of the home page: the next lesson, the chapters, the entrances and the recent files."""

from collections.abc import Callable
from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QFrame, QLayout, QWidget

from raftviz.system.plurals import counted
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font, word_scale
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.teaching.home.course import COVERS, Course, CourseItem
from raftviz.ui.teaching.home.entrances import ENTRANCES, OWN_LESSONS, PRACTICE, TESTS
from raftviz.ui.teaching.home.sheet import HomeRequests, HomeSheet, shortened, text_button
from raftviz.ui.teaching.home.tiles import GAP, Miniature, ProgressDots, Tile, TileGrid, note_label

_PURPOSE = "Learn how Raft keeps several servers in agreement, by watching it and breaking it."

_RECENT_FILES = 3

_HIGHEST = 800
"""The height in pixels up to which the sheet fills the window, at the normal text size."""

_LARGE_TEXT = 1.2
"""With larger text, the chapters scroll. The entrances then stay together at the top."""


class Overview(HomeSheet):
    """Shows the progress of the current student at the time of its creation."""

    def __init__(
        self, preferences: Preferences, store: ProgressStore, wanted: HomeRequests
    ) -> None:
        super().__init__("", "raftviz", _PURPOSE, wanted)
        self._wanted = wanted
        course = Course(store)
        self.suggestion = course.suggestion(preferences.last_opened)
        chapters = [self._chapter(title, items) for title, items in course.chapters.items()]
        tests = self._entrance(TESTS, "Test yourself", "Final test, bug of the week")
        grid = TileGrid([*chapters, tests], narrowest=185)
        learning = column_layout(None, self._next_lesson(self.suggestion), (grid, 1), spacing=GAP)
        jobs = [
            self._entrance(id_, entrance.title, entrance.about)
            for id_, entrance in ENTRANCES.items()
        ]
        jobs.insert(
            0, self._entrance(PRACTICE, "Practice", "Five minutes in which you are the server")
        )
        self.homework: Tile | None = None
        if preferences.homework:
            show = partial(wanted.command.emit, "homework")
            self.homework = Tile("homework", "Your homework", Path(preferences.homework).name, show)
            jobs.insert(0, self.homework.arrange(right=_arrow()))
        side = column_layout(None, *jobs, spacing=GAP)
        if word_scale() > _LARGE_TEXT:
            side.addStretch(1)
        body = QWidget()
        row_layout(body, (learning, 7), (side, 3), margins=0, spacing=2 * GAP)
        add_items(self.column, (body, 1), self._foot(preferences, store.student))

    def _next_lesson(self, item: CourseItem) -> QFrame:
        word = "Continue" if item.done and not item.is_finished else "Start"
        start = partial(self._wanted.lesson.emit, item.name)
        self.main_button = button = option_button(word, start, f"{word}: {item.title}")
        button.setObjectName("main")
        button.setAccessibleDescription(item.state)
        button.setProperty("primary", "true")
        button.setFont(changed_font(button.font(), 1.3, bold=True))
        cover = COVERS.get(item.chapter) or next(iter(COVERS.values()))
        title = text_label(item.title, scale=1.75, bold=True)
        texts = note_label(item.chapter), title, note_label(item.state)
        card = QFrame()
        card.setProperty("card", "true")
        parts = (
            Miniature(cover.lesson, 104),
            (column_layout(None, None, *texts, None, spacing=2), 1),
        )
        row_layout(card, *parts, button, margins=(18, 12, 24, 12), spacing=22)
        return card

    def _chapter(self, title: str, items: list[CourseItem]) -> Tile:
        cover = COVERS[title]
        tile = Tile(title, title, cover.topics, partial(self._wanted.sheet.emit, title))
        finished = sum(item.is_finished for item in items)
        progress = f"{finished} of {counted(len(items), 'lesson')} finished"
        tile.setAccessibleDescription(f"{cover.topics}. {progress}.")
        tile.setToolTip(progress)
        left = column_layout(None, tile.about, None, ProgressDots(items), spacing=2)
        picture = Miniature(cover.lesson, 52, grows=True)
        below = row_layout(None, (left, 5), (picture, 3), spacing=4)
        column_layout(tile, tile.title, (below, 1), margins=(16, 12, 10, 10), spacing=3)
        return tile

    def _entrance(self, id_: str, title: str, about: str) -> Tile:
        return Tile(id_, title, about, partial(self._wanted.sheet.emit, id_)).arrange(
            right=_arrow()
        )

    def _foot(self, preferences: Preferences, student: str) -> QLayout:
        wanted = self._wanted
        opening = text_button("open", "Open a file…", partial(wanted.command.emit, "open"))
        opening.setProperty("accent", "true")
        files = [Path(file) for file in preferences.recent if file != preferences.homework]
        recent = [
            text_button(
                "recent", shortened(path.name), partial(wanted.file.emit, str(path)), str(path)
            )
            for path in files[:_RECENT_FILES]
        ]
        self._unsaved = text_button("unsaved", "", lambda: None)
        self._unsaved.hide()
        label = [text_label("Recent:", tone="muted", wraps=False)] if recent else []
        row = FlowRow(opening, *label, *recent, self._unsaved, spacing=10)
        foot = row_layout(None, (row, 1), spacing=10)
        top = Qt.AlignmentFlag.AlignTop
        if preferences.lesson_folder:
            show = partial(wanted.sheet.emit, OWN_LESSONS)
            foot.addWidget(text_button(OWN_LESSONS, "My lessons", show), 0, top)
        name = f"Student: {shortened(student)}" if student else "Choose student…"
        foot.addWidget(
            text_button("students", name, partial(wanted.command.emit, "students")), 0, top
        )
        return foot

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """In a high window, leave room above and below, instead of stretching the tiles."""
        super().resizeEvent(event)
        spare = max(0, self.window().height() - round(_HIGHEST * word_scale()))
        self.column.setContentsMargins(0, spare // 3, 0, spare - spare // 3)

    def offer_unsaved(self, title: str, restore: Callable[[], object]) -> None:
        """Add a session that was closed without saving to the end of the recent files."""
        self._unsaved.setText(literal(title))
        self._unsaved.setAccessibleName(title)
        self._unsaved.clicked.connect(lambda _=False: restore())
        self._unsaved.show()


def _arrow() -> QWidget:
    return text_label("›", tone="accent", scale=1.6, wraps=False)
