"""A sheet with one diagram, or with two above each other."""

from collections.abc import Sequence

import attrs

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.events.twins import SharedParts
from raftviz.ui.stage.diagram.layout.chain import ChainLayout
from raftviz.ui.stage.diagram.layout.frame import FOLD_WIDTH, ROLE_WIDTH, PanelFrame, commit_width
from raftviz.ui.stage.diagram.layout.placement import Placement
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes


@attrs.frozen
class DiagramPanel:
    """One diagram on a sheet."""

    frame: PanelFrame
    places: Placement
    shared: SharedParts | None = None
    """The parts that the compared branch has, too. They are drawn in gray."""


@attrs.frozen
class DiagramSheet:
    """The placed diagrams. If their lanes need more than the given height, ``height`` is larger."""

    panels: tuple[DiagramPanel, ...]
    borders: tuple[float, ...]
    """Where the past and each sentence end."""
    log_columns: Sequence[int]
    width: float
    height: float
    sizes: DiagramSizes
    chain: ChainLayout | None = None
    """A chain of leaders, which takes the place of all panels."""
    has_earlier_page: bool = False
    """Whether another page has the events that a cut sheet lacks."""

    @property
    def is_narrow(self) -> bool:
        """Whether the lanes end without roles or logs."""
        return all(
            it.frame.right - it.frame.area.at(1, 0)[0] < self.sizes.font for it in self.panels
        )

    @property
    def is_cut(self) -> bool:
        """Whether the sheet shows only the end of what was asked for."""
        return any(panel.places.diagram.is_cut for panel in self.panels)

    @property
    def is_whole(self) -> bool:
        """Whether the sheet is wide enough for its diagrams from their start."""
        return bool(self.panels or self.chain) and not self.is_cut

    @property
    def logs_left(self) -> float:
        """Where the logs begin. In an answer, the roles stand between them and the lanes."""
        places = self.panels[0].places
        roles = ROLE_WIDTH * self.sizes.font if places.diagram.scope.cited else 0
        return places.area.at(1, 0)[0] + commit_width(places.diagram.scope, self.sizes.font) + roles

    @property
    def gray_key(self) -> Box:
        """The place of the words that explain gray, at the end of the ruler."""
        ruler, width = self.panels[0].frame.ruler, 10 * self.sizes.font
        return ruler._replace(x=ruler.x + ruler.w - width, w=width)

    def log_cell(self, index: int, y: float) -> Box:
        """Return the place of an entry at the end of the lane at this height."""
        font, left = self.sizes.font, self.logs_left
        wide = ((self.panels[0].frame.right - left) / font - 2 * FOLD_WIDTH) / len(self.log_columns)
        x = left + (FOLD_WIDTH + self.log_columns.index(index) * wide) * font
        return Box(x, y - 1.3 * font, wide * font - 2, 2.6 * font)
