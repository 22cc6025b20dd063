"""Connects a cluster diagram with the session, so that the user can act on servers and messages."""

from math import inf

from PySide6.QtCore import QObject

from raftviz.core.session.selection import Picked, PickedMessage
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.stage.ring.touch.buttons import SelectionButtons
from raftviz.ui.stage.ring.widget import ClusterCanvas


class TouchController(QObject):
    """Performs the user's actions in a diagram, and stops the time while the user chooses one."""

    def __init__(self, context: AppContext, canvas: ClusterCanvas) -> None:
        super().__init__(canvas)
        self._session = session = context.session
        self._buttons = SelectionButtons(context, canvas)
        self._has_paused = False
        """Whether playback has paused only because the user has clicked a message."""
        canvas.acted.connect(session.dispatch)
        canvas.picked.connect(self._select)
        canvas.pointer.can_perform = lambda kind: not session.session.obstacle(kind)
        canvas.pointer.held.connect(lambda is_held: session.hold(inf if is_held else 0))
        session.edited.connect(self._continue)
        session.selection_changed.connect(self._follow_selection)
        session.playback_changed.connect(self._forget_pause)

    def _select(self, picked: Picked | None) -> None:
        """Select an object. Pause at a message, which would otherwise take its buttons away."""
        self._session.select(picked)
        has_buttons = isinstance(picked, PickedMessage) and self._buttons.isVisible()
        if has_buttons and self._session.session.playback.playing:
            self._session.pause()
            self._has_paused = True

    def _follow_selection(self) -> None:
        if not isinstance(self._session.selected, PickedMessage):
            self._continue()

    def _continue(self) -> None:
        if self._has_paused:
            self._session.play()

    def _forget_pause(self) -> None:
        self._has_paused = False
