"""Covers the stage with two endings side by side: that of a wrong answer, and that of Raft's answer."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QColor, QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import StretchingPageArea, column_layout, row_layout
from raftviz.ui.base.widgets.pixmap_cache import NoCache
from raftviz.ui.stage.logs.forms import grid_of, pieces_of
from raftviz.ui.stage.logs.model import LogsTable
from raftviz.ui.stage.logs.painter import logs_room, paint_pieces
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.decisions.consequence_playback import ContinuationSession
from raftviz.ui.teaching.decisions.scene_item import SceneListItem

_FEW_SCENES = 2
"""So few scenes leave most of the height to the pictures."""

_HEADINGS_PX, _ROW_PX = 80, 24
"""The least heights with which a picture shows all servers."""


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


def _scene_words(run: ContinuationSession, scene: int) -> str:
    """Return the text of a scene, without effects that the picture does not show yet."""
    told = run.continuation
    if run.has_shown(scene) or not told.outcomes[scene]:
        return str(told.texts[scene])
    return f"{told.openings[scene]} Click here to watch what follows."


class EndingColumn(QWidget):
    """The picture, the result and the numbered scenes of one run. ``play`` gets the index of a chosen scene."""

    def __init__(
        self,
        run: ContinuationSession,
        title: str,
        picture: EndingPicture,
        tone: str,
        play: Callable[..., None],
    ) -> None:
        super().__init__()
        told, self.picture = run.continuation, picture
        self.heading = text_label(title, scale=1.12, bold=True)
        self.ending = text_label(str(told.ending), tone=tone)
        self.rows = [
            SceneListItem(at + 1, _scene_words(run, at), scale=1) for at in range(len(told.scenes))
        ]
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
