"""Paints the stops of a slide as pages for a projector, and writes them to a PDF file.

The title is at the top. The texts are below the stage, or beside a picture that has only the ring or the rows.
"""

from collections.abc import Generator, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import attrs
from PySide6.QtCore import QPointF, QRectF, QSize, QSizeF, Qt
from PySide6.QtGui import QColor, QFont, QImage, QPainter, QPixmap

from raftviz.system.atomic_write import write_atomically
from raftviz.teaching.slides.figure_boxes import ShownBox
from raftviz.teaching.slides.prepared_slide import ExportedPicture
from raftviz.teaching.slides.stop_pages import StopPage
from raftviz.ui.base.qt.pdf_pages import PdfPages
from raftviz.ui.base.qt.svg_file import painted_text
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.missing_font import missing_font_message
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.layout.sizes import SLIDE_FONT_PX
from raftviz.ui.stage.diagram.widgets.staged_layout import GrowingDiagram, paint_sheet
from raftviz.ui.stage.drawing import paint_stage
from raftviz.ui.stage.layout import stage_layout
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.painter import paint_logs
from raftviz.ui.stage.logs.rooms import slide_room
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import StageFrame, still_frame
from raftviz.ui.stage.ring.frames import beside_ring, cluster_picture
from raftviz.ui.stage.ring.shape_painter import paint_diagram
from raftviz.ui.teaching.export.figure_box_painter import BOX_SHARE, box_document, paint_box
from raftviz.ui.teaching.export.figure_painter import paint_figure_and_texts
from raftviz.ui.teaching.export.slide_text_column import TextColumn, TextPart
from raftviz.ui.teaching.lessons.handouts.slider_pictures import timeline_picture

PAGE_SIZE = (1280, 720)
"""The width and the height of a page, in pixels of 1/96 inch. All other sizes are for this page."""

_MARGIN, _GAP, _TITLE = 44, 28, 62
_RING_WIDTH, _RING_ZOOM, _TEXT_PX = 620, 1.4, 18
_DIAGRAM_SHARE, _LOGS_SHARE = 0.75, 0.61

_LEAST_STAGE, _BESIDE_TEXTS = 0.6, 0.64
"""The part of the height that the stage keeps above texts, and the part of the width that rows take beside them."""


def _paint_page(painter: QPainter, size: QSize, page: StopPage, theme: Theme) -> None:
    """Paint a page with this size."""
    zoom = min(size.width() / PAGE_SIZE[0], size.height() / PAGE_SIZE[1])
    whole = QRectF(0, 0, size.width() / zoom, size.height() / zoom)
    theme = attrs.evolve(theme, text_scale=1.0)
    painter.save()
    painter.scale(zoom, zoom)
    painter.fillRect(whole.adjusted(0, 0, 2, 2), QColor(theme.surface))
    area = whole.adjusted(_MARGIN, 24, -_MARGIN, -28)
    title, texts = (
        TextColumn([TextPart(page.title, "title")], theme),
        TextColumn(_parts(page), theme),
    )
    if page.image and texts.parts:
        width = _BESIDE_TEXTS * area.width()
        _paint_image(painter, QRectF(area.x(), area.y(), width, area.height()), page.image)
        texts.paint(painter, area.adjusted(width + _GAP, 0, 0, 0), 33)
    elif page.image:
        _paint_image(painter, whole, page.image)
    elif not (page.sides or page.result or page.box or texts.parts):
        title.paint(painter, area.adjusted(80, 0, -80, 0), 52)
    else:
        title.paint(painter, QRectF(area.x(), area.y(), area.width(), _TITLE), 38)
        body = area.adjusted(0, _TITLE + 8, 0, 0)
        if page.box:
            body = _paint_box(painter, body, page.box, theme, is_alone=not page.sides)
        if page.result:
            high = _LEAST_STAGE * body.height()
            above = QRectF(body.x(), body.y(), body.width(), high)
            _paint_image(painter, above, timeline_picture(page.result, theme))
            texts.paint(painter, body.adjusted(0, high + 8, 0, 0), 30)
        elif not page.sides:
            texts.paint(painter, body if page.box else body.adjusted(0, 0, -80, -40), 38)
        elif len(page.sides) > 1:
            _comparison(painter, body, page, texts)
        elif page.has_diagram:
            _diagram_and_texts(painter, body, page, texts)
        elif page.picture == "figure":
            state = still_frame(page.sides[0].moment, page.sides[0].violations).state
            paint_figure_and_texts(painter, body, state, page.columns, page.labels, texts)
        else:
            _stage_and_texts(painter, body, page, texts)
    painter.restore()


