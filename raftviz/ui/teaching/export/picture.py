"""Paints the stage or a message diagram, and writes it as SVG, PDF or PNG. SVG and PDF contain no pixels."""

from collections.abc import Callable, Generator, Iterable, Sequence
from functools import partial
from math import ceil
from pathlib import Path

import attrs
import numpy as np
from PySide6.QtCore import QRect, QRectF, Qt
from PySide6.QtGui import QColor, QFont, QFontMetricsF, QImage, QPainter

from raftviz.core.explain.events.outcomes import Headline
from raftviz.core.sim.history import Moment
from raftviz.raft.sentences import Text
from raftviz.system.atomic_write import write_atomically
from raftviz.teaching.lessons.sharing.picture_pages import PicturePage
from raftviz.ui.base.qt.image_file import png_bytes, with_resolution
from raftviz.ui.base.qt.pdf_pages import PdfPages
from raftviz.ui.base.qt.svg_file import painted_text, svg_bytes
from raftviz.ui.base.theme.missing_font import missing_font_message
from raftviz.ui.base.theme.primitive_painter import paint_primitives
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.drawing import paint_stage
from raftviz.ui.stage.layout import stage_layout
from raftviz.ui.stage.model.frame import still_frame

PictureContents = PicturePage | DiagramSheet

PICTURE_SIZE = (900, 500)
"""The default width and height of one stage with its sentence, in pixels of 1/96 inch."""

_MARGIN, _SIDE = 6, 16
_HEADLINE_PX, _QUIET_PX = 18, 14
_BAND = 60
"""The height below the stage: a headline and a quiet line. Only longer texts get more."""
_CENTERED = Qt.TextFlag.TextWordWrap | Qt.AlignmentFlag.AlignTop | Qt.AlignmentFlag.AlignHCenter
_SHARPNESS, _MOST_PIXELS = 2, 8_000
"""An image has this many pixels for each pixel of its layout, unless a side would exceed the maximum."""


