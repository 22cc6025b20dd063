"""The list of slides at the left side of the window."""

from functools import partial

from PySide6.QtCore import QModelIndex, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QDragEnterEvent, QDragMoveEvent, QDropEvent, QIcon, QPixmap
from PySide6.QtWidgets import (
    QApplication,
    QListWidget,
    QListWidgetItem,
    QMenu,
    QPushButton,
    QToolBar,
    QWidget,
)

from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.library.catalog import plans_in, shipped_folder
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.slides.class_plan import Slide, read_plan
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.files.session_opener import SessionOpener, dropped_files
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.restyling import let_style_wait
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.buttons import mark_command, push_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.deck_import import ask_for_decks
from raftviz.ui.teaching.slides.exports import ask_for_class_page, ask_for_handout, ask_for_stops
from raftviz.ui.teaching.slides.lost_pages import LostPagesQuestion
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.slide_forms import TextSlideDialog, TitleDialog
from raftviz.ui.teaching.slides.slide_show import SlideShow
from raftviz.ui.teaching.slides.step_preview import StepDialog
from raftviz.ui.teaching.slides.talk_texts import progress_text

_WIDTH = 226
_THUMBNAIL = QSize(80, 50)


class _DropList(QListWidget):
    """A list whose items can be dragged. Files that are dragged over it select the item above them."""

    files_dropped = Signal(list)

    def _accepts_files(self, event: QDropEvent) -> bool:
        if not dropped_files(event.mimeData()):
            return False
        middles = (self.visualItemRect(self.item(row)).center().y() for row in range(self.count()))
        self.setCurrentRow(sum(middle < event.position().y() for middle in middles) - 1)
        event.setDropAction(Qt.DropAction.CopyAction)
        event.accept()
        return True

    @guarded
    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        if not self._accepts_files(event):
            super().dragEnterEvent(event)

    @guarded
    def dragMoveEvent(self, event: QDragMoveEvent) -> None:
        if not self._accepts_files(event):
            super().dragMoveEvent(event)

    @guarded
    def dropEvent(self, event: QDropEvent) -> None:
        if self._accepts_files(event):
            files = dropped_files(event.mimeData())
            QTimer.singleShot(0, self, lambda: self.files_dropped.emit(files))
        else:
            super().dropEvent(event)


def _thumbnail_list() -> _DropList:
    slides = _DropList()
    slides.setVerticalScrollMode(QListWidget.ScrollMode.ScrollPerPixel)
    slides.setAutoScrollMargin(_THUMBNAIL.height())
    slides.setWordWrap(True)
    slides.setIconSize(_THUMBNAIL)
    slides.setSpacing(2)
    slides.setAccessibleName("Slides")
    slides.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
    slides.setDragDropMode(QListWidget.DragDropMode.InternalMove)
    slides.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
    return slides


