"""The column beside the picture of a slide: its text at the top, and its question or sliders below.

The longest stop decides the type size and the places, so that nothing moves from one stop to the next.
But if a tall question needs much smaller type, the stops without this question keep their own size.
"""

from collections.abc import Sequence

import attrs
from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.teaching.lessons.cards.page_zoom import (
    PageZoom,
    keep_numbers_with_words,
    scales_from,
)

_GAP, _RIGHT_MARGIN = 14, 8

_MUCH_SMALLER = 0.85
"""Below this ratio of two type sizes, larger text is worth a change of size between stops."""


@attrs.frozen
class ColumnSizes:
    """What all stops of a slide share. Heights are in pixels."""

    scale: float
    margin: int
    """The free height above and below the longest stop."""
    text_height: int
    """The height of the longest text above sliders."""
    without_question: "ColumnSizes | None" = None
    """The sizes of the stops without a question, if they have their own."""


class _ColumnPart(QWidget):
    """Widgets that have one type size."""

    def __init__(self, widgets: Sequence[QWidget], parent: QWidget) -> None:
        super().__init__(parent)
        column_layout(self, *widgets, margins=0, spacing=_GAP)
        keep_numbers_with_words(self)


class SlideColumn(QWidget):
    """The column at one stop. ``lower`` is the card of a question, sliders, or nothing."""

    def __init__(
        self, texts: Sequence[QWidget], lower: Sequence[QWidget] = (), *, has_sliders: bool = False
    ) -> None:
        super().__init__()
        self._texts, self._lower = _ColumnPart(texts, self), _ColumnPart(lower, self)
        self.has_sliders = has_sliders
        self.has_question = bool(lower) and not has_sliders
        self.fits = False
        """Whether the text and the question have fitted into their room. Sliders can grow later."""
        self._zooms: list[PageZoom] = []
        self._heights: dict[tuple[float, int], tuple[int, int]] = {}
        # The result of sliders grows downwards. A question stands on the bottom of the column.
        order = (self._lower, None) if has_sliders else (None, self._lower)
        self._column = column_layout(self, self._texts, *order, margins=0, spacing=0)
        self._gap = _GAP if lower else 0

    def show_texts(self, *, shown: bool) -> None:
        """Show or hide the texts. The part below them keeps its place."""
        policy = self._texts.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self._texts.setSizePolicy(policy)
        self._texts.setVisible(shown)

    def _part_zooms(self) -> list[PageZoom]:
        # The widgets have their normal fonts only when the column has a parent.
        self._zooms = self._zooms or [PageZoom(self._texts), PageZoom(self._lower)]
        return self._zooms

    def heights(self, scale: float, width: int) -> tuple[int, int]:
        """Return the heights of a sample's texts and of the part below them, in this type size."""
        if (scale, width) not in self._heights:
            zooms = self._part_zooms()
            text, lower = (zoom.height_at(scale, width - _RIGHT_MARGIN) for zoom in zooms)
            self._heights[scale, width] = text + self._gap, lower
        return self._heights[scale, width]

    def arrange(self, room: QSize, sizes: ColumnSizes) -> None:
        """Put the parts at their places. A text that the votes have made too long gets smaller."""
        if sizes.without_question and not self.has_question:
            sizes = sizes.without_question
        texts, lower = self._part_zooms()
        width, margin = room.width() - _RIGHT_MARGIN, sizes.margin
        if self.has_sliders:
            text = texts.fit(QSize(width, sizes.text_height), sizes.scale)
            lower.fit(QSize(width, room.height() - margin - sizes.text_height), sizes.scale)
            self._column.setSpacing(max(0, sizes.text_height - text))
            self._column.setContentsMargins(0, margin, _RIGHT_MARGIN, 0)
            return
        # If the question has grown, for example by a second vote, it first takes the margins.
        height = room.height() - self._gap
        least = texts.height_at(scales_from(sizes.scale)[-1], width)
        height -= lower.fit(QSize(width, height - least), sizes.scale)
        bottom = max(0, min(margin, height - least))
        height -= bottom + texts.fit(QSize(width, height - bottom), sizes.scale)
        self.fits = height >= 0
        self._column.setContentsMargins(0, max(0, min(margin, height)), _RIGHT_MARGIN, bottom)


def shared_sizes(columns: Sequence[SlideColumn], room: QSize, largest: float) -> ColumnSizes:
    """Return the sizes for the stops of a slide. A question is tall if it takes most of the column."""
    sizes = _fitting_sizes(columns, room, largest)
    plain = [column for column in columns if not column.has_question]
    questions = (
        column.heights(sizes.scale, room.width())[1] for column in columns if column.has_question
    )
    if plain and any(2 * height > room.height() for height in questions):
        own = _fitting_sizes(plain, room, largest)
        if sizes.scale < _MUCH_SMALLER * own.scale:
            return attrs.evolve(sizes, without_question=attrs.evolve(own, margin=sizes.margin))
    return sizes


def _fitting_sizes(columns: Sequence[SlideColumn], room: QSize, largest: float) -> ColumnSizes:
    """Return the largest type size in which all columns fit, and the places that follow from it."""
    scales, above = scales_from(largest), 0
    tallest: SlideColumn | None = None
    for scale in scales:
        # Measuring is slow, and one column that is too tall excludes a size.
        is_too_large = tallest and sum(tallest.heights(scale, room.width())) > room.height()
        if is_too_large and scale != scales[-1]:
            continue
        heights = {column: column.heights(scale, room.width()) for column in columns}
        # Sliders begin below the longest text at all their stops.
        above = max((heights[column][0] for column in columns if column.has_sliders), default=0)
        longest = max(
            (above if column.has_sliders else text) + lower
            for column, (text, lower) in heights.items()
        )
        if longest <= room.height():
            return ColumnSizes(scale, (room.height() - longest) // 2, above)
        tallest = max(columns, key=lambda column: sum(heights[column]))
    return ColumnSizes(scales[-1], 0, above)
