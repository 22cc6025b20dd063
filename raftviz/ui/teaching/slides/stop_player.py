"""Puts the run of a slide on the stage, and plays it from stop to stop.

It also rests at the end of each page of a diagram. These rests depend on the screen, so no plan stores them.
"""

from collections.abc import Callable

from PySide6.QtCore import QObject, Signal

from raftviz.core.compare.event_differences import Side
from raftviz.core.session.selection import Picked
from raftviz.core.session.staged_diagram import diagram_of
from raftviz.core.session.undo import Cursor
from raftviz.files.session_file import SessionFile
from raftviz.teaching.slides.prepared_slide import PreparedSlide, SlideError, Stop
from raftviz.teaching.slides.stop_pace import StopPace, clock_haste
from raftviz.teaching.slides.story_steps import STEP_NAME
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.wrong_answer import WrongAnswerSlot

LAST_STOP = -1
"""Stands for the index of a slide's last stop."""


class StopPlayer(QObject):
    """Knows the stop of the open slide, and keeps the selection, comparison and panels in line with it."""

    rearranged = Signal()
    """Emitted when the slide needs other panels or another kind of picture."""

    def __init__(
        self,
        context: AppContext,
        shown: Callable[[], PreparedSlide | None],
        visible: Callable[[], PreparedSlide | None],
        wrong_answer: WrongAnswerSlot,
        parent: QObject,
    ) -> None:
        """``shown`` returns the slide that was opened last, and ``visible`` only while it's on screen."""
        super().__init__(parent)
        self._controller = controller = context.controller
        self._lessons, self._filing = context.get(LessonController), context.get(DocumentController)
        self._shown, self._visible, self._wrong_answer = shown, visible, wrong_answer
        self._stage, self._preferences = context.get(Stage), context.preferences
        self.arranged_panels: tuple[str, ...] = ()
        """The value of ``panels`` for which the window is arranged."""
        self.index = 0
        """The index of the last stop that the class has seen."""
        self.target: int | None = None
        """The index of the stop to which the run is playing."""
        self._page: Stop | None = None
        """The end of a diagram's page, if playback rests there before it reaches ``target``."""
        self._rest: tuple[Cursor, int] | None = None
        """The end of the page at which the run last rested, and the index of the stop after it."""
        self._pace: StopPace | None = None
        """The pace of this playback, if it shows moves of the whiteboard."""
        wrong_answer.closed.connect(self.restore_view)
        wrong_answer.changed.connect(self._follow_panels)
        wrong_answer.story_begun.connect(self.rearrange)
        controller.state_changed.connect(self._follow)
        controller.time_advanced.connect(self._follow)
        controller.playback_changed.connect(self._follow)

    @property
    def stop(self) -> Stop | None:
        """The stop whose text the class reads: the one to which the run plays, or at which it rests."""
        if (shown := self._shown()) is None or shown.session is not self._controller.session:
            return None
        if shown.session.playback.playing:
            return None if self.target is None or self._page else shown.stops[self.target]
        return shown.current_stop

    @property
    def is_playing_freely(self) -> bool:
        """Whether the teacher has started a playback that leads to no stop."""
        has_goal = self.target is not None or self._wrong_answer.is_active
        return self._controller.session.playback.playing and not has_goal

    @property
    def panels(self) -> tuple[str, ...]:
        """The panels of the slide run that have room now."""
        # The panels were chosen for the recording, and the rows of its whiteboard need their room.
        if (shown := self._shown()) is None or self._controller.session.history.continues_recording:
            return ()
        # At a decision, panels are covered. Two endings need the whole screen.
        is_deciding = shown.session.spoilers.secrecy.hides_cluster
        return () if is_deciding or self._wrong_answer.player.endings else shown.panels

    def _follow_panels(self) -> None:
        before, self.arranged_panels = self.arranged_panels, self.panels
        if before != self.arranged_panels and self._visible():
            self.rearranged.emit()

    def enter(self, prepared: PreparedSlide, index: int) -> None:
        """Put a slide on the stage, at the stop with this index."""
        self._controller.comparing.stop()
        if prepared.slide_run is not None:
            prepared.session.compared, prepared.session.is_right = prepared.slide_run.comparison
        while index == LAST_STOP and self._has_stop(prepared, len(prepared.stops)):
            pass
        self._has_stop(prepared, index)
        last = len(prepared.stops) - 1
        self._rest = None
        self.index = last if index == LAST_STOP else min(index, last)
        prepared.session.spoilers.is_slide = True
        prepared.restore(prepared.stops[self.index])
        self._refresh(prepared)
        self._controller.comparing.show_saved()
        self.select(prepared.selected)

    def select(self, picked: Picked | None) -> None:
        """Select something and close the buttons, even if the selection stays the same."""
        self._controller.select(None)
        self._controller.select(picked)

    def focus_own_side(self) -> None:
        """In a comparison, give the focus back to the branch that has the stops."""
        slide_run = shown.slide_run if (shown := self._visible()) else None
        if slide_run is not None and slide_run.comparison[0]:
            side = Side.RIGHT if slide_run.comparison[1] else Side.LEFT
            self._controller.comparing.look_from(side)

    def restore_selection(self) -> None:
        """Select what the slide selects."""
        if (shown := self._shown()) is not None and shown.session is self._controller.session:
            self._controller.select(shown.selected)

    def restore_view(self) -> None:
        """After a detour or a vote, show the selection and the comparison that belong to the slide."""
        if (shown := self._shown()) is None or self._controller.session is not shown.session:
            return
        self.select(shown.selected)
        if shown.slide_run is not None and shown.slide_run.comparison[0]:
            shown.session.compared, shown.session.is_right = shown.slide_run.comparison
            self._controller.comparing.show_saved()
        self.rearrange()

    def rearrange(self) -> None:
        """Arrange the window again if a detour or a vote has another kind of picture than the slide."""
        slide_run = shown.slide_run if (shown := self._shown()) else None
        if slide_run is not None and (slide_run.comparison[0] or slide_run.session.is_recording):
            self.rearranged.emit()

    def _refresh(self, prepared: PreparedSlide) -> None:
        was_open = prepared.session is self._filing.session
        if not was_open and prepared.run is None:
            self._filing.take(SessionFile(prepared.session))
        self._controller.suggest_speed(prepared.speed)
        if prepared.run is not None:
            self._lessons.active.show_slide(prepared.run, prepared.text)
        if was_open or self._controller.is_outdated:  # Opening a run has done both.
            self._controller.pause()
            self._controller.refresh()

    def _has_stop(self, prepared: PreparedSlide, index: int) -> bool:
        try:
            return prepared.has_stop(index)
        except SlideError as error:
            self._controller.show_status(as_sentence(str(error)))
            return False

    def skip_slider_stops(self, by: int) -> None:
        """Go to the last prepared position of the sliders, or for a negative ``by`` to the first one."""
        if (shown := self._visible()) is None or shown.run is None:
            return
        place = shown.run.state.place[:-1]
        same = [
            at
            for at, stop in enumerate(shown.stops)
            if stop.state and stop.state.place[:-1] == place
        ]
        if same:
            self._arrive(shown, same[-1] if by > 0 else same[0])

    def leave_from(self, here: tuple[tuple[int, ...], int, float], by: int) -> bool:
        """Go to the next or previous stop from a position. Return False if the slide has no such stop."""
        if (shown := self._shown()) is None:
            return False
        before = Stop(shown.session.cursor, shown.run.state if shown.run else None)
        is_at_stop = here == position_of(shown, shown.stops[self.index])
        index = self.index + by
        if self._rest and self._rest[0] == before.cursor:
            index = self._rest[1] if by > 0 else self._rest[1] - 1
        elif not is_at_stop:
            index = 0
            while self._has_stop(shown, index) and position_of(shown, shown.stops[index]) <= here:
                index += 1
            if by < 0:
                index -= (
                    2 if index > 0 and position_of(shown, shown.stops[index - 1]) == here else 1
                )
        exists = self._has_stop(shown, index)
        if by > 0:
            pages = (
                it for it in self._pages(shown, index) if it.cursor.count > before.cursor.count
            )
        else:
            earlier = reversed(self._pages(shown, index + 1))
            pages = (it for it in earlier if it.cursor.count < before.cursor.count)
        page = next(pages, None)
        shown.restore(before)
        if exists and by > 0 and _leads_to(before, shown.stops[index]):
            self._play(shown, index, page)
        elif page:
            self._arrive(shown, index if by > 0 else index + 1, page)
        elif exists:
            self._arrive(shown, index)
        return exists or page is not None

    def _pages(self, shown: PreparedSlide, index: int) -> list[Stop]:
        """Return the ends of the pages that a diagram fills on the way to a stop. This can move the session."""
        if not (shown.session.spoilers.add_diagram and 0 <= index < len(shown.stops)):
            return []
        stop, previous = shown.stops[index], shown.stops[index - 1] if index else None
        if previous and not _leads_to(previous, stop):
            return []
        shown.restore(stop)
        branch, state = stop.cursor.branch, stop.approach or (previous or stop).state
        return [
            Stop(Cursor(branch, count, branch.time_at(count)), state)
            for count in self._stage.page_ends(shown.session.moment)
            if previous is None or count > previous.cursor.count
        ]

    def finish_entering(self, index: int) -> None:
        """In a talk, begin a slide on its diagram's first page. The stage must have its size by now."""
        is_beginning = index == 0 and self._lessons.audience.sees_slide
        if is_beginning and (shown := self._visible()) and (pages := self._pages(shown, 0)):
            self._arrive(shown, 0, pages[0])

    def _play(self, shown: PreparedSlide, index: int, page: Stop | None) -> None:
        stop, start = shown.stops[index], shown.session.cursor
        state = shown.run.state if shown.run else None
        shown.restore(stop)
        is_diagram = diagram_of(shown.session.moment) is not None
        if is_diagram and self._preferences.reduced_motion:
            self._arrive(shown, index, page)
            return
        shown.restore(
            Stop(Cursor(stop.cursor.branch, start.count, start.time_us), stop.approach or state)
        )
        if shown.run is not None:
            shown.run.view.next_stop = stop.state
        self._lessons.follower.is_paused = True
        self._refresh(shown)
        self.target, self._page = index, page
        network = shown.session.history.network_at(stop.cursor.branch, stop.cursor.count)
        if shown.session.is_on_whiteboard and network.is_whiteboard:
            self._pace = StopPace.between(start, (page or stop).cursor, is_diagram=is_diagram)
        self._controller.play()

    def _follow(self) -> None:
        """Pause when the run has reached the next stop."""
        if (shown := self._shown()) is None or (target := self.target) is None:
            return
        end_us = (self._page or shown.stops[target]).cursor.time_us
        if self._pace:
            end_us = self._pace.end_us
        if shown.session.time_us >= int(end_us):
            self._arrive(shown, target, self._page)
        elif not shown.session.playback.playing:
            self.stop_playing()
        elif self._pace:  # Moves that the stop's text sums up take only a few seconds.
            stop, is_auto = self.stop, self._controller.session.playback.speed is None
            if is_auto and (self._page or (stop and (stop.sentence or stop.state))):
                shown.session.playback.haste = self._pace.haste_at(shown.session.count)
        elif any(STEP_NAME.fullmatch(stop.name) for stop in shown.stops):
            playback = shown.session.playback
            playback.haste = clock_haste(end_us - shown.session.time_us, playback.auto_speed)

    def skip_playback(self) -> bool:
        """If the run is playing to a stop, show it at once. Return whether the class sees a difference."""
        if (shown := self._shown()) is None or self.target is None:
            return False
        is_unseen = self._pace and _looks_like(shown, self._page or shown.stops[self.target])
        self._arrive(shown, self.target, self._page)
        return not is_unseen

    def stop_playing(self) -> None:
        """Give up the stop to which the run is playing."""
        self.target = self._page = self._pace = None
        self._lessons.follower.is_paused = False
        if (shown := self._shown()) is not None:
            shown.session.playback.haste = 1.0

    def _arrive(self, shown: PreparedSlide, index: int, page: Stop | None = None) -> None:
        self.stop_playing()
        self.focus_own_side()
        self._rest = (page.cursor, index) if page else None
        if page is None:
            self.index = index
        selected = shown.selected
        shown.restore(page or shown.stops[index])
        self._refresh(shown)
        self._follow_panels()
        # A decision clears the selection.
        if shown.selected != selected or self._controller.selected is None or shown.selects_message:
            self._controller.select(shown.selected)


def position_of(
    prepared: PreparedSlide, stop: Stop | None = None
) -> tuple[tuple[int, ...], int, float]:
    """Return a value that increases from stop to stop. Without a stop, return it for what the window shows."""
    stop = stop or Stop(prepared.session.cursor, prepared.run.state if prepared.run else None)
    return stop.state.place if stop.state else (), stop.cursor.count, stop.cursor.time_us


def _looks_like(prepared: PreparedSlide, stop: Stop) -> bool:
    """Return whether the playback to a stop has no event, message, question or answer left to show."""
    session, run = prepared.session, prepared.run
    if session.count < stop.cursor.count or session.moment.state.flights:
        return False
    return run is None or (run.state == stop.state and run.current.question is None)


def _leads_to(start: Stop, end: Stop) -> bool:
    """Return whether playing the run leads from one stop to the other one, in the same step of a lesson."""
    here, there = start.cursor, end.cursor
    is_same_step = (
        start.state is None or end.state is None or start.state.number == end.state.number
    )
    is_ahead = here.time_us < there.time_us and here.branch.shared_with(there.branch) >= here.count
    return is_same_step and is_ahead
