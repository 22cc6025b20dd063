"""The welcome page, which appears when raftviz starts."""

from collections.abc import Callable
from functools import partial
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, QRect, Qt
from PySide6.QtGui import QKeyEvent, QRegion, QResizeEvent
from PySide6.QtWidgets import QFrame, QScrollArea, QToolBar, QWidget

from raftviz.files.document_kind import LESSONS, kind_of_file
from raftviz.files.scenario_files import path_exists
from raftviz.teaching.lessons.final_test.numbers import name_of_test, number_of_test, title_of_test
from raftviz.teaching.lessons.parsing.outline import (
    LessonSummary,
    lesson_numbers,
    shipped_summaries,
)
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.files.recent_menu import session_label
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.qt.menu_keys import keep_from_shortcuts
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import OptionButton, action_check_box
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.teaching.lessons.controller import LessonController
from raftviz.ui.teaching.lessons.welcome_progress import WelcomeProgress

_DIMMED = 110

_WIDTH = 520
"""The minimum width of the welcome page in pixels."""

_LONGEST_TITLE = 40
"""The maximum length of a title on a button, so that the title also fits with large text."""

_CHANGES_OF_PLACE = QEvent.Type.Move, QEvent.Type.Resize, QEvent.Type.Show, QEvent.Type.Hide

_PURPOSE = (
    "Raft keeps copies of the same data on several servers, so that a service keeps running when "
    "some of the servers crash."
)


