"""Keeps the tabs of panels from overflowing: tabs without room are in a menu at the end of their bar."""

from functools import partial

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtWidgets import QMainWindow, QMenu, QTabBar, QToolButton

from raftviz.ui.base.qt.qt_guard import guarded

_CHANGES = (QEvent.Type.Resize, QEvent.Type.Show, QEvent.Type.FontChange, QEvent.Type.StyleChange)
_GAP_PX = 8
"""The distance between the button and the right end of the tab bar."""


class TabOverflow(QObject):
    """Gives each tab bar of a window a ``MoreTabsButton``. Qt creates these bars when it needs them."""

    def __init__(self, window: QMainWindow) -> None:
        super().__init__(window)
        self._recent: list[str] = []
        window.installEventFilter(self)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Fit the tabs after each change of the layout, because Qt does not report new tabs."""
        if event.type() in (QEvent.Type.LayoutRequest, QEvent.Type.Show):
            directly = Qt.FindChildOption.FindDirectChildrenOnly
            for bar in watched.findChildren(QTabBar, options=directly):
                if not bar.isHidden():
                    (bar.findChild(MoreTabsButton) or MoreTabsButton(bar, self._recent)).fit()
        return False


class MoreTabsButton(QToolButton):
    """Hides the tabs for which a bar has no room, and offers them in a menu.

    The current tab and the most recently used tabs stay visible. ``recent`` has the titles of the used
    tabs, the latest first. All bars of a window share this list.
    """

    def __init__(self, bar: QTabBar, recent: list[str]) -> None:
        super().__init__(bar)
        self._recent = recent
        self._fitted: object = None
        self.setObjectName("more-tabs")
        self.setText("More…")
        self.setAccessibleName("More panels")
        self.setToolTip("Show the other open panels")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        self.setMenu(QMenu(self))
        self.menu().aboutToShow.connect(self._fill_menu)
        bar.currentChanged.connect(self.fit)
        bar.installEventFilter(self)

    @property
    def _bar(self) -> QTabBar:
        bar = self.parent()
        assert isinstance(bar, QTabBar)
        return bar

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if event.type() in _CHANGES:
            self._fitted = None
        # When a panel closes, Qt selects another tab without a signal. It only paints the bar.
        if event.type() in (*_CHANGES, QEvent.Type.Paint):
            self.fit()
        return False

    def fit(self) -> None:
        """Show as many tabs as the bar has room for."""
        bar = self._bar
        titles, current = [bar.tabText(at) for at in range(bar.count())], bar.currentIndex()
        if not titles or self._fitted == (titles, current, self._hidden()):
            return
        recent = self._recent
        order = [*recent, *titles]
        if current < 0:  # The only visible tab was closed.
            bar.setCurrentIndex(titles.index(min(titles, key=order.index)))
            return
        recent[:] = dict.fromkeys([titles[current], *recent])
        others = sorted(set(range(len(titles))) - {current}, key=lambda at: order.index(titles[at]))
        for at in self._hidden():
            bar.setTabVisible(at, True)  # noqa: FBT003 - Qt has no keyword
        bar.setElideMode(Qt.TextElideMode.ElideNone)
        size = self.sizeHint()
        overflows, left = self._width() > bar.width(), bar.width() - size.width() - _GAP_PX
        while overflows and others and self._width() > left:
            bar.setTabVisible(others.pop(), False)  # noqa: FBT003 - Qt has no keyword
        # This call also scrolls the bar back, which Qt forgets when it hides a tab.
        modes = Qt.TextElideMode
        bar.setElideMode(modes.ElideRight if self._width() > bar.width() else modes.ElideNone)
        self._fitted = (titles, current, self._hidden())
        tab = bar.tabRect(current)
        self.setGeometry(left, tab.top(), size.width(), tab.height() - 2)
        self.setVisible(bool(self._hidden()))
        bar.update()

    def _hidden(self) -> list[int]:
        bar = self._bar
        return [at for at in range(bar.count()) if not bar.isTabVisible(at)]

    def _width(self) -> int:
        """Return the width of the visible tabs."""
        bar = self._bar
        return sum(bar.tabRect(at).width() for at in range(bar.count()) if bar.isTabVisible(at))

    def _fill_menu(self) -> None:
        menu = self.menu()
        menu.clear()
        for at in self._hidden():
            menu.addAction(self._bar.tabText(at), partial(self._bar.setCurrentIndex, at))
