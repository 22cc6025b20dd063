"""Shows the home page, performs its clicks, and leaves it when the user opens something."""

from functools import cached_property, partial
from typing import TYPE_CHECKING

import attrs
from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget
from shiboken6 import isValid

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.edits import add_chapter
from raftviz.core.session.session import Session
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.teaching.lessons.model.final_test_numbers import number_of_test
from raftviz.teaching.write_raft.chapter import CHAPTER_NAME
from raftviz.ui.base.activities import (
    Activities,
    Activity,
)
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.files.recent_menu import session_label
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.qt.reader_events import without_reader_events
from raftviz.ui.base.qt.restyling import let_style_wait, restyle_if_stale
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.home.entrances import CLASSES, ENTRANCES, LEARN, PRACTICE, TEACH
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans

if TYPE_CHECKING:
    from raftviz.ui.home.lesson_sheets import LessonSheets
    from raftviz.ui.home.page import HomePage
    from raftviz.ui.home.practice_sheets import PracticeSheets
    from raftviz.ui.teaching.practice.controller import PracticeController

# The sheets are imported when they are first shown.
# ruff: noqa: PLC0415

STAYING = frozenset((
    "home-page", "welcome", "welcome-at-start", "lessons", "leave-mode", "quit",
    "palette", "keys", "settings", "about", "guides",
    "theme", "theme-system", "theme-light", "theme-dark", "theme-contrast", "theme-projector",
    "larger", "smaller", "usual-size", "reduced-motion",
    "new", "new-live", "open", "open-folder", "recent", "paste-session", "import-log",
    "final-test", "weekly-bug", "class-plans",
    "homework", "hand-in", "set-homework", "grade-homework", "exam",
    "students", "student-add", "student-remove", "forget-lessons", "class-report", "progress-table",
    "my-lessons", "own-lessons", "no-own-lessons",
))  # fmt: skip
"""The commands that need no visible cluster. Their shortcuts work on the page, and it stays open.

All other commands leave the page, for example if the user chooses them in the command palette.
"""

HOW_TO_PREPARE = (
    "Act out your first chapter, for example with “Write”. Then click “Play until settled”."
)

_DEMO_START_US = ms(600)
"""By now, the first cluster has a leader, and all servers know that its no-op is committed."""


