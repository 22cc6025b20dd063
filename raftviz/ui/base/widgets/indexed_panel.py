"""Base classes of panels that collect data about all events of a branch."""

from abc import abstractmethod
from collections.abc import Callable
from typing import Generic, TypeVar

import attrs
from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QGridLayout, QLabel, QStackedLayout, QWidget

from raftviz.core.session.branch_index import SLICE, BranchIndex, Indexes
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.ui.base.widgets.panel import View

Index = TypeVar("Index", bound=BranchIndex)


class IndexedView(View, Generic[Index]):
    """Base class of a panel that collects data about all events of a branch.

    The panel reads a long history in parts, so that the window stays responsive.
    """

    SLICE = SLICE

    def __init__(self, make: Callable[[History], Indexes[Index]]) -> None:
        """Create the panel. ``make`` creates the object that collects the data of a history."""
        super().__init__()
        self._make = make
        self._session: Session | None = None
        self._moment: Moment | None = None
        self._indexes: Indexes[Index]
        self._known_branch: Branch | None = None
        self._is_hidden = False
        self._next_slice = QTimer(self, singleShot=True)
        self._next_slice.timeout.connect(self._renew)

    def show_session(self, session: Session) -> None:
        """Show the data of a session, at the displayed time."""
        self._session = session
        if self._is_hidden:
            self._current_moment(session)
        else:
            self._renew()

    def show_seen(self, *, seen: bool) -> None:
        """While the panel is hidden, do not read events, so that the visible panels are ready sooner."""
        was_hidden, self._is_hidden = self._is_hidden, not seen
        if not seen:
            self._next_slice.stop()
        elif was_hidden:
            self._renew()

    def _renew(self) -> None:
        """Read more events of the session, and update the panel, unless this will happen soon anyway."""
        if self._session is not None and not (self._is_hidden or self._next_slice.isActive()):
            self._read(self._current_moment(self._session))

    def _current_moment(self, session: Session) -> Moment:
        moment = session.moment
        if self._moment is None or moment.history is not self._moment.history:
            self._indexes = self._make(moment.history)
            self._reset()
        self._moment = moment
        return moment

    def _read(self, moment: Moment) -> None:
        """Read the next events of the branch, and show how many events have been read.

        If all events have been read, show the collected data instead.
        """
        moment = self._without_hidden_events(moment)
        index = self._read_slice(moment)
        if index is not None:
            self._show_moment(moment, index)
            return
        self._show_progress(self._indexes.progress_text(moment.branch))
        self._next_slice.start(0)

    def _read_slice(self, moment: Moment) -> Index | None:
        return self._indexes.read_on(moment.branch, self.SLICE)

    def _without_hidden_events(self, moment: Moment) -> Moment:
        """Return ``moment.known``. If possible, use the previous branch again, because it has an index."""
        before = self._known_branch
        if before and before.parent is moment.branch and len(before) == moment.known_count:
            return attrs.evolve(moment, branch=before)
        known = moment.known
        self._known_branch = None if known is moment else known.branch
        return known

    def _reset(self) -> None:
        """Reset the panel before it shows another session."""

    @abstractmethod
    def _show_moment(self, moment: Moment, index: Index) -> None:
        """Show the data for this moment. ``index`` contains the data of the complete branch."""

    @abstractmethod
    def _show_progress(self, text: str) -> None:
        """Show a text that says how many events of the branch have been read."""


class IndexedPage(IndexedView[Index]):
    """Base class of panels that read all events of a branch and show the result on one page.

    If there is no result, the panel shows a text instead of the page.
    """

    EMPTY = ""
    """The text that the panel shows if it has no data yet. It says how the user can get data."""

    def _lay_out(
        self, page: QWidget, *, above: QWidget | None = None, button: QWidget | None = None
    ) -> None:
        """Arrange the widgets of the panel.

        ``above`` is shown above the page, and ``button`` to the right of the page.
        """
        self._empty = QLabel(self.EMPTY)
        self._empty.setProperty("tone", "muted")
        self._empty.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._empty.setWordWrap(True)
        self._stack = QStackedLayout()
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 0, 0, 2)
        grid.setSpacing(0)
        grid.addLayout(self._stack, 1, 0)
        grid.setRowStretch(1, 1)
        if above is not None:
            above.setContentsMargins(14, 4, 14, 0)
            grid.addWidget(above, 0, 0)
        if button is not None:
            grid.addWidget(button, 0, 1, 2, 1, Qt.AlignmentFlag.AlignTop)
        # Add the pages only after the stack has a parent. Otherwise, Qt would show each page in a
        # separate window.
        self._stack.addWidget(self._empty)
        self._stack.addWidget(page)

    def _show_page(self, *, filled: bool) -> None:
        self._empty.setText(self.EMPTY)
        self._stack.setCurrentIndex(1 if filled else 0)

    def _show_progress(self, text: str) -> None:
        self._empty.setText(text)
        self._stack.setCurrentIndex(0)
