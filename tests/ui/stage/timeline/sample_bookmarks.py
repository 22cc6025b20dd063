"""Bookmarks and the sizes of their labels on the timeline."""

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.sim.history import Branch
from raftviz.core.sim.units import ms
from raftviz.ui.base.theme.geometry import text_width
from raftviz.ui.stage.timeline.labels import LabelSizes


def mark(branch: Branch, at_ms: int, name: str, note: str = "") -> Bookmark:
    return Bookmark(branch, branch.count_at(ms(at_ms)), ms(at_ms), name, note)


# Labels


SIZES = LabelSizes(lambda text: text_width(text, 11, bold=True), 14, 1)
