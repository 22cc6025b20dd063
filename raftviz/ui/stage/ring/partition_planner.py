"""Lets the user plan a partition in the cluster diagram, with the mouse or the keyboard."""

import attrs
from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QWidget

from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.stage.model.ring_order import ring_at
from raftviz.ui.stage.ring.planned_partition import Direction, PlannedPartition

HOW_TO_PARTITION = "Click a server to move it across the partition. Clients can reach both sides."


class PartitionBar(QFrame):
    """The bar below the diagram, with instructions and buttons for planning a partition."""

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self.setObjectName("caption")
        self.setAccessibleName("Partition")
        self.setToolTip("You can also type a server's number to move it to the other side.")
        self.cut = OptionButton("Cut the network (Enter)")
        self.cut.setProperty("primary", "true")
        self.cancel = OptionButton("Cancel")
        self.cancel.setToolTip("Leave the network as it is   Esc")
        self.direction = OptionButton("")
        self.direction.setToolTip(
            native_keys("Choose whether messages are lost in both directions or just one   Alt+X")
        )
        self._row = row_layout(None, self.direction, row_layout(None, None, self.cancel, self.cut))
        self.instruction = text_label(HOW_TO_PARTITION)
        self._column = column_layout(
            self, self.instruction, self._row, margins=(14, 8, 14, 8), spacing=6
        )
        for button in (self.cut, self.cancel, self.direction):
            # A click on a button does not move the focus away from the diagram. So the Enter key
            # still starts the partition.
            button.setFocusPolicy(Qt.FocusPolicy.TabFocus)

    def fit(self, width: int) -> int:
        """Put the buttons in two rows if they do not fit in one. Return the height for this width."""
        for direction in (QBoxLayout.Direction.LeftToRight, QBoxLayout.Direction.TopToBottom):
            self._row.setDirection(direction)
            self._column.invalidate()
            if self._column.minimumSize().width() <= width:
                break
        return self.heightForWidth(width) if self.hasHeightForWidth() else self.sizeHint().height()

    def show_plan(self, plan: PlannedPartition) -> None:
        """Show in which direction messages are lost.

        If both sides have servers, enable the cut button.
        """
        self.direction.setText(literal(f"Messages lost: {plan.direction_text}"))
        self.cut.setEnabled(plan.is_complete)


class PartitionPlanner(QObject):
    """Stores the partition that the user is planning.

    The diagram shows this partition as a preview.
    """

    toggled = Signal()
    """Emitted when the user starts or stops planning a partition."""
    changed = Signal()
    """Emitted when the preview of the partition has changed."""
    accepted = Signal(object)
    """Emitted when the user confirms the partition. The argument is the action that starts it."""

    def __init__(self, canvas: QWidget) -> None:
        super().__init__(canvas)
        self._canvas = canvas
        self._moment: Moment | None = None
        self._plan: PlannedPartition | None = None
        self.bar = PartitionBar(canvas)
        self.bar.hide()
        self.bar.cut.clicked.connect(self.accept)
        self.bar.cancel.clicked.connect(self.stop)
        self.bar.direction.clicked.connect(self.turn)

    @property
    def is_active(self) -> bool:
        """Whether the user is planning a partition."""
        return self._plan is not None

    @property
    def preview(self) -> PlannedPartition | None:
        """The planned partition.

        If no partition is planned, or one side has no servers, it is None.
        """
        return self._plan if self._plan is not None and self._plan.is_complete else None

    def show_moment(self, moment: Moment) -> None:
        """Remember which moment of the simulation the diagram shows.

        If this moment belongs to another session, cancel the planned partition.
        """
        before, self._moment = self._moment, moment
        if before is not None and before.history is not moment.history:
            self.stop()

    # Change the planned partition

    def begin(self, direction: Direction = Direction.BOTH, *, suggests: bool = True) -> None:
        """Start to plan a partition, with a suggestion for its two sides or with all servers on one side."""
        if self._moment is not None:
            state = self._moment.state
            host = leader_of(state.hosts)
            leader = 0 if host is None else host.id
            _, order = ring_at(self._moment, tuple(state.hosts))
            plan = PlannedPartition.of_network(state.network, order, leader)
            if not suggests and len(state.network.groups) != 2:
                plan = plan.with_sides((), state.hosts)
            self._set_plan(attrs.evolve(plan, direction=direction))
            self._canvas.setFocus()
            self.toggled.emit()

    def stop(self) -> None:
        """Cancel the planned partition."""
        if self.is_active:
            self._plan = None
            self.bar.hide()
            self._canvas.setFocus()
            self.changed.emit()
            self.toggled.emit()

    def accept(self) -> None:
        """Cut the network between the two planned sides. If one side has no servers, do nothing."""
        plan = self.preview
        if plan is not None:
            self.stop()
            self.accepted.emit(plan.action)

    def turn(self) -> None:
        """Change the direction in which messages are lost."""
        if self._plan is not None:
            self._set_plan(self._plan.with_next_direction())

    def move_server(self, server: int) -> None:
        """Move a server to the other side of the planned partition."""
        if self._plan is not None:
            self._set_plan(self._plan.with_server_moved(server))

    def divide(self, sides: tuple[tuple[int, ...], ...]) -> None:
        """Plan a partition with the two sides of a line that the user has drawn, if it has sides."""
        if sides:
            begins = not self.is_active
            plan = self._plan or PlannedPartition(frozenset(), frozenset())
            self._set_plan(plan.with_sides(*sides))
            if begins:
                self.toggled.emit()

    # Handle keyboard input

    def server_of(self, event: QKeyEvent) -> int | None:
        """Return the server whose number key was pressed.

        Return None for other keys, or if no partition is planned.
        """
        if self._plan is None or not event.text().isdecimal():
            return None
        server = int(event.text())
        return server if server in self._plan.first | self._plan.second else None

    def press_key(self, event: QKeyEvent) -> bool:
        """Handle a key: a number moves a server to the other side, and Enter cuts the network.

        Return False for all other keys.
        """
        server = self.server_of(event)
        if server is not None:
            self.move_server(server)
        elif self.is_active and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.accept()
        else:
            return False
        return True

    # Place the bar below the diagram

    @property
    def bar_height(self) -> int:
        """The height in pixels of the bar below the diagram.

        If the bar is hidden, the height is 0.
        """
        return 0 if self.bar.isHidden() else self.bar.height()

    def move_bar_to(self, parent: QWidget) -> None:
        """Show the bar at the bottom of a wider widget that contains the diagram."""
        self.bar.setParent(parent)
        self.bar.hide()

    def place_bar(self) -> None:
        """Place the bar at the bottom of the diagram, or of the widget to which it was moved."""
        room = (self.bar.parentWidget() or self._canvas).rect()
        height = self.bar.fit(room.width())
        self.bar.setGeometry(0, room.height() - height, room.width(), height)

    def _set_plan(self, plan: PlannedPartition) -> None:
        self._plan = plan
        self.bar.show()
        self.bar.show_plan(plan)
        self.place_bar()
        self.changed.emit()
