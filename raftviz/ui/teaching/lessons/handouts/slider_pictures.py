"""Paints the timelines of prepared positions for handouts, pages and exported slides."""

from collections.abc import Iterable
from html import escape

from PySide6.QtCore import QSize
from PySide6.QtGui import QFont, QImage, QPainter

from raftviz.teaching.lessons.sharing.slider_texts import picture_name, result_text
from raftviz.teaching.slides.prepared_slide import ExportedPicture
from raftviz.tools.experiments.studies import Positions, SliderStudy
from raftviz.tools.experiments.sweep import StudyResult, run_study
from raftviz.ui.base.qt.image_file import png_bytes
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.stage.timeline.fixed_timeline import FixedTimeline
from raftviz.ui.teaching.lessons.handouts.handout_picture import PAGE_WIDTH, slide_picture_html

_PIXEL_RATIO = 3


def timeline_picture(result: StudyResult, theme: Theme = LIGHT) -> ExportedPicture:
    """Return the timeline of a run, with texts that fit the width of a handout."""
    study, style = result.study, Style.of(theme, QFont())
    timeline = FixedTimeline(
        result.history,
        result.branch,
        study.start_us,
        study.end_us or result.end_us,
        timers=study.shows_timers,
        only_elections=study.is_about_elections,
        head_us=result.end_us,
    )
    size = QSize(PAGE_WIDTH, timeline.height(style))
    image = QImage(size * _PIXEL_RATIO, QImage.Format.Format_RGB32)
    image.setDevicePixelRatio(_PIXEL_RATIO)
    image.fill(theme.surface)
    with QPainter(image) as painter:
        timeline.paint(painter, style, size.width(), size.height())
    return ExportedPicture("png", png_bytes(image), (image.width(), image.height()))


def prepared_pictures(study: SliderStudy | None) -> dict[str, str]:
    """Return the URLs of the pictures that ``prepared_markdown`` names."""
    results = [run_study(study, positions) for positions in study.prepared] if study else []
    return {picture_name(result.positions): timeline_picture(result).url for result in results}


def results_html(study: SliderStudy, chosen: Iterable[Positions]) -> str:
    """Return the result and the timeline of each of these positions."""
    return "".join(
        f"<p><b>{escape(result_text(result))}</b></p>"
        + slide_picture_html(timeline_picture(result), result.headline)
        for result in (run_study(study, positions) for positions in chosen)
    )
