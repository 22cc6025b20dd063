"""Arranges a slide for a hall: its title, a large picture, a column beside it, and the caption below both."""

from contextlib import ExitStack

import attrs
from PySide6.QtCore import QEvent, QObject

from raftviz.core.explain.captions.caption import Caption
from raftviz.teaching.slides.prepared_slide import PreparedSlide, Stop
from raftviz.teaching.slides.slide_text import (
    CAPTION_SCALE,
    NO_CAPTION,
    SlideFrame,
    SlideText,
    slide_frame,
    slide_text,
    step_number,
)
from raftviz.teaching.slides.stop_pages import longest_log
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.view_updates import UpdateOrder
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.shell.presenter.overlays import TitleCard
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.talk_texts import mark_text

_WIDTH, _HEIGHT = 1280, 720
"""On a larger screen, everything grows, because the wall of the hall has the same size."""


def _has_moved_sliders(slide: PreparedSlide, text: SlideText) -> bool:
    """Return whether the teacher has moved the sliders away from what the caption says."""
    positions = slide.run.current.slider_positions if slide.run else None
    return bool(positions and not text.holds_at(positions))


class SlideLayout(QObject):
    """Shows the text of the current stop. It exists while a plan is open."""

    def __init__(self, window: WindowParts, title_card: TitleCard) -> None:
        super().__init__(window)
        self._window, self._title_card = window, title_card
        self._controller = controller = window.context.controller
        self._plans = plans = window.context.get(ClassPlans)
        self._lessons = window.context.get(LessonController)
        self._given_caption = ""
        self._zoom: float | None = None
        self._text_scale = 1.0
        self._frame: tuple[PreparedSlide, int, SlideFrame] | None = None
        """The slide and the step that the class sees, with their frame."""
        self._stage_batch = ExitStack()
        """Is open from the end of one slide until the next slide has its layout."""
        assert plans.show is not None
        self._signals = (
            plans.show.wrong_answer.changed,
            plans.show.detours.changed,
            controller.state_changed,
            controller.time_advanced,
            controller.playback_changed,
            plans.slide_shown,
            plans.changed,
            self._lessons.audience.sliders_moved,
        )
        for signal in self._signals:
            signal.connect(self._follow)
        window.caption_widget.caption_shown.connect(self._tell_event)
        window.installEventFilter(self)
        plans.show.ended.connect(self._remove)

    def _remove(self) -> None:
        for signal in self._signals:
            signal.disconnect(self._follow)
        self._window.removeEventFilter(self)
        self._stage_batch.close()
        self._say("")
        self._show_mark("")
        self._leave_hall()
        self.deleteLater()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if event.type() == QEvent.Type.Resize and self._zoom is not None:
            self._follow()
        return False

    @guarded
    def _follow(self) -> None:
        show, views = self._plans.show, self._controller.views
        if show and show.is_opening and not show.is_visible:
            # Between two slides, the window must not return to its usual layout.
            self._stage_batch.enter_context(self._window.stage.batch())
        elif not views.postpone(self._follow, UpdateOrder.SLIDE):
            with self._stage_batch.pop_all(), views.batch():
                self._show_stop()

    def _show_stop(self) -> None:
        show, session, window = self._plans.show, self._controller.session, self._window
        slide = show.shown if show and show.is_visible else None
        is_aside = slide is not None and slide.session is not session
        stop = show.player.stop if show and slide else None
        self._show_mark(mark_text(show) if show and self._plans.is_presenting else "")
        if show is None or slide is None or not self._plans.is_presenting:
            text = SlideText(given_caption=stop.sentence if stop else "")
            self._leave_hall(
                keeps_zoom=bool(show and show.is_only_title and self._plans.is_presenting)
            )
        else:
            text = slide_text(slide, stop, self._frame_of(slide, stop))
            # A story needs the width below the picture. A copy of the slide keeps the slide's layout.
            if show.wrong_answer.is_active or show.detours.title:
                text = SlideText()
            elif is_aside:
                text = text.for_what_if
            if text.has_column and (reserved := show.cache.reserved_for(show.slide, slide.session)):
                text = attrs.evolve(text, has_small_cards=reserved.has_small_cards)
            self._set_zoom(max(1.0, min(window.width() / _WIDTH, window.height() / _HEIGHT)))
            window.stage.set_reserved_room(show.cache.reserved_for(show.slide, session))
            if stop is not None:  # Only the later entries of a slide run are known.
                window.stage.set_empty_logs(shown=bool(slide.slide_run and longest_log(slide)))
            step_title = slide.run.current.step.title if slide.run and len(slide.steps) > 1 else ""
            title = "  ·  ".join(filter(None, (show.slide.shown_title, step_title)))
            if show.picture:  # As on a slide without a poll, the picture has its own title.
                title, text = "", attrs.evolve(text, has_image=True)
            window.headline.setText(show.detours.title or show.wrong_answer.headline or title)
            self._arrange(text)
            if not session.playback.playing:  # If a poll vanishes, Qt moves the focus as Tab does.
                window.stage.logs.note_input(by_keys=False)
        if is_aside:  # The other run has its own sentence.
            self._given_caption = ""
        elif text.given_caption and slide and _has_moved_sliders(slide, text):
            self._say(NO_CAPTION)
        else:
            self._say(text.given_caption)

    def _frame_of(self, slide: PreparedSlide, stop: Stop | None) -> SlideFrame:
        number = step_number(slide, stop)
        if self._frame is None or self._frame[:2] != (slide, number):
            self._frame = slide, number, slide_frame(slide, number)
        return self._frame[2]

    def _tell_event(self, caption: Caption) -> None:
        headline = caption.headline
        self._lessons.audience.tell_event(headline.sentence, is_violation=headline.is_violation)

    def _show_mark(self, mark: str) -> None:
        for label in (self._window.slide_mark, self._title_card.mark):
            label.setText(mark)
            label.setVisible(bool(mark))

    def _say(self, given_caption: str) -> None:
        if given_caption != (
            self._controller.given_caption_text if given_caption else self._given_caption
        ):
            self._given_caption = given_caption
            self._controller.show_given_caption(given_caption)

    def _arrange(self, text: SlideText) -> None:
        window = self._window
        self._lessons.audience.show_slide_text(text, self._zoom or 1.0)
        window.below_stage.setVisible(text.has_band and not window.canvas.planner.bar_height)

    def _leave_hall(self, *, keeps_zoom: bool = False) -> None:
        """Return to the usual layout. Behind a title, the text stays large for the next slide."""
        if self._zoom is None:
            return
        with self._window.stage.batch():
            self._set_zoom(self._zoom if keeps_zoom else None)
            self._window.stage.set_empty_logs(shown=True)
            self._window.stage.set_reserved_room(None)
            self._lessons.audience.show_slide_text(None)
            self._window.place_caption()

    def _set_zoom(self, zoom: float | None) -> None:
        if zoom == self._zoom:
            return
        window, scale = self._window, CAPTION_SCALE * zoom if zoom else 1.0
        ratio = scale / self._text_scale
        self._zoom, self._text_scale = zoom, scale
        window.widen_caption(is_wide=zoom is not None)
        window.caption_widget.set_on_slide(on_slide=zoom is not None)
        window.caption_widget.enlarge(ratio)
        for label in (window.headline, window.slide_mark):
            label.setFont(changed_font(label.font(), ratio))
        window.stage.set_slide_zoom(zoom)
