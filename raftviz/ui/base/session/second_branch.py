"""The second branch in a comparison of two branches.

One of the two branches has the focus, and the session controller always shows this branch.
Therefore, actions, *Selection* and undo need no special code for comparisons.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal
from PySide6.QtGui import QUndoCommand, QUndoStack

from raftviz.core.explain.history.branch_titles import branch_title
from raftviz.core.session.branch_simulator import MAX_EVENTS_A_TICK
from raftviz.core.session.selection import PickedMessage
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor, Edit
from raftviz.core.sim.history import Branch
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.selector import SessionSelector

if TYPE_CHECKING:
    from raftviz.core.compare.event_differences import Side
    from raftviz.core.session.linked_cursors import LinkedCursors


class Undoable(QUndoCommand):
    """Lets Qt's undo stack undo and redo one edit of the session.

    Qt also calls ``redo`` when the edit is added to the undo stack. This first call does
    nothing, because the edit is already done.
    """

    def __init__(self, edit: Edit) -> None:
        super().__init__(edit.title)
        self.edit = edit
        self._is_done = True

    @guarded
    def undo(self) -> None:
        self._is_done = False
        self.edit.undo()

    @guarded
    def redo(self) -> None:
        if not self._is_done:
            self.edit.redo()
        self._is_done = True


_EVENTS_PER_FRAME = 4_000
"""How many events of the two branches are compared per frame.

