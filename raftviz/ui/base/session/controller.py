"""Controls the open session: what the window shows, and moving in time.

Panels connect to the signals of ``SessionController`` and call its methods. Therefore, panels do
not depend on each other. Its parts are ``actions``, ``edits``, ``explained`` and ``comparing``.
"""

import time
from collections.abc import Callable
from functools import partial

import attrs
from PySide6.QtCore import Signal

from raftviz.core.explain.captions.caption import Caption
from raftviz.core.explain.captions.hidden_ideas import shown_headline
from raftviz.core.explain.events.outcomes import violation_headline
from raftviz.core.explain.majorities.entries import safety_argument
from raftviz.core.properties.properties import harmful
from raftviz.core.session.going_on import RECORDING_ENDS, quiet_sentence
from raftviz.core.session.moves import last_move
from raftviz.core.session.selection import Picked, PickedCommit, PickedEntry
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.details import Details
from raftviz.core.sim.history import Branch, Moment, Record
from raftviz.raft.addresses import Naming
from raftviz.raft.sentences import Text
from raftviz.system.measured import Measured
from raftviz.ui.base.session.explained_event import ExplainedEventFollower
from raftviz.ui.base.session.picture_question import PictureQuestion
from raftviz.ui.base.session.second_branch import SecondBranch
from raftviz.ui.base.session.selector import SessionSelector
from raftviz.ui.base.session.session_edits import SessionEdits
from raftviz.ui.base.session.user_actions import UserActions
from raftviz.ui.base.session.view_updates import ViewUpdates

START_CLOCK = "To start the clock, click “Clock”."


@attrs.frozen
class MarkedStall:
    """A time without a successful write, which the time slider marks while it shows this branch."""

    branch: Branch
    start_us: int
    length_us: Measured


