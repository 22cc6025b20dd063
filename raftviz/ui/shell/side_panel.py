"""Shows the inspector while something is selected, and the story otherwise."""

from PySide6.QtCore import QObject

from raftviz.ui.shell.window_parts import WindowParts


class SidePanel(QObject):
    """Switches between the tabs of the story and the inspector. Other panels stay in front."""

    def __init__(self, window: WindowParts) -> None:
        super().__init__(window)
        self._window = window
        self._has_switched = False
        """Whether the inspector is in front because of the selection, and not because the user chose it."""
        window.context.session.selection_changed.connect(self.follow_selection)
        window.docks["story"].visibilityChanged.connect(self._forget)

    def start(self) -> None:
        """After a change of the layout, show the right one of the two panels, whichever was in front."""
        self._has_switched = True
        self.follow_selection()

    def follow_selection(self) -> None:
        """Bring the story or the inspector to the front, if the other one is there."""
        window = self._window
        story, inspector = window.docks["story"], window.docks["inspector"]
        is_selected = window.context.session.selected is not None
        old, new = (story, inspector) if is_selected else (inspector, story)
        is_tab = new in window.tabifiedDockWidgets(old) and not new.isHidden()
        if is_tab and not old.visibleRegion().isEmpty() and (is_selected or self._has_switched):
            new.raise_()
            self._has_switched = is_selected
        elif not is_selected:
            self._has_switched = False

    def _forget(self, is_seen: bool) -> None:  # noqa: FBT001 - a slot
        if is_seen:
            self._has_switched = False