class Welcome(Overlay):
    """The welcome page in the middle of the window.

    The page disappears when the user clicks one of its buttons, and ``cluster`` gets the focus.
    ``explore`` starts the simulation.
    """

    def __init__(
        self,
        context: AppContext,
        menu_bar: QWidget,
        cluster: QWidget,
        explore: Callable[[], object],
    ) -> None:
        super().__init__(context.window, _DIMMED)
        self._context = context
        self._lessons = lessons = context.get(LessonController)
        self._filing = context.get(DocumentController)
        self._opener = context.get(SessionOpener)
        self._homework_bar = context.window.findChild(QToolBar, "homework")
        self._menu_bar, self._cluster, self._explore = menu_bar, cluster, explore
        menu_bar.installEventFilter(self)
        self.setAccessibleName("Welcome")
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.card = QFrame(self)
        self.card.setProperty("card", "true")
        self._page, self._area = QWidget(), QScrollArea()
        self._area.setWidgetResizable(True)
        self._area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        column_layout(self.card, self._area, margins=0)
        self.choices = self._create_choices()
        self.way = WelcomeProgress(
            _lessons(),
            lessons.progress.store,
            lambda path: self._choose(lambda: lessons.open(path)),
        )
        self.again = action_check_box(context.actions["welcome-at-start"])
        # Also hide the page if the user opens a session in another way, such as with the menu bar.
        context.session.session_changed.connect(self.hide)
        column_layout(
            self._page,
            text_label("Welcome to raftviz", scale=2, bold=True, wraps=False),
            text_label(_PURPOSE),
            8,
            *self.choices.values(),
            8,
            self.way,
            8,
            self.again,
            margins=(34, 28, 34, 22),
            spacing=10,
        )
        self._area.setWidget(self._page)
        self._page.installEventFilter(self)
        if self._homework_bar is not None:
            self._homework_bar.installEventFilter(self)
        for command in ("homework", "check-implementation"):
            context.actions[command].triggered.connect(self.hide)

    # Buttons

    def _create_choices(self) -> dict[str, OptionButton]:
        """Return the three buttons with which the user can begin.

        If the user has used raftviz before, the first button continues with the last file or lesson.
        It replaces the button that does something similar.
        """
        last, lessons = self._last_opened(), self._lessons
        texts: dict[str, tuple[str, Callable[[], object]]] = {}
        if last is not None:
            texts["continue"] = f"Continue: {last[0]}", last[1]
        texts["explore"] = "Explore a cluster", self._explore
        lesson = _next_lesson(lessons.progress.store)
        if lesson is not None and not self._continues_lesson:
            title = f"Start lesson {lesson_numbers()[lesson.name]}: {lesson.title}"
            texts["lesson"] = title, partial(lessons.open, str(lesson.path))
        if last is None or self._continues_lesson:
            texts["open"] = "Open a file…", self._opener.open
        choices = {key: self._choice(*choice) for key, choice in texts.items()}
        first = next(iter(choices.values()))
        first.setProperty("choice", None)
        first.setProperty("primary", "true")
        return choices

    @property
    def _continues_lesson(self) -> bool:
        """Whether the user opened a lesson or a final test last."""
        file = self._context.preferences.last_opened
        return bool(file) and (kind_of_file(file) in LESSONS or bool(_number_of_stored_test(file)))

    def _last_opened(self) -> tuple[str, Callable[[], object]] | None:
        """Return the title of the last opened session or lesson, and a function that opens it."""
        file = self._context.preferences.last_opened
        if number := _number_of_stored_test(file):
            return title_of_test(number), partial(self._lessons.resume, name_of_test(number))
        if not file or not path_exists(file):
            for unsaved in self._filing.autosave.unsaved_sessions():
                return session_label(unsaved), partial(self._filing.restore, unsaved)
            return None
        if Path(file) == Path(self._context.preferences.homework):
            return self._lessons.homework_title, partial(self._opener.open_path, file)
        if kind_of_file(file) not in LESSONS:
            return Path(file).name, partial(self._opener.open_path, file)
        titles = {str(one.path): one.title for one in shipped_summaries()}
        return titles.get(file, Path(file).name), partial(self._lessons.resume, file)

    def _choice(self, text: str, do: Callable[[], object]) -> OptionButton:
        choice = OptionButton(literal(_shortened(text)))
        choice.setProperty("choice", "true")
        choice.setToolTip(text if len(text) > _LONGEST_TITLE else "")
        choice.clicked.connect(lambda _=False: self._choose(do))
        return choice

    def _choose(self, do: Callable[[], object]) -> None:
        self._cluster.setFocus()
        self.hide()
        do()

    # Show and close the page

    def close_page(self) -> None:
        """Close the page and show the cluster."""
        self._choose(self._explore)

    def cover(self) -> None:
        """Show the page, with the focus on the first button."""
        super().cover()
        self._place()
        next(iter(self.choices.values())).setFocus()

    def area(self) -> QRect:
        """Return the area of the window without the menu bar, so that the menus can still be used."""
        return super().area().adjusted(0, self._menu_bar.height(), 0, 0)

    def _leave_out_homework(self) -> QRect:
        """Keep the row of the homework usable. Return the room below this row."""
        bar, room = self._homework_bar, self.rect()
        if bar is None or bar.isHidden():
            self.clearMask()
            return room
        row = bar.geometry().translated(-self.pos())
        self.setMask(QRegion(room).subtracted(QRegion(row)))
        room.setTop(row.bottom() + 1)
        return room

    def _place(self) -> None:
        """Place the page in the middle of the window.

        If the page is too large, add a scroll bar.
        """
        room = self._leave_out_homework()
        page, border = self._page, self.card.frameWidth() * 2
        needed = page.minimumSizeHint().width() + self._area.verticalScrollBar().sizeHint().width()
        width = min(max(_WIDTH, needed + border), self.width())
        height = page.heightForWidth(width - border) + border
        # If the page fits without a scroll bar, turn the scroll bar off. A visible scroll bar makes
        # the page narrower and therefore higher, so Qt could keep showing it.
        policies = Qt.ScrollBarPolicy
        fits = height <= room.height()
        self._area.setVerticalScrollBarPolicy(
            policies.ScrollBarAlwaysOff if fits else policies.ScrollBarAsNeeded
        )
        self.card.resize(width, min(height, room.height()))
        self.card.move(room.center() - self.card.rect().center())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:  # noqa: ARG002
        self._place()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """If the contents of the page need more or less space, adapt the size of the page."""
        if watched is self._homework_bar and event.type() in _CHANGES_OF_PLACE:
            self._place()
        if watched is not self._page:
            return super().eventFilter(watched, event)
        if event.type() == QEvent.Type.LayoutRequest:
            self._place()
        return False

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Block most keyboard shortcuts, because the user does not see their effects on the cluster."""
        keeps = not _opens_dialog(event) and keep_from_shortcuts(event, but_esc=True)
        return keeps or super().event(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        key = Qt.Key(event.key())
        if key in (Qt.Key.Key_Down, Qt.Key.Key_Right):
            self.focusNextChild()
        elif key in (Qt.Key.Key_Up, Qt.Key.Key_Left):
            self.focusPreviousChild()
        focus = self.focusWidget()
        if focus is not None:
            self._area.ensureWidgetVisible(focus)


def _opens_dialog(event: QEvent) -> bool:
    """Return whether a key is F1, “?”, or Ctrl with a letter, such as Ctrl+N for a new cluster."""
    if not isinstance(event, QKeyEvent):
        return False
    has_ctrl = event.modifiers() == Qt.KeyboardModifier.ControlModifier
    is_letter = Qt.Key.Key_A <= event.key() <= Qt.Key.Key_Z
    return event.key() in (Qt.Key.Key_F1, Qt.Key.Key_Question) or (has_ctrl and is_letter)


def _shortened(title: str) -> str:
    return title if len(title) <= _LONGEST_TITLE else f"{title[: _LONGEST_TITLE - 1].rstrip()}…"


def _number_of_stored_test(stored: str) -> int:
    """Return the number of the final test that the setting ``last_opened`` names, or 0.

    Settings of earlier releases contain a path that ends with this name and does not exist.
    """
    return number_of_test(stored) or (
        0 if path_exists(stored) else number_of_test(Path(stored).stem)
    )


def _next_lesson(progress: ProgressStore) -> LessonSummary | None:
    """Return the first unfinished lesson. If all lessons are finished, return the first lesson."""
    found = _lessons()
    unfinished = (one for one in found if len(progress.standing(one.ids).steps) < one.steps)
    return next(unfinished, found[0] if found else None)


def _lessons() -> list[LessonSummary]:
    """Return the lessons that come with raftviz. The challenges are not included."""
    return [one for one in shipped_summaries() if not one.is_challenge]
