"""Opens the slides of a class plan in turn, follows the forward and back keys, and measures the time."""

from collections.abc import Callable, Sequence
from pathlib import Path

import attrs
from PySide6.QtCore import QObject, QTimer, Signal

from raftviz.raft.cluster import Options
from raftviz.teaching.lessons.model.fixes import RuleOption
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.teaching.slides.chapters import TalkChapter
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.prepared_slide import PreparedSlide
from raftviz.teaching.slides.slide_pictures import SlidePicture
from raftviz.ui.base.activities import Activities, StageOwner
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.slide_cache import Content, SlideCache
from raftviz.ui.teaching.slides.stop_player import LAST_STOP, StopPlayer, position_of
from raftviz.ui.teaching.slides.what_if.detours import Detours
from raftviz.ui.teaching.slides.what_if.pointing import SlidePointer
from raftviz.ui.teaching.slides.wrong_answer import WrongAnswerSlot, open_fix


@attrs.frozen
class ShowPosition:
    """Where a suspended class stands."""

    number: int
    stop: int | None
    """The index of the slide's stop, or None if the window shows the teacher's own run."""
    has_begun: bool
    started_s: float
    polls: dict[Content, dict[tuple[int, int], Poll]]
    way_back: tuple[int, int] | None


class SlideShow(QObject):
    """The slides of the open plan. ``number`` is the index of the current one."""

    ticked = Signal()
    """Emitted each second, and when a preview is ready."""
    ended = Signal()
    changed = Signal()
    """Emitted when the slides or the current slide have changed."""
    slide_shown = Signal()

    def __init__(
        self,
        context: AppContext,
        folder: Callable[[], Path | None],
        is_presenting: Callable[[], bool],
        parent: QObject,
    ) -> None:
        """Create the object. ``folder`` returns the folder that contains the plan's file."""
        super().__init__(parent)
        self._context, self._controller = context, context.controller
        self._lessons, self._filing = context.get(LessonController), context.get(DocumentController)
        self.slides: Sequence[Slide] = ()
        self.number = 0
        self.cache = SlideCache(context, folder, self)
        self.cache.progressed.connect(self.ticked)
        self.shown: PreparedSlide | None = None
        self._opened: Content | None = None
        self.is_opening = False
        """Whether the run of the current slide is just replacing the previous run."""
        self.way_back: tuple[int, int] | None = None
        """The indexes of the slide and the stop that a talk has left for a jump, until it returns there."""
        self.is_at_end = False
        """Whether the class sees the end screen, which follows the last slide of a talk."""
        self._is_presenting = is_presenting
        self._started_s = self._controller.clock()
        self.has_begun = False
        """Whether the teacher has begun the class, and no longer only prepares it."""
        self._seconds = QTimer(self, interval=1000)
        self._seconds.timeout.connect(self.ticked)
        self._seconds.start()
        self.detours = Detours(
            context, lambda: is_presenting() and self.is_visible, self._is_voting, self
        )
        self.pointer = SlidePointer(context, self.detours)
        self.wrong_answer = WrongAnswerSlot(context, self)
        self.player = StopPlayer(
            context, lambda: self.shown, lambda: self.visible_slide, self.wrong_answer, self
        )
        self.player.rearranged.connect(self.slide_shown)
        self.pointer.ended.connect(self.player.restore_selection)
        self.detours.choosing.connect(self.player.skip_playback)
        self.detours.begun.connect(self.player.rearrange)
        self.detours.left.connect(self.player.restore_view)
        self.detours.leaving_slide.connect(self.player.focus_own_side)
        self.detours.leaving_slide.connect(self.leave_end)
        self.detours.choice_wanted.connect(self.leave_end)
        self._activities = context.get(Activities)
        self._stage_owner = StageOwner(plays_vote=self._begin_vote)
        self._connections = [
            self._controller.edits.edited.connect(self._forget_edited),
            self._lessons.steps.answering.connect(self.detours.leave),
            self._lessons.steps.answered_on_slide.connect(self.forward),
            self._lessons.fixes.chosen_on_slide.connect(self._try_rule),
        ]

    def take(self, slides: Sequence[Slide], number: int) -> None:
        """Replace the slides. The window still shows the same cluster."""
        if self.way_back:  # The slide can have moved, or be gone.
            left, index = self.slides[self.way_back[0]], self.way_back[1]
            same = (at for at, slide in enumerate(slides) if slide.text == left.text)
            self.way_back = next(((at, index) for at in same), None)
        self.slides, self.number = slides, number
        self.leave_end()
        self.cache.take((*slides[number:], *slides[:number]))
        self._retitle()
        self.changed.emit()

    def _retitle(self) -> None:
        """Give the question about a slide run the slide's title. Slides with other titles can share a run."""
        shown = self.shown
        if shown and shown.slide_run and shown.run and self._opened == self.slide.content:
            shown.run.lesson = attrs.evolve(shown.run.lesson, title=self.slide.shown_title)
            if shown.run is self._lessons.run:
                self._lessons.changed.emit()

    def position(self) -> ShowPosition:
        """Return where the class stands."""
        is_on_slide = self.is_open and not self._filing.is_modified
        stop, started_s = self.player.index if is_on_slide else None, self._started_s
        return ShowPosition(
            self.number, stop, self.has_begun, started_s, self.cache.polls, self.way_back
        )

    def continue_from(self, position: ShowPosition) -> None:
        """Take the clock and the votes of an earlier show of these slides."""
        self.has_begun, self._started_s = position.has_begun, position.started_s
        self.cache.polls, self.way_back = position.polls, position.way_back
        self.player.index = position.stop or 0

    def end(self) -> None:
        """Stop showing slides."""
        self.pointer.end()
        self.detours.leave()
        self._opened = None
        self.wrong_answer.close()
        self._activities.return_stage(self._stage_owner)
        self.player.stop_playing()
        self.cache.stop()
        self._seconds.stop()
        for connection in self._connections:
            QObject.disconnect(connection)
        if self.shown is not None:
            self.shown.session.spoilers.is_slide = False
            self.shown.session.spoilers.needs = frozenset()
            self._controller.refresh()
        self.ended.emit()
        self.deleteLater()

    @property
    def slide(self) -> Slide:
        """The current slide."""
        return self.slides[self.number]

    @property
    def has_chapters(self) -> bool:
        """Whether the slides are the chapters of the user's own run, and not those of a plan."""
        return isinstance(self.slide, TalkChapter)

    @property
    def options(self) -> Options | None:
        """The cluster options of the last slide so far that shows a cluster, or else of the next.

        Only slides that are already prepared are considered.
        """
        for slide in (*self.slides[self.number :: -1], *self.slides[self.number + 1 :]):
            if (prepared := self.cache.get(slide.content)) and prepared.shows_cluster:
                return prepared.session.history.settings.options
        return None

    @property
    def is_only_title(self) -> bool:
        """Whether the current slide is open, but has no cluster."""
        return self.shown is None and self._opened == self.slide.content

    @property
    def is_open(self) -> bool:
        """Whether the window shows the current slide, with or without a run."""
        return self.is_only_title or self.is_visible

    @property
    def picture(self) -> SlidePicture | None:
        """The picture of the current slide, if this slide is open."""
        picture = self.cache.pictures.get(self.slide.content) if self.is_open else None
        return picture.at_stop(self.player.index) if picture and self.last_page_stop else picture

    @property
    def last_page_stop(self) -> int:
        """The index of the last stop of a slide with only a picture. Only a talk stops at each page."""
        picture = self.cache.pictures.get(self.slide.content) if self.is_only_title else None
        return picture.earlier_pages if picture and self._is_presenting() else 0

    @property
    def is_visible(self) -> bool:
        """Whether the window shows the cluster of the current slide."""
        is_open = self.shown is not None and self.shown.session is self._filing.session
        return is_open and self._opened == self.slide.content

    @property
    def visible_slide(self) -> PreparedSlide | None:
        """The run of the current slide, if the window shows it."""
        return self.shown if self.is_visible else None

    @property
    def shows_cluster(self) -> bool:
        """Whether the class sees a cluster, and not only a text, a picture or sliders."""
        if not self.slides or self.is_only_title or self.is_at_end:
            return False
        slide = self.visible_slide
        return slide is None or slide.shows_cluster or slide.session is not self._controller.session

    @property
    def is_searching(self) -> bool:
        """Whether the class waits for a story."""
        return self.wrong_answer.player.is_searching or self.detours.player.is_searching

    @property
    def awaits_vote(self) -> bool:
        """Whether the slide has an open question, whose answer comes next."""
        run = slide.run if (slide := self.visible_slide) else None
        return bool(run and run.current.question and not run.current.is_before_vote)

    @property
    def hides_answer(self) -> bool:
        """Whether going on would give away the answer to a question or a ``{fix}``."""
        return self.awaits_vote or open_fix(self.visible_slide) is not None

    def _is_voting(self) -> bool:
        """Return whether the class sees a question that waits for its vote."""
        slide = self.visible_slide
        is_on_stage = slide is not None and slide.session is self._controller.session
        return is_on_stage and self._is_presenting() and self.awaits_vote

    @property
    def is_at_start(self) -> bool:
        """Whether the window shows the first stop of the first slide."""
        if self.number or self.way_back or self.is_at_end or self.wrong_answer.is_active:
            return False
        if slide := self.visible_slide:
            return self.player.stop is slide.stops[0]
        return self.is_only_title and not self.player.index

    def present_from_start(self) -> None:
        """Begin the talk with the first slide, and restart the clock."""

        def present() -> None:
            if not self._is_presenting():  # A double click opens the slide twice.
                self.restart_clock()
                self._context.actions["present"].trigger()

        self.start_over(present)

    def begin_class(self) -> None:
        """When the class is first presented, set the clock to the planned start of the current slide."""
        if not self.has_begun:
            self.restart_clock()
        self.has_begun = True
        slide_run = self.shown.slide_run if self.shown else None
        if not self.is_visible or (slide_run and slide_run.comparison[0]):
            self._reopen()
        else:
            self.player.select(self._controller.selected)

    def _reopen(self, then: Callable[[], object] = lambda: None) -> None:
        self.open(self.number, self.player.index if self._opened == self.slide.content else 0, then)

    def restart_clock(self) -> None:
        """Set the clock to the planned start of the current slide."""
        before = sum(slide.minutes for slide in self.slides[: self.number])
        self._started_s = self._controller.clock() - 60 * before
        self.ticked.emit()

    @property
    def left_s(self) -> int:
        """The seconds until the slide should end. If it takes too long, the next slide is shorter."""
        minutes = sum(slide.minutes for slide in self.slides[: self.number + 1])
        return round(60 * minutes - (self._controller.clock() - self._started_s))

    @property
    def planned_count(self) -> int:
        """The number of slides without the backup slides at the end, unless the plan has no others."""
        planned = (at for at, slide in enumerate(self.slides, 1) if not slide.is_backup)
        return max(planned, default=len(self.slides))

    @property
    def is_last(self) -> bool:
        """Whether the slide ends the class or its backup slides."""
        return not self.way_back and self.number + 1 in (self.planned_count, len(self.slides))

    @property
    def following(self) -> Slide | None:
        """The slide that comes after the current one, or None."""
        number = self.way_back[0] if self.way_back else self.number + 1
        return self.slides[number] if number < len(self.slides) else None

    def _forget_edited(self) -> None:
        shown = self.shown
        is_edited = shown is not None and shown.session is self._filing.session
        if is_edited and self._opened is not None and self.cache.get(self._opened) is shown:
            self.player.stop_playing()
            self.cache.renew(self._opened)

    def jump_to(self, number: int) -> None:
        """Show a slide out of turn. After it, a talk returns to the stop where it was."""
        self.player.skip_playback()
        left = self.way_back or (self.number, self.player.index)

        def remember() -> None:
            if number != left[0] and self._is_presenting():
                self.way_back = left
                self.changed.emit()

        self.open(number, then=remember)

    def start_over(self, then: Callable[[], object]) -> None:
        """Show the first slide, and go on from there."""
        self.way_back = None
        self.open(0, then=then)

    def open(self, number: int, index: int = 0, then: Callable[[], object] = lambda: None) -> None:
        """Show a slide at the stop with this index. If the slide cannot be shown, say why."""
        self.pointer.end()
        self.detours.leave()
        self.wrong_answer.close()
        self.wrong_answer.seen.clear()
        self.player.stop_playing()
        slide, filing = self.slides[number], self._filing

        def show() -> None:
            """Put the prepared slide into the window."""
            self.way_back = self.way_back if number == self.number else None
            self.number, self._opened = number, slide.content
            self.is_at_end = False
            self.shown = self.cache.get(slide.content)
            self._retitle()
            if self.shown is not None:
                self.is_opening = True
                try:
                    with self._activities.within():
                        self._activities.take_stage(self._stage_owner)
                        self.player.enter(self.shown, index)
                finally:
                    self.is_opening = False
            else:
                self.player.index = self.last_page_stop if index == LAST_STOP else index
            self.player.arranged_panels = self.player.panels
            self.slide_shown.emit()
            self.player.finish_entering(index)
            self.changed.emit()
            self.tell_problem()
            then()

        if isinstance(slide, TalkChapter):  # The run stays open, so there's nothing to keep.
            self._context.run_task("Opening the chapter…", self.cache.preparing(slide), done=show)
            return

        def leave_run() -> None:
            is_silent = self._is_presenting() or self.cache.problem_of(slide)
            filing.keep_before(show, tells=bool(self.cache.get(slide.content)) and not is_silent)

        # In front of a class, no dialog asks about the actions with which a teacher answered a question.
        if (
            self._context.window.isFullScreen()
            and filing.session.spoilers.is_slide
            and filing.is_modified
            and not filing.autosave.save_now()
        ):
            filing.let_go()
        self._context.run_task("Opening the slide…", self.cache.preparing(slide), done=leave_run)

    def tell_problem(self) -> None:
        """Report what is wrong with the open slide in the status bar."""
        say, slide, number = self._controller.show_status, self.slide, self.number
        if fault := self.cache.faults.get(slide.content):
            say(f"Slide {number + 1} can't be shown. {fault}")
        elif self.shown is not None and self.shown.step_fault:
            unknown = as_sentence(self.shown.step_fault)
            say(f"Slide {number + 1} is showing the whole lesson. {unknown}")
        elif self.shown is not None and self.shown.unknown_stops:
            unknown = as_sentence(self.shown.unknown_stops[0].message)
            say(
                f"Slide {number + 1} refers to something that doesn't exist, so that part was skipped. {unknown}"
            )
        elif self.cache.problem_of(slide) and not self._context.window.isFullScreen():
            say(self.cache.problem_of(slide))

    @property
    def is_edited(self) -> bool:
        """Whether the run in the window is no longer the one prepared for the slide."""
        return self.cache.get(self.slide.content) is not self.shown

    def forward(self) -> None:
        """Finish what is playing, or else play to the next stop. After the last stop, show the next slide."""
        self.pointer.end()
        if self.is_at_end or self.detours.forward():
            return
        if self.player.is_playing_freely:
            self.detours.rest()
            return
        self.player.focus_own_side()
        if self.player.skip_playback():
            return
        if self.wrong_answer.player.forward() or self.wrong_answer.show_sequel():
            return
        if self.wrong_answer.is_active:
            self.wrong_answer.close()
        elif (
            self._begin_vote()
            or self.wrong_answer.begin_planned(self.visible_slide)
            or self.wrong_answer.begin_rule(self.visible_slide)
        ):
            return
        self._move(1)

    def _try_rule(self, rule: RuleOption) -> None:
        self.pointer.end()
        self.detours.leave()
        self.wrong_answer.begin_rule(self.visible_slide, rule)

    def next_slide(self) -> None:
        """Show the next slide. In a talk, the end screen comes before the reserve, and after it."""
        if not self.slide.is_backup:  # A teacher who has jumped here wants to go on from here.
            self.way_back = None
        if self.way_back:
            self.open(*self.way_back)
        elif self.is_last and self._is_presenting() and not self.is_at_end:
            self.pointer.end()
            self.detours.leave()
            self.wrong_answer.close()
            self.player.skip_playback()
            self._controller.pause()
            self.is_at_end = True
            self.slide_shown.emit()
        elif self.number + 1 < len(self.slides):
            self.open(self.number + 1)
        else:
            self._controller.show_status("That was the last slide.")

    def leave_end(self) -> None:
        """Replace the end screen by the last slide."""
        if self.is_at_end:
            self.is_at_end = False
            self.slide_shown.emit()

    def _begin_vote(self, *, at_end: bool = False) -> bool:
        """At a question, play the wrong answer of the class. Return False if there is nothing to play."""
        return self.wrong_answer.begin_vote(self.visible_slide, at_end=at_end)

    def back(self) -> None:
        """Go to the previous stop. At the first stop, show the end of the previous slide."""
        if self.is_at_end:
            self.leave_end()
            return
        self.pointer.end()
        if self.detours.back() or self.wrong_answer.player.back():
            return
        self.wrong_answer.seen.clear()
        self.player.focus_own_side()
        self.player.stop_playing()
        if self.wrong_answer.is_active:
            self.wrong_answer.close()
            return
        index = self.player.index
        self._move(-1)
        if self.player.index == index - 1 and not self._begin_vote(at_end=True):
            self.wrong_answer.begin_comparison(self.visible_slide)

    def _move(self, by: int) -> None:
        if not self.is_open:
            self._reopen()
            return
        if (shown := self.shown) is not None:
            here, stop = position_of(shown), shown.stops[self.player.index]
            has_progressed = here[0] != position_of(shown, stop)[0]
            if self.is_edited or (
                shown.session.branch is not stop.cursor.branch and not has_progressed
            ):
                # The teacher has left the slide, for example to answer a question of a student.
                self._reopen(lambda: has_progressed and self.player.leave_from(here, by))
                return
            if self.player.leave_from(here, by):
                return
        elif self.last_page_stop and 0 <= self.player.index + by <= self.last_page_stop:
            self.player.index += by
            self.slide_shown.emit()
            return
        if self.way_back:
            self.open(*self.way_back)
        elif by > 0:
            self.next_slide()
        elif self.number:
            self.open(self.number - 1, LAST_STOP)