def _paint_box(
    painter: QPainter, body: QRectF, box: ShownBox, theme: Theme, *, is_alone: bool
) -> QRectF:
    """Paint a box of Figure 2, and return the room that's left: beside it, or below it for a sentence."""
    area, rest = QRectF(body), QRectF(body)
    if is_alone:
        area.setHeight(body.height() - _TITLE)
        rest.setTop(area.bottom() + 8)
    else:
        area.setLeft(body.right() - BOX_SHARE * body.width())
        rest.setRight(area.left() - _GAP)
    paint_box(painter, area, box_document(box, area, theme), theme)
    return rest


def _paint_image(painter: QPainter, area: QRectF, image: ExportedPicture) -> None:
    fitted = QRectF(area)
    fitted.setSize(QSizeF(*image.size).scaled(area.size(), Qt.AspectRatioMode.KeepAspectRatio))
    fitted.moveCenter(area.center())
    painter.setRenderHint(QPainter.RenderHint.LosslessImageRendering, image.kind == "png")
    painter.drawImage(fitted, QImage.fromData(image.data))


def _parts(page: StopPage) -> list[TextPart]:
    parts = [
        *(TextPart(text) for text in page.paragraphs),
        TextPart(page.question, "question"),
        *(TextPart(text, "choice") for text in page.choices),
        TextPart(page.answer, "answer"),
        TextPart(page.because),
    ]
    return [part for part in parts if part.text]


def _stage_and_texts(painter: QPainter, area: QRectF, page: StopPage, texts: TextColumn) -> None:
    side, theme = page.sides[0], texts.theme
    frame = still_frame(side.moment, side.violations, side.subject)
    if page.picture == "logs":
        picture = QRectF(area.x(), area.y(), _BESIDE_TEXTS * area.width(), area.height())
        _paint_rows(painter, picture, frame, theme, has_ring=False)
    elif not (page.shows_logs or frame.state.is_whiteboard):
        picture = QRectF(
            area.x() - 20, area.y(), min(_RING_WIDTH, _BESIDE_TEXTS * area.width()), area.height()
        )
        _paint_ring(painter, picture, frame, theme)
    else:
        high = max(area.height() - texts.height(area.width(), 27) - 8, _LEAST_STAGE * area.height())
        areas = stage_layout((area.width(), high), logs_share=_LOGS_SHARE)
        ring, rows = (QRectF(*box).translated(area.topLeft()) for box in (areas.ring, areas.logs))
        size = _paint_ring(painter, ring, frame, theme)
        frame = attrs.evolve(frame, state=beside_ring(frame.state, size))
        _paint_rows(painter, rows, frame, theme, has_ring=True)
        texts.paint(painter, area.adjusted(0, high + 8, 0, 0), 30)
        return
    texts.paint(painter, area.adjusted(picture.right() - area.x() + _GAP, 0, 0, 0), 33)


