"""Paints the stage for a handout, with the painters of the window."""

import re
from base64 import b64encode
from collections.abc import Iterable
from html import escape

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QFont, QImage, QPainter

from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.explain.events.subject import argument_subject
from raftviz.core.properties.properties import Violation
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.viewpoint import as_seen
from raftviz.teaching.slides.prepared_slide import ExportedPicture
from raftviz.ui.base.qt.image_file import png_bytes
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.widgets.staged_layout import GrowingDiagram, paint_sheet
from raftviz.ui.stage.drawing import paint_stage
from raftviz.ui.stage.layout import StageLayout, stage_layout
from raftviz.ui.stage.logs.rooms import lesson_room
from raftviz.ui.stage.logs.words import cards_text
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import StageFrame, still_frame
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.screen_reader_text import ring_text

PAGE_WIDTH = 680
"""The width of the text and of the pictures in a handout, in pixels of 1/96 inch."""

_WIDTH, _HEIGHT = 900, 380
"""The size of the stage before it is scaled to the page."""
_DIAGRAM_HEIGHT, _DIAGRAM_PX = 460, 14
_MOST_BESIDE = 8
"""The number of entries that fit beside the ring."""
_PIXEL_RATIO = 2.5
"""This ratio results in more than 300 dots per inch on paper."""


def picture_html(
    moment: Moment, screen_ratio: float = 0, violations: Iterable[Violation] = ()
) -> str:
    """Return an HTML image of the cluster and its logs in the light theme. The HTML contains the pixels.

    For a widget, pass its device pixel ratio, because Qt scales the images in a text badly.
    """
    ratio = screen_ratio * PAGE_WIDTH / _WIDTH or _PIXEL_RATIO
    if sheet := GrowingDiagram(_WIDTH, _DIAGRAM_HEIGHT, QFont().family(), _DIAGRAM_PX).sheet_at(
        moment
    ):
        image = _blank_image(sheet.height, ratio)
        with QPainter(image) as painter:
            paint_sheet(painter, sheet, moment, LIGHT)
        return _image_html(image, sheet_description(sheet, moment))
    areas = _areas(max(host.server.log.last_index for host in as_seen(moment).state.hosts.values()))
    subject = argument_subject(moment_headline(moment, ()).argument, moment)
    frame = still_frame(moment, violations, subject)
    return _image_html(_image(frame, areas, ratio), _description(frame, areas))


def _image_html(image: QImage, description: str) -> str:
    source = f"data:image/png;base64,{b64encode(png_bytes(image)).decode()}"
    size = f'width="{PAGE_WIDTH}" height="{round(PAGE_WIDTH * image.height() / image.width())}"'
    return f'<img src="{source}" {size} class="stage" alt="{escape(description)}">'


def stage_descriptions(html: str) -> str:
    """Return the descriptions of all images from ``picture_html``. They contain the painted texts."""
    return " ".join(re.findall(r' class="stage" alt="([^"]*)">', html))


def slide_picture_html(picture: ExportedPicture, title: str) -> str:
    """Return an HTML image of a teacher's own slide. Two of them fit on a page."""
    size = QSize(*picture.size).scaled(PAGE_WIDTH, 420, Qt.AspectRatioMode.KeepAspectRatio)
    lengths = f'width="{size.width()}" height="{size.height()}"'
    return f'<p align="center"><img src="{picture.url}" {lengths} alt="{escape(title)}"></p>'


def _description(frame: StageFrame, areas: StageLayout) -> str:
    state = frame.state
    ring = ring_text(cluster_picture(frame, areas.ring[2:]), state.servers, state.moment.naming)
    return f"{ring} {cards_text(logs_table(state, frame.subject))}" if areas.logs.h else ring


def _image(frame: StageFrame, areas: StageLayout, ratio: float) -> QImage:
    """Paint the stage. Omit the logs if all are empty."""
    image = _blank_image(areas.logs.y + areas.logs.h, ratio)
    with QPainter(image) as painter:
        paint_stage(painter, frame, areas, LIGHT, measures=lesson_room)
    return image


def _blank_image(height: float, ratio: float) -> QImage:
    image = QImage(QSize(_WIDTH, round(height)) * ratio, QImage.Format.Format_RGB32)
    image.setDevicePixelRatio(ratio)
    image.fill(LIGHT.surface)
    return image


def _areas(last_index: int) -> StageLayout:
    """Return the areas of the ring and the logs. Paper cannot scroll, so long logs get the full width."""
    if 0 < last_index <= _MOST_BESIDE:
        return stage_layout((_WIDTH, _HEIGHT))
    logs = Box(0, _HEIGHT, _WIDTH, _HEIGHT if last_index else 0)
    return StageLayout(Box(0, 0, _WIDTH, _HEIGHT), logs)