class HomeController(QObject):
    """Creates the page when it is first shown, unless ``show`` receives the page of the first frame."""

    opening = Signal()
    """Emitted before the page covers the window."""
    toggled = Signal()
    """Emitted when the page has appeared or disappeared."""
    cluster_connected = Signal(object)
    """Emitted once, with the ``SessionController`` of the page's cluster."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self._context, self._controller = context, context.controller
        self._lessons, self._filing = context.get(LessonController), context.get(DocumentController)
        self._activities, self._theme = context.get(Activities), LIGHT
        self._focus: QWidget | None = None
        """The widget that had the focus before the page was shown."""
        self.page: HomePage | None = None
        self._lessons.practice_wanted.connect(partial(self.show_at, PRACTICE))

    @property
    def is_shown(self) -> bool:
        """Whether the page covers the window."""
        return self.page is not None and not self.page.isHidden()

    @property
    def is_playing(self) -> bool:
        """Whether the cluster of the page is playing."""
        cluster = self.page.cluster if self.page else None
        return cluster is not None and cluster.controller.session.playback.playing

    @cached_property
    def practice(self) -> "PracticeController":
        """The controller of practice, which is created when the user first opens its sheet."""
        from raftviz.ui.teaching.practice.controller import PracticeController

        practice = PracticeController(self._context)
        practice.finished.connect(self._show_summary)
        return practice

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme, and the settings for the text size and for reduced motion."""
        self._theme = theme
        if self.page is not None:
            self.page.set_theme(theme)

    def show(self, page: "HomePage | None" = None) -> None:
        """Pause the playback, and cover the window with the overview, or with an existing page."""
        from raftviz.ui.home.page import HomePage

        context, was_shown = self._context, self.is_shown
        is_first = self.page is None
        self.opening.emit()
        self._controller.pause()
        self._activities.is_at_home = True
        if not was_shown:
            self._focus = None if page else context.window.focusWidget()
        if self.page is None:
            self.page = page or HomePage(
                context.preferences, self._lessons.progress.store, self._theme
            )
            let_style_wait(self.page)
            self._connect(self.page)
        else:
            restyle_if_stale(self.page)
            self.page.store = self._lessons.progress.store
            self.page.show_overview()
        self.page.cover(context.window)
        if self.page.cluster is None:
            self.page.start_cluster(self._controller.clock)
        if is_first and self.page.cluster is not None:
            self.cluster_connected.emit(self.page.cluster.controller)
        if not was_shown:
            mode = Mode("Go back", lambda: self.is_shown, self._go_back)
            context.modes.enter(mode, has_hint=True)
            context.update_actions()
            self.toggled.emit()

    def show_at(self, id_: str) -> None:
        """Show the page with the sheet that has this id."""
        self.show()
        self.show_sheet(id_)

    def show_course(self) -> None:
        """Show the open lesson. If no lesson is open, show the course."""
        if self._lessons.run is None:
            self.show_at(LEARN)
        else:
            self._context.show_panel(PanelId.LESSON)

    def leave(self) -> None:
        """Hide the page, and show what is open."""
        if self.page is None or not self.is_shown:
            return
        focus = self._focus
        if focus is None or not isValid(focus) or not focus.isVisible():
            focus = self._context.stage_parts["cluster"]
        focus.setFocus()
        self.page.hide()
        self._activities.is_at_home = False
        self._context.update_actions()
        self.toggled.emit()

    @without_reader_events()
    def show_sheet(self, id_: str) -> None:
        """Show a list of lessons, an entrance, practice, or the overview if ``id_`` is empty."""
        page = self.page
        assert page is not None
        left = page.sheet.id
        if not id_:
            page.show_overview()
            page.focus_on(left)
        elif id_.partition("/")[0] == PRACTICE:
            page.show_sheet(self._practice_sheets(page).sheet(id_))
            page.focus_on(left)
        elif id_ in (TEACH, CLASSES):
            from raftviz.ui.home.teacher_sheets import classes_sheet, teach_sheet

            create = teach_sheet if id_ == TEACH else classes_sheet
            page.show_sheet(create(self._context, page.wanted))
        elif id_ in ENTRANCES:
            from raftviz.ui.home.job_sheets import job_sheet

            page.show_sheet(job_sheet(id_, self._context, page.wanted, self._start_cluster))
        else:
            page.show_sheet(self._lesson_sheets.sheet(id_))

    @cached_property
    def _lesson_sheets(self) -> "LessonSheets":
        from raftviz.ui.home.lesson_sheets import LessonSheets

        assert self.page is not None
        return LessonSheets(self._context, self.page.wanted)

    def _practice_sheets(self, page: "HomePage") -> "PracticeSheets":
        from raftviz.ui.home.practice_sheets import PracticeSheets

        return PracticeSheets(self._context, page.wanted, self.practice)

    def _show_summary(self) -> None:
        self.show()
        assert self.page is not None
        self.page.show_sheet(
            self._practice_sheets(self.page).sheet(PRACTICE, self.practice.sitting)
        )

    # Connect the page

    def _connect(self, page: "HomePage") -> None:
        context, wanted = self._context, page.wanted
        wanted.command.connect(lambda id_: context.actions[id_].trigger())
        wanted.lesson.connect(self.open_lesson)
        wanted.exercise.connect(self._lessons.lab.open_exercise)
        wanted.file.connect(context.get(SessionOpener).open_path)
        wanted.sheet.connect(self.show_sheet)
        wanted.tools.connect(lambda: self._filing.keep_before(self._open_cluster, tells=True))
        wanted.way_back.connect(self.leave)
        page.sheet_shown.connect(self._complete_sheet)
        page.shortcuts = [
            key
            for id_ in STAYING
            if id_ in context.actions
            for key in context.actions[id_].shortcuts()
        ]
        for id_ in context.actions.keys() - STAYING:
            context.actions[id_].triggered.connect(self.leave)
        context.before_showing_panel.append(self._leave_for)
        context.get(ClassPlans).slide_shown.connect(self.leave)
        self._controller.session_closing.connect(self._forget_focus)
        self._controller.session_changed.connect(self.leave)
        self._controller.said.connect(page.show_message)
        self._lessons.changed.connect(self._refresh)
        context.preferences.recent_changed.connect(self._refresh)
        self._complete_sheet()

    def _complete_sheet(self) -> None:
        """Add what only the controllers know to a new sheet."""
        from raftviz.ui.home.overview import Overview

        assert self.page is not None
        sheet, activities = self.page.sheet, self._activities
        if (covered := activities.occupation).title:
            sheet.offer_way_back(covered.activity.value)
        elif len(self._controller.session.branch):
            sheet.offer_way_back(Activity.RUN.value)
        if isinstance(sheet, Overview) and (suspended := activities.suspended):
            sheet.offer_suspended(
                [(left.occupation.title, partial(activities.return_to, left)) for left in suspended]
            )
        if isinstance(sheet, Overview) and sheet.homework and self._lessons.homework_title:
            sheet.homework.about.setText(self._lessons.homework_title)
            sheet.homework.setAccessibleDescription(self._lessons.homework_title)
        self.offer_unsaved()

    def offer_unsaved(self) -> None:
        """If the page shows the overview, add the newest session that was closed without saving."""
        from raftviz.ui.home.overview import Overview

        if self.page is not None and isinstance(sheet := self.page.sheet, Overview):
            for unsaved in self._filing.autosave.unsaved_sessions(1):
                sheet.offer_unsaved(session_label(unsaved), partial(self._filing.restore, unsaved))

    def _refresh(self) -> None:
        """Show the sheet again after a change of the student, the progress, the lessons or the recent files."""
        is_leaving = self._activities.following is not None
        if (page := self.page) is not None and self.is_shown and not is_leaving:
            focus: QWidget | None = page.focusWidget()
            name, message = "" if focus is None else focus.objectName(), page.message.text()
            self.show_sheet(page.sheet.id)
            page.focus_on(name)
            page.show_message(message)

    # Perform clicks

    def _forget_focus(self) -> None:
        """Let the stage of the next activity get the focus, and not a widget of the suspended one."""
        self._focus = None

    def _leave_for(self, panel: str) -> None:
        """Leave the page for a panel. It opens in the suspended activity only if it needs this activity's run."""
        if self._context.arrangement.needs_no_run(panel):
            self._activities.begin_page()
        elif panel == PanelId.WRITE_RAFT and self.is_shown:
            self._activities.begin_exercise()
        self.leave()

    def _go_back(self) -> None:
        """Return to the previous sheet, or from the overview to what is open. An unused cluster begins to play."""
        if self.page is not None and self.page.sheet.id:
            self.show_sheet(self.page.sheet.up_id)
            return
        self.leave()
        if not (self._activities.occupation.title or len(self._controller.session.branch)):
            self._controller.play()

    def open_lesson(self, name: str) -> None:
        """Continue a lesson, a test or *Write Raft* where the student has left it."""
        from raftviz.ui.teaching.lessons.menus.final_tests import open_final_test

        lessons, run = self._lessons, self._lessons.active.student_run
        is_open = run is not None and name in (run.lesson.name, str(lessons.path))
        if run is not None and is_open and not run.is_finished:
            self.show_course()
        elif name == CHAPTER_NAME:
            lessons.open_last_chapter()
        elif number := number_of_test(name):
            open_final_test(self._context, number)
        else:
            lessons.ask_to_open(name)

    def _open_cluster(self) -> None:
        """Open the run of the page's cluster where it stands. If it was playing, it continues."""
        from raftviz.files.session_file import SessionFile

        assert self.page is not None
        assert self.page.cluster is not None
        has_actions, run = self.page.cluster.has_actions, self.page.cluster.take_run()
        self._filing.take(SessionFile(run, is_copy=has_actions))  # No file has these actions.
        if self.page.cluster.plays:
            self._controller.play()

    def start_demo(self) -> None:
        """Open a paused cluster that already has a leader, and say how it becomes a talk."""

        def start() -> None:
            session = Session.of_settings(FIRST_CLUSTER)
            session.advance_to(_DEMO_START_US)
            session.is_demo = True
            add_chapter(session)
            self._controller.open(session)
            self._controller.show_status(HOW_TO_PREPARE)

        self._filing.keep_before(start)

    def _start_cluster(self, servers: int) -> None:
        def start() -> None:
            self._controller.open(Session.of_settings(attrs.evolve(FIRST_CLUSTER, servers=servers)))
            self._controller.play()

        self._filing.keep_before(start)