@attrs.frozen
class PicturePainter:
    """Paints pages in one theme. ``size`` is the room for each side of a page."""

    theme: Theme
    size: tuple[int, int] = PICTURE_SIZE
    present: Moment | None = None
    """The moment up to which a growing diagram is drawn. Its secrecy applies."""
    heading: tuple[str, str] = ("", "")
    """A question and its answer, which stand above a diagram."""

    def whole(self, page: PictureContents) -> QRect:
        """Return the area of a page before it is cropped."""
        if isinstance(page, DiagramSheet):
            above = sum(high for _, _, high in self._wrapped(self.heading, page.width))
            return QRect(0, 0, ceil(page.width), ceil(page.height) + above)
        return QRect(0, 0, self.size[0] * len(page), self.size[1])

    def content(self, page: PictureContents) -> QRect:
        """Return the area in which a page differs from its background, with a small margin."""
        image = self._image(page, self.whole(page), 1)
        pixels = np.frombuffer(image.constBits(), np.uint32).reshape(image.height(), image.width())
        is_ink = pixels != QColor(self.theme.surface).rgb()
        xs, ys = (np.flatnonzero(is_ink.any(axis=axis)).tolist() for axis in (0, 1))
        ink = QRect(xs[0], ys[0], xs[-1] - xs[0] + 1, ys[-1] - ys[0] + 1)
        return ink.adjusted(-_MARGIN, -_MARGIN, _MARGIN, _MARGIN)

    def image(self, page: PictureContents, area: QRect) -> QImage:
        """Return an area of a page as an image that is sharp enough for a slide."""
        longest = max(area.width(), area.height())
        return with_resolution(self._image(page, area, min(_SHARPNESS, _MOST_PIXELS / longest)))

    def _image(self, page: PictureContents, area: QRect, ratio: float) -> QImage:
        image = QImage(area.size() * ratio, QImage.Format.Format_RGB32)
        image.setDevicePixelRatio(ratio)
        image.fill(self.theme.surface)
        with QPainter(image) as painter:
            self.paint(painter, page, area)
        return image

    def font_warning(self, page: PictureContents) -> str:
        """Return which font to install if a page's text cannot be drawn. Otherwise, return ""."""
        area = self.whole(page)
        text = painted_text(area.size(), lambda painter: self.paint(painter, page, area))
        return missing_font_message(text)

    def paint(self, painter: QPainter, page: PictureContents, area: QRect) -> None:
        """Paint an area of a page. Its top left corner is at the origin of the painter."""
        painter.save()
        painter.translate(-area.topLeft())
        painter.fillRect(area, QColor(self.theme.surface))
        if isinstance(page, DiagramSheet):
            painter.setPen(QColor(self.theme.text))
            for text, font, high in self._wrapped(self.heading, page.width):
                painter.setFont(font)
                painter.drawText(QRectF(_SIDE, 0, page.width - 2 * _SIDE, high), _CENTERED, text)
                painter.translate(0, high)
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            drawing = sheet_drawing(page, self.theme, self.present, names_rules=True)
            paint_primitives(painter, drawing)
        else:
            self._paint_stages(painter, page)
        painter.restore()

    def _paint_stages(self, painter: QPainter, page: PicturePage) -> None:
        width, height = self.size
        captions = [self.caption(side.phrase) for side in page]
        needed = _MARGIN + max(sum(high for _, _, high in caption) for caption in captions)
        top = height - min(max(round(_BAND * self.theme.text_scale), needed), height // 2)
        for side, caption in zip(page, captions, strict=True):
            areas = stage_layout(
                (width, top), self.theme.text_scale, has_ring=not side.is_logs_only
            )
            frame = still_frame(side.moment, side.violations, side.subject)
            paint_stage(painter, frame, areas, self.theme)
            painter.setPen(QColor(self.theme.broken if side.is_violation else self.theme.text))
            box = QRectF(_SIDE, top + _MARGIN, width - 2 * _SIDE, height - top)
            for text, font, high in caption:
                painter.setFont(font)
                painter.drawText(box, _CENTERED | Qt.TextFlag.TextDontClip, text)
                box.translate(0, high)
            painter.translate(width, 0)

    def caption(self, phrase: Text) -> list[tuple[str, QFont, int]]:
        """Return the headline and the quiet line, each with its font and its height."""
        return self._wrapped(Headline(phrase, "").lines, self.size[0])

    def _wrapped(self, texts: Iterable[Text], width: float) -> list[tuple[str, QFont, int]]:
        lines, box = [], QRectF(0, 0, width - 2 * _SIDE, 0)
        for line, pixels in zip(texts, (_HEADLINE_PX, _QUIET_PX), strict=True):
            if text := str(line):
                font = QFont()
                font.setBold(pixels == _HEADLINE_PX)
                font.setPixelSize(round(pixels * self.theme.text_scale))
                height = QFontMetricsF(font).boundingRect(box, _CENTERED, text).height()
                lines.append((text, font, ceil(height)))
        return lines


@attrs.define
class PictureExport:
    """Writes a picture in small steps. The suffix of ``path`` is the format."""

    page: PictureContents
    path: Path
    painter: PicturePainter
    title: str = ""
    progress: float = attrs.field(default=0.0, init=False)
    font_warning: str = attrs.field(default="", init=False)

    def working(self) -> Generator[None, None, None]:
        """Write the file. Raises OSError. An existing file is replaced only at the end."""
        page, area, self.progress = self.page, self.painter.content(self.page), 0.5
        self.font_warning = self.painter.font_warning(page)
        yield
        encode = {".pdf": self._pdf, ".svg": self._svg}.get(self.path.suffix.lower(), self._png)
        write_atomically(self.path, encode(page, area))

    def _pdf(self, page: PictureContents, area: QRect) -> bytes:
        with PdfPages(self.title, area.size()) as pdf:
            pdf.begin_page()
            # The size of a page is rounded to whole points, so the background must be larger.
            self.painter.paint(pdf.painter, page, area.adjusted(0, 0, 2, 2))
        return pdf.data

    def _png(self, page: PictureContents, area: QRect) -> bytes:
        return png_bytes(self.painter.image(page, area))

    def _svg(self, page: PictureContents, area: QRect) -> bytes:
        if isinstance(page, DiagramSheet):
            texts = *self.painter.heading, sheet_description(page, self.painter.present)
            description = " ".join(filter(None, texts))
        else:
            description = " ".join(side.sentence for side in page)
        paint = partial(self.painter.paint, page=page, area=area)
        return svg_bytes(area.size(), paint, self.title, description)


@attrs.define
class PagesExport:
    """Writes all pages of a diagram as one PDF file. Each step lays out one page."""

    pages: Sequence[Callable[[], PictureContents]]
    path: Path
    painter: PicturePainter
    title: str = ""
    progress: float = attrs.field(default=0.0, init=False)
    font_warning: str = attrs.field(default="", init=False)

    def working(self) -> Generator[None, None, None]:
        """Write the file. Raises OSError. An existing file is replaced only at the end."""
        margins = -_MARGIN, -_MARGIN, _MARGIN, _MARGIN
        with PdfPages(
            self.title, self.painter.whole(self.pages[0]()).adjusted(*margins).size()
        ) as pdf:
            for page in (lay_out() for lay_out in self.pages):
                area = self.painter.whole(page).adjusted(*margins)
                pdf.begin_page(area.size())
                self.painter.paint(pdf.painter, page, area.adjusted(0, 0, 2, 2))
                self.font_warning = self.font_warning or self.painter.font_warning(page)
                self.progress = pdf.page_count / len(self.pages)
                yield
        write_atomically(self.path, pdf.data)
