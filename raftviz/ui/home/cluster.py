"""The running cluster on the home page.

It has a run and a controller of its own. So it cannot change the run that is open in the window, and it
works before the window is built.
"""

import gc
from collections.abc import Callable

from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QHideEvent, QShowEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.core.explain.events.subject import NO_SUBJECT
from raftviz.core.explain.pages.waiting_clients import waiting_note
from raftviz.core.offers.clients import leader_write_offer
from raftviz.core.offers.offer import Offer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.clients import with_own_client
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import Crash, Heal, Restart
from raftviz.core.sim.clients.client import generate_command
from raftviz.core.sim.history import Moment, State
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.fonts import sized_font, word_scale
from raftviz.ui.base.theme.sizes import DETAIL_PX, ROLE_PX
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.home.sheet import text_button
from raftviz.ui.home.tiles import NOTE_PX
from raftviz.ui.stage.offer_menu import offer_menu, take_or_choose
from raftviz.ui.stage.offer_row import OfferRow
from raftviz.ui.stage.ring.planned_partition import PlannedPartition
from raftviz.ui.stage.ring.touch.controller import connect_pointer
from raftviz.ui.stage.widget import Stage

_FIRST_WRITES_MS = (240, 330, 420)
"""The times of the writes with which the run begins. The cluster has a leader before the first one."""

_START_MS = 560
"""A crash or a partition at this time leads to an election without a split vote."""

_LOGS_SHARE = 0.55
"""The part of the stage's width for the logs, which are short here."""

_MOST_IDLE_EVENTS = 10_000
"""After this many events without an action of the user, the run begins again. This limits its memory."""


