"""Sets the width of the panels beside the stage, and the height of the panels below it.

The default sizes follow the size of the window and of the text, and leave half of the window to the
stage. If the user drags a separator, the new size is kept as a factor of the default size.
"""

from PySide6.QtCore import Qt

from raftviz.system.immutable import value
from raftviz.ui.base.layout_names import EXPLORE, LESSON, PRESENTER
from raftviz.ui.base.widgets.dock import GAP, SEPARATOR, Dock
from raftviz.ui.shell.docks import area_size, is_docked, least_area_height, resize_docks, settle
from raftviz.ui.shell.panel_table import PANELS, PanelPlace
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.controller import LessonController

_WIDTHS = {EXPLORE: (300, 0.235, 380), LESSON: (320, 0.25, 560), PRESENTER: (280, 0.24, 560)}
"""For each layout, the width of the panels beside the stage at normal text size.

The values are the minimum in pixels, a fraction of the window's width, and the maximum in pixels.
"""

_SLIDE_TEXT, _WIDE_SLIDE_TEXT = 0.325, 0.52
"""The width of the text beside the picture of a slide, as a fraction of the window's width."""

_MOST_WIDTH = 0.4
"""With large text, the panels beside the stage have at most this fraction of the window's width."""

_LEAST_HEIGHT, _MOST_HEIGHT = 120, 220
"""The limits for the default height of the panels below the stage, in pixels at normal text size."""

_STAGE_AREA, _LEAST_STAGE_AREA = 0.521, 0.502
"""The fraction of the window's area for the stage with its sentence: by default, and during a step."""

_LEAST_STAGE_WIDTH, _LEAST_STAGE_HEIGHT = 0.45, 320
"""The minimum size of the stage: a fraction of the window's width, and a height in pixels."""

_ALONG = {
    PanelPlace.BESIDE_STAGE: Qt.Orientation.Horizontal,
    PanelPlace.BELOW_STAGE: Qt.Orientation.Vertical,
}


@value
class RoomBelow:
    """A request for more height below the stage, in pixels at normal text size."""

    height: int
    leaves: int = 400
    """The stage with its sentence keeps this height, even if the request is then not met."""
    leaves_half: bool = True
    """Whether the stage also keeps half of the window, if the default sizes give it so much."""


_FOR_TAB = RoomBelow(200, leaves_half=False)
"""The room for a panel that covers the timeline."""


