"""Plays a cluster up to its first leader, and then offers three things to do."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QFrame, QWidget

from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft.addresses import name
from raftviz.raft.server import Leader
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.overlay import Overlay

_PACE = 0.6
"""The speed of the first two elections, relative to the usual speed."""

_TWO_LINES = 0.65
"""The width of the sentence on two lines, relative to its width on one line."""

_SPACES = 50
"""The total width in pixels of the spaces beside the sentence and the buttons."""

_CRASH_S = 1.5
"""The time in seconds for which the window shows the crashed leader before the playback continues."""


class FirstElection(Overlay):
    """Says which server became the leader, with buttons. It covers the sentence below the cluster."""

    def __init__(self, context: AppContext, cluster: QWidget, sentence: QWidget) -> None:
        super().__init__(sentence)
        self._context, self._session, self._cluster = context, context.session, cluster
        self._leader = 0
        self._is_expected = False
        """Whether the playback will pause at the first leader."""
        self._awaits_successor = False
        """Whether the first leader has crashed, and there is no new leader yet."""
        self.text = text_label(scale=1.2, bold=True)
        self.why = push_button("Why?", context.actions["why"].trigger)
        self.again = push_button("Watch again", self._watch_again)
        self.crash = push_button("Crash it", self._crash)
        self.why.setProperty("primary", "true")
        card = QFrame()
        card.setObjectName("first-election")
        buttons = self.why, self.again, self.crash
        for button in buttons:
            button.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        row_layout(card, (self.text, 1), *buttons, margins=(16, 4, 10, 4), spacing=8)
        column_layout(self, card, margins=0)
        self._session.playback_changed.connect(self._follow_playback)
        self._session.state_changed.connect(self._follow_time)
        self._session.session_changed.connect(self._forget)

    def play(self) -> None:
        """Play slowly up to the first leader, and pause."""
        self._cluster.setFocus()
        session = self._session.session
        session.pauses_after, session.playback.pace = _is_leader, _PACE
        self._is_expected = True
        self._session.play()
        self._session.show_status("The cluster is running slowly, and pauses at the first leader.")

    def _follow_playback(self) -> None:
        session = self._session.session
        if session.playback.playing:
            self.hide()
        elif self._is_expected and session.pauses_after is None:
            self._is_expected, session.playback.pace = False, 1.0
            self._context.preferences.has_seen_election = True
            self._show_leader()

    def _show_leader(self) -> None:
        leader = leader_of(self._session.session.moment.state.hosts)
        assert leader is not None
        self._leader = leader.id
        self._session.select(PickedServer(leader.id))
        term = leader.server.current_term
        self.text.setText(f"{name(leader.id)} is the leader of term {term}.")
        self._cursor = self._session.session.cursor
        self.cover()
        self._fit()

    def _fit(self) -> None:
        """If the sentence has no room for two lines, hide the least important button."""
        sentence = self.text.fontMetrics().horizontalAdvance(self.text.text()) * _TWO_LINES
        buttons = sum(b.sizeHint().width() for b in (self.why, self.again, self.crash))
        self.again.setVisible(self.width() > sentence + buttons + _SPACES)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()

    def _follow_time(self) -> None:
        """Hide the card at other times. After the crash, play slowly until there is a new leader."""
        session = self._session.session
        if self.isVisible() and session.cursor != self._cursor:
            self.hide()
        if self._awaits_successor and leader_of(session.moment.state.hosts) is not None:
            self._awaits_successor, session.playback.pace = False, 1.0

    def _forget(self) -> None:
        self._is_expected = self._awaits_successor = False
        self.hide()

    def _watch_again(self) -> None:
        self._session.home()
        self.play()

    def _crash(self) -> None:
        self._cluster.setFocus()
        self._session.play()
        self._session.dispatch(Crash(self._leader))
        self._awaits_successor, self._session.session.playback.pace = True, _PACE
        self._session.hold(_CRASH_S)


def _is_leader(record: Record) -> bool:
    """Return whether the server of this event is a running leader after the event."""
    host = record.after
    return isinstance(host, Host) and host.is_up and isinstance(host.server.role, Leader)
