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
from raftviz.ui.stage.diagram.drawing.symbols import sign_drawing
from raftviz.ui.stage.diagram.events.model import DOT, SHORTFALL, LaneSign
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from raftviz.ui.teaching.help.ring_samples import HEIGHT, WIDTH

_TERM = 2


@attrs.frozen
class LaneSample:
    """A lane with signs. If it ``has_stub``, a response that was not sent begins in its middle."""

    signs: tuple[LaneSign, ...]
    has_stub: bool = False

    def drawing(self, theme: Theme, typeface: Typeface) -> Drawing:
        """Draw the sample."""
        sizes, color, y = DiagramSizes(typeface), theme.term(_TERM).line, HEIGHT / 2
        yield Figure(segment((0, y), (WIDTH, y)), Stroke(color, 3), opacity=0.4)
        if self.has_stub:
            yield Figure(
                segment((WIDTH / 2, y), (0.75 * WIDTH, 3)), round_stroke(color, 1.5, 2, 2.5)
            )
        for number, sign in enumerate(self.signs):
            box = sizes.sign(sign).moved((number + 0.5) * WIDTH / len(self.signs), y)
            yield from sign_drawing(sign._replace(term=_TERM), box, theme, sizes)


def _symbols(*kinds: Kind) -> LaneSample:
    return LaneSample(tuple(LaneSign("symbol", kind=kind) for kind in kinds))


DIAGRAM_SAMPLES = {
    "diagram:lane": LaneSample((DOT, DOT)),
    "diagram:answers": LaneSample((LaneSign("yes", "yes"), LaneSign("no", "no"))),
    "diagram:roles": _symbols(Kind.ELECTION, Kind.WIN, Kind.STEP_DOWN),
    "diagram:entries": LaneSample((LaneSign("tile", "x=1"), LaneSign("struck", "x=1"))),
    "diagram:storage": _symbols(Kind.SAVED_ENTRIES, Kind.COMMIT, SHORTFALL),
    "diagram:faults": _symbols(Kind.CRASH, Kind.PAUSE, Kind.RESTART),
    "diagram:stub": LaneSample((DOT,), has_stub=True),
}