class PanelSizes:
    """Calculates and sets the sizes of the panels around the stage."""

    def __init__(self, window: WindowParts) -> None:
        self._window = window
        self._audience = window.context.get(LessonController).audience
        self.text_scale = 1.0
        """The text size as a factor of the normal size."""
        self._factors: dict[tuple[str, PanelPlace], float] = {}
        """For each layout, the sizes that the user chose, as factors of the default sizes."""
        self._given: dict[tuple[str, PanelPlace], tuple[int, float]] = {}
        """The sizes in pixels after the last call of ``apply``, each with its default size."""

    def forget(self) -> None:
        """Forget the sizes of all layouts."""
        self._factors.clear()

    def use_defaults(self, layout: str) -> None:
        """Use the default sizes for this layout."""
        self._factors |= {(layout, place): 1.0 for place in PanelPlace}

    def adopt(self, layout: str) -> None:
        """Treat the present sizes as the user's choice, if this layout has no sizes yet."""
        for place in PanelPlace:
            if (layout, place) not in self._factors:
                settle()
                self._factors[layout, place] = self._size(place) / self._default(layout, place) or 1

    def note(self, layout: str, *, after_resize: bool = False) -> None:
        """Keep the sizes that the user has changed since the last call of ``apply``.

        After the window was resized, Qt can have made the panels smaller to leave room for the stage.
        """
        if self._window.cluster_dock.isHidden():  # A question without a cluster fills the window.
            return
        card = self._window.cluster_dock.card
        spare = card.size() - card.minimumSize()
        for (of, place), (given, default) in self._given.items():
            room = spare.width() if place is PanelPlace.BESIDE_STAGE else spare.height()
            size = self._size(place)
            if of == layout and size not in (0, given) and (room > 0 or not after_resize):
                self._factors[layout, place] = size / default

    def set_default_width(self, dock: Dock) -> None:
        """Give a dock the default width of the panels beside the stage."""
        width = round(self._default(EXPLORE, PanelPlace.BESIDE_STAGE))
        resize_docks(self._window, [dock], [width], Qt.Orientation.Horizontal)

    def apply(self, layout: str, room: RoomBelow | None = None) -> None:
        """Set the sizes of the panels for the present size of the window and of the text.

        ``room`` is the room that a lesson step needs.
        """
        window = self._window
        self.limit_stage()
        settle()
        timeline = window.docks["timeline"]
        is_covered = timeline.x() < 0 and timeline.isVisible() and is_docked(window, timeline)
        room = room or (_FOR_TAB if is_covered else None)
        is_raised = False
        defaults = {place: self._default(layout, place) for place in PanelPlace}
        for place, default in defaults.items():
            size = default * self._factors.get((layout, place), 1.0)
            docks = self._docks(place)
            if place is PanelPlace.BELOW_STAGE and docks:
                needed = 0 if room is None else self._granted(layout, room)
                is_raised = needed > size
                size = max(size, needed, least_area_height(window, docks[0]))
            resize_docks(window, docks[:1], [round(size)] * len(docks[:1]), _ALONG[place])
            settle()
        own = [PanelPlace.BESIDE_STAGE] if is_raised else PanelPlace
        self._given = {(layout, place): (self._size(place), defaults[place]) for place in own}

    def _default(self, layout: str, place: PanelPlace) -> float:
        window, scale = self._window, self.text_scale
        least, share, most = _WIDTHS[layout]
        width = min(max(least, round(share * window.width())), most) * scale
        width = max(1.0, min(width, _MOST_WIDTH * window.width()))
        if layout == PRESENTER and (text := self._audience.slide_text):
            width = (_WIDE_SLIDE_TEXT if text.is_wide else _SLIDE_TEXT) * window.width()
        if place is PanelPlace.BESIDE_STAGE:
            return width
        spare = self._spare(layout, _STAGE_AREA)
        return min(max(_LEAST_HEIGHT * (2 + scale) / 3, spare), _MOST_HEIGHT * scale)

    def _granted(self, layout: str, room: RoomBelow) -> float:
        """Return the height in pixels that the panels below the stage get for a request."""
        height = min(room.height * self.text_scale, self._height() - room.leaves)
        spare = self._spare(layout, _LEAST_STAGE_AREA)
        has_half = spare >= self._default(layout, PanelPlace.BELOW_STAGE)
        return min(height, spare) if room.leaves_half and has_half else height

    def _spare(self, layout: str, share: float) -> int:
        """Return the height in pixels that remains below a stage with this fraction of the window."""
        window = self._window
        width = window.width() - self._default(layout, PanelPlace.BESIDE_STAGE) - SEPARATOR - GAP
        return int(self._height() - share * window.width() * window.height() / max(1.0, width))

    def _height(self) -> int:
        """Return the height in pixels that the stage and the panels below it share."""
        window = self._window
        bars = (window.menuWidget(), window.statusBar())
        taken = sum(bar.height() for bar in bars if bar is not None and not bar.isHidden())
        return window.contentsRect().height() - taken - SEPARATOR - GAP

    def _docks(self, place: PanelPlace) -> list[Dock]:
        """Return the docks inside the window that have this default position, the open docks first."""
        window = self._window
        docks = (window.docks[row.id] for row in PANELS if row.place is place)
        return sorted((dock for dock in docks if is_docked(window, dock)), key=Dock.isHidden)

    def _size(self, place: PanelPlace) -> int:
        """Return the width or height of the panels at this position, or 0 if they are all closed."""
        docks = self._docks(place)
        if not docks or docks[0].isHidden():
            return 0
        size = area_size(self._window, docks[0])
        return size.width() if place is PanelPlace.BESIDE_STAGE else size.height()

    def limit_stage(self) -> None:
        """Set the minimum size of the stage for the present size of the window."""
        card = self._window.cluster_dock.card
        layout = card.layout()
        assert layout is not None
        height = max(_LEAST_STAGE_HEIGHT, layout.minimumSize().height())
        card.setMinimumSize(round(_LEAST_STAGE_WIDTH * self._window.width()), height)
