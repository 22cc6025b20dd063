"""Sets the positions of the window's three splitters.

::

    stage             | upper frame      across:         the side column's width
    ------------------+------------      beside_column:  the height below the stage
    drawer / What if? | lower frame      column:         the lower frame's height

The default sizes follow the window and the text size. A dragged size is stored as a factor of the default.
For example, drag the side column from 300 to 360 pixels, and it stays at 1.2 times its default when the
window grows. A *share* is a fraction of the window's width or height. Pixels are for the normal text size.
"""

from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from raftviz.core.reference.panel_titles import PanelId
from raftviz.ui.base.session.arrangement import Place, WindowMode
from raftviz.ui.base.widgets.place_frame import GAP
from raftviz.ui.shell.places import Splitter
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans

if TYPE_CHECKING:
    from raftviz.teaching.lessons.model.lesson import Lesson


class _ColumnWidth(NamedTuple):
    least_px: int
    share: float
    most_px: int


_NARROW_COLUMN = _ColumnWidth(least_px=276, share=0.2, most_px=370)
_WIDE_COLUMN = _ColumnWidth(least_px=340, share=0.3, most_px=560)
_TRACE_COLUMN = _ColumnWidth(least_px=340, share=0.29, most_px=430)
_NARROW_PLACES = frozenset({Place.SELECTION, Place.HISTORY, Place.SITES})
_MOST_NARROW_GROWTH = 1.6
"""The narrow column widens with the text only up to this factor, so that the cards can grow, too."""
_MOST_COLUMN_SHARE = 0.4
_PRESENTER_COLUMN_SHARE = 0.325
_BESIDE_BOX_SHARE = 0.2
"""Beside a box of Figure 2, the column leaves the picture almost half of the width."""
_EDITOR_COLUMN_SHARE = 0.49
_MOST_EDITOR_COLUMN_PX = 760

_DRAWER_SHARE = 0.33
_WHAT_IF_SHARE = 0.47
_OUTCOMES_PX = 430
"""The height that a usual table of *Outcomes* needs, with its fields and notes."""
_LOWER_FRAME_SHARE = 0.36
_LOW_HISTORY_SHARE = 0.26
_TRACE_SHARE = 0.45

_USUAL_LANES = 5
_USUAL_DIAGRAM_PX = 326
_MOST_USUAL_DIAGRAM_SHARE = 0.47
_MOST_DIAGRAM_SHARE = 0.54
"""The limit for a diagram with more than the usual lanes."""
_LANE_PX = 37
_LANE_LABELS_PX = 56
"""The height of the labels above the first lane and below the last one."""
_DRAWER_MARGINS_PX = 8

_STAGE_SLACK_PX = 40
"""The stage gives up this much height if that lets all the diagram's lanes fit."""
_MOST_CARDS = 9
_FEWEST_LANES = 3


class _DefaultSizes(NamedTuple):
    """The sizes before the user drags anything."""

    column_px: float
    below_stage_share: float
    lower_frame_share: float
    side_margin_px: int = GAP
    reserves_drawer: bool = False
    """Whether the drawer's room stays free while it's closed, so that the stage keeps its size."""


class _SplitterSetting(NamedTuple):
    """The name under which a splitter's factor is stored, and the size that it multiplies."""

    name: str
    default_px: float


