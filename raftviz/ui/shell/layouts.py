"""The window's layouts: Explore, Lesson and Presenter.

If the window is not high enough, the logs and the timeline share one area with tabs. Therefore, the
Explore and Lesson layouts are saved twice: with and without these tabs.
"""

from collections.abc import Callable
from time import monotonic

from PySide6.QtCore import QByteArray, QSize, Qt

from raftviz.ui.classes.plans import ClassPlans
from raftviz.ui.common.layout_names import EXPLORE, LESSON, PRESENTER
from raftviz.ui.common.screens import place
from raftviz.ui.common.theme import Theme
from raftviz.ui.lessons.controller import LessonController
from raftviz.ui.shell.docks import (
    new_state,
    open_panels,
    raise_overlays,
    resize_docks,
    restore_state,
    save_state,
)
from raftviz.ui.shell.layout_repair import dock_missing_panels, reopen_lost_panels
from raftviz.ui.shell.presenter_mode import PresenterMode
from raftviz.ui.shell.step_panels import StepPanels
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.widgets.dock import SEPARATOR

_ACROSS, _DOWN = Qt.Orientation.Horizontal, Qt.Orientation.Vertical

_CLUSTER_SHARE, _LOWEST_CLUSTER = 0.45, 320
"""The minimum size of the cluster diagram.

The width is a fraction of the window's width, and the height is in pixels.
"""

# Default sizes in pixels at normal text size. The cluster gets the remaining room.
_BESIDE_WIDTH, _LESSON_WIDTH = 380, 600
_LOGS_HEIGHT, _TIMELINE_HEIGHT, _JOINED_HEIGHT = 178, 200, 192
_JOINED_SHARE = 0.27
"""The maximum height of the logs and of the timeline, as a fraction of the window's height."""
_LESSON_SHARE = 0.4
"""The maximum width of the panel with a lesson, as a fraction of the window's width."""

_LARGEST, _SCREEN_SHARE = QSize(1600, 1000), 0.9
"""The default size of the window in pixels, and its maximum size as a fraction of the screen."""

MOVED_PANELS = (
    "The panels have new positions, because this version of raftviz arranges them differently. "
    "The same panels are open as before."
)
"""The message after an update from a version with other layouts."""

_LOW_HEIGHT = 900
"""In a window below this height in pixels, the logs and the timeline share one area with tabs."""


def first_size(available: QSize) -> QSize:
    """Return the default size of the window on a screen with this size."""
    most = QSize(int(available.width() * _SCREEN_SHARE), int(available.height() * _SCREEN_SHARE))
    return most.boundedTo(_LARGEST)


