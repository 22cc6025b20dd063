"""Sets the positions of the window's splitters.

The default sizes follow the size of the window and of the text. If the user drags a splitter, the new size
is stored as a factor of the default size.
"""

from functools import partial

from raftviz.core.reference.panel_titles import PanelId
from raftviz.ui.base.session.arrangement import Place, WindowMode
from raftviz.ui.base.widgets.place_frame import GAP
from raftviz.ui.shell.places import Splitter
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans

_COLUMN, _WIDE_COLUMN = (276, 0.2, 370), (340, 0.3, 560)
"""The width of the side column at normal text size: with the selection on top, and otherwise.

The values are the minimum in pixels, a fraction of the window's width, and the maximum in pixels.
"""

_PRESENTED_COLUMN = 0.325
"""The width of the side column in presenter mode without slides, as a fraction of the window's width."""

_MOST_WIDTH = 0.4
"""With large text, the side column has at most this fraction of the window's width."""

_MOST_GROWTH = 1.6
"""*Selection* and *History* widen with the text only up to this factor, so that the cards can grow, too."""

_DRAWER, _WHAT_IF, _LOWER_FRAME = 0.33, 0.43, 0.36
"""The heights of the drawer, of *What if?*, and of the column's lower frame, as fractions of the window."""

_DIAGRAM, _MOST_DIAGRAM = 326, 0.47
"""The height in pixels that five lanes need at normal text size, and its limit as a fraction of the window."""

_LANE, _MOST_LANES = 37, 0.54
"""The height that each further lane needs, and the limit with these lanes."""

_NOTE_ROWS, _DRAWER_MARGINS = 56, 8
"""The height of the diagram's labels above and below its lanes, and of the margins in the drawer."""

_FOR_LANES = 40
"""The stage gives up this many pixels if that lets all of the diagram's lanes fit."""

_MOST_CARDS, _FEWEST_LANES = 9, 3
"""The stage makes room for this many cards, as long as the drawer stays high enough for this many lanes."""

_LOW_HISTORY = 0.26
"""The height of *History* while *Selection* needs more room."""


