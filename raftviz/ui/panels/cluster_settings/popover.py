"""The popover with the settings of the open cluster. It covers the side column, so the stage stays usable."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, QTimer, Signal
from PySide6.QtWidgets import (
    QApplication,
    QButtonGroup,
    QFrame,
    QGridLayout,
    QVBoxLayout,
    QWidget,
)

from raftviz.core.sim.actions.action import OptionValue
from raftviz.core.sim.actions.types import Request, SetOption
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import obstacle_text
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import OptionButton, option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.base.widgets.place_frame import GAP
from raftviz.ui.base.widgets.plain_text import literal, set_plain
from raftviz.ui.base.widgets.whole_lines import WholeLinesArea
from raftviz.ui.panels.cluster_settings import model
from raftviz.ui.panels.cluster_settings.effects import Effects
from raftviz.ui.panels.cluster_settings.form import SettingsForm
from raftviz.ui.panels.cluster_settings.rows import ROWS, SettingRow, Span
from raftviz.ui.stage.playback.play_bar import PlayBar
from raftviz.ui.stage.ring.request_text import suggested_target
from raftviz.ui.stage.ring.requests import RequestController
from raftviz.ui.stage.widget import Stage

TITLE = "Network and settings"

_LEAST_WIDTH = 220
"""If the side column is narrower than this number of pixels, the popover needs a part of the stage."""


class SettingsPopover(QFrame):
    """Shows the settings at the displayed time.

    ``room`` receives whether the popover is open. It returns the top and the bottom of what a lesson or
    a comparison leaves free.
    """

    close_wanted = Signal()

    def __init__(
        self,
        context: AppContext,
        room: Callable[[bool], tuple[int, int] | None],
    ) -> None:
        super().__init__(context.window)
        self._context, self._controller = context, context.controller
        self._room = room
        self.scope: model.Scope = None
        self._effects = Effects()
        self._error = ""
        self.setProperty("card", "true")
        self.setProperty("focused", "true")
        self.setAccessibleName(TITLE)
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)
        self.form = SettingsForm(ROWS)
        self.editors = self.form.editors
        for editor in self.editors.values():
            editor.chosen.connect(partial(self._act, editor.row))
            editor.previewed.connect(partial(self._say, ""))
            editor.failed.connect(self._say)
        for name, option in self.form.options.items():
            option.chosen.connect(partial(self._set_option, name))
        self.new_cluster = option_button("New cluster…", context.actions["cluster-size"].trigger)
        self.sites = option_button("Sites and round trips…", self._show_sites)
        page, area = QWidget(), WholeLinesArea()
        column_layout(page, self.form, self.sites, self.new_cluster, None, margins=(0, 0, 4, 0))
        area.setWidget(page)
        area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        column = column_layout(self, margins=(12, 8, 6, 8), spacing=6)
        column.setSizeConstraint(QVBoxLayout.SizeConstraint.SetNoConstraint)
        self._add_head(column)
        column.addWidget(area, 1)
        self._add_foot(column)
        self._controller.state_changed.connect(self._update)
        self._controller.time_advanced.connect(self._show_effects)
        self._controller.playback_changed.connect(self._update)
        self._controller.selection_changed.connect(self.follow_selection)
        self._controller.session_changed.connect(self._cancel)
        context.window.installEventFilter(self)
        context.get(Stage).installEventFilter(self)
        # After a click, Space must still play and pause.
        for button in self.findChildren(OptionButton):
            button.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        application = QApplication.instance()
        assert isinstance(application, QApplication)
        # A panel gets the focus before it has its place.
        application.focusChanged.connect(self._follow_focus, Qt.ConnectionType.QueuedConnection)
        self.hide()

    def _add_head(self, column: QVBoxLayout) -> None:
        self.close_button = OptionButton("×")
        self.close_button.setProperty("link", "true")
        self.close_button.setAccessibleName("Close")
        self.close_button.setToolTip("Close   Esc")
        self.close_button.clicked.connect(self.close_wanted)
        self.for_all, self.for_selected = OptionButton("Whole cluster"), OptionButton("")
        switch = QButtonGroup(self)
        for button in (self.for_all, self.for_selected):
            button.setCheckable(True)
            button.setProperty("small", "true")
            switch.addButton(button)
        self.for_selected.setToolTip("Select a server or a link to change just its settings.")
        self.for_all.clicked.connect(lambda: self._set_scope(None))
        self.for_selected.clicked.connect(
            lambda: self._set_scope(model.scope_of(self._controller.selected))
        )
        add_items(
            column,
            row_layout(None, text_label(TITLE, bold=True, wraps=False), None, self.close_button),
            row_layout(None, self.for_all, self.for_selected, spacing=4),
        )

    def _add_foot(self, column: QVBoxLayout) -> None:
        self.send = OptionButton("Send one")
        self.send.setProperty("small", "true")
        self.send.setAccessibleName("Write")
        self.send.setToolTip("Send a write to the leader and start playing.")
        self.send.clicked.connect(self._send)
        self.took, self.leader = text_label(), text_label()
        self.took.setToolTip("How long each write took to get a response, newest first.")
        self.leader.setToolTip(
            "The current leader, and how much of the time since your last change there was a leader that "
            "could reach a majority."
        )
        self._results = QFrame()
        self._results.setProperty("block", "plain")
        grid = QGridLayout(self._results)
        grid.setContentsMargins(8, 4, 4, 6)
        grid.setVerticalSpacing(3)
        grid.setColumnStretch(1, 1)
        for line, title in ((0, "Response"), (2, "Leader")):
            grid.addWidget(text_label(title, tone="muted", wraps=False), line, 0)
        grid.addWidget(self.send, 0, 1, Qt.AlignmentFlag.AlignRight)
        grid.addWidget(self.took, 1, 0, 1, 2)
        grid.addWidget(self.leader, 2, 1)
        self.note = text_label()
        """Shows a mistake in a typed value, why rows are disabled, or the warning about the timing."""
        self.note.setObjectName("hint")
        add_items(column, self._results, self.note)

    # Open and close

    def open(self) -> None:
        """Show the popover for the selected object, and give it the keyboard focus."""
        self.show()
        self.raise_()
        self.follow_selection()
        self._place()
        handles = (editor.slider.handles[0] for editor in self.editors.values())
        next((handle for handle in handles if handle.isEnabled()), self.close_button).setFocus()

    def put_away(self) -> None:
        """Hide the popover. A value that the user has typed without Enter is discarded."""
        for editor in self.editors.values():
            editor.slider.finish()
        self._cancel()
        self.hide()
        self._room(self.isVisible())

    def _follow_focus(self) -> None:
        """Close the popover if the user has opened a panel behind it, such as *Why*."""
        focused = QApplication.focusWidget()
        if focused is None or self.isHidden():
            return
        if any(panel.isAncestorOf(focused) for panel in self._context.panel_widgets.values()):
            corner = focused.mapTo(self._context.window, focused.rect().topLeft())
            if focused.visibleRegion().translated(corner).intersects(self.geometry()):
                self.close_wanted.emit()

    def _show_sites(self) -> None:
        self.close_wanted.emit()
        self._context.actions["sites"].trigger()

    def _cancel(self) -> None:
        self.scope = None
        for editor in self.editors.values():
            editor.cancel()

    def follow_selection(self) -> None:
        """Apply the sliders to the selected link or running server, or else to all."""
        self._set_scope(
            model.default_scope(self._controller.session.moment, self._controller.selected)
        )

    def _set_scope(self, scope: model.Scope) -> None:
        if self.isHidden():
            return
        for editor in self.editors.values():
            editor.finish()
        self.scope, self._error = scope, ""
        self._update()

    # Act

    def _act(self, row: SettingRow, span: Span) -> None:
        load = self._controller.session.moment.network.load
        self._controller.actions.dispatch(model.action_for(row, span, self.scope, load))

    def _set_option(self, name: str, new: OptionValue) -> None:
        self._controller.actions.dispatch(
            SetOption(name, new, model.scope_server(self.scope) or None)
        )

    def _send(self) -> None:
        self._set_scope(
            self.scope
        )  # The request must already meet a value that the user is entering.
        if not self._controller.session.spoilers.secrecy.awaits_prediction:
            self._controller.play()
        # Ask the leader directly. Otherwise, the first response time would include the search for it.
        moment = self._controller.session.moment
        server = None if moment.history.is_live else suggested_target(moment, None)
        self._context.get(RequestController).send_suggestion(server)

    def _say(self, error: str) -> None:
        self._error = error
        self._update()

    # Show the displayed time

    def _update(self) -> None:
        if self.isHidden():
            return
        session = self._controller.session
        moment = session.moment
        self._show_switch()
        self.form.show_groups(model.headings(moment, self.scope))
        self._show_options()
        states = model.row_states(session, ROWS, self.scope)
        planned = None
        for editor, state in zip(self.editors.values(), states, strict=True):
            editor.show_state(state)
            if (span := editor.planned) is not None:
                planned = model.action_for(editor.row, span, self.scope)
        self.send.setEnabled(not session.obstacle(Request))
        self._show_note(model.warning(moment, self.scope, planned), states)
        self._results.setVisible(session.history.is_live or not session.is_recording)
        self._show_effects()
        QTimer.singleShot(0, self, self._place)  # The task of a lesson can have grown.

    def _show_options(self) -> None:
        session, server = self._controller.session, model.scope_server(self.scope)
        settings = session.history.settings
        self.form.show_options(
            settings, session.moment.network.current_options(settings.options, server)
        )
        can_change = not session.obstacle(SetOption)
        for name, option in self.form.options.items():
            is_fixed = option.row.group == "start" or (name == "sessions" and bool(server))
            option.field.setEnabled(can_change and not is_fixed)
        self.new_cluster.setVisible(self.scope is None)

    def _show_switch(self) -> None:
        moment, selected = (
            self._controller.session.moment,
            model.scope_of(self._controller.selected),
        )
        text = f"Only {model.scope_name(moment, selected)}" if selected else "Selected"
        self.for_selected.setText(literal(text))
        self.for_selected.setEnabled(selected is not None)
        (self.for_selected if self.scope else self.for_all).setChecked(True)

    def _show_note(self, warning: str, states: list[model.RowState]) -> None:
        obstacle = next((state.obstacle for state in states if state.obstacle), "")
        if obstacle:
            is_all = all(state.obstacle for state in states)
            obstacle = (
                obstacle_text(obstacle)
                if is_all
                else f"The gray rows are disabled because {obstacle}."
            )
        text = self._error or "\n".join(filter(None, (warning and f"Warning: {warning}", obstacle)))
        if text != self.note.text():
            self.note.setText(text)
            set_style_property(self.note, "tone", "broken" if self._error else "")
            announce(self.note, text)
        self.note.setVisible(bool(text))

    def _show_effects(self) -> None:
        if not self.isHidden():
            moment = self._controller.session.moment
            self._effects.follow(moment)
            set_plain(self.took, self._effects.requests_text(moment))
            set_plain(self.leader, self._effects.leader_text(moment))

    # Position

    def _place(self) -> None:
        """Cover the room beside the stage. Without a stage or a side column, take the right third."""
        window, stage = self._context.window, self._context.get(Stage)
        central = window.centralWidget()
        assert central is not None
        body = central.geometry().adjusted(0, GAP, -GAP, 0)
        left = body.right() - max(_LEAST_WIDTH, body.width() // 3)
        if stage.isVisible() and (frame := stage.parentWidget()) is not None:
            edge = frame.mapTo(window, QPoint(frame.width(), 0)).x()
            if body.right() - edge >= _LEAST_WIDTH:
                left = edge
        bar = self._context.get(PlayBar)
        if bar.isVisible() and bar.mapTo(window, bar.rect().topRight()).x() > left + 2 * GAP:
            body.setBottom(bar.mapTo(window, QPoint()).y() - GAP - 1)
        if room := self._room(self.isVisible()):
            body.setTop(room[0])
            body.setBottom(room[1] - 1)
        body.setLeft(left + GAP)
        self.setGeometry(body)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if event.type() in (QEvent.Type.Resize, QEvent.Type.Hide) and not self.isHidden():
            QTimer.singleShot(0, self, self._place)  # The other parts of the window move later.
        return False
