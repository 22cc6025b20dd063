"""Makes sure that each command has a visible answer during a talk.

A talk hides the status bar and most of the window, and each slide shows other things. So no table could say
which commands have a visible effect. Instead, this module compares the screen before and after a command.
"""

from collections.abc import Sequence
from pathlib import Path

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication

from raftviz.core.reference.panel_titles import panel_title
from raftviz.ui.base.activities import (
    Activities,
    Activity,
)
from raftviz.ui.base.qt.key_events import shortcut_of
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, obstacle_of
from raftviz.ui.base.widgets.saved_file_buttons import SAVED
from raftviz.ui.shell.presenter.mode import PresenterMode
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.switches import SWITCHES

NO_CLUSTER = "“{}” needs a slide with a cluster."
NO_CHANGE = "“{}” doesn't change anything on screen right now."
COVERS_SLIDE = "“{}” would cover the slide. End the presentation to open it."
ONLY_ON_PROJECTOR = "“{}” doesn't work on the teacher's screen."

_CLUSTER_GROUPS = ("Cluster", "Disk", "Message", "Time", "Branch", "Why")
"""The groups of the commands that need a cluster. Behind a slide without one, another slide's run is still open."""

_RULE_COMMANDS = ("rules", "variants", "find")
"""On a slide, these commands offer other rules instead of the page *Figure 2*."""

_TALK_COMMANDS = ("present", "present-next", "present-back", "leave-mode", "blank")
"""The presenter mode answers these commands itself."""

_ALWAYS_VISIBLE = ("next-part", *SWITCHES)
"""These commands change the slide or their button, or say why not. They need no pictures of the screen."""


class CommandFeedback(QObject):
    """Runs the commands of the window, or says why they cannot run."""

    def __init__(self, context: AppContext, commands: Sequence[WindowCommand]) -> None:
        super().__init__(context.window)
        self._context, self._commands = context, commands
        self._presenter, self._plans = context.get(PresenterMode), context.get(ClassPlans)
        self._is_listening = False
        """Whether a status message answers the teacher. It can come later, for example from a dialog."""
        self._has_answered = False
        context.controller.said.connect(self._repeat_status)
        context.controller.file_saved.connect(self._confirm_file)
        context.arrangement.page_refused.connect(self._explain_page)
        for moved_on in (self._plans.slide_shown, context.controller.time_advanced):
            moved_on.connect(self._stop_listening)
        context.get(LessonController).audience.changed.connect(self._watch_console)

    def run(self, command: WindowCommand) -> None:
        """Run a command, or say why it cannot run now."""
        is_class = self._context.get(Activities).current is Activity.CLASS
        is_watched = self._presenter.showing and command.id not in _TALK_COMMANDS
        show = self._plans.show if is_watched and is_class else None
        self._is_listening = is_watched
        if is_watched:
            self._presenter.prompt.hide()
        if show and command.id in _RULE_COMMANDS and self._offer_rules():
            return
        if show and command.group in _CLUSTER_GROUPS and not show.shows_cluster:
            self._say(NO_CLUSTER, command.title)
        elif obstacle := obstacle_of(self._context.actions[command.id]):
            self._context.controller.show_status(obstacle)
        elif is_watched and command.id not in _ALWAYS_VISIBLE:
            self._run_visibly(command)
        else:
            command.run(self._context)

    def _offer_rules(self) -> bool:
        """Let the teacher choose another rule. Return False if the slide cannot show one."""
        from raftviz.ui.teaching.slides.what_if import another_rule  # noqa: PLC0415 - rarely needed

        show = self._plans.show
        if show is None or not another_rule.has_stage(show):
            return False
        show.detours.pause_for_choice()
        show.detours.offers_wanted.emit(another_rule.rule_offers(show))
        return True

    def _run_visibly(self, command: WindowCommand) -> None:
        before, self._has_answered = self._appearance(), False
        command.run(self._context)
        if not self._has_answered and self._presenter.showing and self._appearance() == before:
            self._say(NO_CHANGE, command.title)

    def _appearance(self) -> object:
        """Return the pictures of all open windows, and whether they are about to move."""
        windows = (window for window in QApplication.topLevelWidgets() if window.isVisible())
        pictures = {window: window.grab().toImage() for window in windows}
        return pictures, self._context.controller.session.playback.playing

    def _say(self, sentence: str, title: str) -> None:
        self._has_answered = True
        self._presenter.say(sentence.format(title.removesuffix("…")))

    def _explain_page(self, panel: str) -> None:
        self._say(COVERS_SLIDE, panel_title(panel))

    def _confirm_file(self, path: str) -> None:
        if self._presenter.showing:
            self._say(SAVED, Path(path).name)

    def _repeat_status(self, text: str) -> None:
        if not (text and self._is_listening and self._presenter.showing):
            return
        show, self._has_answered = self._plans.show, True
        # The teacher's screen and the buttons of a what-if have their own line for these messages.
        if self._presenter.console is None and not (show and show.detours.current):
            self._presenter.say(text)

    def _stop_listening(self) -> None:
        self._is_listening = False

    def _watch_console(self) -> None:
        if self._presenter.console is not None:
            self._presenter.console.installEventFilter(self)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        """Answer a shortcut that the teacher's screen has not used."""
        console = self._presenter.console
        if console and isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress:
            key, actions = shortcut_of(event), self._context.actions
            for command in self._commands:
                if key not in actions[command.id].shortcuts():
                    continue
                if command.id in _RULE_COMMANDS or not actions[command.id].isEnabled():
                    self.run(command)
                else:
                    self._say(ONLY_ON_PROJECTOR, command.title)
                return True
        return False
