"""Lay out the message diagram of a part of a run for an exported picture."""

from bisect import bisect_left
from collections.abc import Sequence
from functools import cache

import attrs
from PySide6.QtGui import QFont

from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.session import Session
from raftviz.teaching.lessons.sharing.shared_run import ShareError, sides_of
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.panels.compare.run_names import RunNames
from raftviz.ui.stage.diagram.events.scope import DiagramHeading, DiagramScope
from raftviz.ui.stage.diagram.events.silences import TimedDraft
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import FONT_PX, DiagramSizes
from raftviz.ui.teaching.export.picture import PICTURE_SIZE

SHOWS_ONLY_END = "This time range has too many events, so the diagram only shows the last part."
NOTHING_TO_DRAW = "there's nothing to draw in this time range (diagrams leave out heartbeats); choose a different range"
ENDS_TOO_EARLY = "the time range ends before it starts; choose an earlier start"
NO_ROOM = "the diagram doesn't fit in this width; choose a larger size or a different time range"

MAX_WIDTH = 3_000
"""Without a chosen size, a diagram grows to this number of pixels before it begins later."""

_TRIED_WIDTHS = range(600, MAX_WIDTH + 1, 100)

_ROOMINESS = 1.5
"""The tightest form has short labels and no gaps, so a picture is wider than it by this factor."""


def exported_sheet(
    scopes: Sequence[DiagramScope], theme: Theme, size: tuple[int, int] | None = None
) -> DiagramSheet:
    """Return the diagrams of one or two runs for a picture. Without a ``size``, their events set the width."""
    drafts = [*map(TimedDraft, scopes)]
    sizes = DiagramSizes(QtTypeface(QFont().family()), round(FONT_PX * theme.text_scale))
    if size is not None:
        return lay_out(drafts, *size, sizes)
    least_width, height = PICTURE_SIZE

    @cache
    def sheet_of(width: int) -> DiagramSheet:
        return lay_out(drafts, width, height, sizes)

    def has_each_event(width: int) -> bool:
        sheet = sheet_of(width)
        return sheet.is_whole and not any(
            panel.places.diagram.joins_elections for panel in sheet.panels
        )

    if not has_each_event(MAX_WIDTH):
        return sheet_of(MAX_WIDTH)
    tightest = _TRIED_WIDTHS[bisect_left(_TRIED_WIDTHS, 1, key=has_each_event)]
    return sheet_of(min(max(round(_ROOMINESS * tightest), least_width), MAX_WIDTH))


def period_sheet(
    session: Session, from_us: int, to_us: int, theme: Theme, size: tuple[int, int] | None = None
) -> DiagramSheet:
    """Return the diagram between two times, or both diagrams of a comparison. Raises ShareError."""
    if from_us > to_us:
        raise ShareError(ENDS_TOO_EARLY)
    scopes = [_scope(side, from_us, to_us) for side in sides_of(session)]
    if len(scopes) > 1:
        titled = zip(scopes, RunNames([it.end for it in scopes]).titles, strict=True)
        scopes = [attrs.evolve(it, heading=DiagramHeading(title)) for it, title in titled]
    sheet = exported_sheet(scopes, theme, size)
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
