"""The symbols of the message diagram, for the legend."""

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    round_stroke,
    segment,
)
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.model import EventMark
from raftviz.ui.stage.diagram.placement import PlacedMark
from raftviz.ui.stage.diagram.sizes import DiagramSizes
from raftviz.ui.stage.diagram.symbols import mark_symbol
from raftviz.ui.teaching.help.ring_samples import HEIGHT, WIDTH

_TERM = 2


@attrs.frozen
class LaneSample:
    """A lane with marks. If it ``has_stub``, a response that was not sent begins in its middle."""

    kinds: tuple[Kind, ...]
    has_stub: bool = False

    def drawing(self, theme: Theme, typeface: Typeface) -> Drawing:
        """Draw the sample."""
        sizes, color, y = DiagramSizes(typeface), theme.term(_TERM).line, HEIGHT / 2
        yield Figure(segment((0, y), (WIDTH, y)), Stroke(color, 3), opacity=0.4)
        if self.has_stub:
            yield Figure(
                segment((WIDTH / 2, y), (0.75 * WIDTH, 3)), round_stroke(color, 1.5, 2, 2.5)
            )
        for number, kind in enumerate(self.kinds):
            mark = EventMark(
                number, 1, kind, _TERM, tile="x=1" if kind in (Kind.APPEND, Kind.DELETION) else ""
            )
            box = sizes.symbol(mark).moved((number + 0.5) * WIDTH / len(self.kinds), y)
            yield from mark_symbol(PlacedMark(mark, box), theme, sizes, is_harmed=False)


DIAGRAM_SAMPLES = {
    "diagram:lane": LaneSample((Kind.DETAIL, Kind.DETAIL)),
    "diagram:roles": LaneSample((Kind.ELECTION, Kind.WIN, Kind.STEP_DOWN)),
    "diagram:entries": LaneSample((Kind.APPEND, Kind.DELETION)),
    "diagram:storage": LaneSample((Kind.SAVED_ENTRIES, Kind.COMMIT, Kind.SNAPSHOT)),
    "diagram:faults": LaneSample((Kind.CRASH, Kind.PAUSE, Kind.RESTART)),
    "diagram:stub": LaneSample((Kind.DETAIL,), has_stub=True),
}