class PlaceSizes:
    """Calculates the width of the side column, and the heights of the panels below others."""

    def __init__(self, window: WindowParts) -> None:
        self._window, self._places = window, window.places
        self._arrangement = window.context.arrangement
        self._lessons = window.context.get(LessonController)
        self._usual_least_stage = window.stage.minimumHeight()
        self.text_scale = 1.0
        """The text size as a factor of the normal size."""
        self._defaults: dict[Splitter, tuple[str, float]] = {}
        """For each splitter, the name under which its present position is stored, and the default size."""
        for splitter in (self._places.across, self._places.beside_column, self._places.column):
            splitter.dragged.connect(partial(self._store, splitter))
        self._arrangement.room_changed.connect(self.apply)
        window.canvas.planner.toggled.connect(self.apply)
        self._fitted_servers = 0
        window.context.controller.state_changed.connect(self._make_room_for_new_servers)

    def _make_room_for_new_servers(self) -> None:
        """The places only grow, so that they keep still when the user goes back in time."""
        if self._arrangement.wide and self._server_count > self._fitted_servers:
            self.apply()

    @property
    def _server_count(self) -> int:
        return len(self._window.context.controller.session.moment.servers)

    def apply(self) -> None:
        """Set all sizes for the visible panels, and for the present size of the window and the text."""
        window, places, arrangement = self._window, self._places, self._arrangement
        self._fitted_servers = self._server_count
        is_what_if = arrangement.places.get(arrangement.wide or "") is Place.WHAT_IF
        width, below_stage = self._column_width(), _WHAT_IF if is_what_if else _DRAWER
        below_top, reserved, margin = _LOWER_FRAME, 0.0, GAP
        if arrangement.wide == PanelId.DIAGRAM:
            needed = _DIAGRAM * self.text_scale / window.height()
            below_stage = min(max(_DRAWER, needed), _MOST_DIAGRAM)
            further = max(0, self._server_count - 5)
            below_stage += further * _LANE * self.text_scale / window.height()
            below_stage = min(below_stage, _MOST_LANES)
        is_usual_column = arrangement.column == [PanelId.SELECTION, PanelId.HISTORY]
        if is_usual_column and arrangement.is_selection_large:
            below_top = _LOW_HISTORY
        if (run := self._lessons.run) is not None and self._lessons.active.view.is_focused:
            from raftviz.ui.teaching.lessons.window import sizes  # noqa: PLC0415 - not needed at start

            width = sizes.text_column_width(run.lesson, window.width(), self.text_scale)
            reserved = sizes.reserved_room(run.lesson)
            below_stage = sizes.FOR_CHART if is_what_if else reserved or _DRAWER
            is_opened = any(map(arrangement.is_closable, arrangement.column))
            below_top = sizes.OPENED_BELOW_TEXT if is_opened else sizes.BELOW_TEXT
            if not run.lesson.has_cluster and arrangement.wide is None:
                margin = max(GAP, (window.width() - width) // 2)
        is_presenting = window.context.get(ClassPlans).is_presenting
        lacks_status_bar = is_presenting or self._lessons.active.view.is_focused
        places.set_margins(margin, bottom=GAP if lacks_status_bar else 0)
        self._set(places.across, "column", width)
        name = "what-if" if is_what_if else "drawer"
        places.stage_frame.set_collapsed(collapsed=self._diagram_replaces_stage)
        if self._diagram_replaces_stage:
            name, below_stage = "diagram", 1.0
        window.stage.setMinimumHeight(self._least_stage_height())
        height = self._set(places.beside_column, name, below_stage * window.height())
        self._uncover_task(self._set(places.column, "lower-card", below_top * window.height()))
        is_empty = arrangement.wide is None and arrangement.situation.mode is WindowMode.LESSON
        places.reserve_below_stage(height + GAP if reserved and is_empty else 0)

    def _least_stage_height(self) -> int:
        """Return the stage's minimum height. The caption and the tabs are measured, because fonts differ in height.

        Above the drawer, the stage keeps the height for all cards, unless the diagram's lanes almost fit.
        """
        window, places, wide = self._window, self._places, self._arrangement.wide
        usual = self._usual_least_stage
        if self._arrangement.places.get(wide or "") is not Place.DRAWER:
            return usual
        drawer, servers = places.frames[Place.DRAWER], self._server_count
        # The tabs of the pages come and go. They're as high as those in the header.
        tabs = drawer.header.sizeHint().height() + drawer.tabs.sizeHint().height() + _DRAWER_MARGINS
        caption = places.stage_frame.minimumSizeHint().height() - window.stage.minimumHeight()

        def height_above(lanes: int) -> int:
            diagram = ((lanes - 1) * _LANE + _NOTE_ROWS) * self.text_scale
            return int(places.beside_column.height() - GAP - caption - tabs - diagram)

        cards = (
            window.stage.logs.least_height(min(servers, _MOST_CARDS))
            + window.canvas.planner.bar_height
        )
        wanted = max(usual, cards)
        if wide == PanelId.DIAGRAM and height_above(servers) >= wanted - _FOR_LANES:
            return min(wanted, height_above(servers))
        return max(usual, min(wanted, height_above(_FEWEST_LANES)))

    @property
    def _diagram_replaces_stage(self) -> bool:
        """Whether a presentation lacks the height for both. The caption stays."""
        window, situation = self._window, self._arrangement.situation
        return (
            situation.mode is WindowMode.PRESENTER
            and not (situation.is_slide or situation.has_text or window.canvas.planner.is_active)
            and self._arrangement.wide == PanelId.DIAGRAM
            and _DIAGRAM * self.text_scale > _MOST_DIAGRAM * window.height()
        )

    def _uncover_task(self, wanted: int) -> None:
        """Limit the height of a frame that the student has opened below a lesson."""
        lesson, column = self._window.panels[PanelId.LESSON].view, self._places.column
        if lesson is None:
            return
        arrangement = self._arrangement
        is_opened = any(map(arrangement.is_closable, arrangement.column))
        is_shared = (
            is_opened and arrangement.situation.has_text and not arrangement.situation.is_slide
        )
        height = lesson.share_column(column.height() - GAP, wanted if is_shared else 0)
        column.set_second_size(height or wanted)

    def _column_width(self) -> float:
        window, text = self._window, self._lessons.audience.slide_text
        if self._arrangement.situation.mode is WindowMode.PRESENTER:
            return (text.column_share if text else _PRESENTED_COLUMN) * window.width()
        places = {self._arrangement.places[panel] for panel in self._arrangement.column}
        is_narrow = places <= {Place.SELECTION, Place.HISTORY, Place.DECIDING_RULE}
        least, share, most = _COLUMN if is_narrow else _WIDE_COLUMN
        growth = min(self.text_scale, _MOST_GROWTH) if is_narrow else self.text_scale
        width = min(max(least, share * window.width()), most) * growth
        return min(width, _MOST_WIDTH * window.width())

    def _set(self, splitter: Splitter, name: str, default: float) -> int:
        """Set and return the size in pixels of the splitter's second widget. The settings store the ``name``."""
        name = f"{self._arrangement.situation.mode.name.lower()}-{name}"
        self._defaults[splitter] = name, default
        size = round(default * self._window.preferences.size_factor(name))
        splitter.set_second_size(size)
        return size

    def _store(self, splitter: Splitter, size: int) -> None:
        name, default = self._defaults[splitter]
        self._window.preferences.keep_size_factor(name, size / default)
        self.apply()
