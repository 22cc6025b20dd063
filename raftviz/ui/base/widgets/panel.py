"""The base class of panels, and a placeholder for panels that have not been shown yet."""

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QScrollArea, QWidget

from raftviz.core.session.session import Session
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import without_reader_events
from raftviz.ui.base.qt.restyling import restyle_if_stale
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.layouts import column_layout


class View(QWidget):
    """Base class of panels that show a session.

    A panel emits the following signals for what the window does for all panels. ``panel_table``
    connects them.
    """

    event_wanted = Signal(int)
    """Emitted with the number of an event to which the user wants to go."""
    seek_wanted = Signal("qlonglong")  # type: ignore[arg-type]  # times in µs can exceed 32 bits
    """Emitted with a time in µs to which the user wants to go."""
    return_wanted = Signal(object)
    """Emitted with a ``Moment`` of the shown branch to which the user wants to go back."""
    picked = Signal(object)
    """Emitted with an object that the user selects, such as a message."""
    rule_wanted = Signal(str)
    """Emitted with the id of a rule to show in the rule book."""
    word_wanted = Signal(str)
    """Emitted with a word to look up in the glossary."""
    said = Signal(str)
    """Emitted with a sentence for the status bar."""

    follows_time = False
    """Whether the panel also changes between two events, for example because it shows a countdown.
    """

    def show_session(self, session: Session) -> None:
        """Show the data of a session, at the displayed time.

        The window calls this method after each event, after each edit, and when the user goes to
        another time. If ``follows_time`` is True, the window also calls this method for each frame
        of playback.
        """
        raise NotImplementedError

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        raise NotImplementedError

    def look_at(self, thing: object) -> None:
        """Show details about ``thing``, such as a rule or an event. By default, do nothing."""

    def show_seen(self, *, seen: bool) -> None:
        """React when the panel is shown or hidden.

        A panel that highlights objects in other panels must remove the highlights when it is
        hidden.
        """

    def let_go(self) -> None:
        """Stop timers and other background work. The window calls this method when it closes."""


class _PanelPage(QWidget):
    """Holds a panel in a scroll area, which scrolls only if the panel cannot become lower.

    By default, Qt gives a panel with wrapped text its preferred height. A panel that scrolls its own
    contents would then have two scroll bars.
    """

    def __init__(self, area: QScrollArea) -> None:
        super().__init__()
        self.column = column_layout(self, margins=0)
        area.setWidget(self)
        area.setWidgetResizable(True)
        area.setFocusPolicy(Qt.FocusPolicy.NoFocus)

    @guarded(default=0)
    def heightForWidth(self, width: int) -> int:
        view = item.widget() if (item := self.column.itemAt(0)) else None
        layout = view.layout() if view else None
        return layout.totalMinimumHeightForWidth(width) if layout else 0


def shrinking_area(contents: QWidget) -> QScrollArea:
    """Return an area that scrolls only if its contents cannot become smaller."""
    area = QScrollArea()
    _PanelPage(area).column.addWidget(contents)
    return area


class LazyPanel(QWidget):
    """A placeholder that creates its panel with ``make`` when the panel is first shown."""

    def __init__(self, name: str, make: Callable[[], View]) -> None:
        super().__init__()
        self._make = make
        self._session: Session | None = None
        self._theme: Theme | None = None
        self._dressed: Theme | None = None
        self.is_seen = False
        self.page: QWidget | None = None
        """The parent of the panel, which exists when ``make`` is called.

        Qt styles a widget again whenever an ancestor gets a parent. So a large panel begins in this widget.
        """
        self.view: Any = None
        """The panel, which is a ``View``, or None if it was never shown.

        The class of the panel is imported only when the panel is first shown. Therefore, the type
        checker does not know it.
        """
        self.setAccessibleName(name)

    def show_session(self, session: Session) -> None:
        """Update the panel. A hidden panel is updated only after another session was opened."""
        is_other, self._session = session is not self._session, session
        if self.view is not None and (self.is_seen or is_other):
            self.view.show_session(session)

    def show_time(self, session: Session) -> None:
        """If the panel is visible and its ``follows_time`` is True, update it during playback."""
        if self.view is not None and self.view.follows_time and self.is_seen:
            self.view.show_session(session)

    def set_theme(self, theme: Theme) -> None:
        """Set the theme. If the panel is hidden, apply the theme when the panel appears."""
        self._theme = theme
        self._update_view()

    def set_seen(self, seen: bool) -> None:  # noqa: FBT001 - a setter
        """Create the panel when it is first shown. Update it whenever it is shown or hidden."""
        self.is_seen = seen
        if seen:
            restyle_if_stale(self)
        if seen and self.view is None:
            with without_reader_events():
                self._create_view()
        self._update_view()
        if self.view is not None:
            self.view.show_seen(seen=seen)

    def open(self) -> None:
        """Create the panel if it does not exist yet, even if the window is hidden."""
        if not self.is_seen:
            self.set_seen(True)

    def let_go(self) -> None:
        """Stop the background work of the panel. The window calls this method when it closes."""
        if self.view is not None:
            self.view.let_go()

    def _create_view(self) -> None:
        scrolled = QScrollArea(self)
        self.page = page = _PanelPage(scrolled)
        self.view = self._make()
        page.column.addWidget(self.view)
        column_layout(self, scrolled, margins=0)
        # Without this call, Qt would show the new panel too late, after other pending events.
        scrolled.show()
        self.setFocusProxy(self.view)

    def _update_view(self) -> None:
        view = self.view
        if view is None or not self.is_seen:
            return
        if self._theme is not None and self._theme is not self._dressed:
            self._dressed = self._theme
            view.set_theme(self._theme)
        if self._session is not None:
            view.show_session(self._session)
