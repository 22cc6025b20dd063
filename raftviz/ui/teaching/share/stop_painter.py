"""Paints the stops of a slide as pages for a projector, and writes them to a PDF file.

The title is at the top, the ring or the figure at the left, and the logs and the texts at the right.
"""

from collections.abc import Generator, Sequence
from pathlib import Path

import attrs
from PySide6.QtCore import QBuffer, QIODevice, QRectF, QSize
from PySide6.QtGui import QColor, QPainter

from raftviz.system.atomic_write import write_atomically
from raftviz.teaching.lessons.sharing.picture_pages import PictureSide
from raftviz.teaching.lessons.slides.stop_pages import StopPage
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.drawing import paint_stage
from raftviz.ui.stage.layout import StageLayout, stage_layout
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.teaching.share.figure_painter import paint_figure_and_texts
from raftviz.ui.teaching.share.picture import pdf_writer
from raftviz.ui.teaching.share.stop_texts import TextColumn, TextPart

PAGE_SIZE = (1280, 720)
"""The width and the height of a page, in pixels of 1/96 inch. All other sizes are for this page."""

_MARGIN, _GAP, _TITLE = 44, 28, 62
_RING_WIDTH, _RING_ZOOM, _LOGS_ZOOM = 560, 1.4, 1.5
_NOWHERE = Box(0, 0, 0, 0)


def paint_page(painter: QPainter, size: QSize, page: StopPage, theme: Theme) -> None:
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
    if not page.sides and not page.paragraphs:
        title.paint(painter, area.adjusted(80, 0, -80, 0), 52)
    else:
        title.paint(painter, QRectF(area.x(), area.y(), area.width(), _TITLE), 38)
        body = area.adjusted(0, _TITLE + 8, 0, 0)
        if not page.sides:
            texts.paint(painter, body.adjusted(0, 0, -80, -40), 38)
        elif len(page.sides) > 1:
            _comparison(painter, body, page, texts)
        elif page.picture == "figure":
            paint_figure_and_texts(painter, body, page.sides[0].moment, page.columns, texts)
        else:
            _stage_and_texts(painter, body, page, texts)
    painter.restore()


def _parts(page: StopPage) -> list[TextPart]:
    parts = [
        *(TextPart(text) for text in page.paragraphs),
        TextPart(page.question, "question"),
        *(TextPart(text, "choice") for text in page.choices),
        TextPart(page.answer, "answer"),
        TextPart(page.because),
    ]
    return [one for one in parts if one.text]


def _stage_and_texts(painter: QPainter, area: QRectF, page: StopPage, texts: TextColumn) -> None:
    side, theme = page.sides[0], texts.theme
    hosts = side.moment.state.hosts.values()
    if page.picture == "logs":
        left = QRectF(area.x(), area.y(), 0.6 * area.width(), area.height())
        _paint_part(painter, left, side, theme, "logs")
    else:
        left = QRectF(area.x() - 20, area.y(), _RING_WIDTH + 20, area.height())
        _paint_part(painter, left, side, theme, "ring")
    right = area.adjusted(left.right() - area.x() + _GAP, 0, 0, 0)
    if page.picture == "stage" and any(one.server.log.last_index for one in hosts):
        rows = len(hosts) if "other_servers" in side.moment.secrecy.details else 1
        spare = right.height() - texts.height(right.width(), 26) - 8
        high = min(max(spare, 80 + 31 * rows), 110 + 56 * rows, 0.66 * right.height())
        _paint_part(painter, QRectF(right.x(), right.y(), right.width(), high), side, theme, "logs")
        right.setTop(right.y() + high + 8)
    texts.paint(painter, right, 30)


def _comparison(painter: QPainter, area: QRectF, page: StopPage, texts: TextColumn) -> None:
    """Paint two stages side by side. Below them are the page's texts, or else the sentence of each stage."""
    wide, high = (area.width() - _GAP) / 2, 0.76 * area.height()
    for at, side in enumerate(page.sides):
        half = QRectF(area.x() + at * (wide + _GAP), area.y(), wide, high)
        _paint_part(painter, half, side, texts.theme, "both" if page.picture == "stage" else "logs")
        if not texts.parts:
            below = QRectF(half.x(), half.bottom(), wide, area.height() - high)
            TextColumn([TextPart(side.sentence)], texts.theme).paint(painter, below, 26)
    texts.paint(painter, area.adjusted(0, high, 0, 0), 26)


def _paint_part(
    painter: QPainter, area: QRectF, side: PictureSide, theme: Theme, part: str
) -> None:
    zoom = {"ring": _RING_ZOOM, "logs": _LOGS_ZOOM, "both": 0.9}[part]
    box = Box(0, 0, area.width() // zoom, area.height() // zoom)
    areas = {"ring": StageLayout(box, _NOWHERE), "logs": StageLayout(_NOWHERE, box)}
    painter.save()
    painter.translate(area.topLeft())
    painter.scale(zoom, zoom)
    frame = still_frame(side.moment, side.violations, side.subject)
    paint_stage(painter, frame, areas.get(part) or stage_layout((box.w, box.h)), theme)
    painter.restore()


@attrs.define
class StopsExport:
    """Writes pages to a PDF file in small steps."""

    pages: Sequence[StopPage]
    path: Path
    theme: Theme
    title: str
    size: tuple[int, int] = PAGE_SIZE
    progress: float = attrs.field(default=0.0, init=False)

    def working(self) -> Generator[None, None, None]:
        """Write the file. Raises OSError. An existing file is replaced only at the end."""
        buffer, size = QBuffer(), QSize(*self.size)
        buffer.open(QIODevice.OpenModeFlag.WriteOnly)
        writer = pdf_writer(buffer, size, self.title)
        with QPainter(writer) as painter:
            for number, page in enumerate(self.pages):
                if number:
                    writer.newPage()
                paint_page(painter, size, page, self.theme)
                self.progress += 1 / len(self.pages)
                yield
        write_atomically(self.path, bytes(buffer.data().data()))