class PlaceSizes:
    """Calculates the side column's width, and the heights of the panels below others."""

    def __init__(self, window: WindowParts) -> None:
        self._window, self._places = window, window.places
        self._arrangement = window.context.arrangement
        self._lessons = window.context.get(LessonController)
        self._usual_least_stage_height = window.stage.minimumHeight()
        self.text_scale = 1.0
        """The text size as a factor of the normal size."""
        self._settings: dict[Splitter, _SplitterSetting] = {}
        for splitter in (self._places.across, self._places.beside_column, self._places.column):
            splitter.dragged.connect(partial(self._store_dragged_size, splitter))
        self._arrangement.room_changed.connect(self.apply)
        window.canvas.planner.toggled.connect(self.apply)
        self._fitted_servers = 0
        window.context.controller.state_changed.connect(self._make_room_for_new_servers)

    def apply(self) -> None:
        """Set all sizes for the visible panels, the window's size and the text size."""
        window, places, arrangement = self._window, self._places, self._arrangement
        self._fitted_servers = self._server_count
        run, is_lesson_focused = self._lessons.run, self._lessons.active.view.is_focused
        if run is not None and is_lesson_focused:
            sizes = self._lesson_sizes(run.lesson)
        else:
            sizes = self._usual_sizes()
        has_status_bar = not (window.context.get(ClassPlans).is_presenting or is_lesson_focused)
        places.set_margins(sizes.side_margin_px, bottom=0 if has_status_bar else GAP)
        self._move(places.across, "column", sizes.column_px)
        below_stage = self._divide_stage_area(sizes.below_stage_share)
        self._divide_column(sizes.lower_frame_share)
        is_in_lesson = arrangement.situation.mode is WindowMode.LESSON
        keeps_room = sizes.reserves_drawer and is_in_lesson and arrangement.wide is None
        places.reserve_below_stage(below_stage + GAP if keeps_room else 0)

    def _make_room_for_new_servers(self) -> None:
        # The places only grow, so that they keep still when the user goes back in time.
        if self._arrangement.wide and self._server_count > self._fitted_servers:
            self.apply()

    @property
    def _server_count(self) -> int:
        session = self._window.context.controller.session
        return len(session.history.servers_at(session.branch, session.count))

    @property
    def _wide_place(self) -> Place | None:
        """The place of the open page or drawer, if there is one."""
        return self._arrangement.places.get(self._arrangement.wide or "")

    @property
    def _user_opened_column_panel(self) -> bool:
        return any(map(self._arrangement.is_closable, self._arrangement.column))

    # The default sizes

    def _usual_sizes(self) -> _DefaultSizes:
        arrangement = self._arrangement
        if arrangement.wide == PanelId.DIAGRAM:
            below_stage = self._diagram_share()
        elif self._wide_place is Place.WHAT_IF:
            below_stage = _WHAT_IF_SHARE
        else:
            below_stage = _DRAWER_SHARE
        is_usual_column = arrangement.column == [PanelId.SELECTION, PanelId.HISTORY]
        is_history_low = is_usual_column and arrangement.is_selection_large
        lower_frame = _LOW_HISTORY_SHARE if is_history_low else _LOWER_FRAME_SHARE
        if arrangement.column == [PanelId.SELECTION, PanelId.TRACE]:
            lower_frame = _TRACE_SHARE
        return _DefaultSizes(self._column_width(), below_stage, lower_frame)

    def _lesson_sizes(self, lesson: "Lesson") -> _DefaultSizes:
        from raftviz.ui.teaching.lessons.window import sizes  # noqa: PLC0415 - not needed at start

        width = sizes.text_column_width(lesson, self._window.width(), self.text_scale)
        reserved_share = sizes.reserved_room(lesson)
        if self._wide_place is Place.WHAT_IF:
            below_stage = sizes.FOR_CHART
        else:
            below_stage = reserved_share or _DRAWER_SHARE
        below_text = sizes.OPENED_BELOW_TEXT if self._user_opened_column_panel else sizes.BELOW_TEXT
        margin = GAP
        if not lesson.has_cluster and self._arrangement.wide is None:  # Center the lone text.
            margin = max(GAP, (self._window.width() - width) // 2)
        return _DefaultSizes(
            width, below_stage, below_text, margin, reserves_drawer=reserved_share > 0
        )

    def _column_width(self) -> float:
        arrangement, window_width = self._arrangement, self._window.width()
        if arrangement.situation.mode is WindowMode.PRESENTER:
            text = self._lessons.audience.slide_text
            share = text.column_share if text else _PRESENTER_COLUMN_SHARE
            return (_BESIDE_BOX_SHARE if self._places.has_aside else share) * window_width
        if PanelId.WRITE_RAFT in arrangement.column and not arrangement.situation.has_text:
            return min(
                _EDITOR_COLUMN_SHARE * window_width, _MOST_EDITOR_COLUMN_PX * self.text_scale
            )
        if all(arrangement.places[panel] in _NARROW_PLACES for panel in arrangement.column):
            column, growth = _NARROW_COLUMN, min(self.text_scale, _MOST_NARROW_GROWTH)
        elif PanelId.TRACE in arrangement.column and not arrangement.situation.has_text:
            column, growth = _TRACE_COLUMN, self.text_scale
        else:
            column, growth = _WIDE_COLUMN, self.text_scale
        width = min(max(column.least_px, column.share * window_width), column.most_px)
        return min(width * growth, _MOST_COLUMN_SHARE * window_width)

    def _diagram_share(self) -> float:
        window_height = self._window.height()
        needed = _USUAL_DIAGRAM_PX * self.text_scale / window_height
        share = min(max(_DRAWER_SHARE, needed), _MOST_USUAL_DIAGRAM_SHARE)
        extra_lanes = max(0, self._server_count - _USUAL_LANES)
        share += extra_lanes * _LANE_PX * self.text_scale / window_height
        return min(share, _MOST_DIAGRAM_SHARE)

    # The stage and what's below it

    def _divide_stage_area(self, share: float) -> int:
        """Give the drawer or *What if?* its share of the height, and return it in pixels."""
        name = "what-if" if self._wide_place is Place.WHAT_IF else "drawer"
        self._places.give_stage_away(is_given=self._outcomes_replace_stage)
        self._places.stage_frame.set_collapsed(collapsed=self._diagram_replaces_stage)
        if self._diagram_replaces_stage:
            name, share = "diagram", 1.0
        self._window.stage.setMinimumHeight(self._least_stage_height())
        return self._move(self._places.beside_column, name, share * self._window.height())

    @property
    def _diagram_replaces_stage(self) -> bool:
        """Whether presenter mode doesn't have the height for both. The caption stays."""
        window, situation = self._window, self._arrangement.situation
        needs_stage = situation.is_slide or situation.has_text or window.canvas.planner.is_active
        return (
            situation.mode is WindowMode.PRESENTER
            and not needs_stage
            and self._arrangement.wide == PanelId.DIAGRAM
            and _USUAL_DIAGRAM_PX * self.text_scale > _MOST_USUAL_DIAGRAM_SHARE * window.height()
        )

    @property
    def _outcomes_replace_stage(self) -> bool:
        """Whether the window doesn't have the height for both."""
        arrangement = self._arrangement
        return (
            arrangement.wide == PanelId.OUTCOMES
            and arrangement.is_outcomes_large
            and not (arrangement.situation.has_text or self._window.canvas.planner.is_active)
            and _OUTCOMES_PX * self.text_scale > _WHAT_IF_SHARE * self._window.height()
        )

    def _least_stage_height(self) -> int:
        """Return the stage's minimum height. Above the drawer, it tries to keep room for all cards."""
        window, usual = self._window, self._usual_least_stage_height
        if self._wide_place is not Place.DRAWER:
            return usual
        cards = window.stage.logs.least_height(min(self._server_count, _MOST_CARDS))
        wanted = max(usual, cards + window.canvas.planner.bar_height)
        if self._arrangement.wide == PanelId.DIAGRAM:
            above_all_lanes = self._stage_height_above(self._server_count)
            if above_all_lanes >= wanted - _STAGE_SLACK_PX:
                return min(wanted, above_all_lanes)
        return max(usual, min(wanted, self._stage_height_above(_FEWEST_LANES)))

    def _stage_height_above(self, lanes: int) -> int:
        """Return the height that's left for the stage if the drawer has room for this many lanes."""
        places, drawer = self._places, self._places.frames[Place.DRAWER]
        # The caption and the tabs are measured, because fonts differ in height.
        caption = places.stage_frame.minimumSizeHint().height() - self._window.stage.minimumHeight()
        # The diagram's page tabs come and go, so the header's equally high tabs stand in for them.
        tabs = drawer.header.sizeHint().height() + drawer.tabs.sizeHint().height()
        diagram = ((lanes - 1) * _LANE_PX + _LANE_LABELS_PX) * self.text_scale
        free = places.beside_column.height() - GAP - caption - tabs - _DRAWER_MARGINS_PX
        return int(free - diagram)

    # The splitters

    def _divide_column(self, share: float) -> None:
        """Give the lower frame its share, but don't let a panel the student opened cover the lesson's task."""
        column, situation = self._places.column, self._arrangement.situation
        wanted = self._move(column, "lower-card", share * self._window.height())
        lesson_view = self._window.panels[PanelId.LESSON].view
        if lesson_view is None:
            return
        is_shared = self._user_opened_column_panel and situation.has_text and not situation.is_slide
        granted = lesson_view.share_column(column.height() - GAP, wanted if is_shared else 0)
        column.set_second_size(granted or wanted)

    def _move(self, splitter: Splitter, name: str, default_px: float) -> int:
        """Size a splitter's second widget as the default times the user's factor, and return that size."""
        mode = self._arrangement.situation.mode.name.lower()
        setting = self._settings[splitter] = _SplitterSetting(f"{mode}-{name}", default_px)
        size = round(default_px * self._window.preferences.size_factor(setting.name))
        splitter.set_second_size(size)
        return size

    def _store_dragged_size(self, splitter: Splitter, size: int) -> None:
        setting = self._settings[splitter]
        self._window.preferences.keep_size_factor(setting.name, size / setting.default_px)
        self.apply()