class HomeCluster(QWidget):
    """A stage with a sentence and a few actions. It plays only while it is visible."""

    def __init__(self, open_tools: Callable[[], object], clock: Callable[[], float]) -> None:
        """Create the cluster. It calls ``open_tools`` if the user wants to open the run in the window."""
        super().__init__()
        self.controller = controller = SessionController(_first_run(), clock)
        controller.add_view(self)
        controller.setParent(self)
        self.plays = True
        """Whether the cluster plays while it is visible."""
        self._is_on_screen = False
        """Unlike ``isVisible``, this is False in a minimized window and behind a dialog."""
        self._has_reduced_motion = False
        self._writes = len(_FIRST_WRITES_MS)
        self._acted_at = 0
        """The number of events at the last action of the user, or 0."""
        self._waiting = ""
        """Why passengers still wait, or an empty text."""
        self.stage = stage = Stage()
        stage.motion.source, stage.logs_share = controller, _LOGS_SHARE
        stage.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Ignored)
        self.sentence = text_label()
        self.sentence.setAlignment(Qt.AlignmentFlag.AlignVCenter)
        self._lay_out(open_tools)
        controller.is_view_calm = stage.is_calm
        connect_pointer(controller, stage.canvas)
        stage.logs.picked.connect(controller.select)
        controller.actions.acted.connect(self._note_action)
        controller.state_changed.connect(self._show_state)
        controller.time_advanced.connect(lambda: stage.show_moment(controller.session.moment))
        controller.playback_changed.connect(self._show_playback)
        controller.auto_pause_changed.connect(self._show_playback)
        controller.explained_moment_changed.connect(self._show_sentence)
        controller.selection_changed.connect(self._show_selection)
        self._show_state()
        self._show_playback()

    def _lay_out(self, open_tools: Callable[[], object]) -> None:
        act = self.controller.actions.dispatch
        self.crash = option_button("Crash the leader", lambda: act(Crash("leader")))
        self.write = option_button("Write", self._write)
        self.write.setToolTip("Send a client's request for a seat.")
        self.split = option_button("", self._split_or_heal)
        self.restart = option_button("", lambda: act(Restart(self._crashed[0])))
        self.play = text_button("play", "", self._toggle)
        self.tools = text_button("tools", "Open in full view ›", open_tools)
        for id_ in ("crash", "write", "split", "restart"):
            getattr(self, id_).setObjectName(id_)
            getattr(self, id_).setProperty("invites", "true")
        for link in (self.play, self.tools):
            link.setProperty("accent", "true")
        head, foot = row_layout(None, (self.sentence, 1)), row_layout(None)
        usual = FlowRow(self.crash, self.write, self.split, self.restart, spacing=8)
        self.message_actions = row = OfferRow(self.controller)
        row.more_wanted.connect(
            lambda at: offer_menu(
                self.controller.actions.offers, self.controller.actions.take, self
            ).popup(at)
        )
        row.hide()
        # In the place of the usual buttons, a second click on *Drop* would crash the leader.
        head.addWidget(row, 1)
        head.addWidget(self.play, 0, Qt.AlignmentFlag.AlignVCenter)
        foot.addWidget(usual, 1)
        foot.addWidget(self.tools, 0, Qt.AlignmentFlag.AlignBottom)
        column_layout(self, head, (self.stage, 1), foot, margins=0, spacing=4)

    def set_look(self, theme: Theme, zoom: float, *, reduced_motion: bool) -> None:
        """Apply a theme, the text size and the zoom of the page. With reduced motion, wait for *Play*."""
        self.stage.set_theme(theme)
        self.stage.logs.setFont(sized_font(round(DETAIL_PX * max(1, zoom))))
        self.stage.set_text_scale(word_scale() * max(1, zoom))
        self.sentence.setFont(sized_font(max(NOTE_PX, round(ROLE_PX * zoom)), bold=True))
        for button in (self.crash, self.write, self.split, self.restart, self.play, self.tools):
            button.setFont(sized_font(max(DETAIL_PX, round(NOTE_PX * zoom))))
        self.sentence.setFixedHeight(2 * self.sentence.fontMetrics().lineSpacing() + 2)
        self.message_actions.setMinimumHeight(self.sentence.height())
        if reduced_motion != self._has_reduced_motion:
            self._has_reduced_motion = reduced_motion
            self.stage.set_reduced_motion(reduced=reduced_motion)
            self._set_playing(plays=not reduced_motion)

    @property
    def has_actions(self) -> bool:
        """Whether the user has acted in the run."""
        return self._acted_at > 0

    def take_run(self) -> Session:
        """Return the run, paused where it stands, and begin a new one."""
        run, self._acted_at, self._writes = self.controller.session, 0, len(_FIRST_WRITES_MS)
        self.controller.open(_first_run())
        self._set_playing(plays=self.plays)
        return run

    @property
    def _state(self) -> State:
        return self.controller.session.moment.state

    @property
    def _crashed(self) -> list[int]:
        return [host.id for host in self._state.hosts.values() if not host.is_up]

    @property
    def _is_split(self) -> bool:
        return not Heal().why_not(self._state)

    def _write(self) -> None:
        self._writes += 1
        offer = _booking(self.controller.session.moment, self._writes)
        take_or_choose(offer, self.controller.actions.take, self, self.write)

    def _split_or_heal(self) -> None:
        state, leader = self._state, leader_of(self._state.hosts)
        plan = PlannedPartition.of_network(
            state.network, tuple(state.hosts), leader.id if leader else 0
        )
        self.controller.actions.dispatch(Heal() if self._is_split else plan.action)

    def _note_action(self) -> None:
        self._acted_at = self.controller.session.count
        if self._shows_message:
            self.controller.select(None)

    @property
    def _shows_message(self) -> bool:
        return not self.message_actions.isHidden()

    @property
    def _runs(self) -> bool:
        """A selected message waits. Otherwise it would arrive before the user reaches its buttons."""
        return self.plays and not self._shows_message

    def _show_selection(self) -> None:
        self.stage.set_selected(self.controller.selected)
        has_message = self.controller.selected_flight is not None
        if has_message != self._shows_message:
            self.sentence.setHidden(has_message)
            self.message_actions.setVisible(has_message)
            self._set_playing(plays=self.plays)

    def _toggle(self) -> None:
        plays = not self._runs
        if self._shows_message:
            self.controller.select(None)
        self._set_playing(plays=plays)

    def _set_playing(self, *, plays: bool) -> None:
        self.plays = plays
        (self.controller.play if self._runs and self._is_on_screen else self.controller.rest)()

    def _show_state(self) -> None:
        session = self.controller.session
        if session.count > self._acted_at + _MOST_IDLE_EVENTS:
            self.take_run()
            gc.collect()  # The collector runs too rarely to free the runs of several hours.
            return
        self.stage.show_moment(session.moment)
        if (waiting := waiting_note(session.moment)) != self._waiting:
            self._waiting = waiting
            self._show_sentence()
        crashed, has_leader = self._crashed, leader_of(self._state.hosts) is not None
        for button, is_possible in ((self.crash, has_leader), (self.restart, crashed)):
            if button.hasFocus() and not is_possible:
                self.write.setFocus()
        self.crash.setEnabled(has_leader)
        self.split.setText("Heal the network" if self._is_split else "Split the network")
        self.restart.setVisible(bool(crashed))
        if crashed:
            self.restart.setText(f"Restart {self.controller.naming.name(crashed[0])}")

    def _show_playback(self) -> None:
        self.stage.set_playing(playing=self.controller.session.is_time_moving)
        self.play.setText("Pause" if self._runs else "Play")
        self._show_sentence()

    def _show_sentence(self) -> None:
        """Until the user acts, say only whether the cluster runs. Then tell what happens."""
        caption = self.controller.caption if self._acted_at else None
        self.stage.set_subject(caption.subject if caption else NO_SUBJECT)
        text = "This cluster is running." if self._runs else "This cluster is paused."
        if caption and caption.headline.sentence == self._waiting:
            text = self._waiting
        elif caption:  # An auto-pause leaves time only for the headline.
            told = caption.headline.lines[0] if self._runs else caption.phrase
            text = self._with_waiting(str(told))
        self.sentence.setText(text)

    def _with_waiting(self, sentence: str) -> str:
        """Add why passengers still wait. If both texts do not fit, the older news gives way."""
        if not self._waiting:
            return sentence
        both, room = f"{sentence} {self._waiting}", self.sentence.rect()
        needed = self.sentence.fontMetrics().boundingRect(room, Qt.TextFlag.TextWordWrap, both)
        return both if needed.height() <= room.height() else self._waiting

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._is_on_screen = event.spontaneous() or not self.window().isMinimized()
        self._set_playing(plays=self.plays)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Rest behind a dialog such as the search, which needs the time."""
        if event.type() in (QEvent.Type.WindowBlocked, QEvent.Type.WindowUnblocked):
            is_free = event.type() == QEvent.Type.WindowUnblocked
            self._is_on_screen = is_free and self.isVisible() and not self.window().isMinimized()
            self._set_playing(plays=self.plays)
        return super().event(event)

    @guarded
    def hideEvent(self, event: QHideEvent) -> None:
        """Stop all timers, also if the window is minimized."""
        super().hideEvent(event)
        self._is_on_screen = False
        self.controller.rest()


def _booking(moment: Moment, number: int) -> Offer:
    return leader_write_offer(
        moment, generate_command(FIRST_CLUSTER.options.machine, "", number, -1)
    )


def _first_run() -> Session:
    """Return a run that has a leader and some entries, so that each action shows something at once."""
    session = Session.of_settings(FIRST_CLUSTER)
    for number, time_ms in enumerate(_FIRST_WRITES_MS, 1):
        session.advance_to(ms(time_ms))
        session.dispatch(with_own_client(_booking(session.moment, number).action, session.moment))
    session.advance_to(ms(_START_MS))
    session.prepared_until = session.cursor
    return session
