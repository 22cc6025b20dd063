"""Prepares the slides of a class plan in the background, so that they open at once."""

from collections.abc import Callable, Generator, Sequence
from contextlib import suppress
from pathlib import Path

from PySide6.QtCore import QObject, QSize, Qt, Signal
from PySide6.QtGui import QPixmap

from raftviz.core.explain.captions.caption import resting_caption
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.detour import Detour
from raftviz.core.session.session import Session
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.teaching.lessons.sharing.picture_pages import PictureSide
from raftviz.teaching.slides.chapters import TalkChapter, whole_talk
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.figure_boxes import ShownBox
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.prepared_slide import PreparedSlide, SlideError
from raftviz.teaching.slides.slide_pictures import SlidePicture, moved_page_warning, page_titles
from raftviz.teaching.slides.stop_pages import StopPage
from raftviz.tools.experiments.sweep import run_study
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.stage.reserved_room import ReservedRoom, with_clients
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.teaching.export.animation import AnimationPicture
from raftviz.ui.teaching.export.stop_painter import page_picture
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.picture_view import picture_pixmap
from raftviz.ui.teaching.slides.reserved_rooms import ReservedRooms, reserve_for_story

PREVIEW = QSize(640, 400)

Content = tuple[str, ...]


class SlideCache(QObject):
    """The runs, previews and typed votes of slides. Slides with the same content share them."""

    progressed = Signal()
    """Emitted when another slide is ready."""
    page_lost = Signal()
    """Emitted when it's uncertain which page of a changed file a slide should show."""

    def __init__(
        self, context: AppContext, folder: Callable[[], Path | None], parent: QObject
    ) -> None:
        """Create the object. ``folder`` returns the folder that contains the plan's file."""
        super().__init__(parent)
        self._context, self._folder = context, folder
        self._lessons = context.get(LessonController)
        self._slides: Sequence[Slide] = ()
        self.previews: dict[Content, QPixmap] = {}
        self.pictures: dict[Content, SlidePicture] = {}
        self._titles: dict[tuple[Path, tuple[int, int]], list[str]] = {}
        """The titles of the pages, for each version of a file."""
        self.faults: dict[Content, str] = {}
        """For each slide that cannot be shown, a sentence that says why."""
        self.omissions: dict[Content, str] = {}
        """For each poll that is shown without its picture, a sentence that says why."""
        self._prepared: dict[Content, PreparedSlide | None] = {}
        self._reserved: dict[Content, ReservedRooms] = {}
        self._story: tuple[Session, ReservedRoom] | None = None
        self.polls: dict[Content, dict[tuple[int, int], Poll]] = {}
        self._background = BackgroundTask(self, context.controller.clock)

    def take(self, slides: Sequence[Slide]) -> None:
        """Prepare these slides in this order, and forget all others."""
        self._slides, contents = slides, {slide.content for slide in slides}
        self._prepared = {key: slide for key, slide in self._prepared.items() if key in contents}
        self._reserved = {key: found for key, found in self._reserved.items() if key in contents}
        self._background.begin(self._preparing_all())

    def get(self, content: Content) -> PreparedSlide | None:
        """Return a slide if it is ready and has a run."""
        return self._prepared.get(content)

    def problem_of(self, slide: Slide) -> str:
        """Return why a slide cannot be shown, or what it omits, or an empty text."""
        warnings = (f"Line {warning.line}: {warning.message}." for warning in slide.warnings)
        key = slide.content
        problem = self.faults.get(key) or self.omissions.get(key) or self.moved_page(slide)
        return problem or next(warnings, "")

    def moved_page(self, slide: Slide) -> str:
        """Return a warning if the slide's page seems to have moved in its file, or an empty text."""
        if (picture := self.pictures.get(slide.content)) is None:
            return ""
        titles = self._titles.get((picture.path, picture.version), ())
        warning = picture.doubt or moved_page_warning(slide.title, picture.page, titles)
        return warning and as_sentence(warning)

    def renew(self, content: Content) -> None:
        """Prepare a slide again, because the teacher has changed its run."""
        del self._prepared[content]
        self._background.begin(self._preparing_all())

    def stop(self) -> None:
        """Stop the work in the background."""
        self._background.stop()

    def fresh(self, slide: Slide) -> Generator[None, None, PreparedSlide | None]:
        """Prepare a slide that no window shows. Raises SlideError."""
        folders = self._context.preferences.lesson_folders
        prepared = yield from preparing(slide, self._folder(), folders)
        run = prepared.run if prepared and prepared.text else None
        if run is not None and self._lessons.active.stakes.is_open_homework(run.lesson):
            raise SlideError(
                f"“{run.lesson.title}” is part of the homework you have open, and a slide would show the "
                "answers. Close the homework first"
            )
        return prepared

    def preparing(self, slide: Slide) -> Generator[None, None, None]:
        """Prepare a slide in small steps, unless it is ready. Note an error in ``faults``."""
        if slide.picture:
            self._prepare_picture(slide)
            if not slide.directives:
                return
        key = slide.content
        known = self._prepared.get(key)
        if key in self._prepared and key not in self.faults and not (known and known.is_outdated):
            return
        try:
            prepared = yield from self.fresh(slide)
        except SlideError as error:
            self._prepared[key], self.faults[key] = None, as_sentence(str(error))
            return
        if self._prepared.get(key) is known:  # Otherwise, the teacher has opened it meanwhile.
            self._prepared[key] = prepared
        self.faults.pop(key, None)
        if prepared is not None and prepared.run is not None:
            prepared.run.progress.polls = self.polls.setdefault(key, {})

    def reserved_for(self, slide: Slide, shown: Session) -> ReservedRoom | None:
        """Return the layout of the stage for a slide, a story or a copy of them. Other runs get None."""
        if isinstance(shown, Detour):
            reserved = self.reserved_for(slide, shown.origin) or self._reserved_aside(shown.origin)
            is_same = shown.moment.state.clients == shown.origin.moment.state.clients
            return reserved if is_same and reserved.has_ring else with_clients(reserved)
        if isinstance(shown, ContinuationSession):
            return self._reserved_aside(shown)
        prepared = self.get(slide.content)
        return result_of(self._reserving(slide)) if prepared and prepared.session is shown else None

    def _reserved_aside(self, run: Session) -> ReservedRoom:
        if self._story is None or self._story[0] is not run:
            self._story = run, reserve_for_story(run)
        return self._story[1]

    def _reserving(self, slide: Slide) -> Generator[None, None, ReservedRoom | None]:
        """Return the layout that the stage keeps through a prepared slide, or None if it shows no stage."""
        if isinstance(slide, TalkChapter):
            slide = whole_talk([other for other in self._slides if isinstance(other, TalkChapter)])
            yield from self.preparing(slide)
        prepared, known = self.get(slide.content), self._reserved.get(slide.content)
        if prepared is None or not prepared.shows_cluster or prepared.picture == "figure":
            return None
        if known is None or known.slide is not prepared:
            known = ReservedRooms(prepared, lambda: self.fresh(slide))
            self._reserved[slide.content] = known
        return (yield from known.finding())

    def _prepare_picture(self, slide: Slide) -> None:
        """Find the file of a slide's picture. If the file has changed, draw the preview again."""
        key = slide.content
        known = self.pictures.pop(key, None)
        problems = self.omissions if slide.directives else self.faults
        try:
            picture = SlidePicture.find(slide.picture, self._folder()).followed()
            if picture != known:
                self.previews[key] = picture_pixmap(picture, PREVIEW)
        except SlideError as error:
            self.previews.pop(key, None)
            problems[key] = as_sentence(str(error))
        else:
            self.pictures[key] = picture
            problems.pop(key, None)
            if picture.doubt:
                self.page_lost.emit()

    def _reading_titles(self, picture: SlidePicture) -> Generator[None, None, None]:
        if (picture.path, picture.version) in self._titles:
            return
        titles = []
        with suppress(SlideError):  # For example, the file has more pages than a plan can have.
            for title in page_titles(picture.path):
                titles.append(title)
                yield
        self._titles[picture.path, picture.version] = titles

    def _preparing_all(self) -> Generator[None, None, None]:
        for slide in self._slides:
            yield from self.preparing(slide)
            if picture := self.pictures.get(slide.content):
                yield from self._reading_titles(picture)
            yield
            prepared = self._prepared.get(slide.content)
            has_cluster = prepared and (prepared.run is None or prepared.run.lesson.has_cluster)
            if prepared is not None and has_cluster and slide.content not in self.previews:
                self.previews[slide.content] = _preview(slide.shown_title, prepared)
                if prepared.session.compared is not None:
                    self._context.get(CompareController).prepared_view()
            self.progressed.emit()
            yield
            if prepared is not None and prepared.run is not None:
                self._create_text_panel()
                yield
            yield from self._reserving(slide)

    def _create_text_panel(self) -> None:
        panel = self._context.panels[PanelId.LESSON]
        if panel.view is None:
            panel.open()
            panel.set_seen(False)


