"""The main window. It creates the panels and controllers and connects their signals."""

from pathlib import Path
from typing import TYPE_CHECKING

from PySide6 import QtGui
from PySide6.QtCore import QEvent, QPoint, QSignalBlocker, Qt, QTimer
from PySide6.QtWidgets import QApplication

from raftviz import extras_loader
from raftviz.core.reference.panel_titles import PanelId
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.qt.button_keys import press_buttons_with_keys
from raftviz.ui.base.qt.key_events import shortcut_of
from raftviz.ui.base.qt.menu_keys import keep_for_text
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import without_reader_events
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.shell.window_parts import WindowParts, preferred_theme

if TYPE_CHECKING:
    from raftviz.core.session.selection import Picked
    from raftviz.ui.base.session.controller import SessionController
    from raftviz.ui.stage.logs.widget import LogsView
    from raftviz.ui.stage.ring.widget import ClusterCanvas

# The window shows the home page before it is built. So it imports its parts inside its methods.
# ruff: noqa: PLC0415


class MainWindow(WindowParts):
    """The main window, which shows one session."""

    def __init__(
        self,
        controller: "SessionController | None",
        theme: Theme = LIGHT,
        preferences: Preferences | None = None,
        progress: ProgressStore | None = None,
    ) -> None:
        """Create the window. Without ``controller``, it stays empty until the caller calls ``build``."""
        super().__init__(preferences or _unsaved_preferences(theme))
        self.progress = progress or ProgressStore()
        self._is_built, self._is_saved = False, preferences is not None
        self._show_title()
        if self._is_saved:
            self.restore_place()
        if controller is not None:
            self.build(controller)

    @without_reader_events()
    def build(self, controller: "SessionController") -> None:
        """Create the widgets and the controllers. The window can be visible already."""
        from raftviz.ui.base.session.action_table import ActionTable
        from raftviz.ui.base.session.app_context import AppContext
        from raftviz.ui.panels.cluster_settings.controller import ClusterSettingsController
        from raftviz.ui.panels.compare.controller import CompareController
        from raftviz.ui.panels.history.branch_controller import BranchController
        from raftviz.ui.shell.announcer import Announcer
        from raftviz.ui.shell.command_actions import CommandActions, create_actions
        from raftviz.ui.shell.mode_hint import ModeHint
        from raftviz.ui.shell.view_updater import ViewUpdater
        from raftviz.ui.stage.playback.navigation import Navigation
        from raftviz.ui.stage.ring.controller import ClusterController
        from raftviz.ui.stage.ring.requests import RequestController

        self.controller, preferred = controller, self.preferences
        controller.setParent(self)
        controller.add_view(self)
        self.command_actions = ActionTable(create_actions(self), self._refresh_actions, self)
        context = AppContext(controller, preferred, self.command_actions, self)
        self._commands = CommandActions(context)
        self.create_widgets(context)
        self._lay_out()
        register, connect = context.register, self._connect_views
        self.branches = register(BranchController(context))
        self.compare = register(
            CompareController(
                context,
                self.places.comparison,
                lambda pane: connect(pane.canvas, pane.logs),
            )
        )
        register(Navigation(context))
        self.cluster = register(ClusterController(context))
        self.requests = register(RequestController(context, self.canvas))
        self.cluster_settings = register(
            ClusterSettingsController(
                context,
                lambda is_open: self.layouts.room_for_settings(is_wanted=is_open),
            )
        )
        self.mode_hint = ModeHint(self)
        self.updater = ViewUpdater(self, self.mode_hint)
        context.modes.entered.connect(self.mode_hint.show_mode)
        # The text of this menu entry depends on the active mode.
        self.command_actions["leave-mode"].changed.connect(self.mode_hint.hide_ended_mode)
        self._connect()
        self._create_controllers()
        self._connect_controllers()
        self.announcer = Announcer(self)
        self.looks.apply_style()
        if self._is_saved:
            self.layouts.restore()
        self.updater.show_session()
        self._is_built = True
        self._show_title()
        if self.isVisible():
            self._arrange()

    # Setup

    def _create_controllers(self) -> None:
        """Create the controllers, and make them available to commands and panels."""
        from raftviz.ui.base.activities import Activities
        from raftviz.ui.base.files.controller import DocumentController
        from raftviz.ui.base.files.recent_menu import RecentMenu
        from raftviz.ui.base.files.session_opener import SessionOpener
        from raftviz.ui.home.controller import HomeController
        from raftviz.ui.shell.appearance import AppearanceController
        from raftviz.ui.shell.command_table import COMMANDS
        from raftviz.ui.shell.layouts import Layouts
        from raftviz.ui.shell.presenter.command_feedback import CommandFeedback
        from raftviz.ui.shell.run_limit import RunLimit
        from raftviz.ui.teaching.homework.controller import HomeworkController
        from raftviz.ui.teaching.lessons.control.controller import LessonController
        from raftviz.ui.teaching.lessons.menus.students import Students
        from raftviz.ui.teaching.lessons.writing.action_recorder import ActionRecorder
        from raftviz.ui.teaching.slides.commands import restore_draft
        from raftviz.ui.teaching.slides.plans import ClassPlans
        from raftviz.ui.teaching.write_raft.controller import LabController
        from raftviz.ui.tools.live.controller import LiveController

        context, register = self.context, self.context.register
        preferred = context.preferences
        self.filing = register(DocumentController(context))
        self.activities = register(Activities(context, self.filing, self.stage.batch))
        self.activities.add_part(self.canvas.planner.stop)
        self.opener = register(SessionOpener(context, self.filing))
        self.live = register(LiveController(context, self.filing))
        for create in extras_loader.parts("controller"):
            register(create(context))
        self.lab = register(LabController(context, self.progress))
        self.lessons = register(LessonController(context, self.progress))
        self.students = register(Students(context, self.lessons))
        self.class_plans = register(ClassPlans(context))
        self.filing.draft_found.connect(lambda path: restore_draft(context, path))
        self.homework = register(HomeworkController(context))
        self.recorder = register(ActionRecorder(context, self.lessons))
        self.layouts = register(
            Layouts(self, lambda theme: self.looks.wear(theme or preferred_theme(preferred)))
        )
        self.presenter = register(self.layouts.presenter)
        register(CommandFeedback(context, COMMANDS))
        self.looks = register(AppearanceController(self, self.layouts))
        self.recent = register(RecentMenu(self.filing, self.opener, preferred, self.menu_bar))
        self.home = register(HomeController(context))
        self.filing.draft_found.connect(self.home.leave)
        RunLimit(context)

    def _fit_key_to_student(self) -> None:
        from raftviz.teaching.lessons.progress.course import knows_timers

        self.logs.set_timer_explained(explained=not knows_timers(self.progress))

    def _connect_controllers(self) -> None:
        """Connect the signals with which one feature asks for another, which it must not import."""
        from raftviz.ui.panels.selection.commands import open_position
        from raftviz.ui.teaching.exams.commands import show_exam
        from raftviz.ui.teaching.slides.commands import list_slides

        self.command_actions["recent"].setMenu(self.recent)
        for signal in (
            self.filing.changed,
            self.home.toggled,
            self.context.arrangement.changed,
            self.controller.state_changed,
            self.activities.changed,
        ):
            signal.connect(self._show_title)
        self.opener.settings_wanted.connect(self.cluster_settings.ask_for_cluster)
        self.opener.lesson_wanted.connect(self.lessons.resume)
        self.opener.exam_wanted.connect(lambda name: show_exam(self.context, name))
        self.opener.decks_wanted.connect(self._add_decks)
        self.opener.position_wanted.connect(lambda text: open_position(self.context, text))
        self.opener.rules_wanted.connect(self._open_rules)
        self.lessons.changed.connect(self.update_actions)
        self.lessons.changed.connect(self._fit_key_to_student)
        self._fit_key_to_student()
        self.lessons.plan_wanted.connect(self.homework.open_plan)
        self.opener.homework_wanted.connect(self.homework.grade)
        self.class_plans.opened.connect(lambda: list_slides(self.context))
        self.class_plans.changed.connect(self.update_actions)
        self.class_plans.opened.connect(self._show_stops)
        self.class_plans.changed.connect(self._add_demo_bar)
        self.lessons.active.view.directed.connect(self._show_for_lesson)
        self.controller.actions.branch_opened.connect(self.mode_hint.show_new_branch)
        self.controller.actions.acted_while_paused.connect(self.mode_hint.show_paused)
        self.compare.opened.connect(self.mode_hint.hide)
        self.compare.opened.connect(self.layouts.follow)
        self.compare.opened.connect(
            lambda: self.compare.prepared_view().begin(
                is_plain=self.layouts.is_focused,
                has_stages=self.context.arrangement.situation.is_slide,
            )
        )
        self.compare.closed.connect(self.layouts.follow)
        self.compare.closed.connect(self.canvas.setFocus)

    def _add_demo_bar(self) -> None:
        if self.class_plans.is_presenting and self.class_plans.show is None:
            from raftviz.ui.shell.presenter.demo_bar import DemoBar

            self.class_plans.changed.disconnect(self._add_demo_bar)
            DemoBar(self)

    def _show_stops(self) -> None:
        from raftviz.ui.shell.figure_view import FigureView
        from raftviz.ui.shell.presenter.picture_cover import PictureCover, PollPicture
        from raftviz.ui.shell.presenter.projected_bar import ProjectedBar
        from raftviz.ui.shell.presenter.slide_layout import SlideLayout

        SlideLayout(self, self.presenter.title_card)
        FigureView(
            self, ProjectedBar(self, self.presenter.prompt).point_at, self.presenter.spotlight
        )
        PictureCover(self.context, self.places, is_projected=False)
        PictureCover(self.context, self.presenter.title_card, is_projected=True)
        PollPicture(self.context, self.places.stage_frame)

    def _add_decks(self, names: list[str]) -> None:
        from raftviz.ui.teaching.slides.deck_import import add_decks

        add_decks(self.context, names)

    def _open_rules(self, file: str) -> None:
        """Open a Python file with the user's rules. If necessary, first ask whether its code can run."""
        self.lab.show(file=Path(file))

    def _show_for_lesson(self, panels: tuple[str, ...], marked: "list[Picked]") -> None:
        """Show the panels that a lesson step needs, and highlight what the step mentions."""
        from raftviz.core.session.selection import PickedServer

        self.layouts.show_for_step(panels)
        self.stage.set_highlighted(frozenset(marked))
        servers = (picked for picked in marked if isinstance(picked, PickedServer))
        self.logs.show_servers(tuple(server.id for server in servers))

    def update_actions(self) -> None:
        """Enable the menu entries of all commands that can run now, and disable the others."""
        self.command_actions.update()

    def _refresh_actions(self, commands: set[str]) -> None:
        with self.controller.session.spoilers.reading():
            self._commands.update(commands)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Leave the keys that delete text to the text field that has the focus."""
        if event.type() == QEvent.Type.StatusTip and self.statusBar().isHidden():
            return True  # A lesson would show the tip in place of its result.
        return keep_for_text(event, self) or super().event(event)

    @guarded
    def keyPressEvent(self, event: QtGui.QKeyEvent) -> None:
        """Scroll the open lesson, or say why a key's command is disabled. Qt runs enabled commands."""
        lesson = self.panels[PanelId.LESSON].view
        if lesson is not None and lesson.scroll_with(event):
            return
        self._commands.explain_key(shortcut_of(event))
        super().keyPressEvent(event)

    @guarded(default=False)
    def focusNextPrevChild(self, next: bool) -> bool:  # noqa: A002, FBT001 - a method of Qt
        """Move the focus. If its widget vanishes, Qt acts as for Tab, but this must not select a server.

        If a whole panel closes, the stage gets the focus, so that Space presses no unrelated button.
        """
        focus = QApplication.focusWidget()
        if not self._is_built or focus is None or (focus.isVisible() and focus.isEnabled()):
            return super().focusNextPrevChild(next)
        with QSignalBlocker(self.canvas):
            has_moved = super().focusNextPrevChild(next)
        frames = self.places.frames.values()
        has_closed = any(frame.isHidden() and frame.isAncestorOf(focus) for frame in frames)
        if has_closed and self.canvas.isVisible():
            self.canvas.setFocus()
        return has_moved

    def _lay_out(self) -> None:
        self.menu_bar.fill(self.context)
        self.statusBar().setSizeGripEnabled(False)
        self.statusBar().show()  # In a visible window, it would count as hidden until the next event.
        press_buttons_with_keys()
        self.canvas.setFocus()
        self.setContextMenuPolicy(Qt.ContextMenuPolicy.NoContextMenu)
        self.setAcceptDrops(True)

    def _connect(self) -> None:
        from raftviz.ui.base.widgets.saved_file_buttons import SavedFileButtons
        from raftviz.ui.panels.why.commands import explain_caption
        from raftviz.ui.shell.selection_opener import SelectionOpener

        controller = self.controller
        controller.said.connect(lambda words: self.statusBar().showMessage(words, 12_000))
        controller.session_changed.connect(self.statusBar().clearMessage)
        controller.file_saved.connect(SavedFileButtons(self.statusBar()).show_file)
        self._selection_opener = SelectionOpener(self)
        self._connect_views(self.canvas, self.logs)
        timeline = self.timeline
        timeline.seek_wanted.connect(controller.seek)
        timeline.return_wanted.connect(controller.return_to)
        timeline.message_picked.connect(controller.select_drawn_message)
        timeline.event_picked.connect(controller.seek_event)
        self.branches.connect_timeline(timeline)
        self.caption_widget.asked.connect(lambda: explain_caption(self.context))
        self.caption_widget.steps_wanted.connect(controller.pause)
        self.caption_widget.steps_wanted.connect(lambda: self.context.show_panel(PanelId.TRACE))
        self.caption_widget.word_wanted.connect(
            lambda word: self.context.show_in_panel(PanelId.GLOSSARY, word)
        )

    def _connect_views(self, canvas: "ClusterCanvas", logs: "LogsView") -> None:
        """Connect the signals of the widgets that show one branch.

        A comparison has a second set of these widgets.
        """
        controller = self.controller
        self.cluster.connect_canvas(canvas)
        canvas.context_wanted.connect(self._show_context_menu)
        canvas.command_wanted.connect(self._commands.run)
        logs.picked.connect(controller.select)
        for part in (canvas, logs):
            part.picked.connect(self._selection_opener.show)
        canvas.buttons_wanted.connect(self._selection_opener.focus_actions)
        logs.offers_moves = logs.adds_servers = True
        logs.offers_skip = lambda: controller.session.lesson.plays_action()  # noqa: PLW0108
        logs.moves.command_wanted.connect(self._commands.run)
        logs.moves.move_wanted.connect(controller.actions.dispatch)
        logs.moves.offer_taken.connect(controller.actions.take)
        logs.moves.skip_wanted.connect(controller.finish_move)
        logs.moves.menu_opening.connect(controller.finish_playing_move)
        logs.context_wanted.connect(self._show_context_menu)

    # Update the window

    def _show_context_menu(self, picked: object, at: QPoint) -> None:
        from raftviz.ui.shell.context_menu import context_actions

        self.branches.pop_up(context_actions(self.context, picked), at)

    def _show_title(self) -> None:
        """Set the window title. Mark unsaved changes only while the title names the open run."""
        title = self.activities.shown_title if self._is_built else ""
        self.setWindowTitle(
            f"{title.replace('[*]', '[*][*]')}[*] — raftviz" if title else "raftviz"
        )
        self.setWindowModified(
            bool(title) and title == self.filing.title and self.filing.is_modified
        )

    @guarded
    def showEvent(self, event: QtGui.QShowEvent) -> None:
        super().showEvent(event)
        if self._is_built:
            self._arrange()

    def _arrange(self) -> None:
        self.layouts.show()
        self.controller.comparing.show_saved()

    @guarded
    def resizeEvent(self, event: QtGui.QResizeEvent) -> None:
        super().resizeEvent(event)
        if self._is_built:
            self.layouts.fit()

    @guarded
    def dragEnterEvent(self, event: QtGui.QDragEnterEvent) -> None:
        from raftviz.ui.base.files.session_opener import dropped_files

        if dropped_files(event.mimeData()):
            event.acceptProposedAction()

    @guarded
    def dropEvent(self, event: QtGui.QDropEvent) -> None:
        """Open the files that the user dropped on the window, after the drag operation has ended."""
        from raftviz.ui.base.files.session_opener import dropped_files

        files = dropped_files(event.mimeData())
        event.acceptProposedAction()
        QTimer.singleShot(0, self, lambda: self.opener.open_paths(files))

    @guarded
    def closeEvent(self, event: QtGui.QCloseEvent) -> None:
        """Ask the user about unsaved changes. Then stop all timers and save the layout."""
        self.lessons.active.save_place()
        if not (self.lessons.progress.unsaved.may_close() and self.filing.may_close()):
            event.ignore()
            return
        self.controller.comparing.stop()
        self.controller.rest()
        self.lab.let_go()
        self.live.stop()
        for panel in self.panels.values():
            panel.let_go()
        self.filing.autosave.finish()
        if self.presenter.showing:
            self.presenter.toggle()
        self.class_plans.close()
        self.layouts.remember()
        self.looks.forget()
        event.accept()


def _unsaved_preferences(theme: Theme) -> Preferences:
    """Return default settings that are not saved. ``theme`` is the theme in these settings."""
    preferences = Preferences()
    preferences.theme = theme.name
    return preferences
