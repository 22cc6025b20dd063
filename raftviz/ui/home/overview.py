"""The first sheet of the home page: a headline beside the running cluster, four entrances and the recent files."""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QAbstractButton, QLayout, QSizePolicy, QWidget

from raftviz.system.plurals import counted
from raftviz.teaching.lessons.progress.course import Course, CourseItem
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import sized_font, word_scale
from raftviz.ui.base.theme.sizes import CAPTION_PX, DETAIL_PX, HEADLINE_PX, ROLE_PX
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import ElidedLabel, text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal, set_html
from raftviz.ui.home.entrances import (
    ENTRANCES,
    EXPLORE,
    LEARN,
    OWN_LESSONS,
    PRACTICE,
    TEACH,
)
from raftviz.ui.home.pictures import TilePicture
from raftviz.ui.home.sheet import HomeRequests, HomeSheet, shortened, text_button
from raftviz.ui.home.tiles import NOTE_PX, CourseProgress, Tile, note_label

_HEADLINE, _INVITATION = "Raft keeps five servers in agreement,", "even when some fail. Try it."

_RECENT_FILES = 3

_USUAL_WIDTH, _USUAL_HEIGHT = 1366, 768
"""The window in which all parts have their normal size, in pixels at the normal text size."""

_LEAST_ZOOM, _MOST_ZOOM = 0.5, 1.4

_WIDE_BUTTON_ZOOM = 0.9
"""In a smaller window, *Start* is compact."""

_DETAILS_ZOOM = 0.7
"""In a smaller window, the entrances show only their pictures and titles."""

_SIDE_PX, _LEAST_SIDE_PX = 322, 206
"""The width of the column with the headline."""


