"""Draws the stops of a slide as a hall sees them, with the projector's own stage, caption and column."""

from collections.abc import Generator

import attrs
from PySide6.QtCore import QRectF, QSize, Qt
from PySide6.QtGui import QColor, QPainter, QPixmap
from PySide6.QtWidgets import QFrame, QLabel, QWidget
from shiboken6 import delete

from raftviz.core.explain.captions.caption import Caption, shown_caption
from raftviz.core.session.staged_diagram import diagram_of
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.paper_text import slide_question
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.sharing.picture_pages import shown_page
from raftviz.teaching.slides.prepared_slide import PreparedSlide, Stop
from raftviz.teaching.slides.slide_text import CAPTION_SCALE, SlideText, slide_text, step_number
from raftviz.teaching.slides.stop_pages import longest_log
from raftviz.tools.experiments.sweep import run_study
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import changed_font, word_scale
from raftviz.ui.base.theme.theme import PROJECTOR
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.stage.caption.widget import CaptionWidget
from raftviz.ui.stage.model.cards.figures import figure_table
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.reserved_room import ReservedRoom
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.export.figure_painter import paint_figure
from raftviz.ui.teaching.lessons.column.slide_column import ColumnSizes, SlideColumn, shared_sizes
from raftviz.ui.teaching.lessons.column.step_page import largest_scale
from raftviz.ui.teaching.lessons.column.step_widgets import StepWidgets
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.handouts.slider_pictures import timeline_picture
from raftviz.ui.teaching.slides.reserved_rooms import ReservedRooms

HALL_SIZE = QSize(1280, 606)
"""The room between the title and the bar, on a projector with 1280×720 pixels."""

_MARGIN = 16


@attrs.frozen
class HallView:
    """The picture of a stop, the sentence that a teacher can replace, and the question."""

    picture: QPixmap
    sentence: str
    question: str


def _usual_sentence(text: SlideText, caption: Caption) -> str:
    prose = (without_markup(block.text) for block in text.blocks if isinstance(block, Prose))
    event = caption.headline.sentence if text.tells_events or not text.is_beside else ""
    remark = ""
    if text.explains and text.asked and text.step:
        is_open = text.step.question is not None
        remark = " ".join(text.asked.brief_facts) if is_open else without_markup(text.asked.because)
    return text.own_words or " ".join(prose) or remark or event


