"""One of the two compared branches: its name and its stage."""

from msgspec.structs import replace
from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QFocusEvent
from PySide6.QtWidgets import QFrame, QHBoxLayout, QLabel

from raftviz.core.compare.event_differences import Side
from raftviz.core.explain.events.subject import subject_of
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.selection import Picked, PickedMessage, PickedServer
from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.host import shown_log
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.icons import branch_icon
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.labels import ElidedLabel
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.stage.widget import Stage

_BY_KEY = (Qt.FocusReason.TabFocusReason, Qt.FocusReason.BacktabFocusReason)


class Pane(QFrame):
    """One of the two compared branches: its name and its stage.

    After a click on the stage, the user's actions change this branch.
    """

    focus_wanted = Signal()
    """Emitted when the user selects this branch with the mouse or the keyboard."""

    def __init__(self, kind: Side) -> None:
        super().__init__()
        self.kind = kind
        self._theme = LIGHT
        self._color = -1
        self.setProperty("card", "true")
        self.setAccessibleName("Left side" if kind is Side.LEFT else "Right side")
        self.stage = Stage()
        self.canvas, self.logs = self.stage.canvas, self.stage.logs
        self.note = ElidedLabel()
        column = column_layout(self, margins=(10, 8, 10, 8), spacing=4)
        column.addLayout(self._header())
        column.addWidget(self.note)
        column.addWidget(self.stage, 1)
        for view in (self.canvas, self.logs, self.logs.viewport()):
            view.installEventFilter(self)

    def _header(self) -> QHBoxLayout:
        row = row_layout(spacing=8)
        self._sign = QLabel()
        self._name = ElidedLabel()
        self._name.setProperty("tone", "strong")
        self._focus = QLabel("Your actions affect this branch")
        self._focus.setObjectName("focus-tag")
        room = self._focus.sizePolicy()
        room.setRetainSizeWhenHidden(True)
        self._focus.setSizePolicy(room)
        row.addWidget(self._sign)
        row.addWidget(self._name, 1)
        row.addWidget(self._focus)
        return row

    # Update the widgets

    def show_moment(self, cursor: HistoryCursor) -> None:
        """Show the state of the branch at the position of its cursor."""
        moment, violations = cursor.moment, cursor.violations
        is_read = cursor.milestones.is_near(cursor.branch, cursor.count)
        self.stage.set_violations(violations)
        subject = subject_of(cursor.told_moment if is_read else moment, violations)
        # Outlines mark the differences between the sides, so nothing else has one.
        self.stage.set_subject(replace(subject, actors=(), entries=(), copies=()))
        self.stage.show_moment(moment)

    def show_name(self, name: str, color: int) -> None:
        """Show the name and the color of the branch."""
        self._name.show_text(name)
        self._name.setToolTip(name)
        if color != self._color:
            self._color = color
            self._sign.setPixmap(branch_icon(self._theme, color).pixmap(16, 16))

    def show_note(self, note: str, *, has_line: bool) -> None:
        """Show the note of the branch.

        ``has_line`` is True if at least one of the two branches has a note. Both branches then get
        a line for notes, which keeps the two diagrams equally large.
        """
        self.note.show_text(" ".join(note.split()))
        self.note.setToolTip(note)
        self.note.setVisible(has_line)

    def show_differences(self, servers: frozenset[int], other: Moment) -> None:
        """Outline the servers and the entries that differ from the other branch."""
        self.canvas.set_highlighted(frozenset(map(PickedServer, servers)), "differences")
        self.logs.compare_with(
            {server: shown_log(host) for server, host in hosts_at(other).items()}
        )

    def show_selection(self, picked: Picked | None, *, message: bool) -> None:
        """Mark the selected server, message or log entry.

        If a message is selected, ``message`` says whether it belongs to this branch.
        """
        if isinstance(picked, PickedMessage) and not message:
            picked = None
        self.stage.set_selected(picked)

    def show_focus(self, *, has: bool, can_change: bool) -> None:
        """Show whether this side has the focus.

        If ``can_change`` is True, the user's actions change the branch with the focus. Recordings never
        change.
        """
        self._focus.setVisible(has and can_change)
        set_style_property(self, "focused", has)

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self._theme, self._color = theme, -1
        self.stage.set_theme(theme)

    # Focus

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        """Emit ``focus_wanted`` after a mouse click, or when this branch gets the focus."""
        by_key = isinstance(event, QFocusEvent) and event.gotFocus() and event.reason() in _BY_KEY
        if by_key or event.type() == QEvent.Type.MouseButtonPress:
            self.focus_wanted.emit()
        return False