class SessionController(SessionSelector):
    """Controls the open session and tells the panels when they must update.

    ``clock`` is a function that returns the real time in seconds.
    """

    session_closing = Signal()
    """Emitted before another session is opened."""
    session_changed = Signal()
    """Emitted when another session was opened."""
    state_changed = Signal()
    """Emitted when the displayed time, the branch or the state has changed.

    All panels must then update.
    """
    time_advanced = Signal()
    """Emitted when the time advanced during playback, but no event happened.

    Only panels that show the time must update.
    """
    auto_pause_changed = Signal()
    """Emitted when playback begins or ends an auto-pause at an important wave."""
    explained_moment_changed = Signal()
    """Emitted when the text below the diagram must explain another event."""
    stood_still = Signal(str)
    """Emitted with the reason why *Step* or *Play* cannot go on."""
    aside_left = Signal()
    """Emitted when ``leave_aside`` has uncovered the open session."""

    def __init__(self, session: Session, clock: Callable[[], float] = time.monotonic) -> None:
        super().__init__(session, clock)
        self._timer.timeout.connect(self._play_frame)
        self.views = ViewUpdates()
        self.comparing = SecondBranch(self, self.refresh)
        self.edits = SessionEdits(self, self.comparing, self.refresh)
        self.level = session.spoilers.level
        self.has_paper_words = False
        """The level of detail that the option ``--detail`` has chosen. It applies to each session that the window shows."""
        self._covered: tuple[Session, Cursor, Picked | None] | None = None
        """During ``show_aside``: the open session, its position and its selection."""
        self.marked_stall: MarkedStall | None = None
        self.actions = UserActions(self, self.refresh)
        self._shown_state = self._state
        self._shows_auto_pause = False
        self.explained = ExplainedEventFollower(self, self.refresh)
        self.explained.changed.connect(self.explained_moment_changed)
        for signal in (
            self.session_changed,
            self.state_changed,
            self.time_advanced,
            self.playback_changed,
        ):
            signal.connect(self.explained.follow)
        self.playback_changed.connect(self._follow_auto_pause)
        self.selection_changed.connect(self._argue_for_selection)

    # Update the panels

    @property
    def _state(self) -> tuple[object, ...]:
        """A value that changes after each event and each edit.

        If only the displayed time changes, this value stays the same.
        """
        session = self.session
        return (
            session.branch,
            session.count,
            session.spoilers.secrecy,
            session.staging,
            *self.comparing.state,
        )

    @property
    def is_outdated(self) -> bool:
        """Whether the session has changed since the panels were updated."""
        return self._state != self._shown_state

    def refresh(self) -> None:
        """Update all panels after a change of the displayed time, the branch or the state."""
        if self._covered is not None and self._covered[0].cursor != self._covered[1]:
            self.leave_aside()  # A lesson or an undo has moved on.
        beside = self.comparing.beside
        for cursor in beside.cursors if beside else (self.session,):
            cursor.spoilers.level = self.level
            cursor.spoilers.has_paper_words = self.has_paper_words
        self.comparing.follow()
        self._update_views()

    def set_level(self, level: Details) -> None:
        """Choose the level of detail."""
        if level != self.level:
            self.level = level
            self.refresh()

    def _update_views(self) -> None:
        """Update all panels.

        If the selected object is not on the current branch, clear the selection.
        """
        self._drop_hidden_selection()
        self._shown_state = self._state
        self.state_changed.emit()
        self._follow_auto_pause()

    def _follow_auto_pause(self) -> None:
        was_auto_paused = self._shows_auto_pause
        self._shows_auto_pause = self.session.is_auto_paused
        if self._shows_auto_pause:
            self.session.playback.words_to_read = self.explained.words_to_read
        if self._shows_auto_pause != was_auto_paused:
            self.auto_pause_changed.emit()

    @property
    def naming(self) -> Naming:
        """The names of the servers and clients in the shown branch."""
        return self.session.moment.naming

    @property
    def caption(self) -> Caption:
        """The sentence below the stage, and the things that the stage marks for it."""
        return self.explained.caption

    def _argue_for_selection(self) -> None:
        picked, moment = self.selected, self.session.moment
        self.explained.show_argument(
            safety_argument(moment, picked)
            if isinstance(picked, PickedEntry | PickedCommit)
            else None
        )

    @property
    def given_caption_text(self) -> str:
        """The text that replaces the sentence below the stage, or an empty text."""
        return str(self.explained.given_caption)

    @property
    def given_caption(self) -> Text:
        """The given caption as ``show_given_caption`` has received it."""
        return self.explained.given_caption

    def come_to_rest(self) -> None:
        """Pause without a command of the user, and show the resting caption."""
        self.own_session.come_to_rest()
        self.pause()
        self.explained.choose_again()

    def rest(self) -> None:
        """Pause the playback, and stop all work in the background."""
        super().rest()
        self.explained.stop()

    # Control playback and move in time

    def open(self, session: Session) -> None:
        """Replace the open session by another session."""
        self.session_closing.emit()
        self.leave_aside()
        self.pause()
        self.comparing.stop()
        self.session.on_edit = lambda _: None
        self.session, self.marked_stall = session, None
        session.spoilers.level = self.level
        session.spoilers.has_paper_words = self.has_paper_words
        if self._chosen_speed is not None:
            session.playback.speed = self._chosen_speed
        self.edits.start_over()
        self.explained.forget_captions()
        self.actions.forget_offers()
        self.selected, self._selected_on = None, session.branch
        self.ask_on_picture(None)
        self.session_changed.emit()
        self.selection_changed.emit()
        self.refresh()
        self.comparing.show_saved()

    def suspend(self) -> Callable[[], None]:
        """End a story and a comparison. Return a function for the time when this session is open again.

        The function restores the comparison, the selection and what can be undone.
        """
        self.leave_aside()
        self.pause()
        resume_comparison = self.comparing.suspend()
        session, selected = self.session, self.selected
        restore_edits = self.edits.suspend()

        def resume() -> None:
            if self.session is session:
                restore_edits()
                self.select(selected)
                resume_comparison()

        return resume

    @property
    def own_session(self) -> Session:
        """The open session, even while the window shows another one with ``show_aside``."""
        return self.session if self._covered is None else self._covered[0]

    @property
    def stage_question(self) -> PictureQuestion | None:
        """The question that the stage shows. While a slide shows another run, its question waits."""
        waits = self._covered is not None and self.own_session.spoilers.is_slide
        return None if waits else self.picture_question

    def show_aside(self, session: Session) -> None:
        """Show another session for a while. The open session keeps its file, its lesson and its undo stack."""
        if self.session.playback.playing:
            self.pause()
        self.comparing.stop()
        self._covered = self._covered or (self.session, self.session.cursor, self.selected)
        self.select(None)
        self.session = session
        self.edits.record_aside(session)
        self.refresh()
        self.picture_question_changed.emit()
        self.show_status("")

    def leave_aside(self) -> None:
        """After ``show_aside``, show the open session again."""
        if self._covered is None:
            return
        self.pause()
        self.comparing.stop()
        self.select(None)
        (self.session, _, selected), self._covered = self._covered, None
        self.explained.given_caption = ""
        self.refresh()
        self.playback_changed.emit()  # Each session has its own speed.
        self.picture_question_changed.emit()
        self.show_status("")
        self.select(selected)
        self.aside_left.emit()

    def show_given_caption(self, text: Text) -> None:
        """Replace the sentence below the stage by a text. An empty text restores the sentence."""
        self.explained.given_caption = text
        self.explained.choose_again()

    def _play_frame(self) -> None:
        if not self._skip_unseen_time():
            self.tick()
            self._choose_frame_rate()

    def tick(self) -> None:
        """Advance the simulation by the time since the last frame, multiplied by the speed."""
        now = self.clock()
        if now < self._last_s:
            return
        elapsed, self._last_s = now - self._last_s, now
        playback = self.session.playback
        speed, broken, moved = playback.current_speed, self._broken, self.session.is_time_moving
        before, was_auto_paused = self.session.cursor, self.session.is_auto_paused
        if self.session.tick(elapsed):
            if (
                self.session.is_auto_paused
                and self.session.cursor == before
                and not self.is_outdated
            ):
                return
            self.comparing.follow()
            if self.session.playback.playing and self._state == self._shown_state:
                self.time_advanced.emit()
                self._follow_auto_pause()
            else:
                self._update_views()
        is_at_auto_pause = was_auto_paused or self.session.is_auto_paused
        if playback.playing and self.session.is_time_moving != moved and not is_at_auto_pause:
            self.playback_changed.emit()
        if playback.current_speed != speed:
            self.speed_changed.emit(playback)
        if not self.session.playback.playing:
            goal = playback.goal
            self.pause()  # A property was violated, a move has ended, or the goal was reached.
            if goal and self.session.time_us >= goal.time_us:
                self.stood_still.emit(goal.outcome)
            move = last_move(self.session.moment)
            self._say_violation(since=move.first if move else before.count - 1)
        elif self._broken > broken:
            # In a lesson, playback does not stop at a violation while a question waits for its
            # answer. So report the violation during playback.
            self._say_violation()

    def travel(self, move: Callable[[], object]) -> None:
        """Pause, call ``move``, which goes to another time or branch, and update all panels.

        If a property is violated, show a message.
        """
        self.pause()
        self.session.leave_rest()
        broken = self._broken
        move()
        self.refresh()
        if self._broken > broken:
            self._say_violation()

    @property
    def _broken(self) -> int:
        """The number of violations found so far, on all branches."""
        beside = self.comparing.beside
        return len(self.session.checker.violations) if beside is None else beside.violation_count

    def step(self, *, back: bool = False) -> None:
        """Go to the next event. In a comparison, this event can be on either of the two branches.

        The whiteboard has nothing to show between two messages, so there a step is always a message.
        """
        cursor = self.comparing.beside or self.session
        if self.session.is_on_whiteboard:
            self.travel(partial(cursor.step_message, back=back))
        else:
            self.travel(cursor.step_back if back else cursor.step)

    def step_back(self) -> None:
        """Go back by one event."""
        self.step(back=True)

    def step_whole(self, *, back: bool = False) -> None:
        """Go to the next or the previous move, or with the clock to such a step. Say if none follows."""
        cursor = self.comparing.beside or self.session
        session, before = self.session, (self.session.cursor, self._state)
        self.travel(partial(cursor.step_whole, back=back))
        if back or (self.session.cursor, self._state) != before:
            return
        if session.is_quiet:
            self.explained.note_quiet()
            quiet = quiet_sentence(session.moment)
            self.stood_still.emit(f"{quiet} To run the clock anyway, click “Play”.")
        elif session.is_recording and not session.history.is_live:
            self.stood_still.emit(RECORDING_ENDS)
        elif session.is_on_whiteboard and session.moment.is_free_play:
            self._ask_for_move()

    def _ask_for_move(self) -> None:
        advice = "" if self.session.spoilers.staging.is_lesson else f" {START_CLOCK}"
        self.stood_still.emit(f"Nothing happens until you make a move.{advice}")

    def finish_move(self) -> None:
        """On the whiteboard, go to the end of the running move."""
        self.travel(self.session.finish_move)

    def finish_playing_move(self) -> None:
        """Finish a move unless it is paused, so that a menu does not become stale while it is open."""
        if self.session.is_on_whiteboard and self.session.playback.playing:
            self.finish_move()

    def toggle(self) -> None:
        """Start or pause the playback. After the last move on the whiteboard, say why nothing can be played."""
        if not (self.session.playback.playing or self.session.can_play):
            self._ask_for_move()
        else:
            super().toggle()

    def go_on_until(self, wanted: Callable[[Record], bool]) -> None:
        """Simulate until an event happens for which the function ``wanted`` returns True.

        The search starts at the end of the branch. If no such event is found, go back to the time
        that was displayed before. If this time was the end of the branch, go to the new end.
        """
        session, before = self.session, self.session.cursor
        was_at_end, found = session.at_end, False
        simulated = len(session.branch)

        def move() -> None:
            nonlocal found
            session.go_to_end()
            found = session.step_to(wanted)
            if not found and not was_at_end:
                session.restore_cursor(before)

        self.travel(move)
        if not found:
            searched = f"didn't happen in the next {len(session.branch) - simulated:,} events"
            if session.is_recording:
                searched = "doesn't happen in the rest of this recording"
            self.show_status(f"The event you're looking for {searched}.")

    def home(self) -> None:
        """Go to the start of the simulation."""
        self.travel(self.session.go_to_start)

    def end(self) -> None:
        """Go to the last simulated event. In a real cluster, go to the present and follow the servers."""
        self.travel(self.session.go_to_end)
        if self.session.history.is_live:
            self.play()

    def seek(self, time_us: int) -> None:
        """Go to a simulated time in µs."""
        self.travel(lambda: self.session.seek(time_us))

    def return_to(self, moment: Moment) -> None:
        """Go back to a moment of the shown branch, even if other events have the same time."""
        self.go(self.session.branch, moment.count, moment.time_us)

    def seek_event(self, number: int) -> None:
        """Show the state after the event with this number."""
        self.travel(lambda: self.session.seek_event(number))

    def show_event(self, number: int) -> None:
        """Go to an event, and past its disk write if nothing else happens before it."""
        self.travel(lambda: self.session.show_event(number))

    def switch(self, branch: Branch) -> None:
        """Switch to another branch."""
        self.travel(lambda: self.session.switch_to_branch(branch))

    def go(self, branch: Branch, count: int, time_us: float) -> None:
        """Show the state of a branch after its first ``count`` events.

        ``time_us`` is the time to display.
        """
        self.travel(lambda: self.session.restore_cursor(Cursor(branch, count, time_us)))

    def _say_violation(self, since: int = 0) -> None:
        """Tell the latest harm from the event ``since`` on, unless the caption, an author or a comparison tells it."""
        session, violations = self.session, harmful(self.session.violations)
        has_author = self.given_caption_text or (session.spoilers.has_author and session.is_at_rest)
        if not violations or violations[-1].event < since or has_author or self.comparing.beside:
            return
        moment = session.moment
        if not (self.caption.headline.is_violation or moment.secrecy.precedes_raft):
            told = shown_headline(violation_headline(moment, violations[-1]), moment)
            self.show_status(told.sentence)
