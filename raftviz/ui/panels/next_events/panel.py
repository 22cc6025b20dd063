"""The next events panel.

While the simulation is paused, the user chooses which event happens next.
"""

from collections.abc import Callable

from PySide6.QtCore import QPoint, QSignalBlocker, Qt
from PySide6.QtGui import QAction, QContextMenuEvent
from PySide6.QtWidgets import QMenu, QPushButton, QStackedWidget, QWidget

from raftviz.core.session.selection import Picked
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.pending_events import PendingEvent
from raftviz.raft.addresses import name
from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.plurals import counted
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import action_button, push_button
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.panels.next_events.list import NextList
from raftviz.ui.panels.next_events.model import (
    Next,
    action_to_run,
    highlighted_objects,
    picked,
    what_is_next,
)

BUTTONS = ("let-happen", "hold", "drop", "duplicate")
"""The ids of the commands below the list and in its context menu."""

_PLAYING = "The simulation is running.\n\nPause it to choose the next event yourself."
NOTHING = "No event is scheduled.\n\nRestart or resume a server, or send a request."
_LIVE = native_keys(
    "This is a real cluster. Its next events are unknown.\n\nTo see what happens now, press End."
)
_RECORDING = "This is a recording. Its events cannot be changed.\n\nPress → to see the next event."
SECRET = "A question is open.\n\nThe next events appear here after its answer."
_NOTHING_OF = "No event is scheduled for {}."


