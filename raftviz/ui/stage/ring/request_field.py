"""The field of the command *Write…*, in which the user types a command and chooses a server."""

import attrs
from PySide6.QtCore import QEvent, QObject, QPoint, QRect, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QButtonGroup, QFrame, QGridLayout, QLineEdit

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.refusal import refusal_of
from raftviz.core.sim.actions.types import Request
from raftviz.core.sim.history import Moment
from raftviz.raft.state_machine import commands_text
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_rules import without_control_characters
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import mono_font
from raftviz.ui.base.widgets.buttons import (
    CheckBox,
    OptionButton,
    action_check_box,
    button_of,
    push_button,
    tool_button,
)
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence, literal
from raftviz.ui.stage.ring.request_text import (
    FINDS_LEADER,
    role_word,
    suggested_target,
    target_note,
)

_COLUMNS = 5
"""The maximum number of servers in one row."""

_LETTERS = 46
"""The minimum width of the field, in letters."""

_MARGIN = 8
"""The distance in pixels between the field and the toolbar or the right edge of the window."""

_PADDING = 14

_STEPS = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1}


class RequestField(QFrame):
    """Lets the user type a command, and choose the server that receives it.

    The field is a part of the window and no dialog, so a click on a server in the diagram also chooses it.
    """

    request_wanted = Signal(object, bool)
    """Emitted with the ``Request`` that the user wants to send, and whether its client waits."""
    cancelled = Signal()

    def __init__(self, context: AppContext) -> None:
        """Create the field and its options as a child of the window."""
        super().__init__(context.window)
        self._window, self._controller = context.window, context.controller
        self._action = context.actions["type-request"]
        self.setProperty("card", "true")
        self.setProperty("focused", "true")
        self.setAccessibleName("Write")
        self.line = QLineEdit()
        self.line.setFont(mono_font(12))
        self.line.setToolTip("Type a command. Use ↑ and ↓ to choose the server.")
        self.error = text_label(tone="broken")
        self.commands = text_label()
        """Explains the commands of the state machine after a mistake."""
        self.servers = QButtonGroup(self)
        """One button for each server. The id of a button is the number of its server."""
        self._grid = QGridLayout()
        self._grid.setSpacing(4)
        self.note = text_label(tone="muted")
        self.retries = CheckBox("Search for the leader and retry")
        self.retries.setToolTip(
            "If it doesn't get a result, the client automatically retries each server in turn."
        )
        self.regular = action_check_box(context.actions["requests"])
        self.regular.setText("Another client writes every 100 ms")
        self.cancel = push_button("Cancel", self.cancelled.emit)
        self.send = OptionButton("")
        self.send.setProperty("primary", "true")
        column_layout(
            self, row_layout(None, field_label("Command", self.line), self.line, spacing=10),
            self.error, self.commands, self._grid, self.note, self.retries,
            row_layout(None, None, self.cancel, self.send), self.regular, margins=_PADDING, spacing=8,
        )  # fmt: skip
        for box in (self.retries, self.regular):
            box.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.send.clicked.connect(self._send)
        self.line.returnPressed.connect(self._send)
        self.line.textEdited.connect(lambda: self._show_error(""))
        self.servers.idClicked.connect(self._choose)
        self._controller.state_changed.connect(self._update)
        self._controller.selection_changed.connect(self.follow_selection)
        self._window.installEventFilter(self)
        self.hide()

    @property
    def _moment(self) -> Moment:
        return self._controller.session.moment

    @property
    def target(self) -> int | None:
        """The number of the chosen server. In a real cluster, the user cannot choose a server."""
        return None if self._moment.history.is_live else self.servers.checkedId()

    @property
    def _offers_retries(self) -> bool:
        """The clients of lessons and real clusters always retry, and the whiteboard has no timers."""
        moment = self._moment
        return (moment.is_free_play or moment.staging.is_slide) and not moment.network.is_whiteboard

    def open(self, suggestion: str) -> None:
        """Show the field with a suggested command. Typing replaces the suggestion."""
        if not self._moment.history.is_live:
            for place, server in enumerate(self._moment.state.hosts):
                button = tool_button("", tip="Send the command to this server.")
                button.setCheckable(True)
                button.setProperty("compact", "true")
                button.setSizePolicy(self.line.sizePolicy())
                self.servers.addButton(button, server)
                self._grid.addWidget(button, *divmod(place, _COLUMNS))
            target = suggested_target(self._moment, self._controller.selected_server)
            self.servers.button(target).setChecked(True)
        self.retries.setChecked(False)
        self.retries.setVisible(self._offers_retries)
        self.line.setText(suggestion)
        self.line.setPlaceholderText(suggestion)
        self.line.selectAll()
        self._show_error("")
        self.show()
        self.raise_()
        self._update()
        self.line.setFocus()

    def put_away(self) -> None:
        """Hide the field, and remove its servers, because the next run can have other ones."""
        self.hide()
        for button in self.servers.buttons():
            self.servers.removeButton(button)
            button.hide()
            button.deleteLater()

    def follow_selection(self) -> None:
        """Choose the selected server, and let the user continue to type."""
        if self.isHidden():
            return
        if (server := self._controller.selected_server) is not None:
            self._choose(server)
        self.line.setFocus()
        if not self.line.isModified():
            self.line.selectAll()

    def _choose(self, server: int) -> None:
        if self.target is not None:
            self.servers.button(server).setChecked(True)
            self._update()

    def _update(self) -> None:
        """Show the current roles of the servers, and which server receives the request."""
        if self.isHidden():
            return
        moment, target = self._moment, self.target
        for button in self.servers.buttons():
            host = moment.state.hosts[self.servers.id(button)]
            name, role = moment.naming.name(host.id), role_word(moment, host)
            button.setText(literal(f"{name}\n{role}"))
            button.setAccessibleName(f"{name}, {role}")
            font = button.font()
            font.setBold(role == "leader")
            button.setFont(font)
        to = "" if target is None else f" to {moment.naming.name(target)}"
        self.send.setText(literal(f"Send{to} (Enter)"))
        self.note.setText(FINDS_LEADER if target is None else target_note(moment, target))
        self.line.setAccessibleDescription(f"Send{to}. {self.note.text()}")
        self._place()

    def _send(self) -> None:
        text = without_control_characters(self.line.text()).strip() or self.line.placeholderText()
        settings = self._moment.history.settings
        try:
            typed = act_from_text(
                f"request {text}",
                len(self._moment.servers),
                settings.options.machine,
                self._moment.naming,
            )
        except ScriptError as error:
            self._show_error(as_sentence(error.cause))
            self.line.setFocus()
            return
        assert isinstance(typed, Request)
        request = attrs.evolve(typed, target=typed.target or self.target)
        session = self._controller.session
        if refusal := refusal_of(session, session.as_meant(request)):
            self._show_error(as_sentence(refusal))
            return
        self.request_wanted.emit(request, not self.retries.isChecked())

    def _show_error(self, text: str) -> None:
        commands = commands_text(self._moment.history.settings.options.machine)
        self.error.setText(text)
        self.commands.setText(commands)
        for label in (self.error, self.commands):
            label.setVisible(bool(text))
        self._place()

    def _place(self) -> None:
        """Place the field at its button: below the toolbar, or above the play bar of a lesson."""
        width = max(
            self.minimumSizeHint().width(), _LETTERS * self.fontMetrics().averageCharWidth()
        )
        # The note has room for its longest text, so that no button moves when the user chooses a server.
        notes = [
            target_note(self._moment, self.servers.id(button)) for button in self.servers.buttons()
        ]
        room, metrics = QRect(0, 0, width - 2 * _PADDING - 4, 0), self.note.fontMetrics()
        heights = [
            metrics.boundingRect(room, Qt.TextFlag.TextWordWrap, note).height() for note in notes
        ]
        self.note.setMinimumHeight(max(heights, default=0))
        self.resize(width, self.heightForWidth(width))
        if button := button_of(self._action, self._window):
            corner = button.mapTo(self._window, button.rect().topRight())
            above = corner.y() - self.height() - _MARGIN
            top = above if above >= 0 else corner.y() + button.height() + _MARGIN
            self.move(max(0, corner.x() - width), top)
            return
        toolbar = self._window.menuWidget()
        top = toolbar.height() if toolbar is not None and toolbar.isVisible() else _MARGIN
        self.move(QPoint(max(0, self._window.width() - width - _MARGIN), top))

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if event.type() == QEvent.Type.Resize and not self.isHidden():
            self._place()
        return False

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """If a text or the text size has changed, adapt the size of the field."""
        if event.type() == QEvent.Type.LayoutRequest:
            self._place()
        return super().event(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Choose the next or the previous server with the arrow keys."""
        step = _STEPS.get(Qt.Key(event.key()))
        if step is not None and self.target is not None:
            self._choose((self.target + step - 1) % len(self.servers.buttons()) + 1)