def _diagram_and_texts(painter: QPainter, area: QRectF, page: StopPage, texts: TextColumn) -> None:
    """Paint the diagram in a size that no text changes, so that it stays in place from page to page."""
    side, width = page.sides[0], _DIAGRAM_SHARE * area.width()
    growing = GrowingDiagram(width, area.height(), QFont().family(), SLIDE_FONT_PX)
    if sheet := growing.sheet_at(side.moment, side.violations):
        with _enlarged(painter, area.topLeft(), 1):
            paint_sheet(painter, sheet, side.moment, texts.theme)
    texts.paint(painter, area.adjusted(width + _GAP, 0, 0, 0), 26)


def _paint_ring(
    painter: QPainter, area: QRectF, frame: StageFrame, theme: Theme
) -> tuple[float, float]:
    """Paint the ring, and return its size before it is enlarged."""
    zoom = min(_RING_ZOOM, area.height() / 330)
    size = area.width() // zoom, area.height() // zoom
    ring = cluster_picture(frame, size)
    with _enlarged(painter, area.topLeft(), zoom):
        paint_diagram(painter, ring, theme, QFont().family())
    return size


def _paint_rows(
    painter: QPainter, area: QRectF, frame: StageFrame, theme: Theme, *, has_ring: bool
) -> None:
    room = slide_room(LogsRoom(area.width(), area.height(), _TEXT_PX, has_ring=has_ring))
    with _enlarged(painter, area.topLeft(), 1):
        paint_logs(
            painter,
            logs_table(frame.state, frame.subject).at_time(frame.time_us),
            room,
            Style.of(theme, QFont()),
        )


def _comparison(painter: QPainter, area: QRectF, page: StopPage, texts: TextColumn) -> None:
    """Paint two stages side by side. Below them are the page's texts, or else the sentence of each stage."""
    wide, high = (area.width() - _GAP) / 2, 0.76 * area.height()
    for at, side in enumerate(page.sides):
        half = QRectF(area.x() + at * (wide + _GAP), area.y(), wide, high)
        frame = still_frame(side.moment, side.violations, side.subject)
        if page.picture == "stage":
            with _enlarged(painter, half.topLeft(), 0.9):
                paint_stage(painter, frame, stage_layout((wide // 0.9, high // 0.9)), texts.theme)
        else:
            _paint_rows(painter, half, frame, texts.theme, has_ring=False)
        if not texts.parts:
            below = QRectF(half.x(), half.bottom(), wide, area.height() - high)
            TextColumn([TextPart(side.sentence)], texts.theme).paint(painter, below, 26)
    texts.paint(painter, area.adjusted(0, high, 0, 0), 26)


@contextmanager
def _enlarged(painter: QPainter, origin: QPointF, zoom: float) -> Iterator[None]:
    painter.save()
    painter.translate(origin)
    painter.scale(zoom, zoom)
    yield
    painter.restore()


def page_picture(page: StopPage, size: QSize, theme: Theme) -> QPixmap:
    """Return a page as a picture."""
    picture = QPixmap(size)
    with QPainter(picture) as painter:
        _paint_page(painter, size, page, theme)
    return picture


@attrs.define
class StopsExport:
    """Writes pages to a PDF file in small steps."""

    pages: Sequence[StopPage]
    path: Path
    theme: Theme
    title: str
    size: tuple[int, int] = PAGE_SIZE
    progress: float = attrs.field(default=0.0, init=False)
    font_warning: str = attrs.field(default="", init=False)
    """If a font is missing for a page's text, a sentence that says which font to install."""

    def working(self) -> Generator[None, None, None]:
        """Write the file. Raises OSError. An existing file is replaced only at the end."""
        size = QSize(*self.size)
        with PdfPages(self.title, size) as pdf:
            for page in self.pages:
                pdf.begin_page()
                paint = partial(_paint_page, size=size, page=page, theme=self.theme)
                paint(pdf.painter)
                if not self.font_warning and (page.question or not page.image):
                    self.font_warning = missing_font_message(painted_text(size, paint))
                self.progress += 1 / len(self.pages)
                yield
        write_atomically(self.path, pdf.data)
