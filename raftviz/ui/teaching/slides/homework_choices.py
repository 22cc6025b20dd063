"""The tree in which a teacher ticks the lessons, steps, exercises and tests of an assignment."""

from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QSignalBlocker, QSize, Qt, Signal
from PySide6.QtGui import QPainter
from PySide6.QtWidgets import (
    QHeaderView,
    QStyle,
    QStyledItemDelegate,
    QStyleOptionViewItem,
    QTreeWidget,
    QTreeWidgetItem,
)

from raftviz.teaching.homework.assignment import RUNS_CODE, window_need_of
from raftviz.teaching.lessons.final_test.links import link_of, read_link
from raftviz.teaching.lessons.model.final_test_numbers import Selection
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.teaching.slides.quiz_dialog import quiz_slide

NEEDS_WINDOW = "Needs the app"

_POINTS = 3
"""The points that a lesson or an exercise gives, until the teacher changes them."""


def target_of(slide: Slide) -> str:
    """Return the lesson, exercise or test of a slide. For other slides, return an empty text.

    A test has the same target for all topics.
    """
    link = slide.activity
    with suppress(ValueError):
        link = link_of(read_link(link).chosen)
    return slide.lesson or link.partition("?")[0]


class _OutlinedTicks(QStyledItemDelegate):
    """Draws an outline around each check box, because Qt's own outline is invisible in dark themes."""

    @guarded(default=QSize())
    def sizeHint(
        self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> QSize:
        """Return a size at which the check boxes of two rows do not touch."""
        return super().sizeHint(option, index).expandedTo(QSize(0, option.fontMetrics.height() + 6))

    @guarded
    def paint(
        self,
        painter: QPainter,
        option: QStyleOptionViewItem,
        index: QModelIndex | QPersistentModelIndex,
    ) -> None:
        super().paint(painter, option, index)
        if index.data(Qt.ItemDataRole.CheckStateRole) is not None:
            filled, view = QStyleOptionViewItem(option), option.widget
            self.initStyleOption(filled, index)
            part = QStyle.SubElement.SE_ItemViewItemCheckIndicator
            painter.save()
            painter.setPen(view.palette().placeholderText().color())
            painter.drawRect(view.style().subElementRect(part, filled, view).adjusted(0, 0, -1, -1))
            painter.restore()


class HomeworkChoices(QTreeWidget):
    """Lists everything that can give points. The steps of a lesson are below the lesson."""

    ticked = Signal(Slide, bool)
    """Emitted when the teacher sets or removes a tick."""

    def __init__(self, lessons: Iterable[Lesson]) -> None:
        """List the test, the rounds, the exercises, and each lesson that has a task or a question."""
        super().__init__()
        self.setHeaderHidden(True)
        self.setColumnCount(2)
        self.header().setStretchLastSection(False)
        self.header().setSectionResizeMode(0, QHeaderView.ResizeMode.Stretch)
        self.header().setSectionResizeMode(1, QHeaderView.ResizeMode.ResizeToContents)
        self.setItemDelegate(_OutlinedTicks(self))
        self.setAccessibleName("Items you can assign")
        self.entries: dict[str, QTreeWidgetItem] = {}
        self._slides: dict[QTreeWidgetItem, Slide] = {}
        self.contents: dict[QTreeWidgetItem, tuple[Lesson, Sequence[LessonStep]]] = {}
        """The lesson and the steps for which an entry stands."""
        root = self.invisibleRootItem()
        self._offer(root, quiz_slide(Selection()), "A test on topics you choose…")
        self._offer(
            root, quiz_slide(Selection(is_practice=True)), "Practice rounds on topics you choose…"
        )
        exercises = self._heading("Write Raft exercises")
        parts: dict[str, QTreeWidgetItem] = {}
        for lesson in lessons:
            if any(step.has_work for step in lesson.steps):
                if lesson.part not in parts:
                    parts[lesson.part] = self._heading(lesson.part)
                self._offer_lesson(parts[lesson.part], lesson)
        for rule, exercise in EXERCISES.items():
            slide = Slide(0, exercise.title, points=_POINTS, activity=f"exercise:{rule}")
            self._offer(exercises, slide, need=RUNS_CODE)
        # With only the first part open, the challenges are visible without scrolling.
        next(iter(parts.values()), exercises).setExpanded(True)
        self.itemChanged.connect(self._report)

    def _heading(self, title: str) -> QTreeWidgetItem:
        heading, font = QTreeWidgetItem(self, [title]), self.font()
        font.setBold(True)
        heading.setFont(0, font)
        return heading

    def _offer_lesson(self, part: QTreeWidgetItem, lesson: Lesson) -> None:
        whole = Slide(lesson.minutes, lesson.title, lesson=lesson.name, points=_POINTS)
        need = window_need_of(lesson, lesson.steps, is_whole=True)
        entry = self._offer(part, whole, f"{lesson.title} ({lesson.minutes} min)", need)
        self.contents[entry] = lesson, lesson.steps
        separator = " " if lesson.title.endswith(tuple("?!.:？！。：")) else ": "
        for step in () if lesson.is_challenge else lesson.steps:
            if step.has_work:
                title, link = lesson.title + separator + step.title, f"{lesson.name}#{step.id}"
                need = window_need_of(lesson, [step], is_whole=False)
                below = self._offer(entry, Slide(0, title, lesson=link, points=1), step.title, need)
                self.contents[below] = lesson, [step]

    def _offer(
        self, parent: QTreeWidgetItem, slide: Slide, text: str = "", need: str = ""
    ) -> QTreeWidgetItem:
        entry = self.entries[target_of(slide)] = QTreeWidgetItem(parent, [text or slide.title])
        entry.setCheckState(0, Qt.CheckState.Unchecked)
        if need:
            entry.setText(1, NEEDS_WINDOW)
            entry.setToolTip(1, f"This item {need}, so students can't do it in a browser.")
        self._slides[entry] = slide
        return entry

    def _report(self, entry: QTreeWidgetItem) -> None:
        self.setCurrentItem(entry)
        self.ticked.emit(self._slides[entry], entry.checkState(0) == Qt.CheckState.Checked)

    def show_ticks(self, targets: Collection[str]) -> None:
        """Tick exactly the entries with these targets."""
        with QSignalBlocker(self):
            for target, entry in self.entries.items():
                state = Qt.CheckState.Checked if target in targets else Qt.CheckState.Unchecked
                entry.setCheckState(0, state)
