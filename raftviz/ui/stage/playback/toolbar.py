"""The toolbar: Home, clock or whiteboard, Undo, talks, the most frequent actions, settings, rules and the search."""

from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QApplication, QFrame, QSizePolicy, QToolButton

from raftviz.core.reference.panel_titles import panel_title
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import obstacle_of
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import action_button, mark_command, tool_button
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.place_frame import GAP
from raftviz.ui.stage.playback.state_buttons import SteadyButton

_COMMANDS = (
    "home-page", "undo", "request", "type-request", "crash-leader", "load", "rules", "trace",
)  # fmt: skip
"""The commands that have a plain button. None of them acts on the selection."""

_OF_TALKS = ("bookmark", "present")
"""These buttons give way first in a narrow window. The menus have their commands, too."""

_MODE_TIPS = {
    "clock": "Start the clock from here.",
    "whiteboard": "Stop the clock and continue one move at a time.",
}

_SEARCH = "Search…"

_MORE = "…"
"""The text of the button beside *Write*, which lets the user choose the command and the server."""

_SPACES = 120
"""The width in pixels of all gaps in the toolbar, and of the margins in the search field."""

_ROOMY_WIDTH = 800
"""In a toolbar with fewer pixels at the normal text size, the buttons have narrower margins and gaps."""

_LEAST_WIDTH = 40
"""The width in pixels to which a button can shrink in a very narrow window."""


class Toolbar(QFrame):
    """The row of buttons below the menus. The buttons keep their places, whatever the cluster does."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self.setObjectName("toolbar")
        self._controller = context.controller
        actions = self._actions = context.actions
        buttons = self._buttons = {id_: action_button(actions[id_]) for id_ in _COMMANDS}
        partition = buttons["heal"] = SteadyButton(actions["partition"].iconText())
        home, undo, write, typed, crash, network, rules, trace = (buttons[id_] for id_ in _COMMANDS)
        clock, board = (tool_button(name.title(), tip=tip) for name, tip in _MODE_TIPS.items())
        mark_command(clock, "whiteboard")
        search = self._search = _SearchField()
        buttons |= {"clock": clock, "whiteboard": board, "partition": partition, "palette": search}
        switch = QFrame()
        switch.setObjectName("switch")
        row_layout(switch, clock, board, margins=0, spacing=0)
        writes = row_layout(None, write, typed, margins=0, spacing=1)
        self._of_talks = [action_button(actions[id_]) for id_ in _OF_TALKS]
        buttons |= zip(_OF_TALKS, self._of_talks, strict=True)
        first = home, switch, undo, None, *self._of_talks, None
        parts = *first, writes, crash, partition, network, trace, rules, (search, 100)
        self._row = row_layout(self, *parts, margins=(GAP, 3, GAP, 0), spacing=4)
        for button in buttons.values():
            button.setMinimumWidth(_LEAST_WIDTH)
        typed.setObjectName("type-request")
        typed.setText(_MORE)
        typed.setMinimumWidth(_LEAST_WIDTH // 2)
        actions["type-request"].changed.connect(lambda: typed.setText(_MORE))
        self._of_cluster = switch, write, typed, crash, partition, network
        self._has_cluster = True
        for part in (*self._of_cluster, undo):
            policy = part.sizePolicy()
            policy.setRetainSizeWhenHidden(True)
            part.setSizePolicy(policy)
        clock.clicked.connect(lambda: self._choose(whiteboard=False))
        board.clicked.connect(lambda: self._choose(whiteboard=True))
        search.clicked.connect(actions["palette"].trigger)
        actions["whiteboard"].changed.connect(self._show_mode)
        actions["rules"].changed.connect(self._fit)
        actions["heal"].enabledChanged.connect(self._show_partition_or_heal)
        self._undo = actions["undo"]  # Each look-up in the table would update the entry.
        self._undo.enabledChanged.connect(self._show_undo)
        self._show_mode()
        self._show_undo()
        self._show_partition_or_heal()

    def button(self, command: str) -> QToolButton:
        """Return the button that runs the command with this id. ``"clock"`` leaves the whiteboard."""
        return self._buttons[command]

    def show_actions(self, *, has_cluster: bool) -> None:
        """Show the buttons that act on the cluster only while the window shows a cluster."""
        for part in self._of_cluster:
            part.setVisible(has_cluster)
        self._has_cluster = has_cluster
        self._show_undo()
        self._fit()

    def _show_undo(self) -> None:
        self._buttons["undo"].setVisible(self._has_cluster and self._undo.isEnabled())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_tight = self.width() < _ROOMY_WIDTH * word_scale()
        self._row.setSpacing(2 if is_tight else 4)
        for button in {*self._buttons.values()}:
            set_style_property(button, "tight", is_tight)
            # Until its style changes, a button remembers its size.
            QApplication.sendEvent(button, QEvent(QEvent.Type.StyleChange))
        self._search.fit_text()
        self._fit()

    def _fit(self) -> None:
        """Leave room for the search. If necessary, omit what a menu, the page *Figure 2* or the stage has too."""
        rules, search = self._buttons["rules"], self._search
        rules.setText(self._actions["rules"].iconText())
        room = self.width() - _SPACES - search.fontMetrics().horizontalAdvance(_SEARCH)
        room -= sum(button.sizeHint().width() for button in {*self._buttons.values()} - {search})
        for button in self._of_talks:
            button.setVisible(self._has_cluster and room >= 0)
        room += sum(button.sizeHint().width() for button in self._of_talks)
        self._buttons["trace"].setVisible(self._has_cluster and room >= 0)
        if room + self._buttons["trace"].sizeHint().width() < 0:
            rules.setText(panel_title("rules"))

    def _choose(self, *, whiteboard: bool) -> None:
        """Switch to a mode, or say why that isn't possible."""
        action = self._actions["whiteboard"]
        if action.isChecked() == whiteboard:
            return
        if obstacle := obstacle_of(action):
            self._controller.show_status(obstacle)
        else:
            action.trigger()

    def _show_mode(self) -> None:
        action = self._actions["whiteboard"]
        for name, tip in _MODE_TIPS.items():
            button, is_current = self._buttons[name], action.isChecked() == (name == "whiteboard")
            obstacle = "" if is_current else obstacle_of(action)
            button.setToolTip(f"{tip}\n{obstacle}".rstrip())
            button.setAccessibleDescription("Current mode" if is_current else obstacle)
            set_style_property(button, "blocked", bool(obstacle))
            set_style_property(button, "current", is_current)

    def _show_partition_or_heal(self) -> None:
        """Offer *Heal* while a link is cut, and otherwise *Partition*."""
        button, heal = self._buttons["partition"], self._actions["heal"]
        action = heal if heal.isEnabled() else self._actions["partition"]
        for previous in button.actions():
            button.removeAction(previous)
        button.setDefaultAction(action)
        button.setAccessibleName(action.text())


class _SearchField(QToolButton):
    """A button that looks like a text field, and opens the search. It takes the room that others leave."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("search")
        self.setAccessibleName("Ask or search")
        self._texts = native_keys("Ask or search…   Ctrl+P"), "Ask or search…", _SEARCH, "Ask…"
        self.setToolTip(self._texts[0])
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.fit_text()

    def fit_text(self) -> None:
        """Show the longest text that fits."""
        widths = {}
        for text in self._texts:
            self.setText(text)
            widths[text] = self.sizeHint().width()
        self.setMaximumWidth(widths[self._texts[0]])
        fitting = (text for text, width in widths.items() if width <= self.width())
        self.setText(next(fitting, self._texts[-1]))