class NextView(View):
    """The list of next events, a filter above it, and buttons below it."""

    def __init__(
        self, context: AppContext, highlight: Callable[[frozenset[Picked]], object]
    ) -> None:
        """Create the panel. ``highlight`` is a function that highlights objects in the diagram."""
        super().__init__()
        controller = context.session
        self._actions = [context.actions[id_] for id_ in BUTTONS]
        self._moment: Moment | None = None
        self._shown: tuple[object, ...] = ()
        self._every: Next | None = None
        self.list = NextList()
        self.only = ComboBox("Filter by server or client")
        self.only.setToolTip("Show all next events, or only those of one server or client")
        self._count = text_label(tone="muted")
        self._says = text_label(tone="muted")
        self._pause = push_button("Pause", controller.pause)
        self._pause.setObjectName("pause")
        self._all = push_button("Show all events", lambda: self.only.setCurrentIndex(0))
        self._all.setObjectName("show-everything")
        self._pages = QStackedWidget()
        self._fill()
        self.list.chosen.connect(self._pick)
        self.list.happens.connect(self.let_happen)
        self.list.pointed.connect(
            lambda row: highlight(highlighted_objects(row) if row else frozenset())
        )
        self.only.currentIndexChanged.connect(self._show_rows)
        self.only.currentIndexChanged.connect(context.update_actions)
        controller.playback_changed.connect(lambda: self.show_session(controller.session))
        controller.playback_changed.connect(context.update_actions)
        controller.selection_changed.connect(lambda: self.show_selected(controller.selected))

    def _fill(self) -> None:
        top = row_layout(None, (self._count, 1), self.only, margins=(12, 8, 12, 4))
        nothing = QWidget()
        self._says.setAlignment(Qt.AlignmentFlag.AlignCenter)
        helps = [row_layout(None, None, button, None) for button in (self._pause, self._all)]
        column_layout(nothing, None, self._says, *helps, None, None, margins=24, spacing=16)
        self._pages.addWidget(self.list)
        self._pages.addWidget(nothing)
        buttons = [action_button(action) for action in self._actions]
        for button, id_ in zip(buttons, BUTTONS, strict=True):
            button.setObjectName(id_)
            button.setProperty("small", "true")
        buttons[0].setProperty("primary", "true")
        foot = column_layout(None, FlowRow(*buttons), margins=(10, 6, 10, 8))
        column_layout(self, top, (self._pages, 1), foot, margins=0, spacing=0)
        self.setFocusProxy(self.list)

    # Update the displayed data

    def show_session(self, session: Session) -> None:
        """If the simulation is paused, show the next events.

        Otherwise, show an explanation instead of the list.
        """
        playing, is_live = session.playback.playing, session.history.is_live
        is_secret = session.spoilers.secrecy.awaits_prediction
        if playing or is_secret or session.is_recording:
            if self._shown != (playing, is_live, is_secret):
                self._shown, self._every = (playing, is_live, is_secret), None
                self._show_rows()
                if not playing:
                    source_note = _LIVE if is_live else _RECORDING
                    self._say(SECRET if is_secret else source_note, None)
            return
        moment = session.moment
        shown = (moment.branch, moment.count, moment.time_us, moment.secrecy)
        if shown == self._shown:
            return
        self._shown, self._moment, self._every = shown, moment, what_is_next(moment)
        self._offer(self._every)
        self._show_rows()

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self.list.set_theme(theme)

    def show_selected(self, selected: Picked | None) -> None:
        """Select the first event that concerns the selected server, client or message."""
        row = self.list.row
        if selected is None or (row is not None and picked(row) == selected):
            return
        rows = enumerate(self.list.rows.rows)
        at = next((at for at, other in rows if picked(other) == selected), None)
        if at is not None:
            self.list.choose(at)

    def show_only(self, address: int) -> None:
        """Show only the events of one server or client.

        If this filter is already active, show all events.
        """
        at = self.only.findData(address)
        self.only.setCurrentIndex(0 if at == self.only.currentIndex() else max(0, at))

    def _offer(self, every: Next) -> None:
        """Fill the filter above the list with all servers and clients."""
        addresses = [0, *every.state.hosts, *every.state.clients]
        if addresses == [self.only.itemData(at) for at in range(self.only.count())]:
            return
        before = self.only.currentData()
        with QSignalBlocker(self.only):
            self.only.clear()
            for address in addresses:
                self.only.addItem(name(address) if address else "All events", address)
            self.only.setCurrentIndex(max(0, self.only.findData(before)))

    def _show_rows(self) -> None:
        every, only = self._every, self.only.currentData()
        if every is None or self._moment is None:
            self._say(_PLAYING, self._pause)
            self._count.setText("")
            return
        following = every.only(only) if only else every
        self.list.show_next(following, every.first(), self._moment.time_us)
        count = len(following)
        self._count.setText(counted(count, "possible event"))
        if count:
            helped = self._pause.hasFocus() or self._all.hasFocus()
            self._pages.setCurrentWidget(self.list)
            if helped:
                self.list.setFocus()
        elif only:
            self._say(_NOTHING_OF.format(name(only)), self._all)
        else:
            self._say(NOTHING, None)

    def _say(self, words: str, button: QPushButton | None) -> None:
        """Show an explanation instead of the list of events. Show ``button`` below the explanation."""
        self._says.setText(words)
        for control in (self._pause, self._all):
            control.setVisible(control is button)
        self._pages.setCurrentIndex(1)

    # User input

    @property
    def row(self) -> PendingEvent | None:
        """The selected event. If no event is selected or the list is hidden, this is None."""
        return self.list.row if self._pages.currentWidget() is self.list else None

    def _pick(self, row: PendingEvent | None) -> None:
        if row is not None:
            self.picked.emit(picked(row))

    def let_happen(self) -> None:
        """Run the selected event now."""
        if self.row is not None:
            self.acted.emit(action_to_run(self.row))

    @guarded
    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Show the context menu of the selected event."""
        actions = self.actions_of_row()
        if not actions:
            return
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addActions(actions)
        where = event.globalPos()
        if event.reason() is QContextMenuEvent.Reason.Keyboard:
            place = self.list.visualRect(self.list.currentIndex()).center()
            where = self.list.viewport().mapToGlobal(QPoint(40, place.y()))
        menu.popup(where)

    def actions_of_row(self) -> list[QAction]:
        """Return the entries of the selected event's context menu."""
        return [action for action in self._actions if action.isEnabled()]