class HallPicture(QFrame):
    """A projector that is never visible. It has the colors of the window."""

    def __init__(self, context: AppContext, parent: QWidget) -> None:
        super().__init__(parent)
        self.setProperty("card", "true")
        self.hide()
        scale = PROJECTOR.text_scale
        self._theme = attrs.evolve(
            context.get(Stage).theme, stroke=PROJECTOR.stroke, text_scale=scale
        )
        self._font_scale = scale / word_scale()
        self._widgets = StepWidgets(context.get(LessonController), context.controller)
        self._widgets.theme = self._theme
        self._stages, self._caption_widget = (Stage(), Stage()), CaptionWidget()
        for stage in self._stages:
            stage.set_theme(self._theme)
            stage.set_text_scale(scale)
            stage.set_slide_zoom(1.0)
            stage.logs.setFont(changed_font(self.font(), self._font_scale))
        self._caption_widget.hide_link()
        self._caption_widget.set_on_slide(on_slide=True)
        self._drawing = QLabel(alignment=Qt.AlignmentFlag.AlignCenter)
        self._pictures = row_layout(None, *self._stages, self._drawing)
        self._layout = column_layout(self, (self._pictures, 1), self._caption_widget, margins=8)
        self.setFixedSize(HALL_SIZE)
        self.ensurePolished()  # The style sheet would restore the earlier fonts.
        self._caption_widget.enlarge(CAPTION_SCALE * self._font_scale)
        self._level = context.controller.level
        self._reserved_rooms: ReservedRooms | None = None
        self._measured: tuple[tuple[object, ...], ColumnSizes] | None = None

    def drawing(
        self, slide: PreparedSlide, stop: Stop, layout: PreparedSlide | None = None
    ) -> Generator[None, None, HallView]:
        """Return what the hall sees at a stop, in the room that ``layout`` reserves. This moves the slide's session."""
        session, layout = slide.session, layout or slide
        session.spoilers.is_slide, session.spoilers.level = True, self._level
        if self._reserved_rooms is None or self._reserved_rooms.slide is not layout:
            self._reserved_rooms = ReservedRooms(layout)
        slide.restore(stop)
        # The layout of the slide has no room for the stops that are left out.
        is_kept = any(stop is other for other in slide.stops)
        reserves_room = is_kept and slide.shows_cluster and slide.picture != "figure"
        reserved = (yield from self._reserved_rooms.finding()) if reserves_room else None
        slide.restore(stop)
        if slide.run is not None:
            session.history.hidden_variants |= hidden_variants(slide.run.lesson, slide.run.steps)
        if session.compared is not None:
            session.compared.seek(session.compared.simulate_until(session.time_us))
        has_small_cards = bool(reserved and reserved.has_small_cards)
        text = attrs.evolve(slide_text(slide, stop), has_small_cards=has_small_cards)
        caption = shown_caption(session, session.told_moment, text.given_caption)
        picture = yield from self._painting(slide, text, caption, reserved)
        question = without_markup(slide_question(text.asked)) if text.asked else ""
        return HallView(picture, stop.sentence or _usual_sentence(text, caption), question)

    def _painting(
        self, slide: PreparedSlide, text: SlideText, caption: Caption, reserved: ReservedRoom | None
    ) -> Generator[None, None, QPixmap]:
        is_alone = text.hides_picture or not slide.has_cluster
        share = text.column_share if text.has_column else 0.0
        width = 0 if is_alone else round((1 - share) * self.width())
        self._pictures.setContentsMargins(0, 0, self.width() - width, 0)
        self._show_picture(slide, reserved, QSize(width, self.height()))
        if slide.session.compared is None:
            self._stages[0].set_subject(caption.subject)
        self._caption_widget.setHidden(is_alone or not text.has_band)
        self._caption_widget.show_caption(caption)
        self._layout.activate()
        yield
        if not text.has_column:
            return self.grab()
        bottom = self.height() if self._caption_widget.isHidden() else self._caption_widget.y()
        room = QSize(self.width() - width - 2 * _MARGIN, bottom - 2 * _MARGIN)
        key = slide, step_number(slide, None), room
        if self._measured is None or self._measured[0] != key:
            texts = text.frame.texts if text.frame else ()
            alike = [other for other in texts if other.hides_picture == text.hides_picture]
            samples = [self._column(slide, other) for other in alike or [text]]
            largest = largest_scale(text, is_alone=is_alone) * self._font_scale
            self._measured = key, shared_sizes(samples, room, largest)
            for sample in samples:
                delete(sample)
            yield
        column = self._column(slide, text, caption.headline.sentence)
        column.arrange(room, self._measured[1])
        column.setGeometry(width + _MARGIN, _MARGIN, room.width(), room.height())
        column.show()
        picture = self.grab()
        delete(column)
        return picture

    def _column(self, slide: PreparedSlide, text: SlideText, event: str = "") -> SlideColumn:
        column = self._widgets.slide_sample(slide.run, text, event)
        column.setParent(self)
        column.ensurePolished()
        return column

    def _show_picture(
        self, slide: PreparedSlide, reserved: ReservedRoom | None, size: QSize
    ) -> None:
        drawn = self._figure_or_timeline(slide, size) if size.width() else None
        self._drawing.setPixmap(drawn or QPixmap())
        self._drawing.setHidden(drawn is None)
        sides = shown_page(slide.session) if size.width() and drawn is None else ()
        for at, stage in enumerate(self._stages):
            stage.setHidden(at >= len(sides))
        for stage, side in zip(self._stages, sides, strict=False):
            stage.set_reserved_room(reserved if len(sides) == 1 else None)
            stage.set_violations(side.violations)
            stage.show_moment(side.moment)
            stage.set_subject(side.subject)
            stage.set_selected(slide.selected)

    def _figure_or_timeline(self, slide: PreparedSlide, size: QSize) -> QPixmap | None:
        picture = QPixmap(size - QSize(2 * _MARGIN, 2 * _MARGIN))
        if slide.run and (story := slide.run.current.study):
            result = run_study(story, slide.run.current.slider_positions or story.start)
            picture.loadFromData(timeline_picture(result, self._theme).data)
            smooth = Qt.TransformationMode.SmoothTransformation
            return picture.scaledToWidth(size.width() - 2 * _MARGIN, smooth)
        if slide.picture != "figure" or diagram_of(slide.session.moment):
            return None
        state = still_frame(slide.session.moment, slide.session.violations).state
        table = figure_table(state, slide.labels)
        picture.fill(QColor(self._theme.surface))
        with QPainter(picture) as painter:
            paint_figure(painter, QRectF(picture.rect()), table, longest_log(slide), self._theme)
        return picture
