"""Returns to a lesson after the student has watched another run, such as a counterexample."""

from collections.abc import Callable

from PySide6.QtCore import QObject, QTimer

from raftviz.core.session.session import Session
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext


class Interruption(QObject):
    """Continues the lesson when the student closes the comparison that interrupted the lesson."""

    def __init__(self, context: AppContext, parent: QObject) -> None:
        super().__init__(parent)
        self._window, self._controller = context.window, context.controller
        self.resume: Callable[[], object] | None = None
        """The function that shows the interrupted lesson again, or None if no lesson is interrupted."""
        self.watched: Session | None = None
        """The session that has replaced the session of the lesson."""
        self._controller.comparing.changed.connect(self._comparison_changed)

    def forget(self) -> None:
        """Do not return to the interrupted lesson."""
        self.resume = self.watched = None

    @property
    def _is_over(self) -> bool:
        controller = self._controller
        return controller.session is self.watched and controller.comparing.beside is None

    def _comparison_changed(self) -> None:
        if self.resume is not None and self._is_over:
            # The comparison may be closing because the user is opening another session. So wait
            # until it is closed before the lesson continues.
            QTimer.singleShot(0, self, self._continue)

    @guarded
    def _continue(self) -> None:
        if self.resume is not None and self._is_over and self._window.isVisible():
            self.resume()