A higher number would slow down the window.
"""


class SecondBranch(QObject):
    """Keeps the second branch of a comparison at the same simulated time as the first branch.

    During a comparison, ``beside`` contains the current positions in both branches. The second
    branch can belong to a *guest*, which is another session that was opened only for the
    comparison.
    """

    changed = Signal()
    """Emitted when a comparison has started or ended, or when the other branch got the focus."""
    read_on = Signal()
    """Emitted when more events of the two branches were compared. There can be new differences."""

    def __init__(self, controller: SessionSelector, refresh: Callable[[], None]) -> None:
        """Create the object. ``refresh`` is a function that updates all panels."""
        super().__init__(controller)
        self._controller = controller
        self._refresh = refresh
        self._home: Session | None = None
        self._guest_stack: QUndoStack | None = None
        self._opened_at: Cursor | None = None
        """The position at which the user opened the comparison, until they change something in it."""
        self.beside: LinkedCursors | None = None
        self.way_back: Callable[[], object] | None = None
        """The function that shows what the user returns to by closing the comparison, if any."""

    # Start and end the comparison

    def start(self, branch: Branch, guest: Session | None = None) -> None:
        """Compare the current branch with another branch.

        ``guest`` is the session that contains ``branch``. If it is None, ``branch`` belongs to the
        session with the focus.
        """
        from raftviz.core.session.linked_cursors import LinkedCursors  # noqa: PLC0415 - only needed for comparisons

        controller = self._controller
        looked_at = controller.session
        self.stop()
        if guest is None and controller.session is not looked_at:
            # The user was looking at the second session of the previous comparison, so ``branch``
            # belongs to this session.
            guest = looked_at
        controller.pause()
        controller.show_status("")
        self._home, self._opened_at = controller.session, controller.session.cursor
        self.way_back = self._return_to_opening_time
        self.beside = LinkedCursors(controller.session, branch, guest)
        if guest is not None:
            self._guest_stack = QUndoStack(self)
            guest.on_edit = self._push_guest
        self.changed.emit()
        self._refresh()

    def _return_to_opening_time(self) -> None:
        session, opened_at = self._controller.session, self._opened_at
        if opened_at is None:
            return
        if session.branch is opened_at.branch:
            session.restore_cursor(opened_at)
        else:
            session.seek(opened_at.time_us)
        self._refresh()

    def show_saved(self) -> None:
        """If the session was opened from a file that compares two branches, start the comparison."""
        session = self._controller.session
        if session.compared is None or self.beside is not None:
            return
        other, is_right = session.compared, session.is_right
        self.start(other.branch, other if isinstance(other, Session) else None)
        self._opened_at = None  # The user has seen no time before this comparison.
        if is_right:
            self.swap()

    def stop(self) -> None:
        """End the comparison, and show only the branch with the focus.

        If this branch belongs to a guest, show the session that was open before the comparison.
        """
        beside, home = self.beside, self._home
        if beside is None or home is None:
            return
        controller = self._controller
        controller.pause()
        beside.close()
        self.beside = self._home = None
        if not beside.is_one_history:
            assert self._guest_stack is not None
            self._guest_stack.deleteLater()
            self._guest_stack = None
            controller.session = home
            self._leave_messages()
        self.changed.emit()
        self._refresh()

    def suspend(self) -> Callable[[], None]:
        """End the comparison. Return a function that starts it again while its session is open."""
        home = self._home or self._controller.session
        other, is_right = home.compared, home.is_right
        way_back, opened_at = self.way_back, self._opened_at

        def resume() -> None:
            home.compared, home.is_right = other, is_right
            self.show_saved()
            self.way_back, self._opened_at = way_back, opened_at

        self.stop()
        return resume

    # Undo

    @property
    def guest_stack(self) -> QUndoStack | None:
        """The undo stack of the session that was opened only for the comparison.

        If this session does not have the focus, this is None.
        """
        return self._guest_stack if self._controller.session is not self._home else None

    def bound(self, edit: Edit) -> Edit:
        """Return an edit that stores which branch of the comparison has the focus.

        When the user undoes or redoes this edit, the same branch gets the focus again. After an
        edit, closing the comparison keeps the displayed time, so that the edit stays in view.
        """
        self._opened_at = None
        return edit if self.beside is None else self.beside.bind_to_side(edit)

    def _push_guest(self, edit: Edit) -> None:
        if self._guest_stack is not None:
            self._guest_stack.push(Undoable(self.bound(edit)))

    # Move both branches in time

    def follow(self) -> None:
        """In a comparison, show the other branch at the same time as the branch with the focus."""
        beside, controller = self.beside, self._controller
        if beside is None:
            return
        beside.leave_hidden_branches()
        # After an undo, the other branch may have the focus. So update the open session.
        controller.session = beside.session
        playing = beside.session.playback.playing
        reached = beside.follow(MAX_EVENTS_A_TICK) if playing else beside.follow()
        if not reached and not playing and not beside.other.violations:
            name, ends = (
                branch_title(beside.other.history, beside.other.branch),
                beside.other.is_recording,
            )
            controller.show_status(
                f"“{name}” is a recording that ends before this point."
                if ends
                else (
                    f"“{name}” hasn't been simulated this far yet. Go to the same time again to keep simulating."
                )
            )
        self._read()

    def _read(self) -> None:
        """Compare some events of the two branches. Compare the remaining events while the window is idle."""
        if self.beside is not None and not self.beside.read(_EVENTS_PER_FRAME):
            self._controller.while_idle(self._read_while_idle)

    def _read_while_idle(self) -> None:
        self._read()
        self.read_on.emit()

    @property
    def state(self) -> tuple[object, ...]:
        """A value that changes if the other branch has a new event or if a new difference is found.

        If no branches are compared, the value is an empty tuple.
        """
        if self.beside is None:
            return ()
        other, comparison = self.beside.other, self.beside.comparison
        return other.branch, other.count, len(comparison), comparison.taken_back

    # Focus

    def look_from(self, kind: "Side") -> None:
        """Give the focus to the left or to the right branch of the comparison."""
        beside, controller = self.beside, self._controller
        if beside is None or kind is beside.focus:
            return
        beside.focus_side(kind)
        controller.session = beside.session
        if not beside.is_one_history:
            self._leave_messages()
        self.changed.emit()
        self._refresh()

    def _leave_messages(self) -> None:
        """If a message is selected, clear the selection.

        The other session does not contain this message.
        """
        if isinstance(self._controller.selected, PickedMessage):
            self._controller.select(None)

    def swap(self) -> None:
        """Exchange the left and the right branch of the comparison."""
        if self.beside is not None:
            self.beside.swap()
            self.changed.emit()
            self._refresh()
