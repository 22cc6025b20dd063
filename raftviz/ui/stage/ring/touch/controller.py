"""Connects a cluster diagram with the session, so that the user can act on servers and messages."""

from math import inf

from PySide6.QtCore import QObject

from raftviz.core.session.selection import Picked, PickedMessage
from raftviz.core.session.waiting_messages import waiting_flight
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.stage.ring.touch.buttons import SelectionButtons
from raftviz.ui.stage.ring.widget import ClusterCanvas


class TouchController(QObject):
    """Performs the user's actions in a diagram, and stops the time while the user chooses one."""

    def __init__(self, context: AppContext, canvas: ClusterCanvas) -> None:
        super().__init__(canvas)
        self._session = session = context.session
        self._canvas = canvas
        self._buttons = SelectionButtons(context, canvas)
        self._has_paused = False
        """Whether playback has paused only because the user has clicked a message."""
        canvas.acted.connect(session.dispatch)
        canvas.picked.connect(self._select)
        canvas.pointer.can_perform = lambda kind: not session.session.obstacle(kind)
        canvas.pointer.send_waiting = self._send_waiting
        canvas.pointer.held.connect(lambda is_held: session.hold(inf if is_held else 0))
        session.edited.connect(self._continue)
        session.selection_changed.connect(self._follow_selection)
        session.playback_changed.connect(self._forget_pause)

    def _send_waiting(self, flight_id: int) -> PickedMessage | None:
        """Go to the end of the short disk write for which a message waits, and select the message."""
        session = self._session.session
        waiting = waiting_flight(session.moment, flight_id)
        if waiting is None or self._canvas.branch is not session.branch:
            return None
        flight = session.advance_until_sent(waiting)
        self._session.refresh()
        if flight is None:
            self._session.show_status("This message still waits for the disk of its sender.")
            return None
        self._session.show_status("The time has advanced until this message left its sender.")
        picked = PickedMessage(flight.id)
        self._session.select(picked)
        return picked

    def _select(self, picked: Picked | None) -> None:
        """Select an object. Pause at a message, which would otherwise take its buttons away."""
        self._session.select(picked)
        self._buttons.open()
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
