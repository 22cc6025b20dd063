"""Lay out the message diagram of a part of a run for an exported picture."""

import attrs
from PySide6.QtGui import QFont

from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.session import Session
from raftviz.teaching.lessons.sharing.shared_run import ShareError, sides_of
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import FONT_PX, DiagramSizes
from raftviz.ui.teaching.share.picture import PicturePainter

SHOWS_ONLY_END = "This period has too many events, so the diagram shows only its end."
NOTHING_TO_DRAW = (
    "this period has no events for a diagram, which omits heartbeats; choose other times"
)
ENDS_TOO_EARLY = "the period ends before it begins; choose an earlier start"
NO_ROOM = "the diagram does not fit into this width; choose a larger size or other times"


def period_sheet(
    session: Session, from_us: int, to_us: int, painter: PicturePainter
) -> DiagramSheet:
    """Return the diagram between two times, or both diagrams of a comparison. Raises ShareError."""
    if from_us > to_us:
        raise ShareError(ENDS_TOO_EARLY)
    scopes = [_scope(side, from_us, to_us) for side in sides_of(session)]
    if len(scopes) > 1:
        scopes = [attrs.evolve(scope, title=scope.end.branch.name) for scope in scopes]
    width, height = painter.size
    sizes = DiagramSizes(QtTypeface(QFont().family()), round(FONT_PX * painter.theme.text_scale))
    sheet = lay_out([*map(DiagramDraft, scopes)], width, height, sizes)
    if not sheet.panels:
        raise ShareError(NO_ROOM)
    if not any(panel.places.xs for panel in sheet.panels):
        raise ShareError(NOTHING_TO_DRAW)
    return sheet


def _scope(side: HistoryCursor, from_us: int, to_us: int) -> DiagramScope:
    now, branch = side.moment, side.branch
    end = moment_after(now, min(branch.count_at(to_us), now.known_count))
    return DiagramScope(
        end,
        min(branch.count_at(from_us - 1), end.count),
        tuple(side.checker.violations_at(branch, end.count)),
        shows_disks=now.secrecy.shows("disks"),
    )