class Layouts:
    """Switches between the layouts of the window, and restores the panel sizes that the user chose.

    Changes to the Presenter layout are not saved.
    """

    def __init__(self, window: WindowParts, wear: Callable[[Theme | None], None]) -> None:
        """Create the controller. ``wear`` is an argument of ``PresenterMode``."""
        self._window = window
        self._step_panels = StepPanels(window)
        self.presenter = PresenterMode(
            window, wear, self._step_panels.put_back, self.leave_presenter
        )
        self.text_scale = 1.0
        """The text size as a factor of the normal size."""
        self._preferences = window.context.preferences
        self._left: dict[str, QByteArray] = {}
        self._former_panels: dict[str, set[str]] = {}
        """For each layout of an earlier version of raftviz, the ids of the panels that were open."""
        self._unchecked: dict[str, QByteArray] = {}
        """The saved layouts in which a slide may have closed panels."""
        self._before_comparison: QByteArray | None = None
        """The positions of the panels before the current comparison of branches.

        If no comparison is shown, or if the comparison does not hide the panels, this is
        None.
        """
        self._compares_in_presenter = False
        self._arranged = EXPLORE
        self._low = self._shown = False
        self._saved: dict[str, QByteArray] | None = None
        """The layouts of a maximized window, until the desktop has given the window its full size."""
        self._shown_s = 0.0
        self._roomy: QByteArray | None = None
        """The last layout in which the cluster diagram was larger than its minimum size."""
        self._beside, self._squeezed = _BESIDE_WIDTH, False
        """The width in pixels of the panels beside the cluster.

        ``_squeezed`` is True while the cluster has its minimum width.
        """
        self._by_scale: dict[float, tuple[object, QByteArray, int]] = {}
        """For each text size, the last layout and the width of the panels beside the cluster."""
        self._text_scales: dict[str, float] = {}
        """For each layout, the text size that the window had when the sizes of the panels were
        chosen.
        """
        self._named: tuple[str, ...] = ()
        """The ids of the panels that belong to the current step of a lesson."""

    @property
    def name(self) -> str:
        """The name of the current layout."""
        return PRESENTER if self.presenter.showing else self._arranged

    @property
    def _has_user_layout(self) -> bool:
        """Whether the panels have the positions that the user chose.

        Only such a layout may be saved, or adapted to the size of the window or of the
        text.
        """
        return self._shown and not self.presenter.showing and self._before_comparison is None

    @property
    def _key(self) -> str:
        return _key(self._arranged, low=self._low)

    def choose(self, name: str) -> None:
        """Switch to a layout. If this layout is already active, restore its default sizes and positions."""
        if (name == PRESENTER) != self.presenter.showing:
            self.presenter.toggle()
        if name == PRESENTER:
            return
        # A comparison hides the panels. So end the comparison first. Otherwise, the layout would be
        # saved without the panels.
        self._window.context.session.comparing.stop()
        if name == self._arranged:
            self._left.pop(self._key, None)
        else:
            self._keep()
            self._arranged = name
        self._wear()
        self._show_step()

    def reset(self) -> None:
        """Reset all layouts to their defaults."""
        self._left.clear()
        self._by_scale.clear()
        self.choose(self._arranged)

    def _keep(self) -> None:
        self._step_panels.put_back()
        if self._has_user_layout:
            self._left[self._key] = save_state(self._window)

    def follow_lesson(self) -> None:
        """Show the panel with the open lesson.

        If the Explore layout is active, switch to the Lesson layout.
        """
        if self.name == EXPLORE:
            self.choose(LESSON)
        self._window.docks["lessons"].show()
        self._window.docks["lessons"].raise_()

    def show_for_step(self, panels: tuple[str, ...]) -> None:
        """Show the open lesson, and the panels that the current step of the lesson needs."""
        self._named = panels
        if self._shown and self._before_comparison is None:
            self._step_panels.show(panels)
            if self.presenter.showing:
                self._size_below()  # The text is larger than before the presenter mode.

    def show_slide(self) -> None:
        """Show the title and the panels of the current slide."""
        show = self._window.context.get(ClassPlans).show
        if self.presenter.showing:
            self._step_panels.put_back()
            self.presenter.arrange()
        moment = show.shown.moment if show and show.shown and show.is_visible else None
        if moment is not None:
            self.show_for_step(moment.panels)
            if moment.prediction is None:
                self._window.docks["inspector"].raise_()  # instead of the list of lessons
        elif self._window.context.get(LessonController).run is not None:
            self._show_step()
        else:  # The panels of the previous slide are no longer needed.
            self._named = ()
            self._step_panels.put_back()

    def _show_step(self) -> None:
        """Show the panels of the current lesson step again, because the layout has changed."""
        if self._named:
            self.show_for_step(self._named)

    def leave_presenter(self) -> None:
        """After the presenter mode, adapt the panels to the window size and to the lesson step."""
        if self._before_comparison is not None and self._compares_in_presenter:
            # When the presenter mode ended, all panels became visible. Hide them for the comparison.
            self.enter_comparison()
        self.fit()
        self._show_step()

    def leave_lesson(self) -> None:
        """After a lesson, switch from the Lesson layout back to the Explore layout."""
        self._named = ()
        self._step_panels.put_back()
        if self.name == LESSON:
            self.choose(EXPLORE)

    def enter_comparison(self) -> None:
        """Hide all panels for a comparison of branches, and store the positions of the panels."""
        window = self._window
        self._compares_in_presenter = self.presenter.showing
        self._step_panels.put_back()
        self._before_comparison = save_state(window)
        window.pages.show()
        last = window.docks["inspector"]
        for dock in (window.cluster_dock, *window.docks.values()):
            dock.setVisible(dock is last)
        # If the user opens a panel beside the comparison, the panel gets the width of the
        # inspector.
        resize_docks(window, [last], [round(_BESIDE_WIDTH * self.text_scale)], _ACROSS)
        last.hide()

    def leave_comparison(self) -> None:
        """After a comparison of branches, show the panels as they were before the comparison."""
        window = self._window
        if self.presenter.showing and not self._compares_in_presenter:
            # The presenter mode started during the comparison, when the panels were hidden. So end
            # the presenter mode now. If it ended later, it would hide the panels again.
            self.presenter.toggle()
        window.pages.hide()
        assert self._before_comparison is not None
        restore_state(window, self._before_comparison)
        self._before_comparison = None
        self.fit()
        self._show_step()
        window.canvas.setFocus()

    def _wear(self) -> None:
        if not self._shown:  # Before the window is shown, its final size is unknown.
            return
        self._step_panels.put_back()
        self._roomy = None  # It belongs to the previous layout.
        left = self._left.get(self._key)
        if left is None or not restore_state(self._window, left):
            restore_state(
                self._window, new_state(beside_all=self._arranged == LESSON, joined=self._low)
            )
            if self._arranged == LESSON:
                self._window.docks["lessons"].raise_()
            self._size_docks()
            self._open_former_panels()
        elif self._unchecked.get(self._key) is left:
            reopen_lost_panels(self._window, self._arranged)
        dock_missing_panels(self._window)
        # No menu can show the cluster diagram again. So always show it, even if the saved layout
        # does not contain it.
        self._window.cluster_dock.show()
        self._fit_text()
        self._limit_cluster()

    def _open_former_panels(self) -> None:
        """Open the panels that the user had open in an earlier version of raftviz."""
        panels = self._former_panels.pop(self._arranged, None)
        if panels:
            for id_, dock in self._window.docks.items():
                dock.setVisible(id_ in panels)
            self._window.context.session.show_status(MOVED_PANELS)

    def _size_docks(self) -> None:
        """Set the default sizes of the panels. The cluster diagram gets the remaining room."""
        window, scale = self._window, self.text_scale
        docks, wide = window.docks, _BESIDE_WIDTH
        if self._arranged == LESSON:
            wide = min(_LESSON_WIDTH, round(_LESSON_SHARE * window.width()))
        self._beside = round(wide * scale)
        resize_docks(window, [docks["inspector"]], [self._beside], _ACROSS)
        self._size_below()

    def _size_below(self) -> None:
        """Set the default heights of the logs and the timeline."""
        window = self._window
        below = {"logs": _LOGS_HEIGHT, "timeline": _TIMELINE_HEIGHT}
        if self._low:
            below = dict.fromkeys(below, _JOINED_HEIGHT)
        most = _JOINED_SHARE * window.height()
        heights = [round(min(height * self.text_scale, most)) for height in below.values()]
        resize_docks(window, [window.docks[panel] for panel in below], heights, _DOWN)

    def _fit_text(self) -> None:
        """If the current panel sizes were chosen for another text size, use the default panel sizes."""
        if self._text_scales.get(self._key, self.text_scale) != self.text_scale:
            self._size_docks()
        self._text_scales[self._key] = self.text_scale

    def _limit_cluster(self) -> None:
        """Set the minimum size of the cluster diagram for the current size of the window."""
        card = self._window.cluster_dock.card
        layout = card.layout()
        assert layout is not None
        high = max(_LOWEST_CLUSTER, layout.minimumSize().height())
        card.setMinimumSize(round(_CLUSTER_SHARE * self._window.width()), high)

    # React to changes of the window size and the text size

    def fit(self) -> None:
        """Adapt the layout to the size of the window.

        If the window is not high enough, the logs and the timeline share one area with
        tabs.
        """
        window = self._window
        if self.presenter.showing:
            self._limit_cluster()
            self.presenter.fit()
        if not self._has_user_layout:
            return
        if self._saved is not None and monotonic() - self._shown_s < _ENLARGE_S:
            self._restore_at_full_size(self._saved)
            return
        is_low = self._is_low()
        self._fit_beside()
        card = window.cluster_dock.card
        if card.height() > card.minimumHeight() and not self._step_panels.has_changed_docks:
            self._roomy = save_state(window)
        if is_low == self._low:
            self._fit_text()
            return
        # Some panels may already be too small. So save the last layout in which all panels were
        # large enough.
        if self._roomy is not None:
            self._left[self._key] = self._roomy
        self._low = is_low
        own = [dock for dock in window.docks.values() if dock not in self._step_panels.opened]
        in_front = [dock for dock in own if not dock.visibleRegion().isEmpty()]
        self._wear()
        for dock in in_front:
            dock.show()
            dock.raise_()
        self._show_step()
        raise_overlays(window)

    def _restore_at_full_size(self, saved: dict[str, QByteArray]) -> None:
        """Restore the layouts again, because the desktop has enlarged the window after its start."""
        layout = self._window.layout()
        assert layout is not None
        layout.setGeometry(
            self._window.rect()
        )  # Otherwise, Qt would scale the panels to the old size.
        self._saved, self._low = None, self._is_low()
        self._left |= saved
        self._wear()
        self._show_step()

    def _fit_beside(self) -> None:
        """Restore the width of the panels beside the cluster, if the window is wide enough."""
        window, was_squeezed = self._window, self._squeezed
        dock = window.cluster_dock
        self._squeezed = dock.card.width() <= dock.card.minimumWidth()
        self._limit_cluster()
        if was_squeezed or self._squeezed:
            resize_docks(window, [window.docks["inspector"]], [self._beside], _ACROSS)
        elif (beside := window.width() - dock.width() - SEPARATOR) > 0:
            self._beside = beside  # A panel is open beside the cluster, so remember its width.

    def _is_low(self) -> bool:
        window = self._window
        return window.height() < _LOW_HEIGHT * self.text_scale

    def leave_scale(self, scale: float) -> None:
        """Before a change of the text size, store the panel sizes for the old text size."""
        if not self._has_user_layout:
            return
        self._step_panels.put_back()
        self._by_scale[scale] = (self._arrangement(), save_state(self._window), self._beside)

    def enter_scale(self, scale: float) -> None:
        """After a change of the text size, restore the panel sizes for the new text size.

        If the user has changed the layout since the text last had this size, use the
        default sizes.
        """
        if not self._has_user_layout:
            return
        self.fit()
        arrangement, state, beside = self._by_scale.get(scale, (None, None, 0))
        if state is not None and arrangement == self._arrangement():
            restore_state(self._window, state)
            self._beside = beside
        self._show_step()

    def _arrangement(self) -> object:
        """Return the window size and the positions of the panels, to detect changes by the user."""
        window = self._window
        docks = window.docks.values()
        places = [(d.isHidden(), d.isFloating(), window.dockWidgetArea(d)) for d in docks]
        return self._key, window.size(), places

    # Save and restore the layouts

    def remember(self) -> None:
        """Save the layouts and the position of the window in the user's settings."""
        self._keep()
        for name, state in self._left.items():
            if state is not self._unchecked.get(name):
                self._preferences.keep_layout(name, state, is_checked=True)
        self._preferences.window_area = self._window.normalGeometry()
        self._preferences.window_state = self._window.windowState()

    def restore(self) -> None:
        """Load the layouts and the window's position from the user's settings."""
        window, preferences = self._window, self._preferences
        keys = [_key(name, low=low) for name in (EXPLORE, LESSON) for low in (False, True)]
        kept = ((key, preferences.layout(key)) for key in keys)
        for key, state in kept:
            former = None if state is None else open_panels(state)
            if former is not None:
                self._former_panels[key] = former
            elif state is not None:
                self._left[key] = state
                if not preferences.is_layout_checked(key):
                    self._unchecked[key] = state
        if preferences.window_area is not None:
            place(window, preferences.window_area)
            window.setWindowState(preferences.window_state)
        elif not window.restoreGeometry(preferences.former_geometry):
            window.resize(first_size(window.screen().availableSize()))

    def show(self) -> None:
        """Arrange the panels when the window is first shown.

        Before the window is shown, its size is unknown.
        """
        if self._shown:
            return
        self._shown, self._low = True, self._is_low()
        if self._window.isMaximized():
            self._saved, self._shown_s = dict(self._left), monotonic()
        self._wear()
        if self._window.context.get(LessonController).run is not None:
            self.follow_lesson()
        self._show_step()


_ENLARGE_S = 1.0
"""After this time in seconds, another size of the window is a choice of the user."""


def _key(name: str, *, low: bool) -> str:
    """Return the key under which the settings store a layout.

    If ``low`` is True, the logs and the timeline share one area with tabs in this layout.
    """
    return f"{name}-low" if low else name