class Overview(HomeSheet):
    """Shows the progress of the current student at the time of its creation. It grows with the window."""

    zoomed = Signal()
    widest = 1840

    def __init__(
        self, preferences: Preferences, store: ProgressStore, wanted: HomeRequests
    ) -> None:
        super().__init__("", "raftviz", "", wanted)
        self._wanted = wanted
        self.zoom = 1.0
        """The factor by which the parts have grown with the window."""
        self._sizes: dict[QWidget, int] = {self.title: CAPTION_PX}
        """The normal sizes of the texts, in pixels."""
        self._fitted: tuple[float, float] | None = None
        """The zoom and the text size for which the fonts were chosen."""
        self.title.setIndent(4)
        place = QWidget()
        place.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Ignored)
        self.cluster_place = column_layout(place, margins=0)
        change = partial(wanted.command.emit, "variants")
        about = "Is Raft still safe? If not, watch it fail"
        tiles = [self._entrance(EXPLORE), Tile("variants", "Change a rule", about, change)]
        drag = partial(wanted.command.emit, "try-a-setting")
        about = "Drag a slider and watch the whole run change"
        tiles += Tile("try-a-setting", "Try a setting", about, drag), self._entrance(TEACH)
        self.homework: Tile | None = None
        if preferences.homework:
            show = partial(wanted.command.emit, "homework")
            self.homework = Tile("homework", "Your homework", Path(preferences.homework).name, show)
            tiles.insert(0, self.homework)
        self._tiles = [tile.arrange() for tile in tiles]
        self._side = self._learn(Course(store, preferences.lesson_folders), preferences.last_opened)
        body = row_layout(None, self._side, (place, 1), spacing=22)
        entrances = row_layout(None, *[(tile, 1) for tile in tiles], spacing=6)
        self.column.setSpacing(2)
        add_items(self.column, (body, 1), 12, entrances, self._foot(preferences, store.student))
        for button in self.findChildren(QAbstractButton):
            self._sizes.setdefault(button, NOTE_PX)
        for tile in tiles:
            self._sizes |= {tile.title: CAPTION_PX - 2, tile.about: NOTE_PX}

    def _learn(self, course: Course, last_opened: str) -> QWidget:
        lessons, challenges = course.numbered_lessons, course.challenges
        item = course.next_step(last_opened) or lessons[0]
        word = "Continue" if item.is_begun else "Start"
        start = partial(self._wanted.lesson.emit, item.name)
        self.main_button = button = option_button(word, start, f"{word}: {item.numbered_title}")
        button.setObjectName("main")
        button.setAccessibleDescription(item.state)
        button.setProperty("primary", "true")
        chapter = course.last_chapter
        write = partial(self._wanted.lesson.emit, chapter.name)
        links = (
            self._link(LEARN, "All lessons"),
            self._link(PRACTICE, "Practice"),
            text_button(chapter.name, chapter.title, write, "Write Raft's rules in Python."),
        )
        for link in links:
            link.setProperty("accent", "true")
        counts = f"{_count(lessons, 'lesson')} finished\n{_count(challenges, 'challenge')} solved"
        bar, count = CourseProgress(lessons, counts), note_label(f"{counts}\n{chapter.state}")
        title, state = ElidedLabel(), note_label(f"Learn Raft · {item.state}")
        title.setFont(sized_font(CAPTION_PX, bold=True))
        title.show_text(item.numbered_title)
        headline, invitation = text_label(bold=True), text_label(_INVITATION, tone="muted")
        set_html(headline, f'<p style="line-height: 84%">{_HEADLINE}</p>')
        headline.setAccessibleName(_HEADLINE)
        headline.setAlignment(Qt.AlignmentFlag.AlignTop)
        self._headline = headline
        self._sizes |= {headline: HEADLINE_PX, invitation: CAPTION_PX, title: CAPTION_PX}
        self._sizes |= dict.fromkeys((state, count), NOTE_PX)
        self._sizes |= dict.fromkeys((button, *links), ROLE_PX)
        side, start_row = QWidget(), row_layout(None, button, None)
        buttons = start_row, 6, FlowRow(*links, spacing=4)
        parts = headline, invitation, None, state, title, 8, *buttons, 8, bar, 4, count
        column_layout(side, None, None, *parts, None, None, margins=(4, 0, 0, 0), spacing=2)
        return side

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
        check = partial(wanted.command.emit, "check-implementation")
        jobs = [
            text_button("check-implementation", "Check my implementation…", check),
            self._link("logs", ENTRANCES["logs"].title),
            text_button("students", name, partial(wanted.command.emit, "students")),
        ]
        if preferences.lesson_folder:
            jobs.insert(0, self._link(OWN_LESSONS, "My lessons"))
        self._files = FlowRow(opening, *label, *recent, self._unsaved, spacing=10)
        self._jobs = FlowRow(*jobs, spacing=10)
        self._foot_row = row_layout(None, (self._files, 1), self._jobs, spacing=0)
        return self._foot_row

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.fit()

    def fit(self) -> None:
        """Choose the sizes of all parts for the size of the window and of its text."""
        window, scale = self.window(), word_scale()
        room = min(window.width() / _USUAL_WIDTH, window.height() / _USUAL_HEIGHT) / scale
        self.zoom = zoom = max(_LEAST_ZOOM, min(_MOST_ZOOM, round(room, 2)))
        spare = max(0, window.height() - round(_MOST_ZOOM * _USUAL_HEIGHT * scale))
        self.column.setContentsMargins(0, spare // 3, 0, spare - spare // 3)
        if self._fitted != (zoom, scale):
            self._fitted = zoom, scale
            self._side.setFixedWidth(round(max(_LEAST_SIDE_PX, _SIDE_PX * zoom) * scale))
            for widget, pixels in self._sizes.items():
                size = max(DETAIL_PX + 1 if pixels > ROLE_PX else DETAIL_PX, round(pixels * zoom))
                widget.setFont(sized_font(size, bold=widget.font().bold()))
            # Qt cuts off the lowest part of the last line if the lines are close together.
            headline = self._headline
            headline.setMinimumHeight(0)
            lines = headline.heightForWidth(self._side.width() - self.title.indent())
            headline.setMinimumHeight(lines + headline.fontMetrics().descent() // 2)
            for picture in self.findChildren(TilePicture):
                picture.set_zoom(zoom * scale * 4 / len(self._tiles))
            assert self.main_button is not None
            set_style_property(self.main_button, "compact", zoom < _WIDE_BUTTON_ZOOM)
            for tile in self._tiles:
                tile.about.setHidden(zoom < _DETAILS_ZOOM)
            self.zoomed.emit()
        needed = self._files.sizeHint().width() + self._jobs.sizeHint().width()
        directions = self._foot_row.Direction
        fits = needed <= self.contents_width
        self._foot_row.setDirection(directions.LeftToRight if fits else directions.TopToBottom)

    def offer_suspended(self, ways_back: Sequence[tuple[str, Callable[[], object]]]) -> None:
        """Add a row of links to suspended activities. Each has a title, and a function that resumes it."""
        links = [
            text_button(
                "suspended", shortened(title), resume, f"Continue “{title}” where you left off."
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
