"""The legend panel, which explains the symbols of the window.

The same code also paints the symbols in the cluster diagram, the logs and the timeline.
"""

from PySide6.QtCore import QRect, QRectF, QSize, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QPainter, QPixmap
from PySide6.QtWidgets import QStyle, QStyleOptionViewItem

from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.session import Session
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.pixmap_cache import PixmapCache
from raftviz.ui.base.widgets.row_list import ROW, AnyIndex, RowDelegate, RowList, RowModel
from raftviz.ui.help.diagram_samples import DiagramSample
from raftviz.ui.help.legend_model import LegendRow, rows_for
from raftviz.ui.help.legend_samples import Sample
from raftviz.ui.help.ring_samples import HEIGHT, WIDTH
from raftviz.ui.stage.logs.painter import paint_pieces
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.shape_painter import paint_diagram
from raftviz.ui.stage.timeline.lane_painter import paint_chart
from raftviz.ui.stage.timeline.marker_painter import paint_signs, paint_timers
from raftviz.ui.stage.timeline.scene import TimelinePicture

_GAP = 12

_COLUMN_LINES = 26
"""The least width of a column of symbols, in heights of a line."""

_SIZE = (900.0, 600.0)
"""The size of the diagram whose symbols the legend shows first. It has room for all symbols."""


class SamplePainter:
    """Paints the symbols of the legend. Each symbol is painted once and then stored as an image.

    When the theme, the font or the pixel ratio changes, a new painter is needed.
    """

    def __init__(self, theme: Theme, font: QFont, ratio: float) -> None:
        self.of = (theme, font, ratio)
        self._theme, self._ratio = theme, ratio
        self._style = Style.of(theme, font)
        self._kept = PixmapCache()
        self._pixmaps: dict[int, QPixmap] = {}

    def pixmap(self, sample: Sample) -> QPixmap:
        """Return the image of a symbol. Paint the symbol if this is the first call."""
        kept = self._pixmaps.get(id(sample))
        if kept is None:
            kept = QPixmap(round(WIDTH * self._ratio), round(HEIGHT * self._ratio))
            kept.setDevicePixelRatio(self._ratio)
            kept.fill(QColor(self._theme.surface))
            with QPainter(kept) as painter:
                painter.setClipRect(QRectF(0, 0, WIDTH, HEIGHT))
                if isinstance(sample, ClusterPicture):
                    paint_diagram(painter, sample, self._theme, self._style.font.family())
                elif isinstance(sample, TimelinePicture):
                    paint_timeline_sample(painter, sample, self._style)
                elif isinstance(sample, DiagramSample):
                    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
                    typeface = QtTypeface(self._style.font.family())
                    paint_primitives(painter, sample.drawing(self._theme, typeface))
                else:
                    paint_pieces(painter, sample, self._style, self._kept)
            self._pixmaps[id(sample)] = kept
        return kept


def paint_timeline_sample(painter: QPainter, sample: TimelinePicture, style: Style) -> None:
    """Paint a part of the timeline."""
    paint_chart(painter, sample, style)
    paint_timers(painter, sample, style)
    paint_signs(painter, sample, style, ())


class _LegendModel(RowModel):
    """The rows of the legend, for the list that displays them."""

    def row_data(self, row: str | LegendRow, role: int) -> object:
        """Return the text of a row in the legend."""
        if role == Qt.ItemDataRole.DisplayRole:
            return row if isinstance(row, str) else row.title
        if role == Qt.ItemDataRole.AccessibleTextRole:
            return row if isinstance(row, str) else f"{row.title}: {row.words}"
        return None


class _LegendDelegate(RowDelegate):
    """Paints a title, or a symbol with its name and its meaning."""

    _samples: SamplePainter | None = None

    def _painter(self) -> SamplePainter:
        of = (self.theme, self._list.font(), self._list.devicePixelRatioF())
        if self._samples is None or self._samples.of != of:
            self._samples = SamplePainter(*of)
        return self._samples

    def _words_box(self, rect: QRect) -> QRect:
        left = round(WIDTH) + 2 * _GAP
        return rect.adjusted(left, 4, -_GAP, -4)

    @guarded(default=QSize(100, 60))
    def sizeHint(self, option: QStyleOptionViewItem, index: AnyIndex) -> QSize:  # noqa: ARG002
        # Qt wraps the items at this width, whether or not it shows the scroll bar.
        bar = self._list.verticalScrollBar().sizeHint().width()
        width, row = self._list.maximumViewportSize().width() - bar - _GAP, index.data(ROW)
        metrics = QFontMetrics(self._list.font())
        if isinstance(row, str):
            return QSize(width, round(2.3 * metrics.lineSpacing()))
        width //= max(1, width // (_COLUMN_LINES * metrics.lineSpacing()))
        room = self._words_box(QRect(0, 0, width, 10)).width()
        flags = Qt.TextFlag.TextWordWrap
        words = metrics.boundingRect(0, 0, max(room, 60), 10_000, flags, row.words)
        high = words.height() + metrics.lineSpacing() + 12
        return QSize(width, max(high, round(HEIGHT) + 8))

    @guarded
    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: AnyIndex) -> None:
        row, font, rect = index.data(ROW), QFont(self._list.font()), option.rect
        painter.save()
        if isinstance(row, str):
            self._paint_title(painter, rect, row, _GAP)
            painter.restore()
            return
        painter.setFont(changed_font(font, bold=True))
        painter.setPen(QColor(self.theme.text))
        sample = self._painter().pixmap(row.sample)
        painter.drawPixmap(rect.left() + _GAP, rect.center().y() - round(HEIGHT / 2), sample)
        box = self._words_box(rect)
        painter.drawText(box, Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignTop, row.title)
        painter.setFont(font)
        painter.setPen(QColor(self.theme.muted))
        below = box.adjusted(0, QFontMetrics(font).lineSpacing() + 2, 0, 0)
        painter.drawText(below, Qt.TextFlag.TextWordWrap, row.words)
        if option.state & QStyle.StateFlag.State_HasFocus:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(QColor(self.theme.accent))
            painter.drawRoundedRect(rect.adjusted(4, 1, -4, -1), 6, 6)
        painter.restore()


class LegendView(View):
    """The legend: a list of all symbols with their meanings."""

    def __init__(self) -> None:
        super().__init__()
        self._model = _LegendModel()
        self.list = RowList(panel_title("legend"), self._model)
        self.list.setItemDelegate(_LegendDelegate(self.list))
        self.list.setFlow(RowList.Flow.LeftToRight)
        self.list.setWrapping(True)
        column_layout(self, self.list, margins=0)
        self.setFocusProxy(self.list)

    def show_session(self, session: Session) -> None:
        """Begin with the symbols that are visible now.

        During playback, the order stays the same, so that the user can read the legend.
        """
        if self._model.rows and session.playback.playing:
            return
        rows = rows_for(cluster_picture(still_frame(session.moment, session.violations), _SIZE))
        if rows != self._model.rows:
            self._model.set_rows(rows)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self.list.set_theme(theme)
