"""The first sheet of the home page: the place of the running cluster, the four entrances and the recent files."""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QFrame, QLayout, QSizePolicy, QWidget

from raftviz.system.plurals import counted
from raftviz.teaching.lessons.progress.course import Course, CourseItem
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font, word_scale
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import ElidedLabel, text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.teaching.home.entrances import (
    ENTRANCES,
    EXPLORE,
    LEARN,
    OWN_LESSONS,
    PRACTICE,
    TEACH,
)
from raftviz.ui.teaching.home.sheet import HomeRequests, HomeSheet, shortened, text_button
from raftviz.ui.teaching.home.tiles import GAP, ProgressDots, Tile, note_label

_PURPOSE = "Raft keeps five servers in agreement, also when some fail. Try it."

_RECENT_FILES = 3

_LOW, _HIGHEST = 690, 900
"""Two heights of the window in pixels, at the normal text size.

A lower window shows only the titles of the entrances. A higher window leaves room around the sheet.
"""


class Overview(HomeSheet):
    """Shows the progress of the current student at the time of its creation."""

    def __init__(
        self, preferences: Preferences, store: ProgressStore, wanted: HomeRequests
    ) -> None:
        super().__init__("", "raftviz", _PURPOSE, wanted)
        self._wanted = wanted
        self._details: list[QWidget] = []
        """The texts that a low window hides."""
        card = QFrame()
        card.setProperty("card", "true")
        self.cluster_place = column_layout(card, margins=1)
        change = partial(wanted.command.emit, "variants")
        about = "Is it still safe? If not, watch what goes wrong"
        tiles = [self._entrance(EXPLORE), Tile("variants", "Change a rule", about, change)]
        drag = partial(wanted.command.emit, "try-a-setting")
        about = "Drag a slider, and see the whole run change"
        tiles += Tile("try-a-setting", "Try a setting", about, drag), self._entrance(TEACH)
        self.homework: Tile | None = None
        if preferences.homework:
            show = partial(wanted.command.emit, "homework")
            self.homework = Tile("homework", "Your homework", Path(preferences.homework).name, show)
            tiles.insert(0, self.homework)
        side = QWidget()
        learn = self._learn(Course(store, preferences.lesson_folders), preferences.last_opened)
        self._side = column_layout(side, learn, margins=0, spacing=GAP)
        for tile in tiles:
            column_layout(
                tile, None, tile.title, tile.about, None, margins=(20, 4, 16, 4), spacing=3
            )
            self._side.addWidget(tile, 1)
            self._details.append(tile.about)
        card.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        body = row_layout(None, (card, 2), (side, 1), spacing=GAP)
        add_items(self.column, (body, 1), self._foot(preferences, store.student))

    def _learn(self, course: Course, last_opened: str) -> QFrame:
        lessons, challenges = course.lessons, course.challenges
        item = course.next_step(last_opened) or lessons[0]
        word = "Continue" if item.done and not item.is_finished else "Start"
        start = partial(self._wanted.lesson.emit, item.name)
        self.main_button = button = option_button(word, start, f"{word}: {item.numbered_title}")
        button.setObjectName("main")
        button.setAccessibleDescription(item.state)
        button.setProperty("primary", "true")
        links = self._link(LEARN, "All lessons"), self._link(PRACTICE, "Practice")
        for link in links:
            link.setProperty("accent", "true")
        rows = {_count(lessons, "lesson"): lessons, _count(challenges, "challenge"): challenges}
        dots = [ProgressDots(items, name, len(lessons)) for name, items in rows.items()]
        about = note_label(" · ".join(rows))
        about.setContentsMargins(0, 0, 0, 14)
        title, state = ElidedLabel(), note_label(item.state)
        title.setFont(changed_font(title.font(), 1.2, bold=True))
        title.show_text(item.numbered_title)
        self._details += about, state
        card = QFrame()
        card.setProperty("card", "true")
        texts = text_label("Learn Raft", scale=1.3, bold=True), about, title, state
        parts = *texts, 6, FlowRow(button, *links, spacing=4), 4
        column_layout(card, *parts, *dots, margins=(20, 12, 12, 10), spacing=3)
        return card

    def _entrance(self, id_: str) -> Tile:
        entrance = ENTRANCES[id_]
        return Tile(id_, entrance.title, entrance.about, partial(self._wanted.sheet.emit, id_))

    def _link(self, id_: str, text: str) -> QWidget:
        return text_button(id_, text, partial(self._wanted.sheet.emit, id_))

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
        name = f"Student: {shortened(student)}" if student else "Choose student…"
        jobs = [self._link(id_, ENTRANCES[id_].title) for id_ in ("build", "logs")]
        jobs.append(text_button("students", name, partial(wanted.command.emit, "students")))
        if preferences.lesson_folder:
            jobs.insert(0, self._link(OWN_LESSONS, "My lessons"))
        self._files = FlowRow(opening, *label, *recent, self._unsaved, spacing=10)
        self._jobs = FlowRow(*jobs, spacing=10)
        self._foot_row = row_layout(None, (self._files, 1), self._jobs, spacing=0)
        return self._foot_row

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Choose the texts and the margins for the size of the window."""
        super().resizeEvent(event)
        height, scale = self.window().height(), word_scale()
        spare, is_low = max(0, height - round(_HIGHEST * scale)), height < _LOW * scale
        self.column.setContentsMargins(0, spare // 3, 0, spare - spare // 3)
        self._side.setSpacing(GAP // 2 if is_low else GAP)
        for detail in self._details:
            detail.setHidden(is_low)
        needed = self._files.sizeHint().width() + self._jobs.sizeHint().width()
        directions = self._foot_row.Direction
        fits = needed <= self.contents_width
        self._foot_row.setDirection(directions.LeftToRight if fits else directions.TopToBottom)

    def offer_suspended(self, ways_back: Sequence[tuple[str, Callable[[], object]]]) -> None:
        """Add a row of links to suspended activities. Each has a title, and a function that resumes it."""
        links = [
            text_button(
                "suspended", shortened(title), resume, f"Continue “{title}” where you left it."
            )
            for title, resume in ways_back
        ]
        for link in links:
            link.setProperty("accent", "true")
        self.head.addWidget(
            FlowRow(text_label("Back to:", tone="muted", wraps=False), *links, spacing=10)
        )

    def offer_unsaved(self, title: str, restore: Callable[[], object]) -> None:
        """Add a session that was closed without saving to the end of the recent files."""
        self._unsaved.setText(literal(title))
        self._unsaved.setAccessibleName(title)
        self._unsaved.clicked.connect(lambda _=False: restore())
        self._unsaved.show()


def _count(items: list[CourseItem], noun: str) -> str:
    return f"{sum(item.is_finished for item in items)} of {counted(len(items), noun)}"
