"""Covers the stage with two endings side by side: that of a wrong answer, and that of Raft's answer."""

from collections.abc import Callable
from functools import partial

import attrs
from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QColor, QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from raftviz.core.explain.subject import NO_SUBJECT
from raftviz.core.properties.properties import ELECTION_SAFETY
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import StretchingPageArea, column_layout, row_layout
from raftviz.ui.base.widgets.pixmap_cache import NoCache
from raftviz.ui.stage.logs.forms import grid_of, pieces_of, table_of
from raftviz.ui.stage.logs.model import LogsTable
from raftviz.ui.stage.logs.painter import logs_room, paint_pieces
from raftviz.ui.stage.logs.whiteboard.model import figure_table
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.decisions.consequence_playback import ContinuationSession
from raftviz.ui.teaching.decisions.scene_item import SceneListItem

_FEW_SCENES = 2
"""So few scenes leave most of the height to the pictures."""

_HEADINGS_PX, _ROW_PX = 80, 24
"""The least heights with which a picture shows all servers."""


def ending_tables(*runs: ContinuationSession, is_about_roles: bool) -> list[LogsTable]:
    """Return a picture of each run. Half a stage has room either for roles and votes, or for commands."""
    if harms := runs[0].violations:
        is_about_roles = harms[0].property is ELECTION_SAFETY
    tables = []
    for run in runs:
        network = attrs.evolve(run.moment.network, is_whiteboard=is_about_roles)
        state = stage_state(run.moment, run.violations, preview=network)
        me = run.moment.secrecy.own_server
        labels = ["you" if server == me else "" for server in state.cluster.hosts]
        tables.append(
            figure_table(state, labels, has_dashes=True)
            if is_about_roles
            else table_of(state, NO_SUBJECT)
        )
    return tables


class EndingPicture(QWidget):
    """A still picture of servers and logs in the style of the stage, with columns up to the index ``reach``."""

    def __init__(self, stage: Stage, table: LogsTable, reach: int) -> None:
        super().__init__()
        self._stage, self.table, self._reach = stage, table, reach
        self.setMinimumHeight(_HEADINGS_PX + _ROW_PX * len(table.rows))

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        style = Style.of(self._stage.theme, self._stage.logs.font())
        grid = grid_of(self.table, logs_room(self.width(), self.height(), style), self._reach)
        with QPainter(self) as painter:
            paint_pieces(painter, pieces_of(self.table, grid), style, NoCache())


class EndingColumn(QWidget):
    """The picture, the result and the numbered scenes of one run. ``play`` gets the index of a chosen scene."""

    def __init__(
        self, run: ContinuationSession, picture: EndingPicture, tone: str, play: Callable[..., None]
    ) -> None:
        super().__init__()
        told, self.picture = run.continuation, picture
        title = f"With {run.branch.name}"
        if not run.is_over:
            title += f", after move {run.scene + 1}"
        self.heading = text_label(title, scale=1.12, bold=True)
        self.ending = text_label(str(told.ending), tone=tone)
        self.rows = [SceneListItem(at, str(text), scale=1) for at, text in enumerate(told.texts, 1)]
        for at, row in enumerate(self.rows):
            row.chosen.connect(partial(play, scene=at))
        page, area = QWidget(), StretchingPageArea()
        column_layout(page, self.ending, 6, *self.rows, None, margins=0, spacing=0)
        area.show_page(page)
        area.setAccessibleName(f"{title}. {told.ending}")
        self.column = column_layout(
            self, self.heading, (picture, 1), (area, 1), margins=0, spacing=4
        )


class EndingsView(QWidget):
    """Shows two columns over the whole stage."""

    def __init__(self, stage: Stage, yours: EndingColumn, rafts: EndingColumn) -> None:
        super().__init__(stage)
        self._stage, self.yours, self.rafts = stage, yours, rafts
        self.setAccessibleName("Both endings")
        row_layout(self, (yours, 1), (rafts, 1), margins=(6, 2, 6, 0), spacing=25)
        if len(yours.rows) <= _FEW_SCENES:
            for side in (yours, rafts):
                side.column.setStretchFactor(side.picture, 2)
        self.setGeometry(stage.rect())
        stage.installEventFilter(self)

    @guarded(default=False)
    def eventFilter(self, _: QObject, event: QEvent) -> bool:
        if event.type() is QEvent.Type.Resize:
            self.setGeometry(self._stage.rect())
        return False

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        theme = self._stage.theme
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(theme.surface))
            painter.fillRect(self.width() // 2, 0, 1, self.height(), QColor(theme.edge))
