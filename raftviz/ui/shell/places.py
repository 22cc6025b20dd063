"""The frames of the places, and the splitters between them. ``Arrangement`` decides which ones are visible."""

from collections.abc import Mapping

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QSpacerItem, QSplitter, QStackedWidget, QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.restyling import restyle_if_stale
from raftviz.ui.base.session.arrangement import (
    FULL_PAGES,
    PAGES,
    Arrangement,
    Place,
    WindowMode,
)
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.place_frame import GAP, PlaceFrame

_LEAST_COLUMN_WIDTH = 240


class Splitter(QSplitter):
    """Shows at most two of its widgets. The second has a set size, and the first gets the rest."""

    dragged = Signal(int)
    """Emitted with the size in pixels that the user has given to the second widget."""

    def __init__(self, orientation: Qt.Orientation, parent: QWidget) -> None:
        super().__init__(orientation, parent)
        self.setChildrenCollapsible(False)
        self.setHandleWidth(GAP)
        self._size = 0
        self.is_reversed = False
        """Whether the widgets are counted from the end, so that the upper one has the set size."""
        self.splitterMoved.connect(lambda: self.dragged.emit(self.sizes()[self._shown()[-1]]))

    def set_second_size(self, size: int) -> None:
        """Set the width or the height of the second visible widget, in pixels."""
        self._size = size
        is_across = self.orientation() is Qt.Orientation.Horizontal
        rest = (self.width() if is_across else self.height()) - GAP - size
        sizes = dict(zip(self._shown(), (max(1, rest), size), strict=False))
        self.setSizes([sizes.get(index, 1) for index in range(self.count())])

    def _shown(self) -> list[int]:
        return sorted(filter(self._is_shown, range(self.count())), reverse=self.is_reversed)

    def _is_shown(self, index: int) -> bool:
        widget = self.widget(index)
        return widget is not None and widget.isVisibleTo(self)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.set_second_size(self._size)


