"""Plays a story on the stage, instead of the open session.

The open session does not change meanwhile, and a lesson ignores the events of the story. The story leaves the
stage by itself when the open session moves, or when another session is opened.
"""

from collections.abc import Callable, Generator

from PySide6.QtCore import QObject, Signal

from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.raft.sentences import Text
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.stage.widget import Stage
from raftviz.ui.stories.endings import EndingsView
from raftviz.ui.stories.story import SideStory, StoryStops

StorySearch = Generator[None, None, SideStory]

_SLICE_S = 0.006

_AWAITED_SLICES = 8
"""If the user waits, a search begins with this many slices. Most stories then need no still picture."""

_YOURS, _RAFTS = 0, 1
"""The indexes of the two endings."""

_NO_WORDS = " "
"""The caption of a stop without a sentence. An empty caption would tell the last event."""


class StoryPlayer(QObject):
    """Gets a story from ``load`` or ``find``, and shows its run, its sentences and its endings.

    Esc leaves the story, and ``way_back`` names this command.
    """

    changed = Signal()
    """Emitted when a story is found, appears or leaves, or when its stop or its playback has changed."""
    move_pointed = Signal(int)
    """Emitted with the number of the move at whose column or sentence the user points, or with 0."""

    def __init__(
        self, context: AppContext, parent: QObject, way_back: str = "Back to your cluster"
    ) -> None:
        super().__init__(parent)
        self._controller, self._modes = context.controller, context.modes
        self._stage, self._way_back = context.get(Stage), way_back
        self._batch = context.batch
        self._background = BackgroundTask(self, context.controller.clock, slice_s=_SLICE_S)
        self._search: Generator[None, None, None] | None = None
        self._waiting: Session | None = None
        """The session that the user sees while waiting for the story."""
        self._stops: StoryStops | None = None
        self._announced: object = None
        self._remark: tuple[Cursor, Text] | None = None
        self.told_moves = 0
        """The number of moves that the user has seen or skipped. Going back does not lower it."""
        self.endings: EndingsView | None = None
        """Both endings, while they cover the stage."""
        self._controller.state_changed.connect(self._follow)
        self._controller.time_advanced.connect(self._follow)
        self._controller.playback_changed.connect(self._follow)
        self._controller.session_changed.connect(self.leave)

    # Get a story

    @property
    def story(self) -> SideStory | None:
        """The story, as soon as it is found."""
        return self._stops.story if self._stops else None

    def load(self, story: SideStory) -> None:
        """Take a story, without showing it."""
        self._stops, self.told_moves = StoryStops(story), 0

    def find(self, search: StorySearch, then: Callable[[SideStory], object] | None = None) -> None:
        """Search for a story in the background, and load it.

        With ``then``, the user waits for it. The search is abandoned if the stage shows another session.
        """
        self._stops, self._waiting = None, self._controller.session if then else None
        self._search = self._finding(search, then)
        self._background.begin_now(self._search, _AWAITED_SLICES if then else 1)

    def _finding(
        self, search: StorySearch, then: Callable[[SideStory], object] | None
    ) -> Generator[None, None, None]:
        story = yield from search
        self.load(story)
        with self._batch():
            if then is not None:
                then(story)
            self._end_search()
            self._follow()

    @property
    def is_searching(self) -> bool:
        """Whether the search for a story runs."""
        return self._search is not None

    def finish_search(self) -> None:
        """Perform the rest of the search at once."""
        for _ in self._search or ():
            pass

    def _end_search(self) -> None:
        self._background.stop()
        self._search = self._waiting = None

    # Enter and leave the stage

    @property
    def _shown(self) -> StoryStops | None:
        return self._stops if self.story and self.story.run is self._controller.session else None

    @property
    def is_on_stage(self) -> bool:
        """Whether the user sees the story, or waits for it."""
        return self._shown is not None or self._waiting is self._controller.session

    def put_on_stage(self, session: Session) -> None:
        """Show the run of the story, or a still picture for the time of the search."""
        if session is not self._controller.session:
            self._controller.show_aside(session)
            mode = Mode(self._way_back, lambda: self._controller.session is session, self.leave)
            self._modes.enter(mode, has_hint=True)

    def show(self, *, at_end: bool = False) -> None:
        """Show the first or the last stop."""
        if (stops := self._stops) is not None:
            self.show_stop(stops.last if at_end else stops.first)

    def show_stop(self, number: int) -> None:
        """Show the stop with this number."""
        if (stops := self._stops) is not None:
            stops.go_to(number)
            self.put_on_stage(stops.story.run)
            self._update_window()

    def play(self) -> None:
        """Play the story from its first stop to its last one. A premise waits for a second call."""
        waits = self.story is not None and self.story.has_premise and self._shown is None
        self.show()
        if self._shown and not (waits or self._shown.is_at_conclusion):
            self._controller.play()

    def play_from(self, number: int) -> None:
        """Play the move that leads to the stop with this number, and go on to the last stop."""
        if (stops := self._stops) is not None:
            stops.go_to(number - 1)
            self.put_on_stage(stops.story.run)
            stops.play_from(number)
            self._update_window()

    def remark_here(self, text: Text) -> None:
        """Replace the story's sentence until the run moves."""
        self._remark = self._controller.session.cursor, text
        self._follow()

    def leave(self) -> None:
        """Stop searching, and show the open session again."""
        if self.is_on_stage:
            self._controller.leave_aside()
        self._end_search()

    def close(self) -> None:
        """Leave the story, and delete the player."""
        self.leave()
        self._remove_endings()
        self.deleteLater()

    # Move between the stops

    @property
    def has_begun(self) -> bool:
        """Whether the story on the stage plays, or has left its opening."""
        stops = self._shown
        return stops is not None and (stops.story.run.playback.playing or stops.number > 0)

    @property
    def sentence(self) -> str:
        """The sentence of the stop on the stage, or an empty text."""
        return self._shown.sentence if self._shown else ""

    @property
    def latest_sentence(self) -> str:
        """The sentence of the last move that the picture has shown, or else the opening."""
        if (stops := self._shown) is None:
            return ""
        told = stops.story.opening, *stops.story.run.texts[: stops.shown_moves]
        return next(filter(None, reversed(told)), "")

    @property
    def has_passed_sentence(self) -> bool:
        """Whether the next move is under way, so that the picture no longer shows ``latest_sentence``."""
        stops = self._shown
        return stops is not None and 0 < stops.shown_moves <= stops.story.run.scene

    @property
    def forward_text(self) -> str:
        """What ``forward`` does now, or an empty text if it does nothing."""
        if self._has_page(1):
            return "show the next page"
        if self._omitted_side == _RAFTS:
            return "show Raft's run"
        return self._shown.forward_text if self._shown else ""

    @property
    def shows_only_raft(self) -> bool:
        """Whether only the ending with correct Raft is shown, without that of the wrong answer."""
        return self._omitted_side == _YOURS

    @property
    def _omitted_side(self) -> int | None:
        """If a slide has room for only one of two diagrams, the index of the other one."""
        is_slide = self._controller.session.spoilers.is_slide
        return self.endings.view.omitted_side if self.endings and is_slide else None

    def _has_page(self, step: int) -> bool:
        is_slide = self._controller.session.spoilers.is_slide
        return bool(self.endings and is_slide and self.endings.view.has_page(step))

    @property
    def has_turned(self) -> bool:
        """Whether the story on the stage has reached its turning stop."""
        return self._shown is not None and self._shown.has_turned

    @property
    def is_at_turn(self) -> bool:
        """Whether the stage shows the turning stop."""
        stops = self._shown
        return bool(stops and stops.has_turned and stops.number == stops.story.run.turning_stop)

    @property
    def is_finished(self) -> bool:
        """Whether the stage shows both endings, or the last move of a story without endings."""
        stops = self._shown
        if stops is None or stops.story.endings:
            return self.endings is not None
        return stops.shown_moves == stops.story.moves

    @property
    def rests_at_end(self) -> bool:
        """Whether the stage has shown all moves, and playback has stopped."""
        stops = self._shown
        if stops is None or stops.story.run.playback.playing:
            return False
        return stops.shown_moves == stops.story.moves

    def go_to_harm(self) -> None:
        """Begin to play, or show the picture after the last move."""
        if self.story and self.has_begun:
            self.show_stop(self.story.moves)
        else:
            self.play()

    def go_on(self) -> None:
        """Begin to play, skip to the turning stop, play the moves after it, or skip to the last stop."""
        if self.has_begun:
            self._move(StoryStops.go_on)
        else:
            self.play()

    def forward(self) -> bool:
        """Play to the next stop, or skip this playback. Return False if there is no such stop."""
        return self._turn_to(_RAFTS) or self._move(StoryStops.forward)

    def back(self) -> bool:
        """Go to the previous stop. Return False if there is none."""
        return self._turn_to(_YOURS) or self._move(StoryStops.back)

    def _turn_to(self, side: int) -> bool:
        """Turn a page toward this ending, or show its diagram if it had no room. Return whether it did."""
        step = 1 if side == _RAFTS else -1
        if self.endings is None or not (self._has_page(step) or self._omitted_side == side):
            return False
        view = self.endings.view
        if self._has_page(step):
            view.tabs.turn(step)
        else:
            view.show_page(0 if side == _RAFTS else view.tabs.page_count - 1)
            view.other_run.click()
        return True

    def rest(self) -> bool:
        """Go to the stop whose sentence is shown. Return False if no story is on the stage."""
        if stops := self._shown:
            stops.go_to(stops.number)
            self._update_window()
        return stops is not None

    def _move(self, move: Callable[[StoryStops], bool]) -> bool:
        has_moved = self._shown is not None and move(self._shown)
        if has_moved:
            self._update_window()
        return has_moved

    def _update_window(self) -> None:
        controller = self._controller
        controller.refresh()
        if controller.session.playback.playing:
            controller.play()
        else:
            controller.pause()

    def _follow(self) -> None:
        controller, stops = self._controller, self._shown
        if self._waiting not in (None, controller.session):
            self._end_search()
        endings = stops.story.endings if stops and stops.is_at_conclusion else None
        if self.endings and not (endings and self.endings.yours is endings[0]):
            self._remove_endings()
        if stops and not stops.is_at_conclusion:
            stops.leave_conclusion()
        if stops and endings and not self.endings:
            is_slide = controller.session.spoilers.is_slide
            self.endings = EndingsView(self._stage, stops.story, is_slide=is_slide)
            self.endings.view.diagram.section_pointed.connect(self.point_at_move)
            self.endings.view.other_run.clicked.connect(self.changed)
            self.endings.view.tabs.page_chosen.connect(self.changed)
            self.endings.cover()
            self.endings.view.arranged.connect(self._show_caption)
        if self._remark and self._remark[0] != controller.session.cursor:
            self._remark = None
        self._show_caption()
        if stops:
            self.told_moves = max(self.told_moves, stops.shown_moves)
        place = stops and (stops.number, stops.forward_text, self.has_begun, self.rests_at_end)
        state = self._stops, self.is_on_stage, self.is_searching, place, self.has_passed_sentence
        if state != self._announced:
            self._announced = state
            self.changed.emit()

    def _show_caption(self) -> None:
        controller = self._controller
        if (stops := self._shown) is None:
            return
        caption = self._remark[1] if self._remark else ""
        if self.endings and controller.session.spoilers.is_slide:
            default = _NO_WORDS if self.shows_only_raft else ""
            caption = caption or self.endings.caption or default
        if (caption := caption or stops.given_caption or _NO_WORDS) != controller.given_caption:
            controller.show_given_caption(caption)

    def point_at_move(self, number: int) -> None:
        """While a diagram is shown, mark the column and the sentence of a move, or none for 0."""
        if self.endings is not None:
            diagram = self.endings.view.diagram
            diagram.mark_section(number)
            self.move_pointed.emit(number if diagram.isVisible() else 0)

    def _remove_endings(self) -> None:
        if self.endings is not None:
            self.endings.hide()
            self.endings.deleteLater()
            self.endings = None
            self.move_pointed.emit(0)
