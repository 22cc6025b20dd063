"""The docks of the window: movable areas that contain one panel each.

Each panel is on a *card*, which is a frame with rounded corners.
"""

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QMoveEvent, QResizeEvent
from PySide6.QtWidgets import QDockWidget, QFrame, QLabel, QMainWindow, QSizePolicy, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout

GAP, SEPARATOR = 6, 6
"""The distance in pixels between a card and the edge of the window, and between two docks."""


def _card(page: QWidget, *contents: QWidget, margin: int = 0) -> QFrame:
    """Return a frame with widgets from top to bottom. The first widget gets all remaining room."""
    frame = QFrame(page)
    frame.setProperty("card", "true")
    column_layout(frame, (contents[0], 1), *contents[1:], margins=margin, spacing=margin)
    return frame


def dock_name(id_: str) -> str:
    """Return the object name of a panel's dock. Qt uses this name to save the dock's position."""
    return f"dock-{id_}"


class Dock(QDockWidget):
    """An area of the window with one panel. The user can move this area and hide it."""

    opened = Signal()
    """Emitted after a closed dock has opened because the user has asked for it."""

    def __init__(
        self,
        id_: str,
        title: str,
        view: QWidget,
        *below: QWidget,
        parent: QMainWindow,
        margin: int = 2,
        stretches: bool = False,
    ) -> None:
        """Create the dock of the panel ``view``, with the widgets in ``below`` under the panel.

        If ``stretches`` is True, the dock gets the room that other docks do not need.
        """
        super().__init__(title, parent)
        self.setObjectName(dock_name(id_))
        self.view = view
        self._cover: QLabel | None = None
        # Give each widget its parent at once. With a new parent, Qt styles all its children again.
        page = QWidget(self)
        self.card = _card(page, view, *below, margin=margin)
        self._around = column_layout(page, self.card, margins=0)
        self.setWidget(page)
        if not stretches:
            self.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Maximum)
        self.show_handle(shown=False)

    def open(self) -> None:
        """Show the dock in front of the other tabs."""
        if self.isHidden():
            self.show()
            self.opened.emit()
        self.raise_()

    def cover(self, text: str) -> None:
        """Show a text instead of the panel, which keeps its room. After an empty text, show the panel."""
        if self._cover is None and text:
            self._cover = text_label(tone="muted")
            self._cover.setAlignment(Qt.AlignmentFlag.AlignCenter)
            self._cover.setMargin(16)
            self._cover.setParent(self.card)
            self._cover.resize(self.card.size())
            self.card.installEventFilter(self)
            policy = self.view.sizePolicy()
            policy.setRetainSizeWhenHidden(True)
            self.view.setSizePolicy(policy)
        if self._cover is not None and text != self._cover.text():
            self._cover.setText(text)
            self._cover.setVisible(bool(text))
            self.view.setHidden(bool(text))

    def show_handle(self, *, shown: bool) -> None:
        """Show or hide the title bar, which the user needs to move or close the dock."""
        # Qt shows a floating dock again for each new title bar, which can lead back to this method.
        if shown == (self.titleBarWidget() is None):
            return
        if shown:
            self.setTitleBarWidget(None)  # type: ignore[arg-type]  # None restores Qt's title bar
            return
        empty = QWidget(self)
        # Without a layout, the preferred height of the empty widget would be -1. The dock would
        # then be one pixel too small.
        column_layout(empty, margins=0)
        empty.setFixedHeight(0)
        self.setTitleBarWidget(empty)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        """Keep the cover as large as the card."""
        if self._cover is not None and event.type() == QEvent.Type.Resize:
            self._cover.resize(self.card.size())
        return False

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._keep_from_edges()

    @guarded
    def moveEvent(self, event: QMoveEvent) -> None:
        super().moveEvent(event)
        self._keep_from_edges()

    def _keep_from_edges(self) -> None:
        """If the dock touches an edge of the window, leave a gap between the edge and the panel."""
        window, place = self.parent(), self.geometry()
        if not isinstance(window, QMainWindow) or (place.x() < 0 and not self.isFloating()):
            # If a dock is hidden behind another tab, Qt gives it a negative position. Then its
            # edges do not matter.
            return
        has_tab = any(not other.isHidden() for other in window.tabifiedDockWidgets(self))
        has_title = self.titleBarWidget() is None
        at_edges = (
            place.left() == 0,
            not has_tab and not has_title and not self.isFloating(),
            place.right() >= window.width() - 1,
            False,  # The window has a status bar or a margin there.
        )
        self._around.setContentsMargins(*(GAP if at_edge else 0 for at_edge in at_edges))