class Places(QWidget):
    """The stage with the pages and the drawer on the left, and the side column on the right."""

    def __init__(
        self,
        arrangement: Arrangement,
        widgets: Mapping[str, QWidget],
        stage: QWidget,
        play_bar: QWidget,
        parent: QWidget,
    ) -> None:
        """Create a frame for each place. ``widgets`` has the widget of each panel, by id."""
        super().__init__(parent)
        self._arrangement, self._play_bar = arrangement, play_bar
        self.across = Splitter(Qt.Orientation.Horizontal, self)
        self._left = QWidget(self.across)
        self.beside_column = Splitter(Qt.Orientation.Vertical, self._left)
        self.beside_column.setObjectName("beside-column")
        self.column = Splitter(Qt.Orientation.Vertical, self.across)
        self.column.setObjectName("side-column")
        self.column.setMinimumWidth(_LEAST_COLUMN_WIDTH)
        self._left_layout = column_layout(self._left, (self.beside_column, 1), margins=0)
        self._aside: QWidget | None = None
        self._row = row_layout(None, (self.across, 1), margins=0)
        self._layout = column_layout(self, (self._row, 1), play_bar)
        for layout in (self._layout, self._row, self._left_layout):
            layout.setSpacing(GAP)
        self.stage_frame = PlaceFrame("", {"cluster": stage}, self.beside_column, margin=8)
        self._reserved = QSpacerItem(0, 0)
        self.stage_frame.column.addSpacerItem(self._reserved)
        self._reserved_height, self._has_play_bar, self._is_play_bar_idle = 0, True, False
        self.comparison = QStackedWidget(self.beside_column)
        self.comparison.hide()
        self.frames: dict[Place, PlaceFrame] = {}
        for place in Place:
            panels = {id_: widgets[id_] for id_, at in arrangement.places.items() if at is place}
            is_wide = place in (*PAGES, Place.DRAWER)
            frame = PlaceFrame(place.value, panels, self.beside_column if is_wide else self.column)
            frame.hide()
            self.frames[place] = frame
        self.frames[Place.RULES].remove_margin_and_header()
        self.frames[Place.WHY].has_header = False
        self._shows_stage, self._is_stage_given = True, False
        self.enlarge_button = tool_button(
            "", tip="Expand the diagram to fill the window, or shrink it again."
        )
        self.enlarge_button.setObjectName("enlarge-diagram")
        self.enlarge_button.setProperty("compact", "true")
        self.frames[Place.DRAWER].add_button(self.enlarge_button)

    def add_footer(self, footer: QWidget) -> None:
        """Show a widget below all frames."""
        self._layout.addWidget(footer)

    def add_aside(self, aside: QWidget) -> None:
        """Show a widget to the right of all frames."""
        self._row.addWidget(aside)
        self._aside = aside

    @property
    def has_aside(self) -> bool:
        """Whether that widget takes room now."""
        return self._aside is not None and not self._aside.isHidden()

    def frame_of(self, panel: str) -> PlaceFrame:
        """Return the frame that contains the panel with this id."""
        return self.frames[self._arrangement.places[panel]]

    def show_frames(self, *, has_stage: bool, has_comparison: bool) -> None:
        """Show the frames of the visible panels, and hide all others."""
        arrangement = self._arrangement
        column, wide = arrangement.column, arrangement.wide
        shown = {self.frame_of(panel): panel for panel in arrangement.shown}
        is_large = arrangement.is_diagram_large
        is_covered = is_large or (wide is not None and arrangement.covers_stage(wide))
        self.enlarge_button.setText("Shrink" if is_large else "Enlarge")
        self.enlarge_button.setAccessibleName(f"{self.enlarge_button.text()} diagram")
        self.enlarge_button.setVisible(
            wide == PanelId.DIAGRAM and not arrangement.situation.is_slide
        )
        shows_stage = has_stage and not (has_comparison or is_covered)
        if not shows_stage:
            self.stage_frame.hide()  # Otherwise, it would first grow into the room of the closing frames.
        for frame in self.frames.values():
            if frame not in shown:
                frame.hide()
        for frame in (self.frames[Place.HELP], self.frames[Place.DRAWER]):
            if frame in shown:
                (self.column if shown[frame] in column else self.beside_column).addWidget(frame)
        self._place_what_if(shown.get(self.frames[Place.WHAT_IF]))
        self._shows_stage = shows_stage
        self.give_stage_away(is_given=self._is_stage_given)
        self.comparison.setVisible(has_comparison and not is_covered)
        for frame, panel in shown.items():
            restyle_if_stale(frame)
            frame.show_panel(panel, is_closable=arrangement.is_closable(panel))
            frame.show()
        self._left.setVisible(has_stage or has_comparison or wide is not None)
        self.column.setVisible(bool(column))
        self.across.refresh()  # Otherwise, a panel's first width would be off by the handle.
        set_style_property(self.column, "beside", not self._left.isHidden())
        # The text of a lesson needs the whole height of the window.
        layout = self._left_layout if arrangement.situation.has_text else self._layout
        if layout.indexOf(self._play_bar) < 0:
            layout.insertWidget(1, self._play_bar)  # above the footers
        situation = arrangement.situation
        shows_slide = situation.is_slide and situation.mode is WindowMode.PRESENTER
        has_run = (has_stage or has_comparison) and wide not in FULL_PAGES
        self._has_play_bar = has_run and not shows_slide
        self._show_play_bar()

    def give_stage_away(self, *, is_given: bool) -> None:
        """Hide the stage so that the page beside it gets its room, or bring it back."""
        self._is_stage_given = is_given
        self.stage_frame.setVisible(self._shows_stage and not is_given)

    def _place_what_if(self, panel: str | None) -> None:
        """Put *What if?* above the stage while it has tabs, because one of them opens a full page."""
        splitter = self.beside_column
        splitter.is_reversed = panel is not None and self._arrangement.is_closable(panel)
        splitter.insertWidget(0 if splitter.is_reversed else -1, self.frames[Place.WHAT_IF])

    def set_play_bar_idle(self, *, idle: bool) -> None:
        """Set whether the play bar has nothing to do. The stage then keeps its size without it."""
        if idle != self._is_play_bar_idle:
            self._is_play_bar_idle = idle
            self._show_play_bar()

    def _show_play_bar(self) -> None:
        if self._has_play_bar:
            restyle_if_stale(self._play_bar)
        is_left_out = self._has_play_bar and self._is_play_bar_idle and not self._arrangement.wide
        room = self._play_bar.sizeHint().height() + GAP if is_left_out else 0
        self._reserved.changeSize(0, self._reserved_height + room)
        self.stage_frame.column.invalidate()
        # A bar that appears resizes the frame at once, so the room must be free by then.
        self._play_bar.setVisible(self._has_play_bar and not is_left_out)

    def put_below_all(self, widget: QWidget) -> None:
        """Give a widget the whole width below the stage and the sidebar."""
        self._layout.insertWidget(1, widget)

    def reserve_below_stage(self, height: int) -> None:
        """Leave this height in pixels empty, so that the stage keeps its size when the drawer opens."""
        self._reserved_height = height
        self._show_play_bar()

    def set_margins(self, side: int, *, bottom: int) -> None:
        """Set the distances in pixels between the frames and the edges of the window."""
        self._layout.setContentsMargins(side, GAP, side, bottom)
