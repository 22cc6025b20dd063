"""Stores the diagrams that a page shows in place of the stage."""

from collections.abc import Generator

from PySide6.QtGui import QFont

from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.sharing.shared_run import Prediction, SharedRun
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import FONT_PX
from raftviz.ui.stage.diagram.widgets.staged_layout import GrowingDiagram
from raftviz.ui.teaching.export.drawings import Drawings, ValueTrack


def sheet_symbol(drawings: Drawings, sheet: DiagramSheet, now: Moment | None = None) -> int:
    """Return the symbol of a sheet at a moment, or at its end. Equal pictures share a symbol."""
    return drawings.symbol(
        tuple(sheet_drawing(sheet, LIGHT, now)),
        Box(0, 0, sheet.width, sheet.height),
        lambda theme: sheet_drawing(sheet, theme, now),
        sheet_description(sheet, now),
        look=object(),  # No other symbol differs from it only in digits.
    )


def sheet_tracks(
    drawings: Drawings, run: SharedRun, size: tuple[int, int]
) -> Generator[None, None, dict[str, object]]:
    """Return a track of symbols for each number of revealed answers. The symbol 0 stands for the stage."""
    growing, start = GrowingDiagram(*size, QFont().family(), FONT_PX), run.stretches[0].start
    stops = {stop.moment.count for cue in run.diagrams if cue.diagram for stop in cue.diagram.stops}
    tracks = []
    for answers in range(1 + sum(isinstance(passage, Prediction) for passage in run.passages)):
        track, previous = ValueTrack(), None
        for now in run.diagram_moments(answers):
            sheet = growing.sheet_at(now)
            if sheet is None:
                track.observe(now.count - start.count, 0)
            elif (
                sheet is not previous
                or now.count in stops
                or any(now.count - 1 in panel.places.xs for panel in sheet.panels)
            ):
                track.observe(now.count - start.count, sheet_symbol(drawings, sheet, now))
            previous = sheet
            yield
        tracks.append(track)
    return {"size": size, "tracks": tracks}