def _preview(title: str, prepared: PreparedSlide) -> QPixmap:
    """Return a picture of the cluster at the start of a slide."""
    if (state := prepared.stops[0].state) and (study := state.current.study):
        return page_picture(StopPage(title, result=run_study(study, study.start)), PREVIEW, LIGHT)
    if prepared.shows_only_figure:
        box = ShownBox.whole(prepared.stops[0].name)
        return page_picture(StopPage(title, box=box), PREVIEW, LIGHT)
    cursor = prepared.session.second_cursor()
    cursor.restore_cursor(prepared.stops[0].cursor)
    if not prepared.has_cluster or prepared.picture == "figure":
        side = PictureSide(cursor.moment, (), "", is_violation=False)
        sides = (side,) if prepared.has_cluster else ()
        return page_picture(StopPage(title, sides, "figure"), PREVIEW, LIGHT)
    picture = AnimationPicture((3 * PREVIEW.width() // 2, 3 * PREVIEW.height() // 2 + 70), LIGHT)
    picture.show_moment(cursor.moment, resting_caption(cursor), cursor.staged_violations)
    preview = picture.grab().scaledToWidth(
        PREVIEW.width(), Qt.TransformationMode.SmoothTransformation
    )
    picture.deleteLater()
    return preview.copy(0, 0, PREVIEW.width(), PREVIEW.height())