class SlideList(QToolBar):
    """Lists the slides while a class plan is open. A click shows a slide, and dragging moves it.

    It is a toolbar and not a panel, so that it stays in its place when a slide changes the panels.
    """

    def __init__(self, context: AppContext, plans: ClassPlans, show: SlideShow) -> None:
        """Create the list and its buttons, and keep them up to date with ``show``."""
        super().__init__("Slides", context.window, movable=False)
        self.setObjectName("slides")
        let_style_wait(self)
        self.setStyleSheet("QToolBar { border: none; }")
        self._context, self._plans, self._show = context, plans, show
        self._listed: tuple[object, ...] = ()
        self._title, self.time = text_label(bold=True), text_label(tone="muted")
        self._blank = QPixmap(_THUMBNAIL * 2)
        self._blank.fill(Qt.GlobalColor.white)
        self.list = slides = _thumbnail_list()
        self.opening = QTimer(self, singleShot=True, interval=QApplication.doubleClickInterval())
        self.opening.timeout.connect(lambda: show.open(slides.currentRow()))
        slides.itemClicked.connect(self._open)
        slides.itemActivated.connect(lambda item: self._edit(slides.row(item)))
        slides.currentRowChanged.connect(lambda row: setattr(plans, "selected", row))
        slides.files_dropped.connect(context.get(SessionOpener).open_paths)
        slides.model().rowsMoved.connect(self._dropped)
        self.more = self._more_menu()
        slides.customContextMenuRequested.connect(
            lambda at: self.more.popup(slides.mapToGlobal(at))
        )
        self.adding = QMenu(self)
        self.adding.aboutToShow.connect(self._fill_adding)
        self.add_deck = push_button("Add PDF or pictures…", lambda: ask_for_decks(context))
        add, more = QPushButton("Add slide"), QPushButton("More")
        add.setMenu(self.adding)
        more.setMenu(self.more)
        self.from_start = push_button("Present from the start", show.present_from_start)
        self.from_start.setProperty("primary", "true")
        self.from_here = push_button("", context.actions["present"].trigger)
        mark_command(self.from_here, "present")
        about = text_label(
            "New slides go after the selected one. Drag a slide to move it, or double-click to edit it.",
            tone="muted",
        )
        page = QWidget()
        page.setFixedWidth(_WIDTH)
        buttons = row_layout(None, add, more, margins=0)
        foot = about, self.add_deck, buttons, self.from_start, self.from_here
        column_layout(page, self._title, self.time, (slides, 1), *foot, margins=6)
        self.addWidget(page)
        context.window.addToolBar(Qt.ToolBarArea.LeftToolBarArea, self)
        plans.changed.connect(self.refresh)
        show.ticked.connect(self.refresh)
        show.ended.connect(self._remove)
        LostPagesQuestion(context, plans, show)

    def _remove(self) -> None:
        self._plans.changed.disconnect(self.refresh)
        self._context.window.removeToolBar(self)
        self.deleteLater()

    @guarded
    def setVisible(self, visible: bool) -> None:  # noqa: ARG002, FBT001 - a method of Qt
        """Ignore saved layouts. They must not show the list to a class, or hide it from the teacher."""
        super().setVisible(self._plans.show is self._show and not self._plans.is_presenting)

    def refresh(self) -> None:
        """Show the slides, their previews and the remaining time."""
        show, plan = self._show, self._plans.plan
        if plan is None or not show.slides:
            return
        self.show()
        minutes = counted(sum(slide.minutes for slide in show.slides), "minute")
        self._title.setText(plan.title)
        self.time.setText(progress_text(show) if show.has_begun else f"{minutes} total")
        self.from_here.setText(native_keys(f"Present from slide {show.number + 1}   F11"))
        # The items stay, because the teacher can be dragging one while the previews arrive.
        while self.list.count() > len(show.slides):
            self.list.takeItem(self.list.count() - 1)
        self.list.addItems([""] * (len(show.slides) - self.list.count()))
        for row, slide in enumerate(show.slides):
            self._describe(self.list.item(row), row + 1, slide)
        if self._listed != (listed := (show.slides, show.number, self._plans.is_presenting)):
            self._listed = listed
            self.list.setCurrentRow(show.number)
            self._plans.selected = show.number

    def _describe(self, item: QListWidgetItem, number: int, slide: Slide) -> None:
        cache = self._show.cache
        fault, preview = (
            cache.faults.get(slide.content),
            cache.previews.get(slide.content, self._blank),
        )
        about = "⚠ can't be shown" if fault else f"{slide.minutes} min"
        if cache.problem_of(slide) and not fault:
            about += " · ⚠ wrong page?" if cache.moved_page(slide) else " · ⚠ incomplete"
        item.setText(f"{number} · {about}\n{slide.title[:70]}")
        item.setToolTip(cache.problem_of(slide) or slide.title)
        if item.data(Qt.ItemDataRole.UserRole) != preview.cacheKey():
            item.setData(Qt.ItemDataRole.UserRole, preview.cacheKey())
            small = preview.scaled(_THUMBNAIL * 2, mode=Qt.TransformationMode.SmoothTransformation)
            icon = QIcon(small)
            icon.addPixmap(small, QIcon.Mode.Selected)
            item.setIcon(icon)

    def _fill_adding(self) -> None:
        menu, context = self.adding, self._context
        menu.clear()
        for old in menu.findChildren(QMenu):
            old.deleteLater()
        menu.addAction("Ready-made live slides").setEnabled(False)
        plans = [read_plan(path.read_bytes()) for path in plans_in(shipped_folder())]
        for plan in sorted(plans, key=lambda plan: len(plan.slides) > 1):
            group = menu.addMenu(literal(plan.title)) if len(plan.slides) > 1 else menu
            for slide in plan.slides:
                if (slide.lesson or slide.directives) and not slide.picture:
                    group.addAction(literal(slide.title[:70]), partial(self._plans.add, slide))
        menu.addSeparator()
        own = menu.addMenu("Your own slide")
        own.addAction(context.actions["add-slide"])
        own.addAction("Start a cluster for a new story…", self._plans.start_cluster)
        own.addAction("Text only…", self._add_text)
        own.addAction("Question…", partial(self._add_text, asks=True))
        lessons, parts = menu.addMenu("From the students' lessons"), dict[str, QMenu]()
        for lesson in context.get(LessonController).known_lessons():
            if lesson.part not in parts:
                parts[lesson.part] = lessons.addMenu(literal(lesson.part))
            parts[lesson.part].addAction(
                f"{literal(lesson.title)}…", partial(self._add_step, lesson)
            )

    def _add_step(self, lesson: Lesson) -> None:
        context = self._context
        context.open_dialog(
            StepDialog(
                context.window, lesson, getattr(context.window, "theme", LIGHT), self._plans.add
            )
        )

    def _add_text(self, *, asks: bool = False) -> None:
        dialog = TextSlideDialog(self._context, Slide(2, ""), self._plans.add)
        if asks:
            dialog.question.choose_own_answers()
        self._context.open_dialog(dialog)

    def _more_menu(self) -> QMenu:
        """Return the menu with the commands for the selected slide and for the whole plan."""
        context, plans, show, menu = self._context, self._plans, self._show, QMenu(self)
        row = self.list.currentRow
        menu.addAction("Edit slide…", lambda: self._edit(row()))
        up = menu.addAction("Move up", lambda: self.move_slide(row(), row() - 1))
        down = menu.addAction("Move down", lambda: self.move_slide(row(), row() + 1))
        remove = menu.addAction("Remove slide", lambda: self.remove_slide(row()))
        undo = menu.addAction("Undo", plans.history.undo)
        redo = menu.addAction("Redo", plans.history.redo)
        menu.addSeparator()
        menu.addAction("Save as handout…", lambda: ask_for_handout(context, plans))
        menu.addAction("Share as page…", lambda: ask_for_class_page(context, plans))
        menu.addAction(
            "Export this slide as PDF pages…", lambda: ask_for_stops(context, plans, row())
        )
        menu.addAction("Export all slides as PDF pages…", lambda: ask_for_stops(context, plans))
        menu.addSeparator()
        menu.addAction("Rename class…", lambda: context.open_dialog(TitleDialog(context, plans)))
        menu.addAction("Save as…", plans.ask_for_file)
        menu.addAction("Close class plan", plans.close)

        def update() -> None:
            up.setEnabled(row() > 0)
            down.setEnabled(row() + 1 < len(show.slides))
            remove.setEnabled(len(show.slides) > 1)
            history = plans.history
            for action, verb, text in (
                (undo, "Undo", history.undo_text),
                (redo, "Redo", history.redo_text),
            ):
                action.setText(literal(f"{verb} {text}".strip()))
                action.setEnabled(bool(text))

        menu.aboutToShow.connect(update)
        return menu

    def _open(self, item: QListWidgetItem) -> None:
        if self._context.get(DocumentController).is_modified:
            self.opening.start()  # A double click only edits the slide, and keeps the played moves.
        else:
            self._show.open(self.list.row(item))

    def _edit(self, number: int) -> None:
        from raftviz.ui.teaching.slides.editor.opening import edit_slide  # noqa: PLC0415 - slow to import

        self.opening.stop()
        edit_slide(self._context, self._plans, number)

    def _dropped(
        self, _parent: QModelIndex, start: int, _end: int, _to: QModelIndex, row: int
    ) -> None:
        # Qt still uses the items, so change the list later.
        QTimer.singleShot(0, self, lambda: self.move_slide(start, row - 1 if row > start else row))

    def move_slide(self, number: int, to: int) -> None:
        """Move a slide, so that it gets the index ``to``."""
        slides = [*self._show.slides]
        slides.insert(to, slides.pop(number))
        self._plans.change(slides, to)

    def remove_slide(self, number: int) -> None:
        """Remove the slide with this index."""
        slides = self._show.slides
        self._plans.change((*slides[:number], *slides[number + 1 :]), max(0, number - 1))
