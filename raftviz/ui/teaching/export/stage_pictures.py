"""Stores pictures of the stage for a page, with the places that a finger can tap."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import attrs
from PySide6.QtGui import QFont

from raftviz.core.session.selection import Picked, PickedEntry
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.sharing.picture_pages import PictureSide
from raftviz.ui.base.theme.answer_mark import AnswerMark
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from raftviz.ui.stage.diagram.widgets.moves_view import fitting_moves
from raftviz.ui.stage.diagram.widgets.staged_layout import GrowingDiagram
from raftviz.ui.stage.layout import StageLayout, stage_layout
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import LogGrid, LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.marks import answer_marks, user_marks
from raftviz.ui.stage.logs.pieces import Piece
from raftviz.ui.stage.logs.rooms import lesson_room
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.logs.words import cards_text
from raftviz.ui.stage.model.cards.table import LogsTable, logs_table
from raftviz.ui.stage.model.frame import StageFrame, still_frame
from raftviz.ui.stage.model.state import quieted
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.frames import beside_ring, cluster_picture
from raftviz.ui.stage.ring.picture import Marks
from raftviz.ui.stage.ring.screen_reader_text import ring_text
from raftviz.ui.teaching.export.chart_tracks import ChartSymbols
from raftviz.ui.teaching.export.drawings import Drawings, Table
from raftviz.ui.teaching.export.page_panels import PagePanels
from raftviz.ui.teaching.export.shape_symbols import ShapeSymbols
from raftviz.ui.teaching.export.staged_diagrams import sheet_symbol

FINGER_PX = 44
"""The least width and height of what a student taps."""

_WIDTH, _HEIGHT = 720, 420
"""The size of the stage. It fills the width of an upright tablet."""

_DIAGRAM_SIZE = 840, 490
_HEADINGS_PX, _ROW_PX = 105, 58
_RING_HEIGHT, _WIDEST = 260, 2400

_SHORT_LOGS_SHARES = {0: 0.46, 1: 0.54}
"""The part of the width that the rows need without an entry, and with one. The ring has the rest."""

_HEAD = 14.5
"""A page has no tooltips, so each row has room for its role, term and vote. In multiples of the text size."""

_ENDING_WIDTH = 360
_TEXT_PX = 13

Spot = tuple[int, float, float]
"""A symbol and its position."""


class StagePictures:
    """Converts moments to pictures. A picture is a list of symbols with their positions."""

    def __init__(self, drawings: Drawings) -> None:
        family = QFont().family()
        self._drawings, self._spots = drawings, Table()
        self._shapes, self._typeface = ShapeSymbols(self._drawings, family), QtTypeface(family)
        self.charts = ChartSymbols(self._drawings)
        self._growing = GrowingDiagram(*_DIAGRAM_SIZE, family, _TEXT_PX)

    @property
    def data(self) -> dict[str, object]:
        """What all pictures share, as the script of the page reads it."""
        return {**self._drawings.data, "spots": self._spots.rows, "finger": FINGER_PX}

    def stage(
        self,
        picture: PictureSide,
        answers: Mapping[Picked, float] | None = None,
        panels: PagePanels | None = None,
        highlighted: frozenset[Picked] = frozenset(),
    ) -> dict[str, Any]:
        """Return the picture of the stage. ``answers`` has the value of each object that students can tap."""
        answers, moment = answers or {}, picture.moment
        around = {
            "caption": str(picture.phrase),
            "isHarm": picture.is_violation,
            "panels": panels.at(moment) if panels else (),
        }
        if not answers and (sheet := self._growing.sheet_at(moment, picture.violations)):
            spot = self._spots.number((sheet_symbol(self._drawings, sheet, moment), 0, 0))
            words = sheet_description(sheet, moment)
            return {**around, "size": _DIAGRAM_SIZE, "spots": [spot], "words": words, "targets": []}
        frame = still_frame(picture.moment, picture.violations, picture.subject)
        frame = attrs.evolve(frame, state=quieted(frame.state), subject=frame.subject.unmarked())
        table = logs_table(frame.state, frame.subject)
        shown = {row.server for row in table.rows}
        entries = [
            picked
            for picked in answers
            if isinstance(picked, PickedEntry) and picked.server in shown
        ]
        areas, grid = _layout(frame, table, entries)
        state = beside_ring(frame.state, areas.ring[2:])
        if state.named_tallies:
            table = logs_table(state, frame.subject)
        marks: dict[Picked, AnswerMark] = dict.fromkeys(entries, "candidate")
        pieces = [*logs_pieces(table, grid), *answer_marks(table, grid, marks)]
        pieces += user_marks(table, grid, highlighted)
        spots = [self._spot(piece, areas.logs) for piece in pieces]
        boxes: dict[Picked, Box] = {
            picked: box.moved(areas.logs.x, areas.logs.y)
            for picked in entries
            if (box := grid.cell(picked.index, table.place_of(picked.server)))
        }
        ring = cluster_picture(frame, areas.ring[2:], marks=Marks(highlighted=highlighted))
        spots += map(self._shapes.spot, shapes.whole(ring))
        others = (picked for picked in answers if picked not in entries)
        boxes |= {picked: sign.box for picked in others if (sign := ring.sign(picked))}
        return {
            "size": areas.size,
            "ring": areas.ring,
            "logs": areas.logs,
            "cardSpots": len(pieces),
            "spots": [*map(self._spots.number, spots)],
            **around,
            "words": f"{ring_text(ring, state.servers, state.moment.naming)} {cards_text(table)}",
            "targets": [_target(picked, answers[picked], box) for picked, box in boxes.items()],
        }

    def ending(self, table: LogsTable, reach: int) -> dict[str, object]:
        """Return a picture for half of the stage, with columns up to the index ``reach``."""
        area = Box(0, 0, _ENDING_WIDTH, _HEADINGS_PX + _ROW_PX * len(table.rows))
        room = lesson_room(LogsRoom(area.w, area.h, has_ring=False))
        pieces = logs_pieces(table, grid_for(table, room, reach))
        spots = [self._spots.number(self._spot(piece, area)) for piece in pieces]
        return {"size": area[2:], "spots": spots}

    def diagram(self, sheet: DiagramSheet) -> dict[str, object]:
        """Return the picture of a sheet with all its events."""
        spot = self._spots.number((sheet_symbol(self._drawings, sheet), 0, 0))
        size = sheet.width, sheet.height
        return {"size": size, "spots": [spot], "words": sheet_description(sheet)}

    def moves_diagram(self, end: Moment, first: int) -> dict[str, object]:
        """Return the diagram of the latest moves that fit, which are numbered from the event ``first`` on."""
        room = *_DIAGRAM_SIZE, DiagramSizes(self._typeface, _TEXT_PX)
        sheet = lay_out([DiagramDraft(fitting_moves(end, (), *room, first))], *room)
        return {**self.diagram(sheet), "panels": ()}

    def _spot(self, piece: Piece, area: Box) -> Spot:
        look, box = piece.look, Box(0, 0, round(piece.box.w, 1), round(piece.box.h, 1))
        symbol = self._drawings.symbol(
            (look, box), box, lambda theme: draw_look(look, box, theme, self._typeface)
        )
        return symbol, round(area.x + piece.box.x, 1), round(area.y + piece.box.y, 1)


def _target(picked: Picked, value: float, box: Box) -> dict[str, object]:
    """Return the center and the size of a button. A tile already has a ring, and others get a frame."""
    is_tile = isinstance(picked, PickedEntry)
    (x, y), frame = box.at(0.5, 0.5), box if is_tile else box.grown(4, 4)
    return {"value": value, "x": x, "y": y, "wide": frame.w, "high": frame.h, "isTile": is_tile}


def _layout(
    frame: StageFrame, table: LogsTable, entries: Sequence[PickedEntry]
) -> tuple[StageLayout, LogGrid]:
    """Return the first layout in which a finger fits on each of the entries, or else the widest one.

    While a question is asked, the logs take the whole width before they fold an entry.
    """
    is_asked = frame.state.moment.secrecy.hides_explanations
    reach = max((entry.index for entry in entries), default=0)
    needed = {*range(table.extent.compacted + 1, table.last_index + 1)} if is_asked else set()
    tried = []
    for areas in _layouts(table):
        room = lesson_room(LogsRoom(areas.logs.w, areas.logs.h, _TEXT_PX, least_head=_HEAD))
        grid = grid_for(table, room, reach)
        tried.append((areas, grid))
        columns = (grid.shape.column_of(entry.index) for entry in entries)
        fits = all(column and not column.is_fold and column.w >= FINGER_PX for column in columns)
        if fits and (needed <= {*grid.indexes} or areas.logs.w >= _WIDTH):
            break
    return tried[-1]


def _layouts(table: LogsTable) -> Iterator[StageLayout]:
    """Yield the usual layout, and then layouts with more and more room for the logs."""
    ring, height = Box(0, 0, _WIDTH, _RING_HEIGHT), _HEADINGS_PX + _ROW_PX * len(table.rows)
    share = _SHORT_LOGS_SHARES.get(table.used_index)
    yield stage_layout((_WIDTH, max(_HEIGHT, height)), logs_share=share)
    for width in range(_WIDTH, _WIDEST, FINGER_PX):
        yield StageLayout(ring, Box(0, ring.h, width, height))
