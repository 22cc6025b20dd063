"""Hints that appear for a few seconds, for example when a mode starts or an action opens a branch."""

from PySide6.QtCore import QEvent, QObject, QTimer
from shiboken6 import isValid

from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans

HOW_TO_COMPARE = "Press = to compare the two branches."

NEW_BRANCH = f"The old branch is still there. {HOW_TO_COMPARE}"

PAUSED = "The cluster is paused. Press ▶ or Space to continue."

_SHOWN_MS = 6_000


class ModeHint(QObject):
    """Shows one hint after the other in the caption. Without a caption, as in a comparison, uses the status bar."""

    def __init__(self, window: WindowParts) -> None:
        super().__init__(window)
        self._window = window
        self._timer = QTimer(self, singleShot=True, interval=_SHOWN_MS)
        self._timer.timeout.connect(lambda: self._set_hints(*self._hints[1:]))
        self._hints: tuple[str, ...] = ()
        """The hint that is shown, and those that follow it."""
        self._has_shown_paused = False
        self._mode: Mode | None = None
        """The mode that the hint explains."""
        self._standstill = ""
        window.caption_widget.installEventFilter(self)
        controller = window.context.controller
        controller.stood_still.connect(self._show_standstill)
        for signal in (controller.state_changed, controller.playback_changed):
            signal.connect(self._hide_standstill)

    def text(self) -> str:
        """Return the hint that is shown, or an empty text."""
        return self._hints[0] if self._hints else ""

    def show_mode(self, mode: Mode) -> None:
        """Show that the Esc key leaves this mode."""
        self._mode = mode
        self._set_hints(_esc_text(mode))

    def hide_ended_mode(self) -> None:
        """Remove the text of ``show_mode`` after the mode has ended."""
        if self._mode is not None and not self._mode.is_active():
            self._remove(_esc_text(self._mode))
            self._mode = None

    def show_new_branch(self) -> None:
        """Show that an action opened a new branch, unless a lesson, a slide or a comparison is shown."""
        context = self._window.context
        if context.get(CompareController).showing:
            return
        situation = context.arrangement.situation
        if not (self._is_guided() and (situation.is_slide or situation.has_text)):
            self._window.play_bar.offer_outcomes()
        if not self._is_guided():
            self._window.statusBar().clearMessage()  # It says the same.
            self._set_hints(NEW_BRANCH)

    def show_paused(self) -> None:
        """Show how to continue the playback, after the other hints. Only the first call has an effect."""
        # A lesson plays on by itself, or its main button does. A demo has a button, too.
        has_button = self._window.preparation_bar.isVisible()
        if not (self._has_shown_paused or self._is_guided() or has_button):
            self._has_shown_paused = True
            self._set_hints(*self._hints, PAUSED)

    def hide_paused(self) -> None:
        """Remove the text about a pause after the playback has continued."""
        self._remove(PAUSED)

    def _show_standstill(self, reason: str) -> None:
        """Show why playback cannot continue, until the run or the playback changes."""
        if self._is_guided():  # Lessons and slides have their own place for notices.
            self._window.context.controller.show_status(reason)
        else:
            self._standstill = reason
            self._set_hints(reason)
            self._timer.stop()

    def _hide_standstill(self) -> None:
        self._remove(self._standstill)

    def hide(self) -> None:
        """Remove all hints."""
        self._set_hints()

    def _is_guided(self) -> bool:
        context = self._window.context
        is_talk = context.get(ClassPlans).is_presenting
        return is_talk or context.get(LessonController).active.view.is_focused

    def _remove(self, hint: str) -> None:
        if hint in self._hints:
            self._set_hints(*(other for other in self._hints if other != hint))

    def _set_hints(self, *hints: str) -> None:
        before, self._hints = self.text(), hints
        self._place(before)
        if hints:
            self._timer.start()
        if self.text() != before:
            announce(self._window.caption_widget, self.text())

    def _place(self, before: str) -> None:
        """Show the current hint instead of the text ``before``."""
        caption, status = self._window.caption_widget, self._window.statusBar()
        caption.show_hint(self.text())
        if before and status.currentMessage() == before:
            status.clearMessage()
        if self._hints and not caption.isVisible():
            status.showMessage(self.text())

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        # Qt also hides the caption while it deletes the window.
        is_toggled = event.type() in (QEvent.Type.Show, QEvent.Type.Hide)
        if is_toggled and self._hints and isValid(self._window):
            self._place(self.text())
        return False


def _esc_text(mode: Mode) -> str:
    return f"Esc: {mode.leaving[0].lower()}{mode.leaving[1:]}"
